package flowdensity

import (
	"math"
	"slices"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/stat"
	"gonum.org/v1/gonum/stat/distmv"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/interpolants"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Normal data have the variance across in all directions but that of (1, …, 1), where it is along. Their mean is the label in each coordinate.
const across, along = 0.25, 2.0

// normalField is the exact field of a path to these data.
type normalField struct {
	dim  int
	flow samplers.Flow
}

func (f normalField) Dim() int               { return f.dim }
func (f normalField) Params() []models.Param { return nil }
func (f normalField) Classes() int           { return 2 }

func (f normalField) Field(x, t, y *Node, _ []*Node) *Node {
	path, column := f.flow.Path, ExpandAxes(t, -1)
	alpha, sigma := path.Alpha(column), path.Sigma(column)
	mean := ZerosLike(column)
	if y != nil {
		mean = ExpandAxes(ConvertDType(y, x.DType()), -1)
	}
	offset := Sub(x, Mul(alpha, mean))
	common := ExpandAxes(ReduceMean(offset, 1), -1)
	solve := func(part *Node, variance float64) *Node {
		return Div(part, Add(MulScalar(Square(alpha), variance), Square(sigma)))
	}
	rest, shared := solve(Sub(offset, common), across), solve(common, along)
	switch noise := Mul(sigma, Add(rest, shared)); f.flow.Prediction {
	case "score":
		return Neg(Add(rest, shared))
	case "noise":
		return noise
	default:
		data := Add(mean, Mul(alpha, Add(MulScalar(rest, across), MulScalar(shared, along))))
		return Add(Mul(path.DAlpha(column), data), Mul(path.DSigma(column), noise))
	}
}

func newNormal(dim int, mean float64) *distmv.Normal {
	covariance := mat.NewSymDense(dim, slices.Repeat([]float64{(along - across) / float64(dim)}, dim*dim))
	for j := range dim {
		covariance.SetSym(j, j, covariance.At(j, j)+across)
	}
	normal, _ := distmv.NewNormal(slices.Repeat([]float64{mean}, dim), covariance, nil)
	return normal
}

func newSolver(t *testing.T, b *backend.Backend, dim int, sampler samplers.Config, shares []float64) *Solver {
	sampler.Kind = "flow"
	flow, err := sampler.NewFlow()
	if err != nil {
		t.Fatal(err)
	}
	s := NewSolver(b, Model{Field: normalField{dim, flow}, Flow: flow, Shares: shares, Batch: 256})
	t.Cleanup(s.Close)
	return s
}

func logProb(t *testing.T, s *Solver, rows Rows) (logP, stdErr []float64) {
	t.Helper()
	logP, stdErr, err := s.LogProb(t.Context(), rows)
	if err != nil {
		t.Fatal(err)
	}
	return logP, stdErr
}

var points = []float64{0, 0, 0, 0.5, -0.3, 0.2, 1.5, 1, 2}

func TestEveryPathAndPredictionGivesTheDensityOfItsData(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	for _, path := range []string{"linear", "cosine", "vp"} {
		for _, prediction := range samplers.Predictions() {
			sampler := samplers.Config{Prediction: prediction, Interpolant: interpolants.Config{Kind: path}, SampleEps: new(1e-4)}
			if prediction == "score" {
				sampler.Mode = "sde" // which has the same marginals
			}
			got, stdErr := logProb(t, newSolver(t, b, 3, sampler, nil), Rows{X: points})
			for i := range got { // The ends that sample_eps cuts off make up most of the tolerance.
				if want := newNormal(3, 0).LogProb(points[3*i:][:3]); !(math.Abs(got[i]-want) < 3e-3) || stdErr[i] != 0 {
					t.Errorf("%s, %s: row %d has %g ± %g, want exactly %g", path, prediction, i, got[i], stdErr[i], want)
				}
			}
		}
	}
}

func TestLabelsAreMixedWithTheirShares(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		s := newSolver(t, b, 3, samplers.Config{}, []float64{0.9, 0.1})
		mixed, _ := logProb(t, s, Rows{X: append(slices.Clone(points), 0, math.Inf(1), 0)})
		second, _ := logProb(t, s, Rows{X: points, Label: new(1)})
		for i := range second {
			p, q := newNormal(3, 0).Prob(points[3*i:][:3]), newNormal(3, 1).Prob(points[3*i:][:3])
			if !(math.Abs(mixed[i]-math.Log(0.9*p+0.1*q)) < 1e-3 && math.Abs(second[i]-math.Log(q)) < 1e-3) {
				t.Errorf("row %d: %g, and %g with label 1, want %g and %g", i, mixed[i], second[i], math.Log(0.9*p+0.1*q), math.Log(q))
			}
		}
		if !math.IsInf(mixed[3], -1) {
			t.Errorf("an infinite row has %g, want −∞", mixed[3])
		}
	})
}

func TestWideRowsGetEstimatesWithTheirErrors(t *testing.T) {
	const dim, n = MaxExactDim + 1, 64
	s := newSolver(t, testutil.Backend(t, backend.Go), dim, samplers.Config{}, nil)
	x := rng.New(1, rng.Sample, 0, 0).Normals(n * dim)
	got, stdErr := logProb(t, s, Rows{X: x})
	normal, misses := newNormal(dim, 0), make([]float64, n)
	for i := range got {
		misses[i] = got[i] - normal.LogProb(x[i*dim:][:dim])
	}
	// A probe gives log(along/across)/2 times a χ² of one degree, nearly. The limits are three standard errors of the mean, and of the spread.
	want := math.Log(along/across) / 2 * math.Sqrt(2.0/usualProbes)
	bias, spread := stat.MeanStdDev(misses, nil)
	if stated := stat.Mean(stdErr, nil); !(math.Abs(bias) < 3*want/math.Sqrt(n) && math.Abs(spread/want-1) < 0.3 && math.Abs(stated/want-1) < 0.3) {
		t.Errorf("errors of %g ± %g, and %g are stated, want 0 ± %g", bias, spread, stated, want)
	}
	if alone, _ := logProb(t, s, Rows{X: x[dim : 2*dim]}); math.Abs(alone[0]-got[1]) > 1e-2 {
		t.Errorf("a row has %g alone, and %g among others", alone[0], got[1])
	}
}
