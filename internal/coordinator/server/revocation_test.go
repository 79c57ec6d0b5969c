package server

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/people"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// promisedBound is the time within which the manual says that a revocation takes effect.
const promisedBound = 30 * time.Second

func TestTheIntervalsKeepThePromisedBound(t *testing.T) {
	if worst := maxStaleness + signOfLife + leaderCheckTimeout; worst >= promisedBound {
		t.Errorf("an idle stream of a coordinator that is cut off ends after %v, want less than %v", worst, promisedBound)
	}
}

// openStream returns the body of a stream, after its first line. Reading it fails after a minute.
func openStream(t *testing.T, c *tested, path, secret string) io.Reader {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, c.url+path, nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Authorization", "Bearer "+secret)
	res, err := http.DefaultTransport.RoundTrip(r)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { res.Body.Close() })
	body := bufio.NewReader(res.Body)
	if line, err := body.ReadString('\n'); err != nil || res.StatusCode != http.StatusOK {
		t.Fatalf("%s: %s, %q, %v", path, res.Status, line, err)
	}
	return body
}

// interrupted is an answer that calls after when its first bytes are written.
type interrupted struct {
	*httptest.ResponseRecorder
	after func()
}

func (w *interrupted) Write(p []byte) (int, error) {
	if w.Body.Len() == 0 {
		defer w.after()
	}
	return w.ResponseRecorder.Write(p)
}

// slowBody is a body that calls before when it is first read.
type slowBody struct {
	io.Reader
	before func()
}

func (b *slowBody) Read(p []byte) (int, error) {
	if b.before != nil {
		b.before()
		b.before = nil
	}
	return b.Reader.Read(p)
}

// eachEnding runs a test for each way in which a secret of the scope operate loses its validity. It has the experiment moons.
func eachEnding(t *testing.T, test func(t *testing.T, c *tested, secret string, end func())) {
	for _, kind := range []string{"token", "session", "ID token"} {
		for _, how := range []string{"revoked", "expired"} {
			t.Run(kind+" "+how, func(t *testing.T) {
				t.Parallel()
				c, idp := startWithPeople(t, &book{})
				admin := c.admin(t)
				submit(t, admin, "moons")
				secret := token(t, admin, api.CreateToken{Name: "ada", Scope: api.ScopeOperate, TTLSeconds: 3600})
				revoke := func() error { return admin.SignOut(t.Context(), "ada@example.org") }
				switch kind {
				case "token":
					revoke = func() error { return admin.RevokeToken(t.Context(), "ada") }
				case "session":
					secret = sessionFor(t, c, "ada@example.org", ledger.Operate)
				case "ID token":
					secret = idp.IDToken(nil)
				}
				test(t, c, secret, func() {
					if how == "expired" {
						c.shift(48 * time.Hour)
					} else if err := revoke(); err != nil {
						t.Error(err)
					}
				})
			})
		}
	}
}

// sessionFor returns a session of an hour, as after a sign-in.
func sessionFor(t *testing.T, c *tested, person string, scope ledger.Scope) (secret string) {
	t.Helper()
	c.until(t, func(st *ledger.State) bool {
		_, cluster, begun := st.Cluster()
		secret = seal(cluster, sessionMark, people.Person{Name: person, Scope: scope, Begun: st.SignedOut(person), Until: time.Now().Add(time.Hour)})
		return begun
	})
	return secret
}

func TestStreamsEndWithTheirToken(t *testing.T) {
	t.Parallel()
	eachEnding(t, func(t *testing.T, c *tested, secret string, end func()) {
		c.work.metrics.add(0)
		watch := openStream(t, c, "/v1/watch", secret)
		metrics := openStream(t, c, "/v1/experiments/moons/metrics?follow=1", secret)
		page := openStream(t, c, dashboard.StreamPath, secret)
		end()
		submit(t, c.admin(t), "afterwards")
		c.work.metrics.add(1)
		for later, stream := range map[string]io.Reader{"afterwards": watch, `"step":1`: metrics} {
			if rest, err := io.ReadAll(stream); err != nil || strings.Contains(string(rest), later) {
				t.Errorf("a stream ends with %v after %s, want an end without %s", err, rest, later)
			}
		}
		if rest, err := io.ReadAll(page); err != nil || !strings.Contains(string(rest), "event: refused") {
			t.Errorf("the page's stream ends with %v after %s, want it refused", err, rest)
		}
	})
}

