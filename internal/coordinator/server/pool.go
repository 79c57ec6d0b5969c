package server

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

const (
	// handover is how long a replica may take from its assignment to its lease; after that it counts as lost.
	handover = 30 * time.Second
	// between is how long a replica may take from the end of its work, or of a request, to the next request.
	between = 5 * time.Second
	// gathering is how long the replicas of a new process may take to ask, one after another.
	gathering = 500 * time.Millisecond
	// leaving is how long the pool remembers that a user has asked a replica to leave.
	leaving = time.Hour
	// maxRefused limits the number of experiments that a replica may refuse.
	maxRefused = 64
)

// pool has the replicas that ask for work, and those that work. It is only in the memory of the leader; the next leader learns about them
// from their requests and leases. It is safe for concurrent use.
type pool struct {
	news chan struct{} // has one element after a change

	mu       sync.Mutex
	over     chan struct{}             // closed at the end of the leadership; nil if this coordinator does not lead
	members  map[string]*member        // by id
	released map[string]time.Time      // when users asked them to leave, until they ask for work again
	failed   map[string]failure        // by id, until they ask for work again
	faults   map[string][]*deviceFault // by the id of the replica, the oldest first
	early    []earlyLoss               // until the scheduler takes them
}

// earlyLoss is a replica that was lost between its assignment and its lease.
type earlyLoss struct {
	replica  string
	exp      ledger.ID
	assigned uint64 // log index
}

// member is a replica that waits for work, works, or is between the two.
type member struct {
	api.Ask
	since  time.Time
	answer chan api.Assignment // for the waiting request, which gets one assignment; nil if none waits
	seen   time.Time           // time of the last request or lease, by [runclock.Now]

	at     ledger.ID // the assigned experiment; zero for none
	name   string    // of that experiment
	given  time.Time // by [runclock.Now]
	index  uint64    // of the log at the assignment
	leased bool      // it has had a lease since the assignment
	doing  string    // what it does before it gets a lease
}

func newPool() *pool {
	return &pool{news: make(chan struct{}, 1)}
}

// begin opens an empty pool at the start of a leadership.
func (p *pool) begin() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.over, p.members, p.released = make(chan struct{}), map[string]*member{}, map[string]time.Time{}
	p.failed = map[string]failure{}
	p.faults = map[string][]*deviceFault{}
}

// end closes the pool, and sends waiting replicas to the next leader.
func (p *pool) end() {
	p.mu.Lock()
	defer p.mu.Unlock()
	close(p.over)
	p.over, p.members, p.released, p.failed, p.faults, p.early = nil, nil, nil, nil, nil, nil
}

func (p *pool) tell() {
	select {
	case p.news <- struct{}{}:
	default:
	}
}

var errNotHere = api.Errorf(api.NoLeader, "only the leader gives work, and this coordinator does not lead")

// ask waits until there is work for a replica; false if ctx ends first.
func (p *pool) ask(ctx context.Context, a api.Ask) (api.Assignment, bool, error) {
	answer, over, err := p.enter(a)
	if err != nil {
		return api.Assignment{}, false, err
	}
	select {
	case work, ok := <-answer:
		return work, ok, nil
	case <-over:
		return api.Assignment{}, false, errNotHere
	case <-ctx.Done():
		work, ok := p.leave(a, answer, errors.Is(ctx.Err(), context.DeadlineExceeded))
		return work, ok, nil
	}
}

