// Package losses builds the training losses as graphs. Each takes the model as a function and gives a scalar to
// differentiate:
//
//	terms := losses.Contrastive{Energy: net, Penalty: 1e-4}.Build(positives, negatives)
//	gradient := graph.Gradient(terms.Loss, weights...)
//
// The caller provides the negatives, which can come from the data, a replay buffer, or the target rung of a tempered ensemble. So
// contrastive divergence, persistent CD and parallel-tempering CD are the same loss, [ContrastiveDivergence], with different chains.
//
// Every loss implements [Loss]. Its method Needs says what a step needs in addition to the data:
//
//	loss := losses.SlicedScoreMatching{Projections: 5, ProjectionType: "rademacher"}
//	needs := loss.Needs(batch, dim) // here: one array of normal numbers [5, batch, dim]
//	result := loss.Build(losses.Model{Energy: net}, losses.Batch{X: rows, Draws: draws})
//	gradient := graph.Gradient(result.Loss, weights...)
//
// [Config] is the `loss` section of an experiment and [Kinds] describes what it can name. Score losses and contrastive
// divergence sum over coordinates, flow and equilibrium matching take means, as in the papers. The larger the
// dimension, the more their learning rates differ.
package losses

import (
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// EnergyFn builds an energy or a log density: x [batch, dim] → [batch].
type EnergyFn = models.Fn

// Contrastive is the contrastive-divergence loss mean E(x⁺) − mean E(x⁻), whose gradient in θ is that of the negative
// log-likelihood when the negatives come from the model (Hinton 2002; Tieleman 2008 with persistent chains; Desjardins
// et al. 2010 with tempered ones).
type Contrastive struct {
	// Energy is the trained network f_θ.
	Energy EnergyFn
	// Base is the log density of the fixed base, E = f − Base; nil for E = f. It does not change the gradient, but the value, which is then
	// a difference of energies of the whole model.
	Base EnergyFn
	// Penalty is the weight of mean f(x⁺)² + mean f(x⁻)² (Du and Mordatch 2019).
	Penalty float64
	// GradientPenalty is the weight of mean ‖∇E(x⁺)‖².
	GradientPenalty float64
	// Weights [m] replaces the mean over the negatives by Σ w f(x⁻), in the energy penalty too. The weights are not negative, sum to 1, and
	// are held constant; nil means 1/m each. PositiveWeights [n] does the same for the positives, in all terms.
	//
	// Everything is linear in the weights. So the loss can be computed for slices of the rows, each with its part of the weights, and the
	// results for loss, terms and gradient added up.
	Weights, PositiveWeights *Node
}

// Terms are the parts of a contrastive loss, scalars.
type Terms struct {
	Loss      *Node // the scalar to differentiate
	Positives *Node // mean E(x⁺)
	Negatives *Node // mean E(x⁻), weighted by Weights
	Penalty   *Node // weighted penalties, of energies and of gradients
}

// Build makes the loss of positives [n, dim] and negatives [m, dim], which are held constant.
func (c Contrastive) Build(positives, negatives *Node) Terms {
	n := positives.Shape().Dimensions[0]
	m := negatives.Shape().Dimensions[0]
	both := StopGradient(Concatenate([]*Node{positives, negatives}, 0)) // one pass of the network instead of two
	f := c.Energy(both)
	up, down := Slice(f, AxisRange(0, n)), Slice(f, AxisRange(n, n+m))
	plus, mean := averageOf(f, n, c.PositiveWeights)
	minus, meanDown := averageOf(f, m, c.Weights)
	side := Concatenate([]*Node{plus, Neg(minus)}, 0)
	loss := ReduceAllSum(Mul(f, side))
	terms := Terms{Positives: mean(StopGradient(up)), Negatives: meanDown(StopGradient(down)), Penalty: ScalarZero(f.Graph(), f.DType())}
	if c.Penalty > 0 {
		terms.Penalty = MulScalar(ReduceAllSum(Mul(Square(f), Abs(side))), c.Penalty)
		loss = Add(loss, terms.Penalty)
	}
	if c.GradientPenalty > 0 {
		slope := Model{Energy: c.whole}.at(positives, nil, nil).slope
		penalty := MulScalar(mean(rowSum(Square(slope))), c.GradientPenalty)
		terms.Penalty, loss = Add(terms.Penalty, penalty), Add(loss, penalty)
	}
	if c.Base != nil {
		basePositives, baseNegatives := mean(c.Base(positives)), meanDown(c.Base(negatives))
		terms.Positives = Sub(terms.Positives, basePositives)
		terms.Negatives = Sub(terms.Negatives, baseNegatives)
		loss = Add(loss, StopGradient(Sub(baseNegatives, basePositives)))
	}
	terms.Loss = loss
	return terms
}

// ContrastiveDivergence is [Contrastive] as a [Loss], whose negatives are the chains of a training.
type ContrastiveDivergence struct{ Penalties }

// Needs implements [Loss].
func (ContrastiveDivergence) Needs(int, int) Needs {
	return Needs{Energy: true, Negatives: true, Weighted: true}
}

// Build implements [Loss].
func (l ContrastiveDivergence) Build(m Model, in Batch) Result {
	c := Contrastive{Energy: m.Energy, Base: m.Base, Penalty: l.Energy, GradientPenalty: l.Gradient, Weights: in.NegativeWeights, PositiveWeights: in.DataWeights}
	if m.Network != nil {
		c.Energy = m.Network
	}
	t := c.Build(in.X, in.Negatives)
	return Result{t.Loss, []Part{{"energy_data", t.Positives}, {"energy_model", t.Negatives}, {"energy_penalty", t.Penalty}}}
}

// averageOf returns a weighted average over n rows, and its weights [n], which are held constant. Nil weights stand for the mean.
func averageOf(like *Node, n int, weights *Node) (each *Node, average func(v *Node) *Node) {
	average = func(v *Node) *Node { return meanBy(v, weights) }
	if weights == nil {
		return BroadcastToDims(Scalar(like.Graph(), like.DType(), 1/float64(n)), n), average
	}
	return StopGradient(weights), average
}

// whole is the energy E = f − Base.
func (c Contrastive) whole(x *Node) *Node {
	if c.Base == nil {
		return c.Energy(x)
	}
	return Sub(c.Energy(x), c.Base(x))
}
