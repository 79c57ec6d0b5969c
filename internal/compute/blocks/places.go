package blocks

import (
	"cmp"
	"slices"
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// space is the kind of memory that an array is in.
type space int

const (
	inFrame     space = iota // in the memory of a call
	inWorkspace              // in the scratch memory of each thread, which has one block at a time
	fixed                    // created once, and then only read
	external                 // in the buffer of an argument or a result
)

// place is a piece of memory. It is in use from the first to the last step that refers to it; in a workspace, from the first to the last
// instruction.
type place struct {
	space       space
	bytes       int
	first, last int
	each        int            // bytes for each partition, if the partitions have separate pieces
	at          int            // set when it is known how long each place is in use
	base        unsafe.Pointer // address of a fixed place
	number      int            // among the external places
	argument    bool           // of a parameter of the graph
}

// ref is a point in a place.
type ref struct {
	*place
	off int
}

func (r ref) plus(bytes int) ref { return ref{r.place, r.off + bytes} }

// instr is an operation of package lanes whose operands do not have addresses yet.
type instr struct {
	kernel             lanes.Kernel
	out, a, b, c, d, e ref
	op                 lanes.Op
	begins             bool   // a sum over rows: the first block of a partition does not add to anything
	ends               bool   // an Across whose last block of a partition adds to the sums of the first partition, see [emitter.partialSums]
	steps              []step // of a formula
	step               int    // of a load or a store that has a direct form, see [directOf]
}

func (i *instr) refs() []ref {
	all := []ref{i.out, i.a, i.b, i.c, i.d, i.e}
	for _, s := range i.steps {
		all = append(all, s.out.ref, s.a.ref, s.b.ref, s.c.ref)
	}
	return all
}

const (
	vector = 4 * lanes.Lanes // bytes
	slack  = 64 * vector     // kernels may read a few bytes beyond the end of an array
)

// arrange gives different memory to places that are in use at the same time. It returns the total size.
func arrange(all []*place) (bytes int) {
	slices.SortStableFunc(all, func(a, b *place) int { return cmp.Compare(a.first, b.first) })
	var live []*place // by address
	for _, p := range all {
		live = slices.DeleteFunc(live, func(q *place) bool { return q.last < p.first })
		p.bytes = (p.bytes + vector - 1) / vector * vector
		at, slot := 0, 0
		for slot < len(live) && live[slot].at-at < p.bytes {
			at = max(at, live[slot].at+live[slot].bytes)
			slot++
		}
		p.at = at
		live = slices.Insert(live, slot, p)
		bytes = max(bytes, at+p.bytes)
	}
	return bytes
}

// memory allocates a piece that begins at a multiple of 64 bytes, with space for kernels that read beyond the end.
func memory(bytes int) unsafe.Pointer {
	raw := make([]uint64, (bytes+slack)/8+8)
	p := unsafe.Pointer(unsafe.SliceData(raw))
	return unsafe.Add(p, -uintptr(p)%vector)
}

// spacious is [memory] for arrays that every call goes through, on huge pages if they are large.
func spacious(bytes int) unsafe.Pointer {
	if bytes < lanes.HugePage {
		return memory(bytes)
	}
	return lanes.OnHugePages(bytes + slack)
}

// kept returns a fixed place with the numbers v.
func kept[T any](v []T) ref {
	bytes := len(v) * int(unsafe.Sizeof(*new(T)))
	p := &place{space: fixed, bytes: bytes, base: memory(bytes)}
	copy(unsafe.Slice((*T)(p.base), len(v)), v)
	return ref{p, 0}
}
