package datasets

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"image"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func putFile(t *testing.T, path string, content []byte) {
	t.Helper()
	if strings.HasSuffix(path, ".gz") {
		var b bytes.Buffer
		z := gzip.NewWriter(&b)
		_, _ = z.Write(content)
		_ = z.Close()
		content = b.Bytes()
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
}

// idxOf returns a section that reads all of the given numbers as training rows.
func idxOf(t *testing.T, dims []uint32, pixels ...uint8) Config {
	t.Helper()
	path := filepath.Join(t.TempDir(), "x.idx")
	putFile(t, path, idxBytes(0x08, dims, pixels))
	return Config{Dataset: "idx", Path: path, TestFraction: new(0.0)}
}

func TestFolderOfMNISTFiles(t *testing.T) {
	for _, name := range []string{"%s-%s-%s-ubyte", "%s-%s.%s-ubyte", "%s-%s-%s-ubyte.gz", "%s-%s.%s-ubyte.gz", "%[1]s-%[2]s-%[3]s-ubyte/%[1]s-%[2]s-%[3]s-ubyte"} {
		dir := t.TempDir()
		file := func(set, content, axes string) string {
			return filepath.Join(dir, "mnist", fmt.Sprintf(name, set, content, axes))
		}
		putFile(t, file("train", "images", "idx3"), idxBytes(0x08, []uint32{3, 1, 2}, []uint8{1, 2, 3, 4, 5, 6}))
		putFile(t, file("train", "labels", "idx1"), idxBytes(0x08, []uint32{3}, []uint8{0, 1, 0}))
		putFile(t, file("t10k", "images", "idx3"), idxBytes(0x08, []uint32{1, 1, 2}, []uint8{7, 8}))
		putFile(t, file("t10k", "labels", "idx1"), idxBytes(0x08, []uint32{1}, []uint8{1}))
		putFile(t, filepath.Join(dir, "mnist", "README"), nil)
		if kind, err := KindOf(filepath.Join(dir, "mnist")); kind != "idx" || err != nil {
			t.Errorf("%s: format %q, %v", name, kind, err)
		}
		t.Chdir(dir)
		cfg := Config{Dataset: "idx", Path: "mnist"}
		train, test, err := Load(cfg, 1, ".")
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(train.Rows, train.Labels, test.Rows, test.Labels); got != "[1 2 3 4 5 6] [0 1 0] [7 8] [1]" {
			t.Errorf("%s: %s", name, got)
		}
		cfg.TestFraction = new(0.3)
		if _, _, err := Load(cfg, 1, "."); err == nil || !strings.Contains(err.Error(), "leave out test_fraction") {
			t.Errorf("%s: a second test set: %v", name, err)
		}
		if err := os.Remove(file("train", "images", "idx3")); err != nil {
			t.Fatal(err)
		}
		if _, _, err := Load(cfg, 1, "."); err == nil || !strings.Contains(err.Error(), "no train-images-idx3-ubyte") {
			t.Errorf("%s: without training images: %v", name, err)
		}
	}
}

func TestResizeTakesMeansOfAreas(t *testing.T) {
	for _, tc := range []struct {
		name     string
		dims     []uint32
		pixels   []uint8
		channels string
		size     []int
		want     string
	}{
		{"2 × 2 means", []uint32{1, 2, 4}, []uint8{0, 1, 10, 20, 2, 4, 30, 40}, "", []int{1, 2}, "[1 2] [1.75 25]"},
		{"three pixels become two", []uint32{1, 1, 3}, []uint8{3, 6, 12}, "", []int{1, 2}, "[1 2] [4 10]"}, // (2·3 + 6)/3, (6 + 2·12)/3
		{"two become three", []uint32{1, 1, 2}, []uint8{2, 4}, "", []int{1, 3}, "[1 3] [2 3 4]"},
		{"a vector of square length", []uint32{1, 4}, []uint8{1, 3, 5, 7}, "", []int{1, 2}, "[1 2] [3 5]"},
		{"channels first", []uint32{1, 2, 1, 2}, []uint8{1, 3, 10, 30}, "first", []int{1, 1}, "[2 1 1] [2 20]"},
		{"channels last", []uint32{1, 1, 2, 2}, []uint8{1, 10, 3, 30}, "last", []int{1, 1}, "[1 1 2] [2 20]"},
	} {
		cfg := idxOf(t, tc.dims, tc.pixels...)
		cfg.Resize, cfg.Channels = tc.size, tc.channels
		d, _, err := Open(cfg, 1, ".", View{Flat: true})
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(d.Shape, d.Rows); got != tc.want {
			t.Errorf("%s: %s, want %s", tc.name, got, tc.want)
		}
	}
	cfg := idxOf(t, []uint32{1, 3}, 1, 2, 3)
	cfg.Resize = []int{2, 2}
	if _, _, err := Load(cfg, 1, "."); err == nil || !strings.Contains(err.Error(), "resize: rows of shape [3] are no images") {
		t.Errorf("rows that are no images: %v", err)
	}
}

func TestResizeOfFilesWithDifferentSizes(t *testing.T) {
	dir := t.TempDir()
	putFile(t, filepath.Join(dir, "a.png"), pngBytes(&image.Gray{Pix: []uint8{10, 20, 30, 40}, Stride: 4, Rect: image.Rect(0, 0, 4, 1)}))
	putFile(t, filepath.Join(dir, "b.png"), pngBytes(&image.Gray{Pix: []uint8{1, 2, 3, 6}, Stride: 2, Rect: image.Rect(0, 0, 2, 2)}))
	d, err := Whole(Config{Dataset: "images", Path: dir, Resize: []int{1, 2}}, 1, ".")
	if err != nil || !slices.Equal(d.Rows, []float64{15, 35, 2, 4}) {
		t.Errorf("%+v, %v", d, err)
	}
}

func TestSubtractGivesPixelsFromMinusOneToOne(t *testing.T) {
	cfg := idxOf(t, []uint32{1, 1, 2}, 0, 255)
	cfg.Divide, cfg.Subtract = new(127.5), new(1.0)
	d, _, err := Load(cfg, 1, ".")
	if err != nil {
		t.Fatal(err)
	}
	if raw := d.Raw(d.Rows); !slices.Equal(d.Rows, []float64{-1, 1}) || !slices.Equal(raw, []float64{0, 255}) {
		t.Errorf("scaled %v, and back %v", d.Rows, raw)
	}
}

func TestAugmentationDrawsEveryFlipAndShiftEqually(t *testing.T) {
	for _, tc := range []struct {
		flip        string
		shift       int
		standardise bool
		want        []string
	}{
		{"horizontal", 0, false, []string{"[1 2 3 4]", "[2 1 4 3]"}},
		{"vertical", 0, false, []string{"[1 2 3 4]", "[3 4 1 2]"}},
		{"both", 0, true, []string{"[1 2 3 4]", "[2 1 4 3]", "[3 4 1 2]", "[4 3 2 1]"}},
		{"", 1, true, []string{"[1 2 3 4]", "[1 1 3 3]", "[2 2 4 4]", "[1 2 1 2]", "[3 4 3 4]", "[1 1 1 1]", "[2 2 2 2]", "[3 3 3 3]", "[4 4 4 4]"}},
	} {
		cfg := idxOf(t, []uint32{3, 2, 2}, 1, 2, 3, 4, 9, 0, 5, 50, 7, 7, 20, 1)
		cfg.RandomFlip, cfg.RandomShift, cfg.Standardise, cfg.TestFraction, cfg.TestPath = tc.flip, &tc.shift, &tc.standardise, nil, cfg.Path
		train, test, err := Load(cfg, 1, ".")
		if err != nil {
			t.Fatal(err)
		}
		draw := func(d *Dataset, n int) string {
			row := slices.Clone(d.Row(0))
			d.Augment(row, n/30, n%30)
			return fmt.Sprintf("%.6g", d.Raw(row))
		}
		const n = 1800
		counts := map[string]float64{}
		for i := range n {
			got := draw(train, i)
			counts[got]++
			if again, held := draw(train, i), draw(test, i); again != got || held != "[1 2 3 4]" {
				t.Fatalf("%+v: %s, then %s; the test row is %s", tc, got, again, held)
			}
		}
		for _, image := range tc.want { // four standard deviations of a count
			if mean := n / float64(len(tc.want)); len(counts) != len(tc.want) || math.Abs(counts[image]-mean) > 4*math.Sqrt(mean) {
				t.Fatalf("%+v: counts %v", tc, counts)
			}
		}
	}
}

func TestAugmentationMovesWholePixels(t *testing.T) {
	colour, categories := idxOf(t, []uint32{1, 1, 2, 3}, 1, 2, 3, 4, 5, 6), idxOf(t, []uint32{1, 1, 2}, 0, 2)
	colour.Channels, categories.States = "last", "categorical"
	for want, cfg := range map[string]Config{"[4 5 6 1 2 3]": colour, "[0 0 1 1 0 0]": categories} {
		cfg.RandomFlip = "horizontal"
		d, _, err := Open(cfg, 1, ".", View{Flat: true})
		if err != nil {
			t.Fatal(err)
		}
		seen := map[string]bool{}
		for batch := range 30 {
			row := slices.Clone(d.Row(0))
			d.Augment(row, batch, 0)
			seen[fmt.Sprint(row)] = true
		}
		if len(seen) != 2 || !seen[want] {
			t.Errorf("%v, want the row and %s", seen, want)
		}
	}
}
