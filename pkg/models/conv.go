package models

import (
	"fmt"
	"math"
	"math/bits"
	"slices"
	"strings"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
)

// convConfig is the configuration of a [convEnergy].
type convConfig struct {
	Image        [3]int // channels, height and width of a state
	Values       int    // numbers per pixel and channel: the values of a category; 0 or 1: one number
	Channels     []int  // channels of each stage, at least one stage
	Blocks       int    // residual blocks a stage
	Activation   string // one of Activations
	SpectralNorm bool   // divide every kernel by its largest singular value
}

// convEnergy is the energy of a residual convolutional network for images, after Du and Mordatch (2019), without normalisation over the
// batch, which would couple the rows. A state is an image [channels, height, width], row by row; each value of a category is a channel.
//
//	h ← stem ∗ x
//	h ← shortcut(h) + conv2 ∗ φ(conv1 ∗ φ(h))    each block; the first of a stage changes the number of channels
//	h ← mean over 2×2 pixels                     between two stages; an odd side is padded with zeros first
//	E = head · Σ φ(h)                            sum over pixels
//
// Kernels are 3×3 with zero padding, [out, in, 3, 3]. The shortcut is the identity if the number of channels stays the same, else
// a 1×1 kernel without a bias. Parameters: stem, blocks.i.conv1, blocks.i.conv2, blocks.i.shortcut and head. Initial values are
// as in PyTorch, U(±1/√fan_in).
type convEnergy struct {
	dim        int
	config     convConfig
	activation func(*Node) *Node
	params     []Param
}

// newConv makes the network.
func newConv(config convConfig) (*convEnergy, error) {
	var f faults
	halvings := max(len(config.Channels)-1, 0)
	for i, size := range config.Image {
		side := []string{"channels", "height", "width"}[i]
		switch {
		case size < 1:
			f.add("image", "%s %d, want at least 1", side, size)
		case i > 0 && halvings > bits.Len(uint(size-1)):
			f.add("image", "%s %d is a single pixel after %d stages: want no more of them in channels, which has %d", side, size, bits.Len(uint(size-1))+1, halvings+1)
		}
	}
	if len(config.Channels) == 0 {
		f.add("channels", "empty, want the channels of at least one stage")
	}
	for i, c := range config.Channels {
		if c < 1 {
			f.add("channels", "stage %d has %d, want at least 1", i, c)
		}
	}
	if config.Blocks < 1 {
		f.add("blocks", "%d, want at least 1", config.Blocks)
	}
	act := activations[config.Activation]
	if act == nil {
		f.add("activation", "%q, want one of %s", config.Activation, strings.Join(Activations(), ", "))
	}
	if err := f.err(); err != nil {
		return nil, err
	}
	config.Channels, config.Values = slices.Clone(config.Channels), max(1, config.Values)
	m := &convEnergy{dim: config.Image[0] * config.Image[1] * config.Image[2] * config.Values, config: config, activation: act}
	m.conv("stem", config.Image[0]*config.Values, config.Channels[0])
	m.eachBlock(func(i, in, out int, _ bool) {
		name := fmt.Sprintf("blocks.%d.", i)
		m.conv(name+"conv1", in, out)
		m.conv(name+"conv2", out, out)
		if in != out {
			m.add(name+"shortcut.weight", in, out, in, 1, 1)
		}
	})
	last := config.Channels[len(config.Channels)-1]
	m.add("head.weight", last, 1, last)
	m.add("head.bias", last, 1)
	return m, nil
}

func (m *convEnergy) add(name string, fanIn int, shape ...int) {
	m.params = append(m.params, Param{Name: name, Shape: shape, Init: uniformInit(1 / math.Sqrt(float64(fanIn)))})
}

func (m *convEnergy) conv(name string, in, out int) {
	m.add(name+".weight", taps*in, out, in, kernelSize, kernelSize)
	m.add(name+".bias", taps*in, out)
}

