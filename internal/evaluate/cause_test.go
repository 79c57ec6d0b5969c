package evaluate

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func TestAFailureHasOneCause(t *testing.T) {
	for _, tc := range []struct {
		name         string
		codes, shown []string // each is its own text; shown has the beginnings
		failed       bool
		status       tempering.Status
	}{
		{"overfitting explains the baseline", []string{"leakage", "overfitted", "behind_baseline"}, []string{"overfitted. Probably", "leakage"}, true, tempering.StatusMixes},
		{"outliers explain the chains", []string{"dead_swaps", "frozen_chains", "outliers"}, []string{"outliers. Probably"}, true, ""},
		{"frozen chains explain the verdict", []string{"frozen_chains"}, []string{"frozen_chains. Probably"}, true, tempering.StatusDoesNotMix},
		{"nothing follows", []string{"overfitted"}, []string{"overfitted"}, true, tempering.StatusMixes},
		{"a short evaluation is no failure", []string{"column_scales", "low_rate"}, []string{"column_scales", "low_rate"}, false, tempering.StatusTooShort},
	} {
		ev := &Evaluation{PoorFit: tc.failed, Status: tc.status}
		var all []advice.Finding
		for _, code := range tc.codes {
			all = append(all, advice.Warnf(code, "%s", code))
		}
		ev.setAdvice(all)
		ev.addNote(advice.Warnf("log_z", "not reliable"))
		if got := ShownAdvice(ev); !slices.EqualFunc(got, tc.shown, func(a, b string) bool { return strings.HasPrefix(a[1:], b[1:]) }) {
			t.Errorf("%s: shown %q, want %q", tc.name, got, tc.shown)
		}
		if !slices.EqualFunc(ev.Advice, ev.AdviceCodes, func(text, code string) bool { return text == advice.Sentence(code) }) || len(ev.Advice) != len(tc.codes) {
			t.Errorf("%s: advice %q with codes %q, want all of %q for programs", tc.name, ev.Advice, ev.AdviceCodes, tc.codes)
		}
		if got, want := ShownNotes(ev) == nil, tc.status == tempering.StatusDoesNotMix; got != want {
			t.Errorf("%s: a note on log Z is folded: %t, want %t", tc.name, got, want)
		}
	}
}

func TestAConstantNetworkGainsNothing(t *testing.T) {
	if rounded, saturated := beyondRounding(3e-8, 0), beyondRounding(0.2, 0); rounded != 0 || saturated != 0.2 {
		t.Errorf("gains of %g and %g, want 0 for a rounding error, and 0.2 for a gain that all rows share", rounded, saturated)
	}
}

func TestPythonGetsTheWarningsOfAStoredEvaluation(t *testing.T) {
	stuck := Evaluation{Status: tempering.StatusDoesNotMix}
	stuck.setAdvice([]advice.Finding{advice.Warnf("dead_swaps", "no swaps").With("; use ", advice.More("tempering.rungs", 4))})
	for want, ev := range map[string]Evaluation{
		`tempering={"rungs": 8}). Probably from the same cause: an evaluation whose chains do not mix. No swaps. Probably`: stuck,
		`the model is a Gaussian; use more rows, or model={"base": "gaussian"}`:                                            {Kept: new(0), Base: "a Gaussian", Findings: []string{}},
		`train={"patience": 0}`: {Kept: new(0)},
		`[]`:                    {Kept: new(0), Base: "trees", Findings: []string{"strong_base"}},
		`1.500 ± 0.050 nats, with log Z in doubt`: {NLLDoubt: "no restarts", Estimates: []Estimate{{Better: new(1.5), StdErr: new(0.05)}}},
		`Of an earlier version: use resume=True.`: {Advice: []string{"Of an earlier version: use --resume."}},
	} {
		text, err := ev.JSON()
		var read Evaluation
		if err = errors.Join(err, json.Unmarshal(text, &read)); err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(Restate(&read, advice.Caller{Language: advice.Python, Task: advice.Train}).Diagnosis.Warnings); !strings.Contains(got, want) {
			t.Errorf("%s, want %s", got, want)
		}
	}
}
