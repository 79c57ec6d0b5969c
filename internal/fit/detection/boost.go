package detection

import (
	"cmp"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

const (
	numTrees   = 40 // of a test
	maxDepth   = 6
	maxColumns = 128 // that one tree may split, chosen at random
)

// settings say how trees are grown.
type settings struct {
	rate        float64
	ridge       float64 // added to the Hessian of a leaf
	minLeafRows int
	maxStep     float64 // limits a Newton step, before the rate
}

var testSettings = settings{rate: 0.2, ridge: 1, minLeafRows: 10, maxStep: math.Inf(1)}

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

func (g gradient) without(other gradient) gradient {
	return gradient{g.first - other.first, g.second - other.second, g.rows - other.rows}
}

// gain is twice the decrease of the loss by a Newton step.
func (s settings) gain(g gradient) float64 { return g.first * g.first / (g.second + s.ridge) }

// step is the change of the logits of a leaf.
func (s settings) step(g gradient) float64 {
	return min(max(-s.rate*g.first/(g.second+s.ridge), -s.rate*s.maxStep), s.rate*s.maxStep)
}

// booster grows gradient-boosted trees with Newton steps, and keeps their sum at each row.
type booster struct {
	settings
	columns   []column // of the current tree
	gradients []gradient
	logits    []float64 // without the log ratio of the sizes of the classes
	spare     []int     // for partition
}

func newBooster(s settings, rows int) booster {
	return booster{settings: s, gradients: make([]gradient, rows), logits: make([]float64, rows), spare: make([]int, rows)}
}

// node is a leaf, or with a split the root of a subtree.
type node struct {
	rows        []int    // that were fitted
	total       gradient // of these
	split       *split
	left, right *node
}

// boost fits the trees of a test to the rows train, and returns the logits of the rows held. The two are disjoint and cover all rows. Rows
// from firstPositive on are the positive class. It adds to importance [dim], see [Result.Importance].
func boost(columns []column, firstPositive int, train, held []int, importance []float64, stream *rng.Stream) []float64 {
	b := newBooster(testSettings, len(train)+len(held))
	for range numTrees {
		b.beginTree(columns, firstPositive, stream)
		top := b.grow(train, nil)
		b.add(top)
		b.addHeld(top, slices.Clone(held), importance)
	}
	out := make([]float64, len(held))
	for k, i := range held {
		out[k] = b.logits[i]
	}
	return out
}

// beginTree computes the gradients, and chooses among the columns. Rows from firstPositive on are the positive class.
func (b *booster) beginTree(columns []column, firstPositive int, stream *rng.Stream) {
	prior := math.Log(float64(len(b.logits)-firstPositive) / float64(firstPositive))
	for i, logit := range b.logits {
		p := 1 / (1 + math.Exp(-prior-logit))
		b.gradients[i] = gradient{first: p, second: p * (1 - p), rows: 1}
		if i >= firstPositive {
			b.gradients[i].first--
		}
	}
	b.columns = b.columns[:0]
	for _, j := range stream.Perm(len(columns))[:min(len(columns), maxColumns)] {
		b.columns = append(b.columns, columns[j])
	}
}

func (b *booster) sum(rows []int) (total gradient) {
	for _, i := range rows {
		total.add(b.gradients[i])
	}
	return total
}

// grow returns a tree for some rows. If first is not nil, the first split is by one of these columns, even if it does not lower the loss.
func (b *booster) grow(rows []int, first []column) *node {
	top, histograms := &node{rows: slices.Clone(rows), total: b.sum(rows)}, b.histograms(rows, b.columns)
	s := b.bestSplit(b.columns, histograms, top.total, 0)
	if first != nil {
		s = b.bestSplit(first, b.histograms(rows, first), top.total, math.Inf(-1))
	}
	b.growFrom(top, histograms, s, maxDepth)
	return top
}

// growFrom splits a leaf by s, unless that is nil, and goes on with its children. It overwrites the leaf's histograms.
func (b *booster) growFrom(n *node, histograms []gradient, s *split, depth int) {
	if s == nil {
		return
	}
	count := s.partition(n.rows, b.spare)
	n.split, n.left, n.right = s, &node{rows: n.rows[:count], total: s.total}, &node{rows: n.rows[count:], total: n.total.without(s.total)}
	if depth == 1 {
		return
	}
	small, large := n.left, n.right
	if len(small.rows) > len(large.rows) {
		small, large = large, small
	}
	ofSmall := b.histograms(small.rows, b.columns)
	for bin, sum := range ofSmall {
		histograms[bin] = histograms[bin].without(sum)
	}
	b.growFrom(small, ofSmall, b.bestSplit(b.columns, ofSmall, small.total, 0), depth-1)
	b.growFrom(large, histograms, b.bestSplit(b.columns, histograms, large.total, 0), depth-1)
}

// histograms returns the sums of some rows in the bins of the columns, one column after another.
func (b *booster) histograms(rows []int, columns []column) []gradient {
	size := 0
	for _, c := range columns {
		size += c.numBins
	}
	out := make([]gradient, size)
	rest := out
	take := func(c column) (bins []uint8, sums []gradient) {
		sums, rest = rest[:c.numBins], rest[c.numBins:]
		return c.bins[:len(b.gradients)], sums
	}
	for ; len(columns) >= 3; columns = columns[3:] { // The sums of one column often wait for each other.
		bins0, sums0 := take(columns[0])
		bins1, sums1 := take(columns[1])
		bins2, sums2 := take(columns[2])
		for _, i := range rows {
			g := b.gradients[i]
			sums0[bins0[i]].add(g)
			sums1[bins1[i]].add(g)
			sums2[bins2[i]].add(g)
		}
	}
	for _, c := range columns {
		bins, sums := take(c)
		for _, i := range rows {
			sums[bins[i]].add(b.gradients[i])
		}
	}
	return out
}

// add adds a tree to the logits of the rows that it was fitted to.
func (b *booster) add(n *node) {
	if n.split != nil {
		b.add(n.left)
		b.add(n.right)
		return
	}
	b.shift(n.rows, b.step(n.total))
}

// addHeld adds a tree to the logits of other rows, which it reorders, and adds to the importance of its columns.
func (b *booster) addHeld(n *node, rows []int, importance []float64) {
	if n.split == nil {
		b.shift(rows, b.step(n.total))
		return
	}
	count := n.split.partition(rows, b.spare)
	importance[n.split.index] += (b.step(n.total) - b.step(n.left.total)) * b.sum(rows[:count]).first
	importance[n.split.index] += (b.step(n.total) - b.step(n.right.total)) * b.sum(rows[count:]).first
	b.addHeld(n.left, rows[:count], importance)
	b.addHeld(n.right, rows[count:], importance)
}

func (b *booster) shift(rows []int, step float64) {
	for _, i := range rows {
		b.logits[i] += step
	}
}

// split sends the rows of some bins of a column to the left.
type split struct {
	column
	left  [maxBins]bool
	total gradient // of the left rows
	gain  float64  // over no split
}

// partition moves the left rows to the front, and returns their number. It keeps their order, in which memory is read fastest.
func (s *split) partition(rows, spare []int) (left int) {
	right := 0
	for _, i := range rows { // without a branch, which could not be predicted
		rows[left], spare[right] = i, i
		isLeft := 0
		if s.left[s.bins[i]] {
			isLeft = 1
		}
		left += isLeft
		right += 1 - isLeft
	}
	copy(rows[left:], spare[:right])
	return left
}

// bestSplit returns the split by one of the columns that lowers the loss most; nil if none gains more than minGain.
func (b *booster) bestSplit(columns []column, histograms []gradient, total gradient, minGain float64) *split {
	if total.rows < 2*b.minLeafRows {
		return nil
	}
	var best split
	bestGain, order := b.gain(total)+minGain, make([]int, 0, maxBins)
	for _, c := range columns {
		histogram := histograms[:c.numBins]
		histograms = histograms[c.numBins:]
		var left, bestLeft gradient
		order = b.appendOrder(order[:0], c, histogram)
		last := -1
		for k, bin := range order {
			left.add(histogram[bin])
			right := total.without(left)
			if min(left.rows, right.rows) < b.minLeafRows {
				continue
			}
			if gain := b.gain(left) + b.gain(right); gain > bestGain {
				last, bestGain, bestLeft = k, gain, left
			}
		}
		if last >= 0 {
			best = c.splitAfter(order[:last+1])
			best.total, best.gain = bestLeft, bestGain-b.gain(total)
		}
	}
	if best.bins == nil {
		return nil
	}
	return &best
}

// appendOrder appends the bins after which a split is tried. Categories are sorted by their steps, so that a split can take any set of
// them; rare ones stay on the right, since their steps are mostly noise.
func (b *booster) appendOrder(order []int, c column, histogram []gradient) []int {
	for bin, sum := range histogram {
		if sum.rows >= b.minLeafRows || sum.rows > 0 && !c.unordered {
			order = append(order, bin)
		}
	}
	if c.unordered {
		slices.SortStableFunc(order, func(i, j int) int { return cmp.Compare(b.step(histogram[i]), b.step(histogram[j])) })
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
