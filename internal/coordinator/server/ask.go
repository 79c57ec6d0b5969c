package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// longPoll is how long a request for work may wait. firstPoll is the same for replicas with a token whose uses are counted: they must soon
// get the credential that comes with the answer, since the next leader would refuse the token as used up.
const (
	longPoll  = 20 * time.Second
	firstPoll = time.Second
)

func (c *call) ask() (any, error) {
	var in api.Ask
	if err := decode(c.w, c.r, &in); err != nil {
		return nil, err
	}
	if err := named("id", in.ID); err != nil {
		return nil, err
	}
	if in.Process != "" && !isReplicaOf(in.ID, in.Process) {
		return nil, api.Errorf(api.Invalid, "process: %q, want the id %s without its number, which is below %d", in.Process, in.ID, maxReplicasOfProcess)
	}
	if len(in.Card) > api.MaxReason {
		return nil, api.Errorf(api.Invalid, "card: %d bytes, want at most %d", len(in.Card), api.MaxReason)
	}
	if in.Experiment != "" {
		if err := c.mayTouch(in.Experiment); err != nil {
			return nil, err
		}
	} else if c.token.Experiments != "" {
		return nil, &api.Error{Code: api.Forbidden, Message: fmt.Sprintf("token %s is for the experiments %s", c.token.Name, c.token.Experiments), Next: "say which one the replica is for"}
	}
	if err := c.admit(in); err != nil {
		return nil, err
	}
	poll := longPoll
	if c.process == nil && c.token.Uses != 0 {
		poll = firstPoll
	}
	ctx, cancel := context.WithTimeout(c.r.Context(), poll)
	defer cancel()
	defer context.AfterFunc(c.ended, cancel)()
	ctx, stop := c.whileValid(ctx)
	defer stop()
	if !c.busKnown(ctx) {
		c.w.WriteHeader(http.StatusNoContent)
		return handled{}, nil
	}
	out, ok, err := c.work.Ask(ctx, in)
	if err != nil && c.r.Context().Err() == nil && ctx.Err() == nil {
		return nil, err
	}
	if !ok || err != nil {
		c.w.WriteHeader(http.StatusNoContent)
		return handled{}, nil
	}
	if err := c.recheck(); err != nil { // the assignment has the secret of the experiment
		return nil, err
	}
	out.Meta = api.Kind("Assignment")
	out.ForeignNATS = c.foreign
	return out, nil
}

func (c *call) preparing() (any, error) {
	var in api.Preparing
	if err := decode(c.w, c.r, &in); err != nil {
		return nil, err
	}
	if len(in.What) > api.MaxReason {
		return nil, api.Errorf(api.Invalid, "what: %d bytes, want at most %d", len(in.What), api.MaxReason)
	}
	if p := c.process; p != nil && !p.runs(in.ID, in.Incarnation) {
		return nil, api.Errorf(api.Forbidden, "the credential is of another process than replica %s", in.ID)
	}
	if in.Failed != "" {
		return nil, c.failed(in)
	}
	if in.What == "" { // the replica works, perhaps for weeks
		if c.process == nil {
			return nil, nil
		}
		return nil, c.renew(*c.process)
	}
	if w, hears := c.work.(attendant); hears {
		return nil, w.Prepares(in)
	}
	return nil, nil
}

// failed records why a replica ends.
func (c *call) failed(in api.Preparing) error {
	if len(in.Failed) > api.MaxReason {
		return api.Errorf(api.Invalid, "failed: %d bytes, want at most %d", len(in.Failed), api.MaxReason)
	}
	if len(in.Card) > api.MaxReason {
		return api.Errorf(api.Invalid, "card: %d bytes, want at most %d", len(in.Card), api.MaxReason)
	}
	if in.Fault != "" && in.Fault != api.CardBroken && in.Fault != api.CardHung {
		return api.Errorf(api.Invalid, "fault: %q, want %s or %s", in.Fault, api.CardBroken, api.CardHung)
	}
	if err := cmp.Or(named("id", in.ID), named("experiment", in.Experiment), c.mayTouch(in.Experiment)); err != nil {
		return err
	}
	var e ledger.Experiment
	var found bool
	if err := c.view(func(st *ledger.State) { e, found = st.Experiment(in.Experiment) }); err != nil {
		return err
	}
	if !found {
		return api.Errorf(api.NotFound, "experiment %s: not found", in.Experiment)
	}
	w, hears := c.work.(failureRecorder)
	switch {
	case !hears:
		return nil
	case in.Fault != "", messages.IsStuck(in.Failed):
		return w.cardFails(c.r.Context(), in, e.ID)
	}
	return w.fails(in, e.ID)
}

// busKnown waits until the ledger has the address of the message bus, which takes a moment after the very first start.
func (c *call) busKnown(ctx context.Context) bool {
	for {
		changed, known := c.node.Changed(), false
		_, _, _ = c.node.View(ctx, consensus.Stale, func(st *ledger.State) {
			known = slices.ContainsFunc(st.Nodes(), func(n ledger.Node) bool { return n.NATS != "" })
		})
		if known {
			return true
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return false
		}
	}
}

