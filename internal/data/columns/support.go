package columns

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Support is the region in which the contexts of a training lie, with a margin that few new rows of the same source cross. Beyond it the
// answers of a conditional model are extrapolations.
type Support struct {
	// Min and Max have the limits of each number, or a single pair for all numbers of a long context, such as an image.
	Min []float64 `json:"min"`
	Max []float64 `json:"max"`
	// The rows also lie within an ellipsoid: ‖Whitening·(x[Columns] − Mean)‖ ≤ Radius. Columns is nil if there is none.
	Columns   []int     `json:"columns,omitempty"`
	Mean      []float64 `json:"mean,omitempty"`
	Whitening []float64 `json:"whitening,omitempty"` // [len(Columns)²]
	Radius    float64   `json:"radius,omitempty"`
}

const (
	maxLimitedNumbers = 256 // of a context; with more, some number of a usual row would be beyond its limits
	maxEllipsoidDim   = 32
)

// FitSupport describes rows [n·dim], of which there must be some. pooled gives all numbers the same limits.
func FitSupport(rows []float64, dim int, pooled bool) *Support {
	s := &Support{}
	if pooled || dim > maxLimitedNumbers {
		lo, hi := slices.Min(rows), slices.Max(rows)
		s.Min, s.Max = []float64{lo - (hi-lo)/2}, []float64{hi + (hi-lo)/2}
		return s
	}
	for j := range dim {
		sorted := rng.Column(rows, dim, j)
		slices.Sort(sorted)
		lo, hi := limitsOf(sorted)
		s.Min, s.Max = append(s.Min, lo), append(s.Max, hi)
		if len(slices.Compact(sorted)) > 2 {
			s.Columns = append(s.Columns, j)
		}
	}
	s.fitEllipsoid(rows, dim)
	return s
}

// limitsOf returns the range of sorted values with a margin on each side: one and a half times the spread of the ten outermost ones, and at
// least a tenth of the standard deviation. With an exponential tail, one new value in 25·n is beyond it.
func limitsOf(sorted []float64) (lo, hi float64) {
	const outerRows, factor, minMargin = 10, 1.5, 0.1
	n := len(sorted)
	k := min(outerRows, n/2)
	_, std := robustMoments(sorted)
	below, above := factor*(sorted[k]-sorted[0]), factor*(sorted[n-1]-sorted[n-1-k])
	if sorted[0] > 0 { // a positive quantity has its lower tail on a logarithmic scale
		below = sorted[0] * (1 - math.Pow(sorted[0]/sorted[k], factor))
	}
	if sorted[0] == sorted[n-1] {
		std *= 1e-3
	}
	// The margins are rounded, since their last bits depend on the architecture.
	return sorted[0] - float64(float32(max(below, minMargin*std))), sorted[n-1] + float64(float32(max(above, minMargin*std)))
}

// fitEllipsoid sets the ellipsoid of s.Columns, or none if they are too few or too many.
func (s *Support) fitEllipsoid(rows []float64, dim int) {
	const ridge, rowsOfColumn, slack = 1e-3, 20, 1.25 // the first in units of the variances
	n, d := len(rows)/dim, len(s.Columns)
	if d < 2 || d > maxEllipsoidDim || n < rowsOfColumn*d {
		s.Columns = nil
		return
	}
	data := mat.NewDense(n, d, nil)
	for k, j := range s.Columns {
		column := rng.Column(rows, dim, j)
		data.SetCol(k, column)
		s.Mean = append(s.Mean, s.Min[j]+float64(float32(stat.Mean(column, nil)-s.Min[j])))
	}
	var covariance mat.SymDense
	stat.CovarianceMatrix(&covariance, data, nil)
	for k := range d {
		covariance.SetSym(k, k, (1+ridge)*covariance.At(k, k))
	}
	var factors mat.Cholesky
	var inverse mat.TriDense
	if !factors.Factorize(&covariance) {
		s.Columns, s.Mean = nil, nil
		return
	}
	factors.LTo(&inverse)
	_ = inverse.InverseTri(&inverse) // columns in very different units only look ill-conditioned
	for at := range d * d {
		s.Whitening = append(s.Whitening, float64(float32(inverse.At(at/d, at%d))))
	}
	var distances []float64
	for row := range slices.Chunk(rows, dim) {
		distances = append(distances, s.distance(row))
	}
	slices.Sort(distances)
	_, hi := limitsOf(distances)
	if s.Radius = float64(float32(slack * hi)); !(s.Radius < math.MaxFloat32) { // numbers beyond float32
		*s = Support{Min: s.Min, Max: s.Max}
	}
}

// distance returns the Mahalanobis distance of a row from the mean.
func (s *Support) distance(row []float64) float64 {
	squares := 0.0
	for weights := range slices.Chunk(s.Whitening, len(s.Columns)) {
		sum := 0.0
		for k, j := range s.Columns {
			sum += float64(weights[k] * (row[j] - s.Mean[k]))
		}
		squares += float64(sum * sum)
	}
	return math.Sqrt(squares)
}

// Outside reports whether a row is outside. at is its first number that is beyond its limits, or −1 if only their combination is.
func (s *Support) Outside(row []float64) (at int, outside bool) {
	for j, v := range row {
		if v < s.Min[j%len(s.Min)] || v > s.Max[j%len(s.Max)] {
			return j, true
		}
	}
	return -1, s.Columns != nil && s.distance(row) > s.Radius
}

// Validate returns the first fault of a support that was read from a file, for rows of dim numbers.
func (s *Support) Validate(dim int) error {
	d := len(s.Columns)
	if len(s.Min) != len(s.Max) || len(s.Min) != 1 && len(s.Min) != dim {
		return fmt.Errorf("%d and %d limits, want 1 or %d of each", len(s.Min), len(s.Max), dim)
	}
	if s.Columns != nil && (d == 0 || slices.Min(s.Columns) < 0 || slices.Max(s.Columns) >= dim || len(s.Mean) != d || len(s.Whitening) != d*d) {
		return fmt.Errorf("columns %v, want some below %d, with a mean and a square matrix of their size", s.Columns, dim)
	}
	return nil
}
