package losses_test

import (
	"math"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// E = w·x²/2σ² and κ = ½ in one dimension, with levels from 1 to 256, by hand:
//
//	u = 0, ¼ give σ = 1, 2; x = 1, −2 and z = 1, ½ give y = 2, −1; e = w·y/σ − z = 1, −1 at w = 1
//	score matching (1 + 1)/2 = 1, with derivative (2·2 + 2·½)/2 = 2.5; κ: (½ − 1)² = ¼, with none
//	negatives 2, 0, 4 at σ = 1, 2, 4 meet the rows 1, −2, 1 with noise 1, 0, 1: (2 + ½ + 25/32 − 2 − 0 − ½)/3 = 25/96
func TestDenoisingCDByHand(t *testing.T) {
	loss, err := losses.Config{Kind: "denoising_cd", ContrastWeight: new(3.0)}.Build()
	if err != nil {
		t.Fatal(err)
	}
	column := func(v ...float64) testutil.Tensor { return testutil.Array(v, len(v), 1) }
	in := []testutil.Tensor{testutil.Array([]float64{1}), column(1, -2), testutil.Array([]float64{0, 0.25}, 2), column(1, 0.5), column(1, 0),
		column(2, 0, 4), testutil.Array([]float64{1, 2, 4}, 3)}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		for contrast, want := range map[bool][]float64{false: {1.25, 2.5, 1, 0}, true: {1.25 + 25.0/32, 2.5 + 25.0/32, 1, 25.0 / 96}} {
			got := testutil.Eval(t, b, dtypes.Float32, in, func(in []*Node) []*Node {
				model := losses.Model{Levels: models.NoiseLevels{SigmaMin: 1, SigmaMax: 256}, AtNoise: func(x, sigma *Node) (energy, kappa *Node) {
					return Div(Mul(in[0], ReduceSum(Square(x), -1)), MulScalar(Square(sigma), 2)), MulScalar(OnesLike(x), 0.5)
				}}
				batch := losses.Batch{X: in[1], Draws: in[2:5]}
				if contrast {
					batch.Negatives, batch.NegativeSigmas = in[5], in[6]
				}
				r := loss.Build(model, batch)
				return []*Node{r.Loss, autodiff.Gradient(r.Loss, in[0])[0], r.Parts[0].Value, r.Parts[1].Value}
			})
			for i, name := range []string{"loss", "derivative", "score matching", "contrast"} {
				if math.Abs(got[i][0]-want[i]) > 1e-5 {
					t.Errorf("with negatives %t: %s %g, want %g", contrast, name, got[i][0], want[i])
				}
			}
		}
	})
}

// For the normalised Gaussians N(0, 1 + σ²) and their κ, the work is 0 on every path. A further term slope·log σ² makes it slope.
func TestWorkOfAGaussian(t *testing.T) {
	loss, err := losses.Config{Kind: "denoising_cd", WorkWeight: new(1.0)}.Build()
	if err != nil {
		t.Fatal(err)
	}
	column := func(v ...float64) testutil.Tensor { return testutil.Array(v, len(v), 1) }
	in := []testutil.Tensor{column(1, -2), testutil.Array([]float64{0.1, 0.7}, 2), column(1, 0.5), column(-0.3, 2)}
	for slope, want := range map[float64]float64{0: 0, 1: 2.0 / 3} { // (√(1 + 3W²) − 1)·2/3
		got := testutil.Eval(t, testutil.Backend(t, backend.Go), dtypes.Float64, in, func(in []*Node) []*Node {
			model := losses.Model{Levels: models.NoiseLevels{SigmaMin: 0.1, SigmaMax: 4}, AtNoise: func(x, sigma *Node) (energy, kappa *Node) {
				variance := OnePlus(Square(sigma))
				energy = MulScalar(Add(Div(ReduceSum(Square(x), -1), variance), Log(variance)), 0.5)
				return Add(energy, MulScalar(Log(Square(sigma)), slope)), ExpandAxes(Reciprocal(variance), -1)
			}}
			return []*Node{loss.Build(model, losses.Batch{X: in[0], Draws: in[1:]}).Parts[2].Value}
		})[0][0]
		if math.Abs(got-want) > 1e-9 {
			t.Errorf("slope %g: loss on the work %g, want %g", slope, got, want)
		}
	}
}
