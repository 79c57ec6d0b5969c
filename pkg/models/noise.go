package models

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
)

// NoiseConditional is an energy E(x, σ) of the data with Gaussian noise of any standard deviation σ. The rungs of a ladder on the path noise
// are its distributions at several σ.
type NoiseConditional interface {
	Network
	// AtNoise builds E(x, σ), [batch], of x [batch, dim] and sigma [batch], both in the units of the states. kappa [batch, dim] estimates the
	// variance of each clean coordinate given x, divided by σ². It only shapes the proposals of swaps, which are exact for any kappa; nil
	// stands for 0. No gradient flows from kappa into the weights that the energy uses.
	AtNoise(x, sigma *Node, weights []*Node) (energy, kappa *Node)
}

// NoiseLevels has the range of the data and of the noise levels, in the units of the states.
type NoiseLevels struct {
	Low, High          float64 // the smallest and the largest number of the training rows
	SigmaMin, SigmaMax float64 // of the target rung, and of the reference
}

// span is the width of the range of the data.
func (l NoiseLevels) span() float64 { return l.High - l.Low }

// Noisy is a [NoiseConditional] with its levels. As an [Energy] it is E(x, SigmaMin), the model that is sampled and evaluated.
type Noisy struct {
	NoiseConditional
	NoiseLevels
}

// Energy builds E(x, SigmaMin), [batch].
func (n *Noisy) Energy(x *Node, weights []*Node) *Node {
	e, _ := n.At(weights)(x, BroadcastToDims(Scalar(x.Graph(), x.DType(), n.SigmaMin), x.Shape().Dimensions[0]))
	return e
}

// At returns [NoiseConditional.AtNoise] for given weights, which may be followed by the numbers of [Noisy.Fitted].
func (n *Noisy) At(weights []*Node) func(x, sigma *Node) (energy, kappa *Node) {
	weights = weights[:len(n.Params())]
	return func(x, sigma *Node) (energy, kappa *Node) { return n.AtNoise(x, sigma, weights) }
}

// Fitted implements [Fitted]: Low and High.
func (n *Noisy) Fitted() []float64 { return []float64{n.Low, n.High} }

// Notes returns those of a network from a file.
func (n *Noisy) Notes() []string {
	network := n.NoiseConditional
	if rotated, ok := network.(withAxes); ok {
		network = rotated.NoiseConditional
	}
	if m, ok := network.(interface{ Notes() []string }); ok {
		return m.Notes()
	}
	return nil
}

// TakesNoise reports whether the kind is a built-in network of E(x, σ). A network from a file may be one too.
func (c Config) TakesNoise() bool { return c.traits().Noise }

// levels returns the levels for which a network is made; without data those of pixels in [0, 1].
func (in Input) levels() NoiseLevels {
	if in.Noise == nil {
		return NoiseLevels{0, 1, 0.1, 4}
	}
	return *in.Noise
}

// denoiser is the part that the built-in noise-conditional networks share. With u the state and s the level in units of the data's range,
// a body gives each coordinate a mean μ in (0, 1) and a variance v in (0, ¼), and each state one number b:
//
//	E(x, σ) = b + ½ Σᵢ [(uᵢ − μᵢ)²/(s² + vᵢ) + log 2π(s² + vᵢ)] + dim·log(range)
//
// Since μ and v are bounded and b grows at most linearly, exp(−E) has a finite integral for all weights: no base and no energy penalty are needed.
// With the covariance of the data the energy is that of [denoiser.alongCovariance] instead.
type denoiser struct {
	kind   string
	dim    int
	levels NoiseLevels
	params []Param
	body   denoiserBody

	classes    int                  // labels; 0 for none
	covariance *spectral.Covariance // nil for independent coordinates
	corrected  bool                 // see [denoiser.correction]
}

// denoiserBody is the network between the input and the heads of a [denoiser].
type denoiserBody interface {
	layer
	// heads builds the heads without their biases.
	heads(in bodyInput) heads
}

