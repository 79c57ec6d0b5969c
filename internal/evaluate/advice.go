package evaluate

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/run/progress"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// AddTroubles adds the problems at the end of the training to an evaluation.
func (e Evaluator) AddTroubles(ev *Evaluation, lasting []progress.Trouble) {
	ev.Troubles = lasting
	e.advise(ev)
}

// AddRate adds how far the learning rate was lowered during a training with the given records. [Evaluator.AddTroubles] must follow.
func AddRate(ev *Evaluation, records []runlog.Record) {
	if factor := progress.RateOf(records).MeanFactor(); factor < 1 {
		ev.RateFactor = factor
	}
}

// slowedBelow is the mean factor of the learning rate below which a training has learnt much less than its schedule allows.
const slowedBelow = 0.5

// advise sets Advice and AdviceCodes: sentences about certain problems of the model and what to change, the most serious first. It
// also sets Cause and Findings.
func (e Evaluator) advise(ev *Evaluation) {
	ev.Advice, ev.AdviceCodes, ev.Findings = nil, nil, e.findings(ev)
	add := func(code, text string) {
		ev.Advice, ev.AdviceCodes = append(ev.Advice, text), append(ev.AdviceCodes, code)
	}
	defer ev.findCause()
	isPeriodic := slices.ContainsFunc(ev.DataFindings, func(t progress.Trouble) bool { return t.Key == model.CodePeriodic })
	if ev.failed() && !ev.Overfitted && !isPeriodic && e.imagesOnTemperatures() {
		add(codeImages, "A ladder of temperatures does not suit these images: "+e.forImages()+".")
	}
	if text := e.stillImproving(ev); text != "" && !isPeriodic {
		add(codeImproving, text)
	}
	for _, t := range slices.Concat(ev.Troubles, ev.DataFindings) {
		add(t.Key, progress.Sentence(t.Text))
	}
	// Where the rows are too few, a higher rate would only reach the overfitted weights sooner.
	if ev.RateFactor > 0 && ev.RateFactor < slowedBelow && !ev.Overfitted && (ev.Kept == nil || *ev.Kept == ev.Step) {
		add("low_rate", fmt.Sprintf("The learning rate was lowered to %.2g times optimizer.lr on average, since the chains lagged behind the model: for a higher rate use %s.",
			ev.RateFactor, keepingUp(e.Config)))
	}
	explained := len(ev.Advice) > 0
	if ev.Outside != nil && *ev.Outside > 0.1 {
		add("samples_outside", fmt.Sprintf("%.0f %% of the samples are far outside of all data: use %s.", 100**ev.Outside, confining(e.Config)))
	}
	if ev.Overfitted {
		text := fmt.Sprintf("Overfitted: held-out rows are %.2f ± %.2f nats less likely than training rows", *ev.Gap, *ev.GapError)
		if ev.TrainNLL != nil && ev.NLL != nil && ev.NLLDoubt == "" {
			text += fmt.Sprintf(" (NLL %.3f, and %.3f on training rows)", *ev.inDataUnits(ev.NLL), *ev.inDataUnits(ev.TrainNLL))
		}
		if c := e.Config; c.Train.Patience == 0 && c.Data.Path != "" && e.Kind() == model.Plain && !e.HasImages() {
			text += "; to keep weights that do not overfit, set train.patience: 7"
		}
		add("overfitted", text+fmt.Sprintf("; use more rows than %d, fewer steps than %d (evaluate.every shows where the test likelihood turns), smaller layers, or %s.",
			e.Data.N(), ev.Step, e.recipe().againstOverfitting(ev)))
	}
	if best := ev.betterBaseline(); best != nil {
		text := fmt.Sprintf("A %s (%s) explains the test rows better by %.3f ± %.3f nats", best.Name, best.Setting, *best.Better, *best.StdErr)
		if ev.recommendBlend() != "" {
			text += ": use model.blend: true"
		} else if !ev.Overfitted && !explained { // otherwise there is advice already
			text += ": use " + e.moreLearning(ev)
		}
		add("behind_baseline", text+".")
	}
	if text := e.wrongShares(ev); text != "" {
		add("subfamily_shares", text)
	}
	if text := e.miscalibration(ev); text != "" {
		add("miscalibrated", text)
	}
	if text := ev.detected(); text != "" {
		if len(ev.Advice) == 0 {
			text += ": do not use them in place of data; " + e.recipe().betterSamples(ev)
		}
		add("samples_detected", progress.Sentence(text))
	}
	if text := e.wrongMarginals(ev); text != "" {
		add("marginals", text)
	}
}

// findings returns [Evaluation.Findings].
func (e Evaluator) findings(ev *Evaluation) []string {
	codes := []string{}
	// Boosted trees and averaged mixtures usually leave nothing to a network.
	if e.Transform().Corrected() || e.Kind() == model.Conditional && e.CorrectsMixture() {
		codes = append(codes, "strong_base")
	}
	if ev.bestBaseline(func(b Estimate) bool { return *b.Better > minBaselineLead }) != nil {
		codes = append(codes, "baseline_leads")
	}
	if ev.recommendBlend() != "" {
		codes = append(codes, codeBlendLeads)
	}
	return codes
}

// moreLearning returns the settings to change for a model that is not trained enough.
func (e Evaluator) moreLearning(ev *Evaluation) string {
	c := e.Config
	rate, usual := c.Optimizer.LR, c.UsualRate()
	if rate.Start > 3*usual.Start {
		return fmt.Sprintf("a smaller optimizer.lr than %g, such as the default, which begins at %g", rate.Start, usual.Start)
	}
	// Validation has rejected the last weights, or has ended the training at one of its checks.
	if c.Train.KeepLatest && ev.Kept != nil && (*ev.Kept < ev.Step || ev.Step < e.Steps && ev.Step%max(1, c.Evaluate.Every) == 0) {
		var r remedies
		r.when(true, "more rows than %d", e.Data.N())
		r.when(e.Kind() == model.Plain && e.Mixture == nil && c.Model.FromFile() && model.DomainOf(e.Model) == nil, "model.base: mixture")
		r.when(true, "another network, since further steps did not make held-out rows more likely")
		return r.String()
	}
	falling := ""
	if rate.Kind == "constant" {
		falling = " and an optimizer.lr that falls over the run, as the default does"
	}
	larger := "wider layers"
	if _, coupling := e.Network.(models.Coupling); coupling {
		larger = "a larger model"
	}
	text := fmt.Sprintf("more train.steps than %d%s, then %s", e.Steps, falling, larger)
	if e.Kind() == model.Conditional { // each row of a batch has one ladder
		text += fmt.Sprintf(" or a larger train.batch than %d", c.Train.Batch)
	} else if c.Loss.Chains() {
		text += fmt.Sprintf(" or more tempering.chains than %d", c.Tempering.Chains)
	}
	return text
}

// NewWatch returns a watch of a training that continues after the given records. Its advice fits the experiment, which may be nil.
func NewWatch(cfg *experiment.Config, before []runlog.Record) *progress.Watch {
	return progress.NewWatch(progress.Advice{
		Frozen:   unfreezing(cfg).String(),
		Astray:   confining(cfg).String(),
		Diverged: func(rate float64) string { return stabilising(cfg, rate).String() },
	}, before)
}
