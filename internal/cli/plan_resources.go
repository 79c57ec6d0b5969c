package cli

import (
	"fmt"
	"io"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/training"
)

// plannedFolder has the bytes of the files in a finished run's folder that grow with the model. Metrics, figures and samples are left out.
type plannedFolder struct {
	Checkpoints int `json:"checkpoints"`
	Trajectory  int `json:"trajectory"`
	Model       int `json:"model"` // params.safetensors, model.safetensors, and best/ with train.patience
	Total       int `json:"total"`
	Peak        int `json:"peak"` // with a new checkpoint, which is complete before the oldest is removed
}

func planFolder(parts *model.Model, p *plan.Plan) plannedFolder {
	past := training.ChooseTrajectorySteps(parts.Steps, p.Params, training.TrajectoryLimit(parts.Config, training.DefaultTrajectoryBytes))
	models := 2
	if parts.Config.Train.Patience > 0 { // at most one for each checkpoint
		models += runs.KeptCuts
	}
	f := plannedFolder{Checkpoints: runs.KeptCuts * p.Cut.Stored, Trajectory: len(past) * training.TrajectoryFileBytes(p.Params), Model: models * 4 * p.Params}
	f.Total = f.Checkpoints + f.Trajectory + f.Model
	f.Peak = f.Total + p.Cut.Stored
	return f
}

// taskMemory returns the bytes to request for each task of run, or for each of its GPUs. A single task trains without replicas.
func taskMemory(p *plan.Plan) int {
	trainer := plan.LargestReplica(p)
	if len(p.Replicas)+p.Standbys == 1 {
		trainer = p.Alone
	}
	return plan.GiB * plan.RequestMemory(trainer+p.Coordinator.Train)
}

// resourceLines prints what a batch job must ask for.
func (p *planned) resourceLines(w io.Writer) {
	if p.Alone > 0 && p.Alone < plan.LargestReplica(p.Plan) {
		fmt.Fprintf(w, "one process without replicas: ~%s\n", console.FormatSize(float64(p.Alone)))
	}
	f := p.Folder
	fmt.Fprintf(w, "the run's folder: ~%s (checkpoints %s, trajectory %s, model %s), and up to %s while a checkpoint is written\n",
		console.FormatSize(float64(f.Total)), console.FormatSize(float64(f.Checkpoints)), console.FormatSize(float64(f.Trajectory)), console.FormatSize(float64(f.Model)), console.FormatSize(float64(f.Peak)))
	each := ""
	if p.cards > 0 {
		each = " for each of its GPUs"
	}
	fmt.Fprintf(w, "to request for each task of run: %dG of memory%s\n", p.TaskMemory/plan.GiB, each)
}
