package blocks

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// cost returns the approximate time of an operation in nanoseconds.
func (i *instr) cost() float64 {
	numbers := float64(i.op.N * max(1, i.op.M) * lanes.Lanes)
	switch i.kernel {
	case lanes.Product:
		return numbers * lanes.Panel * float64(i.op.X*i.op.Y) / 30
	case lanes.Across:
		return numbers * lanes.Lanes * float64(i.op.Y) / 30
	case lanes.Convolve:
		return numbers * lanes.Panel * taps * float64(i.op.X*int64(i.op.VA)*int64(i.op.VB)) / 30
	case lanes.ConvolveAcross:
		return float64(i.op.M*i.op.Y*int64(i.op.VA)*int64(i.op.VB)) * lanes.Lanes * lanes.Lanes * lanes.Panel / 30
	case lanes.Formula:
		return numbers * float64(len(i.steps)) / 4
	case lanes.Pack:
		return float64(i.op.N*i.op.X) / 2
	case lanes.Pairs:
		return numbers * float64(i.op.X*i.op.Z) / 10
	case lanes.Sum, lanes.Most, lanes.Least, lanes.Multiply:
		return numbers * float64(i.op.X*i.op.Y) / 4
	}
	return numbers
}

// grain is how an operation can be divided: into entries that are computed separately.
type grain struct {
	entries            int
	out, a, b, c, d, e int // bytes from entry to entry of each operand; 0 if all entries use all of it
	first              int // entry at which the operation begins, where its operands begin with entry 0
	beyond             int // bytes that may be written after the last entry, see lanes.Product
}

func (i *instr) grain() grain {
	feature := int(i.op.M) * vector
	n, x, y, z := int(i.op.N), int(i.op.X), int(i.op.Y), int(i.op.Z)
	switch k := i.kernel; {
	case k <= lanes.Truth || i.activates():
		return grain{entries: n, out: feature, a: feature, c: feature}
	case k <= lanes.MulSub && x == 1:
		return grain{entries: n, out: feature, a: feature, b: feature, c: feature}
	case k <= lanes.MulSub:
		return grain{entries: n, out: feature, a: int(i.op.FA), b: int(i.op.FB), c: int(i.op.FC)}
	}
	switch i.kernel {
	case lanes.Product:
		g := grain{entries: n, out: lanes.Panel * feature, b: lanes.Panel * x * 4, c: lanes.Panel * 4}
		if y > 1 {
			g = grain{entries: y, out: z * feature, a: x * feature, beyond: (n*lanes.Panel - z) * feature}
		}
		g.d, g.e = g.out/feature*int(i.op.FB), g.out/feature*int(i.op.FC)
		if i.op.VA == lanes.Gathered { // A part with one entry keeps its operand whole too.
			g.a, g.d = 0, 0
			if y > 1 {
				g.d = 4 * x
			}
		}
		return g
	case lanes.Convolve:
		return grain{entries: int(i.op.VB), out: int(i.op.VA) * z * feature, first: int(i.op.FB), beyond: (n*lanes.Panel - z) * feature}
	case lanes.ConvolveAcross:
		return grain{entries: 1, out: n * y * vector}
	case lanes.Across:
		return grain{entries: (n + lanes.Panel - 1) / lanes.Panel, out: lanes.Panel * y * vector, a: lanes.Panel * feature}
	case lanes.Turn:
		return grain{entries: 1, out: feature * up(n, y) * y, a: n * feature}
	case lanes.Load:
		return grain{entries: y, out: n * feature, a: 4 * x * n}
	case lanes.Store:
		return grain{entries: y, out: 4 * x * n, a: n * feature}
	case lanes.Move:
		return grain{entries: n, out: feature, c: 4}
	case lanes.Sum, lanes.Multiply, lanes.Most, lanes.Least:
		return grain{entries: n, out: y * feature, a: x * y * feature}
	case lanes.Total:
		return grain{entries: n, out: vector, a: feature}
	case lanes.Formula:
		return grain{entries: n}
	case lanes.Pairs:
		return grain{entries: n, out: z * feature, a: int(i.op.FA)}
	}
	return grain{entries: 1}
}

