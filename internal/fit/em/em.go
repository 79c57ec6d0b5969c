// Package em fits mixtures of normal distributions with heavy tails by expectation maximisation (EM):
//
//	m := em.KMeans(rows, dim, 4, false, stream).Improved(rows, em.Options{Shrink: 10, Tolerance: 1e-3})
//	tails, density := m.Distances(heldOut, 4).BestTails()
//
// Rows are [n·dim], row-major, with standard deviations near 1. Results do not depend on the number of processors. Callers choose the
// number of components and the shrinkage.
package em

import (
	"math"
	"slices"
	"sync"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"

	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
)

// Narrowest is the smallest standard deviation within a component. Without it, the width could become 0 for a column with few different
// values. It is that of scikit-learn's GaussianMixture (reg_covar: 1e-6), so that likelihoods of such columns can be compared.
const Narrowest = 1e-3

// Mixture is a mixture with the responsibilities of its components for the rows that it was fitted to. Methods do not change it.
type Mixture struct {
	Dim        int
	Diagonal   bool
	Products   bool        // rows are multiplied as matrices in float32, which is several times as fast and gives other last digits
	Weights    []float64   // [K]
	Means      [][]float64 // [K][Dim]
	Factors    [][]float64 // L of the covariances LLᵀ, [K][Dim·Dim], or [K][Dim] if these are diagonal
	Tails      Tails
	Likelihood float64 // mean log density of the rows, in nats
	// Discrete describes further, discrete columns of the rows; nil for none. [Mixture.WithValues] gives their values.
	Discrete *categorical.Model

	values  *categorical.Rows
	inverse [][]float64 // L⁻¹, the rows of its lower triangle one after another
	scales  []float64   // log density of each component at its mean, including its weight
	shares  [][]share   // for each row
	sums    moments

	students *studentTails // replace Tails; nil for most mixtures
}

// share is the responsibility of a component for a row.
type share struct {
	of     int32
	square float32 // the squared distance of the row; only under Student tails
	mass   float64
	pull   float64 // the mass, each part divided by the square of its width: the weight of the row in the mean and the covariance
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
	// Floor [Dim] is added to the variances of every component; nil for none.
	Floor []float64
	// DiscretePrior is the number of rows that the common frequencies of discrete columns count like in each component.
	DiscretePrior float64
}

const (
	defaultIterations = 100
	// Terms that are this many nats below the largest one of their row count as 0.
	exactCutoff, sparseCutoff = 40, 7
	refresh                   = 4
)

