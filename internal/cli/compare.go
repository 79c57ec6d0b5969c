package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func newCompareCommand() *cobra.Command {
	var cluster clustercmd.Flags
	var out console.OutputFlag
	var file, by string
	cmd := &cobra.Command{
		Use:   "compare RUN|NAME…",
		Short: "Compare runs: settings that differ, results, and curves",
		Long: `Compare runs: the settings that differ, the final results, and their curves in one picture. RUN is the folder of a finished or
running training, or of a sweep. NAME is an experiment of a cluster, or a pattern such as 'moons-*'.

Runs that differ only in their seeds are one setting, with means and standard errors. Settings with the same rows and the
same split are ranked, on their validation rows.`,
		Example: `  coordinator compare runs/two-moons runs/short
  coordinator compare runs/two-moons-sweep -o csv
  coordinator compare two-moons two-moons-8 --server http://127.0.0.1:4280 --figure compared.svg`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return console.UsageErrorf("no runs, want two or more: %s", cmd.UseLine())
			}
			return nil
		},
	}
	cluster.Add(cmd)
	out.AddWithCSV(cmd)
	addBy(cmd, &by)
	var paper paperFlags
	paper.add(cmd)
	cmd.Flags().StringVar(&file, "figure", "", "`file` for the curves, .png, .svg or .pdf (default compared.png in the first folder, or here)")
	cmd.Flags().StringVar(&file, "file", "", "the same as --figure")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		flag := "figure"
		if console.Changed(cmd, "file") {
			flag = "file"
		}
		format, err := pictureFormat(flag, file)
		if err != nil {
			return err
		}
		on, err := paper.read(cmd)
		if err != nil {
			return err
		}
		if err := checkBy(by); err != nil {
			return err
		}
		all, err := outcomes(cmd, cluster, args)
		if err != nil {
			return err
		}
		if len(all) < 2 {
			return console.UsageErrorf("%d runs, want two or more: %s", len(all), cmd.UseLine())
		}
		c, err := runs.Compare(all, by)
		if err != nil {
			return err
		}
		if file == "" && all[0].Dir != "" {
			file = filepath.Join(args[0], curvesFile)
		}
		file = cmp.Or(file, curvesFile)
		if err := saved(file, format, on)(c.Curves()); errors.Is(err, runs.ErrNoRecords) {
			file = ""
		} else if err != nil {
			return err
		}
		return out.PrintWithCSV(cmd.OutOrStdout(), describeComparison(c, file), func() *console.Sheet { return comparedSheet(c, file) },
			func() *console.Sheet { return tabulateNumbers(c) })
	}
	return cmd
}

// curvesFile is the usual name of the picture of a comparison.
const curvesFile = "compared.png"

// addBy adds the flag for the figure that ranks.
func addBy(cmd *cobra.Command, by *string) {
	cmd.Flags().StringVar(by, "by", "", "the `figure` that ranks: "+console.OneOf(listFigureKeys())+
		" (default: the first of nll, mmd2 and loss that all have); nll, mmd2 and sliced_w2 are taken on the validation rows")
}

// checkBy refuses a value of that flag that names no figure.
func checkBy(by string) error {
	if _, known := evaluate.KeyFigureNamed(by); by != "" && !known {
		return console.FlagErrorf("--by", "%q, want %s", by, console.OneOf(listFigureKeys()))
	}
	return nil
}

// listFigureKeys returns the keys of the figures, without those that only name the validation rows.
func listFigureKeys() (keys []string) {
	for _, f := range evaluate.KeyFigures() {
		if !strings.HasPrefix(f.Key, summary.Validation) {
			keys = append(keys, f.Key)
		}
	}
	return keys
}

// pictureFormat returns the format for a file's ending; png without a file.
func pictureFormat(flag, file string) (string, error) {
	if file == "" {
		return "png", nil
	}
	if ending := console.FormatOf(file); slices.Contains(plots.Formats(), ending) {
		return ending, nil
	}
	return "", console.RefuseEnding("--"+flag, file, plots.Formats())
}

// outcomes reads the runs of each argument, which is the folder of a run or of a sweep, or names experiments of the coordinators.
func outcomes(cmd *cobra.Command, cluster clustercmd.Flags, args []string) (all []*runs.Outcome, err error) {
	var client *api.Client
	for _, arg := range args {
		if info, err := os.Stat(arg); err == nil && info.IsDir() {
			for _, dir := range runs.ListRuns(arg) {
				run, err := runs.ReadOutcome(dir)
				if err != nil {
					return nil, err
				}
				all = append(all, run)
			}
			continue
		}
		if client == nil {
			if client, err = cluster.Open(); err != nil {
				return nil, fmt.Errorf("%s: no folder of a run, and no experiment of a cluster: %w", arg, err)
			}
			defer client.Close()
		}
		names, err := clustercmd.MatchNames(cmd.Context(), client, arg, func(e api.Experiment) bool { return e.Summary != nil })
		for i := 0; err == nil && i < len(names); i++ {
			var run *runs.Outcome
			run, err = clusterOutcome(cmd.Context(), client, names[i])
			all = append(all, run)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: no folder of a run; as an experiment: %w", arg, err)
		}
	}
	return all, nil
}

// clusterOutcome returns what the coordinators know about the training of an experiment.
func clusterOutcome(ctx context.Context, c *api.Client, name string) (*runs.Outcome, error) {
	exp, err := c.Experiment(ctx, name)
	if err != nil {
		return nil, err
	}
	cfg, err := clustercmd.OpenCuts(c, name).Parse(exp)
	if err != nil {
		return nil, err
	}
	if exp.Summary == nil {
		return nil, errors.New("the coordinators are of a version without summaries: upgrade them, or compare the folder of `coordinator export`")
	}
	run := &runs.Outcome{Run: exp.Summary, Config: cfg}
	for m, err := range c.Metrics(ctx, name, -1, false) {
		if err != nil {
			return nil, err
		}
		rec, err := runlog.ParseRecord(m.Line)
		if err != nil {
			return nil, err
		}
		run.Records = append(run.Records, rec)
	}
	return run, nil
}

// comparedSheet has a column for each run if there are few, and else a row for each setting.
func comparedSheet(c *runs.Comparison, picture string) *console.Sheet {
	const few = 5
	name := func(r *summary.Run) string { return r.Name }
	s := tabulateSettings(c, name)
	if len(c.Runs) <= few && !c.HasSeeds() {
		s = tabulateRuns(c)
	}
	s.Notes = append(explainEnds(c, name), concludeComparison(c)...)
	if picture != "" {
		s.Notes = append(s.Notes, picture)
	}
	return s
}
