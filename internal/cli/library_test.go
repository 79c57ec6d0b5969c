package cli

import (
	"bytes"
	"fmt"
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
	testlength.Heavy(t)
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

// opened trains a kind of run, and opens it with the root package.
func opened(t *testing.T, kind runKind) (*featureRun, *kelvin.Model) {
	r := &featureRun{runKind: kind, inputs: t.TempDir(), dir: filepath.Join(t.TempDir(), "run")}
	r.train(t)
	m, err := kelvin.Open(t.Context(), r.dir, kelvin.Options{})
	must(t, err)
	t.Cleanup(func() { m.Close() })
	return r, m
}

// The first three cells of a row are always equal, so these are the contacts, and a mutation of one of them is the most harmful.
func TestTheLibraryComparesAFamilyWithMeasurements(t *testing.T) {
	testlength.Slow(t)
	_, m := opened(t, runKinds[slices.IndexFunc(runKinds, func(k runKind) bool { return k.format == "fasta" })])
	contacts, err := m.Contacts(t.Context(), kelvin.ContactOptions{Separation: 1, Distances: [][3]float64{{1, 2, 4}, {1, 3, 5}, {2, 3, 4}, {1, 4, 12}}})
	must(t, err)
	if p := contacts.Precision; p["L/2"] != 1 || p["all"] != 0.5 || contacts.Pairs[0].J > 3 || !strings.HasSuffix(contacts.Pairs[0].ResidueJ, fmt.Sprint(contacts.Pairs[0].J)) {
		t.Errorf("%+v, want the pairs of the first three columns first", contacts)
	}
	mutants, err := m.Mutants(t.Context(), []string{"A1C", "A2C,A3C,A1C,A4C", "A3G", "A9C"}, kelvin.MutantOptions{Measured: []float64{0, 1, math.NaN(), 2}})
	must(t, err)
	if outside := mutants.Mutants[3]; math.Abs(mutants.Spearman-1) > 1e-12 || !math.IsNaN(outside.Score) || outside.Note == "" {
		t.Errorf("%+v, want the other cluster to score higher than a single mutant, and no score for residue 9", mutants)
	}
	if _, err := m.Contacts(t.Context(), kelvin.ContactOptions{Cutoff: 6}); err == nil || !strings.Contains(err.Error(), "use Distances with them") {
		t.Errorf("%v, want an error that names the option of this package", err)
	}
}

func TestTheLibraryDrawsALabelLikeTheCommand(t *testing.T) {
	testlength.Heavy(t)
	t.Setenv("KELVIN_BACKEND", "go")
	var rows [][]float64
	var labels []int
	for i := range 200 {
		rows, labels = append(rows, []float64{float64(100*(i%2) + i*i%41), float64(i%7) / 4}), append(labels, i%2)
	}
	dir := filepath.Join(t.TempDir(), "run")
	m, err := kelvin.Train(t.Context(), rows, kelvin.Options{Steps: 5, Dir: dir, Labels: labels, Set: []string{"model.hidden=[8]", "train.batch=16", "tempering.chains=8", "evaluate.figures=false"}})
	must(t, err)
	defer m.Close()
	s, err := m.Sample(t.Context(), 50, kelvin.WithLabel("1"))
	must(t, err)
	sameAsCommand(t, s, "--run", dir, "--samples", "50", "--label", "1")
}

// log Z of a model within sampler.box is the integral over the box.
func TestTheDensityEndsAtTheBox(t *testing.T) {
	testlength.Slow(t)
	walled := plainKind
	walled.experiment = strings.Replace(walled.experiment, "sampler: {", "sampler: {box: [-2.5, 2.5], ", 1)
	r, _ := opened(t, walled)
	// The cells at the walls are cut, where the density is low.
	if mass, err := massOf(t, r.dir); err != nil || math.Abs(mass-1) > 0.02 {
		t.Errorf("the density integrates to %.4f (%v), want 1", mass, err)
	}
}
