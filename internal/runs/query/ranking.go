package query

import (
	"cmp"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
)

// Ranking orders the complete rows with a finite energy by how little they fit the model: by their outlier scores if these were computed,
// else by their energies.
type Ranking struct {
	Order  []int        // indices of the rows, the worst fit first
	Values [2][]float64 // that the rows are ranked by, for each label; all in the first without labels

	// AUROC says how well the ranking finds the rows with label 1, and EnergyAUROC how well their energies do. They are NaN unless both
	// labels occur.
	AUROC, EnergyAUROC float64
}

// Rank ranks the rows. labels [n] has 1 for known outliers and 0 for other rows, and may be nil.
func (s *Scores) Rank(labels []int) Ranking {
	by := s.Energy
	if s.Outlier != nil {
		by = s.Outlier
	}
	r := Ranking{AUROC: math.NaN(), EnergyAUROC: math.NaN()}
	var energies [2][]float64
	for i, energy := range s.Energy {
		if math.IsNaN(energy) || math.IsInf(energy, 0) || s.Incomplete(i) {
			continue
		}
		label := 0
		if labels != nil {
			label = labels[i]
		}
		r.Order = append(r.Order, i)
		r.Values[label], energies[label] = append(r.Values[label], by[i]), append(energies[label], energy)
	}
	slices.SortStableFunc(r.Order, func(a, b int) int { return cmp.Compare(by[b], by[a]) })
	if labels != nil {
		r.AUROC, r.EnergyAUROC = diagnostics.ROCArea(r.Values[0], r.Values[1]), diagnostics.ROCArea(energies[0], energies[1])
	}
	return r
}
