//go:build cgo && linux

package cli

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/gputest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// gpuMachine is a made-up machine with GPUs. Its plugin is the stand-in of test/gpu, which takes the program down its path for CUDA and
// computes on the CPU.
type gpuMachine struct {
	t   *testing.T
	dir string
	env []string
}

// withCards returns a machine on which JAX's plugin for CUDA is installed in the active Python environment.
func withCards(t *testing.T, cards int) gpuMachine {
	t.Helper()
	m := gpuMachine{t: t, dir: t.TempDir()}
	m.env = slices.DeleteFunc(os.Environ(), func(v string) bool {
		return strings.HasPrefix(v, "KELVIN_") || strings.HasPrefix(v, "CUDA_") || strings.HasPrefix(v, "NVIDIA_")
	})
	m.env = append(m.env, gputest.Machine(t, m.dir, cards)...)
	return m
}

func (m gpuMachine) write(name, text string) string {
	m.t.Helper()
	path := filepath.Join(m.dir, name)
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		m.t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		m.t.Fatal(err)
	}
	return path
}

// with returns the machine with further environment variables.
func (m gpuMachine) with(env ...string) gpuMachine {
	m.env = slices.Concat(m.env, env)
	return m
}

// gpuRun is what a training did.
type gpuRun struct {
	runlog.RunInfo
	dir, said       string
	calls, programs string // the stand-in's logs of all processes, and the programs that it compiled
	err             error
}

// try trains an experiment into a new folder, unless args name one.
func (m gpuMachine) try(experiment string, args ...string) (r gpuRun) {
	m.t.Helper()
	log := m.t.TempDir()
	if at := slices.Index(args, "--out"); at >= 0 {
		r.dir = args[at+1]
	} else {
		r.dir = filepath.Join(log, "run")
		args = append(args, "--out", r.dir)
	}
	cmd := exec.Command("coordinator", append([]string{"train", experiment}, args...)...)
	cmd.Env = append(slices.Clip(m.env), "STANDIN_OUT="+log)
	out, err := cmd.CombinedOutput()
	if r.said, r.err = string(out), err; err == nil {
		r.RunInfo, r.err = runlog.ReadRunInfo(r.dir)
	}
	for pattern, into := range map[string]*string{"calls.*": &r.calls, "*.mlir": &r.programs} {
		files, _ := filepath.Glob(filepath.Join(log, pattern))
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				m.t.Fatal(err)
			}
			*into += string(text)
		}
	}
	return r
}

func (m gpuMachine) train(experiment string, args ...string) gpuRun {
	m.t.Helper()
	r := m.try(experiment, args...)
	if r.err != nil {
		m.t.Fatalf("train %v: %v\n%s", args, r.err, r.said)
	}
	return r
}

// logged returns the sorted names in the stand-in's lines about something.
func (r gpuRun) logged(what string) (names []string) {
	for _, m := range regexp.MustCompile(`(?m)^`+what+` \d+ (.*)$`).FindAllStringSubmatch(r.calls, -1) {
		names = append(names, m[1])
	}
	slices.Sort(names)
	return names
}

func (r gpuRun) says(t *testing.T, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(r.said, part) {
			t.Errorf("the output lacks %q:\n%s", part, r.said)
		}
	}
}

// number returns a field of the last object in a file of JSON that has it.
func (r gpuRun) number(t *testing.T, file, key string) float64 {
	t.Helper()
	f, err := os.Open(filepath.Join(r.dir, file))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	fields := map[string]any{}
	for objects := json.NewDecoder(f); objects.More(); {
		if err := objects.Decode(&fields); err != nil {
			t.Fatal(err)
		}
	}
	v, ok := fields[key].(float64)
	if !ok {
		t.Fatalf("%s: no %s in %v", file, key, fields)
	}
	return v
}

const (
	gpuEvaluation = "evaluate: {samples: 16, scans: 1, measure: 0, projections: 2, figures: false}\n"
	// Its parameters are large enough for shared memory.
	gpuMoons = gpuEvaluation + `data: {dataset: two_moons, samples: 200, test_samples: 0}
model: {kind: mlp, hidden: [128, 128]}
loss: {kind: parallel_tempering_cd, data_noise: 0.01}
sampler: {kind: mala, steps: 1, step_size: 0.003}
tempering: {rungs: 3, chains: 8, path: linear}
optimizer: {lr: 0.001}
train: {steps: 6, batch: 16, log_every: 1, frames: 0}
`
)

