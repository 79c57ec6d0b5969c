package posterior

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/compute/tape"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/sampling/curved"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// fullUpTo is the largest dimension in which components have correlations.
const fullUpTo = 256

// triangle is a lower triangular matrix by rows. A row ends at the diagonal, and leaves out leading zeros: those of a diagonal matrix have
// one element. It also holds the lower half of a symmetric matrix.
type triangle [][]float64

func newTriangle(dim int, full bool) triangle {
	t := make(triangle, dim)
	for i := range t {
		if t[i] = make([]float64, 1); full {
			t[i] = make([]float64, i+1)
		}
	}
	return t
}

func diagonalOf(values []float64) triangle {
	t := newTriangle(len(values), false)
	for i, v := range values {
		t[i][0] = v
	}
	return t
}

func (t triangle) diagonal(i int) float64 { return t[i][len(t[i])-1] }

// isDiagonal relies on all rows being either full or of one element.
func (t triangle) isDiagonal() bool { return len(t) > 0 && len(t[len(t)-1]) == 1 }

// part returns the elements of v that row i multiplies.
func (t triangle) part(i int, v []float64) []float64 { return v[i+1-len(t[i]) : i+1] }

func dot(a, b []float64) (sum float64) {
	if len(a) >= 12 { // from here on vector instructions pay for their call
		return floats.Dot(a, b)
	}
	for i, v := range a {
		sum += v * b[i]
	}
	return sum
}

func addScaled(to []float64, by float64, v []float64) {
	if len(v) >= 12 {
		floats.AddScaled(to, by, v)
		return
	}
	for i, w := range v {
		to[i] += by * w
	}
}

// addTimes adds by·Tv to a vector, and addTransposed by·Tᵀv.
func (t triangle) addTimes(to []float64, by float64, v []float64) {
	if t.isDiagonal() {
		for i, row := range t {
			to[i] += by * row[0] * v[i]
		}
		return
	}
	for i, row := range t {
		to[i] += by * dot(row, t.part(i, v))
	}
}

func (t triangle) addTransposed(to []float64, by float64, v []float64) {
	if t.isDiagonal() {
		t.addTimes(to, by, v)
		return
	}
	for i, row := range t {
		addScaled(t.part(i, to), by*v[i], row)
	}
}

// addOuter adds by·vvᵀ to a symmetric matrix.
func (t triangle) addOuter(by float64, v []float64) {
	for i, row := range t {
		addScaled(row, by*v[i], t.part(i, v))
	}
}

// solve replaces v by T⁻¹v, and solveTransposed by T⁻ᵀv.
func (t triangle) solve(v []float64) {
	if t.isDiagonal() {
		for i, row := range t {
			v[i] /= row[0]
		}
		return
	}
	for i, row := range t {
		n := len(row) - 1
		v[i] = (v[i] - dot(row[:n], v[i-n:i])) / row[n]
	}
}

func (t triangle) solveTransposed(v []float64) {
	if t.isDiagonal() {
		t.solve(v)
		return
	}
	for i, row := range slices.Backward(t) {
		n := len(row) - 1
		v[i] /= row[n]
		addScaled(v[i-n:i], -v[i], row[:n])
	}
}

// cholesky returns L with LLᵀ = t, or nil if t is not positive definite.
func (t triangle) cholesky() triangle {
	l := make(triangle, len(t))
	for i, row := range t {
		l[i] = slices.Clone(row)
		n := len(row) - 1
		l[:n].solve(l[i][:n])
		rest := row[n] - dot(l[i][:n], l[i][:n])
		if !(rest > 1e-14*row[n]) || !stats.IsFinite(rest) {
			return nil
		}
		l[i][n] = math.Sqrt(rest)
	}
	return l
}

// inverseFactor returns L with LLᵀ = t⁻¹, or nil if t is not positive definite.
func (t triangle) inverseFactor() triangle {
	l := t.cholesky()
	if l == nil {
		return nil
	}
	inverse := make(triangle, len(t))
	for i := range t {
		column := shifted(make([]float64, len(t)), i, 1)
		l.solve(column)
		l.solveTransposed(column)
		inverse[i] = t.part(i, column)
	}
	return inverse.cholesky()
}

// component is Student's distribution with the scale matrix LLᵀ. Its fields do not change.
type component struct {
	mean    []float64
	factor  triangle // L
	degrees float64  // a whole number
	logPeak float64  // the log density at the mean
	proven  bool     // importance sampling has shown that it fits its mode, so that only many states can improve it
}

