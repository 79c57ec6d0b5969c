package server

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// lagging is a follower with an old state, next to a leader with the present one.
type lagging struct {
	Node
	old *ledger.State
}

func (l lagging) View(_ context.Context, _ consensus.Consistency, see func(*ledger.State)) (uint64, time.Duration, error) {
	see(l.old)
	return l.old.Index(), time.Second, nil
}

func (lagging) Leads() bool { return false }

func (lagging) Forward(w http.ResponseWriter, _ *http.Request) error {
	w.WriteHeader(http.StatusTeapot)
	return nil
}

// A replica can read the data of its new experiment at every coordinator, even at one that does not know the experiment yet.
func TestAFollowerThatLagsForbidsNoData(t *testing.T) {
	c := start(t, nil)
	admin := c.admin(t)
	c.until(t, func(st *ledger.State) bool { return st.Feature() >= 5 })
	join := token(t, admin, api.CreateToken{Name: "join", Scope: api.ScopeJoin})
	var before []byte
	c.until(t, func(st *ledger.State) bool { before = st.Snapshot(); return true })
	hash := uploadData(t, admin, "1,2\n3,4\n")
	if _, err := admin.Submit(t.Context(), api.Submit{Name: "moons", YAML: fmt.Sprintf("shards: 1\npath: sha256:%s:a\n", hash)}); err != nil {
		t.Fatal(err)
	}
	old, err := ledger.Restore(before)
	if err != nil {
		t.Fatal(err)
	}
	s, err := New(Options{Name: "b", Node: lagging{c.node, old}, Work: c.work, Check: pretend, TokenFile: filepath.Join(t.TempDir(), "token")})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	r := httptest.NewRequestWithContext(t.Context(), "GET", "/v1/blobs/"+digestOf("1,2\n3,4\n"), nil)
	r.Header.Set("Authorization", "Bearer "+join)
	w := httptest.NewRecorder()
	if s.handler().ServeHTTP(w, r); w.Code != http.StatusTeapot {
		t.Errorf("%d %s, want the leader to answer", w.Code, w.Body)
	}
}

// restarted is a follower that has contact with its leader, but still has the state of its last snapshot.
type restarted struct {
	Node
	state *atomic.Pointer[ledger.State]
}

func (r restarted) View(_ context.Context, _ consensus.Consistency, see func(*ledger.State)) (uint64, time.Duration, error) {
	st := r.state.Load()
	see(st)
	return st.Index(), 0, nil
}

// A coordinator that has not caught up after its restart does not call a valid token invalid, and its clients turn to another one.
func TestARestartedCoordinatorRefusesNoValidToken(t *testing.T) {
	t.Parallel()
	all, first := startThree(t)
	leader, follower := all[first], all[(first+1)%3]
	admin := leader.admin(t)
	snapshot := func() (st *ledger.State) {
		var err error
		if leader.until(t, func(now *ledger.State) bool { st, err = ledger.Restore(now.Snapshot()); return true }); err != nil {
			t.Fatal(err)
		}
		return st
	}
	var state atomic.Pointer[ledger.State]
	state.Store(snapshot())
	reader := token(t, admin, api.CreateToken{Name: "reader", Scope: api.ScopeRead})
	s, err := New(Options{Name: "b", Node: restarted{follower.node, &state}, Work: follower.work, Check: pretend, TokenFile: filepath.Join(t.TempDir(), "token")})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	status := func(path, secret string) int {
		r := httptest.NewRequestWithContext(t.Context(), "GET", path, nil)
		r.Header.Set("Authorization", "Bearer "+secret)
		w := httptest.NewRecorder()
		s.handler().ServeHTTP(w, r)
		return w.Code
	}
	for _, path := range []string{"/v1/blobs/" + digestOf("any"), "/v1/watch", "/v1/experiments?consistency=stale", "/metrics"} {
		if got := status(path, reader); got != http.StatusServiceUnavailable {
			t.Errorf("%s with a new token: %d, want 503", path, got)
		}
	}
	if got := status("/v1/watch", "guess"); got != http.StatusUnauthorized {
		t.Errorf("a wrong token: %d, want 401", got)
	}

	behind, current := httptest.NewServer(s.handler()), httptest.NewServer(leader.handler())
	defer behind.Close()
	defer current.Close()
	client, err := api.New(api.Config{Endpoints: []string{behind.URL, current.URL}, Token: reader})
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	if _, err := client.Reading(api.Stale).Experiments(t.Context()); err != nil {
		t.Errorf("a client of both: %v", err)
	}

	state.Store(snapshot())
	if got := status("/v1/session", reader); got != http.StatusOK {
		t.Errorf("after it has caught up: %d, want 200", got)
	}
}
