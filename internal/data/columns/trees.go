package columns

import (
	"fmt"
	"math"
	"slices"
)

// This file evaluates a sum of regression trees, as a model's file stores it. Package detection fits one.

// Ensemble is a bounded function of a row: the sum of its trees, clipped to [Min, Max], less LogMean. Call [Ensemble.Prepare] first.
type Ensemble struct {
	// Pairs has columns whose sum and difference the trees get as further columns, see [AppendPairs].
	Pairs [][2]int `json:"pairs,omitempty"`
	Trees []Tree   `json:"trees"`
	Min   float64  `json:"min"`
	Max   float64  `json:"max"`
	// LogMean is the logarithm of the mean of exp(clipped sum) under the density that the ensemble corrects, so that the product is normalised.
	LogMean float64 `json:"log_mean"`

	layout layout
}

// Tree has its nodes in preorder: the left child of a split is the next node.
type Tree []TreeNode

// TreeNode is a split, or with Right 0 a leaf.
type TreeNode struct {
	Column int `json:"column,omitempty"`
	// A row goes left if its cell is one of Categories. Without these it does if its cell is at most Threshold.
	Threshold  float64 `json:"threshold,omitempty"`
	Categories []int   `json:"categories,omitempty"`
	Right      int     `json:"right,omitempty"` // the index of the right child
	Value      float64 `json:"value,omitempty"` // of a leaf
}

// At returns the value of a row's leaf.
func (t Tree) At(row []float64) float64 {
	at := 0
	for t[at].Right != 0 {
		n := &t[at]
		left := !(row[n.Column] > n.Threshold)
		if len(n.Categories) > 0 {
			left = slices.Contains(n.Categories, int(category(row[n.Column])))
		}
		if at++; !left {
			at = n.Right
		}
	}
	return t[at].Value
}

// AppendPairs appends the sum and the difference of each pair of a row's cells.
func AppendPairs(out, row []float64, pairs [][2]int) []float64 {
	for _, p := range pairs {
		a, b := row[p[0]], row[p[1]]
		out = append(out, a+b, a-b)
	}
	return out
}

// At returns the function at a row.
func (e *Ensemble) At(row []float64) float64 {
	return min(max(e.Sum(row), e.Min), e.Max) - e.LogMean
}

// Sum returns the sum of the trees at a row, without the clipping.
func (e *Ensemble) Sum(row []float64) float64 {
	return e.layout.sum(AppendPairs(slices.Clip(row), row, e.Pairs))
}

// AtEach returns the function at each of some rows, [n·columns].
func (e *Ensemble) AtEach(rows []float64, columns int) (values []float64) {
	for row := range slices.Chunk(rows, columns) {
		values = append(values, e.At(row))
	}
	return values
}

// Bound returns the largest value of [Ensemble.At].
func (e *Ensemble) Bound() float64 { return e.Max - e.LogMean }

// Prepare makes an ensemble ready for rows of so many columns, or returns its first fault. A nil ensemble has none.
func (e *Ensemble) Prepare(columns int) error {
	const maxNats = 50 // the exponential of a difference must stay finite
	if e == nil {
		return nil
	}
	if !(e.Min <= e.Max) || max(math.Abs(e.Min), math.Abs(e.Max), math.Abs(e.LogMean)) > maxNats {
		return fmt.Errorf("min %g, max %g and log_mean %g, want min at most max, and all within ±%d", e.Min, e.Max, e.LogMean, maxNats)
	}
	for i, p := range e.Pairs {
		if min(p[0], p[1]) < 0 || max(p[0], p[1]) >= columns {
			return fmt.Errorf("pairs[%d]: %v, want columns below %d", i, p, columns)
		}
	}
	columns += 2 * len(e.Pairs)
	for i, t := range e.Trees {
		if len(t) == 0 {
			return fmt.Errorf("trees[%d]: no node, want at least a leaf", i)
		}
		for at, n := range t {
			if n.Right != 0 && (n.Right <= at+1 || n.Right >= len(t) || n.Column < 0 || n.Column >= columns) {
				return fmt.Errorf("trees[%d][%d]: column %d and right %d, want a column below %d, and a later node than the next", i, at, n.Column, n.Right, columns)
			}
			if slices.ContainsFunc(n.Categories, func(v int) bool { return v < 0 || v >= maxTreeCategories }) {
				return fmt.Errorf("trees[%d][%d].categories: %v, want 0 to %d", i, at, n.Categories, maxTreeCategories-1)
			}
		}
	}
	e.layout = newLayout(e.Trees)
	return nil
}
