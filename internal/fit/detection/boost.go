package detection

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

const (
	numTrees     = 40
	maxDepth     = 6
	learningRate = 0.2
	minLeafRows  = 10
	ridge        = 1.0 // added to the Hessian of a leaf
	maxColumns   = 128 // that one tree may split, chosen at random
)

// gradient has the first two derivatives of the logistic loss, summed over some rows.
type gradient struct {
	first, second float64
	rows          int
}

func (g *gradient) add(other gradient) {
	g.first += other.first
	g.second += other.second
	g.rows += other.rows
}

// gain is twice the decrease of the loss by a Newton step.
func (g gradient) gain() float64 { return g.first * g.first / (g.second + ridge) }

// booster grows trees. It keeps only their sum at each row.
type booster struct {
	columns   []column // of the current tree
	gradients []gradient
	logits    []float64
}

// boost fits gradient-boosted trees with Newton steps to the rows train, and returns the logits of the rows held. The two are disjoint and
// cover all rows. Rows from firstPositive on are the positive class.
func boost(columns []column, firstPositive int, train, held []int, stream *rng.Stream) []float64 {
	n := len(train) + len(held)
	b := booster{gradients: make([]gradient, n), logits: make([]float64, n)}
	prior := math.Log(float64(n-firstPositive) / float64(firstPositive))
	for range numTrees {
		for _, i := range train {
			p := 1 / (1 + math.Exp(-prior-b.logits[i]))
			b.gradients[i] = gradient{first: p, second: p * (1 - p), rows: 1}
			if i >= firstPositive {
				b.gradients[i].first--
			}
		}
		b.columns = b.columns[:0]
		for _, j := range stream.Perm(len(columns))[:min(len(columns), maxColumns)] {
			b.columns = append(b.columns, columns[j])
		}
		b.grow(slices.Clone(train), slices.Clone(held), maxDepth)
	}
	out := make([]float64, len(held))
	for k, i := range held {
		out[k] = b.logits[i]
	}
	return out
}

// grow adds a tree of at most the given depth to the logits. It reorders train and held.
func (b *booster) grow(train, held []int, depth int) {
	var total gradient
	for _, i := range train {
		total.add(b.gradients[i])
	}
	if depth > 0 && len(train) >= 2*minLeafRows {
		if s, ok := b.bestSplit(train, total); ok {
			trainLeft := s.partition(train)
			heldLeft := s.partition(held)
			b.grow(train[:trainLeft], held[:heldLeft], depth-1)
			b.grow(train[trainLeft:], held[heldLeft:], depth-1)
			return
		}
	}
	step := -learningRate * total.first / (total.second + ridge)
	for _, rows := range [][]int{train, held} {
		for _, i := range rows {
			b.logits[i] += step
		}
	}
}

// split sends the rows with a bin up to last to the left.
type split struct {
	bins []uint8
	last uint8
}

// partition moves the left rows to the front, and returns their number.
func (s split) partition(rows []int) (left int) {
	for k, i := range rows {
		if s.bins[i] <= s.last {
			rows[left], rows[k] = rows[k], rows[left]
			left++
		}
	}
	return left
}

// bestSplit returns the split that lowers the loss most; ok is false if none lowers it.
func (b *booster) bestSplit(rows []int, total gradient) (best split, ok bool) {
	bestGain := total.gain()
	var buffer [maxBins]gradient
	for _, c := range b.columns {
		histogram := buffer[:c.numBins]
		clear(histogram)
		for _, i := range rows {
			histogram[c.bins[i]].add(b.gradients[i])
		}
		var left gradient
		for bin, sum := range histogram {
			left.add(sum)
			right := gradient{total.first - left.first, total.second - left.second, total.rows - left.rows}
			if sum.rows == 0 || min(left.rows, right.rows) < minLeafRows {
				continue
			}
			gain := left.gain() + right.gain()
			if gain > bestGain {
				best = split{c.bins, uint8(bin)}
				bestGain = gain
			}
		}
	}
	return best, best.bins != nil
}
