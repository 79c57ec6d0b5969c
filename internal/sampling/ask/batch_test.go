package ask

import (
	"math"
	"slices"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// regimes has a column c ~ N(0, 1) and six columns y. Usually y ~ N(0, I). In the rare regime c > 2.5, y has two modes of unit width:
// 20 % at +14 and 80 % at −15 in every column.
type regimes struct{}

func (regimes) Dim() int               { return 7 }
func (regimes) Params() []models.Param { return nil }
func (regimes) Energy(x *Node, _ []*Node) *Node {
	halfSquare := func(v *Node) *Node { return MulScalar(ReduceSum(Square(v), -1), 0.5) }
	c, y := Slice(x, AxisRange(), AxisRange(0, 1)), Slice(x, AxisRange(), AxisRange(1))
	rare := Sigmoid(MulScalar(AddScalar(c, -2.5), 20))
	mode := func(at, share float64) *Node {
		return AddScalar(Neg(halfSquare(Sub(y, MulScalar(rare, at)))), math.Log(share))
	}
	a, b := mode(14, 0.2), mode(-15, 0.8)
	top := StopGradient(Max(a, b))
	return Sub(halfSquare(c), Add(top, Log(Add(Exp(Sub(a, top)), Exp(Sub(b, top))))))
}

// The restarts of easy rows must not hide those that a rare row lacks: its chains sit in one mode, with a large ESS. Nor must its own
// restarts through the nearer mode hide the other, which only a wider reference reaches.
func TestFillJudgesEachRowByItsOwnLadders(t *testing.T) {
	testlength.Heavy(t)
	const rare, ordinary = 12, 100
	const rareMean, rareStd = 0.2*14 - 0.8*15, 0.4 * (14 + 15)
	var rows [][]float64
	for _, c := range slices.Concat(floats.Span(make([]float64, rare), 3, 3.3), floats.Span(make([]float64, ordinary), -2, 2)) {
		rows = append(rows, append([]float64{c}, slices.Repeat([]float64{gap}, 6)...))
	}
	var made, total []int
	o := FillOptions{Interval: 0.9, Draws: 2, Seed: 1, Progress: func(m, t int) { made, total = append(made, m), append(total, t) }}
	f := must(product(t, of(Imported("regimes", regimes{}, false), 1)).Fill(t.Context(), rows, o))
	for i := range rows {
		doubt, bothModes := f.Doubts[i], f.Lower[i][1] < -10 && f.Upper[i][1] > 10
		switch {
		case len(f.Draws[i]) != o.Draws:
			t.Errorf("row %d has %d draws, want %d", i, len(f.Draws[i]), o.Draws)
		case i < rare && doubt == "" && math.Abs(f.Rows[i][1]-rareMean) > 5*rareStd/math.Sqrt(f.ESS[i]):
			t.Errorf("rare row %d has the mean %.1f with the ESS %.0f, want %g", i, f.Rows[i][1], f.ESS[i], rareMean)
		case i < rare && !bothModes:
			t.Errorf("rare row %d has one mode, from %.1f to %.1f with the ESS %.0f, and the note %q", i, f.Lower[i][1], f.Upper[i][1], f.ESS[i], doubt)
		case i >= rare && (doubt != "" || math.Abs(f.Rows[i][1]) > 5/math.Sqrt(f.ESS[i])):
			t.Errorf("ordinary row %d has the mean %.2f with the ESS %.0f, and the note %q", i, f.Rows[i][1], f.ESS[i], doubt)
		}
	}
	// The doubtful rows have run again, twice as long.
	if want := 3 * (usualScans + usualScans/2); !slices.IsSorted(made) || slices.Max(made) != want || slices.Max(total) != want {
		t.Errorf("the progress ends at %d of %d scans, want %d", slices.Max(made), slices.Max(total), want)
	}
}
