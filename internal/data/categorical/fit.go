package categorical

import (
	"math"
	"slices"
)

// Priors, in rows.
const (
	// unseenRows is the count of a value that no row has. It is small, since samples must replace such a value.
	unseenRows = 0.1
	// minCouplingRows is the least count of all combinations that no row has, for each value of a parent.
	minCouplingRows = 0.1
)

// counts has the joint counts of two columns, [parent's size][size].
type counts [][]float64

// countsOf counts column j by column i, which may be Root, in rows [n·columns].
func countsOf(columns []Column, rows []int, i, j int) counts {
	child := Column{Parent: i}
	out := make(counts, 1)
	if i != Root {
		out = make(counts, columns[i].Size())
	}
	for u := range out {
		out[u] = make([]float64, columns[j].Size())
	}
	for row := range slices.Chunk(rows, len(columns)) {
		out[child.parentValue(row)][row[j]]++
	}
	return out
}

func sum(v []float64) (total float64) {
	for _, x := range v {
		total += x
	}
	return total
}

// shares returns the smoothed frequencies of the child's values.
func (n counts) shares() []float64 {
	out := slices.Repeat([]float64{unseenRows}, len(n[0]))
	for _, row := range n {
		for v, count := range row {
			out[v] += count
		}
	}
	total := sum(out)
	for v := range out {
		out[v] /= total
	}
	return out
}

// bestPrior returns the weight, in rows, of the child's own frequencies that predicts each row best from the others, and what the parent
// then gains over them, in nats for all rows. Unlike the mutual information, this does not favour columns with many values.
func (n counts) bestPrior() (prior, gain float64) {
	const factor, maxRows = 4, 2000
	shares := n.shares()
	gain = math.Inf(-1)
	for rows := minCouplingRows; rows < maxRows; rows *= factor {
		score := 0.0
		for _, row := range n {
			total := sum(row)
			for v, count := range row {
				if count > 0 {
					score += float64(count * math.Log(((count-1)/shares[v]+rows)/(total-1+rows)))
				}
			}
		}
		if score > gain+1e-9 {
			prior, gain = rows, score
		}
	}
	return prior, gain
}

// Explained returns the share of the entropy of column j that column i explains, in rows [n·columns].
func Explained(columns []Column, rows []int, i, j int) float64 {
	n := countsOf(columns, rows, i, j)
	entropy := 0.0
	for _, p := range n.shares() {
		entropy -= float64(p * math.Log(p))
	}
	_, gain := n.bestPrior()
	return gain / float64(len(rows)/len(columns)) / entropy
}

// NewTree returns a model of one component for rows [n·columns]. The columns need At, Values and Indexed. Its forest is a maximum
// spanning one (Chow and Liu 1968), by Prim's algorithm.
func NewTree(dim int, columns []Column, rows []int) *Model {
	const minGain = 3 // nats, which independent columns rarely reach
	m := Model{Dim: dim, Columns: slices.Clone(columns)}
	gains := slices.Repeat([]float64{minGain}, len(columns)) // of the best parent so far; −Inf within the forest
	for i := range m.Columns {
		m.Columns[i].Parent = Root
	}
	for range columns {
		next := slices.Index(gains, slices.Max(gains))
		gains[next] = math.Inf(-1)
		m.Order = append(m.Order, next)
		c := &m.Columns[next]
		c.Fields = slices.Repeat([]float64{1}, c.Size())
		c.Couplings = slices.Concat(countsOf(columns, rows, c.Parent, next).smoothed()...)
		for j, best := range gains {
			if math.IsInf(best, -1) {
				continue
			}
			if _, gain := countsOf(columns, rows, next, j).bestPrior(); gain > best+1e-6 {
				gains[j], m.Columns[j].Parent = gain, next
			}
		}
	}
	return m.Prepared()
}

// smoothed adds the best prior to the counts, in place.
func (n counts) smoothed() counts {
	prior, _ := n.bestPrior()
	shares := n.shares()
	for _, row := range n {
		for v := range row {
			row[v] += float64(prior * shares[v])
		}
	}
	return n
}

// Rows are the values of a fit, with their counts along a tree.
type Rows struct {
	Values []int // [n·columns]
	pairs  []counts
}

// Count prepares rows [n·columns] for [Model.Maximised], of any model with this tree.
func (m *Model) Count(values []int) *Rows {
	r := &Rows{Values: values}
	for j, c := range m.Columns {
		r.pairs = append(r.pairs, countsOf(m.Columns, values, c.Parent, j).smoothed())
	}
	return r
}

