package transport

import (
	"bytes"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nats-io/jwt/v2"
	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nkeys"

	"github.com/kelvin-ebm/kelvin/internal/support/certs"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testports"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testwait"
)

// selfSigned returns the configuration of a server with a certificate for the loopback address, and of a client that trusts it.
func selfSigned(t testing.TB) (server, client *tls.Config) {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: time.Now().Add(time.Hour), IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, IsCA: true, BasicConstraintsValid: true}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	cert, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	pool := x509.NewCertPool()
	pool.AddCert(cert)
	return &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}, MinVersion: tls.VersionTLS13}, &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS13}
}

func TestServerRefuses(t *testing.T) {
	taken := startServer(t, ServerOptions{Listen: "127.0.0.1:0"})
	for _, tc := range []struct {
		options ServerOptions
		want    string
	}{
		{ServerOptions{Listen: "127.0.0.1"}, "want host:port"},
		{ServerOptions{Listen: "127.0.0.1:x"}, "port \"x\""},
		{ServerOptions{Listen: "0.0.0.0:0"}, "without TLS"},
		{ServerOptions{Listen: ":0"}, "without TLS"},
		{ServerOptions{Listen: strings.TrimPrefix(taken.URL(), "nats://")}, "address already in use"},
		{ServerOptions{Token: "t", Authenticate: users}, "give only one of them"},
		{ServerOptions{Listen: "127.0.0.1:0", Cluster: &Cluster{Name: "c", Listen: "127.0.0.1:0"}}, "no name"},
		{ServerOptions{Name: "a", Cluster: &Cluster{Name: "c", Listen: "127.0.0.1:0"}}, "does not listen"},
		{ServerOptions{Name: "a", Listen: "127.0.0.1:0", Cluster: &Cluster{Name: "c d", Listen: "127.0.0.1:0"}}, "name \"c d\""},
		{ServerOptions{Name: "a", Listen: "127.0.0.1:0", Cluster: &Cluster{Name: "c", Listen: "0.0.0.0:0"}}, "without TLS"},
		{ServerOptions{Name: "a", Listen: "127.0.0.1:0", Cluster: &Cluster{Name: "c", Listen: "0.0.0.0:0", TLS: new(tls.Config)}}, "no secret"},
		{ServerOptions{Name: "a", Listen: "127.0.0.1:0", Cluster: &Cluster{Name: "c", Listen: "127.0.0.1:0", Routes: []string{"b"}}}, "route: \"b\""},
	} {
		if s, err := StartServer(t.Context(), tc.options); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%+v: %v, want %s", tc.options, err, tc.want)
			if err == nil {
				s.Close()
			}
		}
	}
	startServer(t, ServerOptions{Listen: "0.0.0.0:0", Insecure: true})
	if url := startServer(t, ServerOptions{}).URL(); url != "" {
		t.Errorf("a server that does not listen is at %q", url)
	}
}

func TestServerLogs(t *testing.T) {
	var log bytes.Buffer
	s, err := StartServer(t.Context(), ServerOptions{Log: slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug}))})
	if err != nil {
		t.Fatal(err)
	}
	s.Close()
	if text := log.String(); !strings.Contains(text, "nats server: Starting nats-server") || strings.Contains(text, "level=ERROR") {
		t.Errorf("log: %s", text)
	}
}

