// Package em fits mixtures of normal distributions with heavy tails by expectation maximisation (EM):
//
//	m := em.KMeans(rows, dim, 4, false, stream).Improved(rows, em.Options{Shrink: 10, Tolerance: 1e-3})
//	tails, density := m.Distances(heldOut).BestTails()
//
// Rows are [n·dim], row-major, with standard deviations near 1. Both steps are matrix products in float32, by package dense; parameters
// and long sums are float64. Results depend neither on the number of processors nor on a [Device]. Callers choose the number of components and
// the shrinkage.
package em

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute"
	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Narrowest is the smallest standard deviation within a component. Without it, the width could become 0 for a column with few different
// values. It is that of scikit-learn's GaussianMixture (reg_covar: 1e-6), so that likelihoods of such columns can be compared.
const Narrowest = 1e-3

// Mixture is a mixture with the responsibilities of its components for the rows that it was fitted to. Methods do not change it.
type Mixture struct {
	Dim        int
	Diagonal   bool
	Device     Device      // screens the rows; nil for the host
	Weights    []float64   // [K]
	Means      [][]float64 // [K][Dim]
	Factors    [][]float64 // L of the covariances LLᵀ, [K][Dim·Dim], or [K][Dim] if these are diagonal
	Tails      Tails
	Likelihood float64 // mean log density of the rows, in nats
	// Discrete describes further, discrete columns of the rows; nil for none. [Mixture.WithValues] gives their values.
	Discrete *categorical.Model

	values  *discreteRows
	inverse [][]float64    // L⁻¹, the rows of its lower triangle one after another
	rows    int            // their number
	shares  []dense.Shares // for each part of the rows
	sums    moments

	students *studentTails // replace Tails; nil for most mixtures
	// shortlist has the pairs of each part that a screen has found near enough to count in the next E steps, and age the number of those so far.
	// Only Student mixtures have one: their rows move far in a step, since each is measured as if it had been left out.
	shortlist []dense.Pairs
	age       int
}

// Options are the settings of [Mixture.Improved].
type Options struct {
	// Shrink is the number of rows that the common covariance of all components counts like. Its diagonal counts like a third of them.
	Shrink     float64
	Tolerance  float64 // the gain of an iteration, in nats per row, below which EM ends
	Iterations int     // at most; 0 for 100
	// Sparse ignores small responsibilities, and looks for new ones only in every fourth iteration (Neal and Hinton 1998).
	Sparse   bool
	FitTails bool    // the tails are fitted too; they must have three widths
	Fewest   float64 // a component with fewer rows is removed
	// KeepSizes scales the common covariance to the size of each component, so that shrinkage does not widen the narrow ones.
	KeepSizes bool
	// SplitTails lets [Mixture.Split] give a component to far rows that lie together.
	SplitTails bool
	// Floor [Dim] is added to the variances of every component; nil for none.
	Floor []float64
	// DiscretePrior is the number of rows that the common frequencies of discrete columns count like in each component.
	DiscretePrior float64
}

const (
	defaultIterations = 100
	// A component whose terms are this many nats below the largest one of a row has no responsibility for it.
	exactCutoff, sparseCutoff = 40, 7
	refresh                   = 4
	// A shortlist serves so many E steps, and reaches further than their cutoff by shortlistReach·√Dim nats, as the spread of distances grows.
	shortlistSteps, shortlistReach = 8, 3
)

// Improved continues EM from the responsibilities of m, which must be for as many rows. The rows themselves may have changed.
func (m *Mixture) Improved(rows []float64, o Options) *Mixture {
	return m.improve(dense.NewRows(rows, m.Dim), o)
}

