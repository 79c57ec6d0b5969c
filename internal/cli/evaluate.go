package cli

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cli/process"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/notice"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func newEvaluateCommand() *cobra.Command {
	var dir, output, path string
	var save, stored bool
	var b backendFlags
	var job samplingJobFlags
	cmd := &cobra.Command{
		Use:   "evaluate --run DIR",
		Short: "Evaluate a trained model on held-out data",
		Long: `Evaluate a trained model on held-out data. The results are: the test likelihood, by quadrature in one or two dimensions and
with log Z from a ladder in others; the likelihood of cheap baselines; whether the ladder mixes; the AUROC of a classifier, the
maximum mean discrepancy and the sliced Wasserstein distance between samples and test set; and the coverage of known modes.
The line "verdict" is about the chains, and the line "model" about the fit. Ctrl-C while log Z is measured shows the results so
far; the exit code is then 130.

Unless the experiment sets its lengths, an evaluation does at most half the work of the training, counted in gradients.
--scans, --measure, --samples and --chains make it shorter or longer, with any ladder; --budget 0 only removes the limit.
--replicas and --resume work as for the command sample.

--save replaces the run's evaluation and report, so that log-probabilities use the new log Z: after an interrupted training,
or with a longer --measure if log Z was not reliable. --stored prints the run's evaluation, unless it is about other weights.`,
		Example: `  coordinator evaluate --run runs/two-moons -o json
  coordinator evaluate --run runs/two-moons --scans 50 --measure 100 --samples 500`,
		Args: console.NoArgs,
	}
	cmd.Flags().StringVar(&dir, "run", "", "the run's folder")
	cmd.Flags().StringVar(&path, "path", "", "trajectory: draw the samples, and measure log Z, along earlier models of the training instead of the run's ladder")
	cmd.Flags().BoolVar(&save, "save", false, "store the result in the run's folder, with a new report")
	cmd.Flags().BoolVar(&stored, "stored", false, "print the stored evaluation of the run's weights, and measure nothing")
	addLengthFlags(cmd)
	console.AddOutputFlag(cmd, &output, "table", "table", "json")
	b.add(cmd)
	b.addParams(cmd, "instead of the run's")
	console.AddEvents(cmd)
	job.add(cmd, "evaluation.checkpoint in the run's folder")
	work := func() (err error) {
		s, err := openRunSource(cmd, dir, b)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, s.close()) }()
		if err := job.shareRun(s.Model, overrideSets(cmd, lengthKeys)); err != nil {
			return err
		}
		feed := console.ListenerOf(cmd).Feed
		feed.Phase(runlog.PhaseEvaluate, 0, 0)
		ctx, endProgress := evaluate.ShowProgress(cmd.Context(), feed, notice.Say)
		defer endProgress()
		ev, fault := s.Evaluate(ctx, query.EvaluateRequest{Set: overrideSets(cmd, lengthKeys), AlongPastModels: path != "", Save: save})
		endProgress()
		if ev == nil {
			return fault
		}
		if fault != nil {
			fault = fmt.Errorf("%w: the figures are those that were known by then", runs.ErrInterrupted)
		}
		defer func() { err = errors.Join(err, fault) }()
		tellEvaluation(cmd, ev)
		return printEvaluation(cmd, ev, output)
	}
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := needRun(dir); err != nil {
			return err
		}
		if stored {
			return printStoredEvaluation(cmd, dir, output)
		}
		if path != "" && path != tempering.PathTrajectory {
			return console.FlagErrorf("--path", "%q, give trajectory, or leave it out for the run's own ladder", path)
		}
		return job.run(cmd, filepath.Join(dir, "evaluation.checkpoint"), b, work)
	}
	return cmd
}

// tellEvaluation writes a model's figures and notes to the events.
func tellEvaluation(cmd console.Call, ev *evaluate.Evaluation) {
	feed, caller := console.ListenerOf(cmd).Feed, console.CallerOf(cmd)
	ev = evaluate.Restate(ev, caller)
	repeats := caller.Language != advice.Python // It has the warnings in the evaluation.
	if c := ev.Cause; c != nil {
		feed.Note(runlog.Note{Code: "cause", Step: ev.Step, Text: c.Text, Warning: repeats})
	}
	for _, t := range ev.Troubles {
		folded := ev.Cause != nil && (t.Key == ev.Cause.Code || slices.Contains(ev.Cause.Folded, t.Key))
		progress.Tell(feed, caller, ev.Step, progress.FindingOf(t).WarnIf(repeats && !folded))
	}
	for i, text := range ev.Notes {
		isNews := slices.Contains(evaluate.ShownNotes(ev), text) && !advice.Lookup(ev.Diagnosis.Notes[i].Code).Prominent
		feed.Note(runlog.Note{Code: "evaluation", Step: ev.Step, Text: text, Warning: isNews})
	}
	for _, text := range ev.Advice {
		feed.Note(runlog.Note{Code: "advice", Step: ev.Step, Text: text})
	}
	if text, err := ev.JSON(); err == nil {
		feed.Tell("evaluation", struct {
			Evaluation json.RawMessage `json:"evaluation"`
		}{text})
	}
}

// printEvaluation prints an evaluation as -o says.
func printEvaluation(cmd console.Call, ev *evaluate.Evaluation, output string) error {
	w := cmd.OutOrStdout()
	ev = evaluate.Restate(ev, console.CallerOf(cmd))
	if output != "json" {
		return evaluationSheet(w, console.CallerOf(cmd), ev).Render(w, false)
	}
	text, err := ev.JSON()
	if err != nil {
		return err
	}
	_, err = w.Write(text)
	return err
}

