package coordinator

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

func TestRegistry(t *testing.T) {
	start := time.Unix(1000, 0)
	at := func(s float64) time.Time { return start.Add(time.Duration(s * float64(time.Second))) }
	r := newRegistry("", 5*time.Second)
	tokens := uint64(0)
	register := func(s float64, id string, incarnation uint64, platform string) (uint64, error) {
		who := transport.Register{Replica: id, Incarnation: incarnation, Platform: platform}
		token, err := r.claim(at(s), who)
		if token == 0 && err == nil {
			tokens++
			token = tokens
			r.admit(at(s), who, token)
		}
		return token, err
	}
	first, err := register(0, "10", 1, "go")
	if err != nil {
		t.Fatal(err)
	}
	if again, err := register(1, "10", 1, "go"); again != first || err != nil {
		t.Errorf("registered twice: lease %d, %v, want %d again", again, err, first)
	}
	if _, err := register(2, "10", 2, "go"); !errors.Is(err, transport.ErrNotReady) {
		t.Errorf("a second living process of the id: %v, want it to wait", err)
	}
	if _, err := register(2, "a.b", 3, "go"); err == nil {
		t.Error("an id with a dot was taken")
	}
	second, err := register(3, "9", 3, "go")
	if err != nil {
		t.Fatal(err)
	}
	if got := r.alive(); !slices.Equal(got, []string{"9", "10"}) {
		t.Errorf("living: %v, want numbers in their order", got)
	}
	if lost := r.expire(at(5.9)); lost != nil {
		t.Errorf("expired: %v, want none: the first was heard of at 1 s", lost)
	}
	if _, err := r.beat(at(5.9), second); err != nil {
		t.Error(err)
	}
	if lost := r.expire(at(6)); len(lost) != 1 || lost[0].id != "10" || lost[0].token != first {
		t.Errorf("expired: %v, want 10", lost)
	}
	if _, err := r.beat(at(6), first); !errors.Is(err, transport.ErrStale) {
		t.Errorf("heartbeat of a lease that is over: %v", err)
	}
	if token, err := register(6, "10", 2, "go"); err != nil || token == first {
		t.Errorf("lease %d, %v, want a new one", token, err)
	}
	m, err := r.beat(at(7), second)
	if err != nil {
		t.Fatal(err)
	}
	if m.draining = true; !slices.Equal(r.alive(), []string{"10"}) {
		t.Errorf("living: %v, want 10 alone, the other wants to leave", r.alive())
	}
}

func TestAPlatformBindsOnlyWhileItsLeaseLasts(t *testing.T) {
	at := func(s int) time.Time { return time.Unix(int64(1000+s), 0) }
	first := transport.Register{Replica: "a", Incarnation: 1, Platform: "v1 on go"}
	for _, tc := range []struct {
		name, required, platform string
		beats, drains            bool
		meanwhile, after         error // while the lease of the first replica lasts, and after its end
		says                     string
	}{
		{name: "the first is dead", platform: "v1 on xla", meanwhile: transport.ErrNotReady},
		{name: "the first wants to leave", platform: "v2 on go", beats: true, drains: true, meanwhile: transport.ErrNotReady},
		{name: "another backend", platform: "v1 on xla", beats: true, meanwhile: transport.ErrVersion, says: `want "v1 on go"`},
		{name: "another version", platform: "v2 on go", beats: true, meanwhile: transport.ErrVersion, says: "replica b is of version v2"},
		{name: "a process that trains itself", required: "v1 on go", platform: "v1 on xla", meanwhile: transport.ErrVersion, after: transport.ErrVersion},
	} {
		t.Run(tc.name, func(t *testing.T) {
			r := newRegistry(tc.required, 5*time.Second)
			r.admit(at(0), first, 1)
			r.members["a"].draining = tc.drains
			second := transport.Register{Replica: "b", Incarnation: 2, Platform: tc.platform}
			if _, err := r.claim(at(1), second); err == nil {
				t.Fatal("two platforms have leases")
			}
			if tc.beats {
				_, _ = r.beat(at(2), 1)
			}
			if _, err := r.claim(at(3), second); !errors.Is(err, tc.meanwhile) || !strings.Contains(err.Error(), tc.says) {
				t.Errorf("beside the first: %v, want %v with %q", err, tc.meanwhile, tc.says)
			}
			r.expire(at(7))
			if _, err := r.claim(at(7), second); !errors.Is(err, tc.after) {
				t.Fatalf("after the first: %v, want %v", err, tc.after)
			}
			r.admit(at(7), second, 2)
			if _, err := r.claim(at(8), first); err == nil {
				t.Error("the first platform is back beside the second")
			}
		})
	}
}

func TestANewLeaderRecallsOnlyTheLatestPlatform(t *testing.T) {
	m := newMembership(t.Context(), "a", "", newMemoryStore(0), time.Now)
	m.recall([]Lease{
		{transport.Register{Replica: "a", Platform: "old"}, 3},
		{transport.Register{Replica: "b", Platform: "new"}, 9},
		{transport.Register{Replica: "c", Platform: "new"}, 8},
	})
	if got := m.alive(); !slices.Equal(got, []string{"b", "c"}) {
		t.Errorf("living: %v, want b and c", got)
	}
}

