package categorical

import (
	"math"
	"slices"
)

// Given is one component, given the values of some columns.
type Given struct {
	// LogLikelihood is the log probability of the known values.
	LogLikelihood float64

	model     *Model
	component int
	known     []int
	// below has, for each unknown column, the likelihood of the known values in its subtree, up to a factor, [Size]; nil if there are none.
	below [][]float64
}

// Given conditions component k on known [columns], which has [Unknown] for gaps and may be nil. It is the upward pass of belief propagation.
func (m *Model) Given(k int, known []int) *Given { return m.Within(k, known, nil) }

// Within is [Model.Given] with the first and the last possible value of some unknown columns, by their index.
func (m *Model) Within(k int, known []int, ranges map[int][2]int) *Given {
	if known == nil {
		known = slices.Repeat([]int{Unknown}, len(m.Columns))
	}
	g := &Given{model: m, component: k, known: known, below: make([][]float64, len(m.Columns))}
	for i, ends := range ranges {
		g.below[i] = make([]float64, m.Columns[i].Size())
		for v := ends[0]; v <= ends[1]; v++ {
			g.below[i][v] = 1
		}
	}
	for _, i := range slices.Backward(m.Order) {
		c := &m.Columns[i]
		if known[i] == Unknown && g.below[i] == nil {
			continue
		}
		if u := c.parentValue(known); u != Unknown {
			g.LogLikelihood += math.Log(g.likelihood(i, u))
			continue
		}
		if g.below[c.Parent] == nil {
			g.below[c.Parent] = slices.Repeat([]float64{1}, c.parentSize())
		}
		message := g.below[c.Parent]
		for u := range message {
			message[u] *= g.likelihood(i, u)
		}
		top := slices.Max(message)
		for u := range message {
			message[u] /= top
		}
		g.LogLikelihood += math.Log(top)
	}
	return g
}

// likelihood is that of what is known of column i and below it, if its parent has the value u.
func (g *Given) likelihood(i, u int) float64 {
	c := &g.model.Columns[i]
	fields, couplings := c.Weights(g.component, u)
	if v := g.known[i]; v != Unknown {
		return fields[v] * couplings[v] / c.total(g.component, u)
	}
	sum := 0.0
	for v, below := range g.below[i] {
		sum += float64(fields[v] * couplings[v] * below)
	}
	return sum / c.total(g.component, u)
}

// Draw writes a state [Dim] with the given real coordinates, and exact draws of the discrete ones.
func (g *Given) Draw(uniform, normal func() float64, real, state []float64) {
	values := slices.Clone(g.known)
	sums := make([]float64, 0, 64)
	for _, i := range g.model.Order {
		c := &g.model.Columns[i]
		if values[i] == Unknown {
			fields, couplings := c.Weights(g.component, c.parentValue(values))
			total := 0.0
			sums = sums[:0]
			for v, field := range fields {
				if g.below[i] != nil {
					field *= g.below[i][v]
				}
				total += float64(field * couplings[v])
				sums = append(sums, total)
			}
			values[i], _ = slices.BinarySearch(sums, uniform()*total)
		}
		for j := range c.Width() {
			state[c.At+j] = c.Centre(values[i], j) + float64(Noise*normal())
		}
	}
	for i, j := range g.model.real {
		state[j] = real[i]
	}
}
