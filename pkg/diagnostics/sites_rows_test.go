package diagnostics

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

func TestResultsWithoutTheWholeMatrixAreTheSame(t *testing.T) {
	for _, values := range []int{2, 5, 21} {
		space, z := states.Space{Sites: 6, Values: values}, rng.New(1, rng.Dataset, 0, 0)
		rows, weights := make([]uint8, 6*200), make([]float64, 100)
		for i := range rows {
			rows[i] = uint8(z.IntN(values))
		}
		z.Floats(weights)
		data, _ := CountPairs(space, rows[:600], weights)
		model, _ := CountPairs(space, rows[300:], nil)
		want, _ := data.Agree(model)
		dataRows, _ := NewSiteRows(space, rows[:600], weights)
		modelRows, _ := NewSiteRows(space, rows[300:], nil)
		if got, x, y, err := dataRows.Agree(modelRows, 50); err != nil || !(math.Abs(got.Pearson-want.Pearson) < 1e-12) || len(x) != 50 || len(y) != 50 {
			t.Errorf("%v: %v with %d points, %v, want %v with 50", space, got, len(x), err, want)
		}
		couplings, single := z.Normals(space.Dim()*space.Dim()), []float32{}
		for _, w := range couplings {
			single = append(single, float32(w))
		}
		gauged, _ := ZeroSum(space, make([]float64, space.Dim()), couplings)
		if got, err := ContactScores(space, single); err != nil || !floats.EqualApprox(slices.Concat(got...), slices.Concat(gauged.Contacts()...), 1e-5) {
			t.Errorf("%v: contacts %v, %v, want %v", space, got, err, gauged.Contacts())
		}
	}
}

func TestMMDOfBitsIsThatOfShiftedNumbers(t *testing.T) {
	x, z := make([]float64, 60*70), rng.New(1, rng.Dataset, 0, 0)
	for i := range x {
		x[i] = float64(z.IntN(2))
	}
	got, _ := MMD2(x[:1400], x[1400:], 70, MMDOptions{})
	floats.AddConst(2, x)
	if want, err := MMD2(x[:1400], x[1400:], 70, MMDOptions{}); err != nil || math.Abs(got.Squared-want.Squared)+math.Abs(got.NullSD-want.NullSD) > 1e-12 {
		t.Errorf("%v, want %v, %v", got, want, err)
	}
}

func TestSpearmanWithTies(t *testing.T) {
	// The ranks are 1, 2.5, 2.5, 4 and 1, 3, 2, 4.
	if got, want := Spearman([]float64{-9, 2, 2, 70}, []float64{1, 5, 4, 6}), 4.5/math.Sqrt(4.5*5); math.Abs(got-want) > 1e-15 {
		t.Errorf("%v, want %v", got, want)
	}
	if !math.IsNaN(Spearman([]float64{1, 1}, []float64{1, 2})) || !math.IsNaN(Spearman(nil, nil)) {
		t.Error("a correlation of numbers that do not vary")
	}
}
