package weighing

import (
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
)

// This file chooses the number of moves of a correction. The variance of the log weights within a component falls as their inverse, and that
// between components does not fall at all.

const mostMoves = 2048

// measureWork returns the variance of log weights within their groups, times the moves that have led to them.
func measureWork(logWeights []float64, moves int) float64 {
	const lightest = 6 // nats below the median. Draws from the far tails can have any weight below that.
	floor := max(belowAll, stats.Median(logWeights)-lightest)
	var variances []float64
	for group := range slices.Chunk(slices.Clone(logWeights), students.GroupSize) {
		group = slices.DeleteFunc(group, func(logWeight float64) bool { return logWeight < belowAll })
		for i := range group {
			group[i] = max(floor, group[i])
		}
		if len(group) > 1 {
			variances = append(variances, stat.Variance(group, nil))
		}
	}
	if variances == nil {
		return 0
	}
	return stat.Mean(variances, nil) * float64(moves)
}

// countMoves returns the moves of a draw from a result of [measureWork]. Lognormal weights have the highest ESS for their time at the
// variance 1, and lose 2 % of it at 0.8, where real ones have far lighter tails.
func countMoves(work float64) int {
	const bestVariance, fewest = 0.8, 8
	return int(min(mostMoves, max(fewest, work/bestVariance)))
}

// measureCorrection is [weigher.measureAnnealed] for a correction. Its ladder would hardly mix, so it tries longer.
func (w *weigher) measureCorrection(ctx context.Context, n int) (*pool, error) {
	const firstMoves = 64
	for moves := firstMoves; moves <= mostMoves; {
		stepSizes, err := w.findMoves(ctx, moves)
		if err != nil {
			return nil, err
		}
		p := w.newPool(Findings{Method: Method{StepSizes: stepSizes}}, n)
		for draws := 8 * MinESS; draws <= 16*MinESS; draws *= 2 {
			hasHeavyTail, err := w.measureStage(ctx, p, draws)
			if err != nil || effort.Trusts(p.sample.ESS(), hasHeavyTail) {
				p.LogZError = math.Hypot(p.LogZError, hiddenDrift)
				return p, err
			}
		}
		moves = 3 * len(stepSizes)
	}
	return nil, nil
}

// findMoves returns the step sizes of at least so many moves. A pilot with too few underrates the work, so pilots go on until one has about enough.
func (w *weigher) findMoves(ctx context.Context, moves int) ([]float32, error) {
	for {
		stepSizes := make([]float32, moves)
		pilot, err := w.annealer.draw(ctx, stepSizes, true)
		if err != nil {
			return nil, err
		}
		needed := countMoves(measureWork(pilot.logWeights, moves))
		if 3*needed <= 4*moves {
			return stepSizes, nil
		}
		moves = needed
	}
}
