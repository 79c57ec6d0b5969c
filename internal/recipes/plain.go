package recipes

import (
	"cmp"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// This file has what the recipes of plain energies share, and the recipe of those that are neither dense nor structured.
// internal/energy/DESIGN.md has the reasons, and benchmarks/learning measures the numbers.

const (
	// maxFlatSites is [measure.MaxFlatDim] for the one-hot numbers of discrete states.
	maxFlatSites = 128
	// rungsFromMixture lead to a model from a reference that is near it.
	rungsFromMixture = 3
	// fewChainSteps keep up with most models. Chains that lag get further scans, up to so many chain steps in a step.
	fewChainSteps                              = 2
	maxChainStepsOfReals, maxChainStepsOfSites = 6, 8
	// plainBudget bounds an evaluation in which all ladders take as long as they may. Most end far sooner.
	plainBudget = 1
)

// fillPlain is the recipe of an energy about whose layers nothing is known, or whose states are discrete, or whose keys ask for the bare method.
func (d *draft) fillPlain() {
	if !d.isStandard && !d.Loss.KeepsBuffer() || d.Loss.LikeTorchEBM() {
		d.fillPlainTraining()
		return
	}
	d.fillForLoss()
	if d.isStandard || d.onTemperatures {
		base, isForced := d.findForcedBase()
		if !isForced && d.isStandard && d.layers == denseLayers && d.rows.Dim <= maxFlatSites && !d.rows.AreFew() {
			base = flatBase
		}
		d.fillBase(base)
		d.fillHardCores()
		d.fillPotential()
		d.fillReference()
	}
	d.fillLearning()
}

// fillForLoss sets what a loss needs otherwise than the rest of a recipe has it.
func (d *draft) fillForLoss() {
	chains := d.Sampler
	chains.Kind = "mala"
	if d.isStandard && d.flowsByDefault() && (d.Loss.LearnsOnlyFlow() || chains.WithDefaults().Validate() != nil) { // Chains lack a key of it.
		fill(d, "sampler.kind", &d.Sampler.Kind, "flow")
	}
	if d.isStandard && d.Sampler.IsFlow() { // It could not sample a blend.
		fill(d, "model.base", &d.Model.Base, flatBase)
	}
	if d.isStandard && d.Loss.LearnsOnlyFlow() {
		fill(d, "train.patience", &d.Train.Patience, 0)
	}
	if d.isStandard && d.Loss.MatchesEnergy() { // Its coupling takes the cube of the rows.
		d.fillBatch(usualBatch)
	}
	if d.Tempering.Chains > 0 && d.network.TermsOfNegatives > 0 {
		fill(d, "train.batch", &d.Train.Batch, d.Tempering.Chains)
	}
}

// fillScaling standardises rows that are too far from 0 for float32, if an untrained dense network reads them as they are, and no key is in
// their units. It replaces the general default, with which the rows had to be read to find that out, and reports whether it has.
func (d *draft) fillScaling() bool {
	const key = "data.standardise"
	isOpen := d.HasDefault(key) && d.own.Rows == nil && !d.own.Loop && value(d.Data.Subtract) == 0 && d.findKeyInUnits() == ""
	if d.recipe.Name != Dense || !isOpen || !d.network.HasOtherUnits {
		return false
	}
	d.fillAs(recipes()[Dense].layer, func() { experiment.Replace(d.Draft, key, &d.Data.Standardise, new(true)) })
	return true
}

// findKeyInUnits returns the first key of the model, the loss and the chains that is in the units of the rows; "" for none.
func (d *draft) findKeyInUnits() string {
	for _, key := range []string{"loss.data_noise", "loss.sigma", "loss.sigma_max", "loss.terms", "model.periodic", "sampler.box", "sampler.clamp", "buffer.point"} {
		if !d.IsZero(key) && !d.HasDefault(key) {
			return key
		}
	}
	return ""
}

// findsSubspace reports whether the rows are modelled within their subspace by default. Who asks for a base that does not confine the states
// keeps all of space.
func (d *draft) findsSubspace() bool {
	base := cmp.Or(d.Model.Base, d.in.Start.Base, flatBase)
	return d.rows.HasExactSubspace && models.HasWall(base) && d.FindDomainFault() == "" && d.Loss.DataNoise == 0 && !d.Model.HasOnlyClosedBounds()
}

func (d *draft) fillSubspace() {
	if d.findsSubspace() {
		fill(d, "model.subspace", &d.Model.Subspace, new(true))
	}
}

// findForcedBase returns the base that the domain or the first weights ask for. It is "" if they leave only the general default.
func (d *draft) findForcedBase() (base string, isForced bool) {
	start, isKnown := d.in.Start.Base, d.isStandard && d.layers != unknownLayers
	switch {
	case d.Model.HasOnlyClosedBounds() || d.isMolecule: // Nothing is left to confine, or the bonds of the molecule do it.
		return flatBase, true
	case start == mixtureBase && isKnown && !d.HasDomain(), (start == studentBase || start == largeBase) && isKnown && len(d.Model.Periodic) == 0:
		return start, true
	case start == flatBase && (d.hasOwnNetwork || !d.Data.Discrete()): // Built-in models of bits have their own fields.
		return start, true
	}
	return "", start != ""
}

// fillBase sets the base, unless that is "", and what follows from it.
func (d *draft) fillBase(base string) {
	m, start := &d.Model, d.in.Start.Base
	if base != "" {
		fill(d, "model.base", &m.Base, base)
	}
	// The rows decide whether a dense network keeps a fitted base. A stated Gaussian may be meant as a prior.
	keepsFitted := (start == mixtureBase || start == studentBase || start == largeBase) && m.Base == start || start == gaussianBase && m.Base == ""
	if value(d.Train.Whiten) && !d.lacksMixture && keepsFitted {
		fill(d, "train.warm_base", &d.Train.WarmBase, "auto")
	}
	if m.Base == flatBase && !d.Data.Discrete() {
		fill(d, "tempering.reference_scale", &d.Tempering.ReferenceScale, narrowScale)
	}
}

// fillReference makes the mixture the reference of an energy that learns the rows of its data section, or of a user's network. Large images keep their
// Gaussian, and so do hard cores, in which the draws of any mixture lie, and formulas and potentials on a domain. internal/model/DESIGN.md has the reasons.
func (d *draft) fillReference() {
	t := &d.Tempering
	level, _ := experiment.FindLevel(d.Config)
	isOpen := level > experiment.NoRecipe && !d.HasDefault("tempering.betas") && (!d.own.Loop || d.own.LoopMixture)
	isKnown := (d.hasOwnNetwork || d.followsRows) && d.rows.Dim > 0 && (!d.readsImages || d.isStandard)
	isConfined := d.HasDomain() || len(d.Sampler.Box) > 0
	if !isOpen || !isKnown || isConfined && (d.recipe.Name != Dense && d.recipe.Name != Correction || d.isOtherPotential) {
		return
	}
	fill(d, "tempering.reference", &t.Reference, mixtureReference)
	// A potential may have symmetries that no mixture has. Other placements give the rungs to replicas, and other kernels get the draws of the
	// reference only by swaps.
	keepsRungs := d.own.Loop || len(t.Betas) > 0 || cmp.Or(t.Placement, "ladder") != "ladder" || d.recipe.Name == Structured || !d.findKernel().TakesProposals()
	if t.Reference == mixtureReference && !keepsRungs && d.Loss.Tempered() {
		fill(d, "tempering.rungs", &t.Rungs, rungsFromMixture)
	}
}

// fillLearning sets the optimizer and its penalties, as far as the keys allow the recipe of dense networks, and then the rest of the training.
func (d *draft) fillLearning() {
	d.level, _ = experiment.FindLevel(d.Config)
	isPlain := d.Train.Whiten != nil
	if !d.lacksMixture {
		if isPlain {
			d.fillBudget(plainBudget)
		}
		d.fillImageNetwork()
		if d.level == experiment.WholeRecipe && !d.own.Loop {
			d.fillWholeRecipe()
		} else if value(d.Train.Whiten) {
			d.fillWeightDecay()
		}
		// The penalty grows with the square of a system's size, and a physical energy has no bias to absorb it. Chains without an accept test
		// and those of large images keep it, since they may not follow the energy.
		if d.findKernel().Adjusted() && (d.hasOwnNetwork || isPlain) && (d.isStandard || !d.readsImages) {
			fill(d, "loss.energy_penalty", &d.Loss.EnergyPenalty, 0)
		}
	}
	if isPlain && (d.isStandard || d.onTemperatures) {
		d.fillTargetAccept()
	}
	d.fillPlainTraining()
}

// fillTargetAccept lets the step size of chains adapt without a ladder too.
func (d *draft) fillTargetAccept() {
	if kernel := d.findKernel(); d.Loss.Chains() && (d.Tempering.Rungs == 1 || !d.Loss.Tempered()) && kernel.TakesProposals() {
		fill(d, "sampler.target_accept", &d.Sampler.AcceptTarget, new(kernel.TargetAccept()))
	}
}

// fillPlainTraining sets the sizes, the chain steps, the average of the weights and the validation.
func (d *draft) fillPlainTraining() {
	d.fillStructure()
	defer d.fillEarlyStoppingByDefault()
	hasRowsToSpare := d.rows.N >= minRowsToSpare
	if !d.isStandard || d.HasOwnUnits() {
		if hasRowsToSpare && d.isValidatedByScores() {
			d.fillValidation()
		}
		return
	}
	d.fillScans()
	d.fillMeasuringLadders()
	fill(d, "optimizer.ema", &d.Optimizer.EMA, d.chooseEMA())
	if d.Optimizer.Kind != "sgd" && d.Data.Discrete() { // At 0.5 a network may dig narrow wells around single chains, and at 0.9 it oscillates on real data.
		fill(d, "optimizer.beta1", &d.Optimizer.Beta1, 0.7)
	}
	if hasRowsToSpare && !d.own.Loop {
		d.fillValidation()
		d.fillSecondPhase()
	}
}

// fillScans lets the number of chain steps in a step follow the lag of the chains, where that is measured.
func (d *draft) fillScans() {
	unmeasured := !d.MeasuresDrift() || d.IsSet("optimizer.min_drift_ess") && d.Optimizer.MinDriftESS == 0
	if !d.Sampler.MakesShortSteps() || d.Tempering.Scans > 1 || unmeasured {
		return
	}
	if countOwnSteps(d.Sampler) == 0 {
		fill(d, "train.chain_steps", &d.Train.ChainSteps, fewChainSteps)
	}
	steps := cmp.Or(d.Train.ChainSteps, d.Sampler.WithDefaults().Steps)
	if scans := pick(d.Data.Discrete(), maxChainStepsOfSites, maxChainStepsOfReals) / max(1, steps); scans > 1 {
		fill(d, "train.max_scans", &d.Train.MaxScans, scans)
	}
}

// countOwnSteps returns sampler.steps, or 0 if that has the value of its default.
func countOwnSteps(s samplers.Config) int {
	usual := samplers.Config{Kind: s.Kind}.WithDefaults().Steps
	return pick(s.Steps == usual, 0, s.Steps)
}

// fillMeasuringLadders gives measurements the ladders of all groups together, up to the usual number, for which their lengths are meant.
// From a mixture a quarter of them is enough: R̂ needs a length whatever their number, and log Z is still more precise than the test rows.
func (d *draft) fillMeasuringLadders() {
	const laddersFromMixture = 32
	usual := pick(d.level >= experiment.RecipeMixture, laddersFromMixture, usualBatch)
	ladders := min(usual, d.Tempering.Chains*max(1, d.Averaging.Groups))
	if ladders > 0 && ladders != d.Tempering.Chains && !d.own.Loop && d.WhyUnread("evaluate.ladders") == "" {
		fill(d, "evaluate.ladders", &d.Evaluate.Ladders, ladders)
	}
}
