package query_test

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// This file asks runs. Their trainings are short, so the answers are compared with one another, in the units of the data.

// train returns the model of a short training on a file with this name and content.
func train(t *testing.T, name, content string, sets ...string) *query.Model {
	t.Helper()
	path, dir := filepath.Join(t.TempDir(), name), t.TempDir()
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	text := fmt.Sprintf("data: {path: %q}\ntrain: {steps: 20, frames: 0}\nevaluate: {samples: 64, figures: false}\nbackend: {kind: go}\n", path)
	cfg := must(recipes.ParseLocal(filepath.Join(filepath.Dir(path), "test.yaml"), []byte(text), sets))(t)
	must(runs.Train(t.Context(), cfg, runs.Options{Out: dir}))(t)
	return open(t, dir)
}

func open(t *testing.T, dir string) *query.Model {
	t.Helper()
	options := runs.OpenOptions{WithoutRows: true}
	run := must(runs.OpenRun(t.Context(), dir, options))(t)
	m := query.OfRun(run, options)
	t.Cleanup(func() {
		m.Close()
		if err := run.Close(); err != nil {
			t.Error(err)
		}
	})
	return m
}

// line is a table in which x is N(100, 10²), and y given x is N(2x, 30²).
func line() string {
	z, text := rng.New(1, rng.Dataset, 0, 0), "x,y\n"
	for range 500 {
		x := 100 + 10*z.Normal()
		text += fmt.Sprintf("%.4f,%.4f\n", x, 2*x+30*z.Normal())
	}
	return text
}

// grid has the values of y within more than eight standard deviations, one apart.
func grid() (y []float64) {
	for v := -100.0; v <= 500; v++ {
		y = append(y, v)
	}
	return y
}

// integrate returns the mass, and the mean and the standard deviation, of log-densities on the grid.
func integrate(logP []float64) (mass float64, moments []float64) {
	var mean, square float64
	for i, y := range grid() {
		p := math.Exp(logP[i])
		mass, mean, square = mass+p, mean+p*y, square+p*y*y
	}
	mean /= mass
	return mass, []float64{mean, math.Sqrt(square/mass - mean*mean)}
}

func TestTheAnswersOfARunBelongToOneDensity(t *testing.T) {
	testlength.Slow(t)
	for name, sets := range map[string][]string{
		"standardised": {"model.hidden=[8]", "model.base=gaussian", "data.standardise=true"},
		"default":      {"model.hidden=[8]", "model.transform=auto", "model.base=mixture"},
	} {
		t.Run(name, func(t *testing.T) {
			m, ctx := train(t, "line.csv", line(), sets...), t.Context()
			logProb := func(rows ...float64) []float64 {
				return must(m.Score(ctx, m.Points(rows), query.ScoreRequest{LogProb: true}))(t).LogProb
			}
			slice := func(x float64) (mass float64, moments []float64) {
				var rows []float64
				for _, y := range grid() {
					rows = append(rows, x, y)
				}
				return integrate(logProb(rows...))
			}
			total := 0.0
			for x := 40.0; x <= 160; x += 4 {
				mass, _ := slice(x)
				total += 4 * mass
			}
			wantNear(t, "mass", []float64{total}, 0.02, 1)

			mass, moments := slice(110)
			wantNear(t, "marginal log p", meanAndStd(logProb(slices.Repeat([]float64{110, nan}, copies)...), 1, 0)[:1], ofCopies, math.Log(mass))
			filled := must(m.Fill(ctx, m.Points([]float64{110, nan}), query.FillRequest{}))(t)
			wantNear(t, "filled row", filled.Rows[0], 1.5, 110, moments[0])
			r := query.SampleRequest{Length: sampling.Length{Samples: 2000}, Conditions: query.Conditions{Texts: []string{"x=110"}}}
			s := must(m.Sample(ctx, r))(t)
			wantNear(t, "samples given x", meanAndStd(s.Rows(), 2, 1), 4*moments[1]/math.Sqrt(2000), moments...)
			wantNear(t, "likelihood of x", []float64{s.LogZ}, 0.03, math.Log(mass))

			if odd := must(m.OddCells(ctx, m.Points([]float64{100, 400, 170, 260}), query.Product{}))(t); odd[0].Column != "y" || odd[1].Column != "x" {
				t.Errorf("odd cells %v, want y and x", odd)
			}
		})
	}
}

