package coordinator

import (
	"fmt"
	"maps"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// shelf holds what the coordinators of one experiment write down, with the rules that the replicated one has.
type shelf struct {
	tokens     uint64
	generation uint64
	holders    []string
	leases     map[string]Lease
	cut        *checkpoint.Cut
	cutIn      uint64   // generation of the cut
	pending    *pending // a cut on its way
	disks      *disks
}

// copy returns the shelf as it is now, without what is on its way.
func (s *shelf) copy() *shelf {
	c := *s
	c.leases, c.pending = maps.Clone(s.leases), nil
	return &c
}

// disks are those of the three coordinators of an experiment. What a leader writes counts once it is on a majority. A disk may be put back to
// an earlier image of it: then its coordinator has no vote until a leader has filled the disk.
type disks struct {
	net     *network
	leader  int
	written int // the number of writes that were acknowledged
	each    [3]disk
}

// disk has the shelf as of a number of writes.
type disk struct {
	shelf   *shelf
	written int
	filled  bool // false after it went back
	image   *disk
}

func newDisks(n *network, s *shelf) *disks {
	d := &disks{net: n}
	for i := range d.each {
		d.each[i] = disk{shelf: s.copy(), filled: true}
	}
	return d
}

// write puts the leader's shelf on a majority of the disks, and perhaps on the third.
func (d *disks) write(s *shelf) {
	d.written++
	late := (d.leader + 1 + d.net.course.rand.IntN(2)) % len(d.each)
	for i := range d.each {
		if !d.each[i].filled {
			late = i
		}
	}
	for i := range d.each {
		if i == late && !d.net.chance(1, 3) {
			continue
		}
		old := d.each[i]
		d.each[i] = disk{shelf: s.copy(), written: d.written, filled: true, image: old.image}
		if old.image == nil || d.net.chance(1, 4) {
			old.image = nil
			d.each[i].image = &old
		}
	}
}

// goBack puts a disk back to its image. The protocol allows for the loss of one of three.
func (d *disks) goBack() bool {
	i := d.net.course.rand.IntN(len(d.each))
	for j := range d.each {
		if !d.each[j].filled {
			return false
		}
	}
	if d.each[i].image == nil {
		return false
	}
	d.each[i] = *d.each[i].image
	d.each[i].filled = d.net.course.faults.oldVotes
	return true
}

// elect chooses a leader from two coordinators that may vote, the one that has more, and returns its shelf.
func (d *disks) elect() *shelf {
	away := d.net.course.rand.IntN(len(d.each))
	for i := range d.each {
		if !d.each[i].filled {
			away = i
		}
	}
	one, other := (away+1)%len(d.each), (away+2)%len(d.each)
	if d.each[one].written < d.each[other].written {
		one = other
	}
	if d.leader = one; d.each[one].written < d.written {
		panic(violation(fmt.Sprintf("%d writes were acknowledged, and the leader has %d", d.written, d.each[one].written)))
	}
	s := d.each[one].shelf.copy()
	s.disks = d
	return s
}

// pending is a cut that may or may not be taken over if the coordinator that brought it ends first.
type pending struct {
	generation uint64
	cut        checkpoint.Cut
}

// commit takes over what is on its way, unless a newer generation has begun.
func (s *shelf) commit() {
	p := s.pending
	if s.pending = nil; p == nil || p.generation != s.generation {
		return
	}
	if s.cut != nil && (p.cut.Step < s.cut.Step || p.cut.Step == s.cut.Step && p.generation != s.cutIn) {
		panic(violation(fmt.Sprintf("a cut of step %d after that of step %d", p.cut.Step, s.cut.Step)))
	}
	s.cut, s.cutIn = &p.cut, p.generation
	s.disks.write(s)
}

// openStore is the store of one coordinator: closed when it is deposed.
type openStore struct {
	*shelf
	net    *network
	closed bool
}

func (h *openStore) Past() (Past, error) {
	return Past{Generation: h.generation, Holders: slices.Clone(h.holders), Cut: h.cut}, nil
}

func (h *openStore) Leases() (out []Lease, err error) {
	for _, l := range h.leases {
		out = append(out, l)
	}
	slices.SortFunc(out, func(a, b Lease) int { return byID(a.Replica, b.Replica) })
	return out, nil
}

func (h *openStore) Register(r transport.Register) (uint64, error) {
	if h.closed {
		return 0, ErrDeposed
	}
	if l, ok := h.leases[r.Replica]; ok && l.Incarnation == r.Incarnation {
		return l.Token, nil
	}
	h.tokens++
	h.leases[r.Replica] = Lease{r, h.tokens}
	h.disks.write(h.shelf)
	return h.tokens, nil
}

func (h *openStore) End(id string, token uint64, _ bool) error {
	if h.closed {
		return ErrDeposed
	}
	if h.leases[id].Token == token {
		delete(h.leases, id)
		h.disks.write(h.shelf)
	}
	return nil
}

func (h *openStore) Open(holders []string, from int) (uint64, error) {
	if h.closed {
		return 0, ErrDeposed
	}
	for _, id := range holders {
		if h.leases[id].Token == 0 {
			return 0, &goneError{[]string{id}}
		}
	}
	if last := -1; from != last && (h.cut == nil || h.cut.Step != from) {
		panic(violation(fmt.Sprintf("generation %d would begin at step %d, the last cut is another", h.generation+1, from)))
	}
	h.generation, h.holders = h.generation+1, slices.Clone(holders)
	h.net.opened[h.generation] = h.net.course.changes + 1
	h.disks.write(h.shelf)
	return h.generation, nil
}

func (h *openStore) Commit(generation uint64, cut checkpoint.Cut) Commitment {
	p := &pending{generation, cut}
	if !h.closed {
		h.pending = p
	}
	return commitment{h, p}
}

// commitment is a pending cut, as the coordinator that brought it knows it.
type commitment struct {
	store *openStore
	cut   *pending
}

func (c commitment) Wait() error {
	h := c.store
	for range h.net.course.rand.IntN(4) { // things happen meanwhile
		if !h.closed && !h.net.course.calm && h.pending == c.cut {
			h.net.turn()
		}
	}
	if h.closed {
		return ErrDeposed
	}
	if c.cut.generation != h.generation {
		panic(violation(fmt.Sprintf("a cut of generation %d in generation %d", c.cut.generation, h.generation)))
	}
	if h.pending == c.cut {
		h.commit()
	}
	return nil
}

func (c commitment) Done() bool { return c.store.pending != c.cut || c.store.net.chance(1, 2) }
