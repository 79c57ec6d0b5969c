package engine

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func TestScansKeepTheDistributionAtEveryContext(t *testing.T) {
	testlength.Heavy(t)
	for _, tc := range []struct {
		name      string
		sampler   samplers.Config
		tempering tempering.Config
		keeps     bool
	}{
		{"mala with proposals from the reference", samplers.Config{Kind: "mala", Steps: 2, Independent: 2}, tempering.Config{}, true},
		{"mala in two programs", samplers.Config{Kind: "mala", Steps: 12}, tempering.Config{}, true},
		{"hmc along powers", samplers.Config{Kind: "hmc", Steps: 1, LeapfrogSteps: 3}, tempering.Config{Path: "power"}, true},
		{"langevin", samplers.Config{Kind: "langevin", Steps: 2, StepSize: schedules.Constant(0.05)}, tempering.Config{Ladder: "cubic"}, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			testutil.Chains(t, func(t *testing.T, b *backend.Backend) {
				cfg := InvarianceConfig{Sampler: tc.sampler, Tempering: tc.tempering, Ladders: 5000, Seed: 3, Contexts: true}
				if r := must[*InvarianceReport](t)(Invariance(t.Context(), b, cfg)); r.Passed != tc.keeps {
					t.Errorf("passed %t, want %t: %+v", r.Passed, tc.keeps, r.Rungs)
				}
			})
		})
	}
}

// scaledGaussian is E(y | x) = 5‖y − a·x‖² in four dimensions, whose one parameter a starts at 1.
type scaledGaussian struct{ shiftedHarmonic }

func (scaledGaussian) Params() []models.Param {
	return []models.Param{{Name: "a", Shape: []int{1}, Init: func([]int, *models.Stream) []float64 { return []float64{1} }}}
}

func (scaledGaussian) Given(x *graph.Node, weights []*graph.Node) models.Fn {
	mean := graph.Mul(x, graph.Reshape(weights[0]))
	return func(y *graph.Node) *graph.Node {
		return graph.MulScalar(graph.ReduceSum(graph.Square(graph.Sub(y, models.Tile(mean, y))), -1), invarianceSteep/2)
	}
}

// roughMixture is a mixture of two components near the context, with random weights.
func roughMixture(t *testing.T) *mdn.Network {
	shape, z := mdn.Shape{Dim: 4, Context: 4, Components: 2, Hidden: 3, Covariance: mdn.Full}, rng.New(1, rng.InitParams, 0, 0)
	var values []float64
	for part, dims := range shape.Dims() {
		for i := range (models.Param{Shape: dims}).Size() {
			v := 0.15 * z.Normal()
			if p := mdn.Part(part); p == mdn.XScale || p == mdn.YScale || p == mdn.PrecisionBias || p == mdn.Slope && i%5 == 0 {
				v++
			}
			values = append(values, v)
		}
	}
	return must[*mdn.Network](t)(mdn.New(shape, values))
}

// conditionalTraining learns y = slope·x + noise from the given number of rows, with at most limit ladders. It also returns the contexts.
func conditionalTraining(t *testing.T, layout Layout, rows, limit int, slope, rate float64) (TrainerConfig, []float64) {
	const dim = invarianceDim
	z := rng.New(5, rng.Dataset, 0, 0)
	x, y := z.Normals(rows*dim), z.Normals(rows*dim)
	for i := range y {
		y[i] = slope*x[i] + y[i]/math.Sqrt(invarianceSteep)
	}
	slots := buffer.SlotsFor(rows, layout.Chains, layout.Split, limit)
	schedule := must[*buffer.RowSchedule](t)(buffer.NewRowSchedule(rows, buffer.Settings{Slots: slots, Live: layout.Chains, Parts: layout.Split, Seed: 11}))
	write := func(from []float64, n int, into []float32) {
		for j, row := range schedule.Indices(n) {
			copy(into[j*dim:], backend.To32(from[row*dim:][:dim]))
		}
	}
	q := &models.Gaussian{Mean: make([]float64, dim), Std: slices.Repeat([]float64{2}, dim)}
	return TrainerConfig{
		Spec: Spec{Network: models.Contextual(scaledGaussian{}).(models.Energy), Context: dim, Reference: roughMixture(t), Spread: q,
			Rungs: layout.Rungs, Chains: layout.Chains, Pool: slots, Batch: layout.Chains, Mix: true, Seed: 11,
			Sampler:   samplers.Config{Kind: "mala", Steps: 2, Independent: 1, StepSize: schedules.Constant(0.3)}.WithDefaults(),
			Optimizer: learn.OptimizerConfig{Kind: "sgd", LR: schedules.Constant(rate)}},
		Tempering: tempering.Config{Rungs: layout.Rungs, Chains: layout.Chains, AdaptEvery: 3}.WithDefaults(),
		Buffer:    buffer.Config{Size: slots, Init: "reference"},
		Layout:    layout, Schedule: schedule,
		Positives: func(n int, into []float32) { write(y, n, into) },
		Contexts:  func(n int, into []float32) error { write(x, n, into); return nil },
	}, x
}

