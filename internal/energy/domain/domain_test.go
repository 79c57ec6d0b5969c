package domain

import (
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
)

// centred returns 200 rows of three numbers with the sum 3, after a number in [0, 1).
func centred() []float64 {
	random, rows := rand.New(rand.NewPCG(1, 1)), make([]float64, 200*4)
	for row := range slices.Chunk(rows, 4) {
		row[0], row[1], row[2] = random.Float64(), random.NormFloat64(), random.NormFloat64()
		row[3] = 3 - row[1] - row[2]
	}
	return rows
}

func mixed(t testing.TB) *Domain {
	d, ok := Intersect(New([]interval.Interval{{Lo: 0, Hi: 1, Periodic: true}, interval.Free(), interval.Free(), interval.Free()}), FindSubspace(centred(), 4, datasets.Affine{}).Subspace())
	if !ok || d.Constraints() != 1 {
		t.Fatalf("%+v, want one constraint", d)
	}
	return d
}

func TestFoldWrapsMirrorsAndProjects(t *testing.T) {
	states := []float32{7.5, 2.5, -3, 4, -0.5, -5.5, 1, -1}
	New([]interval.Interval{{Lo: 0, Hi: 2, Periodic: true}, {Lo: 0, Hi: 2}, {Lo: -1, Hi: math.Inf(1)}, {Lo: math.Inf(-1), Hi: 1}}).Fold(states)
	if want := []float32{1.5, 1.5, 1, -2, 1.5, 1.5, 1, -1}; !slices.Equal(states, want) {
		t.Errorf("%v, want %v", states, want)
	}
	states = []float32{1.25, 4, 1, 1}
	if mixed(t).Fold(states); !floats.EqualApprox(backend.To64(states), []float64{0.25, 3, 0, 0}, 1e-6) {
		t.Errorf("%v, want 0.25, 3, 0, 0", states)
	}
}

func TestWhichRowsHaveASubspace(t *testing.T) {
	random, full := rand.New(rand.NewPCG(2, 2)), make([]float64, 200*4)
	for i := range full {
		full[i] = random.NormFloat64()
	}
	huge, broken := slices.Clone(full), centred()
	copy(huge, []float64{1e7, 1e7, 1e7, 1e7})
	broken[len(broken)-1] += 0.1
	for name, rows := range map[string][]float64{"full rank": full, "one huge row": huge, "one row outside": broken, "too few": centred()[:40], "all equal": make([]float64, 400)} {
		if d := FindSubspace(rows, 4, datasets.Affine{}).Subspace(); d != nil {
			t.Errorf("%s: %d constraints, want none", name, d.Constraints())
		}
	}
	bounds := New([]interval.Interval{interval.Free(), {Lo: -9, Hi: 9}, interval.Free(), interval.Free()})
	if d, ok := Intersect(bounds, FindSubspace(centred(), 4, datasets.Affine{}).Subspace()); ok || d != bounds {
		t.Error("a subspace of a bounded coordinate was used")
	}
}

func TestOnlyRoundingMakesASubspaceExact(t *testing.T) {
	cents := func(v float64) float64 { return math.Round(100*v) / 100 }
	scaling := datasets.Affine{Shift: []float64{99.9, 0.3, 100.1}, Scale: []float64{0.051, 0.049, 0.036}}
	for name, record := range map[string]func(float64) float64{
		"float64":          func(v float64) float64 { return v },
		"float32":          func(v float64) float64 { return float64(float32(v)) },
		"cents":            cents,
		"cents in float32": func(v float64) float64 { return float64(float32(cents(v))) },
	} {
		for _, fee := range []float64{0, 0.06} {
			random := rand.New(rand.NewPCG(4, 4))
			var rows []float64
			for range 200 {
				a := 100 + 20*random.NormFloat64()
				b := 20 * random.NormFloat64()
				rows = append(rows, record(a), record(b), record(a+b+fee*random.Float64()))
			}
			if found := FindSubspace(scaling.Scaled(rows), 3, scaling); (found.Exact != nil) != (fee == 0) || (found.Thin != nil) != (fee > 0) {
				t.Errorf("%s, totals with a fee of up to %g: %+v", name, fee, found)
			}
		}
	}
}

