package transport

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nats-io/nats.go"
)

var someKey = Key{Kind: KindRows, Generation: 3, Scan: 7, Shard: 1, Peer: 2}

func randomBytes(n int) []byte {
	b := make([]byte, n)
	r := rand.NewChaCha8([32]byte{1})
	_, _ = r.Read(b)
	return b
}

func put(t testing.TB, g *BlobServer, key Key, data []byte) {
	t.Helper()
	if err := g.Put(key, data); err != nil {
		t.Fatal(err)
	}
}

func TestBlobsOfEverySizeArePulled(t *testing.T) {
	a, b := pair(t)
	blobs := NewBlobServer()
	serve(t, b, "x", ServeOptions{Handler: blobs.Handle})
	var total int64
	for i, n := range []int{0, 1, ChunkSize - 1, ChunkSize, ChunkSize + 1, 9*ChunkSize + 17} {
		key := someKey
		key.Scan = uint64(i)
		want := randomBytes(n)
		put(t, blobs, key, want)
		total += int64(n)
		got, err := a.Pull(within(t), Pull{Subject: "x", Key: key, Max: int64(n)})
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(got, want) {
			t.Errorf("%d bytes came back changed", n)
		}
		if n > 0 {
			if _, err := a.Pull(within(t), Pull{Subject: "x", Key: key, Max: int64(n) - 1}); !errors.Is(err, ErrTooLarge) {
				t.Errorf("%d bytes where %d are wanted: %v, want %v", n, n-1, err, ErrTooLarge)
			}
		}
	}
	if blobs.Bytes() != total {
		t.Errorf("%d bytes kept, want %d", blobs.Bytes(), total)
	}
	blobs.Release(func(k Key) bool { return k.Scan > 1 })
	if blobs.Bytes() != 1 {
		t.Errorf("%d bytes kept after the release, want 1", blobs.Bytes())
	}
	if a.Counts().Retries != 0 {
		t.Errorf("%d retries on a good line", a.Counts().Retries)
	}
}

// badLine forwards requests from one subject to another, with random faults in both directions: it drops, duplicates, delays until after
// the next message, and flips bits.
func badLine(t *testing.T, s *Server, from, to string) (harmed func() map[string]int) {
	nc, err := nats.Connect("", nats.InProcessServer(s.nats))
	if err != nil {
		t.Fatal(err)
	}
	var mu sync.Mutex
	r := rand.New(rand.NewPCG(1, 2))
	counts := map[string]int{}
	var held func()
	pass := func(data []byte, send func([]byte)) {
		mu.Lock()
		defer mu.Unlock()
		fate := []string{"dropped", "doubled", "held", "flipped", "fine", "fine", "fine", "fine"}[r.IntN(8)]
		if fate == "held" && held != nil {
			fate = "fine"
		}
		counts[fate]++
		switch fate {
		case "doubled":
			send(data)
			send(data)
		case "held":
			held = func() { send(data) }
			return
		case "flipped":
			data = bytes.Clone(data)
			data[r.IntN(len(data))] ^= 1 << r.IntN(8)
			send(data)
		case "fine":
			send(data)
		}
		if held != nil {
			held()
			held = nil
		}
	}
	forward, err := nc.Subscribe(from, func(m *nats.Msg) {
		pass(m.Data, func(data []byte) {
			inbox := nc.NewInbox()
			back, err := nc.Subscribe(inbox, func(answer *nats.Msg) {
				pass(answer.Data, func(data []byte) { _ = m.Respond(data) })
			})
			if err == nil {
				_ = back.AutoUnsubscribe(1)
				_ = nc.PublishRequest(to, inbox, data)
			}
		})
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := nc.Flush(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = forward.Unsubscribe()
		nc.Close()
	})
	return func() map[string]int {
		mu.Lock()
		defer mu.Unlock()
		return counts
	}
}

func TestPullOverABadLine(t *testing.T) {
	s := startServer(t, ServerOptions{})
	a, b := dial(t, Options{Server: s}), dial(t, Options{Server: s})
	blobs := NewBlobServer()
	serve(t, b, "x", ServeOptions{Handler: blobs.Handle})
	harmed := badLine(t, s, "bad", "x")
	want := randomBytes(40*ChunkSize + 1)
	put(t, blobs, someKey, want)
	// If the timeout of a chunk is too short, it is only requested twice: the timeout does not change the result.
	got, err := a.Pull(within(t), Pull{Subject: "bad", Key: someKey, Max: 1 << 30, Timeout: 100 * time.Millisecond})
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(got, want) {
		t.Error("the blob came back changed")
	}
	for _, fate := range []string{"dropped", "doubled", "held", "flipped"} {
		if harmed()[fate] == 0 {
			t.Errorf("nothing was %s: %v", fate, harmed())
		}
	}
	if a.Counts().Retries == 0 || b.Counts().Refused["checksum"]+a.Counts().Refused["checksum"] == 0 {
		t.Errorf("counts %+v and %+v, want retries and damage", a.Counts(), b.Counts())
	}
}

func TestPullWaitsForWhatIsNotThereYet(t *testing.T) {
	a, b := pair(t)
	blobs := NewBlobServer()
	asked := make(chan struct{}, 10)
	serve(t, b, "x", ServeOptions{Handler: func(ctx context.Context, m Message) (Message, error) {
		asked <- struct{}{}
		return blobs.Handle(ctx, m)
	}})
	type result struct {
		data []byte
		err  error
	}
	done := make(chan result, 1)
	go func() {
		data, err := a.Pull(within(t), Pull{Subject: "x", Key: someKey, Max: 10})
		done <- result{data, err}
	}()
	<-asked
	other := someKey
	other.Peer++
	put(t, blobs, other, []byte("for another"))
	put(t, blobs, someKey, []byte("here"))
	if r := <-done; r.err != nil || string(r.data) != "here" {
		t.Errorf("%q, %v", r.data, r.err)
	}
}

// TestGiverSendsEarlyRequestsAway: they wait for a second, measured by a simulated clock.
func TestGiverSendsEarlyRequestsAway(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, m := NewBlobServer(), someKey.message(TypeGet, appendGet(nil, someKey.Kind))
		start := time.Now()
		if _, err := g.Handle(t.Context(), m); !errors.Is(err, ErrNotReady) || time.Since(start) != hold {
			t.Errorf("%v after %v, want %v after %v", err, time.Since(start), ErrNotReady, hold)
		}
	})
}

