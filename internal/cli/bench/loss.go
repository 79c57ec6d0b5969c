package bench

import (
	"fmt"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
)

// Loss is the training step of any loss, as `train` makes it: batch → chains, if any → loss → gradient → Adam.
type Loss struct {
	Program  string  `json:"program"`
	Loss     string  `json:"loss"`
	Model    string  `json:"model"`
	Backend  string  `json:"backend"`
	Threads  int     `json:"threads"`
	Batch    int     `json:"batch"`
	Dim      int     `json:"dim"`
	Params   int     `json:"params"`
	Repeat   int     `json:"repeat"`
	FirstMS  float64 `json:"first_ms"` // with compiling
	MedianMS float64 `json:"median_ms"`
	P10MS    float64 `json:"p10_ms"`
	P90MS    float64 `json:"p90_ms"`
}

// Experiment is what is timed, without the overrides.
func (r *Loss) Experiment(backendKind string) string {
	lesson := losses.Config{Kind: r.Loss}.Teaches()
	learnsField := lesson == losses.Velocity || lesson == losses.Descent
	if r.Model == "" {
		r.Model = "mlp"
		if learnsField {
			r.Model = "field_mlp"
		}
	}
	text := fmt.Sprintf(`
data: {dataset: two_moons}
model: {kind: %s%s}
loss: {kind: %s}
train: {steps: 1000000, batch: %d}
`, r.Model, hidden(r.Model), r.Loss, r.Batch)
	if (losses.Config{Kind: r.Loss}).Chains() {
		text += "sampler: {kind: langevin, steps: 10, step_size: 0.01}\n"
	}
	if learnsField { // On a file, its recipe would add the time of SOAP.
		text += "optimizer: {kind: adam, ema: 0}\n"
	}
	if backendKind != "" {
		text += fmt.Sprintf("backend: {kind: %q}\n", backendKind)
	}
	return text
}

// hidden returns the setting for the layers of a perceptron.
func hidden(model string) string {
	if model == "mlp" || model == "field_mlp" {
		return ", hidden: [128, 128]"
	}
	return ""
}

// The first steps do not count, since they compile and fill caches: a hundred, or five seconds if they are slow.
const (
	warmSteps = 100
	warmTime  = 5 * time.Second
)

// Run starts the learner and times Repeat training steps after a warm-up.
func (r *Loss) Run(learner engine.Learner) error {
	step := func() (float64, error) {
		start := time.Now()
		_, err := learner.TrainStep()
		return float64(time.Since(start).Nanoseconds()) / 1e6, err
	}
	if err := learner.Start(); err != nil {
		return err
	}
	var err error
	if r.FirstMS, err = step(); err != nil {
		return err
	}
	start := time.Now()
	for i := 1; i < warmSteps && time.Since(start) < warmTime; i++ {
		if _, err := step(); err != nil {
			return err
		}
	}
	times := make([]float64, r.Repeat)
	for i := range times {
		if times[i], err = step(); err != nil {
			return err
		}
	}
	r.P10MS, r.MedianMS, r.P90MS = quantiles(times)
	return nil
}
