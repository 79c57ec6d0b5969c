package coordinator

import (
	"fmt"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/averaging"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/cuts"
	"github.com/kelvin-ebm/kelvin/pkg/replica"
)

// Cut implements [engine.Learner].
func (f *Fleet) Cut() (checkpoint.Cut, error) {
	err := f.retryGenerations(func() error {
		if err := f.catchUp(); err != nil {
			return err
		}
		if f.last == nil || f.last.Step != f.at || len(f.marks) > 0 {
			if err := f.takeCut(); err != nil {
				return err
			}
		}
		if err := f.settled(); err != nil {
			return err
		}
		if f.at < f.cfg.Steps && f.members.unbalanced(f.unitHolders()) { // a replica has joined, and gets its share of the shards now
			return f.open()
		}
		return nil
	})
	if err != nil {
		return checkpoint.Cut{}, err
	}
	return *f.last, nil
}

// costlyCut is the fraction of the training time that cuts may take before the user gets a warning.
const costlyCut = 0.01

// beginCut takes a cut. It is written while the training continues; if this fails, the next call returns the error.
func (f *Fleet) beginCut() error {
	start := f.now()
	if err := f.takeCut(); err != nil {
		return err
	}
	took := f.now().Sub(start)
	if !f.cutsAreCostly && took > time.Duration(costlyCut*float64(f.cfg.CutEvery)) {
		f.cutsAreCostly = true
		f.cfg.Notice(fmt.Sprintf("taking a checkpoint stops the training for %v, more than 1 %% of train.cut_every, %v: a longer interval costs less", took.Round(time.Millisecond), f.cfg.CutEvery))
	}
	if !f.members.unbalanced(f.unitHolders()) {
		return nil
	}
	if err := f.settled(); err != nil { // a replica is waiting for its share
		return err
	}
	return f.open()
}

// settled waits until the cut that is being written is durable.
func (f *Fleet) settled() error {
	if f.taken == nil {
		return nil
	}
	if err := f.settles.Wait(); err != nil {
		return err
	}
	f.last, f.taken, f.settles = f.taken, nil, nil
	f.cadence.acknowledge(f.now())
	if f.last.Step == f.at { // there was no step since then
		f.cadence.restart(f.now())
	}
	return nil
}

// takeCut collects the cut from all groups, and starts to write it.
func (f *Fleet) takeCut() error {
	if err := f.settled(); err != nil {
		return err
	}
	marked := func(step int) bool { return step <= f.at }                              // later steps will be repeated
	if f.last != nil && f.last.Step == f.at && !slices.ContainsFunc(f.marks, marked) { // the cut would be the same
		return nil
	}
	f.cadence.begin(f.now())
	answers, err := f.all(replica.Command{Op: replica.Cut})
	if err != nil {
		return err
	}
	groups := make([]*checkpoint.Cut, f.cfg.Layout.Groups)
	for _, a := range answers {
		data, err := f.fetch(a.Group)
		if err != nil {
			return err
		}
		if groups[a.Group], err = replica.DecodeCut(data); err != nil {
			return fmt.Errorf("coordinator: %w", err)
		}
	}
	if replica.Rounds(f.cfg.Averaging) && f.outer == nil {
		theta, err := f.askLead(replica.Command{Op: replica.Theta})
		if err != nil {
			return err
		}
		start, err := replica.Numbers[float32](theta)
		if err != nil {
			return fmt.Errorf("coordinator: %w", err)
		}
		if f.outer, err = averaging.NewOuter(f.cfg.Averaging, start); err != nil {
			return err
		}
	}
	var outer *averaging.State
	if f.outer != nil {
		s := f.outer.Snapshot()
		outer = &s
	}
	cut, err := cuts.Merge(groups, outer)
	if err != nil {
		return err
	}
	f.taken, f.settles, f.marks = &cut, f.store.Commit(f.generation, cut), slices.DeleteFunc(f.marks, marked)
	return nil
}

// secure takes a cut when one is due. It waits until the cut is durable if otherwise a loss could cost more work than allowed.
func (f *Fleet) secure() error {
	if f.taken != nil && f.settles.Done() {
		if err := f.settled(); err != nil {
			return err
		}
	}
	if f.taken == nil && f.cadence.due(f.now()) {
		if err := f.beginCut(); err != nil {
			return err
		}
	}
	for (f.last == nil || f.last.Step < f.at) && f.cadence.room(f.now()) < f.pace {
		if f.taken == nil {
			if err := f.beginCut(); err != nil {
				return err
			}
		}
		if err := f.settled(); err != nil {
			return err
		}
	}
	return nil
}

// cadence decides when a cut is due, and how long the training may continue before a cut is acknowledged, so that a loss never costs more
// than the work of one interval. Cuts begin early enough to be acknowledged before the end of the interval. It has no clock: the caller
// passes the time of each event.
type cadence struct {
	every time.Duration // 0: no cut is ever due, and there is no limit
	since time.Time     // when the last acknowledged cut was taken
	begun time.Time     // when the newest cut was taken, acknowledged or not
	took  time.Duration // how long it took until recent cuts were acknowledged
}

// restart records that all replicas are at the last acknowledged cut.
func (c *cadence) restart(now time.Time) { c.since, c.begun = now, now }

// begin records that a cut is being taken.
func (c *cadence) begin(now time.Time) { c.begun = now }

// acknowledge records that the newest cut is durable.
func (c *cadence) acknowledge(now time.Time) {
	c.since = c.begun
	c.took = max(now.Sub(c.begun), c.took*7/8) // a slow cut has an effect for some time
}

// due reports whether the next cut should begin.
func (c *cadence) due(now time.Time) bool {
	reserve := min(c.took+2*stretch, c.every/2)
	return c.every > 0 && now.Sub(c.begun) >= c.every-reserve
}

// room returns how long the replicas may continue to train before a newer cut must be acknowledged.
func (c *cadence) room(now time.Time) time.Duration {
	if c.every == 0 {
		return math.MaxInt64
	}
	return c.every - now.Sub(c.since)
}

// punctuality counts the averaging rounds that waited for a replica unusually long, compared with earlier rounds. This has no consequences
// for the replica: it is asked again every second, and is only lost if it does not answer. punctuality is safe for concurrent use.
type punctuality struct {
	mu       sync.Mutex
	arrivals averaging.Arrivals
	deadline time.Duration // deadline of this round
	late     bool
	rounds   int // number of late rounds
}

// round begins a round; the returned function ends it.
func (p *punctuality) round() (end func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.deadline, p.late = p.arrivals.Deadline(), false
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		if p.late {
			p.rounds++
		}
	}
}

// came records how long after the start of the round a contribution arrived.
func (p *punctuality) came(after time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.late = p.late || after > p.deadline
	p.arrivals.Record(after)
}

func (p *punctuality) count() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.rounds
}