// The first shard has only draws of the reference, and so nothing to sweep.
func TestAPottsModelTrainsWithAShardForEachRung(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	m := withCards(t, 1)
	var alignment strings.Builder
	for i := range 64 {
		fmt.Fprintf(&alignment, ">%d\n%c%c%c\n", i, "ACGU"[i%4], "ACGU"[i/4%4], "ACGU"[i/16])
	}
	potts := m.write("potts.yaml", gpuEvaluation+fmt.Sprintf(`data: {path: %q, test_fraction: 0}
tempering: {rungs: 3, chains: 8, path: linear, placement: rung}
train: {steps: 2, frames: 0}
`, m.write("rna.fasta", alignment.String())))
	if r := m.train(potts); r.Backend != backend.CUDA || !strings.Contains(r.calls, "sweep") {
		t.Errorf("the backend %s, want sweeps on the card\n%s", r.Backend, r.said)
	}
}

func TestReplicasTakeTheirOwnCards(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	m := withCards(t, 8)
	moons, rungs := m.write("moons.yaml", gpuMoons), []string{"--set", "tempering.placement=rung", "--set", "tempering.rungs=9"}
	one := m.train(moons, append(rungs, "--replicas", "2", "--spawn", "goroutine")...)
	one.says(t, "all 2 replicas share GPU 0, and 7 others are idle")

	eight := m.train(moons, append(rungs, "--replicas", "8", "--spawn", "process")...)
	eight.says(t, "replicas: 0 on GPU 0, 1 on GPU 1, 2 on GPU 2, 3 on GPU 3, 4 on GPU 4, 5 on GPU 5, 6 on GPU 6, 7 on GPU 7")
	if got, want := strings.Join(eight.logged("client"), " "), "0 0 1 2 3 4 5 6 7"; got != want { // the training evaluates on the first
		t.Errorf("clients on cards %s, want %s", got, want)
	}
	if eight.Backend != backend.CUDA || eight.Digest != one.Digest || strings.Contains(eight.said, "standby") {
		t.Errorf("eight cards: %s, digest %s, want %s without standbys\n%s", eight.Backend, eight.Digest, one.Digest, eight.said)
	}

	if joint := m.train(moons, append(rungs, "--replicas", "8")...); joint.Digest != one.Digest {
		t.Errorf("eight cards in one process: digest %s, want %s", joint.Digest, one.Digest)
	}

	share := m.with("CUDA_VISIBLE_DEVICES=5,2,7").train(moons, "--set", "tempering.placement=rung", "--replicas", "3")
	share.says(t, "0 on GPU 5, 1 on GPU 2, 2 on GPU 7", "1 wait as standbys, since rung 0 is only drawn", "has work for 2 of these GPUs; tempering.split: 3")

	broken := m.with("STANDIN_FAULT=client CUDA_ERROR_OUT_OF_MEMORY", "STANDIN_CARD=1").try(moons, append(rungs, "--replicas", "2", "--spawn", "process")...)
	if broken.says(t, "replica 1", "CUDA_ERROR_OUT_OF_MEMORY", "another process has the card", "XLA_PYTHON_CLIENT_PREALLOCATE"); broken.err == nil {
		t.Error("a training with a broken card succeeded")
	}
}

