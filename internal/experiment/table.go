package experiment

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// table reports whether a network learns a table of real numbers with a ladder, and the other keys allow a mixture as its base.
func (c *Config) table() bool {
	return c.Data.IsTable() && !c.hasContext() && !c.onNoise() && !c.discrete() && c.Model.Kind == "mlp" && !c.likeTorchEBM() && c.mixtureFault() == ""
}

// mixtureFault returns the setting that cannot be combined with a mixture as the base; "" if there is none.
func (c *Config) mixtureFault() string {
	s, usual := c.Sampler, (tempering.Config{}).WithDefaults()
	switch {
	case c.Loss.Negatives() != losses.NegativesTempered:
		return "loss.kind: " + c.Loss.Kind + ", want " + temperedCD
	case !c.Tempering.Fresh():
		return "tempering without a reference, want rungs of at least 2 and path: linear"
	case c.Tempering.Reference != "" && c.Tempering.Reference != usual.Reference && c.Tempering.Reference != mixtureReference:
		return "tempering.reference: " + c.Tempering.Reference + ", want gaussian: the mixture takes its place"
	case c.hasDomain() || len(c.Model.Periodic) > 0:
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

const (
	tableBatch, tableChains = 512, 256
	// An evaluation needs few scans: independence proposals mix within a few, and log Z comes from importance sampling.
	tableScans, tableMeasure = 80, 160

	looksAtTable      = 24   // measurements on held-out rows in a training with early stopping
	minSteps          = 25   // between two measurements, at least
	stepsBetweenLooks = 250  // if the length is in epochs
	patienceOfLook    = 6    // measurements without a better likelihood that end the training
	usualWaves        = 64   // sines among the inputs of the network
	heldOut           = 0.15 // share of the rows that judge the network
	// usualBound is in nats. Whatever the network does, a region that 40,000 draws of the mixture miss then has little mass.
	usualBound    = 5.0
	maxComponents = 1024
	maxTrees      = 10_000
)

// correctsMixture reports whether an MLP will get a mixture as its base, before the defaults that decide it are filled in.
func (c *Config) correctsMixture() bool {
	later := *c
	later.Loss.Kind = cmp.Or(c.Loss.Kind, temperedCD)
	later.Model.Kind, later.Tempering.Rungs = cmp.Or(c.Model.Kind, "mlp"), cmp.Or(c.Tempering.Rungs, len(c.Tempering.Betas), 2)
	later.Tempering = later.Tempering.WithDefaults()
	return later.Model.Kind == "mlp" && !c.CheckRecipe().IsPlain && later.mixtureFault() == "" && (c.Model.Base == "mixture" || c.Model.Base == "" && later.table())
}

// fillCorrection sets the defaults of an MLP that corrects a mixture; internal/fit/DESIGN.md has the reasons. What is left to learn is
// small, so that overfitting and the noise of the gradient limit the gain, not the mixing of the chains.
func (c *Config) fillCorrection() {
	m, t := &c.Model, &c.Tempering
	fill(c, "model.bound", &m.Bound, new(usualBound))
	fill(c, "model.components", &m.Components, new(byTable))
	fill(c, "model.transform", &m.Transform, pick(c.Data.IsTable() && c.Loss.DataNoise == 0 && value(m.Components) != 0, "auto", "none"))
	if m.Transform == "auto" {
		fill(c, "model.rules", &m.Rules, []string{"auto"})
	} else if !c.Data.IsTable() && c.Data.Path != "" && c.CheckRecipe().Level > NoRecipe && !c.hasDomain() && len(c.Sampler.Box) == 0 {
		fill(c, "tempering.reference", &t.Reference, mixtureReference)
	}
	if m.Transform == "auto" && len(m.Rules) > 0 {
		fill(c, "model.trees", &m.Trees, new(byTable))
		if m.Trees != nil && *m.Trees != 0 {
			fill(c, "model.rake", &m.Rake, new(true))
		}
		fill(c, "evaluate.scans", &c.Evaluate.Scans, tableScans)
		fill(c, "evaluate.measure", &c.Evaluate.Measure, tableMeasure)
		c.fillBudget(0)
	}
	if m.Transform == "auto" && c.dataTakes("missing") {
		fill(c, "data.missing", &c.Data.Missing, "keep")
	}
	discrete := m.Transform == "auto" && c.fillCategories() || m.Categories == "discrete"
	shallow := []int{48} // a deep MLP overfits one-hot columns
	fill(c, "model.hidden", &m.Hidden, pick(discrete, shallow, []int{96, 96, 96}))
	if discrete && len(m.Rules) > 0 && slices.Equal(m.Hidden, shallow) {
		// XLA takes longer to compile a mixture with discrete columns than the small default network takes to train.
		fill(c, "backend.kind", &c.Backend.Kind, backend.Go)
	}
	fill(c, "model.waves", &m.Waves, new(byTable))
	fill(c, "loss.energy_penalty", &c.Loss.EnergyPenalty, 0.003)
	c.fillBatch(tableBatch)
	c.fillChains(pick(c.Train.Batch > 0, min(c.Train.Batch, c.growCount(tableChains)), tableChains))
	if len(t.Betas) == 0 && (t.Placement == "" || t.Placement == "ladder") { // other placements give rungs to replicas
		fill(c, "tempering.rungs", &t.Rungs, 3)
	}
	if fill(c, "sampler.kind", &c.Sampler.Kind, "mala"); c.Sampler.Kind == "mala" {
		fill(c, "sampler.steps", &c.Sampler.Steps, 1)
		fill(c, "sampler.independent", &c.Sampler.Independent, 2)
	}
	if fill(c, "optimizer.kind", &c.Optimizer.Kind, "adamw"); c.Optimizer.Kind == "adamw" {
		fill(c, "optimizer.weight_decay", &c.Optimizer.WeightDecay, byTable)
		fill(c, "optimizer.beta1", &c.Optimizer.Beta1, 0.9)
	}
}

// fillCategories sets the columns of categories and how they are modelled. It reports whether the built-in model has discrete columns.
func (c *Config) fillCategories() (discrete bool) {
	names := c.Data.Categories
	if !c.isSet("data.categories") {
		names = c.foundCategories()
	}
	if len(names) > 0 && !c.facts.ownNetwork { // They would change the inputs of such a network.
		fill(c, "data.categories", &c.Data.Categories, names)
	}
	if len(c.Data.Categories) > 0 {
		fill(c, "model.categories", &c.Model.Categories, "discrete")
		c.fillMinCount()
	}
	return len(names) > 0 && c.Model.Categories != "continuous"
}

// fillMinCount keeps the values of a category that occur once, such as names and addresses, out of samples and checkpoints.
func (c *Config) fillMinCount() {
	const repeated = 2
	if c.dataTakes("min_count") && !c.facts.ownNetwork {
		fill(c, "data.min_count", &c.Data.MinCount, new(repeated))
	}
}

// DetectedCategories reports whether data.categories has columns that were found in the file, since the key was left out.
func (c *Config) DetectedCategories() bool {
	return c.hasDefault("data.categories") && len(c.Data.Categories) > 0
}

// PrefersGo reports whether backend.kind is go because that is the default of a table with categories.
func (c *Config) PrefersGo() bool {
	return c.hasDefault("backend.kind") && c.Backend.Kind == backend.Go && c.Model.Categories == "discrete"
}

// noteOneRung warns if a single rung is all that keeps a table from its default model.
func (c *Config) noteOneRung() {
	const note = "with tempering.rungs: 1 this table gets a plain network instead of its default model, whose mixture is rung 0: " +
		"use tempering.rungs: 2 for the shortest ladder, or model.base: none to confirm"
	longer := *c
	longer.Tempering.Rungs = 2
	if c.Tempering.Rungs == 1 && c.Model.Base == "" && longer.correctsMixture() {
		c.note(note)
	}
}

// dataTakes reports whether the format of the data has a key.
func (c *Config) dataTakes(key string) bool {
	return slices.ContainsFunc(datasets.Kinds(), func(k datasets.Kind) bool {
		return k.Name == c.Data.Dataset && slices.ContainsFunc(k.Params, func(p datasets.Param) bool { return p.Key == key })
	})
}

// byTable stands for the word auto in model.waves, model.trees and in the keys that [Config.CompleteTable] sets.
const byTable = -1

// waitsForTable reports whether a key is auto until the size of the data is known.
func (c *Config) waitsForTable() bool {
	return c.Model.Components != nil && *c.Model.Components == byTable || c.Optimizer.WeightDecay == byTable
}

// CompleteTable replaces auto in model.components and optimizer.weight_decay by values for the number of training rows and
// of their coordinates. In few dimensions, many rows show edges: a network with waves learns these from a coarse mixture, and would not
// with weight decay. In more dimensions it would memorise rows.
func (c *Config) CompleteTable(rows, dim int) {
	if n := c.Model.Components; n != nil && *n == byTable && c.hasContext() {
		c.Model.Components = new(0) // the fit chooses
	} else if n != nil && *n == byTable {
		// Full covariances of K components need K·dim² multiplications for each row, and in each step of a chain.
		// Wide tables may take more, since a missing cluster costs them many nats.
		affordable := max(1<<15/(dim*dim), min(32, 1<<18/(dim*dim)))
		c.Model.Components = new(max(1, min(pick(rows > 4000, 8*dim*dim, 128), 128, affordable)))
	}
	if c.Optimizer.WeightDecay == byTable {
		thousandths := pick(c.Model.Categories == "discrete", 1000.0, 200)
		c.Optimizer.WeightDecay = pick(dim <= 3, 0, math.Round(thousandths*min(1, 20_000/float64(max(1, rows))))/1000)
	}
}

// fillMixture sets the defaults that keep a network on top of a mixture from being worse than the mixture alone. The network starts at 0,
// some rows are held out, and the weights with the best likelihood on these are kept, which may be the first ones.
func (c *Config) fillMixture() {
	if !c.ownUnits() {
		return
	}
	if !c.Model.FromFile() && !c.hasContext() { // a file decides its own inputs and first weights
		fill(c, "model.zero_last", &c.Model.ZeroLast, new(true))
		fill(c, "model.waves", &c.Model.Waves, new(usualWaves))
	}
	c.fillEarlyStopping(patienceOfLook, c.stepsBetween(looksAtTable, stepsBetweenLooks), heldOut)
}

// validateTable checks the keys that a mixture as the base depends on.
func (c *Config) validateTable() []error {
	m := c.Model
	switch {
	case c.hasContext(): // see validateContext
		return nil
	case c.Data.Missing == "keep" && m.Transform != "auto" && !c.facts.text.isStored(): // there it may be the default of another model
		return []error{advice.Keyf("data.missing", "keep needs the default model of tables, with model.transform: auto, whose mixture imputes the missing values: use that model, or data.missing: drop")}
	case m.Base != "mixture" && (m.Components != nil || m.Transform != "") && m.Kind == "mlp":
		return []error{fmt.Errorf("model.components, model.transform: for base: mixture, and the base is %s: leave them out", m.Base)}
	case m.Categories != "" && m.Categories != "discrete" && m.Categories != "continuous":
		return []error{advice.Keyf("model.categories", "%q, want discrete or continuous", m.Categories)}
	case m.Categories == "discrete" && m.Transform != "auto":
		return []error{advice.Keyf("model.categories", "discrete needs the default model of tables, with model.transform: auto: leave it out")}
	case m.Transform != "auto" && slices.ContainsFunc(m.Rules, func(rule string) bool { return rule != "auto" && rule != "none" }):
		return []error{advice.Keyf("model.rules", "need the default model of tables, with model.transform: auto: leave them out")}
	case m.Trees != nil && *m.Trees != byTable && (*m.Trees < 0 || *m.Trees > maxTrees):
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
	if why := c.mixtureFault(); why != "" && (c.ownUnits() || c.hasDomain() || !c.Loss.Chains() && !c.CheckRecipe().IsPlain) {
		return []error{advice.Keyf("model.base", "mixture cannot be combined with %s, or base: gaussian", why)}
	}
	return nil
}
