package evaluate

import (
	"context"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// reviseSamples replaces the samples of sequences whose chains do not mix by those that the command sample then delivers: from chains that
// start at training rows. How far the first samples were from the data stays in SamplesStarts.
func (e discreteRecipe) reviseSamples(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation) error {
	if ev.subfamilies != nil {
		if err := e.compareEquilibrium(ctx, b, w, ev); err != nil {
			return err
		}
	}
	if !HasUnmixedSubfamilies(ev) || !e.model.Discrete().StartsAtDataUnlessMixed() || ev.samples == nil || e.model.PastModels() != nil {
		return nil
	}
	train, sampled, err := e.evaluator.PairStatistics(ev.samples)
	if err != nil {
		return err
	}
	own, err := agreement(train, sampled)
	if err != nil {
		return err
	}
	s, started, err := e.model.Discrete().SampleFrom(ctx, b, w, nil, e.drawOptions(e.model.Sampler().DefaultDraw(ev.Samples)))
	if err != nil {
		return err
	}
	ev.samples, ev.SamplesDoubt = s, ""
	ev.SamplesVerdict, ev.SamplesStatus = "", "" // they were about the first samples
	ev.SamplesStarts = fmt.Sprintf("%s; with chains that start at random states, the pair correlations have a Pearson coefficient of %.2f", started, own.Pearson)
	return nil
}
