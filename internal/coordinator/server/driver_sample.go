package server

import (
	"encoding/json"
	"fmt"
	"math"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// forSampling makes the replicas of a fleet stop after every step, and leaves it to their sampler when a checkpoint is due.
func forSampling(cfg *coordinator.Config, spec samplejob.Spec) (err error) {
	spec.Sample.CutEvery = cfg.CutEvery.Seconds()
	cfg.CutEvery = 0
	cfg.Steps = math.MaxInt32
	cfg.Every = []int{1}
	cfg.Experiment.Experiment, err = spec.Text()
	return err
}

// sample is [driver.train] for a sampling. It returns the verdict.
func (d *driver) sample(fleet *coordinator.Fleet) (verdict string, err error) {
	nextMessage := 0 // a step; every message is an event, and too many would displace those about losses
	end, err := d.follow(fleet, func(progress samplejob.Progress, report engine.Report, took time.Duration) error {
		d.note(fleet, &report, took)
		if step := fleet.Step(); progress.Unsaved && step >= nextMessage && !progress.Done {
			d.say(d.asked, ledger.Running, fmt.Sprintf("step %d: %s", step, progress.Text))
			nextMessage = step + step/4
		}
		return nil
	})
	if err == nil && len(end.Tasks) > 1 {
		d.remark("sampling", fmt.Sprintf("tasks done by each replica: %v", end.Tasks))
	}
	return end.Text, err
}

// follow makes the steps of a job, and calls each after every step and its cut, if it has one. It returns when the result is in a durable
// checkpoint, which only the lead can tell: steps that are repeated after a loss need not get as far as before.
func (d *driver) follow(fleet *coordinator.Fleet, each func(samplejob.Progress, engine.Report, time.Duration) error) (samplejob.Progress, error) {
	for {
		var progress samplejob.Progress
		if err := d.answer(fleet); err != nil {
			return progress, err
		}
		began := runclock.Now()
		report, err := fleet.TrainStep()
		if err != nil {
			return progress, err
		}
		took := runclock.Since(began)
		answer, err := fleet.Surface()
		if err != nil {
			return progress, err
		}
		if err := json.Unmarshal(answer, &progress); err != nil {
			return progress, fmt.Errorf("the progress of the sampling: %w", err)
		}
		for _, text := range progress.Warnings {
			d.remark("trouble", text)
		}
		if progress.Unsaved {
			if err := fleet.Save(); err != nil {
				return progress, err
			}
		}
		if err := each(progress, report, took); err != nil || progress.Done && !progress.Unsaved {
			return progress, err
		}
	}
}
