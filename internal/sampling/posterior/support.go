package posterior

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file finds out how far a distribution reaches: to walls at which its energy becomes infinite, or without end.

// near returns a few points inside around the heaviest place.
func (r *run) near(n int) []point {
	p := r.places[0]
	for spread := 1.0; spread > 1e-6; spread /= 8 {
		ys := make([][]float64, 8*n)
		for i := range ys {
			ys[i] = moved(p.y, spread, difference(p.shape.draw(r.z), p.y))
			if other := r.feasibleStarts[i%len(r.feasibleStarts)]; i%2 == 1 { // a corner of the support has few draws inside
				ys[i] = moved(p.y, spread*r.z.Float64(), difference(other.y, p.y))
			}
		}
		if inside := insideOnly(r.at(ys)); len(inside) >= n {
			return inside[:n]
		}
	}
	return slices.Repeat([]point{p.point}, n)
}

// walls returns the bounds with those added that the energy has by itself: a value of a coordinate beyond which it is not finite, the same
// wherever the other coordinates are. Chains then need not bounce off them, and the search knows where to look. Nothing finite must have
// been seen beyond a wall.
func (r *run) walls() (bounds []interval, found bool) {
	bounds = slices.Clone(r.bounds)
	from := r.near(4)
	open := r.openSides(from[0])
	for j, b := range r.bounds {
		for k, side := range []float64{-1, 1} {
			if !b.free() || open[2*j+k] {
				continue
			}
			wall := r.wall(from, j, side)
			if slack := 1e-9 * math.Abs(wall); !finite(wall) || side < 0 && r.seen[j].lo < wall-slack || side > 0 && r.seen[j].hi > wall+slack {
				continue
			}
			if found = true; side < 0 {
				bounds[j].lo = wall
			} else {
				bounds[j].hi = wall
			}
		}
	}
	return bounds, found
}

// tooSteep is a rise of the energy after which it ends by overflow, and not at a wall.
const tooSteep = 1e6

// openSides reports for the lower and the upper side of each coordinate, [dim·2], that there is certainly no wall. It takes a few large
// batches, where [run.wall] takes hundreds of points for each side.
func (r *run) openSides(p point) []bool {
	const farthest, growth, tries = 2e8, 8, 10
	open, undecided := make([]bool, 2*r.dim()), indices(2*r.dim())
	for try := 0; try < tries && len(undecided) > 0; try++ {
		distance := farthest / math.Pow(growth, float64(try))
		var blocked []int
		for batch := range slices.Chunk(undecided, probesAtOnce) {
			var ys [][]float64
			for _, i := range batch {
				ys = append(ys, shifted(p.y, i/2, p.y[i/2]+float64(2*(i%2)-1)*r.Scale*distance))
			}
			for k, q := range r.at(ys) {
				open[batch[k]] = q.inside() && (try == 0 || q.energy > p.energy+tooSteep)
				if !q.inside() {
					blocked = append(blocked, batch[k])
				}
			}
		}
		undecided = blocked
	}
	return open
}

// wall returns the first value of coordinate j on one side at which the energy is not finite, if that is the same from all points; else NaN.
func (r *run) wall(from []point, j int, side float64) float64 {
	p := from[0]
	line := func(values []float64) []point {
		ys := make([][]float64, len(values))
		for i, v := range values {
			ys[i] = shifted(p.y, j, v)
		}
		return r.at(ys)
	}
	values, in, out := make([]float64, 64), p.y[j], math.NaN()
	for i := range values {
		values[i] = in + side*r.Scale*math.Pow(1.5, float64(i-16))
	}
	for range 12 {
		points := line(values)
		first := slices.IndexFunc(points, func(p point) bool { return !p.inside() })
		if first < 0 && math.IsNaN(out) {
			return out
		}
		if first >= 0 {
			out, points = values[first], points[:first]
		}
		if len(points) > 0 {
			in = values[len(points)-1]
		}
		values = floats.Span(make([]float64, 32), in, out)
	}
	if math.Abs(out) < 1e-14*math.Abs(p.y[j]) {
		out = 0
	}
	margin := 1e-9 * math.Abs(out-p.y[j])
	ys := [][]float64{shifted(p.y, j, p.y[j]+0.9*(out-p.y[j]))}
	for _, q := range from[1:] {
		ys = append(ys, shifted(q.y, j, out-side*margin), shifted(q.y, j, out+side*margin))
	}
	points := r.at(ys)
	if points[0].energy > p.energy+tooSteep {
		return math.NaN()
	}
	for pair := range slices.Chunk(points[1:], 2) {
		if !pair[0].inside() || pair[1].inside() {
			return math.NaN()
		}
	}
	return out
}

