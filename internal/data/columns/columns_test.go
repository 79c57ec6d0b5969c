package columns

import (
	"encoding/json"
	"math"
	"reflect"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

func column(n int, value func(z *rng.Stream) float64) []float64 {
	z, out := rng.New(1, rng.Sample, 0, 0), make([]float64, n)
	for i := range out {
		out[i] = value(z)
	}
	return out
}

func cents(v float64) float64 { return math.Round(100*v) / 100 }

// tip is 0 in a third of the rows, and else a positive amount.
func tip(z *rng.Stream) float64 {
	if z.IntN(3) == 0 {
		return 0
	}
	return cents(math.Exp(1 + 0.5*z.Normal()))
}

func TestDetect(t *testing.T) {
	for _, tc := range []struct {
		name   string
		value  func(z *rng.Stream) float64
		step   float64
		masses []float64
		lo, hi float64 // NaN for no bound
	}{
		{"real numbers have no form", (*rng.Stream).Normal, 0, nil, math.NaN(), math.NaN()},
		{"amounts with zeros", tip, 0.01, []float64{0}, 0, math.NaN()},
		{"the same as float32", func(z *rng.Stream) float64 { return float64(float32(tip(z))) }, 0.01, []float64{0}, 0, math.NaN()},
		{"a cap that is not on the step", func(z *rng.Stream) float64 { return min(100*math.Round(3000+500*z.Normal()), 350_001) }, 100, []float64{350_001}, 100, 350_001},
		{"halves", func(z *rng.Stream) float64 { return math.Round(20*z.Normal()) / 2 }, 0.5, nil, math.NaN(), math.NaN()},
		{"grades are whole, not point masses", func(z *rng.Stream) float64 { return float64(1 + z.IntN(6)) }, 1, nil, 1, 6},
		{"mostly zeros do not fit every step", func(z *rng.Stream) float64 { return map[bool]float64{true: math.Exp(z.Normal())}[z.IntN(50) == 0] }, 0, []float64{0}, 0, math.NaN()},
		{"a standardised flag", func(z *rng.Stream) float64 { return []float64{-math.Sqrt2, 1 / math.Sqrt2}[min(1, z.IntN(3))] }, 0, []float64{-math.Sqrt2, 1 / math.Sqrt2}, -math.Sqrt2, 1 / math.Sqrt2},
		{"standardised whole numbers have no peaks", func(z *rng.Stream) float64 { return math.Round(10*z.Normal()) / math.Pi }, 0, nil, math.NaN(), math.NaN()},
	} {
		t.Run(tc.name, func(t *testing.T) {
			f := Detect(column(3000, tc.value))
			var masses []float64
			for _, m := range f.Masses {
				masses = append(masses, m.Value)
			}
			is := func(bound *float64, want float64) bool {
				return bound == nil && math.IsNaN(want) || bound != nil && *bound == want
			}
			if f.Step != tc.step || !slices.Equal(masses, tc.masses) || !is(f.Min, tc.lo) || !is(f.Max, tc.hi) {
				t.Errorf("%q with the masses %v, want step %g, masses %v, bounds %g and %g", f, masses, tc.step, tc.masses, tc.lo, tc.hi)
			}
		})
	}
}

func TestADensityThatEndsHasBounds(t *testing.T) {
	f := Detect(column(3000, func(z *rng.Stream) float64 { return 90*z.Float64() - 45 }))
	if f.Min == nil || f.Max == nil || *f.Min > -44.8 || *f.Max < 44.8 {
		t.Errorf("%q, want bounds near ±45", f)
	}
}

func TestOutliersAreFewAndFar(t *testing.T) {
	values := column(1200, func(z *rng.Stream) float64 { return 1 + 3*z.Float64() })
	lo, hi := slices.Min(values), slices.Max(values)
	if a, b := Outliers(append(values, 38, 1e9, -200)); a != lo || b != hi {
		t.Errorf("%g to %g, want %g to %g", a, b, lo, hi)
	}
	if _, b := Outliers(append(values, slices.Repeat([]float64{38}, 20)...)); b != 38 {
		t.Errorf("up to %g, want a cluster of 20 rows at 38 to count", b)
	}
}

// For columns of every kind, a map increases, has an inverse, and reports its own derivatives.
func TestMapsAreInvertible(t *testing.T) {
	for name, value := range map[string]func(*rng.Stream) float64{
		"tips": tip, "log-normal": func(z *rng.Stream) float64 { return math.Exp(2 * z.Normal()) }, "mirrored": func(z *rng.Stream) float64 { return 1e9 - math.Exp(z.Normal()) },
		"constant": func(*rng.Stream) float64 { return 7 }, "bits": func(z *rng.Stream) float64 { return float64(z.IntN(2)) },
	} {
		for _, n := range []int{1, 2, 11, 2000} {
			values := column(n, value)
			for _, kind := range []Kind{Linear, Log, NormalScores} {
				m, ok := Fit(kind, Detect(values), values)
				if !ok {
					if kind == Linear {
						t.Errorf("%s, %d rows: no linear map", name, n)
					}
					continue
				}
				for z := -30.013; z < 30; z += 0.37 {
					x := m.Inverse(z)
					again, slope, bend := m.At(x)
					const h = 1e-4
					next := m.Inverse(z + h)
					_, after, _ := m.At(next)
					smooth := segment(m.Z, z) == segment(m.Z, z+h) && math.Abs(x) < 1e8
					if math.Abs(again-z) > 1e-4 || smooth && (math.Abs(slope*(next-x)/h-1) > 1e-2 || math.Abs(math.Log(after/slope)-bend*(next-x)) > 1e-7) {
						t.Fatalf("%s, %d rows, %s: z %g → x %g → z %g, slope %g, bend %g", name, n, kind, z, x, again, slope, bend)
					}
				}
			}
		}
	}
}

func shop() *Transform {
	values := column(3000, tip)
	n := Number{At: 3, Std: Std(values), Form: Detect(values)}
	n.Map, _ = Fit(NormalScores, n.Form, values)
	return &Transform{Numbers: []Number{n}, Categories: []Category{FitCategory(0, []int{2400, 9, 591})}}
}

// Standard normal coordinates give valid rows with the shares of the data.
func TestRecordedRowsHaveTheSharesOfTheData(t *testing.T) {
	const n = 40_000
	tr, z, row := shop(), rng.New(2, rng.Sample, 0, 0), make([]float64, 4)
	var shares [4]float64
	for range n {
		tr.Record(row, z.Normals(4))
		if row[0]+row[1]+row[2] != 1 || row[3] < 0 || row[3] != cents(row[3]) {
			t.Fatalf("%v, want one category and an amount", row)
		}
		shares[tr.Categories[0].Value(row)] += 1.0 / n
		if row[3] == 0 {
			shares[3] += 1.0 / n
		}
	}
	for i, want := range []float64{0.8, 0.003, 0.197, tr.Numbers[0].Masses[0].Share} {
		if math.Abs(shares[i]-want) > 4*math.Sqrt(want*(1-want)/n) {
			t.Errorf("share %d is %.4f, want %.4f", i, shares[i], want)
		}
	}
}

// Dequantised rows come back as they were, and under standard normal coordinates a category has its share as its probability.
func TestForwardAndRecordAreInverse(t *testing.T) {
	tr, stream := shop(), rng.New(3, rng.Sample, 0, 0)
	z, again := make([]float64, 4), make([]float64, 4)
	for range 2000 {
		row, value := []float64{0, 0, 0, tip(stream)}, stream.IntN(3)
		row[value] = 1
		noise := []float64{stream.Float64(), stream.Float64(), stream.Float64(), stream.Float64()}
		tr.Forward(z, row, noise)
		if tr.Record(again, z); !slices.Equal(again, row) {
			t.Fatalf("%v came back as %v", row, again)
		}
		logP := tr.Categories[0].Forward(z, row, noise) - 0.5*(z[0]*z[0]+z[1]*z[1]+z[2]*z[2]+3*math.Log(2*math.Pi))
		if want := []float64{2400, 9, 591}[value] / 3000.5; math.Abs(math.Exp(logP)-want) > 1e-9 {
			t.Fatalf("value %d has the probability %g, want %g", value, math.Exp(logP), want)
		}
	}
}

func TestGradientIsThatOfTheLogDensity(t *testing.T) {
	tr, z := shop(), make([]float64, 4)
	logDensity := func(row []float64) float64 {
		sum := tr.Forward(z, row, nil)
		for _, v := range z {
			sum -= 0.3 * (v - 1) * (v - 1)
		}
		return sum
	}
	for _, row := range [][]float64{{0.1, -0.2, 1.3, 2.504}, {0.9, 0, 0, 500}} {
		logDensity(row)
		g := make([]float64, 4)
		for j, v := range z {
			g[j] = -0.6 * (v - 1)
		}
		tr.Gradient(g, row)
		for j := range row {
			up, down := slices.Clone(row), slices.Clone(row)
			up[j], down[j] = row[j]+1e-6, row[j]-1e-6
			if want := (logDensity(up) - logDensity(down)) / 2e-6; math.Abs(g[j]-want) > 1e-4*(1+math.Abs(want)) {
				t.Errorf("%v, column %d: %g, want %g by finite differences", row, j, g[j], want)
			}
		}
	}
}

func FuzzParse(f *testing.F) {
	text, _ := json.Marshal(shop())
	if got, err := Parse(text, 4); err != nil || !reflect.DeepEqual(got, shop()) {
		f.Fatalf("a transform does not come back from its JSON: %v", err)
	}
	f.Add(text)
	f.Add([]byte(`{"numbers":[{"at":7,"x":[0,1],"z":[0,1]}],"categories":[{"at":-1,"order":[0,0,5],"shares":[1,2,3]}]}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		tr, err := Parse(text, 4)
		if err != nil {
			return
		}
		z, row := make([]float64, 4), []float64{0, 1, 0, 2.5}
		tr.Forward(z, row, nil) // must not panic
		tr.Record(row, z)
	})
}
