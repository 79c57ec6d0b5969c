package engine

import (
	"context"
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// noiseTraining trains a model of dim numbers on the path noise. Its rows have all numbers near 0.2, or all near 0.8.
func noiseTraining(t testing.TB, model models.Config, dim, batch, contrastFrom int, layout Layout) TrainerConfig {
	t.Helper()
	levels := models.NoiseLevels{High: 1, SigmaMin: 0.1, SigmaMax: 4}
	network, err := model.BuildFitted(nil, dim, 0, models.Fit{Noise: &levels})
	if err != nil {
		t.Fatal(err)
	}
	rows, z := make([]float32, 4*batch*dim), rng.New(1, rng.Dataset, 0, 0)
	for row := range slices.Chunk(rows, dim) {
		centre := 0.2 + 0.6*float64(z.IntN(2))
		for i := range row {
			row[i] = float32(centre + 0.05*z.Normal())
		}
	}
	return TrainerConfig{
		Spec: Spec{Network: network.(models.Energy), Rungs: layout.Rungs, Chains: layout.Chains, Pool: layout.Chains, Batch: batch, Seed: 5,
			Reference: &models.Gaussian{Mean: slices.Repeat([]float64{0.5}, dim), Std: slices.Repeat([]float64{math.Hypot(0.3, levels.SigmaMax)}, dim)},
			Loss:      losses.Config{Kind: "denoising_cd", ContrastFrom: &contrastFrom},
			Sampler:   samplers.Config{Kind: "mala", Steps: 1, StepSize: schedules.Constant(0.15)}.WithDefaults(),
			Optimizer: learn.OptimizerConfig{Kind: "adam", LR: schedules.Constant(4e-4), Beta1: 0.9, Beta2: 0.99, Epsilon: 1e-8, ClipNorm: 100, EMA: 0.999}},
		Tempering: tempering.Config{Path: tempering.PathNoise, Rungs: layout.Rungs, Chains: layout.Chains, Scans: 2, AdaptEvery: 3}.WithDefaults(),
		Buffer:    buffer.Config{Size: layout.Chains, Init: "reference"},
		Layout:    layout,
		Positives: func(n int, into []float32) { copy(into, rows[n%4*len(into):]) },
	}
}

// noisyMixture is e³ times a mixture of N(1, 0.1²) and N(−1, 0.1²) in each of 4 numbers, with noise σ. The first has the share 0.3 at
// σ = 0.1, and more at higher levels, as in a network that score matching has left with wrong weights.
type noisyMixture struct{}

func (noisyMixture) Dim() int               { return 4 }
func (noisyMixture) Params() []models.Param { return nil }

func (noisyMixture) AtNoise(x, sigma *graph.Node, _ []*graph.Node) (energy, kappa *graph.Node) {
	variance, first := graph.AddScalar(graph.Square(sigma), 0.01), graph.AddScalar(graph.MulScalar(graph.Tanh(graph.AddScalar(sigma, -0.1)), 0.4), 0.3)
	mode := func(centre float64, weight *graph.Node) *graph.Node {
		return graph.Sub(graph.Log(weight), graph.Div(graph.ReduceSum(graph.Square(graph.AddScalar(x, -centre)), -1), graph.MulScalar(variance, 2)))
	}
	normaliser := graph.MulScalar(graph.Log(graph.MulScalar(variance, 2*math.Pi)), 2)
	return graph.AddScalar(graph.Sub(normaliser, graph.LogAddExp(mode(1, first), mode(-1, graph.OneMinus(first)))), -3), nil
}

func noisyMixtureConfig(placement string, ladders int) SamplerConfig {
	const rungs = 8
	network := &models.Noisy{NoiseConditional: noisyMixture{}, NoiseLevels: models.NoiseLevels{High: 1, SigmaMin: 0.1, SigmaMax: 4}}
	cfg := temperedConfig(network, math.Hypot(1, 4), 0.5, tempering.Config{Path: tempering.PathNoise, Rungs: rungs, Chains: ladders})
	cfg.Spec.Sampler.Steps = 1
	cfg.layout = Layout{Placement: placement, Split: 1, Rungs: rungs, Chains: ladders, Groups: 1}
	return cfg
}

func TestNoiseLadderFindsSharesAndLogZ(t *testing.T) {
	testlength.Heavy(t)
	for _, placement := range []string{"ladder", "rung"} {
		t.Run(placement, func(t *testing.T) {
			testutil.Chains(t, func(t *testing.T, b *backend.Backend) {
				s := newSampler(t, b, noisyMixtureConfig(placement, 128))
				adapt(t, s, 64)
				seen := share{dim: 4}
				r := round(t, s, RoundOptions{Scans: testutil.Often(800, 8000)}, seen.visit)
				// A restart brings an independent state.
				near(t, "share of the first mode", seen.positive/seen.n, 0.3, 5*math.Sqrt(2*0.3*0.7/float64(r.Restarts)))
				near(t, "log Z", r.LogZ.Bridge, 3, 4*r.LogZ.BridgeErr)
				if r.Restarts < 2000 || r.LogZ.BridgeErr > 0.03 || r.Halves == nil || r.Halves.P < 0.002 {
					t.Errorf("%d restarts, log Z ± %.3f, halves %+v", r.Restarts, r.LogZ.BridgeErr, r.Halves)
				}
				t.Logf("share %.4f, log Z %.4f ± %.4f, %d restarts", seen.positive/seen.n, r.LogZ.Bridge, r.LogZ.BridgeErr, r.Restarts)
			})
		})
	}
}

// An untrained network is the normalised Gaussian with its covariance, whose swaps are all accepted.
func TestGaussianHasNoBarrierAlongItsAxes(t *testing.T) {
	for _, kind := range []string{"full", "separable"} {
		fit := models.Fit{Noise: &models.NoiseLevels{Low: -20, High: 20, SigmaMin: 0.05, SigmaMax: 50}, Covariance: wrongCovariance(kind)}
		network, err := models.Config{Kind: "noise_mlp", Hidden: []int{4}}.BuildFitted(nil, invarianceDim, 0, fit)
		if err != nil {
			t.Fatal(err)
		}
		cfg := temperedConfig(network.(models.Energy), 50, 0.5, tempering.Config{Path: tempering.PathNoise, Rungs: 5, Chains: 32})
		s, err := NewSampler(testutil.Backend(t, backend.Go), cfg)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(s.Close)
		if err := s.Start(backend.To32(models.InitParams(network, 1))); err != nil {
			t.Fatal(err)
		}
		// The reference, with independent coordinates of mean 0, is a hundredth of its width away.
		r := round(t, s, RoundOptions{Scans: 40}, func([]float32) {})
		near(t, kind+": barrier", r.Barrier, 0, 0.02)
		near(t, kind+": log Z", r.LogZ.Bridge, 0, 0.01)
	}
}

// The penalty of model.correction has no gradient, so only Metropolis tests enforce it. An untrained network is the normalised Gaussian, so
// with the penalty Z is the mean of exp(−penalty) over independent draws of that Gaussian.
func TestLadderEnforcesThePenaltyOnTheTails(t *testing.T) {
	testlength.Slow(t)
	const sigma, draws = 0.05, 20_000
	b, covariance := testutil.Backend(t, backend.Go), wrongCovariance("full")
	fit := models.Fit{Noise: &models.NoiseLevels{Low: -20, High: 20, SigmaMin: sigma, SigmaMax: 50}, Covariance: covariance}
	built, err := models.Config{Kind: "noise_mlp", Hidden: []int{4}, Correction: new(true)}.BuildFitted(nil, invarianceDim, 0, fit)
	if err != nil {
		t.Fatal(err)
	}
	network, plain := built.(models.Energy), backend.To32(models.InitParams(built, 1))
	penalised := slices.Clone(plain)
	penalised[len(plain)-5] = -0.9 // lowers the quantile of the coefficients from 4 to 0.4

	var x []float64
	stream := rng.New(1, rng.Dataset, 0, 0)
	for range draws {
		row := slices.Clone(covariance.Mean)
		for axis, variance := range covariance.Variances {
			floats.AddScaled(row, math.Sqrt(variance+sigma*sigma)*stream.Normal(), covariance.Right[axis*invarianceDim:][:invarianceDim])
		}
		x = append(x, row...)
	}
	energies := func(theta []float32) []float64 {
		var compiled Programs
		defer compiled.Close()
		e, _, err := AtPointsAgain(t.Context(), b, &compiled, network, theta, x, false)
		if err != nil {
			t.Fatal(err)
		}
		return e
	}
	weights := energies(plain)
	for i, e := range energies(penalised) {
		weights[i] = math.Exp(weights[i] - e)
	}
	z, sd := stat.MeanStdDev(weights, nil)

	s, err := NewSampler(b, temperedConfig(network, 50, 0.5, tempering.Config{Path: tempering.PathNoise, Rungs: 5, Chains: 64}))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	if err := s.Start(penalised); err != nil {
		t.Fatal(err)
	}
	adapt(t, s, 32)
	r := round(t, s, RoundOptions{Scans: 300}, func([]float32) {})
	tolerance := 4 * math.Hypot(r.LogZ.BridgeErr, sd/z/math.Sqrt(draws))
	near(t, "log Z", r.LogZ.Bridge, math.Log(z), tolerance)
	if -math.Log(z) < 3*tolerance {
		t.Errorf("log Z %.3f ± %.3f does not tell the penalty from none", math.Log(z), tolerance)
	}
}

// descendEach draws n states in batches, and calls each with all states so far after every batch. An error of each ends it.
func descendEach(ctx context.Context, b *backend.Backend, spec Spec, theta []float32, levels, n int, each func(x []float32) error) ([]float32, error) {
	compiled := &Programs{}
	defer compiled.Close()
	var out []float32
	for batch := 0; batch == 0 || batch*DescentRows < n; batch++ {
		x, err := DescendBatch(ctx, b, compiled, spec, theta, levels, n, batch)
		if err != nil {
			return nil, err
		}
		out = append(out, x...)
		if err := each(out); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// The descent has no tests, so it keeps the shares of the levels at which the modes separate.
func TestDescentIsApproximate(t *testing.T) {
	x, err := descendEach(t.Context(), testutil.Backend(t, backend.Go), noisyMixtureConfig("ladder", 1).Spec, nil, 64, 2000, func([]float32) error { return nil })
	if err != nil {
		t.Fatal(err)
	}
	seen, away := share{dim: 4}, 0
	seen.visit(x)
	for _, v := range x {
		away += b2i(math.Abs(math.Abs(float64(v))-1) > 0.5)
	}
	if got := seen.positive / seen.n; seen.n != 2000 || got < 0.45 || away > len(x)/100 {
		t.Errorf("%g states, %d numbers away from both modes, share %.2f; want 2000 in the modes, with the share of high levels", seen.n, away, got)
	}
}

func TestNoiseScansKeepTheDistributionOfEveryRung(t *testing.T) {
	for _, tc := range []struct {
		placement  string
		sampler    samplers.Config
		keeps      bool
		covariance string
	}{
		{"ladder", samplers.Config{Kind: "mala", Steps: 1}, true, ""},
		{"rung", samplers.Config{Kind: "mala", Steps: 2}, true, ""},
		{"ladder", samplers.Config{Kind: "hmc", Steps: 1, LeapfrogSteps: 2}, true, ""},
		{"ladder", samplers.Config{Kind: "langevin", Steps: 2, StepSize: schedules.Constant(1.5)}, false, ""},
		{"ladder", samplers.Config{Kind: "mala", Steps: 1}, true, "full"},
		{"rung", samplers.Config{Kind: "mala", Steps: 2}, true, "separable"},
		{"rung", samplers.Config{Kind: "hmc", Steps: 1, LeapfrogSteps: 2}, true, "full"},
	} {
		t.Run(tc.placement+" "+tc.sampler.Kind+" "+tc.covariance, func(t *testing.T) {
			testutil.Chains(t, func(t *testing.T, b *backend.Backend) {
				r, err := Invariance(t.Context(), b, InvarianceConfig{Sampler: tc.sampler, Seed: 1, Ladders: testutil.Often(2000, 20_000),
					Tempering: tempering.Config{Path: tempering.PathNoise, Placement: tc.placement, Covariance: tc.covariance}})
				if err != nil {
					t.Fatal(err)
				}
				if r.Passed != tc.keeps {
					t.Errorf("passed %t, want %t: level %.2g of %+v", r.Passed, tc.keeps, r.Level, r.Rungs)
				}
			})
		})
	}
}

// trainGroup takes its checkpoint at step 5: in the first phase, at its end, or in the second.
func TestPlacesOfNoiseShardsChangeNoBit(t *testing.T) {
	testlength.Heavy(t)
	for _, tc := range []struct {
		layout       Layout
		gradientOn   string
		contrastFrom int
		held         [][]uint32
	}{
		{Layout{Placement: "rung", Split: 1, Rungs: 4, Chains: 4, Groups: 1}, "", 3, [][]uint32{{0, 3}, {1}, {2}}},
		{Layout{Placement: "rung", Split: 2, Rungs: 3, Chains: 4, Groups: 1}, "all", 5, [][]uint32{{0, 4}, {1, 2}, {3, 5}}},
		{Layout{Placement: "ladder", Split: 3, Rungs: 4, Chains: 6, Groups: 1}, "all", 7, [][]uint32{{0, 2}, {1}}},
		{Layout{Placement: "ladder", Split: 2, Rungs: 3, Chains: 4, Groups: 1}, "", 0, [][]uint32{{0}, {1}}},
	} {
		t.Run(fmt.Sprintf("%s, split %d", tc.layout.Placement, tc.layout.Split), func(t *testing.T) {
			testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
				cfg := noiseTraining(t, models.Config{Kind: "noise_mlp", Hidden: []int{8, 8}}, 3, 12, tc.contrastFrom, tc.layout)
				cfg.GradientOn, cfg.Programs = tc.gradientOn, &Programs{}
				defer cfg.Programs.Close()
				want := trainGroup(t, b, cfg, [][]uint32{slices.Concat(tc.held...)}, false)
				for _, fresh := range []bool{false, true} {
					if got := trainGroup(t, b, cfg, tc.held, fresh); got != want {
						t.Errorf("restored in new processes %t: digest %s, want %s", fresh, got, want)
					}
				}
			})
		})
	}
}

func TestPhasesOfNoiseTraining(t *testing.T) {
	for _, noSwaps := range []bool{false, true} {
		cfg := noiseTraining(t, models.Config{Kind: "noise_mlp", Hidden: []int{8}}, 3, 12, 4, Layout{Placement: "ladder", Split: 1, Rungs: 4, Chains: 8, Groups: 1})
		cfg.Tempering.NoSwaps = noSwaps
		tr := startTrainer(t, testutil.Backend(t, backend.Go), cfg)
		tried := func() (n uint64) {
			for _, p := range tr.Stats().Pairs {
				n += p.Attempts
			}
			return n
		}
		if r := trainSteps(t, tr, 4); part(t, r, "contrast") != 0 || r.Accept != nil || tried() != 0 {
			t.Errorf("a step of score matching used the chains: %+v", r)
		}
		if r := trainSteps(t, tr, 1); part(t, r, "contrast") == 0 || len(r.Accept) != 4 || (tried() == 0) != noSwaps {
			t.Errorf("no_swaps %t: %d swaps tried in the first contrastive step: %+v", noSwaps, tried(), r)
		}
	}
}

func TestSyncKeepsNoiseGroupsTogether(t *testing.T) {
	thetas, _ := trainSync(t, testutil.Backend(t, backend.Go), 5, func(c *TrainerConfig) {
		*c = noiseTraining(t, models.Config{Kind: "noise_mlp", Hidden: []int{8}}, 3, 12, 2, c.Layout)
	})
	if !slices.Equal(thetas[0], thetas[1]) {
		t.Error("the groups' parameters differ")
	}
}
