package consensus

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/kelvin-ebm/kelvin/internal/support/certs"
)

// dialFunc opens a connection to a peer port.
type dialFunc func(ctx context.Context, address string) (net.Conn, error)

func dialTCP(ctx context.Context, address string) (net.Conn, error) {
	return new(net.Dialer).DialContext(ctx, "tcp", address)
}

// listenFunc opens a peer port.
type listenFunc func(address string) (net.Listener, error)

func listenTCP(address string) (net.Listener, error) { return net.Listen("tcp", address) }

// The possible first bytes of a connection.
const (
	speaksRaft byte = 'R'
	speaksHTTP byte = 'H'
)

// helloTimeout is how long a connection may take to send its first byte.
const helloTimeout = 10 * time.Second

// linkTimeout is how long another coordinator may be out of reach before HTTP requests to it fail: a few heartbeat timeouts, and long enough
// for TCP to repeat a lost SYN.
func (c Config) linkTimeout() time.Duration {
	const heartbeats = 3
	return heartbeats * max(c.Heartbeat, time.Second)
}

// peerPort is the port for other coordinators. It separates connections for raft from those for HTTP.
type peerPort struct {
	listener  net.Listener
	advertise string
	tls       *TLS
	dial      dialFunc
	log       *slog.Logger

	raft, http *branch
	server     *http.Server
	client     *http.Client
	blobs      *http.Client // client for the replicator
	mux        *http.ServeMux
	wg         sync.WaitGroup

	admitted atomic.Bool // connections for raft are accepted
	// meet is called before raft contacts another node; it may be nil.
	meet func(ctx context.Context, address string) error

	mu     sync.Mutex
	conns  map[net.Conn]struct{} // nil when it is closed
	closed chan struct{}
}

// listenPeers opens the port, which must be closed.
func listenPeers(c Config) (*peerPort, error) {
	l, err := c.hooks.listen(c.Peer.Listen)
	if err != nil {
		return nil, fmt.Errorf("peer port: %w", err)
	}
	p := &peerPort{listener: l, advertise: c.Peer.Advertise, tls: c.TLS, dial: c.hooks.dial, log: c.Log, mux: http.NewServeMux(), conns: map[net.Conn]struct{}{}, closed: make(chan struct{})}
	if p.advertise == "" {
		p.advertise = l.Addr().String()
	}
	p.raft, p.http = p.branch(), p.branch()
	p.server = &http.Server{Handler: p.mux, ReadHeaderTimeout: helloTimeout, ErrorLog: slog.NewLogLogger(c.Log.Handler(), slog.LevelDebug)}
	transport := &http.Transport{
		DialContext: func(ctx context.Context, _, address string) (net.Conn, error) {
			ctx, cancel := context.WithTimeout(ctx, c.linkTimeout())
			defer cancel()
			return p.open(ctx, address, speaksHTTP)
		},
		MaxIdleConnsPerHost: 8, IdleConnTimeout: time.Minute, DisableCompression: true,
		ExpectContinueTimeout: time.Second,
	}
	p.client = &http.Client{Transport: transport}
	transport = transport.Clone()
	transport.ExpectContinueTimeout = time.Hour // a node that already has a blob first verifies it, and then answers before the blob is sent
	// Each blob gets a new connection. An idle one may be half-open, which a transfer could not tell from a slow disk.
	transport.MaxIdleConnsPerHost = -1
	p.blobs = &http.Client{Transport: transport}
	return p, nil
}

// serve accepts connections.
func (p *peerPort) serve() {
	p.wg.Go(func() { p.server.Serve(p.http) })
	p.wg.Go(p.accept)
}

// admitRaft allows connections for raft from now on.
func (p *peerPort) admitRaft() {
	if p != nil { // a single node may not have a port
		p.admitted.Store(true)
	}
}

func (p *peerPort) accept() {
	for {
		conn, err := p.listener.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil { // a temporary error, such as too many open files
			p.log.Warn("peer port", "error", err)
			select {
			case <-time.After(100 * time.Millisecond):
			case <-p.closed:
				return
			}
			continue
		}
		if p.tls != nil {
			conn = tls.Server(conn, p.tls.Server)
		}
		tracked, ok := p.track(conn)
		if !ok {
			return
		}
		p.wg.Go(func() { p.greet(tracked) })
	}
}

