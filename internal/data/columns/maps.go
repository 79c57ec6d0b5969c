package columns

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/mathext"
)

// Kind is a family of maps.
type Kind string

const (
	Linear       Kind = "linear"        // standardises
	Log          Kind = "log"           // a logarithm, shifted or mirrored so that the column has no skewness
	NormalScores Kind = "normal_scores" // gives the column a standard normal distribution
	Quantiles    Kind = "quantiles"     // normal scores with knots at evenly spaced ranks, for a column with many peaks
)

// Map is an increasing map z(x) of the real line onto itself. It is linear between its knots. Beyond the last knot it is
//
//	z = Z + 10·log(1 + s·(x − X)/10)
//
// with the slope s of the last segment, and likewise before the first: a gross outlier has a high energy that float32 still resolves.
type Map struct {
	Kind Kind      `json:"kind"`
	X    []float64 `json:"x"` // at least two knots, increasing
	Z    []float64 `json:"z"` // increasing
}

// tailScale is the 10 in the formula of [Map].
const tailScale = 10

// segment returns the index of the segment of knots that has v, or is nearest to it.
func segment(knots []float64, v float64) int {
	i, _ := slices.BinarySearch(knots, v)
	return min(max(i-1, 0), len(knots)-2)
}

// At returns z(x), the slope there, and the derivative of the slope's logarithm.
func (m *Map) At(x float64) (z, slope, bend float64) {
	i := segment(m.X, x)
	slope = (m.Z[i+1] - m.Z[i]) / (m.X[i+1] - m.X[i])
	inside := min(max(x, m.X[i]), m.X[i+1])
	z = m.Z[i] + float64(slope*(inside-m.X[i]))
	if x == inside {
		return z, slope, 0
	}
	beyond := slope * math.Abs(x-inside) / tailScale
	slope /= 1 + beyond
	return z + math.Copysign(tailScale*math.Log1p(beyond), x-inside), slope, math.Copysign(slope/tailScale, inside-x)
}

// Inverse returns the x whose image is z.
func (m *Map) Inverse(z float64) float64 {
	i := segment(m.Z, z)
	slope := (m.Z[i+1] - m.Z[i]) / (m.X[i+1] - m.X[i])
	inside := min(max(z, m.Z[i]), m.Z[i+1])
	return m.X[i] + (inside-m.Z[i]+math.Copysign(tailScale*math.Expm1(math.Abs(z-inside)/tailScale), z-inside))/slope
}

// Fit fits a map of a kind to the values of a column with the given form, so that they get a mean near 0 and a standard deviation near 1.
// ok is false if the kind does not suit them: a logarithm needs skewness, and normal scores a column that is not normal. Gross outliers are ignored.
func Fit(kind Kind, f Form, values []float64) (m Map, ok bool) {
	spread, ends := f.spread(withoutOutliers(sortCopy(values)))
	switch {
	case kind == Linear || spread[0] == spread[len(spread)-1]:
		mean, std := robustMoments(spread)
		const wide = 6 // standard deviations within which the map is linear, at least
		m.X = []float64{min(spread[0], mean-wide*std), max(spread[len(spread)-1], mean+wide*std)}
		m.Z = []float64{(m.X[0] - mean) / std, (m.X[1] - mean) / std}
		m.Kind = Linear
	case kind == Log:
		m = logarithm(spread)
	case kind == Quantiles:
		m = normalScores(spread, append(ends, evenRanks(spread)...))
		m.Kind = Quantiles
	default:
		m = normalScores(spread, ends)
	}
	m.round()
	return m, m.Kind == kind && (len(m.X) > 2 || kind == Linear)
}

// round rounds the images of the knots to float32, since their last bits depend on the architecture, and removes the knots that then no
// longer increase.
func (m *Map) round() {
	var x, z []float64
	for i, v := range m.Z {
		if v = float64(float32(v)); i == 0 || v > z[len(z)-1] && m.X[i] > x[len(x)-1] {
			x, z = append(x, m.X[i]), append(z, v)
		}
	}
	m.X, m.Z = x, z
}

// spread dequantises sorted values evenly: equal ones get equal distances within their interval. The result is sorted, and ends has the
// first and the last number of each point mass. Other values that repeat were rounded, also if no step says so, for example before the
// column was standardised: they are spread up to the nearest other value, so that a map does not make peaks of them.
func (f *Form) spread(sorted []float64) (out, ends []float64) {
	out = make([]float64, 0, len(sorted))
	for before := math.Inf(-1); len(sorted) > 0; {
		v, count := sorted[0], 1
		for count < len(sorted) && sorted[count] == v {
			count++
		}
		width := f.Interval(v)
		_, mass := f.mass(v, f.Width/1000)
		gap := v - before
		if count < len(sorted) {
			gap = min(gap, sorted[count]-v)
		}
		if before = v; !mass && !math.IsInf(gap, 0) {
			width = max(width, gap)
		}
		for j := range count {
			u := (float64(j) + 0.5) / float64(count)
			if mass && count > 1 { // up to the edges, where the density jumps
				u = 0.001 + 0.998*float64(j)/float64(count-1)
			}
			out = append(out, v+float64(width*(u-0.5)))
		}
		if mass {
			ends = append(ends, out[len(out)-count], out[len(out)-1])
		}
		sorted = sorted[count:]
	}
	slices.Sort(out)
	return out, ends
}

