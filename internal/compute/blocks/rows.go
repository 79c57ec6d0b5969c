package blocks

import (
	"slices"

	"github.com/gomlx/compute"
	"github.com/gomlx/compute/dtypes"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// standing describes how an operation uses the rows of a family.
type standing int

const (
	outside  standing = iota // it mixes rows, has none, or has no code in this package
	byRows                   // each row of the result only needs the same row of the operands
	overRows                 // it sums over the rows: blocks add to it
)

// kernelOf holds the kernels of elementwise operations.
var kernelOf = map[compute.OpType]lanes.Kernel{
	compute.OpTypeAbs: lanes.Abs, compute.OpTypeCeil: lanes.Ceil, compute.OpTypeCos: lanes.Cos, compute.OpTypeErf: lanes.Erf, compute.OpTypeExp: lanes.Exp,
	compute.OpTypeExpm1: lanes.Expm1, compute.OpTypeFloor: lanes.Floor, compute.OpTypeIsFinite: lanes.Finite, compute.OpTypeLog: lanes.Log,
	compute.OpTypeLog1p: lanes.Log1p, compute.OpTypeLogicalNot: lanes.Not, compute.OpTypeLogistic: lanes.Logistic, compute.OpTypeNeg: lanes.Neg,
	compute.OpTypeRound: lanes.Round, compute.OpTypeRsqrt: lanes.Rsqrt, compute.OpTypeSign: lanes.Sign, compute.OpTypeSin: lanes.Sin,
	compute.OpTypeSqrt: lanes.Sqrt, compute.OpTypeTanh: lanes.Tanh,
	compute.OpTypeAdd: lanes.Add, compute.OpTypeSub: lanes.Sub, compute.OpTypeMul: lanes.Mul, compute.OpTypeDiv: lanes.Div, compute.OpTypeMax: lanes.Max,
	compute.OpTypeMin: lanes.Min, compute.OpTypeEqual: lanes.Equal, compute.OpTypeNotEqual: lanes.Unequal, compute.OpTypeGreaterThan: lanes.Greater,
	compute.OpTypeGreaterOrEqual: lanes.GreaterEqual, compute.OpTypeLessThan: lanes.Greater, compute.OpTypeLessOrEqual: lanes.GreaterEqual,
	compute.OpTypeLogicalAnd: lanes.And, compute.OpTypeLogicalOr: lanes.Or, compute.OpTypeLogicalXor: lanes.Xor, compute.OpTypeWhere: lanes.Where,
	opActivation: lanes.Silu, opSlope: lanes.Copy, // replaced by the kernel of the activation
	compute.OpTypeReduceSum: lanes.Sum, compute.OpTypeReduceProduct: lanes.Multiply, compute.OpTypeReduceMax: lanes.Most, compute.OpTypeReduceMin: lanes.Least,
}

// turnedRound reports whether the kernel of an operation takes the operands in reverse order.
func turnedRound(t compute.OpType) bool {
	return t == compute.OpTypeLessThan || t == compute.OpTypeLessOrEqual
}

// hasLanes reports whether an elementwise operation has a kernel for the types of its arrays.
func hasLanes(n *node) bool {
	if n.op == compute.OpTypeConvertDType {
		return lanesHave(n.shape.DType) && lanesHave(n.in[0].shape.DType)
	}
	if _, ok := kernelOf[n.op]; !ok || !elementwise[n.op] || !lanesHave(n.shape.DType) {
		return false
	}
	return !slices.ContainsFunc(n.in, func(in *node) bool { return !lanesHave(in.shape.DType) })
}

// stands returns how an operation uses the rows of a family.
func (a *axes) stands(n *node, f family) standing {
	row, _ := a.rowAxis(n, f)
	at := make([]int, len(n.in)) // the axis of each operand's rows
	for i, in := range n.in {
		if at[i], _ = a.rowAxis(in, f); at[i] == -2 || !lanesHave(in.shape.DType) && (n.op != compute.OpTypeGather || i == 0) {
			return outside
		}
	}
	if row == -2 || !lanesHave(n.shape.DType) || len(n.in) == 0 {
		return outside
	}
	has := func(ok bool) standing {
		if ok && row >= 0 {
			return byRows
		}
		return outside
	}
	x := n.in[0].shape
	switch n.op {
	case compute.OpTypeReshape:
		return has(at[0] >= 0 && row >= 0 && a.countBefore(n.in[0], f, at[0]) == a.countBefore(n, f, row))
	case compute.OpTypeTranspose:
		return has(at[0] >= 0 && n.attributes.([]int)[max(row, 0)] == at[0])
	case compute.OpTypeBroadcastInDim:
		return has(at[0] < 0 || n.attributes.([]int)[at[0]] == row)
	case compute.OpTypeSlice, compute.OpTypeReverse, compute.OpTypePad:
		return has(at[0] == row && n.keeps(max(row, 0)) && (len(at) == 1 || at[1] < 0))
	case opNeighbours:
		return has(row == 0 && at[0] == 0)
	case compute.OpTypeConcatenate:
		return has(row != n.attributes.(int) && !slices.ContainsFunc(at, func(r int) bool { return r != row }))
	case compute.OpTypeGather:
		g := n.attributes.(gatherAttributes)
		if constants(n.in[1]) == nil || at[0] < 0 || slices.Contains(g.collapsed, at[0]) || slices.Contains(g.starts, at[0]) || g.sizes[at[0]] != x.Dimensions[at[0]] {
			return outside
		}
		kept := at[0]
		for _, c := range g.collapsed {
			if c < at[0] {
				kept--
			}
		}
		return has(g.offsets[kept] == row)
	case compute.OpTypeReduceSum, compute.OpTypeReduceProduct, compute.OpTypeReduceMax, compute.OpTypeReduceMin:
		if x.DType != dtypes.Float32 || at[0] < 0 {
			return outside
		}
		if slices.Contains(n.attributes.([]int), at[0]) {
			if n.op == compute.OpTypeReduceSum && row < 0 {
				return overRows
			}
			return outside
		}
		return has(true)
	case compute.OpTypeDotGeneral:
		return productStands(n.attributes.(productAttributes), at, row, n)
	}
	if !hasLanes(n) {
		return outside
	}
	for i, in := range n.in {
		if at[i] >= 0 && at[i] != row || at[i] < 0 && in.shape.Rank() > 0 && (row < 0 || in.shape.Dimensions[row] != 1) {
			return outside
		}
	}
	return has(true)
}

func productStands(p productAttributes, at []int, row int, n *node) standing {
	if n.shape.DType != dtypes.Float32 {
		return outside
	}
	free := func(side int) bool {
		return !slices.Contains(p.summed[side], at[side]) && !slices.Contains(p.batch[side], at[side])
	}
	switch x, y := at[0] >= 0, at[1] >= 0; {
	case x != y: // a product with weights
		side := 0
		if y {
			side = 1
		}
		if row >= 0 && len(p.batch[0]) == 0 && free(side) {
			return byRows
		}
	case x && y:
		if i := slices.Index(p.batch[0], at[0]); i >= 0 && i == slices.Index(p.batch[1], at[1]) && i == row {
			return byRows
		}
		if i := slices.Index(p.summed[0], at[0]); i >= 0 && i == slices.Index(p.summed[1], at[1]) && len(p.batch[0]) == 0 && row < 0 {
			return overRows
		}
	}
	return outside
}

// perNanosecond is the approximate number of multiplications of a matrix product that a thread makes in a nanosecond.
const perNanosecond = 40

// work returns the approximate time of an operation on one thread in nanoseconds.
func work(n *node) float64 {
	numbers := float64(n.shape.Size())
	switch n.op {
	case compute.OpTypeDotGeneral:
		return numbers * float64(size(stats.Pick(n.in[0].shape.Dimensions, n.attributes.(productAttributes).summed[0]))) / perNanosecond
	case compute.OpTypeReshape, compute.OpTypeTranspose, compute.OpTypeSlice, compute.OpTypeReverse, compute.OpTypePad, compute.OpTypeConcatenate, compute.OpTypeGather:
		return 0
	case compute.OpTypeBroadcastInDim:
		return 0
	case compute.OpTypeReduceSum, compute.OpTypeReduceProduct, compute.OpTypeReduceMax, compute.OpTypeReduceMin:
		return float64(n.in[0].shape.Size()) / 10
	case compute.OpTypeTanh, compute.OpTypeExp, compute.OpTypeLog, compute.OpTypeSin, compute.OpTypeCos, compute.OpTypeErf, compute.OpTypeLog1p, compute.OpTypeLogistic, opActivation:
		return numbers
	}
	if elementwise[n.op] && n.op != opSlope {
		return numbers / 10
	}
	return 0
}
