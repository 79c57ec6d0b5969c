package blocks

import (
	"github.com/gomlx/gomlx/backends"
	"github.com/gomlx/gomlx/pkg/core/dtypes"
)

// Operations whose only arguments are their operands, and reductions.

func (b *builder) Abs(x op) (op, error) { return b.unary(backends.OpTypeAbs, x, backends.Builder.Abs) }
func (b *builder) BitCount(x op) (op, error) {
	return b.unary(backends.OpTypeBitCount, x, backends.Builder.BitCount)
}
func (b *builder) BitwiseNot(x op) (op, error) {
	return b.unary(backends.OpTypeBitwiseNot, x, backends.Builder.BitwiseNot)
}
func (b *builder) Ceil(x op) (op, error) {
	return b.unary(backends.OpTypeCeil, x, backends.Builder.Ceil)
}
func (b *builder) Clz(x op) (op, error) { return b.unary(backends.OpTypeClz, x, backends.Builder.Clz) }
func (b *builder) Cos(x op) (op, error) { return b.unary(backends.OpTypeCos, x, backends.Builder.Cos) }
func (b *builder) Erf(x op) (op, error) { return b.unary(backends.OpTypeErf, x, backends.Builder.Erf) }
func (b *builder) Exp(x op) (op, error) { return b.unary(backends.OpTypeExp, x, backends.Builder.Exp) }
func (b *builder) Expm1(x op) (op, error) {
	return b.unary(backends.OpTypeExpm1, x, backends.Builder.Expm1)
}
func (b *builder) Floor(x op) (op, error) {
	return b.unary(backends.OpTypeFloor, x, backends.Builder.Floor)
}
func (b *builder) Identity(x op) (op, error) {
	return b.unary(backends.OpTypeIdentity, x, backends.Builder.Identity)
}
func (b *builder) IsFinite(x op) (op, error) {
	return b.unary(backends.OpTypeIsFinite, x, backends.Builder.IsFinite)
}
func (b *builder) Log(x op) (op, error) { return b.unary(backends.OpTypeLog, x, backends.Builder.Log) }
func (b *builder) Log1p(x op) (op, error) {
	return b.unary(backends.OpTypeLog1p, x, backends.Builder.Log1p)
}
func (b *builder) LogicalNot(x op) (op, error) {
	return b.unary(backends.OpTypeLogicalNot, x, backends.Builder.LogicalNot)
}
func (b *builder) Logistic(x op) (op, error) {
	return b.unary(backends.OpTypeLogistic, x, backends.Builder.Logistic)
}
func (b *builder) Neg(x op) (op, error) { return b.unary(backends.OpTypeNeg, x, backends.Builder.Neg) }
func (b *builder) Round(x op) (op, error) {
	return b.unary(backends.OpTypeRound, x, backends.Builder.Round)
}
func (b *builder) Rsqrt(x op) (op, error) {
	return b.unary(backends.OpTypeRsqrt, x, backends.Builder.Rsqrt)
}
func (b *builder) Sign(x op) (op, error) {
	return b.unary(backends.OpTypeSign, x, backends.Builder.Sign)
}
func (b *builder) Sin(x op) (op, error) { return b.unary(backends.OpTypeSin, x, backends.Builder.Sin) }
func (b *builder) Sqrt(x op) (op, error) {
	return b.unary(backends.OpTypeSqrt, x, backends.Builder.Sqrt)
}
func (b *builder) Tanh(x op) (op, error) {
	return b.unary(backends.OpTypeTanh, x, backends.Builder.Tanh)
}

