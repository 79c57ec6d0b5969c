package samplers

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/integrators"
	"github.com/kelvin-ebm/kelvin/pkg/interpolants"
)

// flowDefaults sets defaults that depend on other keys of a flow.
func (c *Config) flowDefaults() {
	sde := c.Mode == "sde"
	if sde {
		c.Steps, c.Integrator = cmp.Or(c.Steps, 250), cmp.Or(c.Integrator, "euler_maruyama")
		c.DiffusionForm, c.DiffusionNorm = cmp.Or(c.DiffusionForm, "sigma"), cmp.Or(c.DiffusionNorm, new(1.0))
		if c.LastStep = cmp.Or(c.LastStep, "tweedie"); c.LastStep != "none" {
			c.LastStepSize = cmp.Or(c.LastStepSize, new(0.04))
		}
	}
	c.Steps, c.Integrator = cmp.Or(c.Steps, 50), cmp.Or(c.Integrator, "dopri5")
	c.Interpolant = c.Interpolant.WithDefaults()
	if slices.Contains(integrators.AdaptiveNames(), c.Integrator) {
		c.Atol, c.Rtol = cmp.Or(c.Atol, new(1e-6)), cmp.Or(c.Rtol, new(1e-3))
	}
	// A velocity has finite limits at both ends of time. Fields that predict a score or noise have none, and neither has the diffusion sbdm.
	if c.Compat != "torchebm" && (c.Prediction != "velocity" || c.DiffusionForm == "sbdm") {
		c.SampleEps = cmp.Or(c.SampleEps, new(1e-3))
	}
	c.SampleEps = cmp.Or(c.SampleEps, new(0.0))
	if c.NegateVelocity != nil && *c.NegateVelocity {
		c.TimeInvariant = cmp.Or(c.TimeInvariant, new(true))
		if !sde && *c.TimeInvariant && *c.SampleEps == 0 && c.Compat != "torchebm" {
			c.Duration = cmp.Or(c.Duration, new(1.0))
		}
	}
}

// validateFlow checks the keys of a flow.
func (c Config) validateFlow() (errs []error) {
	fault := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	word := func(key, value string, words []string) {
		if !slices.Contains(words, value) {
			fault("%s: %q, want one of %s", key, value, strings.Join(words, ", "))
		}
	}
	d := c.WithDefaults()
	word("mode", d.Mode, []string{"ode", "sde"})
	word("prediction", d.Prediction, Predictions())
	word("compat", d.Compat, compats())
	for _, err := range unjoin(c.Interpolant.Validate()) {
		fault("interpolant.%w", err)
	}
	scheme, err := integrators.ByName(d.Integrator)
	switch {
	case err != nil:
		word("integrator", d.Integrator, integrators.Names())
	case d.Mode == "sde" && !slices.Contains(integrators.SDENames(), scheme.Name):
		fault("integrator: %q is for mode: ode, want one of %s", d.Integrator, strings.Join(integrators.SDENames(), ", "))
	}
	control, set := c.control()
	switch {
	case err == nil && !scheme.Adaptive() && len(set) > 0:
		fault("%s: %s has fixed steps, want one of %s, or no control of steps", set[0], d.Integrator, strings.Join(integrators.AdaptiveNames(), ", "))
	default:
		errs = append(errs, unjoin(control.Validate())...)
		// There, zeros would mean defaults.
		for _, n := range []struct {
			key  string
			zero bool
		}{{"atol", isZero(c.Atol)}, {"rtol", isZero(c.Rtol)}, {"safety", isZero(c.Safety)}, {"min_factor", isZero(c.MinFactor)}, {"max_factor", isZero(c.MaxFactor)}, {"max_steps", isZero(c.MaxSteps)}} {
			if n.zero {
				fault("%s: 0, want a positive number, or leave the key out for its default", n.key)
			}
		}
	}
	if eps := *d.SampleEps; !(eps >= 0 && eps < 0.5) {
		fault("sample_eps: %g, want a value in [0, 0.5)", eps)
	}
	if *d.NegateVelocity && d.Prediction != "velocity" {
		fault("negate_velocity: the field predicts a %s, want prediction: velocity", d.Prediction)
	}
	if c.TimeInvariant != nil && !*d.NegateVelocity {
		fault("time_invariant: %t, it needs negate_velocity: true", *c.TimeInvariant)
	}
	switch {
	case c.Duration == nil:
	case !*d.NegateVelocity || !*d.TimeInvariant || d.Mode != "ode" || d.Compat == "torchebm":
		fault("duration: %g, it needs mode: ode, negate_velocity: true, time_invariant: true and compat: none", *c.Duration)
	case !positive(*c.Duration):
		fault("duration: %g, want a positive number", *c.Duration)
	case *d.SampleEps > 0:
		fault("duration: %g and sample_eps: %g, set only one of the two", *c.Duration, *d.SampleEps)
	}
	if d.Mode == "sde" {
		if *d.Reverse {
			fault("reverse: the equation with noise has no way back, want mode: ode")
		}
		errs = append(errs, c.validateDiffusion(d)...)
	} else {
		for _, key := range []string{"diffusion_form", "diffusion_norm", "last_step", "last_step_size"} {
			if c.isSet(key) {
				fault("%s: belongs to mode: sde", key)
			}
		}
	}
	if c.Label != nil && *c.Label < 0 {
		fault("label: %d, want 0 or more", *c.Label)
	}
	if c.GuidanceScale != nil {
		if w := *c.GuidanceScale; !(w >= 0 && positive(w+1)) {
			fault("guidance_scale: %g, want 0 or more", w)
		}
	}
	return errs
}

