package blobs

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// fetch is a running fetch, shared by all callers that need the blob.
type fetch struct {
	done chan struct{}
	err  error // set when done is closed
}

// Fetch copies a blob to this node from any peer that has it. Up to three blobs are fetched at the same time. If a peer fails, another one
// can send the rest. If ctx ends first, the fetch itself continues. Errors: ErrNotFound if all peers answer and none has a complete copy;
// those of Store.Put; ErrClosed; otherwise the errors of the peers.
func (r *Replicator) Fetch(ctx context.Context, digest ledger.Digest) error {
	f, err := r.startFetch(digest)
	if err != nil {
		return fmt.Errorf("blobs: fetch %s: %w", digest, err)
	}
	select {
	case <-f.done:
		return f.err
	case <-ctx.Done():
		return fmt.Errorf("blobs: fetch %s: %w", digest, context.Cause(ctx))
	}
}

// startFetch starts to fetch a blob, unless a fetch is already running.
func (r *Replicator) startFetch(digest ledger.Digest) (*fetch, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if f, ok := r.inProgress[digest]; ok {
		return f, nil
	}
	if r.closed {
		return nil, ErrClosed
	}
	f := &fetch{done: make(chan struct{})}
	r.inProgress[digest] = f
	r.running.Go(func() {
		if err := r.fetch(digest); err != nil {
			f.err = fmt.Errorf("blobs: fetch %s: %w", digest, err)
		}
		r.mu.Lock()
		delete(r.inProgress, digest)
		r.mu.Unlock()
		close(f.done)
	})
	return f, nil
}

func (r *Replicator) fetch(digest ledger.Digest) error {
	select {
	case r.fetches <- struct{}{}:
		defer func() { <-r.fetches }()
	case <-r.ctx.Done():
		return context.Cause(r.ctx)
	}
	if r.store.Has(digest) {
		return nil
	}
	peers := r.peers()
	if len(peers) == 0 {
		return ErrNotFound
	}
	first := int(digest[len(digest)-1]) % len(peers) // distributes the load of many fetches
	peers = append(peers[first:len(peers):len(peers)], peers[:first]...)
	err := r.gather(digest, peers)
	if errors.Is(err, ErrMismatch) {
		// The part from one peer was damaged. A peer that sends the whole blob detects damage to its copy itself.
		var errs []error
		for _, p := range peers {
			if err = r.gather(digest, []Peer{p}); err == nil {
				break
			}
			errs = append(errs, err)
		}
		if err != nil {
			err = summary(errs)
		}
	}
	if err == nil {
		r.store.mu.Lock()
		r.store.counts.Fetched++
		r.store.mu.Unlock()
	}
	return err
}

// gather receives a blob from the peers; each one continues where the previous one stopped.
func (r *Replicator) gather(digest ledger.Digest, peers []Peer) error {
	g := fetchInParts{Replicator: r, digest: digest}
	defer g.close()
	var errs []error
	for _, p := range peers {
		var err error
		for failed := 0; failed < 2 && !errors.Is(err, errStalled); failed++ { // failures in a row: a connection may break
			before := g.position()
			if err = g.pull(p); err == nil {
				return g.in.commit(r.ctx)
			}
			if r.ctx.Err() != nil || errors.Is(err, ErrTooLarge) || IsDiskFault(err) || errors.Is(err, errBroken) || g.in != nil && g.in.err != nil {
				return err
			}
			if g.position() > before {
				failed = -1
			}
		}
		errs = append(errs, fmt.Errorf("%s: %w", p.Name, err))
	}
	return summary(errs)
}

// summary returns ErrNotFound only if this is the error of every peer; otherwise it returns the other errors.
func summary(errs []error) error {
	var others []error
	for _, err := range errs {
		if !errors.Is(err, ErrNotFound) {
			others = append(others, err)
		}
	}
	if len(others) == 0 {
		return ErrNotFound
	}
	return errors.Join(others...)
}

// fetchInParts is a blob that is received in parts.
type fetchInParts struct {
	*Replicator
	digest ledger.Digest
	in     *ingest // nil until its size is known
}

func (g *fetchInParts) position() int64 {
	if g.in == nil {
		return 0
	}
	return g.in.n
}

