package api

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/certs"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/internal/support/owner"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// Config configures a [Client].
type Config struct {
	Endpoints []string    // each https://host:port; http only with a loopback address, or with Insecure
	Token     string      // bearer token; "": none
	TLS       *tls.Config // client certificate and trusted certificates; nil: those of the system
	Insecure  bool        // allows http to any address: others on the network can then read the token
	// Silence is how long an attempt may receive nothing before it fails. 0: 45 s, which is longer than a long poll and than the time
	// between two signs of life of a stream.
	Silence time.Duration
	// Patience is how long a call is retried while no coordinator answers or there is no leader. 0: 15 s; negative: until its context ends.
	Patience time.Duration
}

const (
	defaultSilence  = 45 * time.Second
	defaultPatience = 15 * time.Second
	dialTimeout     = 5 * time.Second
	firstPause      = 50 * time.Millisecond // after all endpoints were tried once; doubled each time
	longestPause    = 2 * time.Second
	maxAnswer       = 64 << 20 // bytes of an answer that is read into memory
)

// Client calls the coordinators. It is safe for concurrent use. It must be closed.
type Client struct {
	cfg         Config
	endpoints   []*url.URL
	http        *http.Client
	consistency string
	at          *atomic.Uint32 // endpoint that is tried first; shared with the clients of Reading
	credential  *atomic.Value  // string that replaces the token in Ask; also shared
	exchanged   bool           // the credential replaces the token everywhere
	pace        *pacer         // nil: requests begin at once
}

// Consistency of reads, see Client.Reading.
const (
	Linearizable = "linearizable" // the answer includes everything that was acknowledged before the request
	Leader       = "leader"       // the leader answers without asking the others; the default
	Stale        = "stale"        // any coordinator answers with what it knows
)

