package evaluate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/run/progress"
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

// symptoms names in a few words what may follow from another problem, by its code.
var symptoms = map[string]string{
	"collapsed":        "a vanished gradient",
	"frozen_chains":    "chains that stand still",
	"chains_astray":    "chains that have left the data",
	"dead_swaps":       "rungs that do not swap",
	"low_rate":         "a lowered learning rate",
	"samples_outside":  "samples far outside of the data",
	"behind_baseline":  "a likelihood behind that of a baseline",
	"miscalibrated":    "miscalibrated intervals",
	"samples_detected": "samples that are easily told from data",
	"marginals":        "columns whose samples differ from the data",
	codeFarMass:        "mass far from all rows",
	codeNotMixed:       "an evaluation whose chains do not mix",
}

// causes has the codes of the problems that explain others, in the order in which they are preferred. Each explains all symptoms
// that do not come before it.
var causes = []string{"diverged", "collapsed", model.CodePeriodic, codeImages, model.CodeRounding, model.CodeOutliers, model.CodeColumnScales, codeFarMass, "overfitted", "frozen_chains", "chains_astray", "dead_swaps", "low_rate"}

// explains reports whether a problem may be the reason for another one.
func explains(cause, other string) bool {
	_, isSymptom := symptoms[other]
	return isSymptom && (!slices.Contains(causes, other) || slices.Index(causes, other) > slices.Index(causes, cause))
}

// imagesOnTemperatures reports whether the model is a plain energy of images that is trained on a ladder of temperatures.
func (e Evaluator) imagesOnTemperatures() bool {
	return e.Kind() == model.Plain && e.HasImages() && model.DomainOf(e.Model) == nil && e.Config.Loss.Chains() && e.Config.Tempering.Rungs > 1
}

// forImages returns the remedy for such a model.
func (e Evaluator) forImages() string {
	if !e.Config.Model.FromFile() {
		return "leave out model.kind and the keys of the ladder, for a built-in network on noise levels, or use " + shortRunSetting + " for the short-run recipe"
	}
	return "use tempering.path: noise, which puts the network on noise levels, or " + shortRunSetting + " for the short-run recipe"
}

// shortRunSetting selects the short-run recipe.
const shortRunSetting = "loss.kind: short_run"

// failed reports whether the training has given a poor model, as opposed to one that is only not measured precisely.
func (ev *Evaluation) failed() bool {
	return len(ev.Troubles) > 0 || ev.PoorFit || ev.Overfitted || ev.Status == tempering.StatusDoesNotMix
}

// findCause sets Cause if one of the problems in the advice explains others, and moves it to the front.
func (ev *Evaluation) findCause() {
	ev.Cause = nil
	first := slices.IndexFunc(causes, func(code string) bool { return slices.Contains(ev.AdviceCodes, code) })
	if first < 0 || !ev.failed() {
		return
	}
	c := &Cause{Code: causes[first]}
	found := slices.Clone(ev.AdviceCodes)
	if status := cmp.Or(ev.Status, ev.SamplesStatus); status != "" && status != tempering.StatusMixes {
		found = append(found, codeNotMixed)
	}
	var names []string
	for _, code := range found {
		if explains(c.Code, code) {
			c.Folded, names = append(c.Folded, code), append(names, symptoms[code])
		}
	}
	if c.Folded == nil {
		return
	}
	at := slices.Index(ev.AdviceCodes, c.Code)
	advice := ev.Advice[at]
	ev.Advice = slices.Insert(slices.Delete(ev.Advice, at, at+1), 0, advice)
	ev.AdviceCodes = slices.Insert(slices.Delete(ev.AdviceCodes, at, at+1), 0, c.Code)
	c.Text = advice + " Probably from the same cause: " + strings.Join(names, "; ") + "."
	ev.Cause = c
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
	return ev.Cause != nil || slices.Contains(ev.AdviceCodes, codeImproving)
}

// FoldsVerdict reports whether the remedies of the chains' verdict are left out, since their failure has another cause.
func FoldsVerdict(ev *Evaluation) bool { return ev.folds(codeNotMixed) }

// logZNote begins the notes about the ladder of log Z.
const logZNote = "log Z: "

// FoldsNote reports whether a note of an evaluation follows from the cause of a failure.
func FoldsNote(ev *Evaluation, note string) bool {
	return FoldsVerdict(ev) && strings.HasPrefix(note, logZNote)
}

// Announcer words the troubles of a training while it runs, so that only the first one has advice. The zero value is ready.
type Announcer struct{ warned bool }

// Say returns the text for a new trouble of a model, and whether it is a warning, as opposed to a consequence of an earlier one.
func (a *Announcer) Say(m *model.Model, t progress.Trouble) (text string, warning bool) {
	problem := t.Text
	if at := strings.LastIndex(problem, "; use "); at >= 0 {
		problem = problem[:at]
	}
	if a.warned && explains(codeImages, t.Key) { // of the chains, whichever showed first
		return problem + "; probably from the same cause as the warning above", false
	}
	a.warned = true
	if e := New(m); e.imagesOnTemperatures() && explains(codeImages, t.Key) {
		return problem + "; temperatures do not suit images: " + e.forImages(), true
	}
	return t.Text, true
}
