package model

import (
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/pkg/losses"
)

// allRows reports whether every step uses all rows with their weights, so that the data term of the gradient is exact. If chains start at
// the rows of a step, or if the loss has terms, which cannot weight rows, these are drawn by their weights instead, as in smaller batches.
func (m *Model) allRows() bool {
	if len(m.Config.Loss.Terms) > 0 || m.table.transform.Corrected() { // Trees have their own batches.
		return false
	}
	return m.Data.Weights != nil && m.Config.Train.Batch == m.Data.N() && m.Config.Loss.Chains() && m.Config.Loss.Negatives() != losses.NegativesFromData
}

// effectiveRows returns the sum of the weights of n rows, scaled so that the largest is 1: weights from a file have any unit.
func effectiveRows(weights []float64, n int) float64 {
	if len(weights) == 0 {
		return float64(n)
	}
	return floats.Sum(weights) / slices.Max(weights)
}

// shares returns weights divided by their sum.
func shares(weights []float64) []float32 {
	sum := 0.0
	for _, w := range weights {
		sum += w
	}
	out := make([]float32, len(weights))
	for i, w := range weights {
		out[i] = float32(w / sum)
	}
	return out
}

// augments reports whether the rows of a batch are flipped or shifted.
func (m *Model) augments() bool {
	return m.Config.Data.RandomFlip != "" || m.Config.Data.RandomShift != nil
}

// writeBatch writes at least rows from to to of the batch of a step into x, [batch·dim], and their labels unless that is nil. It fails if
// their file has changed.
func (m *Model) writeBatch(step, from, to int, x []float32, labels []int32) error {
	return m.recipe().writeBatch(step, from, to, x, labels)
}

// fillBatch is the loop of writeBatch. state returns the state for a row of Data at a position in the batch, [dim].
func (m *Model) fillBatch(step, from, to int, x []float32, labels []int32, state func(row, position int) []float64) error {
	rows := m.batches.Indices(step)[from:to]
	m.Data.Prefetch(rows)
	for k, row := range rows {
		position := from + k
		out := x[position*m.Data.Dim:]
		for j, v := range state(row, position) {
			out[j] = float32(v)
		}
		if labels != nil {
			labels[position] = int32(m.Data.Labels[row])
		}
	}
	return m.Data.Verify(rows[:min(1, len(rows))]) // one stat a step; every checkpoint verifies all files
}
