package evaluate

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
)

// A step of score matching counts three gradients for each row, however long the chains of the later steps are.
func TestPlannedTrainingIsTheSumOfItsSteps(t *testing.T) {
	t.Parallel()
	const text = `data: {dataset: mixture, samples: 200, means: [[0, 0, 0]]}
tempering: {path: noise}
loss: {contrast_from: 60, work_weight: 1}
train: {steps: 100, batch: 32}
`
	const want = 60 * 3 * 32
	for _, set := range []string{"sampler.steps=1", "sampler.steps=40"} {
		job, err := New(modeltest.Build(t, text, set)).PlannedJob(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if got := job.TrainingGradients - 40*(job.TimedGradients+job.LearningGradients); math.Abs(got-want) > 1e-6 {
			t.Errorf("%s: %g gradients are left for score matching, want %d", set, got, want)
		}
	}
}
