package chaos

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"sync"
	"sync/atomic"
	"time"
)

// Any means every process in [Network.Set].
const Any = "*"

// Link says what happens to the bytes from one process to another. The zero Link delivers them without faults.
type Link struct {
	// Drop stops everything: bytes, and the opening, closing or reset of a connection. After its end everything that was sent arrives, as
	// TCP ensures.
	Drop bool
	// Delay is the shortest time that everything takes, Jitter the largest addition to it. The order does not change.
	Delay, Jitter time.Duration
	// Rate is the most bytes per second, for each connection; 0: no limit.
	Rate int
}

// with returns the worse of two links.
func (l Link) with(o Link) Link {
	l.Drop = l.Drop || o.Drop
	l.Delay, l.Jitter = max(l.Delay, o.Delay), max(l.Jitter, o.Jitter)
	if l.Rate == 0 || o.Rate > 0 && o.Rate < l.Rate {
		l.Rate = o.Rate
	}
	return l
}

// direction has the sender and the receiver of bytes; either may have opened the connection.
type direction struct{ from, to string }

// Network carries the TCP connections between processes, and disturbs them as configured. Others connect to a process at the port that
// [Network.Listen] returns. Call Close at the end.
type Network struct {
	dialer func(net.Conn) string
	wait   sync.WaitGroup

	mu        sync.Mutex
	links     map[direction]Link
	changed   chan struct{} // closed when links change
	closed    bool
	listeners []net.Listener
	conns     map[*conn]bool
}

// NewNetwork returns a network without faults. dialer returns the process that opened a connection; "" means an unknown process, which is
// refused.
func NewNetwork(dialer func(net.Conn) string) *Network {
	return &Network{dialer: dialer, links: map[direction]Link{}, changed: make(chan struct{}), conns: map[*conn]bool{}}
}

// Listen returns an address, on a free port of the loopback interface, at which others can connect to the process to, which listens at
// target. The process may end and start again; connections in between are reset.
func (n *Network) Listen(to, target string) (address string, err error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", fmt.Errorf("chaos: network: port for %s: %w", to, err)
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.closed {
		l.Close()
		return "", errors.New("chaos: network: closed")
	}
	n.listeners = append(n.listeners, l)
	n.wait.Go(func() {
		for {
			near, err := l.Accept()
			if err != nil {
				return // closed
			}
			n.wait.Go(func() { n.carry(near.(*net.TCPConn), to, target) })
		}
	})
	return l.Addr().String(), nil
}

// Set sets the faults for everything from one process to another, also on open connections. If several links apply, for [Any]
// and for a name, the worse one counts.
func (n *Network) Set(from, to string, l Link) {
	n.change(func() { n.links[direction{from, to}] = l })
}

// Isolate cuts a process off from all others.
func (n *Network) Isolate(name string) {
	n.Set(name, Any, Link{Drop: true})
	n.Set(Any, name, Link{Drop: true})
}

// Part cuts two processes off from each other.
func (n *Network) Part(a, b string) {
	n.Set(a, b, Link{Drop: true})
	n.Set(b, a, Link{Drop: true})
}

// Heal removes all faults.
func (n *Network) Heal() { n.change(func() { clear(n.links) }) }

func (n *Network) change(f func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	f()
	close(n.changed)
	n.changed = make(chan struct{})
}

// link returns the link of a direction, and a channel that is closed when the link may have changed.
func (n *Network) link(d direction) (Link, <-chan struct{}) {
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.links[d]
	for _, wider := range []direction{{d.from, Any}, {Any, d.to}, {Any, Any}} {
		l = l.with(n.links[wider])
	}
	return l, n.changed
}

// Reset breaks all connections of a process, in both directions. Both ends notice.
func (n *Network) Reset(name string) { n.each(name, (*conn).reset) }

// Abandon breaks the connections that a process opened, but only the other ends notice: everything that the process sends afterwards is
// lost, and it waits for answers that do not come.
func (n *Network) Abandon(name string) {
	n.each(name, func(c *conn) {
		if c.out.from == name && c.far != nil {
			c.abandoned.Store(true)
			reset(c.far)
		}
	})
}

func (n *Network) each(name string, f func(*conn)) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for c := range n.conns {
		if c.out.from == name || c.out.to == name {
			f(c)
		}
	}
}

// Close breaks all connections and waits until nothing of the network is left.
func (n *Network) Close() {
	n.change(func() {
		n.closed = true
		for _, l := range n.listeners {
			l.Close()
		}
		for c := range n.conns {
			c.reset()
		}
	})
	n.wait.Wait()
}

