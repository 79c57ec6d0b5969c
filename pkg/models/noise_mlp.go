package models

import (
	"fmt"
	"math"

	. "github.com/gomlx/gomlx/core/graph"
)

// filmMLP is a stack of SiLU layers that the noise level modulates, layers.0, layers.1, …. A layer after the first is residual if it is as wide
// as the one before.
type filmMLP struct {
	in       int
	hidden   []int
	features int  // of level and label
	bands    bool // the first layer also takes the energies of bands
}

func (m filmMLP) check(f *faults) {
	if len(m.hidden) == 0 {
		f.add("hidden", "empty, want the width of at least one layer")
	}
	for i, h := range m.hidden {
		if h < 1 {
			f.add("hidden", "layer %d has width %d, want at least 1", i, h)
		}
	}
}

// width is that of the last layer.
func (m filmMLP) width() int { return m.hidden[len(m.hidden)-1] }

func (m filmMLP) Params() (params []Param) {
	in := m.in
	for i, width := range m.hidden {
		name := fmt.Sprintf("layers.%d", i)
		params = append(append(params, Param{name + ".weight", []int{width, in}, uniformInit(1 / math.Sqrt(float64(in)))}), filmParams(name, width, m.features)...)
		in = width
	}
	if m.bands {
		params = append(params, Param{"bands.weight", []int{m.hidden[0], numBands}, uniformInit(math.Sqrt(3.0 / numBands))})
	}
	return append(params, Param{"scalar.weight", []int{1, in}, zeroInit})
}

// apply builds the last layer, [batch, width], and the scalar head, [batch, 1], of h [batch, in] and bands [batch, numBands], which may be nil.
func (m filmMLP) apply(h, bands, level *Node, w map[string]*Node) (last, scalar *Node) {
	for i, width := range m.hidden {
		name := fmt.Sprintf("layers.%d", i)
		gain, shift := film(name, level, w)
		sum := times(h, w[name+".weight"])
		if i == 0 && bands != nil {
			sum = Add(sum, times(bands, w["bands.weight"]))
		}
		out := siluTwice(Add(Mul(sum, gain), shift))
		if i > 0 && width == m.hidden[i-1] {
			out = Add(h, out)
		}
		h = out
	}
	return h, times(h, w["scalar.weight"])
}

// noiseMLP is the body of model.kind: noise_mlp. Its heads are linear in the last layer, and start at 0.
type noiseMLP struct{ filmMLP }

func (c Config) makeNoiseMLP(in Input) (Network, error) {
	body := noiseMLP{filmMLP{in: in.Dim, hidden: c.Hidden, features: c.filmFeatures(in), bands: in.Covariance != nil}}
	var f faults
	if body.check(&f); len(f) > 0 {
		return nil, f.err()
	}
	return networkOr(c.newDenoiser(in, body))
}

func (m noiseMLP) Params() []Param {
	return append(m.filmMLP.Params(), headWeights(m.in, m.width())...)
}

// headWeights are the weights of the three heads for each coordinate, of the given shape.
func headWeights(shape ...int) []Param {
	return []Param{{"mean.weight", shape, zeroInit}, {"variance.weight", shape, zeroInit}, {"kappa.weight", shape, zeroInit}}
}

func (m noiseMLP) heads(in bodyInput) heads {
	w := in.weights
	h, scalar := m.apply(in.states, in.bands, in.level, w)
	return heads{times(h, w["mean.weight"]), times(h, w["variance.weight"]), times(StopGradient(h), w["kappa.weight"]), scalar, h}
}
