package blocks

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// withEpilogues returns the operations of a block in which a product includes the multiplication, addition or both that alone reads it. Its
// results then need not be written and read again. x·1 + y and x·y − 0 have the bits of x + y and x·y, so one epilogue serves all three.
func withEpilogues(ops []instr) (all []instr) {
	uses := countUses(ops)
	products, included := map[*place]instr{}, map[*place]bool{}
	for _, i := range ops {
		if i.kernel == lanes.Product && uses[i.out.place] == 2 {
			products[i.out.place] = i
		} else if joined, of := withEpilogue(i, products); of != nil {
			i, included[of] = joined, true
		}
		all = append(all, i)
	}
	return slices.DeleteFunc(all, func(i instr) bool { return included[i.out.place] })
}

// strided is an operand with its bytes from feature to feature, and from vector to vector.
type strided struct {
	ref
	feature, vec int32
}

// withEpilogue returns an operation as the epilogue of one of the products, and the place of that product's own results; nil if it cannot be one.
func withEpilogue(i instr, products map[*place]instr) (instr, *place) {
	if i.kernel != lanes.Add && i.kernel != lanes.Mul && i.kernel != lanes.MulAdd {
		return i, nil
	}
	constant := func(v float64) strided { return strided{ref: kept(slices.Repeat([]float32{float32(v)}, lanes.Lanes))} }
	in := [2]strided{{i.a, i.op.FA, i.op.VA}, {i.b, i.op.FB, i.op.VB}}
	for side, x := range in {
		p, found := products[x.place]
		if !found || x != (strided{p.out, int32(p.op.M) * vector, vector}) || p.op.Y*p.op.Z != i.op.N {
			continue
		}
		factor, addend := in[1-side], strided{i.c, i.op.FC, i.op.VC}
		switch i.kernel {
		case lanes.Add:
			factor, addend = constant(1), factor
		case lanes.Mul:
			addend = constant(math.Copysign(0, -1))
		}
		i.out.bytes = p.out.bytes // with room for the last panel
		p.out, p.d, p.op.FB, p.op.VB, p.e, p.op.FC, p.op.VC = i.out, factor.ref, factor.feature, factor.vec, addend.ref, addend.feature, addend.vec
		return p, x.place
	}
	return i, nil
}
