package dependence

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
)

type draw func(r *rand.Rand) []float64

func rowsOf(rows [][]float64) KeyedRows {
	return KeyedRows{N: len(rows), Dim: len(rows[0]), Read: func(out []float64, i int) { copy(out, rows[i]) }}
}

func drawn(r *rand.Rand, n int, one draw) [][]float64 {
	rows := make([][]float64, n)
	for i := range rows {
		rows[i] = one(r)
	}
	return rows
}

// independent draws rows whose numbers are independent.
func independent(dim int, number func(r *rand.Rand) float64) draw {
	return func(r *rand.Rand) []float64 {
		row := make([]float64, dim)
		for j := range row {
			row[j] = number(r)
		}
		return row
	}
}

func normal(r *rand.Rand) float64 { return float64(float32(r.NormFloat64())) }

func below(n int) func(r *rand.Rand) float64 {
	return func(r *rand.Rand) float64 { return float64(r.IntN(n)) }
}

// patterns draws one of some rows of bits, and flips each bit with a probability.
func patterns(count, dim int, flip float64) draw {
	return func(r *rand.Rand) []float64 {
		row := independent(dim, below(2))(rand.New(rand.NewPCG(uint64(r.IntN(count)), 0)))
		for j := range row {
			if r.Float64() < flip {
				row[j] = 1 - row[j]
			}
		}
		return row
	}
}

func TestChanceRaisesNoAlarm(t *testing.T) {
	for name, one := range map[string]draw{
		"few bits":                 independent(8, below(2)),
		"sparse bits":              independent(200, func(r *rand.Rand) float64 { return math.Floor(r.Float64() + 0.005) }),
		"categories":               independent(6, below(5)),
		"patterns":                 patterns(10, 100, 0),
		"many patterns":            patterns(100, 100, 0),
		"patterns with noise":      patterns(10, 100, 0.01),
		"two decimals":             independent(2, func(r *rand.Rand) float64 { return math.Round(100*r.NormFloat64()) / 100 }),
		"a column on an odd grid":  independent(1, func(r *rand.Rand) float64 { return float64(r.IntN(1000)) / 255 }),
		"counts with a heavy tail": independent(1, func(r *rand.Rand) float64 { return math.Floor(math.Exp(3 * r.NormFloat64())) }),
		"rows of zeros": func(r *rand.Rand) []float64 {
			if r.Float64() < 0.3 {
				return make([]float64, 8)
			}
			return independent(8, normal)(r)
		},
	} {
		for _, n := range []int{500, 5000} {
			r := rand.New(rand.NewPCG(1, 2))
			if found := FindLeak(rowsOf(drawn(r, n, one)), rowsOf(drawn(r, n/4, one))); found.Equal > 0 {
				t.Errorf("%s, %d rows: %d test rows count as copies, want none", name, n, found.Equal)
			}
			if hasCopies(drawn(r, n, one)) {
				t.Errorf("%s, %d rows: equal rows count as copies", name, n)
			}
		}
	}
}

func TestCopiesAreCounted(t *testing.T) {
	for _, tc := range []struct {
		name   string
		one    draw
		copies int
	}{
		{"one row of real numbers", independent(8, normal), 1},
		{"two real numbers", independent(2, normal), 5},
		{"a single column", independent(1, normal), 50},
		{"pixels", independent(784, below(256)), 3},
		{"long sequences", independent(60, below(20)), 3},
		{"rounded columns", independent(10, func(r *rand.Rand) float64 { return math.Round(100*r.NormFloat64()) / 100 }), 10},
		{"rows with gaps", func(r *rand.Rand) []float64 { return append(independent(4, normal)(r), math.NaN()) }, 100},
	} {
		r := rand.New(rand.NewPCG(1, 2))
		train, test := drawn(r, 400, tc.one), drawn(r, 100, tc.one)
		copy(test, train[:tc.copies])
		if found := FindLeak(rowsOf(train), rowsOf(test)); found != (Leak{Equal: tc.copies}) {
			t.Errorf("%s: %+v, want %d", tc.name, found, tc.copies)
		}
		if !hasCopies(slices.Concat(train, test)) {
			t.Errorf("%s: no copies among all rows", tc.name)
		}
	}
}

func hasCopies(rows [][]float64) bool {
	keys := make([]uint64, len(rows))
	for i, row := range rows {
		for _, v := range row {
			keys[i] = uint64(Key(keys[i]).With(Number(v)))
		}
	}
	originals := Originals(rowsOf(rows), keys)
	return originals != nil && AreCopies(rowsOf(rows), originals)
}

// Chance could repeat each of these rows, but not all equally often.
func TestRoundedRowsThatAllOccurTwiceAreCopies(t *testing.T) {
	rows := drawn(rand.New(rand.NewPCG(1, 2)), 500, independent(2, func(r *rand.Rand) float64 { return math.Round(100*r.NormFloat64()) / 100 }))
	if !hasCopies(slices.Repeat(rows, 2)) {
		t.Error("no copies")
	}
}

// Stored runs and files of weights depend on the keys. The first value is the first output of SplitMix64 for the seed 0, and the second
// the offset basis of FNV-1a.
func TestKeysStay(t *testing.T) {
	if Key(0).With(Number(math.Copysign(0, -1))) != 0xE220A8397B1DCDAF || Word("") != 0xCBF29CE484222325 || Number(0.1) != Number(float64(float32(0.1))) {
		t.Error("the keys have changed")
	}
}
