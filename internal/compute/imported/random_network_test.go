package imported

import (
	"math"
	"math/rand/v2"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// RandomNetwork applies one to three seeded layers to images x [batch, channels, height, width]. The weights are constants.
func RandomNetwork(seed uint64, x *Node) (y *Node, weights []*Node) {
	n := &randomNetwork{builder: newBuilder(x), r: rand.New(rand.NewPCG(seed, 1))}
	out := n.made(x)
	for range 1 + n.r.IntN(3) {
		out = n.activation(Pick(n.r, n.convolution, n.convolution, n.linear, n.attention)(out))
	}
	return out.node, n.weights
}

// RandomConvolution is a [RandomNetwork] of one convolution.
func RandomConvolution(seed uint64, x *Node) (y *Node, weights []*Node) {
	n := &randomNetwork{builder: newBuilder(x), r: rand.New(rand.NewPCG(seed, 2))}
	y = n.activation(n.convolution(n.made(x))).node
	return y, n.weights
}

// randomNetwork builds layers from the operations of the importer.
type randomNetwork struct {
	*builder
	r       *rand.Rand
	weights []*Node
}

func Pick[T any](r *rand.Rand, choices ...T) T { return choices[r.IntN(len(choices))] }

// weight returns new weights whose axes after the first are summed over.
func (n *randomNetwork) weight(dims ...int) value {
	values := make([]float32, size(dims))
	for i := range values {
		values[i] = float32(n.r.NormFloat64() / math.Sqrt(float64(size(dims[1:]))))
	}
	w := Reshape(ConstAsDType(n.g, n.dtype, backend.To64(values)), dims...)
	n.weights = append(n.weights, w)
	return n.made(w)
}

func (n *randomNetwork) convolution(x value) value {
	in := x.dims()[1]
	c := derivatives.Convolution{Groups: Pick(n.r, 1, 1, in, 2-in%2)}
	kernel := []int{c.Groups * Pick(n.r, 1, 2, max(1, 16/c.Groups)), in / c.Groups}
	usual := n.r.IntN(3) == 0
	for _, length := range x.dims()[2:] {
		taps, stride, dilation, pads := 3, 1, 1, [2]int{1, 1}
		if !usual {
			taps, stride, dilation = Pick(n.r, 1, 2, 3, 5), Pick(n.r, 1, 1, 2, 3), Pick(n.r, 1, 1, 2)
			pads[0] = n.r.IntN(taps)
			pads[1] = max(n.r.IntN(2), dilation*(taps-1)+1-length-pads[0])
		}
		kernel = append(kernel, taps)
		c.Strides, c.Dilations, c.Pads = append(c.Strides, stride), append(c.Dilations, dilation), append(c.Pads, pads)
	}
	return n.made(derivatives.Correlate(x.node, n.weight(kernel...).node, c))
}

func (n *randomNetwork) linear(x value) value {
	return n.dot(x, n.weight(Pick(n.r, 1, 3, 7), x.dims()[3]), []int{3}, nil, []int{1}, nil)
}

func (n *randomNetwork) attention(x value) value {
	heads, keys := []int{0, 1}, n.apply("tanh", n.linear(x))
	scores := n.softmax(n.dot(keys, keys, []int{3}, heads, []int{3}, heads), []int{3})
	return n.dot(scores, x, []int{3}, heads, []int{2}, heads)
}

// activation returns a smooth function of x: one that has a kernel, one that is nearly such a one, or one that is rewritten.
func (n *randomNetwork) activation(x value) value {
	switch n.r.IntN(6) {
	case 0:
		return n.add(n.apply("log", n.add(n.apply("softplus", n.sub(x, num(14))), num(1e-6))), num(13))
	case 1:
		return n.apply("log", n.sub(num(1), n.apply("sigmoid", x)))
	case 2:
		return n.mul(x, n.add(num(1), n.apply("erf", x)))
	case 3:
		return n.add(x, n.div(x, n.add(num(1), n.apply("exp", n.apply("neg", x)))))
	}
	return n.apply(Pick(n.r, "silu", "softplus", "tanh", "sigmoid", "asinh", "sin"), x)
}
