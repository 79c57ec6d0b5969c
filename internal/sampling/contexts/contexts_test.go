package contexts

import (
	"context"
	"math"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/stat"
	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// formula is an energy without weights, whose function gets a context for each state.
type formula struct {
	dim, width int
	f          func(y, x *Node) *Node
}

func (f *formula) Dim() int               { return f.dim }
func (f *formula) ContextDim() int        { return f.width }
func (f *formula) Params() []models.Param { return nil }

func (f *formula) Given(x *Node, _ []*Node) models.Fn {
	return func(y *Node) *Node { return f.f(y, models.Tile(x, y)) }
}

func number(x *Node, j int) *Node { return Slice(x, AxisRange(), AxisRange(j, j+1)) }

func solverOf(t *testing.T, e *formula) *Solver {
	b, err := backend.Open(t.Context(), backend.Config{Kind: backend.Go, Threads: 1}, backend.Options{NoInstall: true})
	if err != nil {
		t.Fatal(err)
	}
	kernel, err := sampling.SamplerConfig([]string{"kind=mala", "steps=3", "step_size=0.05"})
	if err != nil {
		t.Fatal(err)
	}
	q := models.Gaussian{Mean: make([]float64, e.dim), Std: slices.Repeat([]float64{1.5}, e.dim)}
	spec := engine.Spec{Network: models.Contextual(e).(models.Energy), Context: e.width, Reference: &q, Rungs: 6, Sampler: kernel}
	s := NewSolver(b, Model{Dim: e.dim, Width: e.width, Ladder: engine.SamplerConfig{Spec: spec}, Spread: q})
	t.Cleanup(func() {
		s.Close()
		if err := b.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

func solve(t *testing.T, s *Solver, x []float64, o Options) []Result {
	t.Helper()
	results, err := s.Solve(t.Context(), x, o)
	if err != nil {
		t.Fatal(err)
	}
	return results
}

func near(t *testing.T, what string, got, want, tolerance float64) {
	t.Helper()
	if !(math.Abs(got-want) <= tolerance) {
		t.Errorf("%s: %.5f, want %.5f ± %.2g", what, got, want, tolerance)
	}
}

// linearGaussian is E = Σ y²/(2σ²) − y·μ/σ² for the context (μ, σ): every coordinate is N(μ, σ²), and log Z = dim·(μ²/(2σ²) + log σ√(2π)).
func linearGaussian(dim int) *formula {
	return &formula{dim, 2, func(y, x *Node) *Node {
		return ReduceSum(Div(Sub(MulScalar(Square(y), 0.5), Mul(y, number(x, 0))), Square(number(x, 1))), -1)
	}}
}

func TestLinearGaussianInEveryContext(t *testing.T) {
	testlength.Heavy(t)
	x := []float64{0, 1, 1, 0.5, -1.5, 0.7, 0.3, 0.4}
	for _, c := range []struct {
		name    string
		dim     int
		ladders bool
	}{{"a grid in one dimension", 1, false}, {"a grid in two", 2, false}, {"ladders in two", 2, true}, {"ladders in five", 5, false}} {
		t.Run(c.name, func(t *testing.T) {
			const samples, level = 2000, 0.9
			o := Options{Samples: samples, Moments: true, Levels: []float64{0.5, level}, Mode: true, Points: make([]float64, len(x)/2*c.dim), Ladders: c.ladders, Seed: 1}
			for i, r := range solve(t, solverOf(t, linearGaussian(c.dim)), x, o) {
				exact := distuv.Normal{Mu: x[2*i], Sigma: x[2*i+1]}
				logZ := float64(c.dim) * (exact.Mu*exact.Mu/(2*exact.Variance()) + math.Log(exact.Sigma*math.Sqrt(2*math.Pi)))
				// A grid has the rounding of float32, and the width of its cells in the quantiles. Ladders get four standard errors.
				logZTolerance, moments, quantiles := 1e-4, 1e-3, 0.015
				if r.Method == ByLadders {
					logZTolerance, moments, quantiles = 4*r.LogZError, 4/math.Sqrt(r.ESS), 7/math.Sqrt(r.ESS)
				}
				if r.Doubt != "" || r.LogZError > 0.1 || r.ESS < samples/4 || (r.Method == ByLadders) != (c.ladders || c.dim > 2) {
					t.Errorf("context %d: by %s with the error %g, ESS %g and the doubt %q", i, r.Method, r.LogZError, r.ESS, r.Doubt)
				}
				near(t, "log Z", r.LogZ, logZ, logZTolerance)
				for j := range c.dim {
					near(t, "mean", r.Mean[j], exact.Mu, moments*exact.Sigma)
					near(t, "standard deviation", r.Std[j], exact.Sigma, moments*exact.Sigma)
					near(t, "median", r.Quantiles[j], exact.Mu, quantiles*exact.Sigma)
					near(t, "quantile", r.Quantiles[c.dim+j], exact.Quantile(level), quantiles*exact.Sigma)
					near(t, "distribution function", r.CDF[j], exact.CDF(0), quantiles/3)
					near(t, "mode", r.Mode[j], exact.Mu, 3e-3)
					mean, std := stat.MeanStdDev(rng.Column(r.Samples, c.dim, j), nil)
					near(t, "mean of the samples", mean, exact.Mu, 4*exact.Sigma/math.Sqrt(min(r.ESS, samples)))
					near(t, "deviation of the samples", std, exact.Sigma, 4*exact.Sigma/math.Sqrt(min(r.ESS, samples)))
				}
			}
		})
	}
}

// twoModes is the normalised density w·N(1, σ²) + (1−w)·N(−1, 0.4²) in all coordinates at once, for the context (w, σ).
func twoModes(dim int) *formula {
	return &formula{dim, 2, func(y, x *Node) *Node {
		component := func(weight, sigma *Node, mean float64) *Node {
			squares := ExpandAxes(ReduceSum(Square(AddScalar(y, -mean)), -1), -1)
			return Sub(Sub(Log(weight), Div(squares, MulScalar(Square(sigma), 2))), MulScalar(Log(MulScalar(sigma, math.Sqrt(2*math.Pi))), float64(dim)))
		}
		w := number(x, 0)
		a, b := component(w, number(x, 1), 1), component(OneMinus(w), MulScalar(OnesLike(w), 0.4), -1)
		top := StopGradient(Max(a, b))
		return Neg(ReduceSum(Add(top, Log(Add(Exp(Sub(a, top)), Exp(Sub(b, top))))), -1))
	}}
}

func TestWeightsOfModes(t *testing.T) {
	for _, c := range []struct {
		name string
		dim  int
		x    []float64
	}{
		{"a narrow mode between the points of the first grid", 1, []float64{0.3, 0.02, 0.9, 0.4, 0.01, 0.4}},
		{"two dimensions", 2, []float64{0.3, 0.08, 0.9, 0.4}},
		{"ladders", 4, []float64{0.2, 0.4, 0.8, 0.3}},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := Options{Moments: true, Mode: true, Points: make([]float64, len(c.x)/2*c.dim), Seed: 2}
			for i, r := range solve(t, solverOf(t, twoModes(c.dim)), c.x, o) {
				w, sigma := c.x[2*i], c.x[2*i+1]
				below := w*distuv.Normal{Mu: 1, Sigma: sigma}.CDF(0) + (1-w)*distuv.Normal{Mu: -1, Sigma: 0.4}.CDF(0)
				near(t, "log Z", r.LogZ, 0, 1e-3+4*r.LogZError)
				near(t, "mass below 0", r.CDF[0], below, 2e-3+2/math.Sqrt(r.ESS))
				near(t, "mode", r.Mode[0], math.Copysign(1, w/math.Pow(sigma, float64(c.dim))-(1-w)/math.Pow(0.4, float64(c.dim))), 0.01)
			}
		})
	}
}

// A ring of radius r and width σ has the integral 2πr·σ√(2π).
func TestThinRing(t *testing.T) {
	ring := &formula{2, 2, func(y, x *Node) *Node {
		radius := ExpandAxes(Sqrt(AddScalar(ReduceSum(Square(y), -1), 1e-12)), -1)
		return MulScalar(ReduceSum(Square(Div(Sub(radius, number(x, 0)), number(x, 1))), -1), 0.5)
	}}
	x := []float64{1.3, 0.02, 12, 0.3} // the second lies beyond the first grid
	for i, r := range solve(t, solverOf(t, ring), x, Options{}) {
		near(t, "log Z", r.LogZ, math.Log(2*math.Pi*x[2*i]*x[2*i+1]*math.Sqrt(2*math.Pi)), 1e-3)
	}
}

// Over many contexts, the errors of log Z divided by their standard errors must have a spread near 1. With 7 degrees of freedom it is 1.18.
func TestStandardErrorsAreCalibrated(t *testing.T) {
	testlength.Heavy(t)
	const dim, n = 3, 128
	var x, scores []float64
	for _, mean := range rng.New(3, rng.Dataset, 0, 0).Normals(n) {
		x = append(x, mean/2, 0.5)
	}
	for i, r := range solve(t, solverOf(t, linearGaussian(dim)), x, Options{Seed: 3}) {
		scores = append(scores, (r.LogZ-dim*(2*x[2*i]*x[2*i]+math.Log(0.5*math.Sqrt(2*math.Pi))))/r.LogZError)
	}
	mean, spread := stat.MeanStdDev(scores, nil)
	near(t, "mean score", mean, 0, 0.4)
	near(t, "spread of the scores", spread, 1.18, 0.35)
}

func TestBox(t *testing.T) {
	s := solverOf(t, linearGaussian(1))
	s.Box = &samplers.Box{Lo: 0, Hi: 8}
	s.Ladder.Spec.Sampler.Box = []float64{0, 8}
	r := solve(t, s, []float64{0, 1}, Options{Moments: true, Mode: true})[0]
	near(t, "log Z of a half normal", r.LogZ, math.Log(math.Sqrt(2*math.Pi)/2), 4*r.LogZError)
	near(t, "mean", r.Mean[0], math.Sqrt(2/math.Pi), 3/math.Sqrt(r.ESS))
	near(t, "mode", r.Mode[0], 0, 0.01)
}

func TestDoubts(t *testing.T) {
	flat := &formula{1, 1, func(y, x *Node) *Node { return ReduceSum(Mul(Square(y), x), -1) }}
	results := solve(t, solverOf(t, flat), []float64{1, 0}, Options{Samples: 1})
	if results[0].Doubt != "" || !strings.Contains(results[1].Doubt, "no finite integral") || !math.IsNaN(results[1].Samples[0]) {
		t.Errorf("a flat energy beside a Gaussian: %+v", results)
	}
	// No ladder of this length carries a walker from the reference into a mode of this width.
	results = solve(t, solverOf(t, linearGaussian(8)), []float64{0, 1e-4}, Options{Scans: 8})
	if !strings.Contains(results[0].Doubt, "restarts") {
		t.Errorf("a narrow mode has the doubt %q, want too few restarts", results[0].Doubt)
	}
}

func TestEnergies(t *testing.T) {
	s := solverOf(t, linearGaussian(1))
	for name, c := range map[string]struct{ x, energy, gradient []float64 }{
		"a context for each state": {[]float64{1, 1, 0, 2}, []float64{0, 2}, []float64{1, 1}},
		"one for all":              {[]float64{1, 1}, []float64{0, 4}, []float64{1, 3}},
	} {
		energy, gradient, err := s.Energies(t.Context(), columns.NodesOfStates([]float64{2, 4}, []float64{1}), c.x, true)
		if err != nil || !slices.Equal(energy, c.energy) || !slices.Equal(gradient, c.gradient) {
			t.Errorf("%s: energies %v and gradients %v, want %v and %v: %v", name, energy, gradient, c.energy, c.gradient, err)
		}
	}
}

// helperReplica is a replica with a solver of its own.
type helperReplica struct {
	helper sampling.Helper
	tasks  atomic.Int32
}

func (*helperReplica) Size() int { return 2 }

func (r *helperReplica) Borrow(_ context.Context, stage *sampling.Stage, _ int, use func(sampling.Worker, bool) error) error {
	r.tasks.Add(1)
	work, free, err := r.helper(stage.Setup)
	if err != nil {
		return err
	}
	defer free()
	return use(work, true)
}

func TestReplicasGiveTheSameResults(t *testing.T) {
	s := solverOf(t, linearGaussian(2))
	other := s.Model
	s.Ladder.Spec.Sampler.Steps = 1 // as an evaluation may set it
	replica := &helperReplica{helper: Helper(func() (*Solver, error) { return NewSolver(s.backend, other), nil }, nil)}
	tasks := []Task{{[]float64{0, 1}, Options{Samples: 2, Seed: 1}}, {[]float64{0.5, 1, 1, 1}, Options{Samples: 2, Scans: MinScans, Ladders: true, Seed: 2}}}
	alone, err := s.SolveAll(t.Context(), tasks)
	if err != nil {
		t.Fatal(err)
	}
	shared, err := s.SolveAll(sampling.WithJob(t.Context(), sampling.Job{Replicas: replica}), tasks)
	if err != nil || replica.tasks.Load() != 2 || !reflect.DeepEqual(shared, alone) {
		t.Errorf("the results differ with a replica, which had %d tasks: %v", replica.tasks.Load(), err)
	}
}