func TestTransfersEndWithTheirToken(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	content := strings.Repeat("weights ", 1<<15)
	serve := func(c *tested, w http.ResponseWriter, r *http.Request, secret string) {
		r.Header.Set("Authorization", "Bearer "+secret)
		c.handler().ServeHTTP(w, r)
	}
	t.Run("a download", func(t *testing.T) {
		eachEnding(t, func(t *testing.T, c *tested, secret string, end func()) {
			w := &interrupted{httptest.NewRecorder(), end}
			serve(c, w, httptest.NewRequest("GET", "/v1/blobs/"+c.put(t, content).String(), nil), secret)
			if w.Code != http.StatusOK || w.Body.Len() == 0 || w.Body.Len() >= len(content) {
				t.Errorf("status %d with %d of %d bytes, want it broken off", w.Code, w.Body.Len(), len(content))
			}
		})
	})
	for _, tc := range []struct{ name, method, path, body string }{
		{"an upload", "PUT", "/v1/blobs/" + digestOf(content), content},
		{"a change with a slow body", "PATCH", "/v1/experiments/moons", `{"desired": "cancel"}`},
	} {
		t.Run(tc.name, func(t *testing.T) {
			eachEnding(t, func(t *testing.T, c *tested, secret string, end func()) {
				w, r := httptest.NewRecorder(), httptest.NewRequest(tc.method, tc.path, &slowBody{strings.NewReader(tc.body), end})
				r.ContentLength = int64(len(tc.body))
				if serve(c, w, r, secret); w.Code != http.StatusUnauthorized {
					t.Errorf("%d %s, want 401", w.Code, w.Body)
				}
			})
		})
	}
}

// assigning is work that calls before, and then has an assignment.
type assigning struct {
	*pretended
	before func(ctx context.Context)
}

func (a assigning) Ask(ctx context.Context, ask api.Ask) (api.Assignment, bool, error) {
	a.before(ctx)
	return a.pretended.Ask(ctx, ask)
}

func TestAWaitingReplicaGetsNoWorkAfterARevocation(t *testing.T) {
	t.Parallel()
	var c *tested
	c = startWith(t, nil, func(o *Options) {
		o.Work = assigning{o.Work.(*pretended), func(ctx context.Context) {
			if _, err := c.node.Apply(t.Context(), ledger.ID{}, ledger.TokenRevoke{Name: "gpus"}); err != nil {
				t.Error(err)
			}
			if <-ctx.Done(); ctx.Err() != context.Canceled {
				t.Errorf("the wait ends with %v, want it cancelled", ctx.Err())
			}
		}}
	})
	secret := token(t, c.admin(t), api.CreateToken{Name: "gpus", Scope: api.ScopeJoin})
	if status, answer, _ := c.call(t, "POST", "/v1/pool/ask", secret, api.Ask{ID: "r0"}); status != http.StatusUnauthorized {
		t.Errorf("%d %s, want 401", status, answer)
	}
}

// answeredByAnyone has paths that a follower answers from its own state, for a token of the scope admin.
func answeredByAnyone(blob string) []string {
	return []string{"/v1/experiments?consistency=stale", "/v1/blobs/" + digestOf(blob), "/v1/session", "/v1/debug", "/metrics"}
}

