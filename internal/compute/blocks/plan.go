package blocks

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gomlx/compute"
)

// fusedLoop is a part of a graph. All its operations run on one block of rows before the next block starts.
type fusedLoop struct {
	family  family
	foreign bool // runs on GoMLX's Go backend
	nodes   []*node
}

// foreign is the family of all operations without code in this package.
const foreign = 1 << 30

// plan holds which operations run by blocks of rows, and the order of all operations.
type plan struct {
	axes     *axes
	nodes    []*node
	family   []int // of each node; −1 if it is computed as a whole array
	sums     []bool
	families []family
	level    []int
	left     []*node // nodes whose work does not belong to a family yet
}

// minLoopWork is the smallest work in nanoseconds for which a fused loop is worth it.
const minLoopWork = 5

func planned(nodes []*node) *plan {
	p := &plan{axes: axesOf(nodes), nodes: nodes, family: make([]int, len(nodes)), sums: make([]bool, len(nodes)), level: make([]int, len(nodes))}
	for i := range p.family {
		p.family[i] = -1
	}
	p.left = nodes
	for range 64 {
		p.left = slices.DeleteFunc(slices.Clone(p.left), func(n *node) bool { return p.family[n.id] >= 0 })
		if !p.choose() {
			break
		}
	}
	p.prune()
	for _, n := range nodes {
		if p.family[n.id] < 0 && !hasCode(n) {
			p.family[n.id] = foreign
		}
	}
	p.order()
	return p
}

// choose finds the family that can include most of the remaining work, and assigns the operations to it.
func (p *plan) choose() bool {
	type candidate struct {
		root, rows int
		work       float64
	}
	all := map[int]*candidate{}
	for _, n := range p.left {
		if w := work(n); w > 0 {
			p.count(n, func(root, rows int) {
				c := all[root]
				if c == nil {
					c = &candidate{root: root, rows: rows}
					all[root] = c
				}
				c.work += w
			})
		}
	}
	ranked := slices.SortedFunc(maps.Values(all), func(a, b *candidate) int { return cmp.Or(cmp.Compare(b.work, a.work), cmp.Compare(a.root, b.root)) })
	var best family
	maxWork, chosen := float64(minLoopWork), map[*node]standing(nil)
	for _, c := range ranked[:min(len(ranked), 6)] {
		if c.work <= maxWork {
			break
		}
		f := p.axes.familyOf(c.root, c.rows)
		total, standings := 0.0, map[*node]standing{}
		for _, n := range p.left {
			switch s := p.axes.stands(n, f); s {
			case byRows:
				total += work(n)
				standings[n] = s
			case overRows:
				total += work(n) / 2
				standings[n] = s
			}
		}
		if total > maxWork {
			best, maxWork, chosen = f, total, standings
		}
	}
	if chosen == nil {
		return false
	}
	for n, s := range chosen {
		p.family[n.id], p.sums[n.id] = len(p.families), s == overRows
	}
	p.families = append(p.families, best)
	return true
}

// count calls found once for each axis of a node, and for each axis that these repeat.
func (p *plan) count(n *node, found func(root, rows int)) {
	seen := map[int]bool{}
	add := func(root, rows int) {
		if rows > 1 && !seen[root] {
			seen[root] = true
			found(root, rows)
		}
	}
	arrays := []*node{n}
	if n.op == compute.OpTypeDotGeneral || n.op == compute.OpTypeReduceSum {
		arrays = append(arrays, n.in...)
	}
	for _, x := range arrays {
		for i, d := range x.shape.Dimensions {
			axis := p.axes.first[x.id] + i
			add(p.axes.find(axis), d)
			for _, l := range p.axes.leads[axis] {
				add(p.axes.find(l.of), d/l.times)
			}
		}
	}
}

// prune removes operations that only move numbers from outside the fused loop: they can run once on whole arrays, or need no work at all.
func (p *plan) prune() {
	for _, n := range p.nodes {
		if p.family[n.id] < 0 || work(n) > 0 || n.op == compute.OpTypeBroadcastInDim || n.op == opNeighbours {
			continue
		}
		if !slices.ContainsFunc(n.in, func(in *node) bool { return p.joined(in, n) }) {
			p.family[n.id] = -1
		}
	}
}

// joined reports whether an operand is computed in the same fused loop, just before n.
func (p *plan) joined(in, n *node) bool {
	return p.family[n.id] >= 0 && p.family[in.id] == p.family[n.id] && !p.sums[in.id] && !p.counts(n)
}

// counts reports whether a node sums one number of each row, such as its accepted proposals. That is cheap to store, and to sum afterwards:
// if a fused loop has no sums, any thread can take any block, and so a faster one takes more.
//
// The exception is the norm of a long vector, whose squares would take longer to store than to sum.
func (p *plan) counts(n *node) bool {
	if !p.sums[n.id] || n.op != compute.OpTypeReduceSum || n.in[0].shape.Size() != p.families[p.family[n.id]].rows {
		return false
	}
	x := n.in[0]
	norm := x.op == compute.OpTypeMul && x.in[0] == x.in[1] && x.shape.Size() >= 1<<16 && p.family[x.in[0].id] != p.family[n.id]
	return !norm
}

// order assigns levels to the operations: an operand from another fused loop, or one that is computed as a whole array, has a lower level. So
// no fused loop waits for a result that needs the fused loop itself. Each operation runs as late as possible, which keeps those of a fused loop
// together.
func (p *plan) order() {
	last := make([]int, len(p.nodes))
	for _, n := range p.nodes {
		for _, in := range n.in {
			p.level[n.id] = max(p.level[n.id], p.level[in.id]+p.apart(in, n))
		}
		last[n.id] = -1
	}
	for _, n := range slices.Backward(p.nodes) {
		// Sums over rows stay with their operands, which would have to be stored for them otherwise.
		summed := p.sums[n.id] && slices.ContainsFunc(n.in, func(in *node) bool { return p.joined(in, n) && p.level[in.id] == p.level[n.id] })
		if last[n.id] > p.level[n.id] && p.family[n.id] >= 0 && !summed {
			p.level[n.id] = last[n.id]
		}
		for _, in := range n.in {
			if l := p.level[n.id] - p.apart(in, n); last[in.id] < 0 || l < last[in.id] {
				last[in.id] = l
			}
		}
	}
}

func (p *plan) apart(in, n *node) int {
	if p.joined(in, n) {
		return 0
	}
	return 1
}

// steps returns the operations in the order in which they run: single operations on whole arrays, and fused loops.
func (p *plan) steps() (all []fusedLoop) {
	type key struct{ level, family int }
	groups := map[key]*fusedLoop{}
	var order []key
	for _, n := range p.nodes {
		k := key{p.level[n.id], p.family[n.id]}
		if groups[k] == nil {
			s := &fusedLoop{}
			if s.foreign = k.family == foreign; k.family >= 0 && !s.foreign {
				s.family = p.families[k.family]
			}
			groups[k] = s
			order = append(order, k)
		}
		groups[k].nodes = append(groups[k].nodes, n)
	}
	slices.SortStableFunc(order, func(a, b key) int { return cmp.Or(cmp.Compare(a.level, b.level), cmp.Compare(a.family, b.family)) })
	for _, k := range order {
		all = append(all, *groups[k])
	}
	return all
}
