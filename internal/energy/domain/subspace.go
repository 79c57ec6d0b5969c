package domain

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
)

// This file has the affine subspace of a domain.

const (
	// MaxSubspaceDim is the largest dimension in which a subspace is looked for. It limits the time of the eigendecomposition.
	MaxSubspaceDim = 512

	// A direction is flat if the correlation matrix has an eigenvalue below flatVariance: the rows are a thousand times thinner there than
	// their columns. A row may be flatDeviations of that thickness away.
	flatVariance   = 1e-6
	flatDeviations = 10

	maxFittedRows          = 2000
	minRows, minRowsPerDim = 25, 2 // Few rows always span a subspace.

	// bulkTail of a column's values on each side do not count for its spread.
	bulkTail = 0.02
	// negligible is the size of a normal's component up to which it is the noise of its estimate.
	negligible = 1e-3
)

// Found is what [FindSubspace] has found. It is zero if the rows have full rank, are all equal, or are too few to tell.
type Found struct {
	// Exact is the subspace that the rows leave only by the rounding of their numbers; nil for none.
	Exact *Domain
	// Thin is the subspace without all flat directions, if the rows vary by more than their rounding along one of these; else nil.
	Thin *Domain
	// Broken says that all but a few rows keep a further relation between columns.
	Broken bool
	// Columns are those of a thin direction, or of that relation.
	Columns []int
}

// Subspace returns the one that model.subspace: true stands for; nil for none.
func (f Found) Subspace() *Domain { return cmp.Or(f.Exact, f.Thin) }

// FindSubspace looks for a subspace in which all rows [n·dim] lie. scaling has made them from the recorded numbers.
func FindSubspace(rows []float64, dim int, scaling Scaling) (found Found) {
	n := min(len(rows)/dim, maxFittedRows)
	if dim > MaxSubspaceDim || n < max(minRows, minRowsPerDim*dim) || floats.HasNaN(rows) {
		return found
	}
	fitted := rng.Evenly(rows, dim, n)
	axes := fitAxes(fitted, dim)
	if found = axes.findSubspace(rows, scaling); found.Thin != nil {
		return found
	}
	known := 0
	if found.Exact != nil {
		known = len(axes.listRelations())
	}
	bulk := axes.trimRows(fitted)
	axes = fitAxes(bulk, dim)
	if relations := axes.listRelations(); len(relations) > known && axes.findSubspace(bulk, scaling).Subspace() != nil {
		found.Broken = true
		found.Columns = slices.Compact(slices.Sorted(slices.Values(slices.Concat(relations...))))
	}
	return found
}

// listRelations returns the columns of each flat direction that is not merely a constant column.
func (a principalAxes) listRelations() (relations [][]int) {
	const minColumns = 2
	for _, direction := range a.flat {
		columns := slices.DeleteFunc(mainColumns(direction), func(j int) bool { return slices.Contains(a.constant, j) })
		if len(columns) >= minColumns {
			relations = append(relations, columns)
		}
	}
	return relations[:min(len(relations), max(0, len(a.flat)-len(a.constant)))] // Eigenvectors may mix a relation with constant columns.
}

// findSubspace sets all fields but Broken, for rows [n·dim] that include those of the fit.
func (a principalAxes) findSubspace(rows []float64, scaling Scaling) (found Found) {
	dim := len(a.origin)
	if len(a.flat) == 0 || len(a.flat) == dim {
		return found
	}
	recorded := measurePrecision(rows, dim, scaling)
	all := &Domain{intervals: slices.Repeat([]interval.Interval{interval.Free()}, dim), origin: a.origin}
	exact := new(*all)
	for _, direction := range a.flat {
		normal := floats.MulTo(make([]float64, dim), direction, a.scale)
		if recorded.explains(normal, all.offsets(normal, rows)) {
			exact.normals = appendOrthonormal(exact.normals, slices.Clone(normal))
		} else {
			found.Thin = all
			found.Columns = mainColumns(direction)
		}
		all.normals = appendOrthonormal(all.normals, normal)
	}
	if !all.fitTolerance(rows, a.spread, recorded) { // The fitted rows may have missed the rare values of a sparse column.
		return Found{}
	}
	if exact.normals != nil && exact.fitTolerance(rows, a.spread, recorded) {
		found.Exact = exact
	}
	return found
}

// mainColumns returns the columns with a large share in a direction of standardised rows.
func mainColumns(direction []float64) (columns []int) {
	const minShare = 0.1 // of the largest
	largest := floats.Norm(direction, math.Inf(1))
	for j, share := range direction {
		if math.Abs(share) >= minShare*largest {
			columns = append(columns, j)
		}
	}
	return columns
}

// offsets returns [Domain.offset] of rows [n·dim], [n].
func (d *Domain) offsets(normal, rows []float64) (out []float64) {
	for row := range slices.Chunk(rows, len(normal)) {
		out = append(out, d.offset(normal, row))
	}
	return out
}

// fitTolerance sets the tolerance for new rows that are as precise as these, [n·dim], and for samples. It reports false if a row is too far
// from the subspace for the spread of the columns, [dim].
func (d *Domain) fitTolerance(rows, spread []float64, recorded precision) bool {
	const margin = 3 // times the largest offset of a row
	for _, normal := range d.normals {
		largest := floats.Norm(d.offsets(normal, rows), math.Inf(1))
		if !(largest <= d.maxOffset(normal, spread)) {
			return false
		}
		d.tolerance = max(d.tolerance, margin*largest, boundAlong(normal, recorded.ofSamples))
	}
	return true
}

