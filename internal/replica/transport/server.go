package transport

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats-server/v2/server"

	_ "github.com/kelvin-ebm/kelvin/internal/support/defaultmux" // the server brings debug routes
)

// ServerOptions are the options of StartServer.
type ServerOptions struct {
	// Name is the server's name in its log and in its cluster, where it must be unique; "kelvin" if empty.
	Name string
	// Listen is host:port, port 0 for a free one; empty: only connections within the process.
	Listen string
	// TLS encrypts connections to Listen; nil only on a loopback address.
	TLS *tls.Config
	// Insecure allows other addresses without TLS too, for networks that are encrypted by other means.
	Insecure bool
	// Token, if not empty, is required from every connection, see [Options]. Connections within the process send it automatically.
	Token string
	// Authenticate, if not nil, replaces Token. It returns the experiment of a user, and whether the secret is correct; compare secrets in
	// constant time. The user can only use the subjects of SubjectsOf(experiment). Connections within the process have no restrictions. It
	// is called from several goroutines and must not block.
	Authenticate func(user, secret string) (experiment uint64, ok bool)
	// Cluster, if not nil, connects a listening server with others, so that clients of different servers can reach each other.
	Cluster *Cluster
	// Log gets the server's messages, its notices at the debug level; nil: nothing is logged.
	Log *slog.Logger
}

// Server is a NATS server in this process, without persistence. Close it.
type Server struct {
	nats  *server.Server
	tls   bool
	token string

	mu       sync.Mutex
	services map[string][]*Service // by subject, of connections within the process
}

// serves and ends maintain the list of services. Remote connections are not in it.
func (s *Server) serves(one *Service) {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.services[one.subject] = append(slices.Clip(s.services[one.subject]), one)
}

func (s *Server) ends(one *Service) {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	left := slices.DeleteFunc(slices.Clone(s.services[one.subject]), func(other *Service) bool { return other == one })
	if s.services[one.subject] = left; len(left) == 0 {
		delete(s.services, one.subject)
	}
}

