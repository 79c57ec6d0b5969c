package model

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has train.warm_base. A network can only correct its base by a few nats, so one that was fitted to other rows can leave a warm
// start far behind a cold one.

// The values of train.warm_base.
const (
	autoBase  = "auto"
	keepBase  = "keep"
	refitBase = "refit"
)

// refitNote is the note of [Model.Begin] under refitBase.
const refitNote = "warm start: the network keeps its weights, but its base is chosen and fitted as for a cold start, to suit these rows; " +
	"to begin at the earlier model, use train.warm_base: keep"

// isBehindNewFit reports whether the base of a cold start explains the held-out rows clearly better than the model at which a warm start
// begins. params has its weights, as for [Model.Begin]. It compares two Student distributions as they are, and so two Gaussians on a domain.
func (m *Model) isBehindNewFit(cold *Model, params string) bool {
	const significantErrors = 2
	first, _, err := FirstWeights(m, params)
	if err != nil || m.Base == nil && m.students.base == nil { // Begin reports the error.
		return false
	}
	if m.students.base != nil && !slices.Equal(m.students.base.Columns, cold.students.base.Columns) {
		return true
	}
	var base, ofCold BlendMixture = m.students.base, cold.students.base
	isCorrection := m.students.base == nil && cold.domain == nil && cold.fittedMixture() != nil
	if m.students.base == nil {
		base, ofCold = newSmallMixture(cmp.Or(m.Mixture, toMixture(m.Base))), newSmallMixture(toMixture(cold.Base))
	}
	if isCorrection {
		ofCold = newSmallMixture(cold.fittedMixture())
	}
	rows, ofBase := m.scoreHeldOutRows(base)
	_, leads := cold.scoreHeldOutRows(ofCold)
	floats.Sub(leads, ofBase)
	lead, std := stat.MeanStdDev(leads, nil)
	if isCorrection {
		theta := backend.To64(first)
		if first == nil {
			theta = models.InitParams(m.Network, m.Config.Seed)
		}
		lead -= m.measureGain(theta, rows, cmp.Or(m.Mixture, toMixture(m.Base)), domain.Coordinates{})
	}
	return lead > max(negligibleNats, significantErrors*std/math.Sqrt(float64(len(leads))))
}

// scoreHeldOutRows returns validation rows [n·dim], or training rows if there are none, with their normalised log density under a mixture
// in the units of the data, [n].
func (m *Model) scoreHeldOutRows(q BlendMixture) (rows, logDensities []float64) {
	rows = subset.Representative(cmp.Or(m.Data.Validation, m.Data), judgedStates, m.Config.Seed)
	logDensities = q.LogDensities(rows)
	floats.AddConst(ScalingLogDet(m.Constants())-q.LogMass(), logDensities)
	return rows, logDensities
}
