package plan

import (
	"math"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// wideResNet has the counts of JEM's training: 64 chains with 20 Langevin steps, and 64 rows.
func wideResNet(split int) Experiment {
	return Experiment{
		Layout: engine.Layout{Placement: "ladder", Split: split, Rungs: 1, Chains: 64, Groups: 1}, OnAll: true, Exchange: "state", Scans: 1,
		Params: 36_500_000, Arrays: 58, MultiplyAdds: 6_400_000_000, Products: 3_000_000, Dim: 3072, Batch: 64, Optimizer: learn.OptimizerConfig{Kind: "adam"},
		OnGPU: true, Precision: backend.TF32, Job: &Job{Steps: 1000, TimedGradients: 20 * 64, LearningGradients: 1.5 * 128},
	}
}

func onCards(t *testing.T, e Experiment, cards int) *Plan {
	t.Helper()
	p, err := New(e, engine.Spread(e.Layout.NumShards(), cards))
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestAStepOnCards(t *testing.T) {
	const computing = 4 * 6.4e9 * (20*64 + 1.5*128) / 55e12
	one, eight := onCards(t, wideResNet(1), 1).Scaling(nil), onCards(t, wideResNet(8), 8).Scaling(nil)
	if math.Abs(one.Step/computing-1) > 0.01 {
		t.Errorf("one card: %.3f s, want the %.3f s of its operations", one.Step, computing)
	}
	// Six copies of 146 MB at 200 GB/s follow each other, and nothing passes the host.
	if exchange := eight.Step - computing/8; exchange < 6*0.146/200 || exchange > 0.02 || eight.Speedup < 0.85*8 {
		t.Errorf("eight cards: %.3f s besides their operations, and a speed-up of %.1f", exchange, eight.Speedup)
	}
	if two := onCards(t, wideResNet(16), 16).Scaling(nil); two.Step < eight.Step || !strings.Contains(strings.Join(two.Warnings, ""), "hardly help") {
		t.Errorf("two machines: %.3f s and %q, want a warning, since the parameters pass the host", two.Step, two.Warnings)
	}
	small := wideResNet(8)
	small.Params, small.MultiplyAdds, small.Dim = 10_000, 10_000, 2
	if s := onCards(t, small, 8).Scaling(nil); s.Speedup > 1 || !strings.Contains(strings.Join(s.Warnings, ""), "too few rows for its kernels") {
		t.Errorf("a small network: a speed-up of %.1f and %q", s.Speedup, s.Warnings)
	}
}

func TestShardsOfACardShareTheirWorkspace(t *testing.T) {
	const parameters = 4 * 36_500_000
	whole, split := onCards(t, wideResNet(1), 1).Replicas[0].Memory, onCards(t, wideResNet(8), 1).Replicas[0].Memory
	// Both have one gradient, and eight shards three partial sums more.
	if want := (whole.Workspace-parameters)/8 + 4*parameters; split.Workspace != want {
		t.Errorf("workspace of eight shards %d, of one %d, want %d", split.Workspace, whole.Workspace, want)
	}
}
