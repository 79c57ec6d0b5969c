package runs

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"

	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
)

// pastModels is the sub-folder with earlier models of the training, one file per step. They form a ladder of distributions for sampling.
const pastModels = "trajectory"

// pastBytes is the space for past models above which a run keeps fewer of them. It is no limit: a ladder needs its rungs at any size.
const pastBytes = 64 << 20

// pastSteps returns the steps whose models are kept. About forty are evenly spaced in the logarithm, since the distribution changes most at
// the beginning, and a hundred are evenly spaced, or twenty-four if the model has many weights.
func pastSteps(steps, weights int) map[int]bool {
	due, equal := map[int]bool{0: true}, 100
	if 4*weights*(equal+40) > pastBytes {
		equal = 24
	}
	for i := range 40 {
		due[int(math.Round(math.Pow(float64(steps), float64(i)/40)))] = true
	}
	for i := range equal {
		due[i*steps/equal] = true
	}
	return due
}

// keepPast saves the weights if this step is one of these. It is called before each step.
func (r *run) keepPast() error {
	step := r.trainer.Step()
	if step >= r.parts.Steps || !r.past[step] {
		return nil
	}
	path := r.folder.stepFile(pastModels, step)
	if _, err := os.Stat(path); err == nil { // saved before the run was resumed
		return nil
	}
	theta, err := r.trainer.Theta()
	if errors.Is(err, engine.ErrNotLead) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("keep a past model: %w", err)
	}
	if err := os.MkdirAll(r.folder.path(pastModels), 0o777); err != nil {
		return fmt.Errorf("keep a past model: %w", err)
	}
	if err := checkpoint.WriteSafetensors(path, []checkpoint.Tensor{{Name: "theta", Shape: []int{len(theta)}, Data: theta}}, nil); err != nil {
		return fmt.Errorf("keep a past model: %w", err)
	}
	return nil
}

// Past reads the earlier models that the run kept, oldest first; nil for runs of earlier versions.
func (r *Run) Past() (past []evaluation.PastModel, err error) {
	f := folder{dir: r.Dir}
	steps, err := f.stepsIn(pastModels)
	if err != nil {
		return nil, err
	}
	if len(steps) == 0 { // the folder of a training in a cluster
		return ownRungs(r.Trainer), nil
	}
	for _, step := range steps {
		tensors, _, err := checkpoint.ReadSafetensors(f.stepFile(pastModels, step))
		if err != nil {
			return nil, err
		}
		theta, err := checkpoint.Values[float32](tensors, "theta", -1)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", f.stepFile(pastModels, step), err)
		}
		past = append(past, evaluation.PastModel{Step: step, Theta: theta})
	}
	return past, nil
}

// Along samples the run's model along the earlier models that it kept, see [evaluation.Parts.Along].
func (r *Run) Along(ctx context.Context, seed uint64, o evaluation.TemperOptions) (*evaluation.Tempering, error) {
	past, err := r.Past()
	if err != nil {
		return nil, err
	}
	return r.Parts.Along(ctx, r.Backend, r.Trainer, past, seed, o)
}

// SamplesAlong draws states of the run's model along its earlier ones.
func (r *Run) SamplesAlong(ctx context.Context, o evaluation.DrawOptions) (*evaluation.Samples, error) {
	past, err := r.Past()
	if err != nil {
		return nil, err
	}
	return r.samplesAlong(ctx, past, o)
}

func (r *Run) samplesAlong(ctx context.Context, past []evaluation.PastModel, o evaluation.DrawOptions) (*evaluation.Samples, error) {
	return r.Parts.SamplesAlong(ctx, r.Backend, r.Trainer, past, o)
}

// EvaluateAlong is [Run.Evaluate] with samples and log Z along the earlier models.
func (r *Run) EvaluateAlong(ctx context.Context) (*evaluation.Evaluation, error) {
	past, err := r.Past()
	if err != nil {
		return nil, err
	}
	return r.evaluate(ctx, r.Parts.Travelled(past))
}

// ownRungs returns the earlier models on the ladder of a training; nil if some of its rungs are temperatures.
func ownRungs(l engine.Learner) (past []evaluation.PastModel) {
	t, ok := l.(*engine.Trainer)
	if !ok {
		return nil
	}
	for _, m := range t.Past() {
		if m.Beta < 1 { // a training from given weights has hardly begun
			return nil
		}
		past = append(past, evaluation.PastModel{Step: m.Step, Theta: m.Theta})
	}
	return past
}
