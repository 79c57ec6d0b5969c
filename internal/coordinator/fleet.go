package coordinator

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Fleet is a training on replicas. It implements [engine.Learner]. Only one goroutine may use it, with the exceptions named below.
type Fleet struct {
	cfg     Config
	store   Store
	files   fileStore // the store, if it is one; nil: cuts are in memory
	members members
	now     func() time.Time
	over    func() error // returns why this coordinator no longer leads; nil while it does
	onGPUs  func() bool  // reports whether the replicas compute on GPUs; nil: they do not
	job     *job         // nil for a training
	leads   bool         // all replicas of the generation can lead a job

	processOf func(id string) string // see [membership.processOf]; nil: every replica is alone
	processes map[string]string      // of the generation, see [replica.Command.Processes]
	slow      *slowCards             // of the generation; may be nil

	generation uint64
	holders    []string          // the replica of each shard; nil before the first generation
	tokens     map[string]uint64 // of the leases with which the generation began, by replica
	seq        uint64            // number of the last command

	at      int // the current step of the replicas
	given   int // step of the last report that the caller received
	queue   []engine.Report
	passing passing
	thetas  passedThetas
	fault   error // ends the training when the queue is empty
	facts   replica.Facts
	sums    cuts.Explored            // of all groups
	walkers []int32                  // of the last report
	moved   map[string]replica.Moved // by replica
	took    time.Duration            // the steps of the last command, on the slowest replica; 0 if it had none
	pace    time.Duration            // a step
	idle    int                      // number of generations in a row that ended without a lost replica and without a cut

	begun        bool
	weight       []float32 // argument of StartAt; nil: drawn with the seed
	last         *keptCut  // the cut from which all replicas start again after a loss; nil before the first
	taken        *takenCut // a cut that is being written and becomes the last one; nil if there is none
	marks        []int     // steps since the last cut after which ResetPairs was called
	cadence      cadence
	toldStop     time.Duration // the longest stop for a cut of which the user was warned
	toldInterval time.Duration // the same for the time between cuts
	warned       bool          // Config.Warns has been called
	outer        *averaging.Outer
	owned        ownedOuter
	ownedFrom    int // bytes of parameters from which the replicas make the outer step
	redone       int
	behind       int // the step that the replicas had reached when a generation was opened
	lost         int
	rounds       int
	spent        time.Duration // total time of averaging rounds
}

var _ engine.Learner = (*Fleet)(nil)

func newFleet(cfg Config, store Store, members members, now func() time.Time) *Fleet {
	files, _ := store.(fileStore)
	return &Fleet{cfg: cfg, store: store, files: files, members: members, now: now, cadence: cadence{every: cfg.CutEvery}, ownedFrom: collective.Large,
		over: func() error { return nil }, moved: map[string]replica.Moved{}}
}

const (
	// stretch is how long a few replicas train without a new command, if there is no earlier stop.
	stretch = collective.LeastStretch
	// maxSteps and maxBytes limit the reports in one answer, which is a single message.
	maxSteps = 64
	maxBytes = transport.MaxPayload / 2
	// maxIdle is how many generations in a row may end for an unknown reason.
	maxIdle = 10
)

// Start implements [engine.Learner].
func (f *Fleet) Start() error { return f.StartAt(nil) }

// StartAt implements [engine.Learner].
func (f *Fleet) StartAt(theta []float32) error {
	f.weight, f.begun = theta, true
	return f.retryGenerations(func() error {
		if f.holders == nil {
			if err := f.open(); err != nil {
				return err
			}
		}
		if err := f.takeCut(); err != nil {
			return err
		}
		return f.settled()
	})
}

// Resume continues from the last cut in the store, or from the start if there is none.
func (f *Fleet) Resume() error {
	past, kept, err := f.past()
	if err != nil {
		return err
	}
	for _, err := range past.Damaged {
		f.cfg.Notice(fmt.Sprintf("skipped a damaged cut: %v", err))
	}
	f.generation, f.holders = past.Generation, past.Holders
	switch {
	case kept != nil:
		return f.continueFrom(kept)
	case past.Cut != nil:
		return f.Restore(past.Cut)
	}
	f.holders = nil
	return f.Start()
}

