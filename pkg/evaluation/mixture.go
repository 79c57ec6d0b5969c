package evaluation

import (
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/fit/tablefit"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/mixtures"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file fits the mixture that is the base of a network, and measures what the network adds to it.

// mostFittedRows limits the rows for fitting a mixture.
const mostFittedRows = 50_000

// fitMixture sets Mixture and transform. The rows that judge the network are left out: on rows that the mixture has seen, a network would
// gain by overfitting further.
func (p *Parts) fitMixture() (err error) {
	m, d := p.Config.Model, p.Data
	if m.Components == nil || *m.Components == 0 {
		p.Mixture, err = p.earlierMixture()
		return err
	}
	o := tablefit.Options{Seed: p.Config.Seed, Components: *m.Components, Transform: m.Transform == "auto", Discrete: m.Categories == "discrete"}
	n := min(d.N(), mostFittedRows, max(1, atOnce/d.Dim))
	rows := make([]float64, n*d.Dim)
	for i := range n {
		augmented(d)(rows[i*d.Dim:(i+1)*d.Dim], i*d.N()/n)
		if d.Gaps != nil {
			o.Gaps = append(o.Gaps, d.Gaps[i*d.N()/n])
		}
	}
	if o.Transform {
		o.Ranges = columns.CalendarRanges(d.Columns, d.Times)
		for row := range slices.Chunk(rows, d.Dim) {
			p.unscale(row)
		}
		for _, c := range d.Categories {
			o.Categories = append(o.Categories, [2]int{c.At, len(c.Values)})
		}
	}
	base, err := tablefit.Fit(rows, d.Dim, o)
	if err != nil {
		return err
	}
	p.Mixture, p.transform = base.Mixture, base.Transform
	return nil
}

// normalDim is the dimension that decides how many components a table can afford. A discrete column costs little, but a table that has
// some is never one of few dimensions.
func normalDim(cfg *experiment.Config, d *datasets.Dataset) int {
	const minMixed = 4
	if cfg.Model.Categories != "discrete" || d.Categories == nil {
		return d.Dim
	}
	return max(minMixed, d.Dim-len(categoryColumns(d)))
}

// earlierMixture fits the mixture of model.components: 0, to the training rows including those that judge the network.
func (p *Parts) earlierMixture() (*models.NormalMixture, error) {
	const mostFitted = 20_000 // rows
	sets := []*datasets.Dataset{p.Data}
	if p.Data.Validation != nil {
		sets = append(sets, p.Data.Validation)
	}
	all := 0
	for _, d := range sets {
		all += d.N()
	}
	var rows []float64
	row := make([]float64, p.Data.Dim)
	for _, d := range sets {
		n := d.N()
		if all > mostFitted {
			n = max(1, n*mostFitted/all)
		}
		for i := range n {
			augmented(d)(row, i*d.N()/n)
			rows = append(rows, row...)
		}
	}
	q, _, err := mixtures.Fit(rows, p.Data.Dim, mixtures.Options{Seed: p.Config.Seed})
	return q, err
}

// mixtureDraws has states of a mixture for measuring log Z. They are the same for all measurements in a training, so that these can be compared.
type mixtureDraws struct {
	x        []float64        // [n·dim]
	programs *engine.Programs // of the network; whoever makes the draws closes them
}

// Numbers of draws for log Z, and of the training rows at which wells are looked for.
const drawsInTraining, drawsAtEnd, rowsForWells = 40_000, 200_000, 20_000

// byImportance is the [Evaluation.NLLKind] of a log Z from draws of the mixture.
const byImportance = "importance"

// drawsOfMixture returns n draws, or fewer if they are long.
func (p *Parts) drawsOfMixture(n int) *mixtureDraws {
	dim, stream := p.Data.Dim, rng.New(p.Config.Seed, rng.Evaluate, uint64(n), 4)
	d := &mixtureDraws{x: make([]float64, min(n, max(10_000, atOnce/dim))*dim), programs: &engine.Programs{}}
	for row := range slices.Chunk(d.x, dim) {
		p.Mixture.Draw(stream.Float64, stream.Normal, row)
	}
	return d
}

// networkGain compares a network f with the mixture q to which it is added, in nats.
type networkGain struct {
	logZ, logZErr float64 // log E[exp(−f)] under q, with its standard error
	gain, gainErr float64 // mean of log p − log q over the test rows, with its standard error over these
	doubt         string  // why log Z is not reliable; "" if it is
}

// heaviestDraw is the largest share of Z that one more draw may have, at the lowest f that is known or possible. A well that n draws miss
// has a probability of about 1/n under q, so this is the share of the mass that can hide in it.
const heaviestDraw = 0.05

// gain measures the network with the weights theta. p must have states as its rows, see [Parts.modelled].
func (d *mixtureDraws) gain(ctx context.Context, p *Parts, b *backend.Backend, theta []float32) (g networkGain, err error) {
	network := func(x []float64) (f []float64) {
		if err == nil && len(x) > 0 {
			f, _, err = engine.AtPointsAgain(ctx, b, d.programs, p.Network.(models.Energy), theta, x, false)
		}
		return f
	}
	drawn, test, lowest := network(d.x), network(all(p.Test)), math.Inf(1)
	bound := numberOf(p.Config.Model.Bound)
	if bound > 0 {
		lowest = -bound
	} else if rows := network(spread(p.Data, rowsForWells)); len(rows) > 0 { // a network digs its wells where rows are
		lowest = slices.Min(rows)
	}
	if err != nil {
		return g, err
	}
	top := -slices.Min(drawn)
	logs, weights := make([]float64, len(drawn)), make([]float64, len(drawn))
	for i, f := range drawn {
		logs[i], weights[i] = -f, math.Exp(-f-top)
	}
	mean, stdErr := sampling.MeanAndError(weights)
	g.logZ, g.logZErr = top+math.Log(mean), stdErr/mean
	mean, g.gainErr = sampling.MeanAndError(test)
	if g.gain = -mean - g.logZ; math.IsNaN(g.gain) || math.IsInf(g.gain, 0) {
		return g, fmt.Errorf("log Z is %v, and the mean of the network over the test rows %v: no likelihood", g.logZ, mean)
	}
	depth := max(-lowest, top) - g.logZ
	switch {
	case math.Exp(depth) > heaviestDraw*float64(len(drawn)):
		g.doubt = fmt.Sprintf("the network may have wells of %.3g nats, whose mass %d draws of the mixture cannot measure: use model.bound: 5, or a larger loss.energy_penalty", depth, len(drawn))
	case !(g.logZErr < 0.05) || bound == 0 && g.logZErr >= 1e-3 && !(diagnostics.ParetoK(logs) <= 0.7): // bounded weights have no tail
		g.doubt = "the model is far from its mixture"
	}
	return g, nil
}

// besideMixture adds the likelihood under the mixture alone to an evaluation, and that of the model if it has none yet and draws of the
// mixture give a reliable log Z.
func (p *Parts) besideMixture(ctx context.Context, b *backend.Backend, w trainedState, ev *Evaluation, l engine.Learner) error {
	if p.Mixture == nil {
		return nil
	}
	if ev.BaseNLL = new(p.nllOfMixture()); ev.NLL != nil {
		return nil
	}
	draws := p.drawsOfMixture(drawsAtEnd)
	defer draws.programs.Close()
	g, err := draws.gain(ctx, p, b, w.theta)
	if err != nil || g.doubt != "" {
		return err
	}
	nll, stdErr, err := p.nllWith(g.logZ, l)
	if err == nil {
		p.likely(ev, byImportance, nll, g.logZ, math.Hypot(stdErr, g.logZErr))
	}
	return err
}

// nllOfMixture returns the mean −log q over the test rows, in nats.
func (p *Parts) nllOfMixture() float64 {
	row, sum := make([]float64, p.Test.Dim), 0.0
	for i := range p.Test.N() {
		p.Test.ReadRow(row, i)
		sum -= p.Mixture.LogProb(row) + p.jacobian(p.Test, i)
	}
	return sum / float64(p.Test.N())
}

// aboveMixture returns the network's part of the energies from [Parts.rowEnergies].
func (p *Parts) aboveMixture(d *datasets.Dataset, energy weighed) weighed {
	out, row := weighed{values: slices.Clone(energy.values), weights: energy.weights}, make([]float64, d.Dim)
	for i := range out.values {
		d.ReadRow(row, i*d.N()/len(out.values))
		out.values[i] += p.Mixture.LogProb(row) + p.jacobian(d, i*d.N()/len(out.values))
	}
	return out
}
