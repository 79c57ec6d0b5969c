package experiment

import (
	"errors"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// table reports whether a network learns a table of real numbers with a ladder, and the other keys allow a mixture as its base. An
// experiment that sets sampler.mass has a Gaussian by default, also with a mass of 1.
func (c *Config) table() bool {
	return c.Data.IsTable() && !c.onNoise() && !c.discrete() && c.Model.Kind == "mlp" && c.Loss.Compat != "torchebm" && len(c.Sampler.Mass) == 0 && c.mixtureFault() == ""
}

// mixtureFault returns the setting that cannot be combined with a mixture as the base; "" if there is none.
func (c *Config) mixtureFault() string {
	s, usual := c.Sampler, (tempering.Config{}).WithDefaults()
	switch {
	case c.Loss.Negatives() != losses.NegativesTempered:
		return "loss.kind: " + c.Loss.Kind + ", want " + temperedCD
	case !c.Tempering.Fresh():
		return "tempering without a reference, want rungs of at least 2 and path: linear"
	case c.Tempering.Reference != "" && c.Tempering.Reference != usual.Reference:
		return "tempering.reference: " + c.Tempering.Reference + ", want gaussian: the mixture takes its place"
	case c.Tempering.ReferenceScale != 0 && c.Tempering.ReferenceScale != usual.ReferenceScale:
		return fmt.Sprintf("tempering.reference_scale: %g, leave it out: the mixture has its own widths", c.Tempering.ReferenceScale)
	case len(s.Box) > 0 || len(s.Clamp) > 0 || slices.ContainsFunc(s.Mass, func(m float64) bool { return m != 1 }): // hmc fills in a mass of 1
		return "sampler.box, clamp or mass, want none of them"
	case c.Model.SpectralNorm != nil && *c.Model.SpectralNorm:
		return "model.spectral_norm: true, want false: the network starts at 0"
	}
	return ""
}

const (
	looksAtTable   = 24   // measurements on held-out rows in a training with early stopping
	fewestSteps    = 25   // between two measurements, at least
	patienceOfLook = 6    // measurements without a better likelihood that end the training
	usualWaves     = 64   // sines among the inputs of the network
	heldOut        = 0.15 // share of the rows that judge the network; the mixture is fitted to these as well
)

// fillTable sets the defaults that keep a network on top of a mixture from being worse than the mixture alone. The network starts at 0,
// some rows are held out, and the weights with the best likelihood on these are kept, which may be the first ones.
func (c *Config) fillTable() {
	fill(c, "model.zero_last", &c.Model.ZeroLast, new(true))
	fill(c, "model.waves", &c.Model.Waves, new(pick(c.written(), 0, usualWaves)))
	spared := c.Data.Path == "" || c.Data.ValidationFraction != nil && *c.Data.ValidationFraction == 0 // the test rows must not choose the weights
	fill(c, "train.patience", &c.Train.Patience, pick(spared || c.isSet("evaluate.every", 0) && c.Evaluate.Every == 0, 0, patienceOfLook))
	if c.Train.Patience == 0 {
		return
	}
	fill(c, "evaluate.every", &c.Evaluate.Every, pick(c.Train.Steps > 0, max(fewestSteps, c.Train.Steps/looksAtTable), 250))
	fill(c, "data.validation_fraction", &c.Data.ValidationFraction, new(heldOut))
}

// validateTable checks the keys that a mixture as the base depends on.
func (c *Config) validateTable() []error {
	if c.Model.Base != "mixture" {
		return nil
	}
	if why := c.mixtureFault(); why != "" {
		return []error{errors.New("model.base: mixture cannot be combined with " + why + ", or base: gaussian")}
	}
	return nil
}
