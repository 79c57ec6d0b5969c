package server

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Driver runs the training of one experiment on its replicas.
type Driver interface {
	// Done is closed when the driver has written everything: the experiment is final or paused in the ledger, or the leadership has ended.
	Done() <-chan struct{}
}

// yielder is a [Driver] that can give up replicas for another experiment.
type yielder interface {
	// Yield gives up the replicas, each after its shards have moved. If replicas is nil, the experiment takes a cut, stops and is queued
	// again. Repeated calls are allowed.
	Yield(to string, replicas []string)
}

// Ledger has the methods of the consensus that the scheduler uses, see [*consensus.Node].
type Ledger interface {
	Apply(ctx context.Context, exp ledger.ID, cmd ledger.Command) (ledger.Outcome, error)
	View(ctx context.Context, c consensus.Consistency, see func(*ledger.State)) (index uint64, age time.Duration, err error)
	Changed() <-chan struct{}
}

// Scheduler runs on the leader. It decides which experiments run, and for which experiment each replica works; newPlan has the rules. It is
// safe for concurrent use.
type Scheduler struct {
	// Preempt allows it to take replicas from running experiments, for others that come first. Set it before Lead.
	Preempt bool

	name   string // of this coordinator
	ledger Ledger
	start  func(ctx context.Context, exp ledger.Experiment) Driver
	log    *slog.Logger
	pool   *pool
}

// newScheduler makes a scheduler. start starts the driver of an admitted experiment, which ends with ctx; the experiment may already have
// been paused or cancelled. A nil log is allowed.
func newScheduler(l Ledger, start func(ctx context.Context, exp ledger.Experiment) Driver, log *slog.Logger) *Scheduler {
	if log == nil {
		log = slog.New(slog.DiscardHandler)
	}
	return &Scheduler{ledger: l, start: start, log: log, pool: newPool()}
}

// Ask waits until there is work for a replica; false if ctx ends first. If this coordinator does not lead, the error is an [*api.Error]
// with code NoLeader.
func (s *Scheduler) Ask(ctx context.Context, a api.Ask) (api.Assignment, bool, error) {
	return s.pool.ask(ctx, a)
}

// Pool returns the replicas that ask for work or have some, by id.
func (s *Scheduler) Pool() []api.PoolReplica { return s.pool.list() }

// Prepares records what a replica does before it can start its work.
func (s *Scheduler) Prepares(p api.Preparing) error { return s.pool.prepares(p) }

// Release makes a replica end with status 143 at its next request for work, since it was asked to leave for good.
func (s *Scheduler) Release(replica string) { s.pool.release(replica) }

const (
	// minPause is the shortest time between two reads of the ledger, which may change every millisecond.
	minPause = 20 * time.Millisecond
	// retry is the pause after a driver has ended, or after an error of the ledger.
	retry = time.Second
)

// Lead schedules until the leadership, and with it ctx, ends and all drivers have ended.
func (s *Scheduler) Lead(ctx context.Context) error {
	l := &leadership{Scheduler: s, drivers: map[ledger.ID]Driver{}, ended: map[ledger.ID]time.Time{}, told: map[string]string{}}
	defer l.wait.Wait()
	s.pool.begin()
	defer s.pool.end()
	for {
		changed := s.ledger.Changed()
		next, err := l.look(ctx)
		if ctx.Err() != nil {
			return nil
		}
		if err != nil {
			s.log.Warn("scheduler", "error", err)
			next = time.Now().Add(retry)
		}
		var due <-chan time.Time
		if !next.IsZero() {
			due = time.After(time.Until(next))
		}
		select {
		case <-ctx.Done():
			return nil
		case <-due:
		case <-changed:
		case <-s.pool.news:
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(minPause):
		}
	}
}

// leadership is the state of the scheduler under one leadership. Only one goroutine uses it.
type leadership struct {
	*Scheduler
	wait    sync.WaitGroup // for the drivers
	drivers map[ledger.ID]Driver
	ended   map[ledger.ID]time.Time // when the driver of an experiment ended
	told    map[string]string       // last reported reason why a replica cannot work for an experiment, by the ids of both
	since   uint64                  // log index at the first read; 0 before
}

// cluster is the part of the state that the scheduler uses.
type cluster struct {
	index  uint64              // of the log
	pool   interest            // for which the experiments were selected
	exps   []ledger.Experiment // see selectExperiments, also for untold
	untold []ledger.ID
	secret [32]byte
	nats   []string
	quotas []ledger.Quota
}

func (l *leadership) read(ctx context.Context) (c cluster, err error) {
	c.pool = l.pool.findInterest()
	c.index, _, err = l.ledger.View(ctx, consensus.Leader, func(st *ledger.State) {
		c.exps, c.untold = selectExperiments(st, c.pool)
		_, c.secret, _ = st.Cluster()
		c.nats, c.quotas = natsOf(st, l.name), st.Quotas()
	})
	return c, err
}

