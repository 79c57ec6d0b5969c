package evaluate

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Rows of Numbers have the keys of the JSON, also for evaluations of earlier versions, in which any field may be missing.
func TestNumbers(t *testing.T) {
	text, err := (&Evaluation{}).JSON()
	if err != nil {
		t.Fatal(err)
	}
	for _, n := range (&Evaluation{}).Numbers() {
		if n.Key != "" && !strings.Contains(string(text), fmt.Sprintf("%q:", n.Key)) {
			t.Errorf("%s: evaluation.json has no such key", n.Key)
		}
	}
	rows := func(ev Evaluation) string {
		var out []string
		for _, r := range ev.Rows() {
			out = append(out, strings.TrimSpace(r.Title+" "+r.Value))
		}
		return strings.Join(out, "; ")
	}
	for _, tc := range []struct {
		name, want string
		ev         Evaluation
	}{
		{"nothing known", "sampler", Evaluation{}},
		{"a ladder in doubt", "test NLL –; NLL, not reliable 1.5000; MMD² –; sampler", Evaluation{NLL: new(1.5), TrainNLL: new(1.4), NLLKind: "bridge", NLLDoubt: "few restarts", SamplesDoubt: "few restarts"}},
		{"an earlier version", "test NLL 1.5000; generalisation gap 0.1000; MMD² 0.01; modes found 3; Fréchet distance 2; sampler",
			Evaluation{NLL: new(1.5), Gap: new(0.1), MMD2: new(0.01), ModesHit: new(3), Frechet: new(2.0)}},
	} {
		if got := rows(tc.ev); got != tc.want {
			t.Errorf("%s: %s\nwant %s", tc.name, got, tc.want)
		}
	}
}

// The opening paragraph of a report begins with the likelihood, and each sentence can stand first.
func TestTheOpeningParagraph(t *testing.T) {
	for want, ev := range map[string]Evaluation{
		"The test NLL is 0.303 nats per row; on the same rows the true distribution has 0.290.":     {NLL: new(0.303), TrueNLL: new(0.29), Entropy: new(0.28)},
		"The test NLL is 2.000 nats per row. Validation rows chose the weights of step 50.":         {NLL: new(2.0), Kept: new(50)},
		"The model overfits. The likelihood is not reliable: why.":                                  {NLL: new(2.0), NLLDoubt: "why", Overfitted: true},
		"An MMD test finds weak evidence that the samples differ from held-out data (p ≈ 0.02).":    {MMD2: new(0.29), MMDNullSD: new(0.1), MMDPValue: new(0.018)},
		"An MMD test finds that the samples differ from held-out data (5.0 σ).":                     {MMD2: new(0.5), MMDNullSD: new(0.1)},
		"The model is a mixture of 3 components; the network did not improve it and was discarded.": {Base: "a mixture of 3 components", Kept: new(0)},
	} {
		if got := ev.verdict(); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestEveryReportHasAHeadline(t *testing.T) {
	ahead := []Estimate{{Name: "Gaussian", NLL: 3, Better: new(-1.0), StdErr: new(0.1)}}
	for want, ev := range map[string]Evaluation{
		"The model is ahead of its best baseline": {NLL: new(2.0), Estimates: ahead},
		"Verdict on the chains: does not mix.":    {NLL: new(2.0), Estimates: ahead, Status: tempering.StatusDoesNotMix, Verdict: "does not mix: R̂ 1.5"},
		"The evaluation has found no problem.":    {},
	} {
		if got := Headline(&ev); !strings.HasPrefix(got, want) {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestAModelWithoutChainsIsNotSaidToMix(t *testing.T) {
	var ev Evaluation
	if ev.setDirect(model.DirectVerdict); ResultOf(&ev).Verdict != "exact" {
		t.Errorf("verdict %q, want exact", ResultOf(&ev).Verdict)
	}
}

func TestReportAnswersFirst(t *testing.T) {
	const mixes, stuck = "mixes: R̂ 1.001", "does not mix: R̂ 1.5; do: add 2 rungs"
	mixed := func(lead float64, advice ...string) Evaluation {
		return Evaluation{Status: tempering.StatusMixes, Verdict: mixes, NLL: new(2.0), Advice: advice,
			Estimates: []Estimate{{Name: "Gaussian", NLL: 2 + lead, Better: new(-lead), StdErr: new(0.1)}}}
	}
	doubted, stuckSamples := mixed(1), mixed(1)
	doubted.Status, doubted.Verdict, doubted.NLLDoubt = tempering.StatusDoesNotMix, stuck, stuck
	stuckSamples.SamplesStatus, stuckSamples.SamplesVerdict, stuckSamples.SamplesDoubt = tempering.StatusDoesNotMix, stuck, stuck
	doubted.Diagnosis.Verdict = advice.Finding{Problem: "does not mix: R̂ 1.5", Remedies: []advice.Remedy{advice.Say("add 2 rungs")}}
	stuckSamples.Diagnosis.SamplesVerdict = doubted.Diagnosis.Verdict
	oddName := mixed(1)
	oddName.Diagnosis.Verdict = advice.Finding{Problem: `mixes: column "a; do: b"`}
	for _, tc := range []struct {
		name, answers, next string
		ev                  Evaluation
	}{
		{"ahead", "Yes. Yes.", "`coordinator sample --run dir`", mixed(1)},
		{"within the error", "Yes. About as good.", "coordinator sample", mixed(0.1)},
		{"behind", "Yes. No.", "Train longer.", mixed(-1, "Train longer.")},
		{"ahead by an unreliable log Z", "No. Not known.", "Add 2 rungs.", doubted},
		{"only the samples are stuck", "No. Yes.", "Add 2 rungs.", stuckSamples},
		{"a name that looks like a remedy", "Yes. Yes.", "coordinator sample", oddName},
		{"no chains and no density", "", "coordinator sample", Evaluation{}},
	} {
		rows := Answers(&tc.ev, "dir", "")
		var short []string
		for _, r := range rows {
			short = append(short, r.Short)
		}
		if paragraph(short...) != tc.answers || !strings.Contains(rows[len(rows)-1].Details, tc.next) {
			t.Errorf("%s: %q, want %q and then %q", tc.name, rows, tc.answers, tc.next)
		}
	}
}
