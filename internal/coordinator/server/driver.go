package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/internal/training"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// site has what all drivers of a coordinator share.
type site struct {
	node      *consensus.Node
	server    *transport.Server // in this process, or nil
	url       string            // of servers elsewhere, if server is nil
	dial      transport.Options
	name      string // of the coordinator
	metrics   string // folder for the metrics of experiments
	log       *slog.Logger
	trials    *trials
	workClock func() time.Time // of train.max_time in tests
}

// driver runs one experiment on its replicas, from the state in the ledger until the experiment or the leadership ends.
type driver struct {
	site
	exp     ledger.Experiment // at the start of the driver
	before  failures          // of the attempts directly before this one
	after   failures          // for the next attempt; read it only after done is closed
	outline outline
	store   *coordinator.LedgerStore
	done    chan struct{}
	trial   sync.WaitGroup // for [driver.awaitVerdict]

	page *dashboard.Live // with pictures of the model

	calls chan chan<- struct{} // requests for a cut at the next step; each channel is closed when the cut is durable

	// asked ends the Fleet's wait for replicas when a user pauses or cancels the experiment.
	asked       context.Context
	stopWaiting context.CancelCauseFunc

	outage  transport.Outage // of a message server elsewhere
	heard   chan struct{}    // gets a value when an outage begins or ends
	refusal string           // the last reason why a replica refused, while none works
	saying  sync.Mutex       // held while an event about the loss or the return of all replicas is written
	isAlone bool             // no replica is left

	storing     context.Context // writes wait for disks until it ends
	stopStoring context.CancelCauseFunc
	othersWait  time.Time     // since when others lack replicas while a checkpoint waits; guarded by saying
	aside       atomic.Bool   // see standsAside
	unpaused    atomic.Uint64 // see activeSince

	mu       sync.Mutex
	fleet    *coordinator.Fleet // nil until it is open
	desired  ledger.Desired
	want     uint32
	needs    uint32        // replicas, after the evaluation has released the others; else 0
	limit    time.Duration // time limit of the experiment; 0 for none
	worked   stopwatch
	yields   string // the experiment for which this one gives up its replicas; "" for none
	phase    ledger.Phase
	waiting  bool
	unstored string // the message while a checkpoint waits for disks; otherwise ""
	base     Facts  // counted under earlier leaders
	facts    Facts
	view     view
	busy     busyMeter
	history  *coordinator.History // nil until it is open
}

// errAsked ends a Fleet's leadership when a user pauses or cancels its experiment.
var errAsked = errors.New("requested by a user")

// drive starts a driver after some failed attempts. Its channel done is closed when it has ended.
func drive(lead context.Context, s site, exp ledger.Experiment, before failures) *driver {
	d := &driver{site: s, exp: exp, before: before, done: make(chan struct{}), page: dashboard.NewLive(), calls: make(chan chan<- struct{}), desired: exp.Desired, want: exp.Want, limit: exp.Terms.Limit, phase: exp.Phase}
	d.base = factsOf(exp) // the counters must only grow, even before the replicas have reported theirs
	d.facts = d.base
	d.log = d.log.With("experiment", exp.Name)
	d.page.Begin(dashboard.Run{ID: exp.ID.String(), Name: exp.Name}, dashboard.About{})
	d.asked, d.stopWaiting = context.WithCancelCause(lead)
	d.listen()
	d.store = coordinator.NewLedgerStore(lead, s.node, exp.ID, d.committed)
	d.storing, d.stopStoring = context.WithCancelCause(d.asked)
	d.store.WaitForDisks(d.storing, func(fault error) { d.waitsForDisks(lead, fault) })
	if before.all > 0 {
		d.pauses(lead, true) // see rest
	}
	go func() {
		defer close(d.done)
		defer d.stopWaiting(nil)
		watched := make(chan struct{})
		go func() {
			defer close(watched)
			d.watch()
		}()
		d.run(lead)
		d.stopWaiting(nil)
		<-watched
		d.trial.Wait()
	}()
	return d
}

// Done returns a channel that is closed when the driver has ended.
func (d *driver) Done() <-chan struct{} { return d.done }

