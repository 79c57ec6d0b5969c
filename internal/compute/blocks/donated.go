package blocks

import (
	"slices"

	"github.com/gomlx/compute"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// access is a use of an external place by a task: by one of the operations of its blocks, or by something else if op is nil.
type access struct {
	task, index int
	op          *instr
}

// chooseOverwritten finds for external results an external argument that they can be written over. An optimizer then stores its numbers into
// the lines of the cache that it has just read.
func (p *program) chooseOverwritten() {
	all := map[*place][]access{}
	note := func(a access, refs []ref) {
		for _, r := range refs {
			if r.place != nil && r.space == external {
				all[r.place] = append(all[r.place], a)
			}
		}
	}
	for i, t := range p.tasks {
		note(access{task: i}, t.uses)
		for j := range t.ops {
			note(access{task: i}, t.ops[j].refs())
		}
		if b := t.blocks; b != nil {
			for j := range b.ops {
				a := access{task: i}
				if b.pieces == 1 { // else the operations have no order
					a.index, a.op = j, &b.ops[j]
				}
				note(a, b.ops[j].refs())
			}
		}
	}
	for _, out := range p.outputs {
		if !out.external { // it is copied at the end
			note(access{task: len(p.tasks)}, []ref{out.ref})
		}
	}
	taken := make([]bool, len(p.inputs))
	var results []*port
	for i, out := range p.outputs {
		if out.external {
			results = append(results, &p.outputs[i])
		}
	}
	written := func(out *port) (step int) {
		for _, a := range all[out.place] {
			if a.op != nil {
				step = max(step, a.op.step)
			}
		}
		return step
	}
	slices.SortStableFunc(results, func(a, b *port) int { return written(a) - written(b) }) // an early result has the fewest choices
	for _, out := range results {
		for j, in := range p.inputs {
			if in.external && !taken[j] && in.shape.Equal(out.shape) && readBefore(all[in.place], all[out.place]) {
				out.over, taken[j] = &p.inputs[j], true
				break
			}
		}
	}
}

// readBefore reports whether every number of an argument is read for the last time before the same number of a result is written: in an earlier
// task, or earlier in the same block.
func readBefore(argument, result []access) bool {
	for _, write := range result {
		for _, read := range argument {
			if read.task >= write.task && !(read.task == write.task && read.index < write.index && sameRows(read.op, write.op) && read.op.step <= write.op.step) {
				return false
			}
		}
	}
	return true
}

// sameRows reports whether a Load and a Store use the same numbers of their arrays in every block.
func sameRows(load, store *instr) bool {
	return load != nil && store != nil && load.kernel == lanes.Load && store.kernel == lanes.Store && load.op == store.op && load.a.off == store.out.off
}

// givenUp reports whether an argument is donated, and is not also another argument.
func givenUp(arguments []compute.Buffer, donate []bool, number int) bool {
	return number < len(donate) && donate[number] && !slices.Contains(arguments[:number], arguments[number]) && !slices.Contains(arguments[number+1:], arguments[number])
}
