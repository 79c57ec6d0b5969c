package ask

import (
	"context"
	"math"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

var gap = math.NaN()

// device is the Go backend, or the first of KELVIN_TEST_BACKENDS.
var device = sync.OnceValue(func() *backend.Backend {
	kind, _, _ := strings.Cut(os.Getenv("KELVIN_TEST_BACKENDS")+",", ",")
	if kind == "" {
		kind = backend.Go
	}
	return must(backend.Open(context.Background(), backend.Config{Kind: kind, Threads: 1}, backend.Options{NoInstall: true}))
})

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func product(t *testing.T, factors ...Factor) *Product {
	t.Helper()
	p, err := NewProduct(device(), factors...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	return p
}

func of(m *Model, weight float64) Factor { return Factor{Model: m, Weight: weight} }

func gaussian(mean []float64, cov ...[]float64) *Model {
	return Imported("gaussian", must(models.NewGaussianEnergy(mean, cov)), false)
}

// density is a function of rows in the plane, up to the constant that logZ has.
type density func(x, y float64) (logP float64)

func round(weights []float64, means [][]float64, std float64) density {
	return func(x, y float64) float64 {
		sum := 0.0
		for k, m := range means {
			sum += weights[k] * math.Exp(-((x-m[0])*(x-m[0])+(y-m[1])*(y-m[1]))/(2*std*std)) / (2 * math.Pi * std * std)
		}
		return math.Log(sum)
	}
}

// answer has log Z, and the share above 0, the mean, the variance and the fourth central moment of the second column.
type answer struct{ logZ, share, mean, variance, fourth float64 }

// integrate finds the answer by the midpoint rule within ±16; x is the given first column, or a gap.
func integrate(p density, x float64) (a answer) {
	const step = 0.04
	grid := floats.Span(make([]float64, 800), -16+step/2, 16-step/2)
	xs, volume := grid, step*step
	if !math.IsNaN(x) {
		xs, volume = []float64{x}, step
	}
	weights := make([]float64, len(grid))
	for i, y := range grid {
		for _, x := range xs {
			if v := math.Exp(p(x, y)); !math.IsNaN(v) {
				weights[i] += v
			}
		}
	}
	a.logZ, a.share = math.Log(floats.Sum(weights)*volume), floats.Sum(weights[400:])/floats.Sum(weights)
	a.mean, a.variance = stat.PopMeanVariance(grid, weights)
	a.fourth = stat.Moment(4, grid, weights)
	return a
}

// agree compares samples with an answer, within four standard errors of half as many independent ones. The errors are those of the
// answer: the samples' own spread is too small exactly when they have too few rows of a rare mode.
func agree(t *testing.T, s *Samples, want answer) {
	t.Helper()
	var y, above, squares []float64
	for _, row := range s.Rows {
		y, above, squares = append(y, row[1]), append(above, max(0, math.Copysign(1, row[1]))), append(squares, (row[1]-want.mean)*(row[1]-want.mean))
	}
	for name, c := range map[string]struct {
		values         []float64
		want, variance float64
	}{
		"mean":     {y, want.mean, want.variance},
		"share":    {above, want.share, max(0, want.share*(1-want.share))},
		"variance": {squares, want.variance, want.fourth - want.variance*want.variance},
	} {
		if mean := stat.Mean(c.values, nil); !(math.Abs(mean-c.want) <= 4*math.Sqrt(2*c.variance/float64(len(y)))+1e-3) {
			t.Errorf("%s %.4f, want %.4f", name, mean, c.want)
		}
	}
	if !s.Reliable || !(math.Abs(s.LogZ-want.logZ) <= 4*s.LogZError+1e-3) {
		t.Errorf("log Z %.4f ± %.4f, want %.4f; %s", s.LogZ, s.LogZError, want.logZ, s.Verdict)
	}
}

var (
	modeWeights, modeMeans = []float64{0.3, 0.7}, [][]float64{{-0.5, -4}, {0.5, 4}}
	twoModes               = round(modeWeights, modeMeans, 0.5)
)

func twoModesImported() *Model {
	return Imported("modes", must(models.NewGaussianMixture(modeWeights, modeMeans, []float64{0.5})), false)
}

// tilt is a network with the energy slope·z₂.
type tilt struct{ slope float64 }

func (tilt) Dim() int               { return 2 }
func (tilt) Params() []models.Param { return nil }
func (e tilt) Energy(z *Node, _ []*Node) *Node {
	return ReduceSum(Mul(z, constant(z, []float64{0, e.slope}, 1, 2)), -1)
}

// table returns a model of tables with round components and a tilt, whose columns have maps with a bend, and its density.
func table(names []string, weights []float64, means [][]float64, std, slope float64) (*Model, density) {
	q := &models.NormalMixture{Weights: weights, Means: means, Factors: slices.Repeat([][]float64{{std, 0, 0, std}}, len(means)), Shares: []float64{1}, Widths: []float64{1}}
	by := &columns.Transform{}
	for j := range 2 {
		by.Numbers = append(by.Numbers, columns.Number{At: j, Std: 1, Map: columns.Map{X: []float64{-9, 0.6, 9}, Z: []float64{-7, 0.4, 11}}})
	}
	m := &Model{Name: "table", Data: &datasets.Dataset{Dim: 2, Columns: names}, Energy: models.WithDensity(tilt{slope}, q), Network: tilt{slope}, Mixture: q, Transform: by, Spread: new(q.Moments()),
		Labelled: func() (*Labelled, error) { return nil, nil }}
	return m, func(x, y float64) float64 {
		z := make([]float64, 2)
		jacobian := by.Forward(z, []float64{x, y}, nil)
		return q.LogProb(z) - slope*z[1] + jacobian
	}
}

func TestSamplesAgreeWithQuadrature(t *testing.T) {
	testlength.Heavy(t)
	normal := func(x, y float64) float64 { // mean (1, −1), variances 1 and 2, covariance 1.2
		return -((x-1)*(x-1)*2-2*1.2*(x-1)*(y+1)+(y+1)*(y+1))/(2*0.56) - math.Log(2*math.Pi*math.Sqrt(0.56))
	}
	correlated := func() *Model { return gaussian([]float64{1, -1}, []float64{1, 1.2}, []float64{1.2, 2}) }
	wide, wideDensity := gaussian([]float64{0, 1}, []float64{9, 0}, []float64{0, 9}), round([]float64{1}, [][]float64{{0, 1}}, 3)
	modes, modesDensity := table([]string{"a", "b"}, modeWeights, modeMeans, 0.5, 0.1)
	// Its columns have the other order.
	swapped, swappedDensity := table([]string{"b", "a"}, []float64{1}, [][]float64{{-1, 0}}, 2.5, 0)
	apart, apartDensity := table([]string{"a", "b"}, []float64{1}, [][]float64{{5, 5}}, 0.6, 0)
	mix := func(a, b density, wa, wb float64) density {
		return func(x, y float64) float64 { return wa*a(x, y) + wb*b(x, y) }
	}
	turned := func(x, y float64) float64 { return swappedDensity(y, x) }
	for _, tc := range []struct {
		name    string
		factors []Factor
		p       density
		x       float64
		ladder  []string
		by      string
	}{
		{"a Gaussian given a column", []Factor{of(correlated(), 1)}, normal, 2.5, nil, "mixes"},
		{"two modes given a column", []Factor{of(twoModesImported(), 1)}, twoModes, -0.3, nil, "mixes"},
		{"a Gaussian divided by a wider one", []Factor{of(correlated(), 1), of(wide, -1)}, mix(normal, wideDensity, 1, -1), gap, nil, "mixes"},
		{"two modes times a Gaussian", []Factor{of(wide, 2), of(twoModesImported(), 0.5)}, mix(twoModes, wideDensity, 0.5, 2), gap, nil, "mixes"},
		{"a table given a column", []Factor{of(modes, 1)}, modesDensity, -0.4, nil, "reliable"},
		{"two tables", []Factor{of(modes, 1.5), of(swapped, -0.5)}, mix(modesDensity, turned, 1.5, -0.5), gap, nil, "reliable"},
		{"two tables on a ladder", []Factor{of(modes, 1.5), of(swapped, -0.5)}, mix(modesDensity, turned, 1.5, -0.5), 0.9, []string{"chains=32"}, "mixes"},
		{"a file times a table", []Factor{of(wide, 1), of(modes, 1)}, mix(modesDensity, wideDensity, 1, 1), 0.9, nil, "reliable"},
		{"tables that hardly overlap", []Factor{of(modes, 1), of(apart, 1)}, mix(modesDensity, apartDensity, 1, 1), gap, nil, "mixes"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			p := product(t, tc.factors...)
			s, err := p.Sample(t.Context(), []float64{tc.x, gap}, SampleOptions{Samples: 4000, Seed: 1, Tempering: tc.ladder})
			if err != nil {
				t.Fatal(err)
			}
			want := integrate(tc.p, tc.x)
			for _, f := range tc.factors { // the densities above are normalised
				if !p.Normalised() && f.Model.LogZ != nil {
					want.logZ += f.Weight * *f.Model.LogZ
				}
			}
			if agree(t, s, want); !strings.HasPrefix(s.Verdict, tc.by) || !math.IsNaN(tc.x) && s.Rows[7][0] != tc.x {
				t.Errorf("%s, and a row %v; want %s, and the given value", s.Verdict, s.Rows[7], tc.by)
			}
		})
	}
}

// Each row of a batch gets its own conditional, whichever way it is answered.
func TestFillAgreesWithQuadrature(t *testing.T) {
	testlength.Heavy(t)
	modes, modesDensity := table(nil, modeWeights, modeMeans, 0.5, 0.1)
	imported := twoModesImported()
	imported.Spread = &models.Gaussian{Mean: []float64{0, 1.6}, Std: []float64{0.7, 3.7}}
	plain := twoModesImported()
	plain.Spread = imported.Spread
	plain.Reference = &models.NormalMixture{Weights: []float64{1}, Means: modeMeans[:1], Factors: [][]float64{{0.5, 0.5}}, Shares: []float64{1}, Widths: []float64{1}}
	rows := [][]float64{{-0.3, gap}, {gap, 4.2}, nil, {0.25, gap}, {0.1, 4}, {gap, gap}}
	for name, tc := range map[string]struct {
		m      *Model
		p      density
		ladder bool
	}{"a table": {modes, modesDensity, false}, "a file": {twoModesImported(), twoModes, false}, "ladders": {imported, twoModes, true},
		"a reference that lacks a mode": {plain, twoModes, false}} {
		t.Run(name, func(t *testing.T) {
			p, o := product(t, of(tc.m, 1)), FillOptions{Draws: 400, Interval: 0.9, Scans: 2000, Seed: 2}
			f, err := p.Fill(t.Context(), rows, o)
			if err == nil && tc.ladder {
				err = p.temper(t.Context(), rows, []int{0, 1, 3, 5}, o, func(i int, w *weighted) {
					f.Rows[i], f.Draws[i] = rows[i], nil
					f.add(p, i, rows[i], w, o)
				})
			}
			if err != nil || len(f.Doubts) > 0 || f.Rows[2] != nil || !slices.Equal(f.Rows[4], rows[4]) {
				t.Fatalf("%v, doubts %v, rows %v", err, f.Doubts, f.Rows)
			}
			for _, i := range []int{0, 1, 3, 5} {
				j, want := 1, integrate(tc.p, rows[i][0])
				if i == 1 {
					j, want = 0, integrate(func(x, y float64) float64 { return tc.p(y, x) }, rows[i][1])
				}
				inside, above := 0.0, 0.0
				for _, draw := range f.Draws[i] {
					if above += max(0, math.Copysign(1, draw[j])) / 400; f.Lower[i][j] <= draw[j] && draw[j] <= f.Upper[i][j] {
						inside += 1.0 / 400
					}
				}
				n := min(f.ESS[i], 400)
				if math.Abs(f.Rows[i][j]-want.mean) > 4*math.Sqrt(want.variance/f.ESS[i]) || math.Abs(above-want.share) > 4*math.Sqrt(0.25/n) || math.Abs(inside-0.9) > 0.04 {
					t.Errorf("row %d: mean %.3f and share %.3f with ESS %.0f, %.3f in the interval; want %.3f, %.3f and 0.9", i, f.Rows[i][j], above, f.ESS[i], inside, want.mean, want.share)
				}
			}
			energy := must(p.Energies(t.Context(), [][]float64{rows[0], rows[4]}, 1)).Energy
			if want := []float64{-integrate(tc.p, -0.3).logZ, -tc.p(0.1, 4)}; math.Abs(energy[0]-want[0]) > 0.3 || math.Abs(energy[1]-want[1]) > 1e-4 {
				t.Errorf("energies %.4f; want %.4f, the first within three errors of 100 effective draws", energy, want)
			}
		})
	}
}

// glass returns spins with random fields and couplings, and their energy.
func glass(sites int, seed uint64) (*Model, func(s []float64) float64) {
	stream := rng.New(seed, rng.Sample, 0, 0)
	fields, couplings := stream.Normals(sites), make([]float64, sites*sites)
	floats.Scale(0.3, fields)
	for i := range sites {
		for j := range i {
			couplings[i*sites+j] = 0.4 * stream.Normal()
			couplings[j*sites+i] = couplings[i*sites+j]
		}
	}
	h := &sampling.Hamiltonian{Fields: sampling.Grid{Shape: []int{sites}, Numbers: fields}, Couplings: sampling.Grid{Shape: []int{sites, sites}, Numbers: couplings}}
	return Imported("glass", must(h.Energy(2, true)), true), func(s []float64) (e float64) {
		for i := range s {
			e -= s[i] * (fields[i] + floats.Dot(couplings[i*sites:][:i], s[:i]))
		}
		return e
	}
}

func TestSpinsAgreeWithEnumeration(t *testing.T) {
	testlength.Heavy(t)
	const sites = 10
	a, first := glass(sites, 1)
	b, second := glass(sites, 2)
	given := must(a.Given([]string{"x1=1", "3-4=-1"}))
	logZ, means := 0.0, make([]float64, sites)
	for state := range 1 << sites {
		s := make([]float64, sites)
		for i := range s {
			s[i] = float64(state>>i&1*2 - 1)
		}
		if s[0] == 1 && s[2] == -1 && s[3] == -1 {
			w := math.Exp(-first(s) + 0.5*second(s))
			logZ += w
			floats.AddScaled(means, w, s)
		}
	}
	floats.Scale(1/logZ, means)
	logZ = math.Log(logZ)
	p := product(t, of(a, 1), of(b, -0.5))
	check := func(how string, rows [][]float64, effective float64) {
		t.Helper()
		got := make([]float64, sites)
		for row := range slices.Chunk(a.Numbers(rows), sites) {
			floats.AddScaled(got, 1/float64(len(rows)), row)
		}
		if floats.Distance(got, means, math.Inf(1)) > 4/math.Sqrt(effective) {
			t.Errorf("%s: mean spins %.3f, want %.3f", how, got, means)
		}
	}
	for how, ladder := range map[string][]string{"exact": nil, "mixes": {"chains=32"}} {
		s, err := p.Sample(t.Context(), given, SampleOptions{Samples: 4000, Seed: 3, Tempering: ladder})
		if err != nil || !strings.HasPrefix(s.Verdict, how) || math.Abs(s.LogZ-logZ) > 4*s.LogZError {
			t.Fatalf("%v: %s, log Z %.6f ± %.6f; want %s and %.6f", err, s.Verdict, s.LogZ, s.LogZError, how, logZ)
		}
		check(how, s.Rows, 2000)
	}
	// In a batch, the other row has other gaps.
	rows, o := [][]float64{must(a.Given([]string{"5-10=1"})), given}, FillOptions{Draws: 800, Scans: 1600, Seed: 4}
	f := must(p.Fill(t.Context(), rows, o))
	check("filled", f.Draws[1], 800)
	for j, mean := range means {
		if (f.Rows[1][j] == 1) != (mean > 0) {
			t.Errorf("site %d is filled with bit %g, and its mean spin is %.3f", j+1, f.Rows[1][j], mean)
		}
	}
	if err := p.temper(t.Context(), rows, []int{0, 1}, o, func(i int, w *weighted) {
		var drawn [][]float64
		for z := range slices.Chunk(w.states, sites) {
			drawn = append(drawn, p.rowOf(z, rows[i]))
		}
		if i == 1 {
			check("a batch of ladders", drawn, w.ess)
		}
	}); err != nil {
		t.Fatal(err)
	}
}

// noisyModes is E(x, σ) of the two modes with noise.
type noisyModes struct{}

func (noisyModes) Dim() int               { return 2 }
func (noisyModes) Params() []models.Param { return nil }
func (noisyModes) AtNoise(x, sigma *Node, _ []*Node) (energy, kappa *Node) {
	variance := AddScalar(Square(sigma), 0.16)
	var terms [2]*Node
	for k := range terms {
		terms[k] = AddScalar(Div(ReduceSum(Square(Sub(x, constant(x, modeMeans[k], 1, 2))), -1), MulScalar(variance, -2)), math.Log(modeWeights[k]))
	}
	top := StopGradient(Max(terms[0], terms[1]))
	return Sub(Log(MulScalar(variance, 2*math.Pi)), Add(top, Log(Add(Exp(Sub(terms[0], top)), Exp(Sub(terms[1], top)))))), nil
}

// On noise levels the given value gets noise, and the samples are denoised, which keeps their mean and the shares of separate modes.
func TestNoiseLevels(t *testing.T) {
	testlength.Slow(t)
	e := &models.Noisy{NoiseConditional: noisyModes{}, NoiseLevels: models.NoiseLevels{Low: -6, High: 6, SigmaMin: 0.3, SigmaMax: 20}}
	q := &models.Gaussian{Mean: []float64{0, 1.6}, Std: []float64{20, 20.3}}
	m := &Model{Name: "noisy", Data: &datasets.Dataset{Dim: 2, Shape: []int{2}}, Energy: e, Spread: q, Ladder: &engine.SamplerConfig{
		Tempering: tempering.Config{Rungs: 6, Path: tempering.PathNoise, SigmaMin: 0.025, SigmaMax: 1.7}.WithDefaults(),
		Spec:      engine.Spec{Network: e, Reference: q, Rungs: 6, Sampler: must(sampling.SamplerConfig([]string{"kind=mala", "steps=2", "step_size=0.15"}))}}}
	for name, tc := range map[string]struct {
		factors []Factor
		x       float64
	}{"given": {[]Factor{of(m, 1)}, -0.2}, "squared": {[]Factor{of(m, 1), of(m, 1)}, gap}} {
		s, err := product(t, tc.factors...).Sample(t.Context(), []float64{tc.x, gap}, SampleOptions{Samples: 2000, Seed: 5})
		if err != nil {
			t.Fatal(err)
		}
		want := integrate(func(x, y float64) float64 { return float64(len(tc.factors)) * twoModes(x, y) }, tc.x+0.3*rng.New(5, rng.Sample, 0, noiseStream).Normal())
		above := 0.0
		for _, row := range s.Rows {
			above += max(0, math.Copysign(1, row[1])) / 2000
		}
		if !s.Reliable || math.Abs(above-want.share) > 0.06 || math.Abs(s.LogZ-want.logZ) > 4*s.LogZError {
			t.Errorf("%s: share %.3f, log Z %.3f ± %.3f; want %.3f and %.3f; %s", name, above, s.LogZ, s.LogZError, want.share, want.logZ, s.Verdict)
		}
	}
}

func TestProductsThatDoNotFitAreRefused(t *testing.T) {
	ab, _ := table([]string{"a", "b"}, []float64{1}, [][]float64{{2, 2}}, 0.5, 0)
	ac, _ := table([]string{"a", "c"}, []float64{1}, [][]float64{{2, 2}}, 0.5, 0)
	other := *ab
	other.Name, other.Transform, other.Data = "centimetres", nil, &datasets.Dataset{Dim: 2, Columns: ab.Data.Columns, Affine: datasets.Affine{Shift: []float64{0, 0}, Scale: []float64{1, 0.01}}}
	spins, _ := glass(2, 1)
	narrow := gaussian([]float64{0, 0}, []float64{1, 0.98}, []float64{0.98, 1})
	for want, factors := range map[string][]Factor{
		"it has a column c, want a, b":                            {of(ab, 1), of(ac, 1)},
		"centimetres does not fit table: column b is ":            {of(ab, 1), of(&other, 1)},
		"want 2 columns (a, b)":                                   {of(ab, 1), of(spins, 1)},
		"it has 1 columns (x1), want 2":                           {of(ab, 1), of(gaussian([]float64{0}, []float64{1}), 1)},
		"the weight is 0":                                         {of(ab, 1), of(ab, 0)},
		"no model has a positive one":                             {of(ab, -1)},
		"with the weight -1 the product cannot be normalised":     {of(narrow, 1), of(narrow, -1)},
		"with the weight -0.021 the product cannot be normalised": {of(gaussian([]float64{0, 0}, []float64{1, 0}, []float64{0, 1}), 1), of(narrow, -0.021)},
	} {
		p, err := NewProduct(device(), factors...)
		if err == nil {
			_, err = p.Sample(t.Context(), nil, SampleOptions{Samples: 10})
			p.Close()
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
	product(t, of(ab, 1), Factor{Model: &other, Weight: 1, AnyUnits: true})
}

func TestGivenNamesCellsAndValues(t *testing.T) {
	shop := &Model{Name: "shop", Data: &datasets.Dataset{Dim: 4, Columns: []string{"a=b", "pay=<=5", "pay=cash", "2"}, Categories: []datasets.Category{{Name: "pay", At: 1, Values: []string{"<=5", "cash"}}}}}
	rna := &Model{Name: "rna", Data: &datasets.Dataset{Dim: 20, Letters: "-ACGU"}}
	rna.Data.Space.Sites, rna.Data.Space.Values = 4, 5
	for _, tc := range []struct {
		m     *Model
		texts []string
		want  []float64
		fault string
	}{
		{shop, []string{"a=b=1.5", "pay=<=5"}, []float64{1.5, 0, gap}, ""},
		{shop, []string{"2=7", "1=-1e3"}, []float64{-1000, gap, 7}, ""}, // a name wins over a number
		{rna, []string{"2-4=g-U"}, []float64{gap, 3, 0, 4}, ""},
		{rna, []string{"1-2=A"}, []float64{1, 1, gap, gap}, ""},
		{shop, []string{"pay=card"}, nil, `pay has no value "card", want one of <=5, cash`},
		{shop, []string{"size=1"}, nil, `shop has no column "size"`},
		{shop, []string{"1=NaN"}, nil, "want a finite number"},
		{shop, []string{"1=1", "a=b=2"}, nil, "given twice"},
		{rna, []string{"3-5=A"}, nil, "want a number from 1 to 4"},
		{rna, []string{"3"}, nil, "want column=value"},
	} {
		got, err := tc.m.Given(tc.texts)
		if (err == nil) != (tc.fault == "") || err != nil && !strings.Contains(err.Error(), tc.fault) || !floats.Same(got, tc.want) {
			t.Errorf("%q: %v, %v; want %v, %s", tc.texts, got, err, tc.want, tc.fault)
		}
	}
}

// With Gaussian classes of equal covariance, p(class | x) is logistic, and the samples of a label are its mode.
func TestLabels(t *testing.T) {
	means := [][]float64{{0, -1}, {0, 1}}
	m, _ := table(nil, modeWeights, means, 1, 0)
	rows, stream := &Labelled{Names: []string{"low", "high"}}, rng.New(1, rng.Sample, 0, 0)
	var states []float64
	for i := range 6000 {
		class := min(1, i%10/3)
		rows.Labels, states = append(rows.Labels, class), append(states, stream.Normal(), means[class][1]+stream.Normal())
	}
	rows.State = func(out []float64, i int, _ *rng.Stream) { copy(out, states[2*i:2*i+2]) }
	m.Labelled, m.LogZ = func() (*Labelled, error) { return rows, nil }, new(0.0)
	fitted, path := must(FitClassifier(t.Context(), device(), m, 1)), t.TempDir()+"/classifier.safetensors"
	defer fitted.Close()
	if err := fitted.Write(path, "rows"); err != nil || must(ReadClassifier(path, "other rows", m)) != nil {
		t.Fatalf("%v, or the classifier of other rows was read", err)
	}
	c := must(ReadClassifier(path, "rows", m))
	defer c.Close()
	z, _ := formOf(m).coordinate(1, 0.2)
	got := must(c.Probabilities(t.Context(), device(), m, [][]float64{{0, 0.2}, nil}, 1))
	if want := 1 / (1 + 7.0/3*math.Exp(2*z)); math.Abs(got[0][0]-want) > 0.05 || math.Abs(got[0][0]+got[0][1]-1) > 1e-5 || got[1] != nil {
		t.Errorf("p(class | x) %.3f, want %.3f for the first", got, want)
	}
	for _, ladder := range [][]string{nil, {"chains=16"}} {
		p := product(t, of(m, 1))
		if err := p.WithLabel(c, must(c.Class("low")), 1); err != nil {
			t.Fatal(err)
		}
		s, mean := must(p.Sample(t.Context(), nil, SampleOptions{Samples: 2000, Seed: 1, Tempering: ladder})), 0.0
		for _, row := range s.Rows {
			z, _ := formOf(m).coordinate(1, row[1])
			mean += z / 2000
		}
		if math.Abs(mean+1) > 0.15 || !(math.Abs(math.Exp(s.LogZ)-0.3) < 0.03) {
			t.Errorf("%v: mean %.3f and probability %.3f, want −1 and 0.3; %s", ladder, mean, math.Exp(s.LogZ), s.Verdict)
		}
	}
}

func TestOddCells(t *testing.T) {
	const dim = 4 // columns that are nearly equal
	cov := make([][]float64, dim)
	for i := range cov {
		cov[i] = slices.Repeat([]float64{0.96}, dim)
		cov[i][i] = 1
	}
	m := gaussian(make([]float64, dim), cov...)
	m.Spread = &models.Gaussian{Mean: make([]float64, dim), Std: slices.Repeat([]float64{1}, dim)}
	// In the first row the wrong cell has the smallest z-score.
	odd := must(product(t, of(m, 1)).OddCells(t.Context(), [][]float64{{1.5, 1.4, 0, 1.6}, {0.1, 9, gap, 0.1}, nil, {1, 1.1, 0.9, 1}}, 1))
	if want := 4.5 * 0.96 / (1 + 2*0.96); odd[0].Cell != 2 || math.Abs(odd[0].Expected-want) > 0.07 || odd[1].Cell != 1 || odd[2].Cell != -1 || !(odd[0].Score > 10 && odd[3].Score < 0) {
		t.Errorf("%+v; want the cells 2 (expected %.3f) and 1, none, and a low score", odd, want)
	}
}
