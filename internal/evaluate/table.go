package evaluate

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/baseline"
	"github.com/kelvin-ebm/kelvin/internal/fit/detection"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// tableRecipe evaluates a network that corrects a Gaussian mixture.
type tableRecipe struct{ plainRecipe }

func (e tableRecipe) describe(ev *Evaluation) {
	q := e.model.Mixture
	k := len(q.Weights) - min(1, valueOrZero(e.model.Config.Model.Components)) // without the component for gross outliers
	ev.Base = fmt.Sprintf("a mixture of %d normal distributions", k)
	if k == 1 {
		ev.Base = "a normal distribution"
	}
	if q.Discrete != nil {
		ev.Base += " with a tree of the discrete columns"
	}
	if t := e.model.Table().Transform(); t.Corrected() {
		ev.Base += fmt.Sprintf(", with %d boosted trees", len(t.Correction.Trees))
	}
	if t := e.model.Table().Transform(); t != nil {
		for _, n := range t.Numbers {
			ev.Transforms = append(ev.Transforms, string(n.Kind))
		}
	}
	e.describeRules(ev)
}

func (e tableRecipe) cost() chainCost {
	c := e.plainRecipe.cost()
	c.quadrature = e.integrable()
	return c
}

// integrable reports whether log Z can be computed on a grid: in one or two dimensions, unless the density has discrete columns, rules, trees, or
// peaks that are much narrower than the data.
func (e tableRecipe) integrable() bool {
	const finestOnGrid = 0.02 // standard deviations of a column
	if e.model.Data.Dim > model.MaxQuadratureDim || e.model.Mixture.Discrete != nil || e.model.Table().Rules() != nil || e.model.Table().Transform().Corrected() {
		return false
	}
	whole, narrowest := e.model.Mixture.Moments().Std, math.Inf(1)
	for _, factor := range e.model.Mixture.Factors {
		for j, s := range whole {
			at := j
			if len(factor) > len(whole) {
				at = j*len(whole) + j
			}
			narrowest = min(narrowest, factor[at]/s)
		}
	}
	return narrowest > finestOnGrid
}

func (e tableRecipe) directLikelihood(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, l engine.Learner, _ float64) error {
	return errors.Join(e.quadratureLikelihood(ev, l), e.importanceLikelihood(ctx, b, w, ev, l))
}

// quadratureLikelihood sets the NLL if the density of the states can be integrated on a grid.
func (e tableRecipe) quadratureLikelihood(ev *Evaluation, l engine.Learner) error {
	if !e.integrable() {
		return nil
	}
	nll, err := e.quadrature(ev, l)
	if err == nil && (e.model.Table().Transform() != nil || e.model.Test.Blocks != nil || e.model.Test.Weights != nil) { // with the Jacobian, the weights, and an error over blocks
		nll.NLL, nll.StdErr, err = e.evaluator.nllWith(nll.LogZ, l)
	}
	if err == nil {
		e.evaluator.setNLL(ev, "quadrature", nll.NLL, nll.LogZ, nll.StdErr)
	}
	return err
}

// monitor uses importance sampling from the mixture. Chains would miss the same wells as in the training.
func (e tableRecipe) monitor(ctx context.Context, m *Monitor, b *backend.Backend, w model.Snapshot, _ engine.Learner) ([]runlog.Value, error) {
	if m.draws == nil {
		m.draws = e.evaluator.drawsOfMixture(drawsInTraining)
	}
	g, err := m.draws.gain(ctx, e.model, b, w.Theta)
	if err != nil {
		return nil, err
	}
	optimism := 0.0
	if t := e.model.Table().Transform(); t != nil && t.Optimism > 0 {
		optimism = t.Optimism
		g.gain -= optimism * max(0, m.draws.sharpening(e.model, g.drawn))
	}
	g.gain = beyondRounding(g.gain, g.gainErr)
	out := e.evaluator.nllValues(e.nllOfBase()+optimism-g.gain, g.doubt != "")
	if g.doubt == "" && !math.IsNaN(g.gainErr) {
		out = append(out, runlog.Value{Key: GainKey, Number: g.gain}, runlog.Value{Key: GainStdErrKey, Number: g.gainErr})
	}
	return append(out, runlog.Value{Key: logZKey, Number: g.logZ}, runlog.Value{Key: logZStdErrKey, Number: g.logZErr}), nil
}