// New returns a client. It connects at the first call.
func New(cfg Config) (*Client, error) {
	if len(cfg.Endpoints) == 0 {
		return nil, errors.New("api: no endpoint, want the URL of a coordinator such as https://localhost:8443")
	}
	if cfg.Silence == 0 {
		cfg.Silence = defaultSilence
	}
	if cfg.Patience == 0 {
		cfg.Patience = defaultPatience
	}
	c := &Client{cfg: cfg, at: new(atomic.Uint32), credential: new(atomic.Value)}
	for _, text := range cfg.Endpoints {
		u, err := parseEndpoint(text, cfg.Insecure)
		if err != nil {
			return nil, fmt.Errorf("api: %w", err)
		}
		c.endpoints = append(c.endpoints, u)
	}
	c.http = &http.Client{
		Transport: &http.Transport{
			Proxy:               http.ProxyFromEnvironment,
			DialContext:         (&net.Dialer{Timeout: dialTimeout, KeepAlive: 15 * time.Second}).DialContext,
			TLSClientConfig:     cfg.TLS,
			TLSHandshakeTimeout: dialTimeout,
			ForceAttemptHTTP2:   true,
			// Without pings, all requests would keep using a connection whose link is broken.
			HTTP2:               &http.HTTP2Config{SendPingTimeout: dialTimeout, PingTimeout: 2 * dialTimeout},
			MaxIdleConnsPerHost: 4,
			// The client does not need to send a blob that the coordinator already has.
			ExpectContinueTimeout: dialTimeout,
			IdleConnTimeout:       time.Minute,
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	return c, nil
}

func parseEndpoint(text string, insecure bool) (*url.URL, error) {
	u, err := url.Parse(text)
	if err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" {
		return nil, fmt.Errorf("endpoint %q, want a URL such as https://localhost:8443", text)
	}
	if u.User != nil || u.RawQuery != "" {
		return nil, fmt.Errorf("endpoint of %s: it holds a user or a query, remove them: tokens come from a file", u.Host)
	}
	ip := net.ParseIP(u.Hostname())
	if u.Scheme == "http" && !insecure && u.Hostname() != "localhost" && (ip == nil || !ip.IsLoopback()) {
		return nil, fmt.Errorf("endpoint %q, use https: over http others can read the token", text)
	}
	u.Path = strings.TrimSuffix(u.Path, "/")
	return u, nil
}

// Reading returns a client whose reads have another consistency. It shares its connections with c and does not need to be closed.
func (c *Client) Reading(consistency string) *Client {
	other := *c
	other.consistency = consistency
	return &other
}

// AsReplica returns a client that uses the credential that Ask received, if there is one, instead of the token. It shares its connections
// with c and does not need to be closed.
func (c *Client) AsReplica() *Client {
	other := *c
	other.exchanged = true
	return &other
}

// secret returns the credential or token for requests.
func (c *Client) secret() string {
	if got, ok := c.credential.Load().(string); ok && c.exchanged {
		return got
	}
	return c.cfg.Token
}

// Close closes idle connections.
func (c *Client) Close() { c.http.CloseIdleConnections() }

// request is a request that any coordinator can answer.
type request struct {
	method, path string
	query        url.Values
	header       http.Header
	body         func() (io.ReadCloser, error) // opened for every attempt; nil: none
	size         int64
	// twice allows the client to send the request again if it is unknown whether it was executed.
	twice   bool
	proves  bool          // the client answers a challenge
	silence time.Duration // replaces Config.Silence if it is not 0
}

// send tries the endpoints in turn until a request succeeds. The caller must close the body of the response.
func (c *Client) send(ctx context.Context, r request) (*http.Response, error) {
	var last *Error
	round := make([]*Error, 0, len(c.endpoints)) // the last error of each endpoint
	give := runclock.Now().Add(c.cfg.Patience)
	pause, first := firstPause, c.at.Load()
	for try := uint32(0); ; try++ {
		n := uint32(len(c.endpoints))
		which := (first + try) % n
		res, sent, err := c.attempt(ctx, c.endpoints[which], r)
		if err != nil && err.challenge != "" && r.proves {
			proven, failed := c.withProofs(r, err.challenge, err.address)
			if failed != nil {
				return nil, failed
			}
			res, sent, err = c.attempt(ctx, c.endpoints[which], proven)
		}
		if err == nil {
			c.at.Store(which)
			return res, nil
		}
		if errors.Is(ctx.Err(), context.DeadlineExceeded) { // Otherwise calls with a short deadline would never get past a silent endpoint.
			c.at.CompareAndSwap(first, (which+1)%n)
		}
		if ctx.Err() != nil {
			return nil, gaveUp(ctx, r, cmp.Or(last, err))
		}
		last = err
		if !untrusted(err) && !worthAgain(err, sent, r.twice) {
			if err.Code == Unavailable && err.open() && err.Next == "" {
				err.Next = "check whether it was done before you try again"
			}
			return nil, err
		}
		if round = append(round, err); (try+1)%n != 0 {
			continue
		}
		if last, round = together(round), round[:0]; untrusted(last) { // this is true of all endpoints, so another round would fail too
			return nil, last
		}
		wait := max(pause/2+rand.N(pause/2), min(err.after, longestPause))
		pause = min(2*pause, longestPause)
		if c.cfg.Patience > 0 && runclock.Now().Add(wait).After(give) {
			return nil, last
		}
		select {
		case <-ctx.Done():
			return nil, gaveUp(ctx, r, last)
		case <-time.After(wait):
		}
	}
}

// attempt sends a request to one endpoint. sent reports whether the request may have been executed.
func (c *Client) attempt(ctx context.Context, to *url.URL, r request) (_ *http.Response, sent bool, _ *Error) {
	c.pace.wait(ctx)
	ctx, cancel := context.WithCancelCause(ctx)
	silence := r.silence
	if silence == 0 {
		silence = c.cfg.Silence
	}
	dog := &watchdog{after: silence, timer: runclock.AfterFunc(silence, func() { cancel(fmt.Errorf("silent for %v", silence)) }), end: func() { cancel(nil) }}
	failed := func(err error) (*http.Response, bool, *Error) {
		dog.stop()
		if cause := context.Cause(ctx); cause != nil && cause != context.Canceled {
			err = cause
		}
		var e *url.Error
		if errors.As(err, &e) {
			err = e.Err // without the URL, which the message already contains
		}
		text := certs.Explain(err).Error()
		if strings.Contains(text, "malformed HTTP") { // followed by everything that another kind of server sent, which can be long
			text, _, _ = strings.Cut(text, " \"")
			err = errors.Join(err, messages.ErrNotHTTP)
		} else if strings.Contains(text, "readLoopPeekFail") { // net/http reports this if the server sends data first, as message servers do
			text = "malformed HTTP response"
			err = errors.Join(err, messages.ErrNotHTTP)
		}
		return nil, sent, &Error{Code: Unavailable, Message: fmt.Sprintf("%s: %s", to, text), Cause: err}
	}
	target := *to
	target.Path += r.path
	target.RawPath = ""
	if p, err := url.PathUnescape(r.path); err == nil { // r.path is escaped
		target.Path, target.RawPath = to.Path+p, to.EscapedPath()+r.path
	}
	target.RawQuery = r.query.Encode()
	var reached net.Addr
	traced := httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(got httptrace.GotConnInfo) { sent, reached = true, got.Conn.RemoteAddr() }})
	req, err := http.NewRequestWithContext(traced, r.method, target.String(), nil)
	if err != nil {
		return failed(err)
	}
	if r.body != nil {
		body, err := r.body()
		if err != nil {
			return failed(err)
		}
		req.Body, req.ContentLength = &watched{body, dog, false}, r.size
	}
	for k, v := range r.header {
		req.Header[k] = v
	}
	if token := c.secret(); token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	res, err := c.http.Do(req)
	if err != nil {
		return failed(err)
	}
	dog.pet()
	if fresh := res.Header.Get(CredentialHeader); fresh != "" { // also from a leader that is being replaced: it has counted the use of the token
		c.credential.Store(fresh)
	}
	res.Body = &watched{res.Body, dog, true}
	if res.StatusCode < 300 || res.StatusCode == http.StatusNotModified {
		return res, true, nil
	}
	defer res.Body.Close()
	refusal := failure(to, res)
	if refusal.challenge = res.Header.Get(owner.ChallengeHeader); res.TLS == nil && reached != nil {
		refusal.address = reached.String()
	}
	return nil, true, refusal
}

