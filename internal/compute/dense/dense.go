// Package dense multiplies matrices of float32 outside of a graph, with the kernels of package lanes. That is about ten times as fast as
// gonum, and gives the same bits on every processor. Matrices are row-major.
//
//	b := dense.NewFactor(numbers, inner, columns)
//	b.Product(out, a) // out = a·b
//
// It also has the arithmetic of all mixtures on the host: [Mahalanobis] measures rows, [Terms] turns the distances into densities and
// responsibilities, and [Scatter] sums the moments of a component.
package dense

import (
	"slices"
	"sync"
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

const (
	rowsAtOnce = 16 * lanes.Panel // of the left factor, so that a kernel returns within microseconds
	gramRows   = 256              // vectors whose products are summed in float32
)

// Factor is the right factor of products. Several goroutines may use it.
type Factor struct {
	inner, columns int
	width          int       // columns in a strip
	strips         []float32 // [strips][inner][width], padded with zeros
}

// NewFactor copies a matrix [inner·columns].
func NewFactor[T float32 | float64](b []T, inner, columns int) *Factor {
	vectors := min(max(1, lanes.Best().Vectors), (columns+lanes.Lanes-1)/lanes.Lanes)
	f := &Factor{inner: inner, columns: columns, width: vectors * lanes.Lanes}
	f.strips = aligned((columns + f.width - 1) / f.width * f.width * inner)
	for from := 0; from < columns; from += f.width {
		for i := range inner {
			strip := f.strips[from*inner+i*f.width:]
			for j, v := range b[i*columns+from : i*columns+min(from+f.width, columns)] {
				strip[j] = float32(v)
			}
		}
	}
	return f
}

// Product writes a·f into out, [n·columns], for a [n·inner].
func (f *Factor) Product(out, a []float32) { f.product(out, a, len(a)/f.inner, f.inner, 1) }

// product is Product for a left factor of n rows whose element (i, k) is a[i·rowStride + k·innerStride].
func (f *Factor) product(out, a []float32, n, rowStride, innerStride int) {
	set, room := lanes.Best(), min(n, rowsAtOnce)+2*lanes.Panel // kernels write whole panels, and a little beyond them
	memory := takeScratch()
	defer scratches.Put(memory)
	panels := grow(&memory.panels, room*f.inner)
	result := grow(&memory.result, room*f.width)
	bias := grow(&memory.bias, room)
	ops := make([]lanes.Op, 1)
	for first := 0; first < n; first += rowsAtOnce {
		rows := min(rowsAtOnce, n-first)
		ops[0] = set.Op(lanes.Pack, lanes.Op{Out: pointer(panels), A: pointer(a[first*rowStride:]), N: int64(rows), X: int64(f.inner),
			Y: int64(rowStride), Z: int64(innerStride)})
		set.Run(ops, 0)
		for from := 0; from < f.columns; from += f.width {
			ops[0] = set.Op(lanes.Product, lanes.Op{Out: pointer(result), A: pointer(f.strips[from*f.inner:]), B: pointer(panels), C: pointer(bias),
				N: int64((rows + lanes.Panel - 1) / lanes.Panel), M: int64(f.width / lanes.Lanes), X: int64(f.inner), Y: 1, Z: int64(rows)})
			set.Run(ops, 0)
			for i := range rows {
				copy(out[(first+i)*f.columns+from:(first+i+1)*f.columns], result[i*f.width:][:f.width])
			}
		}
	}
}

// scratch is the memory of a product, which takes as long to allocate as a small product to compute. bias stays zero.
type scratch struct {
	calculator
	panels, result, bias []float32
	rows, squares        []float32 // of [Mahalanobis]
	terms, offsets, tops []float32 // of [Terms]
}

// takeScratch returns one that should be put back into scratches.
func takeScratch() *scratch {
	memory := scratches.Get().(*scratch)
	memory.set = lanes.Best()
	return memory
}

var scratches = sync.Pool{New: func() any { return new(scratch) }}

// grow returns an aligned buffer, which it replaces if that has fewer than n numbers.
func grow(buffer *[]float32, n int) []float32 {
	if len(*buffer) < n {
		*buffer = aligned(max(n, len(*buffer)*5/4))
	}
	return *buffer
}

// Gram returns Σ vvᵀ over vectors [count·n], [n·n].
func Gram(vectors []float32, n int) []float64 {
	sum, part := make([]float64, n*n), make([]float32, n*n)
	for block := range slices.Chunk(vectors, gramRows*n) {
		NewFactor(block, len(block)/n, n).product(part, block, n, 1, n)
		for i, v := range part {
			sum[i] += float64(v)
		}
	}
	return sum
}

// Transposed returns the transpose of a matrix with the given number of columns.
func Transposed[T float32 | float64](matrix []T, columns int) []T {
	out, rows := make([]T, len(matrix)), len(matrix)/columns
	for i := range rows {
		for j, v := range matrix[i*columns:][:columns] {
			out[j*rows+i] = v
		}
	}
	return out
}

// InvertLower returns the inverse of a lower triangular matrix [dim·dim], or of a diagonal one [dim], in float64.
func InvertLower(lower []float64, dim int) []float64 {
	out := make([]float64, len(lower))
	if len(lower) == dim {
		for i, v := range lower {
			out[i] = 1 / v
		}
		return out
	}
	for i := range dim { // Whole rows stay in the cache, where the columns of a wide matrix would not.
		row := out[i*dim:][:i+1]
		row[i] = 1
		m := 0
		for ; m+4 <= i; m += 4 { // Four rows at once, with the zeros right of their diagonal.
			f, part := [4]float64(lower[i*dim+m:]), row[:m+4]
			a, b, c, d := out[m*dim:][:len(part)], out[(m+1)*dim:][:len(part)], out[(m+2)*dim:][:len(part)], out[(m+3)*dim:][:len(part)]
			for j, v := range part {
				part[j] = v - float64(f[0]*a[j]) - float64(f[1]*b[j]) - float64(f[2]*c[j]) - float64(f[3]*d[j])
			}
		}
		for ; m < i; m++ {
			for j, v := range out[m*dim:][:m+1] {
				row[j] -= float64(lower[i*dim+m] * v)
			}
		}
		for j := range row {
			row[j] /= lower[i*dim+i]
		}
	}
	return out
}

// aligned returns n zeros that begin at a multiple of 64 bytes.
func aligned(n int) []float32 {
	all := make([]float32, n+lanes.Lanes)
	skip := int(-uintptr(unsafe.Pointer(&all[0])) % 64 / 4)
	return all[skip : skip+n]
}
