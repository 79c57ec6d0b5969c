package experiment

import (
	"math"

	"github.com/kelvin-ebm/kelvin/pkg/losses"
)

// This file has the chains of physical energies: formulas with a few coefficients, or networks of pairs, on a domain. They have few weights
// and high barriers. benchmarks/learning measures them.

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

// classifyPhysical returns the kind of a user's energy on a domain.
func (c *Config) classifyPhysical() physicalKind {
	if !c.hasDomain() || c.Loss.Negatives() != losses.NegativesTempered || !c.hasEnergyOfStates() {
		return notPhysical
	}
	if c.isGiven("sampler.kind") && c.Sampler.Kind != "hmc" || c.isGiven("sampler.steps") || c.isGiven("sampler.step_size") || c.isGiven("train.chain_steps") {
		return notPhysical
	}
	s := c.sizeOf(c.Data)
	if s.dim > 0 && c.networkIsStructured(s) || c.isOtherPotential() {
		return pick(s.dim >= minSystemDim, manyBodies, smallSystem)
	}
	return notPhysical
}

// physicalKind selects the chains of a physical energy.
type physicalKind int

const (
	notPhysical physicalKind = iota // or one whose kernel is given
	smallSystem
	manyBodies // particles or angles
)

// fillPhysical sets the chains of a physical energy.
func (c *Config) fillPhysical() {
	kind, rungs, chains := c.classifyPhysical(), systemRungs, systemChains
	switch kind {
	case notPhysical:
		return
	case smallSystem:
		rungs, chains = formulaRungs, formulaChains
	}
	if len(c.Tempering.Betas) == 0 {
		fill(c, "tempering.rungs", &c.Tempering.Rungs, rungs)
	}
	c.fillChains(c.growCount(chains))
	if kind == smallSystem {
		fill(c, "evaluate.measure", &c.Evaluate.Measure, formulaMeasure)
		fill(c, "optimizer.ema", &c.Optimizer.EMA, formulaEMA)
		return
	}
	fill(c, "sampler.kind", &c.Sampler.Kind, "hmc")
	fill(c, "sampler.steps", &c.Sampler.Steps, 1)
	c.fillSteps(systemSteps)
	fill(c, "optimizer.ema", &c.Optimizer.EMA, systemEMA)
	fill(c, "evaluate.samples", &c.Evaluate.Samples, systemSamples)
	c.fillBudget(systemBudget)
}

// LeavesRungsOpen reports whether the measured barrier may choose the rungs of a new run. That needs a plain energy on an adaptive ladder
// that the user has left alone, and that does not start from a mixture, whose proposals reach the model on every rung.
func (c *Config) LeavesRungsOpen() bool {
	t := c.Tempering
	isOpen := c.hasDefault("tempering.rungs") && !c.isGiven("tempering.betas") && c.facts.earlier == nil && !c.facts.text.isStored() && !c.facts.ownLoop
	return isOpen && c.CheckRecipe().IsPlain && c.tempered() && t.Reference != mixtureReference && t.Ladder == "adaptive" && t.Placement == "ladder" &&
		!c.lacksMixtureOfImages() // A pilot run on the host would take minutes.
}

// ChooseRungs gives a new run that [Config.LeavesRungsOpen] so many rungs, and the defaults that follow from them. 0 changes nothing. It must
// precede [Config.Grow] and [Config.ChooseShards].
func (c *Config) ChooseRungs(rungs int) {
	if f := c.facts; rungs > 0 && c.LeavesRungsOpen() {
		f.rungs = rungs
		c.update(f)
	}
}

func (c *Config) fillMeasuredRungs() {
	if c.facts.rungs > 0 {
		fill(c, "tempering.rungs", &c.Tempering.Rungs, c.facts.rungs)
	}
}

// fillBlocksOfPotential lets the centred frames decide whether rows are held out in blocks. The drift of a molecule is no dependence of what its
// energy sees. It replaces the general default, with which the rows had to be read to find the potential.
func (c *Config) fillBlocksOfPotential() {
	const key = "data.block_rows"
	if s := c.sizeOf(c.Data); c.hasDefault(key) && s.isOfPotential() && s.centredBlockRows > 0 {
		c.Data.BlockRows = new(s.centredBlockRows)
		c.defaults[key] = decision{layer: c.layer}
	}
}

// fillHardCores suits the ladder to an energy that is huge at the draws of the reference. Chains could not leave these, so they start at the
// rows. And the hottest rungs must swap with such draws, which needs a β that the adaptation would take hundreds of rounds to reach.
func (c *Config) fillHardCores() {
	const (
		minSteepness   = 1e4  // nats
		maxSteepness   = 1e20 // which stands for an infinite energy too
		rungsPerDecade = 3
		// The heat capacity falls with β, so the steps of log β grow towards the reference, by this power of their number.
		spacing = 1.4
	)
	s := c.sizeOf(c.Data)
	if !c.hasBuffer() || !c.hasDomain() && c.Model.Base != flatBase || !c.hasEnergyOfStates() || len(s.probedRows) == 0 || !c.networkIsStructured(s) {
		return
	}
	steepness := min(c.steepness(s), maxSteepness)
	if !(steepness > minSteepness) {
		return
	}
	fill(c, "buffer.init", &c.Buffer.Init, "data")
	t, decades := &c.Tempering, math.Round(math.Log10(steepness))
	rungs := pick(t.Rungs > 0, t.Rungs, rungsPerDecade*int(decades))
	if c.isSet("tempering.betas") || c.isSet("tempering.ladder") || rungs < 3 || c.Loss.Negatives() != losses.NegativesTempered {
		return
	}
	betas := make([]float64, rungs)
	for k := 1; k < rungs; k++ {
		const digits = 1e4 // Rounded numbers are the same on all machines.
		exponent := -decades * math.Pow(float64(rungs-1-k)/float64(rungs-2), spacing)
		whole := math.Floor(exponent)
		betas[k] = math.Round(digits*math.Pow(10, exponent-whole)) / (digits * math.Pow10(-int(whole)))
	}
	fill(c, "tempering.betas", &t.Betas, betas)
}