// natsOf returns the URLs of the message servers in the order in which replicas prefer them, that of the leader first.
func natsOf(st *ledger.State, leader string) (urls []string) {
	nodes := st.Nodes()
	first := max(0, slices.IndexFunc(nodes, func(n ledger.Node) bool { return n.Name == leader }))
	for _, n := range slices.Concat(nodes[first:], nodes[:first]) {
		if n.NATS != "" && !slices.Contains(urls, n.NATS) {
			urls = append(urls, n.NATS)
		}
	}
	return urls
}

// look does everything that is possible now. next is when it must run again even if nothing changes; zero: never.
func (l *leadership) look(ctx context.Context) (next time.Time, err error) {
	l.reap() // first, so that the state includes what drivers wrote at their end
	c, err := l.read(ctx)
	if err != nil {
		return next, err
	}
	l.since = cmp.Or(l.since, c.index)
	for i := range c.exps {
		if err := l.tidy(ctx, &c.exps[i]); err != nil {
			return next, err
		}
		if err := l.hold(ctx, &c.exps[i]); err != nil {
			return next, err
		}
		l.limit(&c.exps[i])
	}
	l.pool.releaseCards(c.exps)
	replicas, callers, next := l.pool.idle(slices.DeleteFunc(slices.Clone(c.exps), func(e ledger.Experiment) bool { return !admitted(&e) }))
	if err := l.recordEarlyLosses(ctx, &c); err != nil {
		return next, err
	}
	for i := range c.exps {
		l.pool.retryCards(&c.exps[i], replicas)
	}
	l.separateCrashing(c.exps, replicas)
	for i := range replicas {
		if caller, waits := callers[replicas[i].id]; waits {
			l.answerAtOnce(c, &replicas[i], caller)
		}
	}
	p := newPlan(c.exps, replicas, l.Preempt, c.quotas...)
	for _, id := range p.admit {
		if err := l.phase(ctx, find(c.exps, id), ledger.Waiting, ""); err != nil {
			return next, err
		}
	}
	for _, o := range p.over {
		if err := l.phase(ctx, find(c.exps, o.id), ledger.Queued, o.why); err != nil {
			return next, err
		}
	}
	replicas = append(replicas, l.pool.failures()...) // from here on only their reasons count
	for _, id := range p.short {
		e := find(c.exps, id)
		if err := l.phase(ctx, e, ledger.Queued, fmt.Sprintf("for replicas, %d are needed to begin", max(1, e.Min))+refusals(e, replicas)); err != nil {
			return next, err
		}
	}
	for i := range c.exps {
		if err := l.explain(ctx, &c.exps[i], replicas); err != nil {
			return next, err
		}
	}
	for i := range c.exps {
		if at := l.drive(ctx, &c.exps[i]); !at.IsZero() && (next.IsZero() || at.Before(next)) {
			next = at
		}
	}
	for _, y := range p.yield {
		if d, can := l.drivers[y.id].(yielder); can {
			d.Yield(y.to, y.replicas)
		}
	}
	for id, exp := range p.give {
		if e := find(c.exps, exp); admitted(e) && len(c.nats) > 0 { // just after the first start, the address of the message bus may not be known yet
			l.pool.reply(id, exp, c.index, c.assignment(e))
		}
	}
	for _, id := range c.untold {
		if err := l.phase(ctx, &ledger.Experiment{ID: id}, ledger.Queued, behindMessage); err != nil {
			return next, err
		}
	}
	return next, nil
}

// limit lowers the replicas that an experiment wants, only in e, if its evaluation has released some.
func (l *leadership) limit(e *ledger.Experiment) {
	if d, can := l.drivers[e.ID].(interface{ maxReplicas() uint32 }); can {
		if n := d.maxReplicas(); n > 0 {
			e.Want, e.Min = min(e.Wanted(), n), min(e.Min, n)
		}
	}
}

func find(exps []ledger.Experiment, id ledger.ID) *ledger.Experiment {
	i := 0
	for exps[i].ID != id { // slices.IndexFunc would copy each
		i++
	}
	return &exps[i]
}

func (c *cluster) assignment(e *ledger.Experiment) api.Assignment {
	return api.Assignment{Meta: api.Kind("Assignment"), Experiment: e.Name, UID: e.ID.String(), Secret: ledger.ExperimentSecret(c.secret, e.ID), NATS: c.nats}
}

