package models

import (
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
)

// This file has the energies of a [denoiser] that knows the covariance of its data. With heads of 0, as at the start of a training, both are
// the Gaussian of the data at every level, up to [denoiser.rangePenalty]. c is a coefficient, and λ its variance in the data.

// Bounds of the heads, which keep exp(−E) integrable.
const (
	meanBound        = 4 // in standard deviations
	logVarianceBound = 4
	logOddsBound     = 8 // of κ
)

// Slopes of the heads that read an MLP and the channels of a pixel. Adam moves a head the faster, the wider its input is.
const wideHeadGain, pixelHeadGain = 0.25, 0.5

const (
	numBands  = 32   // of [denoiser.bandEnergies]
	bandGain  = 4    // multiplies the logarithms of a band's weights, which must change by several units in a training
	bandFloor = 0.01 // is added to the energy of a band, which is about 1 unless it has only noise
)

// spectralParams are the biases of the heads, the bands, and a function of the level with which all levels can stay normalised.
func spectralParams(c *spectral.Covariance, features int) []Param {
	dim := c.Dim()
	return []Param{
		{"mean.bias", []int{dim}, zeroInit},
		{"variance.bias", []int{dim}, zeroInit},
		{"kappa.bias", []int{dim}, zeroInit},
		{"bands.logits", []int{numBands, dim}, bandInit(c.Variances)},
		{"offset.shift", []int{1, features}, zeroInit},
	}
}

// bandInit starts each band at axes of similar variance: a bell curve in the logarithm of their rank, with noise that sets the bands apart.
func bandInit(variances []float64) Init {
	return func(shape []int, stream *Stream) (logits []float64) {
		sorted := slices.Sorted(slices.Values(variances))
		for band := range shape[0] {
			centre := math.Sqrt(float64(band+1)/float64(shape[0])) * math.Log(float64(len(sorted)))
			for _, v := range variances {
				below, _ := slices.BinarySearch(sorted, v)
				off := math.Log(float64(len(sorted)-below)) - centre
				logits = append(logits, (stream.Normal()/2-float64(off*off))/bandGain)
			}
		}
		return logits
	}
}

// bandEnergies builds the logarithms of learnt weighted means of a², relative to those under the Gaussian, [batch, numBands]. Photographs differ
// above all in their contrast, and the right variances are nearly linear in these features.
func (d *denoiser) bandEnergies(estimate, variance, logits *Node) *Node {
	weights := softmax(MulScalar(logits, bandGain))
	logMean := func(x *Node) *Node { return Log(AddScalar(times(x, weights), bandFloor)) }
	return Sub(logMean(Square(estimate)), logMean(Div(d.covariance.Spectrum(variance), variance)))
}

// alongCovariance builds E, [batch], with or without [denoiser.correction], and κ of the axes, [batch, dim].
func (d *denoiser) alongCovariance(c, sigma *Node, in bodyInput, corrected bool) (energy, kappa *Node) {
	noise := Square(sigma)
	estimate, variance := d.wiener(c, noise)
	denoised := d.covariance.States(Mul(estimate, d.covariance.Deviations(c)))
	in.denoised = MulScalar(AddScalar(denoised, -(d.levels.Low+d.levels.High)/2), 2/d.levels.span())
	in.bands = d.bandEnergies(estimate, variance, in.weights["bands.logits"])
	var terms *Node
	var h heads
	if _, convolutional := d.body.(unet); convolutional {
		terms, h = d.whitenedPixelTerms(c, noise, estimate, variance, in)
	} else {
		terms, h = d.coefficientTerms(c, noise, estimate, in)
	}
	terms = Add(terms, d.rangePenalty(in.denoised, noise))
	offset := MulScalar(times(in.level, in.weights["offset.shift"]), math.Sqrt(float64(d.dim)))
	energy = Add(MulScalar(ReduceAndKeep(terms, ReduceSum, -1), 0.5), Add(h.scalar, offset))
	if corrected {
		energy = Add(energy, d.correction(estimate, noise, h.last, in))
	}
	energy = AddScalar(Reshape(energy, -1), float64(d.dim)/2*math.Log(2*math.Pi))

	// κ lies in (0, 2), and starts at λ/(λ + σ²).
	spectrum := d.covariance.Spectrum(c)
	odds := Mul(spectrum, Exp(softClip(addBias(h.kappa, in.weights["kappa.bias"]), wideHeadGain, logOddsBound)))
	return energy, Div(MulScalar(odds, 2), Add(odds, Add(spectrum, MulScalar(noise, 2))))
}

