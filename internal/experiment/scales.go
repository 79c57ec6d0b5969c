package experiment

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has the rules of model.kind: experts, which corrects a scale mixture of small images with noise.

const maxSetsOfAxes = 64

// scalesClash returns the first setting that does not go with model.kind: experts; nil if there is none.
func (c *Config) scalesClash() error {
	const under = "under model.kind: experts"
	m, t := c.Model, c.Tempering
	switch {
	case !c.Model.CorrectsScales() || c.Tempering.OnNoise(): // see noiseClash
		return nil
	case c.Data.Discrete() || c.Data.HasContext():
		return advice.Keyf("model.kind", "experts takes images, of real numbers and without data.context: want mlp or conv")
	case len(c.validateGenerated()) > 0:
		return c.validateGenerated()[0]
	case c.Loss.Kind != temperedCD:
		return advice.Keyf("loss.kind", "%s %s, want %s", c.Loss.Kind, under, temperedCD)
	case t.ReferenceScale != (tempering.Config{}).WithDefaults().ReferenceScale:
		return advice.Keyf("tempering.reference_scale", "%g %s, whose mixture has its own widths: leave it out", t.ReferenceScale, under)
	case m.Base != "mixture":
		return advice.Keyf("model.base", "%s %s, which corrects a scale mixture: want mixture, or leave it out", m.Base, under)
	case c.FindMixtureFault() != "":
		return advice.Keyf("model.kind", "experts corrects a scale mixture, which cannot be combined with %s, or another model.kind", c.FindMixtureFault())
	case t.Path != "linear":
		return advice.Keyf("tempering.path", "%s %s, whose ladder begins at its mixture: want linear", t.Path, under)
	case value(m.Components) < 1 || value(m.Components) > maxSetsOfAxes:
		return advice.Keyf("model.components", "%d %s, want 1 to %d sets of axes", value(m.Components), under, maxSetsOfAxes)
	case c.Loss.DataNoise != 0:
		return advice.Keyf("loss.data_noise", "%g %s, whose noise is tempering.sigma_min: leave it out", c.Loss.DataNoise, under)
	case len(c.Loss.Terms) > 0:
		return advice.Keyf("loss.terms", "not %s: use another model.kind", under)
	case !(t.SigmaMin > 0) || math.IsInf(t.SigmaMin, 1):
		return advice.Keyf("tempering.sigma_min", "%g, want a positive share of the range of the data, such as 0.01", t.SigmaMin)
	case !slices.Contains([]string{"", "auto", "none"}, t.Transform):
		return advice.Keyf("tempering.transform", "%q, want auto or none", t.Transform)
	case t.LastStep != "draw" && t.LastStep != "mean":
		return advice.Keyf("tempering.last_step", "%q, want draw or mean", t.LastStep)
	}
	return nil
}
