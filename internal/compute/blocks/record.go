package blocks

import (
	"fmt"
	"slices"

	"github.com/gomlx/gomlx/backends"
	"github.com/gomlx/gomlx/pkg/core/dtypes"
	"github.com/gomlx/gomlx/pkg/core/shapes"
)

// node is one operation of a recorded graph. Its operands come before it.
type node struct {
	// id is the position of the node in its graph.
	id int
	// op is the kind of the operation.
	op backends.OpType
	// in has the operands.
	in []*node
	// shape is that of the result.
	shape shapes.Shape
	// attributes has the arguments that are not operands. Its type depends on op: see the methods of [builder].
	attributes any
	// replay repeats the operation on another builder, for operations without code in this package.
	replay func(b backends.Builder, in []backends.Op) ([]backends.Op, error)
	// output is the index of this node among the results of replay.
	output int
	// wrappedOp is the same operation in the wrapped builder.
	wrappedOp backends.Op
}

// builder records a graph. It also passes each operation to a builder of GoMLX's Go backend, which checks the operands and computes the shapes.
type builder struct {
	backends.Builder // the wrapped builder; it returns the errors of operations that are not recorded here
	owner            *Backend
	nodes            []*node
	parameters       []*node
	names            []string
}

type op = backends.Op

// unwrap returns the operations of the wrapped builder, and the nodes, for operands of this builder.
func (b *builder) unwrap(in []op) ([]op, []*node, error) {
	out, nodes := make([]op, len(in)), make([]*node, len(in))
	for i, x := range in {
		n, ok := x.(*node)
		if !ok || n == nil {
			return nil, nil, fmt.Errorf("operand %d is not from this backend", i)
		}
		out[i], nodes[i] = n.wrappedOp, n
	}
	return out, nodes, nil
}

// record adds an operation with one result.
func (b *builder) record(kind backends.OpType, attributes any, in []op, replay func(b backends.Builder, in []op) (op, error)) (op, error) {
	all, err := b.recordAll(kind, attributes, in, func(b backends.Builder, in []op) ([]op, error) {
		out, err := replay(b, in)
		return []op{out}, err
	})
	if err != nil {
		return nil, err
	}
	return all[0], nil
}

// recordAll adds an operation with a node for each of its results.
func (b *builder) recordAll(kind backends.OpType, attributes any, in []op, replay func(b backends.Builder, in []op) ([]op, error)) ([]op, error) {
	wrapped, nodes, err := b.unwrap(in)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", kind, err)
	}
	results, err := replay(b.Builder, wrapped)
	if err != nil {
		return nil, err
	}
	out := make([]op, len(results))
	for i, r := range results {
		shape, err := b.Builder.OpShape(r)
		if err != nil {
			return nil, err
		}
		n := &node{id: len(b.nodes), op: kind, in: nodes, shape: shape, attributes: attributes, replay: replay, output: i, wrappedOp: r}
		b.nodes, out[i] = append(b.nodes, n), n
	}
	return out, nil
}

// OpShape implements [backends.Builder].
func (b *builder) OpShape(x op) (shapes.Shape, error) {
	n, ok := x.(*node)
	if !ok || n == nil {
		return shapes.Invalid(), fmt.Errorf("%v is not an operation of this backend", x)
	}
	return n.shape, nil
}

// Parameter implements [backends.Builder].
func (b *builder) Parameter(name string, shape shapes.Shape, sharding *backends.ShardingSpec) (op, error) {
	x, err := b.record(backends.OpTypeParameter, len(b.parameters), nil, func(b backends.Builder, _ []op) (op, error) {
		return b.Parameter(name, shape, sharding)
	})
	if err != nil {
		return nil, err
	}
	b.parameters, b.names = append(b.parameters, x.(*node)), append(b.names, name)
	return x, nil
}

// Constant implements [backends.Builder].
func (b *builder) Constant(flat any, dims ...int) (op, error) {
	return b.record(backends.OpTypeConstant, flat, nil, func(b backends.Builder, _ []op) (op, error) { return b.Constant(flat, dims...) })
}

