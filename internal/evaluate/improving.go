package evaluate

import (
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file tells whether a training has ended while it still improved. Every curve is flat where the learning rate ends, so it compares
// the final weights with those of half of the steps.

const (
	codeImproving = "still_improving"
	// minLateGain is worth a longer training, in nats a row. One of at most shortSteps may be on a plateau, and is cheap to continue.
	minLateGain, minGainOfShort = 0.05, 0.015
	shortSteps                  = 1500
	// maxGainRows limits the test rows, and the samples, whose energies are compared.
	maxGainRows = 4000
	// The largest importance weights, a share of truncatedShare, are lowered to the next one. That can only lower the gain.
	truncatedShare = 0.01
	// longerBy is the factor of the steps in the advice.
	longerBy = 3
)

// LateGain is how much the mean log-likelihood of test rows has risen since an earlier step, in nats.
type LateGain struct {
	Since  int     `json:"since"`
	Nats   float64 `json:"nats"`
	StdErr float64 `json:"std_err"`
}

// MeasuresLateGain reports whether [Evaluator.AddLateGain] suits an evaluation: that of a user's plain energy, or of one with a budget of
// steps, with samples of the last weights.
func (e Evaluator) MeasuresLateGain(ev *Evaluation) bool {
	c := e.Config
	switch {
	case e.Kind() != model.Plain && e.Kind() != model.Discrete, !c.Model.FromFile() && !e.Own && !c.Train.KeepLatest:
		return false
	case !c.Loss.Tempered() && !c.Recipe().IsPlain || !c.Sampler.Adjusted(), ev.Kept != nil && *ev.Kept != ev.Step:
		return false
	}
	return ev.samples != nil && len(ev.samples.X) > e.Data.Dim && e.Test.N() > 1 && ev.Withheld == ""
}

// AddLateGain compares the learner's weights with earlier ones. [Evaluator.AddTroubles] must follow.
func (e Evaluator) AddLateGain(ctx context.Context, b *backend.Backend, l engine.Learner, earlier model.PastModel, ev *Evaluation) error {
	theta, err := l.Theta()
	if err != nil {
		return err
	}
	dim, n := e.Data.Dim, min(e.Test.N(), maxGainRows)
	rows, test := make([]float64, n*dim), weighted{blocks: e.Test.Blocks.Evenly(n)}
	for i := range n {
		at := i * e.Test.N() / n
		e.Test.ReadRow(rows[i*dim:(i+1)*dim], at)
		if e.Test.Weights != nil {
			test.weights = append(test.weights, e.Test.Weights[at])
		}
	}
	rows = append(rows, backend.To64(rng.Evenly(ev.samples.X, dim, maxGainRows))...)
	var compiled engine.Programs
	defer compiled.Close()
	network := e.Spec().Network // The base cancels.
	fallen, _, err := engine.AtPointsAgain(ctx, b, &compiled, network, earlier.Theta, rows, false)
	if err != nil {
		return err
	}
	now, _, err := engine.AtPointsAgain(ctx, b, &compiled, network, theta, rows, false)
	if err != nil {
		return err
	}
	floats.Sub(fallen, now)
	test.values = fallen[:n]
	if gain, stdErr := likelihoodGain(test, fallen[n:]); !math.IsNaN(gain+stdErr) && !math.IsInf(gain+stdErr, 0) {
		ev.LateGain = &LateGain{earlier.Step, gain, stdErr}
	}
	return nil
}

// likelihoodGain returns the rise of the mean log-likelihood from how far the energy has fallen at test rows, and at samples of the later
// model. These give the ratio of the two Z by truncated importance sampling (Ionides 2008).
func likelihoodGain(atRows weighted, atSamples []float64) (gain, stdErr float64) {
	lowest := slices.Sorted(slices.Values(atSamples))[int(truncatedShare*float64(len(atSamples)))]
	ratios := make([]float64, len(atSamples))
	for i, fallen := range atSamples {
		ratios[i] = math.Exp(min(0, lowest-fallen))
	}
	mean, meanErr := atRows.mean()
	ratio, ratioErr := weighted{values: ratios}.meanOverRows()
	return mean + math.Log(ratio) - lowest, math.Hypot(meanErr, ratioErr/ratio)
}

// stillImproving returns the advice to continue the training; the zero value if that is not known to help.
func (e Evaluator) stillImproving(ev *Evaluation) (none advice.Finding) {
	g, worthwhile := ev.LateGain, minLateGain
	if ev.Step <= shortSteps {
		worthwhile = minGainOfShort
	}
	if g == nil || g.Nats < max(worthwhile, 2*g.StdErr) || ev.Overfitted || len(ev.Troubles) > 0 {
		return none
	}
	longer := advice.Set("train.steps", longerBy*ev.Step).OnlyIn(advice.Resume)
	switch {
	case ev.Step < e.Steps && ev.Kept != nil: // Early stopping has ended it, after a longer time without a gain.
		return none
	case ev.Step == e.Steps && e.Config.Recipe().SecondPhase > 0 && !e.Config.Train.AllSteps: // Validation has set its length.
		return none
	case ev.Step < e.Steps:
		longer = advice.Set("resume", true)
	case e.Config.Train.MaxTime > 0 && len(e.Config.Optimizer.Cooldown) > 0:
		longer = advice.Set("train.max_time", math.Ceil(longerBy*e.Config.Train.MaxTime)).OnlyIn(advice.Resume)
	case e.Config.Train.Epochs > 0:
		longer = advice.Set("train.epochs", longerBy*e.Config.Train.Epochs).OnlyIn(advice.Resume)
	}
	return advice.Warnf(codeImproving, "the training ended while it still improved: test rows gained %.2f ± %.2f nats from step %d to %d",
		g.Nats, g.StdErr, g.Since, ev.Step).With(". To continue it, train again with ", longer)
}

// A lossTrend says what the loss or the NLL of held-out rows did in the second half of a training.
type lossTrend int

const (
	trendUnknown lossTrend = iota
	trendFalling
	trendLevel // or rising
)

// readCheck returns the loss or the NLL of held-out rows in a record, and the least fall from there that is worth more steps.
func readCheck(rec runlog.Record) (loss, margin float64, isCheck bool) {
	const worthwhileShare = 0.01 // of a field's loss, most of which no field can remove
	if loss, isCheck = rec.Number(LossKey); isCheck {
		return loss, worthwhileShare * math.Abs(loss), true
	}
	loss, isCheck = rec.Number(NLLKey)
	margin = minGainOfShort
	if stdErr, has := rec.Number(logZStdErrKey); has {
		margin = max(margin, 2*math.Sqrt2*stdErr)
	}
	return loss, margin, isCheck
}

// findLossTrend compares the last check of a training with the latest one of its first half. The untrained weights show nothing.
func findLossTrend(records []runlog.Record) lossTrend {
	lastStep, last, lowest := -1, 0.0, math.Inf(1)
	for _, rec := range slices.Backward(records) {
		loss, margin, isCheck := readCheck(rec)
		switch {
		case !isCheck || rec.Step == 0:
			continue
		case lastStep < 0:
			lastStep, last = rec.Step, loss
		case 2*rec.Step <= lastStep:
			if last < loss-margin && last < lowest+margin {
				return trendFalling
			}
			return trendLevel
		}
		lowest = min(lowest, loss)
	}
	return trendUnknown
}

// findGainTrend returns what held-out rows say of further steps: by [Evaluation.LateGain], or else by the checks of the training.
func (e Evaluator) findGainTrend(ev *Evaluation) lossTrend {
	const negligibleGain = 0.01
	c, g := e.Config, ev.LateGain
	hasStopped := c.Train.KeepLatest && ev.Step < e.Steps && ev.Step%max(1, c.Evaluate.Every) == 0
	switch {
	case ev.Kept != nil && (*ev.Kept < ev.Step || hasStopped): // Validation has rejected the last weights, or has ended the training.
		return trendLevel
	case c.Loss.Kind == "custom" && c.Model.IsField() && c.Train.Patience == 0: // Its loss may rise while the model improves.
		return trendFalling
	case g == nil && ev.lossTrend == trendUnknown && c.Train.Patience > 0 && ev.Step < c.Evaluate.Every:
		return trendFalling // It was cut short before its first check, and the checks will end a longer one in time.
	case g == nil:
		return ev.lossTrend
	case g.Nats > g.StdErr && (g.Nats > negligibleGain || ev.Step <= shortSteps):
		return trendFalling
	}
	return trendLevel
}

// insteadOfMoreSteps returns the remedies for a poor model whose held-out rows are not known to gain from more steps; else nil. All advice
// to train longer asks it first.
func (e Evaluator) insteadOfMoreSteps(ev *Evaluation) (r remedies) {
	const checks = 12
	c, trend := e.Config, e.findGainTrend(ev)
	if trend == trendFalling {
		return nil
	}
	r.when(c.Loss.Teaches() == losses.Descent && c.Loss.Coupling.Kind == "independent", advice.Set("loss.coupling", "exact_ot").Explain("whose paths seldom cross"))
	r.when(c.Loss.Kind == "persistent_cd" && c.Recipe().IsPlain && c.Tempering.Reference != "mixture",
		advice.Set("loss.kind", "parallel_tempering_cd").Explain("whose chains pass between modes"))
	hasWorsened := ev.Kept != nil && *ev.Kept <= ev.Step/2
	r.when(hasWorsened && c.Recipe().IsPlain && (c.Loss.Kind == "score_matching" || c.Loss.Kind == "sliced_score_matching"),
		advice.Set("loss.kind", "parallel_tempering_cd").Explain("since this loss has made held-out rows less likely"))
	moreRows := advice.Say("more rows than %d", e.Data.N())
	if trend == trendLevel {
		return append(r, moreRows, advice.Say("another network, since further steps hardly helped on held-out rows"))
	}
	canCheck := model.IsValidatedByLoss(e.Model) || e.recipe().whyNoLikelihood() == ""
	if every := max(1, ev.Step/checks); canCheck && (c.Evaluate.Every == 0 || c.Evaluate.Every > max(every, ev.Step/2)) {
		check := advice.Set("evaluate.every", every).Explain("which shows whether held-out rows still gain")
		if ev.Step <= shortSteps { // A longer one is cheap, and saves the training that would only measure.
			return append(r, e.moreSteps(), check.After(" and "))
		}
		return append(r, check)
	}
	return append(r, moreRows, advice.Say("another network"))
}

// confineSamples returns the remedies for samples that leave the data. Those of a flow or of noise levels do so if it has learnt too little.
func (e Evaluator) confineSamples(ev *Evaluation) remedies {
	c := e.Config
	if !c.Sampler.IsFlow() && !c.Tempering.OnNoise() {
		return confining(c)
	}
	if instead := e.insteadOfMoreSteps(ev); instead != nil {
		return append(confining(c), instead...)
	}
	return append(remedies{e.moreSteps()}, confining(c)...)
}

func (e Evaluator) moreSteps() advice.Remedy {
	if epochs := e.Config.Train.Epochs; epochs > 0 {
		return advice.More("train.epochs", epochs)
	}
	return advice.More("train.steps", e.Steps)
}
