package experiment

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has the rules about keys that depend on each other: which are not read, and which values do not go together. Checks of a single
// section are in the package of that section.

// WhyUnread returns why the experiment does not read a key or a whole section, whatever its value, and what to do; "" if it does.
func (c *Config) WhyUnread(path string) string { return c.unreadKeys().why(path) }

// unreadKeys are paths of keys or sections that an experiment does not read, each with the reason and what to do.
type unreadKeys []struct{ keys, why string }

// why is [Config.WhyUnread].
func (u unreadKeys) why(path string) string {
	for _, rule := range u {
		for key := range strings.SplitSeq(rule.keys, " ") {
			if path == key || strings.HasPrefix(path, key) && path[len(key)] == '.' {
				return rule.why
			}
		}
	}
	return ""
}

func (c *Config) unreadKeys() (unread unreadKeys) {
	loss, sampler, isPlain := "loss.kind: "+c.Loss.Kind, c.Sampler, c.Train.Whiten != nil
	level, _ := FindLevel(c)
	for _, rule := range []struct {
		keys    string
		applies bool
		why     string
	}{
		{"buffer", c.Loss.StartsAtData(), "not used by " + loss + ", whose chains start at the data; leave out buffer, or use loss.kind: " + plainPCD},
		{"buffer", !c.Loss.KeepsBuffer(), "not used by " + loss + ", which keeps no chains; leave the section buffer out, or set loss.kind: " + temperedCD},
		{"sampler tempering", c.Model.Opaque, "not used by a network that is neither an energy nor a field, whose samples model.generator draws: leave the section out"},
		{"tempering", c.Model.IsField(), "not used by a vector field, which has no energy to temper; leave the section tempering out, or set model.energy: dot"},
		{"optimizer.beta1 optimizer.beta2 optimizer.epsilon", c.Optimizer.Kind == "sgd", "not read by optimizer.kind: sgd, use adam, adamw or soap, or leave the key out"},
		{"optimizer.min_drift_ess optimizer.max_kl tempering.reference_scale buffer.init buffer.point buffer.warmup", c.Tempering.OnNoise(),
			"not read on the path noise, whose reference and first states follow from the noise levels, and whose swaps change the states: leave the key out"},
		{"buffer.file", c.Data.HasContext(), "not read with data.context, under which each ladder belongs to a row: leave the key out"},
		{"tempering.sigma_min", !c.Tempering.OnNoise() && !c.Model.CorrectsScales(), "not read on the " + c.Tempering.Path + " path: use path: noise, or leave the key out"},
		{"tempering.sigma_max tempering.covariance tempering.no_swaps", !c.Tempering.OnNoise(), "not read on the " + c.Tempering.Path + " path: use path: noise, or leave the key out"},
		{"optimizer.min_drift_ess", !c.MeasuresDrift(), "needs a ladder whose chains all move in every scan: want tempering.rungs of at least 2, buffer.reinit: 0 and no buffer.size, or leave the key out"},
		{"optimizer.drift_horizon", c.Optimizer.MinDriftESS == 0, "not read with optimizer.min_drift_ess: 0, which never lowers the rate: set that, or leave the key out"},
		{"train.chain_steps", !c.MeasuresDrift() || !c.Sampler.MakesShortSteps(), "needs mala or dmala on a ladder of temperatures whose chains all move in every scan: use sampler.steps"},
		{"train.whiten", c.Model.IsField() || c.Loss.Transports() || c.Data.Discrete() || c.Data.HasContext() || c.Tempering.OnNoise() || c.Model.CorrectsScales() || c.Model.Transform == "auto", "needs a plain energy of real numbers: leave the key out"},
		{"train.score_prior train.search_points", level < RecipeWall || c.inputs.Own.Loop,
			"needs a plain energy that Kelvin trains with tempering.reference: mixture and the wall of model.base: flat or student: use these, or leave the key out"},
		{"train.warm_base", !value(c.Train.Whiten), "needs the dense network of a plain energy, with train.whiten: leave the key out"},
		{"train.keep_latest train.all_steps", c.Train.Patience == 0, "not read with train.patience: 0, which keeps the last weights: set that, or leave the key out"},
		{"train.max_scans", c.Optimizer.MinDriftESS == 0, "needs optimizer.min_drift_ess above 0: use tempering.scans"},
		{"averaging.round_gradients averaging.delay", c.Averaging.Outer != "sync" || c.Averaging.Groups == 1, "needs groups with averaging.outer: sync: use these, or leave the key out"},
		{"averaging.delay", !c.Averaging.RoundGradients, "needs averaging.round_gradients: true and an averaging.format such as bf16: use these, or leave the key out"},
		{"averaging.delay", c.Optimizer.MinDriftESS != 0, "needs optimizer.min_drift_ess: 0, since that control cannot wait for a step: use that, or leave the key out"},
		{"optimizer.max_kl", !c.TakesBound(), "needs one shard with the gradient and the samples of the model: want a loss with chains, gradient_on: cold and no averaging.outer: sync, or leave the key out"},
		{"optimizer.centre", c.Optimizer.Kind != "sgd" || c.Model.Kind != "pairwise", "needs optimizer.kind: sgd and model.kind: pairwise: use these, or leave the key out; an rbm has model.centre"},
		{"train.correct_shares", !c.CanCorrectShares(), "needs a pairwise model of aligned sequences, a loss with chains, optimizer.ema above 0 and one group: use these, or leave the key out"},
		{"tempering.beta_min", c.Tempering.Path != "power", "not read on the " + c.Tempering.Path + " path, whose hottest rung is the reference: use path: power, or leave out beta_min"},
		{"tempering.freeze_at", c.Tempering.Path != tempering.PathTrajectory, "not read on the " + c.Tempering.Path + " path, whose rungs are " + pick(c.Tempering.OnNoise(), "noise levels", "temperatures") + ": use path: trajectory, or leave out freeze_at"},
		{"averaging.every averaging.outer averaging.format", c.Averaging.Groups == 1, "not read with one group, set averaging.groups to at least 2, or leave the key out"},
		{"train.split", c.Loss.Chains(), "not read by " + loss + ", whose chains are cut into shards with their rows: use tempering.split, or leave the key out"},
		{"train.trajectory_bytes", !c.Loss.Chains() && !isPlain || c.Tempering.OnNoise(), "not read without chains or on the path noise, where no earlier models are kept: leave the key out"},
		{"tempering.gradient_on", c.Tempering.Shards() < 2, "not read with one shard per group, set tempering.split to at least 2 or placement: rung, or leave the key out"},
		{"tempering.betas tempering.schedule tempering.exchange", c.Tempering.Rungs == 1, oneRung},
		{"tempering.reference", c.Tempering.Rungs == 1 && !isPlain, oneRung},
		{"tempering.adapt_every", c.Tempering.Rungs == 1 && sampler.AcceptTarget == nil, oneRung},
		{"evaluate.measure evaluate.check_scans evaluate.budget", c.Model.IsField(), "not read by a vector field, which has no log Z to measure: leave the key out"},
		{"evaluate.ladders", !c.Tempering.HasLadder() && !isPlain || c.Tempering.OnNoise() || c.Data.HasContext() || c.HasOwnUnits() || c.Data.Aligned(), "needs a plain energy with a ladder of temperatures: use tempering.chains"},
		{"evaluate.scans", sampler.IsFlow() && !c.FollowsGradient() || sampler.Settles(), "not read by sampler.kind: " + sampler.Kind + ", which makes each sample by a separate run: leave out scans"},
	} {
		if rule.applies {
			unread = append(unread, struct{ keys, why string }{rule.keys, rule.why})
		}
	}
	return unread
}