func TestPredictionsBelongToTheConditionalDensity(t *testing.T) {
	m, ctx := train(t, "line.csv", line(), "data.context=x", "model.hidden=[8]"), t.Context()
	x := must(m.Contexts([]float64{110}, 1))(t)
	logP := must(m.Score(ctx, m.Points(grid()), query.ScoreRequest{LogProb: true, Contexts: x}))(t).LogProb
	mass, moments := integrate(logP)
	wantNear(t, "mass", []float64{mass}, 0.01, 1)

	p := must(m.Predict(ctx, x, query.PredictRequest{Summary: true, Samples: 2000, Levels: []float64{0.1}}))(t)
	below := 0.0
	for i, y := range grid() {
		below += math.Exp(logP[i]) * min(max(p.Quantiles[0]-y+0.5, 0), 1)
	}
	wantNear(t, "moments", slices.Concat(p.Mean, p.Std), 1, moments...)
	wantNear(t, "mode", p.Mode, 1, grid()[slices.Index(logP, slices.Max(logP))])
	wantNear(t, "mass below the quantile", []float64{below}, 0.01, 0.1)
	wantNear(t, "samples", meanAndStd(p.Samples, 1, 0), 4*moments[1]/math.Sqrt(2000), moments...)

	far := must(m.Predict(ctx, must(m.Contexts([]float64{110, 1e4}, 1))(t), query.PredictRequest{Summary: true}))(t)
	if len(far.Unreliable) != 1 || far.Unreliable[1] == "" {
		t.Errorf("unreliable contexts %v, want the one far from the rows", far.Unreliable)
	}

	points := m.Points([]float64{1, 2, 3})
	two := must(m.Contexts([]float64{90, 110}, 1))(t)
	wantRefusal(t, "no contexts", errorOf(m.Score(ctx, points, query.ScoreRequest{})), query.NeedsContext, "")
	wantRefusal(t, "two contexts for three rows", errorOf(m.Score(ctx, points, query.ScoreRequest{Contexts: two})), query.WrongContext, "")
	wantRefusal(t, "wide contexts", errorOf(m.Contexts([]float64{1, 2}, 2)), query.WrongContext, "")
	wantRefusal(t, "filling", errorOf(m.Fill(ctx, points, query.FillRequest{})), query.IsConditional, "")
	wantRefusal(t, "level 1", errorOf(m.Predict(ctx, x, query.PredictRequest{Levels: []float64{1}})), query.InvalidOption, "quantiles")
}

func TestLogProbabilitiesNeedAnEvaluation(t *testing.T) {
	m, ctx := train(t, "line.csv", line(), "model.hidden=[8]", "model.base=gaussian"), t.Context()
	points, request := m.Points([]float64{100, 200}), query.ScoreRequest{LogProb: true}
	want := must(m.Score(ctx, points, request))(t).LogProb
	if err := os.Remove(filepath.Join(m.Name(), "evaluation.json")); err != nil {
		t.Fatal(err)
	}
	m = open(t, m.Name())
	wantRefusal(t, "stored evaluation", errorOf(query.StoredEvaluation(m.Name())), query.NoEvaluation, "")
	wantRefusal(t, "log p", errorOf(m.Score(ctx, points, request)), query.NoLogZ, "log-prob")
	if s := must(m.Score(ctx, points, query.ScoreRequest{LogProb: true, DespiteDoubt: true}))(t); s.LogZDoubt == nil {
		t.Errorf("log p %v without log Z, and no doubt", s.LogProb)
	}
	must(m.Evaluate(ctx, query.EvaluateRequest{Save: true}))(t)
	wantNear(t, "log p after a new evaluation", must(m.Score(ctx, points, request))(t).LogProb, 1e-6, want...)
}

// Of eight columns, the seventh copies the second, and all others are independent.
func TestCoupledColumnsOfAnAlignment(t *testing.T) {
	const letters = "ACDE"
	z, alignment := rng.New(1, rng.Dataset, 0, 0), ">wild\nAAAAAAAA\n"
	for i := range 400 {
		row := make([]byte, 8)
		for j := range row {
			row[j] = letters[z.IntN(len(letters))]
		}
		row[6] = row[1]
		alignment += fmt.Sprintf(">s%d\n%s\n", i, row)
	}
	m := train(t, "family.fasta", alignment, "train.steps=60")
	if best := must(m.Contacts(query.ContactsRequest{Separation: new(1)}))(t).Pairs; len(best) != 8*7/2 || best[0].Columns != [2]int{1, 6} {
		t.Errorf("pairs %+v, want all 28, with the columns 1 and 6 first", best)
	}
	scored := must(m.Mutants(t.Context(), query.MutantsRequest{Reference: "wild", Mutants: strings.Fields("A2A A2C A2C,A7C A99C")}))(t).Mutants
	if same, single, double, beyond := scored[0], scored[1], scored[2], scored[3]; same.Score != 0 || !(single.Score < min(0, double.Score)) || !math.IsNaN(beyond.Score) || beyond.Note == "" {
		t.Errorf("%+v, want 0 for the wild type, a loss that the second mutation makes up for, and a note for a position beyond the end", scored)
	}
}
