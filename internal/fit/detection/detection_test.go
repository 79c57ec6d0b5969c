package detection

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

const dim = 4

// normals returns n standard normal rows after a change.
func normals(seed uint64, n int, change func(row []float64)) []float64 {
	rows := rng.New(seed, rng.Dataset, 0, 0).Normals(n * dim)
	for i := range n {
		change(rows[i*dim : (i+1)*dim])
	}
	return rows
}

func unchanged([]float64) {}

func TestAUROCIsNearThatOfTheBestClassifier(t *testing.T) {
	for _, tc := range []struct {
		name          string
		data, samples func(row []float64)
		want          float64
	}{
		{"equal", unchanged, unchanged, 0.5},
		{"shifted by two deviations", unchanged, func(x []float64) { x[2] += 2 }, 0.921}, // Φ(√2)
		{"a relation is lost, so half of the samples are impossible", func(x []float64) { x[1] = math.Copysign(x[1], x[0]) }, unchanged, 0.75},
		{"the data are rounded", func(x []float64) { x[0] = math.Round(x[0]) }, unchanged, 0.5},
		{"a point mass is missed", func(x []float64) { x[0] = max(0, x[0]) }, func(x []float64) { x[0] = math.Abs(x[0]) }, 0.75},
	} {
		bins := NewBins(normals(1, 1000, tc.data), dim, 0)
		got, ok := Test(bins, Set{Rows: normals(2, 600, tc.data)}, Set{Rows: normals(3, 1500, tc.samples)}, 1)
		if !ok || !(math.Abs(got.AUROC-tc.want) < 3*got.NullSD) {
			t.Errorf("%s: %+v, want %g", tc.name, got, tc.want)
		}
	}
}

func TestRepeatedStatesOfAChainAreNotMemorised(t *testing.T) {
	const chains = 150
	bins, data := NewBins(normals(1, 1000, unchanged), dim, 0), Set{Rows: normals(2, 600, unchanged)}
	var samples Set
	for range 10 {
		samples.Rows = append(samples.Rows, normals(3, chains, unchanged)...)
		for chain := range chains {
			samples.Groups = append(samples.Groups, chain)
		}
	}
	grouped, _ := Test(bins, data, samples, 1)
	leaked, _ := Test(bins, data, Set{Rows: samples.Rows}, 1)
	if math.Abs(grouped.AUROC-0.5) > 0.1 || leaked.AUROC < 0.8 {
		t.Errorf("AUROC %.2f with groups and %.2f without, want 0.5 and far more", grouped.AUROC, leaked.AUROC)
	}
}

// NullSD must not understate the spread, or small test sets would give false warnings.
func TestNullSD(t *testing.T) {
	const repeats = 60
	bins, squares := NewBins(normals(1, 200, unchanged), dim, 0), 0.0
	for seed := range uint64(repeats) {
		got, _ := Test(bins, Set{Rows: normals(100+seed, 40, unchanged)}, Set{Rows: normals(200+seed, 100, unchanged)}, seed)
		squares += math.Pow((got.AUROC-0.5)/got.NullSD, 2) / repeats
	}
	if ratio := math.Sqrt(squares); !(ratio > 0.6 && ratio < 1.25) {
		t.Errorf("the AUROC of equal distributions spreads by %.2f NullSD", ratio)
	}
	if _, ok := Test(bins, Set{Rows: normals(2, 20, unchanged)}, Set{Rows: normals(3, 100, unchanged)}, 1); ok {
		t.Error("a result for 20 rows")
	}
}

// In the data, the parity of a category with 60 values is the sign of a number. Half of the samples are impossible, which gives 0.75.
func TestExtraRowsShowARelationOfManyCategories(t *testing.T) {
	stream := rng.New(9, rng.Dataset, 0, 0)
	unrelated := func(x []float64) {
		x[0] = float64(stream.IntN(60))
		x[2] = math.Copysign(1, x[2])
	}
	related := func(x []float64) {
		unrelated(x)
		x[2] = 2*math.Mod(x[0], 2) - 1
	}
	data := Set{Rows: normals(1, 150, related), Extra: normals(2, 1500, related)}
	bins := NewTableBins(data.Extra, []bool{true, false, false, false})
	got, _ := Test(bins, data, Set{Rows: normals(3, 1500, unrelated)}, 1)
	if by := got.Importance; math.Abs(got.AUROC-0.75) > 2*got.NullSD || by[0]+by[2] < 5*math.Abs(by[1]+by[3]) {
		t.Errorf("%+v, want 0.75 by columns 0 and 2", got)
	}
	if got, _ := Test(bins, data, Set{Rows: normals(3, 1500, related)}, 1); math.Abs(got.AUROC-0.5) > 3*got.NullSD {
		t.Errorf("equal distributions: %+v, want 0.5", got)
	}
}

func TestTableBinsSeeNumbersBetweenFewValues(t *testing.T) {
	recorded := func(x []float64) { x[0] = 0.1 * math.Round(x[0]) }
	bins := NewTableBins(normals(1, 500, recorded), make([]bool, dim))
	for want, change := range map[float64]func([]float64){
		1:   func(x []float64) { x[0] *= 0.1 },
		0.5: func(x []float64) { x[0] = float64(float32(0.1 * math.Round(x[0]))) },
	} {
		got, _ := Test(bins, Set{Rows: normals(2, 300, recorded)}, Set{Rows: normals(3, 300, change)}, 1)
		if !(math.Abs(got.AUROC-want) < 3*got.NullSD) {
			t.Errorf("%+v, want %g", got, want)
		}
	}
}