const oneRung = "not read with one rung, set tempering.rungs to at least 2, or leave the key out"

// clashes are faults of values that do not go together.
type clashes []error

// when adds a fault, which begins with its key, if it applies, and returns whether it does: of a || b || c only the first one is added.
func (e *clashes) when(applies bool, format string, args ...any) bool {
	if applies {
		*e = append(*e, fmt.Errorf(format, args...))
	}
	return applies
}

// value returns *p, or the zero value if p is nil.
func value[T any](p *T) (v T) {
	if p != nil {
		v = *p
	}
	return v
}

// validateFit checks loss, model and sampler against each other.
func (c *Config) validateFit() (errs clashes) {
	field, s, loss := c.Model.IsField(), c.Sampler, c.Loss.Kind
	if opaque := c.Model.Opaque; errs.when(opaque && loss != customLoss, "model.opaque: true, and loss.kind: %s calls the network: use loss.kind: custom, or leave out opaque and generator", loss) ||
		errs.when(opaque && c.Loss.Chains(), "loss.chains: true needs an energy, and the network is none (model.opaque): use terms without negatives") ||
		errs.when(opaque && c.Data.HasContext(), "data.context: needs an energy or a field, and the network is neither (model.opaque): give the terms labels, or the context as a part of the rows") ||
		errs.when(opaque && c.Data.Discrete(), "data.states: %s needs an energy, and the network is none (model.opaque): use real, and terms get the same numbers", c.Data.StateKind()) ||
		errs.when(field && !opaque && c.Loss.Source != "", "loss.source: the sampler and the likelihood of a field start at standard normal noise: use model.opaque: true with model.generator") {
		return errs
	}
	if c.Loss.Validate() == nil {
		needsField, needsEnergy := false, c.Loss.Chains()
		if !c.Loss.Chains() {
			if loss, err := LossOfNetwork(c).Over(1).Build(); err == nil {
				needs := loss.Needs(1, 1)
				needsField, needsEnergy = needs.Field || needs.Hidden, needs.Energy
				if l, ok := loss.(losses.Coupled); ok {
					errs.when(c.Train.Split > 1 && l.Coupled() != "", "train.split: %d, want 1, for loss.%s", c.Train.Split, l.Coupled())
				}
			}
		}
		isOtherEnergy := cmp.Or(LossOfNetwork(c).EnergyType, "none") != "none" && slices.Contains(models.FieldEnergies(), c.Model.Energy)
		_ = errs.when(isOtherEnergy, "model.energy: %s, and loss.energy_type: %s: want the same, or leave one of the two out", c.Model.Energy, c.Loss.EnergyType) ||
			errs.when(needsField && !field, "model.kind: %s is an energy, and loss.kind: %s learns a vector field: want one of %s, with energy: none", c.Model.Kind, loss, strings.Join(fieldKinds(), ", ")) ||
			errs.when(!field && c.Model.HasClasses() && !c.Model.FromFile() && !c.Model.TakesNoise(), "model.num_classes: %d, and an energy (model.energy: %s) knows no labels: want 0, or model.energy: none", value(c.Model.NumClasses), c.Model.Energy) ||
			errs.when(needsEnergy && field, "model.kind: %s is a vector field, and loss.kind: %s learns an energy: use model.energy: dot, or model.kind: mlp", c.Model.Kind, loss)
	}
	errs.when(c.Loss.LabelDropout > 0 && !c.Model.HasClasses(), "loss.label_dropout: %g, want a conditional model (model.num_classes), or 0", c.Loss.LabelDropout)
	errs.when(value(c.Loss.Coupling.WithinClasses) && !c.Model.HasClasses(), "loss.coupling.within_classes: true, want a conditional model (model.num_classes), or false")
	_ = errs.when(s.IsFlow() && !field && !c.FollowsGradient(), "sampler.kind: flow draws from a vector field, and model.kind: %s is an energy: use mala, hmc or langevin", c.Model.Kind) ||
		errs.when(s.IsFlow() && !field && !value(s.NegateVelocity), "sampler.negate_velocity: false, and the flow of an energy is −∇E: leave it out") ||
		errs.when(s.IsFlow() && !field && c.Tempering.HasLadder(), "sampler.kind: flow has no distribution to temper, use tempering.rungs: 1, or mala, hmc or langevin") ||
		errs.when(c.Tempering.HasLadder() && s.NoiseStd != nil, "sampler.noise_std: on a ladder β is the temperature, leave it out, or use loss.kind: %s", plainPCD) ||
		errs.when(field && s.Adjusted(), "sampler.kind: %s needs an energy for its test, and model.kind: %s is a vector field: use flow, or model.energy: dot", s.Kind, c.Model.Kind) ||
		errs.when(s.IsFlow() && c.Loss.MatchesScores(), "sampler.kind: flow follows a velocity, and loss.kind: %s teaches the gradient of an energy: use langevin", loss) ||
		errs.when(field && !s.IsFlow() && !c.gradient(), "sampler.kind: %s follows the gradient of an energy, but loss.kind: %s does not teach one: use flow", s.Kind, loss) ||
		errs.when(c.Loss.Chains() && s.Deterministic() && !s.IsFlow(), "sampler.kind: %s finds minima, and loss.kind: %s needs samples: use mala, hmc or langevin", s.Kind, loss) ||
		errs.when(c.Tempering.HasLadder() && s.Settles(), "sampler.kind: %s has no distribution to temper, use tempering.rungs: 1, or mala, hmc or langevin", s.Kind) ||
		errs.when(c.Tempering.HasLadder() && s.NoiseScale.Kind != "" && !s.NoiseScale.IsConstant(1), "sampler.noise_scale: on a ladder β is the temperature, want 1, or tempering.rungs: 1") ||
		errs.when(s.Label != nil && c.Model.HasClasses() && value(s.Label) >= value(c.Model.NumClasses), "sampler.label: %d, want 0 to %d", value(s.Label), value(c.Model.NumClasses)-1) ||
		errs.when(s.Label != nil && !c.Model.HasClasses(), "sampler.label: needs a conditional model (model.num_classes); leave out label and guidance_scale") ||
		errs.when(s.GuidanceScale != nil && !c.Model.HasClasses(), "sampler.guidance_scale: needs a conditional model (model.num_classes); leave out label and guidance_scale") ||
		errs.when(s.IsFlow() && c.Loss.Interpolant.Kind != "" && !reflect.DeepEqual(s.Interpolant.WithDefaults(), c.Loss.Interpolant.WithDefaults()),
			"sampler.interpolant: not the path of loss.interpolant, on which the field is trained: want the same, or leave it out") ||
		errs.when(c.takesGradientForVelocity(), "sampler.mode: sde needs the velocity at each time, and the field of loss.kind: %s does not see the time: "+
			"use mode: ode, sampler.kind: langevin, or loss.time_invariant: false", loss) ||
		errs.when(s.IsFlow() && s.Steps < 1, "sampler.steps: %d, want at least 1", s.Steps) ||
		errs.when(value(s.Reverse), "sampler.reverse: true draws noise from data, want false in an experiment: set this key alone when you sample")
	return errs
}

