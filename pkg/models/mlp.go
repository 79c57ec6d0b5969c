package models

import (
	"fmt"
	"math"
	"slices"
	"strings"

	. "github.com/gomlx/gomlx/core/graph"
)

// MLPConfig is the configuration of an MLP.
type MLPConfig struct {
	Hidden       []int   // widths of the hidden layers, at least one
	Activation   string  // one of Activations
	Init         string  // one of Inits
	InitStd      float64 // standard deviation of Init normal
	ZeroLast     bool    // the last layer starts at 0, and so does the energy
	SpectralNorm bool    // divide every weight matrix by its largest singular value
	Waves        int     // sines of the state as additional inputs, with trained frequencies and phases
	// Bound, if not 0, makes the energy Bound·tanh(output/Bound), in nats. The network can then change the density of its base by a factor
	// of at most exp(2·Bound), and cannot put its mass where draws of the base do not find it.
	Bound float64
	// Squares is the number of further outputs u of the last hidden layer, for which the energy has the term ½‖u‖². With it a network learns
	// narrow valleys, the sets on which u is 0, much sooner.
	Squares int

	whitenedBy *NormalMixture // defines the coordinates of the states and the first wavelengths; nil for none
}

// MLP is the energy of a multilayer perceptron, Linear(dim, h₁) – activation – … – Linear(hₙ, 1), one number for each
// row. With two hidden layers of 64 and SiLU it is the network of TorchEBM's introduction, with the same parameter
// names (net.0.weight, net.0.bias, net.2.weight, …), weights [out, in]. With waves, waves.weight and waves.bias come before them, and with squares,
// squares.weight and squares.bias after them.
//
// E may decrease without bound far from the data, so use it with a base (see [WithBase]).
type MLP struct {
	kind       string
	dim        int
	config     MLPConfig
	activation func(*Node) *Node
	params     []Param
}

// NewMLP makes the network of a state of dim numbers.
func NewMLP(dim int, config MLPConfig) (*MLP, error) { return newMLP(dim, 0, config) }

// newMLP is NewMLP with the given number of inputs after the state and its waves.
func newMLP(dim, more int, config MLPConfig) (*MLP, error) {
	if config.Squares < 0 || config.Squares > maxSquares {
		return nil, fmt.Errorf("squares: %d, want 0 to %d", config.Squares, maxSquares)
	}
	if err := config.checkWaves(); err != nil {
		return nil, err
	}
	if !(config.Bound >= 0) || math.IsInf(config.Bound, 0) {
		return nil, fmt.Errorf("bound: %g, want a positive number of nats, or 0 for no bound", config.Bound)
	}
	m, err := newPerceptron("mlp", dim, dim+config.Waves+more, 1, config)
	if err == nil && config.Waves > 0 {
		m.params = append(newWaves(config.Waves, dim, config.whitenedBy).Params(), m.params...)
	}
	if err == nil && config.Squares > 0 {
		m.params = append(m.params, under("squares", torchLinear(config.Hidden[len(config.Hidden)-1], config.Squares))...)
	}
	return m, err
}

// maxSquares is far above the number that improves a model.
const maxSquares = 1 << 12

// maxWaves is far above the number that improves a model.
const maxWaves = 1 << 12

func (c MLPConfig) checkWaves() error {
	var f faults
	if c.Waves < 0 || c.Waves > maxWaves {
		f.add("waves", "%d, want 0 to %d", c.Waves, maxWaves)
	} else if c.Waves > 0 && c.SpectralNorm {
		f.add("waves", "%d with spectral_norm: true, which limits their frequencies: want waves: 0 or spectral_norm: false", c.Waves)
	}
	return f.err()
}

// newPerceptron makes a network with in inputs and out outputs for a state of dim numbers.
func newPerceptron(kind string, dim, in, out int, config MLPConfig) (*MLP, error) {
	var f faults
	f.dim(dim, 1)
	if len(config.Hidden) == 0 {
		f.add("hidden", "empty, want the width of at least one layer")
	}
	for i, h := range config.Hidden {
		if h < 1 {
			f.add("hidden", "layer %d has width %d, want at least 1", i, h)
		}
	}
	act := activations[config.Activation]
	if act == nil {
		f.add("activation", "%q, want one of %s", config.Activation, strings.Join(Activations(), ", "))
	}
	switch {
	case !slices.Contains(Inits(), config.Init):
		f.add("init", "%q, want one of %s", config.Init, strings.Join(Inits(), ", "))
	case config.Init == "normal":
		f.positive("init_std", config.InitStd)
	case config.InitStd != 0:
		f.add("init_std", "%g, want init: normal or no init_std", config.InitStd)
	}
	if config.ZeroLast && config.SpectralNorm {
		f.add("zero_last", "a layer of zeros has no direction to normalise: use spectral_norm: false or zero_last: false")
	}
	if err := f.err(); err != nil {
		return nil, err
	}
	config.Hidden = slices.Clone(config.Hidden)
	m := &MLP{kind: kind, dim: dim, config: config, activation: act}
	layers := perceptronLayers(in, config.Hidden, out, func(in, out int) linear {
		weight, bias := initOf(config.Init, config.InitStd, in, out)
		return linear{in, out, weight, bias}
	})
	for i, l := range layers {
		if params := l.Params(); config.ZeroLast && i == len(layers)-1 {
			for _, p := range params {
				m.params = append(m.params, Param{p.Name, p.Shape, zeroInit})
			}
		} else {
			m.params = append(m.params, params...)
		}
	}
	return m, nil
}

