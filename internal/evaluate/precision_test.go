package evaluate

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// longTrained is a learner whose budget does not shorten the evaluation.
type longTrained struct{ engine.Learner }

func (longTrained) Step() int { return 100_000 }

// The network is zero, so the model is its base: log Z is 0, and there is no barrier.
func TestALongEvaluationEndsWhenItKnowsEnough(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	const text = `
data: {dataset: mixture, samples: 400, test_samples: 4000, means: [[0, 0, 0]]}
model: {hidden: [128, 128], base: gaussian, zero_last: true}
tempering: {rungs: 8, chains: 64}
sampler: {steps: 5, step_size: 0.5}
train: {steps: 1}
evaluate: {samples: 256, projections: 8, figures: false}
backend: {kind: go}
`
	m := modeltest.Build(t, text)
	b, l := modeltest.Start(t, m)
	ev, err := New(m).Evaluate(t.Context(), b, longTrained{l})
	if err != nil {
		t.Fatal(err)
	}
	r := ev.tempering.Final()
	if ev.tempering.Ended != "precision" || r.Scans >= m.Config.Evaluate.Measure || len(r.Betas) >= m.Config.Tempering.Rungs {
		t.Errorf("ended by %s after %d scans of %d rungs", ev.tempering.Ended, r.Scans, len(r.Betas))
	}
	if ev.NLLDoubt != "" || math.Abs(*ev.LogZ) > 1e-3 || logZPrecision*r.LogZ.BridgeErr > *ev.NLLError || len(ev.samples.X) != 256*3 {
		t.Errorf("log Z %g ± %g for an NLL ± %g with the doubt %q, %d numbers of samples", *ev.LogZ, r.LogZ.BridgeErr, *ev.NLLError, ev.NLLDoubt, len(ev.samples.X))
	}

	for _, set := range []string{"evaluate.measure=500", "evaluate.budget=0", "model.hidden=[8]"} {
		e := New(modeltest.Build(t, text, set)).withEarlyStop(t.Context(), longTrained{l})
		if got := e.Lengths().LogZError; got != 0 {
			t.Errorf("%s: stops at an error of %g, want the whole length", set, got)
		}
	}
}
