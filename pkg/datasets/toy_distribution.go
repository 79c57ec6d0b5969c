package datasets

import (
	"math"
	"slices"
	"sync"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/integrate/quad"
	"gonum.org/v1/gonum/stat/distuv"
)

// Distribution is what is known of the distribution that a toy set is drawn from.
type Distribution struct {
	// LogDensity is the logarithm of the normalised density at x [dim], in nats; nil if it is unknown or there is none.
	LogDensity func(x []float64) float64

	Modes       [][]float64 // centres of the separate peaks; nil if the distribution has none
	ModeWeights []float64   // the probability of each mode
	// ModeRadius is the distance from a mode within which a point belongs to it. In the plane it is four standard deviations, which leave
	// out 0.03 % of a mode, and at most half the distance between the nearest two modes.
	ModeRadius float64

	entropy func() float64
}

// Entropy is the differential entropy in nats, NaN if it is unknown. The expected negative log-likelihood of a model on new data is never
// lower. The first call computes it by quadrature in less than a second, to about 1e-6.
func (l *Distribution) Entropy() float64 {
	if l == nil || l.entropy == nil {
		return math.NaN()
	}
	return l.entropy()
}

// distributionOf returns the distribution of the toy set that cfg describes, nil if it is not known. cfg has its defaults filled in.
//
// Some generators space values evenly instead of drawing them (the angles of the moons, the points per component); then this is the limit
// for many rows.
func distributionOf(cfg Config) *Distribution {
	known := cfg.kind().distribution
	if known == nil {
		return nil
	}
	l := known(cfg)
	if l != nil && l.entropy != nil {
		l.entropy = sync.OnceValue(l.entropy)
	}
	return l
}

func moonsDistribution(c Config) *Distribution {
	if *c.Noise == 0 {
		return nil
	}
	m := newMoons(*c.Noise)
	return &Distribution{LogDensity: m.logDensity, entropy: m.entropy}
}

func circleDistribution(c Config) *Distribution {
	sigma, radius := *c.Noise, *c.Radius
	if sigma == 0 {
		return nil
	}
	return &Distribution{
		LogDensity: func(x []float64) float64 { return circleLogDensity(math.Hypot(x[0], x[1]), radius, sigma) },
		entropy:    func() float64 { return circleEntropy(radius, sigma) },
	}
}

func boardDistribution(c Config) *Distribution {
	b := board{limit: *c.RangeLimit, sigma: *c.Noise}
	return &Distribution{LogDensity: b.logDensity, entropy: b.entropy}
}

func gridDistribution(c Config) *Distribution {
	l := mixtureDistribution(gridCentres(c), *c.Noise)
	if std, axis := *c.Noise, linspace(-*c.RangeLimit, *c.RangeLimit, *c.PerDim); std > 0 {
		// The density over a square grid of points factorises into two sums.
		l.LogDensity = func(x []float64) float64 { return combLogDensity(x[0], axis, std) + combLogDensity(x[1], axis, std) }
		l.entropy = func() float64 { return 2 * combEntropy(axis, std) }
	}
	return l
}

// mixtureDistribution holds the modes of an equal mixture, without its density.
func mixtureDistribution(centres [][]float64, std float64) *Distribution {
	l := &Distribution{Modes: centres, ModeWeights: make([]float64, len(centres)), ModeRadius: 4 * std}
	// These mixtures are rings or grids, so the first centre is as close to its nearest neighbour as any other centre.
	nearest := math.Inf(1)
	for i, c := range centres {
		l.ModeWeights[i] = 1 / float64(len(centres))
		if i > 0 {
			nearest = min(nearest, floats.Distance(c, centres[0], 2))
		}
	}
	if std == 0 || l.ModeRadius > nearest/2 {
		l.ModeRadius = nearest / 2
	}
	if math.IsInf(l.ModeRadius, 1) { // there is a single centre
		l.ModeRadius = 0
	}
	return l
}

// ringLogDensity is the log density at x of an equal mixture of round Gaussians.
func ringLogDensity(x []float64, centres [][]float64, std float64) float64 {
	terms := make([]float64, len(centres))
	for i, c := range centres {
		dx, dy := (x[0]-c[0])/std, (x[1]-c[1])/std
		terms[i] = -(dx*dx + dy*dy) / 2
	}
	return floats.LogSumExp(terms) - math.Log(2*math.Pi*std*std*float64(len(centres)))
}

// ringEntropy uses the symmetry of a ring: H = −E log p under the first component alone. The trapezoidal rule converges faster than any
// power of the step, because the integrand is smooth and decays to 0.
func ringEntropy(centres [][]float64, std float64) float64 {
	const perStd, reach = 6, 9
	h := std / perStd
	sum := 0.0
	for i := -reach * perStd; i <= reach*perStd; i++ {
		for j := -reach * perStd; j <= reach*perStd; j++ {
			x, y := float64(i)/perStd, float64(j)/perStd
			weight := math.Exp(-(x*x + y*y) / 2)
			sum -= weight * ringLogDensity([]float64{centres[0][0] + h*float64(i), centres[0][1] + h*float64(j)}, centres, std)
		}
	}
	return sum / (2 * math.Pi * perStd * perStd)
}

