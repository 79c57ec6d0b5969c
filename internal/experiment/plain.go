package experiment

import (
	"cmp"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/energy/whiten"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file is the recipe of a plain energy. It is the same for all losses of losses.go, for networks of PyTorch, JAX and Go, and for the
// built-in networks and registered kinds. dense.go and narrow.go add what dense networks get, and physical.go the chains of other energies.
// internal/energy/DESIGN.md has the reasons, and benchmarks/learning measures the numbers.

const (
	flatBase     = "flat"
	studentBase  = "student"
	mixtureBase  = "mixture"
	gaussianBase = "gaussian"

	// A dense network that is the model by itself must learn the spread of the rows too. It does in so many dimensions, or one-hot numbers of discrete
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
	// fewChainSteps keep up with most models. Chains that lag get further scans, up to so many chain steps in a step.
	fewChainSteps        = 2
	maxChainStepsOfReals = 6
	maxChainStepsOfSites = 8

	// The rate has fallen to about a third when patienceOfBudget of the checksOfBudget have passed. Small data overfit within a few
	// passes, so there are at most passesPerCheck between two checks. With minStepsPerCheck, the patience outlasts the first plateau.
	minStepsPerCheck = 50
	checksOfBudget   = 12
	patienceOfBudget = 7
	passesPerCheck   = 8
	checksOfShort    = 4
	// checkScans are made to adapt the ladder of a check, and again to measure its log Z.
	checkScans = 32
	// plainBudget bounds an evaluation in which all ladders take as long as they may. Most end far sooner.
	plainBudget = 1
	// maxValidationRows measure a likelihood more precisely than a check does its log Z.
	maxValidationRows = 3000
)

// hasOwnNetwork reports whether the network is from a file, or a Go program's energy of x alone.
func (c *Config) hasOwnNetwork() bool { return c.Model.FromFile() || c.facts.network != nil }

// hasTunedChains reports whether the chains of the loss persist without fresh starts, and follow the model as those of a ladder do. Under
// persistent CD they do so if a mixture makes proposals to them.
func (c *Config) hasTunedChains() bool {
	return c.Loss.Negatives() == losses.NegativesTempered || c.Loss.Kind == plainPCD && c.Tempering.Reference == mixtureReference
}

// learnsOnTemperatures reports whether the loss takes its negatives from a ladder of temperatures that starts at a reference, or from a
// single rung to which a mixture makes proposals.
func (c *Config) learnsOnTemperatures() bool {
	t := c.Tempering.WithDefaults()
	return c.hasTunedChains() && (t.Fresh() || t.Reference == mixtureReference) && t.Path == "linear" && !c.likeTorchEBM()
}

// followsPlainRecipe reports whether a new run gets this recipe. Large images and alignments do not, since a short ladder cannot measure
// their log Z.
func (c *Config) followsPlainRecipe() bool {
	if c.recipe != plainRecipe || c.facts.earlier != nil || c.Data.Aligned() || !c.suitsRecipe() {
		return false
	}
	isGeneral := cmp.Or(c.Model.Kind, "mlp") == "mlp" || c.Model.IsRegistered() || slices.Contains(models.FieldEnergies(), c.Model.Energy) || c.Model.TakesImages() && !c.Model.IsField()
	return (c.hasOwnNetwork() || isGeneral && c.followsRows()) && (!c.readsImages() || c.mixtureSuitsImages())
}

// fillPlainModel sets the domain, the base, the coordinates and the ladder.
func (c *Config) fillPlainModel() {
	c.fillLossKind()
	c.fillImagesWithoutMixture()
	if !c.hasBuffer() && !c.followsPlainRecipe() || c.likeTorchEBM() {
		return
	}
	c.fillForLoss()
	c.fillOneRung()
	if chains := c.Tempering.Chains; chains > 0 && c.countTermsOfNegatives() > 0 {
		fill(c, "train.batch", &c.Train.Batch, chains)
	}
	if c.learnsOnTemperatures() || c.followsPlainRecipe() {
		c.fillScaling()
		c.fillBase()
		c.fillHardCores()
		c.fillPhysical()
		c.fillReference()
		c.fillBlocksOfPotential()
		c.fillTrajectories()
		c.fillTargetAccept()
	}
	if c.lacksMixtureOfImages() {
		return
	}
	if c.CheckRecipe().IsPlain {
		c.fillBudget(plainBudget)
	}
	c.fillImageNetwork()
	switch {
	case c.CheckRecipe().Level == WholeRecipe && !c.facts.ownLoop:
		c.fillMolecule()
		c.fillDense()
	case value(c.Train.Whiten):
		c.fillWeightDecay()
	}
	// The penalty grows with the square of a system's size, and a physical energy has no bias to absorb it. Chains without an accept test
	// and those of large images keep it, since they may not follow the energy.
	exact := samplers.Config{Kind: c.Sampler.Kind, Test: c.Sampler.Test}.WithDefaults().Adjusted()
	if exact && (c.hasOwnNetwork() || c.CheckRecipe().IsPlain) && (c.followsPlainRecipe() || !c.readsImages()) {
		fill(c, "loss.energy_penalty", &c.Loss.EnergyPenalty, 0)
	}
}

// fillOneRung keeps the mixture for a dense network with tempering.rungs: 1, and with it the recipe. The run then lacks only the hotter
// rungs and the swaps. Other kernels than MALA and HMC make no proposals from the mixture.
func (c *Config) fillOneRung() {
	kind, isTempered := cmp.Or(c.Sampler.Kind, "mala"), c.Loss.Negatives() == losses.NegativesTempered
	if c.Tempering.Rungs != 1 && isTempered || kind != "mala" && kind != "hmc" || c.facts.ownLoop || c.Model.Base == "none" {
		return
	}
	longer := *c
	if isTempered {
		longer.Tempering.Rungs = rungsFromMixture
	}
	isTable := isTempered && c.Data.IsTable() && !c.hasOwnNetwork()
	if isTable || c.CheckRecipe().Level == NoRecipe || longer.classifyNetwork() != denseNetwork || longer.isOtherPotential() {
		return
	}
	fill(c, "tempering.rungs", &c.Tempering.Rungs, max(1, len(c.Tempering.Betas)))
	fill(c, "tempering.reference", &c.Tempering.Reference, mixtureReference)
}

// fillScaling standardises rows that are too far from 0 for float32, if an untrained dense network reads them as they are, and no key is in
// their units. It replaces the general default, with which the rows had to be read to find that out.
func (c *Config) fillScaling() {
	const key = "data.standardise"
	if !c.hasDefault(key) || c.facts.ownRows != nil || c.facts.ownLoop || c.classifyNetwork() != denseNetwork {
		return
	}
	if s := c.sizeOf(c.Data); !c.hasKeysInUnits() && s.offset.Exceeds(whiten.MaxLayerOffset) && c.networkHasOtherUnits(s) {
		c.Data.Standardise = new(true)
		c.defaults[key] = decision{layer: c.layer}
	}
}

// hasKeysInUnits reports whether a key is in the units of the rows as the network gets them.
func (c *Config) hasKeysInUnits() bool {
	return value(c.Data.Subtract) != 0 || c.findKeyInUnits() != ""
}

// findKeyInUnits returns the first such key of the model, the loss and the chains; "" for none.
func (c *Config) findKeyInUnits() string {
	for _, key := range []string{"loss.data_noise", "loss.sigma", "loss.sigma_max", "loss.terms", "model.periodic", "sampler.box", "sampler.clamp", "buffer.point"} {
		if !c.field(key).IsZero() && !c.hasDefault(key) {
			return key
		}
	}
	return ""
}

// fillBase sets the subspace, the base with its width, and the whitening.
func (c *Config) fillBase() {
	kind := c.classifyNetwork()
	if kind != unknownNetwork && !c.discrete() {
		c.fillSubspace()
		// SGD is left as it is, since its rate is in the units of the weights.
		fill(c, "train.whiten", &c.Train.Whiten, new(kind == denseNetwork && !c.facts.ownLoop && c.Optimizer.Kind != "sgd"))
	}
	if kind == denseNetwork { // Its base follows the reference.
		c.fillReference()
	}
	if !c.isSet("model.base") {
		if base := c.chooseBase(kind); base != "" {
			fill(c, "model.base", &c.Model.Base, base)
		}
	}
	if c.Model.Base == studentBase && c.chooseBaseOfBlend() == studentBase && kind == denseNetwork {
		fill(c, "model.blend", &c.Model.Blend, true)
	}
	// The rows decide whether a dense network keeps a fitted base. A stated Gaussian may be meant as a prior.
	start := c.facts.startBase
	if value(c.Train.Whiten) && !c.lacksMixtureOfImages() && ((start == mixtureBase || start == studentBase) && c.Model.Base == start || start == gaussianBase && c.Model.Base == "") {
		fill(c, "train.warm_base", &c.Train.WarmBase, "auto")
	}
	// A formula could not undo a narrow Gaussian as its base.
	if !c.discrete() && (c.Model.Base == flatBase || kind == denseNetwork && c.Model.Base != "none") {
		fill(c, "tempering.reference_scale", &c.Tempering.ReferenceScale, narrowScale)
	}
}

// fillSubspace models rows within their subspace. Who asks for a base without a wall keeps all of space.
func (c *Config) fillSubspace() {
	base := cmp.Or(c.Model.Base, c.facts.startBase, flatBase)
	keepsSpace := base != flatBase && base != studentBase || c.domainFault() != "" || c.Loss.DataNoise != 0 || c.hasOnlyClosedBounds()
	if !keepsSpace && c.sizeOf(c.Data).hasExactSubspace {
		fill(c, "model.subspace", &c.Model.Subspace, new(true))
	}
}

// chooseBase returns the default of model.base; "" leaves the choice to [Config.usualBase].
func (c *Config) chooseBase(kind networkKind) string {
	switch start := c.facts.startBase; {
	case c.hasOnlyClosedBounds() || c.isMolecule(): // Nothing is left to confine, or the wall of the molecule does it.
		return flatBase
	case start == mixtureBase && kind != unknownNetwork && !c.hasDomain():
		return start
	case start == studentBase && kind != unknownNetwork && len(c.Model.Periodic) == 0:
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
	case kind == structuredNetwork || s.isOfPotential() && c.hasDomain(): // A mixture would take the place of its coefficients, which a wide Gaussian only biases.
		return pick(c.hasBounds() || c.networkConfines(s), flatBase, "")
	case learnsSpread && c.networkConfines(s):
		return flatBase
	}
	return c.chooseBaseOfBlend()
}

func (s dataSize) hasFewRows() bool { return s.countEffectiveRows() <= max(fewRows, rowsPerDim*s.dim) }

// fillReference makes the mixture the reference of an energy that learns the rows of its data section, or of a user's network. Large images keep their
// Gaussian, and so do hard cores, in which the draws of any mixture lie, and formulas and potentials on a domain. internal/model/DESIGN.md has the reasons.
func (c *Config) fillReference() {
	t := &c.Tempering
	if c.CheckRecipe().Level == NoRecipe || c.hasDefault("tempering.betas") || c.facts.keepsGaussian || !c.hasOwnNetwork() && !c.followsRows() {
		return
	}
	if c.sizeOf(c.Data).dim == 0 || c.readsImages() && !c.followsPlainRecipe() {
		return
	}
	if isConfined := c.hasDomain() || len(c.Sampler.Box) > 0; isConfined && (c.classifyNetwork() != denseNetwork || c.isOtherPotential()) {
		return
	}
	fill(c, "tempering.reference", &t.Reference, mixtureReference)
	// A potential may have symmetries that no mixture has. Other placements give the rungs to replicas.
	keepsRungs := c.facts.ownLoop || len(t.Betas) > 0 || cmp.Or(t.Placement, "ladder") != "ladder" || c.classifyNetwork() == structuredNetwork
	kind := cmp.Or(c.Sampler.Kind, "mala")
	makesProposals := kind == "mala" || kind == "hmc" // Other kernels get the draws of the reference only by swaps.
	if t.Reference == mixtureReference && makesProposals && !keepsRungs && c.Loss.Negatives() == losses.NegativesTempered {
		fill(c, "tempering.rungs", &t.Rungs, rungsFromMixture)
	}
}

// usualLength is the default of train.steps.
func (c *Config) usualLength() int {
	if !c.followsPlainRecipe() && !c.followsFieldRecipe() || c.sizeOf(c.Data).rows == 0 { // Nothing would validate a longer training on rows that are not known.
		return usualSteps
	}
	if c.discrete() {
		return budgetOfSites
	}
	rows, weights := c.sizeOf(c.Data).countEffectiveRows(), c.numWeights()
	if c.hasImageNetwork() {
		return c.limitImageLength(pick(c.runsLongChains(), shortestBudget, growLength(c.chooseBudget(), rows, weights)))
	}
	if c.runsLongChains() {
		return shortestBudget
	}
	// With more weights than rows, a network under the prior memorises them sooner than the checks notice.
	// A field gets a target for each number of a row.
	useful := usefulWeightsPerRow * float64(pick(c.followsFieldRecipe(), c.sizeOf(c.Data).dim, 1))
	if excess := c.countWeightsPerRow() / useful; c.hasLargerSteps() && excess > 1 {
		longest := growLength(c.chooseBudget(), rows, int(useful*float64(rows)))
		return max(shortestBudget, int(twoDigits(float64(longest)/math.Sqrt(excess))))
	}
	return growLength(c.chooseBudget(), rows, weights)
}

// fillPlainTraining sets the chain steps, the optimizer and the validation.
func (c *Config) fillPlainTraining() {
	if !c.followsPlainRecipe() || c.ownUnits() {
		c.fillImageValidationByLoss()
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
		c.fillSecondPhase()
	}
}

// chooseEMA returns the default of optimizer.ema. The average steadies the weights of separate modes, so networks from files also get it
// on the ladders of temperatures that are outside of this recipe.
func (c *Config) chooseEMA() float64 {
	onTemperatures := c.Loss.Negatives() == losses.NegativesTempered && !c.likeTorchEBM() && !c.onNoise() && c.Tempering.Path != tempering.PathTrajectory
	isSimilar := onTemperatures && c.Model.FromFile() && (c.Model.Base == gaussianBase || c.Model.Base == flatBase)
	return pick((c.followsPlainRecipe() && !c.ownUnits() || isSimilar || c.followsFieldRecipe()) && c.Optimizer.Kind != "sgd", ownNetworkEMA, 0)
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
	if c.hasLargerSteps() { // Its larger batch makes the gradient more precise, but the steps no longer.
		batch = countChainsOfBatch(batch)
	}
	ofPasses := max(minStepsPerCheck, passesPerCheck*s.countEffectiveRows()/batch)
	every := min(max(c.Train.Steps, c.shrinkLength(c.usualLength()))/checksOfBudget, (ofPasses/roundedTo+1)*roundedTo)
	if c.followsFieldRecipe() { // A check of the loss is cheap, so a short training has several too.
		every = min(every, max(roundedTo, c.stepsBetween(checksOfShort, every)))
	}
	if c.hasImageNetwork() {
		every = max(every, minImageStepsPerCheck)
	}
	patience := patienceOfBudget
	if asked := c.Evaluate.Every; asked > 0 { // More frequent checks must not end the training sooner.
		patience = max(patience, patience*every/asked)
	}
	c.fillEarlyStopping(patience, every, min(pick(c.Data.Path == "", drawnForValidation, heldOut), twoDigits(maxValidationRows/float64(s.rows))))
	if c.Train.Patience > 0 {
		fill(c, "train.keep_latest", &c.Train.KeepLatest, true)
		fill(c, "train.all_steps", &c.Train.AllSteps, c.hasGivenLength() && c.hasDefault("train.patience") || isStructured && c.Train.Patience == patience)
		c.fillCheckScans(checkScans)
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
