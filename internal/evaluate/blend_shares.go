package evaluate

import (
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file lets each component of the mixture keep its share in the blend. The blend multiplies the mass of component k by Zₖ, the mean of
// exp(−βV) over its draws, and the factor Zₖ^(−1/γ) on its weight undoes that, for the power γ of the mixture in the blend.
// internal/model/DESIGN.md has the reasons.

const (
	// toleratedNoise is a variance of the errors of the log Zₖ. It costs half as many nats.
	toleratedNoise = 0.02
	// No log Zₖ counts as more than maxDeficit below the median, or a component that the network rejects would take over the mixture.
	maxDeficit = 5
	// The annealed draws of such a component would have the heaviest weights under a correction. Its factors shrink less: neighbours share its
	// errors but not their noise.
	maxDeficitOfCorrection, noiseOfCorrection = 3, 0.25
	// maxFactorPower bounds 1/γ.
	maxFactorPower = 10
)

// keepShares returns the blending with a β, and the draws s of the mixture with its factors. These shrink by the part of them that is noise.
// It has none if they make the validation rows less likely, beyond the error of log Z.
func (e Evaluator) keepShares(s *blendSample, beta float64) (flat.Blending, *blendSample) {
	plain := flat.Blending{Beta: beta}
	power := model.MixturePowerOf(e.Model, plain)
	deficit, countedNoise := float64(maxDeficit), 1.0
	if model.IsCorrection(e.Model) {
		deficit, countedNoise = maxDeficitOfCorrection, noiseOfCorrection
	}
	excess, signal, noise := s.estimateExcess(beta, power, deficit)
	if signal <= 0 {
		return plain, s
	}
	blending := flat.Blending{Beta: beta, LogFactors: make([]float32, model.CountBlendComponents(e.Model))}
	for k, value := range excess {
		blending.LogFactors[k] = float32(-value * signal / (signal + float64(countedNoise*noise)) * min(maxFactorPower, 1/power))
	}
	e.rakeFactors(s, blending, power)
	withFactors := e.applyFactors(s, blending)

	rows := subset.Representative(e.validationRows(), blendDraws, e.Config.Seed)
	atRows := e.measureFactors(rows, model.EvaluateMixtureOfBlend(e.Model, rows), blending)
	before, after := s.weigh(beta), withFactors.weigh(beta)
	if gain := stat.Mean(atRows, nil) + before.LogZ - after.LogZ; gain > -min(before.LogZError(), after.LogZError()) {
		return blending, withFactors
	}
	return plain, s
}

// estimateExcess returns each log Zₖ less their mean, for the components with two draws or more; nothing if no factors can act. It divides
// their variance into signal and noise by comparing the halves of the draws, since heavy weights belie a standard error.
func (s *blendSample) estimateExcess(beta, power, deficit float64) (excess map[int]float64, signal, noise float64) {
	if beta == 0 || power == 0 {
		return nil, 0, 0
	}
	logWeights := make([][]float64, slices.Max(s.components)+1)
	for i, k := range s.components {
		logWeight := s.logBase[i] - float64(beta*s.v[i])
		if s.logAllotted != nil {
			logWeight -= s.logAllotted[k]
		}
		logWeights[k] = append(logWeights[k], logWeight)
	}
	var measured []int
	var logZ, counts, halfGaps []float64
	for k, own := range logWeights {
		if len(own) >= 2 {
			measured, logZ, counts = append(measured, k), append(logZ, importance.LogMean(own)), append(counts, float64(len(own)))
		}
	}
	if len(measured) < 2 {
		return nil, 0, 0
	}
	floor := stats.Median(logZ) - deficit
	for i, k := range measured {
		own := logWeights[k]
		first, second := importance.LogMean(own[:len(own)/2]), importance.LogMean(own[len(own)/2:])
		logZ[i], halfGaps = max(floor, logZ[i]), append(halfGaps, (max(floor, first)-max(floor, second))/2)
	}
	mean, variance := stat.PopMeanVariance(logZ, counts)
	excess = map[int]float64{}
	for i, k := range measured {
		excess[k] = logZ[i] - mean
	}
	noise = stat.MomentAbout(2, halfGaps, 0, counts)
	return excess, variance - noise, noise
}

// applyFactors returns the draws with the factors of a blending in their weights, which then hold only for its β.
func (e Evaluator) applyFactors(s *blendSample, blending flat.Blending) *blendSample {
	if blending.LogFactors == nil {
		return s
	}
	out := *s
	out.logBase = nil
	for x := range slices.Chunk(s.x, blendDraws*e.Data.Dim) {
		out.logBase = append(out.logBase, e.measureFactors(backend.To64(x), s.logQ[len(out.logBase):][:len(x)/e.Data.Dim], blending)...)
	}
	floats.Add(out.logBase, s.logBase)
	return &out
}

// measureFactors returns what the factors of a blending add to the log density of states [n·dim] with log q [n], [n].
func (e Evaluator) measureFactors(states, logQ []float64, blending flat.Blending) []float64 {
	added := model.ReweighMixture(e.Model, blending).LogDensities(states)
	floats.Sub(added, logQ)
	floats.Scale(model.MixturePowerOf(e.Model, blending), added)
	return added
}
