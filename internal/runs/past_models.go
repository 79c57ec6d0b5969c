package runs

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"runtime"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/training"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// pastModels is the sub-folder with earlier models of the training, one file per step. They form a ladder of distributions for sampling.
const pastModels = training.TrajectoryFolder

// pastLimit returns the bytes that the run's past models may take.
func (r *run) pastLimit() int {
	if r.opts.Resume {
		return training.TrajectoryLimit(r.parts.Config, cmp.Or(r.info.DefaultTrajectoryBytes, training.UnlimitedTrajectory))
	}
	return training.TrajectoryLimit(r.parts.Config, training.DefaultTrajectoryBytes)
}

// prunePast makes room for the models that are still due, which a run lacks if it continues with more steps or a lower limit. It says so if
// the limit leaves out models.
func (r *run) prunePast() error {
	params, limit, now := models.NumParams(r.parts.Network), r.pastLimit(), r.trainer.Step()
	if limit == 0 && r.parts.Config.Train.TrajectoryBytes == nil { // earlier versions kept models for more kinds of training
		return nil
	}
	all := len(training.ChooseTrajectorySteps(r.parts.Steps, params, training.UnlimitedTrajectory))
	if limit > 0 && len(r.past) < all {
		text := fmt.Sprintf("%s/ keeps %d of %d earlier models: train.trajectory_bytes: %d would keep all", pastModels, len(r.past), all, all*training.TrajectoryFileBytes(params))
		r.note(runlog.Note{Code: "trajectory", Text: text})
	}
	stored, err := r.folder.stepsIn(pastModels)
	if err != nil {
		return err
	}
	due := slices.DeleteFunc(slices.Clone(r.past), func(step int) bool { return step < now || slices.Contains(stored, step) })
	kept := training.ThinTrajectory(stored, limit/training.TrajectoryFileBytes(params)-len(due))
	return r.folder.removeSteps(pastModels, func(step int) bool { return !slices.Contains(kept, step) })
}

// keepPast saves the weights if they are due. It is called before each step.
func (r *run) keepPast() error {
	step := r.trainer.Step()
	if !slices.Contains(r.past, step) {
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
	if err := checkpoint.WriteSafetensors(path, training.TrajectoryTensors(theta), nil); err != nil {
		return fmt.Errorf("keep a past model: %w", err)
	}
	return nil
}

// addLateGain compares an evaluated model with the last one that the folder has from the first half of its training, if there is one. A
// fault becomes a note, since the evaluation stands without it.
func (f folder) addLateGain(ctx context.Context, p *model.Model, b *backend.Backend, l engine.Learner, ev *evaluate.Evaluation) {
	e := evaluate.New(p)
	if !e.MeasuresLateGain(ev) {
		return
	}
	steps, err := f.stepsIn(pastModels)
	if err != nil {
		ev.Notes = append(ev.Notes, fmt.Sprintf("no comparison with an earlier model: %v", err))
		return
	}
	half, found := training.Halfway(steps, ev.Step)
	if !found {
		return
	}
	theta, err := training.ReadTrajectory(f.stepFile(pastModels, half))
	if err == nil {
		err = e.AddLateGain(ctx, b, l, model.PastModel{Step: half, Theta: theta}, ev)
	}
	if err != nil {
		ev.Notes = append(ev.Notes, fmt.Sprintf("no comparison with the model of step %d: %v", half, err))
	}
}

// Past reads the earlier models that the run kept, oldest first; nil for runs of earlier versions.
// All are in memory at once.
func (r *Run) Past() (past []model.PastModel, err error) {
	return r.readPast(training.ReadTrajectory)
}

// readPast is Past with a function that returns the parameters in a file.
func (r *Run) readPast(read func(path string) ([]float32, error)) (past []model.PastModel, err error) {
	f := folder{dir: r.Dir}
	steps, err := f.stepsIn(pastModels)
	if err != nil {
		return nil, err
	}
	if len(steps) == 0 { // none fit, or a cluster of an earlier version trained it
		return ownRungs(r.Trainer), nil
	}
	for _, step := range steps {
		theta, err := read(f.stepFile(pastModels, step))
		if err != nil {
			return nil, err
		}
		past = append(past, model.PastModel{Step: step, Theta: theta})
	}
	return past, nil
}

// mappedModels has the files of past models that are mapped instead of loaded: the system reads each when it is needed, and can drop it again.
type mappedModels []*files.Mapped

// read is [training.ReadTrajectory], whose result is read-only, and valid only while m is reachable.
func (m *mappedModels) read(path string) ([]float32, error) {
	theta, err := training.ReadTrajectory(path) // it checks the file
	if err != nil {
		return nil, err
	}
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	file, err := files.Map(f)
	if err != nil || !bytes.HasSuffix(file.Bytes(), engine.Bytes(theta)) { // not on this system, or the file has further tensors
		return theta, nil
	}
	*m = append(*m, file)
	return engine.Numbers[float32](file.Bytes()[file.Len()-4*len(theta):])
}

// Along samples the run's model along the earlier models that it kept, see [model.Sampler.Along].
func (r *Run) Along(ctx context.Context, seed uint64, o sampling.TemperOptions) (*sampling.Tempering, error) {
	var files mappedModels
	defer runtime.KeepAlive(&files)
	past, err := r.readPast(files.read)
	if err != nil {
		return nil, err
	}
	return r.Parts.Sampler().Along(ctx, r.Backend, r.Trainer, past, seed, o)
}

// SamplesAlong draws states of the run's model along its earlier ones.
func (r *Run) SamplesAlong(ctx context.Context, o model.DrawOptions) (*model.Samples, error) {
	var files mappedModels
	defer runtime.KeepAlive(&files)
	past, err := r.readPast(files.read)
	if err != nil {
		return nil, err
	}
	return r.samplesAlong(ctx, past, o)
}

func (r *Run) samplesAlong(ctx context.Context, past []model.PastModel, o model.DrawOptions) (*model.Samples, error) {
	return r.Parts.Sampler().SampleAlong(ctx, r.Backend, r.Trainer, past, o)
}

// EvaluateAlong is [Run.Evaluate] with samples and log Z along the earlier models.
func (r *Run) EvaluateAlong(ctx context.Context) (*evaluate.Evaluation, error) {
	var files mappedModels
	defer runtime.KeepAlive(&files)
	past, err := r.readPast(files.read)
	if err != nil {
		return nil, err
	}
	return r.evaluate(ctx, r.Parts.WithPastModels(past))
}

// ownRungs returns the earlier models on the ladder of a training; nil if some of its rungs are temperatures.
func ownRungs(l engine.Learner) (past []model.PastModel) {
	t, ok := l.(*engine.Trainer)
	if !ok {
		return nil
	}
	for _, m := range t.Past() {
		if m.Beta < 1 { // a training from given weights has hardly begun
			return nil
		}
		past = append(past, model.PastModel{Step: m.Step, Theta: m.Theta})
	}
	return past
}
