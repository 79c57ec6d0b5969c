package recipes

import (
	"cmp"

	"github.com/kelvin-ebm/kelvin/internal/energy/regularise"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes/measure"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// This file is the recipe of a dense network, at any width, on any domain, and for every loss that fits its density.
// internal/energy/DESIGN.md has the reasons, and benchmarks/learning measures the numbers.

const (
	// narrowScale is as wide as the rows, with a margin. From a wider Gaussian, a network tells rows from chains before these have arrived.
	narrowScale = 1.1
	// The prior's strength is the error of maximum likelihood in nats, half a weight for each row, and at most maxScorePrior.
	maxScorePrior = 0.5
	// Under the score prior, a step has rowsPerChain rows for each chain.
	rowsPerChain = 4
	// A trajectory of narrowLeapfrogs costs about as much as the steps of MALA and their further scans, and goes three times as far.
	narrowLeapfrogs = 4
)

// fillDense sets the coordinates, the reference and the base of a dense network, and then how it learns.
func (d *draft) fillDense() {
	m, t := &d.Model, &d.Tempering
	d.fillForLoss()
	d.fillSubspace()
	fill(d, "train.whiten", &d.Train.Whiten, new(!d.own.Loop && d.Optimizer.Kind != "sgd")) // The rate of SGD is in the units of the weights.
	d.fillReference()

	// In few dimensions the network is the model by itself. Otherwise the model is its blend with a large mixture, which held-out rows must
	// choose. Without these it corrects a fitted base, unless that would reach beyond the domain.
	level, _ := experiment.FindLevel(d.Config)
	canBlend := level >= experiment.RecipeMixture && holdsRowsOut(d.Data, d.own.Rows) && !d.own.Loop
	base, isForced := d.findForcedBase()
	switch {
	case isForced:
	case d.rows.IsPotential && d.HasDomain():
		base = d.chooseBaseOfFormula()
	case d.rows.Dim <= measure.MaxFlatDim && !d.rows.AreFew() && d.network.Confines:
		base = flatBase
	case canBlend:
		base = studentBase
	case !d.HasDomain():
		base = mixtureBase
	}
	d.fillBase(base)
	if (m.Base == studentBase || m.Base == largeBase) && canBlend {
		fill(d, "model.blend", &m.Blend, true)
	}
	if m.Base != "none" {
		fill(d, "tempering.reference_scale", &t.ReferenceScale, narrowScale)
	}
	d.fillPotential()
	d.fillLearning()
}

// fillWholeRecipe sets the chains, the prior, the search for spurious minima, and SOAP with its larger batch. Without the prior a network
// would overfit with SOAP, and without the search it would dig such minima faster.
func (d *draft) fillWholeRecipe() {
	prior := d.countWeightsPerRow() / 2
	if d.isMolecule {
		prior *= moleculePriorFactor
		fill(d, "optimizer.beta1", &d.Optimizer.Beta1, moleculeMomentum)
	}
	fill(d, "train.score_prior", &d.Train.ScorePrior, min(maxScorePrior, twoDigits(prior)))
	fill(d, "train.search_points", &d.Train.SearchPoints, regularise.UsualSearchPoints)
	if d.isNarrow() {
		fill(d, "sampler.kind", &d.Sampler.Kind, "hmc")
		fill(d, "sampler.steps", &d.Sampler.Steps, 1)
		fill(d, "sampler.leapfrog_steps", &d.Sampler.LeapfrogSteps, narrowLeapfrogs)
	}
	d.fillSOAP()
	if d.Train.Batch > 0 && !d.Loss.StartsAtData() {
		d.fillChains(countChainsOfBatch(d.Train.Batch))
	}
}

// fillSOAP sets the optimizer and its batch. A decay without a kind is that of Adam, as for every other model.
func (d *draft) fillSOAP() {
	o := &d.Optimizer
	fill(d, "optimizer.kind", &o.Kind, pick(o.WeightDecay == 0, "soap", "adam"))
	fill(d, "optimizer.weight_decay", &o.WeightDecay, 0)
	keepsBatch := d.Train.Epochs > 0 || d.network.TermsOfNegatives > 0 || d.Loss.StartsAtData() || !d.hasLargerSteps() // A number of epochs keeps its steps.
	d.fillBatch(pick(keepsBatch, 1, rowsPerChain) * usualBatch)
}

// countChainsOfBatch returns the chains under the score prior: one for each row of a batch up to the usual number, then one for rowsPerChain.
func countChainsOfBatch(batch int) int { return min(batch, max(usualBatch, batch/rowsPerChain)) }

// isNarrow reports whether the network is the model by itself and maximises the likelihood, so that it gets Hamiltonian chains, and a second
// phase if held-out rows ask for one. Keys that only MALA reads rule that out, and so does a step size, which is taken as that of MALA.
func (d *draft) isNarrow() bool {
	size := d.Sampler.StepSize
	hasOwnStep := size.Kind != "" && !size.IsConstant(samplers.Config{Kind: "hmc"}.WithDefaults().StepSize.Start)
	asksForMALA := hasOwnStep || d.IsGiven("train.chain_steps") || d.IsGiven("train.max_scans")
	return d.level == experiment.WholeRecipe && d.Model.Base == flatBase && d.hasTunedChains() && !d.hasImageNetwork && !d.own.Loop && !d.isMolecule &&
		cmp.Or(d.Sampler.Kind, pick(asksForMALA, "mala", "hmc")) == "hmc"
}

// holdsRowsOut reports whether a data section, or a program's rows if they are not nil, have some that no step learns from.
func holdsRowsOut(data datasets.Config, own *datasets.Dataset) bool {
	if own != nil {
		return own.Validation != nil
	}
	return data.TestPath != "" || value(data.TestFraction) > 0 || value(data.ValidationFraction) > 0
}
