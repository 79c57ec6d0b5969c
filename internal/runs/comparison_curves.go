package runs

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// ErrNoRecords is returned for the curves of runs without records.
var ErrNoRecords = errors.New("curves: no records yet")

// maxLossPanels is the largest number of different losses that get a panel each; with more, none has one.
const maxLossPanels = 6

// Curves draws one curve for each setting: the mean of its seeds, in a band of its standard error. Held-out figures come first. Columns with
// a list for pairs or rungs have their lowest value.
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
	o := plots.CurvesOptions{Title: fmt.Sprintf("Training of %d runs", drawn), Subtitle: fmt.Sprintf("up to %d steps", steps)}
	if c.HasSeeds() {
		o.Subtitle += "; means of the seeds, with their standard errors"
	}
	return plots.Curves(o, c.listPanels()...)
}

// listPanels returns the panels of [Comparison.Curves].
func (c *Comparison) listPanels() []plots.Panel {
	var heldOut, others []plots.Panel
	for _, column := range runlog.Columns() {
		// The scale of a gradient is that of its loss, and a panel of it for each would bury the results.
		if !column.Drawn(true) || column.Key == "grad_norm" && c.hasAny(func(r *Outcome) bool { return r.Loss != c.Runs[0].Loss }) {
			continue
		}
		if isHeldOut(column) {
			heldOut = append(heldOut, c.drawColumn(column)...)
		} else {
			others = append(others, c.drawColumn(column)...)
		}
	}
	return append(heldOut, others...)
}

func isHeldOut(column runlog.Column) bool { return strings.HasPrefix(column.Title, "held-out") }

// drawColumn returns the panel of a column, or for a loss one for each group of settings with the same loss.
func (c *Comparison) drawColumn(column runlog.Column) (panels []plots.Panel) {
	title := column.Measure(column.Title)
	if column.By != "" {
		title += ", lowest " + column.By
	}
	var losses []string // of the panels
	for i, s := range c.Settings {
		first := 0
		if isHeldOut(column) { // That of the untrained model would flatten all differences.
			first = 1
		}
		series := averageCurves(c.OutcomesOf(s), column.Key, first)
		if len(series.X) == 0 {
			continue
		}
		series.Name, series.Color = c.nameCurve(s), i+1
		loss := ""
		if strings.HasSuffix(column.Key, summary.LossKey) {
			loss = s.Runs[0].Loss
		}
		if !slices.Contains(losses, loss) {
			losses, panels = append(losses, loss), append(panels, plots.Panel{Title: title, Range: column.Range(), Smooth: true})
		}
		panel := &panels[slices.Index(losses, loss)]
		panel.Series = append(panel.Series, series)
	}
	if len(panels) > maxLossPanels {
		return nil
	}
	return panels
}

// nameCurve returns the name of a setting, with that of its first run if another has the same.
func (c *Comparison) nameCurve(s *summary.Setting) string {
	if slices.ContainsFunc(c.Settings, func(o *summary.Setting) bool { return o != s && o.Name == s.Name }) {
		return s.Name + ", " + s.Runs[0].Name
	}
	return s.Name
}

// averageCurves returns the mean of a column at each step from first on, over the runs that have it there, with its standard error if
// there are several.
func averageCurves(runs []*Outcome, key string, first int) (mean plots.Series) {
	values := map[int][]float64{}
	for _, r := range runs {
		for _, rec := range r.Records {
			if v, has := readLowest(rec, key); has && rec.Step >= first {
				values[rec.Step] = append(values[rec.Step], v)
			}
		}
	}
	for _, step := range slices.Sorted(maps.Keys(values)) {
		at := values[step]
		mean.X, mean.Y = append(mean.X, float64(step)), append(mean.Y, stat.Mean(at, nil))
		if stdErr := 0.0; len(runs) > 1 {
			if len(at) > 1 {
				stdErr = stat.StdErr(stat.StdDev(at, nil), float64(len(at)))
			}
			mean.Errors = append(mean.Errors, stdErr)
		}
	}
	return mean
}

// readLowest returns the number of a column, or the lowest of its list. The held-out NLL includes those of short checks, which are too
// uncertain for a result but choose the weights.
func readLowest(rec runlog.Record, key string) (float64, bool) {
	if list, has := rec.List(key); has && len(list) > 0 {
		return slices.Min(list), true
	}
	if nll, has := rec.Number(evaluate.NLLInDoubtKey); has && key == evaluate.NLLKey {
		return nll, true
	}
	return rec.Number(key)
}

// CompareCurves returns [Comparison.Curves] for the runs in some folders.
func CompareCurves(dirs []string) (*plots.Figure, error) {
	runs := make([]*Outcome, len(dirs))
	for i, dir := range dirs {
		var err error
		if runs[i], err = ReadOutcome(dir); err != nil {
			return nil, err
		}
	}
	c, err := Compare(runs, "")
	if err != nil {
		return nil, err
	}
	return c.Curves()
}
