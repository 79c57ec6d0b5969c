package curved

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file fits a density in which each coordinate has a location and a scale that depend on the earlier ones, and noise of its
// own shape: a triangular transport map (Parno and Marzouk, "Transport map accelerated Markov chain Monte Carlo", 2018). Few parameters
// describe what takes a mixture many components: curved ridges, funnels, and coordinates that are each skewed or have heavy tails.
//
//	density := curved.FitAutoregressive(rows)
//	y := density.Draw(stream)
//	log := density.LogDensity(y)

const (
	// maxDim is the largest dimension that is fitted. The work grows with its third power.
	maxDim = 24

	maxPaired    = 5   // earlier coordinates up to which a location has all their products, and not only their squares
	maxCubic     = 4   // and up to which it is a cubic polynomial, which follows the ridge of a nonlinear regression into its tails
	maxInput     = 5   // in widths; beyond it a coordinate no longer changes the scale of others
	maxLogScale  = 30  // keeps far points finite
	degrees      = 4.0 // of the Student's distribution by which locations and scales are fitted
	orderingRows = 512 // on which the order of the coordinates is chosen
)

// Autoregressive is a normalised density. It is safe for concurrent use, and package gob can store it.
type Autoregressive struct {
	Centre, Width []float64     // [dim], which standardise a point
	Conditionals  []Conditional // in the order in which the coordinates are drawn
}

// Conditional is the distribution of a standardised coordinate, given the earlier ones.
type Conditional struct {
	Coordinate         int
	Location, LogScale []float64 // the coefficients of [terms]; stored locations may end before the cubic ones
	Noise              Noise
}

// FitAutoregressive returns the density of rows [n][dim]; nil if they are too few for their dimension, or degenerate.
func FitAutoregressive(rows [][]float64) *Autoregressive {
	const rowsPerCoordinate = 64
	dim := len(rows[0])
	if dim > maxDim || len(rows) < rowsPerCoordinate*dim {
		return nil
	}
	d, columns := &Autoregressive{}, make([][]float64, dim)
	for j := range columns {
		for _, row := range rows {
			columns[j] = append(columns[j], row[j])
		}
		centre, width := standardise(columns[j])
		if !(width > 0) {
			return nil
		}
		d.Centre, d.Width = append(d.Centre, centre), append(d.Width, width)
	}
	var earlier [][]float64
	for _, j := range order(columns) {
		c, residuals, _ := regress(columns[j], earlier, true)
		if residuals == nil {
			return nil
		}
		c.Coordinate, c.Noise = j, fitNoise(residuals)
		d.Conditionals, earlier = append(d.Conditionals, c), append(earlier, columns[j])
	}
	return d
}

// Parameters returns the number of those that were fitted.
func (d *Autoregressive) Parameters() (n int) {
	for _, c := range d.Conditionals {
		n += floats.Count(func(v float64) bool { return v != 0 }, slices.Concat(c.Location, c.LogScale)) + 3*noiseParts
	}
	return n
}

// LogDensity returns that of a point [dim]. It is −Inf where the terms overflow.
func (d *Autoregressive) LogDensity(y []float64) (log float64) {
	t := newTerms(len(y))
	for _, c := range d.Conditionals {
		j := c.Coordinate
		v := (y[j] - d.Centre[j]) / d.Width[j]
		location, logScale := c.at(t)
		log += c.Noise.logDensity((v-location)*math.Exp(-logScale)) - logScale - math.Log(d.Width[j])
		t.inputs = append(t.inputs, v)
	}
	if math.IsNaN(log) {
		return math.Inf(-1)
	}
	return log
}

// Draw returns a point [dim].
func (d *Autoregressive) Draw(z *rng.Stream) []float64 {
	t := newTerms(len(d.Centre))
	y := make([]float64, len(d.Centre))
	for _, c := range d.Conditionals {
		location, logScale := c.at(t)
		v := location + math.Exp(logScale)*c.Noise.draw(z)
		y[c.Coordinate] = d.Centre[c.Coordinate] + d.Width[c.Coordinate]*v
		t.inputs = append(t.inputs, v)
	}
	return y
}

