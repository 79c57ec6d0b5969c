// Package people finds out who somebody is and what they may do, with an OpenID Connect provider.
//
//	provider, err := people.New(people.Config{Issuer: "https://sso.example.org", Client: "kelvin", Roles: map[string]ledger.Scope{"lab": ledger.Operate}})
//	address, attempt, err := provider.Begin(ctx, "https://a:8443/ui/signed-in") // send the browser there
//	person, err := provider.Finish(ctx, "https://a:8443/ui/signed-in", code, attempt)
//	person, err = provider.Verify(ctx, idToken) // from programs that have an ID token
package people

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// Everybody is the key in [Config.Roles] for everybody who can sign in.
const Everybody = "*"

// Defaults of the claims in [Config].
const (
	DefaultUser   = "email"
	DefaultGroups = "groups"
)

// Errors of a [Provider]. Other errors mean that a token or a code is not valid.
var (
	ErrNoRole      = errors.New("no role")                                 // the person is known, but may do nothing here
	ErrUnreachable = errors.New("the identity provider cannot be reached") // try again later
)

// Config says which provider to ask, and what its users may do.
type Config struct {
	Issuer string // URL, exactly as in the provider's tokens
	Client string // id of this application at the provider
	Secret string // of this application; "" for a public client
	User   string // claim with the name of a person; "": [DefaultUser]
	Groups string // claim with the groups, a text or a list; "": [DefaultGroups]
	// Roles has the scope of each group. The largest one counts. Scope join is for replicas, and not allowed.
	Roles map[string]ledger.Scope

	Transport http.RoundTripper // nil: [http.DefaultTransport]
	Now       func() time.Time  // nil: [time.Now]

	// Scopes are the OAuth scopes to request besides openid. None: profile, email, and the name of the groups claim if the provider lists it.
	Scopes []string
}

// Person is somebody who has signed in.
type Person struct {
	Name  string
	Scope ledger.Scope
	Begun time.Time // when the provider issued the token
	Until time.Time // when the provider's token expires
	// Subject is the claim sub. Unlike the name, it never changes and is never given to somebody else.
	Subject string
}

// Attempt has the secrets of a sign-in that has begun. Only the browser that began it may know them.
type Attempt struct {
	State    string `json:"state"`
	Nonce    string `json:"nonce"`
	Verifier string `json:"verifier"` // of PKCE
}

// Provider asks an identity provider. It is safe for concurrent use, and connects when it is first needed.
type Provider struct {
	cfg    Config
	client *http.Client

	mu     sync.Mutex
	found  *discovered
	tried  time.Time // when the last search failed
	failed error
}

const (
	answerTime  = 10 * time.Second // for an answer of the provider
	searchPause = 5 * time.Second  // between two searches for a provider that does not answer
	maxName     = 256              // bytes of a person's name
)

