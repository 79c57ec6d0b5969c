package server

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func TestScopes(t *testing.T) {
	for _, tc := range []struct {
		has, need ledger.Scope
		want      bool
	}{
		{ledger.Read, ledger.Read, true},
		{ledger.Read, ledger.Operate, false},
		{ledger.Operate, ledger.Read, true},
		{ledger.Operate, ledger.Admin, false},
		{ledger.Admin, ledger.Operate, true},
		{ledger.Admin, ledger.Join, true},
		{ledger.Operate, ledger.Join, false},
		{ledger.Join, ledger.Join, true},
		{ledger.Join, ledger.Read, false},
		{ledger.Join, ledger.Admin, false},
	} {
		c := &call{Server: &Server{}, route: &route{scope: tc.need, path: "/v1/x"}, token: ledger.Token{Scope: tc.has}}
		if got := c.authorize() == nil; got != tc.want {
			t.Errorf("a token of scope %v where %v is needed: allowed %v, want %v", tc.has, tc.need, got, tc.want)
		}
	}
}

func TestExperimentsOfAToken(t *testing.T) {
	for _, tc := range []struct {
		pattern, name string
		want          bool
	}{
		{"", "moons", true}, {"moons", "moons", true}, {"moons", "moons2", false}, {"moons*", "moons2", true}, {"moons*", "moons", true},
		{"moons*", "moon", false}, {"*", "x", true},
	} {
		c := &call{token: ledger.Token{Experiments: tc.pattern}}
		if got := c.may(tc.name); got != tc.want {
			t.Errorf("%q for %q: %v, want %v", tc.pattern, tc.name, got, tc.want)
		}
	}
}

func TestTokenExpires(t *testing.T) {
	c := start(t, nil)
	client := c.admin(t)
	secret := token(t, client, api.CreateToken{Name: "short", Scope: "read", TTLSeconds: 3600})
	if _, err := c.client(t, secret).Experiments(t.Context()); err != nil {
		t.Fatal(err)
	}
	c.shift(time.Hour)
	if _, err := c.client(t, secret).Experiments(t.Context()); asError(err).Code != api.Unauthorized {
		t.Errorf("after it expired: %v, want it not known", err)
	}
	if _, err := client.Experiments(t.Context()); err != nil {
		t.Errorf("one that never expires: %v", err)
	}
}

// If two clients exchange the first token at the same time, the second exchange makes the first invalid, which must not use up the first
// token.
func TestAVoidTokenUsesNothingUp(t *testing.T) {
	c := start(t, nil)
	client := c.admin(t)
	var traded [2]ledger.Token
	for i := range traded {
		if _, err := client.Bootstrap(t.Context()); err != nil {
			t.Fatal(err)
		}
		c.until(t, func(st *ledger.State) bool { traded[i], _ = st.Token(adminToken); return true })
	}
	for i, stands := range []bool{true, false} {
		(&call{Server: c.Server, r: httptest.NewRequestWithContext(t.Context(), "GET", "/", nil), token: traded[i]}).traded()
		c.until(t, func(st *ledger.State) bool {
			if _, there := st.Token(firstToken); there != stands {
				t.Errorf("after a request that began with token %d: the first one stands: %v, want %v", i+1, there, stands)
			}
			return true
		})
	}
}

