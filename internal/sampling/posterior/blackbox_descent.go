package posterior

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// This file minimises a black box. Gradients by differences over tiny steps would be spoilt by the errors of a solver, so the steps here are
// a good part of a standard deviation. They also measure the curvature, which saves iterations.

const (
	differenceStep = 0.3  // in standard deviations
	minGain        = 2e-3 // nats; an iteration that gains less has stalled
	maxBoundedStep = 4    // of a logit or a logarithm, in one trial
	// negligible is the number of nats below the known mass at which a minimum is not weighed.
	negligible = 14
)

// valueDescent is BFGS in product form, with the inverse Hessian BBᵀ. It takes central differences along the columns of B, and scales them to
// unit curvature in every iteration (Powell, Mathematical Programming 38, 1987).
type valueDescent struct {
	point              // the lowest so far
	basis  [][]float64 // the columns of B
	slopes []float64   // of the energy along them, where the last step began
	step   []float64   // the last one, in units of the basis; nil if it cannot update B
	gain   float64     // of the last iteration, in nats
	stalls int         // successive iterations without a gain

	direction     []float64 // of the line search
	origin        point
	length, found float64 // of its next trial, and of the best one; 0 for none
	side          point   // the lowest point of the differences
	scaled        bool    // the basis had about unit curvature before it was scaled

	done, converged bool
	joined          *place // into whose core it has come
}

func (r *run) newValueDescent(p point) *valueDescent {
	const firstWidth = 0.1
	d := &valueDescent{point: p}
	for j, b := range r.bounds {
		column := shifted(make([]float64, r.dim()), j, firstWidth)
		if len(r.places) > 0 && r.places[0].isolated {
			unit := shifted(column, j, 1)
			column[j] = 0
			r.places[0].shape.factor.addTimes(column, 1, unit)
		} else if b.free() {
			column[j] *= max(r.Scale, firstWidth*math.Abs(p.y[j]))
		}
		d.basis = append(d.basis, column)
	}
	return d
}

// descendByValues runs descents side by side, so that each call of the energy has many points.
func (r *run) descendByValues(starts []point) (ends []*descent) {
	all := make([]*valueDescent, len(starts))
	for i, p := range starts {
		all[i] = r.newValueDescent(p)
	}
	going := slices.Clone(all)
	for range 40 + 4*r.dim() {
		for _, d := range going {
			if p := r.explaining(d.point); p != nil && !d.converged {
				d.joined, d.done = p, true
			}
		}
		if going = slices.DeleteFunc(going, func(d *valueDescent) bool { return d.done }); len(going) == 0 || r.lateForDescents() {
			break
		}
		var ys [][]float64
		steps := make([]float64, len(going))
		for i, d := range going {
			// Far above the minimum, the errors of the energy are larger too.
			steps[i] = math.Hypot(differenceStep, 0.03*math.Sqrt(max(d.gain, d.energy-r.lowest, 0)))
			for _, column := range d.basis {
				h := r.shortened(column, steps[i])
				floats.Scale(h/steps[i], column)
				d.rescale(len(ys)/2%r.dim(), h/steps[i])
				ys = append(ys, moved(d.y, steps[i], column), moved(d.y, -steps[i], column))
			}
		}
		sides := r.energiesAt(ys)
		for i, d := range going {
			d.aim(sides[2*i*r.dim():][:2*r.dim()], steps[i])
		}
		r.searchLines(slices.Clone(going))
		for _, d := range going {
			d.finishIteration(r.lowest)
		}
	}
	for _, d := range all {
		ends = append(ends, &descent{point: d.point, variance: d.variances(), done: true, byValues: d})
	}
	return ends
}

// shortened returns the length, or less if a step of it along a direction would change a bounded coordinate by more than maxBoundedStep.
func (r *run) shortened(direction []float64, length float64) float64 {
	for j, b := range r.bounds {
		if !b.free() {
			length = min(length, maxBoundedStep/math.Abs(direction[j]))
		}
	}
	return length
}

// rescale converts the last step and its slopes after column j was multiplied by a factor.
func (d *valueDescent) rescale(j int, by float64) {
	if d.step != nil {
		d.step[j], d.slopes[j] = d.step[j]/by, d.slopes[j]*by
	}
}

