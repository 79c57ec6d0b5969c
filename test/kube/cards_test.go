//go:build linux

package kube_test

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/test/kube/kubelet"
)

const (
	cardsOfAPod   = 2
	pluginsOfPods = "/usr/local/lib/go-xla"
	cpuPlugin     = "pjrt_c_api_kelvin_cpu_plugin.so"
)

// cardsEnvironment returns the variables for simulated cards, given the folders of the stand-in, of XLA's plugins and for the logs.
func cardsEnvironment(standIn, plugins, out string) map[string]string {
	return map[string]string{
		"KELVIN_XLA_PLUGIN": filepath.Join(standIn, "standin_cuda.so"), "KELVIN_GPU_ROOT": standIn, "STANDIN_OUT": out,
		"STANDIN_PLUGIN": filepath.Join(plugins, cpuPlugin), "STANDIN_DEVICES": fmt.Sprint(cardsOfAPod),
	}
}

// withCards returns an image whose pods have the simulated cards of test/gpu/standin. They all get the fault in the file cards/state.
func (c *cluster) withCards(t *testing.T, cpu kubelet.Image) kubelet.Image {
	t.Helper()
	const script = `mkdir -p "$1/dev" && for card in $(seq 0 "$2"); do touch "$1/dev/nvidia$card"; done
cc -I "$(go list -m -f '{{.Dir}}' github.com/gomlx/go-xla)/pjrt" -shared -fPIC test/gpu/standin/standin.c -o "$1/standin_cuda.so" -ldl`
	cmd := exec.Command("sh", "-ec", script, "sh", c.path("cards"), fmt.Sprint(cardsOfAPod-1))
	cmd.Dir = root
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("build the stand-in: %v\n%s", err, out)
	}
	const standIn = "/usr/local/lib/cards"
	image := kubelet.Image{Binaries: cpu.Binaries, Env: cardsEnvironment(standIn, pluginsOfPods, "/tmp"), Mounts: maps.Clone(cpu.Mounts)}
	maps.Copy(image.Env, cpu.Env)
	image.Env["STANDIN_STATE"], image.Env["STANDIN_MS"] = filepath.Join(standIn, "state"), "gradient=30,loaded=10"
	image.Mounts[standIn] = c.path("cards")
	return image
}

// cards trains on two pods with two cards each, which have only the port of the network policy. Then the second card of both breaks.
func cards(t *testing.T, c *cluster) {
	const name, pods = "cards", 2
	wide := []string{"--set", "model.hidden=[256,256]", "--set", "tempering.placement=ladder", "--set", "tempering.split=4", "--set", "tempering.gradient_on=all",
		"--set", "tempering.chains=16", "--set", "tempering.rungs=2", "--set", "sampler.steps=1", "--set", "train.steps=600", "--set", "backend.kind=xla:cuda"}
	alone := &serial{dir: c.path("work", "alone-"+name), done: make(chan error, 1)}
	train := c.command(t.Context(), append([]string{"train", c.file(t, twoMoons), "--quiet", "--out", alone.dir}, wide...)...)
	for key, value := range cardsEnvironment(c.path("cards"), filepath.Join(os.Getenv("HOME"), ".local", "lib", "go-xla"), t.TempDir()) {
		train.Env = append(train.Env, key+"="+value)
	}
	if out, err := train.CombinedOutput(); err != nil {
		t.Fatalf("coordinator train: %v\n%s", err, out)
	}
	close(alone.done)

	c.coordinator(t, append([]string{"k8s", "submit", c.file(t, twoMoons), "--name", name, "--replicas", fmt.Sprint(pods), "--memory", "1Gi", "--cpu", "500m",
		"--image", cardsImage}, wide...)...)
	c.coordinator(t, "scale", name, "--replicas", fmt.Sprint(pods*cardsOfAPod))
	shows := func(what, want string, args ...string) {
		c.until(t, what, func() error {
			if text, err := c.try(t, args...); err != nil || strings.Count(text, want) != pods {
				return fmt.Errorf("error %v, want %q for each pod in\n%s", err, want, text)
			}
			return nil
		})
	}
	shows("all cards work", "active: 0 1", "get", "replicas", name)
	c.goesOn(t, name)
	for index := range pods {
		log, err := os.ReadFile(c.nodes.Logs(namespace, c.replica(t, name, index).Name))
		if err != nil || strings.Contains(string(log), "no direct connection") {
			t.Errorf("pod %d: want direct connections, error %v:\n%s", index, err, log)
		}
	}
	if err := os.WriteFile(c.path("cards", "state"), []byte("fail 1"), 0o644); err != nil {
		t.Fatal(err)
	}
	shows("new pods work without the broken cards", "broken: 1; for cards: 0", "get", "machines")
	c.untilAllReady(t, name)
	c.coordinator(t, "wait", name, "--timeout", "10m")
	c.untilComplete(t, name, 2)
	c.coordinator(t, "export", name, "--out", "runs/"+name)
	c.sameNumbers(t, name, alone)
}

// badCard runs a Job of one pod with one card. Every pod of index 0 gets a broken card, as from a device plugin that has seen no fault.
func badCard(t *testing.T, c *cluster) {
	const name = "bad-card"
	const patch = `spec: {template: {spec: {containers: [{name: replica, args: [--device=0], env: [
  {name: INDEX, valueFrom: {fieldRef: {fieldPath: "metadata.annotations['batch.kubernetes.io/job-completion-index']"}}},
  {name: STANDIN_STATE, value: "/usr/local/lib/cards/state-$(INDEX)"}]}]}}}`
	for file, text := range map[string]string{"state-0": "fail 0", "patch.yaml": patch} {
		if err := os.WriteFile(c.path("cards", file), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	c.coordinator(t, "k8s", "submit", c.file(t, twoMoons), "--name", name, "--replicas", "1", "--memory", "1Gi", "--cpu", "500m", "--image", cardsImage,
		"--patch", c.path("cards", "patch.yaml"), "--set", "train.steps=20", "--set", "backend.kind=xla:cuda")
	c.coordinator(t, "wait", name, "--timeout", "5m")
	c.untilComplete(t, name, 2)
}
