package derivatives

import (
	"slices"

	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
)

// SetLinear is [Set] for an operation that is linear in its first operand x, such as a convolution in its images. apply is that operation
// for many x at once, from [lines, x...] to [lines, y...]. With it, package taylor differentiates y forward.
//
// A node can hold no other function than a gradient. So apply is the gradient of an identity that no reverse pass reaches, behind Set's
// StopGradient. A second StopGradient before it tells it from the identities of other functions.
func SetLinear(y *Node, apply func(x *Node) *Node, by ...By) *Node {
	return Set(IdentityWithCustomGradient(StopGradient(y), func(_, x *Node) *Node { return apply(x) }), by...)
}

// FindLinear returns the operands and the function apply of a result of [SetLinear]; nil for other nodes.
func FindLinear(n *Node) (operands []*Node, apply func(x *Node) *Node) {
	if n.CustomGradient() == nil || n.Inputs()[0].Type() != NodeTypeWhere {
		return nil, nil
	}
	ties, held := n.Inputs()[0].Inputs()[1], n.Inputs()[0].Inputs()[2]
	if !held.StopGradient() {
		return nil, nil
	}
	holder := held.Inputs()[0]
	if holder.CustomGradient() == nil || !holder.Inputs()[0].StopGradient() {
		return nil, nil
	}
	return listTied(ties), func(x *Node) *Node { return holder.CustomGradient()(holder, []*Node{x}, shapes.Make(x.DType()))[0] }
}

// listTied returns the operands of the sum by which [Set] ties them to its result, in their order.
func listTied(ties *Node) (operands []*Node) {
	if ties.CustomGradient() != nil {
		return ties.Inputs()
	}
	for _, part := range ties.Inputs() {
		operands = slices.Concat(operands, listTied(part))
	}
	return operands
}

// AsOneBatch returns the function apply of [SetLinear] for an operation f that treats all entries of the first axis alike: it joins the
// lines with that axis.
func AsOneBatch(f func(x *Node) *Node) func(x *Node) *Node {
	return func(x *Node) *Node {
		dims := x.Shape().Dimensions
		y := f(Reshape(x, slices.Concat([]int{dims[0] * dims[1]}, dims[2:])...))
		return Reshape(y, slices.Concat(dims[:2], y.Shape().Dimensions[1:])...)
	}
}
