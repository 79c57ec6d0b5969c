package posterior

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/subsample"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// check adds to a measured round what its chains cannot see by themselves.
// newMode says that one has arrived which the reference lacks.
func (w *watch) check(r *tempering.Round, newMode bool) {
	find := func(level, format string, args ...any) {
		r.Checks = append(r.Checks, tempering.Finding{Level: level, Text: fmt.Sprintf(format, args...)})
	}
	if w.noIntegral != "" {
		find("bad", "%s", w.noIntegral)
		return
	}
	if p, expected, found := w.missed(r); p != nil {
		x, _ := w.original(p.y)
		find("bad", "the mode at %.4g has about %.2g %% of the mass, and %.2g %% of the samples; do: give starting points in every mode (--starts), or bounds", x[:min(len(x), 4)], 100*expected, 100*found)
	}
	if newMode {
		find("bad", "a mode that the reference lacks has arrived at the end; do: give bounds (--lower, --upper), or starting points in every mode (--starts)")
	}
	if modes, _ := w.modes(); w.crowded && !w.dwindling {
		find("warn", "the search ended at %d modes while it still found more; do: bound the parameters (--lower, --upper), or order those that can be exchanged", modes)
	}
	if ratio := w.unequal(); ratio > 30 && w.dim() > 3 && w.Prior == nil && w.Starts == nil {
		find("warn", "the modes differ in volume by a factor of %.2g, and in %d dimensions the search can miss a narrow one; do: give draws of the prior (--prior), or starting points (--starts)", ratio, w.dim())
	}
	if _, effective, _, _ := r.Yield(); r.LogZ != nil && effective > 0 {
		// A region with less mass than one effective sample may have had no visit, and then is in no estimate. Where swaps do not reach, the
		// ladders may all lack as much again.
		lacking := 1/effective + w.unreached(r)
		if !w.crowded { // otherwise the reference does not depend on the known modes
			lacking += w.lightShare()
		}
		r.LogZ.BridgeErr = math.Hypot(r.LogZ.BridgeErr, lacking)
	}
	var ys [][]float64
	for _, p := range subsample.Evenly(w.states(0), 1, 16) {
		ys = append(ys, p.y)
	}
	if slices.ContainsFunc(w.unchecked(ys), w.noisy) {
		find("bad", "the energy jumps with the last digits of float64 where the samples are; do: subtract large constants from the parameters, or write the model non-centred")
	}
}

// unequal returns the ratio of the largest and the smallest volume of the modes with at least 1 % of the mass.
func (w *watch) unequal() float64 {
	lo, hi := math.Inf(1), math.Inf(-1)
	for _, p := range w.places {
		if p.isolated && p.logMass > w.logMass()+math.Log(0.01) {
			lo, hi = min(lo, p.shape.logPeak), max(hi, p.shape.logPeak)
		}
	}
	return math.Exp(hi - lo)
}

// unreached returns the share of the target's states that the next rung accepts less than once in fifty times. Only moves lead there.
func (w *watch) unreached(r *tempering.Round) (share float64) {
	if r.LogZ == nil {
		return 0
	}
	last := len(r.Betas) - 1
	for _, row := range w.draws {
		for _, d := range row {
			if (1-r.Betas[last-1])*d.v > r.LogZ.Rungs[last]-r.LogZ.Rungs[last-1]+4 {
				share += 1 / float64(len(w.draws)*len(row))
			}
		}
	}
	return share
}

// missed returns a place at which the round has far fewer states than importance sampling promises, with both shares; nil if there is none.
func (w *watch) missed(r *tempering.Round) (_ *place, expected, found float64) {
	all := w.logMass()
	if r.LogZ != nil {
		all = r.LogZ.Bridge
	}
	states, z := subsample.Evenly(w.states(0), 1, mostFitted), make([]float64, w.dim())
	for _, p := range w.places {
		expected = math.Exp(p.logMass - all)
		if expected < max(0.005, 20/float64(len(states))) {
			continue
		}
		inCore := slices.DeleteFunc(slices.Clone(states), func(s point) bool { return !p.inCore(s.y, z) })
		// An unbiased estimate is a hundred times too high in at most one case of a hundred, however uneven its weights.
		tolerance := 100.0
		if p.effective*placeDraws >= 8 {
			tolerance = 4
		}
		if found = float64(len(inCore)) / float64(len(states)); tolerance*found < expected {
			return p, expected / (1 + expected - found), found
		}
	}
	return nil, 0, 0
}
