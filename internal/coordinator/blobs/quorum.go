package blobs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"net/http"
	"net/http/httptrace"
	"net/textproto"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// PutQuorum stores a blob on this node and on the peers that are voters. It returns nil when the blob is durable on a majority of them,
// including this node. A large blob is first sent to just enough peers, those that were fastest last time. The others get it after that, or
// when one of the first peers fails or is slow; a peer that does not get it fetches it when it needs it. open is called for every node,
// possibly at the same time, and also after PutQuorum has returned. Errors: those of Store.Put for this node, ErrNoQuorum, ErrClosed, and
// that of ctx. After an error the blob may be on some nodes, where GC removes it.
func (r *Replicator) PutQuorum(ctx context.Context, digest ledger.Digest, size int64, open func() (io.ReadCloser, error)) error {
	err := r.putQuorum(ctx, digest, size, false, open, func(ctx context.Context, read *atomic.Int64) error {
		body, err := open()
		if err != nil {
			return err
		}
		defer body.Close()
		return r.store.upload(ctx, digest, size, &counted{body, read}, nil)
	})
	if err != nil {
		return fmt.Errorf("blobs: put %s: %w", digest, err)
	}
	return nil
}

// Spread copies a blob of this store to a quorum, as PutQuorum does.
func (r *Replicator) Spread(ctx context.Context, digest ledger.Digest) error {
	return r.spread(ctx, digest, false)
}

// SpreadPinned is Spread for a blob that the caller has pinned. It is no upload for the peers, which must ask before they remove it.
func (r *Replicator) SpreadPinned(ctx context.Context, digest ledger.Digest) error {
	return r.spread(ctx, digest, true)
}

func (r *Replicator) spread(ctx context.Context, digest ledger.Digest, pinned bool) error {
	b, err := r.store.open(digest)
	if err == nil {
		err = b.Close()
	}
	if err == nil {
		open := func() (io.ReadCloser, error) {
			c, _, err := r.store.Open(digest)
			return c, err
		}
		err = r.putQuorum(ctx, digest, b.size, pinned, open, func(ctx context.Context, _ *atomic.Int64) error {
			whole, err := r.store.whole(ctx, digest, b.size, nil)
			if err == nil && !whole {
				err = ErrCorrupt
			}
			return err
		})
	}
	if err != nil {
		return fmt.Errorf("blobs: spread %s: %w", digest, err)
	}
	return nil
}

// quorumWrite is the write of a blob to a quorum.
type quorumWrite struct {
	*Replicator
	ctx    context.Context // may outlive the call, and ends with the replicator
	digest ledger.Digest
	size   int64
	pinned bool
	open   func() (io.ReadCloser, error)
	need   int // number of peers that must have it: a majority of all nodes, minus this one

	rest    []Peer       // peers that were not asked yet
	sends   []*peerWrite // running and finished writes
	running sync.WaitGroup
	done    chan error // the result of each write to a peer
	local   chan error // the result of this node
	read    atomic.Int64
}

// peerWrite is the write to one peer.
type peerWrite struct {
	moved atomic.Int64 // bytes sent
	then  int64        // value of moved at the last check
	over  atomic.Bool
}

// putQuorum runs here for this node, which may count the bytes that it reads, and sends the content from open to the voters.
func (r *Replicator) putQuorum(ctx context.Context, digest ledger.Digest, size int64, pinned bool, open func() (io.ReadCloser, error), here func(context.Context, *atomic.Int64) error) error {
	voters := slices.DeleteFunc(slices.Clone(r.peers()), func(p Peer) bool { return !p.Voter })
	p := &quorumWrite{
		Replicator: r, digest: digest, size: size, pinned: pinned, open: open, need: (len(voters) + 1) / 2,
		rest: voters, done: make(chan error, len(voters)), local: make(chan error, 1),
	}
	running, cancel := context.WithCancelCause(r.ctx)
	p.ctx = running
	unlink := context.AfterFunc(ctx, func() { cancel(context.Cause(ctx)) })
	defer unlink()
	first := len(voters)
	if p.large() { // sent to all at once, it would delay commits on the same disks, see TestLargeBlobDoesNotChangeTheTerm
		r.rank(voters)
		first = p.need
	}
	began := time.Now()
	err := p.ask(first)
	if err == nil {
		err = r.spawn(func() { p.local <- here(running, &p.read) })
	}
	if err == nil {
		err = p.await()
	}
	if err != nil {
		cancel(err)
		return err
	}
	unlink()
	_ = p.ask(len(p.rest)) // fails if the replicator is closed: the blob is durable anyway
	late := time.AfterFunc(r.straggle+time.Since(began), func() { cancel(context.DeadlineExceeded) })
	if err := r.spawn(func() { p.running.Wait(); late.Stop(); cancel(nil) }); err != nil {
		cancel(err)
	}
	return nil
}

