package evaluation

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/run/progress"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Estimate is the result of a baseline that was fitted to the training rows, for the same test rows as the model.
type Estimate struct {
	Name    string   `json:"name"`    // "kernel density estimate", "Gaussian mixture", "Gaussian" or "model of independent sites"
	Setting string   `json:"setting"` // selected settings, in words
	NLL     float64  `json:"nll"`     // mean −log p(x) over the test rows, in nats
	Better  *float64 `json:"better"`  // how much better than the model it is, in nats per row; negative if it is worse; null without an NLL of the model
	StdErr  *float64 `json:"std_err"` // of Better, over the rows and with the error of log Z
}

// generalisation is the difference between the mean energies of held-out and training rows. It equals the difference of the log-likelihoods
// and does not need log Z.
type generalisation struct {
	gap, stdErr float64
	// trainedStateOf is the network's part of the difference, and learntErr its error. It is all of it, unless a mixture as the base was already
	// selected with held-out rows.
	learnt, learntErr float64
}

// sure is the number of standard errors at which a difference counts as certain.
const sure = 3

// overfitted reports whether the difference is certainly larger than in a normal fit, for which a tenth of a nat times the root of the
// dimension is allowed.
func (g generalisation) overfitted(dim int) bool {
	return g.learnt-sure*g.learntErr > 0.1*math.Sqrt(float64(dim))
}

// expectsGap reports whether a large generalisation gap is normal. A Potts model of a protein has hundreds of parameters for each sequence,
// and a gap of tens of nats at the penalty that is best for held-out rows. It only counts as overfitted if its baseline is better.
func (p *Parts) expectsGap() bool { return p.family() && p.Config.Loss.L2 > 0 }

// generalise compares the energies of training and test rows. It uses at most as many training rows as test rows, or 1000.
func (p *Parts) generalise(l engine.Learner, testEnergy weighed) (g generalisation, train float64, err error) {
	if len(testEnergy.values) < 2 {
		return g, 0, errors.New("generalisation gap: 1 test row, want at least 2")
	}
	energy, err := p.rowEnergies(l, p.Data, max(len(testEnergy.values), 1000))
	if err != nil {
		return g, 0, err
	}
	train, trainErr := energy.mean()
	test, testErr := testEnergy.mean()
	g.gap, g.stdErr = test-train, math.Hypot(testErr, trainErr)
	g.learnt, g.learntErr = g.gap, g.stdErr
	if p.Mixture != nil {
		train, trainErr := p.aboveMixture(p.Data, energy).mean()
		test, testErr := p.aboveMixture(p.Test, testEnergy).mean()
		g.learnt, g.learntErr = test-train, math.Hypot(testErr, trainErr)
	}
	if math.IsNaN(g.gap+g.stdErr) || math.IsInf(g.gap+g.stdErr, 0) {
		return g, train, fmt.Errorf("energies of the rows have the mean %v, those of test rows %v: no comparison of the two", train, test)
	}
	return g, train, nil
}

// spread returns at most n evenly spaced rows, since toy sets may be sorted.
func spread(d *datasets.Dataset, n int) []float64 {
	if d.N() <= n {
		return all(d)
	}
	out := make([]float64, 0, n*d.Dim)
	for i := range n {
		out = append(out, d.Row(i*d.N()/n)...)
	}
	return out
}

// judge measures overfitting, and compares the model with baselines; see [Parts.compare] for clean.
func (p *Parts) judge(ctx context.Context, ev *Evaluation, l engine.Learner, clean *datasets.Dataset) error {
	if p.field() != nil || p.NoLaw {
		return nil
	}
	energy, err := p.rowEnergies(l, p.Test, p.Test.N())
	if err != nil {
		return err
	}
	g, train, err := p.generalise(l, energy)
	if err != nil {
		return err
	}
	ev.Gap, ev.GapError, ev.Overfitted = &g.gap, &g.stdErr, g.overfitted(p.Data.Dim) && !p.expectsGap()
	if ev.LogZ == nil {
		return nil
	}
	ev.TrainNLL = new(train + *ev.LogZ)
	err = p.compare(ctx, ev, energy, clean)
	if ev.better() != nil {
		ev.Overfitted = g.overfitted(p.Data.Dim)
	}
	return err
}

