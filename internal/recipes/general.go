package recipes

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has the defaults that apply wherever a recipe has none.

const (
	temperedCD  = "parallel_tempering_cd"
	plainPCD    = "persistent_cd"
	denoisingCD = "denoising_cd"
	shortRun    = "short_run"
	customLoss  = "custom"
	logisticCD  = "logistic_cd"

	flatBase, studentBase, mixtureBase, gaussianBase = "flat", "student", "mixture", "gaussian"
	largeBase                                        = "student_mixture"
	mixtureReference, gaussianReference              = "mixture", "gaussian"
)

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

// usualBudget is the default of evaluate.budget.
const usualBudget = 0.5

// fillNewData sets the optional keys of a new run that say how its rows are read.
func (d *draft) fillNewData() {
	if d.Data.Takes("block_rows") {
		fill(d, "data.block_rows", &d.Data.BlockRows, new(dependence.Auto))
	}
	if d.Data.Takes("copies") {
		fill(d, "data.copies", &d.Data.Copies, dependence.CopiesAuto)
	}
	if d.Data.Takes("subject") {
		fill(d, "data.subject", &d.Data.Subject, dependence.SubjectAuto)
	}
	if d.Data.RowWeights != "" && d.Data.Takes("normalise_weights") {
		fill(d, "data.normalise_weights", &d.Data.NormaliseWeights, new(true))
	}
	// Runs of earlier versions lack these two, guessed encodings, and took more lines for comments.
	if d.Data.Takes("comments") {
		fill(d, "data.comments", &d.Data.Comments, "auto")
	} else if d.Data.Takes("encoding") {
		fill(d, "data.encoding", &d.Data.Encoding, "utf-8")
	}
	if d.Data.HasContext() && d.Data.Path != "" { // A network from a file gets arrays as they are, since it may expect their units.
		fill(d, "data.standardise", &d.Data.Standardise, new(value(d.Data.Subtract) == 0 && (d.Data.IsTable() || !d.Model.FromFile())))
	}
}

// fillData sets what is needed to read the rows, which the choice of a recipe may do.
func (d *draft) fillData() {
	fill(d, "name", &d.Name, "experiment")
	fill(d, "seed", &d.Seed, 0)
	d.Data.EarlierText = pick(d.Data.Takes("comments"), d.Data.Comments == "", d.Data.Takes("encoding") && d.Data.Encoding == "")
	filled := d.Data.WithDefaults()
	if slices.Contains([]string{"images", "idx", "cifar10"}, d.Data.Dataset) { // A folder may have its own test rows.
		filled.TestFraction = d.Data.TestFraction
	}
	d.FillSection("data", filled)
}

// fillLossKind sets the kind of the loss, which most other defaults follow. It is a general default even if a recipe needs it first.
func (d *draft) fillLossKind() {
	d.fillAs(experiment.GeneralLayer, func() { fill(d, "loss.kind", &d.Loss.Kind, temperedCD) })
}

// fillStructure sets the kinds and the sizes that a recipe has left open. Each recipe calls it once, before the defaults that follow these.
func (d *draft) fillStructure() {
	defer func(outer string) { d.Layer = outer }(d.Layer)
	d.Layer = experiment.GeneralLayer
	d.fillLossKind()
	fill(d, "loss.compat", &d.Loss.Compat, "none")
	loss := d.Loss.WithDefaults()
	if whitensLoss(d.Config) { // The model derives it, see [experiment.Recipe].
		loss.Sigma = schedules.Config{}
	}
	d.FillSection("loss", loss)
	d.fillBatch(usualBatch)
	fill(d, "model.kind", &d.Model.Kind, pick(d.Loss.Transports(), "time_mlp", "mlp"))
	if d.Model.FromFile() {
		fill(d, "model.energy", &d.Model.Energy, pick(d.Loss.Transports() || d.Model.Opaque, "none", "own"))
	}
	if !d.Model.IsField() {
		d.fillLadder()
		if d.Model.Takes("base") {
			fill(d, "model.base", &d.Model.Base, d.usualBase())
		}
	}
	fill(d, "sampler.kind", &d.Sampler.Kind, d.usualSampler())
	fill(d, "optimizer.kind", &d.Optimizer.Kind, "adam")
	if d.Loss.KeepsBuffer() {
		d.fillBuffer()
	}
	d.level, _ = experiment.FindLevel(d.Config)
	d.usualSteps = d.chooseLength()
	d.fillSteps(d.usualSteps)
}

