package taylor

import (
	"cmp"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/nodes"
)

// linear returns the operation of a node that only rearranges or adds numbers, for operands with lead additional axes in front. Operands
// that do not change along the lines are nil.
func linear(n *Node) (op func(operands []*Node, lead int) *Node, ok bool) {
	a := n.Inputs()[0]
	dims := n.Shape().Dimensions
	leading := func(x *Node, lead int) []int { return x.Shape().Dimensions[:lead] }
	one := func(op func(x *Node, lead int) *Node) (func([]*Node, int) *Node, bool) {
		return func(operands []*Node, lead int) *Node { return op(operands[0], lead) }, true
	}
	switch n.Type() {
	case NodeTypeIdentity:
		return one(func(x *Node, _ int) *Node { return x })
	case NodeTypeConvertDType:
		if !n.DType().IsFloat() || !a.DType().IsFloat() {
			return nil, false
		}
		return one(func(x *Node, _ int) *Node { return ConvertDType(x, n.DType()) })
	case NodeTypeReshape:
		return one(func(x *Node, lead int) *Node { return Reshape(x, slices.Concat(leading(x, lead), dims)...) })
	case NodeTypeTranspose:
		return one(func(x *Node, lead int) *Node {
			return TransposeAllAxes(x, slices.Concat(axes(0, lead), shifted(nodes.Param(n, "permutation"), lead))...)
		})
	case NodeTypeReduceSum:
		if a.IsScalar() {
			return one(func(x *Node, _ int) *Node { return x })
		}
		over := nodes.Param(n, "axes")
		if len(over) == 0 { // no axes means all
			over = axes(0, a.Rank())
		}
		return one(func(x *Node, lead int) *Node { return ReduceSum(x, shifted(over, lead)...) })
	case NodeTypeBroadcastInDim:
		kept := nodes.Param(n, "broadcastAxes")
		if !slices.IsSorted(kept) {
			return nil, false
		}
		return one(func(x *Node, lead int) *Node {
			added := slices.DeleteFunc(axes(0, len(dims)), func(a int) bool { return slices.Contains(kept, a) })
			return ExpandAndBroadcast(x, slices.Concat(leading(x, lead), dims), shifted(added, lead))
		})
	case NodeTypeSlice:
		starts, limits, strides := nodes.Param(n, "starts"), nodes.Param(n, "limits"), nodes.Param(n, "strides")
		return one(func(x *Node, lead int) *Node {
			spec := slices.Repeat([]SliceAxisSpec{AxisRange()}, lead)
			for i := range starts {
				spec = append(spec, AxisRange(starts[i], limits[i]).Stride(strides[i]))
			}
			return Slice(x, spec...)
		})
	case NodeTypeConcatenate:
		return func(operands []*Node, lead int) *Node {
			first, parts := cmp.Or(operands...), slices.Clone(operands)
			for i, x := range parts {
				if x == nil {
					parts[i] = toDims(ScalarZero(n.Graph(), n.DType()), slices.Concat(leading(first, lead), n.Inputs()[i].Shape().Dimensions))
				}
			}
			return Concatenate(parts, nodes.Param(n, "axis")[0]+lead)
		}, true
	}
	return nil, false
}

func (e *expansion) linear(n *Node, in []*series, op func(operands []*Node, lead int) *Node) *series {
	if len(in) == 1 && n.Shape().Equal(n.Inputs()[0].Shape()) && (n.Type() == NodeTypeIdentity || n.Type() == NodeTypeReshape) {
		return in[0]
	}
	slopes, seconds, curved := make([]*Node, len(in)), make([]*Node, len(in)), false
	for i, s := range in {
		if s == nil {
			continue
		}
		slopes[i] = e.slopes(s, n.Inputs()[i])
		if s.second != nil {
			seconds[i], curved = full(s.second, n.Inputs()[i]), true
		}
	}
	out := &series{along: op(slopes, 1)}
	if curved {
		out.second = op(seconds, 0)
	}
	return out
}