func (m *Mixture) improve(rows dense.Rows, o Options) *Mixture {
	now, every, before := m, 1, math.Inf(-1)
	if o.Sparse && len(m.Weights) > 2*refresh && m.students == nil {
		every = refresh
	}
	if o.Iterations == 0 {
		o.Iterations = defaultIterations
	}
	for i := range o.Iterations {
		next := now.maximised(rows, o)
		measures := i%every == 0 || i == o.Iterations-1
		screens := measures && (now.shortlist == nil || now.age+1 >= shortlistSteps)
		if removed := len(next.Weights) < len(now.Weights); screens || removed {
			next.expectAll(rows, now.shares, o.Sparse)
			if removed {
				before = math.Inf(-1)
			}
		} else {
			next.expectAmong(rows, now)
		}
		if now = next; measures {
			if now.Likelihood-before < o.Tolerance*float64(every) {
				break
			}
			before = now.Likelihood
		}
	}
	return now
}

// For returns the mixture with its responsibilities for other rows, and with the given tails.
func (m *Mixture) For(rows []float64, tails Tails) *Mixture {
	out := *m
	out.Tails = tails
	out.expectAll(dense.NewRows(rows, m.Dim), nil, true)
	return &out
}

// WithoutRows returns the mixture without its responsibilities, which take memory for every row.
func (m *Mixture) WithoutRows() *Mixture {
	out := *m
	out.rows, out.shares, out.shortlist = 0, nil, nil
	return &out
}

// sideBySide calls do for 0 to n − 1, on all processors if the work of all calls, in multiplications, is worth it.
func sideBySide(n, work int, do func(i int)) {
	if work >= 1<<20 {
		compute.Parallel(n, do)
		return
	}
	for i := range n {
		do(i)
	}
}

// triangle is the number of values that describe a covariance.
func (m *Mixture) triangle() int {
	if m.Diagonal {
		return m.Dim
	}
	return m.Dim * (m.Dim + 1) / 2
}

// maximised returns the mixture with the largest penalised likelihood for rows with the responsibilities of m.
func (m *Mixture) maximised(rows dense.Rows, o Options) *Mixture {
	dim, n, k, size := m.Dim, m.rows, len(m.Weights), m.triangle()
	counts, pulls, means, spreads := make([]float64, k), make([]float64, k), make([][]float64, k), make([][]float64, k)
	sideBySide(k, n*min(k, 4)*size, func(c int) {
		counts[c] = 1e-9 // A component may have no rows.
		scatter := dense.NewScatter(m.findCentre(rows, c), m.Diagonal)
		for part, shares := range m.shares {
			from, to := shares.Range(c)
			counts[c] += sum(shares.Masses[from:to])
			scatter.Add(rows.Slice(part*partRows, partRows), shares.Rows[from:to], shares.Pulls[from:to])
		}
		pulls[c], means[c], spreads[c] = scatter.Finish()
	})
	pooled := make([]float64, size)
	for _, spread := range spreads {
		floats.Add(pooled, spread)
	}
	for i, j, at := 0, 0, 0; at < size; at++ { // the common covariance is itself shrunk towards its diagonal
		if m.Diagonal || i == j {
			pooled[at], i, j = pooled[at]/float64(n)+Narrowest*Narrowest, i+1, 0
		} else {
			pooled[at], j = pooled[at]/(float64(n)+o.Shrink/3), j+1
		}
	}
	out := &Mixture{Dim: dim, Diagonal: m.Diagonal, Device: m.Device, Tails: m.Tails}
	if o.FitTails && m.Means != nil {
		out.Tails = m.sums.maximised(Heavy(), dim)
		// Widths and covariances have a common factor that the likelihood leaves open: the most frequent width stays 1.
		unit := out.Tails.Widths[floats.MaxIdx(out.Tails.Shares)]
		floats.Scale(1/unit, out.Tails.Widths)
		for _, spread := range spreads {
			floats.Scale(unit*unit, spread)
		}
		floats.Scale(unit*unit, pooled)
	}
	var kept []int
	for c, count := range counts {
		if count < min(o.Fewest, slices.Max(counts)) {
			continue
		}
		kept = append(kept, c)
		spread := spreads[c]
		prior := o.Shrink
		if o.KeepSizes {
			prior *= m.relativeSize(spread, pooled) / count
		}
		factor := 1 / (count + o.Shrink)
		for at, common := range pooled {
			spread[at] = factor * (spread[at] + float64(prior*common))
		}
		for j, variance := range o.Floor {
			if m.Diagonal {
				spread[j] += variance
			} else {
				spread[j*(j+1)/2+j] += variance
			}
		}
		out.Weights, out.Means = append(out.Weights, count+1), append(out.Means, means[c])
	}
	out.Factors, out.inverse = make([][]float64, len(kept)), make([][]float64, len(kept))
	sideBySide(len(kept), len(kept)*size*dim, func(at int) {
		out.Factors[at] = m.factorise(spreads[kept[at]])
		out.inverse[at] = dense.PackLower(dense.InvertLower(out.Factors[at], dim), dim)
	})
	floats.Scale(1/sum(out.Weights), out.Weights)
	out.students = m.students.selectComponents(kept, counts, pulls, o.Shrink)
	if m.Discrete != nil {
		out.Discrete, out.values = m.maximisedDiscrete(kept, o.DiscretePrior), m.values
	}
	return out
}

