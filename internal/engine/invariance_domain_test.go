package engine

import (
	"math"
	"math/rand/v2"
	"slices"
	"sort"
	"testing"

	"github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// ripples is Σ x²/4 + 2 sin x. It is neither periodic nor symmetric, so a wrong fold shows.
type ripples struct{ dim int }

func (r ripples) Dim() int             { return r.dim }
func (ripples) Params() []models.Param { return nil }
func (ripples) at(x float64) float64   { return x*x/4 + 2*math.Sin(x) }

func (ripples) Energy(x *graph.Node, _ []*graph.Node) *graph.Node {
	return graph.ReduceSum(graph.Add(graph.MulScalar(graph.Square(x), 0.25), graph.MulScalar(graph.Sin(x), 2)), -1)
}

// factor is an independent part of a rung: one coordinate, or two on a line.
type factor struct {
	at     int // its first coordinate
	within interval.Interval
	line   bool // the next coordinate is 1 − 2x
}

const gridCells = 4000

// table returns the edges of a grid, the distribution function there at β, and log Z.
func (f factor) table(q models.Gaussian, beta float64) (edges, cdf []float64, logZ float64) {
	logDensity := func(j int, x float64) float64 {
		z := (x - q.Mean[j]) / q.Std[j]
		if f.within.Closed() {
			z = 0
		}
		return -beta*ripples{}.at(x) - (1-beta)*z*z/2
	}
	edges, cdf = floats.Span(make([]float64, gridCells+1), max(f.within.Lo, -12), min(f.within.Hi, 12)), make([]float64, gridCells+1)
	for i := range gridCells {
		x, length := (edges[i]+edges[i+1])/2, edges[1]-edges[0]
		sum := logDensity(f.at, x)
		if f.line {
			sum, length = sum+logDensity(f.at+1, 1-2*x), length*math.Sqrt(5)
		}
		cdf[i+1] = cdf[i] + length*math.Exp(sum)
	}
	total := cdf[gridCells]
	floats.Scale(1/total, cdf)
	return edges, cdf, math.Log(total)
}

// interpolate is the piecewise linear function through the points (from, to).
func interpolate(from, to []float64, v float64) float64 {
	i := min(max(sort.SearchFloat64s(from, v), 1), len(from)-1)
	return to[i-1] + (to[i]-to[i-1])*(v-from[i-1])/(from[i]-from[i-1])
}

// domainOf returns the domain of some factors, and a reference that is not centred in it.
func domainOf(factors []factor) (*domain.Domain, models.Gaussian) {
	var intervals []interval.Interval
	for _, f := range factors {
		if intervals = append(intervals, f.within); f.line {
			intervals = append(intervals, interval.Free())
		}
	}
	dim, random := len(intervals), rand.New(rand.NewPCG(3, 4))
	rows, q := make([]float64, 100*dim), models.Gaussian{}
	for row := range slices.Chunk(rows, dim) {
		for _, f := range factors {
			if row[f.at] = random.NormFloat64(); f.line {
				row[f.at+1] = 1 - 2*row[f.at]
			}
		}
	}
	for j := range dim {
		q.Mean, q.Std = append(q.Mean, 0.3), append(q.Std, 1+0.2*float64(j))
	}
	states, _ := domain.Intersect(domain.New(intervals), domain.FindSubspace(rows, dim, datasets.Affine{}).Subspace())
	return states, q
}

// The test of [Invariance] on a torus and on mixed coordinates, whose rungs are tabulated. The ladder also finds their log Z.
func TestScansKeepTheDistributionsOnADomain(t *testing.T) {
	angle := interval.Interval{Lo: -2, Hi: 2*math.Pi - 2, Periodic: true}
	torus := []factor{{at: 0, within: angle}, {at: 1, within: interval.Interval{Lo: -1.5, Hi: 0.5, Periodic: true}}}
	mixed := []factor{{at: 0, within: angle}, {at: 1, within: interval.Interval{Lo: -1, Hi: 0.5}}, {at: 2, within: interval.Interval{Lo: -1, Hi: math.Inf(1)}},
		{at: 3, within: interval.Interval{Lo: math.Inf(-1), Hi: -1.5}}, {at: 4, within: interval.Free(), line: true}}
	// Twelve steps take two programs, between which the gradient is kept.
	mala := samplers.Config{Kind: "mala", Steps: 12, StepSize: schedules.Constant(0.3), AcceptTarget: new(0.0)}
	hmc := samplers.Config{Kind: "hmc", Steps: 1, LeapfrogSteps: 4, StepSize: schedules.Constant(0.3), AcceptTarget: new(0.0), Mass: samplers.Mass{1, 2, 1, 0.5, 1, 3}}
	const ladders, scans = 4000, 6
	betas := []float64{0, 0.15, 0.5, 1}
	for name, tc := range map[string]struct {
		factors []factor
		sampler samplers.Config
	}{"mala on a torus": {torus, mala}, "mala on mixed coordinates": {mixed, mala}, "hmc on mixed coordinates": {mixed, hmc}} {
		t.Run(name, func(t *testing.T) {
			testutil.Chains(t, func(t *testing.T, b *backend.Backend) {
				states, q := domainOf(tc.factors)
				dim, random, logZ := q.Dim(), rand.New(rand.NewPCG(1, 2)), 0.0
				rows := make([]float32, len(betas)*ladders*dim)
				for k, beta := range betas {
					for _, f := range tc.factors {
						edges, cdf, own := f.table(q, beta)
						if beta == 1 {
							logZ += own
						}
						for row := range slices.Chunk(rows[k*ladders*dim:][:ladders*dim], dim) {
							if row[f.at] = float32(interpolate(cdf, edges, random.Float64())); f.line {
								row[f.at+1] = 1 - 2*row[f.at]
							}
						}
					}
				}
				s, err := NewSampler(b, SamplerConfig{
					Spec:      Spec{Network: ripples{dim}, Reference: &q, Domain: states, Rungs: len(betas), Chains: ladders, Sampler: tc.sampler.WithDefaults(), Seed: 1},
					Tempering: tempering.Config{Rungs: len(betas), Chains: ladders, Ladder: "fixed", Betas: betas}.WithDefaults()})
				if err != nil {
					t.Fatal(err)
				}
				defer s.Close()
				if err := s.StartAt(nil, Adapted{}, rows); err != nil {
					t.Fatal(err)
				}
				round, err := s.Round(t.Context(), RoundOptions{Scans: scans})
				if err != nil {
					t.Fatal(err)
				}
				if slices.Min(round.Accept) < 0.3 || math.Abs(round.LogZ.Bridge-logZ) > 0.05 { // four standard errors
					t.Errorf("acceptance %.2f and log Z %.3f, want chains that move, and %.3f", round.Accept, round.LogZ.Bridge, logZ)
				}
				if rows, err = s.Chains(); err != nil {
					t.Fatal(err)
				}
				for k, beta := range betas {
					for _, f := range tc.factors {
						var values []float64
						for row := range slices.Chunk(backend.To64(rows[k*ladders*dim:][:ladders*dim]), dim) {
							if values = append(values, row[f.at]); row[f.at] < f.within.Lo || row[f.at] > f.within.Hi || !states.InSubspace(row) {
								t.Fatalf("β = %g: the state %v is outside of the domain", beta, row)
							}
						}
						edges, cdf, _ := f.table(q, beta)
						_, p := diagnostics.KolmogorovSmirnov(values, func(v float64) float64 { return interpolate(edges, cdf, v) })
						if p < invarianceLevel/float64(len(betas)*len(tc.factors)) {
							t.Errorf("β = %g, coordinate %d: p = %.2g", beta, f.at, p)
						}
					}
				}
			})
		})
	}
}

// A mixture that is restricted to a domain must be normalised there, and its draws must have its density, or log Z would be wrong. Much of
// this one lies beyond the bounds.
func TestALadderFromARestrictedMixtureFindsLogZ(t *testing.T) {
	line, bounded := factor{at: 0, within: interval.Free(), line: true}, factor{at: 2, within: interval.Interval{Lo: -1, Hi: 4}}
	const ladders, scans = 2000, 30
	betas := []float64{0, 0.15, 0.5, 1}
	testutil.Chains(t, func(t *testing.T, b *backend.Backend) {
		states, fallback := domainOf([]factor{line, bounded})
		in := states.Coordinates([]float64{1, 2, 1})
		q := &models.NormalMixture{Weights: []float64{0.5, 0.5}, Means: [][]float64{{-1, -1}, {1, 3}}, Factors: [][]float64{{1, 0, 0.3, 1}, {1, 0, 0, 1.5}},
			Widths: []float64{1}, Shares: []float64{1}}
		s, err := NewSampler(b, SamplerConfig{
			Spec: Spec{Network: ripples{3}, Reference: states.RestrictMixture(q, in, fallback), Spread: &fallback, Domain: states, Rungs: len(betas), Chains: ladders, Seed: 1,
				Sampler: samplers.Config{Kind: "mala", Steps: 4, StepSize: schedules.Constant(0.05), AcceptTarget: new(0.0)}.WithDefaults()},
			Tempering: tempering.Config{Rungs: len(betas), Chains: ladders, Ladder: "fixed", Betas: betas}.WithDefaults()})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		if err := s.StartAt(nil, Adapted{}, slices.Repeat([]float32{0, 1, 3}, len(betas)*ladders)); err != nil {
			t.Fatal(err)
		}
		var round *tempering.Round
		for range 2 { // The first is the burn-in.
			if round, err = s.Round(t.Context(), RoundOptions{Scans: scans}); err != nil {
				t.Fatal(err)
			}
		}
		rows, err := s.Chains()
		if err != nil {
			t.Fatal(err)
		}
		logZ := 0.0
		for _, f := range []factor{line, bounded} {
			var values []float64
			for row := range slices.Chunk(backend.To64(rows[len(rows)-3*ladders:]), 3) {
				if values = append(values, row[f.at]); states.Outside(row) >= 0 || !states.InSubspace(row) {
					t.Fatalf("the state %v is outside of the domain", row)
				}
			}
			edges, cdf, own := f.table(fallback, 1)
			logZ += own
			if _, p := diagnostics.KolmogorovSmirnov(values, func(v float64) float64 { return interpolate(edges, cdf, v) }); p < invarianceLevel/4 {
				t.Errorf("coordinate %d: p = %.2g", f.at, p)
			}
		}
		if math.Abs(round.LogZ.Bridge-logZ) > 0.03 {
			t.Errorf("log Z %.3f, want %.3f", round.LogZ.Bridge, logZ)
		}
	})
}
