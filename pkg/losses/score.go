package losses

import (
	"fmt"
	"math"

	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/kelvin-ebm/kelvin/internal/compute/taylor"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// ScoreMatching is the loss mean ½‖∇E‖² − tr ∇²E, which equals the Fisher divergence between the data and exp(−E) up to a constant that
// depends only on the data (Hyvärinen 2005). For a field f, f replaces ∇E.
type ScoreMatching struct {
	// Probes is the number of random directions v that estimate the trace of a row, tr ∇²E = E[vᵀ∇²E v] (Hutchinson 1989); 0 for
	// the exact trace, which costs one pass for each coordinate.
	Probes int
	// ProbeType is the distribution of the directions, rademacher or gaussian.
	ProbeType string
	// Quotient estimates vᵀ∇²E v as TorchEBM 0.8.9 does, by (∇E(x + εv) − ∇E(x))·v/(ε·dim) with ε = 1e-5. The division by the dimension
	// makes the optimum wrong by this factor, and the difference loses most digits in float32.
	Quotient bool
	Penalties
}

// quotientStep is TorchEBM's step of a difference quotient.
const quotientStep = 1e-5

// Needs implements [Loss].
func (l ScoreMatching) Needs(batch, dim int) Needs {
	if l.Probes == 0 {
		return Needs{}
	}
	return Needs{Draws: []Draw{{Name: "probes", Dims: []int{l.Probes, batch, dim}}}}
}

// Build implements [Loss].
func (l ScoreMatching) Build(m Model, in Batch) Result {
	s := m.at(in.X, nil, in.Labels)
	v, scale := unitVectors(s.x), 1.0
	if l.Probes > 0 {
		v, scale = directions(in.Draws[0], l.ProbeType), 1/float64(l.Probes)
	}
	squares := rowSum(Square(s.slope)) // ‖∇E‖² of each row
	var trace *Node                    // tr ∇²E of each row, times the number of probes
	if l.Quotient {
		trace = m.quotients(in, s, v)
	} else {
		var slopes *Node
		if slopes, trace = m.along(in, s, v); l.Probes == 0 {
			squares = ReduceSum(Square(slopes), 0) // the slopes are ∇E, computed together with the trace
		}
	}
	loss := ReduceAllMean(Sub(MulScalar(squares, 0.5), MulScalar(trace, scale)))
	return l.Penalties.addAt(s, m, in, Result{Loss: loss})
}

// fewPasses is the largest number of backward passes that share one forward pass, if the curvature is a gradient of the gradient. More
// directions are computed together on copies of the batch, so that the graph stays small and compiles quickly.
const fewPasses = 8

// along builds the slopes vₖ·∇E, [k, batch], and Σₖ vₖᵀ∇²E vₖ of each row, [batch], for directions v [k, batch, dim] or
// [k, 1, dim], held constant.
func (m Model) along(in Batch, s state, v *Node) (slopes, curvature *Node) {
	if m.Energy != nil {
		if slopes, curvature, err := taylor.Curvature(s.energy, s.x, v); err == nil {
			return slopes, curvature
		}
	}
	slopes = ReduceSum(Mul(v, InsertAxes(s.slope, 0)), -1)
	if changes, err := taylor.Slopes(s.slope, s.x, v); err == nil { // derivatives of ∇E, since a field has no energy
		return slopes, ReduceSum(Mul(changes, v), 0, -1)
	}
	k, batch, dim := v.Shape().Dimensions[0], s.x.Shape().Dimensions[0], s.x.Shape().Dimensions[1]
	if k > fewPasses {
		copies := m.at(repeat(s.x, k), nil, repeat(in.Labels, k))
		each := copies.alongHessian(Reshape(BroadcastToDims(v, k, batch, dim), k*batch, dim))
		return slopes, ReduceSum(Reshape(each, k, batch), 0)
	}
	for i := range k {
		curvature = sum(curvature, s.alongHessian(nth(v, i)))
	}
	return slopes, curvature
}

// quotients is the curvature by TorchEBM's difference quotient.
func (m Model) quotients(in Batch, s state, v *Node) *Node {
	var total *Node
	for i := range v.Shape().Dimensions[0] {
		v := nth(v, i)
		step := Sub(m.at(Add(s.x, MulScalar(v, quotientStep)), nil, in.Labels).slope, s.slope)
		total = sum(total, rowSum(Mul(step, v)))
	}
	return DivScalar(total, quotientStep*float64(s.x.Shape().Dimensions[1]))
}

// unitVectors returns the coordinate directions [dim, 1, dim] for states x [batch, dim].
func unitVectors(x *Node) *Node {
	dim := x.Shape().Dimensions[1]
	square := shapes.Make(x.DType(), dim, 1, dim)
	return ConvertDType(Equal(Iota(x.Graph(), square, 0), Iota(x.Graph(), square, 2)), x.DType())
}

// nth returns element i along the first axis. It is only for constants.
func nth(v *Node, i int) *Node {
	v = Slice(v, AxisElem(i))
	return StopGradient(Reshape(v, v.Shape().Dimensions[1:]...))
}

// repeat concatenates k copies of x along the rows; nil for nil.
func repeat(x *Node, k int) *Node {
	if x == nil {
		return nil
	}
	dims := x.Shape().Dimensions
	all := BroadcastToDims(Reshape(x, append([]int{1}, dims...)...), append([]int{k}, dims...)...)
	return Reshape(all, append([]int{k * dims[0]}, dims[1:]...)...)
}

// sum returns a + b, where either may be nil.
func sum(a, b *Node) *Node {
	if a == nil {
		return b
	}
	return Add(a, b)
}

// SlicedScoreMatching is the loss mean ½(v·∇E)² − vᵀ∇²E v over rows and random directions v of unit covariance, whose
// expectation is that of [ScoreMatching] (Song, Garg, Shi and Ermon 2019). For a field f, f replaces ∇E.
type SlicedScoreMatching struct {
	Projections    int    // directions for each row
	ProjectionType string // distribution of v: rademacher, gaussian, or sphere, of length √dim
	// VarianceReduced replaces the first term by its expectation ½‖∇E‖² (SSM-VR).
	VarianceReduced bool
	Penalties
}

// Needs implements [Loss].
func (l SlicedScoreMatching) Needs(batch, dim int) Needs {
	return Needs{Draws: []Draw{{Name: "projections", Dims: []int{l.Projections, batch, dim}}}}
}

// Build implements [Loss].
func (l SlicedScoreMatching) Build(m Model, in Batch) Result {
	s := m.at(in.X, nil, in.Labels)
	v := directions(in.Draws[0], l.ProjectionType)
	slopes, curvature := m.along(in, s, v)
	squares := ReduceSum(Square(slopes), 0) // Σₖ (vₖ·∇E)², or its expectation
	if l.VarianceReduced {
		squares = MulScalar(rowSum(Square(s.slope)), float64(l.Projections))
	}
	loss := ReduceAllMean(Sub(MulScalar(squares, 0.5), curvature))
	return l.Penalties.addAt(s, m, in, Result{Loss: DivScalar(loss, float64(l.Projections))})
}

// directions turns standard normals z [k, batch, dim] into directions with unit covariance.
func directions(z *Node, distribution string) *Node {
	switch distribution {
	case "gaussian":
		return z
	case "rademacher":
		one := OnesLike(z)
		return Where(GreaterOrEqual(z, ZerosLike(z)), one, Neg(one)) // Sign would give 0 at 0
	case "sphere":
		dim := float64(z.Shape().Dimensions[2])
		length := Sqrt(ReduceAndKeep(Square(z), ReduceSum, -1))
		return MulScalar(Div(z, length), math.Sqrt(dim))
	}
	panic(fmt.Errorf("losses: directions %q, want rademacher, gaussian or sphere", distribution))
}

// DenoisingScoreMatching is the loss mean ½‖∇E(x + σz) − z/σ‖² with z ~ N(0, I), whose optimum is the energy of the data
// with that noise (Vincent 2011). For a field f, f replaces ∇E.
//
// With many noise levels each row draws its own. The energy does not depend on the level, so its optimum is −log of the mixture of the
// noisy distributions, with equal weights. Li, Chen and Sommer 2019 also train one energy for all levels, but their target has one fixed σ.
type DenoisingScoreMatching struct {
	Sigma schedules.Schedule // σ over the training steps, for one noise level

	// Levels is the number of noise levels from SigmaMax down to SigmaMin in geometric progression; 0 for Sigma.
	Levels             int
	SigmaMin, SigmaMax float64

	// Weighted multiplies the loss of a row by its σ², as in Song and Ermon 2019, which makes it of order 1 at any noise. With many levels,
	// the mixture then has the weights σ², so that large levels dominate. In the paper the network gets the level as an input, which avoids
	// this.
	Weighted bool
	Penalties
}

// Needs implements [Loss].
func (l DenoisingScoreMatching) Needs(batch, dim int) Needs {
	n := Needs{Draws: []Draw{{Name: "noise", Dims: []int{batch, dim}}}}
	if l.Levels > 0 {
		n.Draws = append(n.Draws, Draw{Name: "level", Uniform: true, Dims: []int{batch}})
	} else {
		n.Scalars = []Setting{{"sigma", l.Sigma}}
	}
	return n
}

// Build implements [Loss].
func (l DenoisingScoreMatching) Build(m Model, in Batch) Result {
	z := in.Draws[0]
	var sigma *Node // a scalar, or [batch, 1]
	if l.Levels > 0 {
		sigma = column(l.level(in.Draws[1]))
	} else {
		sigma = in.Scalars[0]
	}
	slope := m.at(Add(in.X, Mul(z, sigma)), nil, in.Labels).slope
	var residual *Node
	if l.Weighted {
		residual = Sub(Mul(slope, sigma), z)
	} else {
		residual = Sub(slope, Div(z, sigma))
	}
	loss := MulScalar(ReduceAllMean(rowSum(Square(residual))), 0.5)
	return l.Add(m, in, Result{Loss: loss})
}

// level converts a uniform number to a noise level.
func (l DenoisingScoreMatching) level(u *Node) *Node {
	k := MinScalar(Floor(MulScalar(u, float64(l.Levels))), float64(l.Levels-1)) // u may round to 1
	step := math.Log(l.SigmaMin/l.SigmaMax) / float64(l.Levels-1)
	return MulScalar(Exp(MulScalar(k, step)), l.SigmaMax)
}