// printStoredEvaluation is the command with --stored.
func printStoredEvaluation(cmd *cobra.Command, dir, output string) error {
	measuring := slices.Concat([]string{"save", "path", "params", "set", "samples", "scans", "measure", "chains", "budget", "events"}, samplingJobFlagNames)
	if err := console.RefuseFlags(cmd, "does not work with --stored, which measures nothing: leave out one of the two", measuring...); err != nil {
		return err
	}
	ev, err := query.StoredEvaluation(dir)
	if err != nil {
		return err
	}
	return printEvaluation(cmd, ev, output)
}

// runOptions returns how the flags open a run.
func (f *backendFlags) runOptions(cmd console.Call) runs.OpenOptions {
	return runs.OpenOptions{Kind: f.kind, Backend: f.until(cmd), Params: f.params, WithoutRows: f.withoutRows}
}

// openRun opens a run, and prints notes about damaged cuts and the weights of --params.
func openRun(cmd console.Call, dir string, b backendFlags) (*runs.Run, error) {
	if k := keptFor(cmd); k != nil {
		return k.run, nil
	}
	l := console.ListenerOf(cmd)
	l.Run = dir
	l.Feed.Phase(runlog.PhaseCompile, 0, 0)
	run, err := runs.OpenRun(cmd.Context(), dir, b.runOptions(cmd))
	if err != nil {
		return nil, err
	}
	if largeHostArrays(run.Parts.Config) {
		process.LimitGarbage()
	}
	for _, skipped := range run.Skipped {
		console.TellNote(cmd, runlog.Note{Code: "damaged_cut", Text: fmt.Sprintf("skipped a damaged checkpoint: %v", skipped), Warning: true})
		if err := console.Printf(cmd.ErrOrStderr(), "skipped a damaged checkpoint: %v\n", skipped); err != nil {
			return nil, err
		}
	}
	for _, note := range run.Notes {
		console.TellNote(cmd, runlog.Note{Code: "params", Text: note})
		if err := console.Printf(cmd.ErrOrStderr(), "%s\n", note); err != nil {
			return nil, err
		}
	}
	return run, nil
}

// warnOfPoorFit repeats what the evaluation of a run's weights has found, since a verdict of "mixes" could be taken for a good model. A
// session would repeat it for every request, and leaves it out.
func warnOfPoorFit(cmd console.Call, m *query.Model) {
	if fit, w := m.PoorFit(), cmd.ErrOrStderr(); fit != "" && keptFor(cmd) == nil {
		fmt.Fprintln(w, console.Sentence(w, "warning: ", "the model fits its data poorly: "+fit))
	}
}

// evaluationSheet has a row for each figure of a model, for the terminal w.
func evaluationSheet(w io.Writer, c advice.Caller, ev *evaluate.Evaluation) *console.Sheet {
	s := &console.Sheet{Title: fmt.Sprintf("%s, step %d, on %s", ev.Name, ev.Step, ev.Backend), Header: []string{"figure", "value", "remark"}}
	for _, r := range ev.Rows() {
		s.Row(r.Title, r.Value, r.Remark)
	}
	for _, note := range evaluate.ShownNotes(ev) {
		s.Row("note", "", console.Shorten(note, 60))
	}
	if len(ev.SwapAccept) == 0 && ev.SamplesVerdict != "" { // else it is the ladder's
		s.Notes = append(s.Notes, console.Wrap("samples: ", ev.SamplesVerdict))
	}
	s.Notes = append(s.Notes, adviceLines(w, c, ev)...)
	return s
}

// adviceLines returns the verdict on a model's ladder, how well the model fits, and the warnings about it. The cause of a failure comes
// first, as does the advice to continue.
func adviceLines(w io.Writer, c advice.Caller, ev *evaluate.Evaluation) (lines []string) {
	shown := evaluate.ShownAdvice(ev)
	if evaluate.LeadsWithAdvice(ev) {
		lines, shown = []string{console.Sentence(w, "warning: ", shown[0])}, shown[1:]
	}
	if t := ev.Drawn(); t != nil && evaluate.FoldsVerdict(ev) {
		lines = append(lines, console.Sentence(w, "verdict: ", t.Final().Status().Phrase()+", see the warning above"))
	} else if t != nil {
		verdict := ev.Verdict
		if s := ev.States(); s != nil && s.Tempering == t {
			verdict = cmp.Or(ev.SamplesVerdict, verdict)
		}
		lines = append(lines, formatVerdict(c, t.Final(), verdict)...)
		if ev.Diagnosis.Verdict.Problem != t.Final().Conclusion().Problem {
			lines = append(lines, console.Sentence(w, "log Z, from a ladder of its own: ", ev.Verdict))
		}
	}
	if ev.SamplesStarts != "" {
		lines = append(lines, console.Sentence(w, "samples: ", ev.SamplesStarts))
	}
	if ev.Fit != "" {
		prefix := "model: "
		if ev.PoorFit {
			prefix = "model: poor fit, even if the chains mix: "
		}
		if ev.PoorFit && ev.Verdict == "" && ev.SamplesVerdict == "" {
			prefix = "model: poor fit: "
		}
		lines = append(lines, console.Sentence(w, prefix, ev.Fit))
	}
	for _, a := range shown {
		lines = append(lines, console.Sentence(w, "warning: ", a))
	}
	return lines
}
