// Package categorical is the part of a table's mixture that describes its discrete columns. Within component k they form a tree,
//
//	P(v | k) = ∏ P(v_c | v_parent(c), k),    P(v | u, k) ∝ field_k(v)·coupling(u, v)
//
// whose couplings all components share (a mixture of trees with shared structure, Meilă and Jordan 2000). The tree keeps strict relations,
// such as that of a code and its name, which a latent class model needs a component for each value to express. Conditionals are exact.
//
// A state has a whole number in each coordinate of such a column, plus normal noise of the deviation [Noise] on which nothing depends. So
// it has a density, and the chains for real numbers serve: their local steps never change a value, and their independence proposals do.
package categorical

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
)

const (
	// Noise is the standard deviation around a whole number. The next one is 20 times as far.
	Noise = 0.05
	// Root is the parent of a column that has none.
	Root = -1
	// Unknown is the value of a missing cell.
	Unknown = -1
)

// Column is a discrete column. Its values are 0 to Values; the last stands for all that the training has not seen.
type Column struct {
	At     int `json:"at"` // its first coordinate in a state
	Values int `json:"values"`
	// Indexed says that one coordinate has the value itself. Otherwise each value but the last has an indicator.
	Indexed   bool      `json:"indexed,omitempty"`
	Parent    int       `json:"parent"`    // an index of the columns, or Root
	Couplings []float64 `json:"couplings"` // [parent's Size, Size], or [Size] for a root; positive
	Fields    []float64 `json:"fields"`    // [components, Size]; positive
}

// Size is the number of values, with that for unseen ones.
func (c *Column) Size() int { return c.Values + 1 }

// Width is the number of coordinates.
func (c *Column) Width() int {
	if c.Indexed {
		return 1
	}
	return c.Values
}

// Value returns the value that a state has.
func (c *Column) Value(state []float64) int {
	if c.Indexed {
		if v := math.Round(state[c.At]); v < float64(c.Values) { // false for NaN
			return int(max(v, 0))
		}
		return c.Values
	}
	if v := slices.IndexFunc(state[c.At:][:c.Values], func(z float64) bool { return z > 0.5 }); v >= 0 {
		return v
	}
	return c.Values
}

// Centre returns coordinate At+j of a value, without noise.
func (c *Column) Centre(value, j int) float64 {
	switch {
	case c.Indexed:
		return float64(value)
	case j == value:
		return 1
	}
	return 0
}

// Weights returns the fields of component k and the couplings for the parent's value u, [Size] each.
func (c *Column) Weights(k, u int) (fields, couplings []float64) {
	return c.Fields[k*c.Size():][:c.Size()], c.Couplings[u*c.Size():][:c.Size()]
}

// total returns the normaliser of P(· | u, k).
func (c *Column) total(k, u int) (sum float64) {
	fields, couplings := c.Weights(k, u)
	for v, field := range fields {
		sum += float64(field * couplings[v])
	}
	return sum
}

// parentSize is the number of rows of the couplings.
func (c *Column) parentSize() int { return len(c.Couplings) / c.Size() }

// parentValue returns the row of the couplings for the values of all columns.
func (c *Column) parentValue(values []int) int {
	if c.Parent == Root {
		return 0
	}
	return values[c.Parent]
}

// Model has the discrete columns of a mixture. Methods do not change it.
type Model struct {
	Dim     int      `json:"dim"` // coordinates of a state, the real ones too
	Columns []Column `json:"columns"`
	Order   []int    `json:"order"` // of the columns, each after its parent

	fixedCouplings bool // see [Model.WithCouplingsOf]

	// Set by [Model.Prepared].
	real         []int
	unary        [][]float64
	logCouplings [][]float64
}

// Components is the number of components.
func (m *Model) Components() int { return len(m.Columns[0].Fields) / m.Columns[0].Size() }

// Real returns the coordinates that belong to no discrete column.
func (m *Model) Real() []int { return m.real }

// RealPart returns the real coordinates of a state. Without any it returns a single 0, since a mixture needs a dimension.
func (m *Model) RealPart(state []float64) []float64 {
	out := make([]float64, max(1, len(m.real)))
	for i, j := range m.real {
		out[i] = state[j]
	}
	return out
}

// Unary returns the terms of log P(v | k) that depend on the component and on the value of column c, [Size, components]: its log fields,
// less the log normalisers of its children, and for a root less its own.
func (m *Model) Unary(c int) []float64 { return m.unary[c] }