// at returns the location and the logarithm of the scale for the inputs of t.
func (c Conditional) at(t *terms) (location, logScale float64) {
	t.expand(true)
	return floats.Dot(c.Location, t.location[:len(c.Location)]), min(max(floats.Dot(c.LogScale, t.scale), -maxLogScale), maxLogScale)
}

// terms are the functions of the earlier coordinates in which a location and the logarithm of a scale are linear.
type terms struct {
	inputs, location, scale []float64
}

func newTerms(dim int) *terms {
	return &terms{make([]float64, 0, dim), make([]float64, 0, 1+8*dim), make([]float64, 0, 1+2*dim)}
}

// expand computes the terms of the inputs. Without curved they are those of a normal distribution.
func (t *terms) expand(curved bool) {
	t.location, t.scale = append(append(t.location[:0], 1), t.inputs...), append(t.scale[:0], 1)
	for k := 0; curved && k < len(t.inputs); k++ {
		v := t.inputs[k]
		t.location = append(t.location, v*v)
		for l := 0; l < k && len(t.inputs) <= maxPaired; l++ {
			t.location = append(t.location, v*t.inputs[l])
		}
		clipped := min(max(v, -maxInput), maxInput)
		t.scale = append(t.scale, clipped, math.Sqrt(1+clipped*clipped))
	}
	for k := 0; curved && k < len(t.inputs) && len(t.inputs) <= maxCubic; k++ {
		for l, second := range t.inputs[:k+1] {
			for _, third := range t.inputs[:l+1] {
				t.location = append(t.location, t.inputs[k]*second*third)
			}
		}
	}
}

// standardise subtracts the median from values, and divides them by a width that is the standard deviation of a normal distribution.
func standardise(values []float64) (centre, width float64) {
	sorted, n := slices.Sorted(slices.Values(values)), len(values)
	centre, width = sorted[n/2], (sorted[n*84/100]-sorted[n*16/100])/2
	floats.AddConst(-centre, values)
	floats.Scale(1/width, values)
	return centre, width
}

// order returns the coordinates of columns [dim][n], those last that gain most from curved terms of all others. A normal distribution has
// the same fit in any order, so only that gain matters.
func order(columns [][]float64) []int {
	var few [][]float64
	for _, column := range columns {
		few = append(few, rng.Evenly(column, 1, orderingRows))
	}
	losses := make([]float64, len(few))
	for j, column := range few {
		others := slices.Delete(slices.Clone(few), j, j+1)
		_, _, plain := regress(column, others, false)
		_, _, curved := regress(column, others, true)
		losses[j] = plain - curved
	}
	return rng.Descending(losses)
}

