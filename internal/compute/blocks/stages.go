package blocks

import (
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// stage is a part of a fused loop that several threads run without waiting for each other: a piece for each of them.
type stage []piece

// piece has operations with their cost, and the memory that they use.
type piece struct {
	ops           []instr
	cost          float64
	reads, writes []span
}

func pieceOf(ops ...instr) (p piece) {
	for _, i := range ops {
		reads, writes := i.spans()
		p.add(piece{[]instr{i}, i.cost(), reads, writes})
	}
	return p
}

func (p *piece) add(q piece) {
	p.ops, p.cost = append(p.ops, q.ops...), p.cost+q.cost
	p.reads, p.writes = merged(p.reads, q.reads), merged(p.writes, q.writes)
}

// merged adds spans to others. Most of them continue one.
func merged(all, more []span) []span {
	for _, s := range more {
		at := slices.IndexFunc(all, func(t span) bool { return s.space == t.space && s.from <= t.to && t.from <= s.to })
		if at < 0 {
			all = append(all, s)
			continue
		}
		all[at].from, all[at].to = min(all[at].from, s.from), max(all[at].to, s.to)
	}
	return all
}

// disturbs reports whether two pieces need an order: one writes what the other one uses.
func (p *piece) disturbs(q *piece) bool {
	meet := func(some, others []span) bool {
		return slices.ContainsFunc(some, func(s span) bool { return slices.ContainsFunc(others, s.meets) })
	}
	return meet(p.writes, q.reads) || meet(p.writes, q.writes) || meet(p.reads, q.writes)
}

// cost returns the time until all pieces are finished.
func (s stage) cost() (longest float64) {
	for _, p := range s {
		longest = max(longest, p.cost)
	}
	return longest
}

// wait is the cost of a new stage: threads see late that the others are ready.
const wait = 1000

// with returns the cost if the pieces get more operations, and whether those have to wait for other pieces. Then they are the next stage.
func (s stage) with(more stage) (cost float64, waits bool) {
	for p := range more {
		for q := range s {
			if p != q && more[p].disturbs(&s[q]) {
				return s.cost() + wait + more.cost(), true
			}
		}
		cost = max(cost, s[p].cost+more[p].cost)
	}
	return cost, false
}

// stager divides the operations of a fused loop into stages.
type stager struct {
	pieces int
	aside  []ref            // memory for each piece, see [instr.divided]
	cuts   map[*place][]int // where arrays have been divided, in bytes
	stages []stage
	now    stage
	last   int // the piece that got the last undivided operation
}

// staged divides operations into stages with a number of pieces.
func staged(ops []instr, pieces int, aside []ref) []stage {
	s := &stager{pieces: pieces, aside: aside, cuts: map[*place][]int{}, now: make(stage, pieces)}
	for _, i := range ops {
		s.add(i)
	}
	return append(s.stages, s.now)
}

// add adds an operation to the current stage or begins another one, whatever takes less time. It is divided if that is faster.
func (s *stager) add(i instr) {
	more := s.whole(i)
	cost, waits := s.now.with(more)
	if g := i.grain(); g.entries > 1 {
		cuts, parts := s.cutsOf(&i, g), make(stage, s.pieces)
		for p, ops := range i.divided(cuts, s.aside) {
			parts[p] = pieceOf(ops...)
		}
		if less, w := s.now.with(parts); less < cost {
			more, waits = parts, w
			for p := range cuts {
				cuts[p] *= g.out
			}
			s.cuts[i.out.place] = cuts
			if i.activates() {
				s.cuts[i.c.place] = cuts
			}
		}
	}
	if waits {
		s.stages, s.now = append(s.stages, s.now), make(stage, s.pieces)
	}
	for p := range more {
		s.now[p].add(more[p])
	}
}

// whole returns a stage in which one piece has the whole operation: the only one that it has to follow, or the one with least to do.
func (s *stager) whole(i instr) stage {
	one, before, cheapest := pieceOf(i), []int{}, 0
	for p := range s.now {
		if one.disturbs(&s.now[p]) {
			before = append(before, p)
		}
		if s.now[p].cost < s.now[cheapest].cost {
			cheapest = p
		}
	}
	const little = 1000 // nanoseconds: neighbouring operations stay together
	switch {
	case len(before) == 1:
		s.last = before[0]
	case s.now[s.last].cost > s.now[cheapest].cost+little:
		s.last = cheapest
	}
	all := make(stage, s.pieces)
	all[s.last] = one
	return all
}

// cutsOf returns the entries at which the pieces of an operation begin, and the end. They are where an operand has been divided, if possible: then a
// thread continues with what it has computed.
func (s *stager) cutsOf(i *instr, g grain) []int {
	cuts := make([]int, s.pieces+1)
	for _, o := range []struct {
		ref
		each int
	}{{i.a, g.a}, {i.b, g.b}, {i.c, g.c}, {i.d, g.d}, {i.e, g.e}} {
		known := s.cuts[o.place]
		if known == nil || o.each == 0 || o.off != 0 {
			continue
		}
		whole, more := true, known[s.pieces]/o.each-g.entries // a product has some features more
		for p, at := range known {
			cuts[p], whole = min(at/o.each, g.entries), whole && at%o.each == 0
		}
		if whole && more >= 0 && more < lanes.Panel {
			return cuts
		}
	}
	for p := range cuts {
		cuts[p] = p * g.entries / s.pieces
	}
	return cuts
}

// pieceLimit returns into how many pieces the work on a block may be divided, and on how many blocks a thread then works.
func (b *blocked) pieceLimit(threads int) (pieces, each int) {
	if b.partitions >= threads && b.blocks > threads && b.blocks < 2*threads { // threads without another block help at the partitions of others
		return threads, b.blocks
	}
	return up(threads, b.partitions), up(b.blocks, b.partitions)
}

// up divides and rounds up.
func up(x, y int) int { return (x + y - 1) / y }

// schedule decides whether several threads work on each block together, and in which order the operations run. The arrays of a block take some bytes;
// schedule returns how many they take then.
func (b *blocked) schedule(threads, bytes int) int {
	alone, besides := piece{ops: b.ops}, 0
	for i := range b.ops {
		alone.cost += b.ops[i].cost()
		besides = max(besides, b.ops[i].besides())
	}
	longest := up(b.partitions, threads) * up(b.blocks, b.partitions) // blocks of the thread with most, if each works on other ones
	pieces, each := b.pieceLimit(threads)
	stages, minCost, need := []stage{{alone}}, 0.8*float64(longest)*alone.cost, bytes // a smaller gain is not worth the processor time of waiting
	for pieces = min(pieces, maxPieces); pieces > 1; pieces /= 2 {
		aside := make([]ref, pieces)
		for p := range aside {
			aside[p] = ref{&place{space: inWorkspace, bytes: besides, at: bytes + p*besides}, 0}
		}
		cost, divided := 0.0, staged(b.ops, pieces, aside)
		for _, s := range divided {
			cost += float64(each) * (s.cost() + wait)
		}
		if cost < minCost {
			stages, minCost, need = divided, cost, bytes+pieces*besides
		} else if len(stages) > 1 {
			break // with fewer pieces it takes longer
		}
	}
	b.lay(stages)
	return need
}

// sideBySide returns operations on whole arrays as a fused loop of one block that several threads share; nil if one thread is about as fast.
func sideBySide(ops []instr, cores int) *blocked {
	const minWork = 50000 // nanoseconds
	b := &blocked{ops: ops, blocks: 1, partitions: 1}
	for i := range ops {
		b.work += ops[i].cost()
	}
	if b.work < minWork || cores == 1 {
		return nil
	}
	if b.schedule(min(cores, b.worthy()), 0); b.pieces == 1 {
		return nil
	}
	return b
}

// lay puts the operations in the order of their stages, and divides long ones.
func (b *blocked) lay(stages []stage) {
	b.ops, b.runs, b.pieces, b.emptyPieces, b.spinLimits = nil, nil, len(stages[0]), make([]uint64, len(stages)), nil
	b.summing = nil
	const maxWork = 50000 // nanoseconds without interruption
	for s, stage := range stages {
		b.spinLimits = append(b.spinLimits, max(patience, time.Duration(stage.cost())))
		for p, piece := range stage {
			if len(piece.ops) == 0 {
				b.emptyPieces[s] += 1<<p | finishedUnit
			}
			var ends []int
			cost := 0.0
			for _, whole := range piece.ops {
				for _, i := range whole.short(maxWork) {
					if cost += i.cost(); cost > maxWork && cost > i.cost() {
						ends, cost = append(ends, len(b.ops)), i.cost()
					}
					if i.out.place != nil && i.out.each > 0 {
						b.summing = append(b.summing, len(b.ops))
					}
					b.ops = append(b.ops, i)
				}
			}
			b.runs = append(b.runs, append(ends, len(b.ops)))
		}
	}
}
