// Package domain has the set in which real states lie: bounds and periods of single coordinates, and an affine subspace.
//
// Kernels need not know it. [Domain.Folded] maps all of space onto the domain by translations, reflections and a projection, so a chain can
// move in all of space under the density π(fold(x)). A step with a diagonal mass commutes with these maps, so the folded chain keeps π, and no
// proposal is lost at a wall. For HMC that is the reflective scheme of Neal 2011, section 5.5.1.
//
// A nil *Domain is all of space. python/kelvin/_exporter has the same wrapping and penalty, and stored runs depend on [Domain.Numbers].
package domain

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// Domain is immutable. Its numbers are in the units of the states.
type Domain struct {
	intervals []interval.Interval // [dim]

	origin    []float64   // [dim], a point of the subspace; nil without one
	normals   [][]float64 // [dim − rank][dim], orthonormal, and 0 in coordinates with a bound
	tolerance float64     // distance along a normal up to which a row counts as within the subspace

	ignored, rotated int // see [Domain.Symmetries]
}

// New returns the product of intervals, [dim]; nil if all are free.
func New(intervals []interval.Interval) *Domain {
	if !slices.ContainsFunc(intervals, func(in interval.Interval) bool { return in != interval.Free() }) {
		return nil
	}
	return &Domain{intervals: slices.Clone(intervals)}
}

// NewBox returns the domain in which all coordinates of a dimension lie between the same two ends.
func NewBox(lo, hi float64, dim int) *Domain {
	return New(slices.Repeat([]interval.Interval{{Lo: lo, Hi: hi}}, dim))
}

// Interval returns that of coordinate j.
func (d *Domain) Interval(j int) interval.Interval {
	if d == nil {
		return interval.Free()
	}
	return d.intervals[j]
}

// count returns the number of intervals with a property.
func (d *Domain) count(has func(interval.Interval) bool) (n int) {
	for j := 0; d != nil && j < len(d.intervals); j++ {
		if has(d.intervals[j]) {
			n++
		}
	}
	return n
}

// HasBounds reports whether some coordinate has a bound.
func (d *Domain) HasBounds() bool {
	return d.count(func(in interval.Interval) bool { return in != interval.Free() }) > 0
}

// Compact reports whether every coordinate has two bounds.
func (d *Domain) Compact() bool {
	return d != nil && d.count(interval.Interval.Closed) == len(d.intervals)
}

// Angles returns the number of periodic coordinates.
func (d *Domain) Angles() int { return d.count(func(in interval.Interval) bool { return in.Periodic }) }

// Constraints returns the dimension of the states less that of the subspace.
func (d *Domain) Constraints() int {
	if d == nil {
		return 0
	}
	return len(d.normals)
}

// Scaling has the fields of a datasets.Affine: a state is (x − Shift)·Scale. Both are [dim], or nil for none.
type Scaling = struct{ Shift, Scale []float64 }

// unscale returns rows [n·dim] in the units of the data.
func unscale(rows []float64, s Scaling) []float64 {
	out := slices.Clone(rows)
	if s.Scale != nil {
		for i := range out {
			out[i] = out[i]/s.Scale[i%len(s.Scale)] + s.Shift[i%len(s.Shift)]
		}
	}
	return out
}

// Rescaled returns the intervals of the domain for states with another scaling of the same rows, which have its dimension.
func (d *Domain) Rescaled(from, to Scaling) *Domain {
	if d == nil || len(to.Scale) != len(d.intervals) {
		return d
	}
	intervals := slices.Clone(d.intervals)
	for j, in := range intervals {
		state := func(z float64) float64 {
			if from.Scale != nil {
				z = z/from.Scale[j] + from.Shift[j]
			}
			return (z - to.Shift[j]) * to.Scale[j]
		}
		intervals[j].Lo, intervals[j].Hi = min(state(in.Lo), state(in.Hi)), max(state(in.Lo), state(in.Hi))
	}
	return New(intervals)
}

// SameBounds reports whether two domains have the same intervals, up to rounding.
func (d *Domain) SameBounds(other *Domain) bool {
	if !d.HasBounds() || !other.HasBounds() {
		return d.HasBounds() == other.HasBounds()
	}
	const rounding = 1e-9
	return slices.EqualFunc(d.intervals, other.intervals, func(a, b interval.Interval) bool {
		return a.Periodic == b.Periodic && floats.EqualApprox([]float64{a.Lo, a.Hi}, []float64{b.Lo, b.Hi}, rounding)
	})
}

// Outside returns the first coordinate of a state [dim] that is outside of its interval; −1 if none is. NaN is a missing value.
func (d *Domain) Outside(state []float64) int {
	for j := 0; d != nil && j < len(state); j++ {
		if !math.IsNaN(state[j]) && !d.intervals[j].Contains(state[j]) {
			return j
		}
	}
	return -1
}

