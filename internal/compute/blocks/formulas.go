package blocks

import (
	"slices"
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// This file joins the arithmetic of a block into formulas, see [lanes.Formula]. The arrays of a wide layer fill the first-level cache, so that
// single operations mostly wait for memory. Every number has the same operations in a formula, and so the same bits.

const (
	strip    = lanes.Strip * vector // bytes
	maxSteps = 24                   // of a formula: the processor has to predict its branches, and to prefetch its arrays
)

// term is a [lanes.Operand] without an address yet.
type term struct {
	ref
	strip, second, third int
}

// step is a [lanes.Step] without addresses yet.
type step struct {
	does         lanes.Arithmetic
	out, a, b, c term
}

// evenTerm returns an operand whose vectors are all some bytes apart.
func evenTerm(r ref, by int) term { return term{r, lanes.Strip * by, by, 2 * by} }

// arithmeticOf has, for each operand of a kernel, what a step does that has this operand as its x and the others in order as B and C.
var arithmeticOf = map[lanes.Kernel][]lanes.Arithmetic{
	lanes.Neg: {lanes.Negated}, lanes.Sqrt: {lanes.Root},
	lanes.Add: {lanes.Plus, lanes.Plus}, lanes.Mul: {lanes.Times, lanes.Times},
	lanes.Sub: {lanes.Minus, lanes.TakenFrom}, lanes.Div: {lanes.Over, lanes.Under},
	lanes.MulAdd: {lanes.TimesPlus, lanes.TimesPlus, lanes.PlusProduct}, lanes.MulSub: {lanes.TimesFrom, lanes.TimesFrom, lanes.MinusProduct},
}

// terms returns the operands of an operation by strips; nil if it cannot be a step.
func (i *instr) terms() (all []term) {
	n, m, operands := int(i.op.N), int(i.op.M), len(arithmeticOf[i.kernel])
	if n*m%lanes.Strip != 0 {
		return nil
	}
	strides := [][2]int32{{i.op.FA, i.op.VA}, {i.op.FB, i.op.VB}, {i.op.FC, i.op.VC}}
	for at, r := range []ref{i.a, i.b, i.c}[:operands] {
		switch feature, vec := int(strides[at][0]), int(strides[at][1]); {
		case operands == 1 || i.op.X == 1:
			all = append(all, evenTerm(r, vector))
		case m == 1:
			all = append(all, evenTerm(r, feature))
		case n == 1 || feature == m*vec:
			all = append(all, evenTerm(r, vec))
		case m == 2:
			all = append(all, term{r, 2 * feature, vec, feature})
		case m == lanes.Strip:
			all = append(all, term{r, feature, vec, 2 * vec})
		default:
			return nil
		}
	}
	return all
}

// formula collects steps. Other operations run before it, unless they need one of its results.
type formula struct {
	instr
	later []instr
	made  map[*place]bool // by the steps
	late  map[*place]bool // by the later operations
}

func (i *instr) uses(places map[*place]bool) bool {
	return slices.ContainsFunc(i.refs(), func(r ref) bool { return places[r.place] })
}

// withFormulas returns the operations of a block with formulas in place of its arithmetic. It relies on what the emitter does: an array is
// complete before it is read, and is not written again.
func withFormulas(ops []instr) (all []instr) {
	var f formula
	end := func() {
		if f.steps != nil {
			all = append(append(all, f.instr), f.later...)
		}
		f = formula{made: map[*place]bool{}, late: map[*place]bool{}}
	}
	end()
	for _, i := range ops {
		strips := i.op.N * i.op.M / lanes.Strip
		switch terms := i.terms(); {
		case terms != nil:
			if strips != f.op.N || len(f.steps) == maxSteps || i.uses(f.late) {
				end()
			}
			f.add(i, terms)
			f.kernel, f.op = lanes.Formula, lanes.Op{N: strips, M: lanes.Strip, X: int64(len(f.steps))}
		case i.uses(f.made) || i.uses(f.late):
			f.later, f.late[i.out.place] = append(f.later, i), true
			if i.activates() {
				f.late[i.c.place] = true
			}
		default:
			all = append(all, i)
		}
	}
	end()
	shrink(all)
	return all
}

// add adds an operation as a step, which continues with the result of the step before if it can.
func (f *formula) add(i instr, terms []term) {
	at := -1
	if len(f.steps) > 0 {
		at = slices.Index(terms, f.steps[len(f.steps)-1].out)
	}
	s := step{does: arithmeticOf[i.kernel][max(at, 0)], out: evenTerm(i.out, vector)}
	if at < 0 {
		at, s.a = 0, terms[0]
	}
	switch twice := len(terms) == 2 && terms[0] == terms[1]; {
	case twice && i.kernel == lanes.Add:
		s.does = lanes.Doubled
	case twice && i.kernel == lanes.Mul:
		s.does = lanes.Squared
	default:
		others := append(slices.Delete(terms, at, at+1), term{}, term{})
		s.b, s.c = others[0], others[1]
	}
	f.steps, f.made[i.out.place] = append(f.steps, s), true
}

// shrink takes memory from the results of steps. One that only the next step reads gets none, one that only its formula reads gets one strip,
// and others are written over an operand that is not needed any more, since that is in the cache.
func shrink(ops []instr) {
	type position struct{ op, step int }
	last := map[*place]position{}
	for i := range ops {
		for _, r := range ops[i].refs() {
			last[r.place] = position{i, 0}
		}
		for j, s := range ops[i].steps {
			last[s.a.place], last[s.b.place], last[s.c.place], last[s.out.place] = position{i, j}, position{i, j}, position{i, j}, position{i, j}
		}
	}
	moved, short := map[*place]*place{}, map[*place]bool{}
	move := func(r *ref) {
		if to := moved[r.place]; to != nil {
			r.place = to
		}
	}
	for i := range ops {
		o := &ops[i]
		for _, r := range []*ref{&o.a, &o.b, &o.c, &o.d, &o.e} {
			move(r)
		}
		var free []*place
		for j := range o.steps {
			s := &o.steps[j]
			for _, t := range []*term{&s.a, &s.b, &s.c} {
				ends := last[t.place] == position{i, j}
				move(&t.ref)
				if short[t.place] {
					t.strip = 0
				}
				whole := t.place != nil && t.space == inWorkspace && *t == evenTerm(ref{t.place, 0}, vector)
				if ends && whole && !slices.Contains(free, t.place) {
					free = append(free, t.place)
				}
			}
			switch out := s.out.place; {
			case last[out] == position{i, j}:
				s.out = term{}
			case last[out].op == i:
				short[out], out.bytes, s.out.strip = true, strip, 0
			case len(free) > 0:
				moved[out], free = free[len(free)-1], free[:len(free)-1]
				move(&s.out.ref)
			}
		}
	}
}

// fromStrip returns steps that begin at a later strip.
func fromStrip(steps []step, first int) []step {
	steps = slices.Clone(steps)
	for i := range steps {
		for _, t := range []*term{&steps[i].out, &steps[i].a, &steps[i].b, &steps[i].c} {
			t.off += first * t.strip
		}
	}
	return steps
}

// placed returns the address of steps for a workspace.
func (f *frame) placed(steps []step, workspace int) unsafe.Pointer {
	at := func(t term) lanes.Operand {
		return lanes.Operand{At: f.address(t.ref, workspace), Strip: int64(t.strip), Second: int32(t.second), Third: int32(t.third)}
	}
	all := make([]lanes.Step, len(steps))
	for i, s := range steps {
		all[i] = lanes.Step{Does: s.does, Out: at(s.out), A: at(s.a), B: at(s.b), C: at(s.c)}
		f.relink(operand{&all[i].Out.At, s.out.ref}, operand{&all[i].A.At, s.a.ref}, operand{&all[i].B.At, s.b.ref}, operand{&all[i].C.At, s.c.ref})
	}
	return unsafe.Pointer(&all[0])
}
