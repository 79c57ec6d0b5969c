package tempering

import (
	"math"
	"slices"
)

// This file is for ladders whose rungs are earlier states of a model in training. The target moves away from the last of them until it is
// copied; the copy then becomes the rung below the target, and the rung that is missed least is dropped.

// Dropped returns the rung that makes room for a copy of the target, 0 if the target needs none: while at most freezeAt of the swaps of the
// last pair are rejected, or if every gap that a dropped rung would leave is a larger share of the barrier than the last pair.
func (a *Adapter) Dropped(freezeAt float64) int {
	rejections := a.Rejections()
	top := len(rejections) - 1
	if !(rejections[top] > freezeAt) {
		return 0
	}
	shares, _ := barrierShares(rejections, slices.Min(a.Counts()))
	dropped, minGap := 0, shares[top]
	for j := 1; j < top; j++ {
		if gap := shares[j-1] + shares[j]; gap < minGap {
			dropped, minGap = j, gap
		}
	}
	return dropped
}

// Replace records that rung j was dropped and the target copied. The pair around the gap begins with the rejection rate that its shares
// predict, and the copy with swaps that are all accepted.
func (a *Adapter) Replace(j int) {
	s := &a.state
	shares, _ := barrierShares(a.Rejections(), slices.Min(a.Counts()))
	s.Alpha, s.Weight, s.Square = Replaced(s.Alpha, j, 1), Replaced(s.Weight, j, 1), Replaced(s.Square, j, 1)
	s.Alpha[j-1] = float64(s.Weight[j-1] * (1 - rejectionOf(shares[j-1]+shares[j])))
	s.Alpha[len(s.Alpha)-1] = s.Weight[len(s.Weight)-1]
	s.Moves++
}

// Acceptances returns Alpha and Tried of [Swept] from the ratios of [Ensemble.SweepRatios] as if all pairs of all columns had been tried: those
// whose turn it was not to swap tell as much about the rungs.
func Acceptances(rungs int, lower, upper []float64) (alpha []float64, tried []int) {
	pairs := rungs - 1
	columns := len(lower) / pairs
	alpha, tried = make([]float64, pairs), make([]int, pairs)
	for i := range pairs {
		for c := i * columns; c < (i+1)*columns; c++ {
			alpha[i] += acceptance(LogRatio(0, 1, lower[c], upper[c]))
		}
		tried[i] = columns
	}
	return alpha, tried
}

// Replace drops rung j of every column, and copies the walker of the target to the rung below it. The label of the dropped walker goes to the
// copy, with a new lineage number and no direction. Statistics of the two new pairs begin as [Adapter.Replace] predicts.
func (e *Ensemble) Replace(j int) {
	s, m, k := &e.state, e.columns, e.rungs
	rejections := e.Stats().Rejections()
	dropped := slices.Clone(e.walkers[j*m:][:m])
	e.walkers = Replaced(e.walkers, j, m)
	for c, walker := range dropped {
		label := walker >> labelShift
		e.walkers[(k-2)*m+c] = label << labelShift
		s.Lineage[int(label)*m+c]++
	}
	s.Up, s.Down = Replaced(s.Up, j, 1), Replaced(s.Down, j, 1)
	s.Up[k-2], s.Down[k-2] = 0, 0
	clear(s.Swapped)

	attempts := min(s.Attempts[j-1], s.Attempts[j])
	shares, _ := barrierShares(rejections, float64(attempts))
	s.Attempts, s.Accepted, s.AlphaSum = Replaced(s.Attempts, j, 1), Replaced(s.Accepted, j, 1), Replaced(s.AlphaSum, j, 1)
	s.Attempts[j-1], s.Accepted[j-1], s.AlphaSum[j-1] = attempts, 0, 0
	if attempts > 0 {
		s.AlphaSum[j-1] = float64(attempts) * (1 - rejectionOf(shares[j-1]+shares[j]))
		s.Accepted[j-1] = uint64(math.Round(s.AlphaSum[j-1]))
	}
	s.Accepted[k-2], s.AlphaSum[k-2] = s.Attempts[k-2], float64(s.Attempts[k-2])
}

// Replace drops the step size of rung j, and gives the copy of the target that of the target.
func (s *StepSizes) Replace(j int) {
	st := &s.state
	st.Log, st.Sum, st.Count = Replaced(st.Log, j, 1), Replaced(st.Sum, j, 1), Replaced(st.Count, j, 1)
}

// Replaced returns a list with the given number of elements for each rung after rung j was dropped and the last one copied.
func Replaced[T any](rungs []T, j, each int) []T {
	out := append(slices.Clone(rungs[:j*each]), rungs[(j+1)*each:]...)
	return append(out, rungs[len(rungs)-each:]...)
}
