package server

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// evaluate has the replicas evaluate the trained model, and stores the results with its last cut. stopped says why the training has ended
// before its last step, if it has. The weights are worth having without an evaluation, so the error is only that of an interruption.
func (d *driver) evaluate(fleet *coordinator.Fleet, stopped string) error {
	result, err := d.runEvaluation(fleet, stopped)
	_, broken := errors.AsType[*coordinator.ReplicaError](err)
	switch {
	case errors.Is(err, coordinator.ErrNoJob) && d.Facts().Evaluation == nil: // export evaluates
		return nil
	case errors.Is(err, errAsked) && d.outOfTime():
		result = &api.Evaluation{State: api.Failed, Error: "the time limit is over"}
	case broken, errors.Is(err, coordinator.ErrNoJob), errors.Is(err, ledger.ErrQuota):
		result = &api.Evaluation{State: api.Failed, Error: ledger.Clip(err.Error())}
	case err != nil:
		return err
	}
	if result.State == api.Failed {
		d.remark("trouble", "no evaluation, `coordinator export` makes one: "+result.Error)
	} else if len(result.Tasks) > 1 {
		d.remark("evaluation", fmt.Sprintf("tasks done by each replica: %v", result.Tasks))
	}
	d.showEvaluation(result)
	return d.store.Flush(uint64(fleet.Generations()))
}

// runEvaluation begins or continues the job, and returns its summary.
func (d *driver) runEvaluation(fleet *coordinator.Fleet, stopped string) (*api.Evaluation, error) {
	if !fleet.Evaluates() {
		return nil, coordinator.ErrNoJob
	}
	if err := fleet.Save(); err != nil {
		return nil, err
	}
	input, err := d.endingOf(stopped)
	if err != nil {
		return nil, err
	}
	job, err := fleet.Job(int(d.exp.Shards), input, func(text string) { d.log.Info(text) })
	if err != nil {
		return nil, err
	}
	if before := d.Facts().Evaluation; before == nil || before.State != api.Running {
		d.showEvaluation(&api.Evaluation{State: api.Running, Progress: "nothing is saved yet"})
	}
	if err := d.store.Flush(uint64(fleet.Generations())); err != nil {
		return nil, err
	}
	end, err := d.follow(job, func(progress samplejob.Progress, _ engine.Report, _ time.Duration) error {
		d.note(fleet, nil, 0) // lost replicas
		d.releaseHelpers(job, progress.Released)
		if !progress.Unsaved || progress.Done {
			return nil
		}
		d.showEvaluation(&api.Evaluation{State: api.Running, Scans: uint64(progress.Scans), Progress: fmt.Sprintf("%d scans are saved", progress.Scans), Tasks: progress.Tasks})
		return d.store.Flush(uint64(fleet.Generations()))
	})
	if err != nil {
		return nil, err
	}
	d.keepResult(end.Conclusion)
	result := cmp.Or(end.Evaluation, &api.Evaluation{})
	result.State, result.Tasks = api.Completed, end.Tasks
	return result, nil
}

// releaseHelpers gives the replicas of some shards back to the pool. Without shards, as in a new generation, all are wanted again.
func (d *driver) releaseHelpers(job *coordinator.Fleet, shards []uint32) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.needs = 0; len(shards) > 0 {
		d.needs = uint32(job.ReleaseShards(shards))
	}
}

// maxReplicas returns the number of replicas beyond which the scheduler must give the experiment none; 0 for no such limit.
func (d *driver) maxReplicas() uint32 {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.needs
}

// showEvaluation sets what clients see of the evaluation.
func (d *driver) showEvaluation(ev *api.Evaluation) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.facts.Evaluation = ev
}

// outOfTime reports whether the work must end only because of the experiment's time limit.
func (d *driver) outOfTime() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	next, _ := d.ending()
	return next == ledger.Cancelled && d.desired == ledger.Run
}

// endingOf returns what the report needs besides the last cut, as a [samplejob.Ending].
func (d *driver) endingOf(stopped string) ([]byte, error) {
	exp, ok := d.experiment(d.asked)
	if !ok || len(exp.Cuts) == 0 {
		return nil, fmt.Errorf("experiment %s: its last cut: %w", d.exp.Name, cmp.Or(context.Cause(d.asked), ledger.ErrNotFound))
	}
	cut := exp.Cuts[len(exp.Cuts)-1]
	info := runlog.RunInfo{Name: exp.Name, Steps: int(cut.Step), StepsWanted: int(exp.Steps), Replicas: max(1, len(exp.Replicas)),
		Started: exp.Created, Finished: cut.At, Ended: runlog.Finished, Why: stopped}
	if stopped != "" {
		info.Ended = runlog.Stopped
	}
	var e samplejob.Ending
	e.HalfwayStep, e.Halfway = d.readHalfwayModel(cut)
	lines, err := d.history.All(d.asked)
	if err != nil {
		d.log.Warn("the report lacks a part of the metrics", "error", err)
	}
	for _, line := range lines {
		e.Metrics = append(append(e.Metrics, line.Text...), '\n')
	}
	if n := len(lines); n > 0 {
		last, _ := runlog.ParseRecord(lines[n-1].Text) // the driver has written it
		info.Seconds = last.Seconds
	}
	for _, part := range cut.Parts {
		isFrames := strings.HasPrefix(part.Name, coordinator.FramesPart)
		if !isFrames && part.Name != coordinator.BestPart {
			continue
		}
		switch data, err := d.node.Blob(d.asked, part.Digest); {
		case err != nil && isFrames:
			d.log.Warn("the report lacks pictures of the training", "error", err)
		case err != nil:
			return nil, err
		case isFrames:
			e.Frames = append(e.Frames, data)
		default:
			e.Best = data
		}
	}
	manifest, err := d.node.Blob(d.asked, cut.Manifest)
	if err != nil {
		return nil, err
	}
	var head struct{ Digest string }
	if err := json.Unmarshal(manifest, &head); err != nil {
		return nil, fmt.Errorf("cut of step %d: %s: %w", cut.Step, checkpoint.Manifest, err)
	}
	info.Digest = head.Digest
	if e.Info, err = json.Marshal(info); err != nil {
		return nil, err
	}
	return e.Encode()
}