// Prepared returns the model with the tables that its methods need. The exported fields must be valid, and not change afterwards.
func (m Model) Prepared() *Model {
	m.real, m.unary, m.logCouplings = nil, nil, nil
	discrete := make([]bool, m.Dim)
	components := m.Components()
	for _, c := range m.Columns {
		copy(discrete[c.At:], slices.Repeat([]bool{true}, c.Width()))
		unary := make([]float64, len(c.Fields))
		for i, field := range c.Fields {
			unary[i%c.Size()*components+i/c.Size()] = math.Log(field)
		}
		m.unary = append(m.unary, unary)
		logs := make([]float64, len(c.Couplings))
		for i, coupling := range c.Couplings {
			logs[i] = math.Log(coupling)
		}
		m.logCouplings = append(m.logCouplings, logs)
	}
	for j, is := range discrete {
		if !is {
			m.real = append(m.real, j)
		}
	}
	for i, c := range m.Columns {
		for k := range components {
			if c.Parent == Root {
				logTotal := math.Log(c.total(k, 0))
				for v := range c.Size() {
					m.unary[i][v*components+k] -= logTotal
				}
				continue
			}
			for u := range c.parentSize() {
				m.unary[c.Parent][u*components+k] -= math.Log(c.total(k, u))
			}
		}
	}
	return &m
}

// Validate returns the first fault of a model that was read from a file, for so many components and coordinates.
func (m *Model) Validate(components, dim int) error {
	if m.Dim != dim || len(m.Columns) == 0 || len(m.Order) != len(m.Columns) {
		return fmt.Errorf("%d coordinates and %d columns, of which %d are ordered: want %d, and at least one", m.Dim, len(m.Columns), len(m.Order), dim)
	}
	seen, taken := map[int]bool{Root: true}, make([]bool, dim)
	for _, i := range m.Order {
		if i < 0 || i >= len(m.Columns) || seen[i] || !seen[m.Columns[i].Parent] {
			return errors.New("order: want each column once, after its parent")
		}
		seen[i] = true
		c, parentSize := &m.Columns[i], 1
		if c.Parent != Root {
			parentSize = m.Columns[c.Parent].Size()
		}
		if c.Values < 1 || c.Values > len(c.Fields) || c.At < 0 || c.At > dim-c.Width() || slices.Contains(taken[c.At:][:c.Width()], true) {
			return fmt.Errorf("columns[%d]: %d values at %d, want coordinates of its own below %d", i, c.Values, c.At, dim)
		}
		copy(taken[c.At:], slices.Repeat([]bool{true}, c.Width()))
		if len(c.Fields) != components*c.Size() || len(c.Couplings) != parentSize*c.Size() || !(slices.Min(slices.Concat(c.Fields, c.Couplings)) > 0) {
			return fmt.Errorf("columns[%d]: %d fields and %d couplings, want %d and %d positive ones", i, len(c.Fields), len(c.Couplings), components*c.Size(), parentSize*c.Size())
		}
	}
	return nil
}

// LogProbs writes log P(values | k) for every component, [components].
func (m *Model) LogProbs(into []float64, values []int) {
	pairs := 0.0
	clear(into)
	for i := range m.Columns {
		c := &m.Columns[i]
		pairs += m.logCouplings[i][c.parentValue(values)*c.Size()+values[i]]
		floats.Add(into, m.unary[i][values[i]*len(into):][:len(into)])
	}
	floats.AddConst(pairs, into)
}

// LogCouplings returns the part of log P(values | k) that [Model.Unary] lacks, for rows [n·columns], [n].
func (m *Model) LogCouplings(rows []int) []float64 {
	columns := len(m.Columns)
	sums := make([]float64, len(rows)/columns)
	for i := range m.Columns {
		c, logs := &m.Columns[i], m.logCouplings[i]
		for row := range sums {
			values := rows[row*columns:]
			sums[row] += logs[c.parentValue(values)*c.Size()+values[i]]
		}
	}
	return sums
}

// LogNoise is the log density of the noise r.
func LogNoise(r float64) float64 {
	const logPeak = 2.0767937403493182 // −log(Noise·√(2π))
	return logPeak - r*r/(2*Noise*Noise)
}

// LogDensities returns the log density of the discrete coordinates of a state for every component, [components].
func (m *Model) LogDensities(state []float64) []float64 {
	values, noise := make([]int, len(m.Columns)), 0.0
	for i, c := range m.Columns {
		values[i] = c.Value(state)
		for j := range c.Width() {
			noise += LogNoise(state[c.At+j] - c.Centre(values[i], j))
		}
	}
	out := make([]float64, m.Components())
	m.LogProbs(out, values)
	for k := range out {
		out[k] += noise
	}
	return out
}

// Marginals returns the probabilities of the values of each column, [columns][Size], for weights of the components.
func (m *Model) Marginals(weights []float64) [][]float64 {
	out, within := make([][]float64, len(m.Columns)), make([][]float64, len(m.Columns))
	for i, c := range m.Columns {
		out[i] = make([]float64, c.Size())
	}
	for k, weight := range weights {
		for _, i := range m.Order {
			c, parent := &m.Columns[i], []float64{weight}
			if c.Parent != Root {
				parent = within[c.Parent]
			}
			within[i] = make([]float64, c.Size())
			for u, mass := range parent {
				fields, couplings := c.Weights(k, u)
				mass /= c.total(k, u)
				for v, field := range fields {
					p := float64(mass * field * couplings[v])
					within[i][v] += p
					out[i][v] += p
				}
			}
		}
	}
	return out
}
