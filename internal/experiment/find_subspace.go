package experiment

import (
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// FindSubspace is [domain.FindSubspace] for a dataset, of which it reads at most four million numbers. The indicators of a category always add up
// to 1, so data with categories have none.
func FindSubspace(d *datasets.Dataset) domain.Found {
	const maxNumbers = 4 << 20
	if d.Dim < 1 || d.Dim > domain.MaxSubspaceDim || len(d.Categories) > 0 {
		return domain.Found{}
	}
	chosen := d.Blocks.Spread(d.N(), maxNumbers/d.Dim)
	rows := make([]float64, 0, len(chosen)*d.Dim)
	for k, i := range chosen {
		isCopy := k > 0 && d.Blocks.Original(i) == d.Blocks.Original(chosen[k-1]) // Few rows span a subspace, however often they occur.
		if !isCopy && (d.Weights == nil || d.Weights[i] > 0) {
			rows = append(rows, d.Row(i)...)
		}
	}
	return domain.FindSubspace(rows, d.Dim, d.Affine)
}
