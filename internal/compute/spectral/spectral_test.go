package spectral_test

import (
	"math"
	"reflect"
	"slices"
	"testing"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

const dim = 6

// known returns 12 matrices of 2×3 with the mean 5 and the variances 1 to 6 along products of known axes.
func known() (rows []float64) {
	variance := 0.0
	for _, left := range [][]float64{{0.6, 0.8}, {-0.8, 0.6}} {
		for _, right := range [][]float64{{1, 2, 2}, {2, 1, -2}, {2, -2, 1}} {
			variance++
			for _, sign := range []float64{1, -1} {
				for j := range dim {
					rows = append(rows, 5+sign*math.Sqrt(6*variance)*left[j/3]*right[j%3]/3)
				}
			}
		}
	}
	return rows
}

func fit(t testing.TB, shape spectral.Shape) *spectral.Covariance {
	t.Helper()
	rows := known()
	c, err := spectral.Fit(len(rows)/dim, shape, func(out []float64, i int) { copy(out, rows[i*dim:]) })
	if err != nil {
		t.Fatal(err)
	}
	return c
}

var shapes = []spectral.Shape{spectral.Full(dim), spectral.Separable(1, 2, 3)}

func TestCoefficientsHaveTheFittedVariances(t *testing.T) {
	for _, shape := range shapes {
		c := fit(t, shape)
		if got := slices.Sorted(slices.Values(c.Variances)); !floats.EqualApprox(got, []float64{1, 2, 3, 4, 5, 6}, 1e-9) {
			t.Errorf("%v: variances %v, want 1 to 6", shape, got)
		}
		testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
			got := testutil.Eval(t, b, dtypes.Float32, []testutil.Tensor{testutil.Array(known(), 12, dim)}, func(in []*Node) []*Node {
				coefficients := c.Coefficients(in[0])
				return []*Node{ReduceMean(Square(coefficients), 0), c.States(coefficients), coefficients}
			})
			if projected := c.Project(known()); !floats.EqualApprox(got[2], projected, 1e-5) {
				t.Errorf("%v: coefficients %v in a graph, and %v outside", shape, got[2], projected)
			}
			if !floats.EqualApprox(got[0], c.Variances, 1e-5) || !floats.EqualApprox(got[1], known(), 1e-5) {
				t.Errorf("%v: mean squares %v, want %v; rotated there and back %v", shape, got[0], c.Variances, got[1])
			}
		})
	}
}

// The first coordinate has the precision Σ axis²/(variance + σ²).
func TestGivenAllOthers(t *testing.T) {
	precision := (0.36*(1.0/2+4.0/3+4.0/4) + 0.64*(1.0/5+4.0/6+4.0/7)) / 9
	for _, shape := range shapes {
		given, err := fit(t, shape).Given([]int{0}, 1)
		if err != nil || math.Abs(given.Variances[0]-(1/precision-1)) > 1e-9 {
			t.Errorf("%v: %+v (%v), want the variance %g", shape, given, err, 1/precision-1)
		}
	}
}

// With all variances 4, a denoiser loses σ²/(4 + σ²), and ∫κ(1 − κ) d log σ is ½ for each axis.
func TestLevelsOfAFlatSpectrum(t *testing.T) {
	c := spectral.Covariance{Shape: spectral.Full(9), Variances: slices.Repeat([]float64{4}, 9)}
	if sigma, sum := c.NoiseLosing(0.2), c.Sensitivity(1e-3, 1e3); math.Abs(sigma-1) > 0.01 || math.Abs(sum-1.5) > 1e-3 {
		t.Errorf("noise %g and sensitivity %g, want 1 and 1.5", sigma, sum)
	}
}

func TestFitRefusesEqualRowsAndLargeSides(t *testing.T) {
	for _, shape := range []spectral.Shape{spectral.Full(2), spectral.Full(spectral.MaxSide + 1)} {
		if _, err := spectral.Fit(5, shape, func(out []float64, _ int) { clear(out) }); err == nil {
			t.Errorf("%v: no error", shape)
		}
	}
}

func FuzzParse(f *testing.F) {
	c := fit(f, shapes[1])
	if again, err := spectral.Parse(c.Numbers(), dim); err != nil || !reflect.DeepEqual(again, c) {
		f.Fatalf("stored and read: %+v (%v), want %+v", again, err, c)
	}
	f.Add(uint8(0), 1.5, uint8(0))
	f.Add(uint8(9), -1.0, uint8(0))
	f.Add(uint8(3), 1.0, uint8(26))
	f.Fuzz(func(t *testing.T, at uint8, value float64, cut uint8) {
		numbers := c.Numbers()
		numbers[int(at)%len(numbers)] = value
		numbers = numbers[:max(0, len(numbers)-int(cut))]
		if got, err := spectral.Parse(numbers, dim); err == nil && (!slices.Equal(got.Numbers(), numbers) || slices.Min(got.Variances) <= 0) {
			t.Errorf("%v was read as %+v", numbers, got)
		}
	})
}