func TestDialRefuses(t *testing.T) {
	const url = "nats://127.0.0.1:1"
	for _, o := range []Options{
		{},
		{URL: url, Server: new(Server)},
		{URL: "nats://guess@127.0.0.1:1"},
		{URL: "u:guess@127.0.0.1:1"},
		{URL: url, Token: "guess", User: "u", Secret: "guess"},
		{URL: url, User: "u"},
		{URL: url, User: "u", Secret: "guess", SecretFile: "f"},
		{URL: url, User: "u", SecretFile: filepath.Join(t.TempDir(), "absent")},
		{URL: url, Secret: "guess"},
		{Server: new(Server), User: "u", Secret: "guess"},
	} {
		if _, err := Dial(t.Context(), o); err == nil || errors.Is(err, nats.ErrNoServers) || strings.Contains(err.Error(), "guess") {
			t.Errorf("%+v: %v, want a refusal without the secret", o, err)
		}
	}
	if _, err := Dial(t.Context(), Options{URL: url}); err == nil || !strings.Contains(err.Error(), url) {
		t.Errorf("nobody there: %v, want the address", err)
	}
	guarded := startServer(t, ServerOptions{Listen: "127.0.0.1:0", Token: "secret"})
	for _, o := range []Options{{URL: guarded.URL()}, {URL: guarded.URL(), Token: "guess"}} {
		if _, err := Dial(t.Context(), o); !errors.Is(err, ErrUnauthorized) || strings.Contains(err.Error(), "guess") {
			t.Errorf("without the token: %v, want %v and no secret", err, ErrUnauthorized)
		}
	}
	s := startServer(t, ServerOptions{})
	s.Close()
	if _, err := Dial(t.Context(), Options{Server: s}); err == nil {
		t.Error("a closed server was dialled")
	}
}

// TestDialEndsWithItsContext: the server accepts the connection but sends nothing.
func TestDialEndsWithItsContext(t *testing.T) {
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()
	ctx, cancel := context.WithCancelCause(t.Context())
	enough := errors.New("enough")
	go func() {
		conn, err := silent.Accept()
		if err != nil {
			return
		}
		cancel(enough)
		_, _ = conn.Read(make([]byte, 1)) // until the other side disconnects
		conn.Close()
	}()
	if _, err := Dial(ctx, Options{URL: "nats://" + silent.Addr().String()}); !errors.Is(err, enough) {
		t.Errorf("%v, want the context's cause", err)
	}
}

// TestCredentials: a server that trusts an operator's account accepts only its users.
func TestCredentials(t *testing.T) {
	pair := func(make func() (nkeys.KeyPair, error)) (nkeys.KeyPair, string) {
		kp, err := make()
		if err != nil {
			t.Fatal(err)
		}
		public, err := kp.PublicKey()
		if err != nil {
			t.Fatal(err)
		}
		return kp, public
	}
	operator, operatorKey := pair(nkeys.CreateOperator)
	account, accountKey := pair(nkeys.CreateAccount)
	user, userKey := pair(nkeys.CreateUser)
	signed := func(c interface {
		Encode(nkeys.KeyPair) (string, error)
	}, by nkeys.KeyPair) string {
		text, err := c.Encode(by)
		if err != nil {
			t.Fatal(err)
		}
		return text
	}
	resolver := &server.MemAccResolver{}
	if err := resolver.Store(accountKey, signed(jwt.NewAccountClaims(accountKey), operator)); err != nil {
		t.Fatal(err)
	}
	ns, err := server.NewServer(&server.Options{Host: "127.0.0.1", Port: server.RANDOM_PORT, NoSigs: true, NoLog: true, TrustedKeys: []string{operatorKey}, AccountResolver: resolver})
	if err != nil {
		t.Fatal(err)
	}
	ns.Start()
	defer ns.WaitForShutdown()
	defer ns.Shutdown()

	if _, err := Dial(t.Context(), Options{URL: ns.ClientURL()}); err == nil {
		t.Error("a stranger was taken")
	}
	seed, err := user.Seed()
	if err != nil {
		t.Fatal(err)
	}
	creds, err := jwt.FormatUserConfig(signed(jwt.NewUserClaims(userKey), account), seed)
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "r0.creds")
	if err := os.WriteFile(file, creds, 0o600); err != nil {
		t.Fatal(err)
	}
	a := dial(t, Options{URL: ns.ClientURL(), Credentials: file})
	serve(t, a, "x", ServeOptions{Handler: echo})
	if _, err := a.Request(within(t), "x", boundMessage(0)); err != nil {
		t.Error(err)
	}
	a.Close()
}