// admit gives a credential to a replica that asks for work.
func (c *call) admit(in api.Ask) error {
	p := process{id: cmp.Or(in.Process, in.ID), incarnation: in.Incarnation, token: markOf(c.token), experiments: c.token.Experiments}
	if c.process != nil {
		p.token = c.process.token
		if p != *c.process {
			return &api.Error{Code: api.Forbidden, Message: fmt.Sprintf("the credential is of another process than that of incarnation %d of replica %s", in.Incarnation, in.ID)}
		}
	} else if err := c.useToken(in); errors.Is(err, consensus.ErrUncertain) {
		// The next leader does not know which process used the token, so the replica must not need it again.
		_, _, _ = c.node.View(c.r.Context(), consensus.Stale, func(st *ledger.State) { c.grant(st, p) }) // never fails
		return err
	} else if err != nil {
		return err
	}
	return c.renew(p)
}

// renew gives a process a new credential, unless the token from which it came is revoked.
func (c *call) renew(p process) error {
	return c.view(func(st *ledger.State) { c.grant(st, p) })
}

func (c *call) grant(st *ledger.State, p process) {
	if slices.ContainsFunc(st.Tokens(), func(t ledger.Token) bool { return markOf(t) == p.token }) {
		_, cluster, _ := st.Cluster()
		c.w.Header().Set(api.CredentialHeader, newCredential(cluster, p, c.now()))
	}
}

// useToken counts a use of a join token, once for each process. After consensus.ErrUncertain it is not known whether the use was counted.
func (c *call) useToken(in api.Ask) error {
	c.joins.mu.Lock() // one at a time, since each changes the number that the one before has left
	defer c.joins.mu.Unlock()
	var token ledger.Token
	var found bool
	if err := c.view(func(st *ledger.State) { token, found = st.Token(c.token.Name) }); err != nil {
		return err
	}
	if !found || token.Hash != c.token.Hash {
		return errUnknownToken
	}
	use := fmt.Sprintf("%s %s %d", markOf(token), cmp.Or(in.Process, in.ID), in.Incarnation)
	if _, counted := c.joins.known[use]; counted || token.Uses == 0 {
		return nil
	}
	if token.Uses == ledger.Spent {
		return &api.Error{Code: api.Unauthorized, Message: fmt.Sprintf("token %s is used up", token.Name), Next: "ask for a new one"}
	}
	// A client that disconnects now will send the token again. By then it must be known whether this use was counted.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(c.r.Context()), callTimeout)
	defer cancel()
	out, err := c.node.Apply(ctx, ledger.ID{}, ledger.TokenUse{Name: token.Name, Hash: token.Hash, Left: token.Uses - 1})
	if err == nil {
		err = out.Err
	}
	if err == nil || errors.Is(err, consensus.ErrUncertain) {
		c.joins.note(use, c.now())
	}
	return err
}

func (c *call) listPool() (any, error) {
	var working []ledger.Experiment
	if err := c.view(func(st *ledger.State) { working, _ = selectExperiments(st, interest{}) }); err != nil {
		return nil, err
	}
	var out []api.PoolReplica
	for _, r := range c.poolWithSlowCards(working) {
		if c.token.Experiments == "" || c.may(r.Experiment) || c.may(r.Bound) {
			r.Meta = api.Kind("PoolReplica")
			out = append(out, r)
		}
	}
	return list(c, "PoolReplica", out), nil
}

// poolWithSlowCards returns the pool, with the fault of the cards that are slow in some experiments.
func (s *Server) poolWithSlowCards(exps []ledger.Experiment) []api.PoolReplica {
	slow := map[string][]string{} // by experiment
	for _, e := range exps {
		if facts, ok := s.work.Facts(e.ID); ok {
			slow[e.Name] = facts.slow
		}
	}
	pool := s.work.Pool()
	for i, r := range pool {
		if r.Fault == "" && slices.Contains(slow[r.Experiment], r.ID) {
			pool[i].Fault = api.CardSlow
		}
	}
	return pool
}

// Lead does the leader's work while this coordinator leads, until ctx ends. In any role it keeps track of whether the state is current.
func (s *Server) Lead(ctx context.Context) error {
	var background sync.WaitGroup
	defer background.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	background.Go(func() { s.keepConfirmed(ctx) })
	for {
		leading, err := s.node.Leadership(ctx)
		if err != nil {
			return err
		}
		if err = s.ensureToken(leading); err == nil {
			var tasks sync.WaitGroup
			working, stop := context.WithCancel(leading)
			tasks.Go(func() {
				repeat(working, s.log, "data that no experiment needs", dataEvery, func(ctx context.Context) error { return s.dropData(ctx, s.now()) })
			})
			tasks.Go(func() { s.backUp(working) })
			tasks.Go(func() {
				repeat(working, s.log, "experiments that ended long ago", expireEvery, func(ctx context.Context) error { return s.dropEnded(ctx, s.now()) })
			})
			tasks.Go(func() { newNotifier(s.notices, s.node, s.log).lead(working) })
			err = s.work.Lead(leading)
			stop()
			tasks.Wait()
		}
		if err != nil && leading.Err() == nil {
			s.log.Error("leader's work", "error", err)
		}
		select { // a pause, in case the leadership ended early
		case <-leading.Done():
		case <-time.After(time.Second):
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
	}
}
