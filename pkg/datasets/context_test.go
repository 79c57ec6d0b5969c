package datasets

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// contextTable writes 60 rows in which price is 10·size + the number of the town, and one without a size.
func contextTable(t *testing.T, change func(text string) string) string {
	t.Helper()
	text := "size,price,town,age\n,5,north,1\n"
	for i := range 60 {
		size := 1.5 + float64(i*7%60)
		text += fmt.Sprintf("%g,%g,%s,%d\n", size, 10*size+float64(i%3), []string{"east", "north", "west"}[i%3], i*i%17)
	}
	path := filepath.Join(t.TempDir(), "homes.csv")
	if err := os.WriteFile(path, []byte(change(text)), 0o644); err != nil {
		t.Fatal(err)
	}
	return path
}

func unchanged(text string) string { return text }

func TestContextColumnsStayWithTheirRows(t *testing.T) {
	for _, columns := range [][]string{nil, {"price"}} {
		cfg := Config{Dataset: "csv", Path: contextTable(t, unchanged), Columns: columns, Context: []string{"town", "size", "age"}, Standardise: new(true), ValidationFraction: new(0.2)}
		train, test, err := Load(cfg, 1, "")
		if err != nil {
			t.Fatal(err)
		}
		if x := train.Context; !slices.Equal(train.Columns, []string{"price"}) || !slices.Equal(x.Columns, []string{"town=east", "town=north", "town=west", "size", "age"}) || x.Categories[0].At != 0 {
			t.Fatalf("columns %v given %v", train.Columns, x.Columns)
		}
		rows := 0
		for _, d := range parts(train, test) {
			for i := range d.N() {
				scaled := d.Context.Row(i)
				y, x := d.Raw(d.Row(i))[0], d.Context.Raw(scaled)
				if math.Abs(y-10*x[3]-x[1]-2*x[2]) > 1e-9 || scaled[0]+scaled[1]+scaled[2] != 1 || slices.Max(scaled[:3]) != 1 {
					t.Fatalf("price %g at the context %v", y, x)
				}
				rows++
			}
		}
		if moments := train.Context.Describe(); rows != 60 || math.Abs(moments.Mean[3]) > 1e-9 || math.Abs(train.Describe().Mean[0]) > 1e-9 {
			t.Errorf("%d rows, and contexts with the means %v: want 60, standardised", rows, moments.Mean)
		}
		cfg.Path = contextTable(t, func(text string) string { return strings.Replace(text, "east,0\n", "east,3\n", 1) })
		other, otherTest, err := Load(cfg, 1, "")
		if err != nil || Checksum(parts(train, test)...) == Checksum(parts(other, otherTest)...) {
			t.Errorf("a changed context has the same checksum, or %v", err)
		}
	}
}

func TestContextArraysStayWithTheirRows(t *testing.T) {
	y, images := make([]float64, 20), make([]float64, 20*6)
	for i := range images {
		y[i/6], images[i] = float64(i/6), float64(i)
	}
	path := filepath.Join(t.TempDir(), "pairs.npz")
	write := func(rows int) {
		var file bytes.Buffer
		err := WriteNPZ(&file, []Array{{Name: "y", Shape: []int{20}, Data: y}, {Name: "x", Shape: []int{rows, 2, 3}, Data: images[:rows*6]}})
		if err := cmp.Or(err, os.WriteFile(path, file.Bytes(), 0o644)); err != nil {
			t.Fatal(err)
		}
	}
	write(20)
	cfg := Config{Dataset: "npz", Path: path, Context: []string{"x"}, Standardise: new(true)}
	train, test, err := Load(cfg, 1, "")
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range parts(train, test) {
		for i := range d.N() {
			if x := d.Context; math.Abs(6*d.Raw(d.Row(i))[0]-x.Row(i)[0]) > 1e-9 || !slices.Equal(x.Shape, []int{2, 3}) {
				t.Fatalf("row %v has the context %v of shape %v", d.Raw(d.Row(i)), x.Row(i), x.Shape)
			}
		}
	}
	write(19)
	if _, _, err := Load(cfg, 1, ""); err == nil || !strings.Contains(err.Error(), `array "x" has 19 rows, and the data have 20`) {
		t.Errorf("contexts for too few rows: %v", err)
	}
}

func TestWrongContexts(t *testing.T) {
	path := contextTable(t, unchanged)
	for want, cfg := range map[string]Config{
		`no column "sise"`:           {Context: []string{"sise"}},
		"at least one left to model": {Context: []string{"size", "price", "age", "town"}},
		"column town has categories": {Context: []string{"size"}, Categories: []string{"town"}},
		"want it in only one":        {Context: []string{"size"}, Columns: []string{"size", "price"}},
		"want real numbers":          {Context: []string{"size"}, States: "categorical"},
	} {
		cfg.Dataset, cfg.Path = "csv", path
		if _, _, err := Load(cfg, 1, ""); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error %v, want %q", err, want)
		}
	}
}
