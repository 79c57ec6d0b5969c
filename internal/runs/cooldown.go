package runs

import (
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/training"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// beginCooldown stores the decision of train.max_time, and continues from a checkpoint with a learner that follows it. The decision changes
// no earlier step, so the run may be killed at any point of this.
func (r *run) beginCooldown(span []int) error {
	if err := r.cut(); err != nil {
		return err
	}
	model.SetCooldown(r.parts, span)
	if err := r.writeExperiment(); err != nil {
		return err
	}
	r.info.StepsWanted = r.parts.Steps
	if err := runlog.WriteRunInfo(r.folder.dir, r.info); err != nil {
		return err
	}
	r.opts.Events.Phase(runlog.PhaseTrain, span[0], r.parts.Steps)
	params := models.NumParams(r.parts.Network)
	r.past = training.ChooseTrajectorySteps(r.parts.Steps, params, r.pastLimit())
	if err := r.prunePast(); err != nil {
		return err
	}
	if f, replicated := r.trainer.(*fleet); replicated {
		f.KeepThetaAt(r.past, params)
		return f.BeginCooldown(span, progress.Looks(r.parts.Config, r.parts.Steps), r.opts.passedSteps(r.parts))
	}
	return r.renewLearner()
}

// renewLearner replaces the learner in this process by one of the current experiment, at the last checkpoint.
func (r *run) renewLearner() error {
	cut, err := r.folder.cuts().Load(r.lastCut)
	if err != nil {
		return err
	}
	learner, err := r.parts.Learner(r.backend)
	if err != nil {
		return err
	}
	r.trainer.Close()
	r.trainer = learner
	r.loop.Learner = learner
	return learner.Restore(cut)
}