// aim updates the basis from the points at ±h along each column, and sets the direction of Newton's method.
func (d *valueDescent) aim(sides []point, h float64) {
	const maxGrowth, maxShrinkage, atWall = 10, 1e-3, 0.3
	slopes, scaled, usable := make([]float64, len(d.basis)), true, true
	for j, column := range d.basis {
		above, below, by := sides[2*j].energy-d.energy, sides[2*j+1].energy-d.energy, atWall
		switch {
		case stats.IsFinite(above + below):
			curvature := (above + below) / (h * h)
			slopes[j], by = (above-below)/(2*h), min(max(1/math.Sqrt(math.Abs(curvature)), maxShrinkage), maxGrowth)
			scaled = scaled && curvature > 0.1 && curvature < 10
			usable = usable && curvature < 100
		case stats.IsFinite(above): // beside a wall, only a slope that leads away from it counts
			slopes[j], by, scaled = min(above/h, 0), 1, false
		case stats.IsFinite(below):
			slopes[j], by, scaled = max(-below/h, 0), 1, false
		default:
			scaled, usable = false, false
		}
		floats.Scale(by, column)
		d.rescale(j, by)
		slopes[j] *= by
	}
	if d.step != nil && usable {
		d.update(slopes)
	}
	d.slopes, d.scaled, d.origin, d.side = slopes, scaled, d.point, slices.MinFunc(sides, lowerEnergy)
	d.direction, d.length, d.found = d.along(floats.ScaleTo(make([]float64, len(slopes)), -1, slopes)), 1, 0
	d.step = nil
	if usable {
		d.step = make([]float64, len(slopes))
	}
}

// update replaces B by B(I + svᵀ), which is the update of BFGS for the last step s, and converts the new slopes.
func (d *valueDescent) update(slopes []float64) {
	s, change := d.step, difference(slopes, d.slopes)
	sy, ss := floats.Dot(s, change), floats.Dot(s, s)
	if !(sy > 1e-4*math.Sqrt(ss)*floats.Norm(change, 2)) {
		return
	}
	v, taken := moved(floats.ScaleTo(change, -1/sy, change), 1/math.Sqrt(sy*ss), s), d.along(s)
	for j, column := range d.basis {
		floats.AddScaled(column, v[j], taken)
	}
	floats.AddScaled(slopes, floats.Dot(s, slopes), v)
}

// along returns Bv.
func (d *valueDescent) along(v []float64) []float64 {
	sum := make([]float64, len(v))
	for j, column := range d.basis {
		floats.AddScaled(sum, v[j], column)
	}
	return sum
}

// searchLines shortens each step until the energy falls, or lengthens it while that falls further. It tries several lengths in a call, which
// cost a small part of a gradient, and keep a pool of workers from waiting for one after another.
func (r *run) searchLines(going []*valueDescent) {
	const rounds, ratio = 3, 2.5
	factors := []float64{1 / ratio, 1, ratio}
	for range rounds {
		var trials [][]float64
		going = slices.DeleteFunc(going, func(d *valueDescent) bool {
			d.length = r.shortened(d.direction, ratio*d.length) / ratio
			return ratio*d.length <= 1.01*d.found || !(d.length*floats.Dot(d.slopes, d.slopes) > minGain/100)
		})
		for _, d := range going {
			for _, factor := range factors {
				trials = append(trials, moved(d.origin.y, factor*d.length, d.direction))
			}
		}
		points := r.energiesAt(trials)
		for i, d := range going {
			own := points[i*len(factors):][:len(factors)]
			for k, p := range own {
				if p.energy < d.energy {
					d.point, d.found = p, factors[k]*d.length
				}
			}
			switch shortest := factors[0] * d.length; {
			case d.found == 0: // go on around the minimum of a parabola
				linear := shortest * floats.Dot(d.slopes, d.slopes)
				d.length = shortest * min(max(linear/(2*(linear+own[0].energy-d.energy)), 0.02), 0.2)
			case d.found == ratio*d.length:
				d.length = d.found * ratio * ratio
			default:
				d.length = 0
			}
		}
	}
}