// Contains reports whether a state [dim] has a density after [Domain.Wrap]. NaN is a missing value.
func (d *Domain) Contains(state []float64) bool {
	wrapped := slices.Clone(state)
	d.Wrap(wrapped)
	return d.Outside(wrapped) < 0 && d.InSubspace(wrapped)
}

// Wrap moves the periodic coordinates of states [n·dim] into their intervals, and the particles of a potential to its centre.
func (d *Domain) Wrap(states []float64) {
	if d == nil {
		return
	}
	for i, v := range states {
		states[i] = d.intervals[i%len(d.intervals)].Wrap(v)
	}
	d.projectIgnored(states)
}

// Fold is [Domain.Folded] on the host. It changes states [n·dim] in place.
func (d *Domain) Fold(states []float32) {
	if d == nil {
		return
	}
	x := make([]float64, len(d.intervals))
	for state := range slices.Chunk(states, len(x)) {
		for j, v := range state {
			x[j] = d.intervals[j].Fold(float64(v))
		}
		d.project(x)
		for j, v := range x {
			state[j] = float32(v)
		}
	}
}

// Embed returns states [n·dim] as [n·(dim + Angles)], in which distances do not depend on where an angle is cut: each lies on a circle as
// long as its period. A coordinate keeps its place as a sine, and the cosines follow the others. Without angles it returns states itself.
func Embed[T float32 | float64](d *Domain, states []T) []T {
	const phase = 1 // The sine alone then tells apart the modes of a symmetric potential, such as 0 and π.
	angles := d.Angles()
	if angles == 0 {
		return states
	}
	dim := len(d.intervals)
	out := make([]T, 0, len(states)/dim*(dim+angles))
	for state := range slices.Chunk(states, dim) {
		at := len(out)
		out = append(out, state...)
		for j, in := range d.intervals {
			if in.Periodic {
				radius := in.Width() / (2 * math.Pi)
				sin, cos := math.Sincos((float64(state[j])-in.Lo)/radius + phase)
				out[at+j] = T(radius * sin)
				out = append(out, T(radius*(1-cos))) // Around the origin, all states of a torus would have one norm.
			}
		}
	}
	return out
}

// noBound stands for an infinite end among the numbers of a domain, since JSON has no infinity.
const noBound = math.MaxFloat64

// Numbers returns the lower ends, the upper ends, and 1 for each periodic coordinate, [dim] each. A subspace adds its origin, its normals
// and its tolerance. It is nil for all of space.
func (d *Domain) Numbers() []float64 {
	if d == nil {
		return nil
	}
	dim := len(d.intervals)
	out := make([]float64, 3*dim)
	for j, in := range d.intervals {
		out[j], out[dim+j] = max(in.Lo, -noBound), min(in.Hi, noBound)
		if in.Periodic {
			out[2*dim+j] = 1
		}
	}
	if d.normals == nil {
		return out
	}
	return slices.Concat(out, d.origin, slices.Concat(d.normals...), []float64{d.tolerance})
}

// Parse is the inverse of [Domain.Numbers] for states of a dimension.
func Parse(numbers []float64, dim int) (*Domain, error) {
	if numbers == nil {
		return nil, nil
	}
	rest := len(numbers) - 3*dim
	if dim < 1 || rest != 0 && (rest < 2*dim+1 || rest > dim*dim+1 || (rest-1)%dim != 0) {
		return nil, fmt.Errorf("%d numbers, want three for each of %d coordinates, and perhaps a subspace", len(numbers), dim)
	}
	if i := slices.IndexFunc(numbers, stats.IsNotFinite); i >= 0 {
		return nil, fmt.Errorf("number %d is %g, want a finite one", i, numbers[i])
	}
	d := &Domain{}
	for j := range dim {
		in := interval.Interval{Lo: numbers[j], Hi: numbers[dim+j], Periodic: numbers[2*dim+j] != 0}
		if in.Lo == -noBound {
			in.Lo = math.Inf(-1)
		}
		if in.Hi == noBound {
			in.Hi = math.Inf(1)
		}
		if !(in.Lo < in.Hi) || in.Periodic && !in.Closed() {
			return nil, fmt.Errorf("coordinate %d reaches from %g to %g, want the lower end first, and two ends if it is periodic", j, in.Lo, in.Hi)
		}
		d.intervals = append(d.intervals, in)
	}
	if rest > 0 {
		vectors := slices.Collect(slices.Chunk(slices.Clone(numbers[3*dim:len(numbers)-1]), dim))
		d.origin, d.normals, d.tolerance = vectors[0], vectors[1:], numbers[len(numbers)-1]
	}
	return d, nil
}