// A server whose limit is below the largest message would end the connection at each such message.
func TestAServerWithASmallLimitIsRefused(t *testing.T) {
	for limit, want := range map[int32]string{64 << 10: "at most 65536 bytes, want 262208: set max_payload to 1MB", 1 << 20: ""} {
		ns, err := server.NewServer(&server.Options{Host: "127.0.0.1", Port: server.RANDOM_PORT, NoSigs: true, NoLog: true, MaxPayload: limit})
		if err != nil {
			t.Fatal(err)
		}
		ns.Start()
		c, err := Dial(t.Context(), Options{URL: ns.ClientURL()})
		if want == "" && err != nil || want != "" && (err == nil || !strings.Contains(err.Error(), want)) {
			t.Errorf("max_payload %d: %v, want %q", limit, err, want)
		}
		if err == nil {
			c.Close()
		}
		ns.Shutdown()
		ns.WaitForShutdown()
	}
}

// Routes is host:port where the server takes routes; empty if it is in no cluster.
func (s *Server) Routes() string {
	if addr := s.nats.ClusterAddr(); addr != nil {
		return addr.String()
	}
	return ""
}

// Peers is the number of other servers of the cluster that the server has a route to.
func (s *Server) Peers() int { return s.nats.NumRemotes() }

// startCluster starts n servers that all have the same list of routes, and waits until each has reached all others.
func startCluster(t *testing.T, n int, o ServerOptions, c Cluster) []*Server {
	t.Helper()
	c.Name = "test"
	for range n {
		c.Routes = append(c.Routes, testports.MustFind(t))
	}
	servers := make([]*Server, n)
	for i := range servers {
		one, cluster := o, c
		cluster.Listen = c.Routes[i]
		one.Name, one.Listen, one.Cluster = fmt.Sprintf("c%d", i), "127.0.0.1:0", &cluster
		servers[i] = startServer(t, one)
	}
	for _, s := range servers {
		testwait.Until(t, "routes", func() bool { return s.Peers() == n-1 })
	}
	return servers
}

// moving returns a connection that knows all servers and is connected to one of the wanted ones.
func moving(t *testing.T, all []*Server, want func(*Server) bool, o Options) (*Conn, *Server) {
	t.Helper()
	var urls []string
	for _, s := range all {
		urls = append(urls, s.URL())
	}
	o.URL, o.Experiment = strings.Join(urls, ","), experiment
	for { // the server is chosen randomly
		c, err := Dial(t.Context(), o)
		if err != nil {
			t.Fatal(err)
		}
		at := all[0]
		for _, s := range all {
			if s.URL() == "nats://"+c.nats.ConnectedAddr() {
				at = s
			}
		}
		if want(at) {
			t.Cleanup(c.Close)
			return c, at
		}
		c.Close()
	}
}