// bodyInput is the input of a [denoiserBody].
type bodyInput struct {
	states   *Node // scaled to about unit variance, [batch, dim]
	bands    *Node // see [denoiser.bandEnergies], with a covariance; else nil
	denoised *Node // the Gaussian's estimate of the clean states, with their range as −1 to 1, [batch, dim]; nil without a covariance
	level    *Node // the features of level and label, [batch, levelFeatures + classes]
	dropout  *Node // see [spectral.Input]
	weights  map[string]*Node
}

// heads has the logits of μ, 4v and κ/2, [batch, dim] each, b, [batch, 1], and the last layer of the MLP, [batch, width].
type heads struct{ mean, variance, kappa, scalar, last *Node }

// levelFeatures is the number of functions of the noise level from which the layers compute their gains and shifts.
const levelFeatures = 5

// filmFeatures is the number of inputs of the gains and shifts: those of the level, then an indicator of each label.
func (c Config) filmFeatures(in Input) int { return levelFeatures + or(c.NumClasses, in.Classes) }

// newDenoiser returns a network whose first distribution at every level is a Gaussian with the moments of the data.
func (c Config) newDenoiser(in Input, body denoiserBody) (*Noisy, error) {
	levels := in.levels()
	d := &denoiser{kind: c.Kind, dim: in.Dim, levels: levels, body: body, classes: or(c.NumClasses, in.Classes), covariance: in.Covariance}
	if d.classes < in.Classes {
		return nil, fmt.Errorf("num_classes: %d, want at least %d", d.classes, in.Classes)
	}
	if !(levels.span() > 0 && levels.SigmaMin > 0 && levels.SigmaMax > levels.SigmaMin) {
		return nil, fmt.Errorf("data from %g to %g, noise from %g to %g: want ranges of positive width", levels.Low, levels.High, levels.SigmaMin, levels.SigmaMax)
	}
	if in.Sites != nil {
		return nil, errors.New("Gaussian noise needs real states, want data.states: real")
	}
	wanted := c.Correction != nil && *c.Correction
	d.corrected = wanted && d.covariance != nil
	if wanted && !d.corrected && in.Noise != nil { // without levels there are no data, and the options are only checked
		return nil, errors.New("correction: true needs the covariance of the data, want tempering.covariance: full or separable")
	}
	if d.covariance != nil {
		d.params = append(body.Params(), spectralParams(d.covariance, c.filmFeatures(in))...)
		if d.corrected {
			d.params = append(d.params, correctionParams(c.Hidden[len(c.Hidden)-1])...)
		}
		return &Noisy{d, levels}, nil
	}
	each := func(of func(mean, variance float64) float64) Init {
		return func([]int, *Stream) []float64 {
			out := make([]float64, in.Dim)
			for i := range out {
				mean, std := 0.5, 0.25
				if q := in.Gaussian; q != nil {
					mean, std = (q.Mean[i]-levels.Low)/levels.span(), q.Std[i]/levels.span()
				}
				out[i] = of(mean, std*std)
			}
			return out
		}
	}
	logit := func(p float64) float64 {
		p = min(max(p, 0.01), 0.99)
		return math.Log(p / (1 - p))
	}
	d.params = append(body.Params(),
		Param{"centre", []int{in.Dim}, each(func(mean, _ float64) float64 { return mean })},
		Param{"mean.bias", []int{in.Dim}, each(func(mean, _ float64) float64 { return logit(mean) })},
		Param{"variance.bias", []int{in.Dim}, each(func(_, variance float64) float64 { return logit(4 * variance) })},
		Param{"kappa.bias", []int{in.Dim}, each(func(_, _ float64) float64 { return -2 })})
	return &Noisy{d, levels}, nil
}

func (d *denoiser) Dim() int        { return d.dim }
func (d *denoiser) Params() []Param { return d.params[:len(d.params):len(d.params)] }