// The last token that can create others is never lost, even if two users revoke tokens at the same time.
func TestTheLastAdminTokensAreNotRevokedTogether(t *testing.T) {
	c := start(t, nil)
	token(t, c.admin(t), api.CreateToken{Name: "a", Scope: "admin"})
	client := c.client(t, token(t, c.admin(t), api.CreateToken{Name: "for-today", Scope: "admin", TTLSeconds: 3600}))
	if err := client.RevokeToken(t.Context(), firstToken); err != nil {
		t.Fatal(err)
	}
	pair := []string{"a", "b"}
	for round := range 10 {
		for _, name := range pair { // the revoked one
			_, _ = client.CreateToken(t.Context(), api.CreateToken{Name: name, Scope: "admin"})
		}
		var both sync.WaitGroup
		for _, name := range pair {
			both.Go(func() { _ = client.RevokeToken(t.Context(), name) })
		}
		both.Wait()
		left, err := client.Tokens(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if len(left.Items) != 2 {
			t.Fatalf("round %d: %d tokens are left, want one that lasts and the one for today", round, len(left.Items))
		}
	}
}

// TestBootstrap: the first token is in a file for its owner alone, and is traded until what it was
// traded for is used.
func TestBootstrap(t *testing.T) {
	c := start(t, nil)
	first := c.firstToken(t)
	if info, err := os.Stat(c.tokenFile); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the token's file: %v, %v, want mode 0600", info.Mode(), err)
	}
	if status, answer, _ := c.call(t, "POST", "/v1/tokens/bootstrap", "", nil); status != 401 {
		t.Errorf("from the same machine, without a proof: %d %s, want 401", status, answer)
	}
	if status, answer, _ := c.call(t, "POST", "/v1/tokens/bootstrap", "guess", nil); status != 401 {
		t.Errorf("with another token: %d %s, want 401", status, answer)
	}
	out, err := c.client(t, first).Bootstrap(t.Context())
	if err != nil || out.Scope != api.ScopeAdmin || out.Secret == first {
		t.Fatalf("%+v, %v, want a new token of scope admin", out, err)
	}
	lost := out
	if out, err = c.client(t, first).Bootstrap(t.Context()); err != nil || out.Secret == lost.Secret {
		t.Fatalf("again, as after a lost answer: %+v, %v, want another secret", out, err)
	}
	if _, err := c.client(t, lost.Secret).Tokens(t.Context()); asError(err).Code != api.Unauthorized {
		t.Errorf("the secret that was lost: %v, want it void", err)
	}
	tokens, err := c.client(t, out.Secret).Tokens(t.Context())
	if err != nil || len(tokens.Items) != 1 {
		t.Errorf("tokens %+v, %v, want one", tokens.Items, err)
	}
	if _, err := c.client(t, first).Tokens(t.Context()); asError(err).Code != api.Unauthorized {
		t.Errorf("the first token still opens after that which it was traded for: %v", err)
	}
	if _, err := c.client(t, "").Bootstrap(t.Context()); asError(err).Code != api.Conflict {
		t.Errorf("once it was used: %v, want a conflict", err)
	}
}