// maxOffset returns how far along a normal rows may be whose columns have a spread, [dim].
func (d *Domain) maxOffset(normal, spread []float64) float64 {
	width, size := 0.0, 0.0
	for j, share := range normal {
		width = math.Hypot(width, share*spread[j])
		size += math.Abs(share * d.origin[j])
	}
	return max(flatDeviations*math.Sqrt(flatVariance)*width, singleRounding*(1+size)) // The latter is for constant columns.
}

// appendOrthonormal adds the part of v that is orthogonal to some orthonormal vectors, normalised (Gram–Schmidt). It changes v.
func appendOrthonormal(vectors [][]float64, v []float64) [][]float64 {
	for _, other := range vectors {
		floats.AddScaled(v, -floats.Dot(v, other), other)
	}
	floats.Scale(1/floats.Norm(v, 2), v)
	return append(vectors, v)
}

// Intersect returns the domain with the intervals of bounds and the subspace of another one; either may be nil. ok is false if the subspace
// constrains a coordinate with a bound, since folding would then leave the subspace.
func Intersect(bounds, subspace *Domain) (_ *Domain, ok bool) {
	switch {
	case subspace == nil:
		return bounds, true
	case bounds == nil:
		return subspace, true
	}
	d := &Domain{intervals: bounds.intervals, origin: subspace.origin, tolerance: subspace.tolerance}
	for _, normal := range subspace.normals {
		normal = slices.Clone(normal)
		for j, in := range d.intervals {
			if in == interval.Free() {
				continue
			}
			if math.Abs(normal[j]) > negligible {
				return bounds, false
			}
			normal[j] = 0
		}
		d.normals = appendOrthonormal(d.normals, normal)
	}
	return d, true
}

// offset returns the signed distance of a state from the subspace along a normal. It is NaN if it depends on a missing value.
func (d *Domain) offset(normal, state []float64) (sum float64) {
	for j, share := range normal {
		if !math.IsNaN(state[j]) || math.Abs(share) > negligible {
			sum += float64(share * (state[j] - d.origin[j]))
		}
	}
	return sum
}

// InSubspace reports whether a state [dim] lies in the subspace, as precisely as the rows did. NaN is a missing value.
func (d *Domain) InSubspace(state []float64) bool {
	return d == nil || !slices.ContainsFunc(d.normals, func(normal []float64) bool { return math.Abs(d.offset(normal, state)) > d.tolerance })
}

// SameSubspace reports whether two domains of one dimension have the same subspace, as precisely as rows determine it, or both have none.
func (d *Domain) SameSubspace(other *Domain) bool {
	if d.Constraints() != other.Constraints() || d.Constraints() == 0 {
		return d.Constraints() == other.Constraints()
	}
	return d.InSubspace(other.origin) && !slices.ContainsFunc(other.normals, func(normal []float64) bool {
		covered := 0.0
		for _, own := range d.normals {
			covered = math.Hypot(covered, floats.Dot(own, normal))
		}
		return covered < 1-negligible
	})
}

// project moves a state [dim] to the nearest point of the subspace.
func (d *Domain) project(state []float64) {
	for _, normal := range d.normals {
		subtractAlong(state, normal, d.offset(normal, state))
	}
}

// subtractAlong moves a state [dim] against a normal by an offset. No product is fused with its sum, so all machines get the same bits.
func subtractAlong(state, normal []float64, offset float64) {
	for j, share := range normal {
		state[j] -= float64(offset * share)
	}
}

// normalMatrix returns the normals as rows, with column j multiplied by factors[j].
func (d *Domain) normalMatrix(factors []float64) *mat.Dense {
	m := mat.NewDense(len(d.normals), len(d.origin), slices.Concat(d.normals...))
	m.Apply(func(_, j int, v float64) float64 { return v * factors[j] }, m)
	return m
}

// A Correction moves states into the subspace along some of their coordinates.
type Correction struct {
	// Gain is [constraints, dim]. The correction of a state is minus its offsets along the normals, [constraints], times Gain.
	Gain []float64
	// Rank is the number of constraints that the coordinates can meet, and LogDet is ½ log of the pseudo-determinant of N diag(units²) Nᵀ.
	Rank   int
	LogDet float64
}

// CorrectionIn returns the shortest correction if coordinate j is measured in units[j]. A coordinate with the unit 0 does not change.
func (d *Domain) CorrectionIn(units []float64) (c Correction) {
	if d.Constraints() == 0 {
		return c
	}
	k, dim := len(d.normals), len(d.origin)
	c.Gain = make([]float64, k*dim)
	var svd mat.SVD
	var left, right mat.Dense
	if !svd.Factorize(d.normalMatrix(units), mat.SVDThin) {
		return c
	}
	svd.UTo(&left)
	svd.VTo(&right)
	smallest := math.Inf(1)
	for _, unit := range units {
		if unit != 0 {
			smallest = min(smallest, math.Abs(unit))
		}
	}
	for r, value := range svd.Values(nil) {
		if value <= negligible*smallest {
			continue
		}
		c.Rank++
		c.LogDet += math.Log(value)
		for i := range c.Gain {
			c.Gain[i] += float64(left.At(i/dim, r) * right.At(i%dim, r) * units[i%dim] / value)
		}
	}
	return c
}

// Correct applies a correction to a state [dim].
func (d *Domain) Correct(state []float64, c Correction) {
	before := slices.Clone(state)
	for k := range d.Constraints() {
		floats.AddScaled(state, -d.offset(d.normals[k], before), c.Gain[k*len(state):][:len(state)])
	}
}

// basis returns orthonormal directions within the subspace as columns, [dim, rank].
func (d *Domain) basis() mat.Matrix {
	k, dim := len(d.normals), len(d.origin)
	var qr mat.QR
	var q mat.Dense
	qr.Factorize(mat.NewDense(k, dim, slices.Concat(d.normals...)).T())
	qr.QTo(&q)
	return q.Slice(0, dim, k, dim)
}
