package contexts

import (
	"cmp"
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file answers by importance sampling from the model's mixture q(y | x): Z(x) is the mean of exp(−E)/q over draws of q.

const (
	minDraws, maxDraws = 512, 8192 // of a context, see [importance.Effort]
	essForLogZ         = 200       // with which the error of log Z is 0.07 nats
	essForQuantiles    = 1000
	essOfSample        = 8       // effective draws for each sample, so that few samples are equal
	numbersAtOnce      = 1 << 22 // in the draws of all contexts that are in progress
)

// drawsOf appends n draws of a mixture to states. Their components are stratified, which removes the noise of the components' shares.
func drawsOf(states []float64, q *mdn.Mixture, n, dim int, stream *rng.Stream) []float64 {
	state := make([]float64, dim)
	for k := range n {
		q.Draw(func() float64 { return (float64(k) + stream.Float64()) / float64(n) }, stream.Normal, state)
		states = append(states, state...)
	}
	return states
}

// wantedESS returns the effective draws that the answers for a context need.
func (o Options) wantedESS() float64 {
	ess := max(essForLogZ, essOfSample*o.Samples)
	if o.Moments || o.Levels != nil {
		ess = max(ess, essForQuantiles)
	}
	return float64(ess)
}

// proposals are the weighted draws of one context.
type proposals struct {
	context int
	mixture *mdn.Mixture
	stream  *rng.Stream
	stage   importance.Stage
	states  []float64 // of that stage
}

// weighingSpec returns the energy that weighs draws of the mixture, together with [Model.weighingDensities]. A mixture that is also the base
// cancels, and costs several times as much as the network.
func (m *Model) weighingSpec() engine.Spec {
	spec := m.Ladder.Spec
	if m.Corrects {
		spec.Base = nil
	}
	return spec
}

// weighingDensities returns what to add to the energies of [Model.weighingSpec] for minus the log weights of states [n·Dim] of q, [n].
func (m *Model) weighingDensities(q *mdn.Mixture, states []float64) []float64 {
	if m.Corrects {
		return make([]float64, len(states)/m.Dim)
	}
	return q.LogDensities(states)
}

// weigh answers contexts by importance sampling, and returns those whose weights are too uneven.
func (p *problem) weigh(ctx context.Context, contexts []int) (uneven []int, err error) {
	if p.wantedESS() > maxDraws/2 {
		return contexts, nil
	}
	effort := importance.Effort{MinDraws: minDraws, MaxDraws: maxDraws, ESS: p.wantedESS()}
	for some := range slices.Chunk(contexts, max(1, min(gridsAtOnce, numbersAtOnce/(maxDraws*p.Dim)))) {
		var open []*proposals
		for _, i := range some {
			open = append(open, &proposals{context: i, mixture: p.Mixture.At(p.context(i)), stream: rng.New(p.Seed, rng.Sample, uint64(i), importanceStream), stage: effort.Start()})
		}
		before := len(uneven)
		for len(open) > 0 {
			var blocks []block
			for _, d := range open {
				d.states = drawsOf(d.states[:0], d.mixture, d.stage.Draws, p.Dim, d.stream)
				blocks = append(blocks, p.blocksOf(p.context(d.context), d.states)...)
			}
			energies, _, err := p.evaluateSpec(ctx, p.weighingSpec(), blocks, statesOfBlock, false)
			if err != nil {
				return nil, err
			}
			open = slices.DeleteFunc(open, func(d *proposals) (isDone bool) {
				logWeights := p.weighingDensities(d.mixture, d.states)
				floats.Add(logWeights, energies[:d.stage.Draws])
				floats.Scale(-1, logWeights)
				energies = energies[d.stage.Draws:]
				w, hasHeavyTail := importance.Normalise(logWeights), importance.HasHeavyTail(logWeights)
				switch d.stage, isDone = effort.Next(d.stage, w.ESS, hasHeavyTail); {
				case isDone && effort.Trusts(w.ESS, hasHeavyTail):
					p.results[d.context] = p.weightedResult(d, w)
				case isDone:
					uneven = append(uneven, d.context)
				}
				return isDone
			})
		}
		p.advance(len(some) - (len(uneven) - before))
	}
	return uneven, nil
}

// weightedResult reads the answers for a context off its draws.
func (p *problem) weightedResult(d *proposals, w importance.Weights) Result {
	dim := p.Dim
	r := Result{LogZ: w.LogZ, LogZError: w.LogZError(), Method: ByImportance, ESS: w.ESS}
	if p.Moments || p.Levels != nil {
		marginals := make([]marginal, dim)
		for j := range marginals {
			marginals[j] = weightedMarginal(rng.Column(d.states, dim, j), w.Shares)
		}
		p.describe(&r, d.context, marginals)
	} else if p.Points != nil { // which needs no sorting
		r.CDF = make([]float64, dim)
		for at, v := range d.states {
			if j := at % dim; v <= p.Points[d.context*dim+j] {
				r.CDF[j] += w.Shares[at/dim]
			}
		}
	}
	resampled := func(n int) []float64 {
		return rng.Rows(d.states, dim, importance.Resample(d.stream, w.Shares, n))
	}
	if p.Samples > 0 {
		r.Samples = resampled(p.Samples)
	}
	if p.Mode { // a narrow component may have the highest peak and too little mass to be drawn
		r.Starts = append(resampled(maxStarts/2), highestPeaks(d.mixture, maxStarts/2)...)
	}
	return r
}

// weightedMarginal returns the marginal of draws with weights whose sum is 1. Each has the level at the middle of its weight.
func weightedMarginal(draws, weights []float64) (m marginal) {
	m.mean, m.std = stat.PopMeanStdDev(draws, weights)
	order := rng.Indices(len(draws))
	slices.SortFunc(order, func(a, b int) int { return cmp.Compare(draws[a], draws[b]) })
	m.knots, m.levels = []float64{draws[order[0]]}, []float64{0}
	below := 0.0
	for _, k := range order {
		m.knots, m.levels = append(m.knots, draws[k]), append(m.levels, below+weights[k]/2)
		below += weights[k]
	}
	m.knots, m.levels = append(m.knots, m.knots[len(draws)]), append(m.levels, 1)
	return m
}

// Ranking estimates the likelihood of some rows cheaply, again and again during a training. Each row is ranked among fixed draws of the
// mixture for its context, so log Z(x) comes from these and the row itself. That is the exact likelihood of a model that picks one of so
// many draws by their weights (Lawson, Tucker, Dai and Ranganath, NeurIPS 2019), and stays finite however uneven the weights are.
type Ranking struct {
	LogMixture []float64 // [n], log q(y | x) of the rows

	solver       *Solver
	blocks       []block
	logDensities []float64 // of all states, see [Model.weighingDensities]
}

// rankedStates is the number of states of a context: its row, and the draws.
const rankedStates = 2 * statesOfBlock

// NewRanking prepares rows y [n·dim] with their contexts x [n·Width], for a solver whose model has a mixture.
func NewRanking(s *Solver, y, x []float64, seed uint64) *Ranking {
	r := &Ranking{solver: s}
	for i := range len(y) / s.Dim {
		row, context := y[i*s.Dim:(i+1)*s.Dim], x[i*s.Width:(i+1)*s.Width]
		q := s.Mixture.At(context)
		states := drawsOf(slices.Clone(row), q, rankedStates-1, s.Dim, rng.New(seed, rng.Sample, uint64(i), rankingStream))
		r.LogMixture = append(r.LogMixture, q.LogDensities(row)...)
		r.logDensities = append(r.logDensities, s.weighingDensities(q, states)...)
		r.blocks = append(r.blocks, s.blocksOf(context, states)...)
	}
	return r
}

// Gains returns log p(y | x) − log q(y | x) of each row under the solver's present weights, [n], in nats.
func (r *Ranking) Gains(ctx context.Context) (gains []float64, err error) {
	energies, _, err := r.solver.evaluateSpec(ctx, r.solver.weighingSpec(), r.blocks, statesOfBlock, false)
	if err != nil {
		return nil, err
	}
	floats.Add(energies, r.logDensities)
	floats.Scale(-1, energies)
	for logWeights := range slices.Chunk(energies, rankedStates) {
		gains = append(gains, logWeights[0]-floats.LogSumExp(logWeights)+math.Log(rankedStates))
	}
	return gains, nil
}
