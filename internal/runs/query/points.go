package query

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Points returns rows x [n·Dim] as the questions take them. NaN is a missing value.
func (m *Model) Points(x []float64) *datasets.Dataset {
	dim := m.Dim()
	points := &datasets.Dataset{Name: "rows", Dim: dim, Shape: []int{dim}, Rows: x}
	if !slices.ContainsFunc(x, math.IsNaN) {
		return points
	}
	for row := range slices.Chunk(x, dim) {
		var missing []bool
		if slices.ContainsFunc(row, math.IsNaN) {
			for _, v := range row {
				missing = append(missing, math.IsNaN(v))
			}
		}
		points.Gaps = append(points.Gaps, missing)
	}
	return points
}

// RowsFile is a file of rows, and how it is read.
type RowsFile struct {
	Data    datasets.Config
	Dir     string // where relative paths start
	Content []byte // see [datasets.View]; nil for a file on a disk
}

// ReadPoints reads every row of a file for a run, in the file's order and units, with the columns, letters and words of the run's data. gaps
// is that of [datasets.View].
func (m *Model) ReadPoints(f RowsFile, gaps string) (*datasets.Dataset, error) {
	cfg, data, dir := m.run.Parts.Config, f.Data, f.Dir
	about, view := datasets.AboutOf(m.run.Parts.Data, nil), datasets.View{Image: cfg.Model.Image, Flat: !cfg.Model.TakesImages(), Gaps: gaps, Content: f.Content}
	points, err := about.ToScore(data, cfg.Seed, dir, view)
	// A first row with missing values looks like names, of which the training rows had none.
	if err != nil && data.Header == nil && slices.Index(about.Columns, "1") == 0 {
		data.Header = new(false)
		if again, failed := about.ToScore(data, cfg.Seed, dir, view); failed == nil {
			points, err = again, nil
		}
	}
	if err != nil {
		return nil, err
	}
	return points, m.run.CheckPoints(points)
}

// missingIn marks the missing numbers of row i, [dim]; nil for a complete row.
func missingIn(points *datasets.Dataset, i int) []bool {
	if points.Gaps == nil {
		return nil
	}
	return points.Gaps[i]
}

// cellsOf returns points as rows of a density's cells; nil for a row that could not be read.
func cellsOf(density *ask.Model, points *datasets.Dataset) ([][]float64, error) {
	x := slices.Clone(points.Block(0, points.N()))
	for i := range points.Unfit {
		copy(x[i*points.Dim:], nans(points.Dim))
	}
	rows, err := density.Rows(x, points.Dim, points.Gaps)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", points.Name, err)
	}
	for i := range points.Unfit {
		rows[i] = nil
	}
	return rows, nil
}