// trueNLL returns −log p under the data's own distribution for n evenly spaced test rows; nil if it is not known.
func (p *Parts) trueNLL(n int) []float64 {
	distribution := p.Test.Law
	if distribution == nil || distribution.LogDensity == nil || !p.Test.Affine.Identity() {
		return nil
	}
	rows := spread(p.Test, n)
	out := make([]float64, 0, n)
	for at := 0; at < len(rows); at += p.Test.Dim {
		out = append(out, -distribution.LogDensity(rows[at:at+p.Test.Dim]))
	}
	return out
}

// Trouble adds the problems at the end of the training to an evaluation.
func (p *Parts) Trouble(ev *Evaluation, lasting []Trouble) {
	ev.Troubles = lasting
	ev.Advice = p.advise(ev)
}

// advise returns sentences about certain problems of the model and what to change, the most serious first.
func (p *Parts) advise(ev *Evaluation) (out []string) {
	for _, t := range ev.Troubles {
		out = append(out, progress.Sentence(t.Text))
	}
	if ev.Outside != nil && *ev.Outside > 0.1 {
		out = append(out, fmt.Sprintf("%.0f %% of the samples are far outside of all data: use %s.", 100**ev.Outside, confining(p.Config)))
	}
	c := p.Config
	if ev.Overfitted {
		text := fmt.Sprintf("Overfitted: held-out rows are %.2f ± %.2f nats less likely than training rows", *ev.Gap, *ev.GapError)
		if ev.TrainNLL != nil && ev.NLL != nil && ev.NLLDoubt == "" {
			text += fmt.Sprintf(" (NLL %.3f, and %.3f on training rows)", *ev.NLL, *ev.TrainNLL)
		}
		remedy := ev.moreNoise(c.Loss.DataNoise)
		if p.sites != nil || p.transform != nil || p.noisy() != nil { // the first two can have no noise, and noise levels have their own key
			remedy = regularising(c)
		}
		out = append(out, text+fmt.Sprintf("; use more rows than %d, fewer steps than %d (evaluate.every shows where the test likelihood turns), smaller layers, or %s.",
			p.Data.N(), ev.Step, remedy))
	}
	if e := ev.better(); e != nil {
		text := fmt.Sprintf("A %s (%s) explains the test rows better by %.3f ± %.3f nats", e.Name, e.Setting, *e.Better, *e.StdErr)
		if !ev.Overfitted && len(ev.Troubles) == 0 { // otherwise there is advice already
			text += ": use " + p.moreLearning()
		}
		out = append(out, text+".")
	}
	if text := ev.detected(); text != "" {
		if len(out) == 0 {
			text += ": do not use them in place of data; " + p.betterSamples(ev)
		}
		out = append(out, progress.Sentence(text))
	}
	return out
}

// betterSamples returns the remedy for samples that are unlike the data.
func (p *Parts) betterSamples(ev *Evaluation) string {
	c := p.Config
	switch {
	case p.noisy() != nil && ev.Detection != nil && *ev.Detection <= easyAUROC: // the noisy states are right
		return fmt.Sprintf("noise of %.3g hides the detail: remove extreme values from the data, or try a smaller tempering.sigma_min than %g",
			p.noisy().SigmaMin, c.Tempering.SigmaMin)
	case p.Mixture != nil && numberOf(c.Model.Components) > 0 && len(p.Mixture.Weights) > *c.Model.Components:
		return fmt.Sprintf("try more model.components than %d, or fewer columns", *c.Model.Components)
	case p.Mixture != nil:
		return "try more rows, or leave out columns that others determine (data.leave_out)"
	}
	return "try " + p.moreLearning()
}

