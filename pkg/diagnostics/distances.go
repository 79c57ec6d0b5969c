package diagnostics

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/stat/distuv"
)

// Indices of the draws of this package under rng.Evaluate.
const (
	drawSamples = iota
	drawData
	drawProjection
	drawResamples
)

// MMDOptions are the settings of MMD2. The zero value has the defaults.
type MMDOptions struct {
	Seed      uint64  // for the choice of rows
	MaxRows   int     // largest number of rows per set, chosen at random if there are more; 2000 by default
	Bandwidth float64 // h of the kernel; by default the median distance of two data rows
	// Chains is the number of independent Markov chains that gave the samples, row i being of chain i mod Chains; 0 for independent rows.
	// The estimate then leaves out the pairs within a chain, and NullSD and PValue allow for their autocorrelation.
	Chains int
}

// MMD is a maximum mean discrepancy.
type MMD struct {
	Squared   float64    // the unbiased estimate of MMD²; may be slightly below zero for equal distributions
	NullSD    float64    // its standard deviation if both sets followed the distribution of the data
	PValue    float64    // the approximate probability of such a Squared, or a larger one, in that case
	Bandwidth float64    // h
	Rows      [2]int     // rows used of samples and data
	Factors   [5]float64 // the kernel is the mean of exp(−d²/2(f·h)²) over these f
}

// MMD2 is the squared maximum mean discrepancy of samples [n, dim] from data [m, dim] (Gretton et al., "A kernel
// two-sample test", JMLR 2012, the unbiased estimate of lemma 6).
//
// The kernel is the mean of five Gaussian ones with bandwidths h/4, h/2, h, 2h and 4h, and h is the median distance between data rows (of
// 1000 of them, if there are more), without equal rows if these are the majority. The kernel depends only on the data, so that results for
// several models with the same data are comparable. For equal distributions, values are within two or three NullSD of zero.
func MMD2(samples, data []float64, dim int, o MMDOptions) (MMD, error) {
	if err := checkRows("data", data, dim, 2); err != nil {
		return MMD{}, fmt.Errorf("diagnostics: mmd: %w", err)
	}
	return MMD2From(samples, rowsOf(data, dim), o)
}

// MMD2From is MMD2 for data that need not be in memory. Only the rows that are used are read.
func MMD2From(samples []float64, data Rows, o MMDOptions) (MMD, error) {
	fail := func(err error) (MMD, error) { return MMD{}, fmt.Errorf("diagnostics: mmd: %w", err) }
	dim := data.Dim
	if o.MaxRows == 0 {
		o.MaxRows = 2000
	}
	if o.MaxRows < 2 || !(o.Bandwidth >= 0) || math.IsInf(o.Bandwidth, 1) {
		return fail(fmt.Errorf("max rows %d and bandwidth %g, want at least 2 and a finite positive number", o.MaxRows, o.Bandwidth))
	}
	if err := checkRows("samples", samples, dim, 2); err != nil {
		return fail(err)
	}
	if data.N < 2 {
		return fail(fmt.Errorf("data: %d rows, want at least 2", data.N))
	}
	x := subset(len(samples)/dim, o.MaxRows, rng.New(o.Seed, rng.Evaluate, drawSamples, 0))
	y := subset(data.N, o.MaxRows, rng.New(o.Seed, rng.Evaluate, drawData, 0))
	both := readPoints(len(y)+len(x), dim, func(out []float64, i int) {
		if i < len(y) {
			data.Read(out, y[i])
		} else {
			copy(out, samples[x[i-len(y)]*dim:])
		}
	})
	h := o.Bandwidth
	if h == 0 {
		if h = medianDistance(both, min(len(y), 1000)); h == 0 {
			return fail(fmt.Errorf("all pairs of data rows coincide, want a bandwidth"))
		}
	}
	m, n := float64(len(x)), float64(len(y))
	out := MMD{Bandwidth: h, Rows: [2]int{len(x), len(y)}, Factors: [5]float64{0.25, 0.5, 1, 2, 4}}
	kernel := both.kernel(h)
	xx, xy := 0.0, 0.0
	row, chains := make([]float64, len(y)+len(x)), newChainMeans(x, len(samples)/dim, o.Chains, len(y))
	for i := range x {
		kernel(row[:len(y)+i], len(y)+i)
		chains.add(i, row[:len(y)], row[len(y):][:i])
		for _, k := range row[len(y):][:i] {
			xx += 2 * k
		}
		for _, k := range row[:len(y)] {
			xy += k
		}
	}
	// The data's own kernel matrix, kept whole: its centred form gives the variance under equal distributions.
	gram := make([]float64, len(y)*len(y))
	means := make([]float64, len(y))
	yy := 0.0
	for i := range y {
		gram[i*len(y)+i] = 1
		means[i] += 1 / n
		row := gram[i*len(y):][:i]
		kernel(row, i)
		for j, k := range row {
			means[i] += k / n
			means[j] += k / n
			yy += 2 * k
		}
	}
	out.Squared = xx/(m*(m-1)) + yy/(n*(n-1)) - 2*xy/(m*n)
	grand := floats.Sum(means) / n
	centred := func(i, j int) float64 { return gram[i*len(y)+j] - means[i] - means[j] + grand }
	square := 0.0
	for i := range y {
		for j := range i {
			c := centred(i, j)
			square += 2 * c * c
		}
	}
	square /= n * (n - 1)
	out.NullSD = math.Sqrt(2 * square * (1/(m*(m-1)) + 1/(n*(n-1)) + 2/(m*n)))
	dof := nullDegrees(len(y), centred)
	if chains != nil {
		between, withData := chains.finish()
		out.Squared = between.mean + yy/(n*(n-1)) - 2*withData.mean
		sd := math.Sqrt(2*square/(n*(n-1)) + between.variance + 4*withData.variance)
		// A few slow directions make the distribution more skewed: the degrees of freedom fall as the variance rises.
		if sd > out.NullSD {
			share := out.NullSD / sd
			dof = max(1, dof*share*share)
			out.NullSD = sd
		}
	}
	out.PValue = 1
	if out.NullSD > 0 {
		out.PValue = distuv.ChiSquared{K: dof}.Survival(dof + math.Sqrt(2*dof)*out.Squared/out.NullSD)
	}
	return out, nil
}

