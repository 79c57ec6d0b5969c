package normals

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mathext"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file draws from a mixture of normal distributions given that its coordinates have certain values, or lie in intervals:
//
//	mixture := normals.NewMixture(q)
//	given := mixture.Given(normals.Box{Lo: lo, Hi: hi})
//	given.Draw(stream, states, logWeights)
//
// If all known coordinates have values, the draws are exact and have equal weights. Intervals make them an importance sample, by the GHK
// simulator (Hajivassiliou, McFadden and Ruud 1996) within each component. The mean weight estimates the likelihood of what is known.

// Box says what is known about a state: coordinate j lies in [Lo[j], Hi[j]]. Equal ends are a value, and two infinite ends say nothing.
type Box struct{ Lo, Hi []float64 }

// Mixture is a mixture with its covariances. Several goroutines may use it.
type Mixture struct {
	q           *models.NormalMixture
	dim         int         // real coordinates
	covariances [][]float64 // [K][dim·dim]; nil if they are diagonal
	logWeights  []float64   // of each component at each width, [K·J]
	triangles   [][]float64 // the factors of the mixture in the form of [Given.factors]
}

// NewMixture prepares a mixture, which must not change afterwards.
func NewMixture(q *models.NormalMixture) *Mixture {
	m := &Mixture{q: q, dim: len(q.Means[0])}
	for _, weight := range q.Weights {
		for _, share := range q.Shares {
			m.logWeights = append(m.logWeights, math.Log(weight*share))
		}
	}
	if len(q.Factors[0]) == m.dim {
		m.triangles = q.Factors
		return m
	}
	m.triangles = make([][]float64, len(q.Factors))
	for k, factor := range q.Factors {
		c := make([]float64, m.dim*m.dim)
		for i := range m.dim {
			m.triangles[k] = append(m.triangles[k], factor[i*m.dim:][:i+1]...)
			for j := range i + 1 {
				c[i*m.dim+j] = dense.Dot(factor[i*m.dim:][:j+1], factor[j*m.dim:])
				c[j*m.dim+i] = c[i*m.dim+j]
			}
		}
		m.covariances = append(m.covariances, c)
	}
	return m
}

// Given is a mixture within a box. One goroutine may use it.
type Given struct {
	*Mixture
	box   Box
	order []int // of the coordinates: values, then intervals from the narrowest on, then the free ones
	known int   // how many of them are not free
	exact bool  // none has an interval

	factors [][]float64 // Cholesky factors in that order, [K][rows of the lower triangle]; of a diagonal, [K][dim]
	// A part is a component at one of the widths. shares has the probabilities with which parts are drawn, [K·J].
	shares  []float64
	pilots  []float64 // log weight of one path of each part, [K·J]
	squares []float64 // squared Mahalanobis distance of the known coordinates on that path, [K·J]
	tilts   []float64 // added to the log weights of each part, [K·J]; nil for none
	normals []float64 // [dim], of the latest path
	places  []float64 // [dim], within the intervals on a path without a stream; nil for the middle

	// Of the discrete columns, which box does not have; nil without them.
	values       []int                // [columns], with categorical.Unknown
	discreteLogs []float64            // log probability of these in each component, [K]
	discrete     []*categorical.Given // for each component; if all values are known, nil until it is drawn from
}

// Given returns the mixture within a box. It takes about K·dim³/6 multiplications.
func (m *Mixture) Given(box Box) *Given {
	g := &Given{Mixture: m, box: box, exact: true, normals: make([]float64, m.dim)}
	if d := m.q.Discrete; d != nil {
		g.conditionDiscrete(valuesIn(d, box))
		box = Box{d.RealPart(box.Lo), d.RealPart(box.Hi)}
		g.box = box
	}
	spans := make([]float64, m.dim)
	for j := range spans {
		g.order = append(g.order, j)
		if spans[j] = box.Hi[j] - box.Lo[j]; !math.IsInf(box.Lo[j], -1) || !math.IsInf(box.Hi[j], 1) {
			spans[j] = min(spans[j], math.MaxFloat64)
			g.known, g.exact = g.known+1, g.exact && spans[j] == 0
		}
	}
	slices.SortStableFunc(g.order, func(a, b int) int { return cmp.Compare(spans[a], spans[b]) })
	for k := range m.q.Weights {
		g.factors = append(g.factors, g.factor(k))
	}
	g.setPilots()
	g.shareParts()
	return g
}

