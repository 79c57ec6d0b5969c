package learn

import (
	"fmt"
	"math"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
)

// Moments returns how many vectors of the length of the parameters the kind keeps.
func (c OptimizerConfig) Moments() int {
	switch {
	case c.Kind == "adam" || c.decouplesDecay():
		return 2
	case c.Momentum > 0:
		return 1
	default:
		return 0
	}
}

// decouplesDecay reports whether the weight decay is separate from the gradient.
func (c OptimizerConfig) decouplesDecay() bool { return c.Kind == "adamw" || c.Kind == "soap" }

// hyperSize is the length of the vector that hyper returns and update reads. If the momentum changes in a training, it follows these.
const hyperSize = 4

// chooseMomentum returns β₁ of a step. Under a weak prior it is high, or the noise of the gradients would dig narrow wells. Before that a high
// one would let valleys towards outliers grow faster than the search fills them.
func (c OptimizerConfig) chooseMomentum(isPriorWeak bool) float64 {
	const underWeakPrior = 0.95
	if isPriorWeak {
		return max(c.Beta1, underWeakPrior)
	}
	return c.Beta1
}

// hyper returns the values that change from step to step, computed on the host in float64: learning rate, Adam's two bias corrections,
// decay of the averaged parameters. step is the number of earlier steps.
func (c OptimizerConfig) hyper(lr float64, step int) []float32 {
	t := float64(step + 1)
	h := []float32{float32(lr), 1, 1, 0}
	if c.Moments() == 2 {
		h[1] = float32(1 / (1 - math.Pow(c.Beta1, t)))
		h[2] = float32(1 / (1 - math.Pow(c.Beta2, t)))
	}
	// The average follows the parameters closely at first, (1+n)/(10+n), so that it forgets the initial weights.
	h[3] = float32(min(c.EMA, t/(9+t)))
	return h
}

// clip limits the elements and then the norm of a flat gradient, and returns the norm before clipping.
func (c OptimizerConfig) clip(grad *Node) (clipped, norm *Node) {
	norm = Sqrt(ReduceAllSum(Square(grad)))
	clipped = grad
	if c.ClipValue > 0 {
		clipped = MinScalar(MaxScalar(clipped, -c.ClipValue), c.ClipValue)
	}
	if c.ClipNorm > 0 {
		length := norm
		if c.ClipValue > 0 {
			length = Sqrt(ReduceAllSum(Square(clipped)))
		}
		scale := Div(Scalar(grad.Graph(), grad.DType(), c.ClipNorm), MaxScalar(length, c.ClipNorm))
		clipped = Mul(clipped, scale)
	}
	return clipped, norm
}

// update makes one optimizer step on flat vectors. Adam: Kingma and Ba 2015; AdamW: Loshchilov and Hutter 2019, decay separate from the
// gradient; SGD with heavy-ball momentum: v ← μv + g, θ ← θ − ηv. The gradient is whitened, and the state is also in the bases
// of SOAP, which are nil for other kinds. held is the result of [Descent.findHeld].
func (d *Descent) update(theta, grad *Node, state []*Node, hyper, bases, held *Node) (*Node, []*Node) {
	c, w := d.Optimizer, d.Whitening
	at := func(i int) *Node { return Reshape(Slice(hyper, AxisElem(i))) }
	rate := at(0)
	if c.WeightDecay > 0 && !c.decouplesDecay() {
		grad = Add(grad, w.MapGradient(keep(held, ZerosLike(theta), MulScalar(theta, c.WeightDecay))))
	}
	grad = d.rotations.Rotate(grad, bases, false)
	var step *Node
	switch c.Moments() {
	case 2:
		m1 := Add(MulScalar(state[0], c.Beta1), MulScalar(grad, 1-c.Beta1))
		if hyper.Shape().Size() > hyperSize {
			m1 = Add(Mul(state[0], at(hyperSize)), Mul(grad, OneMinus(at(hyperSize))))
		}
		m2 := Add(MulScalar(state[1], c.Beta2), MulScalar(Square(grad), 1-c.Beta2))
		state = []*Node{m1, m2}
		step = Div(Mul(m1, at(1)), AddScalar(Sqrt(Mul(m2, at(2))), c.Epsilon))
	case 1:
		v := Add(MulScalar(state[0], c.Momentum), grad)
		state = []*Node{v}
		step = v
	default:
		step = grad
	}
	step = w.MapStep(d.rotations.Rotate(step, bases, true))
	if c.WeightDecay > 0 && c.decouplesDecay() {
		decay := MulScalar(theta, c.WeightDecay)
		if w != nil { // Such trainings may have a decay by default, which must not erase the weights that the loss does not use.
			decay = Mul(decay, Sign(state[1]))
		}
		step = Add(step, decay)
	}
	return keep(held, theta, Sub(theta, Mul(rate, step))), state
}

// findHeld builds the mask [P] of the weights that a step must not move, from the gradient [P] for the parameters and the earlier moments;
// nil without [OptimizerConfig.HoldsStopped]. A weight that has had a gradient keeps its momentum, as in PyTorch. Rotated moments
// cannot tell that, so a weight of a matrix that SOAP rotates waits whenever its gradient is 0.
func (d *Descent) findHeld(gradient *Node, moments []*Node) *Node {
	if !d.Optimizer.HoldsStopped {
		return nil
	}
	zeros := ZerosLike(gradient)
	held := Equal(gradient, zeros)
	if len(moments) > 0 {
		held = LogicalAnd(held, Equal(d.rotations.clearRotated(moments[len(moments)-1]), zeros))
	}
	return held
}

// keep returns before where a mask holds, and after elsewhere and for a nil mask.
func keep(mask, before, after *Node) *Node {
	if mask == nil {
		return after
	}
	return Where(mask, before, after)
}

// average moves the averaged parameters towards theta. held is the result of [Descent.findHeld].
func average(ema, theta, hyper, held *Node) *Node {
	decay := Reshape(Slice(hyper, AxisElem(3)))
	if held != nil { // The mean of two equal numbers may be rounded to a third.
		decay = Where(LogicalAnd(held, Equal(ema, theta)), OnesLike(ema), BroadcastToShape(decay, ema.Shape()))
	}
	return Add(Mul(ema, decay), Mul(theta, OneMinus(decay)))
}

// descended applies an optimizer step with the gradient of a loss [P] to the weights among the nodes of a graph, and returns the gradient's
// norm with all penalties, before clipping. bound may replace the new weights; nil leaves them.
func (d *Descent) descended(n programs.Nodes, gradient *Node, bound func(theta *Node) *Node) (norm *Node) {
	c := d.Optimizer
	gradient = d.centred(d.shrinking(n["theta"], d.addRegularisation(n, gradient)))
	moments := make([]*Node, c.Moments())
	for i := range moments {
		moments[i] = n[momentName(i)]
	}
	held := d.findHeld(gradient, moments)
	gradient, norm = c.clip(d.Whitening.MapGradient(gradient))
	n["theta"], moments = d.update(n["theta"], gradient, moments, n["hyper"], n[basesName], held)
	if d.rotations != nil {
		n[factorsName] = d.rotations.accumulate(n[factorsName], gradient)
	}
	for i, m := range moments {
		n[momentName(i)] = m
	}
	if bound != nil {
		n["theta"] = bound(n["theta"])
	}
	if c.EMA > 0 {
		n["ema"] = average(n["ema"], n["theta"], n["hyper"], held)
	}
	return norm
}

// momentName returns the name of a vector that the optimizer keeps, in programs and in cuts.
func momentName(i int) string { return fmt.Sprintf("moment%d", i+1) }