// moreLearning returns the settings to change for a model that is not trained enough.
func (p *Parts) moreLearning() string {
	c := p.Config
	rate, usual := c.Optimizer.LR, c.UsualRate()
	if rate.Start > 3*usual.Start {
		return fmt.Sprintf("a smaller optimizer.lr than %g, such as the default, which begins at %g", rate.Start, usual.Start)
	}
	falling := ""
	if rate.Kind == "constant" {
		falling = " and an optimizer.lr that falls over the run, as the default does"
	}
	larger := "wider layers"
	if _, coupling := p.Network.(models.Coupling); coupling {
		larger = "a larger model"
	}
	text := fmt.Sprintf("more train.steps than %d%s, then %s", p.Steps, falling, larger)
	if c.Loss.Chains() {
		text += fmt.Sprintf(" or more tempering.chains than %d", c.Tempering.Chains)
	}
	return text
}

// moreNoise recommends a noise for the training rows that prevents overfitting: half of the kernel width of a kernel density estimate. With
// the full width, a model that memorises the rows would be this estimate.
func (ev *Evaluation) moreNoise(now float64) string {
	if ev.noise > now {
		return fmt.Sprintf("loss.data_noise of %.2g", ev.noise)
	}
	return fmt.Sprintf("loss.data_noise above %.2g", now)
}

// learntNoise is the standard deviation of the noise that the loss adds to the rows, so that the model learns it too.
func (p *Parts) learntNoise() float64 {
	l := p.Config.Loss
	return math.Hypot(l.DataNoise, max(l.Sigma.Start, l.Sigma.End, numberOf(l.SigmaMin)))
}

// outside returns the share of samples that are far outside of the range of the data, which have noise of a given standard deviation. The
// distance from the range is measured in each coordinate in units of its width, which includes three deviations of the noise on each side.
// Coordinates count if it exceeds 1, and a sample is far if their squares add up to a tenth of the dimension: a single odd pixel does not.
func outside(samples []float64, data *datasets.Dataset, noise float64) float64 {
	dim, read := data.Dim, augmented(data)
	lo, hi, row := slices.Clone(data.Row(0)), slices.Clone(data.Row(0)), make([]float64, dim)
	for _, i := range impression(data) {
		read(row, i)
		for j, v := range row {
			lo[j], hi[j] = min(lo[j], v), max(hi[j], v)
		}
	}
	widest := 0.0
	for j := range lo {
		lo[j], hi[j] = lo[j]-3*noise, hi[j]+3*noise
		widest = max(widest, hi[j]-lo[j])
	}
	far := 0
	for sample := range slices.Chunk(samples, dim) {
		squares := 0.0
		for j, v := range sample {
			if beyond := max(lo[j]-v, v-hi[j]) / max(hi[j]-lo[j], 0.1*widest); beyond > 1 {
				squares += beyond * beyond
			}
		}
		if squares > float64(dim)/10 {
			far++
		}
	}
	return float64(far) / float64(len(samples)/dim)
}

// CheckPatience returns an error if train.patience waits for a likelihood that cannot be computed.
func (p *Parts) CheckPatience() error {
	n := p.Config.Train.Patience
	switch {
	case n == 0 || p.Missing != nil: // reported elsewhere
		return nil
	case p.judged().N() == 0:
		return fmt.Errorf("train.patience: %d, but no rows are held out for validation, use data.test_fraction or data.validation_fraction above 0", n)
	case p.field() != nil || p.NoLaw:
		return fmt.Errorf("train.patience: %d, but what loss.kind: %s teaches has no likelihood, want 0", n, p.Config.Loss.Kind)
	}
	return nil
}

// judging returns parts whose test rows are those that judge the training while it runs.
func (p *Parts) judging() *Parts {
	out := *p
	out.Test = p.judged()
	return &out
}

// judged returns these rows: those of data.validation_fraction, or else the test rows.
func (p *Parts) judged() *datasets.Dataset {
	if p.Data.Validation != nil {
		return p.Data.Validation
	}
	return p.Test
}
