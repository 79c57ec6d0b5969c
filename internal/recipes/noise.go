package recipes

import (
	"math"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes/measure"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file is the recipe of noise levels. DESIGN.md gives the reasons for the numbers.

// fillNoise sets the network, the levels and the chains, and then the phases.
func (d *draft) fillNoise() {
	s, t, o := d.guessRows(), &d.Tempering, &d.Optimizer
	images, root := s.Image != nil, math.Sqrt(float64(s.Dim))
	large := images && s.Dim > 256
	fill(d, "tempering.path", &t.Path, tempering.PathNoise)
	fill(d, "loss.kind", &d.Loss.Kind, denoisingCD)
	if d.network.IsEnergy {
		fill(d, "model.base", &d.Model.Base, "gaussian")
	}
	if d.IsAroundGaussian() {
		d.fillAroundGaussian(s)
	}
	if s.NeedsMaps && !d.Model.FromFile() && !d.IsAroundGaussian() { // a network of the user's expects the units of the rows
		if !d.hasProgramNetwork {
			fill(d, "tempering.transform", &t.Transform, "auto")
		}
		if t.Transform != "none" {
			s.Photographs = s.MappedPhotographs
		}
	}
	if s.Photographs != nil {
		d.fillPhotographs(s)
	}
	if d.Tempering.AlongCovariance() {
		fill(d, "tempering.last_step", &t.LastStep, "draw")
	}
	fill(d, "model.kind", &d.Model.Kind, pick(large, "unet", "noise_mlp"))
	if d.Tempering.AlongCovariance() && d.Model.TakesNoise() {
		fill(d, "loss.work_weight", &d.Loss.WorkWeight, new(1.0))
	}
	if d.Model.HasClasses() && d.Model.TakesNoise() {
		fill(d, "loss.label_dropout", &d.Loss.LabelDropout, 0.5)
	}
	if d.Model.Kind == "unet" && images {
		first := pick(s.Image[0] > 1, 32, 16)
		d.fillUNet(s.Image, 8, first, 2*first, 4*first)
	}
	if d.Model.Kind == "noise_mlp" { // wide layers overfit few rows
		width := min(256, (max(64, s.Dim, s.N/32)+15)/16*16)
		fill(d, "model.hidden", &d.Model.Hidden, []int{width, width, width})
	}

	// Neighbouring pixels of a larger image average their noise, so that it can have more.
	fill(d, "tempering.sigma_min", &t.SigmaMin, pick(images, pick(large, 0.2, 0.1), 0.01))
	fill(d, "tempering.sigma_max", &t.SigmaMax, usualSigmaMax(s.Dim))
	barrier := usualBarrier(s.Dim, t.SigmaMin)
	if len(t.Betas) == 0 && barrier < 1e6 {
		fill(d, "tempering.rungs", &t.Rungs, max(9, 2*int(math.Round(barrier))+1))
	}
	d.fillChains(d.growCount(16))
	fill(d, "tempering.scans", &t.Scans, 2)
	fill(d, "sampler.kind", &d.Sampler.Kind, "mala")
	fill(d, "sampler.steps", &d.Sampler.Steps, 1)
	fill(d, "sampler.step_size", &d.Sampler.StepSize, schedules.Constant(0.15))

	d.fillSteps(min(pick(large, 7200, 12_000), max(2400, s.N/1200*1200))) // a few thousand rows overfit in a longer training
	fill(d, "train.frames", &d.Train.Frames, pick(s.Dim == 2, 40, 0))
	fill(d, "optimizer.beta1", &o.Beta1, 0.9)
	fill(d, "optimizer.beta2", &o.Beta2, 0.99)
	fill(d, "optimizer.clip_norm", &o.ClipNorm, math.Round(100*root/14))
	fill(d, "evaluate.samples", &d.Evaluate.Samples, 1000)
	d.fillStructure()
	d.fillPhases()
	d.fillAs(ofEarlyStopping, d.fillImageValidation)
}

// usualBarrier was fitted to the barriers of MNIST.
func usualBarrier(dim int, sigmaMin float64) float64 {
	return 0.43 * math.Sqrt(float64(dim)) * math.Log(2/sigmaMin) / math.Log(20)
}

// usualSigmaMax must hide the correlations of the data, whose largest variance grows with the dimension.
func usualSigmaMax(dim int) float64 { return math.Round(max(2, math.Sqrt(float64(dim))/3.5)) }

// fillUNet fits the stages of a U-Net to an image: it halves until a side is at most smallest. The last of widths repeats.
func (d *draft) fillUNet(image []int, smallest int, widths ...int) {
	m := &d.Model
	fill(d, "model.patch_size", &m.PatchSize, new(2))
	patch := max(1, value(m.PatchSize))
	channels := []int{widths[0]}
	for side := (min(image[1], image[2]) + patch - 1) / patch; side > smallest; side = (side + 1) / 2 {
		channels = append(channels, widths[min(len(channels), len(widths)-1)])
	}
	fill(d, "model.channels", &m.Channels, channels)
}

// fillContrastFrom sets the step at which the chains begin. An experiment in epochs may have been stored before it was known.
func (d *draft) fillContrastFrom() {
	if steps := countStepsOfPhases(d.Config); steps > 0 {
		fill(d, "loss.contrast_from", &d.Loss.ContrastFrom, new(d.usualContrastFrom(steps)))
	}
}

// usualContrastFrom returns the default of loss.contrast_from for a training of so many steps.
func (d *draft) usualContrastFrom(steps int) int {
	return pick(d.hasWorkLoss(), steps*8/9, steps*7/12)
}

// fillPhases sets the defaults that depend on the number of steps.
func (d *draft) fillPhases() {
	steps, hasWork := countStepsOfPhases(d.Config), d.hasWorkLoss()
	if steps == 0 {
		return
	}
	d.fillContrastFrom()
	from := value(d.Loss.ContrastFrom)
	rate := d.usualTrapezoid()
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
	fill(d, "optimizer.lr", &d.Optimizer.LR, rate)
	// The average covers about the last quarter of the contrastive phase.
	contrast := pick(steps > from, steps-from, steps/4)
	averaged := pick(d.IsAroundGaussian(), contrast/10, contrast/4) // the modes of a user's network swing more at the second rate
	fill(d, "optimizer.ema", &d.Optimizer.EMA, 1-1/float64(max(2, averaged)))
	if d.Train.Epochs > 0 { // The evaluation keeps the lengths that were shown before the rows were counted.
		return
	}
	if hasWork && d.guessRows().Dim <= maxFullDim { // restarts are more frequent, but larger images keep their contrast for long
		fill(d, "evaluate.measure", &d.Evaluate.Measure, max(10, min(3000, 2*steps)))
	}
	// 16 ladders need 4,000 to 6,000 scans for an R̂ below 1.01. For MNIST that is a quarter of the training's work.
	fill(d, "evaluate.scans", &d.Evaluate.Scans, max(10, steps/12))
	fill(d, "evaluate.measure", &d.Evaluate.Measure, max(10, steps/2, min(4000, 2*steps)))
}

// usualTrapezoid is the default learning rate of the path noise, without its phases.
func (d *draft) usualTrapezoid() schedules.Config {
	return schedules.Config{Kind: "trapezoid", Start: scaleDefault(d.firstRate(), d.in.Layout.Growth.Rate), Gamma: pick(d.IsAroundGaussian(), ownRateDrop, 0.135), WarmupSteps: 100, Hold: 0.33, Steps: schedules.WholeRun}
}

// hasWorkLoss reports whether there is a loss on the work. A user's network has none, so only its chains correct the weights of the modes.
func (d *draft) hasWorkLoss() bool { return d.Tempering.AlongCovariance() && !d.IsAroundGaussian() }

// countStepsOfPhases returns the length of a training that has the phases of noise levels; 0 for another one, or if it is not known yet.
func countStepsOfPhases(c *experiment.Config) int {
	return pick(c.Tempering.OnNoise() && c.Loss.Kind == denoisingCD, c.KnownSteps(), 0)
}

// guessRows returns the rows. Without them it is MNIST at 14×14, for which the defaults of images were measured.
func (d *draft) guessRows() measure.Rows {
	if d.rows.Dim > 0 {
		return d.rows
	}
	const side = 14
	s := measure.Rows{N: 60_000, Dim: side * side, Low: -1, High: 1}
	if dim, _, toy := d.Data.Generated(); toy {
		s.Dim = dim
	} else if !d.Data.IsTable() {
		s.Image = []int{1, side, side}
	}
	return s
}