func (b *builder) Add(x, y op) (op, error) {
	return b.binary(backends.OpTypeAdd, x, y, backends.Builder.Add)
}
func (b *builder) BitwiseAnd(x, y op) (op, error) {
	return b.binary(backends.OpTypeBitwiseAnd, x, y, backends.Builder.BitwiseAnd)
}
func (b *builder) BitwiseOr(x, y op) (op, error) {
	return b.binary(backends.OpTypeBitwiseOr, x, y, backends.Builder.BitwiseOr)
}
func (b *builder) BitwiseXor(x, y op) (op, error) {
	return b.binary(backends.OpTypeBitwiseXor, x, y, backends.Builder.BitwiseXor)
}
func (b *builder) Div(x, y op) (op, error) {
	return b.binary(backends.OpTypeDiv, x, y, backends.Builder.Div)
}
func (b *builder) LogicalAnd(x, y op) (op, error) {
	return b.binary(backends.OpTypeLogicalAnd, x, y, backends.Builder.LogicalAnd)
}
func (b *builder) LogicalOr(x, y op) (op, error) {
	return b.binary(backends.OpTypeLogicalOr, x, y, backends.Builder.LogicalOr)
}
func (b *builder) LogicalXor(x, y op) (op, error) {
	return b.binary(backends.OpTypeLogicalXor, x, y, backends.Builder.LogicalXor)
}
func (b *builder) Max(x, y op) (op, error) {
	return b.binary(backends.OpTypeMax, x, y, backends.Builder.Max)
}
func (b *builder) Min(x, y op) (op, error) {
	return b.binary(backends.OpTypeMin, x, y, backends.Builder.Min)
}
func (b *builder) Mul(x, y op) (op, error) {
	return b.binary(backends.OpTypeMul, x, y, backends.Builder.Mul)
}
func (b *builder) Pow(x, y op) (op, error) {
	return b.binary(backends.OpTypePow, x, y, backends.Builder.Pow)
}
func (b *builder) Rem(x, y op) (op, error) {
	return b.binary(backends.OpTypeRem, x, y, backends.Builder.Rem)
}
func (b *builder) Sub(x, y op) (op, error) {
	return b.binary(backends.OpTypeSub, x, y, backends.Builder.Sub)
}
func (b *builder) Equal(x, y op) (op, error) {
	if b.areTruths(x) {
		differ, err := b.LogicalXor(x, y)
		if err != nil {
			return nil, err
		}
		return b.LogicalNot(differ)
	}
	return b.binary(backends.OpTypeEqual, x, y, backends.Builder.Equal)
}
func (b *builder) NotEqual(x, y op) (op, error) {
	if b.areTruths(x) {
		return b.LogicalXor(x, y)
	}
	return b.binary(backends.OpTypeNotEqual, x, y, backends.Builder.NotEqual)
}
func (b *builder) GreaterOrEqual(x, y op) (op, error) {
	return b.binary(backends.OpTypeGreaterOrEqual, x, y, backends.Builder.GreaterOrEqual)
}
func (b *builder) GreaterThan(x, y op) (op, error) {
	return b.binary(backends.OpTypeGreaterThan, x, y, backends.Builder.GreaterThan)
}
func (b *builder) LessOrEqual(x, y op) (op, error) {
	return b.binary(backends.OpTypeLessOrEqual, x, y, backends.Builder.LessOrEqual)
}
func (b *builder) LessThan(x, y op) (op, error) {
	return b.binary(backends.OpTypeLessThan, x, y, backends.Builder.LessThan)
}

func (b *builder) ReduceSum(x op, axes ...int) (op, error) {
	return b.reduce(backends.OpTypeReduceSum, backends.Builder.ReduceSum, x, axes)
}
func (b *builder) ReduceProduct(x op, axes ...int) (op, error) {
	return b.reduce(backends.OpTypeReduceProduct, backends.Builder.ReduceProduct, x, axes)
}
func (b *builder) ReduceMax(x op, axes ...int) (op, error) {
	return b.reduce(backends.OpTypeReduceMax, backends.Builder.ReduceMax, x, axes)
}
func (b *builder) ReduceMin(x op, axes ...int) (op, error) {
	return b.reduce(backends.OpTypeReduceMin, backends.Builder.ReduceMin, x, axes)
}
func (b *builder) ReduceLogicalAnd(x op, axes ...int) (op, error) {
	return b.reduce(backends.OpTypeReduceLogicalAnd, backends.Builder.ReduceLogicalAnd, x, axes)
}
func (b *builder) ReduceLogicalOr(x op, axes ...int) (op, error) {
	return b.reduce(backends.OpTypeReduceLogicalOr, backends.Builder.ReduceLogicalOr, x, axes)
}
func (b *builder) ReduceLogicalXor(x op, axes ...int) (op, error) {
	return b.reduce(backends.OpTypeReduceLogicalXor, backends.Builder.ReduceLogicalXor, x, axes)
}
func (b *builder) ReduceBitwiseAnd(x op, axes ...int) (op, error) {
	return b.reduce(backends.OpTypeReduceBitwiseAnd, backends.Builder.ReduceBitwiseAnd, x, axes)
}
func (b *builder) ReduceBitwiseOr(x op, axes ...int) (op, error) {
	return b.reduce(backends.OpTypeReduceBitwiseOr, backends.Builder.ReduceBitwiseOr, x, axes)
}
func (b *builder) ReduceBitwiseXor(x op, axes ...int) (op, error) {
	return b.reduce(backends.OpTypeReduceBitwiseXor, backends.Builder.ReduceBitwiseXor, x, axes)
}

// areTruths reports whether an array contains booleans. In kernels, true is a float with all bits set. This is a NaN, and therefore not
// equal to itself.
func (b *builder) areTruths(x op) bool {
	shape, err := b.OpShape(x)
	return err == nil && shape.DType == dtypes.Bool
}
