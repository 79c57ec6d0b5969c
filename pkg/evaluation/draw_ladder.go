package evaluation

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// ladderRungs is the default number of rungs if the experiment has no ladder.
const ladderRungs = 8

// ladderChains limits the number of such ladders for discrete states. Training uses many persistent chains to have enough negatives; log Z
// needs far fewer.
const ladderChains = 100

// exactSampler returns MALA with the steps of a sampler without a Metropolis test. The steps of a flow are not those of a chain.
func exactSampler(s samplers.Config) samplers.Config {
	if s.IsFlow() {
		s = samplers.Config{}
	}
	return samplers.Config{Kind: "mala", Steps: s.Steps, StepSize: s.StepSize}.WithDefaults()
}

// tempered returns the configuration for exploring the model on a ladder. exact requests a kernel with a Metropolis test instead of the
// experiment's, since only such a kernel samples exp(−E) exactly.
func (p *Parts) tempered(w trainedState, seed uint64, exact bool) (engine.SamplerConfig, error) {
	energy, isEnergy := p.Network.(models.Energy)
	switch {
	case !isEnergy:
		return engine.SamplerConfig{}, fmt.Errorf("model.kind: %s is a vector field, want an energy to temper", p.ModelName())
	case p.NoLaw:
		return engine.SamplerConfig{}, fmt.Errorf("loss.kind: %s teaches an energy that is no log density, use another loss to temper what it teaches", p.Config.Loss.Kind)
	}
	if g, ok := energy.(models.GradientOnly); ok {
		return engine.SamplerConfig{}, fmt.Errorf("model: only the gradient of its energy is known (its value is %s), want an energy to temper", g.GradientOnly())
	}
	cfg := engine.SamplerConfig{Spec: p.chains.Spec, Tempering: p.chains.Tempering.WithDefaults(), StepsBefore: w.steps, Start: p.startOf(w), Beside: w.by}
	if cfg.Spec.Rungs < 2 {
		cfg.Tempering.Rungs, cfg.Tempering.Betas, cfg.Tempering.Path, cfg.Tempering.Ladder = ladderRungs, nil, "linear", "adaptive"
		cfg.Spec.Rungs = ladderRungs
		cfg.Start = engine.Adapted{}
		if p.sites != nil && cfg.Spec.Chains > ladderChains {
			cfg.Spec.Chains, cfg.Tempering.Chains = ladderChains, ladderChains
		}
		p.setReference(&cfg.Spec)
	}
	cfg.Spec.Seed = seed
	switch s := p.Config.Sampler; {
	case exact && !s.Adjusted() && s.Discrete():
		cfg.Spec.Sampler.Test = new(true)
	case exact && !s.Adjusted():
		cfg.Spec.Sampler = exactSampler(s)
		cfg.Start.Factors = nil
	}
	return cfg, nil
}

// witnesses returns the training rows of the model. If the run was opened without them, it reads them. Nil if they are not available, have
// changed, or are too many.
func (p *Parts) witnesses() *datasets.Dataset {
	if p.noisy() != nil {
		return p.noisyRows(p.trainingRows(), rowsAsked, 0)
	}
	rows := p.trainingRows()
	if p.transform != nil && rows != nil && p.jacobians[rows] == nil {
		reader := *p
		if rows != p.Data { // read for this call: the model's imputer must not keep them alive
			reader.imputer = newImputer(p.Mixture)
		}
		rows, _ = reader.statesOf(rows, rowsAsked)
	}
	return rows
}

func (p *Parts) trainingRows() *datasets.Dataset {
	if p.Data.N() > 0 || p.facts == nil {
		return p.Data
	}
	if p.Missing != nil || p.facts.Data.Rows*p.facts.Data.Dim > mostWitnessed {
		return nil
	}
	with := &Parts{facts: p.facts}
	if err := with.read(p.Config, Own{}, &p.facts.Constants, true); err != nil || with.Missing != nil || with.Changed != "" {
		return nil
	}
	return with.Data
}

const (
	rowsAsked     = 2000    // rows of the data from which other starting points are selected
	mostWitnessed = 1 << 26 // largest number of values to read from the data only for this
)

// startingRows returns training rows [n·dim] from which chains start to check a ladder; nil if there are none.
func (p *Parts) startingRows() []float32 {
	data := p.witnesses()
	if data == nil || data.N() == 0 {
		return nil
	}
	return backend.To32(spread(data, rowsAsked))
}
