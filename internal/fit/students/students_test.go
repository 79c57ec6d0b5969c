package students

import (
	"math"
	"slices"
	"testing"

	"github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/stat/distmv"
	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// newExamples returns mixtures of two components in two coordinates, far from the origin.
func newExamples() map[string]*Mixture {
	p := Parameters{Dim: 2, Columns: []int{0, 1}, LogWeights: []float64{math.Log(0.25), math.Log(0.75)}, Degrees: []float64{1.5, 40},
		Means: []float64{100, -3, 102, 1}, Whitenings: []float32{2, -1, 0.5, 1, 3, 4}}
	diagonal, ofColumns, normal := p, p, p
	normal.Degrees = []float64{12_000, 12_000}
	diagonal.Whitenings = []float32{2, 0.5, 1, 4}
	ofColumns.Dim, ofColumns.Columns = 3, []int{0, 2}
	return map[string]*Mixture{"full": New(p), "diagonal": New(diagonal), "two of three columns": New(ofColumns), "nearly normal": New(normal)}
}

// invertPrecision returns the scale matrix of a component.
func invertPrecision(t *testing.T, q *Mixture, k int) *mat.SymDense {
	t.Helper()
	var w mat.Matrix = mat.NewDiagDense(2, q.unpackWhitening(k)[:2])
	if !q.isDiagonal() {
		w = mat.NewDense(2, 2, q.unpackWhitening(k))
	}
	var precision, scale mat.Dense
	precision.Mul(w.T(), w)
	if err := scale.Inverse(&precision); err != nil {
		t.Fatal(err)
	}
	return mat.NewSymDense(2, scale.RawMatrix().Data)
}

// asEnergy lets a test evaluate the graph of a mixture.
type asEnergy struct{ q *Mixture }

func (e asEnergy) Dim() int                                          { return e.q.Dim }
func (asEnergy) Params() []models.Param                              { return nil }
func (e asEnergy) Energy(x *graph.Node, _ []*graph.Node) *graph.Node { return e.q.LogDensity(x) }

func TestTheDensityIsThatOfGonum(t *testing.T) {
	for name, q := range newExamples() {
		var states, want []float64
		for _, u := range [][]float64{{100, -3}, {101, 0}, {102.5, 0.5}, {-5000, 300}} {
			state, terms := slices.Repeat([]float64{7}, q.Dim), slices.Clone(q.LogWeights)
			state[q.Columns[0]], state[q.Columns[1]] = u[0], u[1]
			for k := range terms {
				one, _ := distmv.NewStudentsT(q.mean(k), invertPrecision(t, q, k), q.Degrees[k], nil)
				terms[k] += one.LogProb(u)
			}
			states, want = append(states, state...), append(want, floats.LogSumExp(terms))
		}
		inGraph, err := flat.Evaluate(asEnergy{q}, nil, states)
		if onHost := q.LogDensities(states); err != nil || !floats.EqualApprox(onHost, want, 1e-5) || !floats.EqualApprox(inGraph, want, 1e-5) {
			t.Errorf("%s: %v on the host and %v in a graph (%v), want %v", name, onHost, inGraph, err, want)
		}
	}
}

func TestFactorsGiveTheMixtureOfOtherWeights(t *testing.T) {
	logFactors := []float32{4, -1.5}
	for name, q := range newExamples() {
		p := q.Parameters
		p.LogWeights = []float64{math.Log(0.25) + 4, math.Log(0.75) - 1.5}
		states := slices.Concat(slices.Repeat([]float64{100}, q.Dim), slices.Repeat([]float64{1}, q.Dim))
		states[q.Columns[1]], states[q.Dim] = -3, 102
		before, want, reweighed := q.LogDensities(states), New(p).LogDensities(states), q.Reweigh(logFactors)
		inGraph, err := flat.Evaluate(asEnergy{reweighed}, nil, states)
		for _, got := range [][]float64{inGraph, reweighed.LogDensities(states), reweighed.LogDensitiesOf(q.Locate(states))} {
			if err != nil || !floats.EqualApprox(got, want, 1e-5) {
				t.Errorf("%s: %v (%v), want %v", name, got, err, want)
			}
		}
		if after := q.LogDensities(states); !slices.Equal(after, before) {
			t.Errorf("%s: the mixture has changed from %v to %v", name, before, after)
		}
	}
}

// Large matrices are multiplied in stripes, and few degrees of freedom have a formula of their own.
func TestTheGraphOfALargeMixtureAgreesWithTheHost(t *testing.T) {
	const components, rank, dim = 80, 50, 52
	stream := rng.New(1, rng.Dataset, 0, 0)
	p := Parameters{Dim: dim, LogWeights: stream.Normals(components), Degrees: slices.Repeat([]float64{2, 12}, components/2), Means: stream.Normals(components * rank)}
	for i := range components * rank {
		row := stream.Normals(i%rank + 1)
		row[i%rank] = 10
		floats.Scale(0.1, row)
		if p.Whitenings = append(p.Whitenings, backend.To32(row)...); i < rank {
			p.Columns = append(p.Columns, i+1+min(1, i/20))
		}
	}
	q, states := New(p), stream.Normals(5*dim)
	inGraph, err := flat.Evaluate(asEnergy{q}, nil, states)
	if want := q.LogDensities(states); err != nil || len(q.listStripes()) != 3 || !floats.EqualApprox(inGraph, want, 1e-5) {
		t.Errorf("%v in %d stripes (%v), want %v in 3", inGraph, len(q.listStripes()), err, want)
	}
}

// A linear function of a Student vector has a Student distribution with the same degrees of freedom.
func TestDrawsFollowTheDensity(t *testing.T) {
	for name, q := range newExamples() {
		draws, components := q.Draw(rng.New(1, rng.Sample, 0, 0), 20_000)
		along := mat.NewVecDense(2, []float64{1, -2})
		var values []float64
		for u := range slices.Chunk(draws, 2) {
			values = append(values, floats.Dot(u, along.RawVector().Data))
		}
		var marginals []distuv.StudentsT
		for k, degrees := range q.Degrees {
			marginals = append(marginals, distuv.StudentsT{Mu: floats.Dot(q.mean(k), along.RawVector().Data), Sigma: math.Sqrt(mat.Inner(along, invertPrecision(t, q, k), along)), Nu: degrees})
		}
		_, p := diagnostics.KolmogorovSmirnov(values, func(v float64) float64 { return 0.25*marginals[0].CDF(v) + 0.75*marginals[1].CDF(v) })
		if p < 0.001 {
			t.Errorf("%s: p = %.2g", name, p)
		}
		if _, p := diagnostics.KolmogorovSmirnov(values[:slices.Index(components, 1)], marginals[0].CDF); p < 0.001 || !slices.IsSorted(components) {
			t.Errorf("%s: p = %.2g for the draws of the first component, which must come first", name, p)
		}
	}
}

func TestStoredNumbersKeepTheirMeaning(t *testing.T) {
	// A standard Cauchy distribution in the second of three columns, moved by 5 and narrowed by 2.
	q, err := Parse([]float32{1, 1, 1, 0, 1, 5, 2}, 3)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := q.LogDensities([]float64{9, 5.5, 9})[0], math.Log(1/math.Pi); math.Abs(got-want) > 1e-6 {
		t.Errorf("log q = %g, want %g", got, want)
	}
}

func FuzzParse(f *testing.F) {
	for _, q := range newExamples() {
		f.Add(uint8(0), q.Numbers()[0], uint8(0), uint8(q.Dim))
		f.Add(uint8(1), float32(-1), uint8(3), uint8(q.Dim))
		f.Add(uint8(10), float32(math.Inf(1)), uint8(0), uint8(q.Dim))
	}
	f.Fuzz(func(t *testing.T, at uint8, value float32, dropped, dim uint8) {
		numbers := newExamples()["full"].Numbers()
		numbers[int(at)%len(numbers)] = value
		numbers = numbers[:max(1, len(numbers)-int(dropped))]
		q, err := Parse(numbers, int(dim))
		if err != nil {
			return
		}
		again, err := Parse(q.Numbers(), int(dim))
		if err != nil || !slices.Equal(again.Numbers(), q.Numbers()) || len(q.LogDensities(make([]float64, dim))) != 1 {
			t.Errorf("%v does not survive being stored: %v", numbers, err)
		}
	})
}

func TestScaleChangesOnlyTheMass(t *testing.T) {
	q := newExamples()["full"]
	state := backend.Single([]float64{101, 0})
	if scaled := q.Scale(3); math.Abs(scaled.LogMass()-3) > 1e-6 || math.Abs(scaled.LogDensities(state)[0]-q.LogDensities(state)[0]-3) > 1e-5 {
		t.Errorf("log mass %g, want 3", scaled.LogMass())
	}
}
