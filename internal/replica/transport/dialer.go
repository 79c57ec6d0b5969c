package transport

import (
	"context"
	"net"
	"sync"
)

// dialer opens the TCP connections of a [Conn]. Those of the first dial end with its context: NATS itself has only a timeout.
type dialer struct {
	mu    sync.Mutex
	ctx   context.Context // nil once Dial is done
	stops []func() bool
	end   func() // ends the latest connection, or the attempt to open it; nil before the first
}

func (d *dialer) Dial(network, address string) (net.Conn, error) {
	d.mu.Lock()
	ctx := d.ctx
	if ctx == nil {
		ctx = context.Background()
	}
	attempt, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	d.end = cancel
	d.mu.Unlock()
	conn, err := new(net.Dialer).DialContext(attempt, network, address)
	if err != nil {
		return nil, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.end = func() { conn.Close() }
	if d.ctx != nil {
		d.stops = append(d.stops, context.AfterFunc(d.ctx, d.end))
	}
	return conn, nil
}

// done ends the first dial.
func (d *dialer) done() {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, stop := range d.stops {
		stop()
	}
	d.ctx = nil
	d.stops = nil
}

// closeSocket makes NATS connect again. Its own ForceReconnect would first wait for a write or a handshake on the broken link.
func (d *dialer) closeSocket() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.end()
}
