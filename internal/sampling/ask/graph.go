package ask

import (
	"fmt"
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// This file builds a product with fixed coordinates as one energy, for the ladders.

// conditioned is the energy of a product as a function of its free coordinates u. It serves several rows at once: state i of a batch
// belongs to row i mod rows, as chain i of a rung belongs to ladder i. A coordinate that is free in some rows and known in others gets
// there a distribution of its own, which nothing else depends on.
//
// Its weights are those of the factors and of the label, the gains of a subspace, then the known values [rows, dim] and which of u are free [rows, len(free)].
// So one program serves all rows whose gaps lie within free.
type conditioned struct {
	p    *Product
	free []int // the coordinates of a state that u has
	// A free coordinate is centre + width·u, so that the ladders find a scale near 1 for any units.
	centre, width []float64
	rows          int
	ragged        bool          // some of u are known in some rows
	constant      float64       // is added to the energy, so that the log Z of a ladder is that of the question
	exact         []float64     // the known values of a single row, as constants with all their digits; nil takes them from the weights
	maps          [][]linearMap // for each factor and each of its coordinates; nil for discrete states, and for a leading one with the weight 1
}

// conditionedSites is conditioned for discrete states.
type conditionedSites struct {
	*conditioned
	space states.Space
}

func (c conditionedSites) Space() states.Space { return c.space }

// newConditioned returns the energy for so many rows whose gaps are among the given cells of the leading model.
func (p *Product) newConditioned(gaps []Cell, rows int) *conditioned {
	c, lead := &conditioned{p: p, rows: rows}, p.lead()
	for _, cell := range gaps {
		for j := cell.At; j < cell.At+cell.Width; j++ {
			centre, width := 0.0, 1.0
			if lead.Box == nil && lead.Ladder == nil && p.spread != nil {
				centre, width = p.spread.Mean[j], p.spread.Std[j]
			}
			c.free, c.centre, c.width = append(c.free, j), append(c.centre, centre), append(c.width, width)
		}
	}
	for _, t := range p.terms {
		var maps []linearMap
		for j := 0; j < len(t.from) && !lead.discrete() && (t != lead || t.weight != 1); j++ {
			maps = append(maps, t.mapFrom(lead, j))
		}
		c.maps = append(c.maps, maps)
	}
	return c
}

// energy returns c with the methods that the kind of its states needs.
func (c *conditioned) energy(gaps []Cell) models.Energy {
	lead := c.p.lead()
	switch {
	case lead.Ladder != nil:
		levels, shrink := lead.noisy().NoiseLevels, c.p.noiseShrink()
		levels.SigmaMin, levels.SigmaMax = levels.SigmaMin/shrink, levels.SigmaMax/shrink
		return &models.Noisy{NoiseConditional: c, NoiseLevels: levels}
	case !lead.discrete():
		return c
	}
	space := states.Space{Sites: len(gaps), Values: lead.Data.Space.Values}
	for _, cell := range gaps {
		space.Of = append(space.Of, len(cell.Values))
	}
	if slices.Min(space.Of) == space.Values {
		space.Of = nil
	}
	return conditionedSites{c, space}
}

// noiseShrink is by how much the noise of the product is smaller than that of its factors: Gaussians with weights of sum W multiply to one
// with 1/W of the variance. The rungs get these smaller levels, so that their swaps still denoise by the right amount.
func (p *Product) noiseShrink() float64 {
	sum := 0.0
	for _, t := range p.terms {
		if t.Ladder != nil {
			sum += t.weight
		}
	}
	return math.Sqrt(sum)
}

func (c *conditioned) Dim() int { return len(c.free) }

func (c *conditioned) Params() (params []models.Param) {
	add := func(prefix string, own []models.Param) {
		for _, param := range own {
			param.Name = prefix + param.Name
			params = append(params, param)
		}
	}
	for i, t := range c.p.terms {
		add(fmt.Sprintf("factor.%d.", i), t.Energy.Params())
	}
	if c.p.label != nil {
		add("label.", c.p.label.network.Params())
	}
	zeros := func(shape []int, _ *models.Stream) []float64 {
		return make([]float64, models.Param{Shape: shape}.Size())
	}
	dim := c.p.lead().Data.Dim
	if n := c.p.lead().Domain.Constraints(); n > 0 {
		params = append(params, models.Param{Name: "gain", Shape: []int{c.rows, n * dim}, Init: zeros})
	}
	return append(params, models.Param{Name: "known", Shape: []int{c.rows, dim}, Init: zeros}, models.Param{Name: "noise", Shape: []int{c.rows, dim}, Init: zeros},
		models.Param{Name: "free", Shape: []int{c.rows, len(c.free)}, Init: zeros})
}

// weights returns the weights for states [rows][dim] with their gaps. noise [rows][dim] is standard normal on the path noise, else nil.
func (c *conditioned) weights(known [][]float64, gaps [][]bool, noise [][]float64) []float32 {
	var theta []float32
	for _, t := range c.p.terms {
		theta = append(theta, t.Weights...)
	}
	if c.p.label != nil {
		theta = append(theta, c.p.label.weights...)
	}
	for i := range known {
		theta = append(theta, backend.To32(c.correction(gaps[i]).Gain)...)
	}
	dim := c.p.lead().Data.Dim
	added, free := make([]float64, c.rows*dim), make([]float64, c.rows*len(c.free))
	copy(added, slices.Concat(noise...))
	for i := range known {
		for k, j := range c.free {
			if gaps[i][j] {
				added[i*dim+j], free[i*len(c.free)+k] = 0, 1
			}
		}
	}
	return slices.Concat(theta, backend.To32(c.values(known, gaps)), backend.To32(added), backend.To32(free))
}

// values returns the states at u = 0, [rows·dim].
func (c *conditioned) values(known [][]float64, gaps [][]bool) (z []float64) {
	for i := range known {
		z = append(z, c.uncorrected(known[i], gaps[i], make([]float64, len(c.free)))...)
	}
	return z
}

// states returns the states [n·dim] of a row for draws [n·len(free)] of the free coordinates.
func (c *conditioned) states(known []float64, gaps []bool, draws []float64) (all []float64) {
	move := c.correction(gaps)
	for u := range slices.Chunk(draws, c.Dim()) {
		z := c.uncorrected(known, gaps, u)
		c.p.lead().Domain.Correct(z, move)
		all = append(all, z...)
	}
	return all
}

// uncorrected returns the state of a row for the free coordinates u, before it is moved into a subspace.
func (c *conditioned) uncorrected(known []float64, gaps []bool, u []float64) []float64 {
	z := slices.Clone(known)
	for k, j := range c.free {
		if gaps[j] {
			z[j] = c.centre[k] + c.width[k]*u[k]
		}
	}
	return z
}

func constant(like *Node, values []float64, dims ...int) *Node {
	return Reshape(ConstAsDType(like.Graph(), like.DType(), values), dims...)
}

// perState repeats numbers of each row, [rows, n], for a batch of states.
func (c *conditioned) perState(of, u *Node) *Node {
	batch, n := u.Shape().Dimensions[0], of.Shape().Dimensions[1]
	if of = ConvertDType(of, u.DType()); c.rows == 1 {
		return BroadcastToDims(of, batch, n)
	}
	times := (batch + c.rows - 1) / c.rows
	all := Reshape(BroadcastToDims(ExpandAxes(of, 0), times, c.rows, n), times*c.rows, n)
	if batch < times*c.rows {
		all = Slice(all, AxisRange(0, batch))
	}
	return all
}

// picked builds the columns of x [batch, n] that from names, [batch, len(from)]. A column with the index −1 is 0.
func picked(x *Node, from []int) *Node {
	var runs []*Node
	for at := 0; at < len(from); {
		end := at + 1
		for end < len(from) && (from[at] < 0 && from[end] < 0 || from[at] >= 0 && from[end] == from[end-1]+1) {
			end++
		}
		if from[at] < 0 {
			runs = append(runs, BroadcastToDims(ScalarZero(x.Graph(), x.DType()), x.Shape().Dimensions[0], end-at))
		} else if end-at == x.Shape().Dimensions[1] {
			runs = append(runs, x)
		} else {
			runs = append(runs, Slice(x, AxisRange(), AxisRange(from[at], from[at]+end-at)))
		}
		at = end
	}
	if len(runs) == 1 {
		return runs[0]
	}
	if n := x.Shape().Dimensions[1]; len(runs) > 8 && n*len(from) <= 1<<22 { // one product compiles faster than many slices
		matrix := make([]float64, len(from)*n)
		for j, at := range from {
			if at >= 0 {
				matrix[j*n+at] = 1
			}
		}
		return DotGeneral(x, []int{1}, nil, constant(x, matrix, len(from), n), []int{1}, nil)
	}
	return Concatenate(runs, 1)
}

// Energy builds E(u), [batch].
func (c *conditioned) Energy(u *Node, weights []*Node) *Node {
	e, _ := c.AtNoise(u, nil, weights)
	return e
}

// AtNoise builds E(u, σ); sigma is nil unless the rungs are noise levels. There the known values get noise of the rung's level, in a
// direction that is the same on all rungs, since the network has never seen clean values beside noisy ones.
func (c *conditioned) AtNoise(u, sigma *Node, weights []*Node) (energy, kappa *Node) {
	lead, own := c.p.lead(), weights[len(weights)-3:]
	known, free := c.perState(own[0], u), c.perState(own[2], u)
	if c.exact != nil {
		known = c.perState(constant(u, c.exact, 1, len(c.exact)), u)
	}
	from := slices.Repeat([]int{-1}, lead.Data.Dim)
	for k, j := range c.free {
		from[j] = k
	}
	z := Add(known, picked(Mul(Mul(u, free), constant(u, c.width, 1, len(c.free))), from))
	if sigma != nil {
		z = Add(z, Mul(c.perState(own[1], u), ExpandAxes(sigma, -1)))
	}
	var costOfCorrection *Node
	if lead.Domain.Constraints() > 0 {
		z, costOfCorrection = c.corrected(z, c.perState(weights[len(weights)-4], u))
	}
	if energy, kappa = c.product(z, nil, sigma, weights); kappa != nil {
		kappa = Mul(picked(kappa, c.free), free)
	}
	if costOfCorrection != nil {
		energy = Add(energy, costOfCorrection)
	}
	if c.rows == 1 || lead.discrete() {
		return energy, kappa
	}
	// The other coordinates are standard normal, or noise of the rung's level.
	others := Square(u)
	if sigma != nil {
		variance := ExpandAxes(Square(sigma), -1)
		others = Add(Div(others, variance), Log(variance))
	}
	return Add(energy, MulScalar(ReduceSum(Mul(OneMinus(free), others), -1), 0.5)), kappa
}

// product builds the energy of the product at states z of the leading model, [batch], as −log of a density of these states. With their
// coefficients, kappa is that of the axes; with nil, that of the coordinates.
func (c *conditioned) product(z, coefficients, sigma *Node, weights []*Node) (energy, kappa *Node) {
	lead := c.p.lead()
	var level *Node // of the factors
	if sigma != nil {
		level = MulScalar(sigma, c.p.noiseShrink())
	}
	energy = BroadcastToDims(Scalar(z.Graph(), z.DType(), c.constant), z.Shape().Dimensions[0])
	for i, t := range c.p.terms {
		n := len(t.Energy.Params())
		own, state, logSlopes := weights[:n], picked(z, t.from), (*Node)(nil)
		weights = weights[n:]
		if c.maps[i] != nil {
			var mapped *Node
			if mapped, logSlopes = mapAll(c.maps[i], state); t != lead {
				state = mapped
			}
		}
		var e *Node
		if t == lead && coefficients != nil {
			e, kappa = spectral.Of(t.noisy().NoiseConditional).AlongAxes(spectral.Input{Coefficients: coefficients, Sigma: level}, own)
		} else if t.Ladder != nil {
			var k *Node
			if e, k = t.noisy().At(own)(state, level); t == lead {
				kappa = k
			}
		} else if e = models.At(t.Energy, own)(state); sigma != nil { // it fades as the noise grows
			e = Mul(e, Square(Div(Scalar(z.Graph(), z.DType(), lead.noisy().SigmaMin), level)))
		}
		if energy = Add(energy, MulScalar(e, t.weight)); logSlopes == nil {
			continue
		}
		// A factor is a density of rows, and the Jacobian of the leading one makes the product a density of its states again.
		if power := t.weight; t == lead {
			energy = Sub(energy, MulScalar(logSlopes, power-1))
		} else {
			energy = Sub(energy, MulScalar(logSlopes, power))
		}
	}
	if l := c.p.label; l != nil {
		energy = Add(energy, l.build(z, level, weights[:len(l.network.Params())]))
	}
	return energy, kappa
}

// linearMap is a piecewise linear map from a coordinate of the leading model to that of a factor. It continues straight beyond its knots.
type linearMap struct {
	from, to  []float64 // the knots, increasing
	logSlopes []float64 // log ∂to/∂x in each segment, with x in the units of the data
}

// mapFrom returns the map to coordinate j of the factor. It is exact between the knots of the transforms, and follows their logarithmic
// tails with further knots.
func (t *term) mapFrom(lead *term, j int) (m linearMap) {
	at := t.from[j]
	m.from = []float64{0, 1}
	for _, of := range []struct {
		f rowForm
		j int
	}{{lead.rowForm, at}, {t.rowForm, j}} {
		var own []float64
		if n := of.f.number(of.j); n != nil {
			own = n.Z
		} else if of.f.Channels != nil {
			own = of.f.Channels.Of(of.j).Z
		} else {
			continue
		}
		knots := slices.Clone(own)
		for beyond := 0.25; beyond < 40; beyond *= 1.4 {
			knots = append(knots, own[0]-beyond, own[len(own)-1]+beyond)
		}
		for _, knot := range knots {
			z, _ := lead.coordinate(at, of.f.value(of.j, knot))
			m.from = append(m.from, float64(float32(z)))
		}
	}
	slices.Sort(m.from)
	m.from = slices.CompactFunc(m.from, func(a, b float64) bool { return math.Abs(a-b) < 1e-5 })
	for k, z := range m.from {
		to, _ := t.coordinate(j, lead.value(at, z))
		if m.to = append(m.to, to); k > 0 {
			_, slope := t.coordinate(j, lead.value(at, (z+m.from[k-1])/2))
			m.logSlopes = append(m.logSlopes, math.Log(math.Abs(slope)))
		}
	}
	return m
}

// mapAll builds the images of z [batch, dim] under a map for each coordinate, and the sum of their log slopes, [batch].
func mapAll(maps []linearMap, z *Node) (images, logSlopes *Node) {
	batch, dim, maxPieces := z.Shape().Dimensions[0], len(maps), 0
	for _, m := range maps {
		maxPieces = max(maxPieces, len(m.logSlopes))
	}
	// Each segment adds its slope times the part of the way from the anchor to z that lies in it. Sums that start in the middle keep the
	// digits of float32 where the states are.
	lo, hi, slopes, jumps, anchors := make([]float64, dim*maxPieces), make([]float64, dim*maxPieces), make([]float64, dim*maxPieces), make([]float64, dim*maxPieces), make([]float64, dim*maxPieces)
	images0, first := make([]float64, dim), 0.0
	for j, m := range maps {
		middle, _ := slices.BinarySearch(m.from, 0)
		middle = min(middle, len(m.from)-1)
		images0[j], first = m.to[middle], first+m.logSlopes[0]
		for k := range m.logSlopes {
			at := j*maxPieces + k
			lo[at], hi[at], slopes[at] = m.from[k], m.from[k+1], (m.to[k+1]-m.to[k])/(m.from[k+1]-m.from[k])
			anchors[at] = min(max(m.from[middle], lo[at]), hi[at])
			if k > 0 {
				jumps[at] = m.logSlopes[k] - m.logSlopes[k-1]
			}
		}
		lo[j*maxPieces], hi[j*maxPieces+len(m.logSlopes)-1] = -math.MaxFloat32, math.MaxFloat32
	}
	wide := BroadcastToDims(ExpandAxes(z, -1), batch, dim, maxPieces)
	each := func(values []float64) *Node {
		return BroadcastToDims(constant(z, values, 1, dim, maxPieces), batch, dim, maxPieces)
	}
	images = Add(ReduceSum(Mul(Sub(Min(Max(wide, each(lo)), each(hi)), each(anchors)), each(slopes)), -1), constant(z, images0, 1, dim))
	passed := Where(GreaterThan(wide, each(lo)), each(jumps), ZerosLike(wide))
	return images, StopGradient(AddScalar(ReduceSum(Reshape(passed, batch, dim*maxPieces), -1), first))
}
