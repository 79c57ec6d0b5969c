package columns

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Column 1 is empty where column 0 is negative, and columns 2 and 3 are empty together in a fifth of the rows.
func TestGapsKeepTheirCauses(t *testing.T) {
	const n = 2000
	stream := rng.New(1, rng.Dataset, 0, 0)
	rows := make([][]float64, n)
	for i := range rows {
		rows[i] = stream.Normals(4)
	}
	m := FitMissingness(rows, []int{0, 1, 2, 3}, func(i, at int) bool { return at == 1 && rows[i][0] < 0 || at > 1 && i%5 == 0 })
	if m.Validate(4) != nil || m.Validate(3) == nil || m[1].Tree.Children != nil {
		t.Fatalf("%+v, want a model of four numbers with a leaf for column 2", m)
	}
	share := 0.0
	for _, row := range rows {
		gaps := m.Draw(row, make([]bool, 4), stream.Float64)
		if gaps[0] || gaps[1] != (row[0] < 0) || gaps[2] != gaps[3] {
			t.Fatalf("%v has the gaps %v", row, gaps)
		}
		share += oneIf(gaps[2]) / n
		if m.Draw(row, []bool{false, true, false, false}, stream.Float64)[1] {
			t.Fatal("a known cell is empty")
		}
	}
	if math.Abs(share-0.2) > 0.03 { // three standard errors
		t.Errorf("%g of column 2 is empty, want 0.2", share)
	}
}