// relativeSize returns the mean ratio of the variances of two covariances, [triangle].
func (m *Mixture) relativeSize(covariance, common []float64) (ratio float64) {
	for j := range m.Dim {
		at := j
		if !m.Diagonal {
			at += j * (j + 1) / 2
		}
		ratio += covariance[at] / common[at]
	}
	return ratio / float64(m.Dim)
}

// findCentre returns a point near the next mean of component c: its last one, or else the mean of its rows.
func (m *Mixture) findCentre(rows dense.Rows, c int) []float64 {
	if m.Means != nil {
		return m.Means[c]
	}
	centre, weight := make([]float64, m.Dim), 1e-9
	for part, shares := range m.shares {
		for at, to := shares.Range(c); at < to; at++ {
			pull := float64(shares.Pulls[at])
			weight += pull
			for j, v := range rows.Row(part*partRows + int(shares.Rows[at])) {
				centre[j] += float64(pull * float64(v))
			}
		}
	}
	floats.Scale(1/weight, centre)
	return centre
}

// factorise returns the factor of a covariance [triangle], whose variances it raises by the square of [Narrowest].
func (m *Mixture) factorise(covariance []float64) []float64 {
	if m.Diagonal {
		factor := make([]float64, m.Dim)
		for i, v := range covariance {
			factor[i] = math.Sqrt(v + Narrowest*Narrowest)
		}
		return factor
	}
	dim := m.Dim
	matrix, order := make([]float64, dim*dim), rng.Indices(dim)
	for ridge := Narrowest * Narrowest; ; ridge *= 10 {
		for i := range dim {
			for j, v := range covariance[i*(i+1)/2:][:i+1] {
				matrix[i*dim+j], matrix[j*dim+i] = v, v
			}
			matrix[i*dim+i] += ridge
		}
		packed, isSound := dense.FactorInOrder(matrix, dim, order), true
		clear(matrix)
		for i := range dim {
			copy(matrix[i*dim:], packed[i*(i+1)/2:][:i+1])
			pivot := matrix[i*dim+i]
			isSound = isSound && pivot*pivot > ridge/4 // Only rounding brings it below the ridge.
		}
		if isSound || math.IsInf(ridge, 0) {
			return matrix
		}
	}
}

// SingleShares rounds numbers whose sum is 1 to float32, since the last bits of a fit depend on the architecture, and restores their sum.
func SingleShares(v []float64) []float64 {
	out, sum := make([]float64, len(v)), 0.0
	for i, x := range v { // in this order on every architecture, unlike floats.Sum
		out[i] = float64(float32(x))
		sum += out[i]
	}
	for i := range out {
		out[i] /= sum
	}
	return out
}
