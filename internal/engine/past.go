package engine

import (
	"context"
	"fmt"
	"hash/crc32"
	"slices"

	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// PastModel is an earlier state of a training's parameters, whose distribution q(x)·exp(β·V(x)) is a rung of its ladder.
type PastModel struct {
	Step  int // of the training
	Beta  float64
	Theta []float32
}

// pastModels has the rungs of a group whose ladder leads along earlier models: those between the reference and the target. Every process has
// all of them, since each may have the chains of any rung after a restart.
type pastModels struct {
	of     []PastModel // of the rungs 1 … K−2
	sums   []uint32    // the checksum of each one's parameters
	device programs.Device
	theta  []*tensors.Tensor // the same on this device, where their chains are too
}

func newPastModels(rungs int, d programs.Device) *pastModels {
	return &pastModels{make([]PastModel, rungs-2), make([]uint32, rungs-2), d, make([]*tensors.Tensor, rungs-2)}
}

// at returns where the parameters of a rung are. The reference has those of rung 1, which decide the swaps between the two.
func (p *pastModels) at(rung int) **tensors.Tensor { return &p.theta[max(rung, 1)-1] }

func (p *pastModels) set(i int, m PastModel) {
	p.of[i], p.sums[i], p.theta[i] = m, crc32.Checksum(Bytes(m.Theta), castagnoli), thetaTensor(m.Theta)
}

func (p *pastModels) close() {
	if p != nil {
		backend.Release(p.theta...)
	}
}

func (p *pastModels) models() []PastModel {
	if p == nil {
		return nil
	}
	return slices.Clone(p.of)
}

// betas returns β of all rungs.
func (p *pastModels) betas() []float64 {
	out := []float64{0}
	for _, m := range p.of {
		out = append(out, m.Beta)
	}
	return append(out, 1)
}

// steps returns the training step of the model of every rung: −1 for the reference, and now for the target.
func (p *pastModels) steps(now int) []int {
	out := []int{-1}
	for _, m := range p.of {
		out = append(out, m.Step)
	}
	return append(out, now)
}

// loadPast replaces the earlier models.
func (g *group) loadPast(models []PastModel) error {
	if g.past == nil {
		return learn.CheckLength("past models", len(models), 0)
	}
	if err := learn.CheckLength("past models", len(models), len(g.past.of)); err != nil {
		return err
	}
	for _, m := range models {
		if err := learn.CheckLength(fmt.Sprintf("parameters of step %d", m.Step), len(m.Theta), g.theta.Size); err != nil {
			return err
		}
	}
	backend.Release(g.past.theta...)
	for i, m := range models {
		g.past.set(i, m)
	}
	g.agreed.setPast(g.past)
	return nil
}

// replace drops the model of rung j, and puts the current one, after the given number of steps, on the rung below the target.
func (g *group) replace(j, step int) error {
	theta, err := g.theta.ReadTheta()
	if err != nil {
		return err
	}
	p := g.past
	backend.Release(p.theta[j-1])
	copy(p.theta[j-1:], p.theta[j:])
	copy(p.of[j-1:], p.of[j:])
	copy(p.sums[j-1:], p.sums[j:])
	p.set(len(p.of)-1, PastModel{step, 1, theta})
	for rung := j; rung < g.spec.Rungs-1; rung++ { // each has its own shard
		if g.held[rung] && g.held[rung+1] {
			g.shards[rung].TakeTables(g.shards[rung+1])
		}
	}
	g.agreed.setPast(p)
	return nil
}

func (a *agreement) setPast(p *pastModels) {
	a.past = fnvStart
	for i, m := range p.of {
		a.past = a.past.doubles([]float64{m.Beta}).add(uint64(m.Step), uint64(p.sums[i]))
	}
}

// scanPast makes a scan of every local shard, each of which has one rung. around has V of the model of that rung at the new states of the rung
// below it, followed by that at those of the rung above, [B] each: 0 where there is no such rung, and for the reference, whose shard has V of
// rung 1.
func (g *group) scanPast(scan uint64, draws []explore.Draw) (found []explore.Found, around [][]float64, err error) {
	begun := make([]begunScan, len(g.shards))
	if err := g.each(func(i int) (err error) {
		begun[i], err = g.beginScan(i, scan, draws[i])
		return err
	}); err != nil {
		return nil, nil, err
	}
	for i := range g.heldShards() {
		for _, other := range g.neighbours(i) {
			if !g.held[other] {
				g.mesh.Post(g.keyTo(AroundBlob, i, other), begun[i].states)
			}
		}
	}
	found, around = make([]explore.Found, len(g.shards)), make([][]float64, len(g.shards))
	return found, around, g.each(func(i int) (err error) {
		n := g.places[i].Rows()
		var others []byte
		for _, other := range g.neighbours(i) {
			states := begun[other].states
			if !g.held[other] {
				key := g.keyTo(AroundBlob, other, i)
				if states, err = pullBytes(g.mesh, key); err != nil {
					return err
				}
				if _, err := g.spec.statesFrom(key, states, n); err != nil { // finish relies on valid states
					return err
				}
			}
			others = append(others, states...)
		}
		var v []float64
		found[i], v, err = begun[i].finish(others)
		around[i] = make([]float64, 2*n)
		if g.places[i].Rungs[0] == 1 { // the reference is below
			copy(around[i][n:], v)
		} else {
			copy(around[i], v)
		}
		return err
	})
}

// begunScan is a scan of a shard that waits for the states of its neighbours. All states are encoded as by [Spec.stateBytes].
type begunScan struct {
	states []byte
	finish func(others []byte) (_ explore.Found, v []float64, _ error)
}

// beginScan moves the chains of local shard i.
func (g *group) beginScan(i int, scan uint64, d explore.Draw) (b begunScan, err error) {
	s, n := g.shards[i], g.places[i].Rows()
	if b.finish, err = s.BeginScan(scan, d); err != nil {
		return b, err
	}
	if b.finish != nil {
		b.states = s.Indices(identityPerm(n))
		return b, nil
	}
	_, found, err := s.Scan(scan, d, nil)
	if err != nil {
		return b, err
	}
	live, err := s.Live()
	if err != nil {
		return b, err
	}
	if b.states, err = g.spec.stateBytes(live); err != nil {
		return b, fmt.Errorf("engine: states of shard %d: %w", g.places[i].ID, err)
	}
	b.finish = func(others []byte) (explore.Found, []float64, error) {
		if others == nil {
			return found, nil, nil
		}
		x, err := g.spec.statesFrom(g.key(AroundBlob, i), others, n*len(g.neighbours(i)))
		if err != nil {
			return found, nil, err
		}
		v, err := s.At(context.Background(), x, 2*n)
		return found, v, err
	}
	return b, nil
}

// neighbours lists the shards of the rungs below and above that of a shard which have models of their own.
func (g *group) neighbours(shard int) (others []int) {
	rung := g.places[shard].Rungs[0]
	if rung > 1 {
		others = append(others, shard-1)
	}
	if rung > 0 && rung < g.spec.Rungs-1 {
		others = append(others, shard+1)
	}
	return others
}

// gatherAround puts the results of [group.scanPast] of all shards into the order of the group: below [rows], then above [rows].
func (g *group) gatherAround(found [][]float64) []float64 {
	if !g.paired() {
		return nil
	}
	below, above := make([][]float64, len(found)), make([][]float64, len(found))
	for i, v := range found {
		below[i], above[i] = v[:len(v)/2], v[len(v)/2:]
	}
	return append(gather(g.at, below, 1), gather(g.at, above, 1)...)
}

// sweepPast decides the swaps of a scan between rungs with models of their own, and remembers V of the states that each rung has after it.
func (t *TemperedChains) sweepPast(scan uint64, r Result) (tempering.Swept, error) {
	b, betas := t.Chains(), t.group.past.betas()
	pairs := (len(betas) - 1) * b
	lower, upper := make([]float64, pairs), make([]float64, pairs)
	copy(r.Below[b:2*b], r.V[:b]) // the reference has V of rung 1
	for at := range pairs {
		i, up := at/b, at+b
		lower[at] = float64(betas[i+1]*r.Below[up]) - float64(betas[i]*r.V[at])
		upper[at] = float64(betas[i+1]*r.V[up]) - float64(betas[i]*r.Above[at])
	}
	swept, err := t.ensemble.SweepRatios(scan, nil, lower, upper)
	if err != nil {
		return swept, err
	}
	swept.Alpha, swept.Tried = tempering.Acceptances(len(betas), lower, upper)
	t.drift.before = slices.Clone(r.V)
	for row, from := range swept.Perm {
		switch from := int(from); {
		case from < row:
			t.drift.before[from] = r.Below[row]
		case from > row:
			t.drift.before[from] = r.Above[row]
		}
	}
	return swept, nil
}

// replacePast ends a training step on a ladder along earlier models. If the target has moved away from the last of them, the current model
// becomes a rung too, with a copy of its chains, and the earlier model that is missed least is dropped.
func (t *Trainer) replacePast() error {
	if t.group.past == nil {
		return nil
	}
	a := &t.adapting
	j := a.swaps.Dropped(t.cfg.Tempering.FreezeAt)
	if j == 0 {
		return nil
	}
	if err := t.group.replace(j, t.step); err != nil {
		return err
	}
	a.swaps.Replace(j)
	t.ensemble.Replace(j)
	a.factors = tempering.Replaced(a.factors, j, 1)
	if a.sizes != nil {
		a.sizes.Replace(j)
	}
	t.perm = tempering.Replaced(t.perm, j, t.Chains())
	for _, sums := range []*[]float64{&t.moves.aa, &t.moves.bb, &t.moves.ab} {
		*sums = tempering.Replaced(*sums, j, 1)
	}
	t.tablesAt = tables{}
	return nil
}

// Past returns the earlier models on the ladder of the training, oldest first; nil if its rungs are temperatures.
func (t *TemperedChains) Past() []PastModel { return t.group.past.models() }

// firstPast returns the rungs at the start of a training: the first parameters, and if these are given, at the temperatures of a first ladder,
// since a trained model can be far from the reference.
func (t *TemperedChains) firstPast(theta []float32) (models []PastModel) {
	if t.group.past == nil {
		return nil
	}
	betas := t.adapting.ladder.Betas()
	for _, beta := range betas[1 : len(betas)-1] {
		if !t.given {
			beta = 1
		}
		models = append(models, PastModel{0, beta, theta})
	}
	return models
}

// pastFile is the name of the file of a cut with the model of a rung. A model that stays has the same content in every cut.
func pastFile(rung int) string { return fmt.Sprintf("rung%d", rung) }

// writePast adds the earlier models to the files of a cut, and returns the arrays for its chains.
func writePast(files map[string][]checkpoint.Tensor, models []PastModel) []cuts.Array {
	if models == nil {
		return nil
	}
	var steps []int32
	for i, m := range models {
		files[pastFile(i+1)] = []checkpoint.Tensor{{Name: "theta", Shape: []int{len(m.Theta)}, Data: m.Theta}}
		steps = append(steps, int32(m.Step))
	}
	return []cuts.Array{cuts.Named(cuts.RungSteps, &steps)}
}

// readPast is the inverse of writePast.
func (g *group) readPast(cut *checkpoint.Cut) (models []PastModel, err error) {
	if g.past == nil {
		return nil, nil
	}
	n := len(g.past.of)
	steps, err := checkpoint.Values[int32](cut.Files["chains"], cuts.RungSteps, n)
	if err != nil {
		return nil, err
	}
	betas, err := checkpoint.Values[float64](cut.Files["chains"], "betas", n+2)
	if err != nil {
		return nil, err
	}
	for i := range n {
		theta, err := checkpoint.Values[float32](cut.Files[pastFile(i+1)], "theta", g.theta.Size)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", pastFile(i+1), err)
		}
		models = append(models, PastModel{int(steps[i]), betas[i+1], theta})
	}
	return models, nil
}
