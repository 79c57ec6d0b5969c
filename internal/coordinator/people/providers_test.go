package people_test

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/people"
)

type claims = map[string]any

const issuer = "https://sso.example.org"

// fake is a transport that answers as an identity provider, with a clock of its own.
type fake struct {
	t            *testing.T
	now          time.Time
	keys         []*ecdsa.PrivateKey // published; the first one signs in the code flow
	cacheControl string
	status       map[string]int // by path, instead of the usual answer
	asked        map[string]int // by path
	inToken      claims
	inUserInfo   claims
	query        url.Values // of the last sign-in
}

func newKey(t *testing.T) *ecdsa.PrivateKey {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return key
}

func newFake(t *testing.T, scopes ...string) (*fake, *people.Provider) {
	t.Helper()
	f := &fake{t: t, now: time.Unix(1_800_000_000, 0), keys: []*ecdsa.PrivateKey{newKey(t)}, status: map[string]int{}, asked: map[string]int{}}
	p, err := people.New(people.Config{Issuer: issuer, Client: "kelvin", Scopes: scopes, Transport: f, Now: func() time.Time { return f.now },
		Roles: map[string]ledger.Scope{"admins": ledger.Admin, people.Everybody: ledger.Read}})
	if err != nil {
		t.Fatal(err)
	}
	return f, p
}

func with(c, more claims) claims {
	c = maps.Clone(c)
	maps.Copy(c, more)
	return c
}

var ada = claims{"email": "ada@example.org", "groups": []string{"admins"}}

func (f *fake) token(key *ecdsa.PrivateKey, kind jose.ContentType, c claims) string {
	signer, err1 := jose.NewSigner(jose.SigningKey{Algorithm: jose.ES256, Key: key}, new(jose.SignerOptions).WithType(kind))
	payload, err2 := json.Marshal(with(claims{"iss": issuer, "aud": "kelvin", "sub": "u1", "iat": f.now.Unix(), "exp": f.now.Unix() + 300}, c))
	signed, err3 := signer.Sign(payload)
	text, err4 := signed.CompactSerialize()
	if err := errors.Join(err1, err2, err3, err4); err != nil {
		f.t.Fatal(err)
	}
	return text
}

func (f *fake) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", f.cacheControl)
	f.asked[r.URL.Path]++
	var body any
	switch path := r.URL.Path; {
	case f.status[path] != 0:
		w.WriteHeader(f.status[path])
	case path == "/keys":
		keys := []any{claims{"kty": "of the future"}}
		for _, key := range f.keys {
			keys = append(keys, jose.JSONWebKey{Key: key.Public()})
		}
		body = claims{"keys": keys}
	case path == "/token":
		body = claims{"access_token": "access", "token_type": "Bearer", "id_token": f.token(f.keys[0], "JWT", with(claims{"nonce": f.query.Get("nonce")}, f.inToken))}
	case path == "/userinfo" && r.Header.Get("Authorization") == "Bearer access":
		body = with(claims{"sub": "u1"}, f.inUserInfo)
	default:
		body = claims{"issuer": issuer, "authorization_endpoint": issuer + "/authorize", "token_endpoint": issuer + "/token", "jwks_uri": issuer + "/keys",
			"userinfo_endpoint": issuer + "/userinfo", "id_token_signing_alg_values_supported": []string{"ES256", "HS256", "none"}, "scopes_supported": []string{"openid", "groups"}}
	}
	err := json.NewEncoder(w).Encode(body)
	return w.Result(), err
}

func (f *fake) signIn(p *people.Provider) (people.Person, error) {
	address, attempt, err := p.Begin("https://kelvin.example.org/back")
	if err != nil {
		f.t.Fatal(err)
	}
	_, query, _ := strings.Cut(address, "?")
	if f.query, err = url.ParseQuery(query); err != nil {
		f.t.Fatal(err)
	}
	return p.Finish(f.t.Context(), "https://kelvin.example.org/back", attempt.State, "code", attempt)
}

// outcome is the name, subject and scope of a person, or the error.
func outcome(who people.Person, err error) string {
	if err != nil {
		return "error: " + err.Error()
	}
	return who.Name + " " + who.Subject + " " + who.Scope.String()
}

