package blocks

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// This file has the fused loops whose rows are single numbers, such as an optimizer's step. A block of them is a piece of each array as it is,
// so a formula can read and write the arrays themselves, where copies into the block and out of it would take as long as the arithmetic.

// direct is a formula that replaces all operations of a fused loop in its full blocks.
type direct struct {
	instr
	blocks int // that are full
}

// directOf returns the direct form of the operations of a block; nil unless they are loads, one formula, and stores, of one number a row. It notes
// in the loads and stores the last step that reads their array, or the one that writes it.
func directOf(ops []instr) *direct {
	at := slices.IndexFunc(ops, func(i instr) bool { return i.kernel != lanes.Load })
	if at < 1 || at == len(ops)-1 || ops[at].kernel != lanes.Formula {
		return nil
	}
	loads, formula, stores := ops[:at], ops[at], ops[at+1:]
	transfer := loads[0].op
	if transfer.N != 1 || transfer.Y != 1 || formula.op.N*lanes.Strip != transfer.M || slices.ContainsFunc(loads, func(i instr) bool { return i.op != transfer }) ||
		slices.ContainsFunc(stores, func(i instr) bool { return i.kernel != lanes.Store || i.op != transfer }) {
		return nil
	}
	formula.steps, formula.op.Y = slices.Clone(formula.steps), formula.op.N
	writes := map[int]*instr{} // the store of a step's result
	for i := range stores {
		last := -1
		for j, s := range formula.steps {
			if s.out.ref == stores[i].a {
				last = j
			}
		}
		if last < 0 || writes[last] != nil { // a copy
			return nil
		}
		writes[last], stores[i].step = &stores[i], last
	}
	arrays, loaded := map[*place]ref{}, map[*place]*instr{} // what each array of the block stands for
	for i := range loads {
		arrays[loads[i].out.place], loaded[loads[i].out.place] = loads[i].a, &loads[i]
	}
	for j := range formula.steps {
		s := &formula.steps[j]
		for _, t := range []*term{&s.a, &s.b, &s.c} {
			if t.strip == 0 { // none, one number, or a result that stays in the formula
				continue
			}
			array, known := arrays[t.place]
			if !known || *t != evenTerm(ref{t.place, 0}, vector) {
				return nil
			}
			if load := loaded[t.place]; load != nil {
				load.step = j
			}
			t.ref = array
		}
		if s.out.strip == 0 {
			continue
		}
		if writes[j] == nil {
			return nil
		}
		arrays[s.out.place], loaded[s.out.place] = writes[j].out, nil
		s.out.ref = writes[j].out
	}
	return &direct{formula, int(transfer.X / (transfer.M * lanes.Lanes))}
}
