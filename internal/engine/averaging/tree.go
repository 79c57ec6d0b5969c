package averaging

import (
	"fmt"
	"math/bits"
)

// tile is the number of elements that are summed at a time, so that partial sums stay in the cache. It is a multiple
// of scaleBlock.
const tile = 1024

// A term is one vector of a sum. read returns its elements [from, from+len(buf)), in buf or in its own memory.
type term interface {
	read(buf []float32, from int) []float32
}

type plain []float32

func (p plain) read(buf []float32, from int) []float32 { return p[from : from+len(buf)] }

// Sum writes Σ_i vectors[i] to dst, [n]. The index is the id of a group or shard; nil is a missing one.
//
// The order of the additions is that of a fixed binary tree over the ids: node k of level l adds the sums of the two halves of the ids
// k·2^l to (k+1)·2^l − 1; an empty half is left out. So the bits depend only on which ids are present. Partial sums are float64, and each
// element is rounded to float32 once.
func Sum(dst []float32, vectors [][]float32) {
	weights := make([]float64, len(vectors))
	for i := range weights {
		weights[i] = 1
	}
	newTree(plains(len(dst), vectors), weights, 1).all(dst)
}

// Mean writes Σ_i w_i·vectors[i] / Σ_i w_i to dst, [n], in the tree of [Sum]. Without weights all count equally. A vector of weight 0 does
// not count, unless all weights are 0: then all count equally. Weights are numbers of chains on the target rung, so that the mean is over
// the negative samples, not over the groups.
//
// The mean of equal vectors is that vector, bit for bit, for weights whose sum is below 2^29. It is an error if there is no vector.
func Mean(dst []float32, vectors [][]float32, weights []int) error {
	mean, err := newMean(plains(len(dst), vectors), weights)
	if err == nil {
		mean.all(dst)
	}
	return err
}

func newMean(terms []term, weights []int) (*tree, error) {
	if weights != nil && len(weights) != len(terms) {
		panic(fmt.Sprintf("averaging: mean of %d vectors with %d weights", len(terms), len(weights)))
	}
	w := make([]float64, len(terms))
	var total float64
	for i := range weights {
		if weights[i] < 0 {
			return nil, fmt.Errorf("averaging: mean: weight %d of vector %d, want 0 or more", weights[i], i)
		}
		if terms[i] != nil {
			w[i] = float64(weights[i])
			total += w[i]
		}
	}
	if total == 0 {
		for i := range terms {
			if terms[i] != nil {
				w[i] = 1
				total++
			}
		}
	}
	if total == 0 {
		return nil, fmt.Errorf("averaging: mean: none of %d vectors is there, want at least one", len(terms))
	}
	return newTree(terms, w, total), nil
}

func plains(n int, vectors [][]float32) []term {
	terms := make([]term, len(vectors))
	for i, v := range vectors {
		if v == nil {
			continue
		}
		if len(v) != n {
			panic(fmt.Sprintf("averaging: vector %d has %d elements, want %d", i, len(v), n))
		}
		terms[i] = plain(v)
	}
	return terms
}

// tree is the weighted sum of terms over total, a [term] itself.
type tree struct {
	terms   []term
	weights []float64
	total   float64
	buf     []float32   // [4·tile], decoded elements
	partial [][]float64 // by level, [tile]
}

func newTree(terms []term, weights []float64, total float64) *tree {
	t := &tree{terms: terms, weights: weights, total: total, buf: make([]float32, 4*tile)}
	for range bits.Len(uint(max(len(terms), 1)-1)) + 1 {
		t.partial = append(t.partial, make([]float64, tile))
	}
	return t
}

// all writes every element to dst.
func (t *tree) all(dst []float32) {
	for from := 0; from < len(dst); from += tile {
		t.read(dst[from:min(from+tile, len(dst))], from)
	}
}

// read writes at most a tile of elements to dst.
func (t *tree) read(dst []float32, from int) []float32 {
	top := len(t.partial) - 1
	if !t.node(top, 0, from, len(dst)) {
		clear(dst)
		return dst
	}
	quotient(dst, t.partial[top], t.total)
	return dst
}

// node puts the sum over 2^level ids, starting at id, into partial[level][:n], and reports whether any of them is present.
func (t *tree) node(level, id, from, n int) bool {
	if id >= len(t.terms) {
		return false
	}
	if level == 0 {
		w := t.weights[id]
		if t.terms[id] == nil || w == 0 {
			return false
		}
		out := t.partial[0][:n]
		for i, v := range t.terms[id].read(t.buf[:n], from)[:n] {
			out[i] = w * float64(v)
		}
		return true
	}
	if level == 2 && t.four(id, from, n) {
		return true
	}
	lower := t.node(level-1, id, from, n)
	t.lift(level) // makes room for the upper half
	upper := t.node(level-1, id+1<<(level-1), from, n)
	switch {
	case !upper:
		return lower
	case !lower:
		t.lift(level)
		return true
	}
	add(t.partial[level][:n], t.partial[level-1])
	return true
}

// four does the work of node for level 2 if all four terms are present, in one pass over them instead of six.
func (t *tree) four(id, from, n int) bool {
	if id+4 > len(t.terms) {
		return false
	}
	for i := id; i < id+4; i++ {
		if t.terms[i] == nil || t.weights[i] == 0 {
			return false
		}
	}
	var x [4][]float32
	for i := range x {
		x[i] = t.terms[id+i].read(t.buf[i*tile:i*tile+n], from)
	}
	weighFour(t.partial[2][:n], &x, (*[4]float64)(t.weights[id:]))
	return true
}

// lift moves a partial sum one level up, by swapping the two buffers.
func (t *tree) lift(level int) {
	t.partial[level], t.partial[level-1] = t.partial[level-1], t.partial[level]
}
