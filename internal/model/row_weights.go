package model

import (
	"fmt"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// CodeRowWeights is the code of the warning about weights that leave few effective rows.
const CodeRowWeights = "row_weights"

// fittedWeights returns the weights of the training rows that the wall and the starts of chains follow, [N]. It is nil for equal weights,
// and for a stored run without data.normalise_weights.
func (m *Model) fittedWeights() []float64 {
	if normalised := m.Config.Data.NormaliseWeights; m.ownRows || normalised != nil && *normalised {
		return m.Data.Weights
	}
	return nil
}

// startByWeight lets the chains of a training start at each row as often as its weight says. Otherwise they would have other shares of the
// modes than the weighted rows, and the gradient would never vanish.
func (m *Model) startByWeight(chains *engine.TrainerConfig) {
	const tickets = 1 << 30
	d := m.Data
	sums := floats.CumSum(make([]float64, d.N()), d.Weights)
	read := chains.ReadData
	chains.Data, chains.NumData = nil, tickets
	chains.ReadData = func(out []float64, ticket int) {
		i, _ := slices.BinarySearch(sums, (float64(ticket)+0.5)/tickets*sums[len(sums)-1])
		read(out, i)
	}
}

// weightNotes returns a warning if the user's weights cost most of the training rows, and leave few.
func (ins inspector) weightNotes() []advice.Finding {
	const minESS = 100 // A mean then has an error of a tenth of its column's deviation.
	d := ins.model.Data
	if d.Weights == nil || ins.model.Config.Data.RowWeights == "" && !ins.model.ownRows {
		return nil
	}
	ess := rowset.ESS(d.Weights)
	if ess >= min(minESS, float64(d.N())/2) {
		return nil
	}
	text := fmt.Sprintf("the weights leave an effective sample size (ESS) of %.0f among %d training rows, and row %d has %.0f %% of their sum, "+
		"so the model and its metrics are as uncertain as with so few rows: add rows where the weights are large, or clip the weights",
		ess, d.N(), d.RowNumber(floats.MaxIdx(d.Weights)), 100/effectiveRows(d.Weights, d.N()))
	return []advice.Finding{advice.Warnf(CodeRowWeights, "%s", text)}
}