// regress fits the location and the scale of values [n] to the terms of inputs [m][n], by Fisher scoring for Student's distribution (Lange,
// Little and Taylor, JASA 84, 1989). It also returns the standardised residuals [n], which are nil if that fails, and the log likelihood.
func regress(values []float64, inputs [][]float64, curved bool) (c Conditional, residuals []float64, likelihood float64) {
	const iterations, information = 8, 2 * degrees / (degrees + 3) // of the logarithm of the scale
	n := len(values)
	t := newTerms(len(inputs))
	var ofLocation, ofScale []float64
	for i := range n {
		t.inputs = t.inputs[:0]
		for _, column := range inputs {
			t.inputs = append(t.inputs, column[i])
		}
		t.expand(curved)
		ofLocation, ofScale = append(ofLocation, t.location...), append(ofScale, t.scale...)
	}
	location, scale := mat.NewDense(n, len(t.location), ofLocation), mat.NewDense(n, len(t.scale), ofScale)
	c.LogScale, residuals = make([]float64, len(t.scale)), make([]float64, n)
	weights, logScales, precisions := make([]float64, n), make([]float64, n), slices.Repeat([]float64{information}, n)
	for i, v := range values {
		weights[i] = (degrees + 1) / (degrees + v*v)
	}
	for iteration := range iterations {
		if c.Location = leastSquares(location, values, weights); c.Location == nil {
			return c, nil, 0
		}
		for i, v := range values {
			residuals[i] = v - floats.Dot(c.Location, location.RawRowView(i))
		}
		if iteration == 0 { // the scale may be far below that of the values
			_, width := standardise(slices.Clone(residuals))
			c.LogScale[0] = math.Log(width)
		}
		likelihood = 0
		for i := range residuals {
			logScale := min(max(floats.Dot(c.LogScale, scale.RawRowView(i)), -maxLogScale), maxLogScale)
			inverse := math.Exp(-logScale)
			residuals[i] *= inverse
			square := residuals[i] * residuals[i]
			pull := (degrees + 1) / (degrees + square)
			weights[i], logScales[i] = pull*inverse*inverse, logScale+(pull*square-1)/information
			likelihood -= logScale + (degrees+1)/2*math.Log(degrees+square)
		}
		if iteration == iterations-1 { // the residuals must be those of the coefficients
			break
		}
		if c.LogScale = leastSquares(scale, logScales, precisions); c.LogScale == nil {
			return c, nil, 0
		}
	}
	return c, residuals, likelihood
}

// leastSquares returns the coefficients [m] of the regression of values [n] on x [n, m], with weights that are inverse variances; nil if they
// are not finite. Terms other than the first are dropped one by one unless they are clearly significant: a square that only noise has given a
// coefficient would lead far astray in a heavy tail.
func leastSquares(x *mat.Dense, values, weights []float64) []float64 {
	const ridge, minSignificance = 1e-9, 5 // relative to the diagonal; in standard errors, with a margin for the correlated rows of a chain
	_, m := x.Dims()
	upper, moments := make([]float64, m*m), make([]float64, m)
	for i, w := range weights {
		row := x.RawRowView(i)
		floats.AddScaled(moments, w*values[i], row)
		for k, v := range row {
			floats.AddScaled(upper[k*m+k:(k+1)*m], w*v, row[k:])
		}
	}
	units := make([]float64, m) // which give the matrix a unit diagonal
	for k := range units {
		units[k] = 1 / math.Sqrt(upper[k*m+k]*(1+ridge))
	}
	for k, unit := range units {
		floats.Mul(upper[k*m:][:m], units)
		floats.Scale(unit, upper[k*m:][:m])
		upper[k*m+k], moments[k] = 1, moments[k]*unit
	}
	var factor mat.Cholesky
	var covariance mat.SymDense
	if !factor.Factorize(mat.NewSymDense(m, upper)) || factor.InverseTo(&covariance) != nil {
		return nil
	}
	coefficients := make([]float64, m)
	solution := mat.NewVecDense(m, coefficients)
	solution.MulVec(&covariance, mat.NewVecDense(m, moments))
	for kept := rng.Indices(m)[1:]; len(kept) > 0; {
		significance := func(k int) float64 { return math.Abs(coefficients[k]) / math.Sqrt(covariance.At(k, k)) }
		weakest := slices.MinFunc(kept, func(a, b int) int { return cmp.Compare(significance(a), significance(b)) })
		if significance(weakest) >= minSignificance {
			break
		}
		column := mat.NewVecDense(m, mat.Col(nil, weakest, &covariance)) // condition on a coefficient of 0
		solution.AddScaledVec(solution, -coefficients[weakest]/column.AtVec(weakest), column)
		covariance.SymRankOne(&covariance, -1/column.AtVec(weakest), column)
		kept, units[weakest] = slices.DeleteFunc(kept, func(k int) bool { return k == weakest }), 0
	}
	floats.Mul(coefficients, units)
	if sum := floats.Sum(coefficients); math.IsNaN(sum) || math.IsInf(sum, 0) {
		return nil
	}
	return coefficients
}
