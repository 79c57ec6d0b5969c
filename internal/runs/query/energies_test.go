package query_test

import (
	"errors"
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file asks an energy whose answers are known.

var nan = math.NaN()

// must returns a function that gives the result of a call, or ends the test at its error.
func must[T any](result T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return result
	}
}

func errorOf[T any](_ T, err error) error { return err }

func wantNear(t *testing.T, name string, got []float64, tolerance float64, want ...float64) {
	t.Helper()
	testutil.Compare(t, name, got, testutil.Array(want), testutil.Tolerance{ATol: tolerance})
}

func wantRefusal(t *testing.T, name string, err error, code query.Code, option query.Option) {
	t.Helper()
	if refusal, is := errors.AsType[*query.Error](err); !is || refusal.Code != code || refusal.Option != option {
		t.Errorf("%s: %#v (%[2]v), want the code %s for the option %q", name, err, code, option)
	}
}

// meanAndStd returns the moments of one column of rows [n·dim].
func meanAndStd(rows []float64, dim, column int) []float64 {
	var mean, square float64
	for row := range slices.Chunk(rows, dim) {
		mean += row[column] / float64(len(rows)/dim)
		square += row[column] * row[column] / float64(len(rows)/dim)
	}
	return []float64{mean, math.Sqrt(max(0, square-mean*mean))}
}

// gaussian is E = a²/4 + (b − a/2)² with a = x₁ − 1 and b = x₂ + 1: a is N(0, 2), and b given a is N(a/2, ½).
func gaussian(t *testing.T) *query.Model {
	energy := must(models.NewGaussianEnergy([]float64{1, -1}, [][]float64{{2, 1}, {1, 1}}))(t)
	return query.OfEnergy(testutil.Backend(t, backend.Go), "gaussian", energy)
}

func TestEnergiesScoresAndLogProbabilities(t *testing.T) {
	m := gaussian(t)
	s := must(m.Score(t.Context(), m.Points([]float64{1, -1, 3, 0, 1, 1}), query.ScoreRequest{Gradients: true, LogProb: true}))(t)
	wantNear(t, "energies", s.Energy, 1e-5, 0, 1, 4)
	wantNear(t, "scores", s.Score, 1e-5, 0, 0, -1, 0, 2, -4)
	logZ := math.Log(2 * math.Pi)
	wantNear(t, "log p", s.LogProb, 1e-5, -logZ, -1-logZ, -4-logZ)
	if s.Missing != nil || s.OddCells != nil || s.Outlier != nil {
		t.Errorf("%+v, want only what was requested", s)
	}
}

// An integral over missing values has an ESS of at least 100, so its logarithm has a standard error of up to 0.1. Each copy of a row has its
// own draws, and ofCopies is four standard errors of their mean.
const copies, ofCopies = 100, 0.04

func TestMissingValuesAreIntegratedOut(t *testing.T) {
	m := gaussian(t)
	s := must(m.Score(t.Context(), m.Points(slices.Repeat([]float64{3, nan, 1, 1, nan, 1}, copies)), query.ScoreRequest{}))(t)
	for row, want := range []float64{1 - math.Log(math.Pi)/2, 4, 2 - math.Log(2*math.Pi)/2} {
		wantNear(t, "mean energy", meanAndStd(s.Energy, 3, row)[:1], ofCopies, want)
	}
	if !slices.Equal(s.Missing, slices.Repeat([]int32{1, 0, 1}, copies)) || len(s.Unfit) > 0 {
		t.Errorf("missing cells %v and rows without an energy %v, want 1, 0, 1 and none", s.Missing, s.Unfit)
	}
	for row := range 3 { // The complete row has neither a spread nor an error.
		spread := meanAndStd(s.Energy, 3, row)[1]
		wantNear(t, "stated error", meanAndStd(s.StdErr, 3, row)[:1], spread/2+1e-9, spread)
	}
}

func TestAnUnreadableRowLeavesTheOthersInPlace(t *testing.T) {
	m := gaussian(t)
	points := m.Points([]float64{3, 0, 0, 0, 1, 1})
	points.Unfit = map[int]string{1: "a word"}
	for _, weight := range []float64{1, 2} {
		s := must(m.Score(t.Context(), points, query.ScoreRequest{Product: query.Product{Weight: &weight}}))(t)
		wantNear(t, "energies", []float64{s.Energy[0], s.Energy[2]}, 1e-5, weight, 4*weight)
		if !math.IsNaN(s.Energy[1]) || s.Unfit[1] != "a word" {
			t.Errorf("energy %g with the reason %q, want NaN with that of the reader", s.Energy[1], s.Unfit[1])
		}
	}
}

func TestAProductAddsWeightedEnergies(t *testing.T) {
	m := gaussian(t)
	round := query.OfEnergy(nil, "round", must(models.NewGaussianEnergy([]float64{0, 0}, [][]float64{{1, 0}, {0, 1}}))(t))
	product := query.Product{Weight: new(3.0), Times: []query.Factor{{Model: must(round.Density())(t), Weight: 2}}}
	s := must(m.Score(t.Context(), m.Points([]float64{3, 0, 1, 1}), query.ScoreRequest{Product: product}))(t)
	wantNear(t, "energies", s.Energy, 1e-4, 3*1+9, 3*4+2)
}