func (g *fetchInParts) close() {
	if g.in != nil {
		g.in.close()
	}
}

// pull reads the rest of the blob from a peer.
func (g *fetchInParts) pull(p Peer) error {
	ctx, alive := g.watch(g.ctx)
	defer alive.end()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, p.URL+prefix+g.digest.String(), http.NoBody)
	if err != nil {
		return err
	}
	want := http.StatusOK
	if from := g.position(); from > 0 {
		want = http.StatusPartialContent
		req.Header.Set("Range", fmt.Sprintf("bytes=%d-", from))
	}
	return p.do(req, want, func(resp *http.Response) error {
		size := resp.ContentLength
		if size < 0 {
			return errors.New("answers without a size")
		}
		if want == http.StatusPartialContent {
			if size, err = rangeSize(resp.Header.Get("Content-Range"), g.in.n); err != nil {
				return err
			}
		}
		if g.in != nil && g.in.size != size {
			return fmt.Errorf("%w: has %d bytes, want %d", ErrMismatch, size, g.in.size)
		}
		if g.in == nil {
			if g.in, err = g.store.begin(g.digest, size); err != nil {
				return err
			}
		}
		err := g.in.readFrom(ctx, alive.reader(resp.Body))
		if cause := context.Cause(ctx); err != nil && g.in.err == nil && cause != nil {
			return cause
		}
		return err
	})
}

// rangeSize reads the size of the whole blob from a Content-Range header, whose range must start at from and end with the last byte.
func rangeSize(header string, from int64) (int64, error) {
	bounds, total, _ := strings.Cut(strings.TrimPrefix(header, "bytes "), "/")
	size, err := strconv.ParseInt(total, 10, 64)
	if err != nil || bounds != fmt.Sprintf("%d-%d", from, size-1) {
		return 0, fmt.Errorf("answers with the range %.80q, want all from byte %d", header, from)
	}
	return size, nil
}

// repair fetches the missing blobs of the store, until the replicator is closed.
func (r *Replicator) repair() {
	wait := r.retry
	for {
		ok := true
		for some := range slices.Chunk(r.store.Missing(), repairedAtOnce) {
			all, err := r.repairSome(some)
			if err != nil {
				return
			}
			ok = ok && all
		}
		var again <-chan time.Time
		if ok {
			wait = r.retry
		} else {
			again = time.After(wait)
			wait = min(2*wait, retryMax)
		}
		select {
		case <-r.ctx.Done():
			return
		case <-r.store.wake:
		case <-again:
		}
	}
}

// repairedAtOnce limits the fetches that repair queues. A node that replays the log misses the blobs of every checkpoint there ever was,
// and forgoes most of them a moment later.
const repairedAtOnce = 32

// repairSome fetches those blobs that are still missing, and reports whether none is afterwards. It fails if the replicator is closed.
func (r *Replicator) repairSome(digests []ledger.Digest) (all bool, err error) {
	digests = slices.DeleteFunc(digests, func(d ledger.Digest) bool { return !r.store.misses(d) })
	fetches := make([]*fetch, len(digests))
	for i, d := range digests {
		if fetches[i], err = r.startFetch(d); err != nil {
			return false, err
		}
	}
	all = true
	for i, f := range fetches {
		<-f.done
		if f.err != nil && r.ctx.Err() == nil && r.store.sought(digests[i], errors.Is(f.err, ErrNotFound)) {
			all = false
			r.log.Warn("blob is missing", "blob", digests[i], "err", f.err)
		}
	}
	return all, nil
}

// untilScrub returns how long to wait after a pass that ended at the time last. It is never more than a day, since somebody may have
// changed the clock.
func untilScrub(last, now time.Time) time.Duration {
	return min(last.Add(scrubEvery).Sub(now), scrubEvery)
}

// scrub reads all blobs once a day, until the replicator is closed.
func (r *Replicator) scrub() {
	for {
		last, _ := r.store.scrubState()
		timer := time.NewTimer(untilScrub(last, time.Now()))
		select {
		case <-timer.C:
		case <-r.ctx.Done():
			timer.Stop()
			return
		}
		if err := r.store.Scrub(r.ctx); err != nil {
			return // closed
		}
	}
}
