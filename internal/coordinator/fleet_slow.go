package coordinator

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/replica"
)

const (
	// slowFactor is how many times as long as its peers a card must be busy to count as slow, in each of slowPeriods periods in a row.
	slowFactor  = 1.5
	slowPeriods = 6
	// slowPeriod is the shortest period.
	slowPeriod = 5 * time.Second
)

// slowCards finds the cards of a generation that hold up the others, from the time in which each replica does not wait.
type slowCards struct {
	units map[string]int // of work, by replica
	// usual has the replicas with duties beside their shards: leads, and the first of each process, which exchanges with other processes.
	// They are compared with their own largest ratio in the first periods, which is at least 1.
	usual map[string]float64

	began   time.Time                // the period
	from    map[string]replica.Moved // the totals then; nil before the first steps
	periods int                      // that have ended
	streak  map[string]int           // periods in a row in which a replica was slow
}

// watchForSlowCards returns the watch of a generation; nil unless several replicas compute on GPUs.
func (f *Fleet) watchForSlowCards() *slowCards {
	if f.job != nil || f.onGPUs == nil || !f.onGPUs() || countReplicas(f.holders) < 2 {
		return nil
	}
	s := &slowCards{units: map[string]int{}, usual: map[string]float64{}, streak: map[string]int{}}
	for _, id := range f.unitHolders() {
		s.units[id]++
	}
	for group := range f.cfg.Layout.Groups {
		s.usual[f.leadOf(group)] = 1
	}
	seen := map[string]bool{"": true}
	for _, id := range f.holders {
		if process := f.processes[id]; !seen[process] {
			seen[process], s.usual[id] = true, 1
		}
	}
	return s
}

// see takes the totals of the replicas after some steps, and returns a warning for each one that has just become slow.
func (s *slowCards) see(now time.Time, moved map[string]replica.Moved) (warnings []string) {
	if s == nil || s.from != nil && now.Sub(s.began) < slowPeriod {
		return nil
	}
	from := s.from
	s.began, s.from = now, maps.Clone(moved)
	busy := map[string]float64{}
	for id := range s.units {
		elapsed := moved[id].Elapsed - from[id].Elapsed
		if from == nil || elapsed <= 0 {
			return nil
		}
		busy[id] = 1 - float64(moved[id].Waited-from[id].Waited)/float64(elapsed)
	}
	s.periods++
	for _, id := range slices.SortedFunc(maps.Keys(busy), byID) {
		ratio := busy[id] / s.expected(id, busy)
		usual, hasDuties := s.usual[id]
		if hasDuties && s.periods <= slowPeriods {
			usual = max(usual, ratio)
			s.usual[id] = usual
		}
		if !(ratio >= slowFactor*max(usual, 1)) {
			delete(s.streak, id)
			continue
		}
		if s.streak[id]++; s.streak[id] == slowPeriods {
			warnings = append(warnings, fmt.Sprintf("replica %s: its card is slow: it is busy %.1f times as long as the others, which wait for it; "+
				"`nvidia-smi -q -d PERFORMANCE` shows whether it is throttled", id, ratio))
		}
	}
	return warnings
}

// expected returns the median busy share of the other replicas, each scaled up if it has less work.
func (s *slowCards) expected(id string, busy map[string]float64) float64 {
	var shares []float64
	for other, share := range busy {
		if other != id {
			shares = append(shares, share*max(1, float64(s.units[id])/float64(s.units[other])))
		}
	}
	return stats.Median(shares)
}

// Slow returns the replicas, in order, whose GPUs have been much slower than those of the others for the last half minute.
func (f *Fleet) Slow() (ids []string) {
	if f.slow == nil {
		return nil
	}
	for id, periods := range f.slow.streak {
		if periods >= slowPeriods {
			ids = append(ids, id)
		}
	}
	slices.SortFunc(ids, byID)
	return ids
}
