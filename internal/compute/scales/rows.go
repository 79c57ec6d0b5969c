package scales

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file computes with many rows at once, in float32.

// BlockRows is a number of rows whose intermediate results stay in the cache.
const BlockRows = 192

// setFactors has a set as the factors of two products: the coefficients c of rows, and the log terms [c², c]·terms + constants.
type setFactors struct {
	centre      []float32
	axes, terms *dense.Factor // [dim, dim] and [2·dim, S]
	constants   []float64     // [S]
}

// expanded writes the log terms of set k as Σᵢ squares[i]·cᵢ² + linear[i]·cᵢ + constant. The first two are [dim·S], the constants [S].
func (q *Mixture) expanded(k int) (squares, linear, constants []float64) {
	dim, count := q.Dim(), q.Scales()
	squares, linear = make([]float64, dim*count), make([]float64, dim*count)
	for s := range count {
		means, _, precisions := q.component(k, s)
		for i, p := range precisions {
			squares[i*count+s], linear[i*count+s] = -p/2, p*means[i]
		}
		constants = append(constants, q.logTerm(k, s, make([]float64, dim)))
	}
	return squares, linear, constants
}

func (q *Mixture) newFactors() (all []setFactors) {
	dim := q.Dim()
	for k, set := range q.Sets {
		squares, linear, constants := q.expanded(k)
		all = append(all, setFactors{centre: single(set.Centre), constants: constants,
			axes: dense.NewFactor(dense.Transposed(set.Axes, dim), dim, dim), terms: dense.NewFactor(slices.Concat(squares, linear), 2*dim, q.Scales())})
	}
	return all
}

func single(values []float64) []float32 {
	out := make([]float32, len(values))
	for i, v := range values {
		out[i] = float32(v)
	}
	return out
}

// Posteriors calls visit for each of some rows [n·dim] in turn, with its log density and the probabilities of the components, [K·S].
func (q *Mixture) Posteriors(rows []float32, visit func(i int, logDensity float64, shares []float64)) {
	const negligible = -30 // nats below the likeliest component
	dim, count, all := q.Dim(), q.Scales(), q.Components()
	room := min(BlockRows, len(rows)/dim)
	centred, c, features := make([]float32, room*dim), make([]float32, room*dim), make([]float32, room*2*dim)
	terms, logs := make([]float32, room*count), make([]float64, room*all)
	for first := 0; first < len(rows)/dim; first += BlockRows {
		n := min(BlockRows, len(rows)/dim-first)
		for k, set := range q.factors() {
			for i := range n {
				row, to := rows[(first+i)*dim:][:len(set.centre)], centred[i*dim:][:len(set.centre)]
				for j, v := range set.centre {
					to[j] = row[j] - v
				}
			}
			set.axes.Product(c, centred[:n*dim])
			for i := range n {
				own, squares := c[i*dim:][:dim], features[2*i*dim:][:dim]
				for j, v := range own {
					squares[j] = v * v
				}
				copy(features[(2*i+1)*dim:], own)
			}
			set.terms.Product(terms, features[:n*2*dim])
			for i := range n {
				for s, constant := range set.constants {
					logs[i*all+k*count+s] = float64(terms[i*count+s]) + constant
				}
			}
		}
		for i := range n {
			shares := logs[i*all:][:all]
			top := floats.Max(shares)
			for j, v := range shares {
				if shares[j] = 0; v-top > negligible {
					shares[j] = math.Exp(v - top)
				}
			}
			sum := floats.Sum(shares)
			floats.Scale(1/sum, shares)
			visit(first+i, top+math.Log(sum), shares)
		}
	}
}

// LogDensities returns log q of rows [n·dim], [n].
func (q *Mixture) LogDensities(rows []float32) []float64 {
	out := make([]float64, len(rows)/q.Dim())
	q.Posteriors(rows, func(i int, logDensity float64, _ []float64) { out[i] = logDensity })
	return out
}

// Denoise replaces images with noise, [n·dim], by draws of the clean ones given each. stream returns the random numbers for image i; if it is
// nil, the results are the means of these distributions.
func (q *Mixture) Denoise(images []float64, stream func(i int) *rng.Stream) {
	dim, count, variance := q.Dim(), q.Scales(), q.Noise*q.Noise
	c, step, noisy := make([]float64, dim), make([]float64, dim), make([]float64, dim)
	q.Posteriors(single(images), func(i int, _ float64, shares []float64) {
		var z *rng.Stream
		if stream != nil {
			z = stream(i)
			chosen := Choose(shares, z.Float64())
			clear(shares)
			shares[chosen] = 1
		}
		copy(noisy, images[i*dim:])
		for k := range q.Sets {
			own := shares[k*count:][:count]
			if floats.Sum(own) == 0 {
				continue
			}
			q.coefficients(c, k, noisy)
			clear(step)
			for s, share := range own {
				means, variances, precisions := q.component(k, s)
				for j := 0; j < dim && share > 0; j++ {
					step[j] -= float64(share * variance * precisions[j] * (c[j] - means[j]))
					if z != nil {
						step[j] += float64(math.Sqrt(variance*variances[j]*precisions[j]) * z.Normal())
					}
				}
			}
			q.addAlongAxes(images[i*dim:], k, step)
		}
	})
}
