package evaluate

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
)

func TestEvaluationKeepsToItsBudget(t *testing.T) {
	t.Parallel()
	const text = "data: {dataset: mixture, samples: 20, means: [[0, 0, 0]]}\nmodel: {hidden: [512, 512]}\ntrain: {steps: 1}\n"
	// A step has 6·128·5 gradients in chains and 1.5·256 for the loss, 4224 in all; a scan of the evaluation has 3840.
	for _, tc := range []struct {
		name        string
		sets        []string
		steps       int
		least, most int // scans
		note        bool
	}{
		{"a long training", nil, 5000, 2200, 2200, false},
		{"1650 scans are half", nil, 3000, 1200, 1200, false},
		{"275 scans are half", nil, 500, 265, 275, true},
		{"a small model", []string{"model.hidden=[64, 64]"}, 10, 2200, 2200, false},
		{"lengths of the user", []string{"evaluate.scans=200"}, 500, 2200, 2200, false},
	} {
		p, note, err := New(modeltest.Build(t, text, tc.sets...)).withinBudget(t.Context(), tc.steps)
		if err != nil {
			t.Fatal(err)
		}
		e := p.Config.Evaluate
		if measured, _ := p.untilReliable(e.Measure); e.Scans+measured < tc.least || e.Scans+measured > tc.most || (note != "") != tc.note {
			t.Errorf("%s: %d + %d scans, note %q", tc.name, e.Scans, measured, note)
		}
	}
}
