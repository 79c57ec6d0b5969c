package server

import (
	"context"
	"crypto/subtle"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/pprof"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// Config has the settings of a coordinator.
type Config struct {
	// Consensus has the settings that the other coordinators also know. If its API and NATS are empty, Serve sets them to its own
	// addresses.
	Consensus consensus.Config

	Listen   string      // host:port of the HTTP interface, port 0 for a free one
	TLS      *tls.Config // for Listen; nil only on a loopback address, or with Insecure
	Insecure bool        // allows any address without TLS, also for the peer port, in networks that are encrypted by other means
	Admin    string      // host:port for profiles and metrics without tokens, on a loopback address or with Insecure; "" for none

	// CertificateExpires is used for the log, at the start and once a day, and for the metrics; nil without certificates.
	CertificateExpires func() time.Time
	CertificateFaults  func() []string

	// OpenMetrics allows clients without a token to read /metrics, which has the names of all experiments.
	OpenMetrics bool

	NATS NATS

	Notices Notices // messages about experiments; the same for all coordinators
	Backups Backups // automatic backups by the leader

	Audit io.Writer // gets a line for each change by a user; nil for none

	People People // who may sign in; if its page is "", Serve fills in the URL of the API

	// OwnersOnly lets only its owner or an admin change an experiment. The leader's setting counts, so all coordinators need the same.
	OwnersOnly bool

	KeepEnded time.Duration // how long ended experiments are kept, unless they have their own time; 0: for ever
	Preempt   bool          // running experiments give up replicas for higher priorities, and for owners below their share

	Compare dashboard.Comparer // for the page; nil: its comparisons are empty

	TokenFile string // file for the first token, which the first leader writes; "": admin-token in the data directory
	Version   string // of the program
	Log       *slog.Logger
	Settings  map[string]string // flags of the program without secrets, for GET /v1/debug
	RecentLog func() []string   // returns the last lines of the log, for GET /v1/debug; nil for none
	Ready     func(Reached)     // called with the addresses when the coordinator can be reached and, if it is alone, has written TokenFile; may be nil
}

// NATS configures the message bus: a server in each coordinator, or other servers.
type NATS struct {
	Listen  string             // host:port of the server in this process, port 0 for a free one; "" to use URL
	URL     string             // of other servers, as in transport.Options
	TLS     *tls.Config        // of Listen, or for URL
	Cluster *transport.Cluster // connects it with the servers of the other coordinators; nil without others
	Dial    transport.Options  // other options for URL
}

// Reached has the addresses of a coordinator: host:port of the peer port and of the admin interface, and URLs of the others; "" for those
// that do not exist.
type Reached struct {
	API   string `json:"api"`
	NATS  string `json:"nats"`
	Peer  string `json:"peer"`
	Admin string `json:"admin"`
}

const (
	handoverTimeout = 5 * time.Second  // longest time to hand over the leadership
	closing         = 10 * time.Second // longest time for requests in progress
	shutdownTimeout = time.Minute      // longest time for all of a shutdown
)

// Serve runs a coordinator until ctx ends. Then it hands over the leadership and closes everything. A [*consensus.FatalError] says why it
// could not continue. If its disk is an older copy, it starts again by itself, without the old state.
//
// Without TLS, the ports for other coordinators on loopback only admit those with the same secret, which Serve creates in
// ~/.config/kelvin/secret or in the file that KELVIN_SECRET_FILE names.
func Serve(ctx context.Context, cfg Config) error {
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	if cfg.TokenFile == "" {
		cfg.TokenFile = filepath.Join(cfg.Consensus.DataDir, "admin-token")
	}
	cfg.Consensus.Insecure = cfg.Insecure
	owners, err := cfg.keepOutStrangers()
	if err != nil {
		return fmt.Errorf("coordinator %s: %w", cfg.Consensus.Name, err)
	}
	for left := maxRestarts; ; left-- {
		err := serve(ctx, cfg, owners)
		if !errors.Is(err, consensus.ErrWentBack) || left == 0 || ctx.Err() != nil {
			return err
		}
		cfg.Log.Warn("starts again without the old state", "name", cfg.Consensus.Name)
	}
}

// maxRestarts is how often Serve starts again by itself: each of the other two coordinators may remember something else.
const maxRestarts = 2

func serve(ctx context.Context, cfg Config, owners owners) error {
	c := &assembly{cfg: cfg, owners: owners}
	if err := c.open(ctx); err != nil {
		c.close()
		return fmt.Errorf("coordinator %s: %w", cfg.Consensus.Name, err)
	}
	return limitShutdown(cfg.Consensus.Name, func(ending chan<- error) error {
		defer c.close()
		return c.run(ctx, ending)
	})
}

// limitShutdown returns the result of run, which sends its reason, or nil, when it begins to end. After that it has shutdownTimeout.
func limitShutdown(name string, run func(ending chan<- error) error) error {
	ending := make(chan error)
	ended := make(chan error, 1)
	go func() { ended <- run(ending) }()
	why := <-ending
	select {
	case err := <-ended:
		return err
	case <-time.After(shutdownTimeout):
	}
	text := fmt.Sprintf("coordinator %s has not shut down within %v: check whether its disk hangs", name, shutdownTimeout)
	if why != nil { // It is not wrapped, since Serve must not start again beside the parts that still run.
		text += "; it ends because of: " + why.Error()
	}
	return errors.New(text)
}

// assembly has the parts of a coordinator, in the order in which they are opened.
type assembly struct {
	cfg     Config
	owners  owners
	api     net.Listener
	admin   net.Listener
	nats    *transport.Server
	node    *consensus.Node
	known   atomic.Pointer[consensus.Node] // for the server of the bus, which starts first
	server  *Server
	drivers *drivers
	http    []*http.Server
	serving sync.WaitGroup
	failed  chan error
}

func (c *assembly) open(ctx context.Context) (err error) {
	cfg := &c.cfg
	if c.api, err = listen(cfg.Listen, cfg.TLS != nil || cfg.Insecure); err != nil {
		return fmt.Errorf("listen: %w", err)
	}
	if cfg.Admin != "" {
		if c.admin, err = listen(cfg.Admin, cfg.Insecure); err != nil {
			return fmt.Errorf("admin listen: %w", err)
		}
	}
	if err := c.openBus(ctx); err != nil {
		return err
	}
	if cfg.Consensus.API == "" {
		scheme := "http"
		if cfg.TLS != nil {
			scheme = "https"
		}
		cfg.Consensus.API = coordinator.AdvertiseURL(scheme+"://"+c.api.Addr().String(), cfg.Listen, cfg.TLS)
	}
	if cfg.Consensus.Log == nil {
		cfg.Consensus.Log = cfg.Log
	}
	cfg.Consensus.Version = cfg.Version
	if cfg.People.Page == "" {
		cfg.People.Page = cfg.Consensus.API
	}
	if c.node, err = consensus.Open(ctx, cfg.Consensus); err != nil {
		return err
	}
	c.known.Store(c.node)
	at := site{node: c.node, server: c.nats, url: cfg.NATS.URL, dial: cfg.NATS.Dial, name: cfg.Consensus.Name,
		metrics: filepath.Join(cfg.Consensus.DataDir, "metrics"), log: cfg.Log}
	drivers := newDrivers(at)
	c.drivers = drivers
	scheduler := newScheduler(c.node, drivers.start, cfg.Log)
	scheduler.name = cfg.Consensus.Name
	scheduler.Preempt = cfg.Preempt
	c.server, err = New(Options{
		Name: cfg.Consensus.Name, Node: c.node, Work: work{drivers, scheduler}, Check: check, owners: c.owners,
		TokenFile: cfg.TokenFile, Foreign: cfg.NATS.URL != "", Version: cfg.Version, Log: cfg.Log, CertificateExpires: cfg.CertificateExpires,
		OpenMetrics: cfg.OpenMetrics, People: cfg.People, OwnersOnly: cfg.OwnersOnly, Notices: cfg.Notices, Backups: cfg.Backups, KeepEnded: cfg.KeepEnded, Audit: cfg.Audit, Settings: cfg.Settings, RecentLog: cfg.RecentLog,
		Compare: cfg.Compare,
	})
	return err
}

// openBus starts a server of the message bus, unless other servers are used.
func (c *assembly) openBus(ctx context.Context) (err error) {
	bus := &c.cfg.NATS
	if (bus.Listen == "") == (bus.URL == "") {
		return errors.New("nats: give an address to listen on or the URL of other servers, not both")
	}
	if bus.URL != "" {
		bus.Dial.TLS = bus.TLS
	} else if c.nats, err = transport.StartServer(ctx, transport.ServerOptions{Name: c.cfg.Consensus.Name, Listen: bus.Listen, TLS: bus.TLS, Insecure: c.cfg.Insecure,
		Authenticate: c.authenticate, Cluster: bus.Cluster, Log: c.cfg.Log}); err != nil {
		return err
	}
	switch {
	case c.cfg.Consensus.NATS != "":
	case bus.URL != "":
		c.cfg.Consensus.NATS = bus.URL
	default:
		c.cfg.Consensus.NATS = coordinator.AdvertiseURL(c.nats.URL(), bus.Listen, bus.TLS)
	}
	return nil
}

// authenticate returns the experiment of a user of the message bus, whose name is the experiment's uid.
func (c *assembly) authenticate(user, secret string) (experiment uint64, ok bool) {
	id, err := parseID(user)
	node := c.known.Load()
	if err != nil || node == nil {
		return 0, false
	}
	want := ""
	_, _, err = node.View(context.Background(), consensus.Stale, func(st *ledger.State) {
		_, key, begun := st.Cluster()
		if _, found := st.ByID(id); found && begun {
			want = ledger.ExperimentSecret(key, id)
		}
	})
	if err != nil || want == "" || subtle.ConstantTimeCompare([]byte(secret), []byte(want)) != 1 {
		return 0, false
	}
	return replica.Meet(want).Experiment, true
}

// check resolves an experiment file, or returns its faults.
func check(yaml []byte, dir string) (Submitted, error) {
	outline, err := readOutline(yaml, dir)
	if err != nil {
		return Submitted{}, err
	}
	if err := outline.checkLimits(); err != nil {
		return Submitted{}, err
	}
	shards := outline.Layout.NumShards()
	return Submitted{Name: outline.Config.Name, YAML: outline.YAML, Rest: outline.Rest, Steps: uint64(outline.Steps), Shards: uint32(shards), CutEvery: outline.CutEvery,
		timed: outline.Config.Train.MaxTime > 0}, nil
}

// work implements [Work]: the scheduler assigns replicas to the drivers.
type work struct {
	*drivers
	*Scheduler
}

var (
	_ historian = work{}
	_ tailer    = work{}
)

// Lead implements [Work].
func (w work) Lead(ctx context.Context) error {
	tidied := make(chan struct{})
	go func() {
		defer close(tidied)
		repeat(ctx, w.drivers.log, "tidy up", tidyEvery, w.drivers.forget)
	}()
	defer func() { <-tidied }()
	return w.Scheduler.Lead(ctx)
}

// Drain implements [Work]. The replica will not come back.
func (w work) Drain(ctx context.Context, exp ledger.ID, replica string) error {
	if err := w.drivers.Drain(ctx, exp, replica); err != nil {
		return err
	}
	w.Scheduler.Release(replica)
	return nil
}

// run serves until ctx ends or a part fails, see limitShutdown.
func (c *assembly) run(ctx context.Context, ending chan<- error) error {
	c.failed = make(chan error, 2)
	c.node.Handle("/v1/", c.server.peerHandler())
	c.node.Handle("POST "+formerPath+"{uid}", c.drivers)
	c.serve(c.api, c.server.handler(), c.cfg.TLS)
	if c.admin != nil {
		c.serve(c.admin, c.server.adminHandler(), nil)
	}
	leading, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = c.server.Lead(leading) // returns when the leadership ends
	}()
	c.serving.Go(func() { c.drivers.contribute(leading) })
	if c.cfg.CertificateFaults != nil {
		c.serving.Go(func() { c.lookAtCertificates(leading) })
	}
	if c.cfg.Ready != nil {
		c.serving.Go(func() {
			if c.usable(leading) {
				c.cfg.Ready(c.reached())
			}
		})
	}
	var err error
	select {
	case <-ctx.Done():
	case err = <-c.node.Fatal():
	case err = <-c.failed:
	}
	ending <- err
	c.server.end()
	if err == nil && c.node.Leads() {
		c.server.saveCuts(leading)
		handing, cancel := context.WithTimeout(leading, handoverTimeout)
		if err := c.node.Transfer(handing, ""); err != nil {
			c.cfg.Log.Debug("leadership is not handed over", "error", err) // there may be no other coordinator
		}
		cancel()
	}
	stop()
	<-done
	return err
}