// Improved continues EM from the responsibilities of m, which must be for as many rows. The rows themselves may have changed.
func (m *Mixture) Improved(rows []float64, o Options) *Mixture {
	now, every, before := m, 1, math.Inf(-1)
	if o.Sparse && len(m.Weights) > 2*refresh && !m.usesProducts() { // Products measure all components as fast as loops do a few.
		every = refresh
	}
	if o.Iterations == 0 {
		o.Iterations = defaultIterations
	}
	for i := range o.Iterations {
		next := now.maximised(rows, o)
		measures := i%every == 0 || i == o.Iterations-1
		if removed := len(next.Weights) < len(now.Weights); measures || removed {
			next.expectAll(rows, now.shares, o.Sparse)
			if removed {
				before = math.Inf(-1)
			}
		} else {
			next.expectAmong(rows, now.shares)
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
	out.expectAll(rows, nil, true)
	return &out
}

// WithoutRows returns the mixture without its responsibilities, which take memory for every row.
func (m *Mixture) WithoutRows() *Mixture {
	out := *m
	out.shares = nil
	return &out
}

// parts is the number of goroutines that share many rows. It is fixed, since the order of sums depends on it.
const parts = 4

// inParts calls do for parts of n rows, side by side if the work of all rows, in multiplications, is worth it.
func inParts(n, work int, do func(part, from, to int)) {
	var group sync.WaitGroup
	for p := range parts {
		if work < 1<<20 {
			do(p, p*n/parts, (p+1)*n/parts)
		} else {
			group.Go(func() { do(p, p*n/parts, (p+1)*n/parts) })
		}
	}
	group.Wait()
}

// triangle is the number of values that describe a covariance.
func (m *Mixture) triangle() int {
	if m.Diagonal {
		return m.Dim
	}
	return m.Dim * (m.Dim + 1) / 2
}

// vectors is the length from which gonum's vector instructions are faster than a loop.
const vectors = 12

// maximised returns the mixture with the largest penalised likelihood for rows with the responsibilities of m.
func (m *Mixture) maximised(rows []float64, o Options) *Mixture {
	dim, n, k := m.Dim, len(m.shares), len(m.Weights)
	counts, pulls, means := slices.Repeat([]float64{1e-9}, k), slices.Repeat([]float64{1e-9}, k), make([]float64, k*dim) // 1e-9: a component may have no rows
	for i, shares := range m.shares {
		row := rows[i*dim : (i+1)*dim]
		for _, s := range shares {
			counts[s.of] += s.mass
			pulls[s.of] += s.pull
			mean := means[int(s.of)*dim:][:len(row)]
			for j, v := range row {
				mean[j] += float64(s.pull * v)
			}
		}
	}
	for i := range means {
		means[i] /= pulls[i/dim]
	}
	spreads, size := m.spreads(rows, means), m.triangle()
	pooled := make([]float64, size)
	for spread := range slices.Chunk(spreads, size) {
		floats.Add(pooled, spread)
	}
	for i, j, at := 0, 0, 0; at < size; at++ { // the common covariance is itself shrunk towards its diagonal
		if m.Diagonal || i == j {
			pooled[at], i, j = pooled[at]/float64(n)+Narrowest*Narrowest, i+1, 0
		} else {
			pooled[at], j = pooled[at]/(float64(n)+o.Shrink/3), j+1
		}
	}
	out := &Mixture{Dim: dim, Diagonal: m.Diagonal, Products: m.Products, Tails: m.Tails}
	if o.FitTails && m.Means != nil {
		out.Tails = m.sums.maximised(Heavy(), dim)
		// Widths and covariances have a common factor that the likelihood leaves open: the most frequent width stays 1.
		unit := out.Tails.Widths[floats.MaxIdx(out.Tails.Shares)]
		floats.Scale(1/unit, out.Tails.Widths)
		floats.Scale(unit*unit, spreads)
		floats.Scale(unit*unit, pooled)
	}
	var kept []int
	for c, count := range counts {
		if count < min(o.Fewest, slices.Max(counts)) {
			continue
		}
		kept = append(kept, c)
		spread := spreads[c*size : (c+1)*size]
		prior := o.Shrink
		if o.KeepSizes {
			prior *= m.relativeSize(spread, pooled) / count
		}
		floats.AddScaled(spread, prior, pooled)
		floats.Scale(1/(count+o.Shrink), spread)
		for j, variance := range o.Floor {
			if m.Diagonal {
				spread[j] += variance
			} else {
				spread[j*(j+1)/2+j] += variance
			}
		}
		out.Weights, out.Means = append(out.Weights, count+1), append(out.Means, means[c*dim:(c+1)*dim])
		out.addCovariance(spread)
	}
	floats.Scale(1/floats.Sum(out.Weights), out.Weights)
	out.setScales()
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

// spreads returns the weighted sums of (x − mean)(x − mean)ᵀ of all components, [K·triangle].
func (m *Mixture) spreads(rows, means []float64) []float64 {
	if m.usesProducts() && m.Dim >= vectors {
		return m.spreadsByProducts(rows, means)
	}
	dim, size := m.Dim, m.triangle()
	var sums [parts][]float64
	inParts(len(m.shares), len(m.shares)*size*min(len(m.Weights), 4), func(part, from, to int) {
		sum, apart := make([]float64, len(m.Weights)*size), make([]float64, dim)
		for i := from; i < to; i++ {
			for _, s := range m.shares[i] {
				spread := sum[int(s.of)*size:][:size]
				mean, row := means[int(s.of)*dim:][:len(apart)], rows[i*dim:][:len(apart)]
				for j := range apart {
					apart[j] = row[j] - mean[j]
					a := s.pull * apart[j]
					if m.Diagonal {
						spread[j] += float64(a * apart[j])
						continue
					}
					line := spread[:j+1]
					if spread = spread[j+1:]; j >= vectors {
						floats.AddScaled(line, a, apart[:j+1])
						continue
					}
					for l, v := range apart[:len(line)] {
						line[l] += float64(a * v)
					}
				}
			}
		}
		sums[part] = sum
	})
	for _, sum := range sums[1:] {
		floats.Add(sums[0], sum)
	}
	return sums[0]
}

// addCovariance adds the factor of the next component from the lower triangle of its covariance.
func (m *Mixture) addCovariance(covariance []float64) {
	dim := m.Dim
	if m.Diagonal {
		factor, inverse := make([]float64, dim), make([]float64, dim)
		for i, v := range covariance {
			factor[i] = math.Sqrt(v + Narrowest*Narrowest)
			inverse[i] = 1 / factor[i]
		}
		m.Factors, m.inverse = append(m.Factors, factor), append(m.inverse, inverse)
		return
	}
	sym := mat.NewSymDense(dim, nil)
	for i := range dim {
		for j := range i + 1 {
			sym.SetSym(i, j, covariance[i*(i+1)/2+j])
		}
	}
	var chol mat.Cholesky
	for floor := Narrowest * Narrowest; ; floor *= 100 { // only rounding can make the first attempt fail
		for i := range dim {
			sym.SetSym(i, i, sym.At(i, i)+floor)
		}
		if chol.Factorize(sym) || math.IsInf(floor, 0) {
			break
		}
	}
	var lower, inverted mat.TriDense
	chol.LTo(&lower)
	_ = inverted.InverseTri(&lower) // its condition number is limited by the smallest deviation
	factor, inverse := make([]float64, dim*dim), make([]float64, 0, m.triangle())
	for i := range dim {
		for j := range i + 1 {
			factor[i*dim+j], inverse = lower.At(i, j), append(inverse, inverted.At(i, j))
		}
	}
	m.Factors, m.inverse = append(m.Factors, factor), append(m.inverse, inverse)
}

// setScales computes scales from the weights and the factors.
func (m *Mixture) setScales() {
	m.scales = make([]float64, len(m.Weights))
	for c, factor := range m.Factors {
		m.scales[c] = math.Log(m.Weights[c]) - float64(0.5*float64(m.Dim)*math.Log(2*math.Pi))
		for j := range m.Dim {
			at := j
			if !m.Diagonal {
				at = j*m.Dim + j
			}
			m.scales[c] -= math.Log(factor[at])
		}
	}
}

// normalise turns logarithms into shares with sum 1, and returns the logarithm of their original sum. Those that are cutoff or more below
// the largest become 0.
func normalise(logs []float64, cutoff float64) float64 {
	top, sum := math.Inf(-1), 0.0
	for _, l := range logs {
		if l > top {
			top = l
		}
	}
	for i, l := range logs {
		if l -= top; l > -cutoff {
			logs[i] = math.Exp(l)
			sum += logs[i]
		} else {
			logs[i] = 0
		}
	}
	floats.Scale(1/sum, logs)
	return top + math.Log(sum)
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
