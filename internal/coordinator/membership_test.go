package coordinator

import (
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// slowStore writes leases down when it is let.
type slowStore struct {
	*memoryStore
	asked chan struct{}
	let   chan struct{}
}

func (s slowStore) Register(r transport.Register) (uint64, error) {
	s.asked <- struct{}{}
	<-s.let
	return s.memoryStore.Register(r)
}

// Of two replicas that cannot both be there one gets a lease, and that is the only one that is written down: another would stand for good.
func TestTwoThatRegisterAtOnce(t *testing.T) {
	for name, second := range map[string]transport.Register{
		"two processes of an id": {Replica: "r0", Incarnation: 2, Platform: "go"},
		"two platforms":          {Replica: "r1", Incarnation: 2, Platform: "xla"},
	} {
		t.Run(name, func(t *testing.T) {
			store := slowStore{newMemoryStore(0), make(chan struct{}, 2), make(chan struct{})}
			m := newMembership(t.Context(), "a", "", store, time.Now)
			var both sync.WaitGroup
			refused := make(chan error, 2)
			register := func(who transport.Register) {
				both.Go(func() {
					if _, err := m.lease(who); err != nil {
						refused <- err
					}
				})
			}
			register(transport.Register{Replica: "r0", Incarnation: 1, Platform: "go"})
			<-store.asked
			register(second)
			select {
			case <-store.asked: // it is being written down too
			case err := <-refused:
				refused <- err
			}
			close(store.let)
			both.Wait()
			if len(refused) != 1 || len(m.registry.members) != 1 || len(store.leases) != 1 {
				t.Fatalf("%d refused, %d leases, of which %d are written down, want one each", len(refused), len(m.registry.members), len(store.leases))
			}
			for id, lease := range m.registry.members {
				if store.leases[id].Token != lease.token {
					t.Errorf("lease %d of replica %s, and %+v is written down", lease.token, id, store.leases[id])
				}
			}
		})
	}
}

// sixShards returns a Fleet whose generation has four replicas, and a function that starts a process of a replica.
func sixShards(t *testing.T) (f *Fleet, start func(id string) uint64) {
	store := newMemoryStore(0)
	stopped := func() time.Time { return time.Time{} }
	m := newMembership(t.Context(), "a", "", store, stopped)
	layout := engine.Layout{Placement: "ladder", Split: 6, Rungs: 2, Chains: 6, Groups: 1}
	f = newFleet(Config{Layout: layout, Notice: func(string) {}}, store, &natsMembers{membership: m}, stopped)
	var incarnation uint64
	start = func(id string) uint64 {
		if old := m.registry.members[id]; old != nil {
			old.heard = old.heard.Add(-replica.Lease)
		}
		incarnation++
		token, err := m.lease(transport.Register{Replica: id, Incarnation: incarnation})
		if err != nil {
			t.Fatal(err)
		}
		return token
	}
	for _, id := range []string{"r0", "r1", "r2", "r3"} {
		start(id)
	}
	if _, err := f.placeShards(); err != nil {
		t.Fatal(err)
	}
	return f, start
}

func TestARestartedReplicaKeepsItsNewLease(t *testing.T) {
	f, start := sixShards(t)
	token := start("r1")
	if err := f.dropLost(&brokenError{lost: []string{"r1", "r2"}}); err != nil {
		t.Fatal(err)
	}
	if got := f.members.tokens(); got["r1"] != token || got["r2"] != 0 {
		t.Errorf("leases %v, want %d for r1 and none for r2", got, token)
	}
}

// The fourth replica gets shards although some replica holds two with or without it.
func TestAReturningReplicaGetsItsShardsBack(t *testing.T) {
	f, start := sixShards(t)
	fresh := f.Holders()
	f.Evict("r1")
	if _, err := f.placeShards(); err != nil || f.unbalanced() {
		t.Fatalf("holders %v, %v, want a balance of three replicas", f.holders, err)
	}
	start("r1")
	if !f.unbalanced() {
		t.Errorf("holders %v count as balanced while r1 stands by", f.holders)
	}
	if _, err := f.placeShards(); err != nil || !slices.Equal(f.holders, fresh) {
		t.Errorf("holders %v, %v, want %v", f.holders, err, fresh)
	}
}
