package mixturefit

import (
	"math"
	"reflect"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// held is the mean log density of rows.
func held(q *models.NormalMixture, rows []float64) (sum float64) {
	dim := q.Dim()
	for i := 0; i < len(rows); i += dim {
		sum += q.LogProb(rows[i:i+dim]) * float64(dim) / float64(len(rows))
	}
	return sum
}

// clusters are rows of three normal distributions in columns of very different units, and their mean log density.
func clusters(n int, seed uint64) (rows []float64, density float64) {
	distribution := &models.NormalMixture{Weights: []float64{0.5, 0.3, 0.2}, Means: [][]float64{{0, 1000, 0}, {4, 1003, 1e-3}, {0, 1006, -1e-3}},
		Factors: [][]float64{{1, 0, 0, 0.9, 0.2, 0, 0, 0, 1e-4}, {0.5, 0, 0, -0.6, 0.4, 0, 1e-4, 0, 1e-4}, {1, 0, 0, 0, 1, 0, 0, 0, 2e-4}}, Shares: []float64{1}, Widths: []float64{1}}
	z := rng.New(seed, rng.Sample, 0, 0)
	rows = make([]float64, 3*n)
	for i := range n {
		distribution.Draw(z.Float64, z.Normal, rows[3*i:3*i+3])
	}
	return rows, held(distribution, rows)
}

// Fits come near the distribution that rows are from, whatever the units of the columns, and are the same for the same rows and seed.
func TestFitFindsClusters(t *testing.T) {
	t.Parallel()
	rows, _ := clusters(1500, 1)
	others, best := clusters(4000, 2)
	q, about, err := FitEarlier(rows, 3, EarlierOptions{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	got := held(q, others)
	if got < best-0.05 || math.Abs(about.Held-got) > 0.15 {
		t.Errorf("%v: %.3f nats a row on others, want %.3f", about, got, best)
	}
	again, _, err := searchEarlier(rows, 3, EarlierOptions{Seed: 1})
	if err != nil || !reflect.DeepEqual(q, again) {
		t.Errorf("a second fit is another one (%v)", err)
	}
}

// Tables that people have: every one gets a density that is finite at its rows and far from them.
func TestFitTakesAnyTable(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	z := rng.New(3, rng.Sample, 0, 0)
	table := func(n, dim int, number func(i, j int) float64) []float64 {
		out := make([]float64, n*dim)
		for i := range out {
			out[i] = number(i/dim, i%dim)
		}
		return out
	}
	normal := func(int, int) float64 { return z.Normal() }
	for _, tc := range []struct {
		name string
		dim  int
		rows []float64
	}{
		{"one row", 3, []float64{1, 2, 3}},
		{"two rows", 2, []float64{1, 2, 3, 5}},
		{"more columns than rows", 40, table(12, 40, normal)},
		{"many columns", 300, table(60, 300, normal)},
		{"a constant column", 3, table(200, 3, func(i, j int) float64 { return z.Normal() * float64(min(j, 1)) })},
		{"nothing but constants", 2, table(50, 2, func(i, j int) float64 { return 7 })},
		{"a column twice", 2, table(300, 2, func(i, j int) float64 { return math.Sin(float64(i)) })},
		{"few different values", 3, table(400, 3, func(i, j int) float64 { return float64(z.IntN(4)) })},
		{"duplicates", 2, table(500, 2, func(i, j int) float64 { return math.Cos(float64(i%7 + 10*j)) })},
		{"heavy tails", 2, table(500, 2, func(i, j int) float64 { return z.Normal() / math.Abs(z.Normal()) })},
		{"large and small units", 2, table(100, 2, func(i, j int) float64 { return 1e12 + z.Normal()*math.Pow(1e-6, float64(j))*1e6 })},
	} {
		t.Run(tc.name, func(t *testing.T) {
			q, about, err := FitEarlier(tc.rows, tc.dim, EarlierOptions{Seed: 1})
			if err != nil {
				t.Fatal(err)
			}
			far := make([]float64, tc.dim)
			for i := range far {
				far[i] = 100 * (1 + math.Abs(tc.rows[i]))
			}
			for _, density := range []float64{held(q, tc.rows), q.LogProb(far), about.Held} {
				if math.IsNaN(density) || math.IsInf(density, 0) {
					t.Errorf("%v: a log density of %g", about, density)
				}
			}
		})
	}
}

// Columns that determine each other, columns of whole numbers and clusters far apart are described down to the narrowest width, however wide
// the rest of the table is.
func TestFitIsNarrowWhereRowsAre(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	z := rng.New(5, rng.Sample, 0, 0)
	const n = 1200
	normal := 0.5 * math.Log(2*math.Pi*math.E) // entropy of a standard normal distribution, in nats
	narrow := -math.Log(2 * em.Narrowest)      // log density at a number that repeats, for a component of twice the narrowest width
	for _, tc := range []struct {
		name string
		want float64 // mean log density, at least
		row  func() []float64
	}{
		{"a column twice", -2*normal + narrow - 0.5*math.Log(2*math.Pi), func() []float64 { a, b := z.Normal(), z.Normal(); return []float64{a, b, a} }},
		{"one of three numbers", -normal - math.Log(3) + narrow - 0.5*math.Log(2*math.Pi) - 0.5, func() []float64 { return []float64{float64(z.IntN(3)), z.Normal()} }},
		{"clusters far apart", -2*normal - math.Log(3) - 0.05, func() []float64 {
			at := 300 * float64(z.IntN(3))
			return []float64{at + z.Normal(), z.Normal() - at}
		}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			var rows, others []float64
			for range n {
				rows, others = append(rows, tc.row()...), append(others, tc.row()...)
			}
			q, about, err := FitEarlier(rows, len(rows)/n, EarlierOptions{Seed: 1})
			if err != nil {
				t.Fatal(err)
			}
			if got := held(q, others); got < tc.want {
				t.Errorf("%v: %.3f nats a row, want at least %.3f", about, got, tc.want)
			}
		})
	}
}

// Rows far from the others do not spoil the density of these: the tails have a width of their own.
func TestFitHasHeavyTails(t *testing.T) {
	t.Parallel()
	draw := func(seed uint64) []float64 {
		z, rows := rng.New(seed, rng.Sample, 0, 0), make([]float64, 4*1000)
		for i := range 1000 {
			wide := 1.0
			if z.Float64() < 0.03 {
				wide = 10
			}
			for j := range 4 {
				rows[4*i+j] = wide * z.Normal()
			}
		}
		return rows
	}
	q, about, err := FitEarlier(draw(1), 4, EarlierOptions{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	// The distribution itself, by its two widths.
	distribution := &models.NormalMixture{Weights: []float64{1}, Means: [][]float64{make([]float64, 4)}, Factors: [][]float64{{1, 1, 1, 1}}, Shares: []float64{0.97, 0.03}, Widths: []float64{1, 10}}
	others := draw(2)
	if got, want := held(q, others), held(distribution, others); got < want-0.05 {
		t.Errorf("%v: %.3f nats a row, want %.3f", about, got, want)
	}
}

// Columns of numbers that differ by many orders of magnitude and come again and again have a density too, found in bounded time.
func TestFitOfNumbersOutOfScale(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	rows := make([]float64, 2*100)
	for i := range 100 {
		rows[2*i], rows[2*i+1] = math.Pow(10, float64(1+i%13))-1, 7*math.Floor(math.Pow(10, float64(1+i%12))/9)
	}
	q, about, err := FitEarlier(rows, 2, EarlierOptions{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	if density := held(q, rows); math.IsNaN(density) || math.IsInf(density, 0) || math.IsNaN(about.Held) {
		t.Errorf("%v: a log density of %g", about, density)
	}
}
