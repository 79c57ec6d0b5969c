package server

import (
	"encoding/json"
	"fmt"
	"math"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/cluster/samplejob"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/ledger"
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

// sample is [driver.train] for a sampling. It returns the verdict when the result is in a durable checkpoint, which only the lead can tell:
// steps that are repeated after a loss need not get as far as before.
func (d *driver) sample(fleet *coordinator.Fleet) (verdict string, err error) {
	nextMessage := 0 // a step; every message is an event, and too many would displace those about losses
	for {
		if err := d.answer(fleet); err != nil {
			return "", err
		}
		began := time.Now()
		report, err := fleet.TrainStep()
		if err != nil {
			return "", err
		}
		d.note(fleet, &report, time.Since(began))
		answer, err := fleet.Surface()
		if err != nil {
			return "", err
		}
		var progress samplejob.Progress
		if err := json.Unmarshal(answer, &progress); err != nil {
			return "", fmt.Errorf("the progress of the sampling: %w", err)
		}
		for _, text := range progress.Warnings {
			d.remark("trouble", text)
		}
		switch {
		case progress.Unsaved:
			if err := fleet.Save(); err != nil {
				return "", err
			}
			if step := fleet.Step(); step >= nextMessage && !progress.Done {
				d.say(d.asked, ledger.Running, fmt.Sprintf("step %d: %s", step, progress.Text))
				nextMessage = step + step/4
			}
		case progress.Done:
			if len(progress.Tasks) > 1 {
				d.remark("sampling", fmt.Sprintf("tasks done by each replica: %v", progress.Tasks))
			}
			return progress.Text, nil
		}
	}
}
