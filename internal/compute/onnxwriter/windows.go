package onnxwriter

import (
	"errors"
	"math"
	"slices"
)

// This file writes padding, convolutions and pooling.

// padding has the numbers of entries that an axis gets before, after and between its own.
type padding struct{ low, high, interior int }

func paddingsOfPad(p pair) []padding {
	paddings := make([]padding, p.rank())
	for axis, config := range slices.Collect(slices.Chunk(p.ints("axesConfig"), 3)) {
		paddings[axis] = padding{config[0], config[1], config[2]}
	}
	return paddings
}

// paddingsOfWindow returns those of the n axes along which a window moves.
func paddingsOfWindow(p pair, n int) (paddings []padding) {
	ends := p.intsOr("paddings", 2*n, 0)
	for axis, dilation := range p.intsOr("inputDilations|baseDilations", n, 1) {
		paddings = append(paddings, padding{ends[2*axis], ends[2*axis+1], dilation - 1})
	}
	return paddings
}

func (w *writer) pad(x, fill string, dims []size, paddings []padding) string {
	dims = slices.Clone(dims)
	rank := len(dims)
	ends := make([]int, 2*rank)
	for axis, p := range paddings {
		ends[axis] = p.low
		ends[rank+axis] = p.high - p.interior
		if p.interior > 0 { // ONNX pads only at the ends, so every entry gets an axis of its own.
			x = w.op("Unsqueeze", x, w.list(axis+1))
			if w.opset >= opsetOfAxes {
				x = w.op("Pad", x, w.list(0, p.interior), fill, w.list(axis+1))
			} else {
				between := make([]int, 2*(rank+1))
				between[rank+1+axis+1] = p.interior
				x = w.op("Pad", x, w.list(between...), fill)
			}
			dims[axis] = dims[axis].times(fixed(p.interior + 1))
			x = w.reshape(x, dims)
		}
	}
	return w.op("Pad", x, w.list(ends...), fill)
}

func (w *writer) convolve(p pair, x, kernel string) string {
	if p.int("batchGroupCount") > 1 {
		panic(errors.New("it has a convolution with batch groups"))
	}
	layout := func(names ...string) (axes []int) {
		for _, name := range names {
			axes = append(axes, p.ints("axes."+name)...)
		}
		return axes
	}
	inputOrder := layout("InputBatch", "InputChannels", "InputSpatial")
	x = w.transpose(x, inputOrder)
	kernel = w.transpose(kernel, layout("KernelOutputChannels", "KernelInputChannels", "KernelSpatial"))

	spatial := p.rank() - 2
	ends := make([]int, 2*spatial)
	beforehand := make([]padding, 2) // Conv can neither crop nor dilate its input.
	for axis, pad := range paddingsOfWindow(p, spatial) {
		ends[axis] = max(pad.low, 0)
		ends[spatial+axis] = max(pad.high, 0)
		beforehand = append(beforehand, padding{min(pad.low, 0), min(pad.high, 0), pad.interior})
	}
	x = w.pad(x, w.scalar(p[0].DType, 0), pick(p.input(0).dims(), inputOrder), beforehand)
	y := w.op("Conv", x, kernel, intsAttribute("pads", ends), intsAttribute("strides", p.intsOr("strides", spatial, 1)),
		intsAttribute("dilations", p.intsOr("kernelDilations", spatial, 1)), intAttribute("group", max(1, p.int("channelGroupCount"))))

	outputOrder := make([]int, p.rank())
	for from, to := range layout("OutputBatch", "OutputChannels", "OutputSpatial") {
		outputOrder[to] = from
	}
	return w.transpose(y, outputOrder)
}

// windowReductions has the operation and its neutral element for each ReduceOpType of GoMLX.
var windowReductions = map[int]struct {
	operation string
	neutral   float64
}{1: {"Add", 0}, 2: {"Mul", 1}, 3: {"Max", math.Inf(-1)}, 4: {"Min", math.Inf(1)}}

// reduceWindow combines shifted slices, one axis after another. Unlike ONNX's pooling, this suits any axes and reductions.
func (w *writer) reduceWindow(p pair, x string) string {
	reduction := windowReductions[p.int("reductionType")]
	window := p.intsOr("windowDimensions", p.rank(), 1)
	dilations := p.intsOr("windowDilations", p.rank(), 1)
	strides := p.ints("strides")
	if len(strides) == 0 {
		strides = window
	}
	dims := p.input(0).dims()
	paddings := paddingsOfWindow(p, p.rank())
	for axis, n := range window { // GoMLX writes a cumulative sum as a window that is as long as its axis.
		isCumulative := n > 1 && dims[axis] == fixed(n) && paddings[axis] == padding{low: n - 1} && strides[axis] == 1 && dilations[axis] == 1
		if isCumulative && reduction.operation == "Add" {
			x = w.op("CumSum", x, w.constant(nil, []int{axis}))
			window[axis] = 1
			paddings[axis] = padding{}
		}
	}
	x = w.pad(x, w.scalar(p[0].DType, reduction.neutral), dims, paddings)
	for axis, positions := range slices.Backward(p.dims()) {
		extent := positions.minus(fixed(1)).times(fixed(strides[axis])).plus(fixed(1))
		combined := w.sliceAxis(x, axis, fixed(0), extent, strides[axis])
		for k := 1; k < window[axis]; k++ {
			start := fixed(k * dilations[axis])
			combined = w.combine(reduction.operation, combined, w.sliceAxis(x, axis, start, start.plus(extent), strides[axis]))
		}
		x = combined
	}
	return x
}
