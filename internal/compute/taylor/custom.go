package taylor

import (
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"
)

// customFunction is an elementwise function whose derivatives were set by SetElementwise of package derivatives.
type customFunction struct {
	result   *Node
	operands []*Node
	ties     []*Node // for each operand, the identity that has its derivative
}

// customOf returns the function that a node is the result of, or nil.
func customOf(n *Node) *customFunction {
	if n.CustomGradient() == nil || n.Inputs()[0].Type() != NodeTypeWhere {
		return nil
	}
	branches := n.Inputs()[0].Inputs()[1:]
	if !branches[1].StopGradient() {
		return nil
	}
	f := &customFunction{result: n, ties: branches[:1]}
	if branches[0].Type() == NodeTypeAdd {
		f.ties = branches[0].Inputs()
	}
	for _, tie := range f.ties {
		if tie.CustomGradient() == nil || !tie.Shape().Equal(n.Shape()) {
			return nil
		}
		f.operands = append(f.operands, tie.Inputs()[0])
	}
	return f
}

// times returns v times the partial derivative by an operand. It calls the two gradient functions as a reverse pass would.
func (f *customFunction) times(v *Node, operand int) *Node {
	v = full(v, f.result)
	for _, n := range []*Node{f.result, f.ties[operand]} {
		v = n.CustomGradient()(n, []*Node{v}, shapes.Make(v.DType()))[0]
	}
	return v
}

// custom is the chain rule for such a function. It never builds a partial derivative alone, only its product with the scale of an operand:
// for log x at 1e−25, 1/x² overflows while (x′/x)² is an ordinary number.
func (e *expansion) custom(f *customFunction, in []*series) *series {
	n := f.result
	var first [2]*Node
	var second [2][2]*Node
	var carried *Node // the curvatures of the operands, times the slopes
	unscaled := make([]*series, len(in))
	for i, s := range in {
		if s == nil {
			continue
		}
		unscaled[i] = &series{along: s.along}
		first[i] = f.times(orOne(s.scale, n), i)
		if e.order == 1 {
			continue
		}
		if s.second != nil {
			carried = add(carried, f.times(s.second, i))
		}
		for j := i; j < len(in); j++ {
			if in[j] != nil {
				second[i][j] = f.curvature(orOne(s.scale, n), orOne(in[j].scale, n), i, j)
			}
		}
	}
	p := partials{a: first[0], b: first[1], aa: second[0][0], ab: add(second[0][1], second[0][1]), bb: second[1][1]}
	out := e.elementwise(n, unscaled, p)
	out.second = add(out.second, carried)
	return out
}

// curvature returns u·v times the second partial derivative by the operands i and j.
func (f *customFunction) curvature(u, v *Node, i, j int) *Node {
	// u and v may be computed from an operand. They are constant for this gradient, and not for later ones by the weights.
	constant := true
	defer func() { constant = false }()
	hold := func(x *Node) *Node {
		return IdentityWithCustomGradient(x, func(_, cotangent *Node) *Node {
			if constant {
				return nil
			}
			return cotangent
		})
	}
	return autodiff.Gradient(ReduceAllSum(Mul(f.times(hold(u), i), hold(v))), f.operands[j])[0]
}
