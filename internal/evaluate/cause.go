package evaluate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Cause is the one piece of advice for a training that has failed in several ways for one reason.
type Cause struct {
	Code string `json:"code"` // the first of the evaluation's advice codes
	Text string `json:"text"` // that advice, and a list of what follows from it
	// Folded has the codes of what follows, which needs no advice of its own: advice codes, and not_mixed for the verdict and log Z.
	Folded []string `json:"folded"`
}

// Codes of advice that are not those of a trouble.
const (
	codeImages   = "images_on_temperatures"
	codeNotMixed = "not_mixed"
)

// imagesOnTemperatures reports whether the model is a plain energy of images that is trained on a ladder of temperatures.
func (e Evaluator) imagesOnTemperatures() bool {
	return e.Kind() == model.Plain && e.HasImages() && !model.HasParticles(e.Model) && model.DomainOf(e.Model) == nil && e.Config.Loss.Chains() && e.Config.Tempering.Rungs > 1
}

// addImageRemedies gives a finding the remedies for such a model.
func (e Evaluator) addImageRemedies(f advice.Finding) advice.Finding {
	shortRun := advice.Set("loss.kind", "short_run").Say("{} for the short-run recipe")
	if !e.Config.Model.FromFile() {
		return f.With(": leave out model.kind and the keys of the ladder, for a built-in network on noise levels, or use ", shortRun)
	}
	return f.With(": use ", advice.Set("tempering.path", "noise").Explain("which puts the network on noise levels"), shortRun)
}

// failed reports whether the training has given a poor model, as opposed to one that is only not measured precisely.
func (ev *Evaluation) failed() bool {
	return len(ev.Troubles) > 0 || ev.PoorFit || ev.Overfitted || ev.Status == tempering.StatusDoesNotMix
}

// setAdvice stores the findings about a model. If one of them explains others, it becomes Cause and moves to the front.
func (ev *Evaluation) setAdvice(all []advice.Finding) {
	var codes []string
	for _, f := range all {
		codes = append(codes, f.Code)
	}
	if status := cmp.Or(ev.Status, ev.SamplesStatus); status != "" && status != tempering.StatusMixes {
		codes = append(codes, codeNotMixed)
	}
	ev.Cause, ev.Advice, ev.AdviceCodes = nil, nil, nil
	if cause, symptoms := advice.FindCause(codes); len(symptoms) > 0 && ev.failed() {
		at := slices.Index(codes, cause)
		all = slices.Concat(all[at:at+1], all[:at], all[at+1:])
		ev.Cause = &Cause{cause, describeCause(all[0].String(), symptoms), symptoms}
	}
	ev.Diagnosis.Advice = all
	for i, f := range all {
		all[i].Remedies = advice.ListRemedies(f)
		ev.Advice = append(ev.Advice, advice.Sentence(f.String()))
		ev.AdviceCodes = append(ev.AdviceCodes, f.Code)
	}
}

// describeCause adds to a text what follows from it, by the codes.
func describeCause(text string, symptoms []string) string {
	var names []string
	for _, code := range symptoms {
		names = append(names, advice.Lookup(code).Meaning)
	}
	return advice.Sentence(text) + " Probably from the same cause: " + strings.Join(names, "; ") + "."
}

// folds reports whether the cause of a failure stands for the problem with a code.
func (ev *Evaluation) folds(code string) bool {
	return ev.Cause != nil && slices.Contains(ev.Cause.Folded, code)
}

// ShownAdvice returns the advice for people: the cause of a failure first, and not what follows from it.
func ShownAdvice(ev *Evaluation) []string {
	if ev.Cause == nil {
		return ev.Advice
	}
	shown := []string{ev.Cause.Text}
	for i, code := range ev.AdviceCodes {
		if code != ev.Cause.Code && !ev.folds(code) {
			shown = append(shown, ev.Advice[i])
		}
	}
	return shown
}

// LeadsWithAdvice reports whether the first of [ShownAdvice] matters more than the verdict on the chains.
func LeadsWithAdvice(ev *Evaluation) bool {
	return ev.Cause != nil || slices.Contains(ev.AdviceCodes, codeImproving) || slices.Contains(ev.AdviceCodes, codeRate)
}

// FoldsVerdict reports whether the remedies of the chains' verdict are left out, since their failure has another cause.
func FoldsVerdict(ev *Evaluation) bool { return ev.folds(codeNotMixed) }

// Announcer words the troubles of a training while it runs, so that only the first one has advice. The zero value is ready.
type Announcer struct{ warned bool }

// Announce returns what to say of a new trouble of a model. A consequence of an earlier one is no warning.
func (a *Announcer) Announce(m *model.Model, f advice.Finding) advice.Finding {
	isOfChains := advice.Explains(codeImages, f.Code)
	if a.warned && isOfChains { // whichever showed first
		return advice.Finding{Code: f.Code, Level: advice.Note, Problem: f.Problem + "; probably from the same cause as the warning above"}
	}
	a.warned = true
	if e := New(m); e.imagesOnTemperatures() && isOfChains {
		return e.addImageRemedies(advice.Warnf(f.Code, "%s; temperatures do not suit images", f.Problem))
	}
	return f
}
