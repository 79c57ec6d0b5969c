package integrators

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
)

// Controller chooses the step sizes of an adaptive scheme so that every step keeps its estimated error below atol + rtol·|x|.
// Zero fields take the defaults of TorchEBM 0.8.9, see WithDefaults.
type Controller struct {
	Atol float64 `yaml:"atol"` // error allowed for any state
	Rtol float64 `yaml:"rtol"` // error allowed as a part of the state
	// Norm is batch for one step size for all rows, from the root mean square of the error over the whole batch, or row for
	// one step size for each row, so that a row's result does not depend on the others.
	Norm        string  `yaml:"norm"`
	Safety      float64 `yaml:"safety"`        // factor on every new step size, below 1
	MinFactor   float64 `yaml:"min_factor"`    // smallest ratio of a step size to the one before
	MaxFactor   float64 `yaml:"max_factor"`    // largest ratio of a step size to the one before
	MaxStepSize float64 `yaml:"max_step_size"` // largest step size; 0: no limit
	MaxSteps    int     `yaml:"max_steps"`     // attempts before giving up
}

// norms are the names that Controller.Norm knows.
func norms() []string { return []string{"batch", "row"} }

// WithDefaults fills the fields that are zero: atol 1e-6, rtol 1e-3, norm batch, safety 0.9, min_factor 0.2, max_factor 10,
// max_steps 10000.
func (c Controller) WithDefaults() Controller {
	fill := func(v *float64, def float64) {
		if *v == 0 {
			*v = def
		}
	}
	fill(&c.Atol, 1e-6)
	fill(&c.Rtol, 1e-3)
	fill(&c.Safety, 0.9)
	fill(&c.MinFactor, 0.2)
	fill(&c.MaxFactor, 10)
	if c.Norm == "" {
		c.Norm = "batch"
	}
	if c.MaxSteps == 0 {
		c.MaxSteps = 10000
	}
	return c
}

// Validate reports every fault of the settings, each by its key.
func (c Controller) Validate() error {
	c = c.WithDefaults()
	var errs []error
	want := func(ok bool, key string, v float64, want string) {
		if !ok {
			errs = append(errs, fmt.Errorf("%s: %g, want %s", key, v, want))
		}
	}
	const finite = math.MaxFloat64
	want(c.Atol > 0 && c.Atol <= finite, "atol", c.Atol, "a positive number")
	want(c.Rtol > 0 && c.Rtol <= finite, "rtol", c.Rtol, "a positive number")
	if !slices.Contains(norms(), c.Norm) {
		errs = append(errs, fmt.Errorf("norm: %q, want one of %s", c.Norm, strings.Join(norms(), ", ")))
	}
	want(c.Safety > 0 && c.Safety < 1, "safety", c.Safety, "a value in (0, 1)")
	want(c.MinFactor > 0 && c.MinFactor < 1, "min_factor", c.MinFactor, "a value in (0, 1)")
	want(c.MaxFactor > 1 && c.MaxFactor <= finite, "max_factor", c.MaxFactor, "more than 1")
	want(c.MaxStepSize >= 0, "max_step_size", c.MaxStepSize, "0 for no limit, or a positive number")
	if c.MaxSteps < 1 {
		errs = append(errs, fmt.Errorf("max_steps: %d, want at least 1", c.MaxSteps))
	}
	return errors.Join(errs...)
}

// Next decides whether a step of size h is accepted, and returns the size of the next attempt. norm is the estimated error divided by the
// allowed one: up to 1 is accepted. The next size is h · safety · norm^(−1/order), limited by min_factor and max_factor; order is that of
// the scheme. A norm that is not finite rejects the step and shrinks it by min_factor.
func (c Controller) Next(h, norm float64, order int) (accepted bool, next float64) {
	factor := c.MinFactor
	if norm <= math.MaxFloat64 { // false for NaN
		// A norm of 0 gives +Inf, which max_factor limits.
		factor = min(max(c.Safety*math.Pow(norm, -1/float64(order)), c.MinFactor), c.MaxFactor)
	}
	return norm <= 1, c.limit(h * factor)
}

func (c Controller) limit(h float64) float64 {
	if c.MaxStepSize > 0 {
		return min(h, c.MaxStepSize)
	}
	return h
}

func controllerParams() []KindParam {
	d := Controller{}.WithDefaults()
	number := func(key, doc string, v float64) KindParam { return KindParam{key, doc, fmt.Sprint(v)} }
	return []KindParam{
		number("atol", "absolute error allowed in a step, positive", d.Atol),
		number("rtol", "error allowed in a step, relative to the state, positive", d.Rtol),
		{"norm", "batch: one step size for all rows, from the error's root mean square over the batch; row: one for each row", d.Norm},
		number("safety", "factor on every new step size, in (0, 1)", d.Safety),
		number("min_factor", "smallest factor by which a step size shrinks at a time; in (0, 1)", d.MinFactor),
		number("max_factor", "largest factor by which a step size grows at a time; above 1", d.MaxFactor),
		number("max_step_size", "largest step size, positive; 0: no limit", d.MaxStepSize),
		{"max_steps", "attempts before giving up, at least 1", fmt.Sprint(d.MaxSteps)},
	}
}
