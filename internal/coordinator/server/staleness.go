package server

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// This file bounds the staleness of the state with which a coordinator checks tokens. It uses Raft's read index (Ongaro 2014, section
// 6.4): the leader confirms its leadership with a quorum and names its index, and the coordinator waits until it has applied that index.
// The state then has every revocation from before the question. Heartbeats would prove less: they arrive whatever the log contains, and a
// process that was suspended finds old ones in its sockets.

const (
	// maxStaleness is the age of the last confirmation at which a coordinator stops accepting tokens. Together with signOfLife, after which
	// an idle stream notices this, and leaderCheckTimeout it stays below the 30 s that the manual promises.
	maxStaleness = 15 * time.Second
	// confirmEvery is the pause between two confirmations in the background, which let reads continue during an election.
	confirmEvery = 2 * time.Second
	// readIndexPath is served only on the peer port.
	readIndexPath = "/v1/read-index"
)

// readIndex is the leader's answer at readIndexPath.
type readIndex struct {
	Index uint64 `json:"index"`
}

// staleError means that a coordinator cannot tell whether a token has been revoked.
type staleError struct{ coordinator string }

func (e staleError) Error() string { return e.Unwrap().Error() }

func (e staleError) Unwrap() error {
	return &api.Error{Code: api.Unavailable, Message: fmt.Sprintf("coordinator %s cannot check the token, since its state may be out of date", e.coordinator), Next: "try again, or ask another coordinator"}
}

// confirmation is the time of the last successful question for the read index. It is safe for concurrent use.
type confirmation struct{ asked atomic.Pointer[time.Time] }

// recent reports whether the confirmation is younger than maxStaleness.
func (c *confirmation) recent(now time.Time) bool {
	asked := c.asked.Load()
	return asked != nil && now.Sub(*asked).Abs() < maxStaleness
}

// checkStaleness returns a [staleError] unless the state lacks no change that is older than maxStaleness.
func (s *Server) checkStaleness(ctx context.Context) error {
	if s.confirmed.recent(s.now()) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, leaderCheckTimeout)
	defer cancel()
	if s.confirmState(ctx) != nil || !s.confirmed.recent(s.now()) {
		return staleError{s.name}
	}
	return nil
}

// keepConfirmed confirms the state regularly, until ctx ends.
func (s *Server) keepConfirmed(ctx context.Context) {
	for {
		attempt, cancel := context.WithTimeout(ctx, maxStaleness/2)
		_ = s.confirmState(attempt) // after a failure the last confirmation ages, and /readyz has the reason
		cancel()
		select {
		case <-time.After(confirmEvery):
		case <-ctx.Done():
			return
		}
	}
}

// confirmState waits until the state has all changes that were acknowledged before the call, and records the time of the call.
func (s *Server) confirmState(ctx context.Context) error {
	asked := s.now()
	want, err := s.askReadIndex(ctx)
	if err != nil {
		return err
	}
	for {
		changed := s.node.Changed()
		applied, err := s.stateIndex(ctx, consensus.Stale)
		if err != nil {
			return err
		}
		if applied >= want {
			s.confirmed.asked.Store(&asked)
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// stateIndex returns the index of the last command in the state.
func (s *Server) stateIndex(ctx context.Context, how consensus.Consistency) (index uint64, err error) {
	_, _, err = s.node.View(ctx, how, func(st *ledger.State) { index = st.Index() })
	return index, err
}

// askReadIndex returns an index that is at least that of every acknowledged change.
func (s *Server) askReadIndex(ctx context.Context) (uint64, error) {
	if s.node.Leads() {
		return s.stateIndex(ctx, consensus.Linearizable)
	}
	answer, err := s.askLeader(ctx, readIndexPath, http.Header{})
	if err != nil {
		return 0, err
	}
	switch answer.status {
	case http.StatusOK:
		var read readIndex
		err := json.Unmarshal(answer.body, &read)
		return read.Index, err
	case http.StatusNotFound:
		return 0, errors.New("the leader is too old for this coordinator: stop all coordinators, and replace them together")
	}
	return 0, fmt.Errorf("the leader answers the question for its read index with status %d", answer.status)
}

// serveReadIndex answers another coordinator, if this one leads.
func (s *Server) serveReadIndex(w http.ResponseWriter, r *http.Request) {
	index, err := s.stateIndex(r.Context(), consensus.Linearizable)
	if err != nil {
		s.fail(w, api.Errorf(api.NoLeader, "%v", err))
		return
	}
	s.write(w, http.StatusOK, readIndex{index})
}

// askLeader sends a GET request with a short answer to the leader's peer port.
func (s *Server) askLeader(ctx context.Context, path string, header http.Header) (*bufferedAnswer, error) {
	// Inside a server's context, the proxy would panic if the answer broke off.
	ctx = context.WithValue(ctx, http.ServerContextKey, nil)
	question := &http.Request{Method: http.MethodGet, URL: &url.URL{Path: path}, Header: header}
	answer := &bufferedAnswer{header: http.Header{}}
	return answer, s.node.Forward(answer, question.WithContext(ctx))
}

// bufferedAnswer is an [http.ResponseWriter] that keeps the answer in memory.
type bufferedAnswer struct {
	header http.Header
	status int
	body   []byte
}

func (w *bufferedAnswer) Header() http.Header    { return w.header }
func (w *bufferedAnswer) WriteHeader(status int) { w.status = status }

func (w *bufferedAnswer) Write(p []byte) (int, error) {
	w.body = append(w.body, p...)
	return len(p), nil
}