// TrainStep implements [engine.Learner]. The replicas may be ahead of the report that it returns, see Settled.
func (f *Fleet) TrainStep() (engine.Report, error) {
	if !f.begun {
		return engine.Report{}, engine.ErrNotStarted
	}
	if len(f.queue) == 0 && f.fault == nil {
		if f.given >= f.cfg.Steps {
			return engine.Report{}, fmt.Errorf("coordinator: step %d, want at most %d", f.given+1, f.cfg.Steps)
		}
		err := f.retryGenerations(func() error {
			for len(f.queue) == 0 && f.fault == nil {
				if err := f.advance(); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return engine.Report{}, err
		}
	}
	if len(f.queue) == 0 {
		return engine.Report{}, f.fault
	}
	report := f.queue[0]
	f.queue = f.queue[1:]
	f.given, f.walkers = report.Step, report.Walkers
	f.note(f.passing.facts[report.Step])
	return report, nil
}

// Settled reports whether the replicas are at the step of the last report. This is necessary for Cut, Theta and all other methods that ask
// the replicas. It is true at every multiple of the steps in Config.Every, except those of Config.Passes. Theta also answers at the steps
// of [Fleet.KeepThetaAt].
func (f *Fleet) Settled() bool { return len(f.queue) == 0 }

// BeginCooldown lets the replicas continue in a new generation with an optimizer.cooldown, whose last step ends the training. every and passes
// replace those of [Config]. The Fleet must be settled, at or before the first step of span.
func (f *Fleet) BeginCooldown(span, every []int, passes func(step int) bool) error {
	if err := f.Save(); err != nil {
		return err
	}
	f.cfg.Cooldown = span
	f.cfg.Steps = span[1]
	f.cfg.Every = every
	f.cfg.Passes = passes
	return f.mended(f.open())
}

// Step implements [engine.Learner].
func (f *Fleet) Step() int { return f.given }

// advance trains to the next stop.
func (f *Fleet) advance() error {
	if f.at == f.given && f.members.leaving(f.holders) { // while no replica is ahead
		if err := f.takeCut(); err != nil {
			return err
		}
		if err := f.settled(); err != nil {
			return err
		}
		if err := f.open(); err != nil {
			return err
		}
	}
	if err := f.secure(); err != nil {
		return err
	}
	marks := slices.Concat(f.marks, f.thetas.stops(f.at))
	if f.at < f.given {
		marks = append(marks, f.given)
	}
	to, records := f.nextRun(marks)
	if to <= f.at {
		return fmt.Errorf("coordinator: the replicas are at step %d, the last, and gave no report of step %d", f.at, f.given+1)
	}
	start := f.now()
	run := replica.Command{Op: replica.Run, To: to, Records: records, Thetas: f.thetas.between(max(f.at, f.given), to)}
	groups, err := f.all(run)
	took := f.now().Sub(start)
	f.passing.keep(groups, records, to, f.now().Add(-f.took))
	fault, diverged := errors.AsType[*engine.NonFiniteError](err)
	if err != nil && !diverged {
		return err
	}
	if err := f.fetchThetas(run.Thetas, groups); err != nil {
		return err
	}
	if diverged {
		f.fault, f.queue = fault, f.fresh(groups)
		return nil
	}
	f.measure(took, to-f.at)
	for _, warning := range f.slow.see(f.now(), f.moved) {
		if f.cfg.Warns != nil {
			f.cfg.Warns(warning)
		}
	}
	f.at = to
	if f.passing.facts == nil {
		f.note(groups)
	}
	if f.outer != nil && (to%f.cfg.Averaging.Every == 0 || to == f.cfg.Steps) {
		start := f.now()
		if err := f.average(); err != nil {
			return err
		}
		f.rounds, f.spent = f.rounds+1, f.spent+f.now().Sub(start)
	}
	if slices.Contains(f.marks, to) {
		if _, err := f.all(replica.Command{Op: replica.Reset}); err != nil {
			return err
		}
	}
	f.queue = f.fresh(groups)
	return nil
}

// maxCommandSteps returns the number of steps that the replicas make without a new command.
func (f *Fleet) maxCommandSteps() int {
	if f.pace == 0 {
		return 1
	}
	report := f.groupsOfAnswer() * (300 + 25*f.cfg.Layout.Rungs) // maximum bytes for a step
	span := collective.Stretch(countReplicas(f.holders))
	return max(1, min(int(min(span, cmp.Or(f.cfg.CutEvery/2, span))/f.pace), maxSteps, maxBytes/report))
}

// measure notes how long a command with some steps took. The way to distant replicas may take longer than many steps.
func (f *Fleet) measure(all time.Duration, steps int) {
	took := min(cmp.Or(f.took, all), all)
	f.pace = max(took/time.Duration(steps), 1)
}

// catchUp trains until the replicas are at the step of the last report.
func (f *Fleet) catchUp() error {
	if !f.begun {
		return engine.ErrNotStarted
	}
	if len(f.queue) > 0 {
		return fmt.Errorf("coordinator: the replicas are at step %d, ahead of step %d, whose report was the last", f.at, f.given)
	}
	for f.at < f.given {
		if err := f.advance(); err != nil {
			return err
		}
	}
	return nil
}

// ResetPairs deletes the statistics of the pairs. If this fails, the next step returns the error.
func (f *Fleet) ResetPairs() {
	f.marks = append(f.marks, f.given)
	if slices.Contains(f.passing.records, f.given) { // the replicas have done it
		return
	}
	err := f.retryGenerations(func() error {
		if err := f.catchUp(); err != nil {
			return err
		}
		_, err := f.all(replica.Command{Op: replica.Reset})
		return err
	})
	if err != nil {
		f.fault = err
	}
}

// Stats, TripRate, Exploration, Adapted and StepSizes return the values of group 0 at the last answer of the replicas.
func (f *Fleet) Stats() tempering.Stats  { return f.facts.Stats }
func (f *Fleet) TripRate() float64       { return f.facts.TripRate }
func (f *Fleet) Exploration() []float64  { return f.facts.Exploration }
func (f *Fleet) Adapted() engine.Adapted { return f.facts.Adapted }
func (f *Fleet) StepSizes() []float64    { return f.facts.StepSizes }

// Explored summarises the exploration in the training steps since the last ResetPairs: the mean acceptance of the groups, and the sum of
// their refused proposals.
func (f *Fleet) Explored() cuts.Explored { return f.sums }

// Walkers returns the rung of each walker in the first ladder of group 0 after the last report, sorted by label; nil if there is a single rung.
func (f *Fleet) Walkers() []int32 { return f.walkers }

// Generations returns the number of generations so far. Redone returns the number of steps that were repeated after losses.
func (f *Fleet) Generations() int { return int(f.generation) }
func (f *Fleet) Redone() int      { return f.redone }

// Lost returns the number of lost replicas. Rounds returns the number of averaging rounds so far, and their total time.
func (f *Fleet) Lost() int                    { return f.lost }
func (f *Fleet) Rounds() (int, time.Duration) { return f.rounds, f.spent }

// Late returns the number of rounds that waited for a replica unusually long, compared with earlier rounds.
func (f *Fleet) Late() int { return f.members.lateRounds() }

// Replicas returns the ids of the replicas that are alive and do not want to leave.
func (f *Fleet) Replicas() []string { return f.members.alive() }

// Drain asks a replica to leave as soon as its shards can move; it returns false if the replica has no lease. Evict immediately ends the
// lease of a replica that seems to be dead. Draining returns the replicas that are leaving. Unlike the other methods, these are safe for
// concurrent use.
func (f *Fleet) Drain(id string) bool    { return f.members.drain(id) }
func (f *Fleet) Evict(id string)         { f.members.drop(id, f.members.tokens()[id]) }
func (f *Fleet) Draining(id string) bool { return f.members.draining(id) }

// Holders returns the replica of each shard in this generation; nil before the first.
func (f *Fleet) Holders() []string { return slices.Clone(f.holders) }

// Moved returns how much the replicas have sent to each other so far, by their ids.
func (f *Fleet) Moved() map[string]replica.Moved { return maps.Clone(f.moved) }

// leadOf returns the replica that holds the lead shard of a group.
func (f *Fleet) leadOf(group int) string {
	return f.holders[group*f.cfg.Layout.PerGroup()+f.cfg.Layout.Lead()]
}

// Close ends the replicas, if this coordinator still leads, and the connection.
func (f *Fleet) Close() {
	if f.over() == nil {
		f.Dismiss()
	}
	f.Leave()
}

// Dismiss ends the replicas.
func (f *Fleet) Dismiss() { f.members.dismiss(f.generation) }

// Leave only closes the connection: another coordinator continues with the replicas.
func (f *Fleet) Leave() {
	f.members.close()
	f.closeSpool()
}

// bulkKey returns the key of the data that the last command requested.
func (f *Fleet) bulkKey(group int) transport.Key { return replica.BulkKey(f.generation, f.seq, group) }
