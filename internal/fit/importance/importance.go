// Package importance has the arithmetic of importance weights: normalisation, the effective sample size (ESS), log Z and resampling.
// Weights are given by their logarithms, log p̃(x) − log q(x) for draws x of a proposal q, and −Inf is a weight of zero.
package importance

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Weights are the normalised weights of n draws. If their sum is zero or not finite, all shares and the ESS are 0.
type Weights struct {
	// Shares are the weights divided by their sum, [n].
	Shares []float64
	// LogZ is the logarithm of the mean weight, which estimates log ∫ p̃, in nats.
	LogZ float64
	// ESS is Kish's effective sample size (Σw)²/Σw², from 1 to n.
	ESS float64
}

// Normalise returns the weights with these logarithms, of which there must be at least one.
func Normalise(logWeights []float64) Weights {
	logZ := LogMean(logWeights)
	if math.IsNaN(logZ) || math.IsInf(logZ, 0) {
		return Weights{Shares: make([]float64, len(logWeights)), LogZ: logZ}
	}
	shares, _ := Relative(logWeights)
	floats.Scale(1/floats.Sum(shares), shares)
	return Weights{Shares: shares, LogZ: logZ, ESS: 1 / floats.Dot(shares, shares)}
}

// LogZError returns the standard error of LogZ for independent draws, by the delta method.
func (w Weights) LogZError() float64 { return math.Sqrt(max(0, 1/w.ESS-1/float64(len(w.Shares)))) }

// LogMean returns the logarithm of the mean weight.
func LogMean(logWeights []float64) float64 {
	return floats.LogSumExp(logWeights) - math.Log(float64(len(logWeights)))
}

// Relative returns the weights divided by the largest, so that none overflows, and the logarithm of that one.
func Relative(logWeights []float64) (weights []float64, logMax float64) {
	weights, logMax = make([]float64, len(logWeights)), slices.Max(logWeights)
	for i, logWeight := range logWeights {
		weights[i] = math.Exp(logWeight - logMax)
	}
	return weights, logMax
}

// Systematic returns n indices in increasing order, in proportion to shares, whose sum is 1. u is a uniform draw in [0, 1). If rounding
// leaves the last indices open, they get the largest share's.
func Systematic(shares []float64, n int, u float64) []int {
	out := make([]int, 0, n)
	for i, p := range shares {
		for u -= p * float64(n); u < 0 && len(out) < n; u++ {
			out = append(out, i)
		}
	}
	for len(out) < n {
		out = append(out, floats.MaxIdx(shares))
	}
	return out
}

// Resample is [Systematic] in random order, so that any part of the result is a sample too.
func Resample(stream *rng.Stream, shares []float64, n int) []int {
	out := Systematic(shares, n, stream.Float64())
	for i := range out {
		other := int(stream.Float64() * float64(i+1))
		out[i], out[other] = out[other], out[i]
	}
	return out
}

// Multinomial returns n independent indices, in proportion to shares.
func Multinomial(stream *rng.Stream, shares []float64, n int) []int {
	sums, out := floats.CumSum(make([]float64, len(shares)), shares), make([]int, n)
	for i := range out {
		out[i], _ = slices.BinarySearch(sums, (1-stream.Float64())*sums[len(sums)-1])
	}
	return out
}