// nearlyNormal returns the degrees of freedom with which a component in a dimension is close to a normal distribution.
func nearlyNormal(dim int) float64 { return float64(32 + 8*dim) }

func newComponent(mean []float64, factor triangle, degrees float64) *component {
	c := &component{mean: mean, factor: factor, degrees: degrees, logPeak: logNormaliser(degrees, len(mean))}
	for i := range factor {
		c.logPeak -= math.Log(factor.diagonal(i))
	}
	return c
}

func logNormaliser(degrees float64, dim int) float64 {
	above, _ := math.Lgamma((degrees + float64(dim)) / 2)
	below, _ := math.Lgamma(degrees / 2)
	return above - below - float64(dim)/2*math.Log(degrees*math.Pi)
}

// distance returns the squared Mahalanobis distance of y, and leaves L⁻¹(y − mean) in z.
func (c *component) distance(y, z []float64) float64 {
	for i, m := range c.mean {
		z[i] = y[i] - m
	}
	c.factor.solve(z)
	if square := dot(z, z); stats.IsFinite(square) {
		return square
	}
	clear(z)
	return math.MaxFloat64
}

// logAt is the log density at a squared distance.
func (c *component) logAt(square float64) float64 {
	return c.logPeak - (c.degrees+float64(len(c.mean)))/2*math.Log(1+square/c.degrees)
}

// std is the scale of a coordinate.
func (c *component) std(j int) float64 { return floats.Norm(c.factor[j], 2) }

func (c *component) draw(z *rng.Stream) []float64 {
	y := slices.Clone(c.mean)
	c.factor.addTimes(y, math.Sqrt(c.degrees/chiSquare(c.degrees, z)), normals(z, len(y)))
	return y
}

// chiSquare draws by the method of Marsaglia and Tsang (ACM Transactions on Mathematical Software 26, 2000), which needs 2 degrees or more.
func chiSquare(degrees float64, z *rng.Stream) float64 {
	if degrees < 2 {
		return math.Pow(z.Normal(), 2)
	}
	for d := degrees/2 - 1.0/3; ; {
		x := z.Normal()
		v := 1 + x/math.Sqrt(9*d)
		if v = v * v * v; v > 0 && math.Log(z.Float64()) < x*x/2+d-d*v+d*math.Log(v) {
			return 2 * d * v
		}
	}
}

// stackedUpTo is the largest dimension in which a mixture whitens a point for all components at once. Beyond it, the rows of a single
// component are long enough for vector instructions.
const stackedUpTo = 32

// mixture is a normalised density that can be drawn from. Each goroutine needs its own [mixture.view].
type mixture struct {
	parts   []*component
	weights []float64 // of sum 1
	logs    []float64 // of the weights
	twins   []int     // for each component the first with the same mean and factor, whose distances it shares

	// curved has curvedShare of the mass, and the components the rest. It has no gradient, and is nil unless chains move by values.
	curved *curved.Autoregressive

	// columns has for coordinate j the elements i ≥ j of column j of every L⁻¹, [(dim−j)·parts], and offsets has L⁻¹(origin − mean) in the
	// same order, where the origin is the mean of the first component. They are nil in many dimensions.
	columns [][]float64
	offsets []float64

	// What the last call of logDensity found for each component: its responsibility, the squared distance, and L⁻¹(y − mean), [dim·parts]
	// with columns and [parts·dim] without.
	shares, squares, whitened []float64
	scratch                   []float64 // [dim]
	pulls                     []float64 // scratch, [parts]
}

func newMixture(parts []*component, weights []float64) *mixture {
	m := &mixture{parts: parts, weights: floats.ScaleTo(make([]float64, len(parts)), 1/floats.Sum(weights), weights)}
	m.prepare()
	return m
}

// view returns the same density with scratch space of its own; nil for nil.
func (m *mixture) view() *mixture {
	if m == nil {
		return nil
	}
	own := *m
	own.allocate()
	return &own
}

// withoutCurved returns a view of the components alone.
func (m *mixture) withoutCurved() *mixture {
	own := m.view()
	own.curved = nil
	return own
}

func (m *mixture) allocate() {
	n, dim := len(m.parts), len(m.parts[0].mean)
	m.shares, m.squares, m.pulls = make([]float64, n), make([]float64, n), make([]float64, n)
	m.whitened, m.scratch = make([]float64, dim*n), make([]float64, dim)
}

