package losses_test

import (
	"math"
	"slices"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
)

// The mixture is N(0, 1) and the rows are N(1, 1), so the true correction is f = a·x + b with a = −1 and b = ½. Quantiles stand for draws.
func TestLogisticCDHasNoGradientAtTheTrueCorrection(t *testing.T) {
	const rows = 2000
	quantiles := func(n int, mean float64) testutil.Tensor {
		out := testutil.Filled(0, n, 1)
		for i := range out.Data {
			out.Data[i] = distuv.Normal{Mu: mean, Sigma: 1}.Quantile((float64(i) + 0.5) / float64(n))
		}
		return out
	}
	loss, err := losses.Config{Kind: "logistic_cd", ContrastWeight: ptr(2.0)}.Build()
	if err != nil {
		t.Fatal(err)
	}
	needs := loss.Needs(rows, 1)
	at := func(a, b, meanOfEnds float64) [][]float64 {
		in := []testutil.Tensor{quantiles(rows, 1), quantiles(needs.BaseDraws, 0), quantiles(needs.BaseChains, meanOfEnds), testutil.Filled(a), testutil.Filled(b)}
		in[0].Data = slices.Repeat(quantiles(rows/2, 1).Data, 2) // The rows with chains are a sample of all.
		return testutil.Eval(t, testutil.Backend(t, backend.Go), dtypes.Float64, in, func(in []*Node) []*Node {
			f := func(x *Node) *Node { return Add(Mul(ReduceSum(x, 1), in[3]), in[4]) }
			result := loss.Build(losses.Model{Correction: f}, losses.Batch{X: in[0], BaseDraws: in[1], Negatives: in[2]})
			return append([]*Node{result.Loss}, autodiff.Gradient(result.Loss, in[3], in[4])...)
		})
	}
	if got := at(-1, 0.5, 1); math.Hypot(got[1][0], got[2][0]) > 2e-3 {
		t.Errorf("the gradient at the true correction is (%g, %g), want 0", got[1][0], got[2][0])
	}
	// Without a correction, the logistic part has the slope ⅘·(1 − 0), and the contrastive one 2·(1 − 0).
	if got, want := at(0, 0, 0), math.Log(5)+4*math.Log(1.25); math.Abs(got[0][0]-want) > 1e-9 || math.Abs(got[1][0]-2.8) > 1e-6 {
		t.Errorf("the loss of f = 0 is %g with the slope %g, want %g and 2.8", got[0][0], got[1][0], want)
	}
}
