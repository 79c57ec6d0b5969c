package engine

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/states"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Block Gibbs sampling of a machine with two modes that are far apart leaves the chains in the mode where they began: it forgets its start in
// 33,674 steps. Tempered chains find the weights of both, see TestTemperedDiscreteStates.
func TestPlainSweepsStayInTheirMode(t *testing.T) {
	const chains, sweeps = 64, 2000
	machine, weights := twoModeRBM(t)
	dim := machine.Dim()
	var share [2]float64 // of the states in which the pattern 1010… leads, by where the chains began
	for side := range share {
		start := make([]float64, dim)
		for i := range start {
			start[i] = float64((i + side) % 2)
		}
		tr := must[*TemperedChains](t)(NewTemperedChains(testutil.Backend(t, backend.Go), ChainsConfig{
			Spec:      Spec{Network: machine, Space: machine.Space(), Rungs: 1, Chains: chains, Pool: chains, Sampler: samplers.Config{Kind: "gibbs", Steps: 10}.WithDefaults(), Seed: 1},
			Tempering: tempering.Config{Rungs: 1, Chains: chains}.WithDefaults(), Buffer: buffer.Config{Size: chains, Init: "point", Point: start}}))
		defer tr.Close()
		if err := tr.StartAt(weights); err != nil {
			t.Fatal(err)
		}
		for range sweeps / 10 {
			if _, err := tr.Explore(); err != nil {
				t.Fatal(err)
			}
			x := must[[]float32](t)(tr.TargetChains())
			for at := 0; at < len(x); at += dim {
				lead := 0.0
				for i, v := range x[at : at+dim] {
					lead += float64(1-2*(i%2)) * (2*float64(v) - 1)
				}
				share[side] += float64(b2i(lead > 0)) / chains / sweeps * 10
			}
		}
	}
	if !(share[1]-share[0] > 0.7) {
		t.Errorf("shares of a mode of %.3f and %.3f, by where the chains began, want them to differ by more than 0.7", share[1], share[0])
	}
}

// twoPatterns are rows of 24 bits: 1010… with weight 0.3 and its inverse, each bit flipped with probability 0.05. share is that of the first
// pattern among them.
func twoPatterns(n int) (rows [][]float32, share float64) {
	random := rng.New(1, rng.Sample, 0, 0)
	for range n {
		row, inverse := make([]float32, 24), random.Float64() >= 0.3
		if !inverse {
			share += 1 / float64(n)
		}
		for i := range row {
			row[i] = float32(b2i((i%2 == 0) != inverse != (random.Float64() < 0.05)))
		}
		rows = append(rows, row)
	}
	return rows, share
}

// A machine with one hidden unit starts with the right patterns and equal weights. Only tempered chains teach it that one of them is rarer:
// persistent chains stay on their side, and chains from the data keep the data's weights whatever the model's are.
func TestTemperingLearnsTheWeightsOfTwoPatterns(t *testing.T) {
	testutil.Long(t, "the weights of two patterns of bits, learnt by tempered, persistent and short chains")
	const batch = 128
	rows, share := twoPatterns(20_000)
	space := states.Space{Sites: 24, Values: 2}
	machine := must[*models.RBM](t)(models.NewRBM(models.UniformSites(space), 1, false))
	odds := math.Log(0.95 / 0.05)
	theta := make([]float32, 49) // W, b, c
	for i := range 24 {
		theta[i], theta[24+i] = float32(2*odds*float64(1-2*(i%2))), float32(-odds*float64(1-2*(i%2)))
	}
	weight := func(theta []float32) float64 { // of the hidden unit being 1, the visible ones summed out
		softplus := func(v float64) float64 { return max(v, 0) + math.Log1p(math.Exp(-math.Abs(v))) }
		logit := float64(theta[48])
		for i := range 24 {
			b, w := float64(theta[24+i]), float64(theta[i])
			logit += softplus(b+w) - softplus(b)
		}
		return 1 / (1 + math.Exp(-logit))
	}
	inverse := make([]float64, 24)
	for i := range inverse {
		inverse[i] = float64(i % 2)
	}
	for _, tc := range []struct {
		name     string
		betas    []float64
		sweeps   int
		fromData bool
		learns   bool
	}{
		{"tempered", []float64{0, .04, .11, .22, .37, .56, .78, 1}, 2, false, true},
		{"persistent", []float64{1}, 2, false, false},
		{"from the data", []float64{1}, 10, true, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			cfg := TrainerConfig{
				Spec: Spec{Network: machine, Space: space, Rungs: len(tc.betas), Chains: batch, Pool: batch, Batch: batch, FromData: tc.fromData,
					Sampler: samplers.Config{Kind: "gibbs", Steps: tc.sweeps}.WithDefaults(), Optimizer: learn.OptimizerConfig{Kind: "sgd", LR: schedules.Constant(0.001)}, Seed: 1},
				Tempering: tempering.Config{Rungs: len(tc.betas), Chains: batch, Betas: tc.betas, Ladder: "fixed"}.WithDefaults(),
				Buffer:    buffer.Config{Size: batch, Init: "point", Point: inverse},
				Positives: func(step int, into []float32) {
					random := rng.New(1, rng.Shuffle, uint64(step), 0)
					for i := range batch {
						copy(into[i*24:], rows[random.IntN(len(rows))])
					}
				},
			}
			if len(tc.betas) > 1 {
				q := models.UniformSites(space)
				cfg.Spec.Reference = &q
			}
			tr := must[*Trainer](t)(NewTrainer(testutil.Backend(t, backend.Go), cfg))
			defer tr.Close()
			if err := tr.StartAt(theta); err != nil {
				t.Fatal(err)
			}
			mean := 0.0 // over the last thousand steps
			for step := range 4000 {
				if _, err := tr.TrainStep(); err != nil {
					t.Fatal(err)
				}
				if step >= 3000 {
					mean += weight(must[[]float32](t)(tr.Theta())) / 1000
				}
			}
			if off := math.Abs(mean - share); tc.learns && off > 0.1 || !tc.learns && off < 0.15 {
				t.Errorf("weight %.3f, that of the data is %.3f: want it learnt: %t", mean, share, tc.learns)
			}
			t.Logf("weight %.3f, that of the data is %.3f", mean, share)
		})
	}
}
