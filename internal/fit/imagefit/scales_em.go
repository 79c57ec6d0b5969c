package imagefit

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync/atomic"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute"
	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/compute/scales"
	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file has the rows of a fit, and the two steps of EM.

const (
	// priorRows is the weight with which the mean and the variances of a component are shrunk towards those of its set.
	priorRows = 20
	// coarseShare is the share of the axes, the widest ones, that do not count for the contrast of an image: they have its colour and shading.
	coarseShare = 1.0 / 24
	// likelySets is the number of sets among which a row chooses in the rounds that do not try all.
	likelySets   = 3
	gatheredRows = 8 * scales.BlockRows
	// Streams of rng.Split.
	orderStream, noiseStream, labelStream = 1 << 20, 1<<20 + 1, 1<<20 + 2
)

// search has the rows of a fit in random order. The first ones are fitted, and the others are held out.
type search struct {
	stopped func() bool // reports whether the result is no longer wanted; may be nil
	ScaleOptions
	dim, fitted  int
	clean, noisy []float32 // [n·dim]

	// contrast has the mean square of each clean row's whitened coefficients, [n]. The noise adds noiseContrast, and the sum is about 1.
	contrast      []float64
	noiseContrast float64
	heldBlocks    *dependence.Blocks

	separable *scales.Mixture // the Gaussian of the fitted rows along separable axes
	prior     []float64       // see [trial]
	rounds    uint32          // of assign so far
	diverged  atomic.Bool     // an eigendecomposition has failed
}

func newSearch(rows []float64, o ScaleOptions) (*search, error) {
	dim := o.Shape.Dim()
	n := len(rows) / dim
	if n < MinRows {
		return nil, fmt.Errorf("%d rows, want at least %d", n, MinRows)
	}
	s := &search{ScaleOptions: o, dim: dim, fitted: n - min(n/heldOutParts, maxHeldOut), clean: make([]float32, 0, len(rows)), noisy: make([]float32, 0, len(rows))}
	order, noise := rng.New(o.Seed, rng.Split, orderStream, 0).Perm(n), rng.New(o.Seed, rng.Split, noiseStream, 0)
	order = o.Blocks.Split(order, s.fitted)
	s.heldBlocks = o.Blocks.Part(order[s.fitted:])
	for _, i := range order {
		for _, v := range rows[i*dim:][:dim] {
			s.clean, s.noisy = append(s.clean, float32(v)), append(s.noisy, float32(v+float64(o.Noise*noise.Normal())))
		}
	}
	c, err := spectral.Fit(s.fitted, o.Shape, func(out []float64, i int) { copy(out, rows[order[i]*dim:]) })
	if err != nil {
		return nil, err
	}
	units := slices.Repeat(c.Mean, dim) // a step along each coordinate, whose coefficients are a column of the axes
	for j := range dim {
		units[j*dim+j]++
	}
	axes := dense.Transposed(c.Project(units), dim)
	s.separable = scales.New(o.Noise, []scales.Set{{Centre: c.Mean, Axes: axes, Weights: []float64{1}, Means: make([]float64, dim), Variances: c.Variances}})
	s.shrinkTowards(s.separable)
	s.measureContrast()
	return s, nil
}

// shrinkTowards makes the covariance of a mixture, without its noise, the prior of later trials.
func (s *search) shrinkTowards(q *scales.Mixture) {
	_, covariance := q.Moments()
	s.prior = mat.DenseCopyOf(covariance).RawMatrix().Data
	for j := range s.dim {
		s.prior[j*s.dim+j] -= float64(s.Noise * s.Noise)
	}
}

func (s *search) measureContrast() {
	set, variance := s.separable.Sets[0], s.Noise*s.Noise
	fine := s.dim - int(coarseShare*float64(s.dim))
	widest, weights := slices.Sorted(slices.Values(set.Variances))[fine-1], make([]float64, s.dim)
	for j, v := range set.Variances {
		if v <= widest {
			weights[j] = 1 / ((v + variance) * float64(fine))
		}
	}
	s.noiseContrast = variance * floats.Sum(weights)
	axes := dense.NewFactor(dense.Transposed(set.Axes, s.dim), s.dim, s.dim)
	centred, c := make([]float32, scales.BlockRows*s.dim), make([]float32, scales.BlockRows*s.dim)
	for block := range slices.Chunk(s.clean, len(c)) {
		for at := 0; at < len(block); at += s.dim {
			for j, mean := range set.Centre {
				centred[at+j] = block[at+j] - float32(mean)
			}
		}
		axes.Product(c, centred[:len(block)])
		for row := range slices.Chunk(c[:len(block)], s.dim) {
			sum := 0.0
			for j, v := range row {
				sum += float64(float64(v*v) * weights[j])
			}
			s.contrast = append(s.contrast, sum)
		}
	}
}

