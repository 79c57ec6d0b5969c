package imported

import (
	"slices"
	"sync"
	"unsafe"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/fixed"
)

// This file has the large arrays of an imported model that are not trained. They are decoded once for all graphs, and are inputs of compiled
// programs instead of constants in them, see package fixed.

// largeArray has such an array as it is in the file, as numbers that the import can compute with (known), and as an input for each type of
// the device. The last two are made at their first use.
type largeArray struct {
	*tensor
	known  func() *array
	inputs map[dtypes.DType]func() *fixed.Array
}

func newLargeArray(t *tensor) *largeArray {
	l := &largeArray{tensor: t, known: sync.OnceValue(t.array), inputs: map[dtypes.DType]func() *fixed.Array{}}
	for _, dtype := range []dtypes.DType{dtypes.Float32, dtypes.Float64, dtypes.Int32, dtypes.Bool} {
		l.inputs[dtype] = sync.OnceValue(func() *fixed.Array {
			return fixed.New(shapes.Make(dtype, t.dims...), func() any { return t.flat(dtype) })
		})
	}
	return l
}

// flat returns the numbers in a type of the device. They may share the memory of the file, which is little-endian, as all platforms are.
func (t *tensor) flat(dtype dtypes.DType) any {
	switch {
	case t.given != nil:
		return convertFlat(t.given, dtype)
	case dtype == dtypes.Float32 && t.elem == elem{float, 4, 'f'}:
		return unsafe.Slice((*float32)(unsafe.Pointer(unsafe.SliceData(t.raw))), len(t.raw)/4)
	}
	return convertFlat(t.values(), dtype)
}

func convertFlat(data []float64, dtype dtypes.DType) any {
	switch dtype {
	case dtypes.Float32:
		return mapped(data, func(v float64) float32 { return float32(v) })
	case dtypes.Int32:
		return mapped(data, onDevice)
	case dtypes.Bool:
		return mapped(data, func(v float64) bool { return v != 0 })
	}
	return data
}

func mapped[T any](data []float64, f func(float64) T) []T {
	out := make([]T, len(data))
	for i, v := range data {
		out[i] = f(v)
	}
	return out
}

// read returns the value of an array of the file that is not trained.
func (b *builder) read(t *tensor) value {
	if size(t.dims) < fixed.MinSize {
		return t.value()
	}
	return b.readLarge(t, func() *tensor { return t })
}

// readLarge returns the value of a large array, which key identifies within the model. parse is only called for its first graph.
func (b *builder) readLarge(key any, parse func() *tensor) value {
	found, ok := b.large.Load(key)
	if !ok {
		found, _ = b.large.LoadOrStore(key, newLargeArray(parse()))
	}
	l := found.(*largeArray)
	b.passesInputs = fixed.IsCollected(b.g) && (b.dtype == dtypes.Float32 || b.dtype == dtypes.Float64)
	b.trace.noteLargeArray()
	if b.passesInputs && l.elem.kind == float && size(l.dims) > maxHost { // Nothing is computed from it on the host.
		return b.made(l.inputs[b.dtype]().In(b.g))
	}
	v := constant(l.known())
	if v.kind == integer {
		v.whole = l.elem
	}
	b.decoded[&v.known.data[0]] = l
	return v
}

// isInput reports whether a known array reaches the device as an input. Backends have faster code for indices that are constants, so only
// huge ones are inputs.
func (b *builder) isInput(a *array) bool {
	return b.passesInputs && (a.kind == float && len(a.data) >= fixed.MinSize || len(a.data) > maxHost)
}

// input returns the node of such an array, which is one of the file in any shape, or was computed from one.
func (b *builder) input(a *array) *Node {
	dtype := b.typeOf(a.kind)
	if l := b.decoded[&a.data[0]]; l != nil && size(l.dims) == len(a.data) {
		return Reshape(l.inputs[dtype]().In(b.g), a.dims...)
	}
	flat := convertFlat(a.data, dtype)
	return fixed.New(shapes.Make(dtype, slices.Clone(a.dims)...), func() any { return flat }).In(b.g)
}
