package kelvin_test

import (
	"errors"
	"math"
	"testing"

	"github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

const linearSlope, linearNoise = 2.0, 0.5

// linearGaussian is E(y | x) = Σ (y² − 2·y·slope·x)/(2σ²) for a context of one number. Each coordinate of y is N(slope·x, σ²), and
// log Z(x) = dim·((slope·x)²/(2σ²) + log σ√(2π)). Its one parameter has no effect, so a training leaves it exact.
type linearGaussian struct{ dim int }

func (e linearGaussian) Dim() int        { return e.dim }
func (e linearGaussian) ContextDim() int { return 1 }

func (e linearGaussian) Params() []models.Param {
	return []models.Param{{Name: "unused", Shape: []int{1}, Init: func([]int, *models.Stream) []float64 { return []float64{0} }}}
}

func (e linearGaussian) Given(x *graph.Node, weights []*graph.Node) models.Fn {
	mean := graph.Add(graph.MulScalar(x, linearSlope), graph.MulScalar(graph.Reshape(weights[0], 1, 1), 0))
	return func(y *graph.Node) *graph.Node {
		terms := graph.Mul(y, graph.Sub(y, graph.MulScalar(models.Tile(mean, y), 2)))
		return graph.MulScalar(graph.ReduceSum(terms, -1), 1/(2*linearNoise*linearNoise))
	}
}

func trainLinearGaussian(t *testing.T, dim int) *kelvin.Model {
	stream := rng.New(1, rng.Dataset, 0, 0)
	rows, contexts := make([][]float64, 2000), make([][]float64, 2000)
	for i := range rows {
		contexts[i] = stream.Normals(1)
		for range dim {
			rows[i] = append(rows[i], linearSlope*contexts[i][0]+linearNoise*stream.Normal())
		}
	}
	m, err := kelvin.Train(t.Context(), rows, kelvin.Options{Contexts: contexts, ContextEnergy: linearGaussian{dim}, Steps: 2,
		Set: []string{"backend=go", "model.base=none", "model.components=1", "data.standardise=false"}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := m.Close(); err != nil {
			t.Error(err)
		}
	})
	return m
}

// Each method gives the exact log Z(x), moments, quantiles and mode within its own errors, and the evaluation finds the model calibrated.
func TestConditionalLinearGaussian(t *testing.T) {
	testlength.Heavy(t)
	for _, c := range []struct {
		method     string
		dim, scans int
	}{{"quadrature", 1, 0}, {"importance", 3, 0}, {"bridge", 3, 400}} {
		t.Run(c.method, func(t *testing.T) {
			near := func(what string, got, want, tolerance float64) {
				t.Helper()
				if !(math.Abs(got-want) <= tolerance) {
					t.Errorf("%s: %.5f, want %.5f ± %.2g", what, got, want, tolerance)
				}
			}
			m, dim, contexts := trainLinearGaussian(t, c.dim), float64(c.dim), [][]float64{{-1}, {0}, {0.3}, {1.5}}
			given := m.Given(contexts, kelvin.ConditionalOptions{Seed: 1, Scans: c.scans})
			p, err := given.Predict(t.Context(), 0.9)
			if err != nil || len(p.Unreliable) > 0 {
				t.Fatal(p, err)
			}
			atModes, err := given.LogProb(t.Context(), p.Mode)
			if err != nil {
				t.Fatal(err)
			}
			logNormaliser := dim * math.Log(linearNoise*math.Sqrt(2*math.Pi))
			for i, x := range contexts {
				exact, noise := distuv.Normal{Mu: linearSlope * x[0], Sigma: linearNoise}, linearNoise*(0.002+4/math.Sqrt(p.ESS[i]))
				near("log Z", p.LogZ[i], dim*exact.Mu*exact.Mu/(2*exact.Variance())+logNormaliser, 4*p.LogZError[i])
				near("error of log Z", p.LogZError[i], 0, 0.02)
				near("log p at the mode", atModes.LogProb[i], -logNormaliser, 5*atModes.LogZError[i]+1e-4)
				for j := range c.dim {
					near("mean", p.Mean[i][j], exact.Mu, noise)
					near("standard deviation", p.Std[i][j], exact.Sigma, noise)
					near("quantile", p.Quantiles[i][0][j], exact.Quantile(0.9), 2*noise)
					near("mode", p.Mode[i][j], exact.Mu, 0.005)
				}
			}
			ev := m.Evaluation()
			if c.scans == 0 && ev.Contexts.Methods[c.method] < ev.Contexts.Rows*9/10 || ev.Status != "mixes" || ev.PoorFit || len(ev.Estimates) != 1 {
				t.Errorf("methods %v, the verdict %q and the fit %q", ev.Contexts.Methods, ev.Verdict, ev.Fit)
			}
			near("test NLL", *ev.Quoted(), logNormaliser+dim/2, 4**ev.NLLError)
			for _, c := range ev.Contexts.Coverage {
				near("coverage", c.Covered, c.Level, 4*c.StdErr)
			}

			_, err = m.Given([][]float64{{1, 2}}, kelvin.ConditionalOptions{}).Sample(t.Context(), 1)
			if refusal, is := errors.AsType[*kelvin.RefusalError](err); !is || refusal.Reason != "wrong_context" {
				t.Errorf("a context of two numbers: %v", err)
			}
		})
	}
}
