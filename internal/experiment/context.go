package experiment

import (
	"cmp"

	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has the defaults and rules of conditional models; internal/model/DESIGN.md has the reasons.

const (
	// usualLadders is the default number of rows that keep a ladder.
	usualLadders = 1 << 16
	// mixtureReference is the value of tempering.reference for a mixture density network.
	mixtureReference = "mixture"

	contextEMA = 0.99
)

// AutoBase is the value of model.base with which the validation rows of a conditional model decide between mixture and gaussian.
const AutoBase = "auto"

// hasContext reports whether the model is conditional on data.context.
func (c *Config) hasContext() bool { return len(c.Data.Context) > 0 }

// imageContext reports whether the context is known to have several axes.
func (c *Config) imageContext() bool {
	return c.facts.ownImages || !c.Data.IsTable() && c.sizeOf(c.Data).contextAxes > 1
}

// fillContextData sets the defaults of the data section. A network from a file gets arrays as they are, since it may expect their units.
func (c *Config) fillContextData() {
	if c.hasContext() && c.Data.Path != "" {
		fill(c, "data.standardise", &c.Data.Standardise, new(value(c.Data.Subtract) == 0 && (c.Data.IsTable() || !c.Model.FromFile())))
	}
}

// fillContext sets the defaults of a conditional model.
func (c *Config) fillContext() {
	if !c.hasContext() {
		return
	}
	c.fillLossKind()
	m, t := &c.Model, &c.Tempering
	fill(c, "train.frames", &c.Train.Frames, 0)
	if len(m.Bounds) > 0 {
		fill(c, "model.transform", &m.Transform, "auto")
	}
	if c.transport() || m.IsField() {
		return
	}
	walled := len(c.Sampler.Box) > 0 || len(c.Sampler.Clamp) > 0
	if c.Data.HasLabelContext() && !c.FitsContextMixture() {
		// Each class keeps its ladders from step to step, so the defaults of a plain energy suit them.
		fill(c, "model.base", &m.Base, "gaussian")
		if m.Base == "gaussian" && c.Data.Path != "" && !c.Data.IsTable() && c.sizeOf(c.Data).image != nil {
			fill(c, "tempering.reference_scale", &t.ReferenceScale, 1) // among so many pixels, a wider base is far from all images
		}
		return
	}
	fitted := !walled && !c.imageContext() && cmp.Or(t.Reference, mixtureReference) == mixtureReference
	fill(c, "model.base", &m.Base, pick(fitted, AutoBase, "gaussian"))
	builtIn := cmp.Or(m.Kind, "mlp") == "mlp"
	if builtIn || m.FromFile() {
		fill(c, "model.normalise", &m.Normalise, new(m.Base != "none" && !c.Data.HasLabelContext()))
	}
	// The user's own noise and network expect y as it is.
	asItIs := c.Loss.DataNoise != 0 || c.Data.Dequantise == "uniform" || len(c.Data.DequantiseColumns) > 0
	if builtIn && (fitted || c.FitsContextMixture()) && !walled && !c.facts.ownNetwork {
		fill(c, "model.transform", &m.Transform, pick(asItIs, "none", "auto"))
	}
	if builtIn {
		c.fillMinCount()
	}
	if builtIn && !value(m.SpectralNorm) {
		fill(c, "model.squares", &m.Squares, new(byTable))
		fill(c, "model.zero_last", &m.ZeroLast, new(true))
	}
	if c.Loss.Negatives() == losses.NegativesTempered && t.Rungs != 1 && cmp.Or(t.Path, "linear") == "linear" && (fitted || c.FitsContextMixture()) {
		fill(c, "tempering.reference", &t.Reference, mixtureReference)
	}
	if t.Reference == mixtureReference {
		c.fillNearReference()
	}
	if c.hasBuffer() {
		split := max(1, t.Split)
		fill(c, "buffer.size", &c.Buffer.Size, max(usualLadders, c.Train.Batch)/split*split)
	}
	if c.Optimizer.Kind != "sgd" {
		fill(c, "optimizer.ema", &c.Optimizer.EMA, contextEMA)
	}
}

// fillContextTraining gives the average of the weights and the validation to a conditional energy that learns without a ladder, where it has no
// mixture that brings them.
func (c *Config) fillContextTraining() {
	if !c.learnsWithoutLadder() || c.ownUnits() || c.discrete() || !c.followsRows() {
		return
	}
	s := c.sizeOf(c.Data)
	if s.rows < minRowsToSpare || s.image != nil {
		return
	}
	fill(c, "optimizer.ema", &c.Optimizer.EMA, pick(c.Optimizer.Kind == "sgd", 0, contextEMA))
	c.fillEarlyStopping(patienceOfBudget, c.stepsBetween(checksOfBudget, stepsBetweenLooks), heldOut)
	if c.Train.Patience > 0 {
		c.fillCheckScans(usualCheckScans)
	}
}

// fillNearReference sets the defaults for a mixture density network as the reference. It is so near the model that a short ladder does, and
// that its draws are good proposals, with which chains follow the parameters at once.
func (c *Config) fillNearReference() {
	const rungs, steps, proposals, momentum = 3, 2, 2, 0.9
	if t := &c.Tempering; len(t.Betas) == 0 {
		fill(c, "tempering.rungs", &t.Rungs, rungs)
	}
	if fill(c, "sampler.kind", &c.Sampler.Kind, "mala"); c.Sampler.Kind == "mala" {
		fill(c, "sampler.steps", &c.Sampler.Steps, steps)
		fill(c, "sampler.independent", &c.Sampler.Independent, proposals)
	}
	if c.Optimizer.Kind != "sgd" {
		fill(c, "optimizer.beta1", &c.Optimizer.Beta1, momentum)
	}
}

// completeContext lowers buffer.size of a conditional model to what its training rows need.
func (c *Config) completeContext(rows int) {
	if c.hasContext() && c.hasBuffer() {
		c.Buffer.Size = buffer.SlotsFor(rows, c.Tempering.Chains, max(1, c.Tempering.Split), c.Buffer.Size)
	}
}

// validateContext checks the keys that a context excludes, and those that need one.
func (c *Config) validateContext() (errs clashes) {
	t, l := c.Tempering, c.Loss
	if !c.hasContext() {
		recipe := c.CheckRecipe()
		errs.when(t.Reference == mixtureReference && recipe.Level == NoRecipe, "tempering.reference: mixture does not work with %s: leave one of the two out", recipe.Obstacle)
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
	errs.when(l.Compat == "torchebm", "loss.compat: torchebm with data.context, for which its ring buffer has no place: leave it out")
	errs.when(l.Kind == energyMatching || l.Teaches() == losses.Descent, "loss.kind: %s with data.context, want contrastive divergence, score matching or flow_matching", l.Kind)
	errs.when(l.Paired() && l.Coupling.Kind != "independent", "loss.coupling: %s would tie the noise to the context, while samples start from all of it: use independent", l.Coupling.Kind)
	errs.when(c.Model.IsField() && c.scores(), "model.kind: %s is a vector field, and with data.context loss.kind: %s needs an energy: use mlp", c.Model.Kind, l.Kind)
	errs.when(c.hasBuffer() && c.Buffer.Init == "data", "buffer.init: data draws any row, whatever its context: use reference, or loss.kind: %s for chains that start at their rows", plainCD)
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
	return c.hasContext() && (c.Model.Base == "mixture" || c.Model.Base == AutoBase || c.Tempering.Reference == mixtureReference)
}
