package detection

import (
	"cmp"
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

// step is the change of the logits of a leaf.
func (g gradient) step() float64 { return -learningRate * g.first / (g.second + ridge) }

// booster grows trees. It keeps only their sum at each row.
type booster struct {
	columns    []column // of the current tree
	gradients  []gradient
	logits     []float64
	importance []float64 // see [Result.Importance]
}

// boost fits gradient-boosted trees with Newton steps to the rows train, and returns the logits of the rows held. The two are disjoint and
// cover all rows. Rows from firstPositive on are the positive class. It adds to importance [dim].
func boost(columns []column, firstPositive int, train, held []int, importance []float64, stream *rng.Stream) []float64 {
	n := len(train) + len(held)
	b := booster{gradients: make([]gradient, n), logits: make([]float64, n), importance: importance}
	prior := math.Log(float64(n-firstPositive) / float64(firstPositive))
	for range numTrees {
		for i := range n {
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
		b.grow(slices.Clone(train), slices.Clone(held), b.sum(train), maxDepth)
	}
	out := make([]float64, len(held))
	for k, i := range held {
		out[k] = b.logits[i]
	}
	return out
}

func (b *booster) sum(rows []int) (total gradient) {
	for _, i := range rows {
		total.add(b.gradients[i])
	}
	return total
}

// grow adds a tree of at most the given depth to the logits. total is the sum over train. It reorders train and held.
func (b *booster) grow(train, held []int, total gradient, depth int) {
	if depth > 0 && len(train) >= 2*minLeafRows {
		if s, ok := b.bestSplit(train, total); ok {
			trainLeft := s.partition(train)
			heldLeft := s.partition(held)
			left, right := b.sum(train[:trainLeft]), b.sum(train[trainLeft:])
			b.importance[s.index] += (total.step() - left.step()) * b.sum(held[:heldLeft]).first
			b.importance[s.index] += (total.step() - right.step()) * b.sum(held[heldLeft:]).first
			b.grow(train[:trainLeft], held[:heldLeft], left, depth-1)
			b.grow(train[trainLeft:], held[heldLeft:], right, depth-1)
			return
		}
	}
	step := total.step()
	for _, rows := range [][]int{train, held} {
		for _, i := range rows {
			b.logits[i] += step
		}
	}
}

// split sends the rows of some bins of a column to the left.
type split struct {
	column
	left [maxBins]bool
}

// partition moves the left rows to the front, and returns their number.
func (s *split) partition(rows []int) (left int) {
	for k, i := range rows {
		if s.left[s.bins[i]] {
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
	order := make([]int, 0, maxBins)
	for _, c := range b.columns {
		histogram := buffer[:c.numBins]
		clear(histogram)
		for _, i := range rows {
			histogram[c.bins[i]].add(b.gradients[i])
		}
		var left gradient
		order = c.appendOrder(order[:0], histogram)
		last := -1
		for k, bin := range order {
			left.add(histogram[bin])
			right := gradient{total.first - left.first, total.second - left.second, total.rows - left.rows}
			if min(left.rows, right.rows) < minLeafRows {
				continue
			}
			gain := left.gain() + right.gain()
			if gain > bestGain {
				last = k
				bestGain = gain
			}
		}
		if last >= 0 {
			best = c.splitAfter(order[:last+1])
		}
	}
	return best, best.bins != nil
}

// appendOrder appends the bins after which a split is tried. Categories are sorted by their steps, so that a split can take any set of
// them; rare ones stay on the right, since their steps are mostly noise.
func (c column) appendOrder(order []int, histogram []gradient) []int {
	for bin, sum := range histogram {
		if sum.rows >= minLeafRows || sum.rows > 0 && !c.unordered {
			order = append(order, bin)
		}
	}
	if c.unordered {
		slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(histogram[a].step(), histogram[b].step()) })
	}
	return order
}

// splitAfter returns the split with these bins on the left, and for numbers the empty ones below them too.
func (c column) splitAfter(bins []int) split {
	s := split{column: c}
	for _, bin := range bins {
		s.left[bin] = true
	}
	if !c.unordered {
		for bin := range bins[len(bins)-1] {
			s.left[bin] = true
		}
	}
	return s
}
