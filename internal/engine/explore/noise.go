package explore

import (
	"context"
	"errors"
	"slices"

	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// NoiseChains are chains whose rungs are the noise levels of a [models.Noisy] network; [Chains.SetRows] sets σ in place of β. A state that
// is typical of one level is far from typical of the next, so a swap does not exchange two states as they are. For x at level a and y at level
// b > a, with Δ = b² − a², it adds noise to x and denoises y:
//
//	y′ ~ F(· | x) = N(x, Δ)
//	x′ ~ B(· | y) = N(y − Δ∇E(y, b), Δ(a² + κ(y, b)Δ)/b²)
//	W(x, y) = E(y, b) − E(x, a) + log F(y | x) − log B(x | y)
//
// Both are accepted with probability min(1, exp(W(x′, y) − W(x, y′))). This keeps the distribution of every rung, whatever the network is: the
// accelerated swap of Zhang et al. 2025 with one step. On rung 0 the energy in W is that of the reference, and the network only gives B.
//
// A scan is Propose, Receive and Settle. Each row computes its part of W for the path that it begins and for the path that it ends, so the
// rungs of a pair can be on different devices. E, ∇E and κ of every state are kept until the weights or the levels change.
//
// If the network has the covariance of its data, all of this happens along its axes: ∇E, κ and the offers are those of coefficients, and
// only the stored states are pixels.
type NoiseChains struct {
	*Chains
	network spectral.Network

	current, candidate values          // the states of current are Chains.live
	offer              *tensors.Tensor // [rows, dim]
	// current belongs to these weights and levels.
	weightsOf thetaVersion
	sigmasOf  []float32
}

// values has states [rows, dim] with their E [rows], ∇E and κ [rows, dim], in the order of valueNames.
type values [4]*tensors.Tensor

var valueNames = [4]string{"live", "energy", "slope", "kappa"}

// evaluated is [values] in a graph.
type evaluated struct{ x, energy, slope, kappa *Node }

// newNoiseChains makes the arrays of the chains.
func newNoiseChains(c *Chains, network *models.Noisy) *NoiseChains {
	rows, dim := c.spec.rows(), c.spec.dim()
	array := func(dims ...int) *tensors.Tensor { return tensors.FromShape(shapes.Make(f32, dims...)) }
	return &NoiseChains{Chains: c, network: spectral.Of(network.NoiseConditional), offer: array(rows, dim),
		current: values{nil, array(rows), array(rows, dim), array(rows, dim)}, candidate: values{array(rows, dim), array(rows), array(rows, dim), array(rows, dim)}}
}

// Noise returns the chains as those of noise levels; nil unless their network is a [models.Noisy].
func (c *Chains) Noise() *NoiseChains { return c.noise }

func (c *NoiseChains) close() {
	if c != nil {
		backend.Release(slices.Concat(c.current[:], c.candidate[:], []*tensors.Tensor{c.offer})...)
	}
}

// Forget drops E, ∇E and κ of the states. The next scan then has the same bits as that of chains that were just loaded.
func (c *NoiseChains) Forget() {
	if c != nil {
		c.weightsOf = thetaVersion{}
	}
}

// inputs returns the states with their values, or the candidates, as inputs of one kind, such as [programs.Kept].
func (c *NoiseChains) inputs(as func(string, **tensors.Tensor) programs.Input, prefix string) (in []programs.Input) {
	for i, name := range valueNames {
		at := &c.candidate[i]
		switch {
		case prefix != "":
		case i == 0:
			at = &c.live
		default:
			at = &c.current[i]
		}
		in = append(in, as(prefix+name, at))
	}
	return in
}

const candidatePrefix = "candidate_"

func valuesIn(n programs.Nodes, prefix string) evaluated {
	return evaluated{n[prefix+"live"], n[prefix+"energy"], n[prefix+"slope"], n[prefix+"kappa"]}
}

func (e evaluated) store(n programs.Nodes, prefix string) {
	n[prefix+"live"], n[prefix+"energy"], n[prefix+"slope"], n[prefix+"kappa"] = e.x, e.energy, e.slope, e.kappa
}

// rotated returns e with f of its states: their coefficients, or the reverse.
func (e evaluated) rotated(f func(*Node) *Node) evaluated {
	e.x = f(e.x)
	return e
}

func (c *NoiseChains) axes() *spectral.Covariance { return c.network.Covariance() }

// with combines each array with that of other.
func (e evaluated) with(other evaluated, f func(a, b *Node) *Node) evaluated {
	return evaluated{f(e.x, other.x), f(e.energy, other.energy), f(e.slope, other.slope), f(e.kappa, other.kappa)}
}

// whereRows selects the rows of a for which a condition [rows] is true, and the others of b.
func whereRows(condition, a, b *Node) *Node {
	if a.Rank() > 1 {
		condition = wide(condition, a)
	}
	return Where(condition, a, b)
}

// energy returns E of coefficients at their levels [rows]. Each of its evaluations stores κ there.
func (c *NoiseChains) energy(n programs.Nodes, sigma *Node, kappa **Node) func(*Node) *Node {
	weights := models.Unpack(c.spec.Network, n["theta"])
	return func(x *Node) *Node {
		e, k := c.network.AlongAxes(spectral.Input{Coefficients: x, Sigma: sigma}, weights)
		if k == nil {
			k = ZerosLike(x)
		}
		*kappa = StopGradient(k)
		return e
	}
}

// evaluate builds E, ∇E and κ of coefficients at their levels.
func (c *NoiseChains) evaluate(n programs.Nodes, x, sigma *Node) evaluated {
	var kappa *Node
	p := samplers.Target{Beta: OnesLike(sigma), Path: samplers.Power(c.energy(n, sigma, &kappa))}.At(x)
	return evaluated{x, Neg(p.V), Neg(p.Grad), kappa}
}

// evaluation returns the program that evaluates the states.
func (c *NoiseChains) evaluation() programs.Program {
	return programs.New("evaluate", c.of, slices.Concat(c.weights(), c.inputs(programs.State, ""), []programs.Input{programs.Kept("sigma", &c.beta)}), func(n programs.Nodes) []*Node {
		e := c.evaluate(n, c.axes().Coefficients(n["live"]), n["sigma"])
		e.x = n["live"]
		e.store(n, "")
		return nil
	})
}

// Propose makes the chain steps of a scan, and an offer of every row to its partner: x′ to a rung with less noise, and its own state x to one with
// more. partners has their levels, [rows]: the row's own if it has none. Nil makes no offers. work is each row's part of W for the path
// that begins at it, [rows]. V of the result is −E.
//
// If the partners are rows of these chains, from has their numbers, [rows]. Every row then also receives its offer, and the result of
// [NoiseChains.Receive] follows in work.
func (c *NoiseChains) Propose(scan uint64, partners []float32, from []int32) (f Found, work []float64, err error) {
	var found []*tensors.Tensor
	defer func() { backend.Release(found...) }()
	for i := range c.blockLen {
		out, err := c.device.Run(c.call(scan, i, c.isStale(), partners, from))
		if err != nil {
			return Found{}, nil, err
		}
		found = append(found, out...)
		c.weightsOf, c.sigmasOf = c.version(), c.betas
	}
	blocks, err := c.readBlocks(found, from != nil)
	if err != nil {
		return Found{}, nil, err
	}
	last, figures := len(blocks)-1, len(blocks[len(blocks)-1])-len(partners)-len(from)
	blocks[last], work = blocks[last][:figures], backend.To64(blocks[last][figures:])
	return c.unpack(blocks), work, nil
}

// ScansAhead compiles the programs of scans with swaps in the background. from is that of [NoiseChains.Propose].
func (c *NoiseChains) ScansAhead(from []int32) {
	partners := make([]float32, c.spec.rows())
	all := []programs.Program{c.call(0, 0, true, partners, from), c.settling(nil)}
	for i := range c.blockLen {
		all = append(all, c.call(0, i, false, partners, from))
	}
	if from == nil {
		all = append(all, c.candidates(0, partners, nil, nil))
	}
	c.device.Ahead(all...)
}

// call returns the program for block i of the chain steps, joined with what comes before the first and after the last: each call has to
// arrange the weights for its products again. With evaluates, it first evaluates the states.
func (c *NoiseChains) call(scan uint64, i int, evaluates bool, partners []float32, from []int32) programs.Program {
	var parts []programs.Program
	if evaluates {
		parts = append(parts, c.evaluation())
	}
	parts = append(parts, c.steps(scan, i))
	if i == len(c.blockLen)-1 && partners != nil {
		if parts = append(parts, c.offers(scan, partners)); from != nil {
			parts = append(parts, c.candidates(scan, partners, from, nil))
		}
	}
	if len(c.blockLen) == 1 {
		parts = append(parts, c.states(from != nil)...)
	}
	return programs.Joined(parts...)
}

// steps returns the program for block i of the chain steps, with the results of [Chains.block].
func (c *NoiseChains) steps(scan uint64, i int) programs.Program {
	in := slices.Concat(c.weights(), c.inputs(programs.State, ""), []programs.Input{programs.Kept("sigma", &c.beta), c.key("key", scan, i+1),
		c.sizes(), programs.Kept("step_table", &c.stepTable[i])})
	return programs.New("noise chain steps", c.of, in, func(n programs.Nodes) []*Node {
		before, still, rows, steps := valuesIn(n, ""), c.spec.Drawn, c.spec.rows(), c.blockLen[i]
		g := before.x.Graph()
		after, lost := before, ScalarZero(g, f32)
		var taken []*Node
		if still > 0 {
			taken = append(taken, MulScalar(Ones(g, shapes.Make(f32, 1)), float64(steps)))
		}
		if still < rows {
			moving := func(v, _ *Node) *Node { return Slice(v, AxisRange(still)) }
			end, accepted, nonFinite := c.walk(n, before.with(before, moving), moving(n["sigma"], nil), moving(n["step_size"], nil), steps)
			taken, lost = append(taken, ReduceMean(Reshape(accepted, -1, c.spec.Chains), -1)), ReduceAllSum(nonFinite)
			if after = end; still > 0 {
				after = before.with(end, func(all, moved *Node) *Node { return Concatenate([]*Node{Slice(all, AxisRange(0, still)), moved}, 0) })
			}
		}
		after.store(n, "")
		return []*Node{Concatenate(slices.Concat([]*Node{Neg(after.energy), Neg(before.energy)}, taken, []*Node{programs.Vector(lost)}), 0)}
	})
}

// walk makes chain steps as [walk.from] does, and also keeps κ of the states. The last states that a kernel evaluates are those that it proposes.
func (c *NoiseChains) walk(n programs.Nodes, start evaluated, sigma, sizes *Node, steps int) (end evaluated, accepted, nonFinite *Node) {
	rows, dim := start.x.Shape().Dimensions[0], c.spec.dim()
	kernel, kappa := c.spec.kernel(nil, nil, nil), start.kappa
	source := samplers.NewSource(n["key"], f32, steps*samplers.StepCount(kernel, rows, dim))
	var proposed *Node
	energy := c.energy(n, sigma, &proposed)
	widen, narrow := c.preconditioner(sigma)
	target := samplers.Target{Beta: OnesLike(sigma), Path: samplers.Power(func(u *Node) *Node { return energy(widen(u)) })}
	point := samplers.Point{X: narrow(c.axes().Coefficients(start.x)), V: Neg(start.energy), LogP: Neg(start.energy), Grad: Neg(widen(start.slope))}
	accepted, nonFinite = ZerosLike(sizes), ZerosLike(sizes)
	for m := range steps {
		var info samplers.Info
		point, info = kernel.Step(target, point, Mul(sizes, Reshape(Slice(n["step_table"], AxisElem(m)))), source.Step(kernel, rows, dim))
		if info.Accept == nil {
			info.Accept = OnesLike(sizes)
		}
		kappa = whereRows(GreaterThan(info.Accept, ZerosLike(sizes)), proposed, kappa)
		accepted, nonFinite = Add(accepted, info.Accept), Add(nonFinite, info.NonFinite)
	}
	return evaluated{c.axes().States(widen(point.X)), Neg(point.V), narrow(Neg(point.Grad)), kappa}, accepted, nonFinite
}

// stepShare is the share of the data's variance that local steps assume. Images of low contrast lie in a narrower region than the data as a
// whole, and would reject steps of the full width.
const stepShare = 0.3

// preconditioner returns functions that multiply and divide arrays [rows, dim] by the width of each axis, in units of the level sigma [rows].
// Without a covariance all widths are 1.
func (c *NoiseChains) preconditioner(sigma *Node) (widen, narrow func(*Node) *Node) {
	if c.axes() == nil {
		same := func(x *Node) *Node { return x }
		return same, same
	}
	width := Sqrt(OnePlus(Mul(c.axes().Spectrum(sigma), ExpandAxes(MulScalar(Reciprocal(Square(sigma)), stepShare), -1))))
	return func(x *Node) *Node { return Mul(x, width) }, func(x *Node) *Node { return Div(x, width) }
}

// gap describes the step from each row's level down to that of its partner. Rows without such a partner have harmless numbers.
type gap struct {
	down        *Node // [rows]: whether the partner has less noise
	added, a, b *Node // [rows, 1]: Δ, a² and b²
}

func newGap(sigma, partner *Node) gap {
	down := LessThan(partner, sigma)
	added := Where(down, Mul(Sub(sigma, partner), Add(sigma, partner)), Square(sigma))
	return gap{down, ExpandAxes(added, -1), ExpandAxes(Square(partner), -1), ExpandAxes(Square(sigma), -1)}
}

// denoising builds the mean of B(· | y), and its variance divided by Δ.
func (g gap) denoising(y evaluated) (mean, ratio *Node) {
	return Sub(y.x, Mul(g.added, y.slope)), Add(Div(g.a, g.b), Mul(y.kappa, Div(g.added, g.b)))
}

// work builds each row's part of W: E(y, b) + log F(y | x) − log B(x | y) for a state y of the noisier rung, from the squares of the standard
// normals of the two proposals, and −E(x, a) for a state of the other rung. of has states, not coefficients.
func (c *NoiseChains) work(n programs.Nodes, g gap, of evaluated, forward, backward, ratio *Node) *Node {
	energy := of.energy
	if c.spec.Drawn > 0 {
		energy = Where(c.onReference(energy), Neg(c.reference.In(n).LogDensity(of.x)), energy)
	}
	proposals := MulScalar(ReduceSum(Add(Sub(backward, forward), Log(ratio)), -1), 0.5)
	return Where(g.down, Add(energy, proposals), Neg(of.energy))
}

// onReference builds which rows belong to rung 0, with the shape of like, [rows].
func (c *NoiseChains) onReference(like *Node) *Node {
	is := make([]float32, c.spec.rows())
	for i := range c.spec.Drawn {
		is[i] = 1
	}
	return GreaterThan(Const(like.Graph(), is), ZerosLike(like))
}

// pairInputs returns the inputs that both halves of a swap need, with the random key of the given block after those of the chain steps.
func (c *NoiseChains) pairInputs(scan uint64, partners []float32, key string, block int) []programs.Input {
	return append(c.reference.Inputs(), programs.Brought("partner", partners, c.spec.rows()), c.key(key, scan, len(c.blockLen)+block))
}

func (c *NoiseChains) normals(key *Node, rows int) *Node {
	return samplers.NewSource(key, f32, samplers.NormalCount(rows, c.spec.dim())).Normal(rows, c.spec.dim())
}

func (c *NoiseChains) offers(scan uint64, partners []float32) programs.Program {
	in := slices.Concat(c.inputs(programs.Kept, ""), c.pairInputs(scan, partners, "offer_key", 1), []programs.Input{programs.Kept("sigma", &c.beta), programs.State("offer", &c.offer)})
	return programs.New("offer", c.of, in, func(n programs.Nodes) []*Node {
		y := valuesIn(n, "").rotated(c.axes().Coefficients)
		g, z := newGap(n["sigma"], n["partner"]), c.normals(n["offer_key"], c.spec.rows())
		mean, ratio := g.denoising(y)
		x := Add(mean, Mul(Sqrt(Mul(ratio, g.added)), z))
		work := c.work(n, g, valuesIn(n, ""), Div(Square(Sub(y.x, x)), g.added), Square(z), ratio)
		// A swap whose work is NaN is rejected whatever is offered. Waiting for the work lets it be computed while its arrays are in the cache.
		n["offer"] = whereRows(LogicalAnd(g.down, Equal(work, work)), x, y.x)
		return []*Node{work}
	})
}

// Offers copies the offers of the last Propose to the host, [rows·dim].
func (c *NoiseChains) Offers() ([]float32, error) { return read(c.offer) }

// Receive makes the candidate of every row from the offer of its partner, and returns the row's part of W for the path that ends at it, [rows].
// incoming has the offers, [rows·dim]. A row of rung 0 without a partner gets a draw of the reference as its candidate.
func (c *NoiseChains) Receive(scan uint64, partners, incoming []float32) ([]float64, error) {
	received, err := c.device.Read(c.candidates(scan, partners, nil, incoming))
	return backend.To64(received), err
}

func (c *NoiseChains) candidates(scan uint64, partners []float32, from []int32, incoming []float32) programs.Program {
	rows := c.spec.rows()
	in := slices.Concat(c.weights(), c.inputs(programs.State, candidatePrefix), c.pairInputs(scan, partners, "receive_key", 2))
	// Under their own name, the levels share nothing with the chain steps: the layers' gains take longer to store than to compute again.
	in = append(in, programs.Brought("level", c.betas, rows))
	if from == nil {
		in = append(in, programs.Brought("incoming", incoming, rows, c.spec.dim()))
	} else {
		in = append(in, programs.Kept("offer", &c.offer), programs.Brought("from", from, rows))
	}
	return programs.New("receive", c.of, in, func(n programs.Nodes) []*Node {
		x, g, z := n["incoming"], newGap(n["level"], n["partner"]), c.normals(n["receive_key"], rows)
		if x == nil {
			x = takeRows(n["offer"], n["from"])
		}
		state := whereRows(g.down, Add(x, Mul(Sqrt(g.added), z)), x)
		if c.spec.Drawn > 0 {
			drawn := c.axes().Coefficients(c.reference.In(n).(*models.GaussianNodes).FromNormal(z))
			state = whereRows(LogicalAnd(c.onReference(n["level"]), LogicalNot(g.down)), drawn, state)
		}
		y := c.evaluate(n, state, n["level"])
		candidate := y.rotated(c.axes().States)
		candidate.store(n, candidatePrefix)
		mean, ratio := g.denoising(y)
		return []*Node{c.work(n, g, candidate, Square(z), Div(Square(Sub(x, mean)), Mul(ratio, g.added)), ratio)}
	})
}

// Settle replaces the state of every row by its candidate where take [rows] is positive.
func (c *NoiseChains) Settle(take []float32) error {
	isKnown := c.brought.of == c.live && c.brought.candidates != nil
	if _, err := c.device.Run(c.settling(take)); err != nil {
		return err
	}
	if isKnown {
		c.brought.settle(take, c.live)
	}
	return nil
}

func (c *NoiseChains) settling(take []float32) programs.Program {
	in := slices.Concat(c.inputs(programs.State, ""), c.inputs(programs.Kept, candidatePrefix), []programs.Input{programs.Brought("take", take, c.spec.rows())})
	return programs.New("settle", c.of, in, func(n programs.Nodes) []*Node {
		take := GreaterThan(n["take"], ZerosLike(n["take"]))
		valuesIn(n, candidatePrefix).with(valuesIn(n, ""), func(a, b *Node) *Node { return whereRows(take, a, b) }).store(n, "")
		return nil
	})
}

// DescendContext is [NoiseChains.Descend], and returns the error of ctx before the next level once ctx has ended.
func (c *NoiseChains) DescendContext(ctx context.Context, number uint64, group uint32, sigmas []float64, n int) ([][]float32, error) {
	q, ok := c.spec.Reference.(*models.Gaussian)
	if !ok {
		return nil, errors.New("engine: noise levels need a Gaussian reference")
	}
	top, z := make([]float32, n*c.spec.dim()), rng.New(c.Seed, rng.Descent, number, group)
	for i := range top {
		top[i] = float32(q.Mean[i%q.Dim()] + float64(q.Std[i%q.Dim()]*z.Normal()))
	}
	out := [][]float32{top}
	for k := 1; k < len(sigmas); k++ {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		each := func(sigma float64) []float32 { return slices.Repeat([]float32{float32(sigma)}, n) }
		in := append(c.weights(), programs.Brought("x", out[k-1], n, c.spec.dim()), programs.Brought("sigma", each(sigmas[k-1]), n),
			programs.Brought("partner", each(sigmas[k]), n), programs.Key("key", rng.Uint64(c.Seed, rng.Descent, number, group, 1<<31), rng.Descent, 0, 0, uint32(k)))
		x, err := c.device.Read(programs.New("denoise", c.of, in, func(nodes programs.Nodes) []*Node {
			g := newGap(nodes["sigma"], nodes["partner"])
			mean, ratio := g.denoising(c.evaluate(nodes, c.axes().Coefficients(nodes["x"]), nodes["sigma"]))
			return []*Node{c.axes().States(Add(mean, Mul(Sqrt(Mul(ratio, g.added)), c.normals(nodes["key"], n))))}
		}))
		if err != nil {
			return nil, err
		}
		out = append(out, x)
	}
	return out, nil
}
