package engine

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
)

// This file changes the states of driven chains between their scans, and tracks which of them are no longer in equilibrium for that reason.

// States returns the states of every rung after the pending sweep, [rungs·chains·dim].
func (d *driven) States() ([]float32, error) {
	d.seen = true
	return d.t.States()
}

// SetStates replaces the states that States returns.
func (d *driven) SetStates(x []float32) error {
	rows, err := d.States()
	if err != nil {
		return err
	}
	changed := rng.Rows(d.changed, 1, d.t.perm)
	d.overwrite(rows, changed, x)
	for row, from := range d.t.perm {
		d.changed[from] = changed[row]
	}
	d.load(rows)
	return nil
}

// overwrite gives the first ladders in rows the states x [rungs·n·dim], and notes in changed those that differ.
func (d *driven) overwrite(rows []float32, changed []int32, x []float32) {
	sp := d.t.cfg.Spec
	dim, n := sp.dim(), len(x)/sp.dim()/sp.Rungs
	for i := range sp.Rungs * n {
		row := i/n*sp.Chains + i%n
		if state, given := rows[row*dim:][:dim], x[i*dim:][:dim]; !slices.Equal(state, given) {
			copy(state, given)
			changed[row] = int32(d.t.step + 1)
			d.t.drift.before = nil
		}
	}
}

// load gives the shards states [rows·dim] that are in their order after the pending sweep. The sweep stays pending, since with
// `exchange: label` it also moves β.
func (d *driven) load(rows []float32) {
	g, dim := d.t.group, d.t.Dim()
	live := make([]float32, len(rows))
	for row, from := range d.t.perm {
		copy(live[int(from)*dim:], rows[row*dim:][:dim])
	}
	parts := scatter(g.at, g.held, live, dim)
	for i, s := range g.heldShards() {
		s.Load(parts[i], nil)
	}
}

// setContexts gives the first ladders the contexts x [n·context].
func (d *driven) setContexts(x []float32) {
	if len(x) == 0 {
		return
	}
	sp, all := d.t.cfg.Spec, slices.Clone(d.Contexts())
	for ladder := range len(x) / sp.Context {
		if from, to := ladder*sp.Context, (ladder+1)*sp.Context; slices.Equal(all[from:to], x[from:to]) {
			continue
		}
		for rung := range sp.Rungs { // a sweep keeps every state in its ladder
			d.changed[rung*sp.Chains+ladder] = int32(d.t.step + 1)
		}
		d.t.drift.before = nil
	}
	copy(all, x)
	d.t.group.setContexts(all)
}

// draw does on the host what [TemperedChains.draw] asks of the replay buffer, and applies the caller's starts. It returns the rest.
func (d *driven) draw(given *buffer.Plan) (Draw, buffer.Plan, error) {
	t := d.t
	draw, plan, err := t.draw(given)
	if err != nil {
		return Draw{}, plan, err
	}
	changed := rng.Rows(d.changed, 1, t.perm)
	if d.startsReplaceAll() {
		changed = slices.Repeat([]int32{int32(t.step + 1)}, len(changed))
		t.drift.before = nil
		d.load(d.starts)
	} else if t.group.stored != nil || d.starts != nil {
		rows, err := d.States()
		if err != nil {
			return Draw{}, plan, err
		}
		if t.group.stored != nil {
			turn(draw, *t.group.stored, rows, t.Dim())
			turn(draw, d.changedStored, changed, 1)
			d.refresh(draw, rows, changed)
		}
		d.overwrite(rows, changed, d.starts)
		d.load(rows)
	}
	clear(changed[:t.cfg.Spec.drawn()])
	d.changed, d.starts, d.seen = changed, nil, false
	return Draw{Perm: t.perm}, plan, nil
}

// turn writes rows of width numbers back to the replay buffer, and replaces them by the next columns; see [explore.Draw].
func turn[T any](draw Draw, stored, rows []T, width int) {
	for slot, from := range draw.Source {
		if row := int(from) - len(draw.Source); row >= 0 {
			copy(stored[slot*width:], rows[row*width:][:width])
		}
	}
	for row, slot := range draw.Slots {
		copy(rows[row*width:], stored[int(slot)*width:][:width])
	}
}

// refresh applies the fresh starts and the jitter of a draw.
func (d *driven) refresh(draw Draw, rows []float32, changed []int32) {
	dim := d.t.Dim()
	for row, keep := range draw.Keep {
		state := rows[row*dim:][:dim]
		if keep == 0 {
			clear(state)
			changed[row] = int32(d.t.step + 1)
		}
		for i, add := range draw.Add[row*dim:][:dim] {
			state[i] += add
		}
	}
}

// Disturbed returns how many target chains still depend on a state or a context that the caller has changed, or on a fresh start. If rung 0
// is drawn from the reference, that lasts until a new walker has arrived. Otherwise nothing shows its end, and it lasts for the given
// number of steps.
func (d *driven) Disturbed(steps int) (n int) {
	t, sp := d.t, d.t.cfg.Spec
	for _, from := range t.perm[sp.rows()-sp.Chains:] {
		at := int(d.changed[from])
		n += b2i(at > 0 && (sp.drawn() > 0 || t.step-at < steps))
	}
	return n
}
