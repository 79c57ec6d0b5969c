package server

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"
	"testing"
	"time"

	"golang.org/x/oauth2"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/people"
	"github.com/kelvin-ebm/kelvin/internal/testing/peopletest"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// visitor is a browser: it follows redirects and keeps cookies.
type visitor struct {
	t    *testing.T
	http *http.Client
}

func newVisitor(t *testing.T) *visitor {
	t.Helper()
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	transport := http.DefaultTransport.(*http.Transport).Clone()
	t.Cleanup(transport.CloseIdleConnections)
	return &visitor{t, &http.Client{Jar: jar, Transport: transport}}
}

// do sends a request and returns where it ended, and the answer.
func (b *visitor) do(method, address, body string, header ...string) (at *url.URL, status int, text string) {
	b.t.Helper()
	r, err := http.NewRequestWithContext(b.t.Context(), method, address, strings.NewReader(body))
	if err != nil {
		b.t.Fatal(err)
	}
	for i := 0; i < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	res, err := b.http.Do(r)
	if err != nil {
		b.t.Fatal(err)
	}
	defer res.Body.Close()
	answer, err := io.ReadAll(res.Body)
	if err != nil {
		b.t.Fatal(err)
	}
	return res.Request.URL, res.StatusCode, string(answer)
}

// startWithPeople opens a coordinator whose people sign in at a provider of the test.
func startWithPeople(t *testing.T, b *book) (*tested, *peopletest.Provider) {
	t.Helper()
	idp, err := peopletest.New("kelvin")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(idp.Close)
	idp.URL = strings.Replace(idp.URL, "127.0.0.1", "localhost", 1) // another site for browsers
	idp.Person = map[string]any{"email": "ada@example.org", "groups": []string{"lab"}}
	transport := http.DefaultTransport.(*http.Transport).Clone()
	t.Cleanup(transport.CloseIdleConnections)
	provider, err := people.New(people.Config{Issuer: idp.URL, Client: "kelvin", Roles: map[string]ledger.Scope{"lab": ledger.Operate}, Transport: transport})
	if err != nil {
		t.Fatal(err)
	}
	c := startWith(t, nil, func(o *Options) { o.Audit, o.People = b, People{Provider: provider, Session: time.Hour} })
	c.people.Page = c.url
	c.admin(t) // the cluster has begun
	return c, idp
}

func TestPeopleSignInToThePage(t *testing.T) {
	b := &book{}
	c, idp := startWithPeople(t, b)
	ada, session := newVisitor(t), c.url+"/v1/session"
	if _, status, _ := ada.do("GET", session, ""); status != http.StatusUnauthorized {
		t.Errorf("before signing in: status %d", status)
	}
	at, status, text := ada.do("GET", c.url+"/ui/sign-in?view="+url.QueryEscape("run=moons&token=old"), "")
	if status != http.StatusOK || at.Path != "/ui" || at.Fragment != "run=moons" {
		t.Fatalf("signed in, and is at %s: %d %.200s", at, status, text)
	}
	var who api.Session
	if _, status, text = ada.do("GET", session, ""); json.Unmarshal([]byte(text), &who) != nil || who.Name != "ada@example.org" || who.Scope != api.ScopeOperate || who.Expires.IsZero() {
		t.Errorf("status %d, %s; want ada with the scope operate", status, text)
	}
	// Her experiments are hers, and the audit log names her. Other sites cannot use her session.
	submit := `{"name": "moons", "yaml": "shards: 1", "uid": "0123456789abcdef0123456789abcdef"}`
	if _, status, text := ada.do("POST", c.url+"/v1/experiments", submit, "Sec-Fetch-Site", "cross-site"); status != http.StatusUnauthorized {
		t.Errorf("a request of another site: %d %s", status, text)
	}
	var exp api.Experiment
	if _, status, text := ada.do("POST", c.url+"/v1/experiments", submit, "Sec-Fetch-Site", "same-origin"); status != http.StatusCreated || json.Unmarshal([]byte(text), &exp) != nil || exp.Owner != "ada@example.org" {
		t.Errorf("submit: %d %s", status, text)
	}
	if got, want := b.deeds(t), "ada@example.org: session.begin , done\nada@example.org: experiment.submit moons, done"; got != want {
		t.Errorf("audit log:\n%s\nwant:\n%s", got, want)
	}
	if at, status, text := newVisitor(t).do("GET", strings.Replace(c.url, "127.0.0.1", "localhost", 1)+"/ui/sign-in", ""); status != http.StatusOK || at.Hostname() != "127.0.0.1" {
		t.Errorf("by another name of the coordinator: at %s, %d %.200s", at, status, text)
	}
	// The address to which the provider sent her is of no use in another browser.
	if _, status, text := newVisitor(t).do("GET", c.url+"/ui/signed-in?state=x&code=y", ""); status != http.StatusUnauthorized || !strings.Contains(text, "not begun") {
		t.Errorf("a sign-in of another browser: %d %s", status, text)
	}
	idp.Person = map[string]any{"email": "bob@example.org", "groups": []string{"guests"}}
	if _, status, text := newVisitor(t).do("GET", c.url+"/ui/sign-in", ""); status != http.StatusForbidden || !strings.Contains(text, "No role for bob@example.org") {
		t.Errorf("somebody without a role: %d %s", status, text)
	}
	if _, status, _ := ada.do("DELETE", session, ""); status != http.StatusNoContent {
		t.Errorf("sign out: %d", status)
	}
	if _, status, _ := ada.do("GET", session, ""); status != http.StatusUnauthorized {
		t.Errorf("after signing out: %d", status)
	}
}

