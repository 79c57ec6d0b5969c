package posterior

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

const (
	descentSteps  = 250 // evaluations of a descent, at most
	descentMemory = 12  // past steps from which the direction is computed

	maxStalledSteps = 3
	energyTolerance = 1e-7  // the gain of a step below which it has stalled
	minDecrease     = 1e-13 // the expected gain below which a descent has converged
)

// descent is a minimisation by L-BFGS with backtracking (Nocedal and Wright, Numerical Optimization, 2006, chapter 7). Where the curvature
// is not positive, as in a heavy tail, it lengthens its steps instead.
type descent struct {
	point        // the lowest so far
	direction    []float64
	step         float64
	slope        float64
	s, change    [][]float64 // steps, and the changes of the gradient
	products     []float64   // of these two
	variance     []float64   // the diagonal of the inverse Hessian
	stalledSteps int         // successive steps that gained nothing
	done         bool
	byValues     *valueDescent // of a black box, which sets only the point and the variance; else nil
}

// descend runs descents side by side, until they end or the time for the search is over. The starts may lack their gradients, and those
// outside of the support are left out.
func (r *run) descend(starts []point) []*descent {
	if r.blackBox {
		return r.descendByValues(insideOnly(slices.Clone(starts)))
	}
	starts = r.withGradients(starts)
	all := make([]*descent, len(starts))
	for i, p := range starts {
		all[i] = &descent{point: p, variance: slices.Repeat([]float64{1}, len(p.y))}
		all[i].nextDirection(0.1)
	}
	going := slices.Clone(all)
	for range descentSteps {
		if going = slices.DeleteFunc(going, func(d *descent) bool { return d.done }); len(going) == 0 || r.lateForDescents() {
			break
		}
		trials := make([][]float64, len(going))
		for i, d := range going {
			trials[i] = moved(d.y, d.step, d.direction)
		}
		points := r.at(trials)
		inParallel(r.threadsFor(len(going)), len(going), func(_, from, to int) {
			for i := from; i < to; i++ {
				going[i].tryStep(points[i])
			}
		})
	}
	return all
}

// tryStep processes the trial point.
func (d *descent) tryStep(p point) {
	expected := d.step * d.slope
	if !(p.energy <= d.energy+1e-4*expected) {
		d.step *= min(max(-expected/(2*(p.energy-d.energy-expected)), 0.1), 0.5) // the minimum of a parabola
		d.done = !(-d.step*d.slope > 1e-10)
		return
	}
	s, change := difference(p.y, d.y), difference(p.gradient, d.gradient)
	curved := floats.Dot(s, change) > 1e-9*-expected
	d.stalledSteps++
	if !curved || d.energy-p.energy > energyTolerance {
		d.stalledSteps = 0
	}
	converged := len(d.s) > 0 && -expected < minDecrease
	d.point = p
	d.done = converged || d.stalledSteps == maxStalledSteps
	if curved {
		d.updateHistory(s, change)
		d.nextDirection(0)
	} else {
		d.nextDirection(4 * floats.Norm(s, 2))
	}
}

// updateHistory stores a step, and updates the diagonal of the inverse Hessian (Gilbert and Lemaréchal 1989).
func (d *descent) updateHistory(s, y []float64) {
	sy := floats.Dot(s, y)
	if len(d.s) == 0 {
		for i := range d.variance {
			d.variance[i] = max(sy/floats.Dot(y, y), 1e-300)
		}
	}
	if d.s, d.change, d.products = append(d.s, s), append(d.change, y), append(d.products, sy); len(d.s) > descentMemory {
		d.s, d.change, d.products = d.s[1:], d.change[1:], d.products[1:]
	}
	yay, sbs := 0.0, 0.0
	for i, a := range d.variance {
		yay, sbs = yay+a*y[i]*y[i], sbs+s[i]*s[i]/a
	}
	for i, a := range d.variance {
		if next := 1 / (yay/(sy*a) + y[i]*y[i]/sy - yay*s[i]*s[i]/(a*a*sy*sbs)); next > 0 && stats.IsFinite(next) {
			d.variance[i] = next
		}
	}
}

// nextDirection computes the next direction by the two-loop recursion. length is that of the step, or 0 for the step of Newton's method.
func (d *descent) nextDirection(length float64) {
	v, a := slices.Clone(d.gradient), make([]float64, len(d.s))
	for k := range slices.Backward(d.s) {
		a[k] = floats.Dot(d.s[k], v) / d.products[k]
		floats.AddScaled(v, -a[k], d.change[k])
	}
	floats.Mul(v, d.variance)
	for k := range d.s {
		floats.AddScaled(v, a[k]-floats.Dot(d.change[k], v)/d.products[k], d.s[k])
	}
	floats.Scale(-1, v)
	if d.direction, d.slope, d.step = v, floats.Dot(v, d.gradient), 1; length > 0 {
		d.step = length / floats.Norm(v, 2)
	}
	d.done = d.done || !(d.slope < 0) || !stats.IsFinite(d.step*d.slope) || d.step == 0
}

// roughMass estimates log ∫exp(−E) around the end of the descent.
func (d *descent) roughMass() float64 {
	mass := -d.energy
	for _, v := range d.variance {
		mass += math.Log(2*math.Pi*v) / 2
	}
	return mass
}

// atMinimum reports whether the descent has ended where the gradient vanishes, and not at a kink or a wall.
func (d *descent) atMinimum() bool {
	const maxGradient, maxDecrement = 1, 1e-6
	if d.byValues != nil {
		return d.byValues.converged
	}
	decrement := 0.0
	for i, g := range d.gradient {
		decrement += g * g * d.variance[i]
	}
	return d.done && len(d.s) > 0 && decrement < maxDecrement && floats.Norm(d.gradient, 2) < maxGradient
}
