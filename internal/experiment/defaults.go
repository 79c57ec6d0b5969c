package experiment

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has the defaults of a plain energy, which also apply wherever a recipe has none.

// usualBatch is the default number of rows in a step, and of chains.
const usualBatch = 128

// usualSteps is the default length of a training, unless its recipe has another one.
const usualSteps = 3000

// usualKL bounds a step on the path trajectory: ten such steps, between two adaptation points, keep a third of the swaps with the last earlier
// model.
const usualKL = 0.01

// usualDriftESS is the effective share of the chains below which they follow a model with a delay.
const usualDriftESS = 0.9

// usualDriftHorizon is the autocorrelation time, in steps, from which on chains are held to usualDriftESS.
const usualDriftHorizon = 120

// ownNetworkEMA averages the weights over the last few hundred steps. Chains cross between modes slowly, so the weights of the modes swing
// around those of the data until the last step.
const ownNetworkEMA = 0.998

// usualBudget is the default of evaluate.budget.
const usualBudget = 0.5

// fillNewData sets the optional keys of a new run that say how its rows are read.
func (c *Config) fillNewData() {
	if c.dataTakes("block_rows") {
		fill(c, "data.block_rows", &c.Data.BlockRows, new(dependence.Auto))
	}
	if c.dataTakes("copies") {
		fill(c, "data.copies", &c.Data.Copies, dependence.CopiesAuto)
	}
	if c.dataTakes("subject") {
		fill(c, "data.subject", &c.Data.Subject, dependence.SubjectAuto)
	}
	if c.Data.RowWeights != "" && c.dataTakes("normalise_weights") {
		fill(c, "data.normalise_weights", &c.Data.NormaliseWeights, new(true))
	}
	c.fillTextKeys()
	c.fillContextData()
}

// fillData sets what is needed to read the rows, which the choice of a recipe may do.
func (c *Config) fillData() {
	fill(c, "name", &c.Name, "experiment")
	fill(c, "seed", &c.Seed, 0)
	c.Data.EarlierText = c.hasEarlierText()
	c.fillSection("data", c.dataDefaults())
}

// fillLossKind sets the kind of the loss, which most other defaults follow. It is a general default even if a recipe needs it first.
func (c *Config) fillLossKind() {
	asking := c.layer
	c.layer = general
	fill(c, "loss.kind", &c.Loss.Kind, temperedCD)
	c.layer = asking
}

// fillStructure sets the kinds and the sizes.
func (c *Config) fillStructure() {
	c.fillLossKind()
	fill(c, "loss.compat", &c.Loss.Compat, "none")
	c.fillLoss()
	c.fillBatch(usualBatch)
	fill(c, "model.kind", &c.Model.Kind, pick(c.transport(), "time_mlp", "mlp"))
	if c.Model.FromFile() {
		fill(c, "model.energy", &c.Model.Energy, pick(c.transport(), "none", "own"))
	}
	if !c.Model.IsField() {
		c.fillLadder()
		if c.Model.Takes("base") {
			fill(c, "model.base", &c.Model.Base, c.usualBase())
		}
	}
	fill(c, "sampler.kind", &c.Sampler.Kind, c.usualSampler())
	fill(c, "optimizer.kind", &c.Optimizer.Kind, "adam")
	if c.hasBuffer() {
		c.fillBuffer()
	}
	c.fillSteps(c.usualLength())
}

func (c *Config) fillLadder() {
	t := &c.Tempering
	fill(c, "tempering.rungs", &t.Rungs, pick(len(t.Betas) > 0, len(t.Betas), pick(c.Loss.Negatives() == losses.NegativesTempered, usualRungs, 1)))
	// Only with contrastive divergence does a chain start at every row of the batch.
	fill(c, "tempering.chains", &t.Chains, pick(c.Train.Batch == AllRows && !c.startsAtData(), usualBatch, c.Train.Batch))
	if c.discrete() {
		fill(c, "tempering.reference", &t.Reference, "sites")
	}
	// Terms must see the whole batch, and a bound needs the gradient and the negatives in one shard.
	inOneShard := len(c.Loss.Terms) > 0 || c.facts.wholeBatch || c.Optimizer.MaxKL > 0
	fill(c, "tempering.gradient_on", &t.GradientOn, pick(inOneShard, "cold", t.WithDefaults().GradientOn))
}

