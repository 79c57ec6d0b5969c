package main

import (
	"bytes"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// sameAsCommand compares rows and verdict with those of the command with the given flags.
func sameAsCommand(t *testing.T, s *kelvin.Samples, flags ...string) {
	t.Helper()
	out, cmd := filepath.Join(t.TempDir(), "samples.npz"), newSampleCommand()
	var said bytes.Buffer
	cmd.SetArgs(append(flags, "--out", out))
	cmd.SetOut(&said)
	cmd.SetErr(&said)
	if err := cmd.ExecuteContext(t.Context()); err != nil {
		t.Fatalf("%v\n%s", err, &said)
	}
	arrays, err := datasets.ReadNPZ(out)
	if err != nil {
		t.Fatal(err)
	}
	x := arrays[slices.IndexFunc(arrays, func(a datasets.Array) bool { return a.Name == "x" })].Data
	if single, is := x.([]float32); is {
		x = backend.To64(single)
	}
	if !slices.Equal(slices.Concat(s.Rows...), x.([]float64)) {
		t.Errorf("%v: other rows", flags)
	}
	if s.Status == "" || !strings.Contains(strings.Join(strings.Fields(said.String()), " "), s.Verdict) {
		t.Errorf("%v: status %q and verdict %q, and the command says\n%s", flags, s.Status, s.Verdict, &said)
	}
}

// The root package gives the rows of the commands for the same seed.
func TestTheLibrarySamplesLikeTheCommand(t *testing.T) {
	testlength.Slow(t)
	t.Setenv("KELVIN_BACKEND", "go")
	const file = "../../pkg/models/testdata/python/TwoWells.onnx"
	energy, err := kelvin.ReadEnergy(file)
	if err != nil {
		t.Fatal(err)
	}
	s, err := kelvin.Sample(t.Context(), energy, 100, kelvin.WithSeed(5), kelvin.WithSet("tempering.chains=8"))
	if err != nil {
		t.Fatal(err)
	}
	sameAsCommand(t, s, "--model", file, "--samples", "100", "--seed", "5", "--chains", "8")
	if s, err = kelvin.Sample(t.Context(), energy, 100, kelvin.WithSet("tempering.chains=4", "tempering.rungs=2", "sampler.kind=mala", "sampler.steps=1")); err != nil {
		t.Fatal(err)
	}
	sameAsCommand(t, s, "--model", file, "--samples", "100", "--chains", "4", "--rungs", "2", "--sampler", "mala", "--steps", "1")

	var rows [][]float64
	for i := range 200 {
		rows = append(rows, []float64{500 + float64(i*i%41), float64(i%7) / 4})
	}
	dir := filepath.Join(t.TempDir(), "run")
	model, err := kelvin.Train(t.Context(), rows, kelvin.Options{Steps: 5, Dir: dir, Set: []string{"model.hidden=[8]", "train.batch=16", "tempering.chains=8", "evaluate.figures=false"}})
	if err != nil {
		t.Fatal(err)
	}
	defer model.Close()
	if s, err = model.Sample(t.Context(), 50); err != nil {
		t.Fatal(err)
	}
	sameAsCommand(t, s, "--run", dir, "--samples", "50")
	if s, err = model.Density().Sample(t.Context(), []float64{510, math.NaN()}, 50); err != nil {
		t.Fatal(err)
	}
	sameAsCommand(t, s, "--run", dir, "--samples", "50", "--given", "1=510")
}
