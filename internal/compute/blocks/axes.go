package blocks

import (
	"slices"

	"github.com/gomlx/compute"
)

// axes records which axes of a graph's arrays have the same meaning: rows of a batch, units of a layer, weights. Two axes are joined if an
// operation pairs their entries one by one.
type axes struct {
	first  []int // for each node, the number of its first axis
	parent []int
	// leads holds the axes that repeat another axis: a reshape merged several axes into one, and the other axis was among them.
	leads    map[int][]lead
	repeated map[int][]lead // the inverse, by joined axes
}

// lead names an axis with a repetition.
type lead struct {
	of int
	repetition
}

// repetition says that a merged axis has so many entries for each entry of one of its parts, and that the parts before that one have outer entries.
type repetition struct{ times, outer int }

func axesOf(nodes []*node) *axes {
	a := &axes{leads: map[int][]lead{}}
	for _, n := range nodes {
		a.first = append(a.first, len(a.parent))
		for range n.shape.Rank() {
			a.parent = append(a.parent, len(a.parent))
		}
	}
	for _, n := range nodes {
		a.join(n)
	}
	for a.joinLeads() {
	}
	return a
}

// joinLeads joins the axes that one axis repeats equally often, and reports whether there were any. A linear layer on [batch, tokens, width]
// merges the first two axes for its product and splits them again, and nothing else may pair the batch before it with the batch after it.
func (a *axes) joinLeads() (joined bool) {
	first := map[lead]int{} // by the merged axis
	for merged := range a.parent {
		for _, l := range a.leads[merged] {
			key := lead{a.find(merged), l.repetition}
			if other, known := first[key]; !known {
				first[key] = l.of
			} else if a.find(other) != a.find(l.of) {
				a.parent[a.find(l.of)], joined = a.find(other), true
			}
		}
	}
	return joined
}

func (a *axes) find(x int) int {
	for a.parent[x] != x {
		a.parent[x] = a.parent[a.parent[x]]
		x = a.parent[x]
	}
	return x
}

// same joins axis i of n with axis j of m if they have the same length and more than one entry.
func (a *axes) same(n *node, i int, m *node, j int) {
	if d := n.shape.Dimensions[i]; d > 1 && d == m.shape.Dimensions[j] {
		a.parent[a.find(a.first[n.id]+i)] = a.find(a.first[m.id] + j)
	}
}

func (a *axes) join(n *node) {
	switch n.op {
	case compute.OpTypeReshape:
		a.reshape(n, n.in[0])
	case compute.OpTypeTranspose:
		for i, from := range n.attributes.([]int) {
			a.same(n, i, n.in[0], from)
		}
	case compute.OpTypeBroadcastInDim:
		for i, to := range n.attributes.([]int) {
			a.same(n, to, n.in[0], i)
		}
	case compute.OpTypeReduceSum, compute.OpTypeReduceMax, compute.OpTypeReduceMin, compute.OpTypeReduceProduct:
		to := 0
		for i := range n.in[0].shape.Rank() {
			if !slices.Contains(n.attributes.([]int), i) {
				a.same(n, to, n.in[0], i)
				to++
			}
		}
	case compute.OpTypeDotGeneral:
		at, x, y := n.attributes.(productAttributes), n.in[0], n.in[1]
		for i := range at.summed[0] {
			a.same(x, at.summed[0][i], y, at.summed[1][i])
		}
		for i := range at.batch[0] {
			a.same(n, i, x, at.batch[0][i])
			a.same(n, i, y, at.batch[1][i])
		}
		to := len(at.batch[0])
		for side, in := range n.in {
			for i := range in.shape.Rank() {
				if !slices.Contains(at.summed[side], i) && !slices.Contains(at.batch[side], i) {
					a.same(n, to, in, i)
					to++
				}
			}
		}
	case compute.OpTypeConcatenate:
		for _, in := range n.in {
			for i := range n.shape.Rank() {
				if i != n.attributes.(int) {
					a.same(n, i, in, i)
				}
			}
		}
	case opNeighbours:
		for i := range 3 {
			a.same(n, i, n.in[0], i)
		}
	case compute.OpTypeSlice, compute.OpTypePad, compute.OpTypeReverse:
		for i := range n.shape.Rank() {
			if n.keeps(i) {
				a.same(n, i, n.in[0], i)
			}
		}
	case compute.OpTypeGather:
		to, at := 0, n.attributes.(gatherAttributes)
		for i, size := range at.sizes {
			if slices.Contains(at.collapsed, i) {
				continue
			}
			if size == n.in[0].shape.Dimensions[i] {
				a.same(n, at.offsets[to], n.in[0], i)
			}
			to++
		}
	default:
		if !elementwise[n.op] {
			return
		}
		for _, in := range n.in {
			if in.shape.Rank() == n.shape.Rank() {
				for i := range n.shape.Rank() {
					a.same(n, i, in, i)
				}
			}
		}
	}
}