func TestFillGivesConditionalMeansAndIntervals(t *testing.T) {
	m := gaussian(t)
	const oneStd = 0.6827
	mask := m.Points([]float64{0, 0, 1, 0, 0, 0})
	f := must(m.Fill(t.Context(), m.Points([]float64{3, nan, 7, 1, 5, 6}), query.FillRequest{FillOptions: ask.FillOptions{Interval: oneStd}, Mask: mask}))(t)
	wantNear(t, "rows", slices.Concat(f.Rows...), 0.05, 3, 0, 3, 1, 5, 6)
	wantNear(t, "intervals", []float64{f.Lower[0][1], f.Upper[0][1], f.Lower[1][0], f.Upper[1][0]}, 0.1, -math.Sqrt(0.5), math.Sqrt(0.5), 2, 4)
	if !f.WasMissing(0, 1) || !f.WasMissing(1, 0) || f.WasMissing(1, 1) || len(f.Doubts) > 0 {
		t.Errorf("given %v with the doubts %v, want the NaN and the masked cell filled without any", f.Given, f.Doubts)
	}
}

func TestSamplesGivenACell(t *testing.T) {
	m := gaussian(t)
	draw := func(seed uint64) *query.Samples {
		r := query.SampleRequest{Length: sampling.Length{Samples: 2000}, Seed: &seed, Conditions: query.Conditions{Row: []float64{3, nan}}}
		return must(m.Sample(t.Context(), r))(t)
	}
	s := draw(1)
	if !s.Mixes || len(s.Rows()) != 2*2000 || !slices.Equal(s.Conditional.Conditioned(), []int{0}) {
		t.Fatalf("%d numbers, %s; want 2000 reliable rows given cell 0", len(s.Rows()), s.Verdict)
	}
	wantNear(t, "given cell", meanAndStd(s.Rows(), 2, 0), 1e-5, 3, 0)
	wantNear(t, "other cell", meanAndStd(s.Rows(), 2, 1), 0.07, 0, math.Sqrt(0.5)) // four standard errors
	wantNear(t, "likelihood of the given cell", []float64{s.LogZ}, 4*s.LogZError, -1-math.Log(4*math.Pi)/2)
	if !slices.Equal(s.Rows(), draw(1).Rows()) || slices.Equal(s.Rows(), draw(2).Rows()) {
		t.Error("want the same rows for the same seed, and others for another")
	}
}

func TestRefusalsNameTheirCauseAndTheirOption(t *testing.T) {
	m, ctx := gaussian(t), t.Context()
	points, ten := m.Points([]float64{0, 0}), sampling.Length{Samples: 10}
	score := func(r query.ScoreRequest) error { return errorOf(m.Score(ctx, points, r)) }
	sample := func(r query.SampleRequest) error { return errorOf(m.Sample(ctx, r)) }
	for _, tc := range []struct {
		name   string
		err    error
		code   query.Code
		option query.Option
	}{
		{"outlier scores", score(query.ScoreRequest{Outliers: true}), query.NoOutlierScores, "outliers"},
		{"classes", score(query.ScoreRequest{Classes: true}), query.NoLabels, "classes"},
		{"contexts", score(query.ScoreRequest{Contexts: points}), query.NoContext, ""},
		{"log p of a product", score(query.ScoreRequest{LogProb: true, Product: query.Product{Weight: new(2.0)}}), query.NoLogZ, "log-prob"},
		{"gradients of a product", score(query.ScoreRequest{Gradients: true, Product: query.Product{Weight: new(2.0)}}), query.InvalidOption, ""},
		{"no samples", sample(query.SampleRequest{}), query.InvalidOption, "samples"},
		{"trajectory", sample(query.SampleRequest{Length: ten, Trajectory: true}), query.InvalidOption, "trajectory"},
		{"guidance without a label", sample(query.SampleRequest{Length: ten, Product: query.Product{Guidance: new(2.0)}}), query.InvalidOption, "guidance"},
		{"key of a training", sample(query.SampleRequest{Length: ten, Set: []string{"train.steps=1"}}), query.InvalidOption, "set"},
		{"range", sample(query.SampleRequest{Length: ten, Conditions: query.Conditions{Ranges: []query.Range{{High: 1}}}}), query.NoRanges, ""},
		{"mask of another size", errorOf(m.Fill(ctx, points, query.FillRequest{Mask: &datasets.Dataset{Dim: 3, Rows: []float64{0, 1, 0}}})), query.InvalidOption, "mask"},
		{"evaluation", errorOf(m.Evaluation()), query.NoEvaluation, ""},
		{"mutants", errorOf(m.Mutants(ctx, query.MutantsRequest{})), query.NoSequences, ""},
		{"contacts", errorOf(m.Contacts(query.ContactsRequest{})), query.NoSequences, ""},
	} {
		wantRefusal(t, tc.name, tc.err, tc.code, tc.option)
	}
}

func TestRankingLeavesOutRowsWithoutAWholeEnergy(t *testing.T) {
	s := query.Scores{Missing: []int32{0, 0, 0, 1, 0, 0, 0}}
	s.Energy = []float64{1, 4, nan, 9, 3, 2, math.Inf(1)}
	labels := []int{0, 1, 1, 0, 0, 1, 0}
	if r := s.Rank(labels); !slices.Equal(r.Order, []int{1, 4, 5, 0}) || r.AUROC != 0.75 {
		t.Errorf("%+v, want the rows 1, 4, 5, 0, with three of the four pairs in order", r)
	}
	s.Outlier = []float64{0, 2, 0, 0, 1, 3, 0}
	if r := s.Rank(labels); !slices.Equal(r.Order, []int{5, 1, 4, 0}) || r.AUROC != 1 || r.EnergyAUROC != 0.75 {
		t.Errorf("%+v, want the order of the outlier scores, and the area of each ranking", r)
	}
	if r := s.Rank(nil); !math.IsNaN(r.AUROC) {
		t.Errorf("area %g without labels, want NaN", r.AUROC)
	}
}
