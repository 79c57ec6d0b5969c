package runs

import (
	"context"
	"math"
	"os"
	"path/filepath"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// fewBits writes 40 rows of 4 bits, of which the first is mostly 1 and the second equals it.
func fewBits(t *testing.T) string {
	t.Helper()
	text := "a,b,c,d\n"
	for i := range 40 {
		text += []string{"1,1,0,1\n", "1,1,1,0\n", "0,0,1,1\n", "1,1,0,0\n"}[i%4]
	}
	path := filepath.Join(t.TempDir(), "bits.csv")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

const fewBitsRun = `
name: bits
seed: 1
train: {steps: 40, batch: 8, frames: 0, cut_every: 0}
evaluate: {samples: 20, scans: 2, measure: 0}
backend: {kind: KIND}
`

// The energies of a network on a base of independent sites are those of the whole model: the sum over all states gives its log Z.
func TestEnergiesOfDiscreteRuns(t *testing.T) {
	dir := t.TempDir() + "/run"
	config := fewBitsRun + "data: {dataset: csv, path: " + fewBits(t) + ", states: binary}\nmodel: {kind: mlp, hidden: [4]}\ntempering: {rungs: 3, chains: 8}\n"
	s, err := Train(context.Background(), parse(t, "go", config), Options{Out: dir})
	if err != nil {
		t.Fatal(err)
	}
	r, err := OpenRun(context.Background(), dir, OpenOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	var x []float64
	for state := range 16 {
		for i := range 4 {
			x = append(x, float64(state>>i&1))
		}
	}
	points, err := r.EnergiesAt(context.Background(), x, false)
	if err != nil {
		t.Fatal(err)
	}
	sum := 0.0
	for _, e := range points.Energy {
		sum += math.Exp(-e)
	}
	if ev := s.Evaluation; ev.LogZ == nil || math.Abs(math.Log(sum)-*ev.LogZ) > 1e-4 {
		t.Errorf("energies sum up to log Z %.5f, the evaluation has %v: %v", math.Log(sum), ev.LogZ, ev.Notes)
	}
}

// Penalties shrink the couplings but not the fields.
func TestPenaltiesOfCouplings(t *testing.T) {
	dir := t.TempDir() + "/run"
	config := fewBitsRun + "data: {dataset: csv, path: " + fewBits(t) + ", states: binary}\nmodel: {kind: pairwise}\nloss: {kind: persistent_cd, l1: 0.5, l2: 5}\noptimizer: {kind: sgd, lr: 0.05}\n"
	if _, err := Train(context.Background(), parse(t, "go", config), Options{Out: dir}); err != nil {
		t.Fatal(err)
	}
	tensors, _, err := checkpoint.ReadSafetensors(dir + "/params.safetensors")
	if err != nil {
		t.Fatal(err)
	}
	couplings, err := checkpoint.Values[float32](tensors, "couplings", 4, 4)
	if err != nil {
		t.Fatal(err)
	}
	fields, err := checkpoint.Values[float32](tensors, "fields", 4)
	if err != nil {
		t.Fatal(err)
	}
	for i, v := range couplings { // the covariance of the first two bits, 0.19, moves theirs by some 0.3 in 40 steps of 0.05
		if math.Abs(float64(v)) > 0.06 {
			t.Errorf("coupling %d is %.3f, want it near 0", i, v)
		}
	}
	if fields[0] < 0.5 {
		t.Errorf("field of a bit that is mostly 1: %.3f, want it as the data have it", fields[0])
	}
}
