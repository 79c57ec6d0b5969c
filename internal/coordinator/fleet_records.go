package coordinator

import (
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// passing has the records of the last Run at which the replicas did not stop, see [Config.Passes].
type passing struct {
	records []int // steps after which they have cleared the statistics of the pairs
	// facts has the answers of the groups, with only their facts, for the steps at which these change; nil if they change only at the end.
	facts map[int][]replica.GroupAnswer
	made  map[int]time.Time // when the passed steps ended
}

// keep stores the records of a Run up to step to, which began at the given time.
func (p *passing) keep(groups []replica.GroupAnswer, records []int, to int, began time.Time) {
	*p = passing{records: records}
	if len(records) == 0 || records[0] == to {
		return
	}
	p.facts, p.made = map[int][]replica.GroupAnswer{to: groups}, map[int]time.Time{}
	for _, g := range groups {
		for _, r := range g.Recorded {
			p.facts[r.Step] = append(p.facts[r.Step], replica.GroupAnswer{Group: g.Group, Facts: r.Facts})
			p.made[r.Step] = began.Add(r.After)
		}
	}
}

// nextRun returns the last step of the next Run, and the records that it passes. It stops at the given marks.
func (f *Fleet) nextRun(marks []int) (to int, records []int) {
	last := min(f.cfg.Steps, f.at+f.maxCommandSteps())
	maxRecords := transport.MaxPayload / 4 / (f.groupsOfAnswer() * (500 + 200*f.cfg.Layout.Rungs)) // by their maximum bytes
	for to = f.at; to < last; {
		stop := nextStop(to, f.cfg.Steps, f.cfg.stops(), marks)
		if stop > last {
			return last, records
		}
		to = stop
		if !f.passes(to) || slices.Contains(f.marks, to) || len(records) == maxRecords {
			break
		}
		records = append(records, to)
		if slices.Contains(marks, to) || f.outer != nil && to%f.cfg.Averaging.Every == 0 {
			break
		}
	}
	return to, records
}

// passes reports whether the replicas may clear the statistics of the pairs after a step without a command.
func (f *Fleet) passes(step int) bool {
	return f.cfg.Passes != nil && step > f.given && step < f.cfg.Steps && f.cfg.Passes(step)
}

// Lag returns how long ago the replicas made the step of the last report, if they passed it, see [Config.Passes]; else 0.
func (f *Fleet) Lag() time.Duration {
	made, passed := f.passing.made[f.given]
	if !passed {
		return 0
	}
	return max(0, f.now().Sub(made))
}
