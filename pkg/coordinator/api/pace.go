package api

import (
	"context"
	"sync"
	"time"
)

// Paced returns a client that begins at most so many requests a second, for work that would otherwise exceed the rate that coordinators
// allow a token. It shares its connections with c and does not need to be closed.
func (c *Client) Paced(perSecond int) *Client {
	other := *c
	other.pace = &pacer{gap: time.Second / time.Duration(perSecond)}
	return &other
}

// pacer spaces requests evenly. It is safe for concurrent use.
type pacer struct {
	gap time.Duration

	mu   sync.Mutex
	next time.Time // the first free turn
}

// wait returns at the caller's turn, or when ctx ends. A nil pacer does not wait.
func (p *pacer) wait(ctx context.Context) {
	if p == nil {
		return
	}
	p.mu.Lock()
	delay := max(0, time.Until(p.next))
	p.next = time.Now().Add(delay + p.gap)
	p.mu.Unlock()
	select {
	case <-ctx.Done():
	case <-time.After(delay):
	}
}