// takesGradientForVelocity reports whether the user asks for the SDE of a path with a field of equilibrium matching that has no time, which
// gives neither its velocity nor its score. TorchEBM does that, and so did stored runs.
func (c *Config) takesGradientForVelocity() bool {
	s, isLiteral := c.Sampler, c.Loss.LikeTorchEBM() || c.Sampler.Compat == "torchebm"
	return s.IsFlow() && s.Mode == "sde" && c.IsStated("sampler.mode") && c.Loss.Teaches() == losses.Descent && c.gradient() && !isLiteral
}

// fieldKinds returns the kinds of models that are vector fields.
func fieldKinds() (names []string) {
	for _, k := range models.Kinds() {
		if (models.Config{Kind: k.Name}).IsField() {
			names = append(names, k.Name)
		}
	}
	return names
}

// validateStates checks that model, loss and sampler fit the kind of states, discrete or real.
func (c *Config) validateStates() (errs clashes) {
	s, reference := c.Sampler, c.Tempering.Reference
	if !c.Data.Discrete() {
		_ = errs.when(s.Discrete(), "sampler.kind: %s moves bits and categories, use mala, or data.states: binary", s.Kind) ||
			errs.when(slices.Contains(models.DiscreteKinds(), c.Model.Kind), "model.kind: %s has bits and categories, want mlp or another network, or data.states: binary", c.Model.Kind) ||
			errs.when(c.Model.Base == "sites", "model.base: sites under data.states: real, want gaussian or none")
		errs.when(reference == "sites" || reference == "uniform", "tempering.reference: %s under data.states: real, want gaussian or variational", reference)
		return errs
	}
	under := "data.states: " + c.Data.StateKind()
	const withChains = temperedCD + ", " + plainPCD + " or " + plainCD
	if errs.when(c.Loss.Kind == shortRun, "loss.kind: %s makes Langevin steps, and %s has no real numbers: want %s", c.Loss.Kind, under, withChains) ||
		errs.when(c.Loss.Transports(), "loss.kind: %s moves real numbers from noise to data, and %s has none: want %s", c.Loss.Kind, under, withChains) ||
		errs.when(!c.Loss.Chains() && c.Loss.Kind != customLoss, "loss.kind: %s follows the slope of a density, and %s have none: want %s", c.Loss.Kind, under, withChains) {
		return errs // the sampler's default depends on the loss
	}
	if c.Model.IsField() {
		return nil // the loss has chains, so validateFit reports that it needs an energy
	}
	unknown := s.Conditional() && !c.Model.Conditional()
	_ = errs.when(!s.Discrete(), "sampler.kind: %s moves real numbers, and %s: use gibbs, dmala or metropolis", s.Kind, under) ||
		errs.when(unknown && c.Model.Kind == "rbm", "sampler.kind: %s draws hidden bits, and model.hidden_kind: %s: use dmala", s.Kind, c.Model.HiddenKind) ||
		errs.when(unknown, "sampler.kind: %s needs the distribution of a site given the others, which model.kind: %s does not have: use dmala", s.Kind, c.Model.Kind)
	for _, key := range samplers.RealOptions() {
		_, set := c.origins["sampler."+key]
		errs.when(set, "sampler.%s: for real states, leave it out under %s", key, under)
	}
	errs.when(c.Data.Dequantise == "uniform", "data.dequantise: uniform turns whole numbers into real ones, leave it out under %s", under)
	errs.when(value(c.Data.Standardise), "data.standardise: true makes real numbers of whole ones, want false under %s", under)
	errs.when(c.Model.Base == "gaussian" || c.Model.Base == "mixture", "model.base: %s under %s, want sites or none", c.Model.Base, under)
	errs.when(c.Tempering.ReferenceScale != (tempering.Config{}).WithDefaults().ReferenceScale, "tempering.reference_scale: independent sites have no width, leave it out")
	errs.when(c.Tempering.HasLadder() && reference == "gaussian", "tempering.reference: gaussian under %s, use sites or uniform", under)
	errs.when(c.Tempering.HasLadder() && reference == "variational", "tempering.reference: variational under %s: a model that has learnt has the frequencies of the data, which sites have from the start; use sites or uniform", under)
	errs.when(c.Loss.DataNoise == losses.AutoNoise, "loss.data_noise: auto chooses between real numbers, want 0 under %s", under)
	errs.when(c.Loss.DataNoise > 0, "loss.data_noise: %g makes real numbers of whole ones, want 0 under %s", c.Loss.DataNoise, under)
	errs.when(c.Loss.LikeTorchEBM(), "loss.compat: torchebm has real numbers, leave it out under %s", under)
	errs.when(c.Loss.KeepsBuffer() && (c.Buffer.Init == "normal" || c.Buffer.Init == "uniform"), "buffer.init: %s under %s, want reference or data", c.Buffer.Init, under)
	for i, v := range c.Buffer.Point {
		errs.when(v != 0 && v != 1, "buffer.point: number %d is %g, want 0 or 1", i+1, v)
	}
	return errs
}