// applyLinear is the rule of an operation that is linear in an operand x with the series s. apply computes it for [lines, x...].
func (e *expansion) applyLinear(x *Node, s *series, apply func(x *Node) *Node) *series {
	out := &series{along: apply(e.slopes(s, x))}
	if s.second != nil {
		out.second = Squeeze(apply(InsertAxes(full(s.second, x), 0)), 0)
	}
	return out
}

// factor is an operand of a matrix product.
type factor struct {
	n               *Node
	s               *series
	contract, batch []int
}

// product is the rule of a matrix product lr: l′r + lr′, and l″r + lr″ + 2Σᵢ l′r′.
func (e *expansion) product(n *Node, in []*series) *series {
	contract, batch := nodes.ProductAxes(n)
	l, r := factor{n.Inputs()[0], in[0], contract[0], batch[0]}, factor{n.Inputs()[1], in[1], contract[1], batch[1]}
	out := &series{}
	if l.s != nil {
		out.along = e.productAlong(l, r, true)
		if l.s.second != nil {
			out.second = DotGeneral(full(l.s.second, l.n), l.contract, l.batch, r.n, r.contract, r.batch)
		}
	}
	if r.s != nil {
		out.along = add(out.along, e.productAlong(l, r, false))
		if r.s.second != nil {
			out.second = add(out.second, DotGeneral(l.n, l.contract, l.batch, full(r.s.second, r.n), r.contract, r.batch))
		}
	}
	if e.order == 2 && l.s != nil && r.s != nil {
		cross := DotGeneral(e.slopes(l.s, l.n), before(0, l.contract), shifted(l.batch, 1), e.slopes(r.s, r.n), before(0, r.contract), shifted(r.batch, 1))
		out.second = add(out.second, MulScalar(cross, 2))
	}
	return out
}

// productAlong is l′r or lr′, [lines, n...], where some dimensions may be 1 instead of those of n.
func (e *expansion) productAlong(l, r factor, left bool) *Node {
	if len(l.batch) > 0 {
		// The lines are a batch axis, so that the result needs no transposition.
		lines := func(f factor, moves bool) *Node {
			if moves {
				return e.slopes(f.s, f.n)
			}
			return BroadcastPrefix(f.n, e.lines)
		}
		return DotGeneral(lines(l, left), shifted(l.contract, 1), before(0, l.batch), lines(r, !left), shifted(r.contract, 1), before(0, r.batch))
	}
	if left {
		return DotGeneral(e.rows(l), shifted(l.contract, 1), nil, r.n, r.contract, nil)
	}
	y := DotGeneral(l.n, l.contract, nil, e.rows(r), shifted(r.contract, 1), nil)
	at := l.n.Rank() - len(l.contract) // where the lines are
	return TransposeAllAxes(y, slices.Concat([]int{at}, axes(0, at), axes(at+1, y.Rank()))...)
}

// rows returns the slopes of an operand without batch axes. If they are equal for all its rows, there is only one.
func (e *expansion) rows(f factor) *Node {
	if f.s.scale != nil {
		return e.slopes(f.s, f.n)
	}
	dims := slices.Clone(f.s.along.Shape().Dimensions)
	for _, a := range f.contract {
		dims[a+1] = f.n.Shape().Dimensions[a]
	}
	return toDims(f.s.along, dims)
}

// toDims broadcasts x, a scalar or with 1 instead of dimensions.
func toDims(x *Node, dims []int) *Node {
	if slices.Equal(x.Shape().Dimensions, dims) {
		return x
	}
	return BroadcastToDims(x, dims...)
}

// axes are from, …, to−1.
func axes(from, to int) []int {
	out := make([]int, 0, to-from)
	for a := from; a < to; a++ {
		out = append(out, a)
	}
	return out
}

// shifted are axes after lead others.
func shifted(axes []int, lead int) []int {
	out := slices.Clone(axes)
	for i := range out {
		out[i] += lead
	}
	return out
}

// before returns axis a followed by the others.
func before(a int, others []int) []int { return append([]int{a}, shifted(others, 1)...) }
