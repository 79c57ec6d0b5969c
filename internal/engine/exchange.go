package engine

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
)

// liveRows reads the states of the local shards, at most once for each shard in a call.
type liveRows struct {
	g    *group
	read [][]float32
}

func (g *group) newLiveRows() *liveRows { return &liveRows{g, make([][]float32, len(g.shards))} }

// rows returns rows of a shard, [rows·dim].
func (l *liveRows) rows(shard int, rows []int32) ([]float32, error) {
	if l.read[shard] == nil {
		var err error
		if l.read[shard], err = l.g.shards[shard].Live(); err != nil {
			return nil, err
		}
	}
	dim := l.g.spec.dim()
	out := make([]float32, 0, len(rows)*dim)
	for _, row := range rows {
		out = append(out, l.read[shard][int(row)*dim:(int(row)+1)*dim]...)
	}
	return out, nil
}

// post sends rows of a local shard to another one.
func (l *liveRows) post(key Key, shard int, rows []int32) error {
	states, err := l.rows(shard, rows)
	if err != nil {
		return err
	}
	data, err := l.g.spec.stateBytes(states)
	if err != nil {
		return fmt.Errorf("engine: states of shard %d: %w", key.Shard, err)
	}
	l.g.mesh.Post(key, data)
	return nil
}

// exchange applies a sweep: it posts the states that move to other shards, pulls those that arrive, and returns the starts of each local shard.
func (g *group) exchange(d Draw, live *liveRows) ([]explore.Draw, error) {
	draws := make([]explore.Draw, len(g.shards))
	switch {
	case g.spec.noisy() != nil: // its swaps are applied already
		return draws, nil
	case g.labels != nil:
		if err := g.sweep(d.Perm); err != nil {
			return nil, fmt.Errorf("engine: draw: permutation: %w", err)
		}
		g.setRows()
		return draws, nil
	case g.alone:
		draws[0] = explore.Draw{Perm: d.Perm, Source: d.Source, Slots: d.Slots, Write: d.Write, Keep: d.Keep, Add: d.Add, Starts: d.Starts}
		return draws, nil
	case g.spec.FromData:
		for i, x := range scatter(g.home, g.held, d.Starts, g.spec.dim()) {
			draws[i].Starts = x
		}
		return draws, nil
	}
	for i := range g.heldShards() {
		draws[i].Perm = identityPerm(g.places[i].Rows())
		if g.partial(i) {
			draws[i].Incoming = make([]float32, g.places[i].Rows()*g.spec.dim())
		}
	}
	for of, to := range g.home {
		if from := g.home[d.Perm[of]]; from.shard == to.shard && g.held[to.shard] {
			draws[to.shard].Perm[to.row] = int32(from.row)
		}
	}
	if err := g.trade(d.Perm, draws, live); err != nil {
		return nil, err
	}
	return draws, g.refill(d, draws)
}

// trade fetches the states that move to another shard.
func (g *group) trade(perm []int32, draws []explore.Draw, live *liveRows) error {
	dim := g.spec.dim()
	moves := slices.DeleteFunc(g.moves(perm), func(m move) bool { // rung 0 of a linear path is drawn again, unless its states are kept
		return g.spec.Reference != nil && g.places[m.to].Rungs[0] == 0 && g.slots == nil
	})
	for _, m := range moves {
		if !g.held[m.from] {
			continue
		}
		if err := live.post(g.keyTo(RowsBlob, m.from, m.to), m.from, m.fromRows); err != nil {
			return err
		}
	}
	for _, m := range moves {
		if !g.held[m.to] {
			continue
		}
		rows, err := g.spec.pullStates(g.mesh, g.keyTo(RowsBlob, m.from, m.to), len(m.toRows))
		if err != nil {
			return err
		}
		into := &draws[m.to]
		for j, row := range m.toRows {
			copy(into.Incoming[int(row)*dim:(int(row)+1)*dim], rows[j*dim:(j+1)*dim])
			into.Perm[row] = int32(len(into.Perm)) + row
		}
	}
	return nil
}