func (d *draft) fillLadder() {
	t := &d.Tempering
	fill(d, "tempering.rungs", &t.Rungs, pick(len(t.Betas) > 0, len(t.Betas), pick(d.Loss.Tempered(), experiment.UsualRungs, 1)))
	// Only with contrastive divergence does a chain start at every row of the batch.
	fill(d, "tempering.chains", &t.Chains, pick(d.Train.Batch == experiment.AllRows && !d.Loss.StartsAtData(), usualBatch, d.Train.Batch))
	if d.Data.Discrete() {
		fill(d, "tempering.reference", &t.Reference, "sites")
	}
	// Terms must see the whole batch, and a bound needs the gradient and the negatives in one shard.
	inOneShard := len(d.Loss.Terms) > 0 || d.in.Layout.WholeBatch || d.Optimizer.MaxKL > 0
	fill(d, "tempering.gradient_on", &t.GradientOn, pick(inOneShard, "cold", t.WithDefaults().GradientOn))
}

func (d *draft) fillBuffer() {
	b, torch := &d.Buffer, d.Loss.LikeTorchEBM()
	fill(d, "buffer.size", &b.Size, pick(torch, max(10_000, d.Tempering.Chains), d.Tempering.Chains))
	fill(d, "buffer.reinit", &b.Reinit, pick(d.Loss.Negatives() == losses.NegativesPersistent && !d.hasTunedChains(), 0.05, 0))
	if d.HasDomain() && b.Reinit > 0 && !d.HasReference() && !torch { // The normal distribution, folded into a domain, is unlike any model of it.
		fill(d, "buffer.init", &b.Init, "data")
	}
	fill(d, "buffer.init", &b.Init, pick(d.HasReference() && !torch, "reference", "normal"))
	if b.Init == "uniform" {
		fill(d, "buffer.range", &b.Range, d.startRange())
	}
	fill(d, "buffer.warmup", &b.Warmup, pick(torch, 100, 0))
}

// fillNewRun sets the optional keys of a new run. In a stored experiment that lacks them, they stay off.
func (d *draft) fillNewRun() {
	o := &d.Optimizer
	pairs, earlier := &d.Loss.Coupling, d.in.Earlier
	isAcrossClasses := d.Model.HasClasses() && d.Loss.Paired() && pairs.WithinClasses == nil && pairs.Kind != "independent" && pairs.Kind != "reflow"
	if isAcrossClasses && (earlier == nil || earlier.Loss.Coupling.Kind != pairs.Kind) {
		// Otherwise each label would be trained only on the noise near its rows, while its samples start from all of the noise.
		pairs.WithinClasses = new(true)
	}
	hasScales := d.Data.Path != "" || d.followsRows && d.isStandard
	s := d.Sampler
	hasOwnStep := s.StepSize.Kind != "" && !s.StepSize.IsConstant(d.findKernel().StepSize.Start) // It is in the units of the data.
	if (hasScales && !d.HasOwnUnits() || d.own.NeedsMass) && s.TakesProposals() && !hasOwnStep && !d.Model.IsField() && !d.Loss.LikeTorchEBM() {
		fill(d, "sampler.mass", &d.Sampler.Mass, slices.Clone(samplers.DataMass))
	}
	fill(d, "optimizer.ema", &o.EMA, d.chooseEMA())
	followsDrift := d.hasTunedChains() && d.MeasuresDrift() && !d.Loss.LikeTorchEBM()
	fill(d, "optimizer.min_drift_ess", &o.MinDriftESS, pick(followsDrift, usualDriftESS, 0))
	fill(d, "optimizer.drift_horizon", &o.DriftHorizon, pick(o.MinDriftESS > 0, usualDriftHorizon, 0.0))
	// The bound needs the energies of all rows, with which a Potts model would learn by programs in place of counts.
	fill(d, "optimizer.max_kl", &o.MaxKL, pick(d.Tempering.Path == tempering.PathTrajectory && d.TakesBound() && !d.IsPotts(), usualKL, 0))
	d.fillOuterStep()
	d.fillBudget(usualBudget)
	// Only the networks of images are usually large enough to gain from tensor cores.
	hasImages := d.Model.TakesImages() || d.Data.Path != "" && !d.Data.Discrete() && d.rows.Image != nil
	fill(d, "backend.precision", &d.Backend.Precision, pick(hasImages, backend.TF32, backend.Float32))
}

