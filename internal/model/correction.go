package model

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/energy/correction"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/sampling/weighing"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file has the model q·exp(−βf) of model.base: student_mixture, in which a dense network f corrects the large mixture q. It needs q only
// for its draws: no chain of its training or its annealing evaluates it. internal/model/DESIGN.md has the reasons.

// RowsOfCorrection is about the work of a row under logistic_cd, with its draws and its chain, in rows of a plain gradient.
const RowsOfCorrection = 7

// IsCorrection reports whether the base of a model is its large mixture.
func IsCorrection(m *Model) bool { return nameStudentBase(m.students.base) == largeBase }

// nameStudentBase returns the model.base that q is; "" for nil. The large mixture has at least one component besides its background.
func nameStudentBase(q *students.Mixture) string {
	switch {
	case q == nil:
		return ""
	case q.Components() == 1:
		return studentBase
	}
	return largeBase
}

// checkBaseDraws returns an error if a new training needs draws of the base, and so few of them lie within the bounds that it would hardly move.
func (m *Model) checkBaseDraws() error {
	const draws, minShare = 2000, 0.02
	if !m.Config.Loss.DrawsBase() || !IsCorrection(m) || m.facts != nil || !m.bounds().HasBounds() {
		return nil
	}
	inside, _ := m.drawInside(m.students.base, rng.New(m.Config.Seed, rng.Evaluate, blendStream, 0), draws)
	if share := float64(len(inside)/m.Data.Dim) / draws; share < minShare {
		return advice.Keyf("loss.kind", "%s needs draws of the mixture, and %.2g %% of these lie within the bounds: use parallel_tempering_cd", m.Config.Loss.Kind, 100*share)
	}
	return nil
}

// describeCorrection returns the source of the negatives for a loss that needs draws of the base; nil for another loss.
func (m *Model) describeCorrection() *correction.Model {
	if !IsCorrection(m) || m.data.Loss.Needs(m.Config.Train.Batch, m.Data.Dim).BaseDraws == 0 {
		return nil
	}
	return &correction.Model{Network: m.blendedEnergy(), Mixture: m.students.base, Coordinates: m.coordinates, Bounds: m.bounds()}
}

// NewCorrectionPath returns the path from the large mixture of a model through its corrections. [WhyNoBlend] must have no objection.
func NewCorrectionPath(ctx context.Context, b *backend.Backend, m *Model) *weighing.Path {
	return weighing.NewPath(ctx, b, describeForWeighing(m, Snapshot{}, flat.Blending{Beta: 1}))
}
