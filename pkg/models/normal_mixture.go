package models

import (
	"fmt"
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
	"github.com/kelvin-ebm/kelvin/internal/compute/scales"
	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// NormalMixture is the density
//
//	q(x) = Σₖ wₖ Σⱼ pⱼ N(x; mₖ, sⱼ² Lₖ Lₖᵀ)
//
// of normal distributions with correlations. Several widths s give it heavier tails. It is normalised and can be sampled exactly, so it can
// be the base of a network's energy E = f − log q and the reference of a tempered path. model.base: mixture fits one to rows.
type NormalMixture struct {
	Weights []float64   // w, [K], of sum 1
	Means   [][]float64 // m, [K][dim]
	// Factors are L, [K][dim·dim], row-major and lower triangular; [K][dim] if the covariances are diagonal.
	Factors [][]float64
	Shares  []float64 // p, [J], of sum 1
	Widths  []float64 // s, [J]

	// Defensive is the number of first components that were not fitted, and only make the mixture wider. A mixture with some is the
	// reference of a ladder, and never the base of its energy.
	Defensive int

	// Discrete has the probabilities of a table's discrete columns in each component; nil for none. Means and Factors then describe only
	// the real coordinates of a state. Kelvin's fit sets it, and its type is not part of the API.
	Discrete *categorical.Model
	// Scales, if not nil, is the density: a scale mixture of images. The other fields then have one normal distribution with its mean and
	// covariance. Kelvin's fit sets it, and its type is not part of the API.
	Scales *scales.Mixture
}

// Dim is the number of coordinates.
func (q *NormalMixture) Dim() int {
	if q.Discrete != nil {
		return q.Discrete.Dim
	}
	return len(q.Means[0])
}

// diagonal reports whether the covariances are diagonal.
func (q *NormalMixture) diagonal() bool { return len(q.Factors[0]) == len(q.Means[0]) }

// Validate reports every fault, each by its key.
func (q *NormalMixture) Validate() error {
	var f faults
	dim := f.points("means", q.Means)
	if len(q.Weights) != len(q.Means) || len(q.Factors) != len(q.Means) {
		f.add("weights", "%d numbers and %d factors, want %d of each as there are means", len(q.Weights), len(q.Factors), len(q.Means))
	}
	if len(q.Shares) == 0 || len(q.Shares) != len(q.Widths) {
		f.add("widths", "%d numbers and %d shares, want one or more of each", len(q.Widths), len(q.Shares))
	}
	positive := func(key string, values []float64) {
		for i, v := range values {
			if !(v > 0) || math.IsInf(v, 0) {
				f.add(key, "element %d is %g, want a positive number", i, v)
			}
		}
	}
	if q.Defensive < 0 || q.Defensive > 0 && q.Defensive >= len(q.Means) {
		f.add("defensive", "%d, want 0 to %d, fewer than there are means", q.Defensive, len(q.Means)-1)
	}
	positive("weights", q.Weights)
	positive("shares", q.Shares)
	positive("widths", q.Widths)
	for k, factor := range q.Factors {
		if len(factor) != len(q.Factors[0]) || len(factor) != dim && len(factor) != dim*dim {
			f.add("factors", "component %d has %d numbers, want %d, or %d for a diagonal", k, len(factor), dim*dim, dim)
			continue
		}
		step := len(factor)/max(dim, 1) + 1 // from one element of the diagonal to the next
		if len(factor) == dim {
			step = 1
		}
		for i := 0; i < len(factor); i += step {
			if !(factor[i] > 0) || math.IsInf(factor[i], 0) {
				f.add("factors", "component %d: a diagonal element is %g, want a positive number", k, factor[i])
				break
			}
		}
	}
	return f.err()
}

// logScale is −log|L| − ½ dim log 2π of a component.
func (q *NormalMixture) logScale(k int) float64 {
	dim := q.Dim()
	sum := -0.5 * float64(dim) * math.Log(2*math.Pi)
	for i := range dim {
		at := i
		if !q.diagonal() {
			at = i*dim + i
		}
		sum -= math.Log(q.Factors[k][at])
	}
	return sum
}

// LogProb is log q(x) on the host.
func (q *NormalMixture) LogProb(x []float64) float64 {
	if q.Scales != nil {
		return q.Scales.LogProb(x)
	}
	var discrete []float64
	if d := q.Discrete; d != nil {
		discrete = d.LogDensities(x)
		q, x = q.normals(), d.RealPart(x)
	}
	dim := q.Dim()
	terms, z := make([]float64, 0, len(q.Weights)*len(q.Widths)), make([]float64, dim)
	logShares, logWidths := make([]float64, len(q.Widths)), make([]float64, len(q.Widths))
	for j, s := range q.Widths {
		logShares[j], logWidths[j] = math.Log(q.Shares[j]), math.Log(s)
	}
	for k, w := range q.Weights {
		square := 0.0
		for i := range z { // L z = x − m
			z[i] = x[i] - q.Means[k][i]
			if q.diagonal() {
				z[i] /= q.Factors[k][i]
			} else {
				row := q.Factors[k][i*dim : i*dim+i+1]
				z[i] = (z[i] - floats.Dot(row[:i], z[:i])) / row[i]
			}
			square += float64(z[i] * z[i])
		}
		scale := q.logPeak(k, w)
		if discrete != nil {
			scale += discrete[k]
		}
		for j, s := range q.Widths {
			terms = append(terms, scale+logShares[j]-float64(dim)*logWidths[j]-square/(2*s*s))
		}
	}
	return logSumOfLargest(terms)
}

// logPeak is log(weight) + logScale(k). The logarithm of a product takes a fraction of the time of a sum of logarithms.
func (q *NormalMixture) logPeak(k int, weight float64) float64 {
	const log2Pi, smallest, largest = 1.8378770664093453, 1e-200, 1e200
	dim, stride := q.Dim(), q.Dim()+1
	if q.diagonal() {
		stride = 1
	}
	volume := 1.0
	for i := range dim {
		if volume *= q.Factors[k][i*stride]; !(volume > smallest && volume < largest) {
			return math.Log(weight) + q.logScale(k)
		}
	}
	return math.Log(weight/volume) - float64(0.5*float64(dim)*log2Pi)
}

// logSumOfLargest is log Σ exp(terms), without the terms that are too small to change a float64.
func logSumOfLargest(terms []float64) float64 {
	const negligible = 40 // nats below the largest
	top, sum := slices.Max(terms), 0.0
	if math.IsInf(top, 0) || math.IsNaN(top) {
		return top
	}
	for _, term := range terms {
		if term-top > -negligible {
			sum += math.Exp(term - top)
		}
	}
	return top + math.Log(sum)
}

// Draw draws one state. uniform returns numbers in [0, 1), normal returns standard normals.
func (q *NormalMixture) Draw(uniform, normal func() float64, into []float64) {
	if q.Scales != nil {
		q.Scales.Draw(uniform, normal, into)
		return
	}
	k, j := chosen(q.Weights, uniform()), chosen(q.Shares, uniform())
	if q.Discrete == nil {
		q.drawNormal(k, j, normal, into)
		return
	}
	real := make([]float64, len(q.Means[k]))
	q.drawNormal(k, j, normal, real)
	q.Discrete.Given(k, nil).Draw(uniform, normal, real, into)
}

// drawNormal draws the real coordinates from component k at width j.
func (q *NormalMixture) drawNormal(k, j int, normal func() float64, into []float64) {
	dim := len(q.Means[k])
	z := make([]float64, dim)
	for i := range z {
		z[i] = q.Widths[j] * normal()
	}
	for i := range into[:dim] {
		into[i] = q.Means[k][i]
		if q.diagonal() {
			into[i] += float64(q.Factors[k][i] * z[i])
		} else {
			into[i] += floats.Dot(q.Factors[k][i*dim:i*dim+i+1], z[:i+1])
		}
	}
}

// chosen returns the first index whose cumulative share is above u.
func chosen(shares []float64, u float64) int {
	for i, p := range shares {
		if u -= p; u < 0 {
			return i
		}
	}
	return len(shares) - 1
}

// Moments returns the means and standard deviations.
func (q *NormalMixture) Moments() Gaussian {
	if q.Discrete != nil {
		return q.mixedMoments()
	}
	dim, wide := q.Dim(), q.square()
	out := Gaussian{Mean: make([]float64, dim), Std: make([]float64, dim)}
	for k, w := range q.Weights {
		floats.AddScaled(out.Mean, w, q.Means[k])
	}
	for k, w := range q.Weights {
		for i := range dim {
			d, row := q.Means[k][i]-out.Mean[i], q.Factors[k][i:i+1]
			if !q.diagonal() {
				row = q.Factors[k][i*dim : i*dim+i+1]
			}
			out.Std[i] += float64(w * (float64(d*d) + float64(wide*floats.Dot(row, row))))
		}
	}
	for i, v := range out.Std {
		out.Std[i] = math.Sqrt(v)
	}
	return out
}

// square is the mean square of the widths.
func (q *NormalMixture) square() (sum float64) {
	for j, s := range q.Widths {
		sum += float64(q.Shares[j] * s * s)
	}
	return sum
}

// shape returns a lower triangular A and its inverse. AAᵀ is the mean covariance within a component, or with whole the covariance of the
// mixture, so that in the coordinates A⁻¹x a component, or the mixture, is about round. Both are [dim·dim], or [dim] if covariances are
// diagonal.
func (q *NormalMixture) shape(whole bool) (a, inverse []float64) {
	dim, wide := q.Dim(), q.square()
	apart := make([][]float64, len(q.Means)) // differences between the components' means and the overall mean
	for k, m := range q.Means {
		apart[k] = make([]float64, dim)
		if whole {
			floats.SubTo(apart[k], m, q.Moments().Mean)
		}
	}
	if q.diagonal() {
		a, inverse = make([]float64, dim), make([]float64, dim)
		for i := range a {
			for k, w := range q.Weights {
				a[i] += float64(w * (float64(wide*q.Factors[k][i]*q.Factors[k][i]) + float64(apart[k][i]*apart[k][i])))
			}
			a[i] = math.Sqrt(a[i])
			inverse[i] = 1 / a[i]
		}
		return a, inverse
	}
	sum := mat.NewSymDense(dim, nil)
	for k, w := range q.Weights {
		var square mat.SymDense
		square.SymOuterK(w*wide, mat.NewDense(dim, dim, q.Factors[k]))
		sum.AddSym(sum, &square)
		sum.SymRankOne(sum, w, mat.NewVecDense(dim, apart[k]))
	}
	var chol mat.Cholesky
	if !chol.Factorize(sum) { // only possible by rounding, since each term is positive definite
		return slices.Clone(q.Factors[0]), dense.InvertLower(q.Factors[0], dim)
	}
	var lower mat.TriDense
	chol.LTo(&lower)
	a = make([]float64, dim*dim)
	for i := range dim {
		for j := range i + 1 {
			a[i*dim+j] = lower.At(i, j)
		}
	}
	return a, dense.InvertLower(a, dim)
}

// withoutDefensive returns the mixture of the fitted components.
func (q *NormalMixture) withoutDefensive() *NormalMixture {
	n := q.Defensive
	if n == 0 {
		return q
	}
	weights := slices.Clone(q.Weights[n:])
	floats.Scale(1/floats.Sum(weights), weights)
	return &NormalMixture{Weights: weights, Means: q.Means[n:], Factors: q.Factors[n:], Shares: q.Shares, Widths: q.Widths}
}

// Kind returns a mixture with the same number of components and widths, without their values, see [Packed].
func (q *NormalMixture) Kind() Density {
	k := &NormalMixture{Weights: make([]float64, len(q.Weights)), Shares: make([]float64, len(q.Shares)), Widths: make([]float64, len(q.Widths))}
	k.Defensive = q.Defensive
	k.Discrete = q.Discrete // constants of the graph
	k.Scales = q.Scales     // only its size is read
	for i := range q.Means {
		k.Means, k.Factors = append(k.Means, make([]float64, len(q.Means[i]))), append(k.Factors, make([]float64, len(q.Factors[i])))
	}
	return k
}

// LogDensity builds log q(x), normalised, with the numbers as constants: x [batch, dim] → [batch].
func (q *NormalMixture) LogDensity(x *Node) *Node {
	return q.Unpacked(ConstAs(x, q.Packed())).LogDensity(x)
}

// Packed returns the numbers that [NormalMixtureNodes] reads, in its order. Means are relative to the overall mean, since differences of
// large numbers lose their digits in float32.
func (q *NormalMixture) Packed() []float32 {
	if q.Scales != nil {
		return append(q.Scales.Packed(), q.gaussian().Packed()...)
	}
	if q.Discrete != nil {
		return q.normals().Packed()
	}
	dim, centre := q.Dim(), q.Moments().Mean
	a, inverse := q.withoutDefensive().shape(false)
	var means, offsets, logs []float64
	square := len(q.Factors[0])
	whiten, colour := make([]float64, len(q.Means)*square), make([]float64, len(q.Means)*square)
	for k, m := range q.Means {
		apart := slices.Clone(m)
		floats.Sub(apart, centre)
		means = append(means, apart...)
		if q.diagonal() {
			for i, s := range q.Factors[k] {
				whiten[k*dim+i], colour[k*dim+i] = 1/s, s
				offsets = append(offsets, apart[i]/s)
			}
		} else {
			inverse := dense.InvertLower(q.Factors[k], dim)
			for i := range dim {
				offsets = append(offsets, floats.Dot(inverse[i*dim:(i+1)*dim], apart))
			}
			copy(whiten[k*square:], inverse)
			copy(colour[k*square:], q.Factors[k])
		}
		for j, s := range q.Widths {
			logs = append(logs, math.Log(q.Weights[k])+q.logScale(k)+math.Log(q.Shares[j])-float64(dim)*math.Log(s))
		}
	}
	edges := func(shares []float64) []float64 { // the last one is exactly 1
		out := make([]float64, len(shares))
		floats.CumSum(out, shares)
		out[len(out)-1] = 2
		return out
	}
	var out []float32
	for _, part := range [][]float64{centre, a, inverse, means, offsets, whiten, colour, logs, q.Widths, edges(q.Weights), edges(q.Shares)} {
		for _, v := range part {
			out = append(out, float32(v))
		}
	}
	return out
}

// Unpacked returns a *[NormalMixtureNodes].
func (q *NormalMixture) Unpacked(packed *Node) Density {
	if q.Scales != nil {
		return q.unpackedScales(packed)
	}
	if q.Discrete != nil {
		l := q.normals().Unpacked(packed).(*NormalMixtureNodes)
		l.discrete = &discreteNodes{q.Discrete}
		return l
	}
	dim, k, j, at := q.Dim(), len(q.Means), len(q.Widths), 0
	take := func(dims ...int) *Node {
		size := 1
		for _, d := range dims {
			size *= d
		}
		at += size
		return Reshape(Slice(packed, AxisRange(at-size, at)), dims...)
	}
	l := &NormalMixtureNodes{dim: dim, components: k, diagonal: q.diagonal(), centre: take(1, dim)}
	matrix := func(n int) *Node {
		if l.diagonal {
			return take(1, n*dim)
		}
		return take(n*dim, dim)
	}
	l.shape, l.inverse = matrix(1), matrix(1)
	l.means, l.offsets = take(1, k, dim), take(1, k*dim)
	l.whiten, l.colour = matrix(k), matrix(k)
	l.logs, l.widths = take(1, k, j), take(1, 1, j)
	l.weightEdges, l.shareEdges = take(1, k), take(1, j)
	if at != packed.Shape().Size() {
		panic(fmt.Errorf("models: mixture base: %d numbers, want %d", packed.Shape().Size(), at))
	}
	return l
}

// NormalMixtureNodes is a [NormalMixture] in a graph, its numbers being nodes.
type NormalMixtureNodes struct {
	dim, components int
	diagonal        bool
	discrete        *discreteNodes // nil without discrete columns; with them, dim counts the real coordinates
	scales          *scales.Nodes  // replaces the density and the draws; nil for most mixtures

	centre                  *Node // [1, dim], the origin of the coordinates
	shape, inverse          *Node // A and A⁻¹, see [NormalMixture]: [dim, dim], or [1, dim] of a diagonal
	means                   *Node // [1, K, dim], from the centre
	offsets                 *Node // L⁻¹m, [1, K·dim]
	whiten, colour          *Node // L⁻¹ and L, [K·dim, dim], or [1, K·dim] of diagonals
	logs                    *Node // [1, K, J], log densities of the terms at their centres
	widths                  *Node // [1, 1, J]
	weightEdges, shareEdges *Node // cumulative sums, [1, K] and [1, J]
}

// each multiplies x [batch, dim] by the matrices of all components, [batch, K·dim].
func (l *NormalMixtureNodes) each(x, matrix *Node, n int) *Node {
	if !l.diagonal {
		return derivatives.TimesLower(x, matrix)
	}
	if n == 1 {
		return Mul(x, matrix)
	}
	wide := Mul(ExpandAxes(x, 1), Reshape(matrix, 1, n, l.dim))
	return Reshape(wide, x.Shape().Dimensions[0], n*l.dim)
}

// LogDensity builds log q(x), normalised: x [batch, dim] → [batch].
func (l *NormalMixtureNodes) LogDensity(x *Node) *Node {
	if l.scales != nil {
		return derivatives.LogSumExp(l.scales.LogTerms(x))
	}
	if d := l.discrete; d != nil {
		each, common := d.logDensities(x)
		return Add(l.logNormals(d.realPart(x), Add(l.logs, ExpandAxes(each, -1))), common)
	}
	return l.logNormals(x, l.logs)
}

// logNormals is LogDensity of the real coordinates, for terms with the log densities logs [batch or 1, K, J] at their centres.
func (l *NormalMixtureNodes) logNormals(x, logs *Node) *Node {
	analytic{"mixture base", l.dim}.check(x)
	batch := x.Shape().Dimensions[0]
	z := Sub(l.each(Sub(x, l.centre), l.whiten, l.components), l.offsets)
	square := ReduceSum(Reshape(Square(z), batch, l.components, l.dim), -1) // [batch, K]
	terms := Sub(logs, Div(ExpandAxes(square, -1), MulScalar(Square(l.widths), 2)))
	return derivatives.LogSumExp(Reshape(terms, batch, -1))
}

// FromNormal turns standard normals z [batch, dim] into draws, with uniform numbers u [batch, [NormalMixture.Uniforms]].
func (l *NormalMixtureNodes) FromNormal(z, u *Node) *Node {
	if l.scales != nil {
		return l.scales.FromNormal(z, Slice(u, AxisRange(), AxisElem(0)))
	}
	d := l.discrete
	if d == nil {
		return l.drawNormals(z, u)
	}
	component := within(Slice(u, AxisRange(), AxisElem(0)), l.weightEdges)
	return Add(d.joined(l.drawNormals(d.realPart(z), u), z, categorical.Noise), d.draw(component, Slice(u, AxisRange(), AxisRange(2))))
}

// drawNormals is FromNormal for the real coordinates.
func (l *NormalMixtureNodes) drawNormals(z, u *Node) *Node {
	batch := z.Shape().Dimensions[0]
	component := within(Slice(u, AxisRange(), AxisElem(0)), l.weightEdges)                             // [batch, K]
	width := within(Slice(u, AxisRange(), AxisElem(1)), l.shareEdges)                                  // [batch, J]
	width = ReduceSum(Mul(width, Reshape(l.widths, 1, -1)), -1)                                        // [batch]
	spread := Reshape(l.each(Mul(z, ExpandAxes(width, -1)), l.colour, l.components), batch, -1, l.dim) // [batch, K, dim]
	drawn := ReduceSum(Mul(Add(spread, l.means), ExpandAxes(component, -1)), 1)
	return Add(drawn, l.centre)
}

// within is 1 for the interval between two edges [1, n] that u [batch, 1] lies in, else 0, [batch, n].
func within(u, edges *Node) *Node {
	batch, n := u.Shape().Dimensions[0], edges.Shape().Dimensions[1]
	below := ConvertDType(LessThan(BroadcastToDims(u, batch, n), BroadcastToDims(edges, batch, n)), u.DType())
	if n == 1 {
		return below
	}
	before := Concatenate([]*Node{ZerosLike(Slice(below, AxisRange(), AxisRange(0, 1))), Slice(below, AxisRange(), AxisRange(0, n-1))}, -1)
	return Sub(below, before)
}

// Round converts states to coordinates in which the components are about round.
func (l *NormalMixtureNodes) Round(x *Node) *Node {
	if d := l.discrete; d != nil {
		return d.joined(l.each(Sub(d.realPart(x), l.centre), l.inverse, 1), x, 1/categorical.Noise)
	}
	return l.each(Sub(x, l.centre), l.inverse, 1)
}

// Unround is the inverse of Round.
func (l *NormalMixtureNodes) Unround(z *Node) *Node {
	if d := l.discrete; d != nil {
		return d.joined(Add(l.each(d.realPart(z), l.shape, 1), l.centre), z, categorical.Noise)
	}
	return Add(l.each(z, l.shape, 1), l.centre)
}

// WithMixture is [WithBase] for a mixture as the base.
func WithMixture(f Energy, q *NormalMixture) Energy { return like(f, based{f, q}) }

// Whitening returns the mean m and the matrix W, [dim·dim], or its diagonal, [dim], that [Whitened] uses. All are float32 numbers, since their
// other digits depend on the architecture.
func (q *NormalMixture) Whitening() (centre, w []float64) {
	if q.Discrete != nil {
		return q.mixedWhitening()
	}
	_, w = q.shape(true)
	return backend.Single(q.Moments().Mean), backend.Single(w)
}

// Whitened is the network f(W(x − m)) with the mean m and the covariance W⁻¹W⁻ᵀ of a mixture: the network then gets numbers of size 1 in
// all directions, for any units and correlations of the columns. The parameters are those of f.
func Whitened(f Energy, q *NormalMixture) Energy {
	w := whitened{f: f, dim: q.Dim()}
	w.centre, w.matrix = q.Whitening()
	if q.Discrete != nil {
		w.real = realMask(q.Discrete)
	}
	return like(f, w)
}

type whitened struct {
	f              Energy
	dim            int
	centre, matrix []float64
	real           []float64 // see realMask; nil without discrete columns
}

func (w whitened) Dim() int        { return w.f.Dim() }
func (w whitened) Params() []Param { return w.f.Params() }
func (w whitened) Coupled() bool   { return IsCoupled(w.f) }

func (w whitened) Energy(x *Node, weights []*Node) *Node { return w.Prepare(weights)(x) }

func (w whitened) Prepare(weights []*Node) Fn {
	f := At(w.f, weights)
	return func(x *Node) *Node {
		if w.real != nil {
			x = withoutNoise(x, w.real)
		}
		z := Sub(x, constRow(x, w.centre))
		if len(w.matrix) == w.dim {
			return f(Mul(z, constRow(x, w.matrix)))
		}
		matrix := Reshape(ConstAs(x, w.matrix), w.dim, w.dim)
		if w.real != nil {
			return f(times(z, matrix))
		}
		return f(derivatives.TimesLower(z, matrix))
	}
}
