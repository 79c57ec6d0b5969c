package engine

import (
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/states"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// withIndices opens a backend on which chains of categories keep indices; those of testutil run programs.
func withIndices(t *testing.T) *backend.Backend {
	b := must[*backend.Backend](t)(backend.Open(t.Context(), backend.Config{Kind: backend.Go, Threads: 1, Chains: backend.Auto}, backend.Options{NoInstall: true}))
	t.Cleanup(func() { _ = b.Close() })
	return b
}

// smallPotts has sites with different numbers of values, and weighted rows that change from batch to batch.
func smallPotts(t *testing.T) (TrainerConfig, []float32) {
	const rungs, chains, batch = 3, 22, 5
	space := states.Space{Sites: 4, Values: 5, Of: []int{5, 2, 4, 5}}
	rows := func(n int) (out []uint8) {
		z := rng.New(1, rng.Dataset, uint64(n), 0)
		for range batch {
			out = append(out, models.UniformSites(space).Draw(z.Float64)...)
		}
		return out
	}
	q := must[models.Sites](t)(models.FitSites(space, slices.Concat(rows(0), rows(1), rows(2)), nil))
	network := must[*models.Pairwise](t)(models.NewPairwise(q))
	theta, dim := firstTheta(network, 0), space.Dim()
	for k := range dim {
		for l := (k/5 + 1) * 5; l < dim; l++ {
			theta[dim+k*dim+l] = float32(0.6 * math.Cos(float64(k*l+l)))
		}
	}
	return TrainerConfig{
		Spec: Spec{Network: network, Space: space, Reference: &q, Rungs: rungs, Chains: chains, Pool: chains, Batch: batch, WeightedRows: true, Seed: 1,
			Sampler: samplers.Config{Kind: "gibbs", Steps: 2}.WithDefaults(), Loss: losses.Config{L1: 0.01, L2: 0.1},
			Optimizer: learn.OptimizerConfig{Kind: "sgd", LR: schedules.Constant(0.1), Centre: true, EMA: 0.5}},
		Tempering: tempering.Config{Rungs: rungs, Chains: chains}.WithDefaults(), Buffer: buffer.Config{Init: "reference"},
		Positives: func(n int, into []float32) { space.Expand(rows(n), into) }, PositiveStates: rows, PositiveWeights: []float32{0.1, 0.4, 0.2, 0, 0.3},
	}, theta
}

// From the same checkpoint, a step by counts gives the parameters and the report of the programs that a GPU runs.
func TestCountsMakeTheStepOfThePrograms(t *testing.T) {
	adam := learn.OptimizerConfig{Kind: "adam", LR: schedules.Constant(0.05), Beta1: 0.5, Beta2: 0.9, Epsilon: 1e-3, ClipNorm: 0.3, ClipValue: 0.1, WeightDecay: 1e-9}
	for name, change := range map[string]func(*TrainerConfig){
		"centred":  func(*TrainerConfig) {},
		"momentum": func(c *TrainerConfig) { c.Spec.Optimizer.Centre, c.Spec.Optimizer.Momentum = false, 0.7 },
		"adam":     func(c *TrainerConfig) { c.Spec.Optimizer = adam },
		"adamw": func(c *TrainerConfig) {
			c.Spec.Optimizer = adam
			c.Spec.Optimizer.Kind, c.Spec.Optimizer.WeightDecay = "adamw", 0.2
		},
		"virtual swaps": func(c *TrainerConfig) { c.Spec.Virtual, c.Spec.Weighted, c.Tempering.VirtualSwaps = true, true, true },
		"replay buffer": func(c *TrainerConfig) {
			c.Spec.Pool, c.Spec.Mix, c.Spec.Weighted, c.Buffer.Reinit = 44, true, true, 0.1
		},
		"the same rows on all of six shards": func(c *TrainerConfig) {
			rows := c.PositiveStates(0)
			c.Positives = func(_ int, into []float32) { c.Spec.Space.Expand(rows, into) }
			c.SameRows, c.GradientOn, c.Layout = true, "all", Layout{Placement: "rung", Split: 2, Rungs: 3, Chains: 22, Groups: 1}
		},
	} {
		t.Run(name, func(t *testing.T) {
			cfg, theta := smallPotts(t)
			change(&cfg)
			host := withIndices(t)
			first := must[*Trainer](t)(NewTrainer(host, cfg))
			defer first.Close()
			if err := first.StartAt(theta); err != nil {
				t.Fatal(err)
			}
			for range 4 {
				must[Report](t)(first.TrainStep())
			}
			cut := must[checkpoint.Cut](t)(first.Cut())
			step := func(of *Trainer) []float64 {
				r := must[Report](t)(of.TrainStep())
				weights := slices.Concat(must[[]float32](t)(of.Weights()), must[[]float32](t)(of.Theta()))
				return append(backend.To64(weights), r.Loss, r.GradNorm, r.Parts[0].Value, r.Parts[1].Value)
			}
			restored := func(b *backend.Backend) *Trainer {
				other := must[*Trainer](t)(NewTrainer(b, cfg))
				t.Cleanup(other.Close)
				if err := other.Restore(&cut); err != nil || (other.group.counting != nil) != (b == host) {
					t.Fatalf("%s: error %v, counting %v", b.Kind(), err, other.group.counting)
				}
				return other
			}
			want, again := step(first), restored(host)
			if !slices.Equal(step(again), want) || must[string](t)(again.Digest()) != must[string](t)(first.Digest()) {
				t.Error("the results of a restored trainer differ")
			}
			testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
				for i, got := range step(restored(b)) {
					if !(math.Abs(got-want[i]) <= 1e-5*max(1, math.Abs(got))) { // float32 sums in another order
						t.Fatalf("number %d of %d: %v, and %v by counts", i, len(want), got, want[i])
					}
				}
			})
		})
	}
}

func TestLaddersOfIndicesFindLogZ(t *testing.T) {
	testlength.Slow(t)
	for name, change := range map[string]func(*SamplerConfig){
		"states": func(*SamplerConfig) {},
		"labels": func(c *SamplerConfig) { c.Tempering.Exchange = "label" },
		"a base": func(c *SamplerConfig) { c.Spec.Base = c.Spec.Reference },
		"shards": func(c *SamplerConfig) {
			c.layout = Layout{Placement: "rung", Split: 2, Rungs: 3, Chains: 22, Groups: 1}
		},
	} {
		training, theta := smallPotts(t)
		b, cfg := withIndices(t), SamplerConfig{Spec: training.Spec, Tempering: training.Tempering}
		change(&cfg)
		s := must[*Sampler](t)(NewSampler(b, cfg))
		if err := s.Start(theta); err != nil {
			t.Fatal(err)
		}
		got, want := round(t, s, RoundOptions{Scans: 1000}, nil).LogZ, must[float64](t)(LogZByEnumeration(b, cfg.Spec, theta))
		if math.Abs(got.Bridge-want) > 4*got.BridgeErr || got.BridgeErr > 0.02 {
			t.Errorf("%s: log Z %.4f ± %.4f, want %.4f", name, got.Bridge, got.BridgeErr, want)
		}
		s.Close()
	}
}