// validateDiffusion checks the keys of mode: sde; d is c with its defaults.
func (c Config) validateDiffusion(d Config) (errs []error) {
	for _, err := range unjoin((interpolants.Diffusion{Form: d.DiffusionForm, Norm: *d.DiffusionNorm}).Validate()) {
		errs = append(errs, fmt.Errorf("diffusion_%w", err))
	}
	if !slices.Contains(lastSteps(), d.LastStep) {
		errs = append(errs, fmt.Errorf("last_step: %q, want one of %s", d.LastStep, strings.Join(lastSteps(), ", ")))
	}
	if c.LastStepSize != nil {
		switch h := *c.LastStepSize; {
		case d.LastStep == "none":
			errs = append(errs, errors.New("last_step_size: belongs to a last_step"))
		case !(h > 0 && h+*d.SampleEps < 1):
			errs = append(errs, fmt.Errorf("last_step_size: %g, want a value above 0 and below 1 − sample_eps", h))
		}
	}
	return errs
}

// unjoin lists the faults that errors.Join put together.
func unjoin(err error) []error {
	if err == nil {
		return nil
	}
	if joined, ok := err.(interface{ Unwrap() []error }); ok {
		return joined.Unwrap()
	}
	return []error{err}
}

// NewFlow makes the flow of a section of kind flow.
func (c Config) NewFlow() (Flow, error) {
	c = c.WithDefaults()
	if !c.IsFlow() {
		return Flow{}, fmt.Errorf("samplers: kind: %q, use flow", c.Kind)
	}
	if err := c.Validate(); err != nil {
		return Flow{}, fmt.Errorf("samplers: %w", err)
	}
	path, err := c.Interpolant.Build()
	if err != nil {
		return Flow{}, fmt.Errorf("samplers: %w", err)
	}
	scheme, err := integrators.ByName(c.Integrator)
	if err != nil {
		return Flow{}, fmt.Errorf("samplers: %w", err)
	}
	f := Flow{
		Path: path, Scheme: scheme, Prediction: c.Prediction, NegateVelocity: *c.NegateVelocity, Timed: c.TimeInvariant != nil && !*c.TimeInvariant, Reverse: *c.Reverse, Steps: c.Steps,
		SampleEps: *c.SampleEps, Duration: *cmp.Or(c.Duration, new(0.0)), SDE: c.Mode == "sde", TorchEBM: c.Compat == "torchebm", vp: c.Interpolant.Kind == "vp",
	}
	if f.TorchEBM {
		f.Path = interpolants.TorchEBM(path)
	}
	if scheme.Adaptive() {
		f.Control, _ = c.control()
	}
	if f.SDE {
		f.Diffusion = interpolants.Diffusion{Form: c.DiffusionForm, Norm: *c.DiffusionNorm}
		f.LastStep = c.LastStep
		if c.LastStep != "none" {
			f.LastStepSize = *c.LastStepSize
		}
	}
	return f, nil
}

func isZero[T int | float64](v *T) bool { return v != nil && *v == 0 }

// control returns the step size control of an adaptive integrator, and the keys for it that are set.
func (c Config) control() (control integrators.Controller, set []string) {
	number := func(key string, from *float64, into *float64) {
		if from == nil {
			return
		}
		set = append(set, key)
		*into = *from
	}
	number("atol", c.Atol, &control.Atol)
	number("rtol", c.Rtol, &control.Rtol)
	number("safety", c.Safety, &control.Safety)
	number("min_factor", c.MinFactor, &control.MinFactor)
	number("max_factor", c.MaxFactor, &control.MaxFactor)
	number("max_step_size", c.MaxStepSize, &control.MaxStepSize)
	if control.Norm = c.Norm; c.Norm != "" {
		set = append(set, "norm")
	}
	if c.MaxSteps != nil {
		set, control.MaxSteps = append(set, "max_steps"), *c.MaxSteps
	}
	return control, set
}
