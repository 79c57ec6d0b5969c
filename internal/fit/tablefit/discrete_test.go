package tablefit

import (
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// An amount is mostly 0, and otherwise even or odd hundreds by the category. A price has ten narrow peaks. Two components can show neither.
func TestSparseColumnsAndPeaksNeedNoComponents(t *testing.T) {
	const n, dim = 2000, 4
	stream := rng.New(1, rng.Dataset, 0, 0)
	var rows []float64
	for i := range n {
		odd, amount := float64(i%2), 0.0
		if i%5 == 0 {
			amount = 100 * (float64(2+2*stream.IntN(6)) + odd)
		}
		rows = append(rows, 1-odd, odd, amount, float64(stream.IntN(10))+0.07*stream.Normal())
	}
	base, err := Fit(rows, dim, Options{Seed: 1, Components: 2, Transform: true, Discrete: true, Categories: [][2]int{{0, 2}}})
	if err != nil {
		t.Fatal(err)
	}
	var wrong, between int
	z, row := make([]float64, dim), make([]float64, dim)
	for range n {
		base.Mixture.Draw(stream.Float64, stream.Normal, z)
		base.Transform.Record(row, z)
		if row[2] > 0 && math.Mod(row[2]/100, 2) != row[1] {
			wrong++
		}
		if math.Abs(row[3]-math.Round(row[3])) > 0.25 {
			between++
		}
	}
	if wrong > n/50 || between > n/6 { // a smooth density has a tenth and a half
		t.Errorf("of %d samples, %d have an amount of the other category, and %d a price between the peaks", n, wrong, between)
	}
}

// Each of 40 towns has two distances, and a duration follows the distance. Two components can show neither relation.
func TestACategoryNarrowsDownANumberAndWhatFollowsIt(t *testing.T) {
	const n, towns, dim = 2000, 40, 43
	const distance, duration, other = towns, towns + 1, towns + 2
	stream := rng.New(1, rng.Dataset, 0, 0)
	shortest := func(town int) float64 { return float64(100 + 3*town*town) }
	var rows []float64
	for i := range n {
		row := make([]float64, dim)
		row[i%towns] = 1
		row[distance] = shortest(i%towns) + float64(7*stream.IntN(2))
		row[duration] = row[distance] + 100*stream.Normal()
		row[other] = stream.Normal()
		rows = append(rows, row...)
	}
	base, err := Fit(rows, dim, Options{Seed: 1, Components: 2, Transform: true, Discrete: true, Categories: [][2]int{{0, towns}}})
	if err != nil {
		t.Fatal(err)
	}
	var wrong, far int
	z, row := make([]float64, dim), make([]float64, dim)
	for range n {
		base.Mixture.Draw(stream.Float64, stream.Normal, z)
		base.Transform.Record(row, z)
		if detour := row[distance] - shortest(base.Transform.Categories[0].Value(row)); detour != 0 && detour != 7 {
			wrong++
		}
		if !(math.Abs(row[duration]-row[distance]) < 500) {
			far++
		}
	}
	if wrong > n/50 || far > n/20 {
		t.Errorf("of %d samples, %d have a distance that their town has not, and %d a duration five deviations from it", n, wrong, far)
	}
}

func TestWidelySpacedValuesAreLevels(t *testing.T) {
	sizes := []float64{1, 10, 20, 100, 500}
	stream := rng.New(1, rng.Dataset, 0, 0)
	var rows []float64
	for i := range 500 {
		rows = append(rows, float64(i%2), float64(1-i%2), sizes[stream.IntN(len(sizes))], float64(stream.IntN(5)))
	}
	base, err := Fit(rows, 4, Options{Seed: 1, Components: 2, Transform: true, Discrete: true, Categories: [][2]int{{0, 2}}})
	if err != nil {
		t.Fatal(err)
	}
	if n := base.Transform.Numbers; !slices.Equal(n[0].Levels, sizes) || n[1].Levels != nil {
		t.Errorf("levels %v and %v, want %v, and none for a count", n[0].Levels, n[1].Levels, sizes)
	}
}
