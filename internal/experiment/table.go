package experiment

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has the rules of a mixture as the base.

const maxComponents, maxTrees = 1024, 10_000

// FindMixtureFault returns the setting that cannot be combined with a mixture as the base; "" if there is none.
func (c *Config) FindMixtureFault() string {
	s, usual := c.Sampler, (tempering.Config{}).WithDefaults()
	switch {
	case !c.Loss.Tempered():
		return "loss.kind: " + c.Loss.Kind + ", want " + temperedCD
	case !c.Tempering.Fresh():
		return "tempering without a reference, want rungs of at least 2 and path: linear"
	case c.Tempering.Reference != "" && c.Tempering.Reference != usual.Reference && c.Tempering.Reference != mixtureReference:
		return "tempering.reference: " + c.Tempering.Reference + ", want gaussian: the mixture takes its place"
	case c.HasDomain() || len(c.Model.Periodic) > 0:
		return "model.bounds, periodic or subspace, want none of them: model.transform finds the bounds of a table"
	case c.Tempering.ReferenceScale != 0 && c.Tempering.ReferenceScale != usual.ReferenceScale:
		return fmt.Sprintf("tempering.reference_scale: %g, leave it out: the mixture has its own widths", c.Tempering.ReferenceScale)
	case len(s.Box) > 0 || len(s.Clamp) > 0 || !s.Mass.FollowsData() && slices.ContainsFunc(s.Mass, func(m float64) bool { return m != 1 }): // hmc fills in a mass of 1
		return "sampler.box, clamp or mass, want none of them"
	case c.Data.RowWeights != "" && !value(c.Data.NormaliseWeights):
		return "data.row_weights that are not normalised, want data.normalise_weights: true"
	case c.Model.SpectralNorm != nil && *c.Model.SpectralNorm:
		return "model.spectral_norm: true, want false: the network starts at 0"
	}
	return ""
}

// DetectedCategories reports whether data.categories has columns that were found in the file, since the key was left out.
func (c *Config) DetectedCategories() bool {
	return c.HasDefault("data.categories") && len(c.Data.Categories) > 0
}

// PrefersGo reports whether backend.kind is go because that is the default of a table with categories.
func (c *Config) PrefersGo() bool {
	return c.HasDefault("backend.kind") && c.Backend.Kind == backend.Go && c.Model.Categories == "discrete"
}

// validateTable checks the keys that a mixture as the base depends on.
func (c *Config) validateTable() []error {
	m := c.Model
	switch {
	case c.Data.HasContext(): // see validateContext
		return nil
	case c.Data.Missing == "keep" && m.Transform != "auto" && !c.IsStored(): // there it may be the default of another model
		return []error{advice.Keyf("data.missing", "keep needs the default model of tables, with model.transform: auto, whose mixture imputes the missing values: use that model, or data.missing: drop")}
	case m.Base != "mixture" && (m.Components != nil || m.Transform != "") && m.Kind == "mlp":
		return []error{fmt.Errorf("model.components, model.transform: for base: mixture, and the base is %s: leave them out", m.Base)}
	case m.Categories != "" && m.Categories != "discrete" && m.Categories != "continuous":
		return []error{advice.Keyf("model.categories", "%q, want discrete or continuous", m.Categories)}
	case m.Categories == "discrete" && m.Transform != "auto":
		return []error{advice.Keyf("model.categories", "discrete needs the default model of tables, with model.transform: auto: leave it out")}
	case m.Transform != "auto" && slices.ContainsFunc(m.Rules, func(rule string) bool { return rule != "auto" && rule != "none" }):
		return []error{advice.Keyf("model.rules", "need the default model of tables, with model.transform: auto: leave them out")}
	case m.Trees != nil && *m.Trees != Auto && (*m.Trees < 0 || *m.Trees > maxTrees):
		return []error{advice.Keyf("model.trees", "%d, want auto, or 0 to %d", *m.Trees, maxTrees)}
	case m.Transform != "auto" && m.Trees != nil && *m.Trees > 0:
		return []error{advice.Keyf("model.trees", "need the default model of tables, with model.transform: auto: leave them out")}
	case m.Base != "mixture":
		return nil
	case m.Components != nil && (*m.Components < 0 || *m.Components > maxComponents):
		return []error{advice.Keyf("model.components", "%d, want 0 to %d", *m.Components, maxComponents)}
	case m.Transform != "" && m.Transform != "auto" && m.Transform != "none":
		return []error{advice.Keyf("model.transform", "%q, want auto or none", m.Transform)}
	case m.Transform == "auto" && (m.Components == nil || *m.Components == 0):
		return []error{advice.Keyf("model.transform", "auto needs model.components of at least 1, or use transform: none")}
	case m.Transform == "auto" && c.Loss.DataNoise != 0:
		return []error{advice.Keyf("model.transform", "auto with loss.data_noise, which is in the units of the data: want transform: none, or no noise")}
	}
	if why := c.FindMixtureFault(); why != "" && (c.HasOwnUnits() || c.HasDomain() || !c.Loss.Chains() && c.Train.Whiten == nil) {
		return []error{advice.Keyf("model.base", "mixture cannot be combined with %s, or base: gaussian", why)}
	}
	return nil
}