// enter registers a waiting request of a replica. Its channel is closed when the same replica sends a new request.
func (p *pool) enter(a api.Ask) (answer chan api.Assignment, over chan struct{}, err error) {
	if _, err := transport.ParseToken(a.ID); err != nil {
		return nil, nil, api.Errorf(api.Invalid, "id: %v", err)
	}
	if len(a.Refuses) > maxRefused {
		return nil, nil, api.Errorf(api.Invalid, "refuses: %d experiments, want at most the last %d", len(a.Refuses), maxRefused)
	}
	if len(a.Reasons) > api.MostReasons {
		return nil, nil, api.Errorf(api.Invalid, "reasons: %d, want at most %d", len(a.Reasons), api.MostReasons)
	}
	for uid, text := range a.Reasons {
		if len(text) > api.MaxReason || !slices.Contains(a.Refuses, uid) {
			return nil, nil, api.Errorf(api.Invalid, "reasons: %d bytes for experiment %q, want at most %d, for one that is refused", len(text), uid, api.MaxReason)
		}
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.over == nil {
		return nil, nil, errNotHere
	}
	m := p.members[a.ID]
	switch {
	case m == nil || m.Incarnation != a.Incarnation && m.answer == nil:
		p.noteLoss(m)
		m = &member{since: time.Now()}
		p.members[a.ID] = m
	case m.Incarnation != a.Incarnation:
		return nil, nil, api.Errorf(api.Conflict, "another process asks for work as replica %s, give each replica its own id", a.ID)
	case m.answer != nil:
		close(m.answer)
	}
	m.Ask, m.answer = a, make(chan api.Assignment, 1)
	delete(p.failed, a.ID)
	m.idle() // a replica that asks for work has none
	p.tell()
	return m.answer, p.over, nil
}

// noteLoss records that the process of a member, which may be nil, is gone. The loss of a lease is left to the driver. The caller holds mu.
func (p *pool) noteLoss(m *member) {
	if m != nil && m.at != (ledger.ID{}) && !m.leased && m.index != 0 {
		p.early = append(p.early, earlyLoss{m.ID, m.at, m.index})
	}
}

// takeEarlyLosses returns the losses that noteLoss has recorded since the last call.
func (p *pool) takeEarlyLosses() []earlyLoss {
	p.mu.Lock()
	defer p.mu.Unlock()
	early := p.early
	p.early = nil
	return early
}

func (m *member) idle() { m.at, m.name, m.leased, m.doing = ledger.ID{}, "", false, "" }

// leave removes a request. If the replica will ask again, the pool keeps it for a moment.
func (p *pool) leave(a api.Ask, answer chan api.Assignment, again bool) (api.Assignment, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	select {
	case work, ok := <-answer: // an assignment arrived at the last moment
		return work, ok
	default:
	}
	if m := p.members[a.ID]; m != nil && m.answer == answer {
		m.answer, m.seen = nil, runclock.Now()
		if !again {
			delete(p.members, a.ID)
		}
		p.tell()
	}
	return api.Assignment{}, false
}

// reply answers a waiting request with work, or tells the replica that its experiment has none left. index is that of the log.
// It returns false if no request waits.
func (p *pool) reply(id string, exp ledger.ID, index uint64, work api.Assignment) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	m := p.members[id]
	if m == nil || m.answer == nil {
		return false
	}
	m.answer <- work
	m.answer, m.seen = nil, runclock.Now()
	m.at, m.name, m.given, m.leased = exp, work.Experiment, runclock.Now(), false
	m.index = index
	if work.Done {
		delete(p.members, id)
		delete(p.released, id)
	}
	return true
}

// caller describes a replica whose request waits.
type caller struct {
	leased   ledger.ID // experiment for which its id has a lease; zero for none
	released bool      // a user has asked it to leave
}

