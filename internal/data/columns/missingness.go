package columns

import (
	"cmp"
	"fmt"
	"math"
	"slices"
)

// This file models which cells of a table are empty, so that samples can have gaps like those of the data. Each column has a
// classification tree (Breiman et al. 1984) of the completed row and of the gaps in the columns before it.

// Missingness has the columns that have gaps, in the order in which these are drawn.
type Missingness []GapTree

// GapTree is a column with gaps.
type GapTree struct {
	At   int     `json:"at"` // its first number in a row
	Tree GapNode `json:"tree"`
}

// GapNode is a leaf, or a split if it has children.
type GapNode struct {
	Share float64 `json:"share"` // of its rows that have a gap
	// Feature is a number of the row. Beyond its length it is 1 for a gap in an earlier column of the model, and else 0.
	Feature   int       `json:"feature,omitempty"`
	Threshold float64   `json:"threshold,omitempty"`
	Children  []GapNode `json:"children,omitempty"` // up to the threshold, and above it
}

const (
	maxDepth = 4
	minLeaf  = 5 // rows
)

// FitMissingness fits a model to completed rows [n][dim]. lacks reports whether a row has a gap in the column that begins at one of starts.
func FitMissingness(rows [][]float64, starts []int, lacks func(row, at int) bool) (m Missingness) {
	var features []feature
	for j := range rows[0] {
		features = append(features, newFeature(len(rows), func(i int) float64 { return rows[i][j] }))
	}
	for _, at := range starts {
		gaps := newFeature(len(rows), func(i int) float64 { return oneIf(lacks(i, at)) })
		if slices.Contains(gaps.values, 1) {
			m = append(m, GapTree{at, grow(features, gaps.values, slices.Repeat([]bool{true}, len(rows)), maxDepth)})
			features = append(features, gaps)
		}
	}
	return m
}

// feature has a value for each row, and the rows in the order of these.
type feature struct {
	values []float64
	order  []int
}

func newFeature(n int, value func(i int) float64) feature {
	f := feature{make([]float64, n), make([]int, n)}
	for i := range n {
		f.values[i], f.order[i] = value(i), i
	}
	slices.SortFunc(f.order, func(a, b int) int { return cmp.Compare(f.values[a], f.values[b]) })
	return f
}

// grow returns the tree of the rows that are members. A split must gain more nats than it takes to name its feature and its threshold.
func grow(features []feature, gaps []float64, members []bool, depth int) GapNode {
	var n, ones float64
	for i, member := range members {
		if member {
			n++
			ones += gaps[i]
		}
	}
	node := GapNode{Share: ones / n}
	best, found := logLikelihood(ones, n)+math.Log(n*float64(len(features))), false
	if depth == 0 || best >= 0 {
		return node
	}
	for j, f := range features {
		var below, onesBelow, last float64
		for _, i := range f.order {
			if !members[i] {
				continue
			}
			if f.values[i] > last && min(below, n-below) >= minLeaf {
				const tie = 1e-6 // so that the rounding of an architecture does not decide
				if l := logLikelihood(onesBelow, below) + logLikelihood(ones-onesBelow, n-below); l > best+tie {
					best, found = l, true
					node.Feature, node.Threshold = j, last
				}
			}
			below++
			onesBelow += gaps[i]
			last = f.values[i]
		}
	}
	if !found {
		return node
	}
	for _, above := range []bool{false, true} {
		side := make([]bool, len(members))
		for i, v := range features[node.Feature].values {
			side[i] = members[i] && (v > node.Threshold) == above
		}
		node.Children = append(node.Children, grow(features, gaps, side, depth-1))
	}
	return node
}

// logLikelihood is that of so many ones among n Bernoulli draws, at their own share.
func logLikelihood(ones, n float64) float64 {
	if ones == 0 || ones == n {
		return 0
	}
	return ones*math.Log(ones/n) + (n-ones)*math.Log(1-ones/n)
}

func oneIf(condition bool) float64 {
	if condition {
		return 1
	}
	return 0
}

// Draw returns the gaps of a row [dim], marked at the first number of each column. Columns that known [dim] marks get none.
func (m Missingness) Draw(row []float64, known []bool, uniform func() float64) []bool {
	gaps, features := make([]bool, len(row)), slices.Clone(row)
	for _, c := range m {
		node := c.Tree
		for len(node.Children) > 0 {
			node = node.Children[int(oneIf(features[node.Feature] > node.Threshold))]
		}
		gaps[c.At] = uniform() < node.Share && !known[c.At]
		features = append(features, oneIf(gaps[c.At]))
	}
	return gaps
}

// Validate returns the first fault of a model that was read from a file, for rows of dim numbers.
func (m Missingness) Validate(dim int) error {
	for i, c := range m {
		if c.At < 0 || c.At >= dim || !c.Tree.valid(dim+i) {
			return fmt.Errorf("missing[%d]: want a column below %d, and splits of features below %d into two children", i, dim, dim+i)
		}
	}
	return nil
}

func (n GapNode) valid(features int) bool {
	if len(n.Children) == 0 {
		return true
	}
	return len(n.Children) == 2 && n.Feature >= 0 && n.Feature < features && n.Children[0].valid(features) && n.Children[1].valid(features)
}
