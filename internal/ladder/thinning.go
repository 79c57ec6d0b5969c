package ladder

import (
	"iter"
	"slices"
)

// Thinning bounds the memory of a time series whose length is not known in advance. The scans 0, Stride, 2·Stride, … are kept. When
// there is no room for another, every second one is dropped and the stride doubles. This depends on the number of a scan alone, so
// recorders of different ladders keep the same scans.
type Thinning struct {
	// Limit is the largest number of kept scans. With 0, none is kept.
	Limit int
	// Stride is the present distance between two kept scans. 0 means 1.
	Stride int
	// Eager drops scans as soon as Limit are kept, and not only when the next one is due. The stored results of ladders along past
	// models were thinned in this way.
	Eager bool
}

// Due reports whether a scan, counted from 0, may be kept. Drivers ask before they compute something only for the record.
func (t *Thinning) Due(scan int) bool { return t.Limit > 0 && scan%max(1, t.Stride) == 0 }

// admit reports whether to keep a scan. If there is no room, it first calls halve, which must drop every second kept scan.
func (t *Thinning) admit(scan int, halve func()) bool {
	t.Stride = max(1, t.Stride)
	if scan > (t.Limit-1)*t.Stride && (t.Eager || t.Due(scan)) {
		t.Stride *= 2
		halve()
	}
	return t.Due(scan)
}

// everySecond returns the first, third, … of the values in a new slice, since views and checkpoints may share the old one.
func everySecond[T any](values []T) (out []T) {
	for two := range slices.Chunk(values, 2) {
		out = append(out, two[0])
	}
	return out
}

// A Series is a thinned time series of any values.
type Series[T any] struct {
	Thinning
	// Kept has one value for each kept scan.
	Kept []T
}

// Add keeps the value of a scan if that is due.
func (s *Series[T]) Add(scan int, value T) {
	if s.admit(scan, func() { s.Kept = everySecond(s.Kept) }) {
		s.Kept = append(s.Kept, value)
	}
}

// A Trace has a thinned time series for each of several quantities and each ladder.
type Trace struct {
	Thinning
	// Values are indexed by [quantity][ladder][kept scan], which is how R̂ and the jackknife over ladders take them.
	Values [][][]float64
}

// newTrace returns an empty trace. It has no quantities if it keeps no scans.
func newTrace(thinning Thinning, quantities, ladders int) Trace {
	t := Trace{Thinning: thinning}
	for i := 0; i < quantities && t.Limit > 0; i++ {
		t.Values = append(t.Values, make([][]float64, ladders))
	}
	return t
}

// add keeps the values of a scan if that is due. They are indexed by [quantity][ladder], and nil for a quantity that the scan lacks.
func (t *Trace) add(scan int, values [][]float64) {
	if !t.admit(scan, func() { *t = t.mapSeries(everySecond) }) {
		return
	}
	for quantity, ladders := range values {
		for ladder, value := range ladders {
			t.Values[quantity][ladder] = append(t.Values[quantity][ladder], value)
		}
	}
}

// mapSeries returns the trace with f of each time series.
func (t Trace) mapSeries(f func([]float64) []float64) Trace {
	t.Values = mapped(t.Values, func(ladders [][]float64) [][]float64 { return mapped(ladders, f) })
	return t
}

// ByScan yields the values of each kept scan, [quantities·ladders], for as many scans as the first series has.
func (t Trace) ByScan() iter.Seq[[]float64] { return columns(slices.Concat(t.Values...)) }

// SetByScan is the inverse of ByScan, for a trace of the same shape.
func (t *Trace) SetByScan(scans [][]float64) {
	if len(scans) > 0 {
		t.Values = slices.Collect(slices.Chunk(slices.Collect(columns(scans)), len(t.Values[0])))
	}
}

// columns yields the columns of a matrix with at least one row, as many as that has.
func columns(rows [][]float64) iter.Seq[[]float64] {
	return func(yield func([]float64) bool) {
		for j := range rows[0] {
			if !yield(mapped(rows, func(row []float64) float64 { return row[j] })) {
				return
			}
		}
	}
}

// mapped returns f of each element.
func mapped[S, T any](in []S, f func(S) T) []T {
	out := make([]T, len(in))
	for i, v := range in {
		out[i] = f(v)
	}
	return out
}
