//go:build linux

package kube_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

// evaluationFaults kills a pod and evicts the leader while the replicas evaluate. The Job lasts until the results are stored, and they are
// those of a run in one process.
func evaluationFaults(t *testing.T, c *cluster) {
	const name = "evaluated"
	// A scan takes about as long as a step of the first experiment, and half a minute outlasts both faults. Without a budget the
	// evaluation does not end early.
	long := []string{"--set", "name=" + name, "--set", "train.steps=50", "--set", "train.cut_every=1",
		"--set", fmt.Sprintf("evaluate={scans: 14, measure: %.0f, samples: 256, budget: 0, figures: false}", 30*c.speed)}
	alone := c.train(t, "alone-"+name, long...)
	c.coordinator(t, append([]string{"k8s", "submit", c.file(t, twoMoons), "--name", name, "--replicas", "4", "--min-replicas", "4", "--memory", "1Gi",
		"--cpu", "500m", "--image", cpuImage}, long...)...)

	saved := c.untilEvaluated(t, name, 0)
	if err := c.nodes.Kill(namespace, c.replica(t, name, 1).Name); err != nil {
		t.Fatal(err)
	}
	saved = c.untilEvaluated(t, name, saved)
	leader, _ := c.leaderAndAnother(t)
	if err := c.evict(t, leader); err != nil {
		t.Fatal(err)
	}
	c.untilEvaluated(t, name, saved)

	c.coordinator(t, "wait", name, "--timeout", "10m")
	c.untilComplete(t, name, 4)
	c.untilReady(t)
	if e, err := c.experiment(t, name); err != nil || e.Evaluation.State != "completed" {
		t.Errorf("%+v, %v, want an evaluation that the replicas have finished", e, err)
	}
	c.coordinator(t, "export", name, "--out", "runs/"+name)
	c.sameNumbers(t, name, alone)
	got, err := os.ReadFile(c.path("work", "runs", name, "samples.npz"))
	if err != nil {
		t.Fatal(err)
	}
	if want, err := os.ReadFile(filepath.Join(alone.dir, "samples.npz")); err != nil || !bytes.Equal(got, want) {
		t.Errorf("%v: want the samples of a run on this machine alone", err)
	}
}

// untilEvaluated waits until the checkpoint of a running evaluation has more scans than before, and returns their number.
func (c *cluster) untilEvaluated(t *testing.T, name string, before int) (scans int) {
	t.Helper()
	c.until(t, fmt.Sprintf("the evaluation of %s saves more than %d scans", name, before), func() error {
		e, err := c.experiment(t, name)
		if err == nil && (e.Phase == "completed" || e.Phase == "failed") {
			t.Fatalf("%s is %s, want its evaluation to be running: %+v", name, e.Phase, e.Evaluation)
		}
		if scans = e.Evaluation.Scans; err == nil && scans <= before {
			err = fmt.Errorf("it is %s, with %+v", e.Phase, e.Evaluation)
		}
		return err
	})
	return scans
}
