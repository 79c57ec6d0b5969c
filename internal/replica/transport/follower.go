package transport

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
)

// This file implements [Options.FollowLeader]. NATS forwards a message over at most one route, so in a partial partition a server can be
// healthy and still reach neither the leader nor the clients of a third server.

const (
	// leaderTimeout is how long the leader may take to answer, and the pause between two requests to it.
	leaderTimeout = time.Second
	// searchEvery is how often a working connection tries the servers that it would prefer.
	searchEvery = 10 * time.Second
)

// follower moves a connection between servers. It tries them with separate connections, so that a search interrupts nothing. The methods
// that a [Conn] calls do nothing on nil.
type follower struct {
	conn    *Conn
	stop    context.CancelFunc
	running sync.WaitGroup

	mu      sync.Mutex
	options Options // with the current list of servers
	current string  // URL of the connection's server; "" while it has none
	target  string  // URL for the next attempt to connect; "": NATS chooses
}

func (f *follower) start() {
	if f == nil {
		return
	}
	f.setCurrent(f.conn.nats.ConnectedUrl())
	ctx, cancel := context.WithCancel(context.Background())
	f.stop = cancel
	f.running.Go(func() { f.followLeader(ctx) })
}

func (f *follower) close() {
	if f != nil {
		f.stop()
		f.running.Wait()
	}
}

func (f *follower) setCurrent(url string) {
	if f != nil {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.current = url
	}
}

func (f *follower) setServers(urls string) {
	if f != nil {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.options.URL = urls
	}
}

// listServers returns the URLs in the order of preference, and whether the connection is at the first. Without an order it prefers to stay.
func (f *follower) listServers() (urls []string, atFirst bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	urls = strings.Split(f.options.URL, ",")
	if i := slices.Index(urls, f.current); i > 0 && !f.options.Ordered {
		urls = slices.Concat(urls[i:], urls[:i])
	}
	return urls, urls[0] == f.current
}

// followLeader searches for a better server whenever there may be one, until ctx ends.
func (f *follower) followLeader(ctx context.Context) {
	var searched []string
	var searchedAt time.Time
	for sleep(ctx, leaderTimeout) {
		urls, atFirst := f.listServers()
		recent := slices.Equal(urls, searched) && time.Since(searchedAt) < searchEvery
		if len(urls) == 1 || (atFirst || recent) && f.askLeader(ctx, f.conn) {
			continue
		}
		if url := f.findServer(ctx, urls); url != "" {
			f.moveTo(url)
		}
		searched = urls
		searchedAt = time.Now()
	}
}

// askLeader reports whether the leader answers on a connection. It sends a heartbeat without a lease, which leaders of all versions refuse.
func (f *follower) askLeader(ctx context.Context, c *Conn) bool {
	ctx, cancel := context.WithTimeout(ctx, leaderTimeout)
	defer cancel()
	beat := Message{Header: Header{Type: TypeHeartbeat}, Payload: Heartbeat{State: Standby}.Append(nil)}
	result := make(chan error, 1)
	f.running.Go(func() { // A request ignores its context while NATS writes to a broken link.
		_, err := c.Request(ctx, SubjectsOf(c.experiment).Heartbeats(), beat)
		result <- err
	})
	select {
	case err := <-result:
		return err == nil || errors.Is(err, ErrStale)
	case <-ctx.Done():
		return false
	}
}

// findServer tries all servers at once, and returns the first in the list through which the leader answers; "" if there is none. After the
// first answer, the others have leaderTimeout left.
func (f *follower) findServer(ctx context.Context, urls []string) string {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	results := make([]chan string, len(urls))
	for i, url := range urls {
		results[i] = make(chan string, 1)
		f.running.Go(func() {
			found := f.tryServer(ctx, url)
			results[i] <- found
			if found != "" && sleep(ctx, leaderTimeout) {
				cancel()
			}
		})
	}
	for _, result := range results {
		if found := <-result; found != "" {
			return found
		}
	}
	return ""
}

// tryServer waits until the leader answers through a server, and returns its URL as NATS spells it; "" if it fails or ctx ends.
func (f *follower) tryServer(ctx context.Context, url string) string {
	f.mu.Lock()
	o := f.options
	f.mu.Unlock()
	o.URL = url
	o.FollowLeader = false
	o.Notify = nil
	c, err := Dial(ctx, o)
	if err != nil {
		return ""
	}
	defer f.running.Go(c.Close) // Closing may wait for a broken link.
	url = c.nats.ConnectedUrl()
	for !f.askLeader(ctx, c) {
		if !sleep(ctx, reconnectWait) {
			return ""
		}
	}
	return url
}

// moveTo makes the connection use a server, unless it does already.
func (f *follower) moveTo(url string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if url != f.current {
		f.target = url
		f.conn.dialer.closeSocket()
	}
}

// chooseServer is a [nats.ReconnectToServerHandler].
func (f *follower) chooseServer(servers []nats.Server, _ nats.ServerInfo) (*nats.Server, time.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()
	i := slices.IndexFunc(servers, func(s nats.Server) bool { return s.URL.String() == f.target })
	f.target = ""
	if i < 0 {
		return nil, 0
	}
	return &servers[i], 0
}

// sleep waits for d, and returns false if ctx ends before.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
