package coordinator

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/cutfiles"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"golang.org/x/sync/errgroup"
)

// Cut implements [engine.Learner].
func (f *Fleet) Cut() (checkpoint.Cut, error) {
	if err := f.Save(); err != nil {
		return checkpoint.Cut{}, err
	}
	cut, err := f.load(f.last, nil)
	if err != nil {
		return checkpoint.Cut{}, err
	}
	return *cut, nil
}

// Save takes the cut of the current step and waits until it is durable in the Store. Unlike Cut, it does not read it into memory.
func (f *Fleet) Save() error {
	return f.retryGenerations(func() error {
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
		if f.at < f.cfg.Steps && f.unbalanced() { // a replica has joined, and gets its share of the shards now
			return f.open()
		}
		return nil
	})
}

// takenCut is a cut that is being written.
type takenCut struct {
	Commitment
	cut     keptCut       // complete when the Commitment is done
	seq     uint64        // of the command whose blobs the leads must keep until then
	marks   []int         // of the Fleet, which the cut replaces
	stopped time.Duration // how long the replicas have stood still for it
	unasked bool          // the training would have gone on without it
}

// secure takes a cut when one is due. It is written while the training continues, which only waits for a cut that is unusually late, and
// for one after which shards move. If writing fails, a later call returns the error.
func (f *Fleet) secure() error {
	if f.taken != nil && (f.taken.Done() || f.cadence.late(f.now(), f.pace*time.Duration(f.maxCommandSteps()))) {
		if err := f.settled(); err != nil {
			return err
		}
	}
	if f.taken != nil || !f.cadence.due(f.now()) {
		return nil
	}
	if err := f.takeCut(); err != nil {
		return err
	}
	if f.taken != nil {
		f.taken.unasked = true
	}
	if !f.unbalanced() {
		return nil
	}
	if err := f.settled(); err != nil { // a replica is waiting for its share
		return err
	}
	return f.open()
}

// settled waits until the cut that is being written is durable. If a lead is lost before it has sent its files, the cut is given up, and
// the error is a *brokenError.
func (f *Fleet) settled() error {
	t, start := f.taken, f.now()
	if t == nil {
		return nil
	}
	if err := t.Wait(); err != nil {
		if _, broken := errors.AsType[*brokenError](err); broken {
			f.taken, f.marks = nil, append(t.marks, f.marks...)
		}
		return err
	}
	now := f.now()
	t.stopped += now.Sub(start)
	f.last, f.taken = &t.cut, nil
	f.idle = 0 // Steps alone are no progress, since the next generation repeats them.
	durable := now
	if timed, ok := t.Commitment.(interface{ endedAt() time.Time }); ok { // a long step may have been running then
		durable = timed.endedAt()
	}
	f.cadence.acknowledge(durable)
	f.tellCost(t)
	if t.cut.Step == 0 && replica.Rounds(f.cfg.Averaging) { // the groups are still identical, and were stored once
		f.cadence.expect(f.cfg.Layout.Groups)
	}
	if f.last.Step == f.at { // there was no step since then
		f.cadence.restart(now)
	}
	return nil
}

// tellCost warns of a cut that has stopped the training for more than 1 % of the interval, or has lengthened the interval. It warns again
// when one of these times has doubled.
func (f *Fleet) tellCost(t *takenCut) {
	every, took := f.cfg.CutEvery, f.cadence.last
	interval := max(f.cadence.usual, f.cadence.stops.Least())
	stops := t.unasked && t.stopped > max(every/100, 2*f.toldStop)
	longer := interval > max(every, 2*f.toldInterval)
	if every == 0 || !stops && !longer {
		return
	}
	text := fmt.Sprintf("the checkpoint of step %d stopped the training for %v and was durable after %v", t.cut.Step, t.stopped.Round(time.Millisecond), took.Round(time.Millisecond))
	if longer {
		f.toldInterval = interval
		text += fmt.Sprintf(": checkpoints are now %v apart, not train.cut_every, %v, and a loss repeats more steps", interval.Round(time.Millisecond), every)
	} else {
		text += fmt.Sprintf(": the stop is more than 1 %% of train.cut_every, %v; a longer interval costs less", every)
	}
	if stops {
		f.toldStop = t.stopped
	}
	f.cfg.Notice(text)
}

