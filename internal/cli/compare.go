package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func newCompareCommand() *cobra.Command {
	var cluster clustercmd.Flags
	var out console.OutputFlag
	var file string
	cmd := &cobra.Command{
		Use:   "compare RUN|NAME…",
		Short: "Compare runs: settings that differ, results, and curves",
		Long: `Compare runs: the settings that differ, the final results, and all curves in one picture. RUN is the folder of a finished or
running training. NAME is an experiment of a cluster, for which only the loss is known; use ` + "`coordinator export`" + ` and
` + "`coordinator evaluate`" + ` to get the other results.`,
		Example: `  coordinator compare runs/two-moons runs/short
  coordinator compare runs/two-moons-sweep/*/ -o json
  coordinator compare two-moons two-moons-8 --server http://127.0.0.1:4280 --figure compared.svg`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) < 2 {
				return console.UsageErrorf("%d runs, want two or more: %s", len(args), cmd.UseLine())
			}
			return nil
		},
	}
	cluster.Add(cmd)
	out.Add(cmd)
	var paper paperFlags
	paper.add(cmd)
	cmd.Flags().StringVar(&file, "figure", "", "`file` for the curves, .png, .svg or .pdf (default compared.png in the first run's folder, or here)")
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
		all, err := outcomes(cmd, cluster, args)
		if err != nil {
			return err
		}
		c, err := runs.Compare(all)
		if err != nil {
			return err
		}
		if file == "" {
			file = filepath.Join(all[0].Dir, "compared.png")
		}
		if err := saved(file, format, on)(c.Curves()); errors.Is(err, runs.ErrNoRecords) {
			file = ""
		} else if err != nil {
			return err
		}
		return out.Print(cmd.OutOrStdout(), comparedObject(c, file), func() *console.Sheet { return comparedSheet(c, file) })
	}
	return cmd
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

// outcomes reads the run of each argument, which is a folder or an experiment of the coordinators.
func outcomes(cmd *cobra.Command, cluster clustercmd.Flags, args []string) (all []*runs.Outcome, err error) {
	var client *api.Client
	for _, arg := range args {
		if info, err := os.Stat(arg); err == nil && info.IsDir() {
			run, err := runs.ReadOutcome(arg)
			if err != nil {
				return nil, err
			}
			all = append(all, run)
			continue
		}
		if client == nil {
			if client, err = cluster.Open(); err != nil {
				return nil, fmt.Errorf("%s: no folder of a run, and no experiment of a cluster: %w", arg, err)
			}
			defer client.Close()
		}
		run, err := clusterOutcome(cmd.Context(), client, arg)
		if err != nil {
			return nil, fmt.Errorf("%s: no folder of a run; as an experiment: %w", arg, err)
		}
		all = append(all, run)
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
	run := &runs.Outcome{Name: name, Config: cfg, Info: runlog.RunInfo{Name: name, Steps: int(exp.Step), StepsWanted: int(exp.Steps), Ended: exp.Phase, Why: exp.Message}}
	for m, err := range c.Metrics(ctx, name, -1, false) {
		if err != nil {
			return nil, err
		}
		rec, err := runlog.ParseRecord(m.Line)
		if err != nil {
			return nil, err
		}
		run.Records = append(run.Records, rec)
		run.Info.Seconds = rec.Seconds
	}
	return run, nil
}

// comparedRun is a run in the JSON output.
type comparedRun struct {
	Name        string             `json:"name"`
	Dir         string             `json:"dir,omitempty"`
	Steps       int                `json:"steps"`
	StepsWanted int                `json:"steps_wanted"`
	State       string             `json:"state"` // running, finished, stopped, interrupted or failed; of an experiment of a cluster its phase
	Why         string             `json:"why,omitempty"`
	Settings    map[string]string  `json:"settings"` // settings that differ, as YAML
	Figures     map[string]float64 `json:"figures"`
}

type compared struct {
	Picture string        `json:"picture"` // "" if no run has a curve
	Runs    []comparedRun `json:"runs"`
}

func comparedObject(c *runs.Comparison, file string) compared {
	out := compared{Picture: file}
	for i, r := range c.Runs {
		run := comparedRun{Name: c.Names[i], Dir: r.Dir, Steps: r.Info.Steps, StepsWanted: r.Info.StepsWanted, Settings: map[string]string{}, Figures: figuresOf(r)}
		run.State, run.Why = r.State()
		for _, d := range c.Settings {
			if d.Values[i] != "" {
				run.Settings[d.Key] = d.Values[i]
			}
		}
		out.Runs = append(out.Runs, run)
	}
	return out
}

// figuresOf returns the key figures of a run, by key.
func figuresOf(r *runs.Outcome) map[string]float64 {
	out := map[string]float64{}
	for _, f := range runs.KeyFigures() {
		if v, has := f.Of(r); has {
			out[f.Key] = v
		}
	}
	return out
}

// comparedSheet has a column for each run if there are few, and a row for each if there are many.
func comparedSheet(c *runs.Comparison, file string) *console.Sheet {
	const few = 5
	table := [][]any{{""}} // a row for each run below the titles
	for _, d := range c.Settings {
		table[0] = append(table[0], d.Key)
	}
	for _, f := range c.Figures {
		table[0] = append(table[0], f.Title)
	}
	table[0] = append(table[0], "step", "state")
	var notes []string
	for i, r := range c.Runs {
		row := []any{c.Names[i]}
		for _, d := range c.Settings {
			row = append(row, console.Shorten(console.OrDash(d.Values[i]), 60))
		}
		for _, f := range c.Figures {
			row = append(row, f.Text(r))
		}
		state, why := r.State()
		table = append(table, append(row, progress.FormatSteps(max(r.Info.Steps, r.Info.Reached), r.Info.StepsWanted), state))
		if why != "" {
			notes = append(notes, fmt.Sprintf("%s %s: %s", c.Names[i], state, console.OneLine(why)))
		}
	}
	if len(c.Runs) <= few {
		table = transposed(table)
	}
	s := &console.Sheet{Rows: table[1:], Notes: notes}
	if file != "" {
		s.Notes = append(s.Notes, file)
	}
	for _, title := range table[0] {
		s.Header = append(s.Header, fmt.Sprint(title))
	}
	return s
}

func transposed(table [][]any) [][]any {
	out := make([][]any, len(table[0]))
	for _, row := range table {
		for j, cell := range row {
			out[j] = append(out[j], cell)
		}
	}
	return out
}