// An admin ends the sessions of somebody who has left, also those that have not begun yet, and the tokens of the provider.
func TestSessionsAreEndedFromOutside(t *testing.T) {
	b := &book{}
	c, idp := startWithPeople(t, b)
	admin, ada := c.client(t, c.firstToken(t)), newVisitor(t)
	signIn := func() {
		t.Helper()
		if _, status, text := ada.do("GET", c.url+"/ui/sign-in", ""); status != http.StatusOK {
			t.Fatalf("sign in: %d %.200s", status, text)
		}
	}
	expect := func(what string, want int) {
		t.Helper()
		if _, status, text := ada.do("GET", c.url+"/v1/session", ""); status != want {
			t.Errorf("%s: %d %s, want %d", what, status, text, want)
		}
	}
	signIn()
	token := idp.IDToken(nil)
	if err := admin.SignOut(t.Context(), "bob@example.org"); err != nil {
		t.Fatal(err)
	}
	expect("somebody else is signed out", http.StatusOK)
	for range 2 { // within the same millisecond, or with a clock that was set back
		c.shift(time.Second)
		if err := admin.SignOut(t.Context(), "ada@example.org"); err != nil {
			t.Fatal(err)
		}
		expect("she is signed out", http.StatusUnauthorized)
		if who, err := c.client(t, token).Session(t.Context()); asError(err).Code != api.Unauthorized {
			t.Errorf("with a token that the provider issued before: %+v, %v", who, err)
		}
		signIn()
		expect("she has signed in again", http.StatusOK)
		c.shift(0)
	}
	if got := b.deeds(t); !strings.Contains(got, "bootstrap: session.end ada@example.org, done") {
		t.Errorf("audit log:\n%s\nwant who has ended the sessions of whom", got)
	}
}

func TestASessionEnds(t *testing.T) {
	c, _ := startWithPeople(t, &book{})
	cluster, err := (&call{Server: c.Server, r: &http.Request{}}).cluster()
	if err != nil {
		t.Fatal(err)
	}
	who := people.Person{Name: "ada.lovelace", Scope: ledger.Read, Until: time.Now().Add(time.Hour)}
	secret := seal(cluster, sessionMark, who)
	if got, err := c.client(t, secret).Session(t.Context()); err != nil || got.Name != who.Name {
		t.Errorf("%+v, %v", got, err)
	}
	for name, other := range map[string]string{
		"another scope": strings.Replace(secret, ".read.", ".admin.", 1), "a code": seal(cluster, codeMark, who, "x"), "another cluster": seal([32]byte{1}, sessionMark, who),
	} {
		if got, err := c.client(t, other).Session(t.Context()); asError(err).Code != api.Unauthorized {
			t.Errorf("%s: %+v, %v", name, got, err)
		}
	}
	c.shift(2 * time.Hour)
	if got, err := c.client(t, secret).Session(t.Context()); asError(err).Code != api.Unauthorized {
		t.Errorf("after its end: %+v, %v", got, err)
	}
}

func TestIDTokensAreTokens(t *testing.T) {
	c, idp := startWithPeople(t, &book{})
	if got, err := c.client(t, idp.IDToken(nil)).Session(t.Context()); err != nil || got.Name != "ada@example.org" || got.Scope != api.ScopeOperate {
		t.Errorf("%+v, %v", got, err)
	}
	if _, err := c.client(t, idp.IDToken(map[string]any{"aud": "other"})).Session(t.Context()); asError(err).Code != api.Unauthorized || !strings.Contains(err.Error(), "audience") {
		t.Errorf("for another application: %v", err)
	}
	if _, err := c.client(t, idp.IDToken(map[string]any{"groups": nil})).Session(t.Context()); asError(err).Code != api.Forbidden {
		t.Errorf("without a role: %v", err)
	}
}

