package coordinator

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/kelvin-ebm/kelvin/internal/engine"
)

// liveReplicas are members of which only the ids are known. The first letter of an id names its process.
type liveReplicas struct {
	members
	ids []string
}

func (l liveReplicas) alive() []string { return l.ids }

func newPlacedFleet(groups, size int) *Fleet {
	layout := engine.Layout{Placement: "ladder", Split: size, Rungs: 1, Chains: size, Groups: groups}
	return &Fleet{cfg: Config{Layout: layout}, processOf: func(id string) string { return id[:1] }}
}

func TestGroupsStayInOneProcess(t *testing.T) {
	const usual = "a0 a1 b0 b1 c0 c1"
	for _, tc := range []struct {
		name, before, ids, want string
		moves                   bool // at a checkpoint, if no holder is lost
	}{
		{"a machine is lost", usual, "b0 b1 c0 c1", "b0 b0 b1 b1 c0 c1", false},
		{"a GPU is lost", usual, "b0 b1 c0 c1 a0", "b0 b1 c0 c1 a0 a0", false},
		{"a spare machine replaces one with a lost GPU", usual, "b0 b1 c0 c1 d0 d1 a0", "b0 b1 c0 c1 d0 d1", false},
		{"a spare GPU keeps the load, and divides one group", usual, "b0 b1 c0 c1 a0 d0", "a0 d0 b0 b1 c0 c1", false},
		{"a machine returns", "b0 b0 b1 b1 c0 c1", usual, usual, true},
		{"a machine joins a divided group", "a0 d0 b0 b1 c0 c1", "b0 b1 c0 c1 e0 e1 a0 d0", "b0 b1 c0 c1 e0 e1", true},
		{"a machine returns without a GPU", "b0 b0 b1 b1 c0 c1", "b0 b1 c0 c1 a0", "b0 b1 c0 c1 a0 a0", true},
		{"a further GPU halves the load", "b0 b1 c0 c1 d0 d0", "b0 b1 c0 c1 a0 d0", "b0 b1 c0 c1 a0 d0", true},
		{"a standby relieves nobody", usual, usual + " d0 d1", usual, false},
	} {
		f, ids := newPlacedFleet(3, 2), strings.Fields(tc.ids)
		f.holders, f.members = strings.Fields(tc.before), liveReplicas{ids: ids}
		if got := strings.Join(f.place(ids), " "); got != tc.want {
			t.Errorf("%s: holders %s, want %s", tc.name, got, tc.want)
		}
		isLost := func(id string) bool { return !slices.Contains(ids, id) }
		if !slices.ContainsFunc(f.holders, isLost) && f.unbalanced() != tc.moves {
			t.Errorf("%s: a new generation: %t, want %t", tc.name, !tc.moves, tc.moves)
		}
	}
}

func TestAJobWithoutGroupsKeepsItsReplicasAtWork(t *testing.T) {
	for ids, want := range map[string]string{"b0 b1 a0": "b0 b0 b1 a0", "c0 c1 c2 c3 b0 b1 a0": "c0 c1 c2 c3"} {
		f := newPlacedFleet(1, 4)
		f.holders, f.members = strings.Fields("a0 a1 b0 b1"), liveReplicas{ids: strings.Fields(ids)}
		if f.holders = f.place(strings.Fields(ids)); strings.Join(f.holders, " ") != want || f.unbalanced() {
			t.Errorf("replicas %s hold %v, want %s and a balance", ids, f.holders, want)
		}
	}
}

// Whatever joins or leaves, the load is the least possible, as many groups are whole as that allows, and no further generation follows.
func TestPlacementIsBestAndStable(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		groups, size := rapid.IntRange(2, 8).Draw(t, "groups"), rapid.IntRange(1, 8).Draw(t, "size")
		f := newPlacedFleet(groups, size)
		for range 3 {
			cards := append(rapid.SliceOfN(rapid.IntRange(0, 8), 0, 8).Draw(t, "GPUs"), 2)
			var ids []string
			for p, n := range cards {
				for card := range n {
					ids = append(ids, fmt.Sprintf("%c%d", 'a'+p, card))
				}
			}
			f.members = liveReplicas{ids: ids}
			f.holders = f.place(ids)
			load, room, whole := divideUp(groups*size, len(ids)), 0, 0
			for _, n := range cards {
				room += n * load / size
			}
			for group := range slices.Chunk(f.holders, size) {
				if !slices.ContainsFunc(group, func(id string) bool { return id[0] != group[0][0] }) {
					whole++
				}
			}
			isDead := func(id string) bool { return !slices.Contains(ids, id) }
			if slices.ContainsFunc(f.holders, isDead) || countMaxLoad(f.holders) != load || whole != min(groups, room) || f.unbalanced() {
				t.Fatalf("%v hold %v with %d whole groups, want %d, a load of %d, and a balance", ids, f.holders, whole, min(groups, room), load)
			}
		}
	})
}
