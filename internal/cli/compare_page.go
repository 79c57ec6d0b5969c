package cli

import (
	"fmt"
	"path"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
)

// compareForPage is the [dashboard.Comparer] of every page: the table of `coordinator compare`.
func compareForPage(rows []dashboard.Run) (dashboard.Table, error) {
	var all []*runs.Outcome
	var unread []string
	ids, names := map[*summary.Run]string{}, map[*summary.Run]string{}
	hasSweeps := slices.ContainsFunc(rows, func(r dashboard.Run) bool { return r.Details.Sweep != rows[0].Details.Sweep })
	for _, r := range rows {
		d, run := r.Details, *r.Details.Summary // A comparison may rename its runs.
		if run.Name = r.Name; hasSweeps && d.Experiment.Dir != "" {
			run.Name = path.Join(d.Sweep, r.Name)
		}
		cfg, err := d.Experiment.Config()
		if err != nil {
			unread = append(unread, fmt.Sprintf("%s is left out: %v", run.Name, err))
			continue
		}
		all = append(all, &runs.Outcome{Run: &run, Dir: d.Experiment.Dir, Config: cfg, Stated: d.Stated, FilesElsewhere: d.Experiment.Dir == ""})
		ids[&run], names[&run] = r.ID, run.Name
	}
	if len(all) == 0 {
		return dashboard.Table{Notes: unread}, nil
	}
	c, err := runs.Compare(all, "")
	if err != nil {
		return dashboard.Table{}, err
	}
	sheet := tabulateSettings(c, func(r *summary.Run) string { return names[r] })
	shown := len(sheet.Header) - sheet.Wide
	table := dashboard.Table{Header: sheet.Header[:shown], Notes: append(unread, concludeComparison(c)...), By: c.By.Key, Keys: c.Keys}
	for _, row := range sheet.Rows {
		var cells []string
		for _, cell := range row[:min(shown, len(row))] {
			cells = append(cells, fmt.Sprint(cell))
		}
		table.Rows = append(table.Rows, cells)
	}
	for _, f := range c.Figures {
		if slices.Contains(table.Header, f.Title) {
			table.Figures = append(table.Figures, f.Key)
		} else {
			table.Lesser = append(table.Lesser, f.Key)
		}
	}
	for _, d := range c.Differences {
		table.Differences = append(table.Differences, d.Key)
	}
	for _, s := range c.Settings {
		setting := dashboard.Ranked{Name: s.Name, Rank: s.Rank, Cells: map[string]string{}}
		for _, f := range c.Figures {
			setting.Cells[f.Key] = s.Format(f)
		}
		for _, r := range s.Runs {
			setting.Runs = append(setting.Runs, ids[r])
		}
		table.Settings = append(table.Settings, setting)
	}
	return table, nil
}