const admin = "ada@example.org u1 admin"

func TestTokensOfRealProviders(t *testing.T) {
	f, p := newFake(t)
	for _, tc := range []struct {
		name   string
		kind   jose.ContentType
		claims claims
		want   string
	}{
		{"an ID token of Keycloak", "JWT", claims{"typ": "ID", "azp": "kelvin"}, admin},
		{"an ID token of Cognito", "JWT", claims{"token_use": "id"}, admin},
		{"several audiences, issued to this client", "JWT", claims{"aud": []string{"project", "kelvin"}, "azp": "kelvin"}, admin},
		{"one audience in a list", "JWT", claims{"aud": []string{"kelvin"}}, admin},
		{"an access token of another application", "JWT", claims{"aud": []string{"kelvin", "account"}, "azp": "wiki", "typ": "Bearer"}, `issued to the application "wiki"`},
		{"an ID token of another application", "JWT", claims{"azp": "wiki"}, `issued to the application "wiki"`},
		{"several audiences, issued to nobody", "JWT", claims{"aud": []string{"kelvin", "wiki"}}, `further audience "wiki"`},
		{"an access token of Keycloak", "JWT", claims{"azp": "kelvin", "typ": "Bearer"}, `claim typ is "Bearer"`},
		{"an access token of Cognito", "JWT", claims{"token_use": "access"}, "not an ID token"},
		{"an access token of Entra ID", "JWT", claims{"scp": "user_impersonation"}, "not an ID token"},
		{"an access token with scopes", "JWT", claims{"scope": "openid email"}, "not an ID token"},
		{"an access token of RFC 9068", "at+jwt", nil, "not an ID token"},
		{"the same with the whole media type", "application/AT+JWT", nil, "not an ID token"},
		{"a logout token", "JWT", claims{"events": claims{}}, "not an ID token"},
		{"verified, as a text", "JWT", claims{"email_verified": "true"}, admin},
		{"not verified, as a text", "JWT", claims{"email_verified": "false"}, "not verified"},
		{"not verified, as a number", "JWT", claims{"email_verified": 0}, "not verified"},
		{"not verified, in other words", "JWT", claims{"email_verified": "pending"}, "not verified"},
		{"another account with the same address", "JWT", claims{"sub": "u2"}, "ada@example.org u2 admin"},
		{"no subject", "JWT", claims{"sub": nil}, `the claim "sub"`},
		{"too many groups", "JWT", claims{"groups": nil, "_claim_names": claims{"groups": "src1"}, "_claim_sources": claims{"src1": claims{"endpoint": issuer}}}, "overage"},
		{"too many groups for a URL", "JWT", claims{"groups": nil, "hasgroups": true}, "overage"},
	} {
		if got := outcome(p.Verify(t.Context(), f.token(f.keys[0], tc.kind, with(ada, tc.claims)))); !strings.Contains(got, tc.want) {
			t.Errorf("%s: %s, want %s", tc.name, got, tc.want)
		}
	}
}

func TestGoogleIsRestrictedByDomain(t *testing.T) {
	f, _ := newFake(t)
	p, err := people.New(people.Config{Issuer: issuer, Client: "kelvin", Groups: "hd", Roles: map[string]ledger.Scope{"example.org": ledger.Read}, Transport: f, Now: func() time.Time { return f.now }})
	if err != nil {
		t.Fatal(err)
	}
	for domain, want := range map[any]string{"example.org": "ada@example.org u1 read", "example.com": "no role", nil: `sends no claim "hd"`} {
		if got := outcome(p.Verify(t.Context(), f.token(f.keys[0], "JWT", claims{"email": "ada@example.org", "hd": domain}))); !strings.Contains(got, want) {
			t.Errorf("hd %v: %s, want %s", domain, got, want)
		}
	}
}

