package report

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// reportFile, in a run's folder, is the report.
const reportFile = "report.html"

// backendNames spells the kinds of backend for a sentence.
var backendNames = strings.NewReplacer("go", "Go", "xla:cpu", "XLA CPU", "xla:cuda", "XLA CUDA")

// writeReport writes report.html with the settings of the run, the evaluation and all figures.
func (r Reporter) writeReport(dir string, figures []plots.ReportFigure, sections []plots.Section, info runlog.RunInfo, ev *evaluate.Evaluation) error {
	d := plots.ReportData{
		Name:     r.Config.Name,
		Subtitle: fmt.Sprintf("%d steps on the %s backend in %.1f s", ev.Step, backendNames.Replace(ev.Backend), info.Seconds),
		Verdict:  evaluate.Problems(ev),
		Figures:  figures,
		Sections: sections,
		Commands: []string{runlog.CommandLine("coordinator", "evaluate", "--run", dir, "-o", "json"), runlog.CommandLine("coordinator", "sample", "--run", dir, "--samples", "5000")},
		Footer:   fmt.Sprintf("Kelvin %s, %s", info.Version, info.Finished.Format(time.RFC3339)),
	}
	for _, a := range evaluate.Answers(ev, dir, advice.Sentence(info.Chosen)) {
		d.Answers = append(d.Answers, plots.Row{Key: a.Question, Value: a.Short, Note: a.Details})
	}
	if len(info.Command) > 0 { // runs of users' own programs have no command
		d.Commands = slices.Insert(d.Commands, 0, runlog.CommandLine(info.Command...))
	}
	if ev.Drawn() != nil {
		d.Commands = append(d.Commands, runlog.CommandLine("coordinator", "tempering", "diagnose", "--run", dir))
	}
	if s := r.Config.Sampler; s.Kind == "langevin" && !s.Adjusted() && !r.IsShortRun() {
		d.Warnings = append(d.Warnings, "The explorer is unadjusted Langevin: its stationary distribution is not the model's, so samples are biased.")
	}
	if ev.NLLNote != "" && ev.NLLBox != nil {
		d.Warnings = append(d.Warnings, fmt.Sprintf("The likelihood is that of the density restricted to [%.3g, %.3g]²: %s.", ev.NLLBox[0], ev.NLLBox[1], ev.NLLNote))
	}
	d.Warnings = append(d.Warnings, evaluate.ShownNotes(ev)...)
	if ev.Cause != nil { // it is the first thing to read
		d.Verdict = strings.TrimSpace(d.Verdict + " " + ev.Advice[0])
	}
	d.Verdict = cmp.Or(d.Verdict, evaluate.Headline(ev))
	if around := r.Noise.DescribeAround(); around != "" {
		d.Answers = append(d.Answers, plots.Row{Key: "What was added around the network?", Value: "noise levels", Note: around})
	}
	if ev.Method != "" {
		d.Answers = append(d.Answers, plots.Row{Key: "What was the method?", Note: ev.Method})
	}
	for _, metric := range ev.Rows() {
		if metric.Head {
			d.Numbers = append(d.Numbers, plots.Number{Label: metric.Title, Value: metric.Value, Note: metric.Remark})
		}
	}
	d.Tables = []plots.Table{r.metricsTable(ev, info), configTable(r.Config)}
	return plots.Report(filepath.Join(dir, reportFile), d)
}

func (r Reporter) metricsTable(ev *evaluate.Evaluation, info runlog.RunInfo) plots.Table {
	t := plots.Table{Title: "Run"}
	row := func(key, value, note string) { t.Rows = append(t.Rows, plots.Row{Key: key, Value: value, Note: note}) }
	row("parameters", fmt.Sprint(models.NumParams(r.Network)), r.ModelName())
	row("training rows", fmt.Sprint(r.TrainingRows()), r.Data.Name)
	row("steps per second", fmt.Sprintf("%.0f", float64(ev.Step)/max(info.Seconds, 1e-9)), "mean over the run")
	for _, metric := range ev.Rows() {
		if !metric.Head {
			row(metric.Title, metric.Value, metric.Remark)
		}
	}
	row("seed", fmt.Sprint(r.Config.Seed), "")
	row("digest", info.Digest, "SHA-256 of the last checkpoint")
	row("computed with", info.Fingerprint, "")
	return t
}

// configTable shows the resolved experiment, with one row for each section.
func configTable(c *experiment.Config) plots.Table {
	t := plots.Table{Title: "Experiment"}
	for _, s := range Settings(c) {
		t.Rows = append(t.Rows, plots.Row{Key: s.Key, Value: s.Value})
	}
	return t
}