// withoutRealKeys drops the faults of a sampler about options for real numbers, since validateStates reports them with the reason.
func withoutRealKeys(errs []error) []error {
	return slices.DeleteFunc(errs, func(err error) bool {
		return slices.ContainsFunc(samplers.RealOptions(), func(key string) bool { return strings.HasPrefix(err.Error(), "sampler."+key+": not an option") })
	})
}

// validateLadder checks the ladder against the loss.
func (c *Config) validateLadder() (errs clashes) {
	t, loss := c.Tempering, c.Loss.Kind
	errs.when(c.Loss.Chains() && !c.Loss.Tempered() && t.Rungs > 1, "tempering.rungs: %d under loss.kind: %s, want 1, or loss.kind: %s", t.Rungs, loss, temperedCD)
	errs.when(c.Loss.StartsAtData() && t.Chains != c.Train.Batch && t.Chains > 0 && c.Train.Batch > 0,
		"tempering.chains: %d, use train.batch = %d: under loss.kind: %s a chain starts at every row of the batch", t.Chains, c.Train.Batch, plainCD)
	if past := t.Path == tempering.PathTrajectory; past && c.Loss.KeepsBuffer() {
		errs.when(c.Buffer.Size > t.Chains, "buffer.size: %d, want tempering.chains, %d, under tempering.path: trajectory, whose models need all chains in every scan", c.Buffer.Size, t.Chains)
		errs.when(c.Buffer.Reinit > 0, "buffer.reinit: %g, want 0 under tempering.path: trajectory: new chains come from the reference", c.Buffer.Reinit)
		errs.when(c.Sampler.Mass.Adapts(), "sampler.mass: adapt, want a number under tempering.path: trajectory: only a ladder of temperatures learns scales")
	}
	errs.when(c.Loss.StartsAtData() && t.Scans > 1, "tempering.scans: %d, want 1: under loss.kind: %s every scan starts at the data again; sampler.steps makes it longer", t.Scans, plainCD)
	return errs
}

// validateShards checks the keys that several shards depend on.
func (c *Config) validateShards() (errs clashes) {
	t, b := c.Tempering, c.Buffer
	several := fmt.Sprintf("tempering.split: %d", t.Split)
	if t.Placement == "rung" {
		several = "tempering.placement: rung"
	}
	sharded, torch := t.Split > 1 || t.Placement == "rung", c.Loss.LikeTorchEBM()
	_ = errs.when(sharded && !c.Loss.Chains(), "%s, want split: 1 and placement: ladder under loss.kind: %s, which keeps no chains; train.split cuts its rows", several, c.Loss.Kind) ||
		errs.when(sharded && c.Loss.KeepsBuffer() && torch && (b.Size > t.Chains || b.Reinit > 0),
			"%s, want split: 1 and placement: ladder under loss.compat: torchebm, whose buffer is one ring, or a buffer of tempering.chains columns with reinit: 0", several) ||
		errs.when(t.Split > 1 && c.Loss.KeepsBuffer() && b.Size > t.Chains && b.Size%t.Split != 0, "buffer.size: %d, want a multiple of tempering.split, %d: each shard keeps its part", b.Size, t.Split)
	return errs
}