func TestThePenaltyRisesOnlyOutside(t *testing.T) {
	const step = 1e-7
	for _, tc := range []struct {
		domain          *Domain
		within, outside []float64
	}{
		{mixed(t), []float64{7, 1, 1, 1}, []float64{0.5, 1.001, 1, 1}},
		{New([]interval.Interval{interval.Free(), {Lo: 0, Hi: math.Inf(1)}}), []float64{-5, 0}, []float64{0, -0.01}},
	} {
		score := make([]float64, len(tc.within))
		within := tc.domain.Penalty(tc.within, score)
		outside := tc.domain.Penalty(tc.outside, score)
		tc.outside[1] += step
		slope := (tc.domain.Penalty(tc.outside, nil) - outside) / step
		if within != 0 || outside < 100 || math.Abs(score[1]/slope+1) > 1e-3 {
			t.Errorf("%g nats within, and %g at %v with the slope %g and the score %v", within, outside, tc.outside, slope, score)
		}
	}
}

func TestACorrectionChangesOnlyItsCoordinates(t *testing.T) {
	d, state := mixed(t), []float64{0.5, 1, 0, 7}
	c := d.CorrectionIn([]float64{1, 0, 1, 2}) // The excess of 5 is divided as the squares of the units.
	if d.Correct(state, c); !floats.EqualApprox(state, []float64{0.5, 1, -1, 3}, 1e-9) || c.Rank != 1 || math.Abs(c.LogDet-math.Log(5.0/3)/2) > 1e-9 {
		t.Errorf("%v by %+v", state, c)
	}
	if c := d.CorrectionIn([]float64{1, 0, 0, 0}); c.Rank != 0 {
		t.Errorf("rank %d of a coordinate that the subspace does not constrain", c.Rank)
	}
}

func TestAnglesHaveNoSeam(t *testing.T) {
	angle := interval.Interval{Lo: 0, Hi: 360, Periodic: true}
	points := Embed(New([]interval.Interval{angle}), []float64{359, 1})
	if got := floats.Distance(points[:2], points[2:], 2); math.Abs(got-2) > 1e-3 {
		t.Errorf("a distance of %g, want 2 degrees", got)
	}
	if got := angle.Unwrapped([]float64{350, 20}, []float64{0.5, 0.5}); !slices.Equal(got, []float64{-10, 20}) {
		t.Errorf("%v, want -10 and 20", got)
	}
}

func TestAStandardNormalInTheChartIsUniform(t *testing.T) {
	states := []float64{0.1, -2, 3.9, 0.5}
	coordinates, logDets := New([]interval.Interval{{Lo: 0, Hi: 4, Periodic: true}, {Lo: -3, Hi: 2}}).ChartFor(states).Map(states)
	for i, logDet := range logDets {
		got := logDet + distuv.UnitNormal.LogProb(coordinates[2*i]) + distuv.UnitNormal.LogProb(coordinates[2*i+1])
		if math.Abs(got+math.Log(20)) > 1e-9 {
			t.Errorf("state %d has the log density %g, want that of an area of 20", i, got)
		}
	}
}

// The energy has the period 2π in coordinate 0, whose rows leave a fifth of it empty. It grows in coordinate 1, and ignores coordinate 2.
func TestPeriods(t *testing.T) {
	random, rows := rand.New(rand.NewPCG(3, 3)), make([]float64, 300)
	for i := range rows {
		rows[i] = 5 * random.Float64()
	}
	got, err := Periods(rows, 3, func(points []float64) (energies, gradients []float64, _ error) {
		for x := range slices.Chunk(points, 3) {
			energies = append(energies, math.Cos(x[0])+math.Sin(2*x[0])+x[1]*x[1])
			gradients = append(gradients, 2*math.Cos(2*x[0])-math.Sin(x[0]), 2*x[1], 0)
		}
		return energies, gradients, nil
	})
	if err != nil || !floats.EqualApprox(got, []float64{2 * math.Pi, 0, 0}, 1e-2) {
		t.Errorf("%v, %v, want 2π, 0, 0", got, err)
	}
}

func FuzzParse(f *testing.F) {
	numbers := mixed(f).Numbers()
	if again, err := Parse(numbers, 4); err != nil || !reflect.DeepEqual(again, mixed(f)) {
		f.Fatalf("%+v, %v, want the same domain", again, err)
	}
	f.Add(len(numbers), 4, 0, math.NaN())
	f.Add(12, 4, 4, -1.0)
	f.Add(13, 2, 8, 1.0)
	f.Fuzz(func(t *testing.T, n, dim, at int, value float64) {
		if n < 1 || n > len(numbers) || at < 0 || at >= n || dim > n {
			return
		}
		changed := slices.Clone(numbers[:n])
		changed[at] = value
		if d, err := Parse(changed, dim); err == nil {
			d.Fold(make([]float32, dim))
			if len(d.Numbers()) != n {
				t.Errorf("%v became %v", changed, d.Numbers())
			}
		}
	})
}
