package tempering

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
)

// Config is the `tempering` section of an experiment.
type Config struct {
	Rungs  int    `yaml:"rungs"`  // K, rungs of the ladder, rung K−1 is the target; 1 is an untempered chain
	Chains int    `yaml:"chains"` // B, ladders in parallel
	Scans  int    `yaml:"scans"`  // scans (explore + swap sweep) a training step
	Ladder string `yaml:"ladder"` // one of Ladders, see [NewLadder]; adaptive moves it towards equal rejection
	// Betas are β of every rung, hottest first, the last 1: the ladder if it is fixed, its start if it is adaptive.
	Betas   []float64 `yaml:"betas,flow,omitempty"`
	Path    string    `yaml:"path"`     // linear, power, trajectory or noise
	BetaMin float64   `yaml:"beta_min"` // β of rung 0 on the power path, in (0, 1); the linear path starts at 0
	// FreezeAt is the share of rejected swaps between the model and the last earlier one from which the model becomes a rung too, on the path
	// trajectory.
	FreezeAt float64 `yaml:"freeze_at,omitempty"`
	// SigmaMin and SigmaMax are the noise of the target and of the reference on the path noise, as shares of the range of the data.
	SigmaMin float64 `yaml:"sigma_min,omitempty"`
	SigmaMax float64 `yaml:"sigma_max,omitempty"`
	// Covariance says what swaps, local steps and built-in energies on the path noise know of the covariance of the data: full for its
	// principal axes, separable for products of axes of the rows and of the columns of images, and none or "" for independent coordinates.
	Covariance string `yaml:"covariance,omitempty"`
	// Transform is auto if each channel of images on the path noise gets its own scale, and a logarithm if it is skewed; or none, as "" is.
	Transform string `yaml:"transform,omitempty"`
	// LastStep says what a sample on the path noise is, given its state: a draw of the clean row, or its mean, as for "".
	LastStep string `yaml:"last_step,omitempty"`
	// NoSwaps trains on the path noise with persistent chains that never swap: the control for what swaps contribute.
	NoSwaps bool `yaml:"no_swaps,omitempty"`

	// Reference of the linear path: gaussian or mixture, fitted to the data once, or variational, refitted to the target rung. The mixture
	// of a conditional model is a mixture density network.
	Reference string `yaml:"reference"`
	// ReferenceScale is the width of the Gaussian reference in standard deviations of the training data.
	ReferenceScale float64 `yaml:"reference_scale"`
	Schedule       string  `yaml:"schedule"` // decides which pairs a scan tries: one of Schedules
	// Window is the number of scans for which the windowed schedule keeps a parity; 0: it follows from the rejection rates.
	Window   int    `yaml:"window,omitempty"`
	Exchange string `yaml:"exchange"` // what an accepted swap moves: state or label
	// Placement says what a shard, the part of a group that a replica computes, contains: all rungs of some ladders, or one rung.
	Placement string `yaml:"placement"`
	// Split is the number of ranges into which the ladders are divided, a divisor of Chains. A group has this many shards, or this number
	// times the rungs.
	Split int `yaml:"split"`
	// GradientOn says which shards of a group compute the gradient of a step: cold, the one that makes the optimizer's steps, or all, each
	// for a slice of the positives and the negatives. The default is all for shards of whole ladders, which have their negatives
	// themselves, and cold for those of one rung.
	GradientOn string `yaml:"gradient_on"`
	// VirtualSwaps uses both states of a pair as negatives, weighted with the probability of the swap, instead of the state that the swap
	// left on the target rung. This has the same mean and less variance.
	VirtualSwaps bool `yaml:"virtual_swaps"`
	// AdaptEvery is the number of training steps between two moves of the ladder and of the step sizes.
	AdaptEvery int `yaml:"adapt_every"`
}

// The values that Config accepts.
var (
	Ladders    = []string{"adaptive", "cubic", "geometric", "uniform", "fixed"}
	Paths      = []string{"linear", "power", PathTrajectory, PathNoise}
	References = []string{"gaussian", "variational", "sites", "uniform", "mixture"}
	Exchanges  = []string{"state", "label"}
	Placements = []string{"ladder", "rung"}
	Learners   = []string{"cold", "all"} // of GradientOn
)

