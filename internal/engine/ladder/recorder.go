// Package ladder has what all drivers of parallel tempering share. A driver moves chains: those of a device, of past models, of a
// posterior in float64, or of a batch of rows. Each of them has this loop, after that of Pigeons.jl:
//
//	for scans := range ladder.Rounds(ladder.FirstRound, total) {
//		recorder := ladder.NewRecorder(options)
//		for range scans {
//			recorder.Add(exploreAndSwap())
//		}
//		adapt(recorder.Round(summary))
//	}
//
// Package tempering has the formulas, and package reliability says when results may be used. Nothing here knows a device or a clock.
// In shapes, K is the number of rungs and B that of the ladders.
package ladder

import (
	"errors"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Options say what a [Recorder] keeps.
type Options struct {
	// Rungs and Ladders are K and B.
	Rungs, Ladders int
	// V, Work, Statistics and Walkers bound the fields of the recorder with these names. What has no limit is not recorded.
	V, Work, Statistics, Walkers mixing.Thinning
	// Alternating says that a pair of rungs has work only in every second scan, in which it tries to swap. The thinning of Work then
	// counts these attempts.
	Alternating bool
	// Dim is the dimension of a state, and Seed chooses the directions on which the statistics project it.
	Dim  int
	Seed uint64
	// Energy says that scans have the energies of their states, which are then a statistic too.
	Energy bool
}

// A Scan has the results of one exploration and the swaps after it. Any field may be nil. The recorder keeps none of the slices but
// Walkers.
type Scan struct {
	// V is the log density ratio of target and reference at every chain before the swaps, [K·B] rung-major.
	V []float64
	// Work is for rungs that are not powers of one V. It has Up and then Down of a [tempering.Pair] for each pair, [2(K−1)][B], and nil
	// for the pairs that were not tried.
	Work [][]float64
	// States are those of the target rung, [B·dim], and Energy has their energies, [B]. They are needed if the statistics are due.
	States []float32
	Energy []float64
	// Statistics replaces these two if it was computed where the states are, [B·statistics] in the order of Recorder.Names.
	Statistics []float64
	// Walkers has the rungs of some walkers before the swaps, see [Positions].
	Walkers []int32
	// Restarted says for each ladder whether a walker from the reference has reached the target, [B].
	Restarted []bool
}

// A Recorder collects the scans of one round, during which the distribution and the ladder are fixed. It keeps every ladder by itself and
// adds nothing up before it is asked. So ladders can be recorded in any groups, in different processes too, and [Merge] gives the same
// bits as one recorder of all. Package gob can encode a recorder for that.
type Recorder struct {
	// Scans is the number of scans that were added.
	Scans int
	// Restarts counts the restarts of each ladder, [B].
	Restarts []uint64
	// V has a quantity for each rung, and Work those of Scan.Work. Log Z comes from Work if that is recorded, else from V.
	V, Work mixing.Trace
	// Statistics has numbers that describe the states of the target rung, for R̂ and the ESS. Names has their names.
	Statistics mixing.Trace
	Names      []string
	// Walkers has Scan.Walkers, for the plot of the index process.
	Walkers mixing.Series[[]int32]
	// Invalid has the values of V that are no weight, for each ladder, [B].
	Invalid mixing.Invalid

	// options are those of NewRecorder, and statistics computes the quantities of Statistics. Only Add needs them.
	options    Options
	statistics diagnostics.Statistics
	// compared has what is known of the R̂ of the scans so far.
	compared compared
}

// NewRecorder returns an empty recorder.
func NewRecorder(o Options) *Recorder {
	r := &Recorder{options: o, statistics: diagnostics.NewStatistics(o.Seed, o.Dim), Walkers: mixing.Series[[]int32]{Thinning: o.Walkers},
		Restarts: make([]uint64, o.Ladders), Invalid: make(mixing.Invalid, o.Ladders)}
	if o.Statistics.Limit > 0 {
		r.Names = r.statistics.Names()
	}
	if o.Energy {
		r.Names = slices.Insert(r.Names, 0, "energy")
	}
	r.V = mixing.NewTrace(o.V, o.Rungs, o.Ladders)
	r.Work = mixing.NewTrace(o.Work, 2*(o.Rungs-1), o.Ladders)
	r.Statistics = mixing.NewTrace(o.Statistics, len(r.Names), o.Ladders)
	return r
}

// Ladders returns B.
func (r *Recorder) Ladders() int { return len(r.Restarts) }

// Add records the next scan.
func (r *Recorder) Add(s Scan) {
	attempt := r.Scans
	if r.options.Alternating {
		attempt /= 2
	}
	r.Work.Add(attempt, s.Work)
	r.V.Add(r.Scans, slices.Collect(slices.Chunk(s.V, r.Ladders())))
	r.Invalid.Add(r.Scans, s.V)
	r.Statistics.Add(r.Scans, r.statisticsOf(s))
	if s.Walkers != nil {
		r.Walkers.Add(r.Scans, s.Walkers)
	}
	for ladder, restarted := range s.Restarted {
		if restarted {
			r.Restarts[ladder]++
		}
	}
	r.Scans++
	r.compared.rhats = nil
}

// statisticsOf returns the statistics of a scan, [statistic][B], or nil if they are not due.
func (r *Recorder) statisticsOf(s Scan) [][]float64 {
	if !r.Statistics.Due(r.Scans) {
		return nil
	}
	values := make([][]float64, len(r.Names))
	for i := range values {
		values[i] = make([]float64, r.Ladders())
	}
	for ladder := range r.Ladders() {
		var own []float64
		into := values
		if s.Statistics != nil {
			own = s.Statistics[ladder*len(values):][:len(values)]
		} else if own = r.statistics.Of(s.States[ladder*r.options.Dim:][:r.options.Dim]); r.options.Energy {
			values[0][ladder], into = s.Energy[ladder], values[1:]
		}
		for i, value := range own {
			into[i][ladder] = value
		}
	}
	return values
}

// Positions returns the rungs of the first walkers of an ensemble, at most 16, from at most so many ladders.
func Positions(e *tempering.Ensemble, ladders int) []int32 {
	const maxWalkers = 16
	rungs := e.NumRungs()
	at := make([]int32, rungs*min(ladders, max(1, maxWalkers/rungs)))
	for ladder := range len(at) / rungs {
		e.Positions(ladder, at[ladder*rungs:])
	}
	return at[:min(len(at), maxWalkers)]
}

// traces returns the traces of the recorder.
func (r *Recorder) traces() []*mixing.Trace { return []*mixing.Trace{&r.V, &r.Work, &r.Statistics} }

// Select returns a view of some ladders, without Walkers. A view shares memory with its recorder, and takes no further scans.
func (r *Recorder) Select(ladders []int) *Recorder {
	view := *r
	view.compared = compared{}
	view.Restarts = rng.Rows(r.Restarts, 1, ladders)
	view.Invalid = rng.Rows(r.Invalid, 1, ladders)
	view.Walkers.Kept = nil
	for _, t := range view.traces() {
		*t = t.Select(ladders)
	}
	return &view
}

// Halves returns two views whose traces have the first and the second half of the kept scans. The middle scan belongs to the second.
func (r *Recorder) Halves() (first, second *Recorder) {
	first, second = new(*r), new(*r)
	first.compared, second.compared = compared{}, compared{}
	for i, t := range r.traces() {
		*first.traces()[i] = t.Map(func(v []float64) []float64 { return v[:len(v)/2] })
		*second.traces()[i] = t.Map(func(v []float64) []float64 { return v[len(v)/2:] })
	}
	return first, second
}

// Merge returns a view of the ladders of all parts, in their order. There must be at least one part. It is an error if they differ in
// their scans, or in their options apart from the number of ladders.
func Merge(parts ...*Recorder) (*Recorder, error) {
	all := parts[0].Select(nil)
	for _, part := range parts {
		for i, from := range part.traces() {
			into := all.traces()[i]
			if part.Scans != all.Scans || from.Thinning != into.Thinning || len(from.Values) != len(into.Values) {
				return nil, errors.New("ladder: recorders of different rounds, want equal scans, rungs and limits")
			}
			for quantity, ladders := range from.Values {
				into.Values[quantity] = append(into.Values[quantity], ladders...)
			}
		}
		all.Restarts = append(all.Restarts, part.Restarts...)
		all.Invalid = append(all.Invalid, part.Invalid...)
		for scan, walkers := range part.Walkers.Kept {
			if scan == len(all.Walkers.Kept) {
				all.Walkers = mixing.Series[[]int32]{Thinning: part.Walkers.Thinning, Kept: append(all.Walkers.Kept, nil)}
			}
			all.Walkers.Kept[scan] = append(all.Walkers.Kept[scan], walkers...)
		}
	}
	return all, nil
}
