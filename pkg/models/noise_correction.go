package models

import (
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
)

// This file has the two terms that model.correction adds to the energy of a [denoiser] with a covariance. Score matching and the loss on the
// work see neither, so they cannot cancel them:
//
//   - A linear head on the features of the whole state, which only contrastive divergence trains. It gives flat and textured images their
//     right shares, which the loss on the work biases.
//   - A penalty on states in the tails of the data. The errors of a convolution add up where a pattern repeats, so that stripes get far too
//     much mass; they are too rare in the data and in the chains for any loss to notice.

const (
	// correctionGain scales the head. A larger gain raises the barrier.
	correctionGain = 0.3
	// tailShare is the share of the data whose statistic exceeds its quantile, see [denoiser.tailExcess].
	tailShare = 0.03
	// tailWeight is the penalty in nats of a statistic that exceeds its quantile by 1. With 10, chains stay in stripes.
	tailWeight = 60
	// The quantiles start above the statistics of nearly all images, so that a model without enough training has no penalty. Their gain
	// lets them fall within some hundred steps.
	firstQuantile, quantileGain = 4, 4
	numTailStatistics           = 2
)

// correctionParams are the head for a last layer of the given width, and the quantiles. Both are linear in the features of the level.
func correctionParams(width int) []Param {
	return []Param{
		{"correction.weight", []int{width + numBands, levelFeatures}, zeroInit},
		{"quantiles.weight", []int{numTailStatistics, levelFeatures}, zeroInit},
	}
}

// correction builds the sum of both terms, [batch, 1], from the result of [denoiser.wiener], σ² [batch, 1] and the last layer [batch, width].
func (d *denoiser) correction(estimate, noise, last *Node, in bodyInput) *Node {
	level := columns(in.level, 0, levelFeatures)
	features := Concatenate([]*Node{last, in.bands}, -1)
	head := ReduceAndKeep(Mul(features, times(level, in.weights["correction.weight"])), ReduceSum, -1)
	penalty := tailPenalty(d.tailExcess(estimate, noise, level, in.weights))
	return Add(MulScalar(head, correctionGain), ExpandAxes(penalty, -1))
}

// tailExcess builds by how much two statistics of a state exceed their quantiles at its level, [batch, numTailStatistics]. Each is
// ¼·log(1 + mean v⁸), a smooth form of the logarithm of the largest v². For the first, v are the whitened pixels, and it finds local contrast;
// for the second, v are the whitened coefficients, and it finds stripes and strong colours.
func (d *denoiser) tailExcess(estimate, noise, level *Node, weights map[string]*Node) *Node {
	peak := func(squares *Node) *Node {
		return MulScalar(Log(OnePlus(ReduceAndKeep(Square(Square(squares)), ReduceMean, -1))), 0.25)
	}
	spectrum := d.covariance.Spectrum(noise)
	pixelVariance := ReduceAndKeep(Div(spectrum, Add(spectrum, noise)), ReduceMean, -1)
	pixels := peak(Div(Square(d.covariance.Combine(estimate)), pixelVariance))
	statistics := Concatenate([]*Node{pixels, peak(Square(estimate))}, -1)
	quantiles := AddScalar(MulScalar(times(level, weights["quantiles.weight"]), quantileGain), firstQuantile)
	return Sub(StopGradient(statistics), quantiles)
}

// tailPenalty builds the penalty, [batch]. Like the wall of a box it has no gradient, so that only Metropolis tests enforce it: it is so steep
// that swaps and descents would overshoot along its gradient.
func tailPenalty(excess *Node) *Node {
	return StopGradient(MulScalar(ReduceSum(Square(positivePart(excess)), -1), tailWeight))
}

func positivePart(x *Node) *Node { return Where(above(x), x, ZerosLike(x)) }

// Tails implements [spectral.corrected]. The loss is that of quantile regression (Koenker and Bassett 1978).
func (d *denoiser) Tails(at spectral.Input, weights []*Node) (penalty, loss *Node) {
	if !d.corrected {
		return nil, nil
	}
	sigma := StopGradient(ExpandAxes(at.Sigma, -1))
	estimate, _ := d.wiener(at.Coefficients, Square(sigma))
	excess := d.tailExcess(estimate, Square(sigma), columns(d.features(sigma, nil), 0, levelFeatures), d.byName(weights))
	return tailPenalty(excess), ReduceSum(Sub(positivePart(excess), MulScalar(excess, tailShare)), -1)
}
