package blocks

import (
	"slices"
	"sync/atomic"
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// This file has the partial sums of the partitions of a fused loop, see [blocked].

// minFoldedBytes is the size in bytes from which the sums of all partitions would leave the caches before they are added.
const minFoldedBytes = 32 << 10

// partialSums returns an array for each partition, to which its blocks add. Large ones are folded, which adds them in order to that of the
// first partition. A single thread finishes the partitions one after another, and so needs only two arrays: that of the first partition,
// and one that the others use in turn.
func (e *emitter) partialSums(bytes int) ref {
	bytes = up(bytes, vector) * vector
	p := &place{bytes: bytes * e.partitions, each: bytes}
	if e.folds(p) {
		e.folded = append(e.folded, p)
	}
	if e.foldsInTurn(p) {
		p.bytes = 2 * bytes
	}
	return ref{p, 0}
}

// folds reports whether partial sums are large enough to be folded.
func (e *emitter) folds(sums *place) bool { return e.partitions > 1 && sums.each >= minFoldedBytes }

// foldsInTurn reports whether each partition is folded as soon as it is finished.
func (e *emitter) foldsInTurn(sums *place) bool { return e.owner.threads == 1 && e.folds(sums) }

// sumOfPartitions returns the sum of the partitions' arrays, added in order.
func (e *emitter) sumOfPartitions(sums ref) ref {
	if e.partitions == 1 || e.folds(sums.place) {
		return sums
	}
	total := e.temporary(sums.each)
	e.now(instr{kernel: lanes.Sum, out: total, a: sums, op: lanes.Op{N: 1, M: 1, X: int64(e.partitions), Y: int64(sums.each / vector)}})
	return total
}

// sumsOf returns the address of a point in the sums of a partition.
func (f *frame) sumsOf(r ref, partition int) unsafe.Pointer {
	return f.address(r.plus(min(partition*r.each, r.bytes-r.each)), 0)
}

// begin points the operations of a block to the sums of a partition, and sets those to zero that need it.
func (b *blocked) begin(f *frame, ops []lanes.Op, partition int) {
	for _, i := range b.summing {
		if ops[i].Out = f.sumsOf(b.ops[i].out, partition); b.ops[i].begins {
			ops[i].Z = int64(b.from(partition))
		}
		if b.ops[i].ends {
			if ops[i].D, ops[i].FA = nil, int32(b.from(partition+1)-1); partition > 0 {
				ops[i].D = f.sumsOf(b.ops[i].out, 0)
			}
		}
	}
	for _, s := range b.cleared {
		clear(unsafe.Slice((*byte)(f.sumsOf(ref{s, 0}, partition)), s.each))
	}
}

// add adds a part of the sums of a partition to those of the first one.
func (f *frame) add(set *lanes.Set, part ref, bytes, partition int) {
	first, own := f.sumsOf(part, 0), f.sumsOf(part, partition)
	set.Run([]lanes.Op{set.Op(lanes.Add, lanes.Op{Out: first, A: first, B: own, N: int64(bytes / vector), M: 1, X: 1})}, 0)
}

// fold adds the large sums of a finished partition to those of the first one, if there is a single thread.
func (b *blocked) fold(f *frame, set *lanes.Set, partition int) {
	for _, s := range b.inTurn {
		if partition > 0 {
			f.add(set, ref{s, 0}, s.each, partition)
		}
	}
}

// folding returns what each of several threads does after the last block: it adds parts of the large sums of all partitions.
func (b *blocked) folding(f *frame, set *lanes.Set) func(thread int) bool {
	var next atomic.Int64
	return func(int) bool {
		for i := int(next.Add(1)) - 1; i < len(b.atEnd); i = int(next.Add(1)) - 1 {
			for part, partition := b.atEnd[i], 1; partition < b.partitions; partition++ {
				f.add(set, part, min(foldedPart, part.each-part.off), partition)
			}
		}
		return true
	}
}

// foldedPart is the size in bytes of a part of the sums that stays in the first-level cache while those of all partitions are added to it.
const foldedPart = 16 << 10

// folds notes how the large sums of a fused loop are folded, unless its operations do that.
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
