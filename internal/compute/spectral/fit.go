package spectral

import (
	"errors"
	"fmt"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

const (
	// MaxSide limits both sides of a [Shape]: the time of an eigendecomposition grows with its cube.
	MaxSide = 4096
	// fitWork is the number of multiplications after which a fit leaves out rows, unless it needs them for minVectors.
	fitWork = 2e9
	// minVectors is the number of vectors for each axis, and minRows that of rows, that a fit uses if the data have them.
	minVectors, minRows = 20, 500
	// smallestShare of the mean variance is the floor of all, since constant pixels and few rows give eigenvalues of 0.
	smallestShare = 1e-6
	// blockVectors is the number of vectors whose products are summed together, in the cache.
	blockVectors = 256
)

// Fit returns the covariance of n rows; read writes row i, [dim]. Of large data it reads evenly spaced rows. The axes of each side are the
// principal axes of the vectors along it. It fails for a side above [MaxSide], and if all rows are equal.
func Fit(n int, shape Shape, read func(out []float64, i int)) (*Covariance, error) {
	dim, side := shape.Dim(), max(shape.Rows, shape.Columns)
	if side > MaxSide {
		return nil, fmt.Errorf("axes of %d numbers, want at most %d", side, MaxSide)
	}
	affordable := int(fitWork / float64(dim*(shape.Rows+shape.Columns)))
	used := min(n, max(affordable, minRows, minVectors*side*side/dim))
	c := &Covariance{Shape: shape, Mean: make([]float64, dim), Left: []float64{1}}
	eachRow := func(visit func(centred []float64)) {
		x := make([]float64, dim)
		for i := range used {
			read(x, i*n/used)
			floats.Sub(x, c.Mean)
			visit(x)
		}
	}
	sum := make([]float64, dim)
	eachRow(func(x []float64) { floats.Add(sum, x) })
	floats.ScaleTo(c.Mean, 1/float64(used), sum)

	left, right := newScatter(shape.Rows), newScatter(shape.Columns)
	eachRow(func(x []float64) {
		right.add(x)
		if shape.Rows > 1 {
			left.add(dense.Transposed(x, shape.Columns))
		}
	})
	var err error
	if c.Variances, c.Right, err = right.eigen(); err != nil {
		return nil, err
	}
	if shape.Rows > 1 {
		if _, c.Left, err = left.eigen(); err != nil {
			return nil, err
		}
		c.Variances = make([]float64, dim)
		eachRow(func(x []float64) {
			for i, v := range c.rotate(x) {
				c.Variances[i] += float64(v * v)
			}
		})
	}
	floats.Scale(1/float64(used), c.Variances)
	floor := smallestShare * floats.Sum(c.Variances) / float64(dim)
	if !(floor > 0) {
		return nil, fmt.Errorf("all %d rows are equal, want rows that vary", used)
	}
	for i, v := range c.Variances {
		c.Variances[i] = max(v, floor)
	}
	return c, nil
}

// Project is [Covariance.Coefficients] outside of a graph, for rows [n·dim]. The axes are orthonormal, so densities keep their values.
func (c *Covariance) Project(rows []float64) []float64 {
	out := make([]float64, 0, len(rows))
	centred := make([]float64, c.Dim())
	for x := range slices.Chunk(rows, c.Dim()) {
		out = append(out, c.rotate(floats.SubTo(centred, x, c.Mean))...)
	}
	return out
}

// rotate returns the coefficients of a state without its mean, [dim].
func (c *Covariance) rotate(x []float64) []float64 {
	return products(products(c.Right, x, c.Columns), c.Left, c.Rows)
}

// products returns a·bᵀ of two matrices with n columns.
func products(a, b []float64, n int) []float64 {
	out := make([]float64, 0, len(a)/n*(len(b)/n))
	for u := range slices.Chunk(a, n) {
		for v := range slices.Chunk(b, n) {
			out = append(out, floats.Dot(u, v))
		}
	}
	return out
}

// scatter sums vvᵀ over vectors of n numbers.
type scatter struct {
	n       int
	sum     []float64 // the upper triangle of [n, n]
	pending []float64 // vectors that sum does not have yet
}

func newScatter(n int) *scatter { return &scatter{n: n, sum: make([]float64, n*n)} }

func (s *scatter) add(vectors []float64) {
	s.pending = append(s.pending, vectors...)
	if len(s.pending) >= blockVectors*s.n {
		s.flush()
	}
}

func (s *scatter) flush() {
	stats.AddOuterProduct(s.sum, s.pending, s.n)
	s.pending = s.pending[:0]
}

// eigen returns the eigenvalues of the sum in ascending order, and its eigenvectors as rows, [n, n].
func (s *scatter) eigen() (values, axes []float64, err error) {
	s.flush()
	var decomposition mat.EigenSym
	if !decomposition.Factorize(mat.NewSymDense(s.n, s.sum), true) {
		return nil, nil, errors.New("the eigendecomposition did not converge, want finite rows")
	}
	var vectors mat.Dense
	decomposition.VectorsTo(&vectors)
	return decomposition.Values(nil), dense.Transposed(vectors.RawMatrix().Data, s.n), nil
}
