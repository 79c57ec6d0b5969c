package weighing

import (
	"cmp"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file decides how many weighted draws some samples need.

const (
	// minPoolSize samples are chosen even if fewer are wanted, since a choice among m effective draws has a bias of the order 1/m.
	minPoolSize = 100
	// Repeated draws may raise the variance of a mean over the samples by maxInflation, which about 4 % of repeats do. Draws of the mixture
	// itself are cheap, so up to cheapDraws for each sample go on to idealInflation.
	maxInflation, idealInflation, cheapDraws = 0.1, 0.002, 16
	// After so many draws for each sample, the heavy ones are repeated all the same.
	maxDrawsPerSample = 2000
	// The annealed draws for each sample make at most so many moves in all, or more if these move fewer numbers. Their copies then part.
	movesPerSample, numbersPerSample = 96, 96 * 128
	// The moves of a correction evaluate no mixture, so it affords an ESS of about the number of samples. Its pool keeps most of
	// these draws, so that the choice among them adds no noise to the shares of the components.
	drawsOfCorrection, keptOfCorrection = 5, 3
)

// A pool has the draws of one method from which samples are chosen.
type pool struct {
	Findings
	sample          *importance.PrioritySample[[]float32] // of the items of [weighted]
	size            int                                   // the samples that it gives
	draws, maxDraws int
	isOfCorrection  bool      // annealed; it is full at an ESS of its size, however many samples are then copies
	logWeights      []float64 // of the draws that have measured Z
	weights         int       // fewer than the draws if these are thinned
}

// newPool returns an empty pool for n samples.
func (b Blend) newPool(found Findings, n int) *pool {
	size := max(n, minPoolSize)
	p := &pool{Findings: found, sample: importance.NewPrioritySample[[]float32](size), size: size, maxDraws: maxDrawsPerSample * size}
	switch {
	case found.StepSizes == nil:
	case b.IsCorrection:
		p.sample, p.maxDraws, p.isOfCorrection = importance.NewPrioritySample[[]float32](keptOfCorrection*size), drawsOfCorrection*size, true
	default:
		p.maxDraws = max(movesPerSample, numbersPerSample/b.Start.Dim()) * size / len(found.StepSizes)
	}
	return p
}

func (p *pool) add(some *weighted, stream *rng.Stream) {
	p.draws, p.weights = p.draws+some.draws, p.weights+len(some.logWeights)
	for i, logWeight := range some.logWeights {
		if !math.IsInf(logWeight, -1) {
			p.sample.Add(logWeight, stream.Float64(), func() []float32 { return slices.Clone(some.items[i]) })
		}
	}
}

// logMean returns the logarithm of the mean weight, which estimates log Z.
func (p *pool) logMean() float64 { return p.sample.LogSum() - math.Log(float64(p.weights)) }

// reviseLogZ takes log Z from all draws if their standard error is larger than that of the draws that have measured it. The later ones
// have then hit mass that those lack. Otherwise the measurement stays, since its number of draws did not depend on their weights. A bridge
// also counts mass that no draw has hit, so it only gives way to a larger mean.
func (p *pool) reviseLogZ() {
	if p.Chains > 0 && p.logMean() <= p.LogZ+p.LogZError {
		return
	}
	if variance := 1/p.sample.ESS() - 1/float64(p.weights); variance > p.LogZError*p.LogZError {
		p.LogZ, p.LogZError = p.logMean(), math.Sqrt(variance)
	}
}

// isFull reports whether further draws are not worth their time.
func (p *pool) isFull() bool {
	const patience = 8 // with annealed draws whose ESS a heavy one has spoilt
	if p.StepSizes != nil && p.sample.ESS() < float64(min(p.size/4, MinESS)) {
		return p.draws >= patience*p.maxDraws
	}
	if p.isOfCorrection && p.sample.ESS() >= float64(p.size) {
		return true
	}
	allowed := maxInflation
	if p.StepSizes == nil && p.draws < cheapDraws*p.size {
		allowed = idealInflation
	}
	return p.draws >= p.maxDraws || p.sample.ESS() >= float64(p.size) && p.sample.Inflation() <= allowed
}

// isDegenerate reports whether so few draws have the weight that the samples would be their copies, or chains that have not left them.
func (p *pool) isDegenerate() bool {
	const maxSamplesPerDraw, enoughESS = 50, MinESS / 10
	return p.sample.ESS() < min(float64(p.size)/maxSamplesPerDraw, enoughESS)
}

// resample returns the items of all samples, in random order.
func (p *pool) resample(stream *rng.Stream) (samples [][]float32) {
	if p.isOfCorrection {
		p.sample.Sort(func(a, b []float32) int { return cmp.Compare(a[len(a)-2], b[len(b)-2]) }) // by component, see [annealer]
	}
	chosen := p.sample.Resample(p.size, stream.Float64())
	for _, i := range stream.Perm(p.size) {
		samples = append(samples, chosen[i])
	}
	return samples
}