// fillRequired sets the remaining keys that every experiment has. A stored one lacks only those that it does not read, so a new key here
// needs an entry in [experiment.Draft.Migrate].
func (d *draft) fillRequired() {
	penalised := d.Loss.Chains() && d.Loss.Takes("energy_penalty") && !d.Model.HasSites()
	fill(d, "loss.energy_penalty", &d.Loss.EnergyPenalty, pick(penalised, pick(d.Loss.LikeTorchEBM(), 1e-3, 1e-4), 0))
	fill(d, "loss.data_noise", &d.Loss.DataNoise, 0)
	d.fillContrastFrom()

	fill(d, "train.split", &d.Train.Split, 1)
	fill(d, "train.cut_every", &d.Train.CutEvery, 10)
	fill(d, "train.log_every", &d.Train.LogEvery, 10)
	fill(d, "train.frames", &d.Train.Frames, pick(d.Model.IsField(), 0, 40))

	if !d.Model.IsField() {
		d.FillSection("tempering", d.Tempering.WithDefaults())
		fill(d, "tempering.virtual_swaps", &d.Tempering.VirtualSwaps, false)
	}
	d.FillSection("model", d.Model.WithDefaults())
	if d.Sampler.IsFlow() {
		d.fillFlow()
	}
	sampler := d.Sampler.WithDefaults()
	if experiment.ChoosesDuration(d.Config) {
		sampler.Duration = nil
	}
	d.FillSection("sampler", sampler)
	if len(d.Sampler.Mass) == 0 { // An empty list means that of the kind, and could not be stored.
		d.Sampler.Mass = samplers.Config{Kind: d.Sampler.Kind}.WithDefaults().Mass
	}
	d.fillOptimizer()
	d.FillSection("averaging", d.Averaging.WithDefaults())

	fill(d, "evaluate.samples", &d.Evaluate.Samples, 2000)
	fill(d, "evaluate.scans", &d.Evaluate.Scans, 200)
	fill(d, "evaluate.measure", &d.Evaluate.Measure, 500)
	fill(d, "evaluate.every", &d.Evaluate.Every, 0)
	fill(d, "evaluate.projections", &d.Evaluate.Projections, 256)
	fill(d, "evaluate.figures", &d.Evaluate.Figures, true)

	fill(d, "backend.kind", &d.Backend.Kind, backend.DefaultConfig().Kind)
	fill(d, "backend.threads", &d.Backend.Threads, backend.DefaultConfig().Threads)
	fill(d, "backend.chains", &d.Backend.Chains, backend.DefaultConfig().Chains)
}

// fillFlow gives the sampler the path, the prediction and the time that the field is trained with.
func (d *draft) fillFlow() {
	s := &d.Sampler
	if d.Loss.Interpolant.Kind != "" {
		fill(d, "sampler.interpolant", &s.Interpolant, d.Loss.Interpolant)
	}
	if d.Loss.Prediction != "" {
		fill(d, "sampler.prediction", &s.Prediction, d.Loss.Prediction)
	}
	if negated, timed := d.FindFieldDirection(); negated {
		fill(d, "sampler.negate_velocity", &s.NegateVelocity, new(true))
		fill(d, "sampler.time_invariant", &s.TimeInvariant, new(!timed))
	}
	if d.FollowsEquilibria() && d.Data.HasContext() {
		fill(d, "sampler.duration", &s.Duration, new(experiment.ImpliedDuration(d.Loss)))
	}
}

