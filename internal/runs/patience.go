package runs

import (
	"fmt"
	"os"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/training"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// bestFolder, in a run's folder, holds the weights with the best likelihood of held-out rows so far, by their step.
const bestFolder = "best"

// keepBest saves the weights of the current step. The earlier best weights are kept until the next cut, from which an interrupted run would
// continue.
func (r *run) keepBest() error {
	params, err := r.trainer.Params()
	if err != nil {
		return err
	}
	file, err := r.parts.ModelFile(params)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(r.folder.path(bestFolder), 0o777); err != nil {
		return err
	}
	return file.WriteParams(r.folder.stepFile(bestFolder, r.trainer.Step()))
}

// writeBest saves weights for a training that will continue in the folder. Their step is the one that is best according to the records.
func (f folder) writeBest(cfg *experiment.Config, params []checkpoint.Tensor) error {
	records, err := runlog.ReadMetrics(f.dir)
	if err != nil {
		return err
	}
	loop := training.Loop{Config: cfg, Before: records}
	loop.Begin()
	if err := os.MkdirAll(f.path(bestFolder), 0o777); err != nil {
		return err
	}
	best, _ := loop.Best()
	return writeParams(f.stepFile(bestFolder, best), params, cfg.Model.Kind)
}

// forgetBest removes weights that are no longer needed. A run may continue from any of its cuts, and then needs the best weights up to that cut.
func (f folder) forgetBest() error {
	kept, err := f.cuts().Steps()
	if err != nil {
		return err
	}
	best, err := f.stepsIn(bestFolder)
	if err != nil {
		return err
	}
	return f.removeSteps(bestFolder, func(step int) bool {
		i, _ := slices.BinarySearch(best, step)
		return i+1 < len(best) && !slices.ContainsFunc(kept, func(cut int) bool { return step <= cut && cut < best[i+1] })
	})
}

// noteEarlierStop says that a resumed run makes no step if early stopping has ended it. That is a warning if its settings have been changed
// since, as for more steps.
func (r *run) noteEarlierStop(step int) {
	isChanged := slices.ContainsFunc(r.info.Changes, func(c runlog.Change) bool { return c.Step == step && c.Key != model.BlendKey })
	if span := r.parts.Config.Optimizer.Cooldown; isChanged && len(span) == 2 && step == span[1] {
		text := fmt.Sprintf("nothing is trained, since the cooldown ended at step %d: to train on, use --resume and a larger train.max_time, or set it to 0 and give train.steps", step)
		r.note(runlog.Note{Code: "stopped", Step: step, Text: text, Warning: true})
	}
	why := r.loop.Stopped()
	if why == "" || step >= r.parts.Steps {
		return
	}
	text := fmt.Sprintf("nothing is trained, since the run ended at step %d of %d (%s): to train on and keep the last weights, use --resume and --set train.patience=0",
		step, r.parts.Steps, why)
	r.note(runlog.Note{Code: "stopped", Step: step, Text: text, Warning: isChanged})
	if isChanged {
		r.warnings = append(r.warnings, text)
	}
}

// keptStep returns the step whose weights train.patience keeps; nil if there is none.
func keptStep(l *training.Loop) *int {
	if !l.Judged() {
		return nil
	}
	return new(l.KeptStep())
}

// keptStepOf is [keptStep] for the records of a finished training.
func keptStepOf(cfg *experiment.Config, records []runlog.Record) *int {
	loop := &training.Loop{Config: cfg, Before: records}
	loop.Begin()
	return keptStep(loop)
}

// loadFinalWeights gives the run a learner in this process with the weights that all results are about: those with the best likelihood, or
// else the last ones.
func (r *run) loadFinalWeights() error {
	if stored, err := r.folder.stepsIn(bestFolder); err == nil { // Otherwise reading the weights reports the fault.
		r.loop.AdoptStoredBest(stored)
	}
	best, likelihood := r.loop.Best()
	hadCheck := r.trainer.Step() >= min(r.parts.Steps, r.parts.Config.Evaluate.Every)
	if r.parts.Config.Train.Patience > 0 && !r.loop.Judged() && hadCheck {
		r.note(runlog.Note{Code: "best_weights", Text: "train.patience: no likelihood of held-out rows was certain enough during the training: the weights of the last step are kept", Warning: true})
	}
	earlier := r.loop.Judged() && r.loop.KeptStep() != r.trainer.Step()
	_, replicated := r.trainer.(*fleet)
	if !earlier && !replicated {
		return nil
	}
	cut, err := r.folder.cuts().Load(r.lastCut)
	if err != nil {
		return err
	}
	if cut, err = cuts.GroupCut(cut, 0); err != nil {
		return err
	}
	if earlier {
		if _, err := model.PutWeights(r.folder.stepFile(bestFolder, best), cut, r.parts.Network); err != nil {
			return fmt.Errorf("train.patience: %w", err)
		}
		text := "the weights of step %d are kept: the likelihood of held-out rows was best there, with an NLL of %.4g"
		if model.IsValidatedByLoss(r.parts) {
			text = "the weights of step %d are kept: the loss of held-out rows was %.4g there, and higher later"
		}
		r.note(runlog.Note{Code: "best_weights", Step: best, Text: fmt.Sprintf(text, best, -likelihood)})
	}
	if !replicated {
		return r.trainer.Restore(cut)
	}
	learner, err := r.parts.Learner(r.backend)
	if err != nil {
		return err
	}
	if err := learner.Restore(cut); err != nil {
		learner.Close()
		return err
	}
	r.trainer = learner
	return nil
}
