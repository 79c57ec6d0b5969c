package tape

import "slices"

// This file turns recorded operations into a program: it orders them, and allocates their registers.

// operands returns the numbers that n reads, each once. It overwrites the buffer.
func (s *scalars) operands(n number, buffer []number) []number {
	in, all := s.code[n], buffer[:0]
	if in.op == opTile {
		t := &s.tiles[int(in.k)]
		all = append(append(all, t.addends...), t.inputs...)
		slices.Sort(all)
		return slices.Compact(all)
	}
	for _, a := range [3]number{in.a, in.b, in.c} {
		if a != none && !slices.Contains(all, a) {
			all = append(all, a)
		}
	}
	return all
}

// ordered returns the instructions that the outputs need, depth first. An instruction follows at once when its last operand is there,
// unless that has many readers. So the derivative of an observation's term comes right after the term, and few numbers are alive at a time.
func (s *scalars) ordered(outputs []number) (order []number, readers [][]number) {
	const few = 8
	needed := make([]bool, len(s.code))
	missing := make([]int16, len(s.code))
	readers = make([][]number, len(s.code))
	for _, n := range outputs {
		needed[n] = true
	}
	var operands []number
	for n := number(len(s.code)) - 1; n >= 0; n-- {
		if !needed[n] {
			continue
		}
		operands = s.operands(n, operands)
		for _, a := range operands {
			needed[a] = true
			readers[a] = append(readers[a], n)
			if s.code[a].op != opConstant {
				missing[n]++
			}
		}
	}
	done := make([]bool, len(s.code))
	stack := slices.Clone(outputs)
	slices.Reverse(stack)
	for len(stack) > 0 {
		n := stack[len(stack)-1]
		operands = s.operands(n, operands)
		if i := slices.IndexFunc(operands, func(a number) bool { return !done[a] }); i >= 0 {
			stack = append(stack, operands[i])
			continue
		}
		stack = stack[:len(stack)-1]
		if done[n] {
			continue
		}
		done[n] = true
		order = append(order, n)
		if s.code[n].op == opConstant {
			continue
		}
		for _, r := range readers[n] {
			missing[r]--
			if missing[r] == 0 && len(readers[n]) <= few {
				stack = append(stack, r)
			}
		}
	}
	return order, readers
}

// program gives every number a register, which is free again after its last reader.
func (s *scalars) program(dim int, outputs [][]number) *Program {
	order, readers := s.ordered(slices.Concat(outputs...))
	readsLeft := make([]int, len(s.code))
	for _, n := range order {
		readsLeft[n] = len(readers[n])
	}
	for _, n := range slices.Concat(outputs...) {
		readsLeft[n]++
	}
	p := &Program{dim: dim, registers: dim}
	place := make([]int32, len(s.code))
	var free, operands []int32
	allocate := func(n number) {
		if len(free) == 0 {
			free = append(free, int32(p.registers))
			p.registers++
		}
		place[n], free = free[len(free)-1], free[:len(free)-1]
	}
	releaseOperands := func(n number) {
		operands = s.operands(n, operands)
		for _, a := range operands {
			readsLeft[a]--
			if readsLeft[a] == 0 && s.code[a].op != opInput {
				free = append(free, place[a])
			}
		}
	}
	at := func(n number) int32 {
		if n == none {
			return 0
		}
		return place[n]
	}
	placesOf := func(numbers []number) []int32 {
		registers := make([]int32, len(numbers))
		for i, n := range numbers {
			registers[i] = place[n]
		}
		return registers
	}
	for _, n := range order {
		switch in := s.code[n]; in.op {
		case opInput:
			place[n] = int32(in.k)
		case opTileOutput: // its tile has written it
		case opTile:
			t := s.tiles[int(in.k)]
			for _, output := range t.outputs { // before operands are released: later panels read them again
				allocate(output)
			}
			releaseOperands(n)
			for _, output := range t.outputs {
				if readsLeft[output] == 0 {
					free = append(free, place[output])
				}
			}
			p.code = append(p.code, instruction{op: opTile, k: float64(len(p.tiles))})
			p.tiles = append(p.tiles, tile{placesOf(t.inputs), placesOf(t.addends), placesOf(t.outputs), t.weights})
			p.weights += len(t.weights)
		default:
			releaseOperands(n)
			allocate(n)
			p.code = append(p.code, instruction{in.op, place[n], at(in.a), at(in.b), at(in.c), in.k})
		}
	}
	for _, numbers := range outputs {
		p.outputs = append(p.outputs, placesOf(numbers))
	}
	return p
}
