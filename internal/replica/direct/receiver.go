package direct

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

const (
	// patience is how long it may take to connect. A firewall that drops packets delays the start of a generation by this much.
	patience = 5 * time.Second
	// The pause before the next attempt doubles from minPause to maxPause.
	minPause, maxPause = 100 * time.Millisecond, 30 * time.Second
)

// Lanes returns the number of connections to each of some senders. One connection is limited by the core that decrypts it and by the
// kernel's send buffer, 4 MiB in a round trip on Linux, so a receiver has about 16 in all.
func Lanes(senders int) int { return max(1, min(16/max(senders, 1), maxLanes)) }

// Receiver gets the blobs that one sender has for it. Set the fields and call Run.
type Receiver struct {
	From  Address // with a host
	Self  string
	Lanes int
	// Take is called with every blob, from several goroutines, and with some of them again after a lost connection. It must not block.
	Take func(transport.Brought) error

	connected atomic.Bool
}

// Connected reports whether the blobs arrive by themselves. A nil Receiver is not connected.
func (r *Receiver) Connected() bool { return r != nil && r.connected.Load() }

// Run receives until ctx ends, and connects again whenever it must. It calls first once, with the result of the first attempt.
func (r *Receiver) Run(ctx context.Context, first func(error)) {
	var once sync.Once
	for pause := minPause; ; pause = min(2*pause, maxPause) {
		err := r.session(ctx, func() {
			pause = minPause
			once.Do(func() { first(nil) })
		})
		once.Do(func() { first(err) })
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return
		}
	}
}

// session opens all lanes, calls opened, and receives until one of them fails.
func (r *Receiver) session(ctx context.Context, opened func()) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	late := runclock.AfterFunc(patience, func() { fail(fmt.Errorf("no answer from %s within %v", r.host(), patience)) })
	defer late.Stop()
	var opening, running sync.WaitGroup
	for lane := range r.Lanes {
		opening.Add(1)
		running.Go(func() {
			stream, err := r.open(ctx, lane)
			if err != nil {
				fail(err)
				opening.Done()
				return
			}
			defer stream.Close()
			opening.Done()
			for err == nil {
				var b transport.Brought
				if b, err = readFrame(stream); err == nil {
					err = r.Take(b)
				}
			}
			fail(err)
		})
	}
	if opening.Wait(); late.Stop() && ctx.Err() == nil {
		r.connected.Store(true)
		opened()
	}
	<-ctx.Done()
	r.connected.Store(false)
	running.Wait()
	return context.Cause(ctx)
}

func (r *Receiver) host() string { return net.JoinHostPort(r.From.Host, strconv.Itoa(r.From.Port)) }

// open requests the stream of a lane on a connection of its own. No proxy is used: the peers are in one network, or NATS takes over.
func (r *Receiver) open(ctx context.Context, lane int) (io.ReadCloser, error) {
	t := &http.Transport{Protocols: onlyHTTP2(), HTTP2: &http2, DisableCompression: true, TLSClientConfig: &tls.Config{
		MinVersion:         tls.VersionTLS13,
		InsecureSkipVerify: true, // there is no authority: VerifyConnection wants the very certificate
		VerifyConnection: func(s tls.ConnectionState) error {
			if sha256.Sum256(s.PeerCertificates[0].Raw) != r.From.Certificate {
				return errors.New("another process listens at " + r.host())
			}
			return nil
		},
	}}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, fmt.Sprintf("https://%s/blobs/%s/%d/%d", r.host(), r.Self, lane, r.Lanes), nil)
	if err != nil {
		return nil, err
	}
	request.Header.Set("Authorization", bearer(r.From))
	conn, err := t.NewClientConn(ctx, "https", r.host())
	if err != nil {
		return nil, err
	}
	response, err := conn.RoundTrip(request)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s answers %s", r.host(), response.Status)
	}
	if err != nil {
		conn.Close()
		return nil, err
	}
	return struct {
		io.Reader
		io.Closer
	}{response.Body, conn}, nil
}