func TestPlaced(t *testing.T) {
	for _, tc := range []struct {
		name   string
		shards int
		ids    string
		before string
		want   string
	}{
		{"neighbours together", 6, "a b", "", "a a a b b b"},
		{"uneven", 5, "a b c", "", "a a b b c"},
		{"more replicas than shards", 2, "a b c", "", "a b"},
		{"nobody", 2, "", "", ""},
		{"blocks after a loss", 6, "a c", "a a b b c c", "a a a c c c"},
		{"a stand-by takes over", 3, "a c d", "a b c", "a d c"},
		{"a newcomer takes the surplus", 4, "a b", "a a a a", "a a b b"},
		{"scattered shards return to blocks", 6, "a b", "a b a b a b", "a a a b b b"},
		{"a newcomer without use stands by", 3, "a b c d", "a b c", "a b c"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			var before []string
			if tc.before != "" {
				before = strings.Fields(tc.before)
			}
			if got := strings.Join(placed(tc.shards, strings.Fields(tc.ids), before), " "); got != tc.want {
				t.Errorf("placed %q, want %q", got, tc.want)
			}
		})
	}
}

// Whatever replicas came and went, the same shards are together as at a fresh start, on live replicas.
func TestPlacedForgetsEarlierLosses(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(1, 20).Draw(t, "shards")
		var holders []string
		for range 4 {
			var ids []string
			for id := range 8 {
				if rapid.Bool().Draw(t, "lives") || id == 7 && len(ids) == 0 {
					ids = append(ids, fmt.Sprint(id))
				}
			}
			holders = placed(n, ids, holders)
			fresh := placed(n, ids, nil)
			for shard, id := range holders {
				if !slices.Contains(ids, id) || slices.Index(holders, id) != slices.Index(fresh, fresh[shard]) {
					t.Fatalf("%v hold %v, want the blocks of %v", ids, holders, fresh)
				}
			}
		}
	})
}

func TestNextStop(t *testing.T) {
	for _, tc := range []struct {
		at, end          int
		intervals, marks []int
		want             int
	}{
		{0, 30, nil, nil, 30},
		{0, 30, []int{7, 0}, nil, 7},
		{7, 30, []int{7, 5}, nil, 10},
		{28, 30, []int{7, 5}, nil, 30},
		{8, 30, []int{10}, []int{8, 9}, 9},
	} {
		if got := nextStop(tc.at, tc.end, tc.intervals, tc.marks); got != tc.want {
			t.Errorf("from step %d to %d, every %v, marks %v: %d, want %d", tc.at, tc.end, tc.intervals, tc.marks, got, tc.want)
		}
	}
}

// A cut of an earlier version lacks the full checksum. Replicas continue from it, and must still agree with each other in all rows.
func TestReplicasContinueFromAnEarlierChecksum(t *testing.T) {
	const earlier, full, other = "60 rows, checksum a", "60 rows, checksum a, full checksum b", "60 rows, checksum a, full checksum c"
	now := time.Unix(1, 0)
	who := func(id, rows string) transport.Register {
		return transport.Register{Replica: id, Incarnation: 1, Platform: "go", Rows: rows}
	}
	r := newRegistry("", time.Second)
	r.require(earlier)
	if _, err := r.claim(now, who("0", full)); err != nil {
		t.Fatal(err)
	}
	r.admit(now, who("0", full), 1)
	if others := r.require(earlier); others != nil {
		t.Errorf("replicas %v are dropped", others)
	}
	for _, rows := range []string{other, "60 rows, checksum z, full checksum b"} {
		if _, err := r.claim(now, who("1", rows)); !errors.Is(err, transport.ErrVersion) {
			t.Errorf("%s: %v, want a refusal", rows, err)
		}
	}
	if others := r.require(other); len(others) != 1 {
		t.Errorf("a cut of other rows drops %v, want replica 0", others)
	}
}

// Replicas that read different data at one path do not train together.
func TestReplicasReadTheSameRows(t *testing.T) {
	now := time.Unix(1, 0)
	r := newRegistry("", time.Second)
	who := func(id, rows string) transport.Register {
		return transport.Register{Replica: id, Incarnation: 1, Platform: "go", Rows: rows}
	}
	r.admit(now, who("0", "60 rows, checksum a"), 1)
	if _, err := r.claim(now, who("1", "60 rows, checksum a")); err != nil {
		t.Errorf("the same rows: %v", err)
	}
	if _, err := r.claim(now, who("2", "")); err != nil { // of a version that does not say
		t.Errorf("unknown rows: %v", err)
	}
	if _, err := r.claim(now, who("3", "60 rows, checksum b")); !errors.Is(err, transport.ErrVersion) || !strings.Contains(err.Error(), "replica 3 reads other data than the training: 60 rows, checksum b, want 60 rows, checksum a") {
		t.Errorf("other rows: %v, want a refusal with both", err)
	}
}

// A replica that joins later must not split a drawn rung from the next one, and the two move together after a loss.
func TestADrawnRungStaysWithTheNextOnGPUs(t *testing.T) {
	f := &Fleet{onGPUs: func() bool { return true }}
	f.cfg.Layout.Placement, f.cfg.Layout.Split, f.cfg.Layout.Rungs, f.cfg.Layout.Groups, f.cfg.Layout.Drawn = "rung", 1, 4, 1, true
	for _, c := range [][2][]string{{{"a", "b", "c"}, {"a", "a", "b", "c"}}, {{"a", "b", "c", "d"}, {"a", "a", "b", "c"}}, {{"b", "c", "d"}, {"d", "d", "b", "c"}}} {
		if f.holders = f.place(c[0]); !slices.Equal(f.holders, c[1]) || countReplicas(f.unitHolders()) != 3 {
			t.Errorf("replicas %v hold %v, want %v", c[0], f.holders, c[1])
		}
	}
}
