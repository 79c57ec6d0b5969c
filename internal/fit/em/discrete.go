package em

import (
	"cmp"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file has what EM does for rows that have discrete columns beside their numbers.

// WithValues returns the mixture for rows whose discrete columns have these values, [n·columns]. Without such columns it returns m.
func (m *Mixture) WithValues(values []int) *Mixture {
	if m.Discrete == nil {
		return m
	}
	out := *m
	out.values = m.Discrete.Count(values)
	return &out
}

func (m *Mixture) valuesOf(row int) []int {
	columns := len(m.Discrete.Columns)
	return m.values.Values[row*columns:][:columns]
}

// scalesAt returns scales with the log probabilities of a row's discrete values, [K]. It may use the buffer [K].
func (m *Mixture) scalesAt(row int, buffer []float64) []float64 {
	if m.Discrete == nil {
		return m.scales
	}
	m.Discrete.LogProbs(buffer, m.valuesOf(row))
	floats.Add(buffer, m.scales)
	return buffer
}

// scalesOf is [Mixture.scalesAt] for some components, [len(components)], which it writes into the buffer.
func (m *Mixture) scalesOf(row int, components []int, buffer []float64) []float64 {
	buffer = buffer[:len(components)]
	if clear(buffer); m.Discrete != nil {
		m.Discrete.LogProbsOf(buffer, components, m.valuesOf(row))
	}
	for at, c := range components {
		buffer[at] += m.scales[c]
	}
	return buffer
}

// maximisedDiscrete is the M step of the discrete columns, for the components that are kept.
func (m *Mixture) maximisedDiscrete(kept []int, prior float64) *categorical.Model {
	columns := m.Discrete.Columns
	masses := make([][]float64, len(columns))
	for c := range masses {
		masses[c] = make([]float64, len(columns[c].Fields))
	}
	for i, shares := range m.shares {
		for c, v := range m.valuesOf(i) {
			own, size := masses[c][v:], columns[c].Size()
			for _, s := range shares {
				own[int(s.of)*size] += s.mass
			}
		}
	}
	return m.Discrete.Maximised(m.values, masses, kept, prior)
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
	assignment := make([]int, len(m.shares))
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