// idle returns the replicas by id, and those of them whose requests wait, for the given active experiments. A replica with a lease works. A
// replica that got no lease in time, or gave its lease back and does not ask again, is removed. The replicas of a process are away while
// one of them is, or may still come, so that they are assigned together. next is when the result changes if nothing else happens; zero: never.
func (p *pool) idle(admitted []ledger.Experiment) (replicas []idleReplica, callers map[string]caller, next time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	leases := p.recall(admitted)
	callers = map[string]caller{}
	changesAt := func(at time.Time) {
		if next.IsZero() || at.Before(next) {
			next = at
		}
	}
	incomplete := map[string]bool{} // by process
	for _, id := range slices.Sorted(maps.Keys(p.members)) {
		m := p.members[id]
		h := idleReplica{id: id, process: m.Process, bound: m.Experiment, refuses: m.Refuses, reasons: m.Reasons}
		lease, has := leases[id]
		var until time.Time
		switch {
		case m.answer != nil:
			_, released := p.released[id]
			callers[id] = caller{lease, released}
		case has:
			h.at = lease
			m.leased, m.seen, m.doing = true, runclock.Now(), ""
		case !m.leased && slices.ContainsFunc(admitted, func(e ledger.Experiment) bool { return e.ID == m.at }):
			h.at = m.at
			until = m.given.Add(handover)
		default:
			h.away = true
			until = m.seen.Add(between)
			m.idle()
		}
		if !until.IsZero() && !runclock.Now().Before(until) {
			p.noteLoss(m)
			delete(p.members, id)
			continue
		}
		if !until.IsZero() {
			changesAt(runclock.SystemTime(until))
		}
		for _, f := range p.activeFaults(id) {
			f.restrict(&h)
			changesAt(f.until())
		}
		if h.away && h.badCard == "" {
			incomplete[m.Process] = true
		}
		if gathered := m.since.Add(gathering); m.Process != "" && m.answer != nil && time.Now().Before(gathered) {
			incomplete[m.Process] = true
			changesAt(gathered)
		}
		replicas = append(replicas, h)
	}
	for i, h := range replicas {
		if h.process != "" && incomplete[h.process] {
			replicas[i].away = true
		}
	}
	return replicas, callers, next
}

// recall finds the experiments for which ids have a lease, and adds replicas that got their work from another leader.
func (p *pool) recall(admitted []ledger.Experiment) map[string]ledger.ID {
	leases, tokens := map[string]ledger.ID{}, map[string]uint64{}
	for _, e := range admitted {
		for _, r := range e.Replicas {
			if r.Token < tokens[r.Name] { // another experiment has it by now
				continue
			}
			leases[r.Name], tokens[r.Name] = e.ID, r.Token
			m := p.members[r.Name]
			if m == nil {
				m = &member{Ask: api.Ask{ID: r.Name, Process: messages.ProcessOf(r.Name, r.Incarnation)}, since: r.Since}
				p.members[r.Name] = m
			}
			if m.answer == nil { // otherwise the lease is an old one
				m.at, m.name, m.Device, m.Platform = e.ID, e.Name, r.Device, r.Platform
			}
		}
	}
	return leases
}

// prepares records what a replica with work but no lease reports.
func (p *pool) prepares(r api.Preparing) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.over == nil {
		return errNotHere
	}
	m := p.members[r.ID]
	if m == nil || m.Incarnation != r.Incarnation || m.at == (ledger.ID{}) {
		return api.Errorf(api.Conflict, "replica %s has no work here", r.ID)
	}
	if !m.leased {
		m.given, m.doing = runclock.Now(), r.What
	}
	return nil
}

// release asks a replica to end at its next request for work.
func (p *pool) release(id string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.over != nil {
		maps.DeleteFunc(p.released, func(_ string, at time.Time) bool { return time.Since(at) > leaving })
		p.released[id] = time.Now()
		p.tell()
	}
}

// list returns the replicas by id.
func (p *pool) list() []api.PoolReplica {
	p.mu.Lock()
	defer p.mu.Unlock()
	out := []api.PoolReplica{}
	for id, m := range p.members {
		out = append(out, api.PoolReplica{Meta: api.Kind("PoolReplica"), ID: id, Bound: m.Experiment, Experiment: m.name, Device: m.Device, Platform: m.Platform, Version: replica.VersionOf(m.Platform), Since: m.since, Preparing: m.doing,
			Process: m.Process, Card: m.Card})
	}
	for id := range p.faults {
		if f := p.findCardFault(id); f != nil && p.members[id] == nil {
			out = append(out, api.PoolReplica{Meta: api.Kind("PoolReplica"), ID: id, Since: f.at, Process: messages.ProcessOf(id, f.Incarnation)})
		}
	}
	for i := range out {
		if f := p.findCardFault(out[i].ID); f != nil {
			out[i].Card = f.Card
			out[i].Fault = f.Fault
			out[i].Message = f.message()
		}
	}
	slices.SortFunc(out, func(a, b api.PoolReplica) int { return strings.Compare(a.ID, b.ID) })
	return out
}