func (c *Config) fillBuffer() {
	b, torch := &c.Buffer, c.likeTorchEBM()
	fill(c, "buffer.size", &b.Size, pick(torch, max(10_000, c.Tempering.Chains), c.Tempering.Chains))
	fill(c, "buffer.reinit", &b.Reinit, pick(c.Loss.Negatives() == losses.NegativesPersistent && !c.hasTunedChains(), 0.05, 0))
	if c.hasDomain() && b.Reinit > 0 && !c.hasReference() && !torch { // The normal distribution, folded into a domain, is unlike any model of it.
		fill(c, "buffer.init", &b.Init, "data")
	}
	fill(c, "buffer.init", &b.Init, pick(c.hasReference() && !torch, "reference", "normal"))
	if b.Init == "uniform" {
		fill(c, "buffer.range", &b.Range, c.startRange())
	}
	fill(c, "buffer.warmup", &b.Warmup, pick(torch, 100, 0))
}

// fillNewRun sets the optional keys of a new run. In a stored experiment that lacks them, they stay off.
func (c *Config) fillNewRun() {
	o := &c.Optimizer
	if pairs := &c.Loss.Coupling; c.pairsAcrossClasses() && !c.continuesCoupling() {
		// Otherwise each label would be trained only on the noise near its rows, while its samples start from all of the noise.
		pairs.WithinClasses = new(true)
	}
	hasScales := c.Data.Path != "" || c.followsRows() && c.followsPlainRecipe()
	if (hasScales && !c.ownUnits() || c.facts.ownScales) && c.takesDataMass() {
		fill(c, "sampler.mass", &c.Sampler.Mass, slices.Clone(samplers.DataMass))
	}
	fill(c, "optimizer.ema", &o.EMA, c.chooseEMA())
	followsDrift := c.hasTunedChains() && c.measuresDrift() && !c.likeTorchEBM()
	fill(c, "optimizer.min_drift_ess", &o.MinDriftESS, pick(followsDrift, usualDriftESS, 0))
	fill(c, "optimizer.drift_horizon", &o.DriftHorizon, pick(o.MinDriftESS > 0, usualDriftHorizon, 0.0))
	// The bound needs the energies of all rows, with which a Potts model would learn by programs in place of counts.
	fill(c, "optimizer.max_kl", &o.MaxKL, pick(c.Tempering.Path == tempering.PathTrajectory && c.takesBound() && !c.isPotts(), usualKL, 0))
	c.fillOuterStep()
	c.fillBudget(usualBudget)
	fill(c, "backend.precision", &c.Backend.Precision, pick(c.hasImages(), backend.TF32, backend.Float32))
}

// hasImages reports whether the states are images. Only their networks are usually large enough to gain from tensor cores.
func (c *Config) hasImages() bool {
	mayHaveImages := c.Data.Path != "" && !c.Data.IsTable() && !c.discrete()
	return c.Model.TakesImages() || mayHaveImages && c.sizeOf(c.Data).image != nil
}

