package posterior

import (
	"fmt"
	"math"
	"slices"
)

// A periodic coordinate is sampled on an interval of one period, like any other with two bounds. A mode that lies across the declared ones
// would become two with long tails, so the interval is moved until the main mode is in its middle. The energy and the user see only values
// within the declared bounds.

// period is the declared interval of a periodic coordinate.
type period struct {
	coordinate int
	interval
}

// declaredPeriods returns those of options with defaults.
func (o Options) declaredPeriods() (all []period) {
	bounds := o.intervals()
	for _, j := range o.Periodic {
		all = append(all, period{j, bounds[j]})
	}
	return all
}

// wrapped returns the value within a closed interval that differs from v by a multiple of its width.
func (b interval) wrapped(v float64) float64 {
	if v >= b.lo && v <= b.hi {
		return v
	}
	width := b.hi - b.lo
	return min(max(v-width*math.Floor((v-b.lo)/width), b.lo), b.hi)
}

// wrap brings the periodic coordinates of rows x [n·dim] within their declared bounds.
func (t *target) wrap(x []float64) {
	for _, p := range t.periods {
		for i := p.coordinate; i < len(x); i += t.dim() {
			x[i] = p.wrapped(x[i])
		}
	}
}

// centrePeriods moves the intervals of the periodic coordinates whose main mode is near an end, and reports whether there are any.
func (r *run) centrePeriods(bounds []interval) (moved bool) {
	const margin = 0.25 // of the period
	x, _ := r.original(r.places[0].y)
	for _, p := range r.periods {
		if v, width := x[p.coordinate], p.hi-p.lo; min(v-p.lo, p.hi-v) < margin*width {
			bounds[p.coordinate], moved = interval{v - width/2, v + width/2}, true
		}
	}
	return moved
}

// checkPeriods returns an error if the bounds of a checkpoint were moved along a coordinate that is no longer periodic.
func (r *run) checkPeriods() error {
	for j, declared := range r.intervals() {
		if declared.closed() && r.bounds[j] != declared && !slices.Contains(r.Periodic, j) {
			return fmt.Errorf("%w: periodic: it lacks %s, which is periodic in the checkpoint", ErrCheckpoint, r.Names[j])
		}
	}
	return nil
}
