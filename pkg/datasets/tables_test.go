package datasets

import (
	"math"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// Files of real users, with their content.
func TestTablesThatPeopleBring(t *testing.T) {
	two := []float64{0.25, 1.5, 0.5, 2.5}
	three := append(slices.Clone(two), 0.75, 3.5)
	for _, tc := range []struct {
		file    string
		cfg     Config
		rows    []float64
		columns string
		labels  []int
		classes []string
		note    string // part of a note; "": there is no note
	}{
		{"semicolon.csv", Config{}, two, "x y", nil, nil, ""},
		{"german.csv", Config{}, two, "x y", nil, nil, ""},
		{"t.tsv", Config{}, two, "x y", nil, nil, ""},
		{"savetxt.txt", Config{}, []float64{0.25, 1.5, 0.5, 2.5, 0.7, 2.5}, "1 2", nil, nil, "no header"},
		{"savetxt-header.csv", Config{}, two, "x y", nil, nil, ""},
		{"decimal-comma-one-column.csv", Config{Decimal: "comma"}, []float64{0.25, 0.5, 1.75}, "1", nil, nil, "no header"},
		{"pandas-index.csv", Config{}, three, "x y", nil, nil, "row numbers are left out"},
		{"pandas-index.csv", Config{Columns: []string{"1", "y"}}, []float64{0, 1.5, 1, 2.5, 2, 3.5}, "1 y", nil, nil, ""},
		{"pandas-numbered.csv", Config{}, three, "0 1", nil, nil, "as pandas numbers them"},
		{"pandas-numbered.csv", Config{Header: new(true)}, three, "0 1", nil, nil, ""},
		{"r-write-csv.csv", Config{}, three, "x y", nil, nil, "row numbers are left out"},
		{"r-write-table.csv", Config{}, two, "x y", nil, nil, "row numbers are left out"},
		{"cr-only.csv", Config{}, []float64{0.5, 1, 0.7, 2}, "x y", nil, nil, ""},
		{"trail2.csv", Config{}, []float64{1, 1, 2, 2}, "x y", nil, nil, ""},
		{"emptyrows.csv", Config{}, []float64{1, 1, 2, 2}, "x y", nil, nil, "lines with only empty cells are left out: line 4, line 5"},
		{"spaces-only-line.csv", Config{}, []float64{0.5, 1, 0.7, 2}, "x y", nil, nil, ""},
		{"headerless-mnist.csv", Config{Header: new(false), Labels: "1"}, []float64{0, 0, 0, 12, 0, 0, 7, 255, 0, 0, 0, 3}, "2 3 4 5", []int{2, 0, 1}, []string{"0", "4", "5"}, "one value alone"},
		{"headerless-na.csv", Config{Header: new(false)}, []float64{4.9, 3, 1.5, 7, 3.2, 4.7}, "1 2 3", nil, nil, "1 row of 3 left out because a value is missing, as in column 2 at headerless-na.csv:1:5"},
		{"headerless-na.csv", Config{Header: new(false), Missing: "drop"}, []float64{4.9, 3, 1.5, 7, 3.2, 4.7}, "1 2 3", nil, nil, "1 row of 3 left out"},
		{"iris.data", Config{Header: new(false)}, []float64{5.1, 3.5, 1.4, 0.2, 4.9, 3, 1.4, 0.2, 7, 3.2, 4.7, 1.4}, "1 2 3 4", []int{0, 0, 1}, []string{"Iris-setosa", "Iris-versicolor"}, "column 5 is text: used as the classes"},
		{"onebased.csv", Config{Labels: "label"}, []float64{0.25, 1, 0.5, 2, 0.6, 2}, "x y", []int{0, 1, 2}, []string{"1", "2", "3"}, "the labels 1, 2, 3 are the classes 0 to 2"},
	} {
		t.Run(tc.file, func(t *testing.T) {
			cfg := tc.cfg
			cfg.Dataset, cfg.Path, cfg.TestFraction = "csv", tc.file, new(0.0)
			d, _, err := Load(cfg, 1, filepath.Join("testdata", "tables"))
			if err != nil {
				t.Fatal(err)
			}
			if !slices.Equal(d.Rows, tc.rows) || strings.Join(d.Columns, " ") != tc.columns || !slices.Equal(d.Labels, tc.labels) || !slices.Equal(d.ClassNames, tc.classes) {
				t.Errorf("rows %v, columns %v, labels %v, classes %v", d.Rows, d.Columns, d.Labels, d.ClassNames)
			}
			if notes := strings.Join(d.Notes, "\n"); tc.note == "" && notes != "" || !strings.Contains(notes, tc.note) {
				t.Errorf("notes %q, want %q", notes, tc.note)
			}
		})
	}
}

// Step sizes and layers are meant for numbers near 1. Years and incomes are not, and without a note nobody would know why the chains do not move.
func TestNumbersFarFromOneAreNoted(t *testing.T) {
	for _, tc := range []struct {
		name, table string
		cfg         Config
		want        string
	}{
		{"large", "year,income\n1990,41000\n2000,52000\n2010,47000\n", Config{}, "column income has a standard deviation of 5.5e+03"},
		{"small", "x,y\n0.001,0\n0.002,0\n0.003,0\n", Config{}, "column x has a standard deviation of 0.001"},
		{"near 1", "x,y\n5.1,0.01\n4.9,0.02\n7,0.03\n", Config{}, ""},
		{"a large constant", "x,y\n1,2000\n2,2000\n3,2000\n", Config{}, "one value alone"},
		{"standardised", "year,income\n1990,41000\n2000,52000\n2010,47000\n", Config{Standardise: new(true)}, ""},
		{"divided", "year,income\n1990,41000\n2000,52000\n2010,47000\n", Config{Divide: new(1e4)}, ""},
		{"categories", "x,y\n0,0\n50,1\n99,0\n", Config{States: "categorical"}, ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			cfg := tc.cfg
			cfg.Dataset, cfg.Path, cfg.TestFraction = "csv", "x.csv", new(0.0)
			d, _, err := Load(cfg, 1, folder(t, map[string][]byte{"x.csv": []byte(tc.table)}))
			if err != nil {
				t.Fatal(err)
			}
			notes := strings.Join(d.Notes, "\n")
			if !strings.Contains(notes, tc.want) || strings.Contains(notes, "data.standardise: true") != strings.Contains(tc.want, "deviation") {
				t.Errorf("notes %q, want %q", notes, tc.want)
			}
		})
	}
}

