package students

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// newScattered returns three components with random parameters in five of six columns.
func newScattered(isDiagonal bool) *Mixture {
	const rank = 5
	stream := rng.New(1, rng.Sample, 0, 0)
	var parts []Parameters
	for _, degrees := range []float64{2, 9, 300} {
		factor := make([]float64, rank*rank)
		for i := range rank {
			copy(factor[i*rank:], stream.Normals(i))
			factor[i*rank+i] = 0.5 + stream.Float64()
		}
		if isDiagonal {
			factor = rng.Column(factor, rank+1, 0)
		}
		parts = append(parts, Around(stream.Normals(rank), factor, degrees))
	}
	p := Join(parts, []float64{0.2, 0.3, 0.5}).Parameters
	p.Dim, p.Columns = 6, []int{0, 1, 3, 4, 5}
	return New(p)
}

// The result is normalised by its form, so its weights are the marginal density if it has the values of the whole mixture.
func TestAConditionedMixtureIsTheWholeOneAsAFunctionOfTheGaps(t *testing.T) {
	for _, isDiagonal := range []bool{false, true} {
		q, stream := newScattered(isDiagonal), rng.New(2, rng.Sample, 0, 0)
		for _, gaps := range [][]int{{3}, {0, 5}, {1, 3, 4}, {0, 1, 3, 4, 5}} {
			for _, scale := range []float64{1, 1000} {
				state := floats.ScaleTo(make([]float64, q.Dim), scale, stream.Normals(q.Dim))
				known := slices.Clone(state)
				for _, j := range gaps {
					known[j] = math.NaN()
				}
				got, want := New(q.Given(known)).LogDensities(rng.Rows(state, 1, gaps))[0], q.LogDensities(state)[0]
				if !(math.Abs(got-want) < 1e-4) {
					t.Errorf("diagonal %t, gaps %v, scale %g: %g, want %g", isDiagonal, gaps, scale, got, want)
				}
			}
		}
	}
}

// In float32 the precision of such columns would have no digit left.
func TestNearlyEqualColumnsAreConditionedExactly(t *testing.T) {
	const narrow, degrees = 1.0 / 8192, 5
	q := New(Around([]float64{0, 0}, []float64{1, 0, 1, narrow}, degrees))
	state := []float64{2, math.NaN()}
	given := q.Given(state)
	mean, factor := given.Component(0)
	logMarginal := math.Log(8/(3*math.Pi*math.Sqrt(5))) - 3*math.Log(1+4.0/5) // Student's density with 5 degrees at 2
	got := []float64{mean[0], factor[0] / narrow, given.Degrees[0], given.LogMass(), q.MeasureKnown(0, state)}
	if want := []float64{2, math.Sqrt(9.0 / 6), 6, logMarginal, 4}; !floats.EqualApprox(got, want, 1e-6) {
		t.Errorf("mean, width, degrees, log mass and square %g, want %g", got, want)
	}
}

func TestMirroredDrawsHaveTheMeanExactly(t *testing.T) {
	q := Join([]Parameters{Around([]float64{1, 2}, []float64{1, 0, 3, 1}, 3), Around([]float64{-3, 6}, []float64{2, 2}, 9)}, []float64{0.75, 0.25})
	draws := q.DrawMirrored(rng.New(1, rng.Sample, 0, 0), 40)
	means := []float64{floats.Sum(rng.Column(draws, 2, 0)) / 40, floats.Sum(rng.Column(draws, 2, 1)) / 40}
	if !floats.EqualApprox(means, []float64{0, 3}, 1e-12) || len(slices.Compact(slices.Sorted(slices.Values(draws)))) != 2*40 {
		t.Errorf("means %g, want 0 and 3 of 40 different draws", means)
	}
}

func TestScoresAgreeWithDifferences(t *testing.T) {
	const step = 0.01
	for _, isDiagonal := range []bool{false, true} {
		q := newScattered(isDiagonal)
		states := rng.New(3, rng.Sample, 0, 0).Normals(4 * q.Dim)
		_, scores := q.PrepareScores()(states)
		for at, score := range scores {
			up := slices.Clone(states[at/len(q.Columns)*q.Dim:][:q.Dim])
			down, j := slices.Clone(up), q.Columns[at%len(q.Columns)]
			up[j], down[j] = up[j]+step, down[j]-step
			if want := (q.LogDensities(up)[0] - q.LogDensities(down)[0]) / (2 * step); !(math.Abs(score-want) < 0.01*(1+math.Abs(want))) {
				t.Errorf("diagonal %t, score %d: %g, want %g", isDiagonal, at, score, want)
			}
		}
	}
}
