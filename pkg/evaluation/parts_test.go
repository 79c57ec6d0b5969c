package evaluation_test

import (
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
)

// A loop of one's own gets the reports of its chains, and an evaluation on the test rows that the parts have then.
func TestOwnLoopIsEvaluated(t *testing.T) {
	check := func(err error) {
		if t.Helper(); err != nil {
			t.Fatal(err)
		}
	}
	cfg, err := experiment.Parse("moons.yaml", []byte(`
data: {dataset: two_moons, samples: 64, test_samples: 20}
model: {kind: mlp, hidden: [4]}
loss: {kind: parallel_tempering_cd}
sampler: {kind: mala, steps: 2}
tempering: {rungs: 3, chains: 8}
train: {steps: 5, batch: 8}
evaluate: {samples: 16, projections: 2, scans: 4, measure: 0}
backend: go
`), nil)
	check(err)
	shorten := func(train *experiment.TrainConfig) { train.Steps = 3 }
	shorten(&cfg.Train)
	parts, err := evaluation.Build(cfg, nil, nil)
	check(err)
	device, learner, err := parts.Open(t.Context(), backend.Options{})
	check(err)
	defer device.Close()
	defer learner.Close()
	check(learner.Start())
	for learner.Step() < parts.Steps {
		report, err := learner.TrainStep()
		check(err)
		if report.Step != learner.Step() || len(report.Accept) != 3 || len(report.Parts) == 0 {
			t.Errorf("step %d reports %+v, want its number, three rungs and the parts of the loss", learner.Step(), report)
		}
	}
	parts.Test = parts.Data
	ev, err := parts.Evaluate(t.Context(), device, learner)
	check(err)
	if ev.Step != 3 || ev.TestRows != 64 || len(ev.Sentences()) == 0 {
		t.Errorf("step %d on %d rows: %q, want step 3 on 64 rows", ev.Step, ev.TestRows, ev.Sentences())
	}
	if _, err := parts.Evaluate(t.Context(), device, nil); err == nil || !strings.Contains(err.Error(), "Parts.Open") {
		t.Errorf("without a learner: %v, want an error that names Parts.Open", err)
	}
}