// PathTrajectory is the path of a ladder whose rungs are earlier states of a model's training, between the reference and the model itself.
const PathTrajectory = "trajectory"

// Fresh reports whether rung 0 is an independent draw of the reference at every scan.
func (c Config) Fresh() bool { return c.Path != "power" && c.Rungs > 1 }

// HasLadder reports whether there is more than one rung.
func (c Config) HasLadder() bool { return c.Rungs > 1 }

// OnNoise reports whether the rungs are noise levels.
func (c Config) OnNoise() bool { return c.Path == PathNoise }

// AlongCovariance reports whether noise levels use the covariance of the data.
func (c Config) AlongCovariance() bool { return c.Covariance != "" && c.Covariance != "none" }

// Temperatures returns the ladder over temperatures for a model that was trained with c: c itself, unless its rungs are earlier models.
func (c Config) Temperatures() Config {
	if c.Path == PathTrajectory {
		c.Path, c.Placement, c.FreezeAt = "linear", "ladder", 0
	}
	return c
}

// WithDefaults returns c with the defaults of all keys that are not set, except for chains, which has no default.
func (c Config) WithDefaults() Config {
	set := func(into *string, value string) {
		if *into == "" {
			*into = value
		}
	}
	set(&c.Ladder, "adaptive")
	set(&c.Path, "linear")
	set(&c.Reference, "gaussian")
	set(&c.Schedule, "deo")
	set(&c.Exchange, "state")
	past := c.Path == PathTrajectory
	if past { // a shard has one model
		set(&c.Placement, "rung")
		if c.FreezeAt == 0 {
			c.FreezeAt = 0.5
		}
	}
	if c.Path == PathNoise { // for pixels
		c.SigmaMin, c.SigmaMax = cmp.Or(c.SigmaMin, 0.1), cmp.Or(c.SigmaMax, 4)
	}
	set(&c.Placement, "ladder")
	if c.Rungs == 0 {
		if c.Rungs = len(c.Betas); c.Rungs == 0 {
			c.Rungs = 6
			if past {
				c.Rungs = 10
			}
		}
	}
	if c.Scans == 0 {
		c.Scans = 1
	}
	if c.BetaMin == 0 {
		c.BetaMin = 0.1
	}
	if c.ReferenceScale == 0 {
		c.ReferenceScale = 2
	}
	if c.Split == 0 {
		c.Split = 1
	}
	if c.Placement == "ladder" && c.Split > 1 {
		set(&c.GradientOn, "all")
	}
	set(&c.GradientOn, "cold")
	if c.AdaptEvery == 0 {
		c.AdaptEvery = 10
	}
	return c
}

// Shards returns the number of shards of a group.
func (c Config) Shards() int {
	if c.Placement == "rung" {
		return c.Split * c.Rungs
	}
	return c.Split
}

