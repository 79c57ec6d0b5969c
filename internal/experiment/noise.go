package experiment

import (
	"cmp"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has the defaults and the rules of tempering.path: noise. internal/experiment/DESIGN.md gives the reasons for the numbers.

const denoisingCD = "denoising_cd"

// onNoise reports whether the rungs are noise levels.
func (c *Config) onNoise() bool { return c.Tempering.Path == tempering.PathNoise }

// wantsNoise reports whether an experiment gets the path noise: if it names it, if its loss or its model need it, or if it has images and
// no key that belongs to another recipe. If such a key is not the kind of the loss or of the model, a note names it.
func (c *Config) wantsNoise() bool {
	switch {
	case c.isSet("tempering.path"):
		return c.onNoise()
	case c.Loss.Kind == denoisingCD || c.Model.TakesNoise():
		return true
	case c.Data.Path == "" || c.Data.IsTable() || c.hasContext() || c.discrete() || c.Loss.Kind != "":
		return false
	case c.Model.Kind != "" && (!c.Model.FromFile() || c.Model.Base != ""): // a base, or none, asks for a plain energy
		return false
	case c.sizeOf(c.Data).image == nil || c.Model.FromFile() && !c.hasEnergyOfStates():
		return false
	}
	if l := c.Loss; l.ContrastFrom != nil || l.ContrastWeight != nil || l.WorkWeight != nil || l.WorkJitter != nil || c.Model.Correction != nil {
		// Only this path has these keys, so its faults are the ones to report.
		return true
	}
	against := "data.standardise"
	if !value(c.Data.Standardise) {
		faults := c.faultsUnder(noiseRecipe)
		if len(faults) == 0 {
			return true
		}
		against = cmp.Or(keyOf(faults[0]), "a setting")
	}
	c.note(against + " does not go with noise levels, the default for images, so they get a plain energy: leave it out, or set tempering.path: linear to confirm")
	return false
}

// fillNoise sets the defaults of the path noise, before the general ones.
func (c *Config) fillNoise() {
	s, t, o := c.size(), &c.Tempering, &c.Optimizer
	images, root := s.image != nil, math.Sqrt(float64(s.dim))
	large := images && s.dim > 256
	fill(c, "tempering.path", &t.Path, tempering.PathNoise)
	fill(c, "loss.kind", &c.Loss.Kind, denoisingCD)
	if c.hasEnergyOfStates() {
		fill(c, "model.base", &c.Model.Base, "gaussian")
	}
	if c.aroundGaussian() {
		c.fillAroundGaussian(s)
	}
	if s.needsMaps && !c.Model.FromFile() && !c.aroundGaussian() { // a network of the user's expects the units of the rows
		if !c.facts.ownNetwork {
			fill(c, "tempering.transform", &t.Transform, "auto")
		}
		if t.Transform != "none" {
			s.photographs = s.mappedPhotographs
		}
	}
	if s.photographs != nil {
		c.fillPhotographs(s)
	}
	if c.alongCovariance() {
		fill(c, "tempering.last_step", &t.LastStep, "draw")
	}
	fill(c, "model.kind", &c.Model.Kind, pick(large, "unet", "noise_mlp"))
	if c.alongCovariance() && c.Model.TakesNoise() {
		fill(c, "loss.work_weight", &c.Loss.WorkWeight, new(1.0))
	}
	if c.conditional() && c.Model.TakesNoise() {
		fill(c, "loss.label_dropout", &c.Loss.LabelDropout, 0.5)
	}
	if c.Model.Kind == "unet" && images {
		first := pick(s.image[0] > 1, 32, 16)
		c.fillUNet(s.image, 8, first, 2*first, 4*first)
	}
	if c.Model.Kind == "noise_mlp" { // wide layers overfit few rows
		width := min(256, (max(64, s.dim, s.rows/32)+15)/16*16)
		fill(c, "model.hidden", &c.Model.Hidden, []int{width, width, width})
	}

	// Neighbouring pixels of a larger image average their noise, so that it can have more.
	fill(c, "tempering.sigma_min", &t.SigmaMin, pick(images, pick(large, 0.2, 0.1), 0.01))
	fill(c, "tempering.sigma_max", &t.SigmaMax, usualSigmaMax(s.dim))
	barrier := usualBarrier(s.dim, t.SigmaMin)
	if len(t.Betas) == 0 && barrier < 1e6 {
		fill(c, "tempering.rungs", &t.Rungs, max(9, 2*int(math.Round(barrier))+1))
	}
	c.fillChains(c.growCount(16))
	fill(c, "tempering.scans", &t.Scans, 2)
	fill(c, "sampler.kind", &c.Sampler.Kind, "mala")
	fill(c, "sampler.steps", &c.Sampler.Steps, 1)
	fill(c, "sampler.step_size", &c.Sampler.StepSize, schedules.Constant(0.15))

	c.fillSteps(min(pick(large, 7200, 12_000), max(2400, s.rows/1200*1200))) // a few thousand rows overfit in a longer training
	fill(c, "train.frames", &c.Train.Frames, pick(s.dim == 2, 40, 0))
	fill(c, "optimizer.beta1", &o.Beta1, 0.9)
	fill(c, "optimizer.beta2", &o.Beta2, 0.99)
	fill(c, "optimizer.clip_norm", &o.ClipNorm, math.Round(100*root/14))
	fill(c, "evaluate.samples", &c.Evaluate.Samples, 1000)
}

// usualBarrier was fitted to the barriers of MNIST.
func usualBarrier(dim int, sigmaMin float64) float64 {
	return 0.43 * math.Sqrt(float64(dim)) * math.Log(2/sigmaMin) / math.Log(20)
}

// usualSigmaMax must hide the correlations of the data, whose largest variance grows with the dimension.
func usualSigmaMax(dim int) float64 { return math.Round(max(2, math.Sqrt(float64(dim))/3.5)) }

// fillUNet fits the stages of a U-Net to an image: it halves until a side is at most smallest. The last of widths repeats.
func (c *Config) fillUNet(image []int, smallest int, widths ...int) {
	m := &c.Model
	fill(c, "model.patch_size", &m.PatchSize, new(2))
	patch := max(1, value(m.PatchSize))
	channels := []int{widths[0]}
	for side := (min(image[1], image[2]) + patch - 1) / patch; side > smallest; side = (side + 1) / 2 {
		channels = append(channels, widths[min(len(channels), len(widths)-1)])
	}
	fill(c, "model.channels", &m.Channels, channels)
}

// hasWorkLoss reports whether there is a loss on the work. A user's network has none, so only its chains correct the weights of the modes.
func (c *Config) hasWorkLoss() bool { return c.alongCovariance() && !c.aroundGaussian() }

// hasPhases reports whether the loss has phases whose lengths can be known.
func (c *Config) hasPhases() bool {
	return c.onNoise() && c.Loss.Kind == denoisingCD && c.knownSteps() > 0
}

// lacksPhases reports whether a program has replaced the epochs of a resolved experiment by steps.
func (c *Config) lacksPhases() bool {
	return c.defaults != nil && c.hasPhases() && !c.isSet("loss.contrast_from")
}

// fillContrastFrom sets the step at which the chains begin. An experiment in epochs may have been stored before it was known.
func (c *Config) fillContrastFrom() {
	if steps := c.knownSteps(); c.hasPhases() {
		fill(c, "loss.contrast_from", &c.Loss.ContrastFrom, new(c.usualContrastFrom(steps)))
	}
}

// usualContrastFrom returns the default of loss.contrast_from for a training of so many steps.
func (c *Config) usualContrastFrom(steps int) int {
	return pick(c.hasWorkLoss(), steps*8/9, steps*7/12)
}

// fillPhases sets the defaults that depend on the number of steps.
func (c *Config) fillPhases() {
	if !c.hasPhases() {
		return
	}
	c.fillContrastFrom()
	steps, hasWork := c.knownSteps(), c.hasWorkLoss()
	from := value(c.Loss.ContrastFrom)
	rate := c.usualTrapezoid()
	rate.WarmupSteps = min(rate.WarmupSteps, steps/20)
	brief := hasWork && from >= steps*3/4 // the rate has fallen far enough by itself when the chains begin
	if from == 0 {
		rate.Start *= rate.Gamma
	} else if !brief {
		rate.Milestones = []int{from}
	}
	// At the second rate the weights of the modes change faster than chains can move between them, and end up biased. The third corrects them.
	if slow := max(from+(steps-from)*3/10, steps-2000); slow > from && !brief {
		rate.Milestones = append(rate.Milestones, slow)
	}
	fill(c, "optimizer.lr", &c.Optimizer.LR, rate)
	// The average covers about the last quarter of the contrastive phase.
	contrast := pick(steps > from, steps-from, steps/4)
	averaged := pick(c.aroundGaussian(), contrast/10, contrast/4) // the modes of a user's network swing more at the second rate
	fill(c, "optimizer.ema", &c.Optimizer.EMA, 1-1/float64(max(2, averaged)))
	if c.Train.Epochs > 0 { // The evaluation keeps the lengths that were shown before the rows were counted.
		return
	}
	if hasWork && c.size().dim <= maxFullDim { // restarts are more frequent, but larger images keep their contrast for long
		fill(c, "evaluate.measure", &c.Evaluate.Measure, max(10, min(3000, 2*steps)))
	}
	// 16 ladders need 4,000 to 6,000 scans for an R̂ below 1.01. For MNIST that is a quarter of the training's work.
	fill(c, "evaluate.scans", &c.Evaluate.Scans, max(10, steps/12))
	fill(c, "evaluate.measure", &c.Evaluate.Measure, max(10, steps/2, min(4000, 2*steps)))
}

// usualTrapezoid is the default learning rate of the path noise, without its phases.
func (c *Config) usualTrapezoid() schedules.Config {
	return schedules.Config{Kind: "trapezoid", Start: scaleDefault(c.firstRate(), c.facts.growth.Rate), Gamma: pick(c.aroundGaussian(), ownRateDrop, 0.135), WarmupSteps: 100, Hold: 0.33, Steps: schedules.WholeRun}
}

// noiseClash returns the first kind of data, model, loss or sampler that does not go with the path; nil if there is none. Other faults mostly follow from
// it, so they are not reported with it.
func (c *Config) noiseClash() error {
	var errs clashes
	loss, model, states := c.Loss.Kind, c.Model.Kind, c.Data.StateKind()
	named := func(key string) bool { return !c.hasDefault(key) }
	switch {
	case !c.onNoise():
		errs.when(loss == denoisingCD, "tempering.path: %s under loss.kind: %s, want noise", c.Tempering.Path, denoisingCD)
		errs.when(c.Model.TakesNoise(), "tempering.path: %s under model.kind: %s, which takes a noise level: want noise, or model.kind: mlp or conv", c.Tempering.Path, model)
	case c.discrete():
		errs.when(named("tempering.path"), "tempering.path: noise adds Gaussian noise to real numbers, want linear under data.states: %s", states)
		errs.when(named("loss.kind") && loss == denoisingCD, "loss.kind: %s adds Gaussian noise to real numbers, want %s under data.states: %s", loss, temperedCD, states)
		errs.when(true, "model.kind: %s takes real numbers with noise, and data.states: %s has bits and categories, want mlp", model, states)
	case slices.Contains(namesOf("model"), model) && slices.Contains(namesOf("loss"), loss):
		if model == "unet" {
			errs = c.validateGenerated()
		}
		errs.when(loss != denoisingCD, "loss.kind: %s does not train noise levels, want %s under tempering.path: noise, or leave it out", loss, denoisingCD)
		errs.when(!c.Model.TakesNoise() && !c.Model.FromFile(), "model.kind: %s takes no noise level, want noise_mlp, unet, onnx or jax under tempering.path: noise, or leave it out", model)
		kind := samplers.Config{Kind: c.Sampler.Kind}
		errs.when(slices.Contains(namesOf("sampler"), kind.Kind) && !kind.OnNoiseLevels(), "sampler.kind: %s under tempering.path: noise, want mala, hmc or langevin", kind.Kind)
	}
	if len(errs) == 0 {
		return nil
	}
	return errs[0]
}

// validateNoise checks the other sections against the path noise.
func (c *Config) validateNoise() (errs clashes) {
	if c.onScales() { // see scalesClash
		return nil
	}
	if t := c.Tempering; !c.onNoise() {
		errs.when(t.Transform != "" && !c.hasDefault("tempering.transform"), "tempering.transform: %s needs tempering.path: noise; leave it out", t.Transform)
		errs.when(t.LastStep != "" && !c.hasDefault("tempering.last_step"), "tempering.last_step: %s needs tempering.path: noise; leave it out", t.LastStep)
		return errs
	}
	const under = "under tempering.path: noise"
	s := c.Sampler
	errs.when(c.Model.FromFile() && c.Model.Base != "none" && !c.aroundGaussian(), "model.base: %s %s, want gaussian for an energy of x alone, or none for an E(x, sigma)", c.Model.Base, under)
	errs.when(c.aroundGaussian() && !c.alongCovariance(), "tempering.covariance: none %s, want full or separable: with model.base: gaussian the network corrects that Gaussian", under)
	errs.when(!s.OnNoiseLevels(), "sampler.kind: %s %s, want mala, hmc or langevin, without box, clamp, slices and mass: adapt", s.Kind, under)
	errs.when(c.Buffer.Size > c.Tempering.Chains, "buffer.size: %d, want tempering.chains, %d, %s, which learns from all chains in every step", c.Buffer.Size, c.Tempering.Chains, under)
	errs.when(c.conditional() && c.Model.TakesNoise() && (c.Loss.LabelDropout == 0 || c.Loss.LabelDropout == 1),
		"loss.label_dropout: %g, want a share between 0 and 1 %s, whose chains use the energy without a label", c.Loss.LabelDropout, under)
	errs.when(value(c.Loss.WorkJitter) > 0 && !(c.alongCovariance() && value(c.Loss.WorkWeight) > 0),
		"loss.work_jitter: %g needs a loss.work_weight above 0 and tempering.covariance: full or separable; set them, or leave it out", value(c.Loss.WorkJitter))
	errs.when(value(c.Model.Correction) && !c.alongCovariance(), "model.correction: true needs tempering.covariance: full or separable; set it, or leave the correction out")
	errs.when(c.Tempering.LastStep == "draw" && !c.alongCovariance() && !c.hasDefault("tempering.last_step"), "tempering.last_step: draw needs tempering.covariance: full or separable; set it, or use mean")
	errs.when(c.Tempering.Transform == "auto" && c.Model.FromFile(), "tempering.transform: auto needs a built-in network, and that of a file takes the units of the rows: use none")
	errs.when(c.Buffer.Reinit > 0, "buffer.reinit: %g, want 0 %s: new chains come from the reference", c.Buffer.Reinit, under)
	errs.when(value(c.Data.Standardise) && slices.Contains([]string{"idx", "images", "cifar10"}, c.Data.Dataset),
		"data.standardise: true gives every pixel a scale of its own, want false %s, whose levels follow the range of the data", under)
	return errs
}

// SlowerFrom returns the first step of the contrastive phase on the path noise, and how many times as long as a step of score matching its
// steps take, by a count of passes through the network. Both are 0 on other paths.
func (c *Config) SlowerFrom() (step int, times float64) {
	if !c.onNoise() {
		return 0, 0
	}
	const gradient, learning, matching = 2, 3, 6 // in forward passes: ∇ₓE, ∇_θ E, and ∇_θ of a function of ∇ₓE
	t := c.Tempering
	rows, gradients := t.Rungs*t.Chains, c.Sampler.Steps*max(1, c.Sampler.LeapfrogSteps)+pick(t.NoSwaps, 0, 1)
	contrast := 2*learning*(rows-t.Chains) + gradient*rows*(1+t.Scans*gradients)
	passes := matching + pick(value(c.Loss.WorkWeight) > 0, learning, 0)
	return value(c.Loss.ContrastFrom), 1 + float64(contrast)/float64(passes*c.Train.Batch)
}