// A program on the browser's machine gets a code, which is worth nothing without the text that only the program knows.
func TestAProgramGetsASession(t *testing.T) {
	c, _ := startWithPeople(t, &book{})
	verifier := oauth2.GenerateVerifier()
	b := newVisitor(t)
	b.http.CheckRedirect = func(r *http.Request, _ []*http.Request) error {
		if r.URL.Port() == "1" {
			return http.ErrUseLastResponse
		}
		return nil
	}
	r, err := b.http.Get(c.url + "/ui/sign-in?port=1&challenge=" + oauth2.S256ChallengeFromVerifier(verifier))
	if err != nil {
		t.Fatal(err)
	}
	r.Body.Close()
	back, err := r.Location()
	if err != nil || back.Host != "127.0.0.1:1" {
		t.Fatalf("sent to %v, %v", back, err)
	}
	client, code := c.client(t, ""), back.Query().Get("code")
	if _, err := client.BeginSession(t.Context(), api.SessionCode{Code: code, Verifier: oauth2.GenerateVerifier()}); asError(err).Code != api.Unauthorized {
		t.Errorf("with another text: %v", err)
	}
	session, err := client.BeginSession(t.Context(), api.SessionCode{Code: code, Verifier: verifier})
	if err != nil || session.Name != "ada@example.org" {
		t.Fatalf("%+v, %v", session, err)
	}
	if who, err := c.client(t, session.Secret).Session(t.Context()); err != nil || who.Name != "ada@example.org" {
		t.Errorf("%+v, %v", who, err)
	}
}

// The provider's spelling of an address gets around neither the end of its sessions nor its quota.
func TestAddressesAreComparedWithoutCase(t *testing.T) {
	c, idp := startWithPeople(t, &book{})
	idp.Person["email"] = "Ada.Byron@example.org"
	c.apply(t, ledger.ID{}, ledger.QuotaPut{Quota: ledger.Quota{Owner: "ada.byron@example.org", Experiments: 1}})
	ada := newVisitor(t)
	ada.do("GET", c.url+"/ui/sign-in", "")
	var exp api.Experiment
	_, status, text := ada.do("POST", c.url+"/v1/experiments", `{"name": "moons", "yaml": "shards: 1", "uid": "0123456789abcdef0123456789abcdef"}`)
	if json.Unmarshal([]byte(text), &exp) != nil || exp.Owner != "ada.byron@example.org" {
		t.Errorf("submit: %d %s, want the owner of the quota", status, text)
	}
	if err := c.admin(t).SignOut(t.Context(), "ada.byron@example.org"); err != nil {
		t.Fatal(err)
	}
	for _, want := range []int{http.StatusUnauthorized, http.StatusOK} {
		if _, status, text := ada.do("GET", c.url+"/v1/session", ""); status != want {
			t.Errorf("%d %s, want %d", status, text, want)
		}
		ada.do("GET", c.url+"/ui/sign-in", "")
	}
}

// Two accounts with one address can be told apart in the audit log, whether they use a session or an ID token.
func TestAuditLogHasTheSubject(t *testing.T) {
	b := &book{}
	c, idp := startWithPeople(t, b)
	ada := newVisitor(t)
	ada.do("GET", c.url+"/ui/sign-in", "")
	ada.do("DELETE", c.url+"/v1/tokens/x", "")
	c.call(t, "DELETE", "/v1/tokens/x", idp.IDToken(map[string]any{"sub": "2"}), nil)
	c.call(t, "DELETE", "/v1/tokens/x", c.firstToken(t), nil)
	b.mu.Lock()
	defer b.mu.Unlock()
	var got []string
	for line := range strings.Lines(b.text.String()) {
		var d deed
		if err := json.Unmarshal([]byte(line), &d); err != nil {
			t.Fatal(err)
		}
		got = append(got, d.Action+" "+d.By+" "+d.Subject)
	}
	if want := "session.begin ada@example.org 1, token.revoke ada@example.org 1, token.revoke ada@example.org 2, token.revoke bootstrap "; strings.Join(got, ", ") != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestSessionsWithoutASubjectStayValid(t *testing.T) {
	cluster, text := [32]byte{1}, "ks.616461.operate.2000.5"
	who, _, ok := unseal(cluster, sessionMark, text+"."+signPerson(cluster, text), 0, time.Unix(1000, 0))
	if want := (people.Person{Name: "ada", Scope: ledger.Operate, Begun: time.UnixMilli(5), Until: time.Unix(2000, 0)}); !ok || who != want {
		t.Errorf("%+v, %t; want %+v", who, ok, want)
	}
}

func TestFaultsOfTheProviderAreExplained(t *testing.T) {
	c, idp := startWithPeople(t, &book{})
	if _, _, text := newVisitor(t).do("GET", c.url+"/ui/signed-in?error=invalid_scope", ""); !strings.Contains(text, "--oidc-scopes") {
		t.Errorf("a scope that the client lacks: %s", text)
	}
	if _, _, err := c.people.Provider.Begin(c.url); err != nil { // its addresses are known, its keys not yet
		t.Fatal(err)
	}
	idp.Close()
	if status, text, _ := c.call(t, "GET", "/v1/session", idp.IDToken(nil), nil); status != http.StatusServiceUnavailable {
		t.Errorf("without its keys: %d %s, want 503", status, text)
	}
}