func (d *denoiser) Covariance() *spectral.Covariance { return d.covariance }

// DropoutUnits implements [spectral.Regularised].
func (d *denoiser) DropoutUnits() int {
	if u, ok := d.body.(unet); ok {
		return u.dropoutUnits()
	}
	return 0
}

// ForLabel implements [spectral.Labelled]. The first feature of the level is the constant 1, so its weights can take those of the label.
func (d *denoiser) ForLabel(theta []float32, label int) []float32 {
	theta = slices.Clone(theta)
	rest := theta
	for _, p := range d.params {
		if strings.HasSuffix(p.Name, ".gain") || strings.HasSuffix(p.Name, ".shift") {
			for unit := range slices.Chunk(rest[:p.Size()], levelFeatures+d.classes) {
				unit[0] += unit[levelFeatures+label]
			}
		}
		rest = rest[p.Size():]
	}
	return theta
}

func (d *denoiser) AtNoise(x, sigma *Node, weights []*Node) (energy, kappa *Node) {
	analytic{d.kind, d.dim}.check(x)
	energy, kappa = d.AlongAxes(spectral.Input{Coefficients: d.covariance.Coefficients(x), Sigma: sigma}, weights)
	if d.covariance != nil { // the mean over the axes is also that over the coordinates
		kappa = BroadcastToShape(ReduceAndKeep(kappa, ReduceMean, -1), kappa.Shape())
	}
	return energy, kappa
}

// byName returns the weights by the names of their parameters.
func (d *denoiser) byName(weights []*Node) map[string]*Node {
	checkWeights(d.kind, d.params, weights)
	w := map[string]*Node{}
	for i, p := range d.params {
		w[p.Name] = weights[i]
	}
	return w
}

// AlongAxes implements [spectral.Network].
func (d *denoiser) AlongAxes(at spectral.Input, weights []*Node) (energy, kappa *Node) {
	w := d.byName(weights)
	x, sigma := at.Coefficients, StopGradient(ExpandAxes(at.Sigma, -1))
	in := bodyInput{level: d.features(sigma, at.Labels), dropout: at.Dropout, weights: w}
	if d.covariance != nil {
		return d.alongCovariance(x, sigma, in, d.corrected && !at.Uncorrected)
	}
	span := d.levels.span()
	centred := MulScalar(AddScalar(x, -d.levels.Low-span/2), 1/span)
	noise := Square(MulScalar(sigma, 1/span))
	// The input has about the same variance at every level. The centre is stored with the weights, and is not trained.
	in.states = Mul(addBias(centred, AddScalar(Neg(StopGradient(w["centre"])), 0.5)), MulScalar(Rsqrt(AddScalar(noise, 0.05)), 2))
	h := d.body.heads(in)

	terms := gaussianTerms(centred, noise, addBias(h.mean, w["mean.bias"]), addBias(h.variance, w["variance.bias"]))
	constant := float64(d.dim) * math.Log(span*math.Sqrt(2*math.Pi))
	energy = AddScalar(Reshape(Add(terms, h.scalar), x.Shape().Dimensions[0]), constant)
	return energy, OnePlus(halfTanh(addBias(h.kappa, w["kappa.bias"])))
}

