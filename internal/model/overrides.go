package model

import (
	"cmp"

	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/sections"
)

// With returns a copy of a trained model with other settings for sampling and evaluating it, see [recipes.OverrideSampling]. Lengths
// that are set here are used as they are, whatever the experiment's evaluate.budget.
func (m *Model) With(sets []string) (*Model, error) {
	if len(sets) == 0 {
		return m, nil
	}
	cfg, err := recipes.OverrideSampling(m.Config, sets)
	if err != nil {
		return nil, err
	}
	if m.IsShortRun() && cfg.Tempering.Rungs != m.Config.Tempering.Rungs {
		return nil, advice.Keyf("tempering.rungs", "a short-run model is sampled by the chains of its training, which have no ladder: leave it out")
	}
	recipes.CompleteLength(cfg, m.TrainingRows())
	out := *m
	out.Config = cfg
	if own := m.Config.Tempering; cfg.Tempering.Chains != own.Chains || cfg.Tempering.Rungs != own.Rungs {
		if err := out.checkRowMemory(hostmem.Limit()); err != nil {
			return nil, err
		}
	}
	out.lengths = Lengths{ScansGiven: cfg.Flagged("evaluate.scans"), MeasureGiven: cfg.Flagged("evaluate.measure"), ForceLogZ: cfg.Flagged("evaluate.measure")}
	if (out.lengths.ScansGiven || out.lengths.MeasureGiven) && !cfg.Flagged("evaluate.budget") {
		cfg.Evaluate.Budget = 0
	}
	if out.trainedWith == nil {
		out.trainedWith = m.Config
	}
	if energy, ok := m.Network.(models.Energy); ok && !SearchesModes(&out) { // A search needs only the energy of the training's chains.
		constants := m.Constants()
		if err := out.buildChains(energy, &constants); err != nil {
			return nil, err
		}
		out.chains.Spec.Kernel = m.chains.Spec.Kernel
	}
	if err := out.checkBlend(); err != nil {
		return nil, err
	}
	out.followBlendKey()
	return &out, nil
}

// Lengths says how an evaluation uses evaluate.scans and evaluate.measure. With the zero value, a ladder may make more scans where it needs
// them.
type Lengths struct {
	ScansGiven, MeasureGiven bool // by a flag or the budget: ladders with minimal lengths of their own keep to them too
	ForceLogZ                bool // a flag has set evaluate.measure: log Z is measured even if exp(−E) was not trained
	Patience                 int  // replaces defaultPatience, if not 0

	LogZError float64 // standard error of log Z, in nats, with which a ladder may end before evaluate.measure; 0 if it may not
}

// Adapting returns the scans in which a ladder adapts that usually needs the given number, at least.
func (l Lengths) Adapting(scans, usual int) int {
	if l.ScansGiven {
		return scans
	}
	return max(scans, usual)
}

// Longest returns the multiple of evaluate.measure that a ladder may make.
func (l Lengths) Longest() int { return cmp.Or(l.Patience, defaultPatience) }

// defaultPatience limits the number of scans for a reliable log Z, as a multiple of evaluate.measure.
const defaultPatience = 4

// Lengths returns how an evaluation uses evaluate.scans and evaluate.measure.
func (m *Model) Lengths() Lengths { return m.lengths }

// WithLengths returns a copy of the model whose evaluation has other lengths.
func (m *Model) WithLengths(settings sections.Evaluate, l Lengths) *Model {
	cfg, out := *m.Config, *m
	cfg.Evaluate = settings
	out.Config, out.lengths = &cfg, l
	return &out
}
