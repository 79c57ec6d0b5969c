package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/autoconfig"
	"github.com/kelvin-ebm/kelvin/internal/runs/sweep"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/internal/training"
	"github.com/kelvin-ebm/kelvin/internal/training/display"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// sweepFlags are those of `coordinator sweep`.
type sweepFlags struct {
	sets      []string
	dir       string
	by        string
	plan      sweep.PlanOptions
	parallel  int
	replicas  int
	stopEarly bool
	dryRun    bool
	quiet     bool
	submit    bool

	chooseKeys bool
	exports    string

	budget time.Duration
	figure figureFile

	told told // last estimate of the end
	bars bool // each training run shows its own progress

	backend backendFlags
	cluster clustercmd.Flags
	limits  clustercmd.Submission
	out     console.OutputFlag
}

func newSweepCommand() *cobra.Command {
	var f sweepFlags
	cmd := &cobra.Command{
		Use:   "sweep FILE --set KEY=VALUE,VALUE…",
		Short: "Train an experiment with many settings, and find the best",
		Long: `Train an experiment with many settings: every combination of the values, or --samples random ones, also from ranges. All are
checked before the first training starts. All runs have the same split of the rows, and the validation rows rank them.
Seeds are repetitions: each setting is trained with all of them, and gets their mean and its standard error. At the end you get
a table, the best first, and in the sweep's folder compared.png and the best settings as an experiment, best.yaml.

To continue an interrupted sweep, run the same command again: finished runs are kept, and the others continue from
their last checkpoints. You can also add values or samples to a sweep, but not change its rows or its network. If the result
of a run is unknown, as after a lost connection or a cancelled job, nothing is ranked and the exit code is 8.

  --set optimizer.lr=0.001,0.01             two values
  --set model.hidden=[64,64],[128,128]      two lists: commas within brackets, braces and quotes belong to a value
  --set optimizer.kind=adam,sgd             two kinds; settings that only one of them has are left out for the other
  --set optimizer.lr=1e-4..1e-2:log         with --samples: a range, with uniform logarithms
  --set train.steps=2000                    one value, for all

--budget 10m searches instead: each training run uses settings similar to those that were good before. To continue the search,
run the same command with a longer budget. From eight settings on, settings.png in the folder shows the result against each key.`,
		Example: `  coordinator sweep two-moons.yaml --set optimizer.lr=0.003,0.01,0.03 --set tempering.rungs=4,6
  coordinator sweep two-moons.yaml --samples 20 --set optimizer.lr=1e-3..1e-1:log --set tempering.rungs=3..8 --stop-early
  coordinator sweep two-moons.yaml --budget 10m --set optimizer.lr=1e-4..1e-1:log --set tempering.rungs=3..8
  coordinator sweep digits.yaml --set model.hidden=[64,64],[128,128] --by mmd2 --replicas 2
  coordinator sweep two-moons.yaml --set optimizer.kind=adam,sgd --set seed=1,2,3 --submit --priority -1`,
		Args: console.ExactlyOneFile,
	}
	fl := cmd.Flags()
	fl.StringArrayVar(&f.sets, "set", nil, "`KEY=VALUES` with commas between, or a range FROM..TO; may be given several times")
	fl.IntVar(&f.plan.Samples, "samples", 0, "train this many random combinations (default: all)")
	fl.Var(experiment.Duration(&f.budget, 0), "budget", "search for good settings for this time, such as 10m; the search learns from every training run")
	fl.BoolVar(&f.plan.SkipInvalid, "skip-invalid", false, "leave out combinations that are no valid experiment")
	fl.StringVar(&f.dir, "out", "", "the sweep's folder (default runs/<name>-sweep)")
	addBy(cmd, &f.by)
	fl.IntVar(&f.parallel, "parallel", 0, "runs at the same time (default: one; with --submit all)")
	fl.IntVar(&f.replicas, "replicas", 0, "workers of each training run; one that sets no shards gets up to as many (default: one; with --submit one for each shard)")
	fl.BoolVar(&f.stopEarly, "stop-early", false, "end runs that are worse than half of the others were after as many steps, from a quarter of them on")
	fl.BoolVar(&f.dryRun, "dry-run", false, "check everything, say what would be trained and how long it would take, and train nothing")
	fl.BoolVarP(&f.quiet, "quiet", "q", false, "show no progress")
	fl.BoolVar(&f.submit, "submit", false, "give the runs to the coordinators of a cluster")
	f.figure.what = "which setting matters"
	f.figure.add(cmd)
	f.backend.add(cmd)
	f.cluster.Add(cmd)
	f.limits.AddLimits(cmd, "on the replicas")
	f.out.AddWithCSV(cmd)
	cmd.Flags().BoolVar(&f.chooseKeys, "choose-data-keys", false, "for the Python package, as that of train")
	cmd.Flags().Lookup("choose-data-keys").Hidden = true
	fl.StringVar(&f.exports, "exports", "", "for the Python package: a JSON file that lists the experiments of its networks")
	fl.Lookup("exports").Hidden = true
	fl.Lookup("patience").Usage += "; once runs are submitted, a sweep waits without limit unless this is given"
	console.AddEvents(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error { return f.run(cmd, args[0]) }
	return cmd
}

// completingReader reads an experiment with the data keys that suit its rows.
type completingReader struct{}

func (completingReader) Load(path string, sets []string) (*experiment.Config, error) {
	text, err := files.ReadText(path)
	if err != nil {
		return nil, err
	}
	return autoconfig.Complete(path, text, sets, false)
}

// check refuses combinations of flags that are not possible.
func (f *sweepFlags) check(cmd *cobra.Command) error {
	for name, n := range map[string]int{"samples": f.plan.Samples, "parallel": f.parallel, "replicas": f.replicas} {
		if console.Changed(cmd, name) && n < 1 {
			return console.FlagErrorf("--"+name, "%d, want at least 1", n)
		}
	}
	if err := checkBy(f.by); err != nil {
		return err
	}
	switch {
	case !console.Changed(cmd, "budget"):
	case f.budget <= 0:
		return console.FlagErrorf("--budget", "%v, want a length of time such as 10m", f.budget)
	case f.plan.Samples > 0:
		return console.FlagErrorf("--budget", "chooses the settings itself, and ends by the clock: leave out --samples")
	case f.submit:
		return console.FlagErrorf("--budget", "is the time of runs here, and how long one waits in a cluster is not known: leave out --submit")
	}
	f.plan.Search = f.budget > 0
	f.plan.DataDir = f.limits.Dir
	if f.chooseKeys {
		f.plan.Reader = completingReader{}
	}
	if f.exports != "" {
		text, err := os.ReadFile(f.exports)
		if err == nil {
			err = json.Unmarshal(text, &f.plan.Exports)
		}
		if err != nil {
			return console.FlagErrorf("--exports", "%w", err)
		}
	}
	if err := f.figure.read(cmd); err != nil {
		return err
	}
	if !f.submit {
		for _, name := range []string{"server", "context", "token-file", "ca", "insecure", "patience", "dir", "owner", "min-replicas", "priority", "time-limit", "keep", "label"} {
			if console.Changed(cmd, name) {
				return console.FlagErrorf("--"+name, "is for the coordinators of a cluster, use --submit with it")
			}
		}
	}
	return nil
}

func (f *sweepFlags) run(cmd *cobra.Command, file string) error {
	if err := f.check(cmd); err != nil {
		return err
	}
	plan, err := sweep.New(file, f.sets, f.plan)
	if err != nil && autoconfig.IsData(file) && !console.HasExperiments(file) {
		return console.UsageErrorf("%s: data, want an experiment: `%s` writes one", file, runlog.CommandLine("coordinator", "init", file))
	}
	if err != nil {
		return console.UsageError{Err: err}
	}
	if f.dir == "" {
		f.dir = "runs/" + plan.Name() + "-sweep"
	}
	if err := plan.Open(cmd.Context(), f.dir); err != nil {
		return console.UsageError{Err: err}
	}
	if f.by == "" && plan.LacksValidationRows() {
		return console.UsageErrorf("data.validation_fraction: 0 leaves only the test rows to choose on: use a share such as 0.1, or --by nll to let them choose")
	}
	for _, t := range plan.Trials {
		if b := &t.Config.Backend; f.backend.kind != "" {
			b.Kind = f.backend.kind
			if err := b.Validate(); err != nil {
				return console.FlagErrorf("--backend", "%w", err)
			}
		}
	}
	o := sweep.Options{Parallel: max(1, f.parallel), By: f.by, StopEarly: f.stopEarly}
	stderr := cmd.ErrOrStderr()
	if f.submit {
		client, err := f.cluster.Open()
		if err != nil {
			return err
		}
		defer client.Close()
		onCluster := newClusterSweep(cmd, f, client, plan.Name())
		if err := onCluster.check(plan); err != nil {
			return err
		}
		if !f.dryRun {
			onCluster.watcher = remote.NewWatcher(onCluster.client, onCluster.tellOutage)
			defer onCluster.watcher.Close()
		}
		o.Train, o.Elsewhere = onCluster.train, true
		if f.parallel == 0 {
			o.Parallel = len(plan.Trials)
		}
	} else {
		o.Train = sweep.Here(f.localOptions(cmd, file, o.Parallel))
	}
	if err := f.announce(cmd, plan); err != nil {
		return err
	}
	if f.dryRun {
		show := func() *console.Sheet { return plannedSheet(plan) }
		return f.out.PrintWithCSV(cmd.OutOrStdout(), plan.Trials, show, show)
	}
	if !f.quiet {
		f.tell(stderr, plan, &o)
	}
	l := console.ListenerOf(cmd)
	l.Run = f.dir
	train := plan.Run
	if f.budget > 0 {
		train = func(ctx context.Context, o sweep.Options) (*sweep.Result, error) {
			return plan.Search(ctx, o, f.budget)
		}
	}
	result, err := train(cmd.Context(), o)
	if errors.As(err, new(sweep.UnknownError)) {
		return console.PartialError{Err: err}
	}
	if err != nil {
		return err
	}
	return f.report(cmd, plan, result)
}

// localOptions are those of each training in this process. A training shows its own progress if only one runs at a time.
func (f *sweepFlags) localOptions(cmd *cobra.Command, file string, parallel int) runs.Options {
	stderr := cmd.ErrOrStderr()
	opts := runs.Options{Version: replica.Version(), Backend: f.backend.options(stderr), Replicas: max(1, f.replicas), Spawn: runs.SpawnGoroutine, Events: console.ListenerOf(cmd).Feed}
	opts.Cores = max(1, backend.Cores()/parallel)
	opts.Command = []string{"coordinator", "sweep", file}
	for _, s := range f.sets {
		opts.Command = append(opts.Command, "--set", s)
	}
	if file, ok := usertext.Unguard(stderr).(*os.File); ok && !f.quiet && parallel == 1 {
		if show := (display.ProgressOptions{}).ForTerminal(file); show.Terminal {
			opts.Progress, opts.Show, f.bars = stderr, show, true
		}
	}
	return opts
}

// announce prints the number of trainings and the estimated time.
func (f *sweepFlags) announce(cmd *cobra.Command, plan *sweep.Plan) error {
	stderr := cmd.ErrOrStderr()
	for _, note := range plan.Notes {
		isOfExperiment := slices.ContainsFunc(plan.Trials, func(t *sweep.Trial) bool { return t.Config != nil && slices.Contains(t.Config.Notes(), note) })
		if err := console.PrintNotes(cmd, []runlog.Note{{Code: "sweep", Text: note, Warning: isOfExperiment}}); err != nil {
			return err
		}
	}
	left := plan.Left(f.stopEarly)
	if f.budget > 0 {
		return f.announceSearch(cmd, plan, left)
	}
	text := fmt.Sprintf("%d %s of %s in %s", len(plan.Trials), console.Plural(len(plan.Trials), "run"), plan.Name(), f.dir)
	if done := len(plan.Trials) - len(left); done > 0 {
		text += fmt.Sprintf("; %d finished before, %d to go", done, len(left))
	}
	if len(left) > 0 && !f.submit {
		takes, err := f.estimate(cmd.Context(), plan, left)
		if err != nil {
			return err
		}
		text += "; " + training.Roughly(takes)
		f.told.say(takes)
	}
	return console.Printf(stderr, "%s\n", text)
}

// announceSearch prints how many trainings fit into a budget.
func (f *sweepFlags) announceSearch(cmd *cobra.Command, plan *sweep.Plan, left []*sweep.Trial) error {
	text := fmt.Sprintf("a search over %s for %v in %s", strings.Join(plan.Keys, ", "), f.budget, f.dir)
	if done := len(plan.Trials) - len(left); done > 0 {
		text += fmt.Sprintf("; %d %s finished before", done, console.Plural(done, "run"))
	} else if len(left) > 0 {
		takes, err := f.estimate(cmd.Context(), plan, left[:1])
		if err != nil {
			return err
		}
		if takes > f.budget {
			return console.FlagErrorf("--budget", "%v, and one training run takes %s: want a longer one, or fewer train.steps", f.budget, training.Roughly(takes))
		}
		text += "; a training run takes " + training.Roughly(takes)
	}
	return console.Printf(cmd.ErrOrStderr(), "%s\n", text)
}

// estimate returns the time for the remaining trainings, from the finished ones or else from the first steps of one.
func (f *sweepFlags) estimate(ctx context.Context, plan *sweep.Plan, left []*sweep.Trial) (time.Duration, error) {
	if takes, measured := plan.Remaining(f.parallel, f.stopEarly); measured {
		return takes, nil
	}
	before, step, err := runs.EstimateTime(ctx, left[0].Config, runs.Options{Backend: f.backend.options(io.Discard)})
	if err != nil {
		return 0, advice.Flagf("--set "+strings.Join(left[0].Set, " --set "), "%w", err)
	}
	total := time.Duration(0)
	for _, t := range left {
		seconds := float64(t.Steps) * step.Seconds()
		if limit := t.Config.Train.MaxTime; limit > 0 {
			seconds = min(seconds, limit)
		}
		total += 2*before + time.Duration(seconds*float64(time.Second)) // the evaluation compiles its own programs
	}
	return total / time.Duration(max(1, f.parallel)), nil
}

// tell prints a line when a training begins and ends.
func (f *sweepFlags) tell(w io.Writer, plan *sweep.Plan, o *sweep.Options) {
	o.Begin = func(t *sweep.Trial) {
		for _, note := range t.Config.Notes() {
			fmt.Fprintf(w, "%02d  warning: %s\n", t.Number, note)
		}
		goesOn := ""
		if t.State != sweep.Waiting && !f.submit {
			goesOn = ", continues from its last checkpoint"
		}
		fmt.Fprintf(w, "%02d  %s%s\n", t.Number, plan.Varied(t), goesOn)
		if t.State == sweep.Waiting && !f.submit && !f.bars { // with its own progress, the run says so itself
			_, note := model.WithShards(t.Config, f.replicas)
			f.tellLayout(w, t, note)
		}
	}
	o.End = func(t *sweep.Trial, run *runs.Outcome) {
		text := t.State
		if t.Why != "" {
			text += ": " + console.Shorten(t.Why, 300)
		}
		if t.State == sweep.Finished && run != nil {
			var figures []string
			for _, fig := range evaluate.KeyFigures() {
				if run.Has(fig.Key) && slices.Contains([]string{summary.Validation + summary.NLLKey, summary.NLLKey, summary.MMDKey, f.by}, fig.Key) {
					figures = append(figures, fig.Title+" "+run.FormatFigure(fig))
				}
			}
			text = strings.Join(figures, ", ")
		}
		left := len(plan.Left(f.stopEarly))
		if left > 0 && f.budget == 0 {
			text += fmt.Sprintf("; %d to go", left)
			if takes, measured := plan.Remaining(o.Parallel, f.stopEarly); measured && !f.submit {
				text += ", " + training.Roughly(takes)
				f.told.say(takes)
			}
		}
		fmt.Fprintf(w, "%02d  %s\n", t.Number, text)
	}
	if f.submit {
		return // the waiting time in a cluster is not known
	}
	o.Each = func(t *sweep.Trial) {
		if takes, measured := plan.Remaining(o.Parallel, f.stopEarly); measured && f.told.wrong(takes) && !f.bars {
			fmt.Fprintf(w, "%02d  slower than it looked at first: %s to go\n", t.Number, training.Roughly(takes))
		}
	}
}

// tellLayout prints the note about the layout of a new trial, unless it is empty.
func (f *sweepFlags) tellLayout(w io.Writer, t *sweep.Trial, note string) {
	if note != "" && !f.quiet {
		fmt.Fprintf(w, "%02d  note: %s\n", t.Number, note)
	}
}

// told is the end of the sweep according to the last message.
type told struct {
	mu  sync.Mutex
	end time.Time
}

func (t *told) say(takes time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.end = time.Now().Add(takes)
}

// wrong reports whether that estimate was much too early, and stores the new one.
func (t *told) wrong(takes time.Duration) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if said := time.Until(t.end); takes < time.Minute || takes < said+said/2 {
		return false
	}
	t.end = time.Now().Add(takes)
	return true
}

func plannedSheet(plan *sweep.Plan) *console.Sheet {
	s := &console.Sheet{Header: append([]string{"run"}, plan.Keys...)}
	s.Header = append(s.Header, "state")
	for _, t := range plan.Trials {
		s.Row(append(varied(plan, t), t.State)...)
	}
	return s
}

// varied returns the number of a trial and its values for the keys of the sweep.
func varied(plan *sweep.Plan, t *sweep.Trial) []any {
	row := []any{fmt.Sprintf("%02d", t.Number)}
	for _, key := range plan.Keys {
		row = append(row, console.Shorten(console.OrDash(t.Value(key)), 40))
	}
	return row
}
