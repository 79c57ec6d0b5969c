package blocks

import (
	"unsafe"

	"github.com/kelvin-ebm/kelvin/pkg/internal/lanes"
)

// This file has the sums over rows of the seats of a stretch, see [blocked].

// leastFolded is the size in bytes from which the sums of all seats would leave the caches before they are added.
const leastFolded = 32 << 10

// adding returns an array for each seat, to which its blocks add. A single thread finishes the seats in order. For a large sum it then needs
// only two arrays: that of the first seat, and one for each of the others in turn, which it adds to the first.
func (e *emitter) adding(bytes int) ref {
	bytes = up(bytes, vector) * vector
	p := &place{bytes: bytes * e.seats, each: bytes}
	if e.folds(p) {
		p.bytes, e.folded = 2*bytes, append(e.folded, p)
	}
	return ref{p, 0}
}

func (e *emitter) folds(sums *place) bool {
	return e.owner.threads == 1 && e.seats > 1 && sums.each >= leastFolded
}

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
	}
	for _, s := range b.cleared {
		clear(unsafe.Slice((*byte)(f.sumsOf(ref{s, 0}, seat)), s.each))
	}
}

// fold adds the large sums of a finished seat to those of the first one.
func (b *blocked) fold(f *frame, set *lanes.Set, seat int) {
	if seat == 0 {
		return
	}
	for _, s := range b.folded {
		first, own := f.sumsOf(ref{s, 0}, 0), f.sumsOf(ref{s, 0}, seat)
		set.Run([]lanes.Op{set.Op(lanes.Add, lanes.Op{Out: first, A: first, B: own, N: int64(s.each / vector), M: 1, X: 1})}, 0)
	}
}
