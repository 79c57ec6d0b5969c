package dense

import (
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// This file applies the kernels of package lanes to aligned arrays [features][rows], whose rows fill whole vectors.

const vectorBytes = 4 * lanes.Lanes

// calculator runs one kernel at a time on arrays of one shape.
type calculator struct {
	set               *lanes.Set
	features, vectors int
	ops               [1]lanes.Op
}

// operand is an array with its bytes from feature to feature and from vector to vector.
type operand struct {
	at              unsafe.Pointer
	feature, vector int32
}

// perFeature is an operand of [spread] numbers, perRow one with a number for each row, and constant one of a single spread number.
func perFeature(v []float32) operand { return operand{pointer(v), vectorBytes, 0} }
func perRow(v []float32) operand     { return operand{pointer(v), 0, vectorBytes} }
func constant(v []float32) operand   { return operand{pointer(v), 0, 0} }

// whole is an operand of the calculator's shape.
func (c *calculator) whole(v []float32) operand {
	return operand{pointer(v), int32(c.vectors * vectorBytes), vectorBytes}
}

// shape sets that of the arrays, and returns their size in numbers.
func (c *calculator) shape(features, rows int) int {
	c.features, c.vectors = features, padded(rows)/lanes.Lanes
	return features * padded(rows)
}

// apply writes an elementwise function of one to three operands into out. A single operand must be whole.
func (c *calculator) apply(k lanes.Kernel, out []float32, in ...operand) {
	a, b, last := in[0], in[len(in)/2], in[len(in)-1]
	c.run(k, lanes.Op{Out: pointer(out), A: a.at, B: b.at, C: last.at, N: int64(c.features), M: int64(c.vectors),
		FA: a.feature, VA: a.vector, FB: b.feature, VB: b.vector, FC: last.feature, VC: last.vector})
}

// reduce combines the features of a, and writes a number for each row.
func (c *calculator) reduce(k lanes.Kernel, out, a []float32) {
	c.run(k, lanes.Op{Out: pointer(out), A: pointer(a), N: 1, M: int64(c.vectors), X: int64(c.features), Y: 1})
}

// load turns n rows [n·features] into an array. Its further rows repeat the last.
func (c *calculator) load(out, rows []float32, n, features int) {
	c.run(lanes.Load, lanes.Op{Out: pointer(out), A: pointer(rows), N: int64(features), M: int64(c.vectors), X: int64(n), Y: 1})
}

// sumProducts writes Σ a[i]·b[j] over all rows into out, [n·m], for n features of a and m of b. partial has room for n·m vectors.
func (c *calculator) sumProducts(out, partial []float32, a operand, n int, b operand, m int) {
	c.run(lanes.Pairs, lanes.Op{Out: pointer(partial), A: a.at, B: b.at, N: int64(n), M: 1, X: int64(c.vectors), Z: int64(m),
		FA: a.feature, VA: a.vector, FB: b.feature, VB: b.vector})
	c.run(lanes.Gather, lanes.Op{Out: pointer(out), A: pointer(partial), N: int64(n * m)})
}

func (c *calculator) run(k lanes.Kernel, o lanes.Op) {
	c.ops[0] = c.set.Op(k, o)
	c.set.Run(c.ops[:], 0)
}

// padded rounds a number of rows up to whole vectors.
func padded(n int) int { return (n + lanes.Lanes - 1) / lanes.Lanes * lanes.Lanes }

// spread returns a vector for each number, which has it in all lanes.
func spread[T float32 | float64](numbers ...T) []float32 {
	out := aligned(len(numbers) * lanes.Lanes)
	for i, number := range numbers {
		v := float32(number)
		*(*[lanes.Lanes]float32)(out[i*lanes.Lanes:]) = [lanes.Lanes]float32{v, v, v, v, v, v, v, v, v, v, v, v, v, v, v, v}
	}
	return out
}

// Log1p replaces each number x by log(1 + x).
func Log1p(v []float32) {
	if len(v) == 0 {
		return
	}
	memory := takeScratch()
	defer scratches.Put(memory)
	x := grow(&memory.result, memory.shape(1, len(v)))
	copy(x, v)
	memory.apply(lanes.Log1p, x, memory.whole(x))
	copy(v, x)
}

func pointer(v []float32) unsafe.Pointer { return unsafe.Pointer(&v[0]) }
