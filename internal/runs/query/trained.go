package query

import (
	"cmp"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file plans how long a trained model is sampled. The command line, sessions and the Go package all use it, so that a seed gives
// them the same rows.
//
//	o := query.planSampling(run.Parts, run.Trainer.Step(), sampling.Length{Samples: 2000})
//	samples, err := run.Samples(ctx, o)

// DefaultBurn is the default number of scans before the first sample. The ladder begins as the training has left it.
const DefaultBurn = 200

// planSampling returns the lengths for a model after so many training steps. A ladder goes on after it has the samples while it cannot show that it
// mixes, for as many scans as an evaluation measures, and longer if that promises agreement.
func planSampling(p *model.Model, step int, l sampling.Length) model.DrawOptions {
	cfg := p.Config
	noise := cfg.Tempering.Path == tempering.PathNoise
	o := model.DrawOptions{Samples: l.Samples, Burn: DefaultBurn, Gap: sampling.Gap}
	if burn, separate := p.Sampler().ChainScans(step); noise {
		o = p.Sampler().DefaultDraw(l.Samples)
	} else if separate || cfg.Flagged("evaluate.scans") {
		o.Burn = burn
	}
	if noise && l.MinScans > 0 { // the usual gap is that of the evaluation's length
		o.Gap = 1
	}
	o.Burn = *cmp.Or(l.Burn, &o.Burn)
	o.Stop = l.Stop
	o.Gap, o.Scans, o.Beyond = l.Measured(max(1, cfg.Tempering.Chains), o.Gap, cfg.Evaluate.Measure)
	if noise {
		o.Beyond = 0
	}
	return o
}
