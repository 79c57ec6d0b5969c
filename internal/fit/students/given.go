package students

import (
	"math"
	"slices"
	"sync"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute"
	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file conditions a mixture on the known coordinates of a state. A Student distribution with ν degrees of freedom, of which n
// coordinates are known at the squared distance s, is one with ν + n, whose scale matrix has grown by (ν + s)/(ν + n) (Ding 2016).
//
// It works with the precisions, so that only the block of the gaps is factorised. They have float64, since their condition number is the
// square of that of the whitenings.

// Given returns q as a function of the coordinates that are NaN in a state [Dim]. Its states have only these, and its LogMass is the log
// density of the known ones. It has all components, and takes about K·(rank²/2 + gaps³/6) multiplications.
func (q *Mixture) Given(state []float64) Parameters {
	rank, gaps := len(q.Columns), q.findGaps(state)
	n := len(gaps)
	size := n * (n + 1) / 2 // of a whitening
	if q.isDiagonal() {
		size = n
	}
	p := Parameters{Dim: n, Columns: rng.Indices(n), Whitenings: make([]float32, 0, q.Components()*size), Means: make([]float64, 0, q.Components()*n)}
	for k, precision := range q.precisions() {
		mean, factor, square := q.condition(k, precision, state, gaps)
		degrees := q.Degrees[k] + float64(rank-n)
		scale, logDet := math.Sqrt(degrees/(q.Degrees[k]+square)), 0.0
		for i := n - 1; i >= 0; i-- { // W is the transposed factor, with both orders reversed.
			if q.isDiagonal() {
				p.Whitenings = append(p.Whitenings, float32(scale*factor[i]))
			}
			for j := n - 1; j >= i && !q.isDiagonal(); j-- {
				p.Whitenings = append(p.Whitenings, float32(scale*factor[j*(j+1)/2+i]))
			}
			logDet += math.Log(float64(p.Whitenings[len(p.Whitenings)-1]))
			p.Means = append(p.Means, mean[i])
		}
		peak := q.peaks[k] - em.StudentLogDecay(square, q.Degrees[k], rank)
		p.LogWeights, p.Degrees = append(p.LogWeights, peak-em.StudentLogPeak(degrees, n)-logDet), append(p.Degrees, degrees)
	}
	return p
}

// MeasureKnown returns the squared distance of a state [Dim] from component k, at the nearest values of its coordinates that are NaN.
func (q *Mixture) MeasureKnown(k int, state []float64) float64 {
	_, _, square := q.condition(k, q.precisions()[k], state, q.findGaps(state))
	return square
}

// findGaps returns the indices of the coordinates that are NaN in a state, in descending order.
func (q *Mixture) findGaps(state []float64) (gaps []int) {
	for i, column := range slices.Backward(q.Columns) {
		if math.IsNaN(state[column]) {
			gaps = append(gaps, i)
		}
	}
	return gaps
}

// condition returns the mean of the gaps under component k, the Cholesky factor of their block of its precision, both in the order of gaps,
// and the squared distance of the known coordinates. The factor of a diagonal precision has only its diagonal.
func (q *Mixture) condition(k int, precision, state []float64, gaps []int) (mean, factor []float64, square float64) {
	rank, centre := len(q.Columns), q.mean(k)
	numbers := make([]float64, rank+len(gaps))
	apart, mean := numbers[:rank], numbers[rank:]
	for i, column := range q.Columns {
		switch {
		case math.IsNaN(state[column]):
		case q.isDiagonal():
			square += precision[i] * (state[column] - centre[i]) * (state[column] - centre[i])
		default:
			apart[i] = state[column] - centre[i]
			square += apart[i] * (2*floats.Dot(precision[i*rank:][:i], apart[:i]) + precision[i*rank+i]*apart[i])
		}
	}
	if q.isDiagonal() {
		for i, gap := range gaps {
			mean[i], factor = centre[gap], append(factor, math.Sqrt(precision[gap]))
		}
		return mean, factor, square
	}
	factor = dense.FactorInOrder(precision, rank, gaps)
	shift := mean // It solves LLᵀ·shift = the pull of the known coordinates on the gaps.
	for i, gap := range gaps {
		row := factor[i*(i+1)/2:]
		shift[i] = (floats.Dot(precision[gap*rank:][:rank], apart) - floats.Dot(row[:i], shift[:i])) / row[i]
		square -= shift[i] * shift[i]
	}
	for i, gap := range slices.Backward(gaps) {
		row := factor[i*(i+1)/2:]
		shift[i] /= row[i]
		floats.AddScaled(shift[:i], -shift[i], row[:i])
		mean[i] = centre[gap] - shift[i]
	}
	return mean, factor, max(0, square)
}

// preparePrecisions returns the precisions of all components.
func (q *Mixture) preparePrecisions() [][]float64 {
	precisions := make([][]float64, q.Components())
	compute.Parallel(len(precisions), func(k int) { precisions[k] = q.computePrecision(k) })
	return precisions
}

// computePrecision returns WₖᵀWₖ, [rank·rank] or its diagonal.
func (q *Mixture) computePrecision(k int) []float64 {
	rank, matrix := len(q.Columns), q.unpackWhitening(k)
	if q.isDiagonal() {
		return floats.MulTo(matrix, matrix, matrix)
	}
	columns := dense.Transposed(matrix, rank)
	for i := range rank {
		for j := range i + 1 {
			product := floats.Dot(columns[i*rank+i:(i+1)*rank], columns[j*rank+i:(j+1)*rank])
			matrix[i*rank+j], matrix[j*rank+i] = product, product
		}
	}
	return matrix
}

// Scores returns log q at states [n·Dim], [n], and its gradients for the coordinates, [n·rank], to about a hundredth.
type Scores func(states []float64) (logs, scores []float64)

// PrepareScores returns those of the mixture. They are safe for concurrent use.
func (q *Mixture) PrepareScores() Scores {
	const negligible = 6 // nats
	rank, pulls := len(q.Columns), make([]func() linearMap, q.Components())
	for k := range pulls {
		pulls[k] = sync.OnceValue(func() linearMap { return newMap(q.computePrecision(k), rank) })
	}
	return func(states []float64) (logs, scores []float64) {
		places := q.Locate(states)
		logs, scores = make([]float64, len(places)), make([]float64, len(places)*rank)
		members := make([][]int, len(pulls))
		for i, place := range places {
			logs[i] = place.LogDensity
			for k, square := range place.squares {
				if q.peaks[k]-q.bounds[k].At(square) > place.LogDensity-negligible {
					members[k] = append(members[k], i)
				}
			}
		}
		var apart, pulled []float32
		for k, own := range members {
			if own == nil {
				continue
			}
			apart = apart[:0]
			for _, i := range own {
				square := places[i].squares[k]
				factor := math.Exp(q.logTerm(k, square)-logs[i]) * (q.Degrees[k] + float64(rank)) / (q.Degrees[k] + float64(square))
				for j, mean := range q.mean(k) {
					apart = append(apart, float32(factor*(mean-places[i].State[q.Columns[j]])))
				}
			}
			pulled = append(pulled[:0], apart...)
			pulls[k]()(pulled, apart)
			for at, i := range own {
				for j, v := range pulled[at*rank:][:rank] {
					scores[i*rank+j] += float64(v)
				}
			}
		}
		return logs, scores
	}
}
