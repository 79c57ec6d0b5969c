package learn

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// OptimizerConfig is the `optimizer` section of an experiment.
type OptimizerConfig struct {
	Kind        string           `yaml:"kind"` // one of OptimizerKinds
	LR          schedules.Config `yaml:"lr"`   // learning rate; a number or a schedule over training steps
	Beta1       float64          `yaml:"beta1"`
	Beta2       float64          `yaml:"beta2"`
	Epsilon     float64          `yaml:"epsilon"`
	Momentum    float64          `yaml:"momentum"`     // sgd only
	WeightDecay float64          `yaml:"weight_decay"` // adamw, soap: decoupled; adam and sgd: added to the gradient
	ClipNorm    float64          `yaml:"clip_norm"`    // bound on the gradient's norm; 0 = none
	ClipValue   float64          `yaml:"clip_value"`   // bound on each element of the gradient; 0 = none
	EMA         float64          `yaml:"ema"`          // decay of the averaged parameters that evaluation uses; 0 = none

	// MinDriftESS is the effective share of the chains that should still count after a step. If chains fall behind the parameters, the
	// learning rate is lowered until they do; 0 = never.
	MinDriftESS float64 `yaml:"min_drift_ess,omitempty"`
	// DriftHorizon relaxes MinDriftESS for chains that decorrelate in fewer steps than this: they may drift as many times further as they are
	// faster. With 0, MinDriftESS applies to all chains, as in runs of earlier versions.
	DriftHorizon float64 `yaml:"drift_horizon,omitempty"`
	// MaxKL bounds the Kullback–Leibler divergence, in nats, by which a step changes the model's distribution; 0 = no bound. See
	// [Descent.Learn].
	MaxKL float64 `yaml:"max_kl,omitempty"`
	// Centre takes the centred gradient of a pairwise model, which allows a larger rate; for sgd.
	Centre bool `yaml:"centre,omitempty"`
	// Cooldown is empty, or has two steps between which a factor on the learning rate falls in a straight line from 1 to 0. The training
	// ends at the second.
	Cooldown []int `yaml:"cooldown,omitempty"`
	// HoldsStopped keeps the exact values of weights that get no gradient, which weight decay, the rotations of SOAP and the rounding of the
	// average would move. It is no key: every network of a user has it, and the built-in ones stop no gradients.
	HoldsStopped bool `yaml:"-"`
}

// OptimizerKinds lists the values of OptimizerConfig.Kind.
var OptimizerKinds = []string{"adam", "adamw", "sgd", "soap"}

// Validate reports every fault of the section with its key.
func (c OptimizerConfig) Validate() error {
	var errs []error
	if !slices.Contains(OptimizerKinds, c.Kind) {
		errs = append(errs, fmt.Errorf("kind: %q, want one of %s", c.Kind, strings.Join(OptimizerKinds, ", ")))
	}
	if err := c.LR.ValidateNonNegative("lr"); err != nil {
		errs = append(errs, err)
	}
	for _, f := range []struct {
		key   string
		value float64
	}{{"beta1", c.Beta1}, {"beta2", c.Beta2}, {"momentum", c.Momentum}, {"ema", c.EMA}, {"min_drift_ess", c.MinDriftESS}} {
		if !(f.value >= 0 && f.value < 1) {
			errs = append(errs, fmt.Errorf("%s: %g, want a value in [0, 1)", f.key, f.value))
		}
	}
	if !(c.Epsilon > 0) {
		errs = append(errs, fmt.Errorf("epsilon: %g, want a positive number", c.Epsilon))
	}
	for _, f := range []struct {
		key   string
		value float64
	}{{"weight_decay", c.WeightDecay}, {"clip_norm", c.ClipNorm}, {"clip_value", c.ClipValue}, {"max_kl", c.MaxKL}, {"drift_horizon", c.DriftHorizon}} {
		if !(f.value >= 0) {
			errs = append(errs, fmt.Errorf("%s: %g, want 0 or more", f.key, f.value))
		}
	}
	if span := c.Cooldown; len(span) > 0 && (len(span) != 2 || span[0] < 0 || span[1] <= span[0] || span[1] > math.MaxInt32) {
		errs = append(errs, fmt.Errorf("cooldown: %v, want its first step and a later last one, such as [7000, 10000]", span))
	}
	if c.Momentum != 0 && c.Kind != "sgd" {
		errs = append(errs, fmt.Errorf("momentum: %g, use kind: sgd or no momentum", c.Momentum))
	}
	return errors.Join(errs...)
}
