package diagnostics

import (
	"math"
	"math/bits"

	"gonum.org/v1/gonum/floats"
)

// points are the rows between which MMD2From takes distances. Rows of 0 and 1, as discrete states are, take a bit for each number.
type points struct {
	numbers [][]float64 // nil if there are bits
	bits    [][]uint64
}

// readPoints reads n rows of dim numbers.
func readPoints(n, dim int, read func(out []float64, i int)) (p points) {
	row := make([]float64, dim)
	for i := range n {
		read(row, i)
		words := packBits(row)
		if words == nil {
			p = points{numbers: make([][]float64, n)}
			break
		}
		p.bits = append(p.bits, words)
	}
	for i := range p.numbers {
		p.numbers[i] = make([]float64, dim)
		read(p.numbers[i], i)
	}
	return p
}

// packBits returns nil unless all numbers are 0 or 1.
func packBits(row []float64) []uint64 {
	words := make([]uint64, (len(row)+63)/64)
	for j, v := range row {
		if v == 1 {
			words[j/64] |= 1 << (j % 64)
		} else if v != 0 {
			return nil
		}
	}
	return words
}

// differing counts the bits in which two rows differ.
func (p points) differing(i, j int) (n int) {
	other := p.bits[j]
	for k, word := range p.bits[i] {
		n += bits.OnesCount64(word ^ other[k])
	}
	return n
}

func (p points) distance(i, j int) float64 {
	if p.bits != nil {
		return math.Sqrt(float64(p.differing(i, j)))
	}
	return floats.Distance(p.numbers[i], p.numbers[j], 2)
}

// kernel returns a function for the bandwidth h that writes the kernel between row i and each of the first len(out) rows to out.
func (p points) kernel(h float64) func(out []float64, i int) {
	if p.bits != nil {
		known := make([]float64, 64*len(p.bits[0])+1)
		for n := range known {
			known[n] = float64(n)
		}
		gaussians(known, h)
		return func(out []float64, i int) {
			for j := range out {
				out[j] = known[p.differing(i, j)]
			}
		}
	}
	return func(out []float64, i int) {
		a := p.numbers[i]
		row := func(j int) []float64 { return p.numbers[min(j, len(out)-1)] }
		for j := 0; j < len(out); j += 4 { // Each addition of one sum waits for the one before.
			b, c, d, e := row(j)[:len(a)], row(j + 1)[:len(a)], row(j + 2)[:len(a)], row(j + 3)[:len(a)]
			var toB, toC, toD, toE float64
			for k, v := range a {
				toB += (v - b[k]) * (v - b[k])
				toC += (v - c[k]) * (v - c[k])
				toD += (v - d[k]) * (v - d[k])
				toE += (v - e[k]) * (v - e[k])
			}
			copy(out[j:], []float64{toB, toC, toD, toE})
		}
		gaussians(out, h)
	}
}
