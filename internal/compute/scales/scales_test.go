package scales

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/stat"
	"gonum.org/v1/gonum/stat/distmv"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

const dim, noise = 4, 0.5

// example has two sets with random axes, and two components in each.
func example() *Mixture {
	z := rng.New(1, rng.Dataset, 0, 0)
	var sets []Set
	for _, weights := range [][]float64{{0.1, 0.2}, {0.4, 0.3}} {
		var qr mat.QR
		var axes mat.Dense
		qr.Factorize(mat.NewDense(dim, dim, z.Normals(dim*dim)))
		qr.QTo(&axes)
		variances := z.Normals(2 * dim)
		floats.Mul(variances, variances)
		sets = append(sets, Set{z.Normals(dim), axes.RawMatrix().Data, weights, z.Normals(2 * dim), variances})
	}
	return New(noise, sets)
}

// logMarginal is the log density of the first coordinates, by gonum's normal distributions.
func logMarginal(q *Mixture, y []float64) float64 {
	var terms []float64
	for _, set := range q.Sets {
		axes := mat.NewDense(dim, dim, set.Axes)
		for s, weight := range set.Weights {
			var mean mat.VecDense
			var covariance mat.Dense
			mean.MulVec(axes.T(), mat.NewVecDense(dim, set.Means[s*dim:][:dim]))
			mean.AddVec(&mean, mat.NewVecDense(dim, set.Centre))
			variances := slices.Clone(set.Variances[s*dim:][:dim])
			floats.AddConst(noise*noise, variances)
			covariance.Product(axes.T(), mat.NewDiagDense(dim, variances), axes)
			normal, _ := distmv.NewNormal(mean.RawVector().Data[:len(y)], mat.NewSymDense(dim, covariance.RawMatrix().Data).SliceSym(0, len(y)), nil)
			terms = append(terms, math.Log(weight)+normal.LogProb(y))
		}
	}
	return floats.LogSumExp(terms)
}

func TestDensitiesAreThoseOfNormalDistributions(t *testing.T) {
	q, rows := example(), rng.New(2, rng.Dataset, 0, 0).Normals((BlockRows+3)*dim)
	gaps, z := q.WithGaps([]int{2, 3}), rng.New(3, rng.Dataset, 0, 0)
	for i, got := range q.LogDensities(single(rows)) {
		y := rows[i*dim:][:dim]
		if want := logMarginal(q, y); math.Abs(got-want) > 1e-4 || math.Abs(q.LogProb(y)-want) > 1e-10 {
			t.Fatalf("row %d: %g and %g, want %g", i, got, q.LogProb(y), want)
		}
		if got, want := gaps.Draw(nil, y, z), logMarginal(q, y[:2]); math.Abs(got-want) > 1e-10 {
			t.Fatalf("row %d: the known pixels have %g, want %g", i, got, want)
		}
	}
}

// Drawing some pixels again given the others keeps the moments, and denoising takes away the variance of the noise.
func TestDrawsHaveTheMoments(t *testing.T) {
	const n, tolerance = 40_000, 0.12 // six standard errors of the largest covariance
	q, z := example(), rng.New(2, rng.Dataset, 0, 0)
	mean, covariance := q.Moments()
	check := func(name string, rows []float64, less float64) {
		images := mat.NewDense(n, dim, rows)
		var got mat.SymDense
		stat.CovarianceMatrix(&got, images, nil)
		for j := range dim {
			got.SetSym(j, j, got.At(j, j)+less)
			if m := stat.Mean(mat.Col(nil, j, images), nil); math.Abs(m-mean[j]) > tolerance/2 {
				t.Errorf("%s: mean %d is %g, want %g", name, j, m, mean[j])
			}
		}
		got.ScaleSym(-1, &got)
		if got.AddSym(&got, covariance); max(mat.Max(&got), -mat.Min(&got)) > tolerance {
			t.Errorf("%s: the covariance is off by\n%.3f", name, mat.Formatted(&got))
		}
	}
	rows, gaps := make([]float64, n*dim), q.WithGaps([]int{0, 3})
	for image := range slices.Chunk(rows, dim) {
		q.Draw(z.Float64, z.Normal, image)
	}
	check("draws", rows, 0)
	for image := range slices.Chunk(rows, dim) {
		gaps.Draw(image, slices.Clone(image), z)
	}
	check("gaps", rows, 0)
	q.Denoise(rows, func(int) *rng.Stream { return z })
	check("denoised", rows, noise*noise)
}

func TestTheMeanOfTheCleanImageIsTweedies(t *testing.T) {
	const step = 1e-5
	q, y := example(), []float64{0.3, -1, 0.5, 0.2}
	got := slices.Clone(y)
	q.Denoise(got, nil)
	for j := range y {
		moved := slices.Clone(y)
		moved[j] += step
		if want := y[j] + noise*noise*(logMarginal(q, moved)-logMarginal(q, y))/step; math.Abs(got[j]-want) > 1e-4 {
			t.Errorf("pixel %d: %g, want %g", j, got[j], want)
		}
	}
}

func TestParse(t *testing.T) {
	numbers := example().Numbers()
	if q, err := Parse(numbers, dim); err != nil || !slices.Equal(q.Numbers(), numbers) {
		t.Errorf("read again: %v, %v", q, err)
	}
	for at, v := range map[int]float64{0: 1e30, 1: -2, 2: 0, 3: math.NaN(), 3 + dim + dim*dim: 0.9, len(numbers) - 1: -1} {
		wrong := slices.Clone(numbers)
		wrong[at] = v
		if _, err := Parse(wrong, dim); err == nil {
			t.Errorf("number %d is %g: no error", at, v)
		}
	}
}
