//go:build linux

package kube_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// reductions trains a model whose steps are mostly the exchange of slices between pods, and kills one of them.
func reductions(t *testing.T, c *cluster) {
	const name, replicas = "reduced", 4
	wide := []string{"--set", "model.hidden=[256,256]", "--set", "tempering.placement=ladder", "--set", "tempering.split=4", "--set", "tempering.gradient_on=all",
		"--set", "tempering.chains=64", "--set", "tempering.rungs=2", "--set", "sampler.steps=1", "--set", "train.steps=2500"}
	alone := c.train(t, "alone-"+name, wide...)
	c.coordinator(t, append([]string{"k8s", "submit", c.file(t, twoMoons), "--name", name, "--replicas", fmt.Sprint(replicas), "--memory", "1Gi", "--cpu", "500m",
		"--image", cpuImage}, wide...)...)
	c.untilStep(t, name, 100)
	for index := range replicas {
		log, err := os.ReadFile(c.nodes.Logs(namespace, c.replica(t, name, index).Name))
		if err != nil || strings.Contains(string(log), "no direct connection") {
			t.Errorf("replica %d: want direct connections, error %v:\n%s", index, err, log)
		}
	}
	killed := c.replica(t, name, 1)
	if err := c.nodes.Kill(namespace, killed.Name); err != nil {
		t.Fatal(err)
	}
	c.goesOn(t, name)
	c.coordinator(t, "wait", name, "--timeout", "10m")
	c.untilComplete(t, name, 4)
	c.coordinator(t, "export", name, "--out", "runs/"+name)
	c.sameNumbers(t, name, alone)
}
