package server

import (
	"context"
	"fmt"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/training"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// train makes the remaining steps, has the model evaluated, and returns a description of where it ended. If a user pauses or cancels the
// experiment, it ends with errAsked between two steps.
func (d *driver) train(fleet *coordinator.Fleet) (made string, err error) {
	past, err := d.pastModels(fleet)
	if err != nil {
		return "", err
	}
	camera, frames := d.outline.Camera(), d.frames()
	loop := &training.Loop{Config: d.outline.Config, Steps: d.outline.Steps, Learner: fleet, Before: d.earlierRecords(), Now: d.workClock}
	loop.Hooks = training.Hooks{
		Ready: func() error {
			d.showEvaluation(nil) // a user has gone back to an earlier cut
			return d.answer(fleet)
		},
		KeepPast:      past.keep,
		BeginCooldown: func(span []int) error { return d.beginCooldown(fleet, span) },
		Made: func(report engine.Report, took time.Duration) {
			d.note(fleet, &report, took)
			camera.Show(d.page, fleet)
		},
		HeldOut: func(context.Context) (replica.Judgement, error) { return fleet.Judge() },
		Record: func(rec runlog.Record, fresh []progress.Trouble) error {
			d.warn(rec.Step, fresh, loop.Lasting())
			d.judge(rec, loop.Lasting())
			d.keepSeconds(rec)
			if err := d.history.Write(coordinator.Line{Step: uint64(rec.Step), Text: rec.Line()}); err != nil { // a failure does not stop the training
				d.log.Warn("a record of the metrics is lost", "error", err)
			}
			return nil
		},
		KeepBest: func() error {
			params, err := fleet.Params()
			if err != nil {
				return err
			}
			data, err := replica.EncodeTensors(params)
			if err == nil {
				d.store.Attach(coordinator.BestPart, data)
			}
			return err
		},
		Frame: func() error { return frames.take(fleet) },
		Cut: func() error { // during the training, the Fleet takes the cuts itself
			frames.last(camera, fleet)
			return fleet.Save()
		},
		Say: func(text string) {
			d.log.Info(text)
			d.remark("training", text)
		},
	}
	if d.outline.Config.Train.Frames > 0 && fleet.Step() == 0 {
		if err := frames.take(fleet); err != nil {
			return "", err
		}
	}
	if err := loop.Run(d.asked); err != nil {
		return "", err
	}
	made, stopped := fmt.Sprintf("all %d steps are done", d.outline.Steps), ""
	if why := loop.Stopped(); why != "" {
		made = fmt.Sprintf("%s, at step %d of %d", why, fleet.Step(), d.outline.Steps)
		stopped = made
	}
	return made, d.evaluate(fleet, stopped)
}

// warn shows problems of the training at a step: in the events, and next to the phase while they last.
func (d *driver) warn(step int, fresh, lasting []progress.Trouble) {
	for _, trouble := range fresh {
		d.log.Warn(trouble.Text, "step", step)
		text := fmt.Sprintf("step %d: %s", step, trouble.Text)
		d.say(d.asked, ledger.Running, text)
		d.remark("trouble", text)
	}
	if exp, ok := d.experiment(d.asked); ok && len(lasting) == 0 && exp.Phase == ledger.Running && exp.Message != "" {
		d.say(d.asked, ledger.Running, "")
	}
}

// answer handles requests that arrived since the last step.
func (d *driver) answer(fleet *coordinator.Fleet) error {
	if d.unwanted() {
		return errAsked
	}
	d.shrink(fleet)
	select {
	case durable := <-d.calls:
		err := fleet.Save()
		close(durable)
		return err
	default:
		return nil
	}
}

// listen tells the driver when a message server elsewhere cannot be reached, or refuses this coordinator.
func (d *driver) listen() {
	d.heard = make(chan struct{}, 1)
	d.outage.Changed = func(error) {
		select {
		case d.heard <- struct{}{}:
		default: // a value is already waiting; the receiver reads the current state
		}
	}
	d.dial.Notify = d.outage.Notify
}

// waits sets the phase when the experiment starts or stops waiting for replicas.
func (d *driver) waits(lead context.Context, waiting bool, why string) {
	d.mu.Lock()
	d.waiting = waiting
	d.worked.run(!waiting)
	next, _ := d.ending()
	phase, unwanted := d.phase, next != 0
	d.mu.Unlock()
	switch {
	case waiting && unwanted:
		d.stopWaiting(errAsked)
	case waiting:
		d.say(lead, ledger.Waiting, why)
	case phase != ledger.Running:
		d.say(lead, ledger.Running, "")
	}
}

// alone sets the phase when the last replica is lost, or one is back.
func (d *driver) alone(lead context.Context, alone bool) {
	d.saying.Lock()
	defer d.saying.Unlock()
	if d.isAlone = alone; !alone {
		d.refusal = ""
	}
	d.waits(lead, alone, d.absent())
}

// absent returns what an experiment without replicas waits for.
func (d *driver) absent() string {
	if why := d.outage.Why(); why != nil {
		return fmt.Sprintf("for the message server %s: %v", d.url, why)
	}
	if d.refusal != "" {
		return "for replicas: " + d.refusal
	}
	return "for replicas: none is left"
}

// messages adds events when the connection to the message server is lost or back.
func (d *driver) messages() {
	why := d.outage.Why()
	if why != nil {
		d.log.Warn("the message server does not serve this coordinator", "server", d.url, "error", why)
		d.remark(messagesKind, fmt.Sprintf("the message server %s: %v", d.url, why))
	} else {
		d.log.Info("the message server serves this coordinator again", "server", d.url)
	}
	d.saying.Lock()
	defer d.saying.Unlock()
	if d.isAlone {
		d.waits(d.asked, true, d.absent())
	}
}

// refuses records that a replica may not take part, with one event.
func (d *driver) refuses(_, why string) {
	d.saying.Lock()
	defer d.saying.Unlock()
	if d.refusal == why {
		return
	}
	d.refusal = why
	d.log.Warn("a replica is refused", "why", why)
	d.remark("trouble", why)
	if d.isAlone {
		d.waits(d.asked, true, d.absent())
	}
}