// Iota implements [backends.Builder]. It is a constant; instead of a large one, the numbers along the axis are repeated.
func (b *builder) Iota(shape shapes.Shape, axis int) (op, error) {
	if axis < 0 || axis >= shape.Rank() {
		return b.Builder.Iota(shape, axis) // which returns the error
	}
	dims, repeats, large := shape.Dimensions, size(shape.Dimensions[axis+1:]), shape.Size() > 1<<20
	if large {
		dims, repeats = dims[axis:axis+1], 1
	}
	var count any
	switch shape.DType {
	case dtypes.Float32:
		count = counted[float32](size(dims), repeats, shape.Dimensions[axis])
	case dtypes.Int32:
		count = counted[int32](size(dims), repeats, shape.Dimensions[axis])
	case dtypes.Int64:
		count = counted[int64](size(dims), repeats, shape.Dimensions[axis])
	default:
		return b.record(backends.OpTypeIota, axis, nil, func(b backends.Builder, _ []op) (op, error) { return b.Iota(shape, axis) })
	}
	x, err := b.Constant(count, dims...)
	if err != nil || !large {
		return x, err
	}
	return b.BroadcastInDim(x, shape, []int{axis})
}

// counted returns n numbers that count from 0 to length−1 again and again, and repeats each of them.
func counted[T float32 | int32 | int64](n, repeats, length int) []T {
	out := make([]T, n)
	for i := range out {
		out[i] = T(i / repeats % length)
	}
	return out
}

func (b *builder) unary(kind backends.OpType, x op, replay func(b backends.Builder, x op) (op, error)) (op, error) {
	return b.record(kind, nil, []op{x}, func(b backends.Builder, in []op) (op, error) { return replay(b, in[0]) })
}

func (b *builder) binary(kind backends.OpType, x, y op, replay func(b backends.Builder, x, y op) (op, error)) (op, error) {
	return b.record(kind, nil, []op{x, y}, func(b backends.Builder, in []op) (op, error) { return replay(b, in[0], in[1]) })
}

// ConvertDType implements [backends.Builder].
func (b *builder) ConvertDType(x op, dtype dtypes.DType) (op, error) {
	return b.unary(backends.OpTypeConvertDType, x, func(b backends.Builder, x op) (op, error) { return b.ConvertDType(x, dtype) })
}

// Where implements [backends.Builder].
func (b *builder) Where(condition, yes, no op) (op, error) {
	return b.record(backends.OpTypeWhere, nil, []op{condition, yes, no}, func(b backends.Builder, in []op) (op, error) {
		return b.Where(in[0], in[1], in[2])
	})
}

// Clamp implements [backends.Builder].
func (b *builder) Clamp(low, x, high op) (op, error) {
	x, err := b.Max(low, x)
	if err != nil {
		return nil, err
	}
	return b.Min(x, high)
}

// IsNaN implements [backends.Builder].
func (b *builder) IsNaN(x op) (op, error) { return b.NotEqual(x, x) }

// Reshape implements [backends.Builder].
func (b *builder) Reshape(x op, dims ...int) (op, error) {
	dims = slices.Clone(dims)
	return b.unary(backends.OpTypeReshape, x, func(b backends.Builder, x op) (op, error) { return b.Reshape(x, dims...) })
}

// Transpose implements [backends.Builder].
func (b *builder) Transpose(x op, order ...int) (op, error) {
	order = slices.Clone(order)
	return b.record(backends.OpTypeTranspose, order, []op{x}, func(b backends.Builder, in []op) (op, error) { return b.Transpose(in[0], order...) })
}

// BroadcastInDim implements [backends.Builder].
func (b *builder) BroadcastInDim(x op, shape shapes.Shape, axes []int) (op, error) {
	axes = slices.Clone(axes)
	return b.record(backends.OpTypeBroadcastInDim, axes, []op{x}, func(b backends.Builder, in []op) (op, error) {
		return b.BroadcastInDim(in[0], shape, axes)
	})
}

type sliceAttributes struct{ starts, limits, strides []int }

// Slice implements [backends.Builder].
func (b *builder) Slice(x op, starts, limits, strides []int) (op, error) {
	attributes := sliceAttributes{slices.Clone(starts), slices.Clone(limits), slices.Clone(strides)}
	if len(attributes.strides) == 0 {
		attributes.strides = slices.Repeat([]int{1}, len(starts))
	}
	return b.record(backends.OpTypeSlice, attributes, []op{x}, func(b backends.Builder, in []op) (op, error) {
		return b.Slice(in[0], attributes.starts, attributes.limits, attributes.strides)
	})
}

