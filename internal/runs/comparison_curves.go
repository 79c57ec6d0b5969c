package runs

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// ErrNoRecords is returned for the curves of runs without records.
var ErrNoRecords = errors.New("curves: no records yet")

// Curves draws the held-out figures with one curve for each setting: the mean of its seeds, in a band of its standard error. The likelihood
// has the mixture as a level, and a dot for the final weights of each run.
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
		o.Subtitle += "; seeds: mean ± standard error"
	}
	panels := c.listPanels()
	if len(panels) == 0 {
		return nil, ErrNoRecords
	}
	if slices.ContainsFunc(panels[0].Series, func(s plots.Series) bool { return s.Marks != nil }) {
		o.Subtitle += "; dots: kept weights"
	}
	if slices.ContainsFunc(panels[0].Series, func(s plots.Series) bool { return s.Doubtful != nil }) {
		o.Subtitle += "; dashed: log Z in doubt"
	}
	return plots.Curves(o, panels...)
}

// listPanels returns the panels of [Comparison.Curves]. Unlike losses have unlike scales, and are only drawn if there is nothing else.
func (c *Comparison) listPanels() (panels []plots.Panel) {
	for _, key := range []string{evaluate.NLLKey, "test_loss", summary.LossKey} {
		if len(panels) > 0 && c.hasUnlikeLosses() {
			break
		}
		columns := runlog.Columns()
		if panel := c.drawColumn(columns[slices.IndexFunc(columns, func(c runlog.Column) bool { return c.Key == key })]); panel.Series != nil {
			panels = append(panels, panel)
		}
	}
	return panels
}

// drawColumn returns the panel of a column.
func (c *Comparison) drawColumn(column runlog.Column) plots.Panel {
	panel := plots.Panel{Title: column.Measure(column.Title), Smooth: true}
	first := 1 // The held-out figures of the untrained model would flatten all differences.
	if column.Key == summary.LossKey {
		first = 0
	}
	final := summary.Validation + summary.NLLKey
	if !c.hasAny(func(r *Outcome) bool { return r.ValidationRows > 0 }) {
		final = summary.NLLKey
	}
	for i, s := range c.Settings {
		series := averageCurves(c.OutcomesOf(s), column.Key, first)
		for _, r := range s.Runs {
			step := float64(*cmp.Or(r.Kept, &r.Steps))
			switch at := slices.Index(series.X, step); {
			case column.Key != evaluate.NLLKey:
			case r.Has(final):
				series.Marks = append(series.Marks, [2]float64{step, r.Figures[final]})
			case r.Kept != nil && at >= 0:
				series.Marks = append(series.Marks, [2]float64{step, series.Y[at]})
			}
		}
		if series.Name, series.Color = c.nameCurve(s), i+1; len(series.X)+len(series.Marks) > 0 {
			panel.Series = append(panel.Series, series)
		}
	}
	if m := c.Mixture; m != nil && column.Key == evaluate.NLLKey {
		if m.Counts[final] > 0 {
			panel.Levels = []plots.Level{{Name: m.Name, Y: m.Figures[final]}}
		} else {
			panel.Levels = []plots.Level{{Name: m.Name + ", on the test rows", Y: m.Figures[summary.NLLKey]}}
		}
	}
	return panel
}

// nameCurve returns the name of a setting, with that of its first run if another has the same.
func (c *Comparison) nameCurve(s *summary.Setting) string {
	if slices.ContainsFunc(c.Settings, func(o *summary.Setting) bool { return o != s && o.Name == s.Name }) {
		return s.Name + ", " + s.Runs[0].Name
	}
	return s.Name
}

// averageCurves returns the mean of a column at each step from first on, over the runs that have it there, with its standard error if
// there are several. The held-out NLL includes those of short checks, which are too uncertain for a result but choose the weights.
func averageCurves(runs []*Outcome, key string, first int) (mean plots.Series) {
	values, doubted := map[int][]float64{}, map[int]bool{}
	for _, r := range runs {
		for _, rec := range r.Records {
			v, has := rec.Number(key)
			if nll, isInDoubt := rec.Number(evaluate.NLLInDoubtKey); isInDoubt && key == evaluate.NLLKey && rec.Step >= first {
				v, has, doubted[rec.Step] = nll, true, true
			}
			if has && rec.Step >= first {
				values[rec.Step] = append(values[rec.Step], v)
			}
		}
	}
	for _, step := range slices.Sorted(maps.Keys(values)) {
		at := values[step]
		mean.X, mean.Y = append(mean.X, float64(step)), append(mean.Y, stat.Mean(at, nil))
		if len(doubted) > 0 {
			mean.Doubtful = append(mean.Doubtful, doubted[step])
		}
		if stdErr := 0.0; len(runs) > 1 {
			if len(at) > 1 {
				stdErr = stat.StdErr(stat.StdDev(at, nil), float64(len(at)))
			}
			mean.Errors = append(mean.Errors, stdErr)
		}
	}
	return mean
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