// fillRequired sets the remaining keys that every experiment has. A stored one lacks only those that it does not read, so a new key here
// needs an entry in [Config.migrate].
func (c *Config) fillRequired() {
	penalised := c.Loss.Chains() && c.Loss.Takes("energy_penalty") && !c.independentStart()
	fill(c, "loss.energy_penalty", &c.Loss.EnergyPenalty, pick(penalised, pick(c.likeTorchEBM(), 1e-3, 1e-4), 0))
	fill(c, "loss.data_noise", &c.Loss.DataNoise, 0)
	c.fillContrastFrom()

	fill(c, "train.split", &c.Train.Split, 1)
	fill(c, "train.cut_every", &c.Train.CutEvery, 10)
	fill(c, "train.log_every", &c.Train.LogEvery, 10)
	fill(c, "train.frames", &c.Train.Frames, pick(c.Model.IsField(), 0, 40))

	if !c.Model.IsField() {
		c.fillSection("tempering", c.Tempering.WithDefaults())
		fill(c, "tempering.virtual_swaps", &c.Tempering.VirtualSwaps, false)
	}
	c.fillSection("model", c.Model.WithDefaults())
	if c.Sampler.IsFlow() {
		c.fillFlow()
	}
	sampler := c.Sampler.WithDefaults()
	if ChoosesDuration(c) {
		sampler.Duration = nil
	}
	c.fillSection("sampler", sampler)
	if len(c.Sampler.Mass) == 0 { // An empty list means that of the kind, and could not be stored.
		c.Sampler.Mass = samplers.Config{Kind: c.Sampler.Kind}.WithDefaults().Mass
	}
	c.fillOptimizer()
	c.fillSection("averaging", c.Averaging.WithDefaults())

	fill(c, "evaluate.samples", &c.Evaluate.Samples, 2000)
	fill(c, "evaluate.scans", &c.Evaluate.Scans, 200)
	fill(c, "evaluate.measure", &c.Evaluate.Measure, 500)
	fill(c, "evaluate.every", &c.Evaluate.Every, 0)
	fill(c, "evaluate.projections", &c.Evaluate.Projections, 256)
	fill(c, "evaluate.figures", &c.Evaluate.Figures, true)

	fill(c, "backend.kind", &c.Backend.Kind, backend.DefaultConfig().Kind)
	fill(c, "backend.threads", &c.Backend.Threads, backend.DefaultConfig().Threads)
	fill(c, "backend.chains", &c.Backend.Chains, backend.DefaultConfig().Chains)
}

// fillFlow gives the sampler the path, the prediction and the time that the field is trained with.
func (c *Config) fillFlow() {
	s := &c.Sampler
	if c.Loss.Interpolant.Kind != "" {
		fill(c, "sampler.interpolant", &s.Interpolant, c.Loss.Interpolant)
	}
	if c.Loss.Prediction != "" {
		fill(c, "sampler.prediction", &s.Prediction, c.Loss.Prediction)
	}
	if negated, timed := c.negated(); negated {
		fill(c, "sampler.negate_velocity", &s.NegateVelocity, new(true))
		fill(c, "sampler.time_invariant", &s.TimeInvariant, new(!timed))
	}
	if c.followsEquilibria() && c.hasContext() {
		fill(c, "sampler.duration", &s.Duration, new(ImpliedDuration(c.Loss)))
	}
}

func (c *Config) fillOptimizer() {
	o := &c.Optimizer
	c.fillRate()
	// Chains follow the parameters with a delay, which a small momentum takes into account.
	fill(c, "optimizer.beta1", &o.Beta1, pick(c.Loss.Chains() && !c.likeTorchEBM(), 0.5, 0.9))
	fill(c, "optimizer.beta2", &o.Beta2, pick(o.Kind == "soap", 0.99, 0.999))
	fill(c, "optimizer.epsilon", &o.Epsilon, 1e-8)
	fill(c, "optimizer.momentum", &o.Momentum, 0)
	fill(c, "optimizer.weight_decay", &o.WeightDecay, pick(o.Kind == "adamw", 0.01, 0))
	// The first gradients of fields and couplings are large but correct.
	fill(c, "optimizer.clip_norm", &o.ClipNorm, pick(o.Kind == "sgd" && c.independentStart(), 0, 1.0))
	fill(c, "optimizer.clip_value", &o.ClipValue, 0)
}

// fillRate sets the default of optimizer.lr, for which the model's file may have to be read.
func (c *Config) fillRate() {
	if !c.isSet("optimizer.lr") {
		fill(c, "optimizer.lr", &c.Optimizer.LR, c.UsualRate())
	}
}

// fillSteps sets the default of train.steps, unless the length is in epochs or a time. The phases of noise levels need steps.
func (c *Config) fillSteps(n int) {
	if !c.isSet("train.epochs") && (c.Train.MaxTime == 0 || c.recipe == noiseRecipe) {
		fill(c, "train.steps", &c.Train.Steps, c.shrinkLength(n))
	}
}

