package blocks

import (
	"slices"
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// This file removes copies from the operations of a block. The results keep their bits.

// sources returns the feature that each result of a Move takes.
func (i *instr) sources() []int32 {
	return unsafe.Slice((*int32)(unsafe.Add(i.c.base, i.c.off)), i.op.N)
}

// withoutMoves returns the operations of a block in which a Move or a Product reads its features from where an earlier Move took them. A
// chain of transpositions and slices is then one copy, and the patches of a strided convolution are never made.
func withoutMoves(ops []instr) (all []instr) {
	moves := map[*place]instr{} // by their results; those with a fill have no place to read it from
	for _, i := range ops {
		from, isMoved := moves[i.a.place]
		switch {
		case !isMoved || i.a.off != 0:
		case i.kernel == lanes.Move:
			sources := slices.Clone(i.sources())
			for at, source := range sources {
				if source >= 0 {
					sources[at] = from.sources()[source]
				}
			}
			i.a, i.c = from.a, kept(sources)
		case i.kernel == lanes.Product && i.op.Y > 1 && i.op.VA == 0 && i.d.place == nil:
			i.a, i.d, i.op.VA = from.a, from.c, lanes.Gathered
		}
		if i.kernel == lanes.Move && !slices.Contains(i.sources(), -1) {
			moves[i.out.place] = i
		}
		all = append(all, i)
	}
	uses := countUses(all)
	return slices.DeleteFunc(all, func(i instr) bool { return i.kernel == lanes.Move && uses[i.out.place] == 1 })
}

// countUses returns how many operands of some operations are in each place, their results included.
func countUses(ops []instr) map[*place]int {
	uses := map[*place]int{}
	for _, i := range ops {
		for _, r := range i.refs() {
			uses[r.place]++
		}
	}
	return uses
}