// within returns the services of a subject on connections in this process.
func (s *Server) within(subject string) []*Service {
	if s == nil {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.services[subject]
}

// StartServer starts a server and returns once it accepts connections. It connects to the other servers of its cluster in the background.
func StartServer(ctx context.Context, o ServerOptions) (*Server, error) {
	opts, err := o.server()
	if err != nil {
		return nil, fmt.Errorf("transport: server: %w", err)
	}
	srv, err := server.NewServer(opts)
	if err != nil {
		return nil, fmt.Errorf("transport: server: %w", err)
	}
	failed := make(chan error, 1)
	srv.SetLoggerV2(&serverLog{o.Log, failed}, false, false, false)
	srv.Start()
	s := &Server{nats: srv, tls: o.TLS != nil, token: o.Token, services: map[string][]*Service{}}
	for ready := false; !ready; {
		if ready = srv.ReadyForConnections(20 * time.Millisecond); ready {
			break
		}
		select {
		case err = <-failed:
		case <-ctx.Done():
			err = context.Cause(ctx)
		default:
		}
		if err != nil {
			s.Close()
			return nil, fmt.Errorf("transport: server: %w", err)
		}
	}
	return s, nil
}

// serverPing is the interval of pings to clients. The subjects of a dead client count as served until the second ping without an answer.
const serverPing = 10 * time.Second

// server translates the options into NATS's.
func (o ServerOptions) server() (*server.Options, error) {
	opts := &server.Options{
		ServerName:    o.Name,
		DontListen:    o.Listen == "",
		MaxPayload:    1 << 20,
		NoSigs:        true, // the program handles signals itself
		TLSConfig:     o.TLS,
		TLSTimeout:    5,
		Authorization: o.Token,
		PingInterval:  serverPing,
	}
	if o.Name == "" {
		opts.ServerName = "kelvin"
	}
	if o.Authenticate != nil {
		if o.Token != "" {
			return nil, errors.New("a token and users: give only one of them")
		}
		opts.CustomClientAuthentication = authenticator{o.Authenticate}
	}
	var err error
	if o.Listen != "" {
		if opts.Host, opts.Port, err = address(o.Listen, o.TLS != nil || o.Insecure); err != nil {
			return nil, fmt.Errorf("listen: %w", err)
		}
	}
	if o.Cluster != nil {
		switch {
		case o.Name == "":
			return nil, errors.New("cluster: no name: give each server its own")
		case o.Listen == "": // NATS opens the routes once it listens
			return nil, errors.New("cluster: the server does not listen: give it an address")
		}
		if err := o.Cluster.server(opts, o.Insecure); err != nil {
			return nil, fmt.Errorf("cluster: %w", err)
		}
	}
	return opts, nil
}

// address splits host:port. It refuses addresses that other machines can reach, unless safe is set.
func address(listen string, safe bool) (host string, port int, err error) {
	host, text, err := net.SplitHostPort(listen)
	if err != nil {
		return "", 0, fmt.Errorf("%q, want host:port", listen)
	}
	n, err := strconv.ParseUint(text, 10, 16)
	if err != nil {
		return "", 0, fmt.Errorf("port %q, want 0 to 65535", text)
	}
	if ip := net.ParseIP(host); !safe && host != "localhost" && (ip == nil || !ip.IsLoopback()) {
		return "", 0, fmt.Errorf("%q without TLS, want TLS or a loopback address", listen)
	}
	if n == 0 {
		return host, server.RANDOM_PORT, nil
	}
	return host, int(n), nil
}

// URL is the address of a listening server; empty if it does not listen.
func (s *Server) URL() string {
	addr := s.nats.Addr()
	if addr == nil {
		return ""
	}
	scheme := "nats"
	if s.tls {
		scheme = "tls"
	}
	return scheme + "://" + addr.String()
}

// Close ends all connections and waits until the server has ended.
func (s *Server) Close() {
	s.nats.Shutdown()
	s.nats.WaitForShutdown()
}

// serverLog forwards the server's log. Fatal messages mean that the server cannot listen.
type serverLog struct {
	to     *slog.Logger
	failed chan<- error
}

func (l *serverLog) log(level slog.Level, format string, v []any) {
	if l.to != nil && l.to.Enabled(context.Background(), level) {
		l.to.Log(context.Background(), level, "nats server: "+strings.TrimSpace(fmt.Sprintf(format, v...)))
	}
}

func (l *serverLog) Noticef(format string, v ...any) { l.log(slog.LevelDebug, format, v) }
func (l *serverLog) Debugf(format string, v ...any)  { l.log(slog.LevelDebug, format, v) }
func (l *serverLog) Tracef(format string, v ...any)  { l.log(slog.LevelDebug, format, v) }
func (l *serverLog) Warnf(format string, v ...any)   { l.log(slog.LevelWarn, format, v) }
func (l *serverLog) Errorf(format string, v ...any)  { l.log(slog.LevelError, format, v) }

func (l *serverLog) Fatalf(format string, v ...any) {
	l.log(slog.LevelError, format, v)
	select {
	case l.failed <- errors.New(strings.TrimSpace(fmt.Sprintf(format, v...))):
	default:
	}
}

// Cluster describes the connections between servers, called routes. Requests and answers can pass through different servers, and a request
// without a receiver fails as fast as with a single server. If a server dies, its clients move to the others.
type Cluster struct {
	// Name is the same for all servers of the cluster; others are refused.
	Name string
	// Listen is host:port for routes of the other servers, port 0 for a free one.
	Listen string
	// Advertise is the host, or host:port, under which the other servers connect to this one. The name must be in its certificate. "": the
	// address that they see, which the certificate may not have.
	Advertise string
	// Routes are host:port of the servers of the cluster. The server looks for missing ones every second. Its own address may
	// be in the list.
	Routes []string
	// TLS is for both ends of a route: it needs a certificate as server, one as client, and must trust the others' authority
	// for both. It must require the other's certificate, unless there is a Secret. nil only on a loopback address, or with
	// ServerOptions.Insecure.
	TLS *tls.Config
	// Secret, if not empty, is shared by all servers. It gives access to the messages of every experiment.
	Secret string
}

// How the servers of a cluster monitor each other.
const (
	routePing  = 2 * time.Second // three missed pings mean that a server is lost
	routePings = 2
	routeUser  = "kelvin" // routes need a name besides the secret
)

// server translates the options into NATS's.
func (c Cluster) server(opts *server.Options, insecure bool) error {
	if _, err := ParseToken(c.Name); err != nil {
		return err
	}
	if c.TLS != nil && c.Secret == "" && c.TLS.ClientAuth < tls.RequireAndVerifyClientCert {
		return errors.New("TLS accepts a server without a certificate, and there is no secret: require certificates or set a secret")
	}
	host, port, err := address(c.Listen, c.TLS != nil || insecure)
	if err != nil {
		return fmt.Errorf("listen: %w", err)
	}
	opts.Cluster = server.ClusterOpts{
		Name: c.Name, Host: host, Port: port, Advertise: c.Advertise,
		TLSConfig: c.TLS, TLSTimeout: 5,
		NoAdvertise:  true, // clients know the servers by the names that they were given, which are in the certificates
		PoolSize:     1,    // one connection between two servers is enough for any experiment
		PingInterval: routePing, MaxPingsOut: routePings,
	}
	var user *url.Userinfo
	if c.Secret != "" {
		opts.Cluster.Username, opts.Cluster.Password = routeUser, c.Secret
		user = url.UserPassword(routeUser, c.Secret)
	}
	for _, to := range c.Routes {
		if _, _, err := net.SplitHostPort(to); err != nil {
			return fmt.Errorf("route: %q, want host:port", to)
		}
		opts.Routes = append(opts.Routes, &url.URL{Scheme: "nats", Host: to, User: user})
	}
	return nil
}