// nullDegrees returns the degrees of freedom of the χ² distribution that is as skewed as MMD² for equal distributions. That is a sum
// Σλ(z² − 1) over the eigenvalues λ of the centred kernel, so the answer is (Σλ²)³/(Σλ³)²; a normal tail would give p-values that are
// far too small. centred is that kernel for rows j < i < n.
func nullDegrees(n int, centred func(i, j int) float64) float64 {
	const (
		maxRows    = 128  // the cost is cubic
		maxDegrees = 1000 // practically normal
	)
	stride := (n + maxRows - 1) / maxRows
	var squares, pairs, cubes, triples float64
	for i := 0; i < n; i += stride {
		for j := 0; j < i; j += stride {
			c := centred(i, j)
			squares += c * c
			pairs++
			for k := 0; k < j; k += stride {
				cubes += c * centred(i, k) * centred(j, k)
				triples++
			}
		}
	}
	if !(cubes > 0) { // too few rows: assume the largest skewness
		return 1
	}
	second, third := squares/pairs, cubes/triples
	return min(max(second*second*second/(third*third), 1), maxDegrees)
}

// gaussians replaces squared distances by the mean of the five Gaussians there. Each is the fourth power of the next wider one. The
// processor overlaps the iterations of these short loops, which it cannot do in a single one.
func gaussians(values []float64, h float64) {
	for i, d2 := range values {
		values[i] = -d2 / (32 * h * h)
	}
	for i, exponent := range values {
		values[i] = math.Exp(exponent)
	}
	for i, k := range values {
		sum := k
		for range 4 {
			k *= k
			k *= k
			sum += k
		}
		values[i] = sum / 5
	}
}

// subset returns the indices of at most n of the rows, chosen by the stream.
func subset(rows, n int, s *rng.Stream) []int {
	if rows > n {
		return s.Perm(rows)[:n]
	}
	order := make([]int, rows)
	for i := range order {
		order[i] = i
	}
	return order
}

// medianDistance returns the median distance between the first n rows. If most are 0, as for states with few values, it is the median of the others, or
// 0 if there are none.
func medianDistance(rows points, n int) float64 {
	d := make([]float64, 0, n*(n-1)/2)
	for i := range n {
		for j := range i {
			d = append(d, rows.distance(i, j))
		}
	}
	stats.SortFloats(d)
	if middle := d[len(d)/2]; middle > 0 {
		return middle
	}
	apart, _ := slices.BinarySearch(d, math.SmallestNonzeroFloat64)
	if d = d[apart:]; len(d) == 0 {
		return 0
	}
	return d[len(d)/2]
}