// large reports whether the blob is so large that the order of the peers matters.
func (p *quorumWrite) large() bool { return p.size > sliceSize }

// rank sorts the peers by their speed with the last large blob, fastest first. Peers with an unknown speed come before them.
func (r *Replicator) rank(peers []Peer) {
	r.mu.Lock()
	defer r.mu.Unlock()
	speed := func(p Peer) float64 {
		if s, ok := r.speeds[p.Name]; ok {
			return s
		}
		return math.Inf(1)
	}
	slices.SortStableFunc(peers, func(a, b Peer) int { return cmp.Compare(speed(b), speed(a)) })
}

// ask starts to send the blob to n more peers, or to all remaining ones if there are fewer.
func (p *quorumWrite) ask(n int) error {
	for range min(n, len(p.rest)) {
		peer, s := p.rest[0], &peerWrite{}
		p.rest = p.rest[1:]
		p.sends = append(p.sends, s)
		p.running.Add(1)
		err := p.spawn(func() {
			defer p.running.Done()
			began := time.Now()
			err := p.send(p.ctx, peer, p.digest, p.size, p.pinned, p.open, &s.moved)
			if err != nil {
				err = fmt.Errorf("%s: %w", peer.Name, err)
			}
			s.over.Store(true)
			p.note(peer, s, err, time.Since(began))
			p.done <- err
		})
		if err != nil {
			p.running.Done()
			return err
		}
	}
	return nil
}

// note records the speed of a peer, unless the peer already had the blob.
func (p *quorumWrite) note(peer Peer, s *peerWrite, err error, took time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case !p.large() || err == nil && s.moved.Load() < p.size:
	case err != nil:
		p.speeds[peer.Name] = 0
	default:
		p.speeds[peer.Name] = float64(p.size) / took.Seconds()
	}
}

// await waits for this node and for enough peers for a quorum.
func (p *quorumWrite) await() error {
	have, here, waited := 0, false, false
	peers := len(p.sends) + len(p.rest)
	look := time.NewTicker(p.hedge)
	defer look.Stop()
	var failed []error
	for !here || have < p.need {
		select {
		case err := <-p.local:
			if err != nil {
				return err
			}
			here = true
		case err := <-p.done:
			if err == nil {
				have++
				continue
			}
			if failed = append(failed, err); peers-len(failed) < p.need {
				return fmt.Errorf("%w: %w", ErrNoQuorum, errors.Join(failed...))
			}
			if err := p.ask(1); err != nil {
				return err
			}
		case <-look.C:
			if p.lag() || waited {
				if err := p.ask(len(p.rest)); err != nil {
					return err
				}
			}
			waited = here
		case <-p.ctx.Done():
			return context.Cause(p.ctx)
		}
	}
	return nil
}

// lag reports whether a write has made no progress since the last check, or is far slower than that of this node.
func (p *quorumWrite) lag() bool {
	lag := false
	for _, s := range p.sends {
		now := s.moved.Load()
		lag = lag || !s.over.Load() && (now == s.then || now < p.read.Load()/2)
		s.then = now
	}
	return lag
}

// send writes a blob to a peer and counts the bytes sent.
func (r *Replicator) send(ctx context.Context, p Peer, digest ledger.Digest, size int64, pinned bool, open func() (io.ReadCloser, error), moved *atomic.Int64) error {
	ctx, alive := r.watch(ctx)
	defer alive.end()
	body := func() (io.ReadCloser, error) {
		b, err := open()
		if err != nil {
			return nil, err
		}
		moved.Store(0)
		return &counted{alive.reader(b), moved}, nil
	}
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{Got1xxResponse: func(int, textproto.MIMEHeader) error {
		alive.sign()
		return nil
	}})
	req, err := http.NewRequestWithContext(ctx, http.MethodPut, p.URL+prefix+digest.String(), http.NoBody)
	if err != nil {
		return err
	}
	if pinned {
		req.Header.Set(pinnedHeader, "1")
	}
	if size > 0 { // otherwise the client would not send the length
		if req.Body, err = body(); err != nil {
			return err
		}
		req.GetBody, req.ContentLength = body, size // for a second attempt if an idle connection was closed
		req.Header.Set("Expect", "100-continue")
	}
	return p.do(req, http.StatusNoContent, func(*http.Response) error { return nil })
}

// counted counts the bytes that are read.
type counted struct {
	io.ReadCloser
	n *atomic.Int64
}

func (c *counted) Read(p []byte) (int, error) {
	n, err := c.ReadCloser.Read(p)
	c.n.Add(int64(n))
	return n, err
}