func (s *search) failure() error {
	if s.diverged.Load() {
		return errors.New("an eigendecomposition did not converge, want finite rows")
	}
	return nil
}

func (s *search) row(i int) []float32 { return s.clean[i*s.dim:][:s.dim] }

// members returns the rows of each set, for the labels of a mixture with count components in a set.
func (s *search) members(labels []int, sets, count int) [][]int {
	out := make([][]int, sets)
	for i, label := range labels {
		out[label/count] = append(out[label/count], i)
	}
	return out
}

// sortedBy returns rows in the order of their keys.
func sortedBy(rows []int, keys []float64) []int {
	return slices.SortedFunc(slices.Values(rows), func(a, b int) int { return cmp.Or(cmp.Compare(keys[a], keys[b]), a-b) })
}

// byContrast returns labels that divide the fitted rows into count quantiles of contrast.
func (s *search) byContrast(count int) []int {
	labels := make([]int, s.fitted)
	for rank, i := range sortedBy(s.members(labels, 1, 1)[0], s.contrast) {
		labels[i] = rank * count / s.fitted
	}
	return labels
}

// assign draws a component for each fitted row, given the row with its noise. candidates has the rows for which each set is tried, in
// order; nil tries all. The second result has the rows for which each set is among the likeliest few.
func (s *search) assign(q *scales.Mixture, candidates [][]int) (labels []int, likely [][]int) {
	sets := len(q.Sets)
	s.rounds++
	uniforms := make([]float64, 2*s.fitted)
	rng.New(s.Seed, rng.Split, labelStream, s.rounds).Floats(uniforms)
	if candidates == nil {
		candidates = slices.Repeat(s.members(make([]int, s.fitted), 1, 1), sets)
	}
	// For each row and set: the log of its weighted density, and the component that the row gets if that set is drawn.
	logs, within := slices.Repeat([]float64{math.Inf(-1)}, s.fitted*sets), make([]uint8, s.fitted*sets)
	compute.Parallel(sets, func(k int) {
		alone, block := scales.New(q.Noise, q.Sets[k:k+1]), make([]float32, 0, gatheredRows*s.dim)
		for rows := range slices.Chunk(candidates[k], gatheredRows) {
			block = block[:0]
			for _, i := range rows {
				block = append(block, s.noisy[i*s.dim:][:s.dim]...)
			}
			alone.Posteriors(block, func(r int, logDensity float64, shares []float64) {
				logs[rows[r]*sets+k], within[rows[r]*sets+k] = logDensity, uint8(scales.Choose(shares, uniforms[2*rows[r]]))
			})
		}
	})
	labels, likely = make([]int, s.fitted), make([][]int, sets)
	shares := make([]float64, sets)
	for i := range labels {
		own := logs[i*sets:][:sets]
		total := floats.LogSumExp(own)
		for k, v := range own {
			shares[k] = math.Exp(v - total)
		}
		chosen := scales.Choose(shares, uniforms[2*i+1])
		labels[i] = chosen*q.Scales() + int(within[i*sets+chosen])
		for range min(likelySets, sets) {
			k := floats.MaxIdx(own)
			likely[k], own[k] = append(likely[k], i), math.Inf(-1)
		}
	}
	return labels, likely
}

// estimate returns t with the mixture that its labels give, of so many sets with count components each.
func (s *search) estimate(t trial, sets, count int) trial {
	members, all := s.members(t.labels, sets, count), make([]scales.Set, sets)
	compute.Parallel(sets, func(k int) { all[k] = s.estimateSet(t, members[k], count) })
	total := 0.0
	for _, set := range all {
		total += floats.Sum(set.Weights)
	}
	for _, set := range all {
		floats.Scale(1/total, set.Weights)
		for _, numbers := range [][]float64{set.Centre, set.Axes, set.Weights, set.Means, set.Variances} {
			for i, v := range numbers { // the other digits depend on the architecture
				numbers[i] = float64(float32(v))
			}
		}
	}
	t.mixture = scales.New(s.Noise, all)
	if held := s.noisy[s.fitted*s.dim:]; len(held) > 0 {
		t.held = stat.Mean(t.mixture.LogDensities(held), nil)
	}
	return t
}

