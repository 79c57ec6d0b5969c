package server

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"path"
	"runtime/debug"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Options has the settings and parts of a [Server].
type Options struct {
	Name string // of the coordinator
	Node Node
	Work Work
	// Check resolves an experiment file, or returns an error with one line for each fault.
	Check func(yaml []byte, dir string) (Submitted, error)
	// TokenFile is the file for the first token, which the first leader writes.
	TokenFile string
	// Foreign means that the message servers do not belong to the coordinators, so that they must not see an experiment's secret.
	Foreign bool
	Version string       // of the program
	Log     *slog.Logger // nil: nothing is logged

	CertificateExpires func() time.Time // for the metrics; nil without one
	OpenMetrics        bool             // /metrics needs no token

	Notices Notices // messages about experiments
	Backups Backups // automatic backups by the leader

	Audit io.Writer // gets a line for each change by a user, a [deed] as JSON; nil for none

	KeepEnded time.Duration // how long ended experiments are kept, unless they have their own time; 0: for ever

	People     People // without a provider, there are only tokens
	OwnersOnly bool   // only its owner or an admin may change an experiment

	Compare dashboard.Comparer // for the page; nil: its comparisons are empty

	Settings  map[string]string // for GET /v1/debug, without secrets
	RecentLog func() []string   // also for GET /v1/debug; nil for none

	owners owners // set by Serve
}

// Server answers requests to one coordinator. It is safe for concurrent use. Call Close at the end.
type Server struct {
	name      string
	node      Node
	work      Work
	check     func(yaml []byte, dir string) (Submitted, error)
	tokenFile string
	owners    owners
	challenge string // for the proofs of owners
	foreign   bool
	version   string
	log       *slog.Logger
	now       func() time.Time

	routes    []route
	mux       *http.ServeMux
	metrics   *metrics
	rates     *rates
	feed      feed
	confirmed confirmation
	joins     joins
	tokens    sync.Mutex // held during changes of tokens that depend on the present ones
	page      pageHub
	uploads   chan struct{} // limits concurrent uploads
	streams   chan struct{}
	began     atomic.Bool // there has been a leader
	ended     context.Context
	end       context.CancelFunc
	overdue   context.Context // ends some time after closing begins

	expires     func() time.Time // of the certificate; nil without one
	openMetrics bool             // for scrapers that send no token
	notices     Notices
	backups     Backups
	keepEnded   time.Duration
	people      People
	ownersOnly  bool
	audit       io.Writer
	telling     sync.Mutex // held while a line is written to audit
	backedUp    lastBackup
	settings    map[string]string
	recentLog   func() []string

	gate   sync.RWMutex // every request holds it for reading
	closed bool

	readers readers
}

// New makes a server. Its handlers answer requests, and Lead does the leader's work.
func New(o Options) (*Server, error) {
	if o.Name == "" || o.Node == nil || o.Work == nil || o.Check == nil || o.TokenFile == "" {
		return nil, errors.New("server: want a name, a node, work, a check and a token file")
	}
	if err := o.Backups.check(); err != nil {
		return nil, err
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	s := &Server{
		name: o.Name, node: o.Node, work: o.Work, check: o.Check, tokenFile: o.TokenFile, foreign: o.Foreign, version: o.Version, log: o.Log, now: time.Now,
		mux: http.NewServeMux(), rates: newRates(time.Now), uploads: make(chan struct{}, maxUploads), streams: make(chan struct{}, maxStreams),
	}
	s.ended, s.end = context.WithCancel(context.Background())
	var giveUp context.CancelFunc
	s.overdue, giveUp = context.WithCancel(context.Background())
	context.AfterFunc(s.ended, func() { time.AfterFunc(closing, giveUp) })
	s.feed.node, s.page.compare = o.Node, o.Compare
	s.owners, s.challenge = o.owners, rand.Text()
	s.expires = o.CertificateExpires
	s.notices, s.backups, s.keepEnded, s.audit = o.Notices, o.Backups, o.KeepEnded, o.Audit
	s.people, s.ownersOnly = o.People, o.OwnersOnly
	s.openMetrics, s.settings, s.recentLog = o.OpenMetrics, o.Settings, o.RecentLog
	s.metrics = newMetrics(s)
	s.routes = s.table()
	for i := range s.routes {
		rt := &s.routes[i]
		s.mux.HandleFunc(rt.method+" "+rt.path, func(w http.ResponseWriter, r *http.Request) { s.answer(rt, w, r) })
	}
	return s, nil
}

// Close ends all streams, waits up to ten seconds for requests in progress, and refuses new ones.
func (s *Server) Close() {
	s.end()
	s.page.close()
	s.gate.Lock()
	defer s.gate.Unlock()
	s.closed = true
}

// byOwner is a header of a request whose client has proved to the coordinator that it asked that it may have the first token. Clients
// cannot set this header or consensus.ForwardedBy, see Handler.
const byOwner = "Kelvin-Owner"

// handler returns the handler for clients.
func (s *Server) handler() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Header.Del(consensus.ForwardedBy)
		r.Header.Del(byOwner)
		if !s.admitPage(w, r) {
			s.serve(w, r)
		}
	})
}

// peerHandler returns the handler for requests that other coordinators forward.
func (s *Server) peerHandler() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == readIndexPath {
			s.serveReadIndex(w, r)
			return
		}
		if r.Header.Get(consensus.ForwardedBy) == "" {
			r.Header.Set(consensus.ForwardedBy, "another coordinator")
		}
		s.serve(w, r)
	})
}