// keeps reports whether a slice, a padding or a reversal does not change an axis.
func (n *node) keeps(axis int) bool {
	switch at := n.attributes.(type) {
	case sliceAttributes:
		return at.strides[axis] == 1 && n.shape.Dimensions[axis] == n.in[0].shape.Dimensions[axis]
	case []compute.PadAxis:
		return axis >= len(at) || at[axis] == compute.PadAxis{}
	case []int:
		return !slices.Contains(at, axis)
	}
	return false
}

// reshape joins the axes that a reshape keeps. If it merges several axes into one, or splits one into several, reshape records this for each
// of them. PyTorch's attention puts the tokens before the batch.
func (a *axes) reshape(n, m *node) {
	x, y := n.shape.Dimensions, m.shape.Dimensions
	for i, j := 0, 0; i < len(x) && j < len(y); {
		if x[i] == 1 {
			i++
			continue
		}
		if y[j] == 1 {
			j++
			continue
		}
		p, q, fromI, fromJ := x[i], y[j], i, j
		for p != q { // until both have covered the same numbers
			if p < q {
				i++
				p *= x[i]
			} else {
				j++
				q *= y[j]
			}
		}
		i, j = i+1, j+1
		here, there := a.first[n.id]+fromI, a.first[m.id]+fromJ
		switch p, q := x[fromI], y[fromJ]; {
		case p == q:
			a.same(n, fromI, m, fromJ)
		case p%q == 0:
			a.leads[here] = append(a.leads[here], lead{there, repetition{p / q, 1}})
		case q%p == 0:
			a.leads[there] = append(a.leads[there], lead{here, repetition{q / p, 1}})
		}
		if i == fromI+1 {
			a.addLaterParts(here, there, y[fromJ:j])
		} else if j == fromJ+1 {
			a.addLaterParts(there, here, x[fromI:i])
		}
	}
}

// addLaterParts records the parts of a merged axis after the first one. They have some dimensions, and their axes are numbered from first on.
func (a *axes) addLaterParts(merged, first int, dims []int) {
	for k := 1; k < len(dims); k++ {
		if dims[k] > 1 {
			a.leads[merged] = append(a.leads[merged], lead{first + k, repetition{size(dims) / dims[k], size(dims[:k])}})
		}
	}
}

// family is the set of axes over the same rows. Each of them has a whole number of entries for each row.
type family struct {
	rows int
	axes map[int]repetition // by the joined axes
}

// familyOf returns the family of the rows of an axis.
func (a *axes) familyOf(root, rows int) family {
	if a.repeated == nil {
		a.repeated = map[int][]lead{}
		for axis := range a.parent {
			for _, l := range a.leads[axis] {
				of := a.find(l.of)
				a.repeated[of] = append(a.repeated[of], lead{a.find(axis), l.repetition})
			}
		}
	}
	f := family{rows, map[int]repetition{root: {1, 1}}}
	for queue := []int{root}; len(queue) > 0; queue = queue[1:] {
		for _, r := range a.repeated[queue[0]] {
			if part := f.axes[queue[0]]; f.axes[r.of].times == 0 {
				f.axes[r.of] = repetition{part.times * r.times, part.outer * r.outer}
				queue = append(queue, r.of)
			}
		}
	}
	return f
}

// rowAxis returns the axis of a node over the rows of a family, and its number of entries for each row; −1 if there is no such axis, −2 if
// there are several.
func (a *axes) rowAxis(n *node, f family) (axis, times int) {
	axis = -1
	for i, d := range n.shape.Dimensions {
		t := f.axes[a.find(a.first[n.id]+i)].times
		if t == 0 || d != t*f.rows {
			continue
		}
		if axis >= 0 {
			return -2, 0
		}
		axis, times = i, t
	}
	return axis, times
}

// countBefore returns the entries of a node's array that vary more slowly than the rows of a family, which are on an axis.
func (a *axes) countBefore(n *node, f family, axis int) int {
	return size(n.shape.Dimensions[:axis]) * f.axes[a.find(a.first[n.id]+axis)].outer
}
