package ask

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
)

// Range says that the number in a cell is from Lo to Hi, both included. One of them may be infinite.
type Range struct {
	Cell   int
	Lo, Hi float64
}

// Conditions is [Model.Given] for texts that may also be ranges of a number: column=1..5, column=1.. or column=..5.
func (m *Model) Conditions(texts []string) (given []float64, ranges []Range, err error) {
	cells := m.Cells()
	var values []string
	for _, text := range texts {
		from, to, value, err := m.columnsOf(cells, text)
		if err != nil {
			return nil, nil, err
		}
		lo, hi, isRange := strings.Cut(value, "..")
		if !isRange || slices.ContainsFunc(cells[from:to+1], func(c Cell) bool { return c.Values != nil }) {
			values = append(values, text)
			continue
		}
		for i := from; i <= to; i++ {
			r, err := cells[i].parseRange(lo, hi)
			if err != nil {
				return nil, nil, fmt.Errorf("%q: %w", text, err)
			}
			r.Cell = i
			ranges = append(ranges, r)
		}
	}
	if given, err = m.Given(values); err != nil {
		return nil, nil, err
	}
	for k, r := range ranges {
		if !math.IsNaN(given[r.Cell]) || slices.ContainsFunc(ranges[:k], func(other Range) bool { return other.Cell == r.Cell }) {
			return nil, nil, fmt.Errorf("%s is given twice, want one value or one range", cells[r.Cell].Name)
		}
	}
	return given, ranges, nil
}

func (c Cell) parseRange(lo, hi string) (r Range, err error) {
	r = Range{Lo: math.Inf(-1), Hi: math.Inf(1)}
	if lo != "" {
		r.Lo, err = c.parse(lo)
	}
	if hi != "" && err == nil {
		r.Hi, err = c.parse(hi)
	}
	if err == nil && (r.Lo > r.Hi || lo+hi == "" || strings.HasPrefix(hi, ".")) { // 0...5 has two meanings
		err = fmt.Errorf("no range of %s, want the lower end first, as in 0.5..2, 0.5.. or ..2", c.Name)
	}
	return r, err
}

// narrow limits a box of the leading model, which must have a transform, to about the states within the ranges.
func (p *Product) narrow(box normals.Box, ranges []Range) {
	lead := p.lead()
	for _, r := range ranges {
		j := lead.cells[slices.Index(lead.cellOf, r.Cell)].At
		box.Lo[j], box.Hi[j] = lead.number(j).Covering(r.Lo, r.Hi)
	}
}

// rejectOutside takes the weight from draws whose recorded values are outside of a range. given is the row in the order of the leading model.
func (p *Product) rejectOutside(w *weighted, given []float64, ranges []Range) {
	if len(ranges) == 0 {
		return
	}
	dim, known := p.lead().Data.Dim, make([]float64, len(given))
	for i, at := range p.lead().cellOf {
		known[at] = given[i]
	}
	for i := range w.logWeights {
		row := p.rowOf(w.states[i*dim:][:dim], known)
		if slices.ContainsFunc(ranges, func(r Range) bool { return row[r.Cell] < r.Lo || row[r.Cell] > r.Hi }) {
			w.logWeights[i] = math.Inf(-1)
		}
	}
}
