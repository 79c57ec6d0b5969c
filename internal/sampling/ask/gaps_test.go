package ask

import (
	"math"
	"runtime"
	"slices"
	"strings"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

func repeat(v float64, n int) []float64 { return slices.Repeat([]float64{v}, n) }

// withProposal returns the model of an energy whose proposal has a round component of the width 1 at each of some points (c, c, …).
func withProposal(e models.Energy, centres, shares []float64) *Model {
	var parts []students.Parameters
	for _, centre := range centres {
		parts = append(parts, students.Around(repeat(centre, e.Dim()), repeat(1, e.Dim()), 50))
	}
	m, q := Imported("plain", e, false), students.Join(parts, shares)
	m.Large, m.Spread = q, &models.Gaussian{Mean: repeat(0, e.Dim()), Std: repeat(3, e.Dim())}
	return m
}

// checkMean fails unless estimates have a mean within four standard errors of want.
func checkMean(t *testing.T, what string, estimates []float64, want float64) {
	t.Helper()
	if mean, std := stat.MeanStdDev(estimates, nil); !(math.Abs(mean-want) <= 4*stat.StdErr(std, float64(len(estimates)))) {
		t.Errorf("%s: %.4f ± %.4f, want %.4f", what, mean, stat.StdErr(std, float64(len(estimates))), want)
	}
}

// checkRow compares the mean of the last cell and the energy with known answers, over copies of a row that each have their own draws. The
// stated errors must be the spread of the energies, within a factor that so many copies allow.
func checkRow(t *testing.T, m *Model, row []float64, copies int, mean, energy float64) *Filled {
	t.Helper()
	p, rows := product(t, of(m, 1)), slices.Repeat([][]float64{row}, copies)
	f, e := must(p.Fill(t.Context(), rows, FillOptions{Seed: 1})), must(p.Energies(t.Context(), rows, 1))
	if f.Tempered+len(f.Doubts)+len(e.Doubts) > 0 {
		t.Fatalf("%d ladders, doubts %v and %v; want none", f.Tempered, f.Doubts, e.Doubts)
	}
	checkMean(t, "mean", rng.Column(slices.Concat(f.Rows...), len(row), len(row)-1), mean)
	checkMean(t, "energy", e.Energy, energy)
	if ratio := stat.StdDev(e.Energy, nil) / stat.Mean(e.StdErr, nil); !(ratio > 0.5 && ratio < 1.6) {
		t.Errorf("the energies vary by %.2f times their stated errors", ratio)
	}
	return f
}

// The proposal is off by two standard deviations in each of 20 gaps, and gives the heavier mode a share of 1e-6.
func TestEachModeOfManyGapsGetsItsShare(t *testing.T) {
	const dim, std = 21, 0.5
	e := must(models.NewGaussianMixture([]float64{0.3, 0.7}, [][]float64{repeat(-3, dim), repeat(3, dim)}, []float64{std}))
	m, row := withProposal(e, []float64{-2, 2}, []float64{1, 1e-6}), append([]float64{0}, repeat(gap, dim-1)...)
	energy := 9/(2*std*std) + math.Log(std*math.Sqrt(2*math.Pi)) - *m.LogZ
	if f := checkRow(t, m, row, 30, 0.4*3, energy); slices.Min(f.ESS) < 200 {
		t.Errorf("ESS %.0f, want that of fitted proposals", f.ESS)
	}
	s := must(product(t, of(m, 1)).Sample(t.Context(), row, SampleOptions{Samples: 2000, Seed: 1}))
	var above []float64
	for _, one := range s.Rows {
		above = append(above, max(0, math.Copysign(1, one[1])))
	}
	checkMean(t, "share", above, 0.7)
	if !strings.HasPrefix(s.Verdict, "reliable") || math.Abs(s.LogZ+energy+*m.LogZ) > 4*s.LogZError {
		t.Errorf("%s; log Z %.3f ± %.3f, want %.3f without a ladder", s.Verdict, s.LogZ, s.LogZError, -energy-*m.LogZ)
	}
}

// The mixture has a share of 1e-5 in the mode that the network prefers. No draw comes from that component, but the blend must keep it.
func TestABlendAgreesWithQuadrature(t *testing.T) {
	const beta, known = 0.7, 0.1
	network := must(models.NewGaussianMixture([]float64{0.02, 0.98}, modeMeans, []float64{0.5}))
	m := withProposal(network, []float64{-3, 3}, []float64{1, 1e-5})
	ofNetwork := round([]float64{0.02, 0.98}, modeMeans, 0.5)
	for _, tc := range []struct {
		logFactors []float32
		corrected  models.Density
		power      float64
	}{{nil, nil, 1 - beta}, {[]float32{3, -2}, nil, 1 - beta}, {[]float32{-2, 3}, m.Large, 1}} {
		blending, q := flat.Blending{Beta: beta, LogFactors: tc.logFactors}, m.Large.Reweigh(tc.logFactors)
		m.Energy = flat.Blend{Network: network, Wall: flat.Base{0, 0, 1, 1, 100}, Mixture: q, Corrected: tc.corrected, Blending: blending}
		m.Blend = &Blend{network, blending, tc.power}
		want := integrate(func(x, y float64) float64 {
			return beta*(ofNetwork(x, y)+*m.LogZ) + tc.power*q.LogDensities([]float64{x, y})[0]
		}, known)
		checkRow(t, m, []float64{known, gap}, 40, want.mean, -want.logZ)
	}
}

// separable is the sum of an energy of each coordinate.
type separable struct {
	dim  int
	each func(x *Node) *Node
}

func (e separable) Dim() int                        { return e.dim }
func (separable) Params() []models.Param            { return nil }
func (e separable) Energy(x *Node, _ []*Node) *Node { return ReduceSum(e.each(x), -1) }

func newStandardNormal(dim int) separable {
	return separable{dim, func(x *Node) *Node { return MulScalar(Square(x), 0.5) }}
}

func TestGapsKeepTheirBounds(t *testing.T) {
	m := withProposal(newStandardNormal(3), []float64{0}, []float64{1})
	m.Domain = domain.New(slices.Repeat([]interval.Interval{{Lo: 0, Hi: math.Inf(1)}}, 3))
	checkRow(t, m, []float64{1, gap, gap}, 40, math.Sqrt(2/math.Pi), 0.5-math.Log(math.Pi/2))
}

// Given such a cell, the Student proposal is several times too wide.
func TestARowFarFromTheProposal(t *testing.T) {
	const dim, far = 13, 30
	m := withProposal(newStandardNormal(dim), []float64{0}, []float64{1})
	checkRow(t, m, append([]float64{far}, repeat(gap, dim-1)...), 30, 0, far*far/2-(dim-1)*math.Log(2*math.Pi)/2)
}

// exp(x − exp(x)) is the skewed density of the logarithm of an exponential number: its integral is 1, and its mean minus Euler's constant.
func TestAnnealedChainsMeasureMeanAndMass(t *testing.T) {
	const dim, euler = 31, 0.5772156649
	p := product(t, of(withProposal(separable{dim, func(x *Node) *Node { return Sub(Exp(x), x) }}, []float64{0}, []float64{1}), 1))
	w := must(p.newGapDensity(append([]float64{0}, repeat(gap, dim-1)...), rng.New(1, rng.Sample, 0, 0)).anneal(t.Context(), 100))
	if w.doubt != "" || w.ess < 50 || !(math.Abs(w.logMass+1) < 4*w.logMassErr) {
		t.Fatalf("log mass %.3f ± %.3f with the ESS %.0f, want −1 and no doubt: %s", w.logMass, w.logMassErr, w.ess, w.doubt)
	}
	var means []float64
	for j := 1; j < dim; j++ {
		means = append(means, stat.Mean(rng.Column(w.states, dim, j), w.shares(dim)))
	}
	checkMean(t, "mean", means, -euler)
}

func TestAnAnswerDependsNeitherOnThreadsNorOnOtherRows(t *testing.T) {
	const dim = 12
	p := product(t, of(withProposal(newStandardNormal(dim), []float64{1}, []float64{1}), 1))
	row, other := append([]float64{0.5}, repeat(gap, dim-1)...), append(repeat(1, dim-2), gap, gap)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	alone := must(p.Fill(t.Context(), [][]float64{nil, row}, FillOptions{}))
	runtime.GOMAXPROCS(4)
	among := must(p.Fill(t.Context(), [][]float64{other, row, row, other}, FillOptions{}))
	if !floats.Equal(alone.Rows[1], among.Rows[1]) {
		t.Errorf("%v alone, and %v among other rows", alone.Rows[1], among.Rows[1])
	}
}