func (d *draft) fillOptimizer() {
	o := &d.Optimizer
	d.fillRate()
	// Chains follow the parameters with a delay, which a small momentum takes into account.
	fill(d, "optimizer.beta1", &o.Beta1, pick(d.Loss.Chains() && !d.Loss.LikeTorchEBM(), 0.5, 0.9))
	fill(d, "optimizer.beta2", &o.Beta2, pick(o.Kind == "soap", 0.99, 0.999))
	fill(d, "optimizer.epsilon", &o.Epsilon, 1e-8)
	fill(d, "optimizer.momentum", &o.Momentum, 0)
	fill(d, "optimizer.weight_decay", &o.WeightDecay, pick(o.Kind == "adamw", 0.01, 0))
	// The first gradients of fields and couplings are large but correct.
	fill(d, "optimizer.clip_norm", &o.ClipNorm, pick(o.Kind == "sgd" && d.Model.HasSites(), 0, 1.0))
	fill(d, "optimizer.clip_value", &o.ClipValue, 0)
}

// fillBudget limits the work of an evaluation, unless the user has chosen its lengths.
func (d *draft) fillBudget(share float64) {
	unlimited := d.Model.IsField() || d.IsGiven("evaluate.scans") || d.IsGiven("evaluate.measure")
	fill(d, "evaluate.budget", &d.Evaluate.Budget, pick(unlimited, 0, share))
}

// fillChains sets the default of tempering.chains: n, rounded up to a multiple of tempering.split, or as many as a smaller buffer holds.
func (d *draft) fillChains(n int) {
	if d.network.TermsOfNegatives > 0 { // Such a term needs one for each row, which is the general default.
		return
	}
	split := max(1, d.Tempering.Split)
	n = (n + split - 1) / split * split
	if d.Buffer.Size > 0 {
		n = min(n, d.Buffer.Size)
	}
	fill(d, "tempering.chains", &d.Tempering.Chains, n)
}

// usualSampler is the default of sampler.kind, which depends on what the loss learns.
func (d *draft) usualSampler() string {
	switch {
	case d.Model.IsField() && d.Loss.MatchesScores():
		return "langevin" // a score has no energy for an accept test
	case d.Model.IsField() || d.flowsByDefault() && !d.isStandard:
		return "flow"
	case d.Loss.Teaches() == losses.Descent:
		return "gradient_descent" // the energy has minima at the data, but defines no distribution
	case d.Data.Discrete() && d.Model.Conditional():
		return "gibbs"
	case d.Data.Discrete():
		return "dmala"
	}
	return "mala"
}

// usualBase is the default of model.base, the distribution that the network corrects.
func (d *draft) usualBase() string {
	switch {
	case d.Model.HasSites() || !d.Tempering.Fresh() && !d.isStandard || d.Tempering.OnNoise():
		return "none"
	case d.Data.Discrete():
		return "sites"
	case d.recipe.Name == Table:
		return "mixture"
	case d.HasDomain() && !d.Loss.Chains():
		return flatBase
	}
	return "gaussian"
}

// startRange is the default of buffer.range.
func (d *draft) startRange() []float64 {
	for _, bounds := range [][]float64{d.Sampler.Box, d.Sampler.Clamp} {
		if len(bounds) == 2 {
			return slices.Clone(bounds)
		}
	}
	return []float64{-1, 1}
}

// flowsByDefault reports whether an energy whose gradient carries noise to data is sampled by its flow. Keys of chains or of a ladder ask for
// chains instead.
func (d *draft) flowsByDefault() bool {
	flow := d.Sampler
	flow.Kind, flow.NegateVelocity = "flow", new(true)
	return d.FollowsGradient() && !d.Tempering.HasLadder() && flow.WithDefaults().Validate() == nil
}

// hasTunedChains reports whether the chains of the loss persist without fresh starts, and follow the model as those of a ladder do. Under
// persistent CD they do so if a mixture makes proposals to them.
func (d *draft) hasTunedChains() bool {
	isPersistent := d.Loss.KeepsBuffer() && d.Loss.Units() == losses.Nats
	return d.Loss.Tempered() || isPersistent && d.Tempering.Reference == mixtureReference
}
