package blocks

import (
	"slices"

	"github.com/gomlx/compute"
)

// minWideFeatures is the number of features from which transposing a row to the SIMD layout and back takes longer than a Go
// function for each row.
const minWideFeatures = 32

// withoutTranspose adds the operations of a fused loop one by one on whole arrays, and reports whether it did. It does so if they only add
// wide arrays or choose between their rows, since transposing them to the SIMD layout would take most of the time. There is no product
// that a sum could include, so the bits are the same.
func (c *compiler) withoutTranspose(s fusedLoop) bool {
	rows, wide := s.family.rows, false
	conditions := map[*node]int{} // how often each chooses between rows
	for _, n := range s.nodes {
		if choosesRows(n) {
			conditions[n.in[0]]++
		}
	}
	for _, n := range s.nodes {
		switch {
		case c.plan.sums[n.id]:
			return false
		case n.shape.Size() == rows && (comparisons[n.op] || n.op == compute.OpTypeAdd && alike(n, n.in...) || n.op == compute.OpTypeWhere || n.op == compute.OpTypeReshape || n.op == compute.OpTypeBroadcastInDim):
		case conditions[n] > 0 && conditions[n] == c.read[n]:
		case n.shape.Size() >= minWideFeatures*rows && (choosesRows(n) && slices.Contains(s.nodes, n.in[0]) || n.op == compute.OpTypeAdd && alike(n, n.in...)):
			wide = true
		default:
			return false
		}
	}
	if !wide {
		return false
	}
	for _, n := range s.nodes {
		switch {
		case conditions[n] == c.read[n]: // is not needed for each number
		case choosesRows(n) && slices.Contains(s.nodes, n.in[0]):
			c.selectRows(n)
		default:
			c.single(n)
		}
	}
	return true
}

// alike reports whether operands have the shape of a node.
func alike(n *node, in ...*node) bool {
	return !slices.ContainsFunc(in, func(x *node) bool { return !x.shape.Equal(n.shape) })
}

// choosesRows reports whether a node is a Where with one condition for each entry of its first axis.
func choosesRows(n *node) bool {
	if n.op != compute.OpTypeWhere || n.in[0].op != compute.OpTypeBroadcastInDim || !n.in[0].shape.EqualDimensions(n.shape) || !alike(n, n.in[1:]...) {
		return false
	}
	of, axes := n.in[0].in[0].shape, n.in[0].attributes.([]int)
	return of.Rank() > 0 && axes[0] == 0 && of.Dimensions[0] == n.shape.Dimensions[0] && of.Size() == of.Dimensions[0] && of.Size() < n.shape.Size()
}

// selectRows adds a task that copies each row of a Where from the operand that its condition chooses.
func (c *compiler) selectRows(n *node) {
	rows := n.shape.Dimensions[0]
	condition, yes, no, out, row := c.whole(n.in[0].in[0]), c.whole(n.in[1]), c.whole(n.in[2]), c.result(n), bytesOf(n.shape)/rows
	c.then(func(f *frame) error {
		to, ifTrue, ifFalse := f.bytes(out), f.bytes(yes), f.bytes(no)
		for i, mask := range view[int32](f, condition)[:rows] {
			from := ifFalse
			if mask != 0 {
				from = ifTrue
			}
			copy(to[i*row:][:row], from[i*row:])
		}
		return nil
	}, condition, yes, no, out)
}
