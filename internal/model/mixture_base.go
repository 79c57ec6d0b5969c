package model

import (
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has model.base: mixture for a plain energy. It is the default only of a wide network whose keys rule out the blend.

// workOfBase is the factor by which a mixture may take longer if it is the base, where each component improves the model itself.
const workOfBase = 2

// setMixtureBase fits the mixture of model.base, or takes that of a trained model, and bounds the network that corrects it.
func (m plainRecipe) setMixtureBase(stored *Constants) error {
	switch {
	case stored != nil && stored.Mixture != nil && stored.ellipsoid != nil:
		m.model.Mixture = stored.Mixture
		m.model.ellipsoid = stored.ellipsoid
	case stored == nil && m.model.Config.Model.Base == "mixture" && m.model.Config.Recipe().IsPlain:
		fitted, err := m.model.fitBaseMixture()
		if err != nil {
			return err
		}
		m.model.Mixture = fitted
	default:
		return nil
	}
	if stored == nil || stored.refit {
		m.fitEllipsoid(m.model.Mixture)
	}
	m.model.Network = flat.Projected{Network: m.model.Network, Onto: m.model.ellipsoid}
	return nil
}

// fitBaseMixture fits the mixture of model.base to the training rows.
func (m *Model) fitBaseMixture() (*models.NormalMixture, error) {
	fitted, err := m.searchMixture(m.Data, workOfBase*models.NumParams(m.Network))
	if err != nil {
		return nil, advice.Keyf("model.base", "mixture: %w; use gaussian", err)
	}
	return dropComponents(fitted, 1), nil
}
