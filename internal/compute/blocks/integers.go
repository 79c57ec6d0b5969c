package blocks

import (
	"slices"

	"github.com/gomlx/compute"
	"github.com/gomlx/compute/dtypes"
)

// Elementwise operations on integers, in plain Go on whole arrays: energies from PyTorch and JAX compute places with them.

// integer returns an operation on one or two integers; nil if there is none. As on XLA, x/0 is −1, and the remainder is then x.
func integer[T int32 | int64](kind compute.OpType) func(x, y T) T {
	switch kind {
	case compute.OpTypeAdd:
		return func(x, y T) T { return x + y }
	case compute.OpTypeSub:
		return func(x, y T) T { return x - y }
	case compute.OpTypeMul:
		return func(x, y T) T { return x * y }
	case compute.OpTypeDiv:
		return func(x, y T) T {
			if y == 0 {
				return -1
			}
			return x / y
		}
	case compute.OpTypeRem:
		return func(x, y T) T {
			if y == 0 {
				return x
			}
			return x % y
		}
	case compute.OpTypeMax:
		return func(x, y T) T { return max(x, y) }
	case compute.OpTypeMin:
		return func(x, y T) T { return min(x, y) }
	case compute.OpTypeNeg:
		return func(x, _ T) T { return -x }
	case compute.OpTypeAbs:
		return func(x, _ T) T { return max(x, -x) }
	case compute.OpTypeSign:
		return func(x, _ T) T { return max(-1, min(x, 1)) }
	}
	return nil
}

// comparison returns the function of an operation in comparisons.
func comparison[T int32 | int64](kind compute.OpType) func(x, y T) bool {
	switch kind {
	case compute.OpTypeEqual:
		return func(x, y T) bool { return x == y }
	case compute.OpTypeNotEqual:
		return func(x, y T) bool { return x != y }
	case compute.OpTypeGreaterThan:
		return func(x, y T) bool { return x > y }
	case compute.OpTypeGreaterOrEqual:
		return func(x, y T) bool { return x >= y }
	case compute.OpTypeLessThan:
		return func(x, y T) bool { return x < y }
	default:
		return func(x, y T) bool { return x <= y }
	}
}

// areIntegers reports whether [compiler.integers] can run an operation.
func areIntegers(n *node) bool {
	if len(n.in) == 0 || !slices.Contains([]dtypes.DType{dtypes.Int32, dtypes.Int64}, n.in[len(n.in)-1].shape.DType) {
		return false
	}
	return comparisons[n.op] || n.op == compute.OpTypeWhere || integer[int32](n.op) != nil
}

func (c *compiler) integers(n *node) {
	if n.in[len(n.in)-1].shape.DType == dtypes.Int64 {
		integersOf[int64](c, n)
	} else {
		integersOf[int32](c, n)
	}
}

func integersOf[T int32 | int64](c *compiler, n *node) {
	out, count := c.result(n), n.shape.Size()
	uses, places := []ref{out}, make([][]int32, len(n.in))
	for i, in := range n.in {
		uses, places[i] = append(uses, c.whole(in)), spreadPlaces(n.shape.Dimensions, in.shape.Dimensions)
	}
	last := len(n.in) - 1
	c.then(func(f *frame) error {
		x, y := view[T](f, uses[last]), view[T](f, uses[last+1])
		switch {
		case n.op == compute.OpTypeWhere:
			masks, to := view[int32](f, uses[1]), view[T](f, out)
			for i := range count {
				if masks[places[0][i]] != 0 {
					to[i] = x[places[1][i]]
				} else {
					to[i] = y[places[2][i]]
				}
			}
		case comparisons[n.op]:
			do, to := comparison[T](n.op), view[int32](f, out)
			for i := range count {
				to[i] = 0
				if do(x[places[0][i]], y[places[1][i]]) {
					to[i] = -1
				}
			}
		default:
			do, to := integer[T](n.op), view[T](f, out)
			if last == 0 {
				x = y
			}
			for i := range count {
				to[i] = do(x[places[0][i]], y[places[last][i]])
			}
		}
		return nil
	}, uses...)
}
