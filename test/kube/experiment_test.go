//go:build linux

package kube_test

import (
	"encoding/json"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	batch "k8s.io/api/batch/v1"
	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// twoMoons is the experiment, which is small enough for two cores.
var twoMoons = filepath.Join(root, "examples", "replicas.yaml")

// serial is a run of an experiment in one process, next to all others.
type serial struct {
	dir  string
	done chan error
}

func (c *cluster) train(t *testing.T, name string, more ...string) *serial {
	t.Helper()
	s := &serial{dir: c.path("work", name), done: make(chan error, 1)}
	cmd := c.command(t.Context(), append([]string{"train", c.file(t, twoMoons), "--quiet", "--out", s.dir}, more...)...)
	var out strings.Builder
	cmd.Stdout, cmd.Stderr = &out, &out
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		err := cmd.Wait()
		if err != nil {
			err = fmt.Errorf("coordinator train: %w\n%s", err, out.String())
		}
		s.done <- err
	}()
	return s
}

// file is the path of a file of the repository for commands, which run elsewhere.
func (c *cluster) file(t *testing.T, path string) string {
	t.Helper()
	absolute, err := filepath.Abs(path)
	if err != nil {
		t.Fatal(err)
	}
	return absolute
}

// sameNumbers compares the exported run of an experiment with one in which nothing happened.
func (c *cluster) sameNumbers(t *testing.T, name string, s *serial) {
	t.Helper()
	if err := <-s.done; err != nil {
		t.Fatal(err)
	}
	if got, want := read(t, c.path("work", "runs", name)), read(t, s.dir); got.Digest != want.Digest {
		t.Errorf("%s: digest %s, want that of a run on this machine alone, %s", name, got.Digest, want.Digest)
	}
}

// run is what is looked at of a run's folder.
type run struct {
	Digest  string  `json:"digest"`
	Steps   uint64  `json:"steps"`
	Seconds float64 `json:"seconds"`
}

func read(t *testing.T, dir string) run {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, "run.json"))
	if err != nil {
		t.Fatal(err)
	}
	var r run
	if err := json.Unmarshal(text, &r); err != nil || r.Digest == "" || r.Steps == 0 || r.Seconds == 0 {
		t.Fatalf("%s/run.json: %v, want a digest, steps and seconds in %s", dir, err, text)
	}
	return r
}

// installation goes from nothing to coordinators and the tokens of pods, with the commands of docs/kubernetes.md.
func installation(t *testing.T, c *cluster) {
	for _, command := range []string{"KELVIN_TAG=", "kind create", "kind load", "kubectl apply", "coordinator k8s certs", "kubectl rollout"} {
		c.follow(t, command)
	}
	c.untilReady(t)

	forward := c.start(t, "kubectl port-forward")
	c.untilPrinted(t, forward, "Forwarding from 127.0.0.1:"+c.page.port)
	for _, command := range []string{"coordinator token bootstrap", "coordinator ctx set", "coordinator ctx use"} {
		c.follow(t, command)
	}
	if members := c.follow(t, "coordinator get members"); strings.Count(members, "voter") != 3 || strings.Count(members, "*") != 1 {
		t.Errorf("want three members, one of which leads:\n%s", members)
	}
	c.follow(t, "coordinator k8s token")
	c.follow(t, "coordinator k8s token --controller")

	// The forwarded port ends with this part.
	c.reach(t)
	c.coordinator(t, "ctx", "set", "kind", "--server", strings.Join(c.servers, ","))
}

// firstExperiment trains the experiment of the guide, and compares it with a run in one process. Of the later parts, only Evaluation and
// Disturbances need it, for its speed.
func firstExperiment(t *testing.T, c *cluster) {
	alone := c.train(t, "alone")
	submit := c.start(t, "coordinator k8s submit examples/")
	whileItRuns(t, c)
	submit.wait(t)
	c.untilComplete(t, "replicas", 7)
	if failed := c.job(t, "replicas").Status.Failed; failed != 0 {
		t.Errorf("%d failures are counted, want none for the pause", failed)
	}
	c.follow(t, "coordinator export")
	c.sameNumbers(t, "replicas", alone)
	var score struct {
		NLL float64 `json:"nll"`
	}
	text, err := c.command(t.Context(), "evaluate", "--run", "runs/replicas", "-o", "json").Output() // A slow one also writes its progress.
	if err == nil {
		err = json.Unmarshal(text, &score)
	}
	if err != nil || score.NLL == 0 || score.NLL > 0.36 {
		t.Errorf("evaluate: %v: NLL %v, want 0.36 nats at most\n%s", err, score.NLL, text)
	}
	r := read(t, c.path("work", "runs", "replicas"))
	c.speed = float64(r.Steps) / r.Seconds
	for _, name := range coordinators {
		log, err := os.ReadFile(c.nodes.Logs(namespace, name))
		if err != nil || strings.Contains(string(log), "handshake error") {
			t.Errorf("%v: %s has no log, or says that certificates were not taken", err, name)
		}
	}
}