// Numbers of a large file keep the type of the file: the note on their scale must not need more memory than the numbers.
func TestTheNoteOnScaleTakesLittleMemory(t *testing.T) {
	defer func(old int) { held = old }(held)
	held = 1000
	const rows, dim = 1000, 20000
	dir := folder(t, map[string][]byte{"x.npy": npyBytes(header("|u1", "False", "(1000, 20000)"), make([]uint8, rows*dim))})
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	if _, _, err := Open(Config{Dataset: "npy", Path: "x.npy"}, 1, dir, View{}); err != nil {
		t.Fatal(err)
	}
	runtime.ReadMemStats(&after)
	if took := after.TotalAlloc - before.TotalAlloc; took > 3*rows*dim {
		t.Errorf("%d bytes allocated for a file of %d", took, rows*dim)
	}
}

// A file that is ambiguous or not a table is refused, with a solution.
func TestTablesThatAreRefused(t *testing.T) {
	for _, tc := range []struct {
		file string
		cfg  Config
		want []string
	}{
		{"decimal-comma-one-column.csv", Config{}, []string{"data.decimal: comma", "data.header: false"}},
		{"decimal-comma-one-column.csv", Config{Header: new(false)}, []string{"data.decimal: comma", "data.separator: comma"}},
		{"headerless-na.csv", Config{}, []string{"no header", "data.header: false reads the line as a row"}},
		{"headerless-na.csv", Config{Header: new(false), Missing: "refuse"}, []string{":1:5:", `"NA"`, "data.missing: drop", "1 of 3"}},
		{"headerless-mnist.csv", Config{}, []string{"data.header: false"}},
		{"iris.data", Config{}, []string{"no header", "data.header: false", "column 5 is text", "data.labels"}},
		{"kaggle.zip", Config{}, []string{"a zip archive", "train.csv", "unpack its file"}},
	} {
		cfg := tc.cfg
		cfg.Dataset, cfg.Path = "csv", tc.file
		_, _, err := Load(cfg, 1, filepath.Join("testdata", "tables"))
		for _, want := range tc.want {
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%s: %v, want %q in it", tc.file, err, want)
			}
		}
	}
}

// Noise is added only to the named columns.
func TestDequantisedColumns(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "wine.csv"), []byte("x,bottles\n0.25,3\n0.5,4\n0.75,3\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	cfg := Config{Dataset: "csv", Path: "wine.csv", TestFraction: new(0.0), DequantiseColumns: []string{"bottles"}}
	d, _, err := Load(cfg, 1, dir)
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range [][2]float64{{0.25, 3}, {0.5, 4}, {0.75, 3}} {
		x, bottles := d.Rows[2*i], d.Rows[2*i+1]
		if x != want[0] || math.Floor(bottles) != want[1] || bottles == want[1] {
			t.Errorf("row %d is %g, %g, want %g and a number within %g and %g", i, x, bottles, want[0], want[1], want[1]+1)
		}
	}
	cfg.DequantiseColumns = []string{"x"}
	if _, _, err := Load(cfg, 1, dir); err == nil || !strings.Contains(err.Error(), "0.25") {
		t.Errorf("a column of fractions: %v, want an error with the number", err)
	}
}
