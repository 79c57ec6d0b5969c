package model

import (
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/fault"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// discreteRecipe is an energy of sites with bits or categories, such as a Potts model or an RBM. Its reference, and its base if it has one,
// is the model of independent sites.
type discreteRecipe struct{ plainRecipe }

// Sites returns the smoothed frequencies of discrete training data; nil for real numbers.
func (m *Model) Sites() *models.Sites { return m.sites }

// IsFamily reports whether the model is a Potts model of aligned sequences.
func (m *Model) IsFamily() bool {
	return m.Config.Data.Aligned() && m.Config.Model.Kind == "pairwise" && !m.Own
}

func (m discreteRecipe) fit(*Constants) (models.Fit, error) {
	d := m.Data
	if m.facts != nil {
		m.sites = &models.Sites{Space: d.Space, Logs: m.facts.Sites}
		return models.Fit{Sites: m.sites}, nil
	}
	q, err := models.FitSites(d.Space, d.States(), d.Weights)
	if err != nil {
		return models.Fit{}, fault.Keyf("data", "%w", err)
	}
	m.sites = &q
	return models.Fit{Sites: m.sites}, nil
}

func (m discreteRecipe) prepareRows() error { return m.refuseMissing() }

func (m discreteRecipe) conditioning() Conditioning { return Conditioning{} }

func (m discreteRecipe) configure(chains *engine.TrainerConfig, stored *Constants) error {
	if !m.augments() {
		chains.PositiveStates = m.batchStates()
	}
	if m.Config.Train.CorrectShares && m.MayHaveSubfamilies() {
		chains.Finish, chains.LastStep = m.correctShares, m.Steps
	}
	spec := &chains.Spec
	spec.Space = m.Data.Space
	if m.Config.Model.Base == "sites" {
		spec.SiteBase = m.sites
		if stored != nil && stored.Sites != nil {
			spec.SiteBase = &models.Sites{Space: m.Data.Space, Logs: stored.Sites}
		}
	}
	if t := m.Config.Tempering; t.Fresh() {
		spec.SiteReference = m.sites
		if t.Reference == "uniform" {
			spec.SiteReference = new(models.UniformSites(m.Data.Space))
		}
	}
	return nil
}

// batchStates returns a function for the batches of discrete data, as the values of their sites.
func (m discreteRecipe) batchStates() func(step int) []uint8 {
	all, sites := sync.OnceValue(m.Data.States), m.Data.Space.Sites
	return func(step int) []uint8 {
		out := make([]uint8, 0, m.Config.Train.Batch*sites)
		for _, row := range m.batches.Indices(step) {
			out = append(out, all()[row*sites:][:sites]...)
		}
		return out
	}
}

func (m discreteRecipe) storeStatistics(f *Facts) error {
	f.Sites = m.sites.Logs
	return nil
}

func (m discreteRecipe) describe(to *ask.Model, _ engine.SamplerConfig) { to.Sites = m.sites }
