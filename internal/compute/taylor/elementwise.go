package taylor

import (
	"cmp"
	"math"

	. "github.com/gomlx/gomlx/core/graph"
)

// partials has the partial derivatives of an elementwise function f(a, b) of one or two arguments, as nodes of the result's shape.
type partials struct {
	a, b       *Node // ∂f/∂a, ∂f/∂b; nil for 1
	aa, ab, bb *Node // ∂²f/∂a², 2∂²f/∂a∂b, ∂²f/∂b²; nil for 0
}

// partialsOf returns the partials of an elementwise node; ok is false for other nodes.
func partialsOf(n *Node) (p partials, ok bool) {
	a := n.Inputs()[0]
	number := func(v float64) *Node { return Scalar(n.Graph(), n.DType(), v) }
	switch n.Type() {
	case NodeTypeAdd:
		return partials{}, true
	case NodeTypeSub:
		return partials{b: number(-1)}, true
	case NodeTypeNeg:
		return partials{a: number(-1)}, true
	case NodeTypeMul:
		return partials{a: n.Inputs()[1], b: a, ab: number(2)}, true
	case NodeTypeDiv:
		inverse := Reciprocal(n.Inputs()[1])
		slope := Neg(Mul(n, inverse))
		return partials{a: inverse, b: slope, ab: MulScalar(Square(inverse), -2), bb: MulScalar(Mul(slope, inverse), -2)}, true
	case NodeTypeMax, NodeTypeMin:
		first := NonNegativeIndicator(Sub(a, n.Inputs()[1])) // for equal arguments, as in GoMLX
		second := OneMinus(first)
		if n.Type() == NodeTypeMin {
			first, second = second, first
		}
		return partials{a: first, b: second}, true
	case NodeTypeAbs:
		return partials{a: SignPlusOrMinus(a)}, !n.DType().IsComplex()
	case NodeTypeExp:
		return partials{a: n, aa: n}, true
	case NodeTypeLog:
		inverse := Reciprocal(a)
		return partials{a: inverse, aa: Neg(Square(inverse))}, true
	case NodeTypeLog1p:
		inverse := Reciprocal(OnePlus(a))
		return partials{a: inverse, aa: Neg(Square(inverse))}, true
	case NodeTypePow:
		b, log := n.Inputs()[1], Log(a)
		lower := Pow(a, MinusOne(b))
		return partials{a: Mul(b, lower), b: Mul(n, log), aa: Mul(Mul(b, MinusOne(b)), Pow(a, AddScalar(b, -2))),
			ab: MulScalar(Mul(lower, OnePlus(Mul(b, log))), 2), bb: Mul(n, Square(log))}, true
	case NodeTypeSqrt:
		slope := DivScalar(Reciprocal(n), 2)
		return partials{a: slope, aa: Neg(Div(Square(slope), n))}, true
	case NodeTypeSin:
		return partials{a: Cos(a), aa: Neg(n)}, true
	case NodeTypeCos:
		return partials{a: Neg(Sin(a)), aa: Neg(n)}, true
	case NodeTypeTanh:
		slope := OneMinus(Square(n))
		return partials{a: slope, aa: MulScalar(Mul(n, slope), -2)}, true
	case NodeTypeLogistic:
		slope := Mul(n, OneMinus(n))
		return partials{a: slope, aa: Mul(slope, OneMinus(MulScalar(n, 2)))}, true
	case NodeTypeErf:
		slope := MulScalar(Exp(Neg(Square(a))), 2/math.Sqrt(math.Pi))
		return partials{a: slope, aa: MulScalar(Mul(a, slope), -2)}, true
	}
	return partials{}, false
}

// elementwise is the chain rule for f(a, b): the slopes are fₐa′ + f_b b′, the curvatures fₐa″ + f_b b″ + fₐₐa′² + 2fₐ_b a′b′ + f_bb b′².
func (e *expansion) elementwise(n *Node, in []*series, p partials) *series {
	first, second := []*Node{p.a, p.b}, [2][2]*Node{{p.aa, p.ab}, {nil, p.bb}}
	out := &series{}
	for i, s := range in {
		if s == nil {
			continue
		}
		along, scale := aligned(s.along, n.Rank()+1), multiply(first[i], s.scale)
		switch {
		case out.along == nil:
			out.along, out.scale = along, scale
		case out.along == along:
			out.scale = add(orOne(out.scale, n), orOne(scale, n))
		default:
			out.along, out.scale = Add(e.times(out.scale, out.along), e.times(scale, along)), nil
		}
		if e.order == 1 {
			continue
		}
		if s.second != nil {
			out.second = add(out.second, multiply(first[i], s.second))
		}
		for j, t := range in {
			if t != nil && second[i][j] != nil {
				squares := e.overLines(along, aligned(t.along, n.Rank()+1))
				out.second = add(out.second, Mul(multiply(second[i][j], multiply(s.scale, t.scale)), squares))
			}
		}
	}
	return out
}

// choice is the rule of Where.
func (e *expansion) choice(n *Node, in []*series) *series {
	condition, zero := n.Inputs()[0], ScalarZero(n.Graph(), n.DType())
	a, b := in[1], in[2]
	pick := func(condition, a, b *Node) *Node { return Where(condition, cmp.Or(a, zero), cmp.Or(b, zero)) }
	out := &series{}
	if a == nil || b == nil || a.along == b.along {
		// If only one operand changes, or both have the same along, only the scales must be selected.
		scale := func(s *series) *Node {
			if s == nil {
				return nil
			}
			return full(orOne(s.scale, n), n)
		}
		moving := cmp.Or(a, b)
		out.along, out.scale = aligned(moving.along, n.Rank()+1), pick(condition, scale(a), scale(b))
	} else {
		out.along = pick(e.spread(condition, n), e.slopes(a, n), e.slopes(b, n))
	}
	if second := func(s *series) *Node {
		if s == nil || s.second == nil {
			return nil
		}
		return full(s.second, n)
	}; second(a) != nil || second(b) != nil {
		out.second = pick(condition, second(a), second(b))
	}
	return out
}

// overLines is Σᵢ aᵢbᵢ over the lines, once for each pair.
func (e *expansion) overLines(a, b *Node) *Node {
	if a.Id() > b.Id() {
		a, b = b, a
	}
	key := [2]*Node{a, b}
	if e.products[key] == nil {
		e.products[key] = ReduceSum(Mul(a, b), 0)
	}
	return e.products[key]
}

// aligned adds axes to x if it has slopes of a scalar, so that it broadcasts to the given rank.
func aligned(x *Node, rank int) *Node {
	if x.Rank() == rank {
		return x
	}
	dims := make([]int, rank)
	for i := range dims {
		dims[i] = 1
	}
	dims[0] = x.Shape().Dimensions[0]
	return Reshape(x, dims...)
}

// full broadcasts x to the shape of n; nil stands for 0.
func full(x, n *Node) *Node {
	if x == nil {
		return ZerosLike(n)
	}
	return toDims(x, n.Shape().Dimensions)
}

// orOne is a factor where nil means 1.
func orOne(x, n *Node) *Node {
	if x == nil {
		return ScalarOne(n.Graph(), n.DType())
	}
	return x
}

// multiply is a·b where nil means 1.
func multiply(a, b *Node) *Node {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	return Mul(a, b)
}

// add is a + b where nil means 0.
func add(a, b *Node) *Node {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	return Add(a, b)
}
