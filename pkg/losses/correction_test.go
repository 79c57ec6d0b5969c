package losses

import (
	"slices"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

func TestWhatTrainsTheCorrection(t *testing.T) {
	loss, err := Config{Kind: "denoising_cd", WorkWeight: new(1.0)}.Build()
	if err != nil {
		t.Fatal(err)
	}
	built, err := models.Config{Kind: "noise_mlp", Hidden: []int{3}, Correction: new(true)}.BuildFitted(nil, 2, 0, models.Fit{Covariance: twoAxes, Noise: &jitterLevels})
	if err != nil {
		t.Fatal(err)
	}
	n := built.(*models.Noisy)
	theta := models.InitParams(n, 1)
	row := func(v ...float64) testutil.Tensor { return testutil.Array(v, 1, len(v)) }
	half := testutil.Array([]float64{0.5}, 1)
	for _, tc := range []struct {
		name      string
		x         float64
		negatives bool
		moves     bool    // the head
		slope     float64 // of the loss by the constant part of a quantile: its gain times the share of the tail, less 1 in the tail
	}{
		{"score matching and the work leave the head alone", 2, false, false, 4 * 0.03},
		{"contrastive divergence moves the head", 2, true, true, 4 * 0.03},
		{"a row far in the tail only raises the quantiles", 1000, true, false, 4 * (0.03 - 1)},
	} {
		in := []testutil.Tensor{row(tc.x, 0), half, row(1, -1), row(0.5, 2), row(0, 1), half, testutil.Array(theta, len(theta))}
		got := testutil.Eval(t, testutil.Backend(t, backend.Go), dtypes.Float32, in, func(in []*Node) []*Node {
			weights := models.Unpack(n, in[6])
			model := Model{Levels: jitterLevels, AtNoise: n.At(weights), Denoiser: &spectral.InStep{Network: spectral.Of(n.NoiseConditional), Weights: weights}}
			batch := Batch{X: in[0], Draws: in[1:4]}
			if tc.negatives {
				batch.Negatives, batch.NegativeSigmas = in[4], in[5]
			}
			return autodiff.Gradient(loss.Build(model, batch).Loss, weights[len(weights)-2:]...)
		})
		if moves := slices.ContainsFunc(got[0], func(g float64) bool { return g != 0 }); moves != tc.moves {
			t.Errorf("%s: the head has a gradient: %t", tc.name, moves)
		}
		testutil.Compare(t, tc.name, got[1][:1], testutil.Array([]float64{tc.slope}, 1), testutil.Tolerance{RTol: 1e-5})
	}
}