func (e tableRecipe) fitBaselines(ctx context.Context, clean *datasets.Dataset, test []float64, steps int) ([]baseline.Estimate, error) {
	if e.model.Mixture.Discrete != nil || e.model.Table().Rules().Restricts() { // normal distributions cannot compete for indicators, and know no rules
		return nil, nil
	}
	rows, remark := clean, ""
	if e.model.Table().Transform() != nil { // the test rows are states too
		rows, remark = e.model.Data, ", on the transformed columns"
	}
	train, o := e.evaluator.baselineRows(rows, steps)
	out, err := e.evaluator.standardBaselines(ctx, train, test, o, false)
	for i := range out {
		out[i].Setting += remark
	}
	return out, err
}

func (e tableRecipe) builtInBaseline() (baseline.Estimate, func([]float64) float64) {
	setting := ownBase
	if e.model.Table().Transform().Corrected() {
		setting += " and its trees"
	}
	return baseline.Estimate{Name: baseline.MixtureName, Setting: setting}, e.model.Mixture.LogProb
}

func (e tableRecipe) annotateLikelihood(_ context.Context, _ *backend.Backend, _ model.Snapshot, ev *Evaluation) error {
	if ev.NLLKind == "bridge" && e.model.Table().Rules().Restricts() && ev.NLLDoubt == "" {
		ev.NLLDoubt = "the ladder's log Z includes rows that break the rules, and the network is too far from its mixture for importance sampling: use model.bound: 5"
	}
	if ev.NLLKind == "bridge" && e.model.Table().Transform().Corrected() && ev.NLLDoubt == "" {
		ev.NLLDoubt = "the ladder's log Z lacks the trees, and the network is too far from its mixture for importance sampling: use model.bound: 5, or model.trees: 0"
	}
	if slices.ContainsFunc(e.model.Test.Gaps, func(missing []bool) bool { return missing != nil }) {
		ev.Notes = append(ev.Notes, "test rows have missing values: the likelihood is that of their known cells; in pictures and distances the others are drawn from the mixture")
	}
	return nil
}

func (e tableRecipe) cells() int {
	if t := e.model.Table().Transform(); t != nil {
		return len(t.Numbers) + len(t.Categories)
	}
	return e.plainRecipe.cells()
}

// detectionInput makes the indicators of a category one column. The test rows of a small table are too few to learn its relations from,
// so training rows help.
func (e tableRecipe) detectionInput(s *model.Samples) detectionInput {
	if e.model.Table().Transform() == nil {
		return e.plainRecipe.detectionInput(s)
	}
	in := detectionInput{states: s.X, withTrainingRows: true}
	cells := (&ask.Model{Data: e.model.Data}).Cells()
	var isCategory []bool
	for _, j := range subset.Random(len(cells), nil, maxDetectionColumns, e.model.Config.Seed) {
		in.columns = append(in.columns, cells[j])
		in.names = append(in.names, cells[j].Name)
		isCategory = append(isCategory, cells[j].Values != nil)
	}
	e.asDelivered(&in, s)
	isCategory = append(isCategory, make([]bool, len(in.differences))...)
	in.bins = func(rows []float64, _ float64) detection.Bins { return detection.NewTableBins(rows, isCategory) }
	return in
}

func (e tableRecipe) againstOverfitting(ev *Evaluation) advice.Remedy {
	if e.model.Table().Transform() == nil {
		return e.plainRecipe.againstOverfitting(ev)
	}
	return regularising(e.model.Config) // transformed columns take no noise
}

func (e tableRecipe) betterSamples(*Evaluation) (lead string, _ remedies) {
	if limit := valueOrZero(e.model.Config.Model.Components); limit > 0 && len(e.model.Mixture.Weights) > limit {
		return "try ", remedies{advice.More("model.components", limit), advice.Say("fewer columns")}
	}
	return "try ", remedies{advice.Say("more rows"), advice.Set("data.leave_out", nil).Say("leave out columns that others determine")}
}
