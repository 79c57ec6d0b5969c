package cli

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// drawnEnergy has the samples of an energy at one temperature, for the output.
type drawnEnergy struct {
	*sampling.EnergySamples
	caller  advice.Caller
	of      *energyOf
	sampler samplers.Config
	backend string
	files   []string
}

func (d *drawnEnergy) print(w io.Writer, stop *stopFlags, verbose bool) error {
	t := console.NewTable(w, "coordinate", "mean", "± se", "known", "variance", "known")
	at := ""
	if d.Beta != 1 {
		at = fmt.Sprintf(", β %g", d.Beta)
	}
	t.SetTitle("%s%s, %d samples, %s on %s", d.of.name, at, len(d.Energy), d.Explorer, d.backend)
	facts, because := sampling.KnownFacts(d.of.energy, d.sampler)
	if d.Beta != 1 {
		facts.Mean, facts.Variance, facts.LogZ = nil, nil, nil
	}
	for i := range min(len(d.Mean), 10) {
		var name any = i
		if d.Names != nil {
			name = d.Names[i]
		}
		t.AppendRow(table.Row{name, fmt.Sprintf("%.4f", d.Mean[i]), stdErr(d.StdErr[i]), share("%.4f", facts.Mean, i), fmt.Sprintf("%.4f", d.Variance[i]), share("%.4f", facts.Variance, i)})
	}
	if len(d.Energy) > 0 { // empty if interrupted before the first sample
		t.Render()
	}
	var lines []string
	if d.Tempering != nil {
		lines = append(lines, swapLines(d.Tempering, stop)...)
	}
	if len(d.Accept) > 0 && (verbose || d.Tempering == nil) {
		lines = append(lines, "explorer acceptance "+evaluate.Shares(d.Accept).String())
	}
	if d.Rejected > 0 {
		lines = append(lines, fmt.Sprintf("%d proposals were not finite and were rejected, the first by chain %d at step %d", d.Rejected, d.Trace.FirstChain, d.Trace.FirstStep))
	}
	if because != "" {
		lines = append(lines, because)
	}
	if len(d.Observables) > 0 {
		var said []string
		for _, o := range d.Observables {
			said = append(said, o.String())
		}
		lines = append(lines, strings.Join(said, ", "))
	}
	if d.Tempering != nil {
		lines = append(lines, logZLines(d.Tempering, facts.LogZ, verbose)...)
	}
	if d.Round != nil {
		lines = append(lines, verdictLines(d.caller, d.Round)...)
	}
	if len(d.Energy) == 0 && interrupted(d.Tempering) == nil {
		lines = append(lines, "warning: no samples were written, since the scans ended before the first: use more --scans or a smaller --gap")
	}
	return console.Printf(w, "%s\n", strings.Join(append(lines, d.files...), "\n"))
}

// answers returns the questions with which the report of a ladder's samples begins.
func (d *drawnEnergy) answers() []plots.Row {
	status, conclusion := d.Round.Status(), d.Round.Judge().Conclusion
	short, reasons := sampling.MixingAnswer(status, conclusion)
	next := "do not use these samples until the chains mix"
	if status == tempering.StatusMixes {
		next = "use the samples, but note that " + tempering.Unseen
	}
	if status == tempering.StatusMixes && conclusion.Level == "warn" {
		short, next = "Yes, but the samples may not be reliable.", "read the warnings below before you use the samples"
		reasons = strings.TrimSuffix(reasons, "; "+d.Round.Judge().Findings[0].Problem+".") // the quoted warning is in the list, with its remedy
		reasons, conclusion.Remedies = advice.Sentence(reasons), nil
	}
	return []plots.Row{
		{Key: "Did the chains mix?", Value: short, Note: reasons},
		{Key: "What next?", Note: advice.Sentence(cmp.Or(d.caller.RenderRemedies(conclusion), next))},
	}
}

