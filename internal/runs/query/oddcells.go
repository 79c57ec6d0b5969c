package query

import (
	"context"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// OddCell is the cell of a row that is least likely given the others.
type OddCell struct {
	At       int     // index in the row, for a category that of its first indicator; −1 if the row has no known cell
	Expected float64 // the conditional mean given the others, or the index of the likeliest value
	Score    float64 // by how many nats the others make the value less likely

	// The name of the column, its value and the expected one, as a file has them; "" if the row has no known cell.
	Column, ValueText, ExpectedText string
}

// String describes the cell; "" if there is none.
func (c OddCell) String() string {
	if c.At < 0 {
		return ""
	}
	return fmt.Sprintf("%s is %s, expected %s", c.Column, c.ValueText, c.ExpectedText)
}

// OddCells returns the odd cell of each point, [n].
func (m *Model) OddCells(ctx context.Context, points *datasets.Dataset, p Product) ([]OddCell, error) {
	if err := m.notConditional(); err != nil {
		return nil, err
	}
	if err := m.checkEnergy(); err != nil {
		return nil, err
	}
	d, err := m.distribution(ctx, p)
	if err != nil {
		return nil, err
	}
	defer d.Close()
	rows, err := cellsOf(d.first, points)
	if err != nil {
		return nil, err
	}
	found, err := d.OddCells(ctx, rows, sampling.Seed)
	if err != nil && d.first.Ladder != nil {
		return nil, failed(NoOddCells, "odd-cells", "%v", err)
	} else if err != nil {
		return nil, err
	}
	out := make([]OddCell, len(found))
	for i, odd := range found {
		out[i] = OddCell{At: -1, Expected: odd.Expected, Score: odd.Score}
		if odd.Cell >= 0 {
			c := d.Cells()[odd.Cell]
			out[i].At, out[i].Column = c.At, c.Name
			out[i].ValueText, out[i].ExpectedText = c.Text(rows[i][odd.Cell]), c.Text(odd.Expected)
		}
	}
	return out, nil
}
