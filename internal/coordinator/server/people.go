package server

import (
	"crypto/hmac"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/people"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// People lets people sign in with an identity provider, next to tokens.
type People struct {
	Provider *people.Provider
	Page     string        // URL of this coordinator for browsers, without a path
	Session  time.Duration // from signing in until the person has to do it again
}

// A session is what a person gets for signing in. It contains the person and its end, and a signature with the secret of the cluster, so that
// every coordinator knows it. It also contains when an admin last ended the sessions of this person, and is valid until that happens again:
//
//	ks.<person>.<scope>.<expires, Unix seconds>.<last end, Unix milliseconds>.<subject>.<HMAC-SHA256>
//
// Sessions of earlier versions lack the subject.
//
// The page has it in a cookie that scripts cannot read. `coordinator login` gets a code first, of the same form and with a challenge (RFC 7636)
// before the signature, which it exchanges for the session.
const (
	sessionMark   = "ks."
	codeMark      = "kc."
	codeLife      = time.Minute
	sessionCookie = "kelvin-session"
	attemptCookie = "kelvin-sign-in"
	attemptLife   = 10 * time.Minute
	signInPath    = dashboard.PagePath + "/sign-in"
	signedInPath  = dashboard.PagePath + "/signed-in"
	maxView       = 1024 // bytes of the address that the page returns to
)

// attempt is what the browser keeps until the provider sends it back.
type attempt struct {
	people.Attempt
	View      string `json:"view,omitempty"`      // of the page, the part of its address after #
	Port      int    `json:"port,omitempty"`      // of `coordinator login`, on the machine of the browser
	Challenge string `json:"challenge,omitempty"` // of that
}

// seal signs a person and more fields. The person's Begun is the last end of the sessions before this one.
func seal(cluster [32]byte, mark string, who people.Person, more ...string) string {
	fields := append([]string{hex.EncodeToString([]byte(who.Name)), who.Scope.String(), strconv.FormatInt(who.Until.Unix(), 10), strconv.FormatInt(who.Begun.UnixMilli(), 10)}, more...)
	fields = append(fields, hex.EncodeToString([]byte(who.Subject)))
	text := mark + strings.Join(fields, ".")
	return text + "." + signPerson(cluster, text)
}

func signPerson(cluster [32]byte, text string) string {
	mac := hmac.New(sha256.New, cluster[:])
	mac.Write([]byte("kelvin person\x00" + text))
	return hex.EncodeToString(mac.Sum(nil))
}

// unseal checks a sealed text with n more fields.
func unseal(cluster [32]byte, mark, text string, n int, now time.Time) (who people.Person, more []string, ok bool) {
	cut := strings.LastIndexByte(text, '.')
	if !strings.HasPrefix(text, mark) || cut < len(mark) || cluster == [32]byte{} || !hmac.Equal([]byte(signPerson(cluster, text[:cut])), []byte(text[cut+1:])) {
		return who, nil, false
	}
	fields := strings.Split(text[len(mark):cut], ".")
	if len(fields) == 4+n { // without a subject
		fields = append(fields, "")
	}
	if len(fields) != 5+n {
		return who, nil, false
	}
	name, err1 := hex.DecodeString(fields[0])
	scope, err2 := parse("scope", fields[1], ledger.Read, ledger.Operate, ledger.Admin)
	until, err3 := strconv.ParseInt(fields[2], 10, 64)
	begun, err4 := strconv.ParseInt(fields[3], 10, 64)
	subject, err5 := hex.DecodeString(fields[4+n])
	who = people.Person{Name: string(name), Subject: string(subject), Scope: scope, Begun: time.UnixMilli(begun), Until: time.Unix(until, 0)}
	return who, fields[4 : 4+n], errors.Join(err1, err2, err3, err4, err5) == nil && now.Before(who.Until)
}

// person finds the person who has signed in with a secret: a session, or an ID token of the provider. The error says why an ID token is refused.
func (c *call) person(cluster [32]byte, secret string) (who people.Person, ok bool, err error) {
	if c.people.Provider == nil {
		return who, false, nil
	}
	if who, _, ok := unseal(cluster, sessionMark, secret, 0, c.now()); ok {
		return who, !c.signedOut(who), nil
	}
	if !people.IsIDToken(secret) {
		return who, false, nil
	}
	if who, err = c.people.Provider.Verify(c.r.Context(), secret); err != nil {
		return who, false, refusal(err)
	}
	return who, !c.signedOut(who), nil
}

// signedOut reports whether an admin has ended the sessions of a person since this one began.
func (c *call) signedOut(who people.Person) bool { return who.Begun.Before(c.lastSignOut(who.Name)) }

func (c *call) lastSignOut(person string) (at time.Time) {
	_, _, _ = c.node.View(c.r.Context(), consensus.Stale, func(st *ledger.State) { at = st.SignedOut(person) }) // never fails
	return at
}

func refusal(err error) error {
	switch {
	case errors.Is(err, people.ErrNoRole):
		return &api.Error{Code: api.Forbidden, Message: err.Error(), Next: "ask the people who run the coordinators for a role, which they give to groups with --oidc-role"}
	case errors.Is(err, people.ErrUnreachable):
		return api.Errorf(api.Unavailable, "%v", err)
	}
	return &api.Error{Code: api.Unauthorized, Message: err.Error(), Next: "sign in again"}
}

// tokenOfPerson returns a token with the rights of a person. The person owns what is submitted with it.
func (c *call) tokenOfPerson(who people.Person, secret string) ledger.Token {
	return ledger.Token{Name: who.Name, Owner: c.ownerOf(who.Name), Scope: who.Scope, Expires: who.Until, Hash: sha256.Sum256([]byte(secret))}
}

// ownerOf returns the name of a person as the owner of experiments. An address is spelt as in its quota, which would otherwise not count.
func (c *call) ownerOf(person string) string {
	if !strings.Contains(person, "@") {
		return person
	}
	var quotas []ledger.Quota
	_, _, _ = c.node.View(c.r.Context(), consensus.Stale, func(st *ledger.State) { quotas = st.Quotas() }) // never fails
	owner := person
	for _, q := range quotas {
		if q.Owner == person {
			return person
		}
		if strings.EqualFold(q.Owner, person) {
			owner = q.Owner
		}
	}
	return owner
}

// nameInEvents returns the name of a token or person as the ledger can store it. Its entries take only letters, digits, dots, dashes and
// underscores, also in earlier versions of the program.
func nameInEvents(name string) string {
	name = strings.Map(func(r rune) rune {
		if ledger.IsName(string(r)) {
			return r
		}
		return '_'
	}, name)
	for !ledger.IsName(name) && name != "" { // too long
		name = name[:len(name)-1]
	}
	return name
}

// fromPage returns the session in the cookie of the page. Requests that another site causes do not count.
func fromPage(r *http.Request) string {
	cookie, err := r.Cookie(sessionCookie)
	if err != nil || http.NewCrossOriginProtection().Check(r) != nil {
		return ""
	}
	return cookie.Value
}

func (c *call) cluster() (secret [32]byte, err error) {
	_, _, err = c.node.View(c.r.Context(), consensus.Stale, func(st *ledger.State) { _, secret, _ = st.Cluster() })
	if err == nil && secret == [32]byte{} {
		err = api.Errorf(api.Unavailable, "the cluster has not begun yet")
	}
	return secret, err
}

func (c *call) mayPeopleSignIn() error {
	if c.people.Provider == nil {
		return &api.Error{Code: api.NotFound, Message: "people cannot sign in here", Next: "use a token, or start the coordinators with --oidc-issuer"}
	}
	return c.take(c.address())
}

var challengeForm = lazyregexp.New(`^[A-Za-z0-9_-]{43}$`) // SHA-256 in base64url

// signIn sends the browser to the provider.
func (c *call) signIn() (any, error) {
	c.silent = true
	if err := c.mayPeopleSignIn(); err != nil {
		return nil, err
	}
	page, err := url.Parse(c.people.Page)
	if err != nil {
		return nil, err
	}
	// The browser keeps the attempt for the host that the provider sends it back to. A proxy may change the host of a request, so try this once.
	if page.Host != c.r.Host && c.r.URL.Query().Get("moved") == "" {
		return c.redirect(c.people.Page + signInPath + "?" + c.r.URL.RawQuery + "&moved=1")
	}
	query := c.r.URL.Query()
	var a attempt
	if a.View = query.Get("view"); len(a.View) > maxView {
		a.View = ""
	}
	if port := query.Get("port"); port != "" {
		a.Challenge = query.Get("challenge")
		if a.Port, err = strconv.Atoi(port); err != nil || a.Port < 1 || a.Port > 65535 || !challengeForm.MatchString(a.Challenge) {
			return nil, api.Errorf(api.Invalid, "port %q, challenge %q: want those of `coordinator login`", port, a.Challenge)
		}
	}
	address, secrets, err := c.people.Provider.Begin(c.people.Page + signedInPath)
	if err != nil {
		return nil, refusal(err)
	}
	a.Attempt = secrets
	text, err := json.Marshal(a)
	if err != nil {
		return nil, err
	}
	// Lax: the provider's page sends the browser back.
	c.setCookie(attemptCookie, base64.RawURLEncoding.EncodeToString(text), attemptLife, http.SameSiteLaxMode)
	return c.redirect(address)
}

func (c *call) redirect(to string) (any, error) {
	c.w.Header().Set("Cache-Control", "no-store")
	c.w.Header().Set("Referrer-Policy", "no-referrer")
	c.w.Header().Set("Location", to)
	c.w.WriteHeader(http.StatusFound)
	return handled{}, nil
}

// setCookie sets a cookie that scripts cannot read; a life of 0 removes it.
func (c *call) setCookie(name, value string, life time.Duration, same http.SameSite) {
	age := int(life.Seconds())
	if age <= 0 {
		age = -1
	}
	http.SetCookie(c.w, &http.Cookie{Name: name, Value: value, Path: "/", MaxAge: age, HttpOnly: true, SameSite: same, Secure: strings.HasPrefix(c.people.Page, "https:")})
}

// signedIn is where the provider sends the browser back to.
func (c *call) signedIn() (any, error) {
	c.silent = true // until it is known who it is
	if err := c.mayPeopleSignIn(); err != nil {
		return nil, err
	}
	var a attempt
	if cookie, err := c.r.Cookie(attemptCookie); err == nil {
		text, err := base64.RawURLEncoding.DecodeString(cookie.Value)
		if err == nil {
			err = json.Unmarshal(text, &a)
		}
		if err != nil {
			a = attempt{}
		}
	}
	c.setCookie(attemptCookie, "", 0, http.SameSiteLaxMode)
	query := c.r.URL.Query()
	if fault := query.Get("error"); fault != "" {
		refused := &api.Error{Code: api.Unauthorized, Message: fmt.Sprintf("the identity provider says %.300q", strings.TrimSpace(fault+" "+query.Get("error_description")))}
		if fault == "invalid_scope" {
			refused.Next = "start the coordinators with --oidc-scopes and the scopes that their client has at the provider"
		}
		return nil, refused
	}
	who, err := c.people.Provider.Finish(c.r.Context(), c.people.Page+signedInPath, query.Get("state"), query.Get("code"), a.Attempt)
	if err != nil {
		return nil, refusal(err)
	}
	cluster, err := c.cluster()
	if err != nil {
		return nil, err
	}
	who.Begun = c.lastSignOut(who.Name)
	if a.Port != 0 { // beginSession will write to the audit log
		who.Until = c.now().Add(codeLife)
		return c.redirect(fmt.Sprintf("http://127.0.0.1:%d/?code=%s", a.Port, seal(cluster, codeMark, who, a.Challenge)))
	}
	c.nowKnown(who)
	who.Until = c.now().Add(c.people.Session)
	c.setCookie(sessionCookie, seal(cluster, sessionMark, who), c.people.Session, http.SameSiteStrictMode)
	view, err := url.ParseQuery(a.View)
	if err != nil {
		view = url.Values{}
	}
	view.Del("token") // the session takes its place
	return c.redirect(c.people.Page + dashboard.PagePath + "#" + view.Encode())
}

// nowKnown names a person for the audit log.
func (c *call) nowKnown(who people.Person) {
	c.silent, c.token = false, ledger.Token{Name: who.Name}
	c.deed.Subject = who.Subject
	c.deed.Details = map[string]any{"scope": who.Scope.String()}
}

// beginSession exchanges the code that `coordinator login` got for a session.
func (c *call) beginSession() (any, error) {
	c.silent = true // until it is known who it is
	if err := c.mayPeopleSignIn(); err != nil {
		return nil, err
	}
	var in api.SessionCode
	if err := decode(c.w, c.r, &in); err != nil {
		return nil, err
	}
	cluster, err := c.cluster()
	if err != nil {
		return nil, err
	}
	who, more, ok := unseal(cluster, codeMark, in.Code, 1, c.now())
	hash := sha256.Sum256([]byte(in.Verifier))
	if !ok || c.signedOut(who) || subtle.ConstantTimeCompare([]byte(base64.RawURLEncoding.EncodeToString(hash[:])), []byte(more[0])) != 1 {
		return nil, &api.Error{Code: api.Unauthorized, Message: "the code is not valid, or too old", Next: "`coordinator login` again"}
	}
	c.nowKnown(who)
	who.Until = c.now().Add(c.people.Session)
	return created{api.NewSession{Session: sessionOf(who.Name, who.Scope, who.Until), Secret: seal(cluster, sessionMark, who)}}, nil
}

// getSession says who sends the request.
func (c *call) getSession() (any, error) {
	return sessionOf(c.token.Name, c.token.Scope, c.token.Expires), nil
}

func sessionOf(name string, scope ledger.Scope, until time.Time) api.Session {
	return api.Session{Meta: api.Kind("Session"), Name: name, Scope: scope.String(), Expires: until.UTC()}
}

// endSession takes the session out of the browser. Sessions are not stored, so a copy stays valid until it expires or signOut ends it.
func (c *call) endSession() (any, error) {
	token, known := c.lookUp(c.bearer())
	c.token, c.silent = token, !known
	c.setCookie(sessionCookie, "", 0, http.SameSiteStrictMode)
	return nil, nil
}

// signOut ends all sessions of a person. It cannot know whether there are any, since they are not stored.
func (c *call) signOut() (any, error) {
	person := c.r.PathValue("person")
	c.tokens.Lock()
	defer c.tokens.Unlock()
	last, at := time.Time{}, c.now().UTC().Truncate(time.Millisecond)
	if err := c.view(func(st *ledger.State) { last = st.SignedOut(person) }); err != nil {
		return nil, err
	}
	if !at.After(last) { // the clock was set back
		at = last.Add(time.Millisecond)
	}
	_, err := c.apply(ledger.ID{}, ledger.SignOut{Person: person, At: at})
	return nil, err
}
