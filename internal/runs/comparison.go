package runs

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Comparison shows runs next to each other.
type Comparison struct {
	Runs     []*Outcome
	Names    []string                // names of the runs, all different
	Settings []experiment.Difference // settings with different values
	Figures  []KeyFigure             // figures that at least one run has
}

// Compare shows runs next to each other.
func Compare(runs []*Outcome) (*Comparison, error) {
	c := &Comparison{Runs: runs}
	configs := make([]*experiment.Config, len(runs))
	for i, r := range runs {
		configs[i] = r.Config
		c.Names = append(c.Names, r.Name)
	}
	if len(slices.Compact(slices.Sorted(slices.Values(c.Names)))) < len(runs) {
		for i, r := range runs {
			if r.Dir != "" {
				c.Names[i] = filepath.Clean(r.Dir)
			}
		}
	}
	var err error
	if c.Settings, err = experiment.Differences(configs); err != nil {
		return nil, err
	}
	for _, f := range KeyFigures() {
		if slices.ContainsFunc(runs, func(r *Outcome) bool { _, has := f.Of(r); return has }) {
			c.Figures = append(c.Figures, f)
		}
	}
	return c, nil
}

// ErrNoRecords is returned for the curves of runs without records.
var ErrNoRecords = errors.New("curves: no records yet")

// Curves draws the curves of the runs in the same figures. A run that ended before its first record has none. For columns with a list for
// pairs or rungs, it draws the lowest value.
func (c *Comparison) Curves() (*plots.Figure, error) {
	steps, drawn := 0, 0
	for _, r := range c.Runs {
		if n := len(r.Records); n > 0 {
			steps, drawn = max(steps, r.Records[n-1].Step), drawn+1
		}
	}
	if drawn == 0 {
		return nil, ErrNoRecords
	}
	var panels []plots.Panel
	for _, column := range runlog.Columns() {
		if !column.Drawn(true) {
			continue
		}
		panel := plots.Panel{Title: column.Measure(column.Title), Range: column.Range(), Smooth: true}
		if column.By != "" {
			panel.Title += ", lowest " + column.By
		}
		for i, r := range c.Runs {
			if x, y := lowest(r.Records, column.Key); len(x) > 0 {
				panel.Series = append(panel.Series, plots.Series{Name: c.Names[i], X: x, Y: y})
			}
		}
		if len(panel.Series) > 0 {
			panels = append(panels, panel)
		}
	}
	return plots.Curves(plots.CurvesOptions{Title: fmt.Sprintf("Training of %d runs", drawn), Subtitle: fmt.Sprintf("up to %d steps", steps)}, panels...)
}

// lowest returns the curve of a column; for lists, of their lowest number.
func lowest(records []runlog.Record, key string) (x, y []float64) {
	x, y = runlog.Series(records, key)
	for _, rec := range records {
		if list, ok := rec.List(key); ok && len(list) > 0 {
			x, y = append(x, float64(rec.Step)), append(y, slices.Min(list))
		}
	}
	return x, y
}

// CompareCurves draws the curves of several runs in the same figures. The legend has the names of the runs, or of their folders if two runs
// have the same name.
func CompareCurves(dirs []string) (*plots.Figure, error) {
	runs := make([]*Outcome, len(dirs))
	for i, dir := range dirs {
		var err error
		if runs[i], err = ReadOutcome(dir); err != nil {
			return nil, err
		}
	}
	c, err := Compare(runs)
	if err != nil {
		return nil, err
	}
	return c.Curves()
}
