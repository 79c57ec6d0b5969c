package model_test

import (
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// conditioningOf inspects n rows of dim standard normal numbers, after change has altered each and they were rounded to float32.
func conditioningOf(t *testing.T, n, dim int, change func(i int, row []float64), sets ...string) model.Conditioning {
	t.Helper()
	random := rand.New(rand.NewPCG(1, 2))
	d := &datasets.Dataset{Name: "rows", Dim: dim, Shape: []int{dim}}
	if dim == 8 { // four particles in the plane
		d.Shape = []int{4, 2}
	}
	for i := range n {
		row := make([]float64, dim)
		for j := range row {
			row[j] = random.NormFloat64()
		}
		change(i, row)
		d.Rows = append(d.Rows, backend.To64(backend.To32(row))...)
	}
	m, err := model.BuildWith(modeltest.Parse(t, backend.Go, modeltest.Small, sets...), model.Own{Data: d, Test: d}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return m.Conditioning()
}

// centre moves the mean of four points in the plane to the origin.
func centre(_ int, row []float64) {
	for axis := range 2 {
		mean := (row[axis] + row[axis+2] + row[axis+4] + row[axis+6]) / 4
		for j := axis; j < 8; j += 2 {
			row[j] -= mean
		}
	}
}

func TestConditioningNamesHardRows(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name       string
		n, dim     int
		change     func(i int, row []float64)
		code, text string // of the only note; "" for none
	}{
		{"normal rows", 500, 4, func(int, []float64) {}, "", ""},
		{"strong correlation", 500, 4, func(_ int, r []float64) { r[1] = r[0] + 0.01*r[1] }, "", ""},
		{"a skewed column", 5000, 4, func(_ int, r []float64) { r[1] = math.Exp(r[1]) }, "", ""},
		{"fewer rows than columns", 60, 80, func(int, []float64) {}, "", ""},
		{"a sparse column", 6000, 4, func(i int, r []float64) { r[2] = map[bool]float64{true: 30}[i == 1] }, "", ""},
		{"a few huge values", 6000, 4, func(i int, r []float64) {
			if i%1000 == 1 {
				r[2] = 1e4
			}
		}, model.CodeOutliers, "number 3 of the rows has outliers in 6 of 6000 training rows, as far out as 10000"},
		{"a huge row", 500, 4, func(i int, r []float64) {
			if i == 7 {
				copy(r, []float64{-1e7, -1e7, -1e7, -1e7})
			}
		}, model.CodeOutliers, "(4 columns have such outliers)"},
		{"scales", 500, 4, func(_ int, r []float64) { r[1] *= 1e-3; r[3] *= 5 }, model.CodeColumnScales, "(number 2 of the rows) to "},
		{"centred particles", 500, 8, centre, model.CodeSubspace, "span only 6 of 8 dimensions"},
		{"a thin spread", 500, 4, func(_ int, r []float64) { r[1] = r[0] + 5e-4*r[1] }, model.CodeThinDirection, "a combination of x[0], x[1] varies"},
		{"a wrong total", 500, 4, func(i int, r []float64) {
			if i != 7 {
				r[3] = r[0] + r[1]
			}
		}, model.CodeThinDirection, "all but a few rows keep a linear relation between x[0], x[1], x[3]"},
		{"unit length", 500, 4, func(_ int, r []float64) { floats.Scale(1/floats.Norm(r, 2), r) }, model.CodeSphere, "all rows have the length 1,"},
		{"similar embeddings with three decimals", 60, 300, func(_ int, r []float64) {
			floats.AddConst(2, r)
			length := floats.Norm(r, 2)
			for j, v := range r {
				r[j] = math.Round(1e3*v/length) / 1e3
			}
		}, model.CodeSphere, "lie on a sphere"},
		{"far from the origin", 500, 4, func(_ int, r []float64) { r[0] += 1e4 }, "", ""},
		{"a constant column", 500, 4, func(_ int, r []float64) { r[0] = 0.1 }, model.CodeSubspace, "span only 3 of 4 dimensions"},
		{"a rounded sum", 500, 4, func(_ int, r []float64) { r[3] = math.Round(1e3*(r[0]+r[1]+7)) / 1e3 }, model.CodeSubspace, "span only 3 of 4 dimensions"},
	} {
		notes := conditioningOf(t, tc.n, tc.dim, tc.change).Notes
		if tc.code == "" && len(notes) == 0 {
			continue
		}
		if len(notes) != 1 || notes[0].Code != tc.code || notes[0].Level != advice.Warn || !strings.Contains(notes[0].String(), tc.text) {
			t.Errorf("%s: %+v, want the code %q with %q", tc.name, notes, tc.code, tc.text)
		}
	}
}

func TestProjectionCentresParticles(t *testing.T) {
	t.Parallel()
	found := conditioningOf(t, 500, 8, centre, "loss.data_noise=0.1")
	if len(found.Notes) != 1 || (found.Notes[0].Level == advice.Warn) {
		t.Fatalf("%+v, want one note that is no warning, since the rows get noise", found.Notes)
	}
	got, want := found.Subspace.Project([]float32{1, 0, 2, 0, 3, 0, 6, 4}), []float32{-2, -1, -1, -1, 0, -1, 3, 3}
	if !slices.EqualFunc(got, want, func(a, b float32) bool { return math.Abs(float64(a-b)) < 1e-5 }) {
		t.Errorf("projection %v, want %v", got, want)
	}
}
