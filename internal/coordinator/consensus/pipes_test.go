package consensus

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// pipes is a network in memory. The clock of package synctest needs one: it stands still while a goroutine waits for a socket.
type pipes struct {
	mu     sync.Mutex
	rng    *rand.Rand
	ports  map[string]*pipePort // by address
	stalls bool                 // some writes get a long delay
}

func newPipes(seed uint64) *pipes {
	return &pipes{rng: rand.New(rand.NewPCG(seed, numClients)), ports: map[string]*pipePort{}}
}

// Delays of a write. The long ones make nodes miss heartbeats and answers arrive after an election, as on a busy machine.
const (
	usualDelay = historyBeat / 50
	longDelay  = 2 * historyBeat
	longOneIn  = 500
)

func (p *pipes) delay() time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	maxDelay := usualDelay
	if p.stalls && p.rng.IntN(longOneIn) == 0 {
		maxDelay = longDelay
	}
	return time.Duration(p.rng.Int64N(int64(maxDelay)))
}

func (p *pipes) listen(address string) (net.Listener, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	port := &pipePort{address: address, conns: make(chan net.Conn)}
	port.open, port.close = context.WithCancel(context.Background())
	p.ports[address] = port
	return port, nil
}

func (p *pipes) dial(ctx context.Context, address string) (net.Conn, error) {
	p.mu.Lock()
	port := p.ports[address]
	p.mu.Unlock()
	if port != nil {
		near, far := net.Pipe()
		select {
		case port.conns <- &delayedConn{Conn: far, pipes: p}:
			return &delayedConn{Conn: near, pipes: p}, nil
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-port.open.Done():
		}
	}
	return nil, fmt.Errorf("nobody listens at %s", address)
}

// pipePort is a [net.Listener] of pipes.
type pipePort struct {
	address string
	conns   chan net.Conn
	open    context.Context
	close   context.CancelFunc
}

func (p *pipePort) Accept() (net.Conn, error) {
	select {
	case conn := <-p.conns:
		return conn, nil
	case <-p.open.Done():
		return nil, net.ErrClosed
	}
}

func (p *pipePort) Close() error {
	p.close()
	return nil
}

func (p *pipePort) Addr() net.Addr { return peerAddr(p.address) }

// delayedConn delivers writes later and in order; those on their way are lost when it is closed. Write returns at once, as that of a socket
// does: its caller may hold a mutex, and the simulated clock stands still while anybody waits for one.
type delayedConn struct {
	net.Conn
	pipes *pipes
	last  chan struct{} // closed when the last write has arrived; nil before the first
}

func (c *delayedConn) Write(data []byte) (int, error) {
	data = slices.Clone(data)
	before, arrived := c.last, make(chan struct{})
	c.last = arrived
	time.AfterFunc(c.pipes.delay(), func() {
		defer close(arrived)
		if before != nil {
			<-before
		}
		if _, err := c.Conn.Write(data); err != nil {
			c.Close()
		}
	})
	return len(data), nil
}

// simulate runs a test on a simulated clock, beside other tests. A busy machine then makes no timeout expire.
func simulate(t *testing.T, test func(t *testing.T)) {
	t.Parallel()
	inBubble(t, test)
}

func inBubble(t *testing.T, test func(t *testing.T)) {
	synctest.Test(t, func(t *testing.T) {
		t.Cleanup(func() { time.Sleep(patience) }) // the simulated clock stops with the test, and delayed writes must end before
		test(t)
	})
}

// simulated runs a test of a cluster, which is not yet started, on a simulated clock and on pipes whose delays come from a seed.
func simulated(t *testing.T, seed uint64, names []string, test func(t *testing.T, c *cluster)) {
	inBubble(t, func(t *testing.T) { test(t, clusterOn(t, newPipes(seed), names...)) })
}
