package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has what conditional energies E(y | x) add. Every ladder has one context, so swaps are decided as always. In a training, ladder b
// belongs to row b of the batch: the scans after a step move the columns of the next batch, whose target rung then gives that batch its
// negatives.

// errNeedsContexts is returned for the energies of a conditional model at points without contexts; see [AtContexts].
var errNeedsContexts = errors.New("engine: the model is conditional: its energies need a context for each point")

// validateContext checks the settings that a context excludes.
func (s Spec) validateContext() error {
	switch {
	case s.Context < 0:
		return fmt.Errorf("contexts of %d numbers, want 0 for none, or more", s.Context)
	case s.Context == 0 && s.contextMixture() != nil:
		return errors.New("a mixture that depends on the context, and no context")
	case s.Context == 0:
		return nil
	case s.Space.Discrete() || s.noisy() != nil || s.Past || s.Variational || s.startsFromMixture() && s.contextMixture() == nil:
		return errors.New("a context: want real states, rungs that are temperatures, and a fixed reference")
	case s.Weighted || s.WeightedRows || s.Batch > 0 && s.Batch != s.Chains:
		return fmt.Errorf("a context: batch %d and %d chains, want one ladder for each row of the batch, and no weights", s.Batch, s.Chains)
	case s.Batch > 0 && !s.FromData && !s.Mix:
		return errors.New("a context: want Mix, since the ladder of a row starts afresh when the row first gets a slot")
	}
	if _, walled := s.Sampler.Bounds(); walled && s.contextMixture() != nil {
		return errors.New("a mixture that depends on the context: want all of space, without a box")
	}
	return nil
}

// contextMixture returns the mixture from which the chains of a conditional energy start, and in whose units they move; nil for none.
func (s Spec) contextMixture() *mdn.Network {
	q, _ := s.Initial().(*mdn.Network)
	return q
}

// rowLadders reports whether the replay buffer has a ladder for each row of the data.
func (s Spec) rowLadders() bool { return s.Context > 0 && s.pooled() }

// checkContexts checks that a trainer has the source of contexts that its spec needs.
func (c *TrainerConfig) checkContexts() error {
	if sp := c.Spec; sp.Context > 0 && (c.Contexts == nil || sp.rowLadders() && c.Schedule == nil) {
		return errors.New("engine: a conditional training needs Contexts, and with a replay buffer a Schedule")
	}
	return nil
}

// setContexts gives the local shards the contexts of their ladders.
func (g *group) setContexts(x []float32) {
	g.contexts, g.mixtures = x, nil
	for i, s := range g.heldShards() {
		ladders := g.places[i].Ladders
		s.SetContexts(x[ladders[0]*g.spec.Context : ladders[1]*g.spec.Context])
	}
}

// contextsOfPart returns the contexts of the rows that shard i learns from, padded like these, see [learningGroup.part]; nil before the first step.
func (g *learningGroup) contextsOfPart(i int) []float32 {
	if !g.onAll || g.rowContexts == nil {
		return g.rowContexts
	}
	width, parts := g.spec.Context, len(g.places)
	from, to := PartOf(g.spec.Batch, i, parts)
	padding := slices.Repeat(g.rowContexts[:width], LargestPart(g.spec.Batch, parts)-(to-from))
	return slices.Concat(g.rowContexts[from*width:to*width], padding)
}

// contextsOfStep gives the ladders the contexts of the batch of a step, unless they have them. It does nothing without a context.
func (t *Trainer) contextsOfStep(step int) error {
	sp := t.cfg.Spec
	if sp.Context == 0 || t.contextStep == step {
		return nil
	}
	x := make([]float32, sp.Batch*sp.Context)
	if err := t.cfg.Contexts(t.cfg.batchNumber(step), x); err != nil {
		return fmt.Errorf("step %d: %w", step+1, err)
	}
	t.group.setContexts(x)
	t.contextStep = step
	return nil
}

// startConditional starts the chains of a conditional energy; rows has room for the states of all columns. In a training, a ladder gets its
// states when its row is first in a batch.
func (t *TemperedChains) startConditional(theta, rows []float32) error {
	if sp := t.cfg.Spec; sp.Batch == 0 {
		if t.group.contexts == nil {
			return errors.New("engine: the energy is conditional, and its chains have no contexts: want one for each ladder")
		}
		t.fillColumns(rng.InitChains, 0, rows, sp.Chains, nil)
	}
	_, err := t.startWith(theta, rows)
	return err
}

