package domain

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/spatial/r3"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
)

// This file has the subspace of a potential: an energy that does not change if all its particles move together. No training can learn
// where they are, so rows are projected along these directions, and no penalty leads back from them.

// maxSpaceDim is the most coordinates of a particle.
const maxSpaceDim = 3

// FindIgnored returns the subspace across the translations that an energy ignores; nil if there are none. gradients are those of the energy
// at translations of rows, both [n·dim]. A state may list particles of two or three coordinates, or their coordinates axis by axis. The direction in which all
// numbers grow alike only counts if the rows are centred along it, since a layer norm ignores it too.
func FindIgnored(rows, gradients []float64, dim int) *Domain {
	d := &Domain{intervals: slices.Repeat([]interval.Interval{interval.Free()}, dim), origin: make([]float64, dim)}
	for axes := maxSpaceDim; axes >= 1 && d.normals == nil; axes-- {
		if dim%axes != 0 || dim == axes {
			continue
		}
		d.addTranslations(axes, func(j int) int { return j % axes }, rows, gradients)
		if axes > 1 && len(d.normals) == axes && ignoresRotations(rows, gradients, dim, axes) {
			d.rotated = axes
		}
		if d.normals == nil {
			d.addTranslations(axes, func(j int) int { return j * axes / dim }, rows, gradients)
		}
	}
	if d.ignored = len(d.normals); d.ignored == 0 {
		return nil
	}
	projected := slices.Clone(rows)
	d.Wrap(projected)
	d.tolerance = math.Sqrt(float64(dim)) * singleArithmetic * (1 + floats.Norm(projected, math.Inf(1)))
	return d
}

// addTranslations adds the ignored ones among the translations along some axes. The subspace passes through 0, unless the rows are centred
// at another point.
func (d *Domain) addTranslations(axes int, axisOf func(j int) int, rows, gradients []float64) {
	dim := len(d.origin)
	for axis := range axes {
		normal := make([]float64, dim)
		for j := range normal {
			if axisOf(j) == axis {
				normal[j] = math.Sqrt(float64(axes) / float64(dim))
			}
		}
		if !vanishes(gradients, dim, func(int) []float64 { return normal }) {
			continue
		}
		mean, std := stat.PopMeanStdDev(d.offsets(normal, rows), nil)
		isCentred := std < flatDeviations*math.Sqrt(flatVariance)*measureSpread(rows, dim)
		if isCentred {
			floats.AddScaled(d.origin, mean, normal)
		}
		if isCentred || axes > 1 {
			d.normals = append(d.normals, normal)
		}
	}
}

// measureSpread returns the root of the mean variance of the columns of rows [n·dim].
func measureSpread(rows []float64, dim int) float64 {
	sum := 0.0
	for j := range dim {
		sum += stat.PopVariance(rng.Column(rows, dim, j), nil)
	}
	return math.Sqrt(sum / float64(dim))
}

// vanishes reports whether gradients [n·dim] are orthogonal to a direction for each, [dim], because the terms of their products cancel up to
// the rounding of float32. Terms that are merely small may be those of columns in large units. It is false if all terms are 0 or not finite.
func vanishes(gradients []float64, dim int, direction func(i int) []float64) bool {
	const maxShare = 1e-3 // of the norm of the terms
	judged := 0
	for i := range len(gradients) / dim {
		terms := floats.MulTo(make([]float64, dim), gradients[i*dim:][:dim], direction(i))
		size := floats.Norm(terms, 2)
		if !(size > 0) || math.IsInf(size, 1) {
			continue
		}
		if judged++; math.Abs(floats.Sum(terms)) > maxShare*size {
			return false
		}
	}
	return judged > 0
}

// ignoresRotations reports whether the gradients at rows of particles, both [n·dim], exert no torque.
func ignoresRotations(rows, gradients []float64, dim, axes int) bool {
	for first := range axes * (axes - 1) / 2 { // There is one plane for two axes, and three for three.
		second := (first + 1) % axes
		turn := func(i int) []float64 {
			row, out := rows[i*dim:][:dim], make([]float64, dim)
			for at := 0; at < dim; at += axes { // About the first particle, since the rows may be far from 0.
				out[at+first], out[at+second] = row[second]-row[at+second], row[at+first]-row[first]
			}
			return out
		}
		if !vanishes(gradients, dim, turn) {
			return false
		}
	}
	return true
}

// Ignored returns the number of directions along which rows are projected.
func (d *Domain) Ignored() int {
	if d == nil {
		return 0
	}
	return d.ignored
}