// wiener builds a = c·√λ/(λ + σ²), the Gaussian's estimate of each clean coefficient in standard deviations, and λ + σ², [batch, dim] each.
// As the input of a network, it leaves out the axes that have only noise.
func (d *denoiser) wiener(c, noise *Node) (estimate, variance *Node) {
	variance = Add(d.covariance.Spectrum(c), noise)
	return Mul(c, Div(d.covariance.Deviations(c), variance)), variance
}

// coefficientTerms builds (c − μ√λ)²/v + log v with v = σ² + λ·exp(s), [batch, dim], where an MLP gives μ and s for each axis.
func (d *denoiser) coefficientTerms(c, noise, estimate *Node, in bodyInput) (*Node, heads) {
	in.states = estimate
	h := d.body.heads(in)
	mean := softClip(addBias(h.mean, in.weights["mean.bias"]), wideHeadGain, meanBound)
	scale := Exp(softClip(addBias(h.variance, in.weights["variance.bias"]), wideHeadGain, logVarianceBound))
	off := Sub(c, Mul(mean, d.covariance.Deviations(c)))
	variance := Add(Mul(scale, d.covariance.Spectrum(c)), noise)
	return Add(Mul(Square(off), reciprocal(variance)), Log(variance)), h
}

// whitenedPixelTerms builds the terms for a U-Net, [batch, dim]. The Gaussian's c²/(λ + σ²) is a² + c²σ²/(λ + σ²)², and Σa² is also the sum
// over the pixels p of the whitened image that the a combine to. The network replaces each p² by (p − μ)²·exp(−s) + s, so that its variances
// are local, as the contrast of photographs is.
func (d *denoiser) whitenedPixelTerms(c, noise, estimate, variance *Node, in bodyInput) (*Node, heads) {
	pixels := d.covariance.Combine(estimate)
	in.states = MulScalar(pixels, 2)
	h := d.body.heads(in)
	off := Sub(pixels, softClip(addBias(h.mean, in.weights["mean.bias"]), pixelHeadGain, meanBound))
	logVariance := softClip(addBias(h.variance, in.weights["variance.bias"]), pixelHeadGain, logVarianceBound)
	learnt := Add(Mul(Square(off), Exp(Neg(logVariance))), logVariance)
	fixed := Add(Mul(Square(c), Div(noise, Square(variance))), Log(variance))
	return Add(learnt, fixed), h
}

// rangeMargin is by how much a denoised pixel may leave the range of the data without a penalty, and the width of the penalty beyond it, in
// halves of the range.
const rangeMargin = 0.1

// rangePenalty builds the squared distance of denoised pixels from the range of the data, −1 to 1, over its variance, [batch, dim]. No loss
// sees states out there, so without it the network leaves modes of oversaturated images, which chains enter rarely and do not leave.
func (d *denoiser) rangePenalty(denoised, noise *Node) *Node {
	limit := 1 + rangeMargin
	excess := Sub(denoised, StopGradient(ClipScalar(denoised, -limit, limit)))
	excess = Where(above(Abs(excess)), excess, ZerosLike(excess)) // for the second derivative
	variance := AddScalar(MulScalar(noise, math.Pow(2/d.levels.span(), 2)), rangeMargin*rangeMargin)
	return Div(Square(excess), variance)
}

// softClip is gain·x near 0, and stays within ±bound.
func softClip(x *Node, gain, bound float64) *Node {
	return MulScalar(Tanh(MulScalar(x, gain/bound)), bound)
}

// withAxes is a network that knows nothing of the covariance, with swaps and local steps that do.
type withAxes struct {
	NoiseConditional
	spectral.Network
}

// Noisy returns a network of the caller's own with the levels of the fit, which must have some, and with its covariance.
func (f Fit) Noisy(n NoiseConditional) *Noisy {
	if f.Covariance != nil {
		n = withAxes{n, spectral.Rotate(n, f.Covariance)}
	}
	return &Noisy{n, *f.Noise}
}