// drawRows is [TemperedChains.draw] for a buffer with a ladder for each row: the columns are those of the batch whose contexts the ladders have.
func (t *Trainer) drawRows() (Draw, buffer.Plan) {
	sp := t.cfg.Spec
	slots, rows := t.cfg.Schedule.Batch(t.cfg.batchNumber(t.contextStep))
	next := t.buffer.RowPlan(t.scan, slots, rows, t.owners)
	d := Draw{Perm: t.perm}
	if slices.Equal(next.Draw, t.plan.Write) && !slices.Contains(next.Fresh, true) {
		return d, next
	}
	d.Write, d.Slots = make([]int32, sp.rows()), make([]int32, sp.rows())
	d.Keep, d.Add = make([]float32, sp.rows()), make([]float32, sp.rows()*sp.dim())
	for row := range sp.rows() {
		first, j := int32(row/sp.Chains*sp.Pool), row%sp.Chains
		d.Write[row], d.Slots[row] = -1, first+next.Draw[j]
		if slot := t.plan.Write[j]; slot >= 0 {
			d.Write[row] = first + slot
		}
		d.Keep[row] = float32(b2i(!next.Fresh[j]))
	}
	t.fillColumns(rng.Refill, t.scan, d.Add, sp.Chains, next.Fresh)
	return d, next
}

// columnStart returns the function that draws the first states of ladder j: from the mixture at its context, if there is one and chains
// start at the reference, and otherwise usual.
func (t *TemperedChains) columnStart(j int, usual startFunc) startFunc {
	sp := t.cfg.Spec
	if sp.contextMixture() == nil || t.cfg.Buffer.Init != "reference" {
		return usual
	}
	q, state := t.mixtureAt(j), make([]float64, sp.dim())
	return func(z *rng.Stream, _ int, into []float32) {
		q.Draw(z.Float64, z.Normal, state)
		for i, v := range state {
			into[i] = float32(v)
		}
	}
}

// mixtureAt returns [Spec.contextMixture] at the context of ladder j, which is computed once for each set of contexts.
func (t *TemperedChains) mixtureAt(j int) *mdn.Mixture {
	sp, g := t.cfg.Spec, t.group
	if g.mixtures == nil {
		g.mixtures = make([]*mdn.Mixture, sp.Chains)
	}
	if g.mixtures[j] == nil {
		g.mixtures[j] = sp.contextMixture().At(backend.To64(g.contexts[j*sp.Context:][:sp.Context]))
	}
	return g.mixtures[j]
}

// refillRows is [group.refill] for a buffer with a ladder for each row.
func (g *group) refillRows(d Draw, draws []explore.Draw) error {
	if d.Slots == nil {
		return nil
	}
	write, slots := make([]int32, len(g.home)), make([]int32, len(g.home))
	for of, to := range g.home {
		slot := g.slots[d.Slots[of]]
		if slot.shard != to.shard {
			return fmt.Errorf("engine: draw: row %d starts from slot %d, which shard %d does not have", of, d.Slots[of], g.places[to.shard].ID)
		}
		write[of], slots[of] = -1, int32(slot.row)
		if d.Write[of] >= 0 {
			write[of] = int32(g.slots[d.Write[of]].row)
		}
	}
	writes, starts := scatter(g.home, g.held, write, 1), scatter(g.home, g.held, slots, 1)
	keep, add := scatter(g.home, g.held, d.Keep, 1), scatter(g.home, g.held, d.Add, g.spec.dim())
	for i := range draws {
		draws[i].Write, draws[i].Slots, draws[i].Keep, draws[i].Add = writes[i], starts[i], keep[i], add[i]
	}
	return nil
}

// ownersTensor is the name in a cut of [TemperedChains.owners].
const ownersTensor = "column_row"

// restoreOwners reads which row has each slot.
func (t *TemperedChains) restoreOwners(chains []checkpoint.Tensor) error {
	if !t.cfg.Spec.rowLadders() {
		return nil
	}
	owners, err := checkpoint.Values[int32](chains, ownersTensor, t.cfg.Spec.Pool)
	t.owners = slices.Clone(owners)
	return err
}

