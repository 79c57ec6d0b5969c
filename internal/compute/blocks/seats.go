package blocks

import (
	"slices"
	"sync/atomic"
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// This file has the sums over rows of the seats of a stretch, see [blocked].

// minFoldedBytes is the size in bytes from which the sums of all seats would leave the caches before they are added.
const minFoldedBytes = 32 << 10

// adding returns an array for each seat, to which its blocks add. Large ones are folded: added to that of the first seat, in order. A single
// thread finishes the seats in turn, and then needs only two arrays: that of the first seat, and one for each of the others.
func (e *emitter) adding(bytes int) ref {
	bytes = up(bytes, vector) * vector
	p := &place{bytes: bytes * e.seats, each: bytes}
	if e.folds(p) {
		e.folded = append(e.folded, p)
	}
	if e.foldsInTurn(p) {
		p.bytes = 2 * bytes
	}
	return ref{p, 0}
}

func (e *emitter) folds(sums *place) bool { return e.seats > 1 && sums.each >= minFoldedBytes }

func (e *emitter) foldsInTurn(sums *place) bool { return e.owner.threads == 1 && e.folds(sums) }

// added returns the sum of the seats' arrays, added in order.
func (e *emitter) added(sums ref) ref {
	if e.seats == 1 || e.folds(sums.place) {
		return sums
	}
	total := e.temporary(sums.each)
	e.now(instr{kernel: lanes.Sum, out: total, a: sums, op: lanes.Op{N: 1, M: 1, X: int64(e.seats), Y: int64(sums.each / vector)}})
	return total
}

// sumsOf returns the address of a point in the sums of a seat.
func (f *frame) sumsOf(r ref, seat int) unsafe.Pointer {
	return f.address(r.plus(min(seat*r.each, r.bytes-r.each)), 0)
}

// begin points the operations of a block to the sums of a seat, and sets those to zero that need it.
func (b *blocked) begin(f *frame, ops []lanes.Op, seat int) {
	for _, i := range b.summing {
		if ops[i].Out = f.sumsOf(b.ops[i].out, seat); b.ops[i].begins {
			ops[i].Z = int64(b.from(seat))
		}
		if b.ops[i].ends {
			if ops[i].D, ops[i].FA = nil, int32(b.from(seat+1)-1); seat > 0 {
				ops[i].D = f.sumsOf(b.ops[i].out, 0)
			}
		}
	}
	for _, s := range b.cleared {
		clear(unsafe.Slice((*byte)(f.sumsOf(ref{s, 0}, seat)), s.each))
	}
}

// add adds a part of the sums of a seat to those of the first one.
func (f *frame) add(set *lanes.Set, part ref, bytes, seat int) {
	first, own := f.sumsOf(part, 0), f.sumsOf(part, seat)
	set.Run([]lanes.Op{set.Op(lanes.Add, lanes.Op{Out: first, A: first, B: own, N: int64(bytes / vector), M: 1, X: 1})}, 0)
}

// fold adds the large sums of a finished seat to those of the first one, if there is a single thread.
func (b *blocked) fold(f *frame, set *lanes.Set, seat int) {
	for _, s := range b.inTurn {
		if seat > 0 {
			f.add(set, ref{s, 0}, s.each, seat)
		}
	}
}

// folding returns what each of several threads does after the last block: it adds parts of the large sums of all seats.
func (b *blocked) folding(f *frame, set *lanes.Set) func(thread int) bool {
	var next atomic.Int64
	return func(int) bool {
		for i := int(next.Add(1)) - 1; i < len(b.atEnd); i = int(next.Add(1)) - 1 {
			for part, seat := b.atEnd[i], 1; seat < b.seats; seat++ {
				f.add(set, part, min(foldedPart, part.each-part.off), seat)
			}
		}
		return true
	}
}

// foldedPart is the size in bytes of a part of the sums that stays in the first-level cache while those of all seats are added to it.
const foldedPart = 16 << 10

// folds notes how the large sums of a stretch are folded, unless its operations do that.
func (b *blocked) folds(sums []*place, inTurn bool) {
	for _, s := range sums {
		switch {
		case !inTurn:
			for at := 0; at < s.each; at += foldedPart {
				b.atEnd = append(b.atEnd, ref{s, at})
			}
		case !slices.ContainsFunc(b.ops, func(i instr) bool { return i.ends && i.out.place == s }):
			b.inTurn = append(b.inTurn, s)
		}
	}
}
