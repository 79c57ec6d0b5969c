package domain

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"
)

// drawSprings returns drifting rows of four particles in three dimensions, and the gradients of springs between neighbours, which are stiffer
// along each axis by a factor.
func drawSprings(stiffness [3]float64) (rows, gradients []float64) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 20 {
		row, gradient, drift := make([]float64, 12), make([]float64, 12), 100*random.NormFloat64()
		for j := range row {
			row[j] = drift + random.NormFloat64()
		}
		for j := range 9 {
			force := stiffness[j%3] * (row[j+3] - row[j])
			gradient[j+3] += force
			gradient[j] -= force
		}
		rows, gradients = append(rows, row...), append(gradients, gradient...)
	}
	return rows, gradients
}

func TestTheGradientsShowWhatAnEnergyIgnores(t *testing.T) {
	rows, round := drawSprings([3]float64{1, 1, 1})
	_, alongAxes := drawSprings([3]float64{1, 1, 2})
	inField, normalised, firstIgnored := slices.Clone(round), slices.Clone(rows), slices.Clone(rows)
	largeUnits := slices.Clone(rows)
	for i := range rows {
		if i%3 == 2 {
			inField[i] += 0.01
			largeUnits[i] /= 1e9
		}
		normalised[i] -= floats.Sum(rows[i-i%12:][:12]) / 12
		if i%12 == 0 {
			firstIgnored[i] = 0
		}
	}
	for name, tc := range map[string]struct{ gradients, want []float64 }{
		"round springs": {round, []float64{3, 3}}, "springs along the axes": {alongAxes, []float64{3, 0}}, "in a field": {inField, []float64{2, 0}},
		"an axis in large units": {largeUnits, nil}, "a layer norm": {normalised, nil}, "an ignored column": {firstIgnored, nil}, "a constant": {make([]float64, len(rows)), nil},
	} {
		if got := FindIgnored(rows, tc.gradients, 12).Symmetries(); !slices.Equal(got, tc.want) {
			t.Errorf("%s: symmetries %v, want %v", name, got, tc.want)
		}
	}
}

func TestAStoredPotentialTakesRowsAnywhere(t *testing.T) {
	rows, gradients := drawSprings([3]float64{1, 1, 1})
	found := FindIgnored(rows, gradients, 12)
	d, err := Parse(found.Numbers(), 12)
	if err != nil {
		t.Fatal(err)
	}
	if d.Contains(rows[:12]) {
		t.Error("a domain of an earlier version contains a row that is not centred")
	}
	if d, err = d.WithSymmetries(found.Symmetries()); err != nil {
		t.Fatal(err)
	}
	centred := slices.Clone(rows[:12])
	d.Wrap(centred)
	if !d.Contains(rows[:12]) || d.Penalty(centred, nil) != 0 || math.Abs(centred[0]+centred[3]+centred[6]+centred[9]) > 1e-9 || math.Abs(centred[3]-centred[0]-rows[3]+rows[0]) > 1e-9 {
		t.Errorf("%v becomes %v, want it moved to 0", rows[:12], centred)
	}
	for _, damaged := range [][]float64{{4, 3}, {3, 5}, {math.NaN(), 0}, {3}} {
		if _, err := d.WithSymmetries(damaged); err == nil {
			t.Errorf("%v: no error", damaged)
		}
	}
}

func TestRHatSeesMirrorImagesButNoRotations(t *testing.T) {
	rows, gradients := drawSprings([3]float64{1, 1, 1})
	d := FindIgnored(rows, gradients, 12)
	turned, mirrored := slices.Clone(rows), slices.Clone(rows)
	for at := 0; at < len(rows); at += 3 {
		turned[at], turned[at+1] = 0.6*rows[at]-0.8*rows[at+1], 0.8*rows[at]+0.6*rows[at+1]
		mirrored[at] = -rows[at]
	}
	want := Compared(d, rows)
	if len(want) != len(rows) || !floats.EqualApprox(Compared(d, turned), want, 1e-9) || math.Abs(Compared(d, mirrored)[0]+want[0]) > 1e-9 {
		t.Errorf("%.3f become %.3f after a rotation and %.3f in a mirror", want[:12], Compared(d, turned)[:12], Compared(d, mirrored)[:12])
	}
	if ends := floats.Distance(rows[:3], rows[9:12], 2); math.Abs(want[1]-ends) > 1e-9 {
		t.Errorf("the first distance is %g, want that of the ends, %g", want[1], ends)
	}
}