// watch reacts to requests of users in the ledger.
func (d *driver) watch() {
	for {
		changed := d.node.Changed()
		exp, ok := d.experiment(d.asked)
		d.mu.Lock()
		if ok {
			d.desired, d.want, d.limit = exp.Desired, exp.Want, exp.Terms.Limit
		}
		next, _ := d.ending()
		held := next == ledger.Paused && holdMessage(&exp) != "" // Another attempt at its step would cost further replicas.
		stuck := (d.waiting || d.unstored != "") && next != 0 || held
		d.mu.Unlock()
		if stuck {
			d.stopWaiting(errAsked)
		}
		select {
		case <-changed:
		case <-d.heard:
			d.messages()
		case <-d.asked.Done():
			return
		}
	}
}

func (d *driver) experiment(ctx context.Context) (exp ledger.Experiment, ok bool) {
	_, _, err := d.node.View(ctx, consensus.Stale, func(s *ledger.State) { exp, ok = s.ByID(d.exp.ID) })
	return exp, ok && err == nil
}

// say sets the phase. During a change of the leader the ledger refuses commands; then say tries again, since this coordinator may stay the
// leader. An experiment whose checkpoint waits for disks does not get the phase running.
func (d *driver) say(lead context.Context, phase ledger.Phase, message string) {
	d.mu.Lock()
	if phase == ledger.Running && d.unstored != "" {
		phase, message = ledger.Waiting, d.unstored
	}
	d.mu.Unlock()
	for {
		out, err := d.node.Apply(lead, d.exp.ID, ledger.ExpPhase{Phase: phase, Message: ledger.Clip(message)})
		if err == nil {
			if out.Err != nil {
				d.log.Warn("phase", "phase", phase, "error", out.Err)
				return
			}
			d.mu.Lock()
			d.phase = phase
			d.mu.Unlock()
			return
		}
		select {
		case <-time.After(retry / 10):
		case <-lead.Done(): // the next leader will find out
			return
		}
	}
}

// remark adds an event for users. It does nothing while some coordinators do not know events of this kind.
func (d *driver) remark(kind, text string) {
	out, err := d.node.Apply(d.asked, d.exp.ID, ledger.ExpNote{Kind: kind, Text: ledger.Clip(text)})
	if err = errors.Join(err, out.Err); err != nil && !errors.Is(err, ledger.ErrUnsupported) && d.asked.Err() == nil {
		d.log.Warn("an event is lost", "kind", kind, "text", text, "error", err)
	}
}

// run trains until nothing is left to do.
func (d *driver) run(lead context.Context) {
	var fleet *coordinator.Fleet
	err := d.rest()
	if err == nil {
		fleet, err = d.open(lead)
	}
	work := d.train
	if d.outline.sampling != nil {
		work = d.sample
	}
	made := ""
	if err == nil {
		made, err = work(fleet)
	}
	asked := errors.Is(err, errAsked) || err != nil && errors.Is(context.Cause(d.asked), errAsked)
	if aside, is := errors.AsType[asideError](context.Cause(d.storing)); is && blobs.IsDiskFault(err) && !asked {
		d.standAside(lead, fleet, aside.bytes)
		return
	}
	if asked && lead.Err() == nil {
		err = d.stopAsAsked(lead, fleet)
	} else if err == nil {
		d.say(lead, ledger.Completed, made)
	}
	if fleet != nil && err != nil && lead.Err() == nil {
		if err := d.store.Flush(uint64(fleet.Generations())); err != nil { // all records until the end
			d.log.Warn("the last records of the metrics are lost", "error", err)
		}
	}
	goesOn := d.conclude(lead, err)
	if fleet == nil {
		return
	}
	if !goesOn { // otherwise the next leader, or the next attempt, needs the replicas
		fleet.Dismiss()
	}
	fleet.Leave()
}

// rest waits before the next attempt, longer after each failure.
func (d *driver) rest() error {
	if d.before.all == 0 {
		return nil
	}
	defer d.pauses(d.asked, false)
	d.mu.Lock()
	d.waiting = true
	d.mu.Unlock()
	select {
	case <-time.After(min(retry<<min(d.before.all, 6), time.Minute)):
		return nil
	case <-d.asked.Done():
		return context.Cause(d.asked)
	}
}