// estimateSet fits count components with common axes to some rows. Their weights are numbers of rows.
func (s *search) estimateSet(t trial, rows []int, count int) scales.Set {
	const emptyWeight = 0.01
	dim := s.dim
	set := scales.Set{Centre: slices.Clone(s.separable.Sets[0].Centre), Weights: make([]float64, count), Means: make([]float64, count*dim), Variances: make([]float64, count*dim)}
	sums, contrasts := make([]float64, count*dim), make([]float64, count)
	for _, i := range rows {
		own := t.labels[i] % count
		set.Weights[own]++
		contrasts[own] += s.contrast[i]
		sum := sums[own*dim:][:dim]
		for j, v := range s.row(i) {
			sum[j] += float64(v)
		}
	}
	meanContrast := (floats.Sum(contrasts) + 1) / float64(len(rows)+1)
	for own, n := range set.Weights {
		contrasts[own] = (contrasts[own] + meanContrast) / (n + 1)
		floats.Add(set.Centre, sums[own*dim:][:dim])
	}
	floats.Scale(1/float64(len(rows)+1), set.Centre)

	// Each row is divided by the contrast of its component, or those with the most would decide the axes.
	origins, weights := make([]float32, count*dim), make([]float32, count)
	for own, n := range set.Weights {
		weights[own] = float32(1 / math.Sqrt(contrasts[own]+s.noiseContrast))
		for j, centre := range set.Centre {
			origins[own*dim+j] = float32((sums[own*dim+j] + priorRows*centre) / (n + priorRows))
		}
	}
	residuals := make([]float32, len(rows)*dim)
	for r, i := range rows {
		own := t.labels[i] % count
		origin, to := origins[own*dim:][:dim], residuals[r*dim:][:dim]
		for j, v := range s.row(i) {
			to[j] = (v - origin[j]) * weights[own]
		}
	}
	scatter := dense.Gram(residuals, dim)
	floats.AddScaled(scatter, t.shrink*float64(dim), t.prior)
	var eigen mat.EigenSym
	vectors := mat.NewDense(dim, dim, nil) // as columns, the widest last
	if eigen.Factorize(mat.NewSymDense(dim, scatter), true) {
		eigen.VectorsTo(vectors)
	} else {
		s.diverged.Store(true)
	}
	set.Axes = dense.Transposed(vectors.RawMatrix().Data, dim)

	axes, c := dense.NewFactor(vectors.RawMatrix().Data, dim, dim), make([]float32, scales.BlockRows*dim)
	for first := 0; first < len(rows); first += scales.BlockRows {
		some := rows[first:min(first+scales.BlockRows, len(rows))]
		axes.Product(c, residuals[first*dim:][:len(some)*dim])
		for r, i := range some {
			squares := set.Variances[t.labels[i]%count*dim:][:dim]
			for j, v := range c[r*dim:][:dim] {
				squares[j] += float64(v * v)
			}
		}
	}
	// The variances of the whole set. If its rows are too few to span all axes, the prior stands for the missing ones.
	pooled, offset := make([]float64, dim), make([]float64, dim)
	var alongAxes mat.Dense
	if len(rows) < dim {
		alongAxes.Mul(mat.NewDense(dim, dim, set.Axes), mat.NewDense(dim, dim, t.prior))
		for j := range pooled {
			pooled[j] = max(0, floats.Dot(alongAxes.RawRowView(j), set.Axes[j*dim:][:dim])) * float64(dim-len(rows))
		}
	}
	for own, weight := range weights {
		squares := set.Variances[own*dim:][:dim]
		floats.Scale(1/float64(weight*weight), squares)
		floats.Add(pooled, squares)
	}
	floats.Scale(1/float64(max(len(rows), dim)), pooled)
	for own, n := range set.Weights {
		for j, centre := range set.Centre {
			offset[j] = float64(origins[own*dim+j]) - centre
		}
		for j := range dim {
			set.Means[own*dim+j] = floats.Dot(set.Axes[j*dim:][:dim], offset)
			set.Variances[own*dim+j] = (set.Variances[own*dim+j] + priorRows*pooled[j]*contrasts[own]/meanContrast) / (n + priorRows)
		}
		set.Weights[own] += emptyWeight
	}
	return set
}
