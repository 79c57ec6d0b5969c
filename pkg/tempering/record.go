package tempering

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
)

// Record stores V of every rung and ladder over the scans of one round of a fixed distribution. log Z, the overlap of
// neighbouring rungs and the histograms are computed from it. Its memory is bounded: when it is full, every second kept
// scan is dropped, and from then on only every second (fourth, eighth, …) scan is kept. Which scans are kept depends only
// on their number.
//
//	record, err := tempering.NewRecord(ladder.NumRungs(), 64, 4096)
//	for range scans {
//		v := explore(states, ladder.Betas()) // [K·B], rung-major
//		record.Add(v)
//		sweep(v)
//	}
//	z, err := record.LogZ(ladder.Betas())
//	fmt.Printf("log Z %.3f ± %.3f\n", z.Bridge, z.BridgeErr)
//
// A record must not contain columns that are warming: it is for rounds without refilled columns.
type Record struct {
	rungs, ladders int
	seen           int // scans added
	v              mixing.Trace
	invalid        mixing.Invalid

	mu     sync.Mutex
	sorted [][]float64 // V of each rung in ascending order; nil after a scan
}

// NewRecord returns an empty record for this number of rungs and ladders, which stores at most limit scans, at least 2.
func NewRecord(rungs, ladders, limit int) (*Record, error) {
	if rungs < 1 || ladders < 1 || ladders > math.MaxInt32/max(rungs, 1) {
		return nil, fmt.Errorf("tempering: record: %d ladders of %d rungs, want at least 1 and at most %d rows", ladders, rungs, math.MaxInt32)
	}
	if limit < 2 {
		return nil, fmt.Errorf("tempering: record: limit: %d scans, want at least 2", limit)
	}
	return &Record{rungs: rungs, ladders: ladders, v: mixing.NewTrace(mixing.Thinning{Limit: limit, Stride: 1}, rungs, ladders), invalid: make(mixing.Invalid, ladders)}, nil
}

// Add stores V of every chain, [K·B] rung-major, of one scan after exploration and before the swap sweep. It panics if the number of values
// is wrong.
func (r *Record) Add(v []float64) {
	if len(v) != r.rungs*r.ladders {
		panic(fmt.Sprintf("tempering: record: %d values, want %d for %d rungs of %d ladders", len(v), r.rungs*r.ladders, r.rungs, r.ladders))
	}
	r.invalid.Add(r.seen, v)
	r.v.Add(r.seen, slices.Collect(slices.Chunk(v, r.ladders)))
	r.seen++
	r.sorted = nil
}

// Scans is the number of scans kept, Stride the distance between two of them.
func (r *Record) Scans() int  { return r.v.Scans() }
func (r *Record) Stride() int { return r.v.Stride }

// chain returns V of one rung and ladder over the kept scans.
func (r *Record) chain(rung, ladder int) []float64 { return slices.Clone(r.v.Values[rung][ladder]) }

// rung returns V of a rung, [B·scans] ladder-major: the order of every sum over samples.
func (r *Record) rung(rung int) []float64 { return slices.Concat(r.v.Values[rung]...) }

// sortedRungs returns V of each rung in ascending order, after NaN. The caller must not change them.
func (r *Record) sortedRungs() [][]float64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	for k := len(r.sorted); k < r.rungs; k++ {
		v := r.rung(k)
		stats.SortFloats(v)
		r.sorted = append(r.sorted, v)
	}
	return r.sorted
}

// Overlap is, for each pair, Σ min(p, q) over bins of V, where p and q are the shares of the two rungs in a bin: 1 for equal distributions,
// 0 for distributions without common energies, which never swap. Each bin has the same number of samples of the two rungs together, so that
// a long tail of V on the hot rung does not push the rest into a single bin.
func (r *Record) Overlap(bins int) []float64 {
	out := make([]float64, r.rungs-1)
	sorted := r.sortedRungs()
	for i := range out {
		lower, upper := sorted[i], sorted[i+1]
		out[i] = diagnostics.Overlap(ranks(lower, upper), ranks(upper, lower), bins)
	}
	return out
}

// ranks is, for each of the sorted v, the number of lower values in v and in the sorted others; equal values have equal
// ranks, NaN has none.
func ranks(v, others []float64) []float64 {
	out := make([]float64, len(v))
	first, below := 0, 0 // the first of the values that are equal, and how many of the others are less
	for i, x := range v {
		if math.IsNaN(x) {
			out[i] = x
			continue
		}
		if x != v[first] {
			first = i
		}
		for below < len(others) && cmp.Less(others[below], x) {
			below++
		}
		out[i] = float64(first + below)
	}
	return out
}

// Histogram is a histogram of V on one rung.
type Histogram struct {
	Lo     float64 `json:"lo"`
	Hi     float64 `json:"hi"`
	Counts []int   `json:"counts"` // bins of equal width from Lo to Hi
}

// Histograms returns the histogram of V of every rung, each over its own central 99 %: on a hot rung V often has a long tail, because of
// which everything else would be in a single bin. Numbers that are not finite do not count.
func (r *Record) Histograms(bins int) []Histogram {
	out := make([]Histogram, r.rungs)
	for k, sorted := range r.sortedRungs() {
		v := slices.DeleteFunc(slices.Clone(sorted), stats.IsNotFinite)
		if tail := len(v) / 200; len(v) > 0 {
			lo, hi := v[tail], v[len(v)-1-tail]
			out[k] = Histogram{lo, hi, diagnostics.Histogram(v, lo, hi, bins)}
		}
	}
	return out
}
