package recipes

import (
	"math"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

// This file is the recipe of structured energies: formulas with a few coefficients, or networks of pairs. On a domain they are physical
// energies, which have few weights and high barriers. benchmarks/learning measures the numbers.

// fillStructured leaves the network its own coordinates, and gives it no base that would take the place of its coefficients.
func (d *draft) fillStructured() {
	d.fillForLoss()
	d.fillSubspace()
	fill(d, "train.whiten", &d.Train.Whiten, new(false))
	base, isForced := d.findForcedBase()
	d.fillBase(pick(isForced, base, d.chooseBaseOfFormula()))
	d.fillHardCores()
	d.fillPotential()
	d.fillReference()
	d.fillLearning()
}

// chooseBaseOfFormula returns the flat base if the states are confined on it. Else it is "" for a wide Gaussian, which only biases the coefficients.
func (d *draft) chooseBaseOfFormula() string {
	return pick(d.HasBounds() || d.network.Confines, flatBase, "")
}

const (
	// minSystemDim is the dimension from which such an energy counts as that of a many-body system.
	minSystemDim = 24
	// Its work goes into long trajectories on many rungs, and not into many chains.
	systemRungs, systemChains, systemSteps = 12, 8, 2400
	systemEMA                              = 0.99
	// The steep core of a pair potential needs large weights, which the usual rate does not reach in so few steps.
	systemRateFactor = 2
	// The positions of equal particles mix long after their energy, so the evaluation needs more scans than the training.
	systemSamples, systemBudget = 1000, 4

	// Smaller ones are cheap, and get a longer ladder and a longer measurement than other networks.
	formulaRungs, formulaChains, formulaMeasure = 10, 128, 2500
	// Their coefficients swing with the shares of the chains in separate states, so they are averaged over many round trips.
	formulaEMA = 0.999
)

// physicalKind selects the chains of a physical energy.
type physicalKind int

const (
	notPhysical physicalKind = iota // or one whose kernel is given
	smallSystem
	manyBodies // particles or angles
)

// classifyPhysical returns the kind of a user's energy on a domain.
func (d *draft) classifyPhysical() physicalKind {
	if !d.HasDomain() || !d.Loss.Tempered() || !d.network.IsEnergy {
		return notPhysical
	}
	if d.IsGiven("sampler.kind") && d.Sampler.Kind != "hmc" || d.IsGiven("sampler.steps") || d.IsGiven("sampler.step_size") || d.IsGiven("train.chain_steps") {
		return notPhysical
	}
	if d.network.IsStructured || d.isOtherPotential {
		return pick(d.rows.Dim >= minSystemDim, manyBodies, smallSystem)
	}
	return notPhysical
}

// fillPotential sets the chains of a physical energy, and lets the centred frames of a potential decide whether rows are held out in blocks:
// the drift of a molecule is no dependence of what its energy sees.
func (d *draft) fillPotential() {
	if key := "data.block_rows"; d.HasDefault(key) && d.rows.CentredBlockRows > 0 {
		experiment.Replace(d.Draft, key, &d.Data.BlockRows, new(d.rows.CentredBlockRows))
	}
	kind, rungs, chains := d.classifyPhysical(), systemRungs, systemChains
	switch kind {
	case notPhysical:
		return
	case smallSystem:
		rungs, chains = formulaRungs, formulaChains
	}
	if len(d.Tempering.Betas) == 0 {
		fill(d, "tempering.rungs", &d.Tempering.Rungs, rungs)
	}
	d.fillChains(d.growCount(chains))
	if kind == smallSystem {
		fill(d, "evaluate.measure", &d.Evaluate.Measure, formulaMeasure)
		fill(d, "optimizer.ema", &d.Optimizer.EMA, formulaEMA)
		return
	}
	fill(d, "sampler.kind", &d.Sampler.Kind, "hmc")
	fill(d, "sampler.steps", &d.Sampler.Steps, 1)
	d.fillSteps(systemSteps)
	fill(d, "optimizer.ema", &d.Optimizer.EMA, systemEMA)
	fill(d, "evaluate.samples", &d.Evaluate.Samples, systemSamples)
	d.fillBudget(systemBudget)
}

// fillHardCores suits the ladder to an energy that is huge at the draws of the reference. Chains could not leave these, so they start at the
// rows. And the hottest rungs must swap with such draws, which needs a β that the adaptation would take hundreds of rounds to reach.
func (d *draft) fillHardCores() {
	const (
		minSteepness   = 1e4  // nats
		maxSteepness   = 1e20 // which stands for an infinite energy too
		rungsPerDecade = 3
		// The heat capacity falls with β, so the steps of log β grow towards the reference, by this power of their number.
		spacing = 1.4
	)
	steepness := min(d.network.Steepness, maxSteepness)
	if !d.Loss.KeepsBuffer() || !d.HasDomain() && d.Model.Base != flatBase || !d.network.IsEnergy || !(steepness > minSteepness) {
		return
	}
	fill(d, "buffer.init", &d.Buffer.Init, "data")
	t, decades := &d.Tempering, math.Round(math.Log10(steepness))
	rungs := pick(t.Rungs > 0, t.Rungs, rungsPerDecade*int(decades))
	if d.IsSet("tempering.betas") || d.IsSet("tempering.ladder") || rungs < 3 || !d.Loss.Tempered() {
		return
	}
	betas := make([]float64, rungs)
	for k := 1; k < rungs; k++ {
		const digits = 1e4 // Rounded numbers are the same on all machines.
		exponent := -decades * math.Pow(float64(rungs-1-k)/float64(rungs-2), spacing)
		whole := math.Floor(exponent)
		betas[k] = math.Round(digits*math.Pow(10, exponent-whole)) / (digits * math.Pow10(-int(whole)))
	}
	fill(d, "tempering.betas", &t.Betas, betas)
}
