package cli

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/sweep"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// report draws and prints the result of a sweep. It is an error if no run has the figure that ranks.
func (f *sweepFlags) report(cmd *cobra.Command, plan *sweep.Plan, r *sweep.Result) error {
	curves := f.figure
	curves.path = filepath.Join(f.dir, curvesFile)
	if !slices.ContainsFunc(r.Runs, func(run *runs.Outcome) bool { return len(run.Records) > 0 }) {
		curves.path = ""
	} else if err := curves.save(r.Curves); err != nil {
		return err
	}
	matters, err := f.drawMatters(plan, r)
	if err != nil {
		return err
	}
	object := describeSweep(plan, r, curves.path)
	console.ListenerOf(cmd).Feed.Tell("sweep", object)
	err = f.out.PrintWithCSV(cmd.OutOrStdout(), object, func() *console.Sheet { return sweepSheet(r, curves.path, matters) },
		func() *console.Sheet { return tabulateNumbers(r.Comparison) })
	if err != nil || hasRankable(r, r.By) {
		return err
	}
	return nothingToChoose(r)
}

// drawMatters draws the result against each key, and describes their influence if it can be told; "" if there are too few settings.
func (f *sweepFlags) drawMatters(plan *sweep.Plan, r *sweep.Result) (string, error) {
	if !r.CanDraw() && f.figure.path == "" {
		return "", nil
	}
	f.figure.path = cmp.Or(f.figure.path, filepath.Join(f.dir, "settings.png"))
	if err := f.figure.save(func() (*plots.Figure, error) { return r.Figure(plan.Name()) }); err != nil {
		return "", err
	}
	matters := r.Matters()
	if matters == nil {
		return fmt.Sprintf("the result against each key is in %s; shares need a whole grid or --samples, whose keys are independent", f.figure.path), nil
	}
	var parts []string
	for _, m := range matters {
		parts = append(parts, fmt.Sprintf("%s %.0f %%", m.Key, 100*m.Share))
	}
	return fmt.Sprintf("what decides: %s; see %s", strings.Join(parts, ", "), f.figure.path), nil
}

// hasRankable reports whether a figure of any run could be ranked.
func hasRankable(r *sweep.Result, f summary.Figure) bool {
	return slices.ContainsFunc(r.Runs, func(run *runs.Outcome) bool { return run.Basis(f) != "" })
}

// nothingToChoose returns an error that explains why there is no best setting, and which figure could be used instead.
func nothingToChoose(r *sweep.Result) error {
	i := slices.IndexFunc(r.Settings, func(s *summary.Setting) bool {
		return slices.ContainsFunc(s.Runs, func(run *summary.Run) bool { return run.Evaluated })
	})
	if i < 0 {
		return errors.New("sweep: no training has finished: nothing to choose from")
	}
	text := "sweep: no setting is ranked: " + r.WhyUnranked(r.Settings[i])
	for _, f := range r.Figures {
		if f.Key != "generalisation_gap" && f.Key != summary.SecondsKey && hasRankable(r, f) {
			return fmt.Errorf("%s: use --by %s with the same command, which trains nothing again", text, strings.TrimPrefix(f.Key, summary.Validation))
		}
	}
	return errors.New(text + ": nothing to choose from")
}

// sweepSheet shows the settings, the best first. picture and matters may be empty.
func sweepSheet(r *sweep.Result, picture, matters string) *console.Sheet {
	number := func(run *summary.Run) string { return fmt.Sprintf("%02d", r.TrialOf(run).Number) }
	s := tabulateSettings(r.Comparison, number)
	s.Notes = explainEnds(r.Comparison, number)
	if picture != "" {
		s.Notes = append(s.Notes, "the curves are in "+picture)
	}
	if matters != "" {
		s.Notes = append(s.Notes, matters)
	}
	s.Notes = append(s.Notes, concludeRanking(r.Comparison)...)
	if r.BestFile != "" {
		s.Notes = append(s.Notes, "its settings are an experiment: "+runlog.CommandLine("coordinator", "train", r.BestFile))
	}
	s.Notes = append(s.Notes, r.DescribeMixture()...)
	return s
}

// sweptTrial is a trial in the JSON output.
type sweptTrial struct {
	*sweep.Trial
	Dir     string             `json:"dir"`
	Figures map[string]float64 `json:"figures"`
}

// swept is the JSON output.
type swept struct {
	comparison
	BestFile string       `json:"best_file"` // "" if no setting is ranked
	Trials   []sweptTrial `json:"trials"`    // in the order of their settings
}

func describeSweep(plan *sweep.Plan, r *sweep.Result, picture string) swept {
	out := swept{comparison: describeComparison(r.Comparison, picture), BestFile: r.BestFile}
	for _, s := range r.Settings {
		for _, run := range s.Runs {
			out.Trials = append(out.Trials, sweptTrial{r.TrialOf(run), plan.Folder(r.TrialOf(run)), run.Figures})
		}
	}
	return out
}