func TestGiverRefuses(t *testing.T) {
	g := NewBlobServer()
	put(t, g, someKey, []byte("rows"))
	put(t, g, someKey, []byte("rows"))
	if err := g.Put(someKey, []byte("ROWS")); err == nil {
		t.Error("other data under a taken key")
	}
	if err := g.Put(Key{}, nil); err == nil {
		t.Error("a key without a kind")
	}
	get := someKey.message(TypeGet, appendGet(nil, KindRows))
	for _, tc := range []struct {
		name string
		edit func(m *Message)
		want error
	}{
		{"a chunk behind the last", func(m *Message) { m.Chunk = 1 }, ErrMalformed},
		{"kind 0", func(m *Message) { m.Payload = []byte{0} }, ErrMalformed},
		{"no kind", func(m *Message) { m.Payload = nil }, ErrShort},
		{"another type", func(m *Message) { m.Type = TypeHeartbeat }, ErrUnhandled},
	} {
		m := get
		tc.edit(&m)
		if _, err := g.Handle(t.Context(), m); !errors.Is(err, tc.want) {
			t.Errorf("%s: %v, want %v", tc.name, err, tc.want)
		}
	}
}

// TestPullGivesUp: at once if asking again cannot help, otherwise after the timeout.
func TestPullGivesUp(t *testing.T) {
	s := startServer(t, ServerOptions{})
	a, b := dial(t, Options{Server: s}), dial(t, Options{Server: s})
	p := Pull{Subject: "x", Key: someKey, Max: 1 << 30}
	if _, err := a.Pull(within(t), p); !errors.Is(err, ErrNoResponders) {
		t.Errorf("nobody there: %v, want %v", err, ErrNoResponders)
	}
	blobs := NewBlobServer()
	blob := randomBytes(3 * ChunkSize)
	put(t, blobs, someKey, blob)
	chunk := func(edit func(m *Message)) Handler {
		return func(ctx context.Context, m Message) (Message, error) {
			answer, err := blobs.Handle(ctx, m)
			if m.Chunk == 1 {
				edit(&answer)
			}
			return answer, err
		}
	}
	var gate Gate
	gate.Enter(4)
	for i, tc := range []struct {
		name    string
		options ServeOptions
		want    error
	}{
		{"another generation", ServeOptions{Handler: blobs.Handle, Gate: &gate}, ErrStale},
		{"a blob server that fails", ServeOptions{Handler: func(context.Context, Message) (Message, error) { return Message{}, errors.New("no disk") }}, ErrFailed},
		{"a line that damages everything", ServeOptions{Handler: func(context.Context, Message) (Message, error) { return Message{}, errChecksum }}, errChecksum},
		{"a byte that only the digest finds", ServeOptions{Handler: chunk(func(m *Message) { m.Payload[offerSize+5] ^= 1 })}, errChecksum},
		{"a chunk cut short", ServeOptions{Handler: chunk(func(m *Message) { m.Payload = m.Payload[:len(m.Payload)-1] })}, ErrMalformed},
		{"a chunk of another blob", ServeOptions{Handler: chunk(func(m *Message) { m.Payload[20] ^= 1 })}, ErrMalformed},
		{"the wrong chunk", ServeOptions{Handler: chunk(func(m *Message) { m.Chunk = 2 })}, ErrMalformed},
		{"the wrong scan", ServeOptions{Handler: chunk(func(m *Message) { m.Scan++ })}, ErrMalformed},
		{"the wrong number of chunks", ServeOptions{Handler: chunk(func(m *Message) { m.Chunks++ })}, ErrMalformed},
		{"no chunk", ServeOptions{Handler: chunk(func(m *Message) { *m = m.Reply(TypeErr, nil) })}, ErrShort},
	} {
		p.Subject = fmt.Sprintf("x%d", i)
		serve(t, b, p.Subject, tc.options)
		if _, err := a.Pull(within(t), p); !errors.Is(err, tc.want) {
			t.Errorf("%s: %v, want %v", tc.name, err, tc.want)
		}
	}

	// A pull is in progress when the server ends.
	reached := make(chan struct{})
	p.Subject = "y"
	serve(t, b, "y", ServeOptions{Handler: func(ctx context.Context, m Message) (Message, error) {
		if m.Chunk < 2 {
			return blobs.Handle(ctx, m)
		}
		close(reached)
		<-ctx.Done()
		return Message{}, ctx.Err()
	}})
	failed := make(chan error, 1)
	go func() {
		_, err := a.Pull(within(t), Pull{Subject: "y", Key: someKey, Max: 1 << 30, Timeout: limit})
		failed <- err
	}()
	<-reached
	s.Close()
	if err := <-failed; !errors.Is(err, ErrDisconnected) {
		t.Errorf("server gone: %v, want %v", err, ErrDisconnected)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := a.Pull(ctx, p); !errors.Is(err, context.Canceled) {
		t.Errorf("ended context: %v", err)
	}
}

// Pushed blobs arrive completely, in parts if they do not fit into a message; a blob that is too large is only announced, except within a
// process.
func TestBlobsAreBrought(t *testing.T) {
	for _, within := range []bool{false, true} {
		s := startServer(t, ServerOptions{Listen: "127.0.0.1:0"})
		link := Options{URL: s.URL()}
		if within {
			link = Options{Server: s}
		}
		got, refused := make(chan Brought, 1), make(chan Event, 1)
		a := dial(t, link)
		link.Notify = func(e Event) { refused <- e }
		b := dial(t, link)
		var gate Gate
		gate.Enter(someKey.Generation)
		for _, subject := range []string{"x", "y"} {
			serve(t, b, subject, ServeOptions{Gate: &gate, Handler: echo, Brought: func(b Brought) error {
				got <- b
				return nil
			}})
		}
		for _, n := range []int{0, 1, putSize, putSize + 1, MaxBrought, MaxBrought + 1} {
			want := randomBytes(n)
			go a.Bring(someKey, want, "x", "nobody", "y")
			news, parts := !within && n > MaxBrought, 1
			if !within {
				parts = int(putsOf(uint64(n)))
			}
			came := make([]byte, n) // the parts from both subjects
			for range 2 * parts {
				b := <-got
				if b.Key != someKey || b.Bytes != uint64(n) {
					t.Errorf("%v of %d bytes, want %v of %d", b.Key, b.Bytes, someKey, n)
				}
				if (b.Data == nil) != news {
					t.Errorf("%d bytes of %d came", len(b.Data), n)
				}
				copy(came[b.At:], b.Data)
			}
			if !news && !bytes.Equal(came, want) {
				t.Errorf("%d bytes came changed", n)
			}
		}
		old := someKey
		old.Generation--
		a.Bring(old, nil, "x")
		if e := <-refused; !errors.Is(e.Err, ErrStale) {
			t.Errorf("a blob of an old generation: %v, want %v", e.Err, ErrStale)
		}
	}
}

// A receiver that does not accept pushed blobs, or belongs to another experiment, reports it; a receiver that has ended gets nothing.
func TestBroughtBlobsAreRefused(t *testing.T) {
	s := startServer(t, ServerOptions{})
	a, b := dial(t, Options{Server: s}), dial(t, Options{Server: s})
	other := dial(t, Options{Server: s, Experiment: 8})
	serve(t, b, "x", ServeOptions{Handler: echo})
	ended := serve(t, b, "y", ServeOptions{Handler: echo, Brought: func(Brought) error {
		t.Error("a service that has ended was handed a blob")
		return nil
	}})
	ended.Close()
	a.Bring(someKey, nil, "x", "y")
	other.Bring(someKey, nil, "x")
	for _, why := range []string{"unhandled", "experiment"} {
		if n := b.Counts().Refused[why]; n != 1 {
			t.Errorf("%d refused as %s, want 1", n, why)
		}
	}
}