// Validate reports every fault of the section with its key.
func (c Config) Validate() error {
	var errs []error
	fault := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	one := func(key, value string, of []string) {
		if !slices.Contains(of, value) {
			fault("%s: %q, want one of %s", key, value, strings.Join(of, ", "))
		}
	}
	if c.Rungs < 1 {
		fault("rungs: %d, want at least 1", c.Rungs)
	}
	if c.Chains < 1 {
		fault("chains: %d, want at least 1", c.Chains)
	}
	if c.Rungs >= 1 && c.Chains > math.MaxInt32/c.Rungs {
		fault("chains: %d on %d rungs, want at most %d rows in all", c.Chains, c.Rungs, math.MaxInt32)
	}
	if c.Scans < 1 {
		fault("scans: %d, want at least 1", c.Scans)
	}
	one("ladder", c.Ladder, Ladders)
	one("path", c.Path, Paths)
	one("reference", c.Reference, References)
	one("schedule", c.Schedule, Schedules)
	one("exchange", c.Exchange, Exchanges)
	one("placement", c.Placement, Placements)
	one("gradient_on", c.GradientOn, Learners)
	if c.Split < 1 || c.Chains > 0 && c.Chains%c.Split != 0 {
		fault("split: %d, want a divisor of chains, %d", c.Split, c.Chains)
	}
	if c.Placement == "rung" && c.Rungs == 1 {
		fault("placement: rung with one rung, want ladder, or rungs of at least 2")
	}
	errs = append(errs, c.validateBetas()...)
	if c.Path == "power" && c.Rungs > 1 && len(c.Betas) == 0 && !(c.BetaMin > 0 && c.BetaMin < 1) {
		fault("beta_min: %g, want a value in (0, 1)", c.BetaMin)
	}
	if (c.Path == "linear" || c.Path == PathNoise) && c.Ladder == "geometric" {
		fault("ladder: geometric needs path: power, since the %s path starts at β = 0; use cubic", c.Path)
	}
	errs = append(append(errs, c.validatePast()...), c.validateNoise()...)
	if c.Path == "power" && (c.Reference == "variational" || c.Reference == "mixture") {
		fault("reference: %s needs path: linear; the power path has no reference", c.Reference)
	}
	if !(c.ReferenceScale > 0) || math.IsInf(c.ReferenceScale, 1) {
		fault("reference_scale: %g, want a positive number", c.ReferenceScale)
	}
	if c.Window < 0 || c.Window > math.MaxInt32 {
		fault("window: %d, want 0 or more scans", c.Window)
	}
	if c.Window > 0 && c.Schedule != "windowed" {
		fault("window: %d, not read by schedule: %s, want windowed, or no window", c.Window, c.Schedule)
	}
	if c.VirtualSwaps && c.Rungs < 2 {
		fault("virtual_swaps: true on one rung, want rungs of at least 2, or false")
	}
	if c.AdaptEvery < 1 || c.AdaptEvery > math.MaxInt32 {
		fault("adapt_every: %d, want at least 1 training step", c.AdaptEvery)
	}
	return errors.Join(errs...)
}

// LeastPast is the smallest number of rungs on the path trajectory. With fewer none could be dropped for a new one.
const LeastPast = 4

// validatePast checks the keys that the path trajectory depends on.
func (c Config) validatePast() (errs []error) {
	if c.Path != PathTrajectory {
		return nil
	}
	fault := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	if !(c.FreezeAt > 0 && c.FreezeAt < 1) {
		fault("freeze_at: %g, want a value in (0, 1)", c.FreezeAt)
	}
	if c.Rungs >= 1 && c.Rungs < LeastPast {
		fault("rungs: %d, want at least %d under path: trajectory, whose oldest models make room for new ones", c.Rungs, LeastPast)
	}
	for _, key := range []struct{ name, value, want string }{{"ladder", c.Ladder, "adaptive"}, {"exchange", c.Exchange, "state"}, {"placement", c.Placement, "rung"}} {
		if key.value != key.want {
			fault("%s: %s, want %s under path: trajectory, whose rungs are models", key.name, key.value, key.want)
		}
	}
	if len(c.Betas) > 0 {
		fault("betas: not read by path: trajectory, whose rungs are models, want none")
	}
	if c.Reference == "variational" {
		fault("reference: variational, want a reference that stays under path: trajectory")
	}
	if c.VirtualSwaps {
		fault("virtual_swaps: true, want false under path: trajectory, whose last earlier model can change between two steps")
	}
	return errs
}

// validateBetas checks the given ladder.
func (c Config) validateBetas() (errs []error) {
	fault := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	switch {
	case len(c.Betas) == 0 && c.Ladder == "fixed":
		fault("betas: missing, want β of every rung under ladder: fixed, or another ladder")
	case len(c.Betas) == 0:
	case c.Ladder != "fixed" && c.Ladder != "adaptive":
		fault("betas: not read by ladder: %s, want fixed or adaptive, or no betas", c.Ladder)
	case len(c.Betas) != c.Rungs:
		fault("betas: %d numbers, want %d, one for each of rungs", len(c.Betas), c.Rungs)
	case c.Path == "power" && !(c.Betas[0] > 0):
		fault("betas: %g on rung 0, want a positive number on the power path", c.Betas[0])
	case (c.Path == "linear" || c.Path == PathNoise) && c.Rungs > 1 && c.Betas[0] != 0:
		fault("betas: %g on rung 0, want 0 on the %s path, whose hottest rung is the reference", c.Betas[0], c.Path)
	default:
		if _, err := LadderOf(c.Betas); err != nil {
			fault("betas: %s", strings.TrimPrefix(err.Error(), "tempering: ladder: "))
		}
	}
	return errs
}
