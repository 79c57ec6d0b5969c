package datasets

import (
	"bytes"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

// weightedFiles returns 20 rows in several formats. With masked, invalid rows of the weight 0 lie between them.
func weightedFiles(t *testing.T, masked bool, factor float64) map[string][]byte {
	var x, labels, weights []float64
	var lines []byte
	table := []byte("x,kind,w\n")
	add := func(v float64, label int, weight float64) {
		x = append(x, v)
		labels = append(labels, float64(label))
		weights = append(weights, weight)
		lines = fmt.Appendln(lines, weight)
		table = fmt.Appendf(table, "%g,k%d,%g\n", v, label, weight)
	}
	for i := range 20 {
		if masked && i%2 == 0 {
			add(math.NaN(), 0, 0)
			add(-999, 0, 0)
		}
		add(math.Sin(float64(i)), 1+i%2, factor*float64(1+i%7))
	}
	var archive bytes.Buffer
	n := len(x)
	arrays := []Array{{Name: "x", Shape: []int{n, 1}, Data: x}, {Name: "y", Shape: []int{n}, Data: labels}, {Name: "w", Shape: []int{n}, Data: weights}}
	if err := WriteNPZ(&archive, arrays); err != nil {
		t.Fatal(err)
	}
	return map[string][]byte{"rows.csv": table, "rows.npz": archive.Bytes(), "w": lines, "rows.npy": npyBytes(header("<f8", "False", fmt.Sprintf("(%d, 1)", n)), x)}
}

func TestZeroWeightsAndACommonFactorChangeNothing(t *testing.T) {
	was := minMappedBytes
	defer func() { minMappedBytes = was }()
	read := func(cfg Config, masked bool, factor float64) *Dataset {
		dir := t.TempDir()
		for name, content := range weightedFiles(t, masked, factor) {
			if err := os.WriteFile(filepath.Join(dir, name), content, 0o644); err != nil {
				t.Fatal(err)
			}
		}
		train, _, err := Load(cfg, 0, dir)
		if err != nil {
			t.Fatal(err)
		}
		return train
	}
	for _, cfg := range []Config{{Dataset: "csv", Categories: []string{"kind"}}, {Dataset: "npz", Labels: "y"}, {Dataset: "npy"}} {
		if cfg.Dataset == "npy" {
			minMappedBytes = 1
		}
		cfg.Path = "rows." + cfg.Dataset
		cfg.RowWeights = "w"
		cfg.NormaliseWeights = new(true)
		cfg.Standardise = new(true)
		want := read(cfg, false, 1)
		for _, factor := range []float64{1e200, 1e-200} {
			got := read(cfg, true, factor)
			if Checksum(got) != Checksum(want) || !slices.Equal(got.Rows, want.Rows) {
				t.Errorf("%s, factor %g: rows %v with weights %v, want %v with %v", cfg.Dataset, factor, got.Rows, got.Weights, want.Rows, want.Weights)
			}
			if number := want.RowNumber(9); got.RowNumber(9) != number+(number+1)/2*2 {
				t.Errorf("%s: row %d has the number %d among the masked rows", cfg.Dataset, number, got.RowNumber(9))
			}
		}
	}
}