// serve finds the route of a request and logs the request. A panic ends only this request.
func (s *Server) serve(w http.ResponseWriter, r *http.Request) {
	s.gate.RLock()
	defer s.gate.RUnlock()
	start := s.now()
	rec := &recorder{ResponseWriter: w}
	who := new(string)
	_, pattern := s.mux.Handler(r)
	if r.URL.Path == "/" || r.URL.Path == dashboard.PagePath+"/" { // users type these
		http.Redirect(rec, r, dashboard.PagePath, http.StatusFound)
		return
	}
	if path.Clean(r.URL.Path) != r.URL.Path { // the mux would redirect it
		pattern = ""
	}
	defer func() {
		p := recover()
		if p != nil && p != http.ErrAbortHandler {
			s.metrics.panics.Inc()
			s.log.Error("panic in a request", "route", pattern, "panic", p, "stack", string(debug.Stack()))
			if rec.status == 0 {
				s.fail(rec, api.Errorf(api.Internal, "%s: internal error, see the coordinator's log", r.URL.Path))
			}
		}
		s.metrics.request(pattern, rec.code(), s.now().Sub(start))
		level := slog.LevelDebug
		if r.Method != http.MethodGet && r.Method != http.MethodHead && !strings.Contains(pattern, "/pool/") {
			level = slog.LevelInfo // for the audit trail
		}
		s.log.Log(r.Context(), level, "request", "method", r.Method, "route", pattern, "path", r.URL.Path, "status", rec.code(), "bytes", rec.bytes,
			"ms", s.now().Sub(start).Milliseconds(), "token", *who, "from", r.RemoteAddr, "by", r.Header.Get(consensus.ForwardedBy))
		if p == http.ErrAbortHandler {
			panic(p) // the answer is incomplete, and the client must notice
		}
	}()
	r = r.WithContext(context.WithValue(r.Context(), whoKey{}, who))
	switch {
	case s.closed:
		s.fail(rec, api.Errorf(api.Unavailable, "coordinator %s is shutting down", s.name))
	case !headerFits(r):
		e := api.Errorf(api.Invalid, "header of more than %d bytes", maxHeader)
		e.Status = http.StatusRequestHeaderFieldsTooLarge
		s.fail(rec, e)
	case pattern == "":
		s.fail(rec, s.unrouted(r))
	default:
		s.mux.ServeHTTP(rec, r)
	}
}

// whoKey is the context key for the name of a request's token, for the log.
type whoKey struct{}

func (s *Server) unrouted(r *http.Request) *api.Error {
	var allowed []string
	for _, method := range []string{http.MethodGet, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete} {
		if path.Clean(r.URL.Path) != r.URL.Path {
			break
		}
		other := r.Clone(r.Context())
		other.Method = method
		if _, pattern := s.mux.Handler(other); pattern != "" {
			allowed = append(allowed, method)
		}
	}
	if allowed == nil {
		return &api.Error{Code: api.NotFound, Message: fmt.Sprintf("no such path %s", r.URL.Path), Next: "GET /openapi.json lists them"}
	}
	e := api.Errorf(api.Invalid, "%s %s, want %s", r.Method, r.URL.Path, strings.Join(allowed, " or "))
	e.Status = http.StatusMethodNotAllowed
	return e
}

// answer handles a request, if its token allows it.
func (s *Server) answer(rt *route, w http.ResponseWriter, r *http.Request) {
	c := &call{Server: s, route: rt, w: w, r: r}
	pace := pace{http.NewResponseController(w)}
	if rt.stream {
		ctx, cancel := context.WithCancel(r.Context())
		defer cancel()
		defer context.AfterFunc(s.ended, cancel)()
		c.r = r.WithContext(ctx)
		c.w, c.r.Body = &moving{w, pace}, &arriving{r.Body, pace}
		pace.write(0)
		defer pace.write(stallTimeout) // for data that are still in buffers
	} else {
		ctx, cancel := context.WithTimeout(r.Context(), callTimeout)
		defer cancel()
		defer context.AfterFunc(s.overdue, cancel)()
		c.r = r.WithContext(ctx)
		pace.read(callTimeout)
		pace.write(callTimeout + stallTimeout)
	}
	out, err := c.do()
	c.account(err)
	switch v := out.(type) {
	case nil:
		if err == nil {
			w.WriteHeader(http.StatusNoContent)
		}
	case handled:
	case created:
		s.write(w, http.StatusCreated, v.object)
	default:
		s.write(w, http.StatusOK, v)
	}
	if err == nil {
		return
	}
	e := s.explained(r.Context(), fault(err))
	if rt.seen {
		if e.Code == api.Unauthorized {
			w.Header().Set("WWW-Authenticate", wantsToken)
		}
		dashboard.ServeProblem(w, e.HTTP(), "You are not signed in", e.Message, e.Next)
		return
	}
	s.fail(w, e)
}

// Results of handlers that are not an object to send.
type (
	handled struct{}             // the handler has sent the answer
	created struct{ object any } // a new object, with status 201
)

// recorder records the status and the size of an answer.
type recorder struct {
	http.ResponseWriter
	status int
	bytes  int64
}

func (r *recorder) WriteHeader(status int) {
	if r.status == 0 && status >= 200 {
		r.status = status
	}
	r.ResponseWriter.WriteHeader(status)
}

func (r *recorder) Write(p []byte) (int, error) {
	if r.status == 0 {
		r.status = http.StatusOK
	}
	n, err := r.ResponseWriter.Write(p)
	r.bytes += int64(n)
	return n, err
}

// Unwrap is needed by http.ResponseController.
func (r *recorder) Unwrap() http.ResponseWriter { return r.ResponseWriter }

func (r *recorder) code() int {
	if r.status == 0 {
		return http.StatusOK
	}
	return r.status
}