// A follower that has lost the others refuses every token, until the recovery of docs/operations/recovery.md makes it a cluster of its own.
func TestACoordinatorThatIsCutOffAcceptsNoTokenUntilItIsRecovered(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	all, first := startThree(t)
	leader, follower := all[first], all[(first+1)%3]
	admin := leader.admin(t)
	submit(t, admin, "moons")
	rows := strings.Repeat("1,2\n", 1<<15)
	leader.put(t, rows)
	revoked := token(t, admin, api.CreateToken{Name: "revoked", Scope: api.ScopeAdmin})
	if err := admin.RevokeToken(t.Context(), "revoked"); err != nil {
		t.Fatal(err)
	}
	secret := token(t, admin, api.CreateToken{Name: "ada", Scope: api.ScopeAdmin})
	follower.until(t, knowsToken("ada"))
	for _, path := range answeredByAnyone(rows) {
		if status, answer, _ := follower.call(t, "GET", path, secret, nil); status != http.StatusOK {
			t.Errorf("%s with a quorum: %d %s", path, status, answer)
		}
	}
	download := &interrupted{httptest.NewRecorder(), func() {
		for _, c := range []*tested{leader, all[(first+2)%3]} {
			if err := c.node.Close(); err != nil {
				t.Error(err)
			}
		}
		// A leader that closes may hand over to the follower. Its lease then ends by raft's clock, which shift does not move.
		for late := time.Now().Add(20 * time.Second); ; time.Sleep(5 * time.Millisecond) {
			if name, _ := follower.node.Leader(); name != follower.name && !follower.node.Leads() {
				break
			}
			if time.Now().After(late) {
				t.Fatal("the follower still leads after 20 seconds without a quorum")
			}
		}
		follower.shift(promisedBound)
	}}
	r := httptest.NewRequest("GET", "/v1/blobs/"+digestOf(rows), nil)
	r.Header.Set("Authorization", "Bearer "+secret)
	if follower.handler().ServeHTTP(download, r); download.Code != http.StatusOK || download.Body.Len() >= len(rows) {
		t.Errorf("a download in progress: status %d with %d of %d bytes, want it broken off", download.Code, download.Body.Len(), len(rows))
	}
	for _, path := range append(answeredByAnyone(rows), "/v1/watch", "/v1/experiments") {
		if status, answer, _ := follower.call(t, "GET", path, secret, nil); status != http.StatusServiceUnavailable {
			t.Errorf("%s without a quorum: %d %.200s, want 503", path, status, answer)
		}
	}
	if status, _, _ := follower.call(t, "GET", "/livez", "", nil); status != http.StatusOK {
		t.Errorf("/livez without a quorum: %d", status)
	}

	dir, peer := filepath.Dir(follower.tokenFile), follower.node.Address()
	if err := follower.node.Close(); err != nil {
		t.Fatal(err)
	}
	peers := fmt.Sprintf(`[{"id": %q, "address": %q}]`, follower.name, peer)
	if err := os.WriteFile(filepath.Join(dir, "raft", "peers.json"), []byte(peers), 0o600); err != nil {
		t.Fatal(err)
	}
	recovered := start(t, func(cfg *consensus.Config) { cfg.Name, cfg.DataDir, cfg.Peer.Listen = follower.name, dir, peer })
	leading(t, []*tested{recovered})
	submit(t, recovered.client(t, secret), "afterwards")
	for _, path := range answeredByAnyone(rows) {
		for shown, want := range map[string]int{secret: http.StatusOK, revoked: http.StatusUnauthorized} {
			if status, answer, _ := recovered.call(t, "GET", path, shown, nil); status != want {
				t.Errorf("%s after the recovery: %d %.200s, want %d", path, status, answer, want)
			}
		}
	}
}

// A follower that hears the leader but has not got the entry of a revocation must not rely on its own state.
func TestAFollowerThatMissedARevocationDoesNotAcceptTheToken(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	all, first := startThree(t)
	leader, follower := all[first], all[(first+1)%3]
	admin := leader.admin(t)
	secret := token(t, admin, api.CreateToken{Name: "ada", Scope: api.ScopeRead})
	var state atomic.Pointer[ledger.State]
	leader.until(t, func(now *ledger.State) bool {
		old, err := ledger.Restore(now.Snapshot())
		state.Store(old)
		return err == nil
	})
	if err := admin.RevokeToken(t.Context(), "ada"); err != nil {
		t.Fatal(err)
	}
	s, err := New(Options{Name: "b", Node: restarted{follower.node, &state}, Work: follower.work, Check: pretend, TokenFile: filepath.Join(t.TempDir(), "token")})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for _, tc := range []struct {
		path, secret string
		want         int
	}{
		{"/v1/experiments?consistency=stale", secret, http.StatusUnauthorized},
		{"/v1/experiments?consistency=stale", leader.firstToken(t), http.StatusOK}, // the leader answers
		{"/metrics", secret, http.StatusServiceUnavailable},
	} {
		t.Run(tc.path, func(t *testing.T) {
			w, r := httptest.NewRecorder(), httptest.NewRequestWithContext(t.Context(), "GET", tc.path, nil)
			r.Header.Set("Authorization", "Bearer "+tc.secret)
			if s.handler().ServeHTTP(w, r); w.Code != tc.want {
				t.Errorf("%d %s, want %d", w.Code, w.Body, tc.want)
			}
		})
	}
}

// belowAnOldLeader is a follower whose leader has no readIndexPath.
type belowAnOldLeader struct{ Node }

func (belowAnOldLeader) Leads() bool { return false }

func (belowAnOldLeader) Forward(w http.ResponseWriter, _ *http.Request) error {
	w.WriteHeader(http.StatusNotFound)
	return nil
}

func TestAFollowerRefusesALeaderThatIsTooOld(t *testing.T) {
	s := &Server{node: belowAnOldLeader{}}
	if _, err := s.askReadIndex(t.Context()); err == nil || !strings.Contains(err.Error(), "replace them together") {
		t.Errorf("%v, want the step of the upgrade", err)
	}
}
