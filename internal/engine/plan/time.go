package plan

// Work has the seconds that one machine takes for the parts of a training step of one group.
type Work struct {
	Learning float64 `json:"learning"`           // the gradient and the optimizer step
	Scans    float64 `json:"scans"`              // all scans of the step
	Matching float64 `json:"matching,omitempty"` // a step of score matching, before the chains of noise levels start
}

// Time predicts the seconds of a training step from the [Work] of one machine. It does not include the time on the wire, see [Traffic].
type Time struct {
	Backend string `json:"backend"` // on which the work was timed
	Work    Work   `json:"work"`
	// Step and Matching are for replicas that each have a machine of that speed: the busiest replica sets the time of each part.
	Step     float64 `json:"step"`
	Matching float64 `json:"matching,omitempty"`
	// Shared and SharedMatching are for replicas that share one such machine.
	Shared         float64 `json:"shared"`
	SharedMatching float64 `json:"shared_matching,omitempty"`
	// Job and SharedJob are the whole job in these two cases; nil for a plan without a [Job].
	Job       *Duration `json:"job,omitempty"`
	SharedJob *Duration `json:"shared_job,omitempty"`
}

// Predict divides the work among the replicas of the plan. onAll is [Experiment.OnAll].
func (p *Plan) Predict(w Work, onAll bool) Time {
	rows, learning := make([]float64, len(p.Replicas)), make([]float64, len(p.Replicas))
	var all, maxRows, maxLearning float64
	for _, s := range p.Shards {
		rows[s.Replica] += float64(s.Rows)
		all += float64(s.Rows)
		switch {
		case onAll:
			learning[s.Replica] += float64(p.Groups) / float64(len(p.Shards))
		case s.Lead:
			learning[s.Replica]++
		}
		maxRows, maxLearning = max(maxRows, rows[s.Replica]), max(maxLearning, learning[s.Replica])
	}
	groups := float64(p.Groups)
	t := Time{
		Work: w,
		Step: maxLearning*w.Learning + maxRows/max(1, all/groups)*w.Scans, Matching: maxLearning * w.Matching,
		Shared: groups * (w.Learning + w.Scans), SharedMatching: groups * w.Matching,
	}
	if p.Job != nil {
		t.Job = p.Job.duration(w, len(p.Replicas), t.Step, t.Matching)
		t.SharedJob = p.Job.duration(w, 1, t.Shared, t.SharedMatching)
	}
	return t
}
