package plan_test

import (
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
)

const m = 40e6 // bytes of the parameters

// large has 10 million parameters and tiny states, with a shard on each replica.
func large(t *testing.T, l engine.Layout, a averaging.Config) *plan.Plan {
	t.Helper()
	a.Groups, l.Chains = l.Groups, 64
	e := plan.Experiment{Layout: l, OnAll: l.Split > 1, Exchange: "state", Scans: 1, Params: m / 4, Dim: 2, Batch: 64, Averaging: a.WithDefaults()}
	return must(t, e, engine.Spread(l.NumShards(), l.NumShards())...)
}

func ladders(split, groups int) engine.Layout {
	return engine.Layout{Placement: "ladder", Split: split, Rungs: 2, Groups: groups}
}

// On 16 replicas each owner has 8 slices, so a phase with two hops takes 9/8 of the time of one.
func TestLinks(t *testing.T) {
	for name, tc := range map[string]struct {
		plan          *plan.Plan
		bytes, serial float64 // in copies of the parameters
	}{
		"rungs: a broadcast":                   {large(t, engine.Layout{Placement: "rung", Split: 1, Rungs: 16, Groups: 1}, averaging.Config{}), 1, 9.0 / 8},
		"ladders: a reduction and a broadcast": {large(t, ladders(16, 1), averaging.Config{}), 2, 2 * 9.0 / 8},
		"sync: an all-reduce":                  {large(t, ladders(1, 16), averaging.Config{Outer: "sync"}), 2 * 15.0 / 16, 2 * 15.0 / 16},
		"mean: the same in every tenth step":   {large(t, ladders(1, 16), averaging.Config{Every: 10}), 2 * 15.0 / 16 / 10, 2 * 15.0 / 16 / 10},
		"two groups exchange halves in bf16":   {large(t, ladders(1, 2), averaging.Config{Every: 10, Format: "bf16"}), 0.5 / 10, 0.5 / 10},
	} {
		if l := tc.plan.Links; math.Abs(l.Bytes/m/tc.bytes-1) > 0.01 || math.Abs(l.Serial/m/tc.serial-1) > 0.01 {
			t.Errorf("%s: %.3f copies %s, %.3f in series, want %.3f and %.3f", name, l.Bytes/m, l.Busiest, l.Serial/m, tc.bytes, tc.serial)
		}
	}
}

func TestEfficiencyNamesABetterLayout(t *testing.T) {
	split, rungs := large(t, ladders(16, 1), averaging.Config{}), large(t, engine.Layout{Placement: "rung", Split: 1, Rungs: 16, Groups: 1}, averaging.Config{})
	// 2.25 copies and 7 % of framing take 30.8 ms at 25 Gbit/s.
	if e := split.Efficiency(25e9, 0.1, 0.1); math.Abs(e.Share-0.1/0.1308) > 0.005 || e.Better != nil {
		t.Errorf("%+v, want 76 %% and no other layout", e)
	}
	// The lead learns for 90 ms while the others wait.
	want := []string{"tempering.placement=ladder", "tempering.split=16", "tempering.gradient_on=all"}
	if e := rungs.Efficiency(400e9, 0.01+0.09/16, 0.1); !slices.Equal(e.Better, want) {
		t.Errorf("%+v, want %v", e, want)
	}
	want = []string{"tempering.split=1", "tempering.chains=4", "train.batch=4", "averaging.groups=16", "averaging.every=50"}
	if e := split.Efficiency(1e9, 0.1, 0.1); !slices.Equal(e.Better, want) || e.BetterShare < 0.7 {
		t.Errorf("on slow links: %+v, want %v", e, want)
	}
}

// A checkpoint has the parameters of each group, or of one if they are all the same, and those that a round has published.
func TestCheckpointsOfGroups(t *testing.T) {
	for want, a := range map[int]averaging.Config{1: {Outer: "sync"}, 4 + 1: {}, 4*2 + 3: {Outer: "nesterov", Format: "int8"}} {
		p := large(t, ladders(1, 4), a)
		if got := p.Cut.Stored / m; got != want || p.Coordinator.Train < p.Coordinator.Serve {
			t.Errorf("%+v: %d copies of the parameters and a coordinator of %+v, want %d", a, got, p.Coordinator, want)
		}
	}
}

// The reference is the peak of `coordinator serve` with 40 MB of parameters, see "Memory of processes" in docs/benchmarks/cluster.md.
func TestCoordinatorHasRoomForTheParameters(t *testing.T) {
	const measuredMB = 217 // with split ladders
	serve := large(t, ladders(4, 1), averaging.Config{}).Coordinator.Serve
	if serve < measuredMB*1e6 || serve > 1.25*measuredMB*1e6 {
		t.Errorf("a coordinator of %d bytes, want from %d MB to a quarter more", serve, measuredMB)
	}
}
