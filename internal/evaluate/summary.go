package evaluate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Answer is one of the questions with which a report begins.
type Answer struct {
	Question string
	Short    string // the answer in a few words; may be empty
	Details  string
}

// Answers returns the questions with which the report of the run in dir begins. chosen is a sentence about its weights, or "".
func Answers(ev *Evaluation, dir, chosen string) []Answer {
	likelihood := ev.aboutLikelihood()
	if ev.NLLDoubt != "" && ev.Status != "" && ev.Status != tempering.StatusMixes { // the first answer has the reason
		likelihood = "The likelihood is not reliable until the chains mix."
	}
	better, _ := ev.againstBaseline()
	if better == "Yes." && ev.aboutOwnBase() != "" {
		better = "Better than its own base."
	}
	rows := []Answer{
		ev.mixingAnswer(),
		{Question: "Is it better than its baseline?", Short: better, Details: paragraph(ev.aboutBaseline(), likelihood, ev.aboutSelection(), chosen)},
		{Question: "Are the samples realistic?", Details: paragraph(ev.aboutSamples()...)},
		{Question: "What next?", Details: ev.nextStep(dir)},
	}
	return slices.DeleteFunc(rows, func(r Answer) bool { return r.Details == "" })
}

// decisiveVerdict returns the verdict on the ladder of log Z, unless there is none or only the chains of the samples have failed. An
// evaluation of an earlier version has only the whole text.
func (ev *Evaluation) decisiveVerdict() (tempering.Status, advice.Finding) {
	status, verdict, text := ev.Status, ev.Diagnosis.Verdict, ev.Verdict
	if ev.Verdict == "" || ev.Status == tempering.StatusMixes && ev.SamplesDoubt != "" && ev.SamplesVerdict != "" {
		status, verdict, text = ev.SamplesStatus, ev.Diagnosis.SamplesVerdict, ev.SamplesVerdict
	}
	verdict.Problem = cmp.Or(verdict.Problem, text)
	return status, verdict
}

// mixingAnswer has no Details for a model without chains.
func (ev *Evaluation) mixingAnswer() Answer {
	status, verdict := ev.decisiveVerdict()
	if verdict.Problem == "" || ev.isDirect() {
		return Answer{}
	}
	row := Answer{Question: "Did the chains mix?"}
	row.Short, row.Details = sampling.MixingAnswer(status, verdict)
	return row
}

// nextStep returns the remedies for the problems of the run in dir, or if there are none, how to use it.
func (ev *Evaluation) nextStep(dir string) string {
	var steps []string
	status, verdict := ev.decisiveVerdict()
	switch {
	case FoldsVerdict(ev):
	case len(verdict.Remedies) > 0:
		reader := advice.Caller{Language: advice.Command, Task: advice.Ask, Run: runlog.CommandLine(dir)}
		steps = append(steps, advice.Sentence(reader.RenderRemedies(verdict)))
	case verdict.Problem != "" && status != tempering.StatusMixes || ev.NLLDoubt != "":
		steps = append(steps, "Check the chains with `"+runlog.CommandLine("coordinator", "tempering", "diagnose", "--run", dir)+"`.")
	}
	if LeadsWithAdvice(ev) {
		steps = slices.Concat(ShownAdvice(ev), steps)
	} else {
		steps = append(steps, ev.Advice...)
	}
	if text := ev.recommendBlend(); text != "" {
		steps = append(steps, advice.Sentence(text), "`"+runlog.CommandLine("coordinator", "resume", dir, "--set", "model.blend=true")+"` does that without training.")
	}
	if len(steps) == 0 && ev.Contexts != nil {
		return "Look at the samples, then ask for the contexts in a file with `" + runlog.CommandLine("coordinator", "predict", "FILE", "--run", dir) + "`."
	}
	if len(steps) == 0 {
		return "Look at the samples, then draw more with `" + runlog.CommandLine("coordinator", "sample", "--run", dir) + "`."
	}
	return paragraph(steps...)
}

