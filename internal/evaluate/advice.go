package evaluate

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// AddTroubles adds the problems at the end of the training to an evaluation.
func (e Evaluator) AddTroubles(ev *Evaluation, lasting []progress.Trouble) {
	ev.Troubles = lasting
	e.advise(ev)
}

// AddRate adds how far the learning rate was lowered during a training with the given records, and whether held-out rows still gained.
// [Evaluator.AddTroubles] must follow.
func AddRate(ev *Evaluation, records []runlog.Record) {
	ev.lossTrend = findLossTrend(records)
	if factor := progress.RateOf(records).MeanFactor(); factor < 1 {
		ev.RateFactor = factor
	}
}

// slowedBelow is the mean factor of the learning rate below which a training has learnt much less than its schedule allows.
const slowedBelow = 0.5

// advise sets Advice and AdviceCodes: sentences about certain problems of the model and what to change, the most serious first. It
// also sets Cause and Findings.
func (e Evaluator) advise(ev *Evaluation) {
	var all []advice.Finding
	add := func(f advice.Finding) {
		if f.Code != "" {
			all = append(all, f)
		}
	}
	improving := e.stillImproving(ev)
	if improving.Code != "" || ev.betterBaseline() != nil || ev.findLeadingBaseline() != nil {
		add(e.describeUnusualRate(ev))
	}
	isPeriodic := slices.ContainsFunc(ev.DataFindings, func(t progress.Trouble) bool { return t.Key == model.CodePeriodic })
	if ev.failed() && !ev.Overfitted && !isPeriodic && e.imagesOnTemperatures() {
		add(e.addImageRemedies(advice.Warnf(codeImages, "a ladder of temperatures does not suit these images")))
	}
	if !isPeriodic {
		add(improving)
	}
	for _, t := range slices.Concat(ev.Troubles, ev.DataFindings) {
		add(progress.FindingOf(t))
	}
	// Where the rows are too few, a higher rate would only reach the overfitted weights sooner.
	if ev.RateFactor > 0 && ev.RateFactor < slowedBelow && !ev.Overfitted && (ev.Kept == nil || *ev.Kept == ev.Step) {
		add(advice.Warnf("low_rate", "the learning rate was lowered to %.2g times optimizer.lr on average, since the chains lagged behind the model", ev.RateFactor).
			With(": for a higher rate use ", keepingUp(e.Config)...))
	}
	add(e.describeCopies(ev))
	explained := len(all) > 0
	if ev.Outside != nil && *ev.Outside > 0.1 {
		add(advice.Warnf("samples_outside", "%.0f %% of the samples are far outside of all data", 100**ev.Outside).With(": use ", e.confineSamples(ev)...))
	}
	if ev.Overfitted {
		add(e.describeOverfitting(ev))
	}
	if best := ev.betterBaseline(); best != nil {
		f := advice.Warnf("behind_baseline", "a %s (%s) explains the test rows better by %.3f ± %.3f nats", best.Name, best.Setting, *best.Better, *best.StdErr)
		if ev.recommendBlend() != "" {
			f = f.With(": use ", advice.Set("model.blend", true))
		} else if !ev.Overfitted && !explained { // otherwise there is advice already
			f = f.With(": use ", e.moreLearning(ev)...)
		}
		add(f)
	}
	add(e.wrongShares(ev))
	add(e.describeClusterShares(ev))
	add(e.miscalibration(ev))
	if f := advice.Warnf("samples_detected", "%s", ev.detected()); f.Problem != "" {
		if len(all) == 0 {
			lead, better := e.recipe().betterSamples(ev)
			f = f.With(": do not use them in place of data; "+lead, better...)
		}
		add(f)
	}
	add(e.wrongMarginals(ev))
	add(ev.describeIdleNetwork())
	ev.Findings = e.findings(ev)
	ev.setAdvice(all)
}

