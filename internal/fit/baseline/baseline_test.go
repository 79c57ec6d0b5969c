package baseline

import (
	"math"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"

	"gonum.org/v1/gonum/stat"
)

// oneFactor returns rows of N(5, σ²I + 11ᵀ) and their mean log density.
func oneFactor(seed uint64, n, dim int, sigma float64) (rows []float64, logDensity float64) {
	stream := rng.New(seed, rng.Dataset, 0, 0)
	d, variance := float64(dim), sigma*sigma
	logDet := (d-1)*math.Log(variance) + math.Log(variance+d)
	for range n {
		shared, sum, squares := stream.Normal(), 0.0, 0.0
		for range dim {
			x := shared + sigma*stream.Normal()
			rows = append(rows, 5+x)
			sum += x
			squares += x * x
		}
		logDensity -= ((squares-sum*sum/(variance+d))/variance + logDet + d*math.Log(2*math.Pi)) / 2 / float64(n)
	}
	return rows, logDensity
}

// A fit loses about half a nat per parameter and training row against the true density. Ignoring the correlations would lose 0.8 nats
// per dimension.
func TestGaussianInAnyDimension(t *testing.T) {
	const sigma = 0.5
	for _, tc := range []struct {
		name, setting string
		n, dim        int
		noise, params float64
	}{
		{"few columns", "full", 500, 5, 0, 20},
		{"many columns", "full", 2000, 100, 0, 5150},
		{"known noise", "full", 50, 100, sigma, 10},
		{"too many for a full covariance", "principal axes", 100, 1700, 0, 3 * 1700},
	} {
		train, _ := oneFactor(1, tc.n, tc.dim, sigma-tc.noise)
		test, truth := oneFactor(2, 500, tc.dim, sigma)
		e, ok := New(train, test, tc.dim, Options{Noise: tc.noise}).Gaussian()
		loss, expected := truth-stat.Mean(e.LogDensity, nil), tc.params/2/float64(tc.n)
		if !ok || !strings.Contains(e.Setting, tc.setting) || !(loss > -0.02 && loss < 2*expected+0.02) {
			t.Errorf("%s: %s, %.3f nats behind the true density, want about %.3f", tc.name, e.Setting, loss, expected)
		}
	}
}

// Clusters 20 deviations apart along an axis cost one Gaussian log √101 nats, and a mixture log 2: it gains 1.6.
func TestMixtureFindsClustersInManyDimensions(t *testing.T) {
	const dim = 70
	draw := func(seed uint64, n int) []float64 {
		rows := rng.New(seed, rng.Dataset, 0, 0).Normals(n * dim)
		for i := range rows {
			rows[i] += float64(i/dim%2) * 20 / math.Sqrt(dim)
		}
		return rows
	}
	task := New(draw(1, 1500), draw(2, 300), dim, Options{})
	gaussian, _ := task.Gaussian()
	mixture, ok := task.Mixture(t.Context())
	if gain := stat.Mean(mixture.LogDensity, nil) - stat.Mean(gaussian.LogDensity, nil); !ok || !(gain > 0.8) {
		t.Errorf("%s gain %.2f nats, want at least half of 1.6", mixture.Setting, gain)
	}
}

// Rows of four contrasts have one mean, so k-means cannot separate them. One Gaussian would lose 27 nats. The fit has 8·128 parameters,
// which cost half a nat each over all training rows.
func TestDiagonalMixtureFindsContrasts(t *testing.T) {
	const dim, rows, noise = 64, 3600, 0.5
	scales := []float64{0.25, 1, 2, 4}
	draw := func(seed uint64, n int, noise float64) (x []float64, logDensity float64) {
		for i, z := range rng.New(seed, rng.Dataset, 0, 0).Normals(n * dim) {
			sd := math.Hypot(scales[i/dim%len(scales)], noise)
			x = append(x, 3+sd*z)
			logDensity -= (z*z + math.Log(2*math.Pi*sd*sd)) / 2 / float64(n)
		}
		return x, logDensity - math.Log(float64(len(scales)))
	}
	train, _ := draw(1, rows, 0)
	test, truth := draw(2, 1000, noise)
	e := New(train, test, dim, Options{Noise: noise}).DiagonalMixture()
	loss := truth - stat.Mean(e.LogDensity, nil)
	if expected := 8.0 * dim / rows; !(loss > 0 && loss < 3*expected) {
		t.Errorf("%s: %.3f nats behind the true density, want about %.3f", e.Setting, loss, expected)
	}
}