// AddConstraints returns the subspace of a potential with the further constraints of another one, which was found in its projected rows. Either
// may be nil.
func (d *Domain) AddConstraints(found *Domain) *Domain {
	switch {
	case d == nil:
		return found
	case found.Constraints() <= d.ignored:
		return d
	}
	out := *found
	out.normals, out.ignored, out.rotated = slices.Clone(d.normals), d.ignored, d.rotated
	for len(out.normals) < len(found.normals) { // The longest remainder is the most precise one.
		rests := make([][]float64, len(found.normals))
		for i, normal := range found.normals {
			rests[i] = slices.Clone(normal)
			for _, other := range out.normals {
				floats.AddScaled(rests[i], -floats.Dot(rests[i], other), other)
			}
		}
		out.normals = appendOrthonormal(out.normals, slices.MaxFunc(rests, func(a, b []float64) int { return cmp.Compare(floats.Dot(a, a), floats.Dot(b, b)) }))
	}
	return &out
}

// Symmetries returns the number of ignored directions, which are the first normals, and the coordinates of a particle if the energy ignores
// rotations too, or else 0. It is nil unless the domain is that of a potential.
func (d *Domain) Symmetries() []float64 {
	if d.Ignored() == 0 {
		return nil
	}
	return []float64{float64(d.ignored), float64(d.rotated)}
}

// WithSymmetries is the inverse of [Domain.Symmetries].
func (d *Domain) WithSymmetries(numbers []float64) (*Domain, error) {
	if numbers == nil {
		return d, nil
	}
	if len(numbers) != 2 || !(numbers[0] >= 1 && numbers[0] <= float64(d.Constraints())) || !slices.Contains([]float64{0, 2, maxSpaceDim}, numbers[1]) ||
		numbers[1] > 0 && (len(d.origin)%int(numbers[1]) != 0 || len(d.origin) == int(numbers[1])) {
		return nil, fmt.Errorf("%v, want how many of the %d normals of the domain are ignored, and 0 or the coordinates of a particle", numbers, d.Constraints())
	}
	out := *d
	out.ignored, out.rotated = int(numbers[0]), int(numbers[1])
	return &out, nil
}

// projectIgnored moves states [n·dim] into the subspace along the ignored directions, unless they lack a value there.
func (d *Domain) projectIgnored(states []float64) {
	for _, normal := range d.normals[:d.ignored] {
		for state := range slices.Chunk(states, len(normal)) {
			if offset := d.offset(normal, state); !math.IsNaN(offset) {
				subtractAlong(state, normal, offset)
			}
		}
	}
}

// buildProjection is [Domain.projectIgnored] in a graph, for states [batch, dim].
func (d *Domain) buildProjection(x *Node) *Node {
	if d.ignored == 0 {
		return x
	}
	ignored := ConstAs(x, d.normals[:d.ignored])
	return Sub(x, DotProduct(DotProduct(Sub(x, ConstAs(x, [][]float64{d.origin})), Transpose(ignored, 0, 1)), ignored))
}

// Compared returns what R̂ compares of states [n·dim]: the result of [Embed], unless the energy ignores rotations. The orientation of
// particles then means nothing, and a state is replaced by as many lengths that do not depend on it. These are distances, first those of
// particles that are far apart in the list. In three dimensions every third one is the signed height of a particle above the plane of the
// three before it, which tells mirror images apart.
func Compared[T float32 | float64](d *Domain, states []T) []T {
	if d == nil || d.rotated == 0 {
		return Embed(d, states)
	}
	dim, axes := len(d.origin), d.rotated
	n := dim / axes
	out := make([]T, 0, len(states))
	for state := range slices.Chunk(states, dim) {
		between := func(i, j int) (v r3.Vec) {
			v.X, v.Y = float64(state[j*axes]-state[i*axes]), float64(state[j*axes+1]-state[i*axes+1])
			if axes == maxSpaceDim {
				v.Z = float64(state[j*axes+2] - state[i*axes+2])
			}
			return v
		}
		gap, first := n-1, 0
		for at := range dim {
			if i := at / maxSpaceDim; axes == maxSpaceDim && at%maxSpaceDim == 0 && i+maxSpaceDim < n {
				normal := r3.Cross(between(i, i+1), between(i+1, i+2))
				out = append(out, T(r3.Dot(normal, between(i+2, i+3))/max(r3.Norm(normal), math.SmallestNonzeroFloat32)))
				continue
			}
			out = append(out, T(r3.Norm(between(first, first+gap))))
			if first++; first+gap == n {
				gap, first = (gap+n-3)%(n-1)+1, 0 // After the neighbours, the farthest ones come again.
			}
		}
	}
	return out
}