// usable waits until a coordinator that is alone has its first token, so that clients can use it at once; false if ctx ends before. It does
// not wait in a cluster, whose other members may only be started with this one's addresses.
func (c *assembly) usable(ctx context.Context) bool {
	if at := c.cfg.Consensus; at.Join != "" || at.Expect > 1 {
		return true
	}
	for {
		changed, known := c.node.Changed(), false
		_, _, _ = c.node.View(ctx, consensus.Stale, func(st *ledger.State) { known = len(st.Tokens()) > 0 }) // never fails
		if known {
			return true
		}
		if members, err := c.node.Members(ctx); err == nil && len(members) > 1 {
			return true
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return false
		}
	}
}

// lookAtCertificates logs problems with the certificates, now and once a day.
func (c *assembly) lookAtCertificates(ctx context.Context) {
	for {
		for _, fault := range c.cfg.CertificateFaults() {
			c.cfg.Log.Warn("certificate", "fault", fault)
		}
		select {
		case <-time.After(24 * time.Hour):
		case <-ctx.Done():
			return
		}
	}
}

func (c *assembly) serve(l net.Listener, h http.Handler, secure *tls.Config) {
	srv := &http.Server{
		Handler: h, TLSConfig: secure, ReadHeaderTimeout: headerTimeout, IdleTimeout: 2 * time.Minute,
		MaxHeaderBytes: maxHeader,
		ErrorLog:       slog.NewLogLogger(c.cfg.Log.Handler(), slog.LevelDebug),
	}
	c.http = append(c.http, srv)
	c.serving.Go(func() {
		err := error(nil)
		if secure != nil {
			err = srv.ServeTLS(l, "", "")
		} else {
			err = srv.Serve(l)
		}
		if !errors.Is(err, http.ErrServerClosed) {
			c.failed <- fmt.Errorf("serve %s: %w", l.Addr(), err)
		}
	})
}

