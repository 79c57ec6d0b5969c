package diagnostics

import (
	"errors"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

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

func meanOf(v []float64) float64 {
	sum := 0.0
	for _, x := range v {
		sum += x / float64(len(v))
	}
	return sum
}

// The mixture finds the distribution of the rows, up to the cost of estimating its parameters; the NLL of the kernel estimate is higher,
// and no estimate is below the true one.
func TestSimpleEstimates(t *testing.T) {
	t.Parallel()
	train, _ := threeClusters(1, 900)
	test, truth := threeClusters(2, 2000)
	got, err := SimpleEstimates(train, test, 3, EstimateOptions{Seed: 3})
	if err != nil {
		t.Fatal(err)
	}
	entropy := -meanOf(truth)
	kernel, mixture := -meanOf(got[0].LogDensity), -meanOf(got[1].LogDensity)
	if cost := 29.0 / 2 / 900; mixture < entropy-0.01 || mixture > entropy+5*cost {
		t.Errorf("%s: NLL %.3f, want the distribution's, %.3f, and about %.3f more", got[1].Setting, mixture, entropy, cost)
	}
	if got[1].Setting != "3 components" {
		t.Errorf("mixture of %s, want 3", got[1].Setting)
	}
	if !(kernel > mixture+0.05) || kernel > entropy+0.7 {
		t.Errorf("%s: NLL %.3f, want it some tenths above %.3f", got[0].Setting, kernel, entropy)
	}
}

// The kernel estimate is a density: it integrates to 1.
func TestKernelDensityIsNormalised(t *testing.T) {
	t.Parallel()
	s := rng.New(1, rng.Dataset, 0, 0)
	train := s.Normals(50)
	var at []float64
	const step = 0.01
	for x := -12.0; x < 12; x += step {
		at = append(at, x)
	}
	got, err := SimpleEstimates(train, at, 1, EstimateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range got {
		mass := 0.0
		for _, l := range e.LogDensity {
			mass += math.Exp(l) * step
		}
		if math.Abs(mass-1) > 1e-6 {
			t.Errorf("%s has mass %.8f, want 1", e.Name, mass)
		}
	}
}

func TestNoSimpleEstimate(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name string
		rows []float64
		dim  int
		want string
	}{
		{"few rows", []float64{1, 2, 3}, 1, "3 rows, want at least 20"},
		{"a constant column", slices.Repeat([]float64{1, 7}, 30), 2, "column 0 is constant"},
		{"many columns", make([]float64, 65*30), 65, "65 columns, want at most 64"},
	} {
		if _, err := SimpleEstimates(tc.rows, tc.rows, tc.dim, EstimateOptions{}); !errors.Is(err, ErrNoEstimate) || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v, want %q", tc.name, err, tc.want)
		}
	}
}

func TestROCAreaCountsPairs(t *testing.T) {
	for _, tc := range []struct {
		first, second []float64
		want          float64
	}{
		{[]float64{1, 2}, []float64{3, 4}, 1},
		{[]float64{3, 4}, []float64{1, 2}, 0},
		{[]float64{1, 2, 3}, []float64{2}, 0.5},          // one below, one equal, one above
		{[]float64{0, 1, 1, 5}, []float64{1, 3}, 5. / 8}, // 1 + ½ + ½, and 3
	} {
		if got := ROCArea(tc.first, tc.second); got != tc.want {
			t.Errorf("%v against %v: %g, want %g", tc.second, tc.first, got, tc.want)
		}
	}
}
