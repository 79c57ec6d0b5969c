package losses

import (
	"math"
	"testing"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// twoAxes has the coordinates as its axes. Its mean variance is 2, so that their coarseness is 3/5 and 1/3.
var twoAxes = &spectral.Covariance{Shape: spectral.Full(2), Mean: []float64{1, 1}, Variances: []float64{3, 1}, Left: []float64{1}, Right: []float64{1, 0, 0, 1}}

var jitterLevels = models.NoiseLevels{Low: -4, High: 4, SigmaMin: 0.1, SigmaMax: 4}

// The first row is not chosen, and stays outside of the range. The second has the log gains 0.6 and −0.3. The third is clipped at both ends.
func TestJitterByHand(t *testing.T) {
	in := []testutil.Tensor{testutil.Array([]float64{9, 1, 1, 1, 3, -3}, 3, 2), testutil.Array([]float64{0.3, 1, 1, 0.2, 0.5, 0.5, 0, 1, 1}, 3, jitterDraws)}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		got := testutil.Eval(t, b, dtypes.Float32, in, func(in []*Node) []*Node {
			rows, unchanged := jittered(twoAxes, jitterLevels, in[0], in[1], 0.25)
			return []*Node{rows, unchanged}
		})
		testutil.Compare(t, "rows", got[0], testutil.Array([]float64{9, 1, math.Exp(0.24), 1, 3, -5}, 3, 2), testutil.Tolerance{RTol: 1e-5})
		testutil.Compare(t, "unchanged", got[1], testutil.Array([]float64{1, 0, 0}, 3), testutil.Tolerance{})
	})
}

func TestJitteredRowsAreNotLearntAsData(t *testing.T) {
	loss, err := Config{Kind: "denoising_cd", WorkWeight: new(1.0), WorkJitter: new(0.5)}.Build()
	if err != nil {
		t.Fatal(err)
	}
	quartic := withWeights(func(x, _ *Node) (energy, kappa *Node) { return ReduceSum(Square(Square(x)), -1), nil })
	row := func(v ...float64) testutil.Tensor { return testutil.Array(v, 1, len(v)) }
	half := testutil.Array([]float64{0.5}, 1)
	parts := func(choice float64) (matching, contrast, work float64) {
		in := []testutil.Tensor{row(2, 0), half, row(1, -1), row(0.5, 2), row(choice, 1, 1), row(0, 1), half}
		got := testutil.Eval(t, testutil.Backend(t, backend.Go), dtypes.Float64, in, func(in []*Node) []*Node {
			model := Model{Levels: jitterLevels, AtNoise: quartic, Denoiser: &spectral.InStep{Network: spectral.Rotate(quartic, twoAxes)}}
			r := loss.Build(model, Batch{X: in[0], Draws: in[1:5], Negatives: in[5], NegativeSigmas: in[6]})
			return []*Node{r.Parts[0].Value, r.Parts[1].Value, r.Parts[2].Value}
		})
		return got[0][0], got[1][0], got[2][0]
	}
	matching, contrast, work := parts(0.9)
	if m, c, w := parts(0.1); matching == 0 || m != 0 || c != contrast || w <= work {
		t.Errorf("jitter changes score matching from %g to %g, contrast from %g to %g, work from %g to %g; want 0, the same, and more", matching, m, contrast, c, work, w)
	}
}
