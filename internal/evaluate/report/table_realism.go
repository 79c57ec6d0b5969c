package report

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

const (
	maxPairColumns = 200 // the first ones
	worstPairRows  = 6
	pairBins       = 5 // quantiles of a column of numbers
)

// cellsOf returns rows [n·Dim] in the units of the file as [n][columns], with the index of its value for each category.
func cellsOf(rows []float64, d *datasets.Dataset) (out [][]float64) {
	for row := range slices.Chunk(rows, d.Dim) {
		var cells []float64
		at := 0
		for _, c := range d.Categories {
			own := row[c.At:][:len(c.Values)]
			cells = append(append(cells, row[at:c.At]...), float64(slices.Index(own, slices.Max(own))))
			at = c.At + len(own)
		}
		out = append(out, append(cells, row[at:]...))
	}
	return out
}

// realismSection compares samples with test rows. Training rows take their place as a control.
func (r Reporter) realismSection(s *model.Samples) plots.Section {
	inUnits := func(rows []float64) [][]float64 {
		rows = slices.Clone(rows)
		for row := range slices.Chunk(rows, r.Data.Dim) {
			r.Unscale(row)
		}
		return cellsOf(rows, r.Data)
	}
	samples := cellsOf(r.InUnits(s), r.Data)
	test := inUnits(subset.Representative(r.Test, ShownPoints, r.Config.Seed))
	training := inUnits(subset.Representative(r.Data, min(model.MaxFittedRows, subset.MaxBlock/r.Data.Dim), r.Config.Seed))
	section := plots.Section{Title: "Believable rows"}
	section.Notes = []string{fmt.Sprintf("%.1f %% of the samples are copies of one of %d training rows, as are %.1f %% of the held-out rows. "+
		"Few copies are no guarantee of privacy.", 100*copiedShare(samples, training), len(training), 100*copiedShare(test, training))}

	names := datasets.FileColumns(model.ColumnNames(r.Data.Columns, r.Data.Dim), r.Data.Categories)
	isCategory := func(j int) bool {
		return slices.ContainsFunc(r.Data.Categories, func(c datasets.Category) bool { return c.Name == names[j] })
	}
	control := inUnits(subset.Representative(r.Data, len(samples), r.Config.Seed))
	table := plots.DataTable{
		Title:   "The pairs of columns that fit worst: total variation distance from held-out rows, with numbers in quintiles",
		Columns: []string{"column", "with", "model", "training rows"},
	}
	pairs := worstPairs(test, samples[:min(len(samples), len(control))], control, isCategory)
	for _, pair := range pairs[:min(worstPairRows, len(pairs))] {
		table.Rows = append(table.Rows, []string{names[pair.i], names[pair.j], fmt.Sprintf("%.3f", pair.model), fmt.Sprintf("%.3f", pair.control)})
	}
	if table.Rows != nil {
		section.Tables = []plots.DataTable{table}
	}
	if texts := r.Table().Rules().Texts(); texts != nil {
		kept := plots.DataTable{Title: "The rules that all samples keep", Columns: []string{"rule", "held-out rows that break it"}}
		for i, count := range r.Table().Breaches(r.Test) {
			kept.Rows = append(kept.Rows, []string{texts[i], fmt.Sprint(count)})
		}
		section.Tables = append(section.Tables, kept)
	}
	return section
}

// copiedShare returns the share of the rows that equal one of the originals, in float32.
func copiedShare(rows, originals [][]float64) float64 {
	key := func(row []float64) string {
		bytes, _ := binary.Append(nil, binary.LittleEndian, backend.To32(row)) // cannot fail for numbers
		return string(bytes)
	}
	known := map[string]bool{}
	for _, row := range originals {
		known[key(row)] = true
	}
	copies := 0.0
	for _, row := range rows {
		if known[key(row)] {
			copies++
		}
	}
	return copies / float64(len(rows))
}

// pairFit has the total variation distances of two columns' joint distribution from that in the test rows.
type pairFit struct {
	i, j           int
	model, control float64
}

// worstPairs returns the pairs of columns, first those in which the samples are furthest behind the control.
func worstPairs(test, samples, control [][]float64, isCategory func(column int) bool) (pairs []pairFit) {
	sets := [][][]float64{test, samples, control}
	columns := min(len(test[0]), maxPairColumns)
	bins, sizes := make([][3][]int, columns), make([]int, columns)
	for j := range columns {
		var values, edges []float32 // samples on a step differ from the file's numbers in the last bits of float64
		for _, row := range test {
			values = append(values, float32(row[j]))
		}
		slices.Sort(values)
		for k := 1; k < pairBins; k++ {
			edges = append(edges, values[k*len(values)/pairBins])
		}
		if isCategory(j) {
			edges = slices.Compact(values)
		}
		sizes[j] = len(edges) + 1
		for set, rows := range sets {
			for _, row := range rows {
				bin, _ := slices.BinarySearch(edges, float32(row[j]))
				bins[j][set] = append(bins[j][set], bin)
			}
		}
	}
	distance := func(i, j, other int) (sum float64) {
		differences := make([]float64, sizes[i]*sizes[j])
		for r := range test {
			differences[bins[i][0][r]*sizes[j]+bins[j][0][r]] += 1 / float64(len(test))
		}
		for r := range sets[other] {
			differences[bins[i][other][r]*sizes[j]+bins[j][other][r]] -= 1 / float64(len(sets[other]))
		}
		for _, d := range differences {
			sum += math.Abs(d)
		}
		return sum / 2
	}
	for j := range columns {
		for i := range j {
			pairs = append(pairs, pairFit{i, j, distance(i, j, 1), distance(i, j, 2)})
		}
	}
	slices.SortStableFunc(pairs, func(a, b pairFit) int { return cmp.Compare(b.model-b.control, a.model-a.control) })
	return pairs
}