// paragraph joins the sentences that are not empty.
func paragraph(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(sentences), func(s string) bool { return s == "" }), " ")
}

// Problems names what went wrong in the training; "" if nothing did.
func Problems(ev *Evaluation) string {
	var parts []string
	if slices.Contains(ev.AdviceCodes, codeImproving) {
		parts = append(parts, "The training ended while it still improved.")
	}
	for _, t := range ev.Troubles {
		parts = append(parts, cmp.Or(advice.Lookup(t.Key).Headline, advice.Sentence(t.Text)))
	}
	if ev.PoorFit {
		parts = append(parts, "The model fits the data poorly.")
	}
	if slices.Contains(ev.AdviceCodes, codeCopies) {
		parts = append(parts, "The samples copy training rows.")
	}
	if ev.Overfitted {
		parts = append(parts, "The model overfits.")
	}
	return paragraph(parts...)
}

// Headline is the first line of a report whose training had no problems: the doubt about the chains, or else how the model stands.
func Headline(ev *Evaluation) string {
	if status, _ := ev.decisiveVerdict(); status != "" && status != tempering.StatusMixes {
		return "Verdict on the chains: " + status.Phrase() + "."
	}
	if _, text := ev.againstBaseline(); text != "" {
		return "The model is " + text + "."
	}
	if len(ev.Advice) > 0 {
		return "The evaluation has found something to improve."
	}
	return "The evaluation has found no problem."
}

// verdict is the summary as one paragraph: problems, the chains, the baseline, the likelihood, the samples, and the kept weights.
// Each sentence says one thing and names its subject, since any of them may be the first.
func (ev *Evaluation) verdict() string {
	return paragraph(Problems(ev), ev.aboutChains(), ev.aboutBaseline(), ev.aboutLikelihood(), paragraph(ev.aboutSamples()...), ev.aboutSelection())
}

// aboutLikelihood states the test NLL, or why there is none; "" for a model without a density.
func (ev *Evaluation) aboutLikelihood() string {
	switch {
	case ev.NLLDoubt != "" && ev.NLLDoubt == ev.SamplesDoubt:
		return "Neither the likelihood nor the samples are reliable: " + ev.NLLDoubt + "."
	case ev.NLLDoubt != "":
		return "The likelihood is not reliable: " + ev.NLLDoubt + "."
	case ev.NLL == nil:
		return ""
	case ev.NLLBox != nil:
		return "The model's density has no finite integral: it explains the data only inside a box."
	}
	decimals := min(ev.nllDecimals(), 3)
	text := fmt.Sprintf("The test NLL is %.*f nats per row", decimals, *ev.NLL)
	if ev.SubspaceDim > 0 {
		text += fmt.Sprintf(", in the %d dimensions that the rows span", ev.SubspaceDim)
	}
	switch {
	case ev.TrueNLL != nil:
		text += fmt.Sprintf("; on the same rows the true distribution has %.*f", decimals, *ev.TrueNLL)
	case ev.Entropy != nil:
		text += fmt.Sprintf("; the entropy of the true distribution is %.*f", decimals, *ev.Entropy)
	}
	return text + "."
}

// aboutBaseline compares the model with its best baseline; "" without one.
func (ev *Evaluation) aboutBaseline() string {
	if _, text := ev.againstBaseline(); text != "" {
		return paragraph("The model is "+text+".", ev.aboutOwnBase())
	}
	return ""
}

// aboutOwnBase says that the best baseline is no independent model, if it is a part of the model itself; else "".
func (ev *Evaluation) aboutOwnBase() string {
	if best := ev.bestBaseline(func(Estimate) bool { return true }); best != nil && strings.HasPrefix(best.Setting, ownBase) {
		return "That baseline is a part of the model: it is " + best.Setting + "."
	}
	return ""
}

// ownBase begins the setting of a baseline that is a part of the model.
const ownBase = "the model without its network"