func TestBrokenCUDAIsFoundOnOpening(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	m := withCards(t, 1)
	moons := m.write("moons.yaml", gpuMoons)
	cpu := m.with("CUDA_VISIBLE_DEVICES=").train(moons)
	for fault, cure := range map[string]string{
		"client No visible GPU devices.":                   "`nvidia-smi` must list one",
		"compile No PTX compilation provider is available": "compiler is missing or damaged: `pip install -U 'jax[cuda13]<=",
		"compile ptxas too old":                            "`pip install -U 'jax[cuda12]<=",
		"convolution DNN library initialization failed":    "libraries are missing or of another version",
	} {
		_, cause, _ := strings.Cut(fault, " ")
		broken := m.with("STANDIN_FAULT=" + fault)
		auto := broken.train(moons)
		if auto.says(t, "xla:cpu: not xla:cuda", cause, cure); auto.Fingerprint != cpu.Fingerprint || auto.Digest != cpu.Digest {
			t.Errorf("%s: %s with digest %s, want %s with %s, as without a card", fault, auto.Fingerprint, auto.Digest, cpu.Fingerprint, cpu.Digest)
		}
		named := broken.try(moons, "--backend", backend.CUDA)
		if named.says(t, cause, cure); named.err == nil {
			t.Errorf("%s: --backend %s succeeded", fault, backend.CUDA)
		}
	}
	m.with("CUDA_VISIBLE_DEVICES=").train(moons, "--set", "backend.precision=bf16").says(t, "in float32, since backend.precision: bf16 is for GPUs")
	m.with("NVIDIA_TF32_OVERRIDE=0").train(moons, "--backend", backend.CUDA, "--set", "backend.precision=tf32").says(t, "in float32, since NVIDIA_TF32_OVERRIDE=0 forbids tf32")
	m.with("XLA_CLIENT_MEM_FRACTION=75").try(moons, "--backend", backend.CUDA).says(t, `XLA_CLIENT_MEM_FRACTION: "75", want a share`)
}

func TestPrecisionAndConvolutionsAreInProgramsAndFingerprint(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	m := withCards(t, 1)
	digits, err := filepath.Abs("../../examples/data/digits.npz")
	if err != nil {
		t.Fatal(err)
	}
	conv := m.write("conv.yaml", gpuEvaluation+"data: {dataset: npz, path: "+digits+`, array: images, divide: 16}
model: {kind: conv, channels: [8], blocks: 1, base: gaussian}
loss: {kind: persistent_cd}
sampler: {kind: langevin, steps: 1, step_size: 0.001}
tempering: {chains: 4}
train: {steps: 3, batch: 4, log_every: 1, frames: 0}
`)
	usual, other := m.train(conv), m.train(conv, "--set", "backend.precision=float32", "--set", "backend.convolutions=patches")
	for _, c := range []struct {
		run                  gpuRun
		fingerprint          string
		rounds, convolutions bool
	}{{usual, "tf32, xla convolutions", true, true}, {other, "float32, patches convolutions", false, false}} {
		if !strings.Contains(c.run.Fingerprint, c.fingerprint) || !strings.HasPrefix(c.run.Fingerprint, "xla:cuda, jax-cuda13-pjrt 0.12.1,") {
			t.Errorf("fingerprint %s, want the plugin's version and %s", c.run.Fingerprint, c.fingerprint)
		}
		convolutions := strings.Count(c.run.programs, `"stablehlo.convolution"`)
		factors := 2 * (convolutions + strings.Count(c.run.programs, `"stablehlo.dot_general"`))
		exact, rounded := strings.Count(c.run.programs, "precision HIGHEST>"), strings.Count(c.run.programs, "precision HIGH>")
		if exact+rounded != factors || exact == 0 || (rounded > 2) != c.rounds || (convolutions > 1) != c.convolutions {
			t.Errorf("%s: of %d factors %d are exact and %d rounded, and there are %d convolutions", c.fingerprint, factors, exact, rounded, convolutions)
		}
	}
	if evaluation := usual.calls[strings.LastIndex(usual.calls, " learn"):]; strings.Count(evaluation, "_tf32") != 1 || !strings.Contains(evaluation, " energies-") {
		t.Errorf("want energies, and only float32, after the last step:\n%s", evaluation)
	}
	// The CPU ignores the precision, so only the order of sums differs.
	if a, b := usual.number(t, "metrics.jsonl", "grad_norm"), other.number(t, "metrics.jsonl", "grad_norm"); !(math.Abs(a-b) <= 1e-4*a) {
		t.Errorf("norm of the third gradient: %g with XLA's convolutions, %g with patches", a, b)
	}
	if !strings.Contains(usual.calls, "percent 90 memory_fraction") {
		t.Errorf("want a tenth of the memory left for cuDNN:\n%.300s", usual.calls)
	}
	again := m.train(conv)
	if slices.ContainsFunc(again.logged("compile"), func(name string) bool { return !strings.HasPrefix(name, "self_test") }) || again.Digest != usual.Digest {
		t.Errorf("a second start compiles %v and has digest %s, want only self-tests and %s", again.logged("compile"), again.Digest, usual.Digest)
	}
}

