package blobs

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// Peer is another coordinator. Its Handler is at URL.
type Peer struct {
	Name  string
	URL   string // such as http://b:7000
	Voter bool   // counts for quorums
	// Client sends the requests. Its transport should have a long ExpectContinueTimeout: then it does not send blobs that the peer already
	// has. The peer verifies its copy before it answers.
	Client *http.Client
}

// ReplicatorConfig configures a replicator.
type ReplicatorConfig struct {
	Store *Store
	Peers func() []Peer // returns the current other coordinators; nil: none
	Log   *slog.Logger  // for blobs that cannot be fetched; nil: nothing is logged
}

// Timeouts of a replicator.
const (
	stallTime    = 15 * time.Second // without a byte or an answer, after which a peer counts as lost
	straggleTime = 30 * time.Second // plus the time that the quorum took, for the remaining peers after the quorum is complete; later they fetch the blob themselves
	hedgeTime    = time.Second / 4  // between checks whether the first peers are too slow, so that others must be asked too
	retryMin     = time.Second      // between attempts to fetch missing blobs
	retryMax     = 30 * time.Second
	scrubEvery   = 24 * time.Hour
	maxFetches   = 3
)

// Replicator copies blobs between the coordinators: it writes them to a quorum, and fetches the missing blobs of its store. It also
// verifies the whole store once a day. It is safe for concurrent use. It must be closed.
type Replicator struct {
	store    *Store
	peers    func() []Peer
	log      *slog.Logger
	stall    time.Duration
	straggle time.Duration
	hedge    time.Duration
	retry    time.Duration
	fetches  chan struct{} // slots for running fetches

	ctx  context.Context
	stop context.CancelCauseFunc

	mu         sync.Mutex
	closed     bool
	running    sync.WaitGroup
	inProgress map[ledger.Digest]*fetch
	speeds     map[string]float64 // by the name of the peer: bytes per second for the last large blob, 0 if that failed
}

// NewReplicator starts a replicator.
func NewReplicator(c ReplicatorConfig) *Replicator {
	r := newReplicator(c)
	r.start()
	return r
}

func newReplicator(c ReplicatorConfig) *Replicator {
	r := &Replicator{
		store:      c.Store,
		peers:      c.Peers,
		log:        c.Log,
		stall:      stallTime,
		straggle:   straggleTime,
		hedge:      hedgeTime,
		retry:      retryMin,
		fetches:    make(chan struct{}, maxFetches),
		inProgress: map[ledger.Digest]*fetch{},
		speeds:     map[string]float64{},
	}
	if r.peers == nil {
		r.peers = func() []Peer { return nil }
	}
	if r.log == nil {
		r.log = slog.New(slog.DiscardHandler)
	}
	r.ctx, r.stop = context.WithCancelCause(context.Background())
	return r
}

func (r *Replicator) start() {
	_ = r.spawn(r.repair)
	_ = r.spawn(r.scrub)
}

// Close ends all running calls with ErrClosed, and waits for them.
func (r *Replicator) Close() {
	r.mu.Lock()
	r.closed = true
	r.mu.Unlock()
	r.stop(ErrClosed)
	r.running.Wait()
}

// spawn runs f in a goroutine that Close waits for.
func (r *Replicator) spawn(f func()) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return ErrClosed
	}
	r.running.Go(f)
	return nil
}

// do sends a request, and calls handle with the answer if it has the expected status.
func (p Peer) do(req *http.Request, status int, handle func(*http.Response) error) error {
	resp, err := p.Client.Do(req)
	if err != nil {
		if cause := context.Cause(req.Context()); cause != nil {
			return cause
		}
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != status {
		return answerError(resp)
	}
	return handle(resp)
}

// watchdog cancels a context if there is no progress for some time.
type watchdog struct {
	timer  *time.Timer
	stall  time.Duration
	cancel context.CancelCauseFunc
}

var errStalled = errors.New("nothing moves")

func (r *Replicator) watch(ctx context.Context) (context.Context, *watchdog) {
	ctx, cancel := context.WithCancelCause(ctx)
	w := &watchdog{stall: r.stall, cancel: cancel}
	w.timer = time.AfterFunc(r.stall, func() { cancel(fmt.Errorf("%w for %v", errStalled, r.stall)) })
	return ctx, w
}

func (w *watchdog) end() {
	w.timer.Stop()
	w.cancel(nil)
}

// sign records progress.
func (w *watchdog) sign() { w.timer.Reset(w.stall) }

// reader calls sign whenever bytes are read.
func (w *watchdog) reader(r io.ReadCloser) io.ReadCloser { return &watched{r, w} }

type watched struct {
	io.ReadCloser
	dog *watchdog
}

func (w *watched) Read(p []byte) (int, error) {
	n, err := w.ReadCloser.Read(p)
	if n > 0 {
		w.dog.sign()
	}
	return n, err
}
