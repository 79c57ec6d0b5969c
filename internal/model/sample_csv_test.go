package model

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Samples for a table of words are written as such a table, which can be read back as the same states.
func TestSamplesOfATableOfWords(t *testing.T) {
	dir := t.TempDir()
	const text = "colour,\"a, b\",n\nred,\"x \"\"y\"\"\",2\n\"\",z,0\nblue,z,1\n"
	if err := os.WriteFile(filepath.Join(dir, "t.csv"), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	read := func(name string) *datasets.Dataset {
		d, _, err := datasets.Load(datasets.Config{Dataset: "csv", Path: name, States: "categorical", TestFraction: new(0.0)}, 1, dir)
		if err != nil {
			t.Fatal(err)
		}
		return d
	}
	data := read("t.csv")
	x := make([]float32, data.N()*data.Dim)
	data.Space.Expand(data.States(), x)
	p := &Model{Data: data}
	if err := p.SampleWriter().Write(filepath.Join(dir, "samples.csv"), &Samples{X: x}, nil); err != nil {
		t.Fatal(err)
	}
	back := read("samples.csv")
	if !slices.Equal(back.States(), data.States()) || !slices.Equal(back.Columns, data.Columns) {
		t.Errorf("%q %v, want %q %v", back.Columns, back.States(), data.Columns, data.States())
	}
}

// Samples of real numbers are written in the units of the data, x = z/scale + shift.
func TestSamplesOfATableOfNumbers(t *testing.T) {
	for _, tc := range []struct {
		name    string
		columns []string
		labels  []int32
		want    string
	}{
		{"a table", []string{"height, cm", "age"}, nil, "\"height, cm\",age\n1.0000005e+06,29\n999998,34\n"},
		{"an array with labels", nil, []int32{1, 0}, "x1,x2,label\n1.0000005e+06,29.5,dog\n999998,34,cat\n"},
		{"a table without a header", []string{"1", "2"}, nil, "1.0000005e+06,29.5\n999998,34\n"},
	} {
		scaling := datasets.Affine{Shift: []float64{1e6, 30}, Scale: []float64{0.5, 0.25}}
		p := &Model{
			Config: &experiment.Config{Data: datasets.Config{Dataset: "csv", Path: "t.csv", DequantiseColumns: []string{"age"}}},
			Data:   &datasets.Dataset{Dim: 2, Columns: tc.columns, ClassNames: []string{"cat", "dog"}, Affine: scaling},
		}
		path := filepath.Join(t.TempDir(), "rows.csv")
		if err := p.SampleWriter().Write(path, &Samples{X: []float32{0.25, -0.125, -1, 1}, Labels: tc.labels}, nil); err != nil {
			t.Fatal(err)
		}
		if got, err := os.ReadFile(path); err != nil || string(got) != tc.want {
			t.Errorf("%s: %q, %v, want %q", tc.name, got, err, tc.want)
		}
	}
}