// fillBudget limits the work of an evaluation, unless the user has chosen its lengths.
func (c *Config) fillBudget(share float64) {
	unlimited := c.Model.IsField() || c.isGiven("evaluate.scans") || c.isGiven("evaluate.measure")
	fill(c, "evaluate.budget", &c.Evaluate.Budget, pick(unlimited, 0, share))
}

// fillChains sets the default of tempering.chains: n, rounded up to a multiple of tempering.split, or as many as a smaller buffer holds.
func (c *Config) fillChains(n int) {
	if c.countTermsOfNegatives() > 0 { // Such a term needs one for each row, which is the general default.
		return
	}
	split := max(1, c.Tempering.Split)
	n = (n + split - 1) / split * split
	if c.Buffer.Size > 0 {
		n = min(n, c.Buffer.Size)
	}
	fill(c, "tempering.chains", &c.Tempering.Chains, n)
}

// UsualRate is the default learning rate: half a cosine over the whole run, so that it ends with small steps.
func (c *Config) UsualRate() schedules.Config {
	start := 2e-3
	switch {
	case c.onNoise():
		return c.usualTrapezoid()
	case c.onScales():
		start = scalesRate
	case c.Loss.Kind == shortRun:
		start = c.forNetworkSize(shortRunRate)
	case c.Optimizer.Centre:
		return c.familyRates()
	case c.likeTorchEBM() || c.Optimizer.Kind == "sgd":
		return schedules.Constant(1e-3)
	case !c.hasTunedChains() && !c.hasDomain() && !c.followsPlainRecipe() && (!c.CheckRecipe().IsPlain || c.lacksMixtureOfImages()) && !c.followsFieldRecipe():
	case c.numWeights() > 0:
		start = rateOfWeights(c.numWeights()) * pick(c.classifyPhysical() == manyBodies, systemRateFactor, c.chooseRateFactor())
	case c.Model.Kind == "mlp" || c.Model.Kind == "mixture":
		start = 1e-2
	}
	start = c.limitRate(start)
	start = scaleDefault(start, c.facts.growth.Rate)
	return schedules.Config{Kind: "cosine", Start: start, End: start / 100, Steps: schedules.WholeRun}
}

// usualSampler is the default of sampler.kind, which depends on what the loss learns.
func (c *Config) usualSampler() string {
	switch {
	case c.Model.IsField() && c.scores():
		return "langevin" // a score has no energy for an accept test
	case c.Model.IsField() || c.flowsByDefault() && !c.followsPlainRecipe():
		return "flow"
	case c.Loss.Teaches() == losses.Descent:
		return "gradient_descent" // the energy has minima at the data, but defines no distribution
	case c.discrete() && c.Model.Conditional():
		return "gibbs"
	case c.discrete():
		return "dmala"
	}
	return "mala"
}

// usualBase is the default of model.base, the distribution that the network corrects.
func (c *Config) usualBase() string {
	switch {
	case c.independentStart() || !c.Tempering.Fresh() && !c.followsPlainRecipe() || c.onNoise():
		return "none"
	case c.discrete():
		return "sites"
	case c.table() && !c.CheckRecipe().IsPlain:
		return "mixture"
	case c.hasDomain() && !c.Loss.Chains():
		return flatBase
	}
	return "gaussian"
}

// startRange is the default of buffer.range.
func (c *Config) startRange() []float64 {
	for _, bounds := range [][]float64{c.Sampler.Box, c.Sampler.Clamp} {
		if len(bounds) == 2 {
			return slices.Clone(bounds)
		}
	}
	return []float64{-1, 1}
}

// takesDataMass reports whether the mass may follow the data. A step size other than the default is in the units of the data.
func (c *Config) takesDataMass() bool {
	s := c.Sampler
	ownStep := s.StepSize.Kind != "" && !s.StepSize.IsConstant(samplers.Config{Kind: s.Kind}.WithDefaults().StepSize.Start)
	return (s.Kind == "mala" || s.Kind == "hmc") && !ownStep && !c.Model.IsField() && !c.likeTorchEBM()
}
