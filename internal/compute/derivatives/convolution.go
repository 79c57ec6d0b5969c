package derivatives

import (
	"fmt"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
)

// Convolution says how a kernel moves over images. Every list has one entry for each spatial axis.
type Convolution struct {
	Strides, Dilations []int    // of the kernel
	Pads               [][2]int // zeros before and after the images; a negative number crops them
	Groups             int      // the number of groups of channels, which do not mix
}

// Correlate is the cross-correlation of images x [batch, in, …] with kernels w [out, in/groups, …], [batch, out, …].
//
// It is ∂T/∂v of a sum T(x, w, v) over pixels, taps and channels that is linear in each of x, w and v [batch, out, …]. The
// other two derivatives of T are those of the convolution, and their derivatives consist of these three again.
func Correlate(x, w *Node, c Convolution) *Node {
	t := correlation{Convolution: c, x: x.Shape().Dimensions[2:], w: w.Shape().Dimensions[2:]}
	if got, want := x.Shape().Dimensions[1], w.Shape().Dimensions[1]*c.Groups; got != want || w.Shape().Dimensions[0]%c.Groups != 0 {
		panic(fmt.Errorf("images %s and kernels %s in %d groups do not fit", x.Shape(), w.Shape(), c.Groups))
	}
	for i := range t.x {
		room := t.x[i] + c.Pads[i][0] + c.Pads[i][1] - c.Dilations[i]*(t.w[i]-1) - 1
		if room < 0 {
			panic(fmt.Errorf("images %s are smaller than the kernels %s", x.Shape(), w.Shape()))
		}
		t.v = append(t.v, room/c.Strides[i]+1)
	}
	return t.forward(x, w)
}

// CorrelateBack is the adjoint of [Correlate] in its images: v [batch, out, …] and kernels w [out, in/groups, …] give images [batch, in, size…].
func CorrelateBack(v, w *Node, c Convolution, size []int) *Node {
	if got, want := v.Shape().Dimensions[1], w.Shape().Dimensions[0]; got != want || want%c.Groups != 0 {
		panic(fmt.Errorf("images %s and kernels %s in %d groups do not fit", v.Shape(), w.Shape(), c.Groups))
	}
	return correlation{c, size, w.Shape().Dimensions[2:], v.Shape().Dimensions[2:]}.toImages(v, w)
}

// correlation is T with the sizes of the spatial axes of its three factors.
type correlation struct {
	Convolution
	x, w, v []int
}

func (c correlation) forward(x, w *Node) *Node {
	return SetLinear(c.correlate(x, w, c.Strides, c.Pads, nil, c.Dilations), AsOneBatch(func(u *Node) *Node { return c.forward(u, w) }),
		By{x, func(v *Node) *Node { return c.toImages(v, w) }},
		By{w, func(v *Node) *Node { return c.toKernels(x, v) }})
}

// toImages is ∂T/∂x: a convolution of v, its pixels Strides apart, with the kernels reversed and their input and output channels exchanged.
func (c correlation) toImages(v, w *Node) *Node {
	pads := make([][2]int, len(c.x))
	for i := range pads {
		reach := c.Dilations[i] * (c.w[i] - 1)
		pads[i][0] = reach - c.Pads[i][0]
		pads[i][1] = c.x[i] + reach - pads[i][0] - ((c.v[i]-1)*c.Strides[i] + 1) // as many pixels as x has
	}
	flipped := Reverse(w, axes(2, w.Rank())...)
	d := w.Shape().Dimensions // [groups·out, in, …] becomes [groups·in, out, …]
	flipped = Reshape(flipped, append([]int{c.Groups, d[0] / c.Groups, d[1]}, d[2:]...)...)
	flipped = Reshape(TransposeAllAxes(flipped, append([]int{0, 2, 1}, axes(3, flipped.Rank())...)...), append([]int{c.Groups * d[1], d[0] / c.Groups}, d[2:]...)...)
	ones := slices.Repeat([]int{1}, len(c.x))
	return SetLinear(c.correlate(v, flipped, ones, pads, c.Strides, c.Dilations), AsOneBatch(func(u *Node) *Node { return c.toImages(u, w) }),
		By{v, func(u *Node) *Node { return c.forward(u, w) }},
		By{w, func(u *Node) *Node { return c.toKernels(u, v) }})
}

// toKernels is ∂T/∂w.
func (c correlation) toKernels(x, v *Node) *Node {
	return Set(c.correlatePixels(x, v),
		By{x, func(u *Node) *Node { return c.toImages(v, u) }},
		By{v, func(u *Node) *Node { return c.forward(x, u) }})
}

// native reports whether to use the backend's own convolution.
func (c correlation) native(g *Graph) bool {
	b, ok := g.Backend().(interface {
		NativeConvolutions() bool
		GroupedConvolutions() bool
	})
	return ok && (c.Groups == 1 && b.NativeConvolutions() || b.GroupedConvolutions())
}