// warnings returns the findings for the top of a report. If the chains mix, they include the one that the verdict quotes.
func (d *drawnEnergy) warnings() []string {
	v := d.Round.Judge()
	if d.Round.Mixes() && v.Conclusion.Level == advice.Warn {
		v.Warnings = slices.Insert(v.Warnings, 0, v.Findings[0].With(": ", v.Conclusion.Remedies...))
	}
	return append(d.caller.RenderAll(v.Warnings), v.Details...)
}

// figure draws the coordinates and their pairs.
func (d *drawnEnergy) figure() (*plots.Figure, error) {
	dim := d.of.energy.Dim()
	title := d.of.name
	if d.Beta != 1 {
		title += fmt.Sprintf(", β %g", d.Beta)
	}
	return plots.Pairs(nil, sampling.Values(d.EnergySamples), dim, plots.PairsOptions{Title: title, Subtitle: d.Explorer, Names: sampling.NamesOf(d.EnergySamples, dim)})
}

// printTemperatures prints the observables at several temperatures next to each other, with the verdicts of unreliable ones.
func printTemperatures(w io.Writer, all []*drawnEnergy) error {
	header := []string{"β"}
	for _, d := range all { // the entropy may be known only at some temperatures
		for i, o := range d.Observables {
			if !slices.Contains(header, o.Name) {
				header = slices.Insert(header, min(i+1, len(header)), o.Name)
			}
		}
	}
	s := &console.Sheet{Header: append(header, "verdict")}
	for _, d := range all {
		row := []any{fmt.Sprintf("%g", d.Beta)}
		for _, name := range header[1:] {
			cell := "–"
			for _, o := range d.Observables {
				if o.Name == name {
					cell = sampling.Uncertain(o.Value, o.Err)
				}
			}
			row = append(row, cell)
		}
		verdict := ""
		if d.Round != nil {
			verdict = d.Round.Status().Phrase()
		}
		s.Row(append(row, verdict)...)
		if d.Round == nil || !d.Round.Mixes() || slices.ContainsFunc(d.Round.Advice(), func(a tempering.Advice) bool { return a.Level == "warn" }) {
			s.Notes = append(s.Notes, console.Wrap(fmt.Sprintf("β %g: ", d.Beta), ladder.Restate(d.caller, d.Verdict(), d.Round)))
		}
		s.Notes = append(s.Notes, strings.Join(d.files, "\n"))
	}
	return s.Render(w, false)
}

// writeDrawn writes the results as JSON: a list with an element for each temperature.
func writeDrawn(w io.Writer, all []*drawnEnergy) error {
	type one struct {
		Name        string              `json:"name"`
		Beta        float64             `json:"beta"`
		Samples     int                 `json:"samples"`
		Chains      int                 `json:"chains"`
		Explorer    string              `json:"explorer"`
		Backend     string              `json:"backend"`
		Names       []string            `json:"names,omitempty"`
		Search      *tempering.Search   `json:"search,omitempty"`
		Mean        []*float64          `json:"mean"`
		StdErr      []*float64          `json:"mean_std_err"`
		Variance    []*float64          `json:"variance"`
		Observables map[string]estimate `json:"observables"`
		LogZ        *estimate           `json:"log_z"`       // null if it is not reliable
		LogZDoubt   string              `json:"log_z_doubt"` // why it is not
		RHat        *float64            `json:"r_hat"`       // the largest of all statistics
		Effective   *float64            `json:"effective_samples"`
		Verdict     string              `json:"verdict"`
		Mixes       bool                `json:"mixes"`
		Status      tempering.Status    `json:"status,omitempty"`
		Advice      []ladder.Advice     `json:"advice,omitempty"`
		Divergences uint64              `json:"divergences,omitempty"`
		Warnings    []string            `json:"warnings"`
		Files       []string            `json:"files"`
	}
	list := func(v []float64) []*float64 {
		out := make([]*float64, len(v))
		for i, x := range v {
			out[i] = finite(x)
		}
		return out
	}
	out := make([]one, 0, len(all))
	for _, d := range all {
		o := one{Name: d.of.name, Beta: d.Beta, Samples: len(d.Energy), Chains: d.Chains, Explorer: d.Explorer, Backend: d.backend, Names: d.Names,
			Mean: list(d.Mean), StdErr: list(d.StdErr), Variance: list(d.Variance), Observables: map[string]estimate{}, Verdict: ladder.Restate(d.caller, d.Verdict(), d.Round), Warnings: []string{}, Files: d.files}
		for _, v := range d.Observables {
			o.Observables[v.Name] = estimate{finite(v.Value), finite(v.Err)}
		}
		if r := d.Round; r != nil {
			o.Search, o.Divergences = r.Search, r.Divergences
			o.Status, o.Advice = r.Status(), ladder.WordAdvice(d.caller, r.Judge().Findings...)
			o.Mixes, o.Warnings = r.Mixes(), append(o.Warnings, d.caller.RenderAll(r.Judge().Warnings)...)
			_, effective, _, _ := r.Yield()
			o.RHat, o.Effective = finite(ladder.MaxRHat(r.RHat)), finite(effective)
			if d.Tempering != nil {
				if o.LogZDoubt = ladder.Restate(d.caller, r.LogZDoubt(), r); o.LogZDoubt == "" {
					o.LogZ = &estimate{finite(r.LogZ.Bridge), finite(r.LogZ.BridgeErr)}
				}
			}
		}
		out = append(out, o)
	}
	return console.WriteJSON(w, out)
}

