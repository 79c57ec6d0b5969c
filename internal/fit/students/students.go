// Package students has mixtures of multivariate Student distributions, on the host and in a graph:
//
//	q(x) = Σₖ exp(LogWeights[k]) · |Wₖ| · t(Wₖ(u − mₖ); νₖ)
//
// t is the standard Student density with ν degrees of freedom, and u has the Columns of x. Package mixturefit fits the large mixture of a
// plain energy, which is its baseline and a part of its blend, and the single distribution of model.base: student.
//
//	q, err := students.Parse(numbers, dim)
//	logs := q.LogDensities(states)
//
// python/kelvin/_exporter has the same formula, and stored runs depend on [Mixture.Numbers].
package students

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/compute/fixed"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Parameters are the numbers of K components in rank coordinates.
type Parameters struct {
	Dim        int       // of a state
	Columns    []int     // of a state that are the coordinates, ascending, [rank]
	LogWeights []float64 // [K]; the sum of the weights is the integral over the coordinates
	Degrees    []float64 // ν, [K]
	Means      []float64 // [K·rank]
	// Whitenings has each lower triangular W row after row, [K·rank(rank+1)/2], or its diagonal, [K·rank].
	Whitenings []float32
}

// Mixture is immutable, and safe for concurrent use.
type Mixture struct {
	Parameters
	centre []float64 // the mean of the means, [rank]; differences of large numbers would lose their digits in float32
	peaks  []float64 // the log density of each component at its mean, [K]
	bounds []em.DecayBound

	// These take long to compute, and few uses need all of them.
	distances func() *dense.Mahalanobis
	colourers func() []linearMap // the inverses of the whitenings
	input     func() *fixed.Array
	drawer    func() *Drawer

	precisions func() [][]float64
}

// New returns the mixture with the parameters rounded to float32, since their other digits depend on the architecture.
func New(p Parameters) *Mixture {
	p.LogWeights, p.Degrees, p.Means = backend.Single(p.LogWeights), backend.Single(p.Degrees), backend.Single(p.Means)
	rank := len(p.Columns)
	q := &Mixture{Parameters: p, centre: make([]float64, rank)}
	for k, share := range q.shares() {
		floats.AddScaled(q.centre, share, q.mean(k))
		peak := p.LogWeights[k] + em.StudentLogPeak(p.Degrees[k], rank)
		for i := range rank {
			row := q.row(k, i)
			peak += math.Log(float64(row[len(row)-1]))
		}
		q.peaks, q.bounds = append(q.peaks, peak), append(q.bounds, em.NewDecayBound(p.Degrees[k], 1, rank))
	}
	q.centre, q.input = backend.Single(q.centre), sync.OnceValue(q.newInput)
	q.distances, q.colourers = sync.OnceValue(q.prepareDistances), sync.OnceValue(q.prepareColourers)
	q.precisions, q.drawer = sync.OnceValue(q.preparePrecisions), sync.OnceValue(q.prepareDrawer)
	return q
}

// Components returns K.
func (p Parameters) Components() int { return len(p.LogWeights) }

// LogMass returns the logarithm of the integral over all values of the coordinates.
func (p Parameters) LogMass() float64 { return floats.LogSumExp(p.LogWeights) }

// shares returns the weights with the sum 1, [K].
func (p Parameters) shares() (shares []float64) {
	logMass := p.LogMass()
	for _, logWeight := range p.LogWeights {
		shares = append(shares, math.Exp(logWeight-logMass))
	}
	return shares
}

func (p Parameters) mean(k int) []float64 { return p.Means[k*len(p.Columns):][:len(p.Columns)] }

func (p Parameters) isDiagonal() bool { return len(p.Whitenings) == len(p.Means) }