// conditionDiscrete conditions every component on the results of [valuesIn].
func (g *Given) conditionDiscrete(values []int, ranges map[int][2]int) {
	d, components := g.q.Discrete, len(g.q.Weights)
	g.values, g.discreteLogs, g.discrete = values, make([]float64, components), make([]*categorical.Given, components)
	if !slices.Contains(values, categorical.Unknown) {
		d.LogProbs(g.discreteLogs, values)
		return
	}
	for k := range components {
		g.discrete[k] = d.Within(k, values, ranges)
		g.discreteLogs[k] = g.discrete[k].LogLikelihood
	}
}

// setPilots sets pilots and squares. Given only values, one path serves all widths of a component.
func (g *Given) setPilots() {
	widths, state := g.q.Widths, make([]float64, g.dim)
	g.pilots, g.squares = make([]float64, len(g.logWeights)), make([]float64, len(g.logWeights))
	logScales := make([]float64, len(widths)) // relative to the first width
	for w, width := range widths {
		logScales[w] = math.Log(g.q.Shares[w]/g.q.Shares[0]) - float64(float64(g.known)*math.Log(width/widths[0]))
	}
	for part := range g.pilots {
		w := part % len(widths)
		if first := part - w; g.exact && w > 0 {
			g.squares[part] = g.squares[first]
			g.pilots[part] = g.pilots[first] + logScales[w] - float64(0.5*g.squares[first]*(1/(widths[w]*widths[w])-1/(widths[0]*widths[0])))
			continue
		}
		g.pilots[part] = g.path(part, g.known, nil, state)
		g.squares[part] = widths[w] * widths[w] * dense.Dot(g.normals[:g.known], g.normals)
	}
}

// valuesIn returns the value of each discrete column, whose coordinates must be either free or in intervals around whole numbers. An
// indexed column with several values in its interval is unknown, and has a range.
func valuesIn(d *categorical.Model, box Box) (values []int, ranges map[int][2]int) {
	middle := floats.AddTo(make([]float64, d.Dim), box.Lo, box.Hi)
	floats.Scale(0.5, middle)
	ranges = map[int][2]int{}
	values = slices.Repeat([]int{categorical.Unknown}, len(d.Columns))
	for i, c := range d.Columns {
		switch first, last := math.Ceil(box.Lo[c.At]), math.Floor(box.Hi[c.At]); {
		case math.IsNaN(middle[c.At]):
		case c.Indexed && first < last:
			ranges[i] = [2]int{int(first), int(last)}
		default:
			values[i] = c.Value(middle)
		}
	}
	return values, ranges
}

// factor returns the Cholesky factor of component k in the order of the box.
func (g *Given) factor(k int) []float64 {
	if g.covariances == nil {
		out := make([]float64, g.dim)
		for i, j := range g.order {
			out[i] = g.q.Factors[k][j]
		}
		return out
	}
	return dense.FactorInOrder(g.covariances[k], g.dim, g.order)
}

// shareParts sets the probabilities of the parts from the weight of one path through the middle of each interval. That weight is exact for
// values. For intervals it can be too small, so a fifth of the draws is spread more evenly (Hesterberg 1995).
func (g *Given) shareParts() {
	g.shares = slices.Clone(g.pilots)
	even, top := make([]float64, len(g.shares)), slices.Max(g.shares)
	for part, v := range g.shares {
		if g.shares[part] = math.Exp(v - top); !g.exact {
			even[part] = math.Exp((v - top) / 3)
		}
	}
	floats.Scale(1/floats.Sum(g.shares), g.shares)
	if !g.exact {
		floats.Scale(0.8, g.shares)
		floats.AddScaled(g.shares, 0.2/floats.Sum(even), even)
	}
}