// greet reads the first byte of a connection, and passes it to the right protocol.
func (p *peerPort) greet(conn *trackedConn) {
	var first [1]byte
	conn.SetDeadline(time.Now().Add(helloTimeout))
	_, err := io.ReadFull(conn, first[:])
	conn.SetDeadline(time.Time{})
	to := p.raft
	switch {
	case err == nil && first[0] == speaksHTTP:
		to = p.http
	case err == nil && first[0] == speaksRaft && p.admitted.Load():
	default:
		p.log.Debug("peer port: connection refused", "from", conn.RemoteAddr(), "first", first[0], "error", err)
		conn.Close()
		return
	}
	select {
	case to.conns <- conn:
	case <-to.closed:
		conn.Close()
	case <-p.closed:
		conn.Close()
	}
}

// open connects to the peer port of another coordinator.
func (p *peerPort) open(ctx context.Context, address string, speaks byte) (net.Conn, error) {
	conn, err := p.dial(ctx, address)
	if err != nil {
		return nil, err
	}
	if p.tls != nil {
		secure := tls.Client(conn, p.tls.client(address))
		if err := secure.HandshakeContext(ctx); err != nil {
			conn.Close()
			return nil, fmt.Errorf("%s: %w", address, certs.Explain(err))
		}
		conn = secure
	}
	tracked, ok := p.track(conn)
	if !ok {
		return nil, net.ErrClosed
	}
	if _, err := tracked.Write([]byte{speaks}); err != nil {
		tracked.Close()
		return nil, err
	}
	return tracked, nil
}

// track registers a connection, so that Close closes it.
func (p *peerPort) track(conn net.Conn) (*trackedConn, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.conns == nil {
		conn.Close()
		return nil, false
	}
	p.conns[conn] = struct{}{}
	return &trackedConn{Conn: conn, port: p}, true
}

type trackedConn struct {
	net.Conn
	port *peerPort
	once sync.Once
	used bool // a goroutine uses the connection, and the port waits for it
}

func (c *trackedConn) Close() error {
	c.once.Do(func() {
		c.port.mu.Lock()
		delete(c.port.conns, c.Conn)
		c.port.mu.Unlock()
		if c.used {
			c.port.wg.Done()
		}
	})
	return c.Conn.Close()
}

// use makes the Close method of the port wait until the connection is closed.
func (c *trackedConn) use() bool {
	c.port.mu.Lock()
	defer c.port.mu.Unlock()
	if c.port.conns == nil {
		return false
	}
	c.used = true
	c.port.wg.Add(1)
	return true
}

// Close closes the port and all incoming and outgoing connections, and waits until all its goroutines have ended.
func (p *peerPort) Close() error {
	p.mu.Lock()
	if p.conns == nil {
		p.mu.Unlock()
		return nil
	}
	conns := p.conns
	p.conns = nil
	close(p.closed)
	p.mu.Unlock()
	err := p.listener.Close()
	for conn := range conns {
		conn.Close()
	}
	err = errors.Join(err, p.server.Close())
	p.client.CloseIdleConnections()
	p.wg.Wait()
	return err
}

// branch holds the port's connections for one protocol. It is a [net.Listener], and also opens raft's outgoing connections.
type branch struct {
	port   *peerPort
	conns  chan *trackedConn
	once   sync.Once
	closed chan struct{}
}

var _ raft.StreamLayer = (*branch)(nil)

func (p *peerPort) branch() *branch {
	return &branch{port: p, conns: make(chan *trackedConn), closed: make(chan struct{})}
}

// Accept implements [net.Listener]. Raft answers heartbeats in the connection's goroutine, and stores a new term even after its shutdown.
// Therefore the port waits for all goroutines that use a connection.
func (b *branch) Accept() (net.Conn, error) {
	select {
	case conn := <-b.conns:
		if conn.use() {
			return conn, nil
		}
		conn.Close()
	case <-b.closed:
	case <-b.port.closed:
	}
	return nil, net.ErrClosed
}

// Close implements [net.Listener].
func (b *branch) Close() error {
	b.once.Do(func() { close(b.closed) })
	return nil
}

// Addr implements [net.Listener]: the address at which the other nodes reach this node. It is never resolved.
func (b *branch) Addr() net.Addr { return peerAddr(b.port.advertise) }

// Dial implements [raft.StreamLayer].
func (b *branch) Dial(address raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	if b.port.meet != nil {
		if err := b.port.meet(ctx, string(address)); err != nil {
			return nil, err
		}
	}
	return b.port.open(ctx, string(address), speaksRaft)
}

type peerAddr string

func (peerAddr) Network() string  { return "tcp" }
func (a peerAddr) String() string { return string(a) }
