package coordinator

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
)

// membership knows which replicas are alive and which belong to the generation. It is safe for concurrent use, and sends no messages.
type membership struct {
	lead  context.Context // ends when this coordinator no longer leads; then all memberships end too
	now   func() time.Time
	store Store
	who   string // the leader's name
	// servers returns the message servers; nil if they never change.
	servers func() string
	// refuses is called for a replica that can never have a lease, with the reason.
	refuses func(id string, why error)
	// checkSettings is [Config.checkSettings].
	checkSettings func(id string, built uint64) error

	mu          sync.Mutex
	registry    *registry
	excluded    exclusion
	registering map[string]bool              // ids for which a lease is being written
	news        chan struct{}                // closed at the next registration
	members     map[string]*generationMember // members of the generation
}

// generationMember is a member of the generation. Its context ends with its lease.
type generationMember struct {
	token  uint64
	ctx    context.Context
	cancel context.CancelCauseFunc
}

func newMembership(lead context.Context, who, platform string, store Store, now func() time.Time) *membership {
	return &membership{lead: lead, servers: func() string { return "" }, refuses: func(string, error) {}, now: now, store: store, who: who, registry: newRegistry(platform, replica.Lease),
		checkSettings: Config{}.checkSettings, registering: map[string]bool{}, news: make(chan struct{}), members: map[string]*generationMember{}}
}

// recall takes over the leases from another coordinator. Each one counts as just renewed, since the time of its last renewal is unknown.
// Those of another platform than the latest were over before that began, and only their end was not written.
func (r *membership) recall(leases []Lease) {
	if len(leases) == 0 {
		return
	}
	latest := slices.MaxFunc(leases, func(a, b Lease) int { return cmp.Compare(a.Token, b.Token) })
	for _, l := range leases {
		if l.Platform != latest.Platform {
			_ = r.store.End(l.Replica, l.Token, true) // as in expire
			continue
		}
		r.mu.Lock()
		r.registry.admit(r.now(), l.Register, l.Token)
		r.mu.Unlock()
	}
}

// expire ends the leases that were not renewed. It ignores errors of the store: the next generation would fail with the same error.
func (r *membership) expire() {
	r.mu.Lock()
	lost := r.registry.expire(r.now())
	for _, m := range lost {
		r.lose(m.id, fmt.Errorf("no sign of life for %v", replica.Lease))
	}
	r.mu.Unlock()
	for _, m := range lost {
		_ = r.store.End(m.id, m.token, true)
	}
}

// lose ends the membership of a replica in the generation. The caller must hold the lock.
func (r *membership) lose(id string, why error) {
	if m := r.members[id]; m != nil {
		m.cancel(why)
	}
}

func (r *membership) register(_ context.Context, m transport.Message) (transport.Message, error) {
	who, err := transport.DecodeRegister(m.Payload)
	if err != nil {
		return transport.Message{}, err
	}
	var token uint64
	if err = r.checkSettings(who.Replica, m.Scan); err == nil {
		token, err = r.lease(who)
	}
	if err != nil {
		if errors.Is(err, transport.ErrVersion) {
			r.refuses(who.Replica, err)
		}
		return transport.Message{}, err
	}
	return m.Reply(transport.TypeGrant, transport.Grant{Token: token, TTL: replica.Lease, Leader: r.who}.Append(nil)), nil
}

// lease gives a replica a lease, or returns the existing one.
func (r *membership) lease(who transport.Register) (token uint64, err error) {
	r.expire() // so that the lease of a killed process is recorded as lost before its successor's begins
	if token, err = r.claim(who); token != 0 || err != nil {
		return token, err
	}
	defer func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		delete(r.registering, who.Replica)
	}()
	if token, err = r.store.Register(who); err != nil { // takes some time, so it runs without the lock
		return 0, fmt.Errorf("%w: %w", transport.ErrNotReady, err)
	}
	if err := r.admit(who, token); err != nil {
		_ = r.store.End(who.Replica, token, false) // as in expire
		return 0, err
	}
	return token, nil
}

// claim returns the token of the existing lease, or 0 if the caller must write a new lease. Only one process with an id may do so at a
// time: otherwise the store would contain the last lease, and the registry the first.
func (r *membership) claim(who transport.Register) (token uint64, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if token, err = r.registry.claim(r.now(), who); token != 0 || err != nil {
		return token, err
	}
	if r.registering[who.Replica] {
		return 0, fmt.Errorf("%w: replica %s is being registered", transport.ErrNotReady, who.Replica)
	}
	r.registering[who.Replica] = true
	return 0, nil
}

// admit begins a written lease, unless a replica with another platform has registered first.
func (r *membership) admit(who transport.Register, token uint64) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if _, err := r.registry.claim(r.now(), who); err != nil {
		return err
	}
	r.registry.admit(r.now(), who, token)
	if old := r.members[who.Replica]; old != nil && old.token != token {
		r.lose(who.Replica, errors.New("it was started again"))
	}
	close(r.news)
	r.news = make(chan struct{})
	return nil
}