// TestBootstrapBeforeTheFirstToken: a leader that has not created the token yet answers that the client should try again, not that it was
// exchanged.
func TestBootstrapBeforeTheFirstToken(t *testing.T) {
	c := start(t, nil)
	first := c.firstToken(t)
	if out, err := c.node.Apply(t.Context(), ledger.ID{}, ledger.TokenRevoke{Name: firstToken}); err != nil || out.Err != nil {
		t.Fatal(err, out.Err)
	}
	status, answer, header := c.call(t, "POST", "/v1/tokens/bootstrap", first, nil)
	if status != http.StatusServiceUnavailable || codeOf(t, answer) != api.Unavailable || header.Get("Retry-After") == "" {
		t.Errorf("%d %s, want 503 and when to ask again", status, answer)
	}
	impatient, err := api.New(api.Config{Endpoints: []string{c.url}, Patience: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer impatient.Close()
	if _, err := impatient.Bootstrap(t.Context()); asError(err).Code != api.Unavailable {
		t.Errorf("the owner without a token: %v, want to ask again", err)
	}
}

// TestJoinTokenIsUsedUp: two processes use up a token for two, and continue with their credentials.
func TestJoinTokenIsUsedUp(t *testing.T) {
	c := start(t, nil)
	client := c.admin(t)
	secret := token(t, client, api.CreateToken{Name: "two", Scope: "join", Uses: 2})
	for id := range 2 {
		replica := c.client(t, secret)
		for range 3 {
			if _, ok, err := replica.Ask(t.Context(), api.Ask{ID: fmt.Sprint(id), Incarnation: 9}); err != nil || !ok {
				t.Fatalf("replica %d: %v", id, err)
			}
		}
		if _, err := replica.Experiments(t.Context()); asError(err).Code != api.Unauthorized && asError(err).Code != api.Forbidden {
			t.Errorf("a replica sees experiments: %v", err)
		}
	}
	if _, _, err := c.client(t, secret).Ask(t.Context(), api.Ask{ID: "3"}); asError(err).Code != api.Unauthorized {
		t.Errorf("a third replica: %v, want the token used up", err)
	}
	tokens, err := client.Tokens(t.Context())
	if err != nil || len(tokens.Items) != 2 || !tokens.Items[1].Spent || tokens.Items[1].Uses != 0 {
		t.Errorf("tokens %+v, %v, want the second spent", tokens.Items, err)
	}
}

func TestTheReplicasOfAProcessAreOneUseOfAToken(t *testing.T) {
	c := start(t, nil)
	secret := token(t, c.admin(t), api.CreateToken{Name: "once", Scope: "join", Uses: 1})
	shared := c.client(t, secret)
	// The last card shows the token instead of the credential, as all do that ask at the same moment.
	for card, client := range []*api.Client{shared, shared, c.client(t, secret)} {
		id := fmt.Sprint("pod-", card)
		if _, ok, err := client.Ask(t.Context(), api.Ask{ID: id, Process: "pod", Incarnation: 9}); err != nil || !ok {
			t.Fatalf("%s asks: %v", id, err)
		}
		if err := shared.Renew(t.Context(), id, 9); err != nil {
			t.Errorf("%s renews: %v", id, err)
		}
	}
	for _, tc := range []struct {
		client *api.Client
		ask    api.Ask
		want   api.Code
	}{
		{shared, api.Ask{ID: "pod-0", Process: "pod", Incarnation: 10}, api.Forbidden},
		{shared, api.Ask{ID: "other-0", Process: "other", Incarnation: 9}, api.Forbidden},
		{shared, api.Ask{ID: "other-0", Process: "pod", Incarnation: 9}, api.Invalid},
		{shared, api.Ask{ID: "pod-256", Process: "pod", Incarnation: 9}, api.Invalid},
		{shared, api.Ask{ID: "pod-01", Process: "pod", Incarnation: 9}, api.Invalid},
		{c.client(t, secret), api.Ask{ID: "pod-0", Process: "pod", Incarnation: 10}, api.Unauthorized},
	} {
		if _, _, err := tc.client.Ask(t.Context(), tc.ask); err == nil || asError(err).Code != tc.want {
			t.Errorf("%+v: %v, want %s", tc.ask, err, tc.want)
		}
	}
}

// hangsUp is the context of a client that disconnects when its command is sent to the ledger, which asks for the deadline at that moment.
type hangsUp struct {
	context.Context
	away context.CancelFunc
}

func (h hangsUp) Deadline() (time.Time, bool) {
	h.away()
	return time.Time{}, false
}

// If the connection of a replica breaks while the use of its token is written, it sends the token again, and that counts as the same use.
func TestAUseOfATokenCountsOnceWhoeverHangsUp(t *testing.T) {
	c := start(t, nil)
	secret := token(t, c.admin(t), api.CreateToken{Name: "two", Scope: "join", Uses: 2})
	var two ledger.Token
	c.until(t, func(st *ledger.State) bool { two, _ = st.Token("two"); return true })
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	in := api.Ask{ID: "r0", Incarnation: 9}
	asks := &call{Server: c.Server, route: &route{where: onLeader}, token: two, r: httptest.NewRequestWithContext(hangsUp{ctx, cancel}, "POST", "/v1/pool/ask", nil)}
	_ = asks.useToken(in) // the answer is lost
	c.until(t, func(st *ledger.State) bool { now, _ := st.Token("two"); return now.Uses == 1 })
	for _, id := range []string{"r0", "r1"} {
		in.ID = id
		if _, _, err := c.client(t, secret).Ask(t.Context(), in); err != nil {
			t.Errorf("replica %s: %v, want a token for two to let it in", id, err)
		}
	}
}

// It is open whether a use was counted that a leader wrote while it lost its place: the replica continues with its credential, which
// uses up nothing.
func TestAUseOfATokenThatMayBeCountedLetsIn(t *testing.T) {
	c := start(t, nil)
	token(t, c.admin(t), api.CreateToken{Name: "once", Scope: "join", Uses: 1})
	var once ledger.Token
	c.until(t, func(st *ledger.State) bool { once, _ = st.Token("once"); return true })
	if err := c.node.Close(); err != nil { // later commits have an uncertain result
		t.Fatal(err)
	}
	w := httptest.NewRecorder()
	asks := &call{Server: c.Server, route: &route{where: here}, token: once, w: w, r: httptest.NewRequestWithContext(t.Context(), "POST", "/v1/pool/ask", nil)}
	if err := asks.admit(api.Ask{ID: "r0", Incarnation: 9}); asError(err).Code != api.Timeout || w.Header().Get(api.CredentialHeader) == "" {
		t.Errorf("%v, credential %q, want to hear that it is uncertain, and a credential", err, w.Header().Get(api.CredentialHeader))
	}
}

// patient never has work. It records how long requests may wait.
type patient struct {
	*pretended
	waits []time.Duration
}

func (p *patient) Ask(ctx context.Context, _ api.Ask) (api.Assignment, bool, error) {
	until, _ := ctx.Deadline()
	p.waits = append(p.waits, time.Until(until))
	return api.Assignment{}, false, nil
}

// The use of a join token is counted permanently, so the replica must soon get its credential. That comes with the answer, which is lost if
// the leader dies.
func TestTheFirstAnswerToAJoinTokenComesSoon(t *testing.T) {
	c := start(t, nil)
	secret := token(t, c.admin(t), api.CreateToken{Name: "once", Scope: "join", Uses: 1})
	work := &patient{pretended: c.work}
	s, err := New(Options{Name: "a", Node: c.node, Work: work, Check: pretend, TokenFile: c.tokenFile})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for range 2 {
		r := httptest.NewRequestWithContext(t.Context(), "POST", "/v1/pool/ask", strings.NewReader(`{"id": "r1", "incarnation": "5", "device": "", "platform": ""}`))
		r.Header.Set("Authorization", "Bearer "+secret)
		w := httptest.NewRecorder()
		if s.handler().ServeHTTP(w, r); w.Code != http.StatusNoContent || w.Header().Get(api.CredentialHeader) == "" {
			t.Fatalf("%d %s, want nothing yet, and a credential", w.Code, w.Body)
		}
		secret = w.Header().Get(api.CredentialHeader)
	}
	if work.waits[0] > time.Second || work.waits[1] < longPoll/2 {
		t.Errorf("waits for %v, want a second at most and then %v", work.waits, longPoll)
	}
}

// TestCredentialOfAToken: the limits of a join token, and its revocation, also apply to the credentials of its replicas.
func TestCredentialOfAToken(t *testing.T) {
	c := start(t, nil)
	client := c.admin(t)
	secret := token(t, client, api.CreateToken{Name: "some", Scope: "join", Experiments: "moons*", Uses: 1})
	ask := func(shown string, in api.Ask) (status int, credential string) {
		status, _, header := c.call(t, "POST", "/v1/pool/ask", shown, in)
		return status, header.Get(api.CredentialHeader)
	}
	in := api.Ask{ID: "r1", Incarnation: 5, Experiment: "moons-a"}
	status, shown := ask(secret, in)
	if status != 200 || shown == "" {
		t.Fatalf("status %d, credential %q", status, shown)
	}
	for name, change := range map[string]func(*api.Ask){
		"for another experiment":       func(a *api.Ask) { a.Experiment = "sun" },
		"for any experiment":           func(a *api.Ask) { a.Experiment = "" },
		"by another replica":           func(a *api.Ask) { a.ID = "r2" },
		"by another process of its id": func(a *api.Ask) { a.Incarnation++ },
	} {
		other := in
		change(&other)
		if status, fresh := ask(shown, other); status != 403 || fresh != "" {
			t.Errorf("%s: %d, credential %q, want 403", name, status, fresh)
		}
	}
	if status, fresh := ask(secret, in); status != 200 || fresh == "" {
		t.Errorf("the same process with the token that it used up, as after a lost answer: %d, credential %q", status, fresh)
	}
	status, shown = ask(shown, in)
	if status != 200 || shown == "" {
		t.Fatalf("with the credential: %d, renewed %q", status, shown)
	}
	working := func(shown string, id string) (status int, credential string) {
		status, _, header := c.call(t, "POST", "/v1/pool/preparing", shown, api.Preparing{ID: id, Incarnation: 5})
		return status, header.Get(api.CredentialHeader)
	}
	if status, fresh := working(shown, "r1"); status != 204 || fresh == "" {
		t.Errorf("at work: %d, credential %q, want it renewed", status, fresh)
	}
	if status, fresh := working(shown, "r2"); status != 403 || fresh != "" {
		t.Errorf("at work, by another replica: %d, credential %q, want 403", status, fresh)
	}
	if status, fresh := working(secret, "r1"); status != 204 || fresh != "" {
		t.Errorf("at work, with the token itself: %d, credential %q, want none: it counts who asks", status, fresh)
	}
	if err := client.RevokeToken(t.Context(), "some"); err != nil {
		t.Fatal(err)
	}
	token(t, client, api.CreateToken{Name: "some", Scope: "join"}) // a different token of the same name
	if status, fresh := working(shown, "r1"); status != 403 || fresh != "" {
		t.Errorf("at work, after the token was revoked: %d, credential %q, want 403", status, fresh)
	}
	if status, fresh := ask(shown, in); status != 401 || fresh != "" {
		t.Errorf("after the token was revoked: %d, credential %q, want 401", status, fresh)
	}
}

func TestCredential(t *testing.T) {
	now := time.Now()
	cluster := [32]byte{1}
	want := process{"a.b", 1 << 63, "0123", "moons.*"}
	good := newCredential(cluster, want, now)
	if got, ok := credential(cluster, good, now); !ok || got != want {
		t.Errorf("a fresh credential is %+v, %v, want %+v", got, ok, want)
	}
	if _, ok := credential(cluster, good, now.Add(credentialLife)); ok {
		t.Error("an old one is taken")
	}
	if _, ok := credential([32]byte{2}, good, now); ok {
		t.Error("one of another cluster is taken")
	}
	for i := range good {
		bad := []byte(good)
		bad[i] ^= 1
		if _, ok := credential(cluster, string(bad), now); ok {
			t.Errorf("one with another byte %d is taken", i)
		}
	}
	if _, ok := credential([32]byte{}, newCredential([32]byte{}, process{}, now), now); ok {
		t.Error("one of a cluster without a secret is taken")
	}
}

func TestRates(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRates(time.Now)
		for range rateBurst {
			if _, ok := r.take("a"); !ok {
				t.Fatal("refused within the burst")
			}
		}
		wait, ok := r.take("a")
		if ok || wait <= 0 || wait > time.Second/ratePerSec {
			t.Errorf("after the burst: wait %v, %v, want up to %v", wait, ok, time.Second/ratePerSec)
		}
		if _, ok := r.take("b"); !ok {
			t.Error("one pays for the other")
		}
		time.Sleep(time.Second)
		n := 0
		for ok := true; ok; n++ {
			_, ok = r.take("a")
		}
		if n-1 != ratePerSec {
			t.Errorf("%d requests after a second, want %d", n-1, ratePerSec)
		}
		for i := range 2 * manyBuckets {
			r.take(fmt.Sprint(i))
			time.Sleep(time.Second / ratePerSec)
		}
		if len(r.buckets) > manyBuckets {
			t.Errorf("%d buckets are kept, want at most %d", len(r.buckets), manyBuckets)
		}
	})
}

