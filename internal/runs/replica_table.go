package runs

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/internal/training/display"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// replicaTable makes a table of replicas for display from the regular reports of a fleet.
type replicaTable struct {
	layout engine.Layout
	scans  int // scans per training step

	rows   []display.Replica // of all replicas so far, in the order of their arrival
	last   fleetSnapshot
	recent fleetSnapshot // start of the period for the traffic in the rows
	record fleetSnapshot // start of the period for the next metrics record

	waited, worked time.Duration    // over all records
	shown          *display.Traffic // with the last record
}

// fleetSnapshot is the state of a fleet at the step of the last report.
type fleetSnapshot struct {
	at         time.Time
	step       int
	generation int
	holders    []string // by shard
	living     []string
	moved      map[string]replica.Moved
}

// freshness is the minimal period for the traffic in a row.
const freshness = time.Second

func (f *fleet) snapshot(layout engine.Layout) fleetSnapshot {
	now := fleetSnapshot{runclock.Now(), f.Step(), f.Generations(), f.Holders(), f.Replicas(), f.Moved()}
	if now.holders == nil && len(now.living) > 0 { // replicas compile before they get shards
		for _, i := range layout.Holders(len(now.living), f.onGPUs) {
			now.holders = append(now.holders, now.living[i])
		}
	}
	return now
}

// spent is the cost of an exchange.
type spent struct {
	bytes          uint64
	waited, worked time.Duration
	steps          int
}

// spent returns the total cost for some replicas between two snapshots of the same generation; zero if the generations differ.
func (c *replicaTable) spent(from, to fleetSnapshot, ids ...string) (s spent) {
	if from.generation != to.generation {
		return s
	}
	s.steps = to.step - from.step
	for _, id := range ids {
		before, after := from.moved[id], to.moved[id]
		for kind, t := range after.Kinds {
			s.bytes += t.BytesReceived - before.Kinds[kind].BytesReceived
		}
		s.waited += after.Waited - before.Waited
		s.worked += after.Elapsed - before.Elapsed
	}
	return s
}

// traffic converts the cost to averages; nil if there was no step.
func (s spent) traffic(scans int) *display.Traffic {
	if s.steps <= 0 || s.worked <= 0 {
		return nil
	}
	return &display.Traffic{BytesPerScan: float64(s.bytes) / float64(s.steps*scans), WaitShare: s.waited.Seconds() / s.worked.Seconds()}
}

// refresh reads the fleet and returns the row of each replica.
func (c *replicaTable) refresh(now fleetSnapshot) []display.Replica {
	// Traffic is only reported after steps. A new generation starts a new period, because its first snapshot lacks the waiting time at its
	// beginning, and the counters of restarted replicas start at 0.
	if c.recent.generation != now.generation && c.last.generation > 0 && now.step > c.last.step {
		c.recent, c.record = now, now
	}
	shards := map[string][]int{}
	for shard, id := range now.holders {
		shards[id] = append(shards[id], shard)
	}
	fresh := now.generation == c.recent.generation && now.at.Sub(c.recent.at) >= freshness
	for _, id := range now.living {
		if !slices.ContainsFunc(c.rows, func(r display.Replica) bool { return r.ID == id }) {
			c.rows = append(c.rows, display.Replica{ID: id})
		}
	}
	for i := range c.rows {
		r := &c.rows[i]
		gone := !slices.Contains(now.living, r.ID)
		if gone && !r.Gone {
			r.GoneAt = now.step
		}
		r.Gone, r.Shards = gone, shards[r.ID]
		if now.generation != c.last.generation {
			r.Traffic = nil // it was measured with other shards
		}
		if len(r.Shards) > 0 && c.last.generation > 0 {
			r.Steps += now.step - c.last.step
		}
		if t := c.spent(c.recent, now, r.ID).traffic(c.scans); t != nil && (fresh || r.Traffic == nil) {
			r.Traffic = t
		}
	}
	if fresh {
		c.recent = now
	}
	c.last = now
	return slices.Clone(c.rows)
}

// since returns the traffic of all replicas since the last call.
func (c *replicaTable) since(now fleetSnapshot) *display.Traffic {
	s := c.spent(c.record, now, slices.Collect(maps.Keys(now.moved))...)
	t := s.traffic(c.scans)
	if t != nil {
		c.record = now
		c.waited, c.worked = c.waited+s.waited, c.worked+s.worked
	}
	return t
}

// total says how much the replicas sent to each other, and the share of the time that they waited for it.
func (c *replicaTable) total(moved map[string]replica.Moved) string {
	var bytes uint64
	for _, m := range moved {
		for _, kind := range m.Kinds {
			bytes += kind.BytesReceived
		}
	}
	if bytes == 0 {
		return "nothing moved between replicas"
	}
	text := fmt.Sprintf("%.1f MB moved between %d replicas", float64(bytes)/1e6, len(moved))
	if c.worked > 0 {
		text += fmt.Sprintf(", which waited %.0f %% of their time", 100*c.waited.Seconds()/c.worked.Seconds())
	}
	return text
}

// showReplicas shows the replicas, if there are several.
func (r *run) showReplicas() {
	if r.replicas != nil {
		r.show.Replicas(r.replicas.refresh(r.trainer.(*fleet).snapshot(r.replicas.layout)))
	}
}

// round shows the numbers of a metrics record, if several replicas train.
func (r *run) round(step int, status display.Status, stats tempering.Stats) {
	if r.replicas == nil {
		return
	}
	// The replicas may be ahead of this record, so the traffic is that until they last stopped.
	r.replicas.shown = cmp.Or(r.replicas.since(r.replicas.last), r.replicas.shown)
	round := display.Round{Status: status, Barrier: math.NaN(), Trips: stats.Trips, Traffic: r.replicas.shown}
	if n := len(status.SwapAccept); n > 0 && n == len(stats.Pairs) {
		round.Barrier, round.LowerBound = tempering.Barrier(stats.Rejections(), float64(stats.Attempts()))
	}
	r.show.Round(step, round)
}
