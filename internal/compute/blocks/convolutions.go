package blocks

import (
	"slices"

	"github.com/gomlx/compute"
	"github.com/gomlx/compute/dtypes"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// taps is the number of pixels that a convolution here combines: 3×3, with zeros beyond the edges.
const taps = 9

// neighbourhoods gives the images [rows, height, width, channels] whose 3×3 neighbours a Concatenate puts next to each other, tap by tap; nil if it is
// something else. A convolution is a product with such an array, nine times as large as the images, which then need not be made.
func neighbourhoods(n *node) *node {
	if n.op != compute.OpTypeConcatenate || len(n.in) != taps || n.shape.DType != dtypes.Float32 || n.shape.Rank() != 4 || n.attributes.(int) != 3 {
		return nil
	}
	var padded *node
	for tap, in := range n.in {
		if in.op != compute.OpTypeSlice || padded != nil && in.in[0] != padded {
			return nil
		}
		padded = in.in[0]
		if at := in.attributes.(sliceAttributes); !slices.Equal(at.starts, []int{0, tap / 3, tap % 3, 0}) || !slices.Equal(at.strides, []int{1, 1, 1, 1}) {
			return nil
		}
	}
	if padded.op != compute.OpTypePad {
		return nil
	}
	x, around := padded.in[0], compute.PadAxis{Start: 1, End: 1}
	fill, known := evenly(padded.in[1])
	axes := append(slices.Clone(padded.attributes.([]compute.PadAxis)), make([]compute.PadAxis, 4)...)[:4]
	if !known || fill != 0 || !slices.Equal(axes, []compute.PadAxis{{}, around, around, {}}) || !slices.Equal(x.shape.Dimensions[:3], n.shape.Dimensions[:3]) {
		return nil
	}
	return x
}

// separated gives each product neighbourhoods of its own: they cost nothing where one product reads them, and would be stored between fused
// loops.
func separated(nodes []*node) (all []*node) {
	for _, n := range nodes {
		if n.op == compute.OpTypeDotGeneral && n.in[0].op == opNeighbours {
			own := *n.in[0]
			n.in[0] = &own
			all = append(all, &own)
		}
		all = append(all, n)
	}
	return all
}

// neighbourPlaces are the places of [opNeighbours], see places.
func neighbourPlaces(to, from []int) []int32 {
	out := make([]int32, 0, size(to))
	height, width, channels := from[1], from[2], from[3]
	for image := range from[0] {
		for pixel := range height * width {
			for tap := range taps {
				row, column := pixel/width+tap/3-1, pixel%width+tap%3-1
				for c := range channels {
					if row < 0 || row >= height || column < 0 || column >= width {
						out = append(out, -1)
					} else {
						out = append(out, int32(((image*height+row)*width+column)*channels+c))
					}
				}
			}
		}
	}
	return out
}

// convolutions finds the neighbourhoods that only products read: those take them from the images.
func (e *emitter) convolutions(nodes []*node) {
	readers := map[*node]int{}
	for _, n := range nodes {
		if n.op != compute.OpTypeDotGeneral || n.in[0].op != opNeighbours || !e.inside[n.in[0]] || n.in[1] == n.in[0] {
			continue
		}
		dims, row := e.rowDims(n.in[0])
		at := n.attributes.(productAttributes)
		if row != 0 || dims[0] != 1 || len(at.batch[0]) > 0 {
			continue
		}
		_, other := e.rowDims(n.in[1])
		pixels := []int{0, 1, 2}
		if !e.plan.sums[n.id] && other < 0 && slices.Equal(at.summed[0], []int{3}) ||
			e.plan.sums[n.id] && other == 0 && slices.Equal(at.summed[0], pixels) && slices.Equal(at.summed[1], pixels) {
			readers[n.in[0]]++
		}
	}
	for n, count := range readers {
		if count == e.read[n] {
			e.near[n] = true
		}
	}
}

// images are those of neighbourhoods, with their height, width and channels.
func (e *emitter) images(n *node) (v value, height, width, channels int) {
	v = e.own(e.operand(n.in[0]))
	return v, v.dims[1], v.dims[2], v.dims[3]
}

// convolved is the product of neighbourhoods with weights.
func (e *emitter) convolved(n *node, dims []int, bias *node) value {
	v, height, width, channels := e.images(n.in[0])
	w, summed := n.in[1], n.attributes.(productAttributes).summed[1]
	outputs := w.shape.Size() / (taps * channels)
	panels := (outputs + lanes.Panel - 1) / lanes.Panel
	out := e.room((height*width-1)*outputs + panels*lanes.Panel)
	i := instr{kernel: lanes.Convolve, out: out, a: v.ref, b: e.packed(w, freeAxes(n, 1), summed),
		op: lanes.Op{N: int64(panels), M: int64(e.vectors), X: int64(channels), Z: int64(outputs), FA: int32(height), VA: int32(width), VB: int32(height)}}
	if bias != nil {
		i.c = e.padded(bias, panels*lanes.Panel)
	} else {
		i.c = e.zeros(panels * lanes.Panel)
	}
	e.add(i)
	return value{out, dims, false}
}

// kernelSum is the sum over pixels and rows of the products of neighbourhoods with another array: the gradient of a convolution's weights.
func (e *emitter) kernelSum(n *node) {
	v, height, across, channels := e.images(n.in[0])
	other := e.own(e.operand(n.in[1]))
	columns := other.features() / (height * across)
	width := (columns + lanes.Lanes - 1) / lanes.Lanes
	sums := e.partialSums(taps * channels * width * vector)
	e.cleared = append(e.cleared, sums.place)
	transposed := e.transposed(value{other.ref, []int{height * across, columns}, false}, height*across, width, width)
	// Few rows of pixels at once, so that all taps and channels find them in a near cache.
	step := max(1, (64<<10)/(across*e.vectors*lanes.Lanes*width*vector))
	for first := 0; first < height; first += step {
		for tap := range taps {
			for c := 0; c < channels; c += lanes.Panel {
				e.add(instr{kernel: lanes.ConvolveAcross, out: sums.plus((tap*channels + c) * width * vector), a: v.plus(c * e.feature()), b: transposed,
					op: lanes.Op{N: int64(min(lanes.Panel, channels-c)), M: int64(e.vectors), X: int64(e.family.rows), Y: int64(width), Z: int64(channels),
						FA: int32(height), VA: int32(across), FB: int32(first), VB: int32(min(step, height-first)), FC: int32(tap)}})
			}
		}
	}
	order := walk([]int{taps * channels, columns}, []int{width * lanes.Lanes, 1}, 0)
	e.after = append(e.after, func() { e.rearranged(e.result(n), e.sumOfPartitions(sums), order) })
}
