package tablefit

import (
	"math"
	"reflect"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

func drawn(n int, seed uint64, row func(z *rng.Stream) []float64) (rows []float64) {
	z := rng.New(seed, rng.Sample, 0, 0)
	for range n {
		rows = append(rows, row(z)...)
	}
	return rows
}

func logDensities(b *Base, rows []float64) (out []float64) {
	dim := b.Mixture.Dim()
	for row := range slices.Chunk(rows, dim) {
		z, jacobian := slices.Clone(row), 0.0
		if b.Transform != nil {
			jacobian = b.Transform.Forward(z, row, nil)
		}
		out = append(out, jacobian+b.Mixture.LogProb(z))
	}
	return out
}

func mean(v []float64) (m float64) {
	for _, x := range v {
		m += x / float64(len(v))
	}
	return m
}

func fitted(t *testing.T, rows []float64, dim int, o Options) *Base {
	t.Helper()
	b, err := fit(rows, dim, o)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

var entropyOfNormal = 0.5 * math.Log(2*math.Pi*math.E)

// A log-normal column gets a nonlinear map and a normal one stays linear, and the likelihood is in the units of the rows.
func TestTransformsAreChosenByColumn(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	row := func(z *rng.Stream) []float64 {
		a := z.Normal()
		return []float64{math.Exp(3 + a), 1000 + 50*(0.6*a+0.8*z.Normal())}
	}
	o := Options{Seed: 1, Components: 4, Transform: true}
	b := fitted(t, drawn(2000, 1, row), 2, o)
	if n := b.Transform.Numbers; n[0].Kind == columns.Linear || n[1].Kind != columns.Linear {
		t.Errorf("maps %s and %s, want the first one nonlinear", n[0].Kind, n[1].Kind)
	}
	// The standard error of 20,000 rows is 0.01.
	if got, want := mean(logDensities(b, drawn(20_000, 2, row))), -2*entropyOfNormal-3-math.Log(50*0.8); math.Abs(got-want) > 0.04 {
		t.Errorf("%.3f nats per row, want %.3f", got, want)
	}
	if !reflect.DeepEqual(b, fitted(t, drawn(2000, 1, row), 2, o)) {
		t.Error("a second fit is another one")
	}
}

func TestAsManyComponentsAsTheRowsSupport(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	row := func(z *rng.Stream) []float64 { // 49 clusters on a grid
		return []float64{float64(10*z.IntN(7)) + z.Normal(), 1e4 + float64(10*z.IntN(7)) + z.Normal()}
	}
	rows := drawn(5000, 1, row)
	b := fitted(t, rows, 2, Options{Seed: 1, Components: 64})
	if got, want := mean(logDensities(b, drawn(5000, 2, row))), -2*entropyOfNormal-math.Log(49); got < want-0.1 {
		t.Errorf("%d components, %.3f nats per row, want %.3f", len(b.Mixture.Weights), got, want)
	}
	if k := len(fitted(t, rows, 2, Options{Seed: 1, Components: 5}).Mixture.Weights) - 1; k != 5 {
		t.Errorf("%d components, want the limit of 5", k)
	}
}

// A typo gets no component and does not widen one, whether it is far from all rows or only from the relation between the columns.
func TestATypoIsTheLeastLikelyRow(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	for seed, factor := range []float64{10, 1e6, 1.3} {
		rows := drawn(900, uint64(seed), func(z *rng.Stream) []float64 {
			a := 1 + 3*z.Float64()
			return []float64{a, a * (1 + 0.005*z.Normal()), a * a * a * (1 + 0.02*z.Normal())}
		})
		rows[3*400], rows[3*400+1], rows[3*400+2] = 2, 2*factor, 8
		each := logDensities(fitted(t, rows, 3, Options{Seed: uint64(seed), Components: 72, Transform: true}), rows)
		if least := slices.Index(each, slices.Min(each)); least != 400 || each[400] < -1000 {
			t.Errorf("factor %g: row %d is the least likely; the typo has %.1f nats, want it last, and above −1000", factor, least, each[400])
		}
	}
}

func TestFitTakesAnyTable(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	normals := func(dim int) func(*rng.Stream) []float64 {
		return func(z *rng.Stream) []float64 { return z.Normals(dim) }
	}
	for _, tc := range []struct {
		name string
		n    int
		row  func(z *rng.Stream) []float64
	}{
		{"one row", 1, normals(3)},
		{"two rows", 2, normals(1)},
		{"more columns than rows", 12, normals(40)},
		{"diagonal covariances", 30, normals(260)},
		{"nothing but constants", 50, func(*rng.Stream) []float64 { return []float64{7, 0} }},
		{"a column twice", 300, func(z *rng.Stream) []float64 { a := z.Normal(); return []float64{a, a} }},
		{"few different values", 400, func(z *rng.Stream) []float64 { return []float64{float64(z.IntN(4)), float64(z.IntN(2)) / 3} }},
		{"heavy tails", 500, func(z *rng.Stream) []float64 { return []float64{z.Normal() / z.Normal(), math.Exp(8 * z.Normal())} }},
		{"large and small units", 100, func(z *rng.Stream) []float64 {
			return []float64{1e12 + z.Normal(), 1e-30 * z.Normal(), 1e30 * z.Normal()}
		}},
		{"one row that is not 0", 200, func(z *rng.Stream) []float64 {
			return []float64{z.Normal(), map[bool]float64{true: 0.37}[z.IntN(200) == 0]}
		}},
	} {
		for _, transform := range []bool{false, true} {
			rows := drawn(tc.n, 1, tc.row)
			dim := len(rows) / tc.n
			b, err := fit(rows, dim, Options{Seed: 1, Components: 4, Transform: transform})
			if err != nil {
				t.Errorf("%s: %v", tc.name, err)
				continue
			}
			for _, v := range rows[:dim] {
				rows = append(rows, 100*(1+math.Abs(v)))
			}
			if density := mean(logDensities(b, rows)); math.IsNaN(density) || math.IsInf(density, 0) {
				t.Errorf("%s, transform %t: a log density of %g", tc.name, transform, density)
			}
		}
	}
}
