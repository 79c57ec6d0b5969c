package transport

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// simulatedLine serves a blob of zeros with a round trip and a speed, by the clock of synctest.
type simulatedLine struct {
	offer     Offer
	roundTrip time.Duration
	perChunk  time.Duration // 0: any speed

	mu      sync.Mutex
	free    time.Time // when the chunks that were requested so far have been sent
	slowest time.Duration
	asked   int
}

var noBytes = make([]byte, ChunkSize)

func (l *simulatedLine) fetch(_ context.Context, i uint32) (Offer, []byte, error) {
	l.mu.Lock()
	l.free = time.Now().Add(max(0, time.Until(l.free)) + l.perChunk)
	took := time.Until(l.free) + l.roundTrip
	l.slowest = max(l.slowest, took)
	l.asked++
	l.mu.Unlock()
	time.Sleep(took)
	return l.offer, noBytes[:min(ChunkSize, l.offer.Bytes-uint64(i)*ChunkSize)], nil
}

func TestTheWindowFollowsTheLine(t *testing.T) {
	const size = 40_300_000
	offer := Offer{size, sha256.Sum256(make([]byte, size))}
	chunks := time.Duration(chunksOf(size))
	const ms = time.Millisecond
	for _, tc := range []struct {
		name                      string
		roundTrip, perChunk, read time.Duration
		all, slowest              time.Duration // at most
		ahead                     int
	}{
		// 1 + 4 + 8 + 16 + 32 + 64 + 29 chunks
		{name: "a long line takes seven round trips", roundTrip: 200 * ms, all: 7 * 200 * ms, slowest: 200 * ms, ahead: maxWindow},
		{name: "a short line too", roundTrip: ms, all: 7 * ms, slowest: ms, ahead: maxWindow},
		{name: "a slow line is busy, without a queue that grows", roundTrip: ms, perChunk: 100 * ms, all: chunks*100*ms + 2*ms, slowest: 600 * ms, ahead: 6},
		{name: "a slow reader gets few chunks ahead", roundTrip: ms, read: 250 * ms, all: chunks*250*ms + ms, slowest: ms, ahead: minWindow},
	} {
		t.Run(tc.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				line := &simulatedLine{offer: offer, roundTrip: tc.roundTrip, perChunk: tc.perChunk}
				start := time.Now()
				s, err := openStream(t.Context(), Pull{Max: size, Timeout: 2 * hold}, line.fetch)
				if err != nil {
					t.Fatal(err)
				}
				defer s.Close()
				ahead, chunk := 0, make([]byte, ChunkSize)
				for read := 1; ; read++ {
					if _, err := s.Read(chunk); err == io.EOF {
						break
					} else if err != nil {
						t.Fatal(err)
					}
					synctest.Wait()
					line.mu.Lock()
					ahead = max(ahead, line.asked-read)
					line.mu.Unlock()
					time.Sleep(tc.read)
				}
				if all := time.Since(start); all > tc.all || line.slowest > tc.slowest || ahead > tc.ahead {
					t.Errorf("%v in all, %v for a chunk, %d chunks ahead, want at most %v, %v, %d", all, line.slowest, ahead, tc.all, tc.slowest, tc.ahead)
				}
			})
		})
	}
}

// Many pulls of one connection do not request more than its server would keep for it.
func TestPullsShareTheLimitOfTheirConnection(t *testing.T) {
	a, b := pair(t)
	blobs, want := NewBlobServer(), randomBytes(minWindow*ChunkSize+1)
	put(t, blobs, someKey, want)
	const pulls = maxInTransit/minWindow + 4
	var first, held atomic.Int32
	full, all := make(chan struct{}), make(chan struct{})
	serve(t, b, "x", ServeOptions{Handler: func(ctx context.Context, m Message) (Message, error) {
		if m.Chunk == 0 && first.Add(1) == pulls {
			close(all)
		}
		if m.Chunk > 0 {
			switch n := held.Add(1); {
			case n > maxInTransit:
				t.Errorf("%d chunks in transit, want at most %d", n, maxInTransit)
			case n == maxInTransit:
				select {
				case <-full:
				default:
					<-all
					close(full)
				}
			}
			<-full
			held.Add(-1)
		}
		return blobs.Handle(ctx, m)
	}})
	var wait sync.WaitGroup
	for range pulls {
		wait.Go(func() {
			if got, err := a.Pull(within(t), Pull{Subject: "x", Key: someKey, Max: MaxBlob, Timeout: limit}); err != nil || !bytes.Equal(got, want) {
				t.Errorf("%d bytes, %v, want the blob", len(got), err)
			}
		})
	}
	wait.Wait()
}

func TestSourcesAreStreamed(t *testing.T) {
	a, b := pair(t)
	blobs, want := NewBlobServer(), randomBytes(3*ChunkSize+5)
	serve(t, b, "x", ServeOptions{Handler: blobs.Handle})
	offer := Offer{uint64(len(want)), sha256.Sum256(want)}
	for i, tc := range []struct {
		name    string
		content []byte
		fails   error
		want    error
	}{
		{name: "a whole source", content: want},
		{name: "a source that cannot be opened", fails: errors.New("no disk"), want: ErrFailed},
		{name: "a short source", content: want[:len(want)-1], want: ErrFailed},
		{name: "a damaged source", content: append([]byte{want[0] + 1}, want[1:]...), want: errChecksum},
	} {
		key, opened := someKey, atomic.Int32{}
		key.Scan = uint64(i)
		open := func() (Source, error) {
			opened.Add(1)
			return Source{offer, bytes.NewReader(tc.content)}, tc.fails
		}
		if err := blobs.PutSource(key, open); err != nil || opened.Load() != 0 {
			t.Fatalf("%s: %v, opened %d times before a request", tc.name, err, opened.Load())
		}
		if err := blobs.PutSource(key, open); err == nil {
			t.Errorf("%s: a second source under its key", tc.name)
		}
		var got []byte
		content, _, err := a.Stream(within(t), Pull{Subject: "x", Key: key, Max: MaxBlob})
		if err == nil {
			got, err = io.ReadAll(content)
			content.Close()
		}
		if !errors.Is(err, tc.want) || bytes.Equal(got, want) != (tc.want == nil) || opened.Load() != 1 {
			t.Errorf("%s: %d bytes, %v, opened %d times, want %v and once", tc.name, len(got), err, opened.Load(), tc.want)
		}
	}
}
