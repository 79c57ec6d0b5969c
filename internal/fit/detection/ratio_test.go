package detection

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

func TestARatioGainsMostOfTheDivergence(t *testing.T) {
	testlength.Heavy(t)
	classes := func(x []float64) { x[0] = float64(int(1000*math.Abs(x[0])) % 2) }
	correlated := func(x []float64) { x[1] = 0.8*x[0] + 0.6*x[1] }
	for _, tc := range []struct {
		name          string
		values        int // of column 0
		data, samples func(row []float64)
		want          float64 // Kullback–Leibler divergence
	}{
		{"equal", 0, unchanged, unchanged, 0},
		{"shifted by a deviation", 0, func(x []float64) { x[2]++ }, unchanged, 0.5},
		{"a class decides a sign, which no single split shows", 2, func(x []float64) { classes(x); x[1] = math.Copysign(x[1], x[0]-0.5) }, classes, math.Ln2},
		{"a difference is never negative", 0, func(x []float64) { correlated(x); slices.Sort(x[:2]) }, correlated, math.Ln2},
	} {
		contrast := func(seed uint64) Contrast {
			return Contrast{Data: normals(seed, 800, tc.data), Samples: normals(seed+1, 3200, tc.samples), NumValues: []int{tc.values, 0, 0, 0}}
		}
		train, held, stream := contrast(1), contrast(3), rng.New(1, rng.Split, 0, 0)
		found := ValidateRatio(train, held, 30, stream)
		if found.Gain < 0.8*tc.want-3*found.StdErr || found.Gain > tc.want+3*found.StdErr {
			t.Errorf("%s: %+v, want a gain of %.3f", tc.name, found, tc.want)
		}
		if tc.want == 0 {
			continue
		}
		ratio := FitRatio(train, found.Trees, stream)
		if gain := stat.Mean(ratio.AtEach(held.Data, dim), nil) - importance.LogMean(ratio.AtEach(held.Samples, dim)); math.Abs(gain-found.Gain) > 0.05 {
			t.Errorf("%s: the ensemble gains %.3f, want %.3f", tc.name, gain, found.Gain)
		}
	}
}
