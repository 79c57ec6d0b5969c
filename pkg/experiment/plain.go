package experiment

import (
	"cmp"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/whiten"
	"github.com/kelvin-ebm/kelvin/internal/sampling/regularise"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file is the recipe of a plain energy that learns by maximum likelihood on a ladder of temperatures. It is the same for networks of
// PyTorch, JAX and Go, and for the built-in MLP and registered kinds on a file. physical.go only adds the chains of energies on a domain.
// docs/decisions/051-plain-recipe.md has the reasons, and benchmarks/learning measures the numbers.

const (
	flatBase     = "flat"
	mixtureBase  = "mixture"
	gaussianBase = "gaussian"

	// On the flat base a dense network must learn the spread of the rows too. It does in so many dimensions, or one-hot numbers of discrete
	// states, unless its rows are few: at most fewRows, or rowsPerDim for each.
	maxFlatDim   = 32
	maxFlatSites = 128
	fewRows      = 500
	rowsPerDim   = 100
	// narrowScale is as wide as the rows, with a margin. From a wider Gaussian, a network tells rows from chains before these have arrived.
	narrowScale = 1.1
	// usualRungs lead from one Gaussian to a model, and rungsFromMixture from a reference that is near it.
	usualRungs       = 6
	rungsFromMixture = 3

	// A small training without a given length makes at most so many steps, see [growLength].
	budgetOfReals = 6600
	budgetOfSites = 9000
	// Under the score prior, a step has rowsPerChain rows for each chain, and fewer steps take as long.
	rowsPerChain    = 4
	budgetWithPrior = 4000
	// The prior's strength is the error of maximum likelihood in nats, half a weight for each row, and at most maxScorePrior.
	maxScorePrior = 0.5
	// fewChainSteps keep up with most models. Chains that lag get further scans, up to so many chain steps in a step.
	fewChainSteps        = 2
	maxChainStepsOfReals = 6
	maxChainStepsOfSites = 8
	// Under a penalty λ, rows stop lowering the energy at −1/2λ nats. A network on a mixture thus digs no wells that its draws cannot reach.
	penaltyOnMixture = 0.05
	// Without that prior, the weight decay is decayPerDim for each dimension at one weight a row, and at most maxDecay. In few dimensions it would blur edges.
	decayPerDim = 0.005
	maxDecay    = 0.2

	// The rate has fallen to about a third when patienceOfBudget of the checksOfBudget have passed. Small data overfit within a few
	// passes, so there are at most passesPerCheck between two checks. With minStepsPerCheck, the patience outlasts the first plateau.
	minStepsPerCheck = 50
	checksOfBudget   = 12
	patienceOfBudget = 7
	passesPerCheck   = 8
	// checkScans are made to adapt the ladder of a check, and again to measure its log Z.
	checkScans = 32
	// maxValidationRows measure a likelihood more precisely than a check does its log Z.
	maxValidationRows = 3000
)

// hasOwnNetwork reports whether the network is from a file, or a Go program's energy of x alone.
func (c *Config) hasOwnNetwork() bool { return c.Model.FromFile() || c.facts.network != nil }

// learnsOnTemperatures reports whether the loss takes its negatives from a ladder of temperatures that starts at a reference.
func (c *Config) learnsOnTemperatures() bool {
	t := c.Tempering.WithDefaults()
	return c.Loss.Negatives() == losses.NegativesTempered && t.Fresh() && t.Path == "linear" && !c.likeTorchEBM()
}

// followsPlainRecipe reports whether a new run gets this recipe. Images and alignments do not, since a short ladder cannot measure their log Z.
func (c *Config) followsPlainRecipe() bool {
	if c.recipe != plainRecipe || c.facts.earlier != nil || c.Data.Aligned() || !c.learnsOnTemperatures() {
		return false
	}
	isGeneral := cmp.Or(c.Model.Kind, "mlp") == "mlp" || c.Model.IsRegistered()
	return (c.hasOwnNetwork() || isGeneral && c.Data.Path != "") && c.sizeOf(c.Data).image == nil
}

// fillPlainModel sets the domain, the base, the coordinates and the ladder.
func (c *Config) fillPlainModel() {
	c.fillLossKind()
	if !c.hasBuffer() || c.likeTorchEBM() {
		return
	}
	if c.learnsOnTemperatures() {
		c.fillScaling()
		c.fillBase()
		c.fillHardCores()
		c.fillPhysical()
		c.fillReference()
	}
	if c.Model.Base == mixtureBase && value(c.Train.Whiten) {
		fill(c, "loss.energy_penalty", &c.Loss.EnergyPenalty, penaltyOnMixture)
	}
	// The penalty grows with the square of a system's size, and a physical energy has no bias to absorb it. Chains without an accept test
	// and those of images keep it, since they may not follow the energy.
	exact := samplers.Config{Kind: c.Sampler.Kind, Test: c.Sampler.Test}.WithDefaults().Adjusted()
	if exact && (c.hasOwnNetwork() || c.Train.Whiten != nil) && c.sizeOf(c.Data).image == nil {
		fill(c, "loss.energy_penalty", &c.Loss.EnergyPenalty, 0)
	}
	switch {
	case c.suitsScorePrior():
		c.fillScorePrior()
	case value(c.Train.Whiten):
		c.fillWeightDecay()
	}
}

// suitsScorePrior reports whether a dense network learns by maximum likelihood within the wall, from rows that have a mixture.
func (c *Config) suitsScorePrior() bool {
	return value(c.Train.Whiten) && c.Loss.Kind == temperedCD && c.unread("train.score_prior") == ""
}

// fillScorePrior gives a dense network the prior, the search for spurious minima, and SOAP with its larger batch. Without the first it
// would overfit with SOAP, and without the second it would dig such minima faster. A decay without a kind is that of Adam, as for every
// other model.
func (c *Config) fillScorePrior() {
	o := &c.Optimizer
	fill(c, "train.score_prior", &c.Train.ScorePrior, min(maxScorePrior, twoDigits(c.countWeightsPerRow()/2)))
	fill(c, "train.search_points", &c.Train.SearchPoints, regularise.UsualSearchPoints)
	fill(c, "optimizer.kind", &o.Kind, pick(o.WeightDecay == 0, "soap", "adam"))
	fill(c, "optimizer.weight_decay", &o.WeightDecay, 0)
	factor := pick(c.Train.Epochs > 0, 1, rowsPerChain) // A number of epochs keeps its steps.
	c.fillBatch(factor * usualBatch)
	if c.Train.Batch > 0 {
		c.fillChains(countChainsOfBatch(c.Train.Batch))
	}
}

// countChainsOfBatch returns the chains under the score prior: one for each row of a batch up to the usual number, then one for rowsPerChain.
func countChainsOfBatch(batch int) int { return min(batch, max(usualBatch, batch/rowsPerChain)) }

func (c *Config) countWeightsPerRow() float64 {
	return float64(max(1, c.numWeights())) / float64(max(1, c.sizeOf(c.Data).countEffectiveRows()))
}

// chooseBudget returns the steps of a small training on real numbers.
func (c *Config) chooseBudget() int { return pick(c.suitsScorePrior(), budgetWithPrior, budgetOfReals) }

// fillWeightDecay gives any other dense network AdamW, with a decay that grows with the dimension and with its weights for each row.
// A mixture leaves it so little to learn that it gets the largest decay. Another decay without a kind is that of Adam,
// as for every other model.
func (c *Config) fillWeightDecay() {
	o := &c.Optimizer
	decay := maxDecay
	if c.Model.Base != mixtureBase {
		decay = min(maxDecay, twoDigits(decayPerDim*float64(max(1, c.sizeOf(c.Data).dim))*c.countWeightsPerRow()))
	}
	fill(c, "optimizer.kind", &o.Kind, pick(o.WeightDecay == 0 || o.WeightDecay == decay, "adamw", "adam"))
	if o.Kind == "adamw" {
		fill(c, "optimizer.weight_decay", &o.WeightDecay, decay)
	}
}

// fillScaling standardises rows that are too far from 0 for float32, if an untrained dense network reads them as they are, and no key is in
// their units. It replaces the general default, with which the rows had to be read to find that out.
func (c *Config) fillScaling() {
	const key = "data.standardise"
	if !c.hasDefault(key) || c.facts.ownRows != nil || c.facts.ownLoop || c.classifyNetwork() != denseNetwork {
		return
	}
	inUnits := []string{"loss.data_noise", "loss.terms", "model.periodic", "sampler.box", "sampler.clamp", "buffer.point"}
	usesUnits := value(c.Data.Subtract) != 0 || slices.ContainsFunc(inUnits, func(key string) bool { return !c.field(key).IsZero() })
	if s := c.sizeOf(c.Data); !usesUnits && s.offset.Exceeds(whiten.MaxLayerOffset) && c.networkHasOtherUnits(s) {
		c.Data.Standardise = new(true)
		c.defaults[key] = decision{layer: c.layer}
	}
}

// fillBase sets the subspace, the base with its width, and the whitening.
func (c *Config) fillBase() {
	kind := c.classifyNetwork()
	if kind != unknownNetwork && !c.discrete() {
		c.fillSubspace(kind)
		// SGD is left as it is, since its rate is in the units of the weights.
		fill(c, "train.whiten", &c.Train.Whiten, new(kind == denseNetwork && !c.facts.ownLoop && c.Optimizer.Kind != "sgd"))
	}
	if !c.isSet("model.base") {
		if base := c.chooseBase(kind); base != "" {
			fill(c, "model.base", &c.Model.Base, base)
		}
	}
	// The rows decide whether a dense network keeps a fitted base. A stated Gaussian may be meant as a prior.
	start := c.facts.startBase
	if value(c.Train.Whiten) && (start == mixtureBase && c.Model.Base == start || start == gaussianBase && c.Model.Base == "") {
		fill(c, "train.warm_base", &c.Train.WarmBase, "auto")
	}
	// A formula could not undo a narrow Gaussian as its base.
	if !c.discrete() && (c.Model.Base == flatBase || kind == denseNetwork && c.Model.Base != "none") {
		fill(c, "tempering.reference_scale", &c.Tempering.ReferenceScale, narrowScale)
	}
}

// fillSubspace models rows within their subspace. Who asks for a base other than the flat one keeps all of space. So does a dense network on
// rows with further thin directions, since only a mixture whitens these.
func (c *Config) fillSubspace(kind networkKind) {
	base := cmp.Or(c.Model.Base, c.facts.startBase)
	keepsSpace := base != "" && base != flatBase || c.domainFault() != "" || c.Loss.DataNoise != 0 || c.hasOnlyClosedBounds()
	if s := c.sizeOf(c.Data); !keepsSpace && s.hasExactSubspace && (!s.isNearlyFlat || kind != denseNetwork || c.hasBounds()) {
		fill(c, "model.subspace", &c.Model.Subspace, new(true))
	}
}

// chooseBase returns the flat base or the mixture; "" leaves the choice to [Config.usualBase].
func (c *Config) chooseBase(kind networkKind) string {
	switch start := c.facts.startBase; {
	case c.hasOnlyClosedBounds(): // Nothing is left to confine.
		return flatBase
	case start == mixtureBase && kind != unknownNetwork && !c.hasDomain():
		return start
	case start == flatBase && (c.hasOwnNetwork() || !c.discrete()): // Built-in models of bits have their own fields.
		return start
	case start != "" || kind == unknownNetwork:
		return ""
	}
	s := c.sizeOf(c.Data)
	learnsSpread := s.dim <= pick(c.discrete(), maxFlatSites, maxFlatDim) && !s.hasFewRows()
	switch {
	case c.discrete():
		return pick(learnsSpread, flatBase, "")
	case kind == structuredNetwork: // A mixture would take the place of its coefficients, which a wide Gaussian only biases.
		return pick(c.hasBounds() || c.networkConfines(s), flatBase, "")
	case learnsSpread && c.networkConfines(s):
		return flatBase
	}
	return pick(c.hasDomain(), "", mixtureBase) // No mixture is fitted on a domain.
}

func (s dataSize) hasFewRows() bool { return s.countEffectiveRows() <= max(fewRows, rowsPerDim*s.dim) }

// fillReference makes the mixture the reference of an energy that learns rows from a file, or of a user's network. Images keep their
// Gaussian, and so do hard cores, in which the draws of any mixture lie. docs/decisions/050-mixture-reference.md has the reasons.
func (c *Config) fillReference() {
	t := &c.Tempering
	if c.referenceFault() != "" || c.hasDefault("tempering.betas") || c.facts.keepsGaussian || !c.hasOwnNetwork() && c.Data.Path == "" {
		return
	}
	if s := c.sizeOf(c.Data); s.dim == 0 || s.image != nil {
		return
	}
	fill(c, "tempering.reference", &t.Reference, mixtureReference)
	// A potential may have symmetries that no mixture has. Other placements give the rungs to replicas.
	keepsRungs := c.facts.ownLoop || len(t.Betas) > 0 || cmp.Or(t.Placement, "ladder") != "ladder" || c.classifyNetwork() == structuredNetwork
	kind := cmp.Or(c.Sampler.Kind, "mala")
	makesProposals := kind == "mala" || kind == "hmc" // Other kernels get the draws of the reference only by swaps.
	if t.Reference == mixtureReference && makesProposals && !keepsRungs {
		fill(c, "tempering.rungs", &t.Rungs, rungsFromMixture)
	}
}

// usualLength is the default of train.steps for data in a file.
func (c *Config) usualLength() int {
	if !c.followsPlainRecipe() || c.sizeOf(c.Data).rows == 0 { // Nothing would validate a longer training on rows that are not known.
		return usualSteps
	}
	if c.discrete() {
		return budgetOfSites
	}
	return growLength(c.chooseBudget(), c.sizeOf(c.Data).countEffectiveRows(), c.numWeights())
}

// fillPlainTraining sets the chain steps, the optimizer and the validation.
func (c *Config) fillPlainTraining() {
	if !c.followsPlainRecipe() || c.ownUnits() {
		return
	}
	c.fillScans()
	c.fillMeasuringLadders()
	fill(c, "optimizer.ema", &c.Optimizer.EMA, c.chooseEMA())
	if c.Optimizer.Kind != "sgd" && c.discrete() { // At 0.5 a network may dig narrow wells around single chains, and at 0.9 it oscillates on real data.
		fill(c, "optimizer.beta1", &c.Optimizer.Beta1, 0.7)
	}
	if s := c.sizeOf(c.Data); s.rows >= minRowsToSpare && !c.facts.ownLoop {
		c.fillValidation(s)
	}
}

// chooseEMA returns the default of optimizer.ema. The average steadies the weights of separate modes, so networks from files also get it
// on the ladders of temperatures that are outside of this recipe.
func (c *Config) chooseEMA() float64 {
	onTemperatures := c.Loss.Negatives() == losses.NegativesTempered && !c.likeTorchEBM() && !c.onNoise() && c.Tempering.Path != tempering.PathTrajectory
	isSimilar := onTemperatures && c.Model.FromFile() && (c.Model.Base == gaussianBase || c.Model.Base == flatBase)
	return pick((c.followsPlainRecipe() && !c.ownUnits() || isSimilar) && c.Optimizer.Kind != "sgd", ownNetworkEMA, 0)
}

// fillScans lets the number of chain steps in a step follow the lag of the chains, where that is measured.
func (c *Config) fillScans() {
	unmeasured := !c.measuresDrift() || c.isSet("optimizer.min_drift_ess") && c.Optimizer.MinDriftESS == 0
	if !c.makesGradientSteps() || c.Tempering.Scans > 1 || unmeasured {
		return
	}
	if c.ownChainSteps() == 0 {
		fill(c, "train.chain_steps", &c.Train.ChainSteps, fewChainSteps)
	}
	steps := cmp.Or(c.Train.ChainSteps, c.Sampler.WithDefaults().Steps)
	if scans := pick(c.discrete(), maxChainStepsOfSites, maxChainStepsOfReals) / max(1, steps); scans > 1 {
		fill(c, "train.max_scans", &c.Train.MaxScans, scans)
	}
}

// ownChainSteps returns sampler.steps, or 0 if that has the value of its default.
func (c *Config) ownChainSteps() int {
	usual := samplers.Config{Kind: c.Sampler.Kind}.WithDefaults().Steps
	return pick(c.Sampler.Steps == usual, 0, c.Sampler.Steps)
}

// fillValidation holds rows out, which choose the weights. They also end the training, unless its length is given or the energy is
// structured: coefficients only settle once the rate has fallen.
func (c *Config) fillValidation(s dataSize) {
	const roundedTo = 10 // steps, the usual distance of two records
	isStructured := c.classifyNetwork() == structuredNetwork
	if !isStructured {
		c.limitingRows = s.countEffectiveRows()
	}
	batch := pick(c.Train.Batch > 0, c.Train.Batch, s.rows)
	if c.suitsScorePrior() { // Its larger batch makes the gradient more precise, but the steps no longer.
		batch = countChainsOfBatch(batch)
	}
	ofPasses := max(minStepsPerCheck, passesPerCheck*s.countEffectiveRows()/batch)
	every := min(max(c.Train.Steps, c.shrinkLength(c.usualLength()))/checksOfBudget, (ofPasses/roundedTo+1)*roundedTo)
	patience := patienceOfBudget
	if asked := c.Evaluate.Every; asked > 0 { // More frequent checks must not end the training sooner.
		patience = max(patience, patience*every/asked)
	}
	c.fillEarlyStopping(patience, every, min(heldOut, twoDigits(maxValidationRows/float64(s.rows))))
	if c.Train.Patience > 0 {
		fill(c, "train.keep_latest", &c.Train.KeepLatest, true)
		fill(c, "train.all_steps", &c.Train.AllSteps, c.hasGivenLength() && c.hasDefault("train.patience") || isStructured && c.Train.Patience == patience)
		fill(c, "evaluate.check_scans", &c.Evaluate.CheckScans, checkScans)
	}
}

// followChangedSteps corrects the defaults that would hide sampler.steps or the length, if a program has set these since.
func (c *Config) followChangedSteps() {
	if c.facts.earlier != nil {
		return
	}
	if c.hasGivenLength() && c.hasDefault("train.patience") && c.hasDefault("train.all_steps") {
		c.Train.AllSteps = true
	}
	if !c.hasDefault("train.chain_steps") || c.ownChainSteps() == 0 {
		return
	}
	c.Train.ChainSteps = 0
	if c.hasDefault("train.max_scans") {
		c.Train.MaxScans = 0
	}
}

// rateOfWeights returns the first learning rate of a network with n parameters. Adam moves each by about the rate in a step. So
// many must move slowly, while the few of a physical energy may be far from their optimum.
func rateOfWeights(n int) float64 {
	const rateOfOne = 0.08
	return twoDigits(rateOfOne / math.Sqrt(math.Sqrt(float64(n))))
}

// chooseRateFactor lets the rate grow with the square root of the larger batch under the score prior.
func (c *Config) chooseRateFactor() float64 {
	return pick(c.suitsScorePrior(), math.Sqrt(rowsPerChain), 1)
}

// limitRate lowers the first learning rate in proportion to the rows. A network would otherwise pass its best weights between two checks,
// and a large one does so sooner.
func (c *Config) limitRate(rate float64) float64 {
	const (
		ratePerRow   = 2.5e-5
		usualWeights = 4096
		lowestLimit  = 1e-3
		decimals     = 1e4
	)
	if c.limitingRows == 0 {
		return rate
	}
	limit := ratePerRow * float64(c.limitingRows) * math.Sqrt(usualWeights/float64(max(usualWeights, c.numWeights())))
	return min(rate, max(lowestLimit, math.Round(limit*decimals)/decimals))
}
