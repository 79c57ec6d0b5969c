package em

import (
	"math"
	"reflect"
	"runtime"
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/stat"
	"gonum.org/v1/gonum/stat/distmv"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

const testDim = 19 // more than a stripe of the products, and no multiple of a vector's length

// drawTwoModes returns correlated rows. The odd ones have another mean, and are narrower by a factor.
func drawTwoModes(n int, factor float64) []float64 {
	rows := rng.New(1, rng.Sample, 0, 0).Normals(n * testDim)
	for i := range n {
		row := rows[i*testDim:][:testDim]
		floats.AddConst(0.5*row[0], row[1:])
		if i%2 == 1 {
			floats.Scale(1/factor, row)
			floats.AddConst(5, row)
		}
	}
	return rows
}

// A step is worked out by its textbook formulas with gonum, in float64. The rows fill two parts.
func TestAStepIsItsFormula(t *testing.T) {
	const n, k = partRows + 301, 4
	for _, tc := range []struct {
		name      string
		diagonal  bool
		residual  float64 // the deviation of the second column, given the first
		tolerance float64
	}{
		{"full", false, 1, 1e-4},
		{"diagonal", true, 1, 1e-4},
		{"two columns nearly determine each other", false, 2 * Narrowest, 5e-3},
	} {
		rows := drawTwoModes(n, 2)
		for row := range slices.Chunk(rows, testDim) {
			row[1] = row[0] + tc.residual*(row[1]-row[0])
		}
		start := KMeans(rows, testDim, k, tc.diagonal, rng.New(1, rng.Split, 0, 0))
		start.Tails = Heavy()
		from := start.Improved(rows, Options{Iterations: 2})
		logs, masses, pulls := expectByFormula(t, from, rows)
		if want := stat.Mean(logs, nil); math.Abs(from.Likelihood-want) > tc.tolerance {
			t.Errorf("%s: likelihood %g, want %g", tc.name, from.Likelihood, want)
		}
		if got := from.Distances(rows).LogDensity(from.Tails); floats.Distance(got, logs, math.Inf(1)) > 10*tc.tolerance {
			t.Errorf("%s: log densities are off by up to %g", tc.name, floats.Distance(got, logs, math.Inf(1)))
		}
		next := from.Improved(rows, Options{Iterations: 1})
		for c := range k {
			mean, covariance, apart := make([]float64, testDim), mat.NewSymDense(testDim, nil), make([]float64, testDim)
			for i, pull := range pulls[c] {
				floats.AddScaled(mean, pull/floats.Sum(pulls[c]), rows[i*testDim:][:testDim])
			}
			count := floats.Sum(masses[c])
			for i, pull := range pulls[c] {
				covariance.SymRankOne(covariance, pull/count, mat.NewVecDense(testDim, floats.SubTo(apart, rows[i*testDim:][:testDim], mean)))
			}
			for i := range testDim {
				covariance.SetSym(i, i, covariance.At(i, i)+Narrowest*Narrowest)
				for j := 0; j < i && tc.diagonal; j++ {
					covariance.SetSym(i, j, 0)
				}
			}
			want, _ := distmv.NewNormal(mean, covariance, nil)
			kl := distmv.KullbackLeibler{}.DistNormal(want, makeNormal(t, next, c, 1))
			if weight := (count + 1) / (n + k); kl > tc.tolerance || math.Abs(next.Weights[c]-weight) > tc.tolerance/10 {
				t.Errorf("%s: component %d is off by %g nats, and has the weight %g, want %g", tc.name, c, kl, next.Weights[c], weight)
			}
		}
	}
}

// makeNormal returns component c at a width.
func makeNormal(t *testing.T, m *Mixture, c int, width float64) *distmv.Normal {
	var factor mat.Matrix
	if m.Diagonal {
		factor = mat.NewDiagDense(m.Dim, m.Factors[c])
	} else {
		factor = mat.NewDense(m.Dim, m.Dim, m.Factors[c])
	}
	var covariance mat.SymDense
	covariance.SymOuterK(width*width, factor)
	normal, ok := distmv.NewNormal(m.Means[c], &covariance, nil)
	if !ok {
		t.Fatalf("component %d is singular", c)
	}
	return normal
}

// expectByFormula returns the log density of each row, and the masses and pulls, [K][n].
func expectByFormula(t *testing.T, m *Mixture, rows []float64) (logs []float64, masses, pulls [][]float64) {
	n, widths := len(rows)/m.Dim, m.Tails.Widths
	terms := make([][]float64, n)
	for c, weight := range m.Weights {
		for w, width := range widths {
			normal := makeNormal(t, m, c, width)
			for i := range terms {
				terms[i] = append(terms[i], math.Log(weight*m.Tails.Shares[w])+normal.LogProb(rows[i*m.Dim:][:m.Dim]))
			}
		}
		masses, pulls = append(masses, make([]float64, n)), append(pulls, make([]float64, n))
	}
	for i, own := range terms {
		logs = append(logs, floats.LogSumExp(own))
		for at, term := range own {
			c, width, mass := at/len(widths), widths[at%len(widths)], math.Exp(term-logs[i])
			masses[c][i] += mass
			pulls[c][i] += mass / (width * width)
		}
	}
	return logs, masses, pulls
}

func TestDiscreteColumnsMultiplyTheDensity(t *testing.T) {
	const n = partRows + 50
	rows, values := drawTwoModes(n, 2), []int{}
	for i := range n {
		values = append(values, i%2, (i%2+i%3)%3)
	}
	columns := []categorical.Column{{At: testDim, Values: 2, Indexed: true}, {At: testDim + 1, Values: 3, Indexed: true}}
	m := KMeans(rows, testDim, 5, false, rng.New(1, rng.Split, 0, 0))
	m.Discrete = categorical.NewTree(testDim+2, columns, values).Select(make([]int, 5))
	m = m.WithValues(values).Improved(rows, Options{Iterations: 3, DiscretePrior: 1})
	logs, masses, _ := expectByFormula(t, m, rows)
	discrete := make([]float64, 5)
	for i := range logs {
		m.Discrete.LogProbs(discrete, values[2*i:][:2])
		mean := 0.0
		for c, own := range masses {
			mean += own[i] * math.Exp(discrete[c])
		}
		logs[i] += math.Log(mean)
	}
	if want := stat.Mean(logs, nil); math.Abs(m.Likelihood-want) > 1e-4 {
		t.Errorf("likelihood %g, want %g", m.Likelihood, want)
	}
}

func TestATypoChangesNoOtherDensity(t *testing.T) {
	rows := drawTwoModes(200, 2)
	m := KMeans(rows, testDim, 4, false, rng.New(1, rng.Split, 0, 0)).Improved(rows, Options{Shrink: 5, Iterations: 3}).For(rows, Heavy())
	want := m.Distances(rows).LogDensity(Heavy())
	rows[0] = 1e300
	got := m.Distances(rows).LogDensity(Heavy())
	if !slices.Equal(got[1:], want[1:]) || !(got[0] < -1e9) || math.IsInf(got[0], 0) {
		t.Errorf("the typo has the log density %g, want a very low finite one, and the same as before for the others", got[0])
	}
}

// The device here is much less precise than a real one.
func TestBitsDependOnNeitherDeviceNorThreads(t *testing.T) {
	rows, calls := drawTwoModes(2*partRows+9, 2), 0
	sloppy := func(rows dense.Rows, means, whitenings [][]float64) []float32 {
		squares := make([]float32, rows.Len()*len(means))
		(&Mixture{Dim: testDim}).prepareDistances(means, whitenings).SquaresOfRows(squares, rows)
		for i := range squares {
			squares[i] *= 1 + 0.002*float32(i%7-3)
		}
		calls++
		return squares
	}
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for _, k := range []int{5, 12} { // without a shortlist, and with one
		fit := func(threads int, device Device) *Mixture {
			runtime.GOMAXPROCS(threads)
			m := KMeans(rows, testDim, k, false, rng.New(1, rng.Split, 0, 0)).WithStudents(rows, device)
			return m.Improved(rows, Options{Shrink: 5, Iterations: 10, Sparse: true})
		}
		want, got := fit(1, nil), fit(3, sloppy)
		if calls == 0 || got.Likelihood != want.Likelihood || !reflect.DeepEqual(got.Factors, want.Factors) || !reflect.DeepEqual(got.students, want.students) {
			t.Errorf("%d components: likelihood %v after %d calls of the device, want %v and the same parameters", k, got.Likelihood, calls, want.Likelihood)
		}
	}
}

func TestShrinkageKeepsANarrowComponentNarrow(t *testing.T) {
	rows := drawTwoModes(1000, 20)
	m := KMeans(rows, testDim, 2, false, rng.New(1, rng.Split, 0, 0)).Improved(rows, Options{Shrink: 500, KeepSizes: true, Iterations: 3})
	if std := min(m.Factors[0][0], m.Factors[1][0]); math.Abs(20*std-1) > 0.1 {
		t.Errorf("standard deviation %g, want 0.05", std)
	}
}
