// Package familytest has a small experiment of each family of models, with its files.
package familytest

import (
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testfiles"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Texts has the shortest experiment of each recipe, for the files of WriteFiles.
var Texts = map[string]string{
	"plain":       "data: {dataset: npz, path: plane.npz}",
	"own":         "data: {dataset: npz, path: plane.npz}\nmodel: {kind: onnx, path: energy.onnx}",
	"own on few":  "data: {dataset: npz, path: plane.npz, test_fraction: 0.9}\nmodel: {kind: onnx, path: energy.onnx}",
	"flow":        "data: {dataset: npz, path: rows.npz}\nloss: {kind: flow_matching}",
	"table":       "data: {dataset: csv, path: numbers.csv}",
	"words":       "data: {dataset: csv, path: words.csv}",
	"bits":        "data: {dataset: npz, path: rows.npz, states: binary}",
	"alignment":   "data: {dataset: fasta, path: family.fasta, split: random}",
	"images":      "data: {dataset: npz, path: speckles.npz}",
	"photographs": "data: {dataset: npz, path: waves.npz}",
}

// WriteFiles writes the files of Texts into a new working directory.
func WriteFiles(t *testing.T) {
	t.Helper()
	network, err := os.ReadFile(filepath.Join(testfiles.Root(), "examples/python/energy.onnx"))
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	writeText(t, "energy.onnx", string(network))
	const rows, side = 40, 8
	var bits, speckles, waves []float64
	for i := range rows * side * side {
		image, y, x := i/(side*side), i/side%side, i%side
		bits = append(bits, float64(i*i/3%2))
		speckles = append(speckles, float64(i*i%256))
		waves = append(waves, math.Sin(float64(image*x)/90+float64(image+y)/3)+float64(i*i%17)/100)
	}
	for name, a := range map[string]datasets.Array{
		"rows.npz":     {Name: "x", Shape: []int{rows, 3}, Data: bits[:rows*3]},
		"plane.npz":    {Name: "x", Shape: []int{700, 2}, Data: rng.New(1, rng.Sample, 0, 0).Normals(700 * 2)},
		"speckles.npz": {Name: "x", Shape: []int{rows, side, side}, Data: speckles},
		"waves.npz":    {Name: "x", Shape: []int{rows, side, side}, Data: waves},
	} {
		var file strings.Builder
		if err := datasets.WriteNPZ(&file, []datasets.Array{a}); err != nil {
			t.Fatal(err)
		}
		writeText(t, name, file.String())
	}
	writeText(t, "numbers.csv", "a,b\n"+strings.Repeat("1.5,2.5\n0.5,4.5\n", 20))
	writeText(t, "words.csv", "colour,size\n"+strings.Repeat("red,small\nblue,large\n", 20))
	writeText(t, "family.fasta", ">a\nACDEFGHIKL\n>b\nMNPQRSTVWY\n>c\nACDEFSTVWY\n>d\nMNPQRGHIKL\n>e\nYCDEFGHIKL\n")
}

func writeText(t *testing.T, name, text string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}
