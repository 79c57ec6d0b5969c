package runs

import (
	"context"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// ringFile writes all states of a ring of 8 bits, with couplings of 2 between neighbours and fields of −1.8, as rows whose weights are
// their probabilities. The entropy of that distribution is 4.442517.
func ringFile(t *testing.T) string {
	t.Helper()
	x, w := make([]float64, 0, 256*8), make([]float64, 256)
	for s := range w {
		exponent := 0.0
		for i := range 8 {
			bit, next := s>>i&1, s>>((i+1)%8)&1
			x = append(x, float64(bit))
			exponent += -1.8*float64(bit) + 2*float64(bit*next)
		}
		w[s] = math.Exp(exponent)
	}
	path := filepath.Join(t.TempDir(), "ring.npz")
	if err := WriteArrays(path, []datasets.Array{{Name: "x", Shape: []int{256, 8}, Data: x}, {Name: "w", Shape: []int{256}, Data: w}}); err != nil {
		t.Fatal(err)
	}
	return path
}

const ring = `
name: ring
seed: 3
data: {dataset: npz, path: PATH, test_path: PATH, states: binary, row_weights: w}
model: {kind: pairwise}
loss: {kind: persistent_cd}
sampler: {steps: 1}
tempering: {chains: 512}
buffer: {reinit: 0}
optimizer: {kind: sgd, lr: {kind: multistep, start: 0.2, milestones: [1500], gamma: 0.25}, ema: 0.999}
train: {steps: 3000, batch: all, frames: 0, cut_every: 0, log_every: 1000}
evaluate: {samples: 100, scans: 10, measure: 0}
backend: {kind: KIND}
`

// A model of 8 bits learns the distribution of weighted rows.
func TestDistributionOfWeightedRowsIsLearntBack(t *testing.T) {
	testlength.Heavy(t)
	dir := t.TempDir() + "/run"
	s, err := Train(context.Background(), parse(t, "go", strings.ReplaceAll(ring, "PATH", ringFile(t))), Options{Out: dir})
	if err != nil {
		t.Fatal(err)
	}
	const entropy = 4.442517
	ev := s.Evaluation
	if ev.NLL == nil || ev.NLLKind != "enumeration" || !(math.Abs(*ev.NLL-entropy) < 1e-3) {
		t.Fatalf("likelihood %v by %s, want %g by enumeration: %v", ev.NLL, ev.NLLKind, entropy, ev.Notes)
	}
	tensors, _, err := checkpoint.ReadSafetensors(dir + "/params.safetensors")
	if err != nil {
		t.Fatal(err)
	}
	couplings, err := checkpoint.Values[float32](tensors, "couplings", 8, 8)
	if err != nil {
		t.Fatal(err)
	}
	for i := range 8 {
		for j := i + 1; j < 8; j++ {
			want := 0.0
			if j == i+1 || i == 0 && j == 7 {
				want = 2
			}
			if got := float64(couplings[i*8+j]); math.Abs(got-want) > 0.08 {
				t.Errorf("coupling of sites %d and %d: %.3f, want %g", i, j, got, want)
			}
		}
	}
	for _, name := range []string{"contacts.png", "pairs.png", "contacts.csv", "samples.png"} {
		if info, err := os.Stat(filepath.Join(dir, name)); err != nil || info.Size() == 0 {
			t.Errorf("no %s: %v, %v", name, err, ev.Notes)
		}
	}

	// The live page shows the states as lines of sites, and the couplings as a map with the ring in it.
	run, err := OpenRun(t.Context(), dir, OpenOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer run.Close()
	picture, err := report.NewCamera(run.Parts).Take(run.Trainer)
	if err != nil {
		t.Fatal(err)
	}
	if s := picture.Samples.Sites; s == nil || s.Sites != 8 || len(s.States) != 64*8 || !slices.Equal(s.Values, []string{"0", "1"}) {
		t.Fatalf("samples %+v, want lines of 8 bits", picture.Samples)
	}
	for i, grey := range picture.Charts[0].Image.Pixels {
		if apart := (i/8 - i%8 + 8) % 8; (apart == 1 || apart == 7) != (grey > 128) {
			t.Errorf("sites %d and %d: grey %d", i/8, i%8, grey)
		}
	}
}

// A training stops when the likelihood of held-out rows has not improved for a while, and its model is the best one. This is also true
// after an interruption, with replicas, and when the run is opened.
func TestPatience(t *testing.T) {
	testlength.Slow(t)
	// A few rows of many bits are memorised at once.
	var text strings.Builder
	text.WriteString("a,b,c,d,e,f,g,h,i,j\n")
	state := uint32(12345)
	for range 40 {
		cells := make([]string, 10)
		for i := range cells {
			state = state*1664525 + 1013904223
			cells[i] = string(rune('0' + state>>31))
		}
		text.WriteString(strings.Join(cells, ",") + "\n")
	}
	path := filepath.Join(t.TempDir(), "few.csv")
	if err := os.WriteFile(path, []byte(text.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	config := `
name: few
seed: 1
data: {dataset: csv, path: ` + path + `, states: binary, validation_fraction: 0.3}
model: {kind: pairwise}
loss: {kind: persistent_cd}
tempering: {chains: 200, split: 1}
optimizer: {kind: sgd, lr: 0.1}
train: {steps: 2000, batch: all, patience: 3, frames: 0, cut_every: 0, log_every: 20}
evaluate: {samples: 50, scans: 5, measure: 0, every: 20}
backend: {kind: KIND}
`
	dir := t.TempDir()
	s, err := Train(context.Background(), parse(t, "go", config), Options{Out: dir + "/a"})
	if err != nil {
		t.Fatal(err)
	}
	records, err := runlog.ReadMetrics(dir + "/a")
	if err != nil {
		t.Fatal(err)
	}
	best, at := math.Inf(1), 0
	for _, rec := range records {
		if nll, ok := rec.Number("test_nll"); ok && nll < best {
			best, at = nll, rec.Step
		}
	}
	if s.Steps >= 2000 || s.Steps != at+3*20 {
		t.Errorf("stopped at step %d, want 3 checks after step %d", s.Steps, at)
	}
	opened, err := OpenRun(context.Background(), dir+"/a", OpenOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer opened.Close()
	again, err := (&evaluate.Monitor{}).Measure(t.Context(), opened.Parts, opened.Backend, opened.Trainer)
	if err != nil || math.Abs(again.Values[0].Number-best) > 1e-4 {
		t.Errorf("the opened run has a likelihood of %v (%v), want that of step %d, %g", again, err, at, best)
	}
	ctx, cancel := context.WithCancel(context.Background())
	if _, err := Train(ctx, parse(t, "go", config), Options{Out: dir + "/b", afterStep: interruptAt(at+10, cancel)}); err == nil {
		t.Fatal("not interrupted")
	}
	for name, o := range map[string]Options{"resumed": {Out: dir + "/b", Resume: true}, "two replicas": {Out: dir + "/c", Replicas: 2}} {
		other, err := Train(context.Background(), parse(t, "go", config), o)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if other.Steps != s.Steps || *other.Evaluation.NLL != *s.Evaluation.NLL {
			t.Errorf("%s: %d steps, likelihood %g, want %d and %g", name, other.Steps, *other.Evaluation.NLL, s.Steps, *s.Evaluation.NLL)
		}
	}
}
