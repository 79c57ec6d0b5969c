package importance

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
)

// This file decides how many draws measure an integral, and whether they can be trusted. To draw until the ESS is enough would select the
// draws that have missed the heavy weights, and give too low a log Z with too small an error.

// HasHeavyTail reports whether the mean of some weights cannot be trusted, whatever its standard error says: Pareto's k̂ is above 0.7
// (Vehtari et al. 2024). The shape does not count for weights that are all nearly equal, or whose largest is far below that error.
func HasHeavyTail(logWeights []float64) bool {
	const maxShape, negligible = 0.7, 10
	w := Normalise(logWeights)
	largest := slices.Max(w.Shares)
	return largest > negligible/float64(len(logWeights)) && largest > w.LogZError()/negligible && diagnostics.ParetoK(logWeights) > maxShape
}

// Effort limits the draws of a measurement. Pilots fix their number beforehand, and are then discarded:
//
//	for stage, isDone := e.Start(), false; !isDone; {
//		logWeights = drawAfresh(stage.Draws)
//		stage, isDone = e.Next(stage, Normalise(logWeights).ESS, HasHeavyTail(logWeights))
//	}
type Effort struct {
	MinDraws, MaxDraws int
	ESS                float64 // that the measurement should have
}

// A Stage is a number of fresh draws.
type Stage struct {
	Draws   int
	IsPilot bool
}

// Start returns the first pilot.
func (e Effort) Start() Stage { return Stage{Draws: max(1, e.MinDraws/4), IsPilot: true} }

// Trusts reports whether a measurement with an ESS, and with or without a heavy tail, is as good as the effort asks.
func (e Effort) Trusts(ess float64, hasHeavyTail bool) bool { return ess >= e.ESS/2 && !hasHeavyTail }

// Next returns the stage after one whose weights had an ESS, or isDone if these are the result, which may still not be trusted. An infinite
// ESS is that of an exact sum.
func (e Effort) Next(last Stage, ess float64, hasHeavyTail bool) (next Stage, isDone bool) {
	const (
		margin      = 1.25 // A small sample overrates its ESS.
		enoughToSay = 25   // the ESS from which a pilot predicts that of more draws
		usefulESS   = 1e4
		retryFactor = 8
	)
	perDraw := ess / float64(last.Draws)
	isHopeless := perDraw*float64(e.MaxDraws) < min(e.ESS/3, usefulESS)
	switch {
	case math.IsInf(ess, 1), !last.IsPilot && (e.Trusts(ess, hasHeavyTail) || isHopeless || 2*last.Draws > e.MaxDraws):
		return last, true
	case !last.IsPilot:
		return Stage{Draws: min(retryFactor*last.Draws, e.MaxDraws)}, false
	case isHopeless:
		return Stage{Draws: e.MinDraws}, false
	case ess < min(enoughToSay, e.ESS/4) && 16*last.Draws <= e.MaxDraws:
		return Stage{Draws: 4 * last.Draws, IsPilot: true}, false
	}
	draws := e.MinDraws
	for draws < e.MaxDraws && perDraw*float64(draws) < margin*e.ESS {
		draws *= 2
	}
	return Stage{Draws: min(draws, e.MaxDraws)}, false
}