// whileItRuns watches, enlarges, pauses and resumes the first experiment.
func whileItRuns(t *testing.T, c *cluster) {
	c.untilStep(t, "replicas", 1)
	watch := c.start(t, "coordinator watch")
	c.untilPrinted(t, watch, "replicas")
	if status := c.follow(t, "coordinator k8s status"); !strings.Contains(status, "replicas-0") {
		t.Errorf("the status names no pod:\n%s", status)
	}
	c.follow(t, "coordinator k8s scale")
	c.follow(t, "coordinator pause")
	c.untilPrinted(t, watch, "paused")
	c.untilPods(t, map[string]int{"replicas": 0})
	c.says(t, "replicas", "the Job is suspended: the experiment is paused", "fix: coordinator resume replicas")
	c.follow(t, "coordinator resume")
	c.untilPods(t, map[string]int{"replicas": 7}) // six replicas and the standby
	c.untilAllReady(t, "replicas")
}

// gpusAndQueues submits the Jobs for GPUs, which no node has here, and for Kueue, which does not run here.
func gpusAndQueues(t *testing.T, c *cluster) {
	c.coordinator(t, "init", "digits")
	for _, queue := range []string{"", "kelvin"} {
		c.follow(t, "coordinator k8s submit digits.yaml")
		job := c.job(t, "digits")
		replica := job.Spec.Template.Spec.Containers[0]
		if gpus := replica.Resources.Limits["nvidia.com/gpu"]; gpus.Value() != 1 || !strings.HasSuffix(replica.Image, "-cuda13") {
			t.Errorf("a replica has %d GPUs and the image %s, want one and that for CUDA 13", gpus.Value(), replica.Image)
		}
		if got := job.Labels["kueue.x-k8s.io/queue-name"]; got != queue { // for which Kueue would suspend it
			t.Errorf("the Job is in the queue %q, want %q", got, queue)
		}
		if n := *job.Spec.MaxFailedIndexes; queue != "" && n != 0 {
			t.Errorf("the Job in a queue may give up %d indexes, want none", n)
		}
		c.says(t, "digits", "Insufficient nvidia.com/gpu")
		c.coordinator(t, "cancel", "digits", "--wait")
		c.coordinator(t, "delete", "digits")
		c.deleteJob(t, "digits")
	}
}

var coordinators = []string{"kelvin-0", "kelvin-1", "kelvin-2"}

// reach leads ports of this machine to the coordinators.
func (c *cluster) reach(t *testing.T) {
	t.Helper()
	c.servers = nil
	for _, name := range coordinators {
		address, err := c.nodes.Forward(c.life, namespace, name, 8443)
		if err != nil {
			t.Fatal(err)
		}
		_, port, err := net.SplitHostPort(address)
		if err != nil {
			t.Fatal(err)
		}
		c.servers = append(c.servers, "https://localhost:"+port)
	}
}

// untilComplete waits until a Job is, with so many indexes, none of which has failed.
func (c *cluster) untilComplete(t *testing.T, name string, indexes int32) {
	t.Helper()
	c.until(t, "the Job "+name+" is complete", func() error {
		job, err := c.client.BatchV1().Jobs(namespace).Get(t.Context(), name, meta.GetOptions{})
		if err != nil {
			return err
		}
		failed := job.Status.FailedIndexes != nil && *job.Status.FailedIndexes != ""
		for _, condition := range job.Status.Conditions {
			if condition.Type == batch.JobComplete && condition.Status == core.ConditionTrue && *job.Spec.Completions == indexes && !failed {
				return nil
			}
		}
		return fmt.Errorf("status %+v", job.Status)
	})
}
