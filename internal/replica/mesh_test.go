package replica

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"go.uber.org/goleak"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// side is one replica's part of a mesh.
type side struct {
	mesh   *Mesh
	conn   *transport.Conn
	blobs  *transport.BlobServer
	gate   *transport.Gate
	events chan transport.Event
	counts meshCounts
}

// sides returns replicas with the given shards, in generation 1.
func sides(t *testing.T, holders []string, perGroup int) map[string]*side {
	t.Helper()
	server, err := transport.StartServer(t.Context(), transport.ServerOptions{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	return sidesAt(t, transport.Options{Server: server}, holders, perGroup)
}

func sidesAt(t testing.TB, to transport.Options, holders []string, perGroup int) map[string]*side {
	t.Helper()
	place := Meet("x")
	layout := engine.Layout{Placement: "rung", Split: 1, Rungs: perGroup, Chains: 1, Groups: len(holders) / perGroup} // the last shard of a group leads
	out := map[string]*side{}
	for _, id := range holders {
		if out[id] != nil {
			continue
		}
		s := &side{blobs: transport.NewBlobServer(), gate: new(transport.Gate), events: make(chan transport.Event, 16)}
		to.Name, to.Experiment, to.NoEcho, to.Notify = id, place.Experiment, true, func(e transport.Event) { s.events <- e }
		var err error
		if s.conn, err = transport.Dial(t.Context(), to); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(s.conn.Close)
		token, err := transport.ParseToken(id)
		if err != nil {
			t.Fatal(err)
		}
		s.mesh = newMesh(s.conn, s.blobs, place.Subjects, id, 1, holders, layout, &s.counts)
		if _, err := s.conn.Serve(place.Subjects.Exchange(token), transport.ServeOptions{Gate: s.gate, Handler: s.blobs.Handle, Brought: s.mesh.arrived}); err != nil {
			t.Fatal(err)
		}
		if err := s.mesh.listen(s.gate); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(s.mesh.close)
		if err := s.conn.Flush(t.Context()); err != nil {
			t.Fatal(err)
		}
		s.gate.Enter(1)
		out[id] = s
	}
	return out
}

func TestMeshCarriesEveryKind(t *testing.T) {
	all := sides(t, []string{"a", "a", "b"}, 3)
	a, b := all["a"], all["b"]
	for kind := engine.EnergiesBlob; kind <= engine.AroundBlob; kind++ {
		key := engine.Key{Shard: 0, Kind: kind, Scan: 4}
		if slices.Contains([]engine.Kind{engine.RowsBlob, engine.NegativesBlob, engine.AroundBlob}, kind) {
			key.To = 2
		}
		want := bytes.Repeat([]byte{byte(kind)}, 300_000+int(kind)) // several chunks
		got := make(chan []byte)
		go func() {
			data, err := b.mesh.Pull(t.Context(), key) // asks before it exists
			if err != nil {
				t.Error(err)
			}
			got <- data
		}()
		a.mesh.Post(key, want)
		if data := <-got; !bytes.Equal(data, want) {
			t.Errorf("%v: %d bytes, want the %d that were posted", key, len(data), len(want))
		}
		if data, err := a.mesh.Pull(t.Context(), key); err != nil || !bytes.Equal(data, want) {
			t.Errorf("%v at its holder: %d bytes, %v", key, len(data), err)
		}
		sent, received := a.counts.read().Kinds[kind], b.counts.read().Kinds[kind]
		if n := uint64(len(want)); sent != (Traffic{Sent: 1, BytesSent: n}) || received != (Traffic{Received: 1, BytesReceived: n}) {
			t.Errorf("%v: sent %+v, received %+v, want %d bytes once", key, sent, received, n)
		}
	}
	a.mesh.Release(0, 5)
	if n := a.blobs.Bytes(); n != 0 {
		t.Errorf("%d bytes are kept after the release, want none", n)
	}
}

// A blob for a whole group is sent once, and only to the group.
func TestMeshTellsAGroupOnce(t *testing.T) {
	server, err := transport.StartServer(t.Context(), transport.ServerOptions{Listen: "127.0.0.1:0", Token: "secret"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	all := sidesAt(t, transport.Options{URL: server.URL(), Token: "secret"}, []string{"a", "b", "c", "d", "e", "f"}, 3)
	listener, err := transport.Dial(t.Context(), transport.Options{URL: server.URL(), Token: "secret", Experiment: Meet("x").Experiment})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(listener.Close)
	heard := make(chan transport.Brought, 16)
	if _, err := listener.Serve(Meet("x").Subjects.Group(1, 0), transport.ServeOptions{
		Handler: transport.Mux{}.Handle, Brought: func(b transport.Brought) error { heard <- b; return nil },
	}); err != nil {
		t.Fatal(err)
	}
	if err := listener.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	want := []byte("energies of the group")
	for scan := range uint64(3) {
		key := engine.Key{Shard: 2, Kind: engine.GatheredBlob, Scan: scan}
		all["c"].mesh.Post(key, want)
		for _, id := range []string{"a", "b", "c"} {
			if got, err := all[id].mesh.Pull(t.Context(), key); err != nil || !bytes.Equal(got, want) {
				t.Errorf("%s: %q, %v, want %q", id, got, err, want)
			}
		}
		if b := <-heard; b.Key.Scan != scan || !bytes.Equal(b.Data, want) {
			t.Errorf("heard %v with %q, want scan %d once", b.Key, b.Data, scan)
		}
	}
	for _, id := range []string{"d", "e", "f"} {
		if n := all[id].conn.Counts().Served; n != 0 {
			t.Errorf("%s of the other group got %d messages, want none", id, n)
		}
	}
	if n := all["c"].conn.Counts().Served; n != 0 { // otherwise a or b had to ask
		t.Errorf("the sender served %d messages, want none", n)
	}
}

// Blobs for the replica itself are never offered to others.
func TestMeshSendsNothingWithin(t *testing.T) {
	all := sides(t, []string{"a", "a", "a", "b"}, 2) // only a has shards of the first group
	a := all["a"]
	a.mesh.Post(engine.Key{Shard: 0, Kind: engine.EnergiesBlob, Scan: 1}, []byte("within the group"))
	a.mesh.Post(engine.Key{Shard: 1, Kind: engine.RowsBlob, Scan: 1, To: 0}, []byte("within the replica"))
	if n := a.blobs.Bytes(); n != 0 {
		t.Errorf("%d bytes are offered, want none", n)
	}
	a.mesh.Post(engine.Key{Shard: 2, Kind: engine.RowsBlob, Scan: 1, To: 3}, []byte("to b"))
	if n := a.blobs.Bytes(); n != 4 {
		t.Errorf("%d bytes are offered, want 4", n)
	}
}

// Small blobs arrive without a request, and are not kept longer than needed.
func TestMeshBringsSmallBlobs(t *testing.T) {
	all := sides(t, []string{"a", "a", "b"}, 3)
	a, b := all["a"], all["b"]
	for kind, want := range map[engine.Kind]uint64{
		engine.EnergiesBlob: 0, engine.RowsBlob: 0, engine.ThetaBlob: 0, engine.NegativesBlob: 0, engine.PartBlob: 0, engine.GatheredBlob: 0, engine.StatesBlob: 1,
	} {
		key := engine.Key{Shard: 0, Kind: kind, Scan: 4}
		if slices.Contains([]engine.Kind{engine.RowsBlob, engine.NegativesBlob, engine.AroundBlob}, kind) {
			key.To = 2
		}
		before := b.conn.Counts().Requests
		a.mesh.Post(key, []byte("small"))
		if data, err := b.mesh.Pull(t.Context(), key); err != nil || string(data) != "small" {
			t.Errorf("%v: %q, %v", key, data, err)
		}
		if got := b.conn.Counts().Requests - before; got != want {
			t.Errorf("%v took %d questions, want %d", key, got, want)
		}
	}
	late := transport.Brought{Key: transport.Key{Kind: transport.KindTheta, Generation: 1, Scan: 4}, Bytes: 4, Data: []byte("late")}
	for range 2 { // twice, in either way
		if err := b.mesh.arrived(late); err != nil {
			t.Error(err)
		}
	}
	if n := len(b.mesh.arrivals); n != 1 {
		t.Errorf("%d blobs have arrived and wait, want the late one", n)
	}
	b.mesh.Release(2, 5)
	if n := len(b.mesh.arrivals); n != 0 {
		t.Errorf("%d blobs wait after the release, want none", n)
	}
	late.Key.Shard = 3
	if err := b.mesh.arrived(late); !errors.Is(err, transport.ErrMalformed) {
		t.Errorf("a blob of a shard that nobody has: %v", err)
	}
}

// A blob in parts is complete when all have arrived, in any order and with any repetitions.
func TestMeshPutsPartsTogether(t *testing.T) {
	m := newMesh(new(transport.Conn), nil, transport.Subjects{}, "b", 1, []string{"a", "b"}, engine.Layout{Placement: "ladder", Split: 2, Groups: 1}, &meshCounts{})
	key := transport.Key{Kind: transport.KindTheta, Generation: 1, Scan: 4}
	a := m.arrival(key)
	for _, at := range []int{4, 4, 0, 8} {
		select {
		case <-a.there:
			t.Errorf("there without the part at %d", at)
		default:
		}
		if err := m.arrived(transport.Brought{Key: key, Bytes: 10, At: uint64(at), Data: []byte("parameters")[at:min(10, at+4)]}); err != nil {
			t.Error(err)
		}
	}
	<-a.there
	if string(a.data) != "parameters" {
		t.Errorf("%q came", a.data)
	}
	key.Scan++
	for _, part := range []struct {
		bytes uint64
		want  error
	}{{10, nil}, {11, transport.ErrMalformed}} {
		if err := m.arrived(transport.Brought{Key: key, Bytes: part.bytes, Data: []byte("para")}); !errors.Is(err, part.want) {
			t.Errorf("a part of %d bytes: %v, want %v", part.bytes, err, part.want)
		}
	}
}

// A lost blob is requested again.
func TestMeshAsksForWhatGotLost(t *testing.T) {
	all := sides(t, []string{"a", "b"}, 2)
	a, b := all["a"], all["b"]
	key := engine.Key{Shard: 0, Kind: engine.EnergiesBlob, Scan: 1}
	b.gate.Enter(0)
	a.mesh.Post(key, []byte("energies"))
	<-b.events // it was refused
	b.gate.Enter(1)
	b.mesh.overdue = 0
	if data, err := b.mesh.Pull(t.Context(), key); err != nil || string(data) != "energies" {
		t.Errorf("%q, %v", data, err)
	}
}

// A message of another generation is refused by its number and counted; the sender of the request learns that the other replica has left
// its generation.
func TestMeshRefusesOtherGenerations(t *testing.T) {
	all := sides(t, []string{"a", "b"}, 2)
	a, b := all["a"], all["b"]
	a.gate.Enter(2)
	b.mesh.overdue = 0
	_, err := b.mesh.Pull(t.Context(), engine.Key{Shard: 0, Kind: engine.ThetaBlob, Scan: 1})
	var stale *transport.StaleError
	var lost *LostError
	if !errors.As(err, &stale) || stale.Message != 1 || stale.Current != 2 || !errors.As(err, &lost) || lost.Replica != "a" {
		t.Errorf("error %v, want a stale message of generation 1 to a in generation 2", err)
	}
	b.mesh.Post(engine.Key{Shard: 1, Kind: engine.ThetaBlob, Scan: 1}, []byte("old"))
	for range 2 {
		if e := <-a.events; !errors.As(e.Err, &stale) || stale.Message != 1 {
			t.Errorf("%v: %v, want a message of generation 1 refused", e.Kind, e.Err)
		}
	}
	if n := a.conn.Counts().Refused["generation"]; n != 2 {
		t.Errorf("%d messages counted as refused, want 2", n)
	}
	if n := len(a.mesh.arrivals); n != 0 {
		t.Errorf("%d blobs arrived, want none", n)
	}
}

func TestMeshWaitsEnd(t *testing.T) {
	for _, tc := range []struct {
		name   string
		holder uint32
		end    func(*side, context.CancelFunc)
		want   error
	}{
		{"with the generation, for another's blob", 0, func(s *side, _ context.CancelFunc) { s.mesh.abort(errAborted) }, errAborted},
		{"with the generation, for one of its own", 1, func(s *side, _ context.CancelFunc) { s.mesh.close() }, errAborted},
		{"with the caller's context", 0, func(_ *side, cancel context.CancelFunc) { cancel() }, context.Canceled},
	} {
		t.Run(tc.name, func(t *testing.T) {
			b := sides(t, []string{"a", "b"}, 2)["b"]
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			done := make(chan error)
			go func() {
				_, err := b.mesh.Pull(ctx, engine.Key{Shard: tc.holder, Kind: engine.EnergiesBlob, Scan: 9})
				done <- err
			}()
			tc.end(b, cancel)
			if err := <-done; !errors.Is(err, tc.want) {
				t.Errorf("error %v, want %v", err, tc.want)
			}
		})
	}
}

func TestMeshLosesAHolder(t *testing.T) {
	all := sides(t, []string{"a", "b"}, 2)
	all["a"].conn.Close()
	all["b"].mesh.overdue = 0
	_, err := all["b"].mesh.Pull(t.Context(), engine.Key{Shard: 0, Kind: engine.EnergiesBlob, Scan: 1})
	var lost *LostError
	if !errors.As(err, &lost) || lost.Replica != "a" || !errors.Is(err, transport.ErrNoResponders) {
		t.Errorf("error %v, want that a is lost", err)
	}
	if f := failureOf(fmt.Errorf("step 3: %w", err)); f.Lost != "a" || f.Aborted || f.NonFinite != nil {
		t.Errorf("failure %+v, want the loss of a", f)
	}
}
