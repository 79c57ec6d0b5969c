package columns

import "math"

// layout has the nodes of all trees in a form that a row descends without branches, one level of all trees at a time. The processor cannot
// predict the way through a tree, so that is several times faster than [Tree.At].
type layout struct {
	steps  []step
	values []float64   // of each node
	roots  []int32     // of each tree
	masks  []valueMask // the first is empty
	depth  int
}

// step is a node. A row goes right if its cell is above threshold, or in the mask. A leaf leads to itself.
type step struct {
	threshold    float64
	next         [2]int32
	column, mask int32
}

// maxTreeCategories is the number of values that a split by a category can tell apart. Later ones count as the last.
const maxTreeCategories = 256

// valueMask has a bit for each value of a category.
type valueMask [maxTreeCategories / 64]uint64

// newLayout returns the layout of valid trees.
func newLayout(trees []Tree) layout {
	l := layout{masks: []valueMask{{}}}
	for _, t := range trees {
		root, depths := int32(len(l.steps)), make([]int, len(t))
		l.roots = append(l.roots, root)
		for at, n := range t {
			s := step{next: [2]int32{root + int32(at), root + int32(at)}}
			if n.Right != 0 {
				s = step{threshold: n.Threshold, next: [2]int32{root + int32(at) + 1, root + int32(n.Right)}, column: int32(n.Column)}
				depths[at+1], depths[n.Right] = max(depths[at+1], depths[at]+1), max(depths[n.Right], depths[at]+1)
			}
			if n.Right != 0 && len(n.Categories) > 0 {
				s.threshold, s.mask = math.Inf(1), int32(len(l.masks))
				l.masks = append(l.masks, maskWithout(n.Categories))
			}
			l.steps, l.values, l.depth = append(l.steps, s), append(l.values, n.Value), max(l.depth, depths[at])
		}
	}
	return l
}

// maskWithout returns the mask of all other values.
func maskWithout(values []int) (mask valueMask) {
	for i := range mask {
		mask[i] = math.MaxUint64
	}
	for _, v := range values {
		mask[v/64] &^= 1 << (v % 64)
	}
	return mask
}

// category returns the index of the value that a cell has.
func category(cell float64) uint8 {
	if !(cell > 0) {
		return 0
	}
	return uint8(min(cell, maxTreeCategories-1))
}

// sum returns the sum of the trees at a row.
func (l *layout) sum(row []float64) (sum float64) {
	const usualColumns, usualTrees = 64, 256 // for which nothing is allocated
	categories := make([]uint8, 0, usualColumns)
	for _, cell := range row {
		categories = append(categories, category(cell))
	}
	nodes := append(make([]int32, 0, usualTrees), l.roots...)
	for range l.depth {
		for i, at := range nodes {
			s := &l.steps[at]
			v := categories[s.column]
			right := l.masks[s.mask][v/64] >> (v % 64)
			var above uint64
			if row[s.column] > s.threshold {
				above = 1
			}
			nodes[i] = s.next[(right|above)&1]
		}
	}
	for _, at := range nodes {
		sum += l.values[at]
	}
	return sum
}
