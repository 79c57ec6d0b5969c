package learn

import (
	"math"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute"
	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file renews the bases on the host, by one step of orthogonal iteration (algorithm 4 of the paper). The device waits for it.

// shift is added to the eigenvalues of a factor whose trace is 1. It keeps the old axes where the factor is singular, and lies above the
// rounding of float32.
const shift = 1e-5

// Renew moves the bases [Size] towards the eigenvectors of the factors [Size], and Adam's two moments [P] to the new axes, all in place.
// The second moment takes the old axes to be uncorrelated.
func (r *Rotations) Renew(factors, bases, first, second []float32) {
	cosines := make([][]float32, 2*len(r.blocks))
	compute.Parallel(len(cosines), func(i int) {
		if s := r.blocks[i/2].sides[i%2]; s.rotated {
			cosines[i] = s.renewBasis(factors[s.at:][:s.length*s.length], bases[s.at:][:s.length*s.length])
		}
	})
	compute.Parallel(len(r.blocks), func(i int) {
		b := r.blocks[i]
		for axis := range b.sides {
			ofSide := cosines[2*i+axis]
			if ofSide == nil {
				continue
			}
			b.mapAlong(first[b.at:][:b.size()], ofSide, axis)
			for j, cosine := range ofSide {
				ofSide[j] = cosine * cosine
			}
			b.mapAlong(second[b.at:][:b.size()], ofSide, axis)
		}
	})
}

// CountRenewalWork returns the multiply-adds of all renewals in a training of so many steps, as if they were all in matrix products.
func (r *Rotations) CountRenewalWork(steps int) (multiplyAdds float64) {
	const orthogonalisationCost = 10 // Gram–Schmidt has n³ multiply-adds, which are this much slower.
	if r == nil {
		return 0
	}
	for _, b := range r.blocks {
		for _, s := range b.sides {
			if n := float64(s.length); s.rotated {
				multiplyAdds += float64((2+orthogonalisationCost)*n*n*n) + float64(2*n*float64(b.size()))
			}
		}
	}
	const regularFrom = renewalsPerDoubling * maxInterval
	renewals := max(0, steps-regularFrom) / maxInterval
	for step := range min(steps, regularFrom) {
		if isRenewalDue(step) {
			renewals++
		}
	}
	return multiplyAdds * float64(renewals)
}

// renewBasis changes a basis [n·n] by its factor [n·n], and returns the cosines between the new axes, by row, and the old ones. If the factor
// is 0 or not finite, it changes nothing and returns nil.
func (s side) renewBasis(factor, basis []float32) (cosines []float32) {
	n, trace := s.length, 0.0
	for i := range n {
		trace += float64(factor[i*(n+1)])
	}
	if !(trace > 0 && trace < math.Inf(1)) {
		return nil
	}
	shifted := backend.To64(factor)
	floats.Scale(1/trace, shifted)
	for i := range n {
		shifted[i*(n+1)] += shift
	}
	old := dense.Transposed(basis, n) // Axes are rows here.
	moved := backend.To64(multiply(old, shifted, n))
	order, sizes := make([]int, n), make([]float64, n)
	for i := range n {
		sizes[i] = -floats.Dot(moved[i*n:][:n], backend.To64(old[i*n:][:n]))
	}
	floats.ArgsortStable(sizes, order)
	axes := make([]float64, 0, n*n)
	for _, i := range order { // The iteration converges to this order.
		axes = append(axes, moved[i*n:][:n]...)
	}
	if !orthonormalise(axes, n) {
		return nil
	}
	renewed := backend.To32(axes)
	cosines = multiply(renewed, basis, n)
	copy(basis, dense.Transposed(renewed, n))
	return cosines
}

// orthonormalise applies modified Gram–Schmidt to the rows of a matrix [n·n]. It reports false if they are dependent or not finite.
func orthonormalise(rows []float64, n int) bool {
	for i := range n {
		row := rows[i*n:][:n]
		for j := range i {
			earlier := rows[j*n:][:n]
			floats.AddScaled(row, -floats.Dot(row, earlier), earlier)
		}
		length := math.Sqrt(floats.Dot(row, row))
		if !(length > 0 && length < math.Inf(1)) {
			return false
		}
		floats.Scale(1/length, row)
	}
	return true
}

// mapAlong applies a square matrix to each column (axis 0) or each row (axis 1) of the block's values, in place.
func (b block) mapAlong(values, matrix []float32, axis int) {
	n := b.sides[axis].length
	if axis == 0 {
		copy(values, multiply(matrix, values, n))
	} else {
		copy(values, multiply(values, dense.Transposed(matrix, n), n))
	}
}

// multiply returns the product of a [rows·inner] and b [inner·columns].
func multiply[T float32 | float64](a []float32, b []T, inner int) []float32 {
	out := make([]float32, len(a)/inner*(len(b)/inner))
	dense.NewFactor(b, inner, len(b)/inner).Product(out, a)
	return out
}
