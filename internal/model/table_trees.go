package model

import (
	"context"
	"math"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/fit/tablefit"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has the factors of a table's density that its chains do not know: the rules, and the boosted trees g of model.trees. Chains
// sample q·exp(−f), and the model is q·exp(g − f) within the rules.

// Streams of rng.Sample.
const redrawStream, rejectionStream = 2, 3

// DrawBase fills states [n·dim] with independent draws of the mixture that keep the rules, and returns their log weights under the trees, [n].
func (tb Tabular) DrawBase(stream *rng.Stream, states []float64) (logWeights []float64) {
	base := tablefit.Base{Transform: tb.transform, Mixture: tb.model.Mixture}
	for state := range slices.Chunk(states, tb.model.Data.Dim) {
		base.Draw(stream, state)
		logWeights = append(logWeights, tb.transform.LogCorrection(state))
	}
	return logWeights
}

// LogCorrection returns the trees' part of [Model.LogDet].
func (tb Tabular) LogCorrection(d *datasets.Dataset, i int) float64 {
	if of := tb.logCorrections[d]; of != nil {
		return of[i]
	}
	return 0
}

// restrict turns states of the chains into states of the model, by rejection. Those that are accepted follow its density, and so do the
// replacements of the others. Every sample keeps its place in its chain.
func (m tableRecipe) restrict(ctx context.Context, b *backend.Backend, w Snapshot, s *Samples, seed uint64) error {
	if s.direct || !m.table.Rules().Restricts() && !m.table.transform.Corrected() {
		return nil
	}
	dim, states, stream := m.model.Data.Dim, s.X, rng.New(seed, rng.Sample, rejectionStream, 0)
	if s.Trajectory != nil {
		states = s.Trajectory
	}
	var rejected [][]float32
	for state := range slices.Chunk(states, dim) {
		if !m.accepts(backend.To64(state), stream) {
			rejected = append(rejected, state)
		}
	}
	if err := m.redraw(context.WithoutCancel(ctx), b, w, rejected, seed); err != nil { // an interrupted ladder returns the samples so far
		return err
	}
	if s.Trajectory == nil {
		return nil
	}
	draws := len(s.Trajectory) / dim / s.Chains
	for i := range min(len(s.X)/dim, draws*s.Chains) {
		copy(s.X[i*dim:][:dim], s.Trajectory[(i%s.Chains*draws+i/s.Chains)*dim:])
	}
	rest := &Samples{X: s.X[min(len(s.X), len(s.Trajectory)):]} // of an incomplete last draw
	return m.restrict(ctx, b, w, rest, seed+1)
}

// accepts reports whether a state keeps the rules, and passes a test whose probability is in proportion to the trees' factor.
func (m tableRecipe) accepts(z []float64, stream *rng.Stream) bool {
	t := m.table.transform
	return t.Keeps(z) && (!t.Corrected() || math.Log(stream.Float64()) < t.LogCorrection(z)-t.Correction.Bound())
}

// redraw overwrites states with draws of the model, by importance resampling from the mixture.
func (m tableRecipe) redraw(ctx context.Context, b *backend.Backend, w Snapshot, states [][]float32, seed uint64) error {
	const block, drawsPerState = 256, 16 // more draws than the largest weight of the trees, so that these repeat no row
	if len(states) == 0 {
		return nil
	}
	var compiled engine.Programs
	defer compiled.Close()
	dim, stream := m.model.Data.Dim, rng.New(seed, rng.Sample, redrawStream, 0)
	pool := make([]float64, block*drawsPerState*dim)
	for some := range slices.Chunk(states, block) {
		logWeights := m.table.DrawBase(stream, pool)
		network, _, err := engine.AtPointsAgain(ctx, b, &compiled, m.model.Network.(models.Energy), w.Theta, pool, false)
		if err != nil {
			return err
		}
		for i, f := range network {
			logWeights[i] -= f
		}
		for k, i := range importance.Resample(stream, importance.Normalise(logWeights).Shares, len(some)) {
			copy(some[k], backend.To32(pool[i*dim:][:dim]))
		}
	}
	return nil
}

// lazyBatcher makes its batcher for the first batch, since most commands that build a model need none.
type lazyBatcher func() *datasets.WeightedBatcher

// Indices returns the rows of a step's batch.
func (b lazyBatcher) Indices(step int) []int { return b().Indices(step) }

// residualBatches returns batches that draw each training row in proportion to exp(−g). If the rows follow q·exp(g − f), the batches follow
// q·exp(−f), as the chains do. So the network learns only what the trees have left.
func (m tableRecipe) residualBatches() lazyBatcher {
	const maxLogWeight = 2 // a few rows must not fill the batches
	return sync.OnceValue(func() *datasets.WeightedBatcher {
		weights, state := make([]float64, m.model.Data.N()), make([]float64, m.model.Data.Dim)
		for i := range weights {
			transformedColumns{m.table}.encodeState(state, m.model.Data, i, rng.New(m.model.Config.Seed, rng.Dequantise, uint64(i), trainNoise))
			weights[i] = float64(float32(math.Exp(min(-m.table.transform.LogCorrection(state), maxLogWeight))))
			if m.model.Data.Weights != nil {
				weights[i] *= m.model.Data.Weights[i]
			}
		}
		return datasets.NewWeightedBatcher(weights, m.model.Config.Train.Batch, m.model.Config.Seed)
	})
}
