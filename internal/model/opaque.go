package model

import (
	"context"
	"errors"

	"github.com/kelvin-ebm/kelvin/internal/energy/terms"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
)

// opaqueRecipe is a network that only the user's terms and generator call.
type opaqueRecipe struct{ flowRecipe }

// WhyOpaque is the clause that says why such a model answers no question about a density.
const WhyOpaque = "its network is neither an energy nor a field (model.opaque), so it has only its weights, and the samples of model.generator"

// ErrNoGenerator is returned for the samples of an opaque network without a generator.
var ErrNoGenerator = errors.New("no samples, since the network is neither an energy nor a field: train it with model.generator, a function from noise to rows")

func (m opaqueRecipe) features() drawFeatures { return drawFeatures{label: m.model.Classes > 0} }

// prepareRows reads the generator, so that its faults are found before the training.
func (m opaqueRecipe) prepareRows() error {
	if m.model.Config.Model.Generator != "" {
		if _, err := m.readGenerator(); err != nil {
			return err
		}
	}
	return m.flowRecipe.prepareRows()
}

func (m opaqueRecipe) readGenerator() (g *terms.Generator, err error) {
	const maxBatch = 1024 // A smaller batch of the training is known to fit.
	cfg := m.model.Config
	content, err := cfg.ReadFile(cfg.Model.Generator)
	if err == nil {
		g, err = terms.ReadGenerator(content, m.model.Network, m.model.fixed, m.model.Classes, min(maxBatch, max(1, cfg.Train.Batch/m.model.Layout().PerGroup())))
	}
	if err != nil {
		return nil, advice.Keyf("model.generator", "%w", err)
	}
	return g, nil
}

func (m opaqueRecipe) sample(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	const startStream, drawStream = 7, 8 // under rng.Sample
	switch {
	case m.model.Config.Model.Generator == "":
		return nil, ErrNoGenerator
	case o.Trajectory:
		return nil, advice.Keyf("trajectory", "model.generator draws every sample separately: leave it out")
	}
	generator, err := m.readGenerator()
	if err != nil {
		return nil, err
	}
	starts, err := m.chooseStarts(o, rng.New(o.Seed, rng.Sample, startStream, 0))
	if err != nil {
		return nil, err
	}
	s := &Samples{Labels: m.labels(o)}
	if s.X, err = generator.Generate(ctx, b, w.Theta, starts, s.Labels, rng.New(o.Seed, rng.Sample, drawStream, 0)); err != nil {
		return nil, err
	}
	return s, sampling.FirstNonFinite(s.X, m.model.Data.Dim)
}

// chooseStarts returns the first input of the generator, [o.Samples·dim]: standard normal noise, or rows of loss.source in the scaling of the
// data. None of these is repeated before all have been used.
func (m opaqueRecipe) chooseStarts(o DrawOptions, stream *rng.Stream) ([]float32, error) {
	dim, hasSource := m.model.Data.Dim, m.model.Config.Loss.Source != ""
	switch {
	case o.starts != nil && hasSource:
		return backend.To32(m.model.Constants().Data.Scaled(backend.To64(o.starts))), nil
	case o.starts != nil:
		return o.starts, nil
	case !hasSource:
		return terms.DrawOnHost(losses.Draw{Dims: []int{o.Samples, dim}}, stream), nil
	}
	source, err := m.model.readSource()
	if err != nil {
		return nil, err
	}
	starts, order := make([]float32, 0, o.Samples*dim), stream.Perm(len(source)/dim)
	for i := range o.Samples {
		starts = append(starts, source[order[i%len(order)]*dim:][:dim]...)
	}
	return starts, nil
}
