package model

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// EnergiesOf evaluates an energy without weights at points x [n·dim].
func EnergiesOf(ctx context.Context, b *backend.Backend, e models.Energy, x []float64, scores bool) (*sampling.PointEnergies, error) {
	return energiesAt(ctx, b, nil, e, nil, x, scores)
}

func energiesAt(ctx context.Context, b *backend.Backend, compiled *engine.Programs, e models.Energy, theta []float32, x []float64, scores bool) (*sampling.PointEnergies, error) {
	energy, gradient, err := engine.AtPointsAgain(ctx, b, compiled, e, theta, x, scores)
	if err != nil {
		return nil, err
	}
	for i := range gradient {
		gradient[i] = -gradient[i]
	}
	return &sampling.PointEnergies{Dim: e.Dim(), Energy: energy, Score: gradient}, nil
}

// EnergiesAt evaluates the energy of the learner's model at points x [n·dim] in the units of the data. The error is
// [engine.ErrNoEnergy] for a field without an [EnergyOfField]. Outside of the model's bounds and subspace the energy rises steeply.
// compiled may be nil; otherwise it keeps the programs for repeated calls, and must only be used with this learner.
func (m *Model) EnergiesAt(ctx context.Context, b *backend.Backend, compiled *engine.Programs, l engine.Learner, x []float64, scores bool) (*sampling.PointEnergies, error) {
	delivered := EnergyOfField(m)
	if m.Field() != nil && delivered == nil {
		return nil, engine.ErrNoEnergy
	}
	if err := m.checkBeta(); err != nil {
		return nil, err
	}
	if SwitchesBlend(m) { // The programs are those of the run's own energy.
		compiled = nil
	}
	theta, err := l.Theta()
	if err != nil {
		return nil, err
	}
	encoding := m.recipe().encoding()
	states, logDets := encoding.encodePoints(x)
	if delivered == nil {
		if delivered, err = m.tails().deliverEnergy(theta); err != nil {
			return nil, err
		}
	}
	out, err := energiesAt(ctx, b, compiled, delivered, theta, states, scores)
	if err != nil {
		return nil, err
	}
	for i, logDet := range logDets {
		out.Energy[i] -= logDet
	}
	m.penaliseOutside(out, states)
	encoding.pullBack(out.Score, x)
	return out, m.Table().spreadOverCells(out.Energy, x, func(states []float64) ([]float64, error) {
		energy, _, err := engine.AtPointsAgain(ctx, b, compiled, delivered, theta, states, false)
		return energy, err
	})
}

// penaliseOutside adds the penalty of the domain to the energies and the scores of states [n·dim].
func (m *Model) penaliseOutside(at *sampling.PointEnergies, states []float64) {
	for i := 0; m.domain != nil && i < len(at.Energy); i++ {
		var score []float64
		if len(at.Score) > 0 {
			score = at.Score[i*at.Dim:][:at.Dim]
		}
		at.Energy[i] += m.domain.Penalty(states[i*at.Dim:][:at.Dim], score)
	}
}

// LearnerEnergies adapts a learner to the interface of package diagnostics.
func LearnerEnergies(t engine.Learner) diagnostics.Energies {
	return func(points []float64) ([]float64, error) { return t.Energies(backend.To32(points)) }
}

// EnergiesInUnits returns the energies of points x [n·dim] in the units of the data, computed by the learner itself.
func (m *Model) EnergiesInUnits(l engine.Learner, x []float64) ([]float64, error) {
	l = WithTails(m, l)
	states, logDets := m.recipe().encoding().encodePoints(x)
	energy, err := l.Energies(backend.To32(states))
	if err != nil {
		return nil, err
	}
	for i, logDet := range logDets {
		energy[i] -= logDet
	}
	return energy, m.Table().spreadOverCells(energy, x, LearnerEnergies(l))
}
