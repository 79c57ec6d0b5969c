package mixing

import (
	"cmp"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file has the time series of a round of parallel tempering, in bounded memory.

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
func everySecond[T any](values []T) []T { return rng.Column(values, 2, 0) }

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

// NewTrace returns an empty trace. It has no quantities if it keeps no scans.
func NewTrace(thinning Thinning, quantities, ladders int) Trace {
	t := Trace{Thinning: thinning}
	for i := 0; i < quantities && t.Limit > 0; i++ {
		t.Values = append(t.Values, make([][]float64, ladders))
	}
	return t
}

// Add keeps the values of a scan if that is due. They are indexed by [quantity][ladder], and nil for a quantity that the scan lacks.
func (t *Trace) Add(scan int, values [][]float64) {
	if !t.admit(scan, func() { *t = t.Map(everySecond) }) {
		return
	}
	for quantity, ladders := range values {
		for ladder, value := range ladders {
			t.Values[quantity][ladder] = append(t.Values[quantity][ladder], value)
		}
	}
}

// Map returns the trace with f of each time series.
func (t Trace) Map(f func([]float64) []float64) Trace {
	t.Values = mapped(t.Values, func(ladders [][]float64) [][]float64 { return mapped(ladders, f) })
	return t
}

// Select returns the trace of some ladders, which shares their series.
func (t Trace) Select(ladders []int) Trace {
	t.Values = mapped(t.Values, func(all [][]float64) [][]float64 { return rng.Rows(all, 1, ladders) })
	return t
}

// Scans returns the number of scans that the first series has kept.
func (t Trace) Scans() int { return len(t.Values[0][0]) }

// At returns the values of a kept scan, [quantities·ladders].
func (t Trace) At(scan int) []float64 { return t.AppendScan(nil, scan) }

// AppendScan appends the result of At.
func (t Trace) AppendScan(values []float64, scan int) []float64 {
	for _, ladders := range t.Values {
		for _, series := range ladders {
			values = append(values, series[scan])
		}
	}
	return values
}

// mapped returns f of each element.
func mapped[S, T any](in []S, f func(S) T) []T {
	out := make([]T, len(in))
	for i, v := range in {
		out[i] = f(v)
	}
	return out
}

// Invalid counts for each ladder the values of V that no density has, NaN and +Inf. Scans that thinning drops count too.
type Invalid []struct {
	// Count is their number.
	Count int
	// Scan, Rung and V describe the first of them.
	Scan, Rung int
	V          float64
}

// Add checks V of a scan, [rungs·ladders] rung-major.
func (all Invalid) Add(scan int, v []float64) {
	for chain, x := range v {
		if math.IsNaN(x) || math.IsInf(x, 1) {
			own := &all[chain%len(all)]
			if own.Count == 0 {
				own.Scan, own.Rung, own.V = scan, chain/len(all), x
			}
			own.Count++
		}
	}
}

// Err returns an error that names the first invalid value, or nil if there is none.
func (all Invalid) Err() error {
	first, count := 0, 0
	for ladder, own := range all {
		if own.Count > 0 && (count == 0 || cmp.Or(own.Scan-all[first].Scan, own.Rung-all[first].Rung) < 0) {
			first = ladder
		}
		count += own.Count
	}
	if count == 0 {
		return nil
	}
	text := fmt.Sprintf("V is %g on rung %d of ladder %d at scan %d", all[first].V, all[first].Rung, first, all[first].Scan)
	if count > 1 {
		text += fmt.Sprintf(", the first of %d such", count)
	}
	return fmt.Errorf("%s, want a finite number, or -Inf for a weight of zero", text)
}
