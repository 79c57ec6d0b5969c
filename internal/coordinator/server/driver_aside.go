package server

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// This file lets an experiment whose checkpoint does not fit stand aside: it gives its replicas to others that lack some, since theirs may
// fit. That costs the steps after its last checkpoint, once: it gets no replicas until there is room.

// asideAfter is how long other experiments must have lacked replicas. One that finds free replicas has them by then.
const asideAfter = 5 * time.Second

// asideError ends the wait of a checkpoint that needs so many bytes.
type asideError struct{ bytes int64 }

func (asideError) Error() string { return "its replicas are for experiments whose checkpoints may fit" }

// considerStandingAside ends the wait for disks if the leader has room, but too little, and other experiments wait for replicas. It is called
// after each attempt of a write, with saying held.
func (d *driver) considerStandingAside(lead context.Context, fault error) {
	bytes := blobs.RefusedBytes(fault)
	room, _ := d.node.Blobs().Room()
	switch {
	case room <= 0 || room > bytes || !d.othersLackReplicas(lead):
		d.othersWait = time.Time{}
	case d.othersWait.IsZero():
		d.othersWait = time.Now()
	case time.Since(d.othersWait) >= asideAfter:
		d.stopStoring(asideError{bytes})
	}
}

func (d *driver) othersLackReplicas(ctx context.Context) (lack bool) {
	_, _, _ = d.node.View(ctx, consensus.Stale, func(st *ledger.State) { // never fails
		for e := range st.All() {
			lack = lack || e.ID != d.exp.ID && e.Desired == ledger.Run && strings.HasPrefix(e.Message, "for replicas")
		}
	})
	return lack
}

// standAside dismisses the replicas, and waits until there is room for so many bytes or something else is asked of the experiment.
func (d *driver) standAside(lead context.Context, fleet *coordinator.Fleet, bytes int64) {
	d.aside.Store(true)
	d.remark("trouble", "it gives up its replicas until there is room for its checkpoint, since other experiments need them")
	if fleet != nil {
		fleet.Dismiss()
		fleet.Leave()
	}
	exp, _ := d.experiment(lead)
	from := -1
	if n := len(exp.Cuts); n > 0 {
		from = int(exp.Cuts[n-1].Step)
	}
	_, err := d.store.Open(nil, from)
	for _, r := range exp.Replicas {
		err = errors.Join(err, d.store.End(r.Name, r.Token, false))
	}
	for err == nil {
		if room, _ := d.node.Blobs().Room(); room > bytes {
			return
		}
		_ = d.node.Blobs().Refuse(bytes) // The room is still wanted: the leader hands over if another coordinator has it.
		select {
		case <-time.After(retry):
		case <-d.asked.Done():
			return
		}
	}
	d.log.Warn("will try again", "error", err)
}

// standsAside reports whether the experiment must get no replicas.
func (d *driver) standsAside() bool { return d.aside.Load() }

// avoidAside keeps the free replicas from experiments that stand aside.
func (l *leadership) avoidAside(replicas []idleReplica) {
	for id, driver := range l.drivers {
		if d, can := driver.(interface{ standsAside() bool }); can && d.standsAside() {
			for i := range replicas {
				replicas[i].avoid(id, "it would have to wait for room")
			}
		}
	}
}