// conn is a connection between two processes.
type conn struct {
	out       direction    // direction of the bytes from the process that connected
	near, far *net.TCPConn // the connection to the process that connected; the one to the other process, nil until it exists
	gone      chan struct{}
	once      sync.Once
	abandoned atomic.Bool
}

// reset breaks both ends.
func (c *conn) reset() {
	c.once.Do(func() {
		close(c.gone)
		reset(c.near)
		if c.far != nil {
			reset(c.far)
		}
	})
}

func reset(c *net.TCPConn) {
	c.SetLinger(0)
	c.Close()
}

// carry handles a connection until both ends have finished.
func (n *Network) carry(near *net.TCPConn, to, target string) {
	from := n.dialer(near)
	if from == "" {
		reset(near)
		return
	}
	c := &conn{out: direction{from, to}, near: near, gone: make(chan struct{})}
	defer c.reset()
	if !n.add(c) {
		return
	}
	defer n.remove(c)
	if !n.arrives(c, c.out, time.Now()) {
		return
	}
	far, err := net.DialTimeout("tcp", target, 5*time.Second)
	if err != nil {
		return
	}
	n.mu.Lock()
	c.far = far.(*net.TCPConn)
	n.mu.Unlock()
	select {
	case <-c.gone: // the connection was reset
		far.Close()
		return
	default:
	}
	var both sync.WaitGroup
	both.Go(func() { n.pump(c, c.out, c.near, c.far) })
	both.Go(func() { n.pump(c, direction{to, from}, c.far, c.near) })
	both.Wait()
}

func (n *Network) add(c *conn) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	if !n.closed {
		n.conns[c] = true
	}
	return !n.closed
}

func (n *Network) remove(c *conn) {
	n.mu.Lock()
	defer n.mu.Unlock()
	delete(n.conns, c)
}

// said is something that one end of a connection sent, and when: bytes, or the end of the connection.
type said struct {
	at    time.Time
	bytes []byte
	end   error
}

const (
	chunk   = 32 << 10 // the most bytes that are read at once
	backlog = 16       // the most chunks in transit; the sender has to wait if there are more
)

// pump copies everything from src to dst.
func (n *Network) pump(c *conn, d direction, src, dst *net.TCPConn) {
	way := make(chan said, backlog)
	var reader sync.WaitGroup
	reader.Go(func() {
		defer close(way)
		buffer := make([]byte, chunk)
		for {
			m, err := src.Read(buffer)
			if m > 0 {
				way <- said{time.Now(), bytes.Clone(buffer[:m]), nil}
			}
			if err != nil {
				way <- said{time.Now(), nil, err}
				return
			}
		}
	})
	defer reader.Wait()
	defer func() {
		for range way { // releases the reader
		}
	}()
	due, free := time.Time{}, time.Time{}
	for s := range way {
		l, _ := n.link(d)
		if at := s.at.Add(l.Delay + jitter(l.Jitter)); at.After(due) {
			due = at
		}
		if free.After(due) {
			due = free
		}
		if l.Rate > 0 {
			free = due.Add(time.Duration(float64(len(s.bytes)) / float64(l.Rate) * float64(time.Second)))
		}
		if !n.arrives(c, d, due) {
			return
		}
		if c.abandoned.Load() {
			if d == c.out && s.end == nil {
				continue // the bytes are lost
			}
			if d != c.out {
				return // the process that connected does not notice
			}
		}
		switch {
		case errors.Is(s.end, io.EOF):
			dst.CloseWrite()
		case s.end != nil:
			c.reset()
		default:
			if _, err := dst.Write(s.bytes); err != nil && !c.abandoned.Load() {
				c.reset()
			}
		}
	}
}

func jitter(maxDelay time.Duration) time.Duration {
	if maxDelay <= 0 {
		return 0
	}
	return rand.N(maxDelay)
}

// arrives waits until bytes that are due at a time can be delivered. It returns false if the connection has ended.
func (n *Network) arrives(c *conn, d direction, due time.Time) bool {
	for {
		l, changed := n.link(d)
		if !l.Drop {
			if time.Until(due) <= 0 {
				return true
			}
			changed = nil // it is already in transit
		}
		var timer <-chan time.Time
		if !l.Drop {
			timer = time.After(time.Until(due))
		}
		select {
		case <-c.gone:
			return false
		case <-changed:
		case <-timer:
		}
	}
}