// eachBlock visits the residual blocks: their channels, and whether the image is halved before.
func (m *convEnergy) eachBlock(visit func(i, in, out int, halve bool)) {
	in := m.config.Channels[0]
	for stage, out := range m.config.Channels {
		for b := range m.config.Blocks {
			visit(stage*m.config.Blocks+b, in, out, stage > 0 && b == 0)
			in = out
		}
	}
}

// imageOf reads the option image. Without it, a state of dim numbers is a square image with one channel.
func imageOf(image []int, dim int) (size [3]int, err error) {
	if len(image) == 0 {
		side := int(math.Round(math.Sqrt(float64(dim))))
		if side*side != dim || dim == 1 {
			return size, fmt.Errorf("image: missing, and %d numbers in a row are not a square: give [channels, height, width], or for rows that are not images another model.kind, such as mlp or field_mlp", dim)
		}
		return [3]int{1, side, side}, nil
	}
	if len(image) != 3 {
		return size, fmt.Errorf("image: %d numbers, want three, [channels, height, width]", len(image))
	}
	return [3]int(image), nil
}

// Dim is the number of coordinates of a state.
func (m *convEnergy) Dim() int { return m.dim }

// Params lists the kernels and biases, from the stem to the head.
func (m *convEnergy) Params() []Param { return slices.Clone(m.params) }

// Energy builds E(x), [batch].
func (m *convEnergy) Energy(x *Node, weights []*Node) *Node { return m.Prepare(weights)(x) }

// Prepare turns every kernel [out, in, 3, 3] into the matrix [9·in, out] that a convolution multiplies by, divided by its largest singular
// value if the network uses spectral normalisation.
func (m *convEnergy) Prepare(weights []*Node) Fn {
	checkWeights("conv", m.params, weights)
	ready := map[string]*Node{}
	for i, p := range m.params {
		w := weights[i]
		if len(p.Shape) == 1 {
			ready[p.Name] = w
			continue
		}
		if out := p.Shape[0]; m.config.SpectralNorm {
			w = Reshape(spectralNormalised(Reshape(w, out, p.Size()/out)), p.Shape...)
		}
		ready[p.Name] = kernelMatrix(w)
	}
	return func(x *Node) *Node { return m.forward(x, ready) }
}

func (m *convEnergy) forward(x *Node, weights map[string]*Node) *Node {
	analytic{"conv", m.dim}.check(x)
	batch := x.Shape().Dimensions[0]
	conv := func(name string, h *Node) *Node {
		return addToChannels(convolve(h, weights[name+".weight"]), weights[name+".bias"])
	}
	h := conv("stem", m.images(x))
	m.eachBlock(func(i, in, out int, halve bool) {
		if halve {
			h = halved(h)
		}
		name := fmt.Sprintf("blocks.%d.", i)
		change := conv(name+"conv2", m.activation(conv(name+"conv1", m.activation(h))))
		if in != out {
			h = mixChannels(h, weights[name+"shortcut.weight"])
		}
		h = Add(h, change)
	})
	pooled := sumOfPixels(m.activation(h))                                               // [batch, channels] or [batch/16, channels, 16]
	energies := DotGeneral(pooled, []int{1}, nil, weights["head.weight"], []int{0}, nil) // [batch, 1] or [batch/16, 16, 1]
	return Reshape(addBias(firstRows(Reshape(energies, -1, 1), batch), weights["head.bias"]), batch)
}

// images arranges states as images [batch, height, width, channels]. For XLA on the CPU they are [batch/16, height, width, channels, 16]: 16 images
// lie side by side, for the vector instructions of the convolutions in package backend. Additional images are zero.
func (m *convEnergy) images(x *Node) *Node {
	channels, height, width, values := m.config.Image[0], m.config.Image[1], m.config.Image[2], m.config.Values
	if !sideBySide(x) {
		h := Reshape(x, -1, channels, height, width, values)
		return Reshape(TransposeAllAxes(h, 0, 2, 3, 1, 4), -1, height, width, channels*values)
	}
	h := Reshape(moreRows(x, (x.Shape().Dimensions[0]+together-1)/together*together), -1, together, channels, height, width, values)
	return Reshape(TransposeAllAxes(h, 0, 3, 4, 2, 5, 1), -1, height, width, channels*values, together)
}

