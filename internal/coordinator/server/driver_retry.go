package server

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
)

// This file decides what follows an error that may be temporary: another attempt with the same replicas, or a hold, which frees them.

// failures counts the attempts in a row that have failed without a checkpoint.
type failures struct {
	all int // The pause before the next attempt grows with them.
	own int // those since the last fault of the cluster
}

// clusterErrors are faults that stop all experiments, so that none could use the replicas of another.
var clusterErrors = []error{
	blobs.ErrFull, blobs.ErrUnwritable, blobs.ErrNoQuorum,
	consensus.ErrUncertain, consensus.ErrNotLeader, consensus.ErrTransfer,
}

// isClusterError reports whether an error is one of the coordinators or the message server, and not of an experiment.
func isClusterError(err error) bool {
	_, unreachable := errors.AsType[*messages.UnreachableError](err)
	return unreachable || slices.ContainsFunc(clusterErrors, func(target error) bool { return errors.Is(err, target) })
}

// retryOrHold counts a failed attempt, and reports whether another follows. Otherwise the experiment is held.
func (d *driver) retryOrHold(lead context.Context, err error) (retries bool) {
	exp, known := d.experiment(lead)
	switch {
	case findProgress(&exp) > findProgress(&d.exp):
	case !known || d.outage.Why() != nil || isClusterError(err):
		d.after = failures{all: d.before.all + 1}
	case d.before.own < manyRestarts:
		d.after = failures{all: d.before.all + 1, own: d.before.own + 1}
	default:
		d.hold(lead, explainFailures(&exp, d.before.own+1, err))
		return false
	}
	d.log.Warn("will try again", "error", err)
	d.say(lead, ledger.Waiting, "will try again: "+err.Error())
	return true
}

// hold pauses the experiment before its replicas are dismissed, which would otherwise be assigned to it again. The reason is written first,
// so that the scheduler of any leader can finish.
func (d *driver) hold(lead context.Context, reason string) {
	d.log.Warn("an experiment is held", "why", reason)
	d.remark(heldKind, reason)
	if out, err := d.node.Apply(lead, d.exp.ID, ledger.ExpSet{Desired: ledger.Pause}); err == nil && out.Err == nil {
		d.say(lead, ledger.Paused, messages.Held.With(reason))
	}
}

// explainFailures returns why an experiment is held after some failed attempts, and how to continue. It has a log index, since the ledger
// drops an event that equals the one before.
func explainFailures(e *ledger.Experiment, attempts int, last error) string {
	remedy := "remove the cause"
	if errors.Is(last, ledger.ErrQuota) {
		remedy = "raise the quota, or make room with `coordinator checkpoint rm` or `coordinator delete`"
	}
	return fmt.Sprintf("it has failed %d times without progress since %s (log index %d): %s, then `coordinator resume %s`; the last error was: %v",
		attempts, describeProgress(e), e.Version, remedy, e.Name, last)
}