// Moderate allows for the error of a mixture that was fitted to so many rows, as a predictive distribution does. The log density of a
// component with n rows has a variance of about q²/n at the squared distance q, so where a few rows decide, the mixture is too sure which
// component explains the known coordinates. Their likelihoods are raised to the power 1/√(1 + q²/n), as MacKay 1992 moderates the outputs
// of a classifier; with many rows that changes nothing. Afterwards the mean weight of draws is no likelihood.
//
// The first skip components keep their ratio to the best other one, and so do the tails that are more than maxWidth times as wide as the
// narrowest. Such a tail reaches every row, so all remote components would be raised by theirs, and their regressions be followed far out.
func (g *Given) Moderate(rows float64, skip int, maxWidth float64) {
	widths, total := len(g.q.Widths), floats.LogSumExp(g.pilots)
	var own, square float64 // means over the parts
	for part, pilot := range g.pilots {
		share := math.Exp(pilot - total)
		own, square = own+float64(share*rows*g.q.Weights[part/widths]), square+float64(share*g.squares[part])
	}
	power, before, after := 1/math.Sqrt(1+square*square/own), math.Inf(-1), math.Inf(-1)
	limit := maxWidth * slices.Min(g.q.Widths)
	var moderated []int // parts
	g.tilts = make([]float64, len(g.pilots))
	for k := skip; k < len(g.q.Weights); k++ {
		first := len(moderated)
		var pilots []float64
		for w, width := range g.q.Widths {
			if width <= limit {
				moderated, pilots = append(moderated, k*widths+w), append(pilots, g.pilots[k*widths+w])
			}
		}
		joint := floats.LogSumExp(pilots)
		tilt := (power - 1) * (joint - math.Log(g.q.Weights[k]))
		for _, part := range moderated[first:] {
			g.tilts[part] = tilt
		}
		before, after = max(before, joint), max(after, joint+tilt)
	}
	for _, part := range moderated {
		g.tilts[part] += before - after
		g.pilots[part] += g.tilts[part]
	}
	g.shareParts()
}

// path draws the first n coordinates, in the order of the box, from a part, each given the earlier ones. It returns the logarithm of the
// part's weighted density there, divided by that of the draws. A nil stream takes the middle of each interval.
func (g *Given) path(part, n int, stream *rng.Stream, state []float64) float64 {
	k, w := part/len(g.q.Widths), part%len(g.q.Widths)
	width, factor, mean := g.q.Widths[w], g.factors[k], g.q.Means[k]
	logWeight := g.logWeights[part]
	if g.tilts != nil {
		logWeight += g.tilts[part]
	}
	if g.discrete != nil {
		logWeight += g.discreteLogs[k]
	}
	for i, j := range g.order[:n] {
		centre, std := mean[j], 0.0
		if g.covariances == nil {
			std = width * factor[i]
		} else {
			row := factor[i*(i+1)/2:]
			centre, std = centre+float64(width*dense.Dot(g.normals[:i], row)), width*row[i]
		}
		lo, hi, t := g.box.Lo[j], g.box.Hi[j], 0.0
		switch {
		case i >= g.known:
			t = stream.Normal()
		case lo == hi:
			t = (lo - centre) / std
			logWeight += logNormal(t) - math.Log(std)
		default:
			u, logMass := 0.5, 0.0
			if stream != nil {
				u = stream.Float64()
			} else if g.places != nil {
				u = g.places[i]
			}
			t, logMass = truncated((lo-centre)/std, (hi-centre)/std, u)
			logWeight += logMass
		}
		g.normals[i], state[j] = t, min(max(centre+float64(std*t), lo), hi)
	}
	return logWeight
}

// logNormal is the log density of the standard normal distribution.
func logNormal(t float64) float64 { return -0.5 * (float64(t*t) + log2Pi) }

const log2Pi = 1.8378770664093453

