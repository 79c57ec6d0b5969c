package recipes

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes/measure"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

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
	usualBound = 5.0
)

// fillTable sets the defaults of an MLP that corrects a mixture; internal/fit/DESIGN.md has the reasons. What is left to learn is
// small, so that overfitting and the noise of the gradient limit the gain, not the mixing of the chains.
func (d *draft) fillTable() {
	m, t := &d.Model, &d.Tempering
	fill(d, "model.bound", &m.Bound, new(usualBound))
	fill(d, "model.components", &m.Components, new(experiment.Auto))
	fill(d, "model.transform", &m.Transform, pick(d.Data.IsTable() && d.Loss.DataNoise == 0 && value(m.Components) != 0, "auto", "none"))
	if level, _ := experiment.FindLevel(d.Config); m.Transform == "auto" {
		fill(d, "model.rules", &m.Rules, []string{"auto"})
	} else if !d.Data.IsTable() && d.Data.Path != "" && level > experiment.NoRecipe && !d.HasDomain() && len(d.Sampler.Box) == 0 {
		fill(d, "tempering.reference", &t.Reference, mixtureReference)
	}
	if m.Transform == "auto" && len(m.Rules) > 0 {
		fill(d, "model.trees", &m.Trees, new(experiment.Auto))
		if m.Trees != nil && *m.Trees != 0 {
			fill(d, "model.rake", &m.Rake, new(true))
		}
		fill(d, "evaluate.scans", &d.Evaluate.Scans, tableScans)
		fill(d, "evaluate.measure", &d.Evaluate.Measure, tableMeasure)
		d.fillBudget(0)
	}
	if m.Transform == "auto" && d.Data.Takes("missing") {
		fill(d, "data.missing", &d.Data.Missing, "keep")
	}
	discrete := m.Transform == "auto" && d.fillCategories() || m.Categories == "discrete"
	shallow := []int{48} // a deep MLP overfits one-hot columns
	fill(d, "model.hidden", &m.Hidden, pick(discrete, shallow, []int{96, 96, 96}))
	if discrete && len(m.Rules) > 0 && slices.Equal(m.Hidden, shallow) {
		// XLA takes longer to compile a mixture with discrete columns than the small default network takes to train.
		fill(d, "backend.kind", &d.Backend.Kind, backend.Go)
	}
	fill(d, "model.waves", &m.Waves, new(experiment.Auto))
	fill(d, "loss.energy_penalty", &d.Loss.EnergyPenalty, 0.003)
	d.fillBatch(tableBatch)
	d.fillChains(pick(d.Train.Batch > 0, min(d.Train.Batch, d.growCount(tableChains)), tableChains))
	if len(t.Betas) == 0 && (t.Placement == "" || t.Placement == "ladder") { // other placements give rungs to replicas
		fill(d, "tempering.rungs", &t.Rungs, 3)
	}
	if fill(d, "sampler.kind", &d.Sampler.Kind, "mala"); d.Sampler.Kind == "mala" {
		fill(d, "sampler.steps", &d.Sampler.Steps, 1)
		fill(d, "sampler.independent", &d.Sampler.Independent, 2)
	}
	if fill(d, "optimizer.kind", &d.Optimizer.Kind, "adamw"); d.Optimizer.Kind == "adamw" {
		fill(d, "optimizer.weight_decay", &d.Optimizer.WeightDecay, experiment.Auto)
		fill(d, "optimizer.beta1", &d.Optimizer.Beta1, 0.9)
	}
	d.fillStructure()
	d.fillEarlyStoppingByDefault()
}

// fillCategories sets the columns of categories and how they are modelled. It reports whether the built-in model has discrete columns.
func (d *draft) fillCategories() (discrete bool) {
	names := d.Data.Categories
	if !d.IsSet("data.categories") {
		names = measure.FindCategories(d.Config)
	}
	if len(names) > 0 && !d.hasProgramNetwork { // They would change the inputs of such a network.
		fill(d, "data.categories", &d.Data.Categories, names)
	}
	if len(d.Data.Categories) > 0 {
		fill(d, "model.categories", &d.Model.Categories, "discrete")
		d.fillMinCount()
	}
	return len(names) > 0 && d.Model.Categories != "continuous"
}

// fillMinCount keeps the values of a category that occur once, such as names and addresses, out of samples and checkpoints.
func (d *draft) fillMinCount() {
	const repeated = 2
	if d.Data.Takes("min_count") && !d.hasProgramNetwork {
		fill(d, "data.min_count", &d.Data.MinCount, new(repeated))
	}
}

// fillMixture sets the defaults that keep a network on top of a mixture from being worse than the mixture alone. The network starts at 0,
// some rows are held out, and the weights with the best likelihood on these are kept, which may be the first ones.
func (d *draft) fillMixture() {
	if !d.HasOwnUnits() {
		return
	}
	if !d.Model.FromFile() && !d.Data.HasContext() { // a file decides its own inputs and first weights
		fill(d, "model.zero_last", &d.Model.ZeroLast, new(true))
		fill(d, "model.waves", &d.Model.Waves, new(usualWaves))
	}
	d.fillEarlyStopping(patienceOfLook, d.stepsBetween(looksAtTable, stepsBetweenLooks), heldOut)
}
