//go:build linux

package replica

import (
	"bytes"
	"crypto/rand"
	"os"
	"runtime"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// apart returns replicas that reach their server by TCP, as processes do.
func apart(t testing.TB, holders ...string) map[string]*side {
	t.Helper()
	server, err := transport.StartServer(t.Context(), transport.ServerOptions{Listen: "127.0.0.1:0", Token: "secret"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	return sidesAt(t, transport.Options{URL: server.URL(), Token: "secret"}, holders, len(holders))
}

func TestParametersPassThroughSharedMemory(t *testing.T) {
	all := apart(t, "a", "b", "far", "lead")
	lead, shared := all["lead"].mesh, all["lead"].mesh.shared
	if shared == nil {
		t.Skip("this machine has no " + sharedRoot)
	}
	if other := apart(t, "a", "lead")["lead"].mesh.shared; other.dir == shared.dir {
		t.Errorf("two trainings with one token share %s", other.dir)
	}
	if err := shared.root.Remove(markOf("far")); err != nil { // as on another machine
		t.Fatal(err)
	}
	all["far"].mesh.shared.root.Close()
	all["b"].mesh.overdue = 0 // as in a long step, after which it requests the blob

	// The file is changed after it is posted, which shows who reads it.
	key := engine.Key{Shard: 3, Kind: engine.ThetaBlob, Scan: 1}
	posted, inMemory := bytes.Repeat([]byte{1}, 2*minSharedBytes), bytes.Repeat([]byte{2}, 2*minSharedBytes)
	lead.Post(key, posted)
	at := shared.posted[lead.wire(key)]
	if got := all["a"].mesh.shared.borrow("lead", at); !bytes.Equal(got, posted) {
		t.Fatalf("%d bytes in shared memory, want the %d that were posted", len(got), len(posted))
	}
	if _, err := shared.blobs.WriteAt(inMemory, at.offset); err != nil {
		t.Fatal(err)
	}
	for noticed := false; !noticed; runtime.Gosched() { // b does not wait for the notice
		noticed = all["b"].mesh.noticedData(lead.wire(key), "lead") != nil
	}
	expect := func(id string, want []byte) {
		t.Helper()
		if got, err := all[id].mesh.Pull(t.Context(), key); err != nil || !bytes.Equal(got, want) {
			t.Errorf("scan %d, replica %s: %d bytes, %.1x…, %v, want %.1x…", key.Scan, id, len(got), got, err, want)
		}
	}
	expect("a", inMemory)
	expect("b", inMemory)
	expect("far", posted)
	lead.Release(3, 2)

	key.Scan++ // a blob that is awaited before it exists
	done := make(chan struct{})
	go func() { defer close(done); expect("b", posted) }()
	lead.Post(key, posted)
	<-done
	if again := shared.posted[lead.wire(key)]; again != at || len(shared.posted) != 1 {
		t.Errorf("blobs at %v, want one, in the released place %v", shared.posted, at)
	}

	all["b"].mesh.close() // which removes the folder under the others
	if _, err := os.Stat(shared.dir); err == nil {
		t.Errorf("%s is left", shared.dir)
	}
	expect("a", posted)
	key.Scan++
	lead.Post(key, posted)
	expect("a", posted)
}

// States are copied, and may be read after their sender has released them and reused their place.
func TestALateReaderOfSharedMemoryGetsNoOtherBlob(t *testing.T) {
	all := apart(t, "a", "lead")
	lead, reader := all["lead"].mesh, all["a"].mesh.shared
	if reader == nil {
		t.Skip("this machine has no " + sharedRoot)
	}
	key, first := engine.Key{Shard: 1, Kind: engine.RowsBlob, Scan: 1}, bytes.Repeat([]byte{1}, minSharedBytes)
	lead.Post(key, first)
	at := lead.shared.posted[lead.wire(key)]
	if got := reader.get("lead", at); !bytes.Equal(got, first) {
		t.Fatalf("%d bytes in shared memory, want the %d that were posted", len(got), len(first))
	}
	lead.Release(1, 2)
	key.Scan++
	lead.Post(key, bytes.Repeat([]byte{2}, minSharedBytes))
	if again := lead.shared.posted[lead.wire(key)]; again.offset != at.offset {
		t.Fatalf("the second blob is at %d, want the released place %d", again.offset, at.offset)
	}
	if got := reader.get("lead", at); got != nil {
		t.Errorf("the released blob begins with %v, want none", got[:1])
	}
}

func TestTheNextStartRemovesTheMemoryOfKilledReplicas(t *testing.T) {
	open := func() *sharedMemory {
		s := openShared(rand.Text(), "subject", "a", func(transport.Key, extent) {})
		if s == nil {
			t.Skip("this machine has no " + sharedRoot)
		}
		t.Cleanup(s.close)
		return s
	}
	live, killed := open(), open()
	if err := killed.inUse.Unlock(); err != nil { // as the end of its process does
		t.Fatal(err)
	}
	exists := func(s *sharedMemory) bool {
		_, err := s.root.Stat(markOf("a"))
		return err == nil
	}
	for attempt := 0; exists(killed); attempt++ { // a replica of another process may be probing the lock
		if attempt == 10_000 {
			t.Fatalf("%s is left", killed.dir)
		}
		open().close()
	}
	if !exists(live) {
		t.Errorf("%s was removed under its replica", live.dir)
	}
}

// The parameters of 5 million weights, from the lead to seven replicas.
func BenchmarkParameters(b *testing.B) {
	for _, way := range []string{"memory", "messages"} {
		b.Run(way, func(b *testing.B) {
			all := apart(b, "0", "1", "2", "3", "4", "5", "6", "lead")
			lead, theta, key := all["lead"].mesh, make([]byte, 20e6), engine.Key{Shard: 7, Kind: engine.ThetaBlob}
			if way == "messages" {
				lead.shared.close()
			}
			for b.Loop() {
				key.Scan++
				lead.Post(key, theta)
				for _, s := range all {
					if _, err := s.mesh.Pull(b.Context(), key); err != nil {
						b.Fatal(err)
					}
				}
				lead.Release(7, key.Scan+1)
			}
		})
	}
}

// The engine overwrites a gradient after CopyTo. Replicas of the machine, requests and other machines must all get what it was before.
func TestACopiedSliceOutlivesItsMemory(t *testing.T) {
	all := apart(t, "near", "far", "lead")
	lead := &groupMesh{Mesh: all["lead"].mesh}
	if lead.shared == nil {
		t.Skip("this machine has no " + sharedRoot)
	}
	if err := lead.shared.root.Remove(markOf("far")); err != nil { // as on another machine
		t.Fatal(err)
	}
	want := bytes.Repeat([]byte{1}, 2*minSharedBytes)
	for slice, to := range [][]uint32{{0}, {0, 1}, {0, 2}} {
		key, lent := engine.Key{Shard: 2, Kind: engine.ThetaBlob, Scan: 1, To: uint32(slice)}, bytes.Clone(want)
		lead.CopyTo(key, lent, to)
		clear(lent)
		if onHeap := all["lead"].blobs.Bytes(); onHeap != int64(slice*len(want)) {
			t.Errorf("shards %v: %d bytes on the heap, want a copy only of slices that are not just for this machine's other replicas", to, onHeap)
		}
		for _, shard := range to {
			if got, err := all[lead.holders[shard]].mesh.Pull(t.Context(), key); err != nil || !bytes.Equal(got, want) {
				t.Errorf("shard %d of %v: %d bytes, %.1x…, %v, want %.1x…", shard, to, len(got), got, err, want)
			}
		}
		request := transport.Pull{Subject: lead.exchange("lead"), Key: lead.wire(key), Max: transport.MaxBlob}
		if got, err := all["near"].conn.Pull(t.Context(), request); err != nil || !bytes.Equal(got, want) {
			t.Errorf("shards %v, on request: %d bytes, %.1x…, %v, want %.1x…", to, len(got), got, err, want)
		}
	}
}
