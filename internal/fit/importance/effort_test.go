package importance

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
)

func TestOnlyAHeavyTailThatMattersCounts(t *testing.T) {
	for name, tc := range map[string]struct {
		logWeight func(r *rand.Rand) float64
		want      bool
	}{
		"Pareto with the shape 1":    {func(r *rand.Rand) float64 { return r.ExpFloat64() }, true},
		"Pareto with the shape 0.4":  {func(r *rand.Rand) float64 { return 0.4 * r.ExpFloat64() }, false},
		"a heavy tail of roundings":  {func(r *rand.Rand) float64 { return 1e-9 / r.Float64() }, false},
		"equal but for rare rejects": {func(r *rand.Rand) float64 { return math.Log(math.Floor(0.01 + r.Float64())) }, false},
		"all zero":                   {func(*rand.Rand) float64 { return math.Inf(-1) }, false},
	} {
		random, logWeights := rand.New(rand.NewPCG(1, 2)), make([]float64, 20_000)
		for i := range logWeights {
			logWeights[i] = tc.logWeight(random)
		}
		if got := HasHeavyTail(logWeights); got != tc.want {
			t.Errorf("%s: %t, want %t", name, got, tc.want)
		}
	}
}

func TestPilotsFixTheNumberOfFreshDraws(t *testing.T) {
	e := Effort{MinDraws: 400, MaxDraws: 25_600, ESS: 200}
	for name, tc := range map[string]struct {
		essPerDraw   float64
		hasHeavyTail bool
		want         []Stage
	}{
		"even weights":   {1, false, []Stage{{100, true}, {400, false}}},
		"uneven weights": {0.1, false, []Stage{{100, true}, {400, true}, {3200, false}}},
		"hopeless ones":  {0.001, false, []Stage{{100, true}, {400, false}}},
		"a heavy tail":   {0.5, true, []Stage{{100, true}, {800, false}, {6400, false}, {25_600, false}}},
		"an exact sum":   {math.Inf(1), false, []Stage{{100, true}}},
	} {
		var got []Stage
		for stage, isDone := e.Start(), false; !isDone; {
			got = append(got, stage)
			stage, isDone = e.Next(stage, tc.essPerDraw*float64(stage.Draws), tc.hasHeavyTail)
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s: %v, want %v", name, got, tc.want)
		}
	}
}
