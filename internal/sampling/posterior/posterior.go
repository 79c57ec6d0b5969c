package posterior

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Sample draws from exp(−E) in a dimension. Without Options.Time, the result depends only on the energy and the options. If the context
// is cancelled while the scans are measured, the result has those so far. energy may be nil with Options.NoGradients and Options.Values.
func Sample(ctx context.Context, energy Energy, dim int, o Options) (*Result, error) {
	if err := o.Validate(dim); err != nil {
		return nil, err
	}
	if o.Resume != nil && energy != nil && storedSetting(o.Resume, blackBoxSetting[0]) == "" {
		o.NoGradients = false
	}
	o.Ladders = cmp.Or(o.Ladders, o.fewerLadders(dim))
	r := newRun(ctx, energy, dim, o)
	if o.Resume != nil {
		if err := r.restore(o.Resume); err != nil {
			return nil, err
		}
		if r.firstVersion { // its default did not grow with the dimension
			r.LogZError = cmp.Or(o.LogZError, LogZError)
		}
	}
	err := r.advance(ctx, finished)
	return r.result, errors.Join(err, r.flush())
}

// The defaults.
const (
	Ladders   = 32
	MinESS    = 1000
	LogZError = 0.02 // nats
)

// Options are the settings of [Sample]. Only Samples is required.
type Options struct {
	// PilotVersion selects the search of an earlier [RunPilot], for a sampling that resumes; 0 is the present one.
	PilotVersion int

	Samples int
	Seed    uint64

	Lower, Upper []float64 // bounds, [dim], infinite for none; nil for none at all
	Periodic     []int     `cbor:",omitempty"` // coordinates whose two bounds are the same point
	Prior        []float64 // draws [n·dim] of the prior, to which the wide reference is fitted
	Starts       []float64 // points [n·dim] from which the search also descends
	Scale        float64   // the width around 0 at which the search begins; 0 is 1
	Names        []string  // of the coordinates, in findings; nil for x_0, x_1, …

	ESS       float64       // the measured scans end at this minimum ESS, by default the larger of Samples and MinESS, …
	LogZError float64       // … and this standard error of log Z
	Time      time.Duration // a limit for all phases; 0 for none
	RHat      float64       // if set, the scans end below this R̂ instead of at the default precision, …
	Restarts  uint64        // … or after so many restarts
	Burn      int           // scans before the measured ones, at least
	MinScans  int           // that are measured
	MaxScans  int           // 0: as many as Time allows, or without it some twenty million gradients
	Cost      float64       // operations of an energy with its gradient, which limit the search; 0 for many
	Ladders   int
	Rungs     int // of the fitted leg; 0: as many as its barrier needs

	// MaxCalls limits the points at which the energy is evaluated, with those before a checkpoint; 0 for no limit. A run with gradients may
	// exceed it by a part of a scan.
	MaxCalls uint64 `cbor:",omitempty"`
	// NoGradients makes the energy a black box, see blackbox.go. A checkpoint of a run with gradients continues with them.
	NoGradients bool `cbor:",omitempty"`
	// Values computes the same energies without their gradients, for the points that need none. It may be nil.
	Values Values `cbor:"-"`

	// Threads is the number of goroutines that share a batch of points; the wide leg then has another. With 0 or 1, the energy gets all chains
	// of a leg in one call, and one call at a time. The result does not depend on it.
	Threads int
	// TimeSliced allows twice as many goroutines, which take turns. It suits an energy that computes on the calling goroutine.
	TimeSliced bool `cbor:"-"`

	// Save is called with a checkpoint every SaveEvery and at the end, also after an error; it may be nil. Resume is such a checkpoint, or nil.
	// The result is that of an uninterrupted run. Samples and the rules that end the scans may differ from those of the first run.
	Save      func(checkpoint []byte) error `cbor:"-"`
	SaveEvery time.Duration                 // 0 is SaveInterval
	Resume    []byte

	Searching func(Progress)         `cbor:"-"` // called often before the first scan; may be nil
	Each      func(*tempering.Round) `cbor:"-"` // called with every round; may be nil
	Scan      func(made, total int)  `cbor:"-"` // called after every scan, and with 0 before the first; most is an estimate. It may be nil.
}

// Progress says how far the work before the first scan is.
type Progress struct {
	Phase     string `json:"phase"`  // support, search or annealing
	Passes    int    `json:"passes"` // of the search that have ended
	Modes     int    `json:"modes"`
	Gradients uint64 `json:"gradients"`
}

// Result has the draws of the target chains: row i belongs to ladder i mod Ladders. They are Options.Samples rounded up to a multiple of
// that, or fewer if the scans ended early.
type Result struct {
	X       []float64 // [n·dim]
	Energy  []float64 // [n]
	Moves   []Move    // [n], that led to the draws
	Ladders int

	Rounds   []*tempering.Round // those that adapt, and last the measured one
	Ended    string             // precision, rhat, restarts, scans, effort, time, calls or interrupted
	Improper string             // why there is no distribution, and what to do; "" if there is one
}