// TestServersOfAClusterDie: there are three servers; a client is connected to one, the answering process to another, and both lose their
// servers, one after the other. In the meantime requests fail with clear errors, and they succeed when repeated.
func TestServersOfAClusterDie(t *testing.T) {
	servers := startCluster(t, 3, ServerOptions{Authenticate: users1}, Cluster{Secret: "between servers"})
	user := Options{User: "u", Secret: "s"}
	asker, itsServer := moving(t, servers, func(*Server) bool { return true }, user)
	answerer, second := moving(t, servers, func(s *Server) bool { return s != itsServer }, user)
	_, third := moving(t, servers, func(s *Server) bool { return s != itsServer && s != second }, user)
	fixed := dial(t, Options{URL: second.URL(), User: "u", Secret: "s"}) // dies with its server
	place := SubjectsOf(experiment)
	x, y := place.Exchange(Token{"x"}), place.Exchange(Token{"y"})

	entered := make(chan struct{}, 100)
	serve(t, answerer, x, ServeOptions{Handler: func(ctx context.Context, m Message) (Message, error) {
		if m.Scan != 0 { // has no answer yet
			entered <- struct{}{}
			<-ctx.Done()
		}
		return m.Reply(m.Type, nil), ctx.Err()
	}})
	serve(t, fixed, y, ServeOptions{Handler: echo})
	ask := func(subject string, scan uint64, patience time.Duration) error {
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		_, err := asker.Request(ctx, subject, Message{Header: Header{Type: TypeGet, Scan: scan}})
		return err
	}
	repeat := func(subject string, want error) {
		t.Helper()
		testwait.Until(t, fmt.Sprintf("%s: %v", subject, want), func() bool {
			err := ask(subject, 0, 100*time.Millisecond)
			if err != nil && !errors.Is(err, ErrNoResponders) && !errors.Is(err, ErrDisconnected) && !errors.Is(err, context.DeadlineExceeded) {
				t.Fatalf("%s: %v", subject, err)
			}
			return errors.Is(err, want)
		})
	}
	repeat(x, nil) // interest in a subject takes a moment from server to server
	repeat(y, nil)
	var flying sync.WaitGroup
	fly := func(patience time.Duration, want error) {
		flying.Go(func() {
			if err := ask(x, 1, patience); !errors.Is(err, want) {
				t.Errorf("a request on its way: %v, want %v", err, want)
			}
		})
		<-entered
	}

	fly(time.Second, context.DeadlineExceeded) // its answer is lost, which the client cannot know
	second.Close()
	repeat(y, ErrNoResponders)
	repeat(x, nil) // the answering process is connected to another server
	flying.Wait()

	fly(limit, ErrDisconnected)
	itsServer.Close()
	flying.Wait()
	repeat(x, nil)
	repeat(y, ErrNoResponders)
	testwait.Until(t, "the last server is alone", func() bool { return third.Peers() == 0 })
	if n := asker.Counts().Disconnects; n != 1 {
		t.Errorf("the asker lost %d servers, want its own", n)
	}
}

// users1 accepts a single user.
func users1(user, secret string) (uint64, bool) { return experiment, user == "u" && secret == "s" }

// TestServersComeBack: after a restart, the others find a server again at its old address.
func TestServersComeBack(t *testing.T) {
	a, b := testports.MustFind(t), testports.MustFind(t)
	start := func(name, listen string) *Server {
		s, err := StartServer(t.Context(), ServerOptions{Name: name, Listen: "127.0.0.1:0", Cluster: &Cluster{Name: "test", Listen: listen, Routes: []string{a, b}}})
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	first, second := start("a", a), start("b", b)
	defer first.Close()
	testwait.Until(t, "routes", func() bool { return first.Peers() == 1 && second.Peers() == 1 })
	second.Close()
	testwait.Until(t, "the other is gone", func() bool { return first.Peers() == 0 })
	second = start("b", b)
	defer second.Close()
	testwait.Until(t, "the other is back", func() bool { return first.Peers() == 1 && second.Peers() == 1 })
	if second.Routes() != b || startServer(t, ServerOptions{}).Routes() != "" {
		t.Errorf("routes at %q, want %q, and nowhere for a single server", second.Routes(), b)
	}
	asker, answerer := dial(t, Options{Server: first}), dial(t, Options{Server: second})
	serve(t, answerer, "x", ServeOptions{Handler: echo})
	testwait.Until(t, "an answer", func() bool {
		_, err := asker.Request(within(t), "x", boundMessage(0))
		return err == nil
	})
	asker.Close()
	answerer.Close()
}

// log is a writer that tests can read at any time.
type log struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (l *log) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(b)
}

func (l *log) Reset() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.text.Reset()
}

func (l *log) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