// failure reads the error in an answer.
func failure(from *url.URL, res *http.Response) *Error {
	data, _ := io.ReadAll(io.LimitReader(res.Body, 64<<10))
	var f Failure
	if json.Unmarshal(data, &f) != nil || f.Error == nil || f.Error.Code == "" {
		f.Error = &Error{Code: codeOf(res.StatusCode), Message: fmt.Sprintf("%s: answers %s, which is not an answer of a coordinator", from, res.Status), foreign: true}
		if res.Request.Method == http.MethodHead { // the answer never has a body
			f.Error.Message, f.Error.foreign = fmt.Sprintf("%s: %s", from, strings.ToLower(http.StatusText(res.StatusCode))), false
		} else if res.StatusCode < 500 {
			f.Error.Code = Unavailable                                            // it is unknown what a coordinator would answer
			if res.StatusCode == http.StatusBadRequest && from.Scheme == "http" { // as a TLS server of net/http answers
				f.Error.Cause = messages.ErrMayWantTLS
			}
		}
	}
	f.Error.Status = res.StatusCode
	if seconds, err := strconv.Atoi(res.Header.Get("Retry-After")); err == nil {
		f.Error.after = time.Duration(min(max(seconds, 0), 3600)) * time.Second
	}
	return f.Error
}

func codeOf(status int) Code {
	switch status {
	case http.StatusNotFound:
		return NotFound
	case http.StatusConflict, http.StatusPreconditionFailed:
		return Conflict
	case http.StatusUnauthorized:
		return Unauthorized
	case http.StatusForbidden:
		return Forbidden
	case http.StatusServiceUnavailable, http.StatusTooManyRequests, http.StatusBadGateway:
		return Unavailable
	case http.StatusGatewayTimeout:
		return Timeout
	}
	if status < 500 {
		return Invalid
	}
	return Internal
}

// call sends body as JSON, if it is not nil, and reads the answer into an object. Without content, the object is zero.
func call[T any](ctx context.Context, c *Client, r request, body any) (out T, err error) {
	if body != nil {
		data, err := json.Marshal(body)
		if err != nil {
			return out, fmt.Errorf("api: %s %s: %w", r.method, r.path, err)
		}
		r.body = func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(data)), nil }
		r.size = int64(len(data))
		r.header = withHeader(r.header, "Content-Type", "application/json")
	}
	res, err := c.send(ctx, r)
	if err != nil {
		return out, err
	}
	defer res.Body.Close()
	data, err := io.ReadAll(io.LimitReader(res.Body, maxAnswer+1))
	if err == nil && len(data) > maxAnswer {
		err = fmt.Errorf("more than %d bytes", maxAnswer)
	}
	if err == nil && len(data) > 0 {
		err = json.Unmarshal(data, &out)
	}
	if err != nil {
		return out, &Error{Code: Timeout, Message: fmt.Sprintf("%s %s: the answer: %v", r.method, r.path, err), Status: res.StatusCode, Cause: err}
	}
	return out, nil
}

func withHeader(h http.Header, key, value string) http.Header {
	if h == nil {
		h = http.Header{}
	}
	h.Set(key, value)
	return h
}

// read requests an object with the client's consistency.
func read[T any](ctx context.Context, c *Client, path string) (T, error) {
	return call[T](ctx, c, c.reading(path, nil), nil)
}

func (c *Client) reading(path string, query url.Values) request {
	if c.consistency != "" {
		if query == nil {
			query = url.Values{}
		}
		query.Set("consistency", c.consistency)
	}
	return request{method: http.MethodGet, path: path, query: query, twice: true}
}
