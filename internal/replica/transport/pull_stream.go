package transport

import (
	"context"
	"crypto/sha256"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"sync"
	"time"
)

const (
	// A pull is between minWindow and maxWindow chunks ahead of its reader: 1 to 16 MiB.
	minWindow = 4
	maxWindow = 64
	// maxInTransit limits the chunks of all pulls of a connection to 32 MiB. A NATS server disconnects a client for which 64 MiB are
	// waiting (max_pending).
	maxInTransit = 128
	// jitter is a delay of a chunk that does not count as a queue.
	jitter = 20 * time.Millisecond
)

// window is the number of chunks that a pull requests ahead. It doubles with every round trip, as in TCP's slow start, until chunks take
// twice as long as the fastest one. Then they are waiting in a queue, of the line or of a slow reader, and more of them would only delay
// heartbeats and commands on the same connections. Delay is the only signal, since NATS drops nothing before it is too late.
type window struct {
	size    int
	fastest time.Duration
	limit   time.Duration // of the time of a chunk, well before it would be requested again
}

// see adapts the size to the time between the request of a chunk and its use.
func (w *window) see(took time.Duration) {
	w.fastest = min(w.fastest, took)
	if took <= min(2*w.fastest+jitter, w.limit) {
		w.size = min(w.size+1, maxWindow)
	} else {
		w.size = max(w.size-1, minWindow)
	}
}

// stream reads a blob in order, while later chunks are on their way.
type stream struct {
	key    Key
	fetch  func(ctx context.Context, chunk uint32) (Offer, []byte, error)
	ctx    context.Context
	cancel context.CancelCauseFunc // its first cause is the error of the stream
	wait   sync.WaitGroup

	offer  Offer
	window window
	ahead  []request // in the order of the chunks
	next   uint32    // the first chunk that was not requested
	part   []byte    // the unread rest of the current chunk
	digest hash.Hash // of the chunks up to the current one
}

// request is a chunk that is on its way, or waits to be read.
type request struct {
	at   time.Time
	part chan []byte
}

// openStream fetches the first chunk, which has the size of the blob.
func openStream(ctx context.Context, p Pull, fetch func(context.Context, uint32) (Offer, []byte, error)) (*stream, error) {
	s := &stream{key: p.Key, fetch: fetch, next: 1, digest: sha256.New()}
	start := time.Now()
	offer, part, err := fetch(ctx, 0)
	if err == nil && offer.Bytes > uint64(max(p.Max, 0)) {
		err = fmt.Errorf("%w: blob of %d bytes, want at most %d", ErrTooLarge, offer.Bytes, p.Max)
	}
	if err != nil {
		return nil, fmt.Errorf("pull %v: %w", p.Key, err)
	}
	s.offer, s.window = offer, window{size: minWindow, fastest: time.Since(start), limit: p.Timeout / 2}
	s.ctx, s.cancel = context.WithCancelCause(ctx)
	if err := s.take(part); err != nil {
		return nil, err
	}
	return s, nil
}

// take makes a chunk the current one, and requests more.
func (s *stream) take(part []byte) error {
	for ; len(s.ahead) < s.window.size && s.next < chunksOf(s.offer.Bytes); s.next++ {
		i, r := s.next, request{time.Now(), make(chan []byte, 1)}
		s.ahead = append(s.ahead, r)
		s.wait.Go(func() {
			offer, part, err := s.fetch(s.ctx, i)
			if err == nil && offer != s.offer {
				err = fmt.Errorf("%w: chunk %d is of another blob", ErrMalformed, i)
			}
			if err != nil {
				s.cancel(err)
				return
			}
			r.part <- part
		})
	}
	s.digest.Write(part)
	if len(s.ahead) == 0 {
		if sum := [sha256.Size]byte(s.digest.Sum(nil)); sum != s.offer.Digest {
			s.cancel(fmt.Errorf("%w: blob with SHA-256 %x, want %x", errChecksum, sum, s.offer.Digest))
			return s.failure()
		}
		s.digest = nil
	}
	s.part = part
	return nil
}

func (s *stream) failure() error { return fmt.Errorf("pull %v: %w", s.key, context.Cause(s.ctx)) }

// Read implements [io.Reader].
func (s *stream) Read(p []byte) (int, error) {
	if len(s.part) == 0 {
		switch {
		case s.digest == nil:
			return 0, io.EOF
		case s.ctx.Err() != nil:
			return 0, s.failure()
		}
		select {
		case part := <-s.ahead[0].part:
			s.window.see(time.Since(s.ahead[0].at))
			s.ahead = s.ahead[1:]
			if err := s.take(part); err != nil {
				return 0, err
			}
		case <-s.ctx.Done():
			return 0, s.failure()
		}
	}
	n := copy(p, s.part)
	s.part = s.part[n:]
	return n, nil
}

// Close ends the requests that are on their way.
func (s *stream) Close() error {
	s.cancel(fs.ErrClosed)
	s.wait.Wait()
	return nil
}