// Concatenate implements [backends.Builder].
func (b *builder) Concatenate(axis int, x ...op) (op, error) {
	return b.record(backends.OpTypeConcatenate, axis, x, func(b backends.Builder, in []op) (op, error) { return b.Concatenate(axis, in...) })
}

// Pad implements [backends.Builder].
func (b *builder) Pad(x, fill op, axes ...backends.PadAxis) (op, error) {
	axes = slices.Clone(axes)
	return b.record(backends.OpTypePad, axes, []op{x, fill}, func(b backends.Builder, in []op) (op, error) { return b.Pad(in[0], in[1], axes...) })
}

// Reverse implements [backends.Builder].
func (b *builder) Reverse(x op, axes ...int) (op, error) {
	axes = slices.Clone(axes)
	return b.record(backends.OpTypeReverse, axes, []op{x}, func(b backends.Builder, in []op) (op, error) { return b.Reverse(in[0], axes...) })
}

// productAttributes holds the axes of a matrix product, for its left and its right operand.
type productAttributes struct{ summed, batch [2][]int }

// Dot implements [backends.Builder].
func (b *builder) Dot(x, y op) (op, error) {
	shape, err := b.OpShape(x)
	if err != nil {
		return nil, err
	}
	other, err := b.OpShape(y)
	if err != nil {
		return nil, err
	}
	if shape.Rank() < 1 || shape.Rank() > 2 || other.Rank() < 1 || other.Rank() > shape.Rank() {
		return b.binary(backends.OpTypeDot, x, y, backends.Builder.Dot) // which returns the error
	}
	return b.DotGeneral(x, []int{shape.Rank() - 1}, nil, y, []int{0}, nil)
}

// DotGeneral implements [backends.Builder].
func (b *builder) DotGeneral(x op, sumX, batchX []int, y op, sumY, batchY []int) (op, error) {
	attributes := productAttributes{[2][]int{slices.Clone(sumX), slices.Clone(sumY)}, [2][]int{slices.Clone(batchX), slices.Clone(batchY)}}
	return b.record(backends.OpTypeDotGeneral, attributes, []op{x, y}, func(b backends.Builder, in []op) (op, error) {
		// The wrapped builder changes these slices.
		return b.DotGeneral(in[0], slices.Clone(attributes.summed[0]), slices.Clone(attributes.batch[0]), in[1], slices.Clone(attributes.summed[1]), slices.Clone(attributes.batch[1]))
	})
}

type convolutionAttributes struct {
	axes                            backends.ConvolveAxesConfig
	strides                         []int
	paddings                        [][2]int
	inputDilations, kernelDilations []int
	channelGroups, batchGroups      int
}

// ConvGeneral implements [backends.Builder].
func (b *builder) ConvGeneral(x, kernel op, axes backends.ConvolveAxesConfig, strides []int, paddings [][2]int,
	inputDilations, kernelDilations []int, channelGroups, batchGroups int) (op, error) {
	attributes := convolutionAttributes{axes.Clone(), slices.Clone(strides), slices.Clone(paddings), slices.Clone(inputDilations), slices.Clone(kernelDilations), channelGroups, batchGroups}
	return b.record(backends.OpTypeConvGeneral, attributes, []op{x, kernel}, func(b backends.Builder, in []op) (op, error) {
		return b.ConvGeneral(in[0], in[1], attributes.axes, slices.Clone(attributes.strides), slices.Clone(attributes.paddings), slices.Clone(attributes.inputDilations), slices.Clone(attributes.kernelDilations),
			channelGroups, batchGroups)
	})
}

type gatherAttributes struct {
	indexAxis                         int
	offsets, collapsed, starts, sizes []int
}

// Gather implements [backends.Builder].
func (b *builder) Gather(x, indices op, indexAxis int, offsets, collapsed, starts, sizes []int, sorted bool) (op, error) {
	attributes := gatherAttributes{indexAxis, slices.Clone(offsets), slices.Clone(collapsed), slices.Clone(starts), slices.Clone(sizes)}
	return b.record(backends.OpTypeGather, attributes, []op{x, indices}, func(b backends.Builder, in []op) (op, error) {
		return b.Gather(in[0], in[1], indexAxis, attributes.offsets, attributes.collapsed, attributes.starts, attributes.sizes, sorted)
	})
}