// conclude writes to the ledger how the work has ended. It reports whether the experiment continues: under another leader, or after a pause
// if the reason may be temporary and has not lasted too long.
func (d *driver) conclude(lead context.Context, err error) (goesOn bool) {
	nonFinite, diverged := errors.AsType[*engine.NonFiniteError](err)
	replica, broken := errors.AsType[*coordinator.ReplicaError](err)
	switch {
	case err == nil:
		return false
	case lead.Err() != nil || errors.Is(err, coordinator.ErrDeposed):
		d.log.Info("the leadership has ended", "error", err)
		return true
	case errors.Is(err, coordinator.ErrInconsistent): // the ledger has already set the phase
	case errors.Is(err, checkpoint.ErrNoCut):
		d.say(lead, ledger.Degraded, err.Error())
	case diverged:
		d.say(lead, ledger.Failed, nonFinite.Error())
	case broken:
		d.say(lead, ledger.Failed, replica.Error())
	case errors.Is(err, errSpec), errors.Is(err, training.ErrNoGradient), errors.As(err, new(*progress.DivergedError)):
		d.say(lead, ledger.Failed, err.Error())
	default:
		return d.retryOrHold(lead, err)
	}
	return false
}

// errSpec means that the experiment can never run.
var errSpec = errors.New("the experiment cannot be led")

// open connects to the replicas, and brings them to the last state in the ledger.
func (d *driver) open(lead context.Context) (fleet *coordinator.Fleet, err error) {
	if d.outline, err = readOutline(d.exp.Spec, d.exp.Dir); err != nil {
		return nil, fmt.Errorf("%w: %w", errSpec, err)
	}
	files, err := d.listFiles(lead)
	if err != nil {
		return nil, err
	}
	secret, err := d.secret(lead)
	if err != nil {
		return nil, err
	}
	minReplicas := int(max(1, d.exp.Min))
	none := len(d.exp.Replicas) == 0
	if none {
		d.waits(lead, true, fmt.Sprintf("for replicas, at least %d", minReplicas))
	}
	cfg := coordinator.Config{
		Server: d.server, URL: d.url, Dial: d.dial, Token: secret, Store: d.store, Lead: d.asked, Name: d.name,
		Experiment: replica.Offer{Experiment: d.exp.Spec, Dir: d.exp.Dir, Stored: files}, Layout: d.outline.Layout, Averaging: d.outline.Averaging,
		Replicas: minReplicas, Steps: d.outline.Steps, Every: d.outline.Looks, CutEvery: d.exp.CutEvery, Grace: grace, Servers: d.servers,
		Waits:    func(waiting bool) { d.alone(lead, waiting) },
		Cooldown: d.outline.Config.Optimizer.Cooldown,
		Refuses:  d.refuses,
		Opens:    d.watchPlatform(lead),
		Warns:    func(text string) { d.remark("trouble", text) },
		Notice:   func(text string) { d.log.Info(text) }, Log: d.log,
	}
	cfg.Experiment.Settings = findLastChange(&d.exp) + 1 // unlike a hash of the text, it stays when the leader chooses the cooldown
	if d.outline.sampling == nil {
		cfg.Passes = progress.OnlyRecorded(d.outline.Config, d.outline.Steps)
	} else if err := forSampling(&cfg, *d.outline.sampling); err != nil {
		return nil, err
	}
	fleet, err = coordinator.New(d.asked, cfg)
	if err != nil {
		return nil, err
	}
	d.mu.Lock()
	d.fleet = fleet
	d.mu.Unlock()
	if none {
		d.waits(lead, true, "for the first step: the replicas prepare it")
	}
	if err := d.announceStart(lead); err != nil {
		return fleet, err
	}
	if err := fleet.Resume(); err != nil {
		return fleet, err
	}
	d.openHistory(lead, fleet.Step())
	d.note(fleet, nil, 0)
	if err := d.store.Flush(uint64(fleet.Generations())); err != nil { // so that the lost steps are counted in any case
		return fleet, err
	}
	d.waits(lead, false, "")
	return fleet, nil
}

// servers returns the addresses of the message servers for replicas.
func (d *driver) servers() (urls string) {
	_, _, _ = d.node.View(d.asked, consensus.Stale, func(s *ledger.State) { urls = strings.Join(natsOf(s, d.name), ",") }) // never fails
	return urls
}

// grace is how long a replica may be unreachable while it connects to another server.
const grace = time.Second

// secret returns the experiment's secret.
func (d *driver) secret(lead context.Context) (secret string, err error) {
	known := false
	_, _, err = d.node.View(lead, consensus.Leader, func(s *ledger.State) {
		var key [32]byte
		if _, key, known = s.Cluster(); known {
			secret = ledger.ExperimentSecret(key, d.exp.ID)
		}
	})
	if err == nil && !known {
		err = errors.New("the cluster has no identity yet")
	}
	return secret, err
}

