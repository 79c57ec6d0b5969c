package progress

import (
	"fmt"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

// intervals returns the intervals, in steps, at which records are made. They affect the results of a run through the statistics for
// adapting the ladder, so every leader of a training must use the same.
func intervals(cfg *experiment.Config) []int { return []int{cfg.Train.LogEvery, cfg.Evaluate.Every} }

// Recorded reports whether there is a record for a step. The last step of a training always has one.
func Recorded(cfg *experiment.Config, step, last int) bool {
	return step == last || slices.ContainsFunc(intervals(cfg), func(n int) bool { return n > 0 && step%n == 0 })
}

// Looks returns the intervals at which a training loop needs more than reports, for which all replicas must be at the same step.
func Looks(cfg *experiment.Config, steps int) []int {
	out := intervals(cfg)
	if cfg.Train.Frames > 0 {
		out = append(out, FrameEvery(cfg, steps))
	}
	return out
}

// OnlyRecorded returns a function that reports whether a step has a record for which a training loop needs nothing but the statistics of
// the chains, so that replicas need not stop there.
func OnlyRecorded(cfg *experiment.Config, steps int) func(step int) bool {
	return func(step int) bool {
		framed := cfg.Train.Frames > 0 && step%FrameEvery(cfg, steps) == 0
		return step != steps && Recorded(cfg, step, steps) && !DueAt(cfg, step, steps).Any() && !framed
	}
}

// FrameEvery is the number of steps between two frames, if there are frames.
func FrameEvery(cfg *experiment.Config, steps int) int {
	n := cfg.Train.Frames
	return (steps + n - 1) / n
}

// Due says which metrics of held-out rows are measured at a step.
type Due struct {
	Likelihood bool // test_nll
	Gap        bool // generalisation_gap
}

// Any reports whether any metric is due.
func (d Due) Any() bool { return d.Likelihood || d.Gap }

// gapEvery returns the steps between two comparisons of the energies of training and test rows. A training makes twenty, and a short one
// fewer, since each costs up to two steps of one replica while the others wait.
func gapEvery(steps int) int {
	const looks, minLooks, cheapEvery, minEvery = 20, 4, 50, 10
	return max(steps/looks, min(steps/minLooks, cheapEvery), minEvery)
}

// DueAt returns what is due at a step with a record. It depends only on the step, so that an interrupted run has the same records.
func DueAt(cfg *experiment.Config, step, last int) Due {
	every := cfg.Evaluate.Every
	if from, _ := cfg.SlowerFrom(); cfg.Train.KeepLatest && 0 < from && step <= from && step != last { // No weights of score matching are kept.
		every = 0
	}
	return Due{
		Likelihood: every > 0 && (step%every == 0 && step != last || step == last && cfg.Train.Patience > 0),
		Gap:        step != last && step%gapEvery(last) < cfg.Train.LogEvery,
	}
}

// Settled reports whether a learner is at the step of its last report: replicas may be ahead for a while.
func Settled(l engine.Learner) bool {
	f, ok := l.(interface{ Settled() bool })
	return !ok || f.Settled()
}

// Lag returns how long ago a learner made the step of its last report, if it has gone on since.
func Lag(l engine.Learner) time.Duration {
	if f, ok := l.(interface{ Lag() time.Duration }); ok {
		return f.Lag()
	}
	return 0
}

// ChainsOf returns the chains of a learner; nil if it has none.
func ChainsOf(cfg *experiment.Config, l engine.Learner) engine.Chained {
	c, ok := l.(engine.Chained)
	if !ok || !cfg.Loss.Chains() {
		return nil
	}
	return c
}

// WorkedKey is the key of the seconds that count towards train.max_time, in the records of a training that has it.
const WorkedKey = "worked_seconds"

// DescribeLength returns the limits of a training in words, such as "3000 steps or 2h0m0s". length names its steps or epochs.
func DescribeLength(cfg *experiment.Config, length string) string {
	limit := time.Duration(cfg.Train.MaxTime * float64(time.Second))
	switch span := cfg.Optimizer.Cooldown; {
	case len(span) == 2:
		return fmt.Sprintf("%d steps", span[1])
	case limit == 0:
		return length
	case cfg.Train.OnlyTimed():
		return "at most " + limit.String()
	}
	return length + " or " + limit.String()
}