// SlicedOptions are the settings of SlicedWasserstein. The zero value has the defaults.
type SlicedOptions struct {
	Seed        uint64 // of the directions
	Projections int    // number of directions; 256 by default
}

// Sliced is a pair of sliced Wasserstein distances.
type Sliced struct {
	W1          float64 // mean over the directions of the 1-Wasserstein distance of the projections
	W2          float64 // root of the mean of the squared 2-Wasserstein distance
	Projections int
}

// SlicedWasserstein compares samples [n, dim] with data [m, dim] along random directions (Bonneel et al., "Sliced and
// Radon Wasserstein barycenters of measures", 2015). Along each direction the distance is exact, also for different
// numbers of rows. Both results have the unit of the data. For finite sets from the same distribution, they are about
// n^−½.
func SlicedWasserstein(samples, data []float64, dim int, o SlicedOptions) (Sliced, error) {
	if err := checkRows("data", data, dim, 1); err != nil {
		return Sliced{}, fmt.Errorf("diagnostics: sliced wasserstein: %w", err)
	}
	return SlicedWassersteinFrom(samples, rowsOf(data, dim), o)
}

// SlicedWassersteinFrom is SlicedWasserstein for data that need not be in memory. They are read several times.
func SlicedWassersteinFrom(samples []float64, data Rows, o SlicedOptions) (Sliced, error) {
	dim := data.Dim
	fail := func(err error) (Sliced, error) {
		return Sliced{}, fmt.Errorf("diagnostics: sliced wasserstein: %w", err)
	}
	if o.Projections == 0 {
		o.Projections = 256
	}
	if o.Projections < 0 {
		return fail(fmt.Errorf("%d projections, want at least 1", o.Projections))
	}
	if err := checkRows("samples", samples, dim, 1); err != nil {
		return fail(err)
	}
	if data.N < 1 {
		return fail(errors.New("data: no rows, want at least 1"))
	}
	out := Sliced{Projections: o.Projections}
	square := 0.0
	// Process several directions at a time, so that their projections take at most 64 MiB.
	width := min(o.Projections, max(1, 8<<20/data.N))
	for from := 0; from < o.Projections; from += width {
		directions := make([][]float64, min(width, o.Projections-from))
		for k := range directions {
			directions[k] = rng.New(o.Seed, rng.Evaluate, drawProjection, uint32(from+k)).Normals(dim)
			floats.Scale(1/floats.Norm(directions[k], 2), directions[k])
		}
		a, b := project(rowsOf(samples, dim), directions), project(data, directions)
		for k := range directions {
			w1, w2 := wasserstein(a[k], b[k])
			out.W1 += w1 / float64(o.Projections)
			square += w2 / float64(o.Projections)
		}
	}
	out.W2 = math.Sqrt(square)
	return out, nil
}

// project gives the sorted projections of rows on each direction.
func project(rows Rows, directions [][]float64) [][]float64 {
	out, row := make([][]float64, len(directions)), make([]float64, rows.Dim)
	for k := range out {
		out[k] = make([]float64, rows.N)
	}
	for i := range rows.N {
		rows.Read(row, i)
		for k, direction := range directions {
			out[k][i] = floats.Dot(row, direction)
		}
	}
	for _, projected := range out {
		stats.SortFloats(projected)
	}
	return out
}

// wasserstein integrates |F⁻¹ − G⁻¹| and its square over the quantiles of two sorted samples.
func wasserstein(a, b []float64) (w1, w2squared float64) {
	n, m := len(a), len(b)
	// Levels are counted in steps of 1/nm: a[i] covers [i·m, (i+1)·m), b[j] covers [j·n, (j+1)·n).
	for i, j, at := 0, 0, 0; at < n*m; {
		next := min((i+1)*m, (j+1)*n)
		weight := float64(next-at) / (float64(n) * float64(m))
		d := a[i] - b[j]
		w1 += weight * math.Abs(d)
		w2squared += weight * d * d
		if next == (i+1)*m {
			i++
		}
		if next == (j+1)*n {
			j++
		}
		at = next
	}
	return w1, w2squared
}