// issued returns the TLS configurations of a coordinator for its routes, with a certificate of a new authority, and of a replica.
func issued(t *testing.T, dir string) (coordinator, replica *tls.Config) {
	t.Helper()
	if err := certs.Init(dir, "test", certs.Year); err != nil {
		t.Fatal(err)
	}
	ca, err := certs.OpenAuthority(dir)
	if err != nil {
		t.Fatal(err)
	}
	files := func(role certs.Role) *certs.Certificates {
		cert, key, err := ca.Issue(certs.Request{Identity: certs.Identity{Role: role, Name: string(role)}, Hosts: []string{"127.0.0.1"}, Valid: time.Hour})
		if err != nil {
			t.Fatal(err)
		}
		c, err := certs.Load(certs.Files{Cert: cert, Key: key, CA: filepath.Join(dir, "ca.pem")}, nil)
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	if coordinator, err = files(certs.Coordinator).Mutual(); err != nil {
		t.Fatal(err)
	}
	return coordinator, files(certs.Replica).Client()
}

func TestStrangeServersStayOut(t *testing.T) {
	dir := t.TempDir()
	mutual, replica := issued(t, filepath.Join(dir, "ours"))
	stranger, _ := issued(t, filepath.Join(dir, "theirs"))
	var said log // the messages of all servers
	to := slog.New(slog.NewTextHandler(&said, nil))
	servers := startCluster(t, 2, ServerOptions{Log: to}, Cluster{TLS: mutual})
	asker, answerer := dial(t, Options{Server: servers[0]}), dial(t, Options{Server: servers[1]})
	serve(t, answerer, "x", ServeOptions{Handler: echo})
	testwait.Until(t, "an answer over TLS", func() bool {
		_, err := asker.Request(within(t), "x", boundMessage(0))
		return err == nil
	})

	for _, tc := range []struct {
		name    string
		cluster Cluster // the cluster to which it believes to belong
		of      *Cluster
		says    string
	}{
		{"certificate of another authority", Cluster{TLS: stranger}, nil, "certificate signed by unknown authority"},
		{"certificate of a replica", Cluster{TLS: replica, Secret: "guess"}, nil, "not a coordinator of this cluster"},
		{"wrong secret", Cluster{Secret: "guess"}, &Cluster{Name: "test", Secret: "right"}, "Authorization Violation"},
		{"no secret", Cluster{}, &Cluster{Name: "test", Secret: "right"}, "Authorization Violation"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			said.Reset()
			server := servers[0]
			if tc.of != nil {
				tc.of.Listen = "127.0.0.1:0"
				server = startServer(t, ServerOptions{Name: "c0", Listen: "127.0.0.1:0", Cluster: tc.of, Log: to})
			}
			peers := server.Peers()
			tc.cluster.Name, tc.cluster.Listen, tc.cluster.Routes = "test", "127.0.0.1:0", []string{server.Routes()}
			startServer(t, ServerOptions{Name: "stranger", Listen: "127.0.0.1:0", Cluster: &tc.cluster, Log: to})
			testwait.Until(t, tc.says, func() bool { return strings.Contains(said.String(), tc.says) })
			// The foreign server itself counts the route until it learns that it is refused.
			if server.Peers() != peers {
				t.Errorf("the server has %d peers, want %d as before", server.Peers(), peers)
			}
			if strings.Contains(said.String(), "guess") {
				t.Errorf("the secret is in the log: %s", said.String())
			}
		})
	}
	asker.Close()
	answerer.Close()
}

// A connection learns about servers that joined later, and uses one of them when its own has ended.
func TestConnectionMovesToAServerThatJoinedLater(t *testing.T) {
	start := func(name string, routes ...string) *Server {
		s, err := StartServer(t.Context(), ServerOptions{Name: name, Listen: "127.0.0.1:0", Cluster: &Cluster{Name: "c", Listen: "127.0.0.1:0", Routes: routes}})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(s.Close)
		return s
	}
	first := start("a")
	back := make(chan struct{}, 1)
	c, err := Dial(t.Context(), Options{URL: first.URL(), Notify: func(e Event) {
		if e.Kind == Reconnected {
			back <- struct{}{}
		}
	}})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	second := start("b", first.Routes())
	if err := c.SetServers(first.URL() + "," + second.URL()); err != nil {
		t.Fatal(err)
	}
	first.Close()
	select {
	case <-back:
	case <-time.After(time.Minute):
		t.Fatal("the connection has not come back after a minute")
	}
	if err := c.SetServers("no url:"); err == nil {
		t.Error("a URL that is none was taken")
	}
}