// moreRows adds rows of zeros to x [rows, columns], and firstRows removes them. Each is the derivative of the other.
func moreRows(x *Node, rows int) *Node {
	was := x.Shape().Dimensions[0]
	if was == rows {
		return x
	}
	y := Pad(x, ScalarZero(x.Graph(), x.DType()), PadAxis{End: rows - was}, PadAxis{})
	return derivatives.SetLinear(y, linesWithLength(0, rows), derivatives.By{X: x, Back: func(v *Node) *Node { return firstRows(v, was) }})
}

func firstRows(x *Node, rows int) *Node {
	was := x.Shape().Dimensions[0]
	if was == rows {
		return x
	}
	y := Slice(x, AxisRange(0, rows))
	return derivatives.SetLinear(y, linesWithLength(0, rows), derivatives.By{X: x, Back: func(v *Node) *Node { return moreRows(v, was) }})
}

// sumOfPixels is [batch, channels] or [batch/16, channels, 16].
func sumOfPixels(h *Node) *Node {
	if h.Rank() == 4 {
		return ReduceSum(h, 1, 2)
	}
	d := h.Shape().Dimensions
	rows := ReduceSum(Reshape(h, d[0], d[1], d[2], d[3]*d[4]), 2)
	return Reshape(ReduceSum(rows, 1), d[0], d[3], d[4])
}

// addToChannels adds a number to each channel of images.
func addToChannels(h, bias *Node) *Node {
	dims := slices.Repeat([]int{1}, h.Rank())
	dims[3] = bias.Shape().Dimensions[0]
	if h.Rank() == 4 {
		return Add(h, Reshape(bias, dims...))
	}
	// XLA sums over all pixels on one thread. The kernel gradient of an image of ones is the same sum.
	one := Reshape(bias, 1, -1)
	d := h.Shape().Dimensions
	ones := BroadcastToDims(Scalar(h.Graph(), h.DType(), 1), d[0], d[1], d[2], 1, d[4])
	spread := BroadcastToDims(Reshape(one, dims...), d...)
	return Add(h, derivatives.Set(spread, derivatives.By{X: one, Back: func(v *Node) *Node { return kernelGradient(ones, v, 1) }}))
}

// withLength appends zeros to an axis, or removes its last entries. Each is the derivative of the other.
func withLength(x *Node, axis, length int) *Node {
	was := x.Shape().Dimensions[axis]
	var y *Node
	switch {
	case length == was:
		return x
	case length < was:
		y = SliceAxis(x, axis, AxisRange(0, length))
	default:
		edge := x.Shape().Clone()
		edge.Dimensions[axis] = length - was
		y = Concatenate([]*Node{x, Zeros(x.Graph(), edge)}, axis)
	}
	return derivatives.SetLinear(y, linesWithLength(axis, length), derivatives.By{X: x, Back: func(v *Node) *Node { return withLength(v, axis, was) }})
}

// linesWithLength returns withLength for arrays with an additional first axis, see [derivatives.SetLinear].
func linesWithLength(axis, length int) func(x *Node) *Node {
	return func(x *Node) *Node { return withLength(x, axis+1, length) }
}

// halved is the mean over 2×2 pixels, [batch, height, width, channels] → [batch, ⌈height/2⌉, ⌈width/2⌉, channels].
func halved(h *Node) *Node {
	for axis := 1; axis <= 2; axis++ {
		if h.Shape().Dimensions[axis]%2 == 1 {
			h = withLength(h, axis, h.Shape().Dimensions[axis]+1)
		}
	}
	d := h.Shape().Dimensions
	return ReduceMean(Reshape(h, append([]int{d[0], d[1] / 2, 2, d[2] / 2, 2}, d[3:]...)...), 2, 4)
}
