package server

import (
	"maps"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/replica"
)

// busyPeriod is the shortest time over which the busy share of a replica is measured, once it has worked that long.
const busyPeriod = 5 * time.Second

// busyMeter measures the share of their time in which replicas wait neither for each other nor for the coordinator.
type busyMeter struct {
	generation int
	from       map[string]replica.Moved // at the start of each replica's period
	measured   map[string]float64       // over its last whole period
}

// shares returns the recent busy share of the replicas that hold shards, in [0, 1], by their ids.
func (m *busyMeter) shares(fleet *coordinator.Fleet) map[string]float64 {
	return m.see(fleet.Generations(), fleet.Holders(), fleet.Moved())
}

// see is shares for the totals of the replicas.
func (m *busyMeter) see(generation int, holders []string, moved map[string]replica.Moved) map[string]float64 {
	if m.from == nil || generation != m.generation {
		*m = busyMeter{generation, maps.Clone(moved), map[string]float64{}}
	}
	shares := map[string]float64{}
	for id, now := range moved {
		from := m.from[id]
		if now.Elapsed < from.Elapsed { // the replica was started again
			from = replica.Moved{}
		}
		elapsed := now.Elapsed - from.Elapsed
		share, known := m.measured[id]
		if elapsed >= busyPeriod || elapsed > 0 && !known {
			share, known = min(max(1-float64(now.Waited-from.Waited)/float64(elapsed), 0), 1), true
		}
		if elapsed >= busyPeriod {
			m.from[id], m.measured[id] = now, share
		}
		if known && slices.Contains(holders, id) {
			shares[id] = share
		}
	}
	return shares
}