// cut takes a cut as soon as possible, and waits until it is durable, the driver has ended, or ctx ends. It does nothing while no replica
// works.
func (d *driver) cut(ctx context.Context) {
	d.mu.Lock()
	waiting := d.waiting || d.unstored != ""
	d.mu.Unlock()
	if waiting {
		return
	}
	durable := make(chan struct{})
	select {
	case d.calls <- durable:
	case <-d.done:
		return
	case <-ctx.Done():
		return
	}
	select {
	case <-durable:
	case <-d.done:
	case <-ctx.Done():
	}
}

// committed records how long it took until a cut was durable.
func (d *driver) committed(cut checkpoint.Cut, took time.Duration) {
	fill := cuts.Fill(&cut)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.facts.BufferFill = fill
	d.facts.Cuts.Count++
	d.facts.Cuts.Time += took
}

// ending returns the next phase and its message if the work must end with a cut, otherwise 0. The caller holds mu.
func (d *driver) ending() (next ledger.Phase, why string) {
	switch {
	case d.desired == ledger.Cancel:
		return ledger.Cancelled, ""
	case d.desired == ledger.Pause:
		return ledger.Paused, ""
	case d.limit > 0 && d.base.Worked+d.worked.read() >= d.limit:
		return ledger.Cancelled, fmt.Sprintf("its time limit of %v is over: ", d.limit)
	case d.yields != "":
		return ledger.Queued, fmt.Sprintf("makes room for %s: ", d.yields)
	}
	return 0, ""
}

func (d *driver) unwanted() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	next, _ := d.ending()
	return next != 0
}

// Yield implements [yielder].
func (d *driver) Yield(to string, replicas []string) {
	if replicas != nil {
		if fleet := d.reach(); fleet != nil { // otherwise the scheduler will ask again
			for _, id := range replicas {
				fleet.Drain(id)
			}
		}
		return
	}
	d.mu.Lock()
	d.yields = to
	stuck := d.waiting || d.unstored != ""
	d.mu.Unlock()
	if stuck {
		d.stopWaiting(errAsked)
	}
}

// stopwatch measures how long replicas have worked.
type stopwatch struct {
	sum   time.Duration
	since time.Time // zero while it is stopped
}

func (w *stopwatch) run(on bool) {
	w.sum = w.read()
	if w.since = (time.Time{}); on {
		w.since = runclock.Now()
	}
}

func (w *stopwatch) read() time.Duration {
	if w.since.IsZero() {
		return w.sum
	}
	return w.sum + runclock.Since(w.since)
}

// shrink asks surplus replicas to leave, beginning with the last ones.
func (d *driver) shrink(fleet *coordinator.Fleet) {
	d.mu.Lock()
	want := int(d.want)
	d.mu.Unlock()
	ids := fleet.Replicas()
	for want > 0 && len(ids) > want {
		fleet.Drain(ids[len(ids)-1])
		ids = ids[:len(ids)-1]
	}
}

// stopAsAsked ends the work at the request of a user: with a cut, if a replica can still provide one, and with a generation without
// members, so that nothing of the present generation is accepted later.
func (d *driver) stopAsAsked(lead context.Context, fleet *coordinator.Fleet) error {
	from := -1
	err := errAsked // if no replica can provide a cut
	if fleet != nil && d.asked.Err() == nil {
		if err = fleet.Save(); err == nil {
			from = fleet.Step()
		} else if !errors.Is(err, errAsked) && !errors.Is(err, engine.ErrNotStarted) {
			return err
		}
	}
	if err != nil {
		exp, ok := d.experiment(lead)
		if !ok {
			return fmt.Errorf("experiment %s: %w", d.exp.Name, ledger.ErrNotFound)
		}
		if n := len(exp.Cuts); n > 0 {
			from = int(exp.Cuts[n-1].Step)
		}
	}
	if _, err := d.store.Open(nil, from); err != nil {
		return err
	}
	d.mu.Lock()
	phase, why := d.ending()
	d.mu.Unlock()
	if phase == 0 { // the user has resumed it in the meantime
		phase = ledger.Paused
	}
	message := "before its first checkpoint"
	if from >= 0 {
		message = fmt.Sprintf("at the checkpoint of step %d", from)
	}
	if exp, ok := d.experiment(lead); ok && phase == ledger.Paused {
		message = cmp.Or(holdMessage(&exp), message)
	}
	d.say(lead, phase, why+message)
	return nil
}