func (c *assembly) reached() Reached {
	out := Reached{API: c.cfg.Consensus.API, NATS: c.cfg.Consensus.NATS, Peer: c.node.Address()}
	if c.admin != nil {
		out.Admin = c.admin.Addr().String()
	}
	return out
}

// close closes everything in the reverse order.
func (c *assembly) close() {
	ctx, cancel := context.WithTimeout(context.Background(), closing)
	defer cancel()
	if c.server != nil {
		c.server.end()
	}
	for _, srv := range c.http {
		if srv.Shutdown(ctx) != nil {
			_ = srv.Close()
		}
	}
	c.serving.Wait()
	if c.server != nil {
		c.server.Close()
	}
	if c.node != nil {
		if err := c.node.Close(); err != nil {
			c.cfg.Log.Error("close", "error", err)
		}
	}
	if c.nats != nil {
		c.nats.Close()
	}
	for _, l := range []net.Listener{c.api, c.admin} {
		if l != nil {
			_ = l.Close() // usually closed already
		}
	}
}

// listen listens on any address if that is safe, otherwise only on a loopback address.
func listen(address string, safe bool) (net.Listener, error) {
	if _, _, err := net.SplitHostPort(address); err != nil {
		return nil, fmt.Errorf("%q, want host:port", address)
	}
	if !safe && !isLoopback(address) {
		return nil, fmt.Errorf("%q without TLS, want TLS or a loopback address", address)
	}
	return net.Listen("tcp", address)
}

// adminHandler serves profiles and metrics to the operators of the coordinator.
func (s *Server) adminHandler() http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /metrics", s.metricsHandler())
	mux.HandleFunc("GET /debug/pprof/", pprof.Index)
	mux.HandleFunc("GET /debug/pprof/profile", pprof.Profile)
	mux.HandleFunc("GET /debug/pprof/trace", pprof.Trace)
	return mux
}
