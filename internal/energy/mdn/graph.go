package mdn

import (
	"errors"
	"math"
	"slices"

	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

var errNoContexts = errors.New("the mixture depends on a context, and none is given: want one for each state")

// LogDensity panics: a network is only a density at given contexts, see [Network.Given].
func (n *Network) LogDensity(*Node) *Node { panic(errNoContexts) }

// Unpacked panics, like LogDensity.
func (n *Network) Unpacked(*Node) models.Density { panic(errNoContexts) }

// Kind implements [models.Packed].
func (n *Network) Kind() models.Density { return &Network{Shape: n.Shape} }

// Packed implements [models.Packed]: the arrays, followed by the inverse that draws need with shared covariances.
func (n *Network) Packed() []float32 {
	return backend.To32(append(slices.Concat(n.parts...), n.sharedInverse()...))
}

// Given returns the network with the numbers of [Network.Packed] at the contexts x [B, Context].
func (s Shape) Given(packed, x *Node) *Nodes {
	if x == nil {
		panic(errNoContexts)
	}
	members, at := make([]*Nodes, s.Members()), 0
	for i := range members {
		var parts []*Node
		for _, dims := range s.Dims() {
			parts = append(parts, Reshape(Slice(packed, AxisRange(at, at+size(dims))), dims...))
			at += size(dims)
		}
		members[i] = s.Build(parts, x)
	}
	q := averaged(members)
	if s.Covariance == Shared {
		q.inverse = Reshape(Slice(packed, AxisRange(at)), s.Dim, s.Dim)
	}
	return q
}

// averaged returns the mixture that has the components of all members.
func averaged(members []*Nodes) *Nodes {
	q := *members[0]
	if len(members) == 1 {
		return &q
	}
	joined := func(of func(*Nodes) *Node) *Node {
		var all []*Node
		for _, m := range members {
			all = append(all, of(m))
		}
		return Concatenate(all, 1)
	}
	q.shape.Components *= len(members)
	q.logWeights = AddScalar(joined(func(m *Nodes) *Node { return m.logWeights }), -math.Log(float64(len(members))))
	q.means = joined(func(m *Nodes) *Node { return m.means })
	q.logPrecisions = joined(func(m *Nodes) *Node { return m.logPrecisions })
	if q.lower != nil {
		q.lower = joined(func(m *Nodes) *Node { return m.lower })
	}
	return &q
}

// Nodes is a network at B contexts in a graph. Its methods take states [k·B, D], where row i has context i mod B.
type Nodes struct {
	shape        Shape
	shift, scale *Node // of y, [1, D]

	logWeights      *Node // log w, [B, K]
	means           *Node // m, [B, K, D]
	logPrecisions   *Node // s, [B, K, D]
	lower           *Node // N, [B, K, D, D]; nil unless the covariances are full
	shared, inverse *Node // N and the inverse of I + N, [D, D]; nil unless the covariances are shared
}

// Build returns the network with the given arrays, by [Part], at the contexts x [B, Context]. Only the result of Given can draw.
func (s Shape) Build(parts []*Node, x *Node) *Nodes {
	row := func(p Part) *Node { return Reshape(parts[p], 1, -1) }
	times := func(in *Node, weight Part) *Node { return DotGeneral(in, []int{1}, nil, parts[weight], []int{1}, nil) }
	layer := func(in *Node, weight Part) *Node { return Add(times(in, weight), row(weight+1)) }
	u := Mul(Sub(x, row(XShift)), row(XScale))
	h := silu(layer(silu(layer(u, FirstWeight)), SecondWeight))
	b, k, d := x.Shape().Dimensions[0], s.Components, s.Dim
	logits := layer(h, LogitWeight)
	q := &Nodes{shape: s, shift: row(YShift), scale: row(YScale), logWeights: Sub(logits, Reshape(derivatives.LogSumExp(logits), b, 1))}
	q.means = Add(Reshape(layer(h, MeanWeight), b, k, d), Reshape(times(u, Slope), b, 1, d))
	q.logPrecisions = Reshape(MulScalar(Tanh(MulScalar(layer(h, PrecisionWeight), 1.0/maxLogPrecision)), maxLogPrecision), b, k, d)
	switch s.Covariance {
	case Shared:
		q.shared = Mul(parts[SharedLower], triangle(x, d, 1))
	case Full:
		q.lower = Mul(Reshape(layer(h, LowerWeight), b, k, d, d), Reshape(triangle(x, d, 1), 1, 1, d, d))
	}
	return q
}

// triangle returns the constant matrix [n, n] that is 1 from the given number of places below the diagonal on, and else 0.
func triangle(like *Node, n, below int) *Node {
	mask := make([]float64, n*n)
	for i := range n {
		for j := range i + 1 - below {
			mask[i*n+j] = 1
		}
	}
	return Reshape(ConstAs(like, mask), n, n)
}

func silu(x *Node) *Node {
	h := MulScalar(x, 0.5)
	return Add(h, Mul(h, Tanh(h)))
}

// LogDensity builds log q(y | x), normalised: y [n, D] → [n].
func (q *Nodes) LogDensity(y *Node) *Node {
	n, k, d := y.Shape().Dimensions[0], q.shape.Components, q.shape.Dim
	v := Mul(Sub(y, q.shift), q.scale)
	e := Sub(Reshape(q.decorrelated(v), n, 1, d), models.Tile(q.decorrelated(q.means), y))
	if q.lower != nil {
		e = Add(e, ReduceSum(Mul(models.Tile(q.lower, y), Reshape(e, n, k, 1, d)), -1))
	}
	z := Mul(e, models.Tile(Exp(q.logPrecisions), y))
	heights := AddScalar(Add(q.logWeights, ReduceSum(q.logPrecisions, -1)), math.Log1p(-q.shape.wideShare()))
	narrow := Sub(models.Tile(heights, y), MulScalar(ReduceSum(Square(z), -1), 0.5))
	wide := AddScalar(MulScalar(ReduceSum(Square(v), -1), -0.5/(wideStd*wideStd)), math.Log(q.shape.wideShare())-float64(d)*math.Log(wideStd))
	top := StopGradient(Max(ReduceMax(narrow, -1), wide))
	sum := Add(ReduceSum(derivatives.ExpBelow(narrow, ExpandAxes(top, -1)), -1), derivatives.ExpBelow(wide, top))
	return Add(Add(Log(sum), top), AddScalar(ReduceAllSum(Log(q.scale)), -float64(d)*halfLog2Pi))
}

// decorrelated applies I + N to the last axis if the covariances are shared. States and means get it apart, which saves a factor of K.
func (q *Nodes) decorrelated(v *Node) *Node {
	if q.shared == nil {
		return v
	}
	return Add(v, DotGeneral(v, []int{v.Rank() - 1}, nil, q.shared, []int{1}, nil))
}

// FromNormal turns standard normal numbers z [n, D] and uniform ones u [n] into draws, [n, D].
func (q *Nodes) FromNormal(z, u *Node) *Node {
	n, k, d := z.Shape().Dimensions[0], q.shape.Components, q.shape.Dim
	// A row takes the first component whose cumulative weight is above u, and the wide one if there is none.
	weights := Reshape(MulScalar(Exp(q.logWeights), 1-q.shape.wideShare()), -1, 1, k)
	passed := func(below int) *Node {
		edges := models.Tile(ReduceSum(Mul(weights, Reshape(triangle(z, k, below), 1, k, k)), -1), z)
		return ConvertDType(GreaterOrEqual(BroadcastToDims(Reshape(u, n, 1), n, k), edges), z.DType())
	}
	chosen := Sub(passed(1), passed(0))
	pick := func(of *Node) *Node {
		return ReduceSum(Mul(models.Tile(of, z), Reshape(chosen, append([]int{n, k}, slices.Repeat([]int{1}, of.Rank()-2)...)...)), 1)
	}
	wide := Reshape(OneMinus(ReduceSum(chosen, -1)), n, 1)
	free := Mul(z, Exp(Sub(MulScalar(wide, math.Log(wideStd)), pick(q.logPrecisions))))
	e := free
	if q.lower != nil { // solves (I + N)e = free: after i rounds the first i + 1 coordinates are exact
		lower := pick(q.lower)
		for range d - 1 {
			e = Sub(free, ReduceSum(Mul(lower, Reshape(e, n, 1, d)), -1))
		}
	}
	if q.shared != nil { // the wide component has no N
		e = Add(Mul(wide, free), Mul(OneMinus(wide), DotGeneral(free, []int{1}, nil, q.inverse, []int{1}, nil)))
	}
	return Add(Div(Add(pick(q.means), e), q.scale), q.shift)
}

// units returns the typical precision of each coordinate of y at each context, [B, D]: the geometric mean over the components, by weight.
func (q *Nodes) units() *Node {
	return Mul(Exp(ReduceSum(Mul(ExpandAxes(Exp(q.logWeights), -1), q.logPrecisions), 1)), q.scale)
}

// Round converts states to the units of the mixture's widths at their contexts, in which one step size suits all contexts.
func (q *Nodes) Round(y *Node) *Node { return Mul(y, models.Tile(q.units(), y)) }

// Unround is the inverse of Round.
func (q *Nodes) Unround(z *Node) *Node {
	units := q.units()
	return Mul(z, models.Tile(Div(Ones(z.Graph(), shapes.Make(z.DType())), units), z))
}
