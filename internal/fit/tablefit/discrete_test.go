package tablefit

import (
	"math"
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