// part returns the operation for the entries from one to another.
func (i instr) part(from, to int) instr {
	g, n := i.grain(), int64(to-from)
	switch i.kernel {
	case lanes.Convolve:
		i.op.FB, i.op.VB = i.op.FB+int32(from), int32(n)
		return i
	case lanes.Product:
		if i.op.Y > 1 {
			i.op.Y = n
		} else {
			i.op.N, i.op.Z = n, min(n*lanes.Panel, i.op.Z-int64(from)*lanes.Panel)
		}
	case lanes.Across:
		i.op.N = min(n*lanes.Panel, i.op.N-int64(from)*lanes.Panel)
	case lanes.Load, lanes.Store:
		i.op.Y = n
	case lanes.Formula:
		i.op.N, i.steps = n, fromStrip(i.steps, from)
	default:
		i.op.N = n
	}
	i.out, i.a, i.b, i.c = i.out.plus(from*g.out), i.a.plus(from*g.a), i.b.plus(from*g.b), i.c.plus(from*g.c)
	i.d, i.e = i.d.plus(from*g.d), i.e.plus(from*g.e)
	return i
}

// short divides an operation into parts that take at most some nanoseconds, if possible.
func (i instr) short(maxWork float64) (all []instr) {
	cost, entries := i.cost(), i.grain().entries
	if cost <= maxWork || entries == 1 { // the N of an operation without parts does not count entries, so part must not set it
		return []instr{i}
	}
	step := max(1, int(maxWork/cost*float64(entries)))
	for from := 0; from < entries; from += step {
		all = append(all, i.part(from, min(from+step, entries)))
	}
	return all
}

// divided returns the parts of an operation between cuts, for several threads: none writes where another one does. For that, the last entry of a part is
// computed aside if more may be written after it.
func (i instr) divided(cuts []int, aside []ref) [][]instr {
	g, all := i.grain(), make([][]instr, len(cuts)-1)
	for p := range all {
		from, to := cuts[p], cuts[p+1]
		if from == to {
			continue
		}
		if g.beyond == 0 || to == g.entries {
			all[p] = []instr{i.part(from, to)}
			continue
		}
		if from < to-1 {
			all[p] = append(all[p], i.part(from, to-1))
		}
		last := i.part(to-1, to)
		last.out = aside[p]
		made := last.out
		if i.kernel == lanes.Convolve { // as if the image began with the row of pixels above
			above := max(0, last.op.FB-1)
			last.a = last.a.plus(int(above) * int(last.op.VA) * int(last.op.X*last.op.M) * vector)
			last.op.FA, last.op.FB = last.op.FA-above, last.op.FB-above
			made = made.plus(int(last.op.FB) * g.out)
		}
		copied := instr{kernel: lanes.Copy, out: i.out.plus((g.first + to - 1) * g.out), a: made, op: lanes.Op{N: int64(g.out) / (i.op.M * vector), M: i.op.M}}
		all[p] = append(all[p], last, copied)
	}
	return all
}

// besides returns how much memory aside [instr.divided] needs.
func (i *instr) besides() int {
	if g := i.grain(); g.beyond > 0 {
		return 2*g.out + g.beyond
	}
	return 0
}

// activates reports whether an operation is an activation, which also writes its slopes.
func (i *instr) activates() bool { return i.kernel >= lanes.Silu && i.kernel <= lanes.Gelu }

// span is a piece of memory that an operation uses.
type span struct {
	space    space
	from, to int
}

func (s span) meets(t span) bool { return s.space == t.space && s.from < t.to && t.from < s.to }

// spans returns the memory that an operation reads and writes. It needs the places' addresses.
func (i *instr) spans() (reads, writes []span) {
	g := i.grain()
	use := func(r ref, each, beyond int, to *[]span) {
		if r.place == nil || r.space == fixed {
			return
		}
		s := span{r.space, r.at, r.at + r.bytes}
		if each > 0 {
			s.from += r.off + g.first*each
			s.to = min(s.to, s.from+g.entries*each+beyond)
		}
		*to = append(*to, s)
	}
	use(i.out, g.out, g.beyond, &writes)
	use(i.b, g.b, 0, &reads)
	if i.kernel == lanes.Uniforms {
		use(i.d, 0, 0, &writes)
	}
	use(i.d, g.d, 0, &reads)
	use(i.e, g.e, 0, &reads)
	if i.activates() {
		use(i.c, g.c, 0, &writes)
	} else {
		use(i.c, g.c, 0, &reads)
	}
	if i.kernel == lanes.Move { // only the features that it moves
		from := i.sources()
		each := int(i.op.M) * vector
		reads = append(reads, span{i.a.space, i.a.at + i.a.off + max(0, int(slices.Min(from)))*each, i.a.at + i.a.off + (int(slices.Max(from))+1)*each})
		return reads, writes
	}
	use(i.a, g.a, 0, &reads)
	return reads, writes
}
