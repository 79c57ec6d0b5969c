package tablefit

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/data/rules"
	"github.com/kelvin-ebm/kelvin/internal/fit/mixturefit"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// A rule rejects half of one of two equal clusters, which would then be a third of the samples.
func TestRulesLeaveTheSharesOfComponents(t *testing.T) {
	const draws = 4000
	unit, same := []float64{1, 0, 0, 1}, columns.Map{Kind: columns.Linear, X: []float64{-50, 50}, Z: []float64{-50, 50}}
	base := &Base{
		Transform: &columns.Transform{Numbers: []columns.Number{{At: 0, Std: 1, Map: same}, {At: 1, Std: 1, Map: same}}},
		Mixture: &models.NormalMixture{Weights: []float64{mixturefit.BackgroundWeight, 0.5, 0.5 - mixturefit.BackgroundWeight}, Means: [][]float64{{0, 0}, {0, 0}, {0, 20}},
			Factors: [][]float64{unit, unit, unit}, Shares: []float64{1}, Widths: []float64{1}},
	}
	set := rules.Set{Columns: []rules.Column{{Name: "low", At: 0, Std: 1}, {Name: "high", At: 1, Std: 1}}}
	if err := set.Edit([]string{"low <= high"}, [][]float64{{0, 1}, {1, 20}}); err != nil {
		t.Fatal(err)
	}
	if err := base.restrict(set, 1); err != nil {
		t.Fatal(err)
	}
	stream, z, constrained := rng.New(1, rng.Dataset, 0, 0), make([]float64, 2), 0.0
	for range draws {
		if base.Draw(stream, z); z[1] < 10 {
			constrained++
		}
	}
	if share, kept := constrained/draws, math.Exp(base.Transform.Rules.LogKept); math.Abs(share-0.5) > 0.03 || math.Abs(kept-2.0/3) > 0.02 {
		t.Errorf("the cluster has %.3f of the samples, and %.3f of the draws are kept; want a half and two thirds", share, kept)
	}
}
