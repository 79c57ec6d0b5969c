package models_test

import (
	"math"
	"strings"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// The axes are the diagonals, and λ = σ² = 1, so a = c/2 and the whitened pixels have the variance ½. The coefficients (4, 0) give a² = (4, 0),
// and squared pixels of (4, 4) in that unit. Both quantiles are 4 − 4·¾ = 1.
func TestTailPenaltyByHand(t *testing.T) {
	const half = math.Sqrt2 / 2
	covariance := &spectral.Covariance{Shape: spectral.Full(2), Mean: []float64{0, 0}, Variances: []float64{1, 1}, Left: []float64{1}, Right: []float64{half, half, half, -half}}
	fit := models.Fit{Covariance: covariance, Noise: &models.NoiseLevels{Low: -9, High: 9, SigmaMin: 0.1, SigmaMax: 4}}
	built, err := models.Config{Kind: "noise_mlp", Hidden: []int{3}, Correction: new(true)}.BuildFitted(nil, 2, 0, fit)
	if err != nil {
		t.Fatal(err)
	}
	n := built.(*models.Noisy)
	theta := models.InitParams(n, 1)
	copy(theta[len(theta)-10:], []float64{-0.75, 0, 0, 0, 0, -0.75})
	pixels, axes := math.Log(1+256)/4-1, math.Log(1+128)/4-1
	penalty := testutil.Array([]float64{60 * (pixels*pixels + axes*axes), 0}, 2)

	in := []testutil.Tensor{testutil.Array(theta, len(theta)), testutil.Array([]float64{4, 0, 0, 0}, 2, 2), testutil.Array([]float64{1, 1}, 2)}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		got := testutil.Eval(t, b, dtypes.Float32, in, func(in []*Node) []*Node {
			network := &spectral.InStep{Network: spectral.Of(n.NoiseConditional), Weights: models.Unpack(n, in[0])}
			with, _ := network.AlongAxes(spectral.Input{Coefficients: in[1], Sigma: in[2]}, network.Weights)
			without, _ := network.AlongAxes(spectral.Input{Coefficients: in[1], Sigma: in[2], Uncorrected: true}, network.Weights)
			penalty, loss := network.Tails(in[1], in[2])
			return []*Node{Sub(with, without), penalty, loss, autodiff.Gradient(ReduceAllSum(with), in[1])[0]}
		})
		within := testutil.Tolerance{RTol: 1e-4}
		testutil.Compare(t, "change of the energy", got[0], penalty, within)
		testutil.Compare(t, "penalty", got[1], penalty, within)
		testutil.Compare(t, "quantile loss", got[2], testutil.Array([]float64{0.97 * (pixels + axes), 0.03 * 2}, 2), within)
		testutil.Compare(t, "gradient, which is the Gaussian's", got[3], testutil.Array([]float64{2, 0, 0, 0}, 2, 2), testutil.Tolerance{ATol: 1e-5})
	})
}

func TestCorrectionNeedsACovariance(t *testing.T) {
	fit := models.Fit{Noise: &models.NoiseLevels{High: 1, SigmaMin: 0.1, SigmaMax: 4}}
	_, err := models.Config{Kind: "noise_mlp", Correction: new(true)}.BuildFitted(nil, 2, 0, fit)
	if err == nil || !strings.Contains(err.Error(), "tempering.covariance") {
		t.Errorf("error %v, want one that names the missing key", err)
	}
}
