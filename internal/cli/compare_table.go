package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
)

// This file shows a comparison, for compare and for sweep: as a table, as CSV and as an object.

// comparedRun is a run in the JSON output.
type comparedRun struct {
	*summary.Run
	Dir      string            `json:"dir,omitempty"`
	Settings map[string]string `json:"settings"` // settings that differ, as YAML
}

// comparedSetting is a setting in the JSON output.
type comparedSetting struct {
	*summary.Setting
	Runs []string `json:"runs"` // the folders of its runs, or the names of jobs
}

// comparison is the JSON output.
type comparison struct {
	By       string            `json:"by"`                         // the key of the figure that ranks
	Keys     []string          `json:"keys"`                       // by which the settings are named
	Figures  []string          `json:"figures"`                    // the keys of those that some run has, in the order of the table
	Settings []comparedSetting `json:"settings"`                   // the best first
	Mixture  *summary.Setting  `json:"mixture,omitempty"`          // the row of the mixture, which has no runs and no rank
	Unbeaten bool              `json:"mixture_unbeaten,omitempty"` // no setting is clearly ahead of it
	Lead     *summary.Lead     `json:"lead,omitempty"`             // of the best setting over the second
	Notes    []string          `json:"notes"`
	Runs     []comparedRun     `json:"runs"`
	Picture  string            `json:"picture"` // "" if no run has a curve
}

func describeComparison(c *runs.Comparison, picture string) comparison {
	out := comparison{By: c.By.Key, Keys: append([]string{}, c.Keys...), Figures: []string{}, Mixture: c.Mixture, Unbeaten: c.IsMixtureUnbeaten(), Lead: c.Lead, Notes: append([]string{}, concludeComparison(c)...), Picture: picture}
	for _, f := range c.Figures {
		out.Figures = append(out.Figures, f.Key)
	}
	for _, s := range c.Settings {
		out.Settings = append(out.Settings, comparedSetting{s, listPlaces(c, s)})
	}
	for i, r := range c.Runs {
		run := comparedRun{r.Run, r.Dir, map[string]string{}}
		for _, d := range c.Differences {
			if d.Values[i] != "" {
				run.Settings[d.Key] = d.Values[i]
			}
		}
		out.Runs = append(out.Runs, run)
	}
	return out
}

// listPlaces returns the folders of a setting's runs, or the names of its jobs.
func listPlaces(c *runs.Comparison, s *summary.Setting) (places []string) {
	for _, r := range c.OutcomesOf(s) {
		if r.Dir == "" {
			places = append(places, r.Name)
		} else {
			places = append(places, r.Dir)
		}
	}
	return places
}

// tabulateRuns has a column for each run, and a row for each key that differs.
func tabulateRuns(c *runs.Comparison) *console.Sheet {
	s := &console.Sheet{Header: []string{""}}
	for _, r := range c.Runs {
		s.Header = append(s.Header, r.Name)
	}
	if c.Mixture != nil {
		s.Header = append(s.Header, summary.MixtureName)
	}
	addRow := func(title string, cell func(i int, r *runs.Outcome) string) {
		row := []any{title}
		for i, r := range c.Runs {
			row = append(row, cell(i, r))
		}
		if c.Mixture != nil {
			row = append(row, "–")
		}
		s.Row(row...)
	}
	for _, d := range c.Differences {
		addRow(d.Key, func(i int, _ *runs.Outcome) string { return console.Shorten(console.OrDash(d.Values[i]), 60) })
	}
	for _, f := range c.Figures {
		addRow(f.Title, func(_ int, r *runs.Outcome) string { return c.SettingOf(r).Format(f) })
		if c.Mixture != nil {
			s.Rows[len(s.Rows)-1][len(c.Runs)+1] = c.Mixture.Format(f)
		}
	}
	addRow("step", func(_ int, r *runs.Outcome) string { return progress.FormatSteps(r.Steps, r.StepsWanted) })
	addRow("state", func(_ int, r *runs.Outcome) string { return r.State })
	return s
}

// tabulateSettings has a row for each setting, the best first. Only -o wide shows the lesser figures. name returns that of a run.
func tabulateSettings(c *runs.Comparison, name func(*summary.Run) string) *console.Sheet {
	var main, lesser []summary.Figure
	for _, f := range c.Figures {
		if f.Key == c.By.Key || summary.Validation+f.Key == c.By.Key || slices.Contains([]string{summary.NLLKey, summary.GainKey, summary.MMDKey, "detection_auroc", summary.SecondsKey}, f.Key) {
			main = append(main, f)
		} else {
			lesser = append(lesser, f)
		}
	}
	s := &console.Sheet{Header: slices.Concat([]string{"rank"}, c.Keys), Wide: len(lesser)}
	for _, f := range main {
		s.Header = append(s.Header, f.Title)
	}
	s.Header = append(s.Header, "runs")
	for _, f := range lesser {
		s.Header = append(s.Header, f.Title)
	}
	rows := c.Settings
	if c.Mixture != nil {
		rows = append(slices.Clip(rows), c.Mixture)
	}
	for _, setting := range rows {
		row := []any{console.OrDash(formatRank(setting))}
		for _, key := range c.Keys {
			row = append(row, console.Shorten(console.OrDash(setting.Values[key]), 40))
		}
		for _, f := range main {
			row = append(row, setting.Format(f))
		}
		var names []string
		for _, r := range setting.Runs {
			if names = append(names, name(r)); !r.Evaluated {
				names[len(names)-1] += " (" + r.State + ")"
			}
		}
		if setting == c.Mixture {
			row[0], names = summary.MixtureName, []string{"–"}
		}
		row = append(row, console.Shorten(strings.Join(names, " "), 60))
		for _, f := range lesser {
			row = append(row, setting.Format(f))
		}
		s.Row(row...)
	}
	return s
}