type scatterAttributes struct {
	indexAxis                 int
	windows, inserted, places []int
}

type scatterFunc = func(b backends.Builder, x, indices, updates op, indexAxis int, windows, inserted, places []int, sorted, unique bool) (op, error)

func (b *builder) scatter(kind backends.OpType, f scatterFunc, x, indices, updates op, indexAxis int, windows, inserted, places []int, sorted, unique bool) (op, error) {
	attributes := scatterAttributes{indexAxis, slices.Clone(windows), slices.Clone(inserted), slices.Clone(places)}
	return b.record(kind, attributes, []op{x, indices, updates}, func(b backends.Builder, in []op) (op, error) {
		return f(b, in[0], in[1], in[2], indexAxis, attributes.windows, attributes.inserted, attributes.places, sorted, unique)
	})
}

// ScatterSum implements [backends.Builder].
func (b *builder) ScatterSum(x, indices, updates op, indexAxis int, windows, inserted, places []int, sorted, unique bool) (op, error) {
	return b.scatter(backends.OpTypeScatterSum, backends.Builder.ScatterSum, x, indices, updates, indexAxis, windows, inserted, places, sorted, unique)
}

// ScatterMax implements [backends.Builder].
func (b *builder) ScatterMax(x, indices, updates op, indexAxis int, windows, inserted, places []int, sorted, unique bool) (op, error) {
	return b.scatter(backends.OpTypeScatterMax, backends.Builder.ScatterMax, x, indices, updates, indexAxis, windows, inserted, places, sorted, unique)
}

// ScatterMin implements [backends.Builder].
func (b *builder) ScatterMin(x, indices, updates op, indexAxis int, windows, inserted, places []int, sorted, unique bool) (op, error) {
	return b.scatter(backends.OpTypeScatterMin, backends.Builder.ScatterMin, x, indices, updates, indexAxis, windows, inserted, places, sorted, unique)
}

// RNGBitGenerator implements [backends.Builder].
func (b *builder) RNGBitGenerator(state op, shape shapes.Shape) (next, bits op, err error) {
	all, err := b.recordAll(backends.OpTypeRNGBitGenerator, shape, []op{state}, func(b backends.Builder, in []op) ([]op, error) {
		next, bits, err := b.RNGBitGenerator(in[0], shape)
		return []op{next, bits}, err
	})
	if err != nil {
		return nil, nil, err
	}
	return all[0], all[1], nil
}

type windowAttributes struct {
	reduction                                        backends.ReduceOpType
	windows, strides, baseDilations, windowDilations []int
	paddings                                         [][2]int
}

// ReduceWindow implements [backends.Builder].
func (b *builder) ReduceWindow(x op, reduction backends.ReduceOpType, windows, strides, baseDilations, windowDilations []int, paddings [][2]int) (op, error) {
	attributes := windowAttributes{reduction, slices.Clone(windows), slices.Clone(strides), slices.Clone(baseDilations), slices.Clone(windowDilations), slices.Clone(paddings)}
	return b.record(backends.OpTypeReduceWindow, attributes, []op{x}, func(b backends.Builder, in []op) (op, error) {
		return b.ReduceWindow(in[0], reduction, attributes.windows, attributes.strides, attributes.baseDilations, attributes.windowDilations, attributes.paddings)
	})
}

type extremeAttributes struct {
	axis  int
	isMin bool
}

// ArgMinMax implements [backends.Builder].
func (b *builder) ArgMinMax(x op, axis int, dtype dtypes.DType, isMin bool) (op, error) {
	return b.record(backends.OpTypeArgMinMax, extremeAttributes{axis, isMin}, []op{x}, func(b backends.Builder, in []op) (op, error) {
		return b.ArgMinMax(in[0], axis, dtype, isMin)
	})
}

type reduceFunc = func(b backends.Builder, x op, axes ...int) (op, error)

func (b *builder) reduce(kind backends.OpType, f reduceFunc, x op, axes []int) (op, error) {
	shape, err := b.OpShape(x)
	if err != nil {
		return nil, err
	}
	over := slices.Clone(axes)
	if len(over) == 0 { // no axes means all axes
		for a := range shape.Rank() {
			over = append(over, a)
		}
	}
	return b.record(kind, over, []op{x}, func(b backends.Builder, in []op) (op, error) { return f(b, in[0], axes...) })
}
