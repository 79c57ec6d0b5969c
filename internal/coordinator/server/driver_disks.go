package server

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// This file shows that an experiment waits for the disks of the coordinators, and keeps such pauses of the leader from counting against it.

// The starts of the messages of an experiment whose checkpoint waits.
const (
	noRoom = "for room for its checkpoints: "
	noDisk = "for a disk for its checkpoints: "
)

// waitedForDisks reports whether an event says that a checkpoint waits for disks.
func waitedForDisks(event ledger.Event) bool {
	return strings.Contains(event.Text, noRoom) || strings.Contains(event.Text, noDisk)
}

// waitsForDisks records that a checkpoint cannot be stored, or with nil that it has been.
func (d *driver) waitsForDisks(lead context.Context, fault error) {
	why := ""
	if fault != nil {
		why = d.explainDisks(lead, fault)
	}
	d.saying.Lock()
	defer d.saying.Unlock()
	d.mu.Lock()
	was, waiting := d.unstored, d.waiting
	d.unstored = why
	d.worked.run(why == "" && !waiting)
	next, _ := d.ending()
	d.mu.Unlock()
	d.pauses(lead, fault != nil)
	d.considerStandingAside(lead, fault)
	switch {
	case fault != nil && next != 0:
		d.stopWaiting(errAsked)
	case why == was:
	case fault != nil:
		d.say(lead, ledger.Waiting, why)
	case d.isAlone:
		d.say(lead, ledger.Waiting, d.absent())
	case !waiting: // otherwise it is about to make its first step
		d.say(lead, ledger.Running, "")
	}
	if fault != nil && was == "" {
		d.log.Warn("a checkpoint waits for disks", "error", fault)
	}
}

// explainDisks returns the message of an experiment whose checkpoint has met a fault.
func (d *driver) explainDisks(ctx context.Context, fault error) string {
	start := noDisk
	if errors.Is(fault, blobs.ErrFull) {
		start = noRoom
	}
	members, _ := d.node.Members(ctx) // without them the message has no names
	var faults []string
	for _, m := range members {
		if m.Voter && m.Disk != "" {
			faults = append(faults, fmt.Sprintf("coordinator %s's %s", m.Name, m.Disk))
		}
	}
	if len(faults) == 0 {
		return start + "see `coordinator get members`"
	}
	return start + strings.Join(faults, "; ")
}

// pauses records the start or the end of a time in which the leader lets the experiment make no progress.
func (d *driver) pauses(ctx context.Context, paused bool) {
	since := uint64(math.MaxUint64)
	if !paused {
		since, _, _ = d.node.View(ctx, consensus.Stale, func(*ledger.State) {}) // never fails
	}
	d.unpaused.Store(since)
}

// activeSince returns the log index at which the leader's last pause of the experiment ended; the largest during one.
func (d *driver) activeSince() uint64 { return d.unpaused.Load() }

// blamesSince returns the log index from which on replicas must have begun for their losses to count against an experiment: nobody answers
// them between two drivers and before another attempt, and no checkpoint ends their count while disks are awaited.
func (l *leadership) blamesSince(e *ledger.Experiment) uint64 {
	driver := l.drivers[e.ID]
	if d, can := driver.(interface{ activeSince() uint64 }); can {
		return max(l.since, d.activeSince())
	}
	if driver == nil && admitted(e) {
		return math.MaxUint64
	}
	return l.since
}
