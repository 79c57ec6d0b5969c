package model

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"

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

// isBehindNewFit reports whether the mixture of a cold start explains the held-out rows clearly better than the model at which a warm start
// begins. params has its weights, as for [Model.Begin]. On a domain, which has no mixture, it compares the two Gaussians.
func (m *Model) isBehindNewFit(cold *Model, params string) bool {
	const significantErrors = 2
	first, _, err := FirstWeights(m, params)
	if err != nil || m.Base == nil { // Begin reports the error.
		return false
	}
	base := cmp.Or(m.Mixture, toMixture(m.Base))
	rows, ofBase := m.scoreHeldOutRows(base)
	_, leads := cold.scoreHeldOutRows(cmp.Or(cold.fittedMixture(), toMixture(cold.Base)))
	for i, logDensity := range ofBase {
		leads[i] -= logDensity
	}
	lead, std := stat.MeanStdDev(leads, nil)
	if cold.fittedMixture() != nil {
		theta := backend.To64(first)
		if first == nil {
			theta = models.InitParams(m.Network, m.Config.Seed)
		}
		lead -= m.measureGain(theta, rows, base)
	}
	return lead > max(negligibleNats, significantErrors*std/math.Sqrt(float64(len(leads))))
}

// scoreHeldOutRows returns validation rows [n·dim], or training rows if there are none, with their log density under a mixture in the units
// of the data, [n].
func (m *Model) scoreHeldOutRows(q *models.NormalMixture) (rows, logDensities []float64) {
	rows = subset.Representative(cmp.Or(m.Data.Validation, m.Data), judgedStates, m.Config.Seed)
	logDet := ScalingLogDet(m.Constants())
	for row := range slices.Chunk(rows, m.Data.Dim) {
		logDensities = append(logDensities, q.LogProb(row)+logDet)
	}
	return rows, logDensities
}

// FitColdMixture returns the mixture that a cold start would have as its base; nil unless a warm start has kept that of other rows.
func FitColdMixture(m *Model) (*models.NormalMixture, error) {
	if m.Kind() != Plain || m.Mixture == nil || m.Config.Train.WarmBase != keepBase {
		return nil, nil
	}
	return m.fitBaseMixture()
}