func (r *membership) heartbeat(_ context.Context, m transport.Message) (transport.Message, error) {
	beat, err := transport.DecodeHeartbeat(m.Payload)
	if err != nil {
		return transport.Message{}, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	member, err := r.registry.beat(r.now(), beat.Token)
	if err != nil {
		return transport.Message{}, err
	}
	return m.Reply(transport.TypeHeartbeatAck, transport.HeartbeatAck{Leader: r.who, Servers: r.servers(), Drain: member.draining}.Append(nil)), nil
}

// leave ends the lease of a replica that holds no shards. Other replicas must ask again when their shards have moved.
func (r *membership) leave(_ context.Context, m transport.Message) (transport.Message, error) {
	leave, err := transport.DecodeLeave(m.Payload)
	if err != nil {
		return transport.Message{}, err
	}
	id, err := r.part(leave)
	if err != nil {
		return transport.Message{}, err
	}
	_ = r.store.End(id, leave.Token, false) // as in expire
	return m.Reply(transport.TypeLeave, nil), nil
}

// part ends the lease of a replica that wants to leave, if this is allowed.
func (r *membership) part(leave transport.Leave) (id string, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	member, err := r.registry.beat(r.now(), leave.Token)
	if err != nil {
		return "", err
	}
	if member.draining = true; leave.Draining && r.members[member.id] != nil {
		return "", fmt.Errorf("%w: replica %s still holds shards", transport.ErrNotReady, member.id)
	}
	r.lose(member.id, errors.New("it left"))
	delete(r.registry.members, member.id)
	return member.id, nil
}

// drain asks a replica to leave as soon as its shards can move. It returns false if the replica has no lease.
func (r *membership) drain(id string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	m := r.registry.members[id]
	if m != nil {
		m.draining = true
	}
	return m != nil
}

// await waits until there are n live replicas that do not want to leave.
func (r *membership) await(ctx context.Context, n int) error {
	for {
		r.mu.Lock()
		have, news := len(r.registry.alive()), r.news
		r.mu.Unlock()
		if have >= n {
			return nil
		}
		select {
		case <-news:
		case <-r.lead.Done():
			return context.Cause(r.lead)
		case <-ctx.Done():
			return fmt.Errorf("coordinator: %d of %d replicas have registered: %w", have, n, context.Cause(ctx))
		}
	}
}

func (r *membership) alive() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.excluded.filter(r.now(), r.registry.alive())
}

// exclude implements [members].
func (r *membership) exclude(ids []string) time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.excluded.add(r.now(), ids)
	return r.excluded.lasts
}

// require only accepts replicas that read the same rows as the training so far. Other replicas lose their lease, and cannot get a new one.
func (r *membership) require(rows string) {
	r.mu.Lock()
	others := r.registry.require(rows)
	tokens := r.registry.tokens()
	r.mu.Unlock()
	for _, id := range others {
		r.drop(id, tokens[id])
	}
}

func (r *membership) draining(id string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	m := r.registry.members[id]
	return m != nil && m.draining
}

// tokens returns the tokens of the current leases, by replica.
func (r *membership) tokens() map[string]uint64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.registry.tokens()
}

// drop ends the lease with a token as lost. A replica that has been restarted meanwhile keeps its new lease.
func (r *membership) drop(id string, token uint64) {
	r.mu.Lock()
	r.lose(id, errors.New("it was lost"))
	m := r.registry.members[id]
	current := m != nil && m.token == token
	if current {
		delete(r.registry.members, id)
	}
	r.mu.Unlock()
	if current {
		_ = r.store.End(id, token, true) // as in expire
	}
}

// setHolders makes the holders of shards the members of a new generation.
func (r *membership) setHolders(holders []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for id := range r.members {
		r.lose(id, errors.New("the generation is over"))
	}
	r.members = map[string]*generationMember{}
	for _, id := range holders {
		if r.members[id] != nil {
			continue
		}
		m := &generationMember{}
		m.ctx, m.cancel = context.WithCancelCause(r.lead)
		r.members[id] = m
		if lease := r.registry.members[id]; lease != nil {
			m.token = lease.token
		} else {
			m.cancel(errors.New("it left"))
		}
	}
}

// holding returns the members of the generation, in order.
func (r *membership) holding() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	ids := make([]string, 0, len(r.members))
	for id := range r.members {
		ids = append(ids, id)
	}
	slices.SortFunc(ids, byID)
	return ids
}

// leaving reports whether a holder of shards wants to leave, and another replica could take them.
func (r *membership) leaving(holders []string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.registry.alive()) > 0 && slices.ContainsFunc(holders, func(id string) bool {
		m := r.registry.members[id]
		return m != nil && m.draining && r.members[id] != nil
	})
}

// spare takes a replica out of the generation, which goes on without it, and asks it to leave.
func (r *membership) spare(id string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lose(id, errors.New("it is no longer needed"))
	delete(r.members, id)
	if m := r.registry.members[id]; m != nil {
		m.draining = true
	}
}

// onGPUs reports whether the replicas compute on GPUs; false until the first has registered.
func (r *membership) onGPUs() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return replica.OnGPU(r.registry.platform)
}

// processOf returns the name of the process that a replica shares with others; "" if it is alone, or has no lease.
func (r *membership) processOf(id string) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	if m := r.registry.members[id]; m != nil {
		return messages.ProcessOf(id, m.incarnation)
	}
	return ""
}

// member returns the context of a member; for other replicas, one that has ended.
func (r *membership) member(id string) context.Context {
	r.mu.Lock()
	defer r.mu.Unlock()
	if m := r.members[id]; m != nil {
		return m.ctx
	}
	ctx, cancel := context.WithCancelCause(context.Background())
	cancel(errors.New("it holds nothing"))
	return ctx
}