// FrechetOptions are the settings of FrechetDistance. The zero value has the defaults.
type FrechetOptions struct {
	Seed uint64 // for the choice of rows for Null
}

// Frechet is a Fréchet distance.
type Frechet struct {
	Squared    float64 // Mean + Covariance
	Mean       float64 // |μa − μb|²
	Covariance float64 // tr(Ca + Cb − 2(Ca^½ Cb Ca^½)^½)
	// Null is the distance that equal distributions have at the same two sample sizes, on which it depends strongly: the mean over
	// bootstrap resamples of the data, of NullRows rows (as many as the samples) and of as many as the data. It is somewhat too low
	// unless the data have several times more rows than columns. Only values well above it show a difference.
	Null     float64
	NullRows int
}

// FrechetDistance is the squared 2-Wasserstein distance between the normal distributions with the means and covariances
// of samples [n, dim] and of data [m, dim] (Dowson and Landau, "The Fréchet distance between multivariate normal
// distributions", 1982). For features of images it is the distance of Heusel et al. (2017), who used the Inception
// network; other features give another scale. Covariances may be of any rank.
func FrechetDistance(samples, data []float64, dim int, o FrechetOptions) (Frechet, error) {
	fail := func(err error) (Frechet, error) {
		return Frechet{}, fmt.Errorf("diagnostics: fréchet distance: %w", err)
	}
	if err := checkRows("samples", samples, dim, 2); err != nil {
		return fail(err)
	}
	if err := checkRows("data", data, dim, 4); err != nil {
		return fail(err)
	}
	out, err := frechet(samples, data, dim)
	if err != nil {
		return fail(err)
	}
	const resamples = 4
	stream := rng.New(o.Seed, rng.Evaluate, drawResamples, 0)
	resample := func(numbers int) []float64 {
		rows := make([]float64, 0, numbers)
		for len(rows) < numbers {
			rows = append(rows, data[stream.IntN(len(data)/dim)*dim:][:dim]...)
		}
		return rows
	}
	out.NullRows = len(samples) / dim
	for range resamples {
		null, err := frechet(resample(len(samples)), resample(len(data)), dim)
		if err != nil {
			return fail(err)
		}
		out.Null += null.Squared / resamples
	}
	return out, nil
}

// frechet needs no roots of matrices. With any factors Ca = AᵀA and Cb = BᵀB the trace of (Ca^½ Cb Ca^½)^½ is the sum of
// the singular values of ABᵀ, which is accurate for singular covariances too.
func frechet(a, b []float64, dim int) (Frechet, error) {
	meanA, factorA := moments(a, dim)
	meanB, factorB := moments(b, dim)
	var cross mat.Dense
	cross.Mul(factorA, factorB.T())
	var svd mat.SVD
	if !svd.Factorize(&cross, mat.SVDNone) {
		return Frechet{}, errors.New("the singular values of the covariances do not converge")
	}
	var out Frechet
	gap := floats.Distance(meanA, meanB, 2)
	out.Mean = gap * gap
	traces := math.Pow(mat.Norm(factorA, 2), 2) + math.Pow(mat.Norm(factorB, 2), 2)
	out.Covariance = max(traces-2*floats.Sum(svd.Values(nil)), 0) // for equal covariances, rounding may give a negative number
	out.Squared = out.Mean + out.Covariance
	if math.IsNaN(out.Squared) || math.IsInf(out.Squared, 0) {
		return Frechet{}, fmt.Errorf("%g, want smaller numbers in the rows", out.Squared)
	}
	return out, nil
}

// moments are the mean of rows [n, dim] and a factor F with FᵀF their covariance (n − 1), of at most dim rows.
func moments(rows []float64, dim int) (mean []float64, factor mat.Matrix) {
	n := len(rows) / dim
	mean = make([]float64, dim)
	for i, v := range rows {
		mean[i%dim] += v / float64(n)
	}
	centred := mat.NewDense(n, dim, nil)
	centred.Apply(func(i, j int, _ float64) float64 { return (rows[i*dim+j] - mean[j]) / math.Sqrt(float64(n-1)) }, centred)
	if n <= dim {
		return mean, centred
	}
	var qr mat.QR
	qr.Factorize(centred)
	var r mat.Dense
	qr.RTo(&r)
	return mean, r.Slice(0, dim, 0, dim)
}