// On whole numbers, no density is higher than that of a Gaussian with the variance of the rounding.
func TestConstantAndWholeColumnsHaveBoundedDensity(t *testing.T) {
	var rows []float64
	for i := range 100 {
		rows = append(rows, 7, float64(i%2), float64(i%2))
	}
	e, ok := New(rows, rows, 3, Options{}).Gaussian()
	if limit := -1.5 * math.Log(2*math.Pi/12); !ok || !(e.LogDensity[0] < limit) || math.IsInf(e.LogDensity[0], 0) {
		t.Errorf("log densities %v, want finite ones below %g", e.LogDensity, limit)
	}
}

// threeClusters returns rows of N(cₖ, σₖ² I) in three dimensions, with the second column a hundred times as wide, and their log density.
func threeClusters(seed uint64, n int) (rows, logDensity []float64) {
	s := rng.New(seed, rng.Dataset, 0, 0)
	centres := [][]float64{{-4, 0, 0}, {4, 0, 0}, {0, 4, 1}}
	widths := []float64{0.5, 1, 0.2}
	for range n {
		k := s.IntN(3)
		x := make([]float64, 3)
		for j := range x {
			x[j] = centres[k][j] + widths[k]*s.Normal()
		}
		p := 0.0
		for k, c := range centres {
			d := 0.0
			for j := range x {
				d += (x[j] - c[j]) * (x[j] - c[j])
			}
			p += math.Exp(-d/(2*widths[k]*widths[k])) / math.Pow(2*math.Pi*widths[k]*widths[k], 1.5) / 3
		}
		logDensity = append(logDensity, math.Log(p)-math.Log(100))
		rows = append(rows, x[0], 100*x[1], x[2])
	}
	return rows, logDensity
}

// The mixture finds the distribution of the rows, up to the cost of estimating its parameters; the NLL of the kernel estimate is higher,
// and no estimate is below the true one.
func TestEstimatesApproachTheEntropy(t *testing.T) {
	t.Parallel()
	train, _ := threeClusters(1, 900)
	test, truth := threeClusters(2, 2000)
	task := New(train, test, 3, Options{Seed: 3, MaxRows: KernelRows})
	fitted, ok := task.Mixture(t.Context())
	if !ok || fitted.Setting != "3 components" {
		t.Fatalf("mixture of %q, want 3 components", fitted.Setting)
	}
	entropy := -stat.Mean(truth, nil)
	kernel, mixture := -stat.Mean(task.Kernel(KernelRows).LogDensity, nil), -stat.Mean(fitted.LogDensity, nil)
	if cost := 29.0 / 2 / 900; mixture < entropy-0.01 || mixture > entropy+5*cost {
		t.Errorf("mixture: NLL %.3f, want the distribution's, %.3f, and about %.3f more", mixture, entropy, cost)
	}
	if !(kernel > mixture+0.05) || kernel > entropy+0.7 {
		t.Errorf("kernels: NLL %.3f, want it some tenths above %.3f", kernel, entropy)
	}
}

func TestKernelDensityIsNormalised(t *testing.T) {
	t.Parallel()
	var at []float64
	const step = 0.01
	for x := -12.0; x < 12; x += step {
		at = append(at, x)
	}
	mass := 0.0
	for _, l := range New(rng.New(1, rng.Dataset, 0, 0).Normals(50), at, 1, Options{MaxRows: KernelRows}).Kernel(KernelRows).LogDensity {
		mass += math.Exp(l) * step
	}
	if math.Abs(mass-1) > 1e-6 {
		t.Errorf("the mass is %.8f, want 1", mass)
	}
}
