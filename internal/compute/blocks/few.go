package blocks

import (
	"slices"

	"github.com/gomlx/compute"
	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// maxFewProducts is the largest number of multiplications for [compiler.fewProducts]; they take 0.1 ms.
const maxFewProducts = 1 << 16

// areFew reports whether a matrix product is so small that plain Go is fast enough.
func areFew(n *node) bool {
	return n.shape.DType == dtypes.Float32 && n.shape.Size()*size(stats.Pick(n.in[0].shape.Dimensions, n.attributes.(productAttributes).summed[0])) <= maxFewProducts
}

// fewProducts computes a small matrix product for which there is no fused loop. It adds in order.
func (c *compiler) fewProducts(n *node) {
	at, out := n.attributes.(productAttributes), c.result(n)
	var in [2]ref
	var batch, free, summed [2][]int32 // places relative to each other
	for side, x := range n.in {
		dims := x.shape.Dimensions
		along := func(axes []int) []int32 { return walk(stats.Pick(dims, axes), stats.Pick(strides(dims), axes), 0) }
		in[side], batch[side], free[side], summed[side] = c.whole(x), along(at.batch[side]), along(freeAxes(n, side)), along(at.summed[side])
	}
	c.then(func(f *frame) error {
		x, y, to := view[float32](f, in[0]), view[float32](f, in[1]), view[float32](f, out)
		i := 0
		for b := range batch[0] {
			for _, row := range free[0] {
				for _, column := range free[1] {
					sum, left, right := float32(0), x[batch[0][b]+row:], y[batch[1][b]+column:]
					for k, at := range summed[0] {
						sum += float32(left[at] * right[summed[1][k]]) // rounded, on every processor
					}
					to[i] = sum
					i++
				}
			}
		}
		return nil
	}, in[0], in[1], out)
}

// addsRows reports whether a ScatterSum adds whole rows to those of an array, by their numbers.
func addsRows(n *node) bool {
	at, x, indices, rows := n.attributes.(scatterAttributes), n.in[0].shape, n.in[1].shape, n.in[2].shape
	if x.DType != dtypes.Float32 || indices.DType != dtypes.Int32 || !slices.Equal(at.places, []int{0}) || !slices.Equal(at.inserted, []int{0}) ||
		at.indexAxis < indices.Rank()-1 || at.indexAxis < indices.Rank() && indices.Dimensions[at.indexAxis] != 1 {
		return false
	}
	for i, w := range at.windows { // these axes must follow the rows
		if w != rows.Rank()-len(at.windows)+i || rows.Dimensions[w] != x.Dimensions[1+i] {
			return false
		}
	}
	return len(at.windows) == x.Rank()-1
}

// rowsAdded adds rows in order. As on XLA, a row whose number does not exist is left out.
func (c *compiler) rowsAdded(n *node) {
	x, which, rows, out := c.whole(n.in[0]), c.whole(n.in[1]), c.whole(n.in[2]), c.result(n)
	all, count, width := n.shape.Size(), n.in[1].shape.Size(), n.shape.Size()/n.shape.Dimensions[0]
	c.then(func(f *frame) error {
		to, from := view[float32](f, out)[:all], view[float32](f, rows)
		copy(to, view[float32](f, x))
		for i, r := range view[int32](f, which)[:count] {
			if r < 0 || int(r) >= all/width {
				continue
			}
			row := to[int(r)*width:][:width]
			for j, v := range from[i*width:][:width] {
				row[j] += v
			}
		}
		return nil
	}, x, which, rows, out)
}

// gatherTerms returns a ScatterSum into zeros at constant places as the sums of gathered terms, in the same order; nil if it is another one,
// or if a few places get most terms. That is the gradient of choosing particles or edges, which then stays within a fused loop.
func (s *simplifier) gatherTerms(n *node) *node {
	const maxPadding = 4 // times the terms and their places
	places, updates := constants(n.in[1]), n.in[2]
	if start, isEven := evenly(n.in[0]); !addsRows(n) || len(places) == 0 || !isEven || start != 0 {
		return nil
	}
	targets, rest := n.shape.Dimensions[0], n.shape.Dimensions[1:]
	terms, longest := make([][]int32, targets), 1
	for i, place := range places {
		if place >= 0 && place < targets {
			terms[place] = append(terms[place], int32(i))
			longest = max(longest, len(terms[place]))
		}
	}
	if targets*longest > maxPadding*(len(places)+targets) {
		return nil
	}
	var indices []int32
	for _, of := range terms { // The padding has the index after the last term.
		indices = append(append(indices, of...), slices.Repeat([]int32{int32(len(places))}, longest-len(of))...)
	}
	withRest := func(dims ...int) []int { return append(dims, rest...) }
	updates = s.reshaped(updates, shapes.Make(dtypes.Float32, withRest(len(places))...))
	padding := append([]compute.PadAxis{{End: 1}}, make([]compute.PadAxis, len(rest))...)
	padded := s.made(compute.OpTypePad, dtypes.Float32, withRest(len(places)+1), padding, updates, s.constant([]float32{0}))
	at := gatherAttributes{indexAxis: 2, collapsed: []int{0}, starts: []int{0}, sizes: withRest(1)}
	for axis := range rest {
		at.offsets = append(at.offsets, 2+axis)
	}
	chosen := s.made(compute.OpTypeConstant, dtypes.Int32, []int{targets, longest, 1}, indices)
	gathered := s.made(compute.OpTypeGather, dtypes.Float32, withRest(targets, longest), at, padded, chosen)
	return s.rewrite(&node{op: compute.OpTypeReduceSum, in: []*node{gathered}, shape: n.shape, attributes: []int{1}})
}