// Inputs in one array, batches that are prepared ahead or stay on the card, and calls that do not wait: none changes what is computed.
func TestStepsOnACardAreThoseOfTheCPU(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	m := withCards(t, 1)
	moons := m.write("moons.yaml", gpuMoons)
	for name, sets := range map[string][]string{"batches": nil, "all rows": {"--set", "train.batch=all", "--set", "loss.data_noise=0"}} {
		card, cpu := m.train(moons, sets...), m.train(moons, append(sets, "--backend", backend.CPU)...)
		// Six steps of float32 in another order, in which no chain's test of acceptance falls the other way.
		if a, b := card.number(t, "metrics.jsonl", "grad_norm"), cpu.number(t, "metrics.jsonl", "grad_norm"); !(math.Abs(a-b) <= 1e-3*b) {
			t.Errorf("%s: norm of the sixth gradient %g, on the CPU %g", name, a, b)
		}
		half := m.train(moons, append(sets, "--set", "train.steps=3")...)
		if resumed := m.train(moons, append(sets, "--resume", "--set", "train.steps=6", "--out", half.dir)...); resumed.Digest != card.Digest {
			t.Errorf("%s: digest %s after resuming, want %s", name, resumed.Digest, card.Digest)
		}
	}
}

func TestExamplesReachTheirLikelihoodsOnACard(t *testing.T) {
	if os.Getenv("KELVIN_TEST_LONG") == "" {
		t.Skip("KELVIN_TEST_LONG=1 trains two examples to their ends, on the stand-in and on the CPU")
	}
	m := withCards(t, 1).with("XLA_FLAGS=")
	for _, example := range []string{"../../examples/two-moons.yaml", "../../examples/ising.yaml"} {
		card, cpu := m.train(example, "--set", "evaluate.figures=false"), m.train(example, "--set", "evaluate.figures=false", "--backend", backend.CPU)
		a, b := card.number(t, "evaluation.json", "nll"), cpu.number(t, "evaluation.json", "nll")
		// The chains differ, and so the trainings. The test rows are the same, and their standard error is what can be told apart.
		if limit := 2 * cpu.number(t, "evaluation.json", "nll_std_err"); card.Backend != backend.CUDA || !(math.Abs(a-b) <= limit) {
			t.Errorf("%s: NLL %g on %s, want within %g of the CPU's %g", example, a, card.Backend, limit, b)
		}
		t.Logf("%s: NLL %.4f on the stand-in, %.4f on the CPU", example, a, b)
	}
}

// The chains and the energies of an evaluation run in programs of the training's size, on all cards.
func TestAnEvaluationUsesEveryCard(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	const rowsOfShard = "10" // 5 rungs of 8 / 4 ladders
	m := withCards(t, 2)
	r := m.train(m.write("noise.yaml", `data: {dataset: two_moons, samples: 100}
model: {hidden: [8]}
loss: {contrast_from: 1}
tempering: {path: noise, rungs: 5, chains: 8, split: 4}
train: {steps: 2, batch: 16, frames: 0}
evaluate: {samples: 16, scans: 2, measure: 2, projections: 2, figures: false}
`), "--replicas", "2")
	checkShares(t, r.said, 2)
	for name, rows := range map[string]*regexp.Regexp{
		"noise_chain": regexp.MustCompile(`func.func @main.*?<(\d+)x2xf32>`),          // of the states
		"energies":    regexp.MustCompile(`func.func @main.*-> \(?tensor<(\d+)xf32>`), // of the result
	} {
		programs, err := filepath.Glob(filepath.Join(filepath.Dir(r.dir), name+"*.mlir"))
		if err != nil || len(programs) == 0 {
			t.Fatalf("no programs %s: %v", name, err)
		}
		for _, program := range programs {
			text, err := os.ReadFile(program)
			must(t, err)
			if found := rows.FindSubmatch(text); found == nil || string(found[1]) != rowsOfShard {
				t.Errorf("%s has %q rows, want %s", filepath.Base(program), found[min(1, len(found)):], rowsOfShard)
			}
		}
	}
}
