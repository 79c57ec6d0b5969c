//go:build cgo && linux

package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// It has a group for each of two machines, and a megabyte of parameters.
const inTwoGroups = gpuEvaluation + `data: {dataset: two_moons, samples: 200, test_samples: 0}
model: {kind: mlp, hidden: [512, 512]}
sampler: {kind: mala, steps: 1, step_size: 0.003}
tempering: {rungs: 2, chains: 2, path: linear, split: 2}
averaging: {groups: 2, every: 10, outer: nesterov, momentum: 0.5}
train: {steps: 150, batch: 2, cut_every: 0, frames: 0, trajectory_bytes: 0}
`

// Two tasks on nodes of their own have two cards each. The same file then resumes the run on one card.
func TestMachinesAverageTheirGroups(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	m := withCards(t, 4)
	moons, out, logs := m.write("moons.yaml", inTwoGroups), filepath.Join(t.TempDir(), "run"), t.TempDir()
	task := func(rank, cards string) *program {
		env := m.with("WORLD_SIZE=2", "LOCAL_WORLD_SIZE=1", "LOCAL_RANK=0", "RANK="+rank, "CUDA_VISIBLE_DEVICES="+cards, "STANDIN_OUT="+logs, "KELVIN_PROGRAMS=off").env
		return startProgram(t, env, "run", moons, "--out", out, "--interface", "lo")
	}
	lead, other := task("0", "0,1"), task("1", "2,3")
	lead.ends(t, 0)
	other.ends(t, 0)

	// Between its first and its last optimizer step, the second task takes part in 14 rounds.
	calls, err := os.ReadFile(filepath.Join(logs, "calls."+strconv.Itoa(other.Process.Pid)))
	must(t, err)
	steps := regexp.MustCompile(`(?m)^execute \d+ descend`).Split(string(calls), -1)
	between := strings.Join(steps[min(2, len(steps)-1):len(steps)-1], "")
	for _, kind := range []string{"up", "down"} {
		if n := len(regexp.MustCompile(`(?m)^`+kind+` \d{7,}`).FindAllString(between, -1)); n != 14 {
			t.Errorf("the parameters go %s %d times in 14 rounds, want once in each", kind, n)
		}
	}

	first, err := runlog.ReadRunInfo(out)
	must(t, err)
	again := m.with("CUDA_VISIBLE_DEVICES=0").train(moons, "--out", out, "--resume")
	if again.Digest != first.Digest {
		t.Errorf("resumed on one card: digest %s, want %s\n%s", again.Digest, first.Digest, again.said)
	}
}

// Three tasks on nodes of their own have a card and a group each, and one of them is killed.
func TestRoundedGradientsHaveOneDigestOnAnyMachines(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	const steps = 60
	m := withCards(t, 3).with("STANDIN_MS=gradient=30,loaded=10") // programs from the cache are called loaded
	for _, delay := range []bool{false, true} {
		moons := m.write("moons.yaml", gpuEvaluation+fmt.Sprintf(`data: {dataset: two_moons, samples: 200, test_samples: 0}
model: {kind: mlp, hidden: [272, 272]}
loss: {kind: persistent_cd}
sampler: {kind: langevin, steps: 1, step_size: 0.001}
averaging: {groups: 3, outer: sync, format: bf16, delay: %t}
train: {steps: %d, batch: 2, cut_every: 0.2, log_every: 1, frames: 0, trajectory_bytes: 0}
`, delay, steps))
		want := m.train(moons, "--replicas", "3").Digest
		out, logs := filepath.Join(t.TempDir(), "run"), t.TempDir()
		task := func(rank string) *program {
			env := m.with("WORLD_SIZE=3", "LOCAL_WORLD_SIZE=1", "LOCAL_RANK=0", "RANK="+rank, "CUDA_VISIBLE_DEVICES="+rank, "STANDIN_OUT="+logs).env
			return startProgram(t, env, "run", moons, "--out", out, "--interface", "lo")
		}
		lead, other, killed := task("0"), task("1"), task("2")
		lead.until(t, "some steps", func() bool {
			records, _ := runlog.ReadMetrics(out) // none at first
			return len(records) > steps/4
		})
		must(t, killed.Process.Kill())
		output := lead.ends(t, 0)
		info, err := runlog.ReadRunInfo(out)
		must(t, err)
		if info.Digest != want || !strings.Contains(output, "lost at step") {
			t.Errorf("delay %t: digest %s, want %s after the loss of a task\n%s", delay, info.Digest, want, output)
		}
		other.ends(t, 0)
		calls, err := os.ReadFile(filepath.Join(logs, "calls."+strconv.Itoa(other.Process.Pid)))
		must(t, err)
		const weights = 272*272 + 5*272 + 1
		if n := strings.Count(string(calls), fmt.Sprint("\ndown ", 2*weights)); n < steps {
			t.Errorf("delay %t: %d downloads of two bytes for a weight, want one in each step", delay, n)
		}
	}
}