// aboutChains says whether the chains have mixed, and what to do if not; "" without chains.
func (ev *Evaluation) aboutChains() string {
	status := cmp.Or(ev.Verdict, ev.SamplesVerdict)
	if ev.Status != "" && cmp.Or(ev.NLLDoubt, ev.SamplesDoubt) != "" { // the doubt follows, with its reason
		status = ev.Status.Phrase()
	}
	if status == "" || ev.isDirect() {
		return ""
	}
	return fmt.Sprintf("Verdict on the chains, not on the fit: %s.", status)
}

// aboutSamples compares the samples with held-out data.
func (ev *Evaluation) aboutSamples() (out []string) {
	if ev.SamplesDoubt != "" && ev.SamplesDoubt != ev.NLLDoubt {
		out = append(out, "The samples are not reliable: "+ev.SamplesDoubt+".")
	}
	if ev.SamplesStarts != "" {
		out = append(out, "For the samples, "+ev.SamplesStarts+".")
	}
	if text := ev.aboutCoverage(); text != "" {
		out = append(out, text)
	}
	if ev.LabelAccuracy != nil {
		out = append(out, fmt.Sprintf("%.3g %% of the samples show the requested label.", 100**ev.LabelAccuracy))
	}
	if ev.Frechet != nil && ev.FrechetNull != nil {
		out = append(out, fmt.Sprintf("The samples have a Fréchet distance of %.3g from held-out data; as many real rows would have %.3g.", *ev.Frechet, *ev.FrechetNull))
	}
	if ev.Detection != nil {
		out = append(out, fmt.Sprintf("A classifier of samples against held-out data has an AUROC of %.2f; %s.", *ev.Detection, ev.idealAUROC()))
	}
	if ev.MMD2 != nil {
		out = append(out, ev.aboutMMD())
	}
	return out
}

// aboutMMD states the result of the MMD test. Evaluations of earlier versions have standard deviations instead of a p-value.
func (ev *Evaluation) aboutMMD() string {
	const (
		weakP, strongP, minP = 0.05, 0.01, 0.001
		weakDeviations       = 2
	)
	deviations := *ev.MMD2 / *ev.MMDNullSD
	weak, strong := deviations >= weakDeviations, deviations >= significantErrors
	result := fmt.Sprintf("%.1f σ", deviations)
	if p := ev.MMDPValue; p != nil {
		weak, strong = *p < weakP, *p < strongP
		result = fmt.Sprintf("p ≈ %.1g", *p)
		if *p < minP {
			result = fmt.Sprintf("p < %g", minP)
		}
	}
	switch {
	case strong:
		return "An MMD test finds that the samples differ from held-out data (" + result + ")."
	case weak:
		return "An MMD test finds weak evidence that the samples differ from held-out data (" + result + ")."
	case Problems(ev) != "":
		return "An MMD test of the samples does not detect the problem (" + result + ")."
	}
	return "An MMD test finds no difference between the samples and held-out data (" + result + ")."
}

// aboutSelection describes what was selected with held-out rows; "" for nothing.
func (ev *Evaluation) aboutSelection() string {
	switch {
	case ev.Base == "" && ev.Kept == nil:
		return ""
	case ev.Kept == nil:
		return fmt.Sprintf("The model is %s, corrected by the network.", ev.Base)
	case ev.Base == "":
		return fmt.Sprintf("Validation rows chose the weights of step %d.", *ev.Kept)
	case *ev.Kept == 0:
		return fmt.Sprintf("The model is %s; the network did not improve it and was discarded.", ev.Base)
	}
	return fmt.Sprintf("The model is %s, corrected by the network of step %d.", ev.Base, *ev.Kept)
}

// Sentences returns the verdict on a model and the advice.
func (ev *Evaluation) Sentences() (out []string) {
	if v := ev.verdict(); v != "" {
		out = append(out, v)
	}
	return append(out, ShownAdvice(ev)...)
}