// finishIteration decides whether the descent goes on. lowest is the lowest energy of the run.
func (d *valueDescent) finishIteration(lowest float64) {
	const (
		maxDecrement = 0.01 // the squared length of Newton's step at a minimum, in standard deviations
		hopeless     = 200  // iterations at the present rate, which would not bring a descent near the lowest energy
	)
	if d.step != nil {
		floats.ScaleTo(d.step, -d.found, d.slopes)
	}
	if d.side.energy < d.energy {
		d.point, d.step = d.side, nil
	}
	gain := d.origin.energy - d.energy
	if d.stalls++; gain > minGain {
		d.stalls = 0
	}
	decrement := floats.Dot(d.slopes, d.slopes)
	d.converged = d.scaled && (decrement < maxDecrement || d.stalls > 0 && decrement < 1)
	stuckAbove := d.scaled && d.gain > 0 && hopeless*max(gain, d.gain, decrement) < d.energy-lowest-2*negligible
	d.gain, d.done = gain, d.converged && (d.stalls > 0 || d.energy > lowest+negligible) || d.stalls > maxStalledSteps || stuckAbove
}

// variances returns the diagonal of BBᵀ.
func (d *valueDescent) variances() []float64 {
	out := make([]float64, len(d.y))
	for _, column := range d.basis {
		for j, v := range column {
			out[j] += v * v
		}
	}
	return out
}

// explaining returns the isolated place whose curvature predicts the energy at p; nil if there is none. Only a normal distribution does that
// far from its mode.
func (r *run) explaining(p point) *place {
	scratch := make([]float64, len(p.y))
	for _, to := range r.places {
		square := to.shape.distance(p.y, scratch)
		tolerance := 1e-3 * square
		if square < float64(len(p.y)) {
			tolerance = 0.1 + 0.15*square
		}
		if to.isolated && math.Abs(p.energy-to.energy-square/2) < tolerance {
			return to
		}
	}
	return nil
}

// curvatureByValues returns the factor of the inverse Hessian at the end of a descent, from dim·(dim+1) energies at a distance of h
// deviations; nil if it is not positive definite.
func (r *run) curvatureByValues(d *valueDescent, h float64) triangle {
	var ys [][]float64
	for i, a := range d.basis {
		for _, b := range d.basis[:i+1] {
			both := moved(a, 1, b)
			ys = append(ys, moved(d.y, h/2, both), moved(d.y, -h/2, both))
		}
	}
	sides, hessian := r.energiesAt(ys), newTriangle(r.dim(), true)
	for _, row := range hessian { // the curvature along the mean of two columns
		for j := range row {
			row[j], sides = (sides[0].energy+sides[1].energy-2*d.energy)/(h*h), sides[2:]
		}
	}
	for i, row := range hessian {
		for j := range i {
			row[j] = 2*row[j] - (row[i]+hessian.diagonal(j))/2
		}
	}
	inBasis := hessian.inverseFactor()
	if inBasis == nil {
		return nil
	}
	covariance := newTriangle(r.dim(), true)
	for j := range d.basis {
		column := make([]float64, r.dim())
		inBasis.addTimes(column, 1, shifted(column, j, 1))
		covariance.addOuter(1, d.along(column))
	}
	return covariance.cholesky()
}

// differenced sets the gradients of evaluated points of a black box, by central differences over a part of the widths of the heaviest place.
// Few steps of the search need them.
func (r *run) differenced(points []point) {
	dim := r.dim()
	steps := slices.Repeat([]float64{1e-6}, dim)
	for j := 0; j < dim && len(r.places) > 0; j++ {
		unit := shifted(make([]float64, dim), j, 1)
		r.places[0].shape.factor.solve(unit)
		steps[j] = differenceStep / floats.Norm(unit, 2) // of the width while the other coordinates stay
	}
	for batch := range slices.Chunk(points, 1+probesAtOnce/dim) {
		var ys [][]float64
		for _, p := range batch {
			for j := 0; j < dim && p.inside(); j++ {
				ys = append(ys, shifted(p.y, j, p.y[j]+steps[j]), shifted(p.y, j, p.y[j]-steps[j]))
			}
		}
		sides := r.uncheckedEnergies(ys)
		for i := range batch {
			if !batch[i].inside() {
				continue
			}
			batch[i].gradient = make([]float64, dim)
			for j, h := range steps {
				if slope := (sides[2*j].energy - sides[2*j+1].energy) / (2 * h); stats.IsFinite(slope) {
					batch[i].gradient[j] = slope
				}
			}
			sides = sides[2*dim:]
		}
	}
}