// prepare computes all that follows from the components and their weights.
func (m *mixture) prepare() {
	parts := m.parts
	n, dim := len(parts), len(parts[0].mean)
	m.allocate()
	for _, c := range parts {
		m.twins = append(m.twins, slices.IndexFunc(parts, func(other *component) bool {
			return other == c || slices.Equal(other.mean, c.mean) && slices.EqualFunc(other.factor, c.factor, slices.Equal)
		}))
	}
	m.logs = slices.Clone(m.weights)
	tape.Logs(m.logs)
	if dim > stackedUpTo || n < max(3, dim/4) {
		return
	}
	m.offsets = make([]float64, dim*n)
	for j := range dim {
		m.columns = append(m.columns, make([]float64, (dim-j)*n))
	}
	for k, c := range parts {
		if c.distance(parts[0].mean, m.scratch) > 1e16 { // the offset would cancel the digits of a distance
			m.columns = nil
			return
		}
		for j, column := range m.columns {
			m.offsets[j*n+k] = m.scratch[j]
			unit := shifted(make([]float64, dim), j, 1)
			c.factor.solve(unit)
			for i, v := range unit[j:] {
				column[i*n+k] = v
			}
		}
	}
}

// measure sets the squared distances of y.
func (m *mixture) measure(y []float64) {
	n := len(m.parts)
	if m.columns == nil {
		for k, c := range m.parts {
			if m.twins[k] == k {
				m.squares[k] = c.distance(y, m.whitened[k*len(y):][:len(y)])
			}
			m.squares[k] = m.squares[m.twins[k]]
		}
		return
	}
	copy(m.whitened, m.offsets)
	clear(m.squares)
	for j, column := range m.columns {
		floats.AddScaled(m.whitened[j*n:], y[j]-m.parts[0].mean[j], column)
		for k, v := range m.whitened[j*n:][:len(m.squares)] {
			m.squares[k] += v * v
		}
	}
}

func (m *mixture) logDensity(y []float64) float64 {
	m.measure(y)
	for k, c := range m.parts {
		if m.shares[k] = 1 + m.squares[k]/c.degrees; !stats.IsFinite(m.shares[k]) {
			m.shares[k] = math.MaxFloat64
		}
	}
	tape.Logs(m.shares)
	top := math.Inf(-1)
	for k, c := range m.parts {
		if m.shares[k] = m.logs[k] + c.logPeak - (c.degrees+float64(len(y)))/2*m.shares[k]; m.shares[k] > top {
			top = m.shares[k]
		}
	}
	for k, v := range m.shares {
		if m.shares[k] = v - top; v-top < -500 { // subnormal numbers are slow
			m.shares[k] = -500
		}
	}
	tape.Exps(m.shares)
	sum := floats.Sum(m.shares)
	floats.Scale(1/sum, m.shares)
	if m.curved != nil {
		return floats.LogSumExp([]float64{top + math.Log((1-curvedShare)*sum), math.Log(curvedShare) + m.curved.LogDensity(y)})
	}
	return top + math.Log(sum)
}

// addGradient adds by·∇log q at the point of the last logDensity to a vector. It leaves out components with little responsibility, which
// does no harm to HMC.
func (m *mixture) addGradient(to []float64, by float64) {
	const minShare = 2e-3
	clear(m.pulls)
	for k, c := range m.parts {
		if m.shares[k] > minShare && m.squares[k] < 1e300 {
			m.pulls[m.twins[k]] += m.shares[k] * (c.degrees + float64(len(to))) / (c.degrees + m.squares[k])
		}
	}
	for k, c := range m.parts {
		if m.pulls[k] == 0 {
			continue
		}
		if m.columns == nil {
			copy(m.scratch, m.whitened[k*len(to):])
		} else {
			for i := range to {
				m.scratch[i] = m.whitened[i*len(m.parts)+k]
			}
		}
		c.factor.solveTransposed(m.scratch)
		addScaled(to, -by*m.pulls[k], m.scratch)
	}
}

func (m *mixture) draw(z *rng.Stream) []float64 {
	if m.curved != nil && z.Float64() < curvedShare {
		return m.curved.Draw(z)
	}
	return m.parts[pick(m.weights, z)].draw(z)
}

// pick draws an index with probabilities of sum 1.
func pick(shares []float64, z *rng.Stream) int {
	return importance.Systematic(shares, 1, z.Float64())[0]
}