// AtContexts is [AtPointsAgain] for the conditional energy of a spec, with its base, in float32. x has n contexts, [n·Context], and y the
// same number of points for each, [k·n·dim]: point i has context i mod n. It returns E [k·n] and, with gradients, ∂E/∂y [k·n·dim].
func AtContexts(ctx context.Context, b *backend.Backend, compiled *Programs, spec Spec, theta []float32, y, x []float64, gradients bool) (energy, gradient []float64, err error) {
	dim, width := spec.dim(), spec.Context
	if width < 1 || len(x) == 0 || len(x)%width != 0 || len(y) == 0 || len(y)%(len(x)/width*dim) != 0 {
		return nil, nil, fmt.Errorf("engine: energies: %d numbers of contexts and %d of points, want contexts of %d, and for each the same number of points of %d", len(x), len(y), width, dim)
	}
	if n := models.NumParams(spec.Network); len(theta) != n {
		return nil, nil, fmt.Errorf("engine: energies: %d weights, want %d", len(theta), n)
	}
	if compiled == nil {
		compiled = &Programs{}
		defer compiled.Close()
	}
	c := contextPoints{spec: spec, device: programs.On(b, compiled), weights: thetaTensor(theta), base: programs.NewDistribution("base", spec.Base),
		y: y, x: x, n: len(x) / width, energy: make([]float64, len(y)/dim)}
	defer backend.Release(c.weights)
	defer c.base.Close()
	if gradients {
		c.gradient = make([]float64, len(y))
	}
	each := len(c.energy) / c.n
	c.copies = min(each, copiesAtOnce)
	c.contexts = min(roundUp(c.n), max(1, programs.PointsAtOnce(spec.Network, len(c.energy))/c.copies), max(1, contextNumbersAtOnce/width))
	for first := 0; first < c.n; first += c.contexts {
		for firstCopy := 0; firstCopy < each; firstCopy += c.copies {
			if err := ctx.Err(); err != nil {
				return nil, nil, err
			}
			if err := c.evaluate(first, firstCopy); err != nil {
				return nil, nil, err
			}
		}
	}
	return c.energy, c.gradient, nil
}

// Limits of one call of [AtContexts].
const (
	copiesAtOnce         = 32      // points of one context
	contextNumbersAtOnce = 1 << 18 // in the contexts
)

// roundUp returns the first of 16, 256, 4096, … that is at least n, so that few programs serve all numbers of contexts.
func roundUp(n int) int {
	size := 16
	for size < n {
		size *= 16
	}
	return size
}

// contextPoints has the inputs and the results of [AtContexts].
type contextPoints struct {
	spec    Spec
	device  programs.Device
	weights *tensors.Tensor
	base    *programs.Distribution

	y, x             []float64
	n                int // contexts in x
	contexts, copies int // of a call: its contexts, and the points of each
	energy, gradient []float64
}

// evaluate makes one call, which begins at the given context and at the given one of its points. Surplus rows repeat the last ones.
func (c *contextPoints) evaluate(first, firstCopy int) error {
	dim, width, rows := c.spec.dim(), c.spec.Context, c.copies*c.contexts
	points := make([]int, rows)
	y, x := make([]float32, 0, rows*dim), make([]float32, 0, c.contexts*width)
	for row := range points {
		of := min(first+row%c.contexts, c.n-1)
		points[row] = min(firstCopy+row/c.contexts, len(c.energy)/c.n-1)*c.n + of
		for _, v := range c.y[points[row]*dim:][:dim] {
			y = append(y, float32(v))
		}
		if row < c.contexts {
			x = append(x, backend.To32(c.x[of*width:][:width])...)
		}
	}
	network, gradients := c.spec.Network, c.gradient != nil
	in := append(programs.Theta(network, programs.Kept("theta", &c.weights)), c.base.Inputs()...)
	in = append(in, programs.Brought("y", y, rows, dim), programs.Brought(programs.Context, x, c.contexts, width))
	out, err := c.device.Read(programs.New("energies at contexts", c.device.Of(network, c.base.Kind(), gradients), in, func(n programs.Nodes) []*Node {
		energyOf := models.Over(models.At(network, n.Weights(network)), c.base.In(n))
		if !gradients {
			return []*Node{energyOf(n["y"])}
		}
		energy, gradient := models.EnergyAndGrad(energyOf, n["y"])
		return []*Node{Concatenate([]*Node{energy, Reshape(gradient, rows*dim)}, 0)}
	}))
	if err != nil {
		return err
	}
	for row, point := range points {
		c.energy[point] = float64(out[row])
		if gradients {
			copy(c.gradient[point*dim:], backend.To64(out[rows+row*dim:][:dim]))
		}
	}
	return nil
}
