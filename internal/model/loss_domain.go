package model

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file makes the losses without a replay buffer respect the domain, or refuses it; internal/energy/DESIGN.md has the reasons.

// confineLoss shows the domain to the loss of the training. bare is that loss before it was whitened. Stored runs are not refused.
func (m plainRecipe) confineLoss(bare losses.Loss) error {
	states, isNew := m.model.domain, m.model.facts == nil && m.model.Data.N() > 0
	hasFrameWithin := m.model.data.Frame != nil && m.model.fittedMixture() != nil // That of a formula only scales the columns.
	leavesSubspace := states.Constraints() > states.Ignored() && !hasFrameWithin
	switch bare.(type) {
	case losses.EnergyMatching:
		const fault = "loss.kind: energy_matching carries noise to the rows through all of space: use parallel_tempering_cd or score matching, or %s"
		if isNew && states.HasBounds() {
			return advice.Keyf("model.bounds", fault, "leave the key out")
		} else if isNew && leavesSubspace {
			return advice.Keyf("model.subspace", fault, "set this key to false")
		}
	case losses.ScoreMatching, losses.SlicedScoreMatching, losses.DenoisingScoreMatching:
		if isNew && states.Angles() > 0 && !m.hasPeriodicEnergy() {
			return advice.Keyf("model.periodic", "loss.kind: %s sees only gradients, so it cannot join the ends of a period, and %s does not repeat after model.bounds: "+
				"use parallel_tempering_cd, or a periodic network, as one of sines and cosines, on model.base: flat", m.model.Config.Loss.Kind, m.nameEnergy())
		}
		if m.hasRowsInBox() {
			states = m.model.bounds()
		}
		if states.HasWalls() || leavesSubspace {
			widths, err := m.chooseWallWidths()
			m.model.data.Loss = &domain.Loss{Loss: m.model.data.Loss, On: states, Widths: widths}
			return err
		}
	}
	return nil
}

// hasRowsInBox reports whether sampler.box is a bound of the rows. A box that cuts through them only restricts the samples.
func (m plainRecipe) hasRowsInBox() bool {
	const testedRows = 4096
	data := m.model.Data
	if _, walled := m.model.Config.Sampler.Bounds(); !walled || m.model.Kind() != Plain || data.N() == 0 {
		return false
	}
	box := m.model.bounds()
	for row := range slices.Chunk(subset.Evenly(data, min(data.N(), testedRows)), data.Dim) {
		if box.Outside(row) >= 0 {
			return false
		}
	}
	return true
}

// hasFittedBase reports whether the energy has a Student or a normal mixture besides its network.
func (m plainRecipe) hasFittedBase() bool {
	return m.model.students.base != nil || m.model.Mixture != nil
}

func (m plainRecipe) nameEnergy() string {
	if m.hasFittedBase() {
		return fmt.Sprintf("%s on model.base: %s", m.model.ModelName(), m.model.Config.Model.Base)
	}
	return m.model.ModelName()
}

// hasPeriodicEnergy reports whether the energy has the periods of the domain for any weights. A network that Go cannot evaluate is trusted.
func (m plainRecipe) hasPeriodicEnergy() bool {
	const probedRows = 32
	if m.hasFittedBase() {
		return false
	}
	rows := subset.Evenly(m.model.Data, min(m.model.Data.N(), probedRows))
	repeats, err := flat.HasPeriods(flat.Unwrap(m.model.Network).(models.Energy), rows, m.model.domain)
	return repeats || err != nil
}

// chooseWallWidths returns [domain.Loss.Widths]. Narrower ones would leave few rows to carry the term of a wall, and noise that is not small
// beside them would pile the density up there.
func (m plainRecipe) chooseWallWidths() ([]float64, error) {
	const ofSpread, ofNoise = 0.5, 3
	columns, err := m.model.gaussian(1)
	if err != nil {
		return nil, advice.Keyf("data", "%w", err)
	}
	noise, widths := 0.0, make([]float64, len(columns.Std))
	if cfg := m.model.Config; cfg.Loss.StatesNoise() {
		noise = findLargestNoise(cfg.Loss)
	}
	for j, std := range columns.Std {
		widths[j] = float64(float32(max(ofSpread*std, ofNoise*noise)))
	}
	return widths, nil
}