func (e Evaluator) describeOverfitting(ev *Evaluation) advice.Finding {
	f := advice.Warnf("overfitted", "overfitted: held-out rows are %.2f ± %.2f nats less likely than training rows", *ev.Gap, *ev.GapError)
	if ev.TrainNLL != nil && ev.NLL != nil && ev.NLLDoubt == "" {
		f.Problem += fmt.Sprintf(" (NLL %.3f, and %.3f on training rows)", *ev.NLL, *ev.TrainNLL)
	}
	var r remedies
	if c := e.Config; c.Train.Patience == 0 && c.Data.Path != "" && e.Kind() == model.Plain && !e.HasImages() {
		const checks = 20
		r = remedies{advice.Set("train.patience", usualPatience).Say("to keep weights that do not overfit, set {}")}
		r.when(c.Evaluate.Every == 0, advice.Set("evaluate.every", max(1, ev.Step/checks)).After(" and "))
	}
	others := advice.Say("use more rows than %d, fewer steps than %d (evaluate.every shows where the test likelihood turns), smaller layers", e.Data.N(), ev.Step)
	return f.With("; ", append(r, others.After("; "), e.recipe().againstOverfitting(ev))...)
}

// findings returns [Evaluation.Findings].
func (e Evaluator) findings(ev *Evaluation) []string {
	codes := []string{}
	// Boosted trees and averaged mixtures usually leave nothing to a network.
	if e.Table().Transform().Corrected() || e.Kind() == model.Conditional && e.Contexts().CorrectsMixture() {
		codes = append(codes, "strong_base")
	}
	if ev.findLeadingBaseline() != nil {
		codes = append(codes, "baseline_leads")
	}
	if ev.recommendBlend() != "" {
		codes = append(codes, codeBlendLeads)
	}
	return codes
}

const codeRate = "learning_rate"

// describeUnusualRate returns the advice for a model that has learnt too little at a rate far from the default; the zero value at a usual
// rate, and if the default is not known.
func (e Evaluator) describeUnusualRate(ev *Evaluation) (none advice.Finding) {
	const farFactor = 3
	const largestUsualBatch = 512 // Beyond it, a good rate grows with the square root of the batch.
	growth := math.Sqrt(max(1, float64(e.Config.Train.Batch)/largestUsualBatch))
	rate, usual := e.Config.Optimizer.LR.Highest(), e.Config.Recipe().UsualRate
	const problem = "the learning rate of %g is far %s the default, which begins at %g, and the model has learnt too little"
	switch {
	case usual > 0 && rate > farFactor*growth*usual:
		return advice.Warnf(codeRate, problem, rate, "above", usual).With(": use ", advice.Smaller("optimizer.lr", usual).OnlyIn(advice.Train))
	case rate < usual/farFactor && !ev.Overfitted: // A higher rate would only overfit sooner.
		return advice.Warnf(codeRate, problem, rate, "below", usual).With(": use ", advice.Larger("optimizer.lr", usual).OnlyIn(advice.Train))
	}
	return none
}

// moreLearning returns the settings to change for a model that is not trained enough.
func (e Evaluator) moreLearning(ev *Evaluation) remedies {
	c := e.Config
	if f := e.describeUnusualRate(ev); f.Code != "" {
		return f.Remedies
	}
	if r := e.insteadOfMoreSteps(ev); r != nil {
		return r
	}
	r := remedies{e.moreSteps()}
	r.when(c.Optimizer.LR.Kind == "constant", advice.Say("an optimizer.lr that falls over the run, as the default does").After(" and "))
	larger := "wider layers"
	if _, coupling := e.Network.(models.Coupling); coupling {
		larger = "a larger model"
	}
	r = append(r, advice.Say("then %s", larger).After(", "))
	isConditional := e.Kind() == model.Conditional // Each row of a batch then has one ladder.
	r.when(isConditional, advice.More("train.batch", c.Train.Batch).Say("a larger {} than %d", c.Train.Batch).After(" or "))
	r.when(!isConditional && c.Loss.Chains(), advice.More("tempering.chains", c.Tempering.Chains).After(" or "))
	return r
}

// NewWatch returns a watch of a training that continues after the given records. Its advice fits the experiment, which may be nil.
func NewWatch(cfg *experiment.Config, before []runlog.Record) *progress.Watch {
	return progress.NewWatch(progress.Remedies{
		Frozen:   unfreezing(cfg),
		Astray:   confining(cfg),
		Diverged: func(rate float64) []advice.Remedy { return stabilising(cfg, rate) },
	}, before)
}
