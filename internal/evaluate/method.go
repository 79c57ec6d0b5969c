package evaluate

import (
	"fmt"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file states a training as the method section of a paper would, from its stored experiment and recipe. It quotes no row.

// DescribeMethod returns [Evaluation.Method] for a model and its evaluation.
func DescribeMethod(m *model.Model, ev *Evaluation) string {
	e := New(m)
	return paragraph(e.describeSplit(ev), e.describeModel(ev), e.describeLoss(), e.describeChains(), e.describeAdditions(), e.describeDescent(ev),
		ev.describeMeasurement())
}

func (e Evaluator) describeSplit(ev *Evaluation) string {
	text := fmt.Sprintf("The model was trained on %d rows of %d numbers", e.TrainingRows(), e.Data.Dim)
	if held := e.Data.Validation; held != nil {
		text += fmt.Sprintf(", validated on %d", held.N())
	}
	text += fmt.Sprintf(" and tested on %d, with seed %d", ev.TestRows, e.Config.Seed)
	switch {
	case ev.Transforms != nil:
		text += "; its columns were transformed"
	case isTrue(e.Config.Data.Standardise):
		text += "; its columns were standardised"
	case ev.LogZOffset != 0:
		text += "; its numbers were scaled"
	}
	return text + "."
}

func isTrue(flag *bool) bool { return flag != nil && *flag }

func (e Evaluator) describeModel(ev *Evaluation) string {
	c, what := e.Config, "The energy"
	if e.Field() != nil {
		what = "The vector field"
	}
	kind := c.Model.Kind
	if e.Own || c.Model.FromFile() {
		kind = "the user's own"
	}
	text := fmt.Sprintf("%s is a network (%s) with %d parameters", what, kind, models.NumParams(e.Network))
	switch {
	case ev.Base != "":
		text += ", which corrects " + ev.Base
	case e.Field() != nil:
	case c.Model.Base == "flat":
		text += ", inside a wall that confines the states far from the rows"
	case model.IsCorrection(e.Model):
		text += ", which corrects a Student mixture of the training rows"
	case c.Model.Base == "student":
		text += ", added to the energy of a fitted Student distribution"
	case c.Model.Base == "none":
		text += ", without a base"
	case c.Model.Base != "":
		text += ", on the fitted base " + c.Model.Base
	}
	if IsOfBlend(ev) && model.IsCorrection(e.Model) {
		text += fmt.Sprintf(" with the factor β = %.2f, chosen on held-out rows", ev.Blend.Beta)
	} else if IsOfBlend(ev) {
		text += fmt.Sprintf(". The model is its geometric blend with a Student mixture of the training rows, where the network has the weight β = %.2f, chosen on held-out rows", ev.Blend.Beta)
	}
	if c.Train.Params != "" {
		text += ". It began with the weights of an earlier model"
	}
	return text + "."
}

func (e Evaluator) describeLoss() string {
	l, recipe := e.Config.Loss, e.Config.Recipe()
	text := "The loss was " + strings.NewReplacer("_cd", " contrastive divergence", "_", " ").Replace(l.Kind)
	switch {
	case recipe.Sigma > 0:
		text += fmt.Sprintf(" with σ = %.3g", recipe.Sigma)
	case l.SigmaMin != nil && l.SigmaMax != nil:
		text += fmt.Sprintf(" with σ from %.3g to %.3g", *l.SigmaMin, *l.SigmaMax)
	case l.Sigma.Kind != "":
		text += " with σ = " + describeSchedule(l.Sigma)
	}
	if recipe.WhitensLoss && e.Kind() == model.Plain && !l.StatesNoise() {
		text += " in whitened coordinates"
	}
	if l.NProjections != nil {
		text += fmt.Sprintf(", projections per row: %d", *l.NProjections)
	}
	if l.Interpolant.Kind != "" {
		text += fmt.Sprintf(", on the %s path with the %s coupling", l.Interpolant.Kind, l.Coupling.Kind)
	}
	if len(l.Terms) > 0 {
		text += fmt.Sprintf(", terms of the user's own: %d", len(l.Terms))
	}
	return text + "."
}

func (e Evaluator) describeChains() string {
	c := e.Config
	if !c.Loss.Chains() {
		return ""
	}
	steps := c.Sampler.Steps
	if c.Train.ChainSteps > 0 {
		steps = c.Train.ChainSteps
	}
	text := fmt.Sprintf("Its negatives came from %d chains (sampler %s, steps per scan: %d)", c.Tempering.Chains, c.Sampler.Kind, steps)
	if c.Tempering.Rungs > 1 {
		text += fmt.Sprintf(" on each of %d rungs", c.Tempering.Rungs)
		if c.Tempering.Reference == tempering.MixtureReference {
			text += ", the hottest being a Gaussian mixture of the training rows"
		}
	}
	return text + "."
}

// describeAdditions names what the training has beside the published loss.
func (e Evaluator) describeAdditions() string {
	c := e.Config
	var parts []string
	add := func(value float64, format string) {
		if value > 0 {
			parts = append(parts, fmt.Sprintf(format, value))
		}
	}
	add(c.Train.ScorePrior, "a prior of strength %g that pulls the score towards that of a fitted Gaussian mixture")
	add(float64(c.Train.SearchPoints), "a search for spurious minima from %g points")
	add(c.Loss.EnergyPenalty, "a penalty of %g on squared energies")
	add(c.Loss.GradientPenalty, "a penalty of %g on squared gradients")
	add(c.Loss.L1, "an L1 penalty of %g")
	add(c.Loss.L2, "an L2 penalty of %g")
	add(c.Loss.DataNoise, "normal noise of %.3g on the rows")
	add(c.Loss.LabelDropout, "labels that were dropped with probability %g")
	if isTrue(c.Train.Whiten) {
		parts = append(parts, "whitened coordinates for the first layer")
	}
	if parts == nil {
		return ""
	}
	return "The training also had " + strings.Join(parts, "; ") + "."
}

func (e Evaluator) describeDescent(ev *Evaluation) string {
	c, o := e.Config, e.Config.Optimizer
	text := fmt.Sprintf("The optimizer (%s) made %d steps with batches of %d rows, at a learning rate of %s", o.Kind, ev.Step, c.Train.Batch, describeSchedule(o.LR))
	if ev.RateFactor > 0 {
		text += fmt.Sprintf(", which lagging chains lowered to %.2g times that on average", ev.RateFactor)
	}
	if o.WeightDecay > 0 {
		text += fmt.Sprintf(", with a weight decay of %g", o.WeightDecay)
	}
	if o.ClipNorm > 0 {
		text += fmt.Sprintf(", with gradients clipped to the norm %g", o.ClipNorm)
	}
	if from := c.Recipe().SecondPhase; from > 0 && from < ev.Step {
		text += fmt.Sprintf("; from step %d on, the prior was weaker and the momentum higher", from)
	}
	if o.EMA > 0 {
		text += fmt.Sprintf(". The weights were averaged with a decay of %g", o.EMA)
	}
	if ev.Kept != nil {
		text += fmt.Sprintf(". Held-out rows chose the weights of step %d", *ev.Kept)
	}
	return text + "."
}

// describeSchedule returns its highest value, and its kind unless it is constant.
func describeSchedule(s schedules.Config) string {
	if s.Kind == "constant" {
		return fmt.Sprintf("%.3g", s.Start)
	}
	return fmt.Sprintf("at most %.3g (schedule: %s)", s.Highest(), s.Kind)
}

func (ev *Evaluation) describeMeasurement() string {
	if ev.Quoted() == nil {
		return ""
	}
	text := fmt.Sprintf("The test NLL is %.*f %s", ev.nllDecimals(), *ev.NLL, ev.nllRemark())
	if mixture := ev.findMixture(); ev.Gain != nil {
		text += fmt.Sprintf(". The gain over a %s (%s) is %.3f ± %.3f nats", mixture.Name, mixture.Setting, *ev.Gain, valueOrZero(ev.GainError))
	}
	return text + "."
}