// perceptronLayers are the layers net.0, net.2, … of a perceptron; the odd numbers are its activations.
func perceptronLayers(in int, hidden []int, out int, layerOf func(in, out int) linear) []layer {
	var layers []layer
	for i, width := range append(slices.Clone(hidden), out) {
		layers = append(layers, named{fmt.Sprintf("net.%d", 2*i), layerOf(in, width)})
		in = width
	}
	return layers
}

// Dim is the number of coordinates of a state.
func (m *MLP) Dim() int { return m.dim }

// Params lists the weights and biases, layer by layer.
func (m *MLP) Params() []Param { return slices.Clone(m.params) }

// Energy builds E(x), [batch].
func (m *MLP) Energy(x *Node, weights []*Node) *Node { return m.Prepare(weights)(x) }

// Prepare divides the weights by their largest singular values, if the network uses spectral normalisation.
func (m *MLP) Prepare(weights []*Node) Fn {
	sines, layers, squares := m.split(m.ready(weights))
	return func(x *Node) *Node { return m.energy(x, nil, sines, layers, squares) }
}

// split divides the weights into those of the waves, of the layers and of the squares; nil for a part that the network lacks.
func (m *MLP) split(weights []*Node) (sines, layers, squares []*Node) {
	layers = weights
	if m.config.Waves > 0 {
		sines, layers = layers[:2], layers[2:]
	}
	if last := len(layers) - 2; m.config.Squares > 0 {
		layers, squares = layers[:last], layers[last:]
	}
	return sines, layers, squares
}

// energy builds E(x) from the parts of split; shift is that of [shiftedPerceptron].
func (m *MLP) energy(x, shift *Node, sines, layers, squares []*Node) *Node {
	analytic{m.kind, m.dim}.check(x)
	var inputs *Node
	if sines != nil {
		inputs = waves{}.of(x, sines)
	}
	out, hidden := shiftedPerceptron(x, inputs, shift, layers, m.activation)
	if squares != nil {
		out = Add(out, MulScalar(ReduceAndKeep(Square(apply(hidden, squares)), ReduceSum, -1), 0.5))
	}
	if b := m.config.Bound; b > 0 {
		out = MulScalar(Tanh(MulScalar(out, 1/b)), b)
	}
	return Reshape(out, x.Shape().Dimensions[0])
}

// ready checks the weights, and normalises them if the network uses spectral normalisation.
func (m *MLP) ready(weights []*Node) []*Node {
	checkWeights(m.kind, m.params, weights)
	ready := slices.Clone(weights)
	for i, p := range m.params {
		if m.config.SpectralNorm && len(p.Shape) == 2 {
			ready[i] = spectralNormalised(weights[i])
		}
	}
	return ready
}

// perceptron builds the outputs [batch, out] of states x [batch, dim] and the activations of the last hidden layer. c
// [batch or 1, width], if not nil, is a further input. Its columns of the first weight are applied separately, so that one row of c
// is multiplied once for the whole batch.
func perceptron(x, c *Node, weights []*Node, activation func(*Node) *Node) (out, hidden *Node) {
	return shiftedPerceptron(x, c, nil, weights, activation)
}

// shiftedPerceptron is perceptron with shift [batch, width], if that is not nil, added to the results of the first layer.
func shiftedPerceptron(x, c, shift *Node, weights []*Node, activation func(*Node) *Node) (out, hidden *Node) {
	h := x
	for i := 0; i < len(weights); i += 2 {
		w, bias := weights[i], weights[i+1]
		if i == 2 && shift != nil {
			h = Add(h, shift)
		}
		if i > 0 {
			h = activation(h)
			hidden = h
		}
		if i > 0 || c == nil {
			h = apply(h, []*Node{w, bias})
			continue
		}
		dim, all := x.Shape().Dimensions[1], w.Shape().Dimensions[1]
		h = Add(times(x, columns(w, 0, dim)), addBias(times(c, columns(w, dim, all)), bias))
	}
	return h, hidden
}
