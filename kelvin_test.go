package kelvin_test

import (
	"errors"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func TestMain(m *testing.M) {
	os.Setenv("KELVIN_BACKEND", "go") // no download, and no compiler
	m.Run()
}

var brief = []string{"model.hidden=[8]", "train.batch=32", "evaluate.measure=20", "evaluate.scans=10", "evaluate.samples=64", "evaluate.figures=false"}

func trained(t *testing.T, rows [][]float64, o kelvin.Options) *kelvin.Model {
	t.Helper()
	o.Set = append(brief[:len(brief):len(brief)], o.Set...)
	m, err := kelvin.Train(t.Context(), rows, o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { m.Close() })
	return m
}

func drawn(t *testing.T, m *kelvin.Model, options ...kelvin.SampleOption) [][]float64 {
	t.Helper()
	s, err := m.Sample(t.Context(), 200, options...)
	if err != nil || len(s.Rows) != 200 {
		t.Fatalf("%+v, %v", s, err)
	}
	return s.Rows
}

// Rows and densities are in the units of the data, whatever the model sees.
func TestEverythingIsInTheUnitsOfTheData(t *testing.T) {
	testlength.Slow(t)
	own, err := models.Config{Kind: "mlp", Hidden: []int{8}, ZeroLast: new(true)}.Build(2)
	if err != nil {
		t.Fatal(err)
	}
	for name, o := range map[string]kelvin.Options{
		"the default":       {},
		"scaled, as it is":  {Set: []string{"data.standardise=true", "model.transform=none"}},
		"an energy of mine": {Energy: own, Set: []string{"data.standardise=true"}},
	} {
		t.Run(name, func(t *testing.T) {
			o.Steps = 5
			m, height := trained(t, people(400), o), 0.0
			for _, row := range drawn(t, m) {
				height += row[0] / 200
			}
			var grid [][]float64
			for x := 70.0; x < 270; x += 2 {
				for y := -30.0; y < 170; y += 2 {
					grid = append(grid, []float64{x, y})
				}
			}
			logP, err := m.LogProb(t.Context(), grid)
			sum := 0.0
			for _, l := range logP {
				sum += 4 * math.Exp(l)
			}
			if err != nil || math.Abs(height-170) > 5 || math.Abs(sum-1) > 0.01 {
				t.Errorf("mean height %.1f, integral %.4f (%v), want 170 and 1", height, sum, err)
			}
		})
	}
}

func TestAFolderOpensAndResumes(t *testing.T) {
	testlength.Slow(t)
	rows, dir, records := people(200), filepath.Join(t.TempDir(), "my run"), 0
	o := kelvin.Options{Steps: 10, Dir: dir, Set: []string{"train.patience=0"}, Each: func(runlog.Record) { records++ }}
	m := trained(t, rows, o)
	first, second := drawn(t, m), drawn(t, m)
	again, err := kelvin.Open(t.Context(), dir, kelvin.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer again.Close()
	if reflect.DeepEqual(first, second) || !reflect.DeepEqual(first, drawn(t, again)) || !reflect.DeepEqual(drawn(t, m, kelvin.WithSeed(7)), drawn(t, again, kelvin.WithSeed(7))) {
		t.Error("want new rows at each call, and equal ones for the first calls and for equal seeds")
	}
	if _, err := kelvin.Train(t.Context(), rows, o); err == nil {
		t.Error("a second training replaced the run")
	}
	o.Steps, o.Resume = 20, true
	if step := trained(t, rows, o).Evaluation().Step; step != 20 || records == 0 {
		t.Errorf("resumed up to step %d with %d records, want 20 and some", step, records)
	}
}

func TestATrainingWithoutAFolderLeavesNothing(t *testing.T) {
	scratch := t.TempDir()
	t.Setenv("TMPDIR", scratch)
	m := trained(t, people(100), kelvin.Options{Steps: 1, Set: []string{"data.test_fraction=0"}})
	if _, err := m.LogProb(t.Context(), people(1)); !errors.Is(err, kelvin.ErrNoLogZ) {
		t.Errorf("%v, want ErrNoLogZ without test rows", err)
	}
	if err := m.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := m.Sample(t.Context(), 1); err == nil {
		t.Error("a closed model samples")
	}
	for want, o := range map[string]kelvin.Options{"tempering.rung": {Set: []string{"tempering.rung=3"}}, "train.steps": {Steps: -1}, "Resume": {Resume: true}} {
		if _, err := kelvin.Train(t.Context(), people(100), o); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want an error about %s", err, want)
		}
	}
	for want, rows := range map[string][][]float64{"no rows": nil, "rows[1] has 1": {{1, 2}, {3}}, "rows[0][1] is +Inf": {{1, math.Inf(1)}}} {
		if _, err := kelvin.Train(t.Context(), rows, kelvin.Options{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
	if left, _ := os.ReadDir(scratch); len(left) > 0 {
		t.Errorf("%v are left", left)
	}
}

// Rows are a table even if all are bits, unless the keys need discrete states. They keep their recipe when the run is resumed.
func TestRowsChooseTheirRecipe(t *testing.T) {
	testlength.Slow(t)
	for key, sets := range map[string][]string{"table: true": nil, "states: binary": {"sampler.kind=dmala"}} {
		rows := make([][]float64, 100)
		for i := range rows {
			rows[i] = []float64{float64(i % 2), float64(i / 2 % 2), float64(i % 2)}
		}
		dir := filepath.Join(t.TempDir(), "run")
		trained(t, rows, kelvin.Options{Steps: 2, Dir: dir, Set: sets}).Close()
		m := trained(t, rows, kelvin.Options{Steps: 4, Dir: dir, Set: sets, Resume: true})
		if text, err := os.ReadFile(filepath.Join(dir, "experiment.yaml")); err != nil || !strings.Contains(string(text), key) {
			t.Errorf("the experiment lacks %q (%v):\n%s", key, err, text)
		}
		if logP, err := m.LogProb(t.Context(), drawn(t, m)); err != nil || math.IsNaN(logP[0]) {
			t.Errorf("%s: log-probabilities of samples: %v", key, err)
		}
	}
}

// Bounds and float64 reach the sampler: an exponential distribution of the scale 0.01 that begins at 10⁷.
func TestPosterior(t *testing.T) {
	testlength.Slow(t)
	energy := kelvin.EnergyFunc(1, func(x *graph.Node) *graph.Node {
		return graph.MulScalar(graph.ReduceSum(graph.AddScalar(x, -1e7), -1), 100)
	})
	known := kelvin.WithPosterior(kelvin.Posterior{Lower: []float64{1e7}, Names: []string{"time"}})
	s, err := kelvin.Sample(t.Context(), energy, 2000, known)
	if err != nil {
		t.Fatal(err)
	}
	mean := 0.0
	for _, row := range s.Rows {
		mean += (row[0] - 1e7) / 2000
	}
	if !s.Mixes || math.Abs(mean-0.01) > 0.0015 || !(math.Abs(s.LogZ-math.Log(0.01)) < 4*s.LogZError) {
		t.Errorf("mean %g, %s", mean, s.Verdict)
	}
	if _, err := kelvin.Sample(t.Context(), energy, 10, known, kelvin.WithSet("sampler.kind=mala")); err == nil {
		t.Error("bounds with a kernel of the user's are ignored")
	}
}

// In these rows the second column is 3 times the first plus standard normal noise, and the first has the classes at 10 and 20.
func TestDensitiesAnswerQuestions(t *testing.T) {
	testlength.Slow(t)
	gap, random := math.NaN(), rand.New(rand.NewPCG(1, 2))
	var rows [][]float64
	var labels []int
	for i := range 1500 {
		x := 10 + 10*float64(i%2) + random.NormFloat64()
		row := []float64{x, 3*x + random.NormFloat64()}
		if i%5 < 2 {
			row[i%5] = gap
		}
		rows, labels = append(rows, row), append(labels, i%2)
	}
	m := trained(t, rows, kelvin.Options{Steps: 5, Labels: labels})
	near := func(what string, got, want, within float64) {
		t.Helper()
		if !(math.Abs(got-want) <= within) {
			t.Errorf("%s: %.3f, want %.3f ± %g", what, got, want, within)
		}
	}
	f, err := m.Density().Fill(t.Context(), [][]float64{{20.5, gap}}, kelvin.FillOptions{Interval: 0.9, Draws: 3})
	if err != nil || f.Rows[0][0] != 20.5 || len(f.Draws[0]) != 3 || len(f.Unreliable) > 0 {
		t.Fatalf("%+v, %v", f, err)
	}
	near("filled", f.Rows[0][1], 61.5, 0.3)
	near("length of its interval", f.Upper[0][1]-f.Lower[0][1], 2*1.645, 0.5)

	logP, err := m.LogProb(t.Context(), [][]float64{{20, gap}})
	s, again := m.Density().Sample(t.Context(), []float64{20, gap}, 100)
	if err != nil || again != nil || !s.Mixes {
		t.Fatal(err, again, s)
	}
	near("likelihood of a known cell", logP[0], math.Log(0.5/math.Sqrt(2*math.Pi)), 0.2)
	near("log Z given it", s.LogZ, logP[0], 0.02)

	// The energy x₁²/2·(1/100) prefers the first class by the factor exp(1.5).
	wide := kelvin.DensityOf(kelvin.EnergyFunc(2, func(x *graph.Node) *graph.Node {
		return graph.MulScalar(graph.ReduceSum(graph.Square(graph.Slice(x, graph.AxisRange(), graph.AxisRange(0, 1))), -1), 0.01)
	}))
	for want, d := range map[float64]kelvin.Density{1 / (1 + math.Exp(1.5)): m.Density().Times(wide.Pow(0.5)), 1: m.Density().OfClass("1")} {
		s, err := d.Sample(t.Context(), nil, 2000)
		if err != nil {
			t.Fatal(err)
		}
		share := 0.0
		for _, row := range s.Rows {
			share += math.Max(0, math.Copysign(1, row[0]-15)) / 2000
		}
		near("share of the second class", share, want, 0.04)
	}
	probabilities, classes, err := m.ClassProb(t.Context(), [][]float64{{gap, 30}})
	if err != nil || len(classes) != 2 || probabilities[0][0] < 0.95 {
		t.Errorf("%v of the classes %v, %v; want the first", probabilities, classes, err)
	}
	odd, err := m.Density().OddCells(t.Context(), [][]float64{{10, 300}})
	if err != nil || odd[0].Column != 1 {
		t.Fatalf("%+v, %v; want the second column", odd, err)
	}
	near("expected value", odd[0].Expected, 30, 0.4)
}
