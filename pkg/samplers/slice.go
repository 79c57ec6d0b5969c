package samplers

import (
	"math"

	. "github.com/gomlx/gomlx/core/graph"
)

// SliceWidth is the usual width of a first bracket, in deviations.
const SliceWidth = 5

const (
	sliceCoordinates = 8  // the most coordinates that a step moves, in turn
	sliceTries       = 10 // points that are tried for each: in a place a hundred times as narrow as the bracket, three of four find a new one
)

// SliceSteps moves some coordinates in turn to points drawn from their slices, without a gradient and without a step size to tune (R. M.
// Neal, Annals of Statistics 31, 705 (2003)). It draws a height below the density at x and a random bracket around x, and tries points in
// the bracket; each point with a density below the height becomes an end of the bracket. This preserves every distribution with any
// bracket, and moves as far as the distribution allows, so that it also works if the scale depends on the position.
//
// The points are known in advance, since each is only used if all earlier ones are too low. So all points of a coordinate are evaluated
// together. If none is high enough the coordinate does not change, which also preserves the distribution: the steps from x to a point have
// the same probability as the steps back.
//
// The width of the first bracket is ε standard deviations of the coordinate, or a hundred times less, which is needed to find small scales.
type SliceSteps struct{}

// NeedsUniform is true: the number selects the first coordinate.
func (SliceSteps) NeedsUniform() bool { return true }

// Gradients is the cost of a step's energies in gradients; a gradient costs about as much as three energies.
func (SliceSteps) Gradients() int { return sliceCoordinates * sliceTries / 3 }

// siteUniforms counts, for each coordinate, the numbers for its height, the width and position of its bracket, and the tries.
func (SliceSteps) siteUniforms() int { return sliceCoordinates * (3 + sliceTries) }

// Step moves every row once.
func (SliceSteps) Step(t Target, p Point, eps *Node, n Noise) (Point, Info) {
	rows, dim := p.X.Shape().Dimensions[0], p.X.Shape().Dimensions[1]
	used := 0
	next := func(count int) *Node { // [rows, count]
		used += count
		return ConvertDType(span(n.Sites, used-count, used), p.X.DType())
	}
	widths := t.widths(p.X)
	first := Floor(MulScalar(ExpandAxes(n.U, -1), float64(dim)*(1-1e-6))) // [rows, 1]
	places := Iota(p.X.Graph(), p.X.Shape(), 1)
	x, logp, v := p.X, p.LogP, p.V
	moved := ZerosLike(p.LogP)
	moves := min(dim, sliceCoordinates)
	for i := range moves {
		at := AddScalar(first, float64(i))
		at = Where(GreaterThan(at, ConstAs(at, float64(dim)-0.5)), AddScalar(at, -float64(dim)), at)
		axis := ConvertDType(Equal(places, BroadcastToDims(at, rows, dim)), p.X.DType()) // 1 for the coordinate that moves
		height := Add(ExpandAxes(logp, -1), Log(next(1)))
		scale := next(1)
		width := Mul(Mul(ExpandAxes(eps, -1), ReduceAndKeep(Mul(axis, widths), ReduceSum, -1)),
			Exp(MulScalar(MaxScalar(AddScalar(scale, -0.5), 0), -2*math.Log(100)))) // the full width for half of the brackets
		low := Neg(Mul(next(1), width))
		high := Add(low, width)
		draws := next(sliceTries)
		var tries []*Node
		for k := range sliceTries {
			d := Add(low, Mul(span(draws, k, k+1), Sub(high, low)))
			tries = append(tries, d)
			below := LessThan(d, ZerosLike(d))
			low, high = Where(below, d, low), Where(below, high, d)
		}
		by := Concatenate(tries, 1) // [rows, tries]
		tried := Add(ExpandAxes(x, 1), Mul(ExpandAxes(by, -1), ExpandAxes(axis, 1)))
		logAt, vAt := t.heights(Reshape(tried, rows*sliceTries, dim), sliceTries)
		logAt, vAt = Reshape(logAt, rows, sliceTries), Reshape(vAt, rows, sliceTries)
		// Selects the first point that is high enough: earlier ones do not contribute to the sum, and later ones are excluded.
		fits := ConvertDType(LogicalAnd(GreaterThan(logAt, BroadcastToDims(height, rows, sliceTries)), IsFinite(logAt)), p.X.DType())
		var picks []*Node
		free := ExpandAxes(OnesLike(logp), -1)
		for k := range sliceTries {
			fit := span(fits, k, k+1)
			picks = append(picks, Mul(free, fit))
			free = Mul(free, OneMinus(fit))
		}
		pick := Concatenate(picks, 1)
		chosen := func(of *Node) *Node {
			return ReduceSum(Where(GreaterThan(pick, ZerosLike(pick)), of, ZerosLike(of)), -1)
		}
		stay := Reshape(free, rows)
		x = Add(x, Mul(ExpandAxes(chosen(by), -1), axis))
		logp = Add(chosen(logAt), Where(GreaterThan(stay, ZerosLike(stay)), logp, ZerosLike(logp)))
		v = Add(chosen(vAt), Where(GreaterThan(stay, ZerosLike(stay)), v, ZerosLike(v)))
		moved = Add(moved, DivScalar(OneMinus(stay), float64(moves)))
	}
	x = StopGradient(x)
	return Point{X: x, V: StopGradient(v), LogP: StopGradient(logp), Grad: ZerosLike(x)}, Info{Accept: ConvertDType(moved, dtypeOfInfo), NonFinite: oneWhere(LogicalNot(IsFinite(logp)))}
}

// span returns some columns of v [rows, columns].
func span(v *Node, from, to int) *Node { return SliceAxis(v, 1, AxisRange(from, to)) }

// heights returns log π_β and V, without a gradient, for several states of each row of the target, [rows·each, dim].
func (t Target) heights(x *Node, each int) (logp, v *Node) {
	x = StopGradient(x)
	v = t.V(x)
	rows := t.Beta.Shape().Dimensions[0]
	beta := Reshape(BroadcastToDims(ExpandAxes(t.Beta, -1), rows, each), rows*each)
	logp = Mul(beta, v)
	if t.LogRef != nil {
		logp = Add(logp, t.LogRef(x))
	}
	return logp, v
}

func newSlice(Config, *Node) Kernel { return SliceSteps{} }