// gaussianTerms builds ½ Σᵢ [(uᵢ − μᵢ)²/(s² + vᵢ) + log(s² + vᵢ)], [batch, 1], from centred = u − ½ and the logits of μ and 4v,
// [batch, dim] each, and the constant noise = s², [batch, 1]. Its derivatives are set by hand: they share one division, where GoMLX's have five.
func gaussianTerms(centred, noise, meanLogit, varianceLogit *Node) *Node {
	m, v := halfTanh(meanLogit), halfTanh(varianceLogit)
	off, variance := Sub(centred, MulScalar(m, 0.5)), Add(AddScalar(MulScalar(v, 0.125), 0.125), noise)
	precision := reciprocal(variance)
	byU := Mul(off, precision)
	byVariance := Sub(precision, Square(byU)) // times 2
	return derivatives.Set(MulScalar(ReduceAndKeep(Add(Mul(off, byU), Log(variance)), ReduceSum, -1), 0.5),
		derivatives.By{X: centred, Back: func(g *Node) *Node { return Mul(byU, g) }},
		derivatives.By{X: meanLogit, Back: func(g *Node) *Node { return Mul(Mul(byU, OneMinus(Square(m))), MulScalar(g, -1.0/4)) }},
		derivatives.By{X: varianceLogit, Back: func(g *Node) *Node { return Mul(Mul(byVariance, OneMinus(Square(v))), MulScalar(g, 1.0/32)) }})
}

// reciprocal is 1/x, with derivatives that need no further division.
func reciprocal(x *Node) (y *Node) {
	return derivatives.Set(Reciprocal(x), derivatives.By{X: x, Back: func(g *Node) *Node { return Mul(Neg(g), Square(y)) }})
}

// features builds 1, t, t², sin 3t and cos 3t, [batch, 1] each, with t the logarithm of sigma [batch, 1] mapped to [−1, 1].
func (l NoiseLevels) features(sigma *Node) []*Node {
	t := AddScalar(MulScalar(Log(MulScalar(sigma, 1/l.SigmaMin)), 2/math.Log(l.SigmaMax/l.SigmaMin)), -1)
	return []*Node{OnesLike(t), t, Square(t), Sin(MulScalar(t, 3)), Cos(MulScalar(t, 3))}
}

// features builds those of sigma [batch, 1], and the indicators of labels [batch], which may be nil: [batch, levelFeatures + classes].
func (d *denoiser) features(sigma, labels *Node) *Node {
	features := d.levels.features(sigma)
	t := features[1]
	switch {
	case d.classes == 0:
	case labels == nil:
		features = append(features, BroadcastToDims(ZerosLike(t), t.Shape().Dimensions[0], d.classes))
	default:
		features = append(features, columns(OneHot(labels, d.classes+1, t.DType()), 0, d.classes))
	}
	return StopGradient(Concatenate(features, -1))
}

// halfTanh is tanh(x/2) = 2·sigmoid(x) − 1.
func halfTanh(x *Node) *Node { return Tanh(MulScalar(x, 0.5)) }

// siluTwice is [silu] with its first two derivatives in closed form. Score matching needs both, and GoMLX's second one has more operations.
func siluTwice(x *Node) *Node {
	h, t := MulScalar(x, 0.5), halfTanh(x)
	flat := OneMinus(Square(t))
	slope := derivatives.Set(MulScalar(Add(OnePlus(t), Mul(h, flat)), 0.5), derivatives.By{X: x, Back: func(g *Node) *Node {
		return Mul(g, MulScalar(Mul(flat, OneMinus(Mul(h, t))), 0.5))
	}})
	return derivatives.Set(silu(x), derivatives.By{X: x, Back: func(g *Node) *Node { return Mul(g, slope) }})
}

// filmParams has the parameters of FiLM (Perez et al. 2018) for a layer: a gain and a shift of each unit that are linear in the features of the
// level. They start as the identity. The shift is also the layer's bias.
func filmParams(name string, units, features int) []Param {
	return []Param{{name + ".gain", []int{units, features}, zeroInit}, {name + ".shift", []int{units, features}, zeroInit}}
}

// film builds the gain and the shift of a layer, [batch, units] each.
func film(name string, level *Node, w map[string]*Node) (gain, shift *Node) {
	// As a bias, the 1 costs no operation of its own.
	ones := Ones(level.Graph(), shapes.Make(level.DType(), w[name+".gain"].Shape().Dimensions[0]))
	return addBias(times(level, w[name+".gain"]), ones), times(level, w[name+".shift"])
}
