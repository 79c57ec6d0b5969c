package transport

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// damages is how often a chunk may arrive damaged before the transfer fails.
const damages = 8

// Pull describes which blob to fetch, and from where.
type Pull struct {
	Subject string // where a BlobServer answers
	Key     Key
	Max     int64 // bytes; the error for a larger blob is ErrTooLarge, before memory is taken for it
	// Timeout is how long to wait for a chunk before requesting it again, 2 s if zero. It must be longer than a blob server waits for a blob.
	Timeout time.Duration
	// Grace is how long a missing answer or connection is tolerated, since one side may be moving to another server of a cluster.
	Grace time.Duration
}

// Pull fetches a blob in chunks, and verifies it by its SHA-256. The number of chunks in transit grows while the line keeps up, so that
// 40 MB take seven round trips. Pull asks again for chunks that get lost, arrive damaged or are not there yet, until ctx ends; other errors
// are returned at once, see Request. Pull can safely be repeated as long as the blob server has not released the blob.
func (c *Conn) Pull(ctx context.Context, p Pull) ([]byte, error) {
	content, offer, err := c.Stream(ctx, p)
	if err != nil {
		return nil, err
	}
	defer content.Close()
	data := make([]byte, offer.Bytes)
	if _, err := io.ReadFull(content, data); err != nil {
		return nil, err
	}
	return data, nil
}

// Stream is Pull for a blob that need not fit into memory: chunks are requested as content is read, at most 16 MiB ahead. If the blob does
// not have the SHA-256 of its offer, reading fails with errChecksum before the last chunk. The caller must close content.
func (c *Conn) Stream(ctx context.Context, p Pull) (content io.ReadCloser, offer Offer, err error) {
	if p.Timeout == 0 {
		p.Timeout = 2 * hold
	}
	s, err := openStream(ctx, p, func(ctx context.Context, i uint32) (Offer, []byte, error) {
		if i > 0 { // the first request may wait long for the blob, and must not hold up other pulls
			select {
			case c.transit <- struct{}{}:
				defer func() { <-c.transit }()
			case <-ctx.Done():
				return Offer{}, nil, context.Cause(ctx)
			}
		}
		return c.chunk(ctx, p, i)
	})
	if err != nil {
		return nil, Offer{}, err
	}
	return s, s.offer, nil
}

// chunk fetches one chunk, repeatedly if necessary.
func (c *Conn) chunk(ctx context.Context, p Pull, i uint32) (Offer, []byte, error) {
	m := p.Key.message(TypeGet, appendGet(nil, p.Key.Kind))
	m.Chunk = i
	var silent time.Time // since when there has been no answer
	for damaged := 0; ; c.counts.retries.Add(1) {
		attempt, cancel := context.WithTimeout(ctx, p.Timeout)
		offer, part, err := c.getChunk(attempt, p.Subject, m)
		cancel()
		if !errors.Is(err, ErrNoResponders) && !errors.Is(err, ErrDisconnected) {
			silent = time.Time{}
		}
		switch {
		case err == nil, ctx.Err() != nil:
			return offer, part, err
		case errors.Is(err, context.DeadlineExceeded), errors.Is(err, ErrNotReady):
		case wasDamaged(err) && damaged < damages:
			damaged++
		case errors.Is(err, ErrNoResponders) || errors.Is(err, ErrDisconnected):
			if silent.IsZero() {
				silent = runclock.Now()
			}
			if runclock.Since(silent) >= p.Grace {
				return Offer{}, nil, err
			}
			pause := time.NewTimer(min(p.Grace, reconnectWait))
			select {
			case <-pause.C:
			case <-ctx.Done():
				pause.Stop()
			}
			continue
		default:
			return Offer{}, nil, err
		}
	}
}

// wasDamaged reports whether a message may have been changed on the way, there or back.
func wasDamaged(err error) bool {
	return errors.Is(err, errChecksum) || errors.Is(err, errMagic) || errors.Is(err, ErrVersion)
}

func (c *Conn) getChunk(ctx context.Context, subject string, m Message) (Offer, []byte, error) {
	answer, err := c.Request(ctx, subject, m)
	if err != nil {
		return Offer{}, nil, err
	}
	want := m.Header
	want.Type, want.Experiment, want.Chunks = TypeChunk, c.experiment, answer.Chunks
	offer, part, err := decodeChunk(answer.Payload)
	switch {
	case err != nil:
	case answer.Header != want:
		err = fmt.Errorf("%w: answer %+v, want %+v", ErrMalformed, answer.Header, want)
	case answer.Chunks != chunksOf(offer.Bytes) || uint64(len(part)) != min(ChunkSize, offer.Bytes-uint64(m.Chunk)*ChunkSize):
		err = fmt.Errorf("%w: chunk %d of %d with %d bytes of a blob of %d", ErrMalformed, m.Chunk, answer.Chunks, len(part), offer.Bytes)
	}
	return offer, part, err
}