func trainedFor(t *testing.T, b *backend.Backend, cfg TrainerConfig, steps int) *Trainer {
	tr := must[*Trainer](t)(NewTrainer(b, cfg))
	t.Cleanup(tr.Close)
	if err := tr.Start(); err != nil {
		t.Fatal(err)
	}
	for range steps {
		must[Report](t)(tr.TrainStep())
	}
	return tr
}

var conditionalLayouts = []Layout{
	{Placement: "ladder", Split: 1, Rungs: 3, Chains: 200, Groups: 1},
	{Placement: "ladder", Split: 4, Rungs: 3, Chains: 200, Groups: 1},
	{Placement: "rung", Split: 2, Rungs: 3, Chains: 200, Groups: 1}, // six shards, whose parts of the batch are not equal
}

// Under fixed weights, the target rung of every slot comes to follow the distribution at the context of the slot's row.
func TestEveryRowKeepsItsOwnLadder(t *testing.T) {
	testlength.Heavy(t)
	for _, layout := range conditionalLayouts {
		t.Run(fmt.Sprint(layout.Placement, layout.Split), func(t *testing.T) {
			testutil.Chains(t, func(t *testing.T, b *backend.Backend) {
				const rows, dim = 1001, invarianceDim
				cfg, x := conditionalTraining(t, layout, rows, 2*rows, 1, 0)
				chains := must[checkpoint.Cut](t)(trainedFor(t, b, cfg, 100).Cut()).Files["chains"]
				pool, owners := must[[]float32](t)(checkpoint.Values[float32](chains, "pool", -1, dim)), must[[]int32](t)(checkpoint.Values[int32](chains, ownersTensor, -1))
				residuals := slices.Clone(pool[(layout.Rungs-1)*len(owners)*dim:])
				for i := range residuals {
					residuals[i] -= float32(x[int(owners[i/dim])*dim+i%dim])
				}
				if d, p := diagnostics.KolmogorovSmirnov(scaledSquares(residuals, invarianceSteep), chiSquare4); p < 0.001 {
					t.Errorf("distance from χ² %.3f, p = %.2g", d, p)
				}
			})
		})
	}
}

// The slope is only learnt if positives, negatives and contexts belong to the same rows, on every shard, also when slots change hands.
func TestAConditionalTrainingFindsTheSlope(t *testing.T) {
	testlength.Heavy(t)
	for _, layout := range conditionalLayouts {
		for _, limit := range []int{4000, 600} {
			t.Run(fmt.Sprint(layout.Placement, layout.Split, "/", limit), func(t *testing.T) {
				cfg, _ := conditionalTraining(t, layout, 2000, limit, 0.7, 0.004)
				cfg.GradientOn = "all"
				tr := trainedFor(t, testutil.Backend(t, backend.Go), cfg, 100)
				// The standard error from the rows is 0.004, and chains on their first visit lag behind.
				near(t, "slope", float64(must[[]float32](t)(tr.Theta())[0]), 0.7, 0.03)
				if _, err := tr.Energies(make([]float32, invarianceDim)); !errors.Is(err, errNeedsContexts) {
					t.Errorf("energies without contexts: %v", err)
				}
			})
		}
	}
}

func TestPlacesOfConditionalShardsChangeNoBit(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	for _, layout := range conditionalLayouts[1:] {
		for _, gradientOn := range []string{"all", "cold"} {
			layout.Chains = 16
			cfg, _ := conditionalTraining(t, layout, 100, 40, 0.7, 0.004)
			cfg.GradientOn, cfg.Buffer.Reinit, cfg.Tempering.Scans = gradientOn, 0.05, 2
			var all []uint32
			var apart [][]uint32
			for _, place := range layout.Shards(0) {
				all, apart = append(all, place.ID), append(apart, []uint32{place.ID})
			}
			if one, many := trainGroup(t, b, cfg, [][]uint32{all}, false), trainGroup(t, b, cfg, apart, true); one != many {
				t.Errorf("%s, gradient on %s: digest %s in one process, %s in many after a restart", layout.Placement, gradientOn, one, many)
			}
		}
	}
}

// 19 contexts and 35 points for each need several calls, with surplus rows along both axes.
func TestEnergiesAtContexts(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		const dim, contexts, each = invarianceDim, 19, 35
		z, q := rng.New(2, rng.Dataset, 0, 0), roughMixture(t)
		x, y := z.Normals(contexts*dim), z.Normals(contexts*each*dim)
		spec := Spec{Network: models.Contextual(scaledGaussian{}).(models.Energy), Context: dim}
		plain, gradient, err := AtContexts(t.Context(), b, nil, spec, []float32{2}, y, x, true)
		if err != nil {
			t.Fatal(err)
		}
		spec.Base = q
		based, _, err := AtContexts(t.Context(), b, nil, spec, []float32{2}, y, x, false)
		if err != nil {
			t.Fatal(err)
		}
		for i := range contexts * each {
			want, at := 0.0, x[i%contexts*dim:][:dim]
			for j := range dim {
				d := y[i*dim+j] - 2*at[j]
				want += invarianceSteep / 2 * d * d
				near(t, "gradient", gradient[i*dim+j], invarianceSteep*d, 1e-4)
			}
			near(t, "energy", plain[i], want, 1e-3)
			near(t, "energy with the base", based[i], want-q.At(at).LogDensity(y[i*dim:][:dim]), 1e-3)
		}
	})
}
