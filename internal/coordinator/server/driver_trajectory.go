package server

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/training"
)

// pastModels stores earlier models with the checkpoints, so that the next leader, backups and exports have them too.
type pastModels struct {
	store   *coordinator.LedgerStore
	fleet   *coordinator.Fleet
	steps   []int // whose models are kept
	unsaved int   // bytes of models that may be waiting in memory for a checkpoint
}

func pastModelPart(step int) string {
	return coordinator.TrajectoryPart + training.TrajectoryFile(step)
}

// pastModels chooses the steps whose models are kept. A training that began without them keeps none,
// since a ladder needs the early ones.
func (d *driver) pastModels(fleet *coordinator.Fleet) (*pastModels, error) {
	p := &pastModels{store: d.store, fleet: fleet}
	limit := training.TrajectoryLimit(d.outline.Config, training.ClusterTrajectoryBytes)
	_, began := d.store.Attached(pastModelPart(0), nil)
	if d.paramsBytes() >= uint64(limit) || fleet.Step() > 0 && !began {
		return p, nil
	}
	theta, err := fleet.Theta() // coordinators do not build the model, so only replicas know its size
	if err != nil {
		return nil, err
	}
	p.steps = training.ChooseTrajectorySteps(d.outline.Steps, len(theta), limit)
	// A training that has been extended has more early models than its present length would give it.
	p.steps = slices.DeleteFunc(p.steps, func(step int) bool { return step < fleet.Step() })
	p.steps = training.ThinTrajectory(p.steps, max(0, limit/training.TrajectoryFileBytes(len(theta))-d.countPastModels(fleet.Step())))
	fleet.KeepThetaAt(p.steps, len(theta))
	return p, nil
}

// countPastModels returns the number of models from before a step that the experiment's last checkpoint has.
func (d *driver) countPastModels(before int) (n int) {
	exp, _ := d.experiment(d.asked)
	if len(exp.Cuts) == 0 {
		return 0
	}
	for _, part := range exp.Cuts[len(exp.Cuts)-1].Parts {
		var step int
		if _, err := fmt.Sscanf(part.Name, coordinator.TrajectoryPart+"%d", &step); err == nil && step < before {
			n++
		}
	}
	return n
}

// paramsBytes returns the size of the file with the parameters in the experiment's checkpoints; 0 without one.
func (d *driver) paramsBytes() uint64 {
	exp, _ := d.experiment(d.asked)
	for _, cut := range exp.Cuts {
		for _, part := range cut.Parts {
			if strings.HasSuffix(part.Name, "params.safetensors") {
				return part.Bytes
			}
		}
	}
	return 0
}

// keep attaches the current model to the next checkpoints if it is due.
func (p *pastModels) keep() error {
	if slices.Contains(p.steps, p.fleet.Step()) {
		if err := p.attach(); err != nil {
			return err
		}
	}
	if p.unsaved <= training.ClusterTrajectoryBytes || !p.fleet.Settled() {
		return nil
	}
	p.unsaved = 0
	return p.fleet.Save()
}

// attach adds the model of the current step to the next checkpoints.
func (p *pastModels) attach() error {
	theta, err := p.fleet.Theta()
	if err != nil {
		return err
	}
	data, err := replica.EncodeTensors(training.TrajectoryTensors(theta))
	if err != nil {
		return err
	}
	p.store.Attach(pastModelPart(p.fleet.Step()), data)
	p.unsaved += len(data)
	return nil
}

// readHalfwayModel returns the step and the file of the earlier model that the evaluation of a checkpoint needs; nil if there is none.
func (d *driver) readHalfwayModel(cut ledger.Cut) (step int, file []byte) {
	parts := map[int]ledger.Part{}
	for _, part := range cut.Parts {
		if _, err := fmt.Sscanf(part.Name, coordinator.TrajectoryPart+"%d", &step); err == nil {
			parts[step] = part
		}
	}
	step, found := training.Halfway(slices.Collect(maps.Keys(parts)), int(cut.Step))
	if !found {
		return 0, nil
	}
	file, err := d.node.Blob(d.asked, parts[step].Digest)
	if err != nil {
		d.log.Warn("the evaluation lacks the comparison with an earlier model", "step", step, "error", err)
		return 0, nil
	}
	return step, file
}
