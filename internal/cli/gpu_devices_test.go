//go:build cgo && linux

package cli

import (
	"math"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Its parameters are updated in place, and are far more than its states and batches.
const (
	wideMoons = gpuEvaluation + `data: {dataset: two_moons, samples: 200, test_samples: 0}
model: {kind: mlp, hidden: [272, 272]}
sampler: {kind: mala, steps: 1, step_size: 0.003}
tempering: {rungs: 3, chains: 16, path: linear, split: 8}
train: {steps: 24, batch: 64, cut_every: 0, log_every: 1, frames: 0, trajectory_bytes: 0}
`
	wideMoonsBytes = 4 * (3*272 + 273*272 + 273)
)

// copiesInAStep returns how many copies of the parameters the stand-in has logged as some kinds of transfer, between the optimizer's second
// step and its last one, for each step.
func (r gpuRun) copiesInAStep(t *testing.T, kinds string) float64 {
	t.Helper()
	steps := regexp.MustCompile(`(?m)^execute \d+ descend`).Split(r.calls, -1)
	if len(steps) < 4 {
		t.Fatalf("%d steps of the optimizer in the log", len(steps)-1)
	}
	steps, bytes := steps[2:len(steps)-1], 0
	for _, m := range regexp.MustCompile(`(?m)^(?:`+kinds+`) (\d+)`).FindAllStringSubmatch(strings.Join(steps, ""), -1) {
		n, _ := strconv.Atoi(m[1]) // it is a number
		bytes += n
	}
	return float64(bytes) / wideMoonsBytes / float64(len(steps))
}

func TestGradientsStayOnTheCards(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	m := withCards(t, 8)
	moons := m.write("moons.yaml", wideMoons)
	logged := m.with("KELVIN_PROGRAMS=off") // the log has no names of loaded programs
	one, eight := logged.train(moons), logged.train(moons, "--replicas", "8")
	eight.says(t, "6 on GPU 6, 7 on GPU 7, in one process")
	checkShares(t, logged.train(moons, "--replicas", "2", "--set", "train.steps=2", "--set", "evaluate.measure=2").said, 2)
	for name, r := range map[string]gpuRun{"one card": one, "eight cards": eight} {
		copies := r.copiesInAStep(t, "up|down")
		if t.Logf("%s: %.3f copies of the parameters pass the host in a step", name, copies); copies >= 0.1 {
			t.Errorf("%s: want less than 0.1", name)
		}
	}
	if copies := eight.copiesInAStep(t, "copy"); math.Abs(copies-14) > 0.1 {
		t.Errorf("%.2f copies between the cards in a step, want 7 gradients and 7 times the parameters", copies)
	}
	if clients := eight.logged("client"); len(clients) != 1 {
		t.Errorf("clients %v, want one", clients)
	}
	if n := strings.Count(" "+strings.Join(eight.logged("compile"), " "), " gradient-"); n != 1 {
		t.Errorf("the gradient was compiled %d times, want once for all cards", n)
	}
	if aliases := regexp.MustCompile(`module @descend.*\n.*func @main.*theta.*aliasing_output.*moment1.*aliasing_output.*moment2.*aliasing_output`); !aliases.MatchString(eight.programs) {
		t.Error("the optimizer does not update the parameters and the moments in place")
	}

	digests := map[string]string{"eight cards": eight.Digest, "two processes": m.train(moons, "--replicas", "2", "--spawn", "process").Digest}
	for fault, cause := range map[string]string{"copy peer access is not supported": "peer access is not supported", "garble -": "a sum on device"} {
		broken := m.with("STANDIN_FAULT="+fault).train(moons, "--replicas", "8")
		broken.says(t, "gradients and parameters go through the host", cause)
		digests[fault] = broken.Digest
	}
	for name, digest := range digests {
		if digest != one.Digest {
			t.Errorf("%s: digest %s, want %s as on one card", name, digest, one.Digest)
		}
	}
}

// Two tasks on nodes of their own have four cards each. One is killed during the training, and started again.
func TestTasksDriveAllTheirCards(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	m := withCards(t, 8)
	moons := m.write("moons.yaml", strings.NewReplacer("steps: 24", "steps: 80", "cut_every: 0", "cut_every: 10").Replace(wideMoons))
	want := m.train(moons).Digest
	for _, kills := range []bool{false, true} {
		out, logs := filepath.Join(t.TempDir(), "run"), t.TempDir()
		task := func(rank, cards string) *program {
			env := m.with("WORLD_SIZE=2", "LOCAL_WORLD_SIZE=1", "LOCAL_RANK=0", "RANK="+rank, "CUDA_VISIBLE_DEVICES="+cards, "STANDIN_OUT="+logs).env
			return startProgram(t, env, "run", moons, "--out", out, "--interface", "lo")
		}
		lead, other := task("0", "0,1,2,3"), task("1", "4,5,6,7")
		if kills {
			lead.until(t, "a checkpoint", func() bool {
				records, _ := runlog.ReadMetrics(out) // none at first
				return len(records) > 15
			})
			must(t, other.Process.Kill())
			lead.until(t, "the loss of a task", func() bool { return strings.Contains(lead.output(), "lost at step") })
		}
		output := lead.ends(t, 0)
		info, err := runlog.ReadRunInfo(out)
		must(t, err)
		if info.Digest != want || info.Replicas != 8 || !strings.Contains(output, "GPUs 0, 1, 2, 3") {
			t.Errorf("killed %t: digest %s on %d replicas, want %s on 8\n%s", kills, info.Digest, info.Replicas, want, output)
		}
		if kills {
			continue
		}
		other.ends(t, 0)
		calls, err := os.ReadFile(filepath.Join(logs, "calls."+strconv.Itoa(other.Process.Pid)))
		must(t, err)
		// Each card also gets the first parameters, and the evaluation's.
		large := len(regexp.MustCompile(`(?m)^(up|down) \d{6,}`).FindAll(calls, -1))
		if large < 2*80 || large > 2*80+30 {
			t.Errorf("the second task has moved %d arrays of the parameters' size to or from its cards, want one sum and one copy in each of 80 steps", large)
		}
	}
}

// cuDNN gets grouped convolutions and their derivatives. Products with patches are the independent answer.
func TestGroupedConvolutionsOnACard(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	m := withCards(t, 1)
	const grouped = "../../test/gpu/grouped.yaml"
	native, patches := m.train(grouped), m.train(grouped, "--set", "backend.convolutions=patches")
	for _, count := range []string{"feature_group_count = 16", "batch_group_count = 16", "feature_group_count = 4", "batch_group_count = 4"} {
		if !strings.Contains(native.programs, count) {
			t.Errorf("no convolution has %s", count)
		}
	}
	for _, key := range []string{"grad_norm", "loss"} {
		if a, b := native.number(t, "metrics.jsonl", key), patches.number(t, "metrics.jsonl", key); !(math.Abs(a-b) <= 1e-4*math.Abs(b)) {
			t.Errorf("%s of the third step: %g, with patches %g", key, a, b)
		}
	}
	// Factors of 8 bits err by 2⁻⁹ each; a twentieth allows for sums whose terms cancel.
	rounded := m.train(grouped, "--set", "backend.precision=bf16")
	if a, b := rounded.number(t, "metrics.jsonl", "grad_norm"), native.number(t, "metrics.jsonl", "grad_norm"); a == b || !(math.Abs(a-b) <= b/20) {
		t.Errorf("norm of the third gradient: %g in bfloat16, %g in float32", a, b)
	}
}

// A card of four fails during a training, which ends on the others. The first card is also the one that evaluates.
func TestATrainingOutlivesABadCard(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	m := withCards(t, 4)
	small := strings.NewReplacer("[272, 272]", "[8]", "split: 8", "split: 4", "steps: 24", "steps: 60", "cut_every: 0", "cut_every: 0.5")
	moons := m.write("moons.yaml", small.Replace(wideMoons))
	healthy := m.train(moons)
	want := healthy.Digest
	faults := map[string]string{"fail 0": `replica 0 \(GPU 0 of \S+ is broken: .*ECC`}
	if os.Getenv("KELVIN_TEST_LONG") == "1" { // each waits for a minute and a half
		faults["hang 3 gradient"], faults["hang 0 descend"] = `replica 3 \(GPU 3 of \S+ hangs`, `replica 0 \(GPU 0 of \S+ hangs`
	}
	for fault, named := range faults {
		t.Run(fault, func(t *testing.T) {
			t.Parallel()
			out, state := filepath.Join(t.TempDir(), "run"), filepath.Join(t.TempDir(), "state")
			env := m.with("KELVIN_PROGRAMS=off", "STANDIN_MS=gradient=50", "STANDIN_STATE="+state, "STANDIN_OUT="+t.TempDir()).env
			training := startProgram(t, env, "train", moons, "--replicas", "4", "--out", out)
			training.until(t, "some steps", func() bool {
				records, _ := runlog.ReadMetrics(out) // none at first
				return len(records) > 5
			})
			must(t, os.WriteFile(state, []byte(fault), 0o644))
			output := training.ends(t, 0)
			info, err := runlog.ReadRunInfo(out)
			must(t, err)
			if info.Digest != want || !regexp.MustCompile(named).MatchString(output) || strings.Count(output, "lost at step") != 1 {
				t.Errorf("digest %s, want %s after the loss of only %s\n%s", info.Digest, want, named, output)
			}
		})
	}
	broken := m.with("STANDIN_STATE="+m.write("state", "fail 0")).train(moons, "--replicas", "4")
	if broken.says(t, "replica 0: it shares GPU 1", "is broken"); broken.Digest != want || strings.Contains(broken.said, "through the host") {
		t.Errorf("with a card that is broken at the start: digest %s, want %s by copies between the others\n%s", broken.Digest, want, broken.said)
	}
	if broken.Fingerprint != healthy.Fingerprint { // Other machines would be refused.
		t.Errorf("with a card that is broken at the start: fingerprint %q, want %q", broken.Fingerprint, healthy.Fingerprint)
	}
}
