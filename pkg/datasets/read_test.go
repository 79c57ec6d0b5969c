package datasets

import (
	"bytes"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

func TestReadNPZReadsWhatWriteNPZWrote(t *testing.T) {
	var file bytes.Buffer
	err := WriteNPZ(&file, []Array{
		{Name: "x", Shape: []int{2, 2}, Data: []float32{1, -2.5, 3, 1e-3}},
		{Name: "ages", Shape: []int{3}, Data: []int64{0, 7, 1 << 40}},
	})
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "a.npz")
	if err := os.WriteFile(path, file.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	got, err := ReadNPZ(path)
	want := []Array{
		{Name: "ages", Shape: []int{3}, Data: []float64{0, 7, 1 << 40}},
		{Name: "x", Shape: []int{2, 2}, Data: []float64{1, -2.5, 3, float64(float32(1e-3))}},
	}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%v, %v, want %v", got, err, want)
	}
	short := path + ".short"
	if err := os.WriteFile(short, file.Bytes()[:file.Len()-20], 0o600); err != nil {
		t.Fatal(err)
	}
	for bad, want := range map[string]string{path + "x": "no such file", filepath.Dir(path): "not a file", short: "truncated"} {
		if _, err := ReadNPZ(bad); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", bad, err, want)
		}
	}
}

// This fails for a new key that names a file: submit must send the file to the replicas.
func TestFilesForgetsNoKey(t *testing.T) {
	for _, kind := range Kinds() {
		c := Config{Dataset: kind.Name}
		want := []string{}
		for _, p := range kind.Params {
			c.keys(func(key string, field reflect.Value) {
				if key == p.Key && field.Kind() == reflect.String {
					field.SetString("given")
				}
			})
			if p.Want == "a file name" {
				want = append(want, p.Key)
			}
		}
		if slices.Contains([]string{"npy", "idx", "images", "cifar10", "fasta"}, kind.Name) && slices.ContainsFunc(kind.Params, func(p Param) bool { return p.Key == "row_weights" }) {
			want = append(want, "row_weights")
		}
		got := []string{}
		for _, f := range c.Files() {
			if *f.Value != "given" {
				t.Errorf("%s: %s: %q", kind.Name, f.Key, *f.Value)
			}
			got = append(got, f.Key)
		}
		slices.Sort(got)
		slices.Sort(want)
		if !slices.Equal(got, want) {
			t.Errorf("%s: keys %v name files, want %v", kind.Name, got, want)
		}
	}
}

func TestPlacesStartWhereReadersLook(t *testing.T) {
	c := Config{Dataset: "idx", Path: "data/train.idx", Labels: "labels.idx", TestPath: "/other/test.idx", TestLabels: "../test-labels.idx"}
	want := []string{"/exp/data/train.idx", "/exp/data/labels.idx", "/other/test.idx", "/test-labels.idx"}
	if got := c.Places("/exp"); !slices.Equal(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
}