// TestTooManyRequests: a client with too many requests has to wait, with or without a token.
func TestTooManyRequests(t *testing.T) {
	c := start(t, nil)
	secret := c.firstToken(t)
	frozen := time.Now()
	c.rates.now = func() time.Time { return frozen }
	for range rateBurst {
		c.rates.take("token " + firstToken)
		c.rates.take("address 127.0.0.1")
	}
	for _, secret := range []string{secret, "guess"} {
		status, answer, header := c.call(t, "GET", "/v1/experiments", secret, nil)
		if status != http.StatusTooManyRequests || codeOf(t, answer) != api.Unavailable || header.Get("Retry-After") == "" {
			t.Errorf("status %d, Retry-After %q, %s, want 429", status, header.Get("Retry-After"), answer)
		}
	}
	if status, _, _ := c.call(t, "GET", "/livez", "", nil); status != 200 {
		t.Errorf("a probe gets %d, want 200", status)
	}
}

// TestNoSecretIsLogged goes through everything that has a secret.
func TestNoSecretIsLogged(t *testing.T) {
	c := start(t, nil)
	first := c.firstToken(t)
	client := c.client(t, first)
	secrets := []string{first, "secret-of-the-experiment", "guess-of-a-token"}
	made := token(t, client, api.CreateToken{Name: "x", Scope: "join", Uses: 1})
	secrets = append(secrets, made)
	if _, _, err := c.client(t, made).Ask(t.Context(), api.Ask{ID: "r"}); err != nil {
		t.Fatal(err)
	}
	_, _, header := c.call(t, "POST", "/v1/pool/ask", first, api.Ask{ID: "s"})
	secrets = append(secrets, header.Get(api.CredentialHeader))
	c.call(t, "GET", "/v1/experiments?token="+first, "guess-of-a-token", nil)
	c.call(t, "POST", "/v1/tokens", first, `{"name": "`+first+`"`)
	c.work.panic(true)
	_, _ = client.Submit(t.Context(), api.Submit{Name: "moons", YAML: "shards: 1"})
	out, err := client.Bootstrap(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	secrets = append(secrets, out.Secret)
	_, _ = c.client(t, out.Secret).Experiments(t.Context())

	text := c.log.String()
	for _, s := range secrets {
		if s == "" || strings.Contains(text, s) {
			t.Errorf("%q is in the log, or was not made", s)
		}
	}
	for _, want := range []string{"token=admin", "status=401", "panic in a request", `route="GET /v1/experiments"`} {
		if !strings.Contains(text, want) {
			t.Errorf("the log has no %s", want)
		}
	}
}

// Metrics contain the names of experiments, so they need a token for all experiments, unless the coordinator has OpenMetrics.
func TestWhoMayReadMetrics(t *testing.T) {
	c := start(t, nil)
	client := c.admin(t)
	secrets := map[string]string{"": ""}
	for name, create := range map[string]api.CreateToken{
		"all":  {Name: "all", Scope: "read"},
		"ada":  {Name: "ada", Scope: "read", Experiments: "ada-*"},
		"gpus": {Name: "gpus", Scope: "join"},
	} {
		made, err := client.CreateToken(t.Context(), create)
		if err != nil {
			t.Fatal(err)
		}
		secrets[name] = made.Secret
	}
	for name, want := range map[string]int{"all": 200, "ada": 403, "gpus": 403, "": 401} {
		if status, answer, _ := c.call(t, "GET", "/metrics", secrets[name], nil); status != want {
			t.Errorf("token %q: %d %s, want %d", name, status, answer, want)
		}
	}
	open, err := New(Options{Name: "a", Node: c.node, Work: c.work, Check: pretend, TokenFile: "unused", OpenMetrics: true})
	if err != nil {
		t.Fatal(err)
	}
	defer open.Close()
	for path, want := range map[string]int{"/metrics": 200, "/v1/experiments": 401} {
		answer := httptest.NewRecorder()
		open.handler().ServeHTTP(answer, httptest.NewRequest("GET", path, nil))
		if answer.Code != want {
			t.Errorf("%s with open metrics: %d %s, want %d", path, answer.Code, answer.Body, want)
		}
	}
}

// TestPanic: a panic only ends its own request.
func TestPanic(t *testing.T) {
	c := start(t, nil)
	secret := c.firstToken(t)
	client := c.client(t, secret)
	submit(t, client, "moons")
	c.work.panic(true)
	if _, err := client.Experiments(t.Context()); asError(err).Code != api.Internal {
		t.Errorf("%v, want an internal error", err)
	}
	c.work.panic(false)
	if _, err := client.Experiments(t.Context()); err != nil {
		t.Errorf("afterwards: %v", err)
	}
	_, answer, _ := c.call(t, "GET", "/metrics", secret, nil)
	if !strings.Contains(string(answer), "kelvin_http_panics_total 1") {
		t.Error("the panic was not counted")
	}
}
