package engine

import (
	"fmt"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// alongPast makes a training whose rungs are earlier models.
func alongPast(cfg TrainerConfig) TrainerConfig {
	cfg.Spec.Past = true
	cfg.Tempering = tempering.Config{Path: tempering.PathTrajectory, Rungs: cfg.Spec.Rungs, Chains: cfg.Spec.Chains, FreezeAt: 0.05, AdaptEvery: 3}.WithDefaults()
	return cfg
}

// With rungs that are models of their own, every rung keeps its distribution, exactly as enumerated, while chains swap between them.
func TestRungsKeepTheDistributionsOfTheirModels(t *testing.T) {
	testlength.Heavy(t)
	b := testutil.Backend(t, backend.Go)
	layout := Layout{Placement: "rung", Split: 1, Rungs: 5, Chains: 64, Groups: 1}
	cfg := alongPast(discreteTraining(t, layout, "", "rbm"))
	cfg.Spec.Optimizer.LR = schedules.Constant(0.5)
	tr := startTrainer(t, b, cfg)
	trainSteps(t, tr, 40)
	past := tr.Past()
	if steps := tr.Adapted().RungSteps; !slices.IsSorted(steps) || steps[2] < 1 || past[1].Beta != 1 {
		t.Fatalf("rungs from steps %v, want some that have changed", steps)
	}
	theta := must[[]float32](t)(tr.Weights())
	means := make([]*ladderMeans, layout.Rungs)
	for k := range means {
		means[k] = newLadderMeans(layout.Chains, tr.Dim())
	}
	for range 1500 {
		must[Result](t)(tr.Explore())
		rows := rng.Rows(must[[]float32](t)(tr.group.live()), tr.Dim(), tr.perm)
		for k, m := range means {
			n := layout.Chains * tr.Dim()
			m.add(rows[k*n : (k+1)*n])
		}
	}
	for k := 1; k < layout.Rungs; k++ {
		model := PastModel{Beta: 1, Theta: theta}
		if k < layout.Rungs-1 {
			model = past[k-1]
		}
		t.Run(fmt.Sprint("rung ", k), func(t *testing.T) {
			_, exact := enumerated(t, cfg.Spec.Space, func(x []float32) ([]float64, error) {
				e, err := tr.theta.EnergiesUnder(model.Theta, x)
				for i := range e {
					e[i] *= model.Beta
				}
				return e, err
			})
			means[k].check(t, exact)
		})
	}
	if accept := tr.Stats().Rejections(); slices.Max(accept) > 0.95 {
		t.Errorf("rejected swaps %v: want pairs that swap", accept)
	}
}

// A training along earlier models gives the same bits on any number of replicas, and after a return to a cut.
func TestReplicasChangeNoBitAlongPastModels(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		layout := Layout{Placement: "rung", Split: 2, Rungs: 4, Chains: 8, Groups: 1}
		for name, cfg := range map[string]TrainerConfig{"real": groupTraining(t, layout, "state", nil), "discrete": discreteTraining(t, layout, "state", "rbm")} {
			if b.Kind() != backend.Go && name == "discrete" {
				continue // compiling takes a while
			}
			cfg = alongPast(cfg)
			cfg.Spec.Optimizer.MaxKL, cfg.Spec.Optimizer.LR = 0.05, schedules.Constant(0.2)
			var all []uint32
			for _, p := range layout.Shards(0) {
				all = append(all, p.ID)
			}
			want := trainGroup(t, b, cfg, [][]uint32{all}, false)
			late := cfg
			late.Tempering.FreezeAt = 0.999
			if trainGroup(t, b, late, [][]uint32{all}, false) == want {
				t.Errorf("%s: no model became a rung", name)
			}
			for _, held := range [][][]uint32{{all[:3], all[3:]}, {all[5:], all[:1], all[1:5]}} {
				if got := trainGroup(t, b, cfg, held, true); got != want {
					t.Errorf("%s: shards held as %v: digest %.12s, want %.12s as in one process", name, held, got, want)
				}
			}
		}
	})
}
