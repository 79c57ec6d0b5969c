package server

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

const (
	// failureLife is how long the pool remembers why a replica has ended. The event of the experiment stays.
	failureLife = time.Hour
	// maxFailures limits how many of them it remembers.
	maxFailures = 1024
)

// failure is the reason why a replica has ended without working for an experiment.
type failure struct {
	uid, why string
	at       time.Time
}

// failureRecorder is a [Work] that shows why replicas have ended.
type failureRecorder interface {
	fails(r api.Preparing, exp ledger.ID) error
	cardFails(ctx context.Context, r api.Preparing, exp ledger.ID) error
}

var _ failureRecorder = work{}

// fails records that a replica ends because it cannot work for an experiment.
func (s *Scheduler) fails(r api.Preparing, exp ledger.ID) error {
	p := s.pool
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.over == nil {
		return errNotHere
	}
	p.forget(r)
	if _, known := p.failed[r.ID]; known || len(p.failed) < maxFailures {
		p.failed[r.ID] = failure{exp.String(), r.Failed, time.Now()}
	}
	p.tell()
	return nil
}

// forget removes a replica that has failed, so that another one gets its place at once. The caller holds mu.
func (p *pool) forget(r api.Preparing) {
	if m := p.members[r.ID]; m != nil && m.Incarnation == r.Incarnation && m.answer == nil {
		delete(p.members, r.ID)
	}
}

// failures returns the replicas that have ended with a reason and have not come back, by id.
func (p *pool) failures() (out []idleReplica) {
	p.mu.Lock()
	defer p.mu.Unlock()
	maps.DeleteFunc(p.failed, func(_ string, f failure) bool { return time.Since(f.at) > failureLife })
	for _, id := range slices.Sorted(maps.Keys(p.failed)) {
		out = append(out, idleReplica{id: id, reasons: map[string]string{p.failed[id].uid: p.failed[id].why}})
	}
	for _, id := range slices.Sorted(maps.Keys(p.faults)) {
		if p.members[id] != nil {
			continue
		}
		h := idleReplica{id: id}
		for _, f := range p.activeFaults(id) {
			f.restrict(&h)
		}
		out = append(out, h)
	}
	return out
}
