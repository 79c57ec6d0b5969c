package plan

import "github.com/kelvin-ebm/kelvin/internal/engine"

// Stage is a part of the evaluation that the replicas share: the drawing of samples, or the ladder that measures log Z.
type Stage struct {
	Name   string `json:"name"`
	Shards int    `json:"shards"`
	Rows   int    `json:"rows"` // chains in the program of one shard
	// InTurn is set if a replica computes its shards one after another, and not at the same time.
	InTurn bool `json:"in_turn,omitempty"`
	// Gradients of the energy at one state, in all shards, with the lengths of the experiment. A ladder may end earlier if log Z is precise
	// enough, and goes on up to MaxGradients if it is not reliable.
	Gradients    float64 `json:"gradients"`
	MaxGradients float64 `json:"max_gradients"`
}

// Job has what follows from the length of an experiment. Work is counted in gradients of the energy at one state; the gradient of a loss
// for the weights counts 1.5 for a row, and twice that if the loss has ∇E in it. Work on the host, such as baselines and figures, is left out.
type Job struct {
	Steps         int `json:"steps"`
	MatchingSteps int `json:"matching_steps,omitempty"` // of these, before the chains of noise levels start

	TrainingGradients float64 `json:"training_gradients"` // of one group, in all steps
	// TimedGradients are those in the scans of a training step, or in the whole step of a loss without chains. They convert [Work] to the
	// time of a gradient.
	TimedGradients float64 `json:"-"`
	// LearningGradients are those for the loss in the last step of a group, and CheckGradients those of all checks on held-out rows during
	// the training, which one process makes. An energy without its gradient counts a half.
	LearningGradients float64 `json:"-"`
	CheckGradients    float64 `json:"check_gradients,omitempty"`

	Stages []Stage `json:"evaluation"` // empty if the evaluation runs no chains
	// Points is the number of held-out rows or samples in a program that evaluates the energy, on the lead.
	Points int `json:"points"`
}

// Part says where a part of the job is computed.
type Part struct {
	Phase string `json:"phase"` // training or evaluation
	Name  string `json:"name"`
	OnGPU bool   `json:"on_gpu"` // else on the host
}

// evaluation estimates the peak bytes on a replica's device during the evaluation; 0 without a [Job]. A replica has the parameters, the
// states of all chains of a stage, and the workspace of its shards as in [Memory]. The lead of the first group also keeps the trained state,
// and evaluates the energy at points.
func (e Experiment) evaluation(r Replica, holders []int) int {
	if e.Job == nil {
		return 0
	}
	if e.Table > 0 { // its samplers take the place of the training's workspace
		return r.Memory.Total
	}
	leads, replicas := holders[e.Layout.Lead()] == r.ID, countReplicas(holders)
	largest := 0
	for _, s := range e.Job.Stages {
		if s.Shards == 1 && !leads {
			continue
		}
		stored, working := s.Shards, engine.LargestPart(s.Shards, replicas)
		if s.InTurn {
			stored = 1
		}
		if s.InTurn || e.OnGPU {
			working = 1
		}
		largest = max(largest, e.chains(stored*s.Rows)+working*e.exploring(s.Rows, 0))
	}
	if !leads {
		return 4*e.Params + e.Fixed + largest
	}
	points := 4 * e.Job.Points * (e.Products + e.Dim)
	if e.Noise { // denoising takes the gradient
		points = e.exploring(e.Job.Points, 0)
	}
	trained := 4*e.Params*(1+e.Optimizer.Moments()+e.averages()) + 4*e.OptimizerState + e.chains(e.Layout.Rungs*e.Layout.Chains) + 4*e.Layout.Rungs*e.Pool*e.Dim
	return trained + 4*e.Params + e.Fixed + max(largest, points)
}

// busiestGradients returns the gradients of the replica with the most shards of an evaluation, see [Stage].
func (j *Job) busiestGradients(replicas int) (usual, longest float64) {
	for _, s := range j.Stages {
		share := float64(engine.LargestPart(s.Shards, replicas)) / float64(s.Shards)
		usual += share * s.Gradients
		longest += share * s.MaxGradients
	}
	return usual, longest
}

// Duration has the seconds of a whole job, without the time for compiling, on the wire and for the evaluation's work on the host.
type Duration struct {
	Training      float64 `json:"training"`
	Evaluation    float64 `json:"evaluation"`
	MaxEvaluation float64 `json:"max_evaluation"` // see [Stage.MaxGradients]
}

// duration predicts the job on a number of machines, from the seconds of its two kinds of steps on them.
func (j *Job) duration(w Work, machines int, step, matching float64) *Duration {
	timed := w.Scans
	if timed == 0 {
		timed = w.Learning
	}
	each := timed / j.TimedGradients
	usual, longest := j.busiestGradients(machines)
	return &Duration{
		Training:   float64(j.MatchingSteps)*matching + float64(j.Steps-j.MatchingSteps)*step,
		Evaluation: each * usual, MaxEvaluation: each * longest,
	}
}
