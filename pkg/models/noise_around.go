package models

import (
	"errors"
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
)

// aroundGaussian puts an energy f of the states alone on noise levels. With c the coefficients of x along the axes of the data, λ their
// variances and v = λ + σ²,
//
//	E(x, σ) = ½ Σₖ [pₖ·(cₖ/√vₖ − mₖ)² + log 2πvₖ] + (g·f(a + b) + Σᵢ φ(uᵢ))/(σ²/s² + gainFloor)
//
// u is the Gaussian's estimate of the clean state, c·λ/v with a filter on each axis. a is u squashed into the range of the data by tanh, and
// standardised with the mean and the deviation s of all numbers of the data. So f sees the same range at every level, and needs no input for
// σ. Beyond that range f has no data, and would have deep spurious modes. φ is one function for all pixels, which spares f their histogram.
// p, m, the filter, g, b and φ are learnt functions of σ alone, and start so that E is the Gaussian plus the network. a is bounded and φ grows
// linearly, so exp(−E) has a finite integral for any f.
//
// levels_energy of python/kelvin/_exporter has the same formula. Stored runs depend on all of its constants.
type aroundGaussian struct {
	network    Energy
	covariance *spectral.Covariance
	levels     NoiseLevels
	mean, std  float64 // of all numbers of the data
	added      []Param
}

const (
	// gainFloor is the σ²/s² below which the gain of the network stops growing, and gainPerRoot·√dim/gainFloor the gain that it starts with
	// there. The score of sharp images grows like 1/σ², and the slope of a new network for each pixel falls like 1/√dim.
	gainFloor, gainPerRoot = 0.7, 2
	// numKnots is the number of places, evenly spaced over the range of the data, at which φ bends.
	numKnots = 8
	// knotGain is the factor of φ.
	knotGain = 1.4
	// logFactorBound bounds the logarithms of p and of the filter.
	logFactorBound = 2
)

// AroundGaussian returns an energy of the states alone as one of the noise levels of the fit: it corrects the Gaussian of the data at every
// level. The result has the parameters of e, followed by some whose names begin with "kelvin.levels.". It fails if the fit has no
// covariance.
func (f Fit) AroundGaussian(e Energy) (*Noisy, error) {
	c := f.Covariance
	if c == nil || f.Noise == nil {
		return nil, errors.New("an energy of x alone corrects the Gaussian of the data at every noise level: want tempering.covariance: full or separable")
	}
	a := &aroundGaussian{network: e, covariance: c, levels: *f.Noise}
	mean, between := stat.PopMeanVariance(c.Mean, nil)
	a.mean, a.std = mean, math.Sqrt(between+stat.Mean(c.Variances, nil))
	add := func(size int, names ...string) {
		for _, name := range names {
			a.added = append(a.added, Param{spectral.AddedPrefix + name, []int{size, levelFeatures}, zeroInit})
		}
	}
	add(c.Dim(), "precision", "mean", "filter", "shift", "kappa")
	add(numKnots, "knots")
	add(1, "gain", "offset")
	return &Noisy{a, a.levels}, nil
}

func (a *aroundGaussian) Dim() int                         { return a.network.Dim() }
func (a *aroundGaussian) Params() []Param                  { return slices.Concat(a.network.Params(), a.added) }
func (a *aroundGaussian) Covariance() *spectral.Covariance { return a.covariance }

// Inner returns the energy of the states alone.
func (a *aroundGaussian) Inner() Energy { return a.network }

// Notes returns those of a network from a file.
func (a *aroundGaussian) Notes() []string {
	if m, ok := a.network.(interface{ Notes() []string }); ok {
		return m.Notes()
	}
	return nil
}

func (a *aroundGaussian) AtNoise(x, sigma *Node, weights []*Node) (energy, kappa *Node) {
	energy, kappa = a.AlongAxes(spectral.Input{Coefficients: a.covariance.Coefficients(x), Sigma: sigma}, weights)
	return energy, BroadcastToShape(ReduceAndKeep(kappa, ReduceMean, -1), kappa.Shape()) // the mean over the axes is also that over the coordinates
}