// row returns the numbers of row i of Wₖ that end at the diagonal.
func (p Parameters) row(k, i int) []float32 {
	rank := len(p.Columns)
	if p.isDiagonal() {
		return p.Whitenings[k*rank+i:][:1]
	}
	return p.Whitenings[(k*rank*(rank+1)+i*(i+1))/2:][:i+1]
}

// Scale returns the mixture times exp(logFactor).
func (q *Mixture) Scale(logFactor float64) *Mixture {
	p := q.Parameters
	p.LogWeights = slices.Clone(p.LogWeights)
	floats.AddConst(logFactor, p.LogWeights)
	return New(p)
}

// Reweigh returns the mixture with each weight times exp(logFactors[k]), [K]; for nil it returns q. The two share their matrices.
func (q *Mixture) Reweigh(logFactors []float32) *Mixture {
	if logFactors == nil {
		return q
	}
	out := *q
	out.Parameters = q.Parameters.Reweigh(logFactors)
	out.LogWeights, out.peaks = backend.Single(out.LogWeights), slices.Clone(q.peaks)
	for k, logWeight := range out.LogWeights {
		out.peaks[k] += logWeight - q.LogWeights[k]
	}
	return &out
}

// Reweigh is [Mixture.Reweigh] for the numbers alone.
func (p Parameters) Reweigh(logFactors []float32) Parameters {
	p.LogWeights = slices.Clone(p.LogWeights)
	for k, logFactor := range logFactors {
		p.LogWeights[k] += float64(logFactor)
	}
	return p
}

// Numbers returns K and the rank, then the Columns, LogWeights, Degrees, Means and Whitenings. It is nil for nil.
func (q *Mixture) Numbers() []float32 {
	if q == nil {
		return nil
	}
	numbers := []float32{float32(q.Components()), float32(len(q.Columns))}
	for _, j := range q.Columns {
		numbers = append(numbers, float32(j))
	}
	return slices.Concat(numbers, backend.To32(slices.Concat(q.LogWeights, q.Degrees, q.Means)), q.Whitenings)
}

// Parse is the inverse of [Mixture.Numbers] for states of a dimension. It returns nil for no numbers, and an error for those of no mixture.
func Parse(numbers []float32, dim int) (*Mixture, error) {
	const header = 2
	if len(numbers) == 0 {
		return nil, nil
	}
	if i := slices.IndexFunc(numbers, func(v float32) bool { return v-v != 0 }); i >= 0 {
		return nil, fmt.Errorf("number %d is %g, want a finite one", i, numbers[i])
	}
	if len(numbers) < header || numbers[0] < 1 || numbers[0] > float32(len(numbers)) || numbers[1] < 1 || numbers[1] > float32(dim) {
		return nil, fmt.Errorf("want the numbers of components and of coordinates first, with 1 to %d coordinates", dim)
	}
	k, rank := int(numbers[0]), int(numbers[1])
	fixed := header + rank + k*(2+rank)
	if rest := len(numbers) - fixed; rest != k*rank && rest != k*rank*(rank+1)/2 {
		return nil, fmt.Errorf("%d numbers, want %d for %d components of %d coordinates", len(numbers), fixed+k*rank*(rank+1)/2, k, rank)
	}
	p := Parameters{Dim: dim, Whitenings: numbers[fixed:]}
	for i, j := range numbers[header:][:rank] {
		if j < 0 || j >= float32(dim) || i > 0 && int(j) <= p.Columns[i-1] {
			return nil, fmt.Errorf("column %g, want ascending ones from 0 to %d", j, dim-1)
		}
		p.Columns = append(p.Columns, int(j))
	}
	lists := backend.To64(numbers[header+rank : fixed])
	p.LogWeights, p.Degrees, p.Means = lists[:k], lists[k:2*k], lists[2*k:]
	q := New(p)
	if sum := floats.Sum(q.peaks); sum-sum != 0 || floats.Min(p.Degrees) <= 0 {
		return nil, errors.New("want positive degrees of freedom, and matrices with a positive diagonal")
	}
	return q, nil
}