// logarithm returns the standardised ±log|x − origin| that makes the 5 % quantile, the median and the 95 % quantile equally far apart, or
// as nearly as an origin outside of the values allows. It has no knots if the values are not skewed.
func logarithm(sorted []float64) Map {
	n := len(sorted)
	lo, median, hi := sorted[n/20], sorted[n/2], sorted[n-1-n/20]
	if hi-median < median-lo {
		mirrored := make([]float64, n)
		for i, v := range sorted {
			mirrored[n-1-i] = -v
		}
		m := Map{}
		if mirrored[n-1-n/20]-mirrored[n/2] >= mirrored[n/2]-mirrored[n/20] {
			m = logarithm(mirrored)
		}
		slices.Reverse(m.X)
		slices.Reverse(m.Z)
		for i := range m.X {
			m.X[i], m.Z[i] = -m.X[i], -m.Z[i]
		}
		return m
	}
	below, above, first := median-lo, hi-median, sorted[n/200]
	if !(below > 0 && above > 1.1*below) {
		return Map{}
	}
	origin := min(median-below*above/(above-below), first-(median-first)/100)
	if zero := 0.0; first > 0 && math.Abs(math.Log(first/(first-origin))) < math.Log(3) { // products of columns become sums
		origin = zero
	}
	// The map is linear below the lowest rows, where the logarithm would end.
	from, to := math.Log(first-origin), math.Log(sorted[n-1]-origin)
	const knots = 64
	m := Map{Kind: Log}
	for k := range knots + 1 {
		x := origin + float64(float32(math.Exp(from+float64(k)*(to-from)/knots)))
		m.X, m.Z = append(m.X, x), append(m.Z, math.Log(x-origin))
	}
	if m.round(); len(m.X) < 2 {
		return Map{}
	}
	images := make([]float64, n)
	for i, v := range sorted {
		images[i], _, _ = m.At(v)
	}
	mean, std := robustMoments(images)
	for k := range m.Z {
		m.Z[k] = (m.Z[k] - mean) / std
	}
	return m
}

// evenRanks returns 2√n of n sorted values. The search of normalScores misses a comb of peaks, since no single knot gains much there.
func evenRanks(sorted []float64) (knots []float64) {
	step := max(10, int(math.Sqrt(float64(len(sorted)))/2))
	for i := step; i < len(sorted)-step; i += step {
		knots = append(knots, sorted[i])
	}
	return knots
}

// normalScores returns a map through some of the points (value, normal quantile of its rank). The values in forced are knots. Others are
// added one by one while they raise the likelihood by more than their cost, as in BIC, so that a normal column stays linear.
func normalScores(sorted, forced []float64) Map {
	n := len(sorted)
	score := func(i int) float64 { return mathext.NormalQuantile((float64(i) + 0.5) / float64(n)) }
	knots := []int{0, n - 1}
	for _, v := range forced {
		i, _ := slices.BinarySearch(sorted, v)
		knots = append(knots, i)
	}
	slices.Sort(knots)
	knots = slices.Compact(knots)
	cost := 1 + 0.5*math.Log(float64(n))
	var divide func(a, b int)
	divide = func(a, b int) {
		const minRows, tried = 3, 200 // rows of a segment; places of a knot
		if b-a < 2*minRows || sorted[a] == sorted[b] {
			return
		}
		sums, squares := make([]float64, b-a+1), make([]float64, b-a+1)
		for i := 1; i <= b-a; i++ {
			d := sorted[a+i] - sorted[a]
			sums[i], squares[i] = sums[i-1]+d, squares[i-1]+float64(d*d)
		}
		// likelihood is that of the rows after i up to j under a segment from knot i to knot j.
		likelihood := func(i, j int) float64 {
			count, slope := float64(j-i), (score(j)-score(i))/(sorted[j]-sorted[i])
			offset := score(i) - slope*(sorted[i]-sorted[a])
			return count*math.Log(slope) - 0.5*(count*offset*offset+2*offset*slope*(sums[j-a]-sums[i-a])+slope*slope*(squares[j-a]-squares[i-a]))
		}
		best, gain := 0, likelihood(a, b)+cost
		try := func(from, to, step int) {
			for c := max(from, a+minRows); c <= min(to, b-minRows); c += step {
				if sorted[c] > sorted[a] && sorted[c] < sorted[b] {
					if l := likelihood(a, c) + likelihood(c, b); l > gain {
						best, gain = c, l
					}
				}
			}
		}
		step := max(1, (b-a)/tried)
		if try(a, b, step); best == 0 {
			return
		}
		try(best-step, best+step, 1)
		knots = append(knots, best)
		at := best
		divide(a, at)
		divide(at, b)
	}
	for i := range len(knots) - 1 {
		divide(knots[i], knots[i+1])
	}
	slices.SortFunc(knots, cmp.Compare)
	m := Map{Kind: NormalScores}
	for _, i := range knots {
		m.X, m.Z = append(m.X, sorted[i]), append(m.Z, score(i))
	}
	return m
}