func formatRank(s *summary.Setting) string {
	if s.Rank == 0 {
		return ""
	}
	return fmt.Sprint(s.Rank)
}

// tabulateNumbers is the table of the settings for CSV: with all digits, and the errors in columns of their own.
func tabulateNumbers(c *runs.Comparison) *console.Sheet {
	s := &console.Sheet{Header: slices.Concat([]string{"rank"}, c.Keys, []string{"seeds"})}
	for _, setting := range c.Settings {
		row := []any{formatRank(setting)}
		for _, key := range c.Keys {
			row = append(row, setting.Values[key])
		}
		s.Row(append(row, setting.Counts[c.By.Key])...)
	}
	addColumn := func(key, suffix string, of func(*summary.Setting) map[string]float64) {
		if !slices.ContainsFunc(c.Settings, func(setting *summary.Setting) bool { _, has := of(setting)[key]; return has }) {
			return
		}
		s.Header = append(s.Header, key+suffix)
		for i, setting := range c.Settings {
			if v, has := of(setting)[key]; has {
				s.Rows[i] = append(s.Rows[i], v)
			} else {
				s.Rows[i] = append(s.Rows[i], "")
			}
		}
	}
	for _, f := range c.Figures {
		addColumn(f.Key, "", func(s *summary.Setting) map[string]float64 { return s.Figures })
		addColumn(f.Key, "_seed_err", func(s *summary.Setting) map[string]float64 { return s.Errors })
		addColumn(f.Key, "_row_err", func(s *summary.Setting) map[string]float64 { return s.RowErrors })
	}
	for _, key := range []string{summary.MixtureKey, summary.BetaKey} {
		addColumn(key, "", func(s *summary.Setting) map[string]float64 { return s.Figures })
	}
	s.Header = append(s.Header, "runs")
	for i, setting := range c.Settings {
		s.Rows[i] = append(s.Rows[i], strings.Join(listPlaces(c, setting), " "))
	}
	return s
}

// explainEnds returns a line for each run without results that has a reason for its state.
func explainEnds(c *runs.Comparison, name func(*summary.Run) string) (notes []string) {
	for _, r := range c.Runs {
		if r.Why != "" && !r.Evaluated {
			notes = append(notes, fmt.Sprintf("%s %s: %s", name(r.Run), r.State, console.OneLine(r.Why)))
		}
	}
	return notes
}

// concludeComparison returns the lines that say what the table shows, and what it cannot show.
func concludeComparison(c *runs.Comparison) []string {
	return append(concludeRanking(c), c.DescribeMixture()...)
}

func concludeRanking(c *runs.Comparison) (notes []string) {
	for _, s := range c.Settings {
		if why := c.WhyUnranked(s); why != "" && slices.ContainsFunc(s.Runs, func(r *summary.Run) bool { return r.Evaluated }) {
			notes = append(notes, fmt.Sprintf("%s is not ranked: %s", s.Name, why))
		}
	}
	best, found := c.Best()
	if c.HasSeeds() {
		text := "± is the standard error over the seeds"
		if stdErr, has := c.Settings[0].RowErrors[summary.NLLKey]; has {
			text += fmt.Sprintf("; the test rows and log Z add ± %.2g nats to the test NLL", stdErr)
		}
		notes = append(notes, text)
	}
	if len(c.Settings) > 1 && slices.ContainsFunc(c.Settings, func(s *summary.Setting) bool { return s.Rank > 0 && s.MissingShare(c.By) > 0 }) {
		notes = append(notes, fmt.Sprintf("settings whose seeds do not all have a %s are ranked after the complete ones", c.By.Title))
	}
	if c.SharesFirstWeights() {
		notes = append(notes, "the seeds share their first weights, which come from one file: they vary only the batches and the noise")
	}
	if !found || len(c.Settings) < 2 {
		return notes
	}
	if c.By.OfTest {
		notes = append(notes, fmt.Sprintf("the test rows have chosen, since the validation rows give no %s: the winner's is a little too good", strings.TrimPrefix(c.By.Title, "test ")))
	}
	text := fmt.Sprintf("best by %s: %s", c.By.Title, best.Name)
	switch lead := c.Lead; {
	case c.Settings[1].Rank == 0:
		text += ", the only one that is ranked"
	case best.MissingShare(c.By) > 0:
		text += fmt.Sprintf(", with only %d of %d seeds; no setting is complete", best.Counts[c.By.Key], len(best.Runs))
	case c.Settings[1].MissingShare(c.By) > 0:
		text += ", the only one that is complete"
	case lead == nil:
		text += "; whether its lead is more than chance needs several seeds"
	case lead.WithinError:
		text += fmt.Sprintf("; its lead of %.2g ± %.2g is within the error", lead.Difference, lead.StdErr)
	default:
		text += fmt.Sprintf("; its lead of %.2g ± %.2g is beyond the error", lead.Difference, lead.StdErr)
	}
	return append(notes, text)
}
