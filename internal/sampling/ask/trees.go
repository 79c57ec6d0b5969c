package ask

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file weighs the draws of ladders by the boosted trees of tables, which chains do not know. The weights are bounded.

// drawsPerCorrected is the number of a ladder's draws from which one sample is chosen.
const drawsPerCorrected = 8

// corrected reports whether a factor has trees.
func (p *Product) corrected() bool {
	return slices.ContainsFunc(p.terms, func(t *term) bool { return t.Transform.Corrected() })
}

// logCorrections returns what the trees of all factors add to the log density of states [n·dim] of the leading model; nil if there are
// none. No factor may have categories.
func (p *Product) logCorrections(z []float64) []float64 {
	if !p.corrected() {
		return nil
	}
	dim, x := p.lead().Data.Dim, p.lead().unrounded(z)
	sums := make([]float64, len(z)/dim)
	for _, t := range p.terms {
		if !t.Transform.Corrected() {
			continue
		}
		states, _ := t.statesOf(x, nil)
		for i := range sums {
			sums[i] += t.weight * t.Transform.LogCorrection(states[i*dim:][:dim])
		}
	}
	return sums
}

// resampleByTrees returns up to n of a ladder's states, by their weights under the trees. It adds the mean weight to the log Z of out, and a
// doubt if too few states carry the weight.
func (p *Product) resampleByTrees(z []float64, n int, seed uint64, out *Samples) []float64 {
	w := importance.Normalise(p.logCorrections(z))
	draws := len(w.Shares)
	out.Chains = 0
	out.LogZ += w.LogZ
	out.LogZError = math.Hypot(out.LogZError, w.LogZError())
	if w.ESS < float64(draws)/(2*drawsPerCorrected) && out.Reliable {
		out.doubt(fmt.Sprintf("%d draws of the ladder have an ESS of only %.0f under the boosted trees; use smaller weights, or models with model.trees: 0", draws, w.ESS))
	}
	return rng.Rows(z, p.lead().Data.Dim, importance.Resample(rng.New(seed, rng.Sample, 0, choiceStream), w.Shares, min(n, draws)))
}