// combLogDensity is the log density at x of an equal mixture of Gaussians on the line, at the points of axis.
func combLogDensity(x float64, axis []float64, std float64) float64 {
	terms := make([]float64, len(axis))
	for i, c := range axis {
		z := (x - c) / std
		terms[i] = -z * z / 2
	}
	return floats.LogSumExp(terms) - math.Log(math.Sqrt(2*math.Pi)*std*float64(len(axis)))
}

func combEntropy(axis []float64, std float64) float64 {
	const perStd, reach = 6, 9
	sum := 0.0
	for k, c := range axis {
		// Components more than 30 standard deviations away are left out: they add less than e^(−(30−9)²/2).
		lo, _ := slices.BinarySearch(axis, c-30*std)
		hi, _ := slices.BinarySearch(axis, c+30*std)
		near := axis[lo:max(hi, k+1)]
		missing := math.Log(float64(len(axis)) / float64(len(near)))
		for i := -reach * perStd; i <= reach*perStd; i++ {
			z := float64(i) / perStd
			sum -= math.Exp(-z*z/2) * (combLogDensity(c+std*z, near, std) - missing)
		}
	}
	return sum / (math.Sqrt(2*math.Pi) * perStd * float64(len(axis)))
}

// panels is a quadrature rule: Gauss–Legendre between each two neighbouring breakpoints.
type panels struct{ x, w []float64 }

// newPanels returns panels of the given order. The breaks need not be sorted or different.
func newPanels(breaks []float64, order int) panels {
	slices.Sort(breaks)
	breaks = slices.Compact(breaks)
	var p panels
	x, w := make([]float64, order), make([]float64, order)
	for i := 1; i < len(breaks); i++ {
		quad.Legendre{}.FixedLocations(x, w, breaks[i-1], breaks[i])
		p.x, p.w = append(p.x, x...), append(p.w, w...)
	}
	return p
}

// graded returns breaks from lo to hi. The panels at both ends have the width first; towards the middle they grow by half each, up to widest.
func graded(lo, hi, first, widest float64) []float64 {
	var out []float64
	width := first
	for a, b := lo, hi; ; {
		out = append(out, a, b)
		if b-a <= 2*width {
			return append(out, (a+b)/2)
		}
		a, b = a+width, b-width
		width = min(1.5*width, widest)
	}
}

// gaussians is the distribution Σₖ wₖ N(mₖ, s² I) in any dimension.
type gaussians struct {
	means     [][]float64
	shares    []float64
	logShares []float64
	std       float64
}

// gaussiansDistribution is the distribution of the set `mixture`. The radius of a mode leaves out e⁻⁸ = 0.03 % of it in any dimension,
// which is four standard deviations in the plane.
func gaussiansDistribution(means [][]float64, shares []float64, std float64) *Distribution {
	g := gaussians{means: means, shares: shares, std: std}
	for _, w := range shares {
		g.logShares = append(g.logShares, math.Log(w))
	}
	chi := distuv.ChiSquared{K: float64(len(means[0]))}
	l := &Distribution{LogDensity: g.logDensity, entropy: g.entropy, Modes: means, ModeWeights: shares, ModeRadius: std * math.Sqrt(chi.Quantile(1-math.Exp(-8)))}
	for i, a := range means {
		for _, b := range means[:i] {
			l.ModeRadius = min(l.ModeRadius, floats.Distance(a, b, 2)/2)
		}
	}
	return l
}

func (g gaussians) logDensity(x []float64) float64 {
	terms := make([]float64, len(g.means))
	for k, m := range g.means {
		d := floats.Distance(x, m, 2) / g.std
		terms[k] = g.logShares[k] - d*d/2
	}
	return floats.LogSumExp(terms) - float64(len(x))*(math.Log(g.std)+0.5*math.Log(2*math.Pi))
}

// entropy is −Σₖ wₖ E log p under component k, by the trapezoidal rule as in ringEntropy. It is NaN in more than two dimensions, and if the
// number of components would make it slow.
func (g gaussians) entropy() float64 {
	const perStd, reach, side = 6, 9, 2*6*9 + 1
	dim, points := len(g.means[0]), 1
	for range min(dim, 3) {
		points *= side
	}
	if dim > 2 || points*len(g.means)*len(g.means) > 10_000_000 {
		return math.NaN()
	}
	sum, x, z := 0.0, make([]float64, dim), make([]float64, dim)
	for i := range points {
		for j, rest := 0, i; j < dim; j, rest = j+1, rest/side {
			z[j] = float64(rest%side)/perStd - reach
		}
		weight := math.Exp(-floats.Dot(z, z) / 2)
		for k, m := range g.means {
			floats.AddScaledTo(x, m, g.std, z)
			sum -= weight * g.shares[k] * g.logDensity(x)
		}
	}
	return sum / math.Pow(math.Sqrt(2*math.Pi)*perStd, float64(dim))
}
