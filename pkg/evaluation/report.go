package evaluation

import (
	"fmt"
	"maps"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/run/progress"
	"github.com/kelvin-ebm/kelvin/pkg/dashboard"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// reportFile, in a run's folder, is the report.
const reportFile = "report.html"

// writeReport writes report.html with the settings of the run, the evaluation and all figures.
func (p *Parts) writeReport(dir string, figures []plots.ReportFigure, sections []plots.Section, info runlog.RunInfo, ev *Evaluation) error {
	d := plots.ReportData{
		Name:     p.Config.Name,
		Subtitle: fmt.Sprintf("%d steps on %s in %.1f s", ev.Step, ev.Backend, info.Seconds),
		Verdict:  ev.problems(),
		Answers:  ev.answers(dir, progress.Sentence(info.Chosen)),
		Figures:  figures,
		Sections: sections,
		Commands: []string{runlog.CommandLine("coordinator", "evaluate", "--run", dir, "-o", "json"), runlog.CommandLine("coordinator", "sample", "--run", dir, "--samples", "5000")},
		Footer:   fmt.Sprintf("Kelvin %s, %s", info.Version, info.Finished.Format(time.RFC3339)),
	}
	if len(info.Command) > 0 { // runs of users' own programs have no command
		d.Commands = slices.Insert(d.Commands, 0, runlog.CommandLine(info.Command...))
	}
	if ev.Drawn() != nil {
		d.Commands = append(d.Commands, runlog.CommandLine("coordinator", "tempering", "diagnose", "--run", dir))
	}
	if strings.HasSuffix(ev.Explorer, "langevin (biased)") {
		d.Warnings = append(d.Warnings, "The explorer is unadjusted Langevin: its stationary distribution is not the model's, so samples are biased.")
	}
	if ev.NLLNote != "" && ev.NLLBox != nil {
		d.Warnings = append(d.Warnings, fmt.Sprintf("The likelihood is that of the density restricted to [%.3g, %.3g]²: %s.", ev.NLLBox[0], ev.NLLBox[1], ev.NLLNote))
	}
	d.Warnings = append(d.Warnings, ev.Notes...)
	for _, r := range ev.Rows() {
		if r.Head {
			d.Numbers = append(d.Numbers, plots.Number{Label: r.Title, Value: r.Value, Note: r.Remark})
		}
	}
	d.Tables = []plots.Table{p.metricsTable(ev, info), configTable(p.Config)}
	return plots.Report(filepath.Join(dir, reportFile), d)
}

func (p *Parts) metricsTable(ev *Evaluation, info runlog.RunInfo) plots.Table {
	t := plots.Table{Title: "Run"}
	row := func(key, value, note string) { t.Rows = append(t.Rows, plots.Row{Key: key, Value: value, Note: note}) }
	row("parameters", fmt.Sprint(models.NumParams(p.Network)), p.ModelName())
	row("training rows", fmt.Sprint(p.TrainingRows()), p.Data.Name)
	row("steps per second", fmt.Sprintf("%.0f", float64(ev.Step)/max(info.Seconds, 1e-9)), "mean over the run")
	for _, r := range ev.Rows() {
		if !r.Head {
			row(r.Title, r.Value, r.Remark)
		}
	}
	row("seed", fmt.Sprint(p.Config.Seed), "")
	row("digest", info.Digest, "SHA-256 of the last checkpoint")
	row("computed with", info.Fingerprint, "")
	return t
}

// nllDecimals is the number of decimals that shows two digits of the standard error of the NLL, from 2 to 4.
func (ev *Evaluation) nllDecimals() int {
	const minDecimals, maxDecimals = 2, 4
	if !(numberOf(ev.NLLError) > 0) {
		return maxDecimals
	}
	return min(max(1-int(math.Floor(math.Log10(*ev.NLLError))), minDecimals), maxDecimals)
}

// NLLRemark describes the unit of the likelihood, its uncertainty, and the source of its log Z.
func (ev *Evaluation) NLLRemark() string {
	remark := "nats"
	if ev.NLLError != nil {
		remark = fmt.Sprintf("nats ± %.*f, %d test rows", ev.nllDecimals(), *ev.NLLError, ev.TestRows)
	}
	if ev.NLLNoise > 0 {
		remark += fmt.Sprintf(" with noise σ = %.3g", ev.NLLNoise)
	}
	switch ev.NLLKind {
	case "quadrature":
		return remark + "; exact, by quadrature"
	case "enumeration":
		return remark + "; exact, all states added up"
	case byImportance:
		return remark + "; by importance sampling from the mixture"
	case "bridge":
		if ev.Evidence != nil {
			return remark + fmt.Sprintf("; by bridge sampling on %d rungs", len(ev.Evidence.Rungs))
		}
	}
	return remark
}

// PairRows returns names, values and remarks for the agreement between samples of discrete states and the data; none for real numbers.
func (ev *Evaluation) PairRows() (rows [][3]string) {
	for _, set := range []struct {
		name string
		of   *diagnostics.Agreement
	}{{"pair correlations", ev.PairsTrain}, {"of the test rows", ev.PairsTest}} {
		if set.of != nil && !math.IsNaN(set.of.Pearson) {
			rows = append(rows, [3]string{set.name, fmt.Sprintf("%.3f", set.of.Pearson),
				fmt.Sprintf("Pearson's coefficient, %d samples; frequencies differ by at most %.2g", ev.Samples, set.of.OneMax)})
			if ideal := ev.PairsIdeal; ideal != nil && set.of == ev.PairsTrain && !math.IsNaN(ideal.Pearson) {
				rows = append(rows, [3]string{"of a perfect model", fmt.Sprintf("%.3f", ideal.Pearson), "as many draws of the training rows themselves"})
			}
			if half := ev.PairsHalf; half != nil && set.of == ev.PairsTrain && !math.IsNaN(half.Pearson) {
				rows = append(rows, [3]string{"after half of the scans", fmt.Sprintf("%.3f", half.Pearson), "clearly less means that the chains had not reached equilibrium"})
			}
		}
	}
	if ev.Triples != nil {
		rows = append(rows, [3]string{"correlations of three sites", fmt.Sprintf("%.3f", *ev.Triples), "Pearson's coefficient, with the training rows"})
	}
	if d := ev.Diversity; d != nil {
		rows = append(rows, [3]string{"sites alike in two samples", fmt.Sprintf("%.0f %%", 100*d.Identity),
			fmt.Sprintf("in two training rows %.0f %%; %.1f %% of the samples are training rows, half of them differ from the nearest at %.0f %% of the sites or more", 100*d.DataIdentity, 100*d.Copies, 100*d.Nearest)})
	}
	return rows
}

// EvidenceRows returns names, values and remarks for log Z from a ladder; none if it was not measured.
func (ev *Evaluation) EvidenceRows() [][3]string {
	if ev.Evidence == nil {
		return nil
	}
	z := ev.Evidence
	rows := [][3]string{
		{"log Z, bridge", Uncertain(z.Bridge, z.BridgeErr), fmt.Sprintf("nats, on %d rungs", len(z.Rungs))},
		{"log Z, forward", Uncertain(z.Forward, z.ForwardErr), "low on average; " + ParetoRemark(z.ForwardK)},
		{"log Z, reverse", Uncertain(z.Reverse, z.ReverseErr), "high on average; " + ParetoRemark(z.ReverseK)},
	}
	if hot := ev.Temperatures; hot != nil {
		rows = append(rows, [3]string{"log Z along temperatures", Uncertain(hot.LogZ, hot.Err), "for comparison; this ladder " + hot.Verdict})
	}
	return rows
}

// ParetoRemark explains the Pareto shape of an estimate's weights.
func ParetoRemark(k float64) string {
	switch {
	case math.IsNaN(k):
		return "k̂ –"
	case k > 0.7:
		return fmt.Sprintf("k̂ %.2f: unreliable", k)
	}
	return fmt.Sprintf("k̂ %.2f", k)
}

// configTable shows the resolved experiment, with one row for each section.
func configTable(c *experiment.Config) plots.Table {
	t := plots.Table{Title: "Experiment"}
	for _, s := range Settings(c) {
		t.Rows = append(t.Rows, plots.Row{Key: s.Key, Value: s.Value})
	}
	return t
}

// WrittenSettings returns the keys and values of an experiment in the form of [experiment.Marshal], as in a run's folder. It does not check
// them, so that the settings of a thousand runs are read quickly.
func WrittenSettings(text []byte) (out []dashboard.Setting) {
	section := ""
	for line := range strings.SplitSeq(string(text), "\n") {
		key, value, ok := strings.Cut(line, ":")
		if !ok || strings.HasPrefix(strings.TrimSpace(line), "#") {
			continue
		}
		if !strings.HasPrefix(line, " ") {
			section = key
			if value = strings.TrimSpace(value); value != "" {
				out = append(out, dashboard.Setting{Key: key, Value: value})
			}
			continue
		}
		out = append(out, dashboard.Setting{Key: section + "." + strings.TrimSpace(key), Value: strings.TrimSpace(value)})
	}
	return out
}

// SettingsMap returns the written settings by their keys.
func SettingsMap(text []byte) map[string]string {
	out := map[string]string{}
	for _, s := range WrittenSettings(text) {
		out[s.Key] = s.Value
	}
	return out
}

// PickSettings returns the settings with the given keys; missing ones are left out.
func PickSettings(settings map[string]string, keys []string) map[string]string {
	out := make(map[string]string, len(keys))
	for _, key := range keys {
		if value, has := settings[key]; has {
			out[key] = value
		}
	}
	return out
}

// DifferingSettings returns the keys whose values differ between experiments, except for their names. Keys that some versions did not write
// are ignored.
func DifferingSettings(all []map[string]string) []string {
	first, differ := map[string]string{}, map[string]bool{}
	for _, settings := range all {
		for key, value := range settings {
			if before, has := first[key]; !has {
				first[key] = value
			} else if before != value {
				differ[key] = true
			}
		}
	}
	delete(differ, "name")
	return slices.Sorted(maps.Keys(differ))
}

// SettingsOf returns the settings of a resolved experiment whose relative paths start at dir; none if it cannot be read.
func SettingsOf(yaml []byte, dir string) []dashboard.Setting {
	c, err := experiment.Parse(filepath.Join(dir, ExperimentFile), yaml, nil)
	if err != nil {
		return nil
	}
	return Settings(c)
}

// Settings returns all keys of an experiment with their values, such as tempering.rungs and 8.
func Settings(c *experiment.Config) []dashboard.Setting {
	text, err := experiment.Marshal(c)
	if err != nil { // cannot happen: it was written before
		return nil
	}
	return WrittenSettings(text)
}

// Quoted returns the likelihood if it is reliable. It returns nil if log Z is uncertain, and if the density has no finite integral and was
// restricted to a square.
func (ev *Evaluation) Quoted() *float64 {
	if ev.NLLDoubt != "" || ev.NLLBox != nil && ev.NLLNote != "" {
		return nil
	}
	return ev.NLL
}

// Sentences returns the verdict on a model and the advice.
func (ev *Evaluation) Sentences() (out []string) {
	if v := ev.verdict(); v != "" {
		out = append(out, v)
	}
	return append(out, ev.Advice...)
}