// truncated turns a uniform u into a draw t of the interval [a, b], with the logarithm of the standard normal density at t divided by that
// of the draw. Its mean is the probability of the interval.
func truncated(a, b, u float64) (t, logWeight float64) {
	if a+b > 0 { // the distribution function is precise only in the lower tail
		t, logWeight = truncated(-b, -a, u)
		return -t, logWeight
	}
	u = max(u, 1e-12)
	switch span := b - a; {
	case span*max(1, -a) < 0.25: // the density is nearly constant
		t = a + float64(u*span)
		return t, logNormal(t) + math.Log(span)
	case b < -30: // and here nearly exponential, while the distribution function underflows
		within := -math.Expm1(b * span)
		t = b - math.Log1p(-u*within)/b
		return t, logNormal(t) - float64(b*(b-t)) + math.Log(within/-b)
	}
	below, upTo := 0.5*math.Erfc(-a/math.Sqrt2), 0.5*math.Erfc(-b/math.Sqrt2)
	t = mathext.NormalQuantile(min(below+float64(u*(upTo-below)), 1-1e-16))
	return min(max(t, a), b), math.Log(upTo - below)
}

// Share returns about which share of the probability component k has.
func (g *Given) Share(k int) float64 {
	return floats.Sum(g.shares[k*len(g.q.Widths):][:len(g.q.Widths)])
}

// Draw writes n states, [n·dim], and their log weights, [n]. The mean weight is an unbiased estimate of the mixture's probability of the
// intervals times its density of the values. Components get their shares of the draws by systematic sampling, one after another, so the
// order of the draws is not random.
func (g *Given) Draw(stream *rng.Stream, states, logWeights []float64) {
	part, upTo, offset := 0, g.shares[0], stream.Float64()
	real := make([]float64, g.dim)
	for i := range logWeights {
		for at := (float64(i) + offset) / float64(len(logWeights)); at >= upTo && part < len(g.shares)-1; upTo += g.shares[part] {
			part++
		}
		logWeights[i] = math.Inf(-1) // only rounding of the sum leads to a part without a share
		if weight := g.path(part, g.dim, stream, real); g.shares[part] > 0 {
			logWeights[i] = weight - math.Log(g.shares[part])
		}
		if state := states[i*g.q.Dim():]; g.discrete == nil {
			copy(state, real)
		} else {
			g.discreteOf(part/len(g.q.Widths)).Draw(stream.Float64, stream.Normal, real, state)
		}
	}
}

// discreteOf returns the discrete columns of component k, given their known values.
func (g *Given) discreteOf(k int) *categorical.Given {
	if g.discrete[k] == nil {
		g.discrete[k] = g.q.Discrete.Given(k, g.values)
	}
	return g.discrete[k]
}

// Resampled returns n states without weights, [n·dim], chosen by their weights from the given number of draws, in random order. logMass is
// the logarithm of the mean weight.
func (g *Given) Resampled(stream *rng.Stream, draws, n int) (states []float64, logMass float64) {
	if g.exact {
		draws = n
	}
	all, logWeights := make([]float64, draws*g.q.Dim()), make([]float64, draws)
	g.Draw(stream, all, logWeights)
	w := importance.Normalise(logWeights)
	return rng.Rows(all, g.q.Dim(), importance.Resample(stream, w.Shares, n)), w.LogZ
}

// LogMarginal returns about the log probability of an interval of coordinate j of a mixture, or the log density where lo equals hi.
func LogMarginal(q *models.NormalMixture, j int, lo, hi float64) float64 {
	if d := q.Discrete; d != nil {
		if i := slices.IndexFunc(d.Columns, func(c categorical.Column) bool { return c.At == j }); i >= 0 { // an indexed one
			return math.Log(d.Marginals(q.Weights)[i][int(math.Round((lo+hi)/2))])
		}
		j = slices.Index(d.Real(), j)
	}
	var terms []float64
	for k, factor := range q.Factors {
		std := factor[j]
		if dim := len(q.Means[k]); len(factor) > dim {
			std = floats.Norm(factor[j*dim:(j+1)*dim], 2)
		}
		for w, width := range q.Widths {
			a, b := (lo-q.Means[k][j])/(std*width), (hi-q.Means[k][j])/(std*width)
			mass := logNormal(a) - math.Log(std*width)
			if lo < hi {
				_, mass = truncated(a, b, 0.5)
			}
			terms = append(terms, math.Log(q.Weights[k]*q.Shares[w])+mass)
		}
	}
	return floats.LogSumExp(terms)
}
