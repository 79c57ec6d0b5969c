package mixturefit

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// newHeavyTails returns k well separated components with 4 degrees of freedom, whose columns have very different units.
func newHeavyTails(k, dim int) *students.Mixture {
	p, z := students.Parameters{Dim: dim}, rng.New(1, rng.Sample, 0, 0)
	for j := range dim {
		p.Columns = append(p.Columns, j)
	}
	for range k {
		p.LogWeights, p.Degrees = append(p.LogWeights, -math.Log(float64(k))), append(p.Degrees, 4)
		for j := range dim {
			unit := math.Pow(10, float64(j%5-2))
			p.Means, p.Whitenings = append(p.Means, unit*(100+5*z.Normal())), append(p.Whitenings, float32((1+z.Float64())/unit))
		}
	}
	return students.New(p)
}

// A fit costs half a nat for each parameter, over the rows.
func TestStudentFitsFindHeavyTails(t *testing.T) {
	const dim, n = 6, 4000
	for _, k := range []int{1, 5} {
		truth := newHeavyTails(k, dim)
		rows, _ := truth.Draw(rng.New(2, rng.Sample, 0, 0), n)
		test, _ := truth.Draw(rng.New(3, rng.Sample, 0, 0), 5*n)
		small, _, err := Fit(rows, dim, Options{Components: 1, Plain: true})
		if err != nil {
			t.Fatal(err)
		}
		fit := map[bool]func() (*students.Mixture, error){
			true:  func() (*students.Mixture, error) { return FitStudent(rows, dim, small, Options{Plain: true}) },
			false: func() (*students.Mixture, error) { return FitStudents(rows, dim, small, Options{Plain: true}) },
		}[k == 1]
		q, err := fit()
		if err != nil {
			t.Fatal(err)
		}
		kl := (floats.Sum(truth.LogDensities(test)) - floats.Sum(q.LogDensities(test))) / (5 * n)
		if limit := 0.05 + float64(k*dim*(dim+3))/2/n; math.Abs(kl) > limit || math.Abs(q.LogMass()) > 1e-5 || q.Components() > countStudents(n, dim)+1 {
			t.Errorf("%d components: KL %.3f with %d components and the log mass %g, want at most %.3f", k, kl, q.Components(), q.LogMass(), limit)
		}
	}
}

// drawBentRows returns n rows [n·dim] of a standard normal distribution in which the second and the fourth column are shifted by a cosine
// of the column before them. A shift keeps the entropy.
func drawBentRows(seed uint64, n, dim int) []float64 {
	rows := rng.New(seed, rng.Sample, 0, 0).Normals(n * dim)
	for row := range slices.Chunk(rows, dim) {
		row[1] += 2 * math.Cos(1.2*row[0])
		row[3] += 2 * math.Cos(1.2*row[2])
	}
	return rows
}

// In many columns, the clusters along a curve pay only with a strong shrinkage.
func TestTheLargeMixtureFollowsCurvesAmongManyColumns(t *testing.T) {
	const dim, n = 32, 4000
	test := drawBentRows(100, n, dim)
	// The shift is uncorrelated with its column and has the variance 2(1 − exp(−1.44))², so one Gaussian has this KL divergence.
	ofGaussian := math.Log1p(2 * math.Pow(1-math.Exp(-1.44), 2))
	entropy := dim * math.Log(2*math.Pi*math.E) / 2
	for seed := range uint64(3) {
		rows := drawBentRows(seed, n, dim)
		small, _, err := Fit(rows, dim, Options{Components: 1, Plain: true})
		if err != nil {
			t.Fatal(err)
		}
		q, err := FitStudents(rows, dim, small, Options{Plain: true})
		if err != nil {
			t.Fatal(err)
		}
		if kl := -floats.Sum(q.LogDensities(test))/n - entropy; kl > ofGaussian {
			t.Errorf("seed %d: KL %.3f with %d components, want less than the %.3f of the best Gaussian", seed, kl, q.Components(), ofGaussian)
		}
	}
}

func TestCopiesAndOutliersLeaveTheLargeMixtureFinite(t *testing.T) {
	const dim = 3
	rows := slices.Repeat(rng.New(1, rng.Sample, 0, 0).Normals(30*dim), 10)
	rows[0] = 1e8
	small, _, err := Fit(rows, dim, Options{Plain: true})
	if err != nil {
		t.Fatal(err)
	}
	q, err := FitStudents(rows, dim, small, Options{Plain: true})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := students.Parse(q.Numbers(), dim); err != nil || math.IsInf(floats.Sum(q.LogDensities(rows)), 0) {
		t.Errorf("%v, want a mixture with a density at all rows", err)
	}
}

// A full covariance would cost dim²/4n = 3.75 nats, and a diagonal one costs dim/n.
func TestIndependentColumnsCostNoFullCovariance(t *testing.T) {
	const dim, n = 150, 1500
	rows, test := rng.New(1, rng.Sample, 0, 0).Normals(n*dim), rng.New(2, rng.Sample, 0, 0).Normals(n*dim)
	small, _, err := Fit(rows, dim, Options{Components: 2, Plain: true})
	if err != nil {
		t.Fatal(err)
	}
	q, err := FitStudents(rows, dim, small, Options{Plain: true})
	if err != nil {
		t.Fatal(err)
	}
	ofTruth := floats.Dot(test, test)/2/n + dim*math.Log(2*math.Pi)/2
	if kl := -floats.Sum(q.LogDensities(test))/n - ofTruth; kl > 1.5*dim/n {
		t.Errorf("KL %.3f, want about the %.3f of a diagonal Gaussian", kl, float64(dim)/n)
	}
}
