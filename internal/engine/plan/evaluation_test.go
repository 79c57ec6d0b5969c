package plan_test

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
)

// withJob is small with an evaluation of four shards of three chains, and a ladder for log Z that is not divided.
func withJob() plan.Experiment {
	e := small()
	e.Job = &plan.Job{Steps: 100, TimedGradients: 24, Points: 5, Stages: []plan.Stage{
		{Name: "samples", Shards: 4, Rows: 3, Gradients: 1200, MaxGradients: 2400},
		{Name: "log Z", Shards: 1, Rows: 8, Gradients: 60, MaxGradients: 60},
	}}
	return e
}

func TestMemoryOfAnEvaluation(t *testing.T) {
	// A chain has a state of 4·(2+2) bytes, and a workspace of 4·(2·7+6·2). The 10 parameters take 40 bytes.
	const state, workspace, parameters = 16, 104, 40
	const trained = 4*parameters + 12*state // with two moments and an average
	p := must(t, withJob(), 0, 1, 2)
	if got, want := p.Replicas[0].Evaluation, parameters+12*state+2*3*workspace; got != want {
		t.Errorf("a replica with two of four shards: %d bytes, want %d", got, want)
	}
	if got, want := p.Replicas[2].Evaluation, trained+parameters+8*(state+workspace); got != want {
		t.Errorf("the lead, with the ladder for log Z: %d bytes, want %d", got, want)
	}

	e := withJob()
	e.Job.Stages = []plan.Stage{{Name: "samples", Shards: 4, Rows: 3, InTurn: true}}
	if got, want := must(t, e, 0, 0, 0).Replicas[0].Evaluation, trained+parameters+3*(state+workspace); got != want {
		t.Errorf("one part after another: %d bytes, want %d", got, want)
	}
	e.Job.Stages[0].Shards = 0
	if _, err := plan.New(e, []int{0, 0, 0}); err == nil {
		t.Error("a stage without shards was accepted")
	}
}

func TestTimeOfAJob(t *testing.T) {
	// A gradient takes 6/24 s. The busiest of three replicas has half of the samples, the ladder for log Z, and a third of a step's scans.
	got := must(t, withJob(), 0, 1, 2).Predict(plan.Work{Learning: 1, Scans: 6}, false)
	for _, c := range []struct{ got, want plan.Duration }{
		{*got.Job, plan.Duration{Training: 100 * (1 + 2), Evaluation: (600 + 60) / 4, MaxEvaluation: (1200 + 60) / 4}},
		{*got.SharedJob, plan.Duration{Training: 100 * (1 + 6), Evaluation: (1200 + 60) / 4, MaxEvaluation: (2400 + 60) / 4}},
	} {
		if !near(c.got.Training, c.want.Training) || !near(c.got.Evaluation, c.want.Evaluation) || !near(c.got.MaxEvaluation, c.want.MaxEvaluation) {
			t.Errorf("%+v, want %+v", c.got, c.want)
		}
	}
}

// On noise levels, 8 rows of data count twice for score matching and once for the work, and each of 8 negatives has a noisy row beside it.
func TestWorkspaceOfNormalisationsAndTheWork(t *testing.T) {
	e := small()
	e.Noise, e.Work, e.Normalised = true, true, 5
	if got, want := must(t, e, 0, 1, 2).Replicas[2].Memory.Workspace, 4*((3*8+2*8)*(2*7+5)+10+40); got != want {
		t.Errorf("%d bytes, want %d", got, want)
	}
}
