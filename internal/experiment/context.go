package experiment

import (
	"cmp"

	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has the rules of conditional models.

// AutoBase is the value of model.base with which the validation rows of a conditional model decide between mixture and gaussian.
const AutoBase = "auto"

// validateContext checks the keys that a context excludes, and those that need one.
func (c *Config) validateContext() (errs clashes) {
	t, l := c.Tempering, c.Loss
	if !c.Data.HasContext() {
		level, obstacle := FindLevel(c)
		errs.when(t.Reference == mixtureReference && level == NoRecipe, "tempering.reference: mixture does not work with %s: leave one of the two out", obstacle)
		errs.when(c.Model.Base == AutoBase, "model.base: auto needs data.context: use gaussian, mixture or none, or leave it out")
		errs.when(c.Model.Normalise != nil, "model.normalise: for a conditional model, with data.context: leave it out")
		errs.when(c.Model.Transform != "" && c.Model.Kind != "mlp" && c.Model.Takes("transform"), "model.transform: for model.kind: mlp on a table, or with data.context: leave it out")
		return errs
	}
	if c.Model.Validate() == nil {
		errs = under("model", c.Model.CheckContext())
	}
	errs.when(t.Path == tempering.PathNoise || t.Path == tempering.PathTrajectory, "tempering.path: %s with data.context, want linear or power", t.Path)
	errs.when(c.Data.HasLabelContext() && c.Model.IsField(), "data.context: labels is for an energy: give a vector field its labels by model.num_classes")
	errs.when(t.Reference == "variational", "tempering.reference: variational is one distribution for all contexts, want mixture or gaussian with data.context")
	errs.when(c.Model.Base == flatBase && (!c.Model.FromFile() || c.Model.Transform == "auto"),
		"model.base: flat with data.context is for your own network without model.transform, want auto, mixture, gaussian or none")
	errs.when(t.VirtualSwaps, "tempering.virtual_swaps: true with data.context, where each row has one negative: leave it out")
	errs.when(t.Exchange == "label", "tempering.exchange: label with data.context, whose ladders move in and out of the replay buffer: use state")
	errs.when(l.Chains() && t.Chains != c.Train.Batch, "tempering.chains: %d, use train.batch = %d: with data.context every row of a batch has its own ladder", t.Chains, c.Train.Batch)
	errs.when(l.LikeTorchEBM(), "loss.compat: torchebm with data.context, for which its ring buffer has no place: leave it out")
	errs.when(l.MatchesEnergy() || l.Teaches() == losses.Descent, "loss.kind: %s with data.context, want contrastive divergence, score matching or flow_matching", l.Kind)
	errs.when(l.Paired() && l.Coupling.Kind != "independent", "loss.coupling: %s would tie the noise to the context, while samples start from all of it: use independent", l.Coupling.Kind)
	errs.when(c.Model.IsField() && c.Loss.MatchesScores(), "model.kind: %s is a vector field, and with data.context loss.kind: %s needs an energy: use mlp", c.Model.Kind, l.Kind)
	errs.when(c.Loss.KeepsBuffer() && c.Buffer.Init == "data", "buffer.init: data draws any row, whatever its context: use reference, or loss.kind: %s for chains that start at their rows", plainCD)
	errs.when(c.Buffer.Warmup > 0, "buffer.warmup: %d with data.context, where a ladder starts when its row is first in a batch: leave it out", c.Buffer.Warmup)
	transformed := c.Model.Transform == "auto"
	errs.when(!transformed && cmp.Or(c.Model.Transform, "none") != "none", "model.transform: %q, want auto or none", c.Model.Transform)
	errs.when(!transformed && len(c.Model.Bounds) > 0, "model.bounds: need model.transform: auto: leave one of the two out")
	errs.when(transformed && (len(c.Sampler.Box) > 0 || len(c.Sampler.Clamp) > 0), "model.transform: auto with sampler.box or sampler.clamp: use only model.bounds")
	errs.when(transformed && l.DataNoise != 0, "model.transform: auto with loss.data_noise, which is in the units of the data: want transform: none, or no noise")
	errs.when(value(c.Model.Normalise) && (c.Model.IsField() || c.Data.HasLabelContext()), "model.normalise: true for a vector field or for classes, want false")
	errs.when(c.Model.Categories != "" || len(c.Model.Rules) > 0 || c.Model.Trees != nil || c.Model.Rake != nil, "model.categories, model.rules, model.trees, model.rake: for the default model of tables, not with data.context: leave them out")
	errs.when(value(c.Model.Components) > maxComponents, "model.components: %d, want at most %d", value(c.Model.Components), maxComponents)
	errs.when(c.Model.Components != nil && !c.FitsContextMixture(), "model.components: for a mixture as model.base or tempering.reference: leave it out")
	errs.when(c.FitsContextMixture() && t.Fresh() && t.Reference != mixtureReference, "tempering.reference: %s with model.base: %s, want mixture", t.Reference, c.Model.Base)
	errs.when(c.FitsContextMixture() && len(c.Sampler.Box) > 0, "sampler.box: a mixture covers all of space, want gaussian as model.base and tempering.reference")
	return errs
}

// FitsContextMixture reports whether a conditional model has a mixture density network as its base or its reference.
func (c *Config) FitsContextMixture() bool {
	return c.Data.HasContext() && (c.Model.Base == "mixture" || c.Model.Base == AutoBase || c.Tempering.Reference == mixtureReference)
}
