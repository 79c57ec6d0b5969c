package evaluation

import (
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

type (
	// Watch finds problems of a training in its records. Its method See takes the next record and returns the new problems, Lasting
	// returns those of the last record, and Hopeless returns a [*DivergedError] if the training cannot recover.
	Watch = progress.Watch
	// Trouble is a problem of a training, with its Key in the metrics and a Text that says what to change.
	Trouble = progress.Trouble
	// DivergedError ends a training whose loss has stayed beyond a billion. It has the Step and a Text.
	DivergedError = progress.DivergedError
	// Due says which metrics of held-out rows are measured at a step: Likelihood, Gap, or both.
	Due = progress.Due
)

// NewWatch returns a watch that continues after the given records.
func NewWatch(before []runlog.Record) *Watch { return NewWatchOf(nil, before) }

// NewWatchOf is [NewWatch] for a known experiment, to whose settings it fits its advice.
func NewWatchOf(cfg *experiment.Config, before []runlog.Record) *Watch {
	return evaluate.NewWatch(cfg, before)
}

// ShownTroubles converts problems for the live page.
func ShownTroubles(of []Trouble) []dashboard.Trouble { return progress.ShownTroubles(of) }

// Intervals returns the intervals, in steps, at which records are made.
func Intervals(cfg *experiment.Config) []int { return progress.Intervals(cfg) }

// Recorded reports whether there is a record for a step. The last step of a training always has one.
func Recorded(cfg *experiment.Config, step, last int) bool { return progress.Recorded(cfg, step, last) }

// Looks returns the intervals at which all replicas must be at the same step.
func Looks(cfg *experiment.Config, steps int) []int { return progress.Looks(cfg, steps) }

// FrameEvery is the number of steps between two frames, if there are frames.
func FrameEvery(cfg *experiment.Config, steps int) int { return progress.FrameEvery(cfg, steps) }

// DueAt returns what is due at a step with a record.
func DueAt(cfg *experiment.Config, step, last int) Due { return progress.DueAt(cfg, step, last) }

// Settled reports whether a learner is at the step of its last report: replicas may be ahead for a while.
func Settled(l engine.Learner) bool { return progress.Settled(l) }

// ChainsOf returns the chains of a learner; nil if it has none.
func ChainsOf(cfg *experiment.Config, l engine.Learner) engine.Chained {
	return progress.ChainsOf(cfg, l)
}
