// Package peopletest has an OpenID Connect provider for tests, which signs everybody in, with or without a question.
//
//	provider, err := peopletest.New("kelvin")
//	defer provider.Close()
//	provider.Person = map[string]any{"email": "ada@example.org", "groups": []string{"lab"}}
package peopletest

import (
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html"
	"maps"
	"math/big"
	"net/http"
	"net/http/httptest"
	"net/url"
	"sync"
	"time"
)

// Provider is an identity provider at a loopback address.
type Provider struct {
	*httptest.Server
	Client string // id of the application that may sign people in
	// Person has the claims of everybody who signs in from now on. Set it before anybody does, or while nobody does.
	Person map[string]any
	// Asks lets people first see a page with the buttons "Sign in" and "Cancel", as real providers do.
	Asks bool
	// Secret is what the application must send; "" for a public client.
	Secret string

	key   *rsa.PrivateKey
	mu    sync.Mutex
	codes map[string]url.Values // requests that were granted, by their codes
}

// New starts a provider.
func New(client string) (*Provider, error) {
	key, err := rsa.GenerateKey(rand.Reader, 1024) // shorter than real ones, which take ten times as long to make
	if err != nil {
		return nil, err
	}
	p := &Provider{Client: client, key: key, codes: map[string]url.Values{}}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /.well-known/openid-configuration", p.discovery)
	mux.HandleFunc("GET /keys", p.keys)
	mux.HandleFunc("GET /authorize", p.authorize)
	mux.HandleFunc("POST /token", p.token)
	p.Server = httptest.NewServer(mux)
	return p, nil
}

func (p *Provider) discovery(w http.ResponseWriter, _ *http.Request) {
	answer(w, http.StatusOK, map[string]any{
		"issuer": p.URL, "authorization_endpoint": p.URL + "/authorize", "token_endpoint": p.URL + "/token", "jwks_uri": p.URL + "/keys",
		"id_token_signing_alg_values_supported": []string{"RS256"}, "scopes_supported": []string{"openid", "email", "profile", "groups"},
	})
}

func (p *Provider) keys(w http.ResponseWriter, _ *http.Request) {
	answer(w, http.StatusOK, map[string]any{"keys": []any{map[string]string{
		"kty": "RSA", "alg": "RS256", "use": "sig", "kid": "one",
		"n": text(p.key.N.Bytes()), "e": text(big.NewInt(int64(p.key.E)).Bytes()),
	}}})
}

// authorize sends the browser back with a code.
func (p *Provider) authorize(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	if q.Get("client_id") != p.Client || q.Get("response_type") != "code" || q.Get("code_challenge_method") != "S256" || q.Get("redirect_uri") == "" {
		http.Error(w, "want a code for "+p.Client+", with PKCE", http.StatusBadRequest)
		return
	}
	back := func(key, value string) string {
		return q.Get("redirect_uri") + "?" + url.Values{"state": {q.Get("state")}, key: {value}}.Encode()
	}
	if p.Asks && !q.Has("agreed") {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		fmt.Fprintf(w, `<!doctype html><title>Provider</title><link rel="icon" href="data:,"><a id="agree" href="%s">Sign in</a> <a id="cancel" href="%s">Cancel</a>`,
			html.EscapeString(r.URL.String()+"&agreed=1"), html.EscapeString(back("error", "access_denied")))
		return
	}
	code := rand.Text()
	p.mu.Lock()
	p.codes[code] = q
	p.mu.Unlock()
	http.Redirect(w, r, back("code", code), http.StatusFound)
}

// token exchanges a code, once.
func (p *Provider) token(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	asked, ok := p.codes[r.FormValue("code")]
	delete(p.codes, r.FormValue("code"))
	p.mu.Unlock()
	challenge := sha256.Sum256([]byte(r.FormValue("code_verifier")))
	_, secret, basic := r.BasicAuth()
	if !basic {
		secret = r.FormValue("client_secret")
	}
	if !ok || text(challenge[:]) != asked.Get("code_challenge") || r.FormValue("redirect_uri") != asked.Get("redirect_uri") || secret != p.Secret {
		answer(w, http.StatusBadRequest, map[string]string{"error": "invalid_grant"})
		return
	}
	answer(w, http.StatusOK, map[string]any{"access_token": rand.Text(), "token_type": "Bearer", "expires_in": 300, "id_token": p.IDToken(map[string]any{"nonce": asked.Get("nonce")})})
}

// IDToken returns a signed token of the person, valid for five minutes. more adds claims, or changes them.
func (p *Provider) IDToken(more map[string]any) string {
	now := time.Now()
	claims := map[string]any{"iss": p.URL, "aud": p.Client, "sub": "1", "iat": now.Unix(), "exp": now.Add(5 * time.Minute).Unix()}
	maps.Copy(claims, p.Person)
	maps.Copy(claims, more)
	body, err := json.Marshal(claims)
	if err != nil {
		panic(err) // a claim that is no JSON
	}
	signed := text([]byte(`{"alg":"RS256","kid":"one","typ":"JWT"}`)) + "." + text(body)
	sum := sha256.Sum256([]byte(signed))
	signature, err := rsa.SignPKCS1v15(rand.Reader, p.key, crypto.SHA256, sum[:])
	if err != nil {
		panic(err) // cannot happen with this key
	}
	return signed + "." + text(signature)
}

func text(data []byte) string { return base64.RawURLEncoding.EncodeToString(data) }

func answer(w http.ResponseWriter, status int, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(v) // the client may be gone
}