// Select returns a model with these components, which may repeat. Component −1 has equal fields.
func (m *Model) Select(components []int) *Model { return m.selected(components).Prepared() }

func (m *Model) selected(components []int) Model {
	out := *m
	out.Columns = slices.Clone(m.Columns)
	for i, c := range m.Columns {
		fields := slices.Repeat([]float64{1}, len(components)*c.Size())
		for to, k := range components {
			if k >= 0 {
				copy(fields[to*c.Size():], c.Fields[k*c.Size():][:c.Size()])
			}
		}
		out.Columns[i].Fields, out.Columns[i].Couplings = fields, slices.Clone(c.Couplings)
	}
	return out
}

// WithCouplingsOf returns as many components as m has, with equal fields and the couplings of another model of the same tree.
// [Model.Maximised] then fits only the fields.
func (m *Model) WithCouplingsOf(other *Model) *Model {
	out := other.selected(slices.Repeat([]int{-1}, m.Components()))
	out.fixedCouplings = true
	return out.Prepared()
}

// Joined returns a model with the components of m and then those of another one, which must have the same couplings.
func (m *Model) Joined(other *Model) *Model {
	out := *m
	out.Columns = slices.Clone(m.Columns)
	for i, c := range m.Columns {
		out.Columns[i].Fields = slices.Concat(c.Fields, other.Columns[i].Fields)
	}
	return out.Prepared()
}

// Maximised is the M step for the kept components, by a round of iterative proportional fitting. masses has the responsibilities of each
// component for each value, [columns][components·Size]. Every component also gets prior rows that are distributed like all rows.
func (m *Model) Maximised(rows *Rows, masses [][]float64, kept []int, prior float64) *Model {
	const smallest = 1e-12 // of a field or a coupling, relative to the largest: their products must fit float32
	out := m.selected(kept)
	normalise := func(v []float64) {
		top := slices.Max(v)
		for i := range v {
			v[i] = max(v[i]/top, smallest)
		}
	}
	for i := range out.Columns {
		c, pairs := &out.Columns[i], rows.pairs[i]
		all := sum(slices.Concat(pairs...))
		parentShares, shares := make([]float64, len(pairs)), make([]float64, c.Size())
		for u, row := range pairs {
			for v, count := range row {
				parentShares[u] += count / all
				shares[v] += count / all
			}
		}
		exposure := make([]float64, len(c.Couplings)) // expected counts, divided by the couplings
		expected := make([]float64, c.Size())         // in one component, divided by its fields
		for k, from := range kept {
			own := masses[i][from*c.Size():][:c.Size()]
			parent := []float64{sum(own)}
			if c.Parent != Root {
				parent = masses[c.Parent][from*len(pairs):][:len(pairs)]
			}
			weight := func(u int) float64 { return (parent[u] + float64(prior*parentShares[u])) / c.total(k, u) }
			fields, _ := c.Weights(k, 0)
			clear(expected)
			for u := range parent {
				addScaled(expected, weight(u), c.Couplings[u*c.Size():][:c.Size()])
			}
			for v := range fields {
				fields[v] = (own[v] + float64(prior*shares[v])) / expected[v]
			}
			normalise(fields)
			for u := range parent {
				addScaled(exposure[u*c.Size():], weight(u), fields)
			}
		}
		if m.fixedCouplings {
			continue
		}
		// A value's couplings and fields share a factor, which would drift. So each value's largest field is 1.
		for v := range c.Size() {
			top := 0.0
			for k := range kept {
				top = max(top, c.Fields[k*c.Size()+v])
			}
			for k := range kept {
				c.Fields[k*c.Size()+v] /= top
			}
			for u, row := range pairs {
				c.Couplings[u*c.Size()+v] = top * row[v] / exposure[u*c.Size()+v]
			}
		}
		for row := range slices.Chunk(c.Couplings, c.Size()) {
			normalise(row)
		}
	}
	return out.Prepared()
}

func addScaled(to []float64, factor float64, v []float64) {
	for i, x := range v {
		to[i] += float64(factor * x)
	}
}

// Rounded returns the model in the precision of float32, since the last bits of a fit depend on the architecture.
func (m *Model) Rounded() *Model {
	out := *m
	out.Columns = slices.Clone(m.Columns)
	for i := range out.Columns {
		for _, list := range []*[]float64{&out.Columns[i].Fields, &out.Columns[i].Couplings} {
			*list = slices.Clone(*list)
			for j, v := range *list {
				(*list)[j] = float64(float32(v))
			}
		}
	}
	return out.Prepared()
}
