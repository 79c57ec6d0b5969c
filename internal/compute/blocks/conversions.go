package blocks

import (
	"unsafe"

	"github.com/gomlx/compute/dtypes"
)

// conversion returns a function that changes the type of n numbers; nil for rare types. Kernels convert between float32 and truth values.
func conversion(from, to dtypes.DType) func(f *frame, in, out ref, n int) {
	switch [2]dtypes.DType{from, to} {
	case [2]dtypes.DType{dtypes.Uint32, dtypes.Float32}:
		return convert[uint32, float32]
	case [2]dtypes.DType{dtypes.Int32, dtypes.Float32}:
		return convert[int32, float32]
	case [2]dtypes.DType{dtypes.Int64, dtypes.Float32}:
		return convert[int64, float32]
	case [2]dtypes.DType{dtypes.Int32, dtypes.Int64}:
		return convert[int32, int64]
	case [2]dtypes.DType{dtypes.Int64, dtypes.Int32}:
		return convert[int64, int32]
	case [2]dtypes.DType{dtypes.Float32, dtypes.Int32}:
		return truncate[int32]
	case [2]dtypes.DType{dtypes.Float32, dtypes.Int64}:
		return truncate[int64]
	case [2]dtypes.DType{dtypes.Bool, dtypes.Int32}:
		return count[int32]
	case [2]dtypes.DType{dtypes.Bool, dtypes.Int64}:
		return count[int64]
	}
	return nil
}

func convert[X, Y int32 | int64 | uint32 | float32](f *frame, in, out ref, n int) {
	from, to := view[X](f, in), view[Y](f, out)
	for i := range n {
		to[i] = Y(from[i])
	}
}

// truncate rounds to integers, towards 0. As on XLA, a number that is too large becomes the nearest integer, and NaN becomes 0; Go's own result
// depends on the processor.
func truncate[Y int32 | int64](f *frame, in, out ref, n int) {
	from, to := view[float32](f, in), view[Y](f, out)
	minValue := Y(-1) << (8*unsafe.Sizeof(Y(0)) - 1)
	for i, x := range from[:n] {
		switch {
		case x != x:
			to[i] = 0
		case x < float32(minValue):
			to[i] = minValue
		case x >= -float32(minValue):
			to[i] = ^minValue
		default:
			to[i] = Y(x)
		}
	}
}

// count turns truth values into 0 and 1.
func count[Y int32 | int64](f *frame, in, out ref, n int) {
	to := view[Y](f, out)
	for i, mask := range view[int32](f, in)[:n] {
		to[i] = Y(-mask)
	}
}
