package server

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// This file holds an experiment whose start ends one leader after another, as by taking too much of its memory. A leader that dies cannot
// say why, so each writes an event before it starts an experiment, and the next ones count these. All experiments lose their leader
// together. So those that have lost several without progress go on trial: they start one at a time, and only one whose trials end is held.

const (
	// suspectAfter is the number of leaders that an experiment may lose without progress before it goes on trial. A restart of three
	// coordinators, one after another, stays below it.
	suspectAfter = 3
	// maxFailedTrials is the number of leaders that may end during an experiment's trial.
	maxFailedTrials = 2
	// trialTime is how long a leader must outlive the start of an experiment on trial, unless that makes a checkpoint before.
	trialTime = 30 * time.Second

	leaderKind = "leader" // of the event before a start
	trialKind  = "trial"  // of the event after a trial that the leader has survived
	onTrial    = ", on trial: it starts alone, since several leaders have ended after its start"
)

// trials is what the drivers of a process know about starts.
type trials struct {
	turn chan struct{} // has an element during a trial
	own  sync.Map      // has the text of each event of leaderKind from this process as a key, without onTrial
}

func newTrials() *trials { return &trials{turn: make(chan struct{}, 1)} }

// countEndedLeaders returns how many leaders have started an experiment since its last progress, survived trial, wait for disks or change by a
// user, and how many of them on trial. It stops at a start by this process, which has evidently not ended.
func (t *trials) countEndedLeaders(e *ledger.Experiment) (leaders, tried int) {
	progress := findProgress(e)
	seen := map[string]bool{}
	for _, event := range slices.Backward(e.Events) {
		if event.Index <= progress || event.Kind == "set" || isResumeWithChange(event) || event.Kind == trialKind || waitedForDisks(event) {
			break
		}
		if event.Kind != leaderKind {
			continue
		}
		leader, isTrial := strings.CutSuffix(event.Text, onTrial)
		if _, alive := t.own.Load(leader); alive {
			break
		}
		if seen[leader] = true; isTrial {
			tried++
		}
	}
	return len(seen), tried
}

// announceStart writes that this leader starts the experiment, after it has waited for its turn if it is on trial. The error is errAsked if
// the experiment is held instead.
func (d *driver) announceStart(lead context.Context) error {
	leader := fmt.Sprintf("coordinator %s, in term %d", d.name, d.node.Stats().Term)
	exp, _ := d.experiment(lead)
	leaders, tried := d.trials.countEndedLeaders(&exp)
	if tried >= maxFailedTrials {
		reason := fmt.Sprintf("%d leaders have ended after its start, without progress since %s (log index %d): look in their logs for the cause, "+
			"such as less memory than `coordinator plan` asks for, then `coordinator resume %s`", leaders, describeProgress(&exp), exp.Version, exp.Name)
		d.log.Warn("an experiment is held", "why", reason)
		d.remark(heldKind, reason)
		_, _ = d.node.Apply(lead, exp.ID, ledger.ExpSet{Desired: ledger.Pause}) // or else the scheduler of any leader does, after that event
		d.stopWaiting(errAsked)
		return errAsked
	}
	text := leader
	if leaders >= suspectAfter {
		d.waits(lead, true, fmt.Sprintf("for its turn to start alone, since %d leaders have ended without its progress", leaders))
		select {
		case d.trials.turn <- struct{}{}:
		case <-d.asked.Done():
			return context.Cause(d.asked)
		}
		d.waits(lead, true, "for the first step: the replicas prepare it")
		d.trial.Go(d.awaitVerdict)
		text += onTrial
	}
	d.trials.own.Store(leader, true)
	d.remark(leaderKind, text)
	return nil
}

// awaitVerdict gives the turn to the next experiment when this one has made progress, the leader has outlived its start, or the driver ends.
func (d *driver) awaitVerdict() {
	defer func() { <-d.trials.turn }()
	const every = 100 * time.Millisecond
	tick := time.NewTicker(every)
	defer tick.Stop()
	for survived := time.Duration(0); survived < trialTime; {
		select {
		case <-tick.C:
		case <-d.asked.Done():
			return
		}
		if exp, _ := d.experiment(d.asked); findProgress(&exp) > findProgress(&d.exp) {
			return
		}
		if !d.isStarting() {
			survived += every
		}
	}
	d.remark(trialKind, "the leader has survived its start")
}

// isStarting reports whether replicas are on their way to the experiment's first step under this driver.
func (d *driver) isStarting() bool {
	d.saying.Lock()
	defer d.saying.Unlock()
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.waiting && !d.isAlone
}
