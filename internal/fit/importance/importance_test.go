package importance

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

func TestNormalise(t *testing.T) {
	const shift = 1000 // exp would overflow
	w := Normalise([]float64{shift, math.Inf(-1), shift + math.Log(6), shift + math.Log(3)})
	got := append(w.Shares, w.LogZ, w.ESS, w.LogZError())
	want := []float64{0.1, 0, 0.6, 0.3, shift + math.Log(2.5), 100.0 / 46, math.Sqrt(0.46 - 0.25)}
	if !floats.EqualApprox(got, want, 1e-12) {
		t.Errorf("shares, log Z, ESS and error %v, want %v", got, want)
	}
	for _, logs := range [][]float64{{math.Inf(-1), math.Inf(-1)}, {0, math.NaN()}, {0, math.Inf(1)}} {
		if w := Normalise(logs); w.ESS != 0 || !slices.Equal(w.Shares, []float64{0, 0}) {
			t.Errorf("%v: %+v, want no shares and no ESS", logs, w)
		}
	}
}

func TestSystematic(t *testing.T) {
	shares := []float64{0.125, 0, 0.625, 0.25, 0} // of four draws: 0.5, 0, 2.5, 1, 0
	for u, want := range map[float64][]int{0: {0, 2, 2, 3}, 0.49: {0, 2, 2, 3}, 0.5: {2, 2, 2, 3}, 0.99: {2, 2, 2, 3}} {
		if got := Systematic(shares, 4, u); !slices.Equal(got, want) {
			t.Errorf("u %v: %v, want %v", u, got, want)
		}
	}
	if got, want := Systematic([]float64{0.25, 0.7499, 0}, 2, 0.9999), []int{1, 1}; !slices.Equal(got, want) {
		t.Errorf("shares whose sum is a little below 1: %v, want %v", got, want)
	}
}

func TestResamplingKeepsShares(t *testing.T) {
	const n = 10_000
	shares, stream := []float64{0.1, 0, 0.6, 0.3}, rng.New(2, rng.Sample, 0, 0)
	for name, tc := range map[string]struct {
		indices   []int
		tolerance float64
	}{"systematic": {Resample(stream, shares, n), 1e-9}, "multinomial": {Multinomial(stream, shares, n), 4 * math.Sqrt(0.25/n)}} {
		got := make([]float64, len(shares))
		for _, i := range tc.indices {
			got[i] += 1.0 / n
		}
		if floats.Distance(got, shares, math.Inf(1)) > tc.tolerance || got[1] != 0 || slices.IsSorted(tc.indices) {
			t.Errorf("%s: shares %v, want %v in random order", name, got, shares)
		}
	}
}
