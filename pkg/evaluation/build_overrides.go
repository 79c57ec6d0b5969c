package evaluation

import (
	"reflect"

	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// With returns the parts of a trained model with other settings for sampling and evaluating it, see [experiment.Config.ForSampling]. Lengths
// that are set here are used as they are, whatever the experiment's evaluate.budget.
func (p *Parts) With(sets []string) (*Parts, error) {
	if len(sets) == 0 {
		return p, nil
	}
	cfg, err := p.Config.ForSampling(sets)
	if err != nil {
		return nil, err
	}
	cfg.Complete(p.TrainingRows())
	out := *p
	out.Config = cfg
	out.lengths = lengths{scansGiven: cfg.Flagged("evaluate.scans"), measureGiven: cfg.Flagged("evaluate.measure"), asked: cfg.Flagged("evaluate.measure")}
	if (out.lengths.scansGiven || out.lengths.measureGiven) && !cfg.Flagged("evaluate.budget") {
		cfg.Evaluate.Budget = 0
	}
	if out.trained == nil {
		out.trained = p.Config
	}
	if energy, ok := p.Network.(models.Energy); ok {
		constants := p.Constants()
		if err := out.buildChains(energy, &constants); err != nil {
			return nil, err
		}
		out.chains.Spec.Kernel = p.chains.Spec.Kernel
	}
	return &out, nil
}

// startOf returns the adaptation that new chains begin with. Step sizes and scales of the training do not fit another sampler.
func (p *Parts) startOf(w trainedState) engine.Adapted {
	if p.trained != nil {
		now, was := p.Config.Sampler, p.trained.Sampler
		if now.Steps = was.Steps; !reflect.DeepEqual(now, was) {
			w.adapted.Factors, w.adapted.Scales = nil, nil
		}
	}
	return w.adapted
}
