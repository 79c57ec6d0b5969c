package explore

import (
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

const f32 = dtypes.Float32

// distributions returns the inputs that set the distribution of every row.
func (c *Chains) distributions() []programs.Input {
	return append([]programs.Input{programs.Kept("beta", &c.beta)}, c.ends()...)
}

// ends returns the inputs for the ends of the annealing path: the parameters of the reference and of the base, so that one program works
// for all data, and the contexts, on which both ends may depend.
func (c *Chains) ends() []programs.Input {
	if c.spec.same {
		return slices.Concat(c.reference.Inputs(), c.context())
	}
	return slices.Concat(c.reference.Inputs(), c.base.Inputs(), c.context())
}

// path returns the annealing path in a graph that has the inputs of ends, for the given weights.
func (c *Chains) path(n programs.Nodes, weights []*Node) samplers.Path {
	return c.spec.path(models.At(c.spec.Network, weights), c.base.In(n), c.reference.In(n))
}

// target returns the distribution of rows at their β, in the coordinates in which they move: to converts to these coordinates, from
// converts back.
func (c *Chains) target(n programs.Nodes, weights []*Node, beta *Node) (t samplers.Target, to, from func(x *Node) *Node) {
	if q, ok := c.spec.roundsOnMolecule(c.reference.In(n)); ok {
		return samplers.Target{Path: q.Path(models.Over(models.At(c.spec.Network, weights), c.base.In(n))), Beta: beta}, q.Round, q.Unround
	}
	t = samplers.Target{Path: c.path(n, weights), Beta: beta}
	if to, from = c.spec.round(c.base.In(n), c.reference.In(n)); to == nil {
		same := func(x *Node) *Node { return x }
		return t, same, same
	}
	v, logRef := t.V, t.LogRef
	t.V = func(z *Node) *Node { return v(from(z)) }
	if logRef != nil {
		t.LogRef = func(z *Node) *Node { return logRef(from(z)) }
	}
	return t, to, from
}

// key returns the input with the random key for a block of a scan; block 0 has the draws before the chain steps.
func (c *Chains) key(name string, scan uint64, block int) programs.Input {
	return programs.Key(name, c.Seed, rng.Explore, scan, c.shard, uint32(block))
}

// begin puts the starting states of a scan in place: it applies the swaps to the states whose energies decided them, moves columns into and
// out of the pool, and draws rung 0 of a linear path again.
func (c *Chains) begin(scan uint64, d Draw) programs.Program {
	rows, dim := c.spec.rows(), c.spec.dim()
	in := []programs.Input{programs.State("live", &c.live)}
	if !c.spec.AnyRung {
		in = append(in, programs.Brought("permutation", d.Perm, rows))
	}
	if c.spec.Incoming {
		in = append(in, programs.Brought("incoming", d.Incoming, rows, dim))
	}
	if c.spec.Pool > 0 && !c.spec.poolOnHost() {
		in = append(in, programs.State("pool", &c.pool), programs.Brought("source", d.Source, c.spec.Rungs*c.spec.Pool), programs.Brought("slots", d.Slots, rows))
	}
	if c.spec.Mix {
		in = append(in, programs.Brought("keep", d.Keep, rows), programs.Brought("add", d.Add, rows, dim))
	}
	if c.spec.Drawn > 0 {
		in = append(append(in, c.distributions()...), c.key("start_key", scan, 0))
	}
	return programs.New("start", c.of, in, func(n programs.Nodes) []*Node {
		x := n["live"]
		if incoming := n["incoming"]; incoming != nil {
			x = Concatenate([]*Node{x, incoming}, 0)
		}
		if perm := n["permutation"]; perm != nil {
			x = takeRows(x, perm)
		}
		if pool := n["pool"]; pool != nil {
			// One gather writes the live columns back, another takes the next ones: no scatter is needed.
			n["pool"] = takeRows(Concatenate([]*Node{pool, x}, 0), n["source"])
			x = takeRows(n["pool"], n["slots"])
		}
		if keep := n["keep"]; keep != nil {
			x = Add(Where(wide(GreaterThan(keep, ZerosLike(keep)), x), x, ZerosLike(x)), n["add"])
		}
		if key := n["start_key"]; key != nil {
			x = c.redrawn(x, n["beta"], c.reference.In(n), key)
		}
		n["live"] = x
		return nil
	})
}

func takeRows(x, index *Node) *Node { return Gather(x, ExpandAxes(index, -1)) }

// redrawn returns the rows with rung 0 of a linear path drawn again.
func (c *Chains) redrawn(x, beta *Node, q models.Density, key *Node) *Node {
	hot, dim := c.spec.Drawn, c.spec.dim()
	draws := c.spec.draw(samplers.NewSource(key, f32, c.spec.drawCount(hot)), hot, q)
	if c.spec.AnyRung {
		// The chains of a ladder always use the same rows, every Chains-th one, so that each row gets the draw of its ladder.
		all := Reshape(BroadcastToDims(ExpandAxes(draws, 0), c.spec.Rungs, c.spec.Chains, dim), x.Shape().Dimensions...)
		return Where(wide(Equal(beta, ZerosLike(beta)), x), all, x)
	}
	if hot == c.spec.rows() {
		return draws
	}
	return Concatenate([]*Node{draws, Slice(x, AxisRange(hot))}, 0)
}

// remembered lists what the kernel keeps for every moving row from one block to the next: for an adjusted kernel the values of the density
// there, so that no gradient is computed twice, and the velocity of an accelerated descent. With a single block there is nothing to keep.
func (c *Chains) remembered() []string {
	switch {
	case len(c.blockLen) == 1 || c.spec.drawnRows() == c.spec.rows() || c.noise != nil:
		return nil
	case c.spec.Sampler.Adjusted():
		return []string{"v", "log_density", "slope"}
	case c.spec.Sampler.Carries():
		return []string{"velocity"}
	}
	return nil
}

// newMemory allocates the arrays for what remembered lists.
func (c *Chains) newMemory() {
	backend.Release(c.memory...)
	c.memory = nil
	rows := c.spec.rows() - c.spec.drawnRows()
	for _, name := range c.remembered() {
		dims := []int{rows, c.spec.dim()}
		if name == "v" || name == "log_density" {
			dims = dims[:1]
		}
		c.memory = append(c.memory, tensors.FromShape(shapes.Make(f32, dims...)))
	}
}

func (c *Chains) memories() (in []programs.Input) {
	for i, name := range c.remembered() {
		in = append(in, programs.State(name, &c.memory[i]))
	}
	return in
}

func remember(n programs.Nodes, p samplers.Point) {
	if p.Aux == nil {
		p.Aux = ZerosLike(p.X)
	}
	n["v"], n["log_density"], n["slope"], n["velocity"] = p.V, p.LogP, p.Grad, p.Aux
}

// recall returns the point at x, from what an earlier block remembered.
func recall(n programs.Nodes, target samplers.Target, x *Node) samplers.Point {
	if v := n["v"]; v != nil {
		return samplers.Point{X: x, V: v, LogP: n["log_density"], Grad: n["slope"]}
	}
	p := target.At(x)
	if velocity := n["velocity"]; velocity != nil {
		p.Aux = velocity
	}
	return p
}

// look fills the memory at the start of a scan of several blocks.
func (c *Chains) look() programs.Program {
	in := slices.Concat(c.weights(), []programs.Input{programs.Kept("live", &c.live)}, c.memories(), c.distributions())
	return programs.New("point", c.of, in, func(n programs.Nodes) []*Node {
		walking := AxisRange(c.spec.drawnRows())
		target, to, _ := c.target(n, n.Weights(c.spec.Network), Slice(n["beta"], walking))
		remember(n, target.At(to(Slice(n["live"], walking))))
		return nil
	})
}

// block makes the chain steps of block i of a scan. It returns these values: V of every row after and before the steps, if there are swaps;
// the accepted proposals, as a mean over the chains of each rung; and how many were not finite.
func (c *Chains) block(scan uint64, i int) programs.Program {
	in := slices.Concat(c.weights(), []programs.Input{programs.State("live", &c.live)}, c.memories(), c.distributions(),
		[]programs.Input{c.key("key", scan, i+1), c.sizes(), programs.Kept("step_table", &c.stepTable[i]), programs.Kept("noise_table", &c.noiseTable[i])}, c.scales())
	return programs.New("chain steps", c.of, in, func(n programs.Nodes) []*Node { return c.explored(n, c.blockLen[i]) })
}

func (c *Chains) explored(n programs.Nodes, steps int) []*Node {
	weights, live, beta := n.Weights(c.spec.Network), n["live"], n["beta"]
	path, still, rows := c.path(n, weights), c.spec.drawnRows(), c.spec.rows()

	var xs, vs, v0s []*Node
	taken := []*Node{}
	if still > 0 {
		x := Slice(live, AxisRange(0, still))
		v := path.V(x)
		xs, vs, v0s = append(xs, x), append(vs, v), append(v0s, v)
		taken = append(taken, MulScalar(Ones(live.Graph(), shapes.Make(f32, 1)), float64(steps)))
	}
	lost := ScalarZero(live.Graph(), f32)
	if still < rows {
		walking := func(v *Node) *Node { return Slice(v, AxisRange(still)) }
		w := walk{kernel: func(scale *Node) samplers.Kernel {
			return c.spec.kernel(scale, c.withBase(n, weights), c.reference.In(n))
		}, clamped: len(c.spec.Sampler.Clamp) > 0,
			steps: steps, sizes: walking(n["step_size"]), stepTable: n["step_table"], noiseTable: n["noise_table"]}
		w.source = samplers.NewSource(n["key"], f32, steps*samplers.StepCount(c.spec.kernel(nil, nil, nil), rows-still, c.spec.dim())+
			c.spec.Sampler.Slices*samplers.StepCount(samplers.SliceSteps{}, rows-still, c.spec.dim())+
			c.spec.Sampler.Independent*(c.spec.drawCount(rows-still)+rows-still)+c.spec.turnCount(rows-still))
		target, to, from := c.target(n, weights, walking(beta))
		target.Scales = scalesOf(n)
		start := recall(n, target, to(walking(live)))
		begin := start
		if c.spec.Sampler.Independent > 0 {
			start.V = path.V(walking(live)) // without the gradient, which is only needed where the chain is afterwards
			begin = target.At(to(c.spec.independent(path, c.reference.In(n), walking(beta), walking(live), start.V, w.source)))
		}
		end, accepted, nonFinite := w.from(target, begin)
		for range c.spec.Sampler.Slices {
			sweep := samplers.SliceSteps{}
			width := MulScalar(OnesLike(w.sizes), samplers.SliceWidth)
			end, _ = sweep.Step(target, end, width, w.source.Step(sweep, rows-still, c.spec.dim()))
			end = target.At(end.X) // the next steps need its gradient
		}
		if accepted == nil {
			accepted = MulScalar(OnesLike(w.sizes), float64(steps))
		}
		if c.spec.AnyRung { // rows at β = 0 keep their draws: chain steps cannot improve on a draw from q
			end, accepted, nonFinite = held(Equal(beta, ZerosLike(beta)), start, end, accepted, nonFinite, steps)
			taken = append(taken, accepted)
		} else {
			taken = append(taken, ReduceMean(Reshape(accepted, (rows-still)/c.spec.Chains, c.spec.Chains), -1))
		}
		states := from(end.X)
		if q, ok := c.spec.roundsOnDomain(c.reference.In(n)); ok {
			states = q.Settle(states)
		} else if q, ok := c.spec.roundsOnMolecule(c.reference.In(n)); ok {
			states = q.Turn(states, w.source)
		} else if c.spec.Domain != nil {
			end.X, end.Grad = c.spec.Domain.Settle(end.X, end.Grad)
			states = end.X
		}
		xs, vs, v0s = append(xs, states), append(vs, end.V), append(v0s, start.V)
		lost = ReduceAllSum(nonFinite)
		remember(n, end)
	}
	n["live"] = Concatenate(xs, 0)
	if c.spec.Alone { // without swaps an unadjusted chain needs no energies
		vs, v0s = nil, nil
	}
	return []*Node{Concatenate(slices.Concat(vs, v0s, taken, []*Node{programs.Vector(lost)}), 0)}
}

// held keeps the rows for which the condition is true where they are.
func held(where *Node, start, end samplers.Point, accepted, nonFinite *Node, steps int) (samplers.Point, *Node, *Node) {
	pick := func(a, b *Node) *Node {
		if a == nil || b == nil {
			return b
		}
		if a.Rank() > 1 {
			return Where(wide(where, a), a, b)
		}
		return Where(where, a, b)
	}
	stay := samplers.Point{X: pick(start.X, end.X), V: pick(start.V, end.V), LogP: pick(start.LogP, end.LogP), Grad: pick(start.Grad, end.Grad), Aux: pick(start.Aux, end.Aux)}
	return stay, Where(where, MulScalar(OnesLike(accepted), float64(steps)), accepted), Where(where, ZerosLike(nonFinite), nonFinite)
}

// wide repeats a condition on each row, [rows], for all numbers of x, [rows, dim].
func wide(condition, x *Node) *Node {
	return BroadcastToDims(ExpandAxes(condition, -1), x.Shape().Dimensions...)
}

// walk makes the chain steps of a block.
type walk struct {
	kernel                func(noiseScale *Node) samplers.Kernel
	clamped               bool // states are moved back within the bounds after each step
	steps                 int
	sizes                 *Node // step size of each row, [rows]
	stepTable, noiseTable *Node // factors of each step, [steps]
	source                *samplers.Source
}

// from makes the steps, starting at a point. accepted counts the accepted proposals of each row, [rows], and is nil for a kernel that
// accepts every step; nonFinite is that of [Found], [rows].
func (w walk) from(target samplers.Target, point samplers.Point) (end samplers.Point, accepted, nonFinite *Node) {
	at := func(table *Node, m int) *Node { return Reshape(Slice(table, AxisElem(m))) }
	rows, dim := point.X.Shape().Dimensions[0], point.X.Shape().Dimensions[1]
	nonFinite = ZerosLike(w.sizes)
	for m := range w.steps {
		kernel := w.kernel(at(w.noiseTable, m))
		var info samplers.Info
		point, info = kernel.Step(target, point, Mul(w.sizes, at(w.stepTable, m)), w.source.Step(kernel, rows, dim))
		switch {
		case info.Accept == nil:
		case accepted == nil:
			accepted = info.Accept
		default:
			accepted = Add(accepted, info.Accept)
		}
		if info.Accept == nil && !w.clamped {
			nonFinite = info.NonFinite // a state that is not finite stays so: only the last step needs a check
		} else {
			nonFinite = Add(nonFinite, info.NonFinite)
		}
	}
	return point, accepted, nonFinite
}
