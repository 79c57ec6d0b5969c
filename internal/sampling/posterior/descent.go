package posterior

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
)

const (
	descentSteps  = 250 // evaluations of a descent, at most
	descentMemory = 12  // past steps from which the direction is computed
)

// descent is a minimisation by L-BFGS with backtracking (Nocedal and Wright, Numerical Optimization, 2006, chapter 7). Where the curvature
// is not positive, as in a heavy tail, it lengthens its steps instead.
type descent struct {
	point     // the lowest so far
	direction []float64
	step      float64
	slope     float64
	s, change [][]float64 // steps, and the changes of the gradient
	products  []float64   // of these two
	variance  []float64   // the diagonal of the inverse Hessian
	calm      int         // successive steps that gained nothing
	done      bool
}

// descend runs descents side by side, from points inside, until they end or the time for the search is over.
func (r *run) descend(starts []point) []*descent {
	all := make([]*descent, len(starts))
	for i, p := range starts {
		all[i] = &descent{point: p, variance: slices.Repeat([]float64{1}, len(p.y))}
		all[i].aim(0.1)
	}
	going := slices.Clone(all)
	for range descentSteps {
		if going = slices.DeleteFunc(going, func(d *descent) bool { return d.done }); len(going) == 0 || r.late(r.descendUntil) {
			break
		}
		trials := make([][]float64, len(going))
		for i, d := range going {
			trials[i] = moved(d.y, d.step, d.direction)
		}
		for i, p := range r.at(trials) {
			going[i].take(p)
		}
	}
	return all
}

// take processes the trial point.
func (d *descent) take(p point) {
	expected := d.step * d.slope
	if !(p.energy <= d.energy+1e-4*expected) {
		d.step *= min(max(-expected/(2*(p.energy-d.energy-expected)), 0.1), 0.5) // the minimum of a parabola
		d.done = !(-d.step*d.slope > 1e-10)
		return
	}
	s, change := difference(p.y, d.y), difference(p.gradient, d.gradient)
	curved := floats.Dot(s, change) > 1e-9*-expected
	if d.calm++; !curved || d.energy-p.energy > 1e-7 {
		d.calm = 0
	}
	d.point, d.done = p, d.calm == 3 || len(d.s) > 0 && -expected < 1e-13
	if curved {
		d.learn(s, change)
		d.aim(0)
	} else {
		d.aim(4 * floats.Norm(s, 2))
	}
}

// learn stores a step, and updates the diagonal of the inverse Hessian (Gilbert and Lemaréchal 1989).
func (d *descent) learn(s, y []float64) {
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
		if next := 1 / (yay/(sy*a) + y[i]*y[i]/sy - yay*s[i]*s[i]/(a*a*sy*sbs)); next > 0 && finite(next) {
			d.variance[i] = next
		}
	}
}

// aim computes the next direction by the two-loop recursion. length is that of the step, or 0 for the step of Newton's method.
func (d *descent) aim(length float64) {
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
	d.done = d.done || !(d.slope < 0) || !finite(d.step*d.slope) || d.step == 0
}

// roughMass estimates log ∫exp(−E) around the end of the descent.
func (d *descent) roughMass() float64 {
	mass := -d.energy
	for _, v := range d.variance {
		mass += math.Log(2*math.Pi*v) / 2
	}
	return mass
}