// takeCut lets the leads of all groups copy their state, and starts to write the cut.
func (f *Fleet) takeCut() error {
	if err := f.settled(); err != nil {
		return err
	}
	marked := func(step int) bool { return step <= f.at }                              // later steps will be repeated
	if f.last != nil && f.last.Step == f.at && !slices.ContainsFunc(f.marks, marked) { // the cut would be the same
		return nil
	}
	start := f.now()
	f.cadence.begin(start)
	outer, err := f.outerPart()
	if err != nil {
		return err
	}
	answers, err := f.all(replica.Command{Op: replica.Cut, Files: true, Outer: f.owned.Count})
	if err != nil {
		return err
	}
	groups := make([]func() (cutfiles.Source, error), f.cfg.Layout.Groups)
	for _, a := range answers {
		groups[a.Group] = f.groupFiles(a.Group)
	}
	t, parallel := &takenCut{seq: f.seq}, f.members.parallel()
	gather := func() (cutfiles.Source, error) {
		state, err := outer(t.seq)
		if err != nil {
			return cutfiles.Source{}, err
		}
		source, err := mergeFiles(groups, state, parallel)
		t.cut.Index = source.Index
		return source, err
	}
	if f.files != nil {
		t.cut.files = f.files
		t.Commitment = f.files.commitFiles(f.generation, gather)
	} else {
		source, err := gather()
		if err != nil {
			return err
		}
		if t.cut.whole, err = source.Load(source.Open, parallel, nil); err != nil {
			return err
		}
		t.Commitment = f.store.Commit(f.generation, *t.cut.whole)
	}
	t.marks = slices.DeleteFunc(slices.Clone(f.marks), func(step int) bool { return !marked(step) })
	t.stopped = f.now().Sub(start)
	f.cadence.stops.See(t.stopped)
	f.taken, f.marks = t, slices.DeleteFunc(f.marks, marked)
	return nil
}

// groupFiles returns a function that fetches the index of the cut that the lead of a group has just offered. Any goroutine may call it.
func (f *Fleet) groupFiles(group int) func() (cutfiles.Source, error) {
	members, lead, bulk := f.members, f.leadOf(group), f.bulkKey(group)
	lost := func(err error) error { return &brokenError{lost: []string{lead}, err: err} }
	return func() (cutfiles.Source, error) {
		return cutfiles.Pull(bulk, func(key transport.Key) (io.ReadCloser, error) {
			content, err := members.stream(lead, key)
			if err != nil {
				return nil, lost(err)
			}
			return cutfiles.Explained(content, lost), nil
		})
	}
}

// mergeFiles is [cuts.Merge] for files that are still with the leads. It asks all leads at once, since each hashes its files first; with
// parallel below 2, one after another in the caller's goroutine.
func mergeFiles(groups []func() (cutfiles.Source, error), outer checkpoint.Cut, parallel int) (cutfiles.Source, error) {
	sources, indexes := make([]cutfiles.Source, len(groups)), make([]checkpoint.Index, len(groups))
	var asking errgroup.Group
	for g, pull := range groups {
		ask := func() (err error) {
			sources[g], err = pull()
			indexes[g] = sources[g].Index
			return err
		}
		if parallel > 1 {
			asking.Go(ask)
		} else if err := ask(); err != nil {
			return cutfiles.Source{}, err
		}
	}
	own, err := cutfiles.Of(outer)
	if err := errors.Join(asking.Wait(), err); err != nil {
		return cutfiles.Source{}, err
	}
	index, err := cuts.MergeIndexes(indexes)
	if err != nil {
		return cutfiles.Source{}, err
	}
	maps.Copy(index.Files, own.Files)
	return cutfiles.Source{Index: index, Open: cutfiles.Join(append(sources, own.Source())...)}, nil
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
