package models

import (
	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// kernelSize is the height and the width of a kernel. Zero padding of one pixel keeps the size of the image.
const (
	kernelSize = 3
	taps       = kernelSize * kernelSize
)

// A convolution of images x [batch, height, width, in], or [batch/16, height, width, in, 16], with a kernel w [9·in, out] (tap by tap, the
// channel fastest) or [in, out] is one derivative of a sum over pixels, taps and channels that is linear in each of x, w and v, which is like x with out channels,
//
//	T(x, w, v) = Σ (patches(x) w)·v.
//
// The convolution is ∂T/∂v, its own derivatives are made from ∂T/∂x and ∂T/∂w, and theirs from these three again. So the three functions
// below use each other as derivatives. They can be differentiated to any order, and each has a fast implementation. GoMLX has no
// second derivative of its convolution.

// convolve is ∂T/∂v.
func convolve(x, w *Node) *Node {
	return derivatives.SetLinear(correlate(x, w), derivatives.AsOneBatch(func(u *Node) *Node { return convolve(u, w) }),
		derivatives.By{X: x, Back: func(v *Node) *Node { return convolveBack(v, w, x.Shape().Dimensions[3]) }},
		derivatives.By{X: w, Back: func(v *Node) *Node { return kernelGradient(x, v, w.Shape().Dimensions[0]) }})
}

// convolveBack is ∂T/∂x: a convolution of v with the kernel turned by 180° and with its
// channels exchanged.
func convolveBack(v, w *Node, in int) *Node {
	inputs, out := w.Shape().Dimensions[0], w.Shape().Dimensions[1]
	turned := Transpose(Reverse(Reshape(w, inputs/in, in, out), 0), 1, 2)
	return derivatives.Set(correlate(v, Reshape(turned, inputs/in*out, in)),
		derivatives.By{X: v, Back: func(u *Node) *Node { return convolve(u, w) }},
		derivatives.By{X: w, Back: func(u *Node) *Node { return kernelGradient(u, v, inputs) }})
}

// kernelGradient is ∂T/∂w, [inputs, out]. A kernel of 3×3 has 9·in inputs, one of 1×1 has in.
func kernelGradient(x, v *Node, inputs int) *Node {
	return derivatives.Set(correlatePixels(x, v, inputs),
		derivatives.By{X: x, Back: func(u *Node) *Node { return convolveBack(v, u, x.Shape().Dimensions[3]) }},
		derivatives.By{X: v, Back: func(u *Node) *Node { return convolve(x, u) }})
}

// correlate computes patches(x) w.
func correlate(x, w *Node) *Node {
	in, out := x.Shape().Dimensions[3], w.Shape().Dimensions[1]
	switch {
	case x.Rank() == 5:
		side := kernelSide(w.Shape().Dimensions[0] / in)
		axes := ConvolveAxesConfig{InputSpatial: pixels, InputChannels: 3, InputBatch: 4, KernelSpatial: pixels, KernelInputChannels: 3, KernelOutputChannels: 4,
			OutputSpatial: pixels, OutputChannels: 3, OutputBatch: 4}
		return ConvGeneral(x, Reshape(w, 1, side, side, in, out), axes, nil, margins(side), nil, nil, 1, 1)
	case convolves(x.Graph()):
		return Convolve(x, Reshape(w, kernelSize, kernelSize, in, out)).Strides(1).PadSame().Done()
	}
	return DotGeneral(derivatives.Patches(x), []int{3}, nil, w, []int{0}, nil)
}

// correlatePixels computes Σ patches(x)ᵀ v over the pixels of all images, [inputs, out].
func correlatePixels(x, v *Node, inputs int) *Node {
	in, out := x.Shape().Dimensions[3], v.Shape().Dimensions[3]
	switch {
	case x.Rank() == 5: // channels and images change places, and v is the kernel, as large as all images
		axes := ConvolveAxesConfig{InputSpatial: pixels, InputBatch: 3, InputChannels: 4, KernelSpatial: pixels, KernelOutputChannels: 3, KernelInputChannels: 4,
			OutputSpatial: pixels, OutputBatch: 3, OutputChannels: 4}
		return Reshape(ConvGeneral(x, v, axes, nil, margins(kernelSide(inputs/in)), nil, nil, 1, 1), inputs, out)
	case convolves(x.Graph()): // the same
		sums := Convolve(TransposeAllAxes(x, 3, 1, 2, 0), TransposeAllAxes(v, 1, 2, 0, 3)).Strides(1).PaddingPerDim(margins(kernelSize)[1:]).Done() // [in, 3, 3, out]
		return Reshape(TransposeAllAxes(sums, 1, 2, 0, 3), inputs, out)
	}
	return DotGeneral(derivatives.Patches(x), pixels, nil, v, pixels, nil)
}

// pixels are the axes of an array of images that convolutions sum over. Images, or groups of them, are like a third side.
var pixels = []int{0, 1, 2}

// margins are the zeros around the three sides that keep an image's size, for kernels of side×side.
func margins(side int) [][2]int { return [][2]int{{}, {side / 2, side / 2}, {side / 2, side / 2}} }

func kernelSide(taps int) int {
	if taps == 1 {
		return 1
	}
	return kernelSize
}

// sideBySide reports whether images lie side by side in groups: if XLA can call this project's convolutions, which need it.
func sideBySide(x *Node) bool {
	b, ok := x.Graph().Backend().(*backend.Backend)
	return ok && b.Convolves() && x.DType() == dtypes.Float32
}

// together is the number of images in a group.
const together = 16

// convolves reports whether to use the backend's own convolution.
func convolves(g *Graph) bool {
	b, ok := g.Backend().(*backend.Backend)
	return ok && b.NativeConvolutions()
}

// mixChannels multiplies the channels of images h by w [in, out].
func mixChannels(h, w *Node) *Node {
	if h.Rank() == 4 {
		return DotGeneral(h, []int{3}, nil, w, []int{0}, nil)
	}
	return convolve(h, w)
}
