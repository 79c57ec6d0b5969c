package evaluate

import (
	"maps"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// Diagnosis has the findings behind the texts of an evaluation, so that each caller gets remedies that it takes.
type Diagnosis struct {
	Verdict        advice.Finding         `json:"verdict,omitzero"`
	SamplesVerdict advice.Finding         `json:"samples_verdict,omitzero"`
	Advice         []advice.Finding       `json:"advice,omitempty"`
	Notes          map[int]advice.Finding `json:"notes,omitempty"` // by the index of the note; most have none
	// Warnings has what the Python package warns of after a training. Other callers get none, and they are not stored.
	Warnings []Warning `json:"warnings,omitempty"`
}

// Warning is a text for a caller.
type Warning struct {
	Code     string `json:"code"`
	Text     string `json:"text"`
	Reminder string `json:"reminder,omitempty"` // replaces it for one who has had a warning with this code; "" for nothing
}

func (ev *Evaluation) addNote(f advice.Finding) {
	if ev.Diagnosis.Notes == nil {
		ev.Diagnosis.Notes = map[int]advice.Finding{}
	}
	ev.Diagnosis.Notes[len(ev.Notes)] = f
	ev.Notes = append(ev.Notes, f.String())
}

// ShownNotes returns the notes for people. Those about the chains are left out if their failure has another cause.
func ShownNotes(ev *Evaluation) (shown []string) {
	for i, note := range ev.Notes {
		if !FoldsVerdict(ev) || advice.Lookup(ev.Diagnosis.Notes[i].Code).Subject != advice.Chains {
			shown = append(shown, note)
		}
	}
	return shown
}

// judgeSamples returns the verdict on the chains of samples. Unless these measure log Z, the number of samples decides their length.
func (e Evaluator) judgeSamples(s *model.Samples) advice.Finding {
	verdict := s.Round.Judge().Conclusion
	for i, r := range verdict.Remedies {
		if r.Key == "scans" && s.Round.LogZ == nil {
			verdict.Remedies[i].Key = "evaluate.samples"
			verdict.Remedies[i].Value = float64(4 * e.Config.Evaluate.Samples)
			verdict.Remedies[i].In = advice.Evaluate
		}
	}
	return verdict
}

// Restate returns a copy of an evaluation in the words of a caller; nil for nil.
func Restate(ev *Evaluation, c advice.Caller) *Evaluation {
	if ev == nil {
		return nil
	}
	out, d := *ev, ev.Diagnosis
	restateAll := func(texts []string, quoted ...advice.Finding) (all []string) {
		for _, text := range texts {
			all = append(all, c.Restate(text, quoted...))
		}
		return all
	}
	restateTroubles := func(troubles []progress.Trouble) (all []progress.Trouble) {
		for _, t := range troubles {
			t.Text = c.Restate(t.Text, d.Advice...)
			all = append(all, t)
		}
		return all
	}
	out.Verdict = c.Restate(ev.Verdict, d.Verdict)
	out.NLLDoubt = c.Restate(ev.NLLDoubt, d.Verdict)
	out.SamplesVerdict = c.Restate(ev.SamplesVerdict, d.SamplesVerdict)
	out.SamplesDoubt = c.Restate(ev.SamplesDoubt, d.SamplesVerdict)
	out.Fit = c.Restate(ev.Fit)
	out.Advice = restateAll(ev.Advice, d.Advice...)
	out.Notes = restateAll(ev.Notes, slices.Collect(maps.Values(d.Notes))...)
	out.Troubles = restateTroubles(ev.Troubles)
	out.DataFindings = restateTroubles(ev.DataFindings)
	if cause := ev.Cause; cause != nil {
		out.Cause = &Cause{cause.Code, c.Restate(cause.Text, d.Advice...), cause.Folded}
	}
	if c.Language == advice.Python {
		out.Diagnosis.Warnings = out.listWarnings(c)
	}
	return &out
}

// listWarnings returns the advice of a restated evaluation, and what the command line shows in its line on the fit.
func (ev *Evaluation) listWarnings(c advice.Caller) (all []Warning) {
	for i, text := range ev.Advice {
		w := Warning{Text: text}
		if i < len(ev.AdviceCodes) {
			w.Code = ev.AdviceCodes[i]
		}
		if i == 0 && ev.Cause != nil {
			w.Text = ev.Cause.Text
			if len(ev.Diagnosis.Advice) > 0 {
				w.Reminder = describeCause(c.Restate(ev.Diagnosis.Advice[0].Problem), ev.Cause.Folded)
			}
		}
		if !ev.folds(w.Code) {
			all = append(all, w)
		}
	}
	add := func(f advice.Finding) { all = append(all, Warning{Code: f.Code, Text: c.Render(f)}) }
	const discarded = "the network was discarded, since no step of the training made held-out rows more likely: the model %s"
	switch {
	case ev.Kept == nil || *ev.Kept > 0:
	case ev.Base == "":
		add(advice.Warnf("discarded", discarded, "has its first weights").
			With("; use ", progress.LowerRate(0), advice.Say("more rows"), advice.Set("train.patience", 0).Explain("which keeps the last weights")))
	case ev.Findings != nil && !slices.Contains(ev.Findings, "strong_base"):
		add(advice.Warnf("discarded", discarded, "is "+ev.Base).
			With("; use more rows, or ", advice.Set("model.base", "gaussian").Explain("with which the network learns the density itself")))
	}
	// The advice names only a certain difference.
	if best := ev.findLeadingBaseline(); best != nil && ev.Cause == nil && !slices.Contains(ev.AdviceCodes, "behind_baseline") {
		f := advice.Warnf("baseline_leads", "the model is no better than a %s (%s), which explains the test rows better by %.3f ± %.3f nats", best.Name, best.Setting, *best.Better, *best.StdErr)
		if ev.NLLDoubt != "" {
			f.Problem += ", with log Z in doubt"
		}
		add(f.With(": use that, or ", advice.Say("a larger network or more rows")))
	}
	return all
}

func (ev *Evaluation) findLeadingBaseline() *Estimate {
	return ev.bestBaseline(func(b Estimate) bool { return *b.Better > minBaselineLead })
}