// New checks the settings. It does not connect to the provider.
func New(cfg Config) (*Provider, error) {
	cfg.User, cfg.Groups = cmp.Or(cfg.User, DefaultUser), cmp.Or(cfg.Groups, DefaultGroups)
	u, err := url.Parse(cfg.Issuer)
	switch {
	case err != nil || u.Host == "" || u.Scheme != "https" && !(u.Scheme == "http" && loopback(u.Hostname())):
		return nil, fmt.Errorf("issuer %q, want an https URL", cfg.Issuer)
	case cfg.Client == "":
		return nil, errors.New("no client, want the id of this application at the provider")
	case len(cfg.Roles) == 0:
		return nil, errors.New("no role, so nobody could do anything")
	}
	for group, scope := range cfg.Roles {
		if scope != ledger.Read && scope != ledger.Operate && scope != ledger.Admin {
			return nil, fmt.Errorf("group %q has the scope %s, want read, operate or admin", group, scope)
		}
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.Transport == nil {
		cfg.Transport = http.DefaultTransport
	}
	return &Provider{cfg: cfg, client: &http.Client{Transport: outages{cfg.Transport}, Timeout: answerTime}}, nil
}

func loopback(host string) bool { return host == "localhost" || host == "127.0.0.1" || host == "::1" }

// IsIDToken reports whether a secret has the form of an ID token, a signed JSON Web Token.
func IsIDToken(secret string) bool {
	return strings.HasPrefix(secret, "eyJ") && strings.Count(secret, ".") == 2
}

// outages is a transport that turns the answers of a failing or overloaded server into errors, so that they are not taken for refusals.
type outages struct{ next http.RoundTripper }

// RoundTrip implements [http.RoundTripper].
func (o outages) RoundTrip(r *http.Request) (*http.Response, error) {
	res, err := o.next.RoundTrip(r)
	if err == nil && (res.StatusCode >= http.StatusInternalServerError || res.StatusCode == http.StatusTooManyRequests) {
		res.Body.Close()
		return nil, fmt.Errorf("it answers %s", res.Status)
	}
	return res, err
}

// discovered is what the provider publishes about itself.
type discovered struct {
	*oidc.Provider
	scopes     []string
	algorithms []string // of its signatures with public keys
	keys       *keySet
}

// search returns the provider's addresses, which it asks for once.
func (p *Provider) search() (*discovered, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.found != nil {
		return p.found, nil
	}
	if p.failed != nil && time.Since(p.tried) < searchPause {
		return nil, p.failed
	}
	var says struct {
		Keys       string   `json:"jwks_uri"`
		Scopes     []string `json:"scopes_supported"`
		Algorithms []string `json:"id_token_signing_alg_values_supported"`
	}
	found, err := oidc.NewProvider(p.context(context.Background()), p.cfg.Issuer)
	if err == nil {
		err = found.Claims(&says)
	}
	if err != nil {
		p.tried, p.failed = time.Now(), fmt.Errorf("%w: %s: %w", ErrUnreachable, p.cfg.Issuer, err)
		return nil, p.failed
	}
	algorithms := slices.DeleteFunc(says.Algorithms, func(name string) bool { return name == "none" || strings.HasPrefix(name, "HS") })
	p.found = &discovered{found, says.Scopes, algorithms, &keySet{url: says.Keys, client: p.client, now: p.cfg.Now}}
	return p.found, nil
}

func (p *Provider) context(ctx context.Context) context.Context {
	return oidc.ClientContext(ctx, p.client)
}

// Verify checks an ID token that the provider has issued to this application, and returns its person. It refuses access tokens. The name
// and the groups must be in the token: UserInfo cannot be asked with it.
func (p *Provider) Verify(ctx context.Context, token string) (Person, error) {
	verified, c, err := p.verify(ctx, token)
	if err != nil {
		return Person{}, err
	}
	if why := c.otherKind(token); why != "" {
		return Person{}, fmt.Errorf("the token is not an ID token, since %s: send the provider's id_token, not its access_token", why)
	}
	return p.person(verified, c)
}

// verify checks the signature, issuer, recipient and times of a token.
func (p *Provider) verify(ctx context.Context, raw string) (token *oidc.IDToken, c claims, err error) {
	found, err := p.search()
	if err != nil {
		return nil, nil, err
	}
	signature := &signatureCheck{keys: found.keys}
	token, err = oidc.NewVerifier(p.cfg.Issuer, signature, &oidc.Config{ClientID: p.cfg.Client, SupportedSigningAlgs: found.algorithms, Now: p.cfg.Now}).Verify(ctx, raw)
	if errors.Is(signature.err, ErrUnreachable) {
		return nil, nil, signature.err
	}
	if err == nil {
		err = token.Claims(&c)
	}
	if err == nil {
		err = c.issuedTo(p.cfg.Client, token.Audience)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("ID token: %w", err)
	}
	return token, c, nil
}

// Begin returns the address at which a browser signs in. The provider sends it to redirect afterwards, with a state and a code.
func (p *Provider) Begin(redirect string) (address string, a Attempt, err error) {
	flow, err := p.flow(redirect)
	if err != nil {
		return "", a, err
	}
	a = Attempt{State: rand.Text(), Nonce: rand.Text(), Verifier: oauth2.GenerateVerifier()}
	return flow.AuthCodeURL(a.State, oidc.Nonce(a.Nonce), oauth2.S256ChallengeOption(a.Verifier)), a, nil
}

// Finish exchanges the code for the ID token of the person. It asks UserInfo if the token lacks the name or the groups.
func (p *Provider) Finish(ctx context.Context, redirect, state, code string, a Attempt) (who Person, err error) {
	if a.State == "" || subtle.ConstantTimeCompare([]byte(state), []byte(a.State)) != 1 {
		return who, errors.New("this browser has not begun this sign-in, or did so too long ago")
	}
	flow, err := p.flow(redirect)
	if err != nil {
		return who, err
	}
	token, err := flow.Exchange(p.context(ctx), code, oauth2.VerifierOption(a.Verifier))
	if refused, is := errors.AsType[*oauth2.RetrieveError](err); is {
		return who, fmt.Errorf("the identity provider refuses the code: %s", cmp.Or(refused.ErrorDescription, refused.ErrorCode, refused.Response.Status))
	}
	if err != nil {
		return who, fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	raw, _ := token.Extra("id_token").(string)
	if raw == "" {
		return who, errors.New("the identity provider sent no ID token")
	}
	verified, c, err := p.verify(ctx, raw)
	if err != nil {
		return who, err
	}
	if subtle.ConstantTimeCompare([]byte(verified.Nonce), []byte(a.Nonce)) != 1 {
		return who, errors.New("ID token: it is that of another sign-in")
	}
	if c[p.cfg.User] == nil || c[p.cfg.Groups] == nil && p.needsGroups() {
		info, err := p.userInfo(ctx, token, verified.Subject)
		if err != nil {
			return who, err
		}
		c.complete(info, p.cfg.User, p.cfg.Groups)
	}
	return p.person(verified, c)
}

// userInfo returns the claims that a provider need not put into the ID token (OpenID Connect Core 1.0, 5.4); none if it has no such endpoint.
func (p *Provider) userInfo(ctx context.Context, access *oauth2.Token, subject string) (c claims, err error) {
	found, err := p.search()
	if err != nil || found.UserInfoEndpoint() == "" {
		return nil, err
	}
	info, err := found.UserInfo(p.context(ctx), oauth2.StaticTokenSource(access))
	if _, is := errors.AsType[*url.Error](err); is {
		return nil, fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	if err == nil {
		err = info.Claims(&c)
	}
	if err != nil {
		return nil, fmt.Errorf("the ID token lacks the claim %q or %q, and UserInfo fails: %.200q", p.cfg.User, p.cfg.Groups, err.Error())
	}
	if info.Subject != subject { // 5.3.2
		return nil, fmt.Errorf("UserInfo is about the subject %.60q, want %.60q as in the ID token", info.Subject, subject)
	}
	return c, nil
}

func (p *Provider) flow(redirect string) (*oauth2.Config, error) {
	found, err := p.search()
	if err != nil {
		return nil, err
	}
	scopes := p.cfg.Scopes
	if len(scopes) == 0 {
		scopes = []string{"profile", "email"}
		if slices.Contains(found.scopes, p.cfg.Groups) { // some providers send groups only with a scope of that name, and others refuse it
			scopes = append(scopes, p.cfg.Groups)
		}
	}
	if !slices.Contains(scopes, oidc.ScopeOpenID) {
		scopes = append([]string{oidc.ScopeOpenID}, scopes...)
	}
	return &oauth2.Config{ClientID: p.cfg.Client, ClientSecret: p.cfg.Secret, Endpoint: found.Endpoint(), RedirectURL: redirect, Scopes: scopes}, nil
}