// correlate is a convolution without derivatives. spread, if not nil, is the distance at which the pixels of x are first placed.
func (c correlation) correlate(x, w *Node, strides []int, pads [][2]int, spread, dilations []int) *Node {
	n := len(strides)
	if c.native(x.Graph()) {
		s := axes(2, n+2)
		return ConvGeneral(x, w, ConvolveAxesConfig{InputBatch: 0, InputChannels: 1, InputSpatial: s, KernelInputChannels: 1, KernelOutputChannels: 0, KernelSpatial: s,
			OutputBatch: 0, OutputChannels: 1, OutputSpatial: s}, strides, pads, spread, dilations, c.Groups, 1)
	}
	if spread == nil {
		spread = slices.Repeat([]int{1}, n)
	}
	if byRows(x) {
		return newWindow(x, w.Shape().Dimensions[2:], strides, pads, spread, dilations).correlate(x, w, c.Groups)
	}
	d := w.Shape().Dimensions
	p := c.patches(x, d[2:], strides, pads, spread, dilations)               // [batch, taps, groups, in, …]
	kernel := Reshape(w, c.Groups, d[0]/c.Groups, d[1], -1)                  // [groups, out, in, taps]
	y := DotGeneral(kernel, []int{3, 2}, []int{0}, p, []int{1, 3}, []int{2}) // [groups, out, batch, …]
	y = TransposeAllAxes(y, append([]int{2, 0, 1}, axes(3, y.Rank())...)...) // [batch, groups, out, …]
	return Reshape(y, append([]int{x.Shape().Dimensions[0], d[0]}, p.Shape().Dimensions[4:]...)...)
}

// patches collects the pixels under each tap of a kernel: [batch, taps, groups, channels, …].
func (c correlation) patches(x *Node, kernel, strides []int, pads [][2]int, spread, dilations []int) *Node {
	d := x.Shape().Dimensions
	margins := make([]PadAxis, 2, len(d))
	size, taps := make([]int, len(kernel)), 1
	for i, k := range kernel {
		margins = append(margins, PadAxis{Start: pads[i][0], End: pads[i][1], Interior: spread[i] - 1})
		size[i] = ((d[i+2]-1)*spread[i]+1+pads[i][0]+pads[i][1]-dilations[i]*(k-1)-1)/strides[i] + 1
		taps *= k
	}
	x = Pad(x, ScalarZero(x.Graph(), x.DType()), margins...)
	parts := make([]*Node, taps)
	for tap := range parts {
		ranges := []SliceAxisSpec{AxisRange(), AxisRange()}
		rest := tap
		for i := len(kernel) - 1; i >= 0; i-- {
			from := rest % kernel[i] * dilations[i]
			rest /= kernel[i]
			ranges = slices.Insert(ranges, 2, AxisRange(from, from+(size[i]-1)*strides[i]+1).Stride(strides[i]))
		}
		parts[tap] = Reshape(Slice(x, ranges...), append([]int{d[0], 1, c.Groups, d[1] / c.Groups}, size...)...)
	}
	return Concatenate(parts, 1)
}

// correlatePixels sums, for each tap, the products of x and v over the images and their pixels: [out, in/groups, …].
func (c correlation) correlatePixels(x, v *Node) *Node {
	n := len(c.x)
	if c.native(x.Graph()) {
		// Images take the place of channels and channels that of images; v is the kernel, as large as the image. The groups then divide the batch.
		pads := make([][2]int, n)
		for i := range pads {
			pads[i] = [2]int{c.Pads[i][0], (c.w[i]-1)*c.Dilations[i] + (c.v[i]-1)*c.Strides[i] + 1 - c.x[i] - c.Pads[i][0]}
		}
		s := axes(2, n+2)
		return ConvGeneral(x, v, ConvolveAxesConfig{InputBatch: 1, InputChannels: 0, InputSpatial: s, KernelInputChannels: 0, KernelOutputChannels: 1, KernelSpatial: s,
			OutputBatch: 1, OutputChannels: 0, OutputSpatial: s}, c.Dilations, pads, nil, c.Strides, 1, c.Groups)
	}
	if byRows(x) {
		return newWindow(x, c.w, c.Strides, c.Pads, slices.Repeat([]int{1}, n), c.Dilations).correlatePixels(x, v, c.Groups)
	}
	p := c.patches(x, c.w, c.Strides, c.Pads, slices.Repeat([]int{1}, n), c.Dilations) // [batch, taps, groups, in, …]
	d := v.Shape().Dimensions
	v = Reshape(v, append([]int{d[0], c.Groups, d[1] / c.Groups}, d[2:]...)...)
	pixels := append([]int{0}, axes(4, 4+n)...)
	w := DotGeneral(v, append([]int{0}, axes(3, 3+n)...), []int{1}, p, pixels, []int{2}) // [groups, out, taps, in]
	return Reshape(TransposeAllAxes(w, 0, 1, 3, 2), append([]int{d[1], x.Shape().Dimensions[1] / c.Groups}, c.w...)...)
}

// axes returns the numbers from first to last−1.
func axes(first, last int) []int {
	var out []int
	for a := first; a < last; a++ {
		out = append(out, a)
	}
	return out
}
