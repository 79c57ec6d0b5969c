package samplers

import (
	"cmp"
	"errors"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Repels reports whether the chains push each other apart. Only [Run] can do that, since it moves all chains in one batch.
func (c Config) Repels() bool { return c.Repulsion != 0 }

// WithoutRepulsion returns the section for chains that are independent of each other.
func (c Config) WithoutRepulsion() Config {
	c.Repulsion, c.SigmaW = 0, 0
	return c
}

// validateRepulsion checks repulsion and sigma_w.
func (c Config) validateRepulsion() (errs []error) {
	if math.IsNaN(c.Repulsion) || math.IsInf(c.Repulsion, 0) {
		errs = append(errs, fmt.Errorf("repulsion: %g, want a finite number", c.Repulsion))
	}
	if c.SigmaW != 0 && !positive(c.SigmaW) {
		errs = append(errs, fmt.Errorf("sigma_w: %g, want a positive number", c.SigmaW))
	}
	if c.SigmaW != 0 && !c.Repels() {
		errs = append(errs, errors.New("sigma_w: without effect here, want repulsion too"))
	}
	return errs
}

// withRepulsion returns valid options with the interaction of the chains as a part of the energy.
func (o RunOptions) withRepulsion() (_ RunOptions, err error) {
	if o.Sampler.Repels() {
		o.Network, err = models.NewInteraction(o.Network.(models.Energy), cmp.Or(o.Sampler.SigmaW, 1), o.Sampler.Repulsion)
	}
	return o, err
}
