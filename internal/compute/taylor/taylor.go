// Package taylor builds derivatives of a graph along straight lines, forward: the slopes and curvatures of a value along many lines x + tvᵢ
// are computed together with the value, from operands to results, while [graph.Gradient] goes backwards from a scalar.
//
// The sum of the curvatures, Σᵢ vᵢᵀ∇²y vᵢ, is carried as one number instead of one for each line (the forward Laplacian, Li et
// al. 2024, https://doi.org/10.1038/s42256-024-00794-x). So each line costs one additional pass for the tangents, while a
// gradient of a gradient repeats the forward pass and two backward passes. Computations that do not depend on the line are
// done once.
//
//	x = models.Pass(x)                                  // [batch, dim]
//	e := energy(x)                                      // [batch]
//	slopes, trace, err := taylor.Curvature(e, x, v)     // v [lines, batch, dim] → [lines, batch], [batch]
//
// The results are ordinary nodes: [graph.Gradient] differentiates them by the weights.
package taylor

import (
	"errors"
	"fmt"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
	"github.com/kelvin-ebm/kelvin/internal/compute/nodes"
)

// ErrNoRule is wrapped by the error for an operation that this package cannot differentiate. The graph can still be used; compute the
// derivative in another way.
var ErrNoRule = errors.New("taylor: no rule")

// Curvature builds the slopes of y along the lines x + tvᵢ, [lines, y...], and the sum of its curvatures Σᵢ vᵢᵀ∇²y vᵢ, [y...]. v is [lines,
// x...], or has 1 instead of some of x's dimensions. It is held constant. y must depend on x; the computation of x is ignored.
func Curvature(y, x, v *Node) (slopes, sum *Node, err error) {
	return expand(y, x, v, 2)
}

// Slopes builds the first half of [Curvature] alone: the Jacobian of y times each vᵢ, [lines, y...].
func Slopes(y, x, v *Node) (*Node, error) {
	slopes, _, err := expand(y, x, v, 1)
	return slopes, err
}

func expand(y, x, v *Node, order int) (slopes, sum *Node, err error) {
	if v.Rank() != x.Rank()+1 {
		return nil, nil, fmt.Errorf("taylor: lines of shape %s through %s, want one axis more", v.Shape(), x.Shape())
	}
	e := &expansion{lines: v.Shape().Dimensions[0], order: order, x: x, products: map[[2]*Node]*Node{},
		known: map[*Node]*series{x: {along: StopGradient(v)}}}
	s, err := e.of(y)
	if err != nil {
		return nil, nil, err
	}
	if s == nil { // y does not depend on x
		zero := ZerosLike(y)
		return e.spread(zero, y), zero, nil
	}
	slopes = e.slopes(s, y)
	if order == 1 {
		return slopes, nil, nil
	}
	return slopes, full(s.second, y), nil
}

// series has the derivatives of a node n along the lines; nil if the node does not change along them.
//
// The slopes are scale·along. An elementwise function only changes scale, which has no axis for the lines, so a chain of them needs only
// one product per line at its end.
type series struct {
	along  *Node // [lines, n...], or with 1 instead of some of n's dimensions
	scale  *Node // as n, or with 1 instead of dimensions, or a scalar; nil for 1
	second *Node // the sum of the curvatures, of a shape like scale's; nil for 0
	all    *Node // the slopes, once they were computed
}

// expansion is one call: the lines and what is known of the nodes.
type expansion struct {
	lines, order int
	x            *Node
	known        map[*Node]*series
	products     map[[2]*Node]*Node // Σᵢ aᵢbᵢ over the lines
}

// of is the expansion of a node.
func (e *expansion) of(n *Node) (*series, error) {
	if s, ok := e.known[n]; ok {
		return s, nil
	}
	if n.StopGradient() || n.Id() < e.x.Id() || !n.DType().IsFloat() { // comparisons are constant except for their steps
		return nil, nil
	}
	operands := n.Inputs()
	if custom := customOf(n); custom != nil {
		operands = custom.operands
	} else if tied, _ := derivatives.FindLinear(n); tied != nil {
		operands = tied
	}
	in := make([]*series, len(operands))
	moves := false
	for i, input := range operands {
		s, err := e.of(input)
		if err != nil {
			return nil, err
		}
		in[i] = s
		moves = moves || s != nil
	}
	var s *series
	if moves {
		var err error
		if s, err = e.rule(n, in); err != nil {
			return nil, err
		}
	}
	e.known[n] = s
	return s, nil
}

// rule is the expansion of a node with that of its operands, one of which is not nil.
func (e *expansion) rule(n *Node, in []*series) (*series, error) {
	if custom := customOf(n); custom != nil {
		return e.custom(custom, in), nil
	}
	isFirstAlone := !slices.ContainsFunc(in[1:], func(s *series) bool { return s != nil }) // as images are, unless they decide their kernel
	if operands, apply := derivatives.FindLinear(n); apply != nil && isFirstAlone {
		return e.applyLinear(operands[0], in[0], apply), nil
	}
	if n.CustomGradient() != nil {
		return nil, fmt.Errorf("%w for a gradient of the caller's own, at %s", ErrNoRule, n)
	}
	if p, ok := partialsOf(n); ok {
		return e.elementwise(n, in, p), nil
	}
	if op, ok := linear(n); ok {
		return e.linear(n, in, op), nil
	}
	switch n.Type() {
	case NodeTypeDotGeneral:
		return e.product(n, in), nil
	case NodeTypeWhere:
		return e.choice(n, in), nil
	case NodeTypePad:
		if isFirstAlone {
			return e.applyLinear(n.Inputs()[0], in[0], func(x *Node) *Node {
				return Pad(x, ScalarZero(n.Graph(), n.DType()), slices.Insert(nodes.PadAxes(n), 0, PadAxis{})...)
			}), nil
		}
	}
	return nil, fmt.Errorf("%w for %s", ErrNoRule, n)
}

// slopes are those of a node, [lines, n...].
func (e *expansion) slopes(s *series, n *Node) *Node {
	if s.all == nil {
		s.all = e.spread(e.times(s.scale, s.along), n)
	}
	return s.all
}

// spread gives x, a number or array of a node's rank or of one axis more, the shape [lines, n...].
func (e *expansion) spread(x, n *Node) *Node {
	dims := append([]int{e.lines}, n.Shape().Dimensions...)
	if x.Rank() == n.Rank() && x.Rank() > 0 {
		x = InsertAxes(x, 0)
	}
	return toDims(x, dims)
}

// times is scale·along, with nil for a scale of 1.
func (e *expansion) times(scale, along *Node) *Node {
	if scale == nil {
		return along
	}
	if !scale.IsScalar() {
		scale = InsertAxes(scale, 0)
	}
	return Mul(scale, along)
}