// drawnStates is the JSON output about samples: their file and their quality.
type drawnStates struct {
	Samples     int              `json:"samples"`
	Out         string           `json:"out,omitempty"` // "" without samples
	LogZ        *estimate        `json:"log_z"`         // with a ladder; null if it is not reliable
	Doubt       string           `json:"log_z_doubt,omitempty"`
	Verdict     string           `json:"verdict,omitempty"` // "" if there were no chains
	Mixes       bool             `json:"mixes"`
	Status      tempering.Status `json:"status,omitempty"`
	Advice      []ladder.Advice  `json:"advice,omitempty"`
	Divergences uint64           `json:"divergences,omitempty"`
	Scans       int              `json:"scans,omitempty"` // that were measured
	// Warnings are problems even though the chains mix.
	Warnings []string          `json:"warnings,omitempty"`
	Search   *tempering.Search `json:"search,omitempty"` // for modes, if there was one
	Starts   string            `json:"starts,omitempty"` // data or given if the chains started at such rows
	// Normalised is set for conditionals and products: whether log Z is that of normalised densities.
	Normalised *bool `json:"normalised,omitempty"`
	// Contexts is set with --contexts.
	Contexts *contextsSummary `json:"contexts,omitempty"`
	// Backend is the kind that has sampled an energy without a ladder.
	Backend string `json:"backend,omitempty"`
}

// estimate is a number with its standard error in the JSON output; null for one that is not finite.
type estimate struct {
	Value  *float64 `json:"value"`
	StdErr *float64 `json:"std_err"`
}

// finite returns nil for a number that JSON cannot express.
func finite(v float64) *float64 {
	if math.IsNaN(v) || math.IsInf(v, 0) {
		return nil
	}
	return &v
}

// drawnObject summarises n states in a file. t is nil without a ladder, and round is nil without chains; with verdict "", the verdict of
// the round is used.
func drawnObject(c advice.Caller, n int, out string, t *sampling.Tempering, round *tempering.Round, verdict string) drawnStates {
	d := drawnStates{Samples: n, Out: out, Verdict: verdict}
	if t != nil {
		round = t.Final()
	}
	if round == nil {
		return d
	}
	v := round.Judge()
	d.Verdict, d.Mixes, d.Warnings = cmp.Or(verdict, c.Render(v.Conclusion)), round.Mixes(), c.RenderAll(v.Warnings)
	d.Status, d.Advice = round.Status(), ladder.WordAdvice(c, v.Findings...)
	d.Search, d.Divergences, d.Scans = round.Search, round.Divergences, round.Scans
	if t == nil {
		return d
	}
	if d.Doubt = ladder.Restate(c, round.LogZDoubt(), round); d.Doubt == "" {
		d.LogZ = &estimate{finite(round.LogZ.Bridge), finite(round.LogZ.BridgeErr)}
	}
	return d
}
