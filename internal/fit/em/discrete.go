package em

import (
	"cmp"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file has what EM does for rows that have discrete columns beside their numbers.

// discreteRows has the values of the discrete columns.
type discreteRows struct {
	*categorical.Rows
	codes [][]int32 // [columns][n]: each value, plus the sizes of the columns before its own
}

// WithValues returns the mixture for rows whose discrete columns have these values, [n·columns]. Without such columns it returns m.
func (m *Mixture) WithValues(values []int) *Mixture {
	if m.Discrete == nil {
		return m
	}
	out, columns, first := *m, m.Discrete.Columns, 0
	out.values = &discreteRows{Rows: m.Discrete.Count(values)}
	for c := range columns {
		codes := make([]int32, len(values)/len(columns))
		for i := range codes {
			codes[i] = int32(first + values[i*len(columns)+c])
		}
		out.values.codes, first = append(out.values.codes, codes), first+columns[c].Size()
	}
	return &out
}

func (m *Mixture) valuesOf(row int) []int {
	columns := len(m.Discrete.Columns)
	return m.values.Values[row*columns:][:columns]
}

// tabulateDiscrete returns what each code adds to the log density in each component; nil without discrete columns.
func (m *Mixture) tabulateDiscrete() *dense.Table {
	if m.Discrete == nil {
		return nil
	}
	var logs []float64
	for c := range m.Discrete.Columns {
		logs = append(logs, m.Discrete.Unary(c)...)
	}
	return dense.NewTable(logs, len(m.Weights))
}

// logCouplings returns what the discrete columns of each row add to its log density in all components; nil without them.
func (m *Mixture) logCouplings() []float64 {
	if m.Discrete == nil {
		return nil
	}
	return m.Discrete.LogCouplings(m.values.Values)
}

// maximisedDiscrete is the M step of the discrete columns, for the components that are kept.
func (m *Mixture) maximisedDiscrete(kept []int, prior float64) *categorical.Model {
	columns := m.Discrete.Columns
	masses, first := make([][]float64, len(columns)), 0
	for c := range columns {
		size := columns[c].Size()
		masses[c] = make([]float64, len(columns[c].Fields))
		for part, shares := range m.shares {
			codes := m.values.codes[c][part*partRows:]
			for k := range m.Weights {
				from, to := shares.Range(k)
				own, ofPairs := masses[c][k*size:], shares.Masses[from:to]
				for at, row := range shares.Rows[from:to] {
					own[int(codes[row])-first] += float64(ofPairs[at])
				}
			}
		}
		first += size
	}
	return m.Discrete.Maximised(m.values.Rows, masses, kept, prior)
}

// splitLargest is [Mixture.Split] with discrete columns. It cuts the largest components across the first principal axis of their numbers
// and indicators. members has the rows of each component.
func (m *Mixture) splitLargest(rows []float64, members [][]int, k int, o Options, stream *rng.Stream) *Mixture {
	const indicator = 1.5 // a balanced binary column then has about the variance of a number
	width := m.Dim
	for _, c := range m.Discrete.Columns {
		width += c.Size()
	}
	origins := make([]int, len(members))
	for c := range origins {
		origins[c] = c
	}
	bySize := slices.SortedStableFunc(slices.Values(origins), func(a, b int) int { return cmp.Compare(len(members[b]), len(members[a])) })
	assignment := make([]int, m.rows)
	for _, c := range bySize {
		for _, i := range members[c] {
			assignment[i] = c
		}
		if len(origins) >= k || float64(len(members[c])) < max(2*o.Fewest, 4) {
			continue
		}
		features, mean := make([]float64, len(members[c])*width), make([]float64, width)
		for r, i := range members[c] {
			row := features[r*width:][:width]
			at := copy(row, rows[i*m.Dim:][:m.Dim])
			for column, v := range m.valuesOf(i) {
				row[at+v] = indicator
				at += m.Discrete.Columns[column].Size()
			}
			floats.AddScaled(mean, 1/float64(len(members[c])), row)
		}
		for r, along := range widest(features, mean, stream) {
			if along > 0 {
				assignment[members[c][r]] = len(origins)
			}
		}
		origins = append(origins, c)
	}
	out := assigned(assignment, m.Dim, len(origins), m.Diagonal, m.Tails)
	out.Discrete, out.values = m.Discrete.Select(origins), m.values
	return out
}
