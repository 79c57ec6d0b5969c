package evaluate

import (
	"cmp"
	"context"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file lets each component of the mixture keep its share in the blend. The blend multiplies the mass of component k by Zₖ, the mean of
// exp(−βV) over its draws, and the factor Zₖ^(−1/(1−β)) on its weight undoes that. internal/model/DESIGN.md has the reasons.

const (
	// Rounds of blendDraws measure the log Zₖ, until their errors have the variance toleratedNoise. That costs half as many nats.
	maxShareRounds, toleratedNoise = 8, 0.02
	// No log Zₖ counts as more than maxDeficit below the median, or a component that the network rejects would take over the mixture.
	maxDeficit = 5
	// maxFactorPower bounds 1/(1−β).
	maxFactorPower = 10
)

// keepShares returns the blending with a β, and the draws s of the mixture with its factors. It has none if they make the validation rows
// less likely, beyond the error of log Z. l has the energies of the network alone.
func (e Evaluator) keepShares(ctx context.Context, l engine.Learner, s *blendSample, beta float64) (flat.Blending, *blendSample, error) {
	plain, logWeights := flat.Blending{Beta: beta}, model.ListBlendWeights(e.Model)
	if beta == 0 || beta == 1 || len(logWeights) < 2 {
		return plain, s, nil
	}
	excess, err := e.measureExcess(ctx, l, beta, importance.Normalise(logWeights).Shares)
	if excess == nil {
		return plain, s, err
	}
	floats.Scale(-min(maxFactorPower, 1/(1-beta)), excess)
	blending := flat.Blending{Beta: beta, LogFactors: backend.To32(excess)}
	withFactors := e.applyFactors(s, blending)

	rows := subset.Representative(e.validationRows(), blendDraws, e.Config.Seed)
	atRows := e.measureFactors(rows, model.EvaluateMixtureOfBlend(e.Model, rows), blending)
	before, after := s.weigh(beta), withFactors.weigh(beta)
	if gain := stat.Mean(atRows, nil) + before.LogZ - after.LogZ; gain > -min(before.LogZError(), after.LogZError()) {
		return blending, withFactors, nil
	}
	return plain, s, nil
}

// measureExcess returns by how much each log Zₖ exceeds their mean, [K], shrunk by the part of that which is noise; nil if all of it is.
// shares [K] are those of the components.
func (e Evaluator) measureExcess(ctx context.Context, l engine.Learner, beta float64, shares []float64) (excess []float64, err error) {
	logWeights := make([][]float64, len(shares))
	var signal, noise float64
	for round := range maxShareRounds {
		draws, counts := model.DrawComponentsOfBlend(e.Model, blendDraws, round)
		v, err := measureV(l, draws.X, draws.LogQ)
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
		floats.Scale(-beta, v)
		for k, count := range counts {
			logWeights[k], v = append(logWeights[k], v[:count]...), v[count:]
		}
		if excess, signal, noise = estimateExcess(logWeights, shares); noise <= toleratedNoise {
			break
		}
	}
	if signal <= 0 {
		return nil, nil
	}
	floats.Scale(signal/(signal+noise), excess)
	return excess, nil
}

// estimateExcess returns each log Zₖ less their mean, [K], from the log weights of each component's draws; 0 for one with less than two. It
// divides their variance into signal and noise by comparing the halves of the draws, since heavy weights belie a standard error.
func estimateExcess(logWeights [][]float64, shares []float64) (excess []float64, signal, noise float64) {
	var measured []int
	var logZ, halfGaps []float64
	for k, own := range logWeights {
		if len(own) >= 2 {
			measured, logZ = append(measured, k), append(logZ, importance.LogMean(own))
		}
	}
	if len(measured) < 2 {
		return nil, 0, 0
	}
	floor := stats.Median(logZ) - maxDeficit
	for i, k := range measured {
		own := logWeights[k]
		first, second := importance.LogMean(own[:len(own)/2]), importance.LogMean(own[len(own)/2:])
		logZ[i], halfGaps = max(floor, logZ[i]), append(halfGaps, (max(floor, first)-max(floor, second))/2)
	}
	shares, excess = stats.Pick(shares, measured), make([]float64, len(logWeights))
	mean, variance := stat.PopMeanVariance(logZ, shares)
	for i, k := range measured {
		excess[k] = logZ[i] - mean
	}
	noise = stat.MomentAbout(2, halfGaps, 0, shares)
	return excess, variance - noise, noise
}

// applyFactors returns the draws with the factors of a blending in their weights, which then hold only for its β.
func (e Evaluator) applyFactors(s *blendSample, blending flat.Blending) *blendSample {
	if blending.LogFactors == nil {
		return s
	}
	out := *s
	out.logBase = e.measureFactors(backend.To64(s.x), s.logQ, blending)
	floats.Add(out.logBase, s.logBase)
	return &out
}

// measureFactors returns what the factors of a blending add to the log density of states [n·dim] with log q [n], [n].
func (e Evaluator) measureFactors(states, logQ []float64, blending flat.Blending) []float64 {
	added := model.ReweighMixture(e.Model, blending).LogDensities(states)
	floats.Sub(added, logQ)
	floats.Scale(1-blending.Beta, added)
	return added
}