// Validate reports every fault of the options for states of a dimension, each by its key.
func (o Options) Validate(dim int) error {
	var errs []error
	fault := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	for key, n := range map[string]int{"lower": len(o.Lower), "upper": len(o.Upper), "names": len(o.Names)} {
		if n != 0 && n != dim {
			fault("%s: %d values, want %d, the dimension of the energy", key, n, dim)
		}
	}
	for key, v := range map[string]float64{"scale": o.Scale, "ess": o.ESS, "log_z_error": o.LogZError} {
		if v < 0 || !stats.IsFinite(v) {
			fault("%s: %g, want a positive number", key, v)
		}
	}
	for key, rows := range map[string][]float64{"prior": o.Prior, "starts": o.Starts} {
		if len(rows)%dim != 0 || !stats.AllFinite(rows) {
			fault("%s: want rows of %d finite numbers", key, dim)
		}
	}
	if o.MaxCalls > 0 && o.MaxCalls < MinCalls {
		fault("max_calls: %d, want at least %d", o.MaxCalls, MinCalls)
	}
	if n := len(o.Prior) / dim; o.Prior != nil && n < 20 {
		fault("prior: %d draws, want at least 20, better 1000", n)
	}
	if names := slices.Compact(slices.Sorted(slices.Values(o.Names))); len(names) != len(o.Names) || slices.Contains(names, "") {
		fault("names: %q, want different ones that are not empty", o.Names)
	}
	if len(errs) > 0 {
		slices.SortFunc(errs, func(a, b error) int { return cmp.Compare(a.Error(), b.Error()) })
		return errors.Join(errs...)
	}
	o = o.withDefaults(dim)
	for _, j := range o.Periodic {
		if j < 0 || j >= dim {
			fault("periodic: %d, want a position from 0 to %d", j, dim-1)
		} else if !o.intervals()[j].closed() {
			fault("periodic: %s lacks a bound, want two that are one period apart", o.Names[j])
		}
	}
	for j, b := range o.intervals() {
		if !(b.lo < b.hi) {
			fault("bounds of %s: %g and %g, want the lower one below the upper one", o.Names[j], b.lo, b.hi)
			continue
		}
		for i := j; i < len(o.Starts); i += dim {
			if !stats.IsFinite(b.of(o.Starts[i])) {
				fault("starts: point %d has %s = %g, want it between the bounds %g and %g", i/dim, o.Names[j], o.Starts[i], b.lo, b.hi)
				break
			}
		}
	}
	return errors.Join(errs...)
}

// fewerLadders returns the number of ladders for many coordinates, or that of the checkpoint; 0 for the usual default. An R̂ below 1.01 needs
// an ESS of over a hundred in every ladder, so 32 ladders make four times the default ESS, which only cheap scans can afford.
func (o Options) fewerLadders(dim int) int {
	const minLadders, essPerLadder = 8, 125
	if dim <= fullUpTo || o.NoGradients {
		return 0
	}
	if o.Resume != nil {
		stored, _ := strconv.Atoi(storedSetting(o.Resume, "chains"))
		return max(stored, 0)
	}
	ladders, ess := Ladders, o.withDefaults(dim).ESS
	for limit := fullUpTo; dim > limit && ladders > minLadders && ess <= float64(ladders/2*essPerLadder); limit *= 2 {
		ladders /= 2
	}
	return ladders
}

// defaultLogZError is LogZError up to 100 coordinates, and then grows to five times that. The variance of log Z grows with the dimension, and
// a fixed error would soon take many times the scans that the samples need.
func defaultLogZError(dim int) float64 {
	const fixedUpTo, maxFactor = 100, 5
	return LogZError * min(max(math.Sqrt(float64(dim)/fixedUpTo), 1), maxFactor)
}

func (o Options) withDefaults(dim int) Options {
	if o.NoGradients {
		o.Ladders = cmp.Or(o.Ladders, blackBoxLadders)
	}
	o.Scale, o.Ladders = cmp.Or(o.Scale, 1), cmp.Or(o.Ladders, Ladders)
	o.ESS, o.LogZError = cmp.Or(o.ESS, float64(max(o.Samples, MinESS))), cmp.Or(o.LogZError, defaultLogZError(dim))
	for j := len(o.Names); j < dim; j++ {
		o.Names = append(o.Names, fmt.Sprintf("x_%d", j))
	}
	return o
}

// intervals returns the bounds of options with defaults.
func (o Options) intervals() []interval {
	bounds := slices.Repeat([]interval{{math.Inf(-1), math.Inf(1)}}, len(o.Names))
	for j, v := range o.Lower {
		bounds[j].lo = v
	}
	for j, v := range o.Upper {
		bounds[j].hi = v
	}
	return bounds
}
