// Package subspacefit finds the subspace of a dataset. It is apart from package domain, so that the engine compiles no file formats.
package subspacefit

import (
	"github.com/kelvin-ebm/kelvin/internal/compute/domain"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Find is [domain.FindSubspace] for a dataset, of which it reads at most four million numbers. The indicators of a category always add up
// to 1, so data with categories have none.
func Find(d *datasets.Dataset) domain.Found {
	const maxNumbers = 4 << 20
	if d.Dim < 1 || d.Dim > domain.MaxSubspaceDim || len(d.Categories) > 0 {
		return domain.Found{}
	}
	n := min(d.N(), maxNumbers/d.Dim)
	rows := make([]float64, 0, n*d.Dim)
	for k := range n {
		if i := k * d.N() / n; d.Weights == nil || d.Weights[i] > 0 {
			rows = append(rows, d.Row(i)...)
		}
	}
	return domain.FindSubspace(rows, d.Dim, d.Affine)
}