// AlongAxes implements [spectral.Network].
func (a *aroundGaussian) AlongAxes(in spectral.Input, weights []*Node) (energy, kappa *Node) {
	own := len(weights) - len(a.added)
	c, sigma := in.Coefficients, StopGradient(ExpandAxes(in.Sigma, -1))
	level := StopGradient(Concatenate(a.levels.features(sigma), -1))
	atLevel := func(name string) *Node {
		i := slices.IndexFunc(a.added, func(p Param) bool { return p.Name == spectral.AddedPrefix+name })
		return times(level, weights[own+i])
	}
	factor := func(name string) *Node { return Exp(softClip(atLevel(name), 1, logFactorBound)) }
	noise, spectrum, dim := Square(sigma), a.covariance.Spectrum(c), float64(a.Dim())
	variance := Add(spectrum, noise)

	squares := Mul(Square(Sub(Mul(c, Rsqrt(variance)), atLevel("mean"))), factor("precision"))
	gaussian := MulScalar(ReduceAndKeep(Add(squares, Log(variance)), ReduceSum, -1), 0.5)

	clean := a.covariance.States(Mul(c, Mul(Div(spectrum, variance), factor("filter"))))
	middle := (a.levels.Low + a.levels.High) / 2
	input := softClip(AddScalar(clean, -middle), 1/a.std, a.levels.span()/2/a.std)
	input = Add(input, AddScalar(atLevel("shift"), (middle-a.mean)/a.std))
	gain := MulScalar(Exp(atLevel("gain")), gainPerRoot*math.Sqrt(dim))
	learnt := Add(Mul(ExpandAxes(At(a.network, weights[:own])(input), -1), gain), a.pixelTerms(clean, atLevel("knots")))
	learnt = Div(learnt, AddScalar(MulScalar(noise, 1/(a.std*a.std)), gainFloor))

	// The offset lets all levels stay normalised.
	energy = Add(Add(gaussian, learnt), MulScalar(atLevel("offset"), math.Sqrt(dim)))
	energy = AddScalar(Reshape(energy, -1), dim/2*math.Log(2*math.Pi))

	// κ lies in (0, 2), and starts at λ/(λ + σ²).
	odds := Mul(spectrum, Exp(softClip(atLevel("kappa"), 1, logOddsBound)))
	return energy, Div(MulScalar(odds, 2), Add(odds, Add(spectrum, MulScalar(noise, 2))))
}

// pixelTerms builds Σᵢ φ(uᵢ), [batch, 1], of clean states u [batch, dim]. φ is a sum of smoothed absolute values, one at each knot, with the
// slopes [batch, numKnots].
func (a *aroundGaussian) pixelTerms(clean, slopes *Node) *Node {
	place := MulScalar(AddScalar(clean, -a.levels.Low), (numKnots-1)/a.levels.span())
	sums := make([]*Node, numKnots)
	for knot := range sums {
		sums[knot] = ReduceAndKeep(smoothAbs(AddScalar(place, -float64(knot))), ReduceSum, -1)
	}
	return MulScalar(ReduceAndKeep(Mul(Concatenate(sums, -1), slopes), ReduceSum, -1), knotGain)
}

// smoothAbs is √(1 + x²), with two derivatives that need no further root.
func smoothAbs(x *Node) *Node {
	square := OnePlus(Square(x))
	inverse := Rsqrt(square)
	slope := derivatives.Set(Mul(x, inverse), derivatives.By{X: x, Back: func(g *Node) *Node { return Mul(g, Mul(inverse, Square(inverse))) }})
	return derivatives.Set(Mul(square, inverse), derivatives.By{X: x, Back: func(g *Node) *Node { return Mul(g, slope) }})
}

// AsEnergyOfStates returns a network if it is an energy of x alone; else nil.
func AsEnergyOfStates(n Network) Energy {
	if _, takesNoise := n.(NoiseConditional); takesNoise {
		return nil
	}
	energy, _ := n.(Energy)
	return energy
}