// All cases use one Provider at the same instant, so an answer that was cached would show.
func TestUserInfoCompletesTheIDToken(t *testing.T) {
	f, p := newFake(t)
	address := claims{"email": "ada@example.org"}
	for _, tc := range []struct {
		name        string
		token, info claims
		status      int
		want        string
	}{
		{"groups only there", address, ada, 0, admin},
		{"the address too", nil, ada, 0, admin},
		{"somebody else", claims{"sub": "u2"}, claims{"sub": "u2", "email": "bob@example.org"}, 0, "bob@example.org u2 read"},
		{"the ID token goes first", address, with(ada, claims{"email": "eve@example.org"}), 0, admin},
		{"another subject", address, with(ada, claims{"sub": "u2"}), 0, `about the subject "u2"`},
		{"an address that is not verified", address, with(ada, claims{"email_verified": "false"}), 0, "not verified"},
		{"no address anywhere", nil, nil, 0, `"email" is missing`},
		{"too many groups", with(address, claims{"hasgroups": true}), address, 0, "overage"},
		{"it is down", address, ada, 503, "cannot be reached"},
		{"it refuses", address, ada, 401, "UserInfo fails"},
		{"it is not needed", ada, nil, 503, admin},
	} {
		f.inToken, f.inUserInfo, f.status["/userinfo"] = tc.token, tc.info, tc.status
		if got := outcome(f.signIn(p)); !strings.Contains(got, tc.want) {
			t.Errorf("%s: %s, want %s", tc.name, got, tc.want)
		}
	}
	f.status["/token"] = http.StatusBadGateway
	if _, err := f.signIn(p); !errors.Is(err, people.ErrUnreachable) {
		t.Errorf("the token endpoint is down: %v", err)
	}
}

func TestScopesCanBeChosen(t *testing.T) {
	for want, scopes := range map[string][]string{"openid profile email groups": nil, "openid email roles": {"email", "roles"}, "email openid": {"email", "openid"}} {
		f, p := newFake(t, scopes...)
		f.inToken = ada
		if _, err := f.signIn(p); err != nil || f.query.Get("scope") != want {
			t.Errorf("%q: requested %q, %v; want %q", scopes, f.query.Get("scope"), err, want)
		}
	}
}

func TestWithdrawnKeysStopWorking(t *testing.T) {
	for header, life := range map[string]time.Duration{"": time.Hour, "public, max-age=86400": time.Hour, "public, Max-Age=60": time.Minute, "max-age=1": 10 * time.Second, "no-cache": 10 * time.Second} {
		f, p := newFake(t)
		old := f.keys[0]
		f.cacheControl = header
		verify := func() string { return outcome(p.Verify(t.Context(), f.token(old, "JWT", ada))) }
		first := verify()
		f.keys, f.now = []*ecdsa.PrivateKey{newKey(t)}, f.now.Add(life-time.Second)
		if got := verify(); first != admin || got != admin || f.asked["/keys"] != 1 {
			t.Errorf("%q: %s, then %s, with %d requests; want the keys cached for %v", header, first, got, f.asked["/keys"], life)
		}
		f.now = f.now.Add(time.Second)
		for range 3 {
			if got := verify(); !strings.Contains(got, "failed to verify signature") || f.asked["/keys"] != 2 {
				t.Errorf("%q: after %v: %s, with %d requests; want a refusal, with 2", header, life, got, f.asked["/keys"])
			}
		}
	}
}

func TestKeysWhileTheProviderFails(t *testing.T) {
	f, p := newFake(t)
	f.cacheControl = "max-age=60"
	old, next := f.keys[0], newKey(t)
	for _, step := range []struct {
		name   string
		after  time.Duration
		status int
		key    *ecdsa.PrivateKey
		want   error
	}{
		{"no keys yet", 0, 503, old, people.ErrUnreachable},
		{"it is back", time.Minute, 0, old, nil},
		{"a key that is not cached", time.Minute, 503, next, people.ErrUnreachable},
		{"a cached key", time.Minute, 503, old, nil},
		{"a key that was last seen an hour ago", 58 * time.Minute, 404, old, people.ErrUnreachable},
		{"it is back with a new key", time.Minute, 0, next, nil},
	} {
		f.now, f.status["/keys"], f.keys = f.now.Add(step.after), step.status, []*ecdsa.PrivateKey{step.key}
		if _, err := p.Verify(t.Context(), f.token(step.key, "JWT", ada)); !errors.Is(err, step.want) {
			t.Errorf("%s: %v, want %v", step.name, err, step.want)
		}
	}
}