// refill determines, for each shard and its part of the replay buffer, which columns are written, from which it starts, and which get new states.
func (g *group) refill(d Draw, draws []explore.Draw) error {
	if g.slots == nil {
		return nil
	}
	if g.spec.rowLadders() {
		return g.refillRows(d, draws)
	}
	each := len(g.slots) / len(g.places) // of a shard
	for i := range g.heldShards() {
		draws[i].Source, draws[i].Slots = make([]int32, each), make([]int32, g.places[i].Rows())
	}
	for of, slot := range g.slots {
		if !g.held[slot.shard] {
			continue
		}
		from := slot.row
		if row := int(d.Source[of]) - len(g.slots); row >= 0 {
			from = each + g.home[row].row
		}
		draws[slot.shard].Source[slot.row] = int32(from)
	}
	for of, to := range g.home {
		slot := g.slots[d.Slots[of]]
		if slot.shard != to.shard {
			return fmt.Errorf("engine: draw: row %d starts from slot %d, which shard %d does not have", of, d.Slots[of], g.places[to.shard].ID)
		}
		if g.held[to.shard] {
			draws[to.shard].Slots[to.row] = int32(slot.row)
		}
	}
	if g.spec.Mix {
		keep, add := scatter(g.home, g.held, d.Keep, 1), scatter(g.home, g.held, d.Add, g.spec.dim())
		for i := range draws {
			draws[i].Keep, draws[i].Add = keep[i], add[i]
		}
	}
	return nil
}

// move has the states that go from one shard to another in a sweep.
type move struct {
	from, to         int
	fromRows, toRows []int32
}

// moves lists, in a fixed order, the states that move to another shard.
func (g *group) moves(perm []int32) []move {
	n := len(g.places)
	index := make([]int, n*n) // positions in out, from 1 on, for each pair of shards
	var out []move
	for of := range perm {
		from, to := g.home[perm[of]], g.home[of]
		if from.shard == to.shard {
			continue
		}
		i := &index[from.shard*n+to.shard]
		if *i == 0 {
			out = append(out, move{from: from.shard, to: to.shard})
			*i = len(out)
		}
		m := &out[*i-1]
		m.fromRows, m.toRows = append(m.fromRows, int32(from.row)), append(m.toRows, int32(to.row))
	}
	return out
}

// states posts the states of the local shards, including the replay buffer if all is set, and pulls those of all shards if wanted is set.
func (g *group) states(wanted, all bool) (live, pool []float32, err error) {
	if g.theta.Theta == nil {
		return nil, nil, ErrNotStarted
	}
	g.call++
	lives, pools := make([][]float32, len(g.places)), make([][]float32, len(g.places))
	for i, s := range g.heldShards() {
		if lives[i], err = s.Live(); err == nil && all {
			pools[i], err = s.Pool()
		}
		if err != nil {
			return nil, nil, err
		}
		if g.alone {
			break
		}
		data, err := g.spec.stateBytes(slices.Concat(lives[i], pools[i]))
		if err != nil {
			return nil, nil, fmt.Errorf("engine: states of shard %d: %w", g.places[i].ID, err)
		}
		g.mesh.Post(g.key(StatesBlob, i), data)
	}
	if !wanted {
		return nil, nil, nil
	}
	slots, dim := len(g.slots)*b2i(all)/len(g.places), g.spec.dim()
	for i, p := range g.places {
		if lives[i] != nil {
			continue
		}
		raw, err := g.spec.pullStates(g.mesh, g.key(StatesBlob, i), p.Rows()+slots)
		if err != nil {
			return nil, nil, err
		}
		lives[i], pools[i] = raw[:p.Rows()*dim], raw[p.Rows()*dim:]
	}
	if slots > 0 {
		pool = gather(g.slots, pools, dim)
	}
	return gather(g.at, lives, dim), pool, nil
}
