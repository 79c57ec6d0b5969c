package progress

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
)

// Intervals returns the intervals, in steps, at which records are made. They affect the results of a run through the statistics for
// adapting the ladder, so every leader of a training must use the same.
func Intervals(cfg *experiment.Config) []int { return []int{cfg.Train.LogEvery, cfg.Evaluate.Every} }

// Recorded reports whether there is a record for a step. The last step of a training always has one.
func Recorded(cfg *experiment.Config, step, last int) bool {
	return step == last || slices.ContainsFunc(Intervals(cfg), func(n int) bool { return n > 0 && step%n == 0 })
}

// Looks returns the intervals at which a training loop needs more than reports, for which all replicas must be at the same step.
func Looks(cfg *experiment.Config, steps int) []int {
	out := Intervals(cfg)
	if cfg.Train.Frames > 0 {
		out = append(out, FrameEvery(cfg, steps))
	}
	return out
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

// looksAtGap is how often during a training the energies of training and test rows are compared.
const looksAtGap = 20

// DueAt returns what is due at a step with a record. It depends only on the step, so that an interrupted run has the same records.
func DueAt(cfg *experiment.Config, step, last int) Due {
	every := cfg.Evaluate.Every
	return Due{
		Likelihood: every > 0 && (step%every == 0 && step != last || step == last && cfg.Train.Patience > 0),
		Gap:        step != last && step%max(1, last/looksAtGap) < cfg.Train.LogEvery,
	}
}

// Settled reports whether a learner is at the step of its last report: replicas may be ahead for a while.
func Settled(l engine.Learner) bool {
	f, ok := l.(interface{ Settled() bool })
	return !ok || f.Settled()
}

// ChainsOf returns the chains of a learner; nil if it has none.
func ChainsOf(cfg *experiment.Config, l engine.Learner) engine.Chained {
	c, ok := l.(engine.Chained)
	if !ok || !cfg.Loss.Chains() {
		return nil
	}
	return c
}
