package students

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute"
	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file evaluates and samples a mixture on the host, by matrix products in float32.

const (
	// blockRows are the work of one goroutine at a time.
	blockRows = 384
	// A term that is so many nats below the largest one is lost in the rounding of the products.
	negligibleNats = 16
)

// A linearMap writes the images of rows [n·rank] into out, [n·rank].
type linearMap func(out, rows []float32)

// newMap returns the product with a lower triangular matrix [rank·rank], or with a diagonal one [rank].
func newMap(matrix []float64, rank int) linearMap {
	if len(matrix) > rank {
		return dense.NewFactor(dense.Transposed(matrix, rank), rank, rank).Product
	}
	return func(out, rows []float32) {
		for i, v := range rows {
			out[i] = v * float32(matrix[i%rank])
		}
	}
}

// prepareColourers returns the inverse of each whitening Wₖ. Such a colourer turns standard draws into those with the shape of component k.
func (q *Mixture) prepareColourers() []linearMap {
	rank, maps := len(q.Columns), make([]linearMap, q.Components())
	compute.Parallel(len(maps), func(k int) { maps[k] = newMap(dense.InvertLower(q.unpackWhitening(k), rank), rank) })
	return maps
}

func (q *Mixture) prepareDistances() *dense.Mahalanobis {
	size := len(q.Whitenings) / q.Components()
	return dense.NewMahalanobis(q.centre, slices.Collect(slices.Chunk(q.Means, len(q.Columns))), func(k int) []float32 { return q.Whitenings[k*size:][:size] })
}

// unpackWhitening returns Wₖ, [rank·rank] or its diagonal.
func (q *Mixture) unpackWhitening(k int) []float64 {
	rank := len(q.Columns)
	if q.isDiagonal() {
		return backend.To64(q.Whitenings[k*rank:][:rank])
	}
	matrix := make([]float64, rank*rank)
	for i := range rank {
		copy(matrix[i*rank:], backend.To64(q.row(k, i)))
	}
	return matrix
}

// offsets returns Wₖ(mₖ − centre) of all components, [K·rank].
func (q *Mixture) offsets() (offsets []float32) {
	apart := make([]float64, len(q.Columns))
	for k := range q.Components() {
		floats.SubTo(apart, q.mean(k), q.centre)
		for i := range apart {
			row := q.row(k, i)
			sum := 0.0
			for j, v := range apart[i+1-len(row) : i+1] {
				sum += float64(float64(row[j]) * v)
			}
			offsets = append(offsets, float32(sum))
		}
	}
	return offsets
}

// LogDensities returns log q at states [n·Dim], [n].
func (q *Mixture) LogDensities(states []float64) []float64 {
	out := make([]float64, len(states)/q.Dim)
	q.measure(states, func(i int, logDensity float64, _ []float32) { out[i] = logDensity })
	return out
}

// Squares returns the squared distances of states [n·Dim] from the components, [n·K].
func (q *Mixture) Squares(states []float64) []float32 {
	out := make([]float32, len(states)/q.Dim*q.Components())
	q.measure(states, func(i int, _ float64, squares []float32) { copy(out[i*len(squares):], squares) })
	return out
}

// LogDensitiesAt returns log q at the states that have some [Mixture.Squares], [n].
func (q *Mixture) LogDensitiesAt(squares []float32) []float64 {
	out := make([]float64, len(squares)/q.Components())
	q.prepareTerms().LogDensities(out, squares)
	return out
}

func (q *Mixture) prepareTerms() *dense.Terms {
	return dense.NewStudentTerms(q.peaks, q.Degrees, nil, len(q.Columns))
}

// measure calls found for each of the states [n·Dim], side by side, with log q and the squared distances from the components, [K].
func (q *Mixture) measure(states []float64, found func(i int, logDensity float64, squares []float32)) {
	rank, components, n, terms := len(q.Columns), q.Components(), len(states)/q.Dim, q.prepareTerms()
	compute.Parallel((n+blockRows-1)/blockRows, func(block int) {
		first := block * blockRows
		count := min(blockRows, n-first)
		rows := make([]float64, 0, count*rank)
		for state := range slices.Chunk(states[first*q.Dim:][:count*q.Dim], q.Dim) {
			for _, column := range q.Columns {
				rows = append(rows, state[column])
			}
		}
		squares, logs := make([]float32, count*components), make([]float64, count)
		q.distances().Squares(squares, rows)
		terms.LogDensities(logs, squares)
		for i, logDensity := range logs {
			found(first+i, logDensity, squares[i*components:][:components])
		}
	})
}

// logTerm returns the logarithm of the term of component k at a squared distance from it.
func (q *Mixture) logTerm(k int, square float32) float64 {
	return q.peaks[k] - em.StudentLogDecay(float64(square), q.Degrees[k], len(q.Columns))
}

// Draw returns the coordinates of n independent draws, [n·rank], and their components, [n], which ascend.
func (q *Mixture) Draw(stream *rng.Stream, n int) (draws []float64, components []int) {
	components = importance.Multinomial(stream, q.shares(), n)
	slices.Sort(components)
	return q.drawFrom(stream, components), components
}

// DrawMirrored returns the coordinates of n draws, rounded up to pairs. Each has the distribution of the mixture, but they are not
// independent: the components get their shares of the pairs, and the two of a pair lie opposite each other. That suits the measurement of a mean.
func (q *Mixture) DrawMirrored(stream *rng.Stream, n int) []float64 {
	rank, components := len(q.Columns), importance.Systematic(q.shares(), (n+1)/2, stream.Float64())
	slices.Sort(components)
	draws := q.drawFrom(stream, components)
	for i, k := range components {
		for j, mean := range q.mean(k) {
			draws = append(draws, mean+(mean-draws[i*rank+j]))
		}
	}
	return draws
}

// drawFrom is [Mixture.Draw] with given components, which ascend.
func (q *Mixture) drawFrom(stream *rng.Stream, components []int) (draws []float64) {
	rank, n := len(q.Columns), len(components)
	counts := make([]int, q.Components())
	for _, k := range components {
		counts[k]++
	}
	draws = make([]float64, 0, n*rank)
	for k, colour := range q.colourers() {
		if counts[k] == 0 {
			continue
		}
		standard := make([]float32, counts[k]*rank)
		for z := range slices.Chunk(standard, rank) {
			spread := q.drawSpread(stream, k)
			for j := range z {
				z[j] = float32(spread * stream.Normal())
			}
		}
		apart, mean := make([]float32, len(standard)), q.mean(k)
		colour(apart, standard)
		for row := range slices.Chunk(apart, rank) {
			for j, v := range row {
				draws = append(draws, mean[j]+float64(v))
			}
		}
	}
	return draws
}

// drawGamma draws from the gamma distribution with the scale 1 (Marsaglia and Tsang 2000).
func drawGamma(stream *rng.Stream, shape float64) float64 {
	if shape < 1 {
		return drawGamma(stream, shape+1) * math.Pow(1-stream.Float64(), 1/shape)
	}
	d := shape - 1.0/3
	for {
		z := stream.Normal()
		v := 1 + z/math.Sqrt(9*d)
		if v = v * v * v; v > 0 && math.Log(stream.Float64()) < z*z/2+float64(d*(1-v+math.Log(v))) {
			return d * v
		}
	}
}
