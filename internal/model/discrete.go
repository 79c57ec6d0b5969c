package model

import (
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// discreteRecipe is an energy of sites with bits or categories, such as a Potts model or an RBM. Its reference, and its base if it has one,
// is the model of independent sites.
type discreteRecipe struct {
	plainRecipe
	states DiscreteStates
}

// discreteState is what a model of discrete states has fitted besides its network.
type discreteState struct {
	sites *models.Sites // see [DiscreteStates.Sites]
}

// DiscreteStates is a model as one of sites: their frequencies, chains that start at rows, and the subfamilies of aligned sequences.
type DiscreteStates struct {
	*discreteState
	model *Model
}

// Discrete returns the model as one of bits or categories.
func (m *Model) Discrete() DiscreteStates { return DiscreteStates{&m.discrete, m} }

// Sites returns the smoothed frequencies of discrete training data; nil for real numbers.
func (ds DiscreteStates) Sites() *models.Sites { return ds.sites }

// IsFamily reports whether the model is a Potts model of aligned sequences.
func (ds DiscreteStates) IsFamily() bool {
	return ds.model.Config.Data.Aligned() && ds.model.Config.Model.Kind == "pairwise" && !ds.model.Own
}

func (m discreteRecipe) fit(*Constants) (models.Fit, error) {
	d := m.model.Data
	if m.model.facts != nil {
		m.states.sites = &models.Sites{Space: d.Space, Logs: m.model.facts.Sites}
		return models.Fit{Sites: m.states.sites}, nil
	}
	q, err := models.FitSites(d.Space, d.States(), d.Weights)
	if err != nil {
		return models.Fit{}, advice.Keyf("data", "%w", err)
	}
	m.states.sites = &q
	return models.Fit{Sites: m.states.sites}, nil
}

func (m discreteRecipe) prepareRows() error { return m.refuseMissing() }

func (m discreteRecipe) conditioning() Conditioning { return Conditioning{} }

func (m discreteRecipe) configure(chains *engine.TrainerConfig, stored *Constants) error {
	if !m.model.augments() {
		chains.PositiveStates = m.batchStates()
	}
	if m.model.Config.Train.CorrectShares && m.states.MayHaveSubfamilies() {
		chains.Finish, chains.LastStep = m.states.correctShares, m.model.Steps
	}
	spec := &chains.Spec
	spec.Space = m.model.Data.Space
	if m.model.Config.Model.Base == "sites" {
		spec.Base = m.states.sites
		if stored != nil && stored.Sites != nil {
			spec.Base = &models.Sites{Space: m.model.Data.Space, Logs: stored.Sites}
		}
	}
	if t := m.model.Config.Tempering; t.Fresh() {
		spec.Reference = m.states.sites
		if t.Reference == "uniform" {
			spec.Reference = new(models.UniformSites(m.model.Data.Space))
		}
	}
	return nil
}

// base returns the base of the energy; nil if it has none.
func (ds DiscreteStates) base() *models.Sites {
	q, _ := ds.model.chains.Spec.Base.(*models.Sites)
	return q
}

// batchStates returns a function for the batches of discrete data, as the values of their sites.
func (m discreteRecipe) batchStates() func(step int) []uint8 {
	all, sites := sync.OnceValue(m.model.Data.States), m.model.Data.Space.Sites
	return func(step int) []uint8 {
		out := make([]uint8, 0, m.model.Config.Train.Batch*sites)
		for _, row := range m.model.batches.Indices(step) {
			out = append(out, all()[row*sites:][:sites]...)
		}
		return out
	}
}

func (m discreteRecipe) storeStatistics(f *Facts) error {
	f.Sites = m.states.sites.Logs
	return nil
}

func (m discreteRecipe) describe(to *ask.Model, _ engine.SamplerConfig) { to.Sites = m.states.sites }
