package datasets

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// photos writes grey images of 2 × 2 pixels into a folder, with the given names and levels.
func photos(t *testing.T, levels map[string]uint8) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "photos")
	for name, level := range levels {
		img := image.NewGray(image.Rect(0, 0, 2, 2))
		for i := range img.Pix {
			img.SetGray(i%2, i/2, color.Gray{Y: level})
		}
		var b bytes.Buffer
		if err := png.Encode(&b, img); err != nil {
			t.Fatal(err)
		}
		path := filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, b.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestFoldersOfTrainingAndTestImages(t *testing.T) {
	all := map[string]uint8{"train/cat/1.png": 1, "train/cat/2.png": 2, "train/dog/3.png": 3, "test/dog/4.png": 4, "test/cat/5.png": 5}
	dir := photos(t, all)
	first := func(d *Dataset) (levels []float64) {
		for i := range d.N() {
			levels = append(levels, d.Row(i)[0])
		}
		return levels
	}
	train, test, err := Load(Config{Dataset: "images", Path: "photos"}, 1, filepath.Dir(dir))
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(first(train), []float64{1, 2, 3}) || !slices.Equal(train.Labels, []int{0, 0, 1}) || train.Name != "photos" {
		t.Errorf("training rows %v of %s, labels %v", first(train), train.Name, train.Labels)
	}
	if !slices.Equal(first(test), []float64{5, 4}) || !slices.Equal(test.Labels, []int{0, 1}) || !slices.Equal(test.ClassNames, []string{"cat", "dog"}) {
		t.Errorf("test rows %v, labels %v of %q", first(test), test.Labels, test.ClassNames)
	}
	if whole, err := Whole(Config{Dataset: "images", Path: dir}, 1, ""); err != nil || !slices.Equal(first(whole), []float64{1, 2, 3}) || !strings.Contains(strings.Join(whole.Notes, " "), "train: trains; test: tests") {
		t.Errorf("whole: %v, %q", err, whole.Notes)
	}
	few := photos(t, map[string]uint8{"train/1.png": 1, "train/2.png": 2, "test/3.png": 3})
	if whole, err := Whole(Config{Dataset: "images", Path: few}, 1, ""); err != nil || Suggest(Config{Dataset: "images", Path: few}, 1, "", whole, whole.Describe()).TestFraction != nil {
		t.Errorf("few images: a share is suggested in place of the test images, %v", err)
	}
	if _, _, err := Load(Config{Dataset: "images", Path: dir, TestFraction: new(0.3)}, 1, ""); err == nil || !strings.Contains(err.Error(), "has a folder for each set") {
		t.Errorf("a share of the rows too: %v", err)
	}

	all["val/cat/6.png"] = 6
	train, _, err = Load(Config{Dataset: "images", Path: photos(t, all), Divide: new(2.0)}, 1, "")
	if err != nil || train.Validation == nil || !slices.Equal(first(train.Validation), []float64{3}) {
		t.Errorf("validation rows: %v, %v", err, train)
	}
	// A class may have this name.
	train, _, err = Load(Config{Dataset: "images", Path: photos(t, map[string]uint8{"train/1.png": 1, "bus/2.png": 2}), TestFraction: new(0.0)}, 1, "")
	if err != nil || !slices.Equal(train.ClassNames, []string{"bus", "train"}) {
		t.Errorf("classes: %v, %v", train, err)
	}
}