// reap removes drivers that have ended.
func (l *leadership) reap() {
	maps.DeleteFunc(l.ended, func(_ ledger.ID, at time.Time) bool { return time.Since(at) >= retry })
	for id, d := range l.drivers {
		select {
		case <-d.Done():
			delete(l.drivers, id)
			l.ended[id] = time.Now()
		default:
		}
	}
}

// tidy sets the requested phase of an experiment without a driver, and ends its remaining leases, since their replicas were asked to leave.
func (l *leadership) tidy(ctx context.Context, e *ledger.Experiment) error {
	if l.drivers[e.ID] != nil || admitted(e) && len(e.Replicas) > 0 { // otherwise its driver does this
		return nil
	}
	for _, r := range e.Replicas {
		if _, err := l.apply(ctx, e, ledger.LeaseEnd{Replica: r.Name, Token: r.Token}); err != nil {
			return err
		}
	}
	if len(e.Holders) > 0 && !e.Phase.Final() { // nothing of the last generation may be accepted any more
		open := ledger.GenerationOpen{Number: e.Generation + 1, From: ledger.Start}
		if n := len(e.Cuts); n > 0 {
			open.From = int64(e.Cuts[n-1].Step)
		}
		if _, err := l.apply(ctx, e, open); err != nil {
			return err
		}
	}
	switch {
	case e.Phase.Final():
		return nil
	case e.Desired == ledger.Cancel:
		return l.phase(ctx, e, ledger.Cancelled, "")
	case e.Desired == ledger.Pause && e.Phase == ledger.Paused:
		return nil
	case e.Desired == ledger.Pause:
		return l.phase(ctx, e, ledger.Paused, holdMessage(e))
	case e.Phase == ledger.Paused:
		return l.phase(ctx, e, ledger.Queued, "")
	}
	return nil
}

// phase changes the phase of an experiment, also in e. With message "", an experiment that is in this phase already keeps its message.
func (l *leadership) phase(ctx context.Context, e *ledger.Experiment, to ledger.Phase, message string) error {
	if e.Phase == to && (message == "" || e.Message == message) {
		return nil
	}
	done, err := l.apply(ctx, e, ledger.ExpPhase{Phase: to, Message: message})
	if done {
		e.Phase, e.Message = to, message
	}
	return err
}

// apply commits a command. If the ledger refuses it, the state has changed, and will be read again.
func (l *leadership) apply(ctx context.Context, e *ledger.Experiment, cmd ledger.Command) (done bool, err error) {
	out, err := l.ledger.Apply(ctx, e.ID, cmd)
	if err != nil {
		return false, fmt.Errorf("experiment %s: %w", e.Name, err)
	}
	if out.Err != nil {
		l.log.Warn("scheduler", "experiment", e.Name, "error", out.Err)
	}
	return out.Err == nil, nil
}

// answerAtOnce answers a replica that must end, or that has an experiment already.
func (l *leadership) answerAtOnce(c cluster, h *idleReplica, caller caller) {
	end := func(status int, format string, args ...any) {
		h.away = true
		l.pool.reply(h.id, ledger.ID{}, c.index, api.Assignment{Meta: api.Kind("Assignment"), Experiment: h.bound, Done: true, Exit: status, Reason: fmt.Sprintf(format, args...)})
	}
	if caller.released {
		end(143, "asked to leave")
		return
	}
	if h.bound != "" {
		if !c.pool.names[h.bound] { // It has asked after the state was read, which causes another look.
			h.away = true
			return
		}
		i := slices.IndexFunc(c.exps, func(e ledger.Experiment) bool { return e.Name == h.bound })
		if i < 0 {
			end(42, "experiment %s: not found", h.bound)
			return
		}
		switch e := &c.exps[i]; {
		case e.Phase == ledger.Completed, e.Phase == ledger.Cancelled:
			end(0, "experiment %s is %s", e.Name, e.Phase)
			return
		case e.Phase.Final():
			end(42, "experiment %s is %s: %s", e.Name, e.Phase, e.Message)
			return
		}
	}
	if caller.leased == (ledger.ID{}) {
		return
	}
	e := find(c.exps, caller.leased)
	if known := (&contender{Experiment: *e, uid: e.ID.String()}); known.suits(h) && l.pool.reply(h.id, e.ID, c.index, c.assignment(e)) {
		h.at = e.ID
	}
}

// drive starts the driver of an admitted experiment. If it must wait after a failure, drive returns the time when it may start.
func (l *leadership) drive(ctx context.Context, e *ledger.Experiment) time.Time {
	if !admitted(e) || l.drivers[e.ID] != nil {
		return time.Time{}
	}
	if at, ok := l.ended[e.ID]; ok {
		return at.Add(retry)
	}
	d := l.start(ctx, *e)
	l.drivers[e.ID] = d
	l.wait.Go(func() {
		<-d.Done()
		l.pool.tell()
	})
	return time.Time{}
}
