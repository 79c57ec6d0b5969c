package evaluate

import (
	"context"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// mixtureDraws has states of a mixture for measuring log Z. They are the same for all measurements in a training, so that these can be compared.
type mixtureDraws struct {
	x          []float64        // [n·dim]
	logWeights []float64        // [n], of the trees; 0 without them
	logBase    []float64        // see sharpening
	programs   *engine.Programs // of the network; the owner of the draws closes them
}

// Numbers of draws for log Z. Those that trees weigh take longer, and still give it to about 0.005 nats.
const drawsInTraining, drawsAtEnd, weightedDrawsAtEnd = 40_000, 200_000, 45_000

// byImportance is the [Evaluation.NLLKind] of a log Z from draws of the mixture.
const byImportance = "importance"

// drawsOfMixture returns n draws that keep the rules, or fewer if they are long.
func (e Evaluator) drawsOfMixture(n int) *mixtureDraws {
	dim, stream := e.Data.Dim, rng.New(e.Config.Seed, rng.Evaluate, uint64(n), 4)
	d := &mixtureDraws{x: make([]float64, min(n, max(10_000, subset.MaxBlock/dim))*dim), programs: &engine.Programs{}}
	d.logWeights = e.Table().DrawBase(stream, d.x)
	return d
}

// networkGain compares a network f with the base q to which it is added, the mixture with its rules and trees, in nats.
type networkGain struct {
	logZ, logZErr float64   // log E[exp(−f)] under q, with its standard error
	gain, gainErr float64   // mean of log p − log q over the test rows, with its standard error over these
	doubt         string    // why log Z is not reliable; "" if it is
	drawn         []float64 // f at the draws
}

// maxDrawShare is the largest share of Z that one more draw may have, at the lowest f that is known or possible. A well that n draws miss
// has a probability of about 1/n under q, so this is the share of the mass that can hide in it.
const maxDrawShare = 0.05

// gain measures the network with the weights theta. m must have states as its rows, see [model.Model.Encoded].
func (d *mixtureDraws) gain(ctx context.Context, m *model.Model, b *backend.Backend, theta []float32) (g networkGain, err error) {
	network := func(x []float64) (f []float64) {
		if err == nil && len(x) > 0 {
			f, _, err = engine.AtPointsAgain(ctx, b, d.programs, m.Network.(models.Energy), theta, x, false)
		}
		return f
	}
	drawn, test, lowest := network(d.x), network(subset.All(m.Test)), math.Inf(1)
	bound := valueOrZero(m.Config.Model.Bound)
	if bound > 0 {
		lowest = -bound
	} else if rows := network(subset.Evenly(m.Data, model.MaxEncodedRows)); len(rows) > 0 { // a network digs its wells where rows are
		lowest = slices.Min(rows)
	}
	if err != nil {
		return g, err
	}
	logs := floats.ScaleTo(make([]float64, len(drawn)), -1, drawn)
	factors, top := importance.Relative(logs)
	mean, stdErr := d.mean(factors)
	g.logZ, g.logZErr, g.drawn = top+math.Log(mean), stdErr/mean, drawn
	mean, g.gainErr = weighted{values: test, weights: m.Test.Weights, blocks: m.Test.Blocks}.mean()
	if g.gain = -mean - g.logZ; math.IsNaN(g.gain) || math.IsInf(g.gain, 0) {
		return g, fmt.Errorf("log Z is %v, and the mean of the network over the test rows %v: no likelihood", g.logZ, mean)
	}
	depth := max(-lowest, top) - g.logZ
	switch {
	case math.Exp(depth) > maxDrawShare*float64(len(drawn)):
		g.doubt = fmt.Sprintf("the network may have wells of %.3g nats, whose mass %d draws of the mixture cannot measure: use model.bound: 5, or a larger loss.energy_penalty", depth, len(drawn))
	case !(g.logZErr < 0.05) || bound == 0 && g.logZErr >= 1e-3 && importance.HasHeavyTail(logs): // bounded weights have no tail
		g.doubt = "the model is far from its mixture"
	}
	return g, nil
}

// mean returns the self-normalised estimate of the mean of values [n] at the draws under the base, with its standard error.
func (d *mixtureDraws) mean(values []float64) (mean, stdErr float64) {
	if !slices.ContainsFunc(d.logWeights, func(l float64) bool { return l != 0 }) {
		return sampling.MeanAndError(values)
	}
	return weighted{values: values, weights: importance.Normalise(d.logWeights).Shares}.mean()
}

// sharpening returns the slope of −f on the log density of the base, given f at the draws.
//
// A base that has seen the validation rows gives them a log density that is too high by its optimism, as if they were drawn from a power of
// it above 1. A network that only sharpens the base would seem to gain there: to first order, the optimism times this slope.
func (d *mixtureDraws) sharpening(m *model.Model, f []float64) float64 {
	const maxDraws = 4000
	n, dim := min(maxDraws, len(f)), m.Data.Dim
	for i := len(d.logBase); i < n; i++ {
		d.logBase = append(d.logBase, m.Mixture.LogProb(withoutNoise(d.x[i*dim:][:dim], m.Mixture))+d.logWeights[i])
	}
	weights, _ := importance.Relative(d.logWeights[:n])
	_, slope := stat.LinearRegression(d.logBase, f[:n], weights, false)
	if math.IsNaN(slope) { // all draws are one row
		return 0
	}
	return -slope
}

// withoutNoise returns a copy of a state whose discrete coordinates are whole numbers.
func withoutNoise(z []float64, q *models.NormalMixture) []float64 {
	out := slices.Clone(z)
	for i := 0; q.Discrete != nil && i < len(q.Discrete.Columns); i++ {
		c := &q.Discrete.Columns[i]
		for j := c.At; j < c.At+c.Width(); j++ {
			out[j] = math.Round(out[j])
		}
	}
	return out
}

// importanceLikelihood adds the likelihood under the mixture alone to an evaluation, and that of the model if it has none yet and draws of the
// mixture give a reliable log Z.
func (e tableRecipe) importanceLikelihood(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, l engine.Learner) error {
	ev.BaseNLL = e.evaluator.inDataUnits(e.nllOfBase() + e.evaluator.averageTestRows(func(i int) float64 { return e.model.Table().LogCorrection(e.model.Test, i) }))
	if ev.NLL != nil {
		return nil
	}
	n := drawsAtEnd
	if e.model.Table().Transform().Corrected() || ev.isDirect() {
		n = weightedDrawsAtEnd
	}
	draws := e.evaluator.drawsOfMixture(n)
	defer draws.programs.Close()
	g, err := draws.gain(ctx, e.model, b, w.Theta)
	if err != nil || g.doubt != "" {
		return err
	}
	if e.model.Table().Transform().Corrected() { // the fit has normalised the trees with fewer draws
		trees := importance.Normalise(draws.logWeights)
		g.logZ, g.logZErr = g.logZ+trees.LogZ, math.Hypot(g.logZErr, trees.LogZError())
	}
	nll, stdErr, err := e.evaluator.nllWith(g.logZ, l)
	if err == nil {
		e.evaluator.setNLL(ev, byImportance, nll, g.logZ, math.Hypot(stdErr, g.logZErr))
		if ev.NLLError != nil { // Then it is a number.
			ev.LogZError = &g.logZErr
		}
	}
	return err
}

// nllOfBase returns the NLL of the test rows under the model without its network, in nats.
func (e tableRecipe) nllOfBase() float64 {
	return -e.evaluator.averageTestRows(func(i int) float64 {
		return e.model.Mixture.LogProb(e.model.Test.Row(i)) + e.model.LogDet(e.model.Test, i)
	})
}

// averageTestRows returns the weighted mean of a value of each test row.
func (e Evaluator) averageTestRows(value func(i int) float64) float64 {
	var sum, total float64
	for i := range e.Test.N() {
		weight := 1.0
		if e.Test.Weights != nil {
			weight = e.Test.Weights[i]
		}
		sum += float64(weight * value(i))
		total += weight
	}
	return sum / total
}

// networkEnergies returns the network's part of the energies from [Evaluator.rowEnergies].
func (e tableRecipe) networkEnergies(d *datasets.Dataset, energy weighted) weighted {
	out, row := energy.with(slices.Clone(energy.values)), make([]float64, d.Dim)
	for i := range out.values {
		d.ReadRow(row, i*d.N()/len(out.values))
		out.values[i] += e.model.Mixture.LogProb(row) + e.model.LogDet(d, i*d.N()/len(out.values))
	}
	return out
}
