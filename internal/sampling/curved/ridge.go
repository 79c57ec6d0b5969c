package curved

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
)

// This file follows the ridge of a density into its tails, and covers them with normal distributions.
//
// The posterior of a nonlinear regression often has a thin curved tail with a few percent of the mass. Chains seldom enter it, so a proposal
// that is fitted to their states lacks it too. This package needs no chain. It multiplies the density by one normal window after another
// along a coordinate, as umbrella sampling does (Torrie and Valleau, Journal of Computational Physics 23, 1977), and makes a Laplace
// approximation of each product. Newton's method starts from the window before, so that a window takes only a few dozen gradients.

const (
	firstSpacing  = 0.6  // of the windows, in standard deviations of the coordinate
	spacingGrowth = 1.15 // from one window to the next
	maxWindows    = 16   // in each direction
	windowWidth   = 0.6  // as a share of the spacing, with which the sum of the windows is nearly flat
	minShare      = 3e-4 // of the mass, below which a tail ends
)

// Energy returns −log p [n] and its gradients [n][dim] at points [n][dim]. Outside of the support the energy is +Inf, and the gradient nil.
type Energy func(points [][]float64) (energies []float64, gradients [][]float64)

// Normal is a normal distribution that has a share of the mass. Package gob can store it.
type Normal struct {
	Mean   []float64   // [dim]
	Factor [][]float64 // the Cholesky factor of the covariance, by rows that end at the diagonal
	Share  float64
}

// CoverTails returns normal distributions for the tails of a density whose bulk is about the given one. logZ is the logarithm of its integral.
// It follows every coordinate in both directions, which also reaches the edges of a tail that fans out, so the shares count most of a tail
// several times. A tail ends where Newton's method fails, as at an edge of the support.
func CoverTails(energy Energy, bulk Normal, logZ float64) (tails []Normal) {
	dim := len(bulk.Mean)
	factor := mat.NewDense(dim, dim, nil)
	for i, row := range bulk.Factor {
		copy(factor.RawRowView(i)[i+1-len(row):], row)
	}
	for j := range dim {
		for _, side := range []float64{-1, 1} {
			w := window{energy: energy, coordinate: j, centre: bulk.Mean[j], mode: slices.Clone(bulk.Mean), root: mat.DenseCopyOf(factor)}
			tails = append(tails, w.follow(side*floats.Norm(bulk.Factor[j], 2), logZ)...)
		}
	}
	return tails
}

// follow moves the window outwards from the bulk, whose standard deviation has the sign of the direction.
func (w *window) follow(std, logZ float64) (tail []Normal) {
	spacing := firstSpacing * std
	w.shift(std)
	for range maxWindows {
		w.shift(spacing)
		w.width = windowWidth * math.Abs(spacing)
		logMass, converged := w.laplace()
		share := math.Exp(logMass-logZ) / (windowWidth * math.Sqrt(2*math.Pi))
		factor := w.cholesky()
		if !converged || !(share > minShare) || factor == nil {
			break
		}
		tail = append(tail, Normal{slices.Clone(w.mode), factor, min(share, 1)})
		spacing *= spacingGrowth
	}
	return tail
}
