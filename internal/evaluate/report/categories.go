package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// maxCategoryRows limits the table of categories in a report.
const maxCategoryRows = 12

// categoriesSection compares the shares of categories in the test rows and in samples, since pair plots show mostly numbers.
func (r Reporter) categoriesSection(s *model.Samples) plots.Section {
	type value struct {
		column, name string
		data, model  float64
	}
	test := r.Constants().Data.Raw(subset.Representative(r.Test, ShownPoints, r.Config.Seed))
	samples := r.InUnits(s)
	var values []value
	for _, c := range r.Data.Categories {
		data := categoryShares(test, r.Data.Dim, c)
		sampled := categoryShares(samples, r.Data.Dim, c)
		for i, name := range c.Values {
			values = append(values, value{c.Name, name, data[i], sampled[i]})
		}
	}
	table := plots.DataTable{Title: "Share of each value", Columns: []string{"column", "value", "held-out data", "model"}}
	if len(values) > maxCategoryRows {
		table.Title = fmt.Sprintf("The %d of %d values whose shares differ most", maxCategoryRows, len(values))
		slices.SortStableFunc(values, func(a, b value) int { return cmp.Compare(math.Abs(b.data-b.model), math.Abs(a.data-a.model)) })
		values = values[:maxCategoryRows]
	}
	for _, v := range values {
		table.Rows = append(table.Rows, []string{v.column, v.name, fmt.Sprintf("%.1f %%", 100*v.data), fmt.Sprintf("%.1f %%", 100*v.model)})
	}
	return plots.Section{Title: "Categories", Tables: []plots.DataTable{table}}
}

// categoryShares returns the share of each value of a category in rows [n·dim], which are in the units of the file.
func categoryShares(rows []float64, dim int, c datasets.Category) []float64 {
	shares := make([]float64, len(c.Values))
	for row := range slices.Chunk(rows, dim) {
		shares[floats.MaxIdx(row[c.At:][:len(shares)])] += float64(dim) / float64(len(rows))
	}
	return shares
}