// improper returns why exp(−E) has no integral, and what to do; the zero value if it seems to have one. Along almost every line the density must fall
// faster than 1/distance, and along almost every ray from a point faster than 1/distance^dim.
func (r *run) improper() tempering.Advice {
	p, dim := r.near(1)[0], r.dim()
	because := func(problem, remedy string) tempering.Advice {
		return tempering.Advice{Code: "improper", Level: "bad", Problem: "the posterior is improper: " + problem, Remedy: remedy}
	}
	falls := func(name string) tempering.Advice {
		return because("the energy falls without end along "+name, "check its sign, which is that of minus the log density, or bound this parameter")
	}
	if lowest := r.places[0]; lowest.energy < -1e30 {
		return falls(r.Names[highest(indices(dim), 1, func(j int) float64 { return math.Abs(lowest.y[j]) })[0]])
	}
	var ys [][]float64
	for j, b := range r.bounds {
		for _, side := range []float64{1, -1} {
			near, far := side*150, side*600 // logarithms, or logits
			if size := r.Scale + math.Abs(r.feasibleStarts[0].y[j]); b.free() {
				near, far = side*size*1e13, side*size*4e13
			}
			ys = append(ys, shifted(p.y, j, near), shifted(p.y, j, far))
		}
	}
	for range 4 {
		direction := r.z.Normals(dim)
		ys = append(ys, moved(p.y, 1e13*r.Scale, direction), moved(p.y, 4e13*r.Scale, direction))
	}
	ends := r.unchecked(ys)
	for i := range len(ends) / 2 {
		near, far := ends[2*i], ends[2*i+1]
		rise := (far.energy - near.energy) / math.Log(4)
		switch {
		case !near.inside() || !far.inside() || near.energy > p.energy+1e6: // there the difference is rounding
		case i < 2*dim && rise < -1e3 && near.energy < r.feasibleStarts[0].energy:
			return falls(r.Names[i/2])
		case i < 2*dim && rise >= 1.001, i >= 2*dim && rise >= float64(dim)+0.001:
		case math.Abs(rise) < flatRise && far.energy > p.energy+minPlateau:
			if i < 2*dim {
				r.notePlateau(i/2, far.energy-p.energy)
			}
		case i < 2*dim:
			return because("the density does not fall off along "+r.Names[i/2], "give this parameter a prior, or bounds")
		default:
			return because("its tails are too heavy for an integral", "give the parameters priors, or bounds")
		}
	}
	if a, b, endless := r.ridge(); endless {
		problem := fmt.Sprintf("the energy stays as low without end along a direction of %s and %s, which the data do not tell apart", r.Names[a], r.Names[b])
		return because(problem, "give them priors, or bounds")
	}
	return tempering.Advice{}
}

// Libraries clip probabilities at the smallest float, so that an energy becomes flat far above its minimum: by 708 nats times the concentration
// for a Dirichlet distribution in float64, and by 87 in float32. Such a plateau counts as outside of the support.
const (
	flatRise       = 0.05 // nats for a factor of e in the distance, which rounding may explain
	minPlateau     = 50   // nats, from which a plateau has no mass even if it is 10¹³ wide
	clippedPlateau = 300  // below it a missing prior is as likely a cause
)

// notePlateau keeps the advice about a plateau along a coordinate.
func (r *run) notePlateau(j int, height float64) {
	if r.plateau.Level == "warn" {
		return
	}
	r.plateau = tempering.Advice{Code: "plateau", Level: "note",
		Problem: fmt.Sprintf("far along %s the energy is flat, %.0f nats above the samples, which counts as outside of the support", r.Names[j], height),
		Remedy:  "if no clipped probability explains it, give this parameter a prior, or bounds"}
	if height < clippedPlateau {
		r.plateau.Level = "warn"
	}
}

// ridge follows low energies away from the lowest place: it jumps far along the line to another minimum, and descends again. It reports
// whether that goes on for ten orders of magnitude, and the two coordinates that change most.
func (r *run) ridge() (a, b int, endless bool) {
	from := r.places[0].point
	var ends []point
	for _, d := range r.descend(r.feasibleStarts[:min(8, len(r.feasibleStarts))]) {
		ends = append(ends, d.point)
	}
	for range 16 {
		var ys [][]float64
		for _, p := range ends {
			if line := difference(p.y, from.y); p.energy < from.energy+1 && floats.Norm(line, 2) > 0 {
				if floats.Norm(line, 2) > 1e10*r.Scale && p.energy > from.energy-1e6 {
					order := highest(indices(len(line)), 2, func(j int) float64 { return math.Abs(line[j]) })
					return order[0], order[len(order)-1], true
				}
				ys = append(ys, moved(from.y, 30, line))
			}
		}
		starts := insideOnly(r.at(ys))
		ends = nil
		for i, d := range r.descend(starts) {
			if floats.Distance(d.y, from.y, 2) > max(floats.Distance(starts[i].y, from.y, 2)/3, r.Scale) {
				ends = append(ends, d.point)
			}
		}
	}
	return 0, 0, false
}

// indices returns 0 to n−1.
func indices(n int) []int {
	out := make([]int, n)
	for i := range out {
		out[i] = i
	}
	return out
}
