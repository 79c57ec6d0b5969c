package report

import (
	"cmp"
	"fmt"
	"path/filepath"

	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// CurvesFigure draws loss, energies and acceptance over the steps of a run's metrics.
func CurvesFigure(dir, name string) (*plots.Figure, error) {
	records, err := runlog.ReadMetrics(dir)
	if err != nil {
		return nil, err
	}
	if len(records) == 0 {
		return nil, fmt.Errorf("curves: %s has no records yet", filepath.Join(dir, runlog.MetricsFile))
	}
	var panels []plots.Panel
	for _, c := range runlog.Columns() {
		series := seriesOf(c, records)
		if len(series) == 0 || !c.Drawn() {
			continue
		}
		panel := plots.Panel{Title: c.Measure(c.Group()), Series: series, Range: c.Range(), Ordered: c.By != "", Smooth: true}
		if n := len(panels); n > 0 && panels[n-1].Title == panel.Title {
			panels[n-1].Series = append(panels[n-1].Series, series...)
			continue
		}
		panels = append(panels, panel)
	}
	return plots.Curves(plots.CurvesOptions{Title: name + ": training", Subtitle: fmt.Sprintf("%d steps", records[len(records)-1].Step)}, panels...)
}

// seriesOf returns the curves of a column, none if no record has it.
func seriesOf(c runlog.Column, records []runlog.Record) []plots.Series {
	if c.By != "" {
		x, y := runlog.ListSeries(records, c.Key)
		if c.By == "pair" {
			return plots.SeriesOf("rungs", plots.PairNames(len(y)), x, y)
		}
		return plots.SeriesOf(c.By, nil, x, y)
	}
	x, y := runlog.Series(records, c.Key)
	if len(x) == 0 {
		return nil
	}
	return []plots.Series{{Name: cmp.Or(c.Name, c.Title), X: x, Y: y}}
}
