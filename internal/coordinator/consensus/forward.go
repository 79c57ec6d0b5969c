package consensus

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"
	"time"
)

// ForwardedBy is the header with the name of the coordinator that received a request first.
const ForwardedBy = "Kelvin-Forwarded-By"

// Handle registers a handler for other coordinators on the peer port, with a pattern of [http.ServeMux]. Paths under /peer/ and /blobs/ are
// reserved. It has no effect on a node without a peer port.
func (n *Node) Handle(pattern string, h http.Handler) {
	if n.peer != nil {
		n.peer.mux.Handle(pattern, h)
	}
}

// Tell sends a POST request to a path on the leader's peer port. Any status other than 204 is an error.
func (n *Node) Tell(ctx context.Context, path string, body io.Reader) error {
	name, address := n.Leader()
	if name == "" || name == n.cfg.Name || n.peer == nil {
		return n.notLeader()
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+address+path, body)
	if err != nil {
		return err
	}
	req.Header.Set(ForwardedBy, n.cfg.Name)
	res, err := n.peer.client.Do(req)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	if res.StatusCode != http.StatusNoContent {
		text, _ := io.ReadAll(io.LimitReader(res.Body, 1024))
		return fmt.Errorf("%s answers %s: %s", name, res.Status, strings.TrimSpace(string(text)))
	}
	return nil
}

// Forward sends a request to the leader's peer port and copies the answer to w. It writes nothing and returns an error, usually a
// [*NotLeaderError], if there is no leader, if this node is the leader, if the request was already forwarded, or if the leader does not
// answer.
func (n *Node) Forward(w http.ResponseWriter, r *http.Request) error {
	name, address := n.Leader()
	switch by := r.Header.Get(ForwardedBy); {
	case name == "":
		return &NotLeaderError{}
	case by != "":
		return fmt.Errorf("forwarded by %s: %w", by, n.notLeader())
	case name == n.cfg.Name:
		return fmt.Errorf("forward to itself: %w", &NotLeaderError{}) // the leadership is just starting or ending
	}
	var failed error
	proxy := httputil.ReverseProxy{
		Rewrite: func(p *httputil.ProxyRequest) {
			p.SetURL(&url.URL{Scheme: "http", Host: address})
			p.SetXForwarded()
			p.Out.Host = p.In.Host
			p.Out.Header.Set(ForwardedBy, n.cfg.Name)
		},
		Transport:     n.peer.client.Transport,
		FlushInterval: -1, // watches need every line immediately
		ErrorHandler:  func(_ http.ResponseWriter, _ *http.Request, err error) { failed = err },
	}
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	go n.cancelWithoutLeader(ctx, cancel)
	proxy.ServeHTTP(w, r.WithContext(ctx))
	if errors.Is(failed, context.DeadlineExceeded) { // The connection may be half-open, and then so are the idle ones.
		n.peer.client.CloseIdleConnections()
	}
	if failed != nil {
		return fmt.Errorf("forward to %s: %w", name, failed)
	}
	return nil
}

// cancelWithoutLeader ends a forwarded request when this node has known no leader for a while, so that the client asks another coordinator
// instead of waiting behind a broken link. It returns when ctx ends.
func (n *Node) cancelWithoutLeader(ctx context.Context, cancel context.CancelFunc) {
	defer cancel()
	for known := time.Now(); time.Since(known) < n.cfg.linkTimeout(); {
		select {
		case <-ctx.Done():
			return
		case <-time.After(n.cfg.Heartbeat):
		}
		if name, _ := n.Leader(); name != "" {
			known = time.Now()
		}
	}
}
