package runs

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/compute/blocks"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// On kind go, all graphs of this package's tests run in package blocks: an operation that would run on GoMLX's Go backend is an error.
func init() { blocks.Strict.Store(true) }

// Every experiment in the documentation trains and gives samples on kind go, and so do the examples that TestExamplesTrain trains on XLA. Networks
// have their documented sizes, since small operations may have other code.
func TestDocumentedExperimentsTrain(t *testing.T) {
	testlength.Heavy(t)
	dir := documentedFiles(t)
	texts := testutil.DocumentedExperiments(t)
	files := map[string]string{}
	for name := range texts {
		files[name] = filepath.Join(dir, "test.yaml")
	}
	for _, name := range examplesOnXLA {
		file := filepath.Join(testutil.Root(), "examples", name+".yaml")
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		texts["examples/"+name], files["examples/"+name] = string(text), file
	}
	trained := 0
	for name, text := range texts {
		if strings.Contains(text, "softened_cd") { // a loss that the tests of pkg/runs add and train with
			continue
		}
		t.Run(name, func(t *testing.T) {
			whole, err := recipes.Parse(files[name], []byte(text), nil)
			if err != nil {
				t.Fatalf("%v\n%s", err, text)
			}
			sets := []string{"backend=go", "train={steps: 2, batch: 4}"}
			if whole.Data.Path == "" {
				sets = append(sets, "data.test_samples=10")
			}
			if !whole.Model.IsField() {
				sets = append(sets, "tempering.chains=4")
			}
			if whole.Tempering.Rungs > 2 && whole.Tempering.Path != tempering.PathTrajectory {
				sets = append(sets, "tempering.rungs=2")
			}
			if whole.Loss.Kind == "persistent_cd" {
				sets = append(sets, "buffer={size: 16}")
			}
			if whole.Sampler.Steps > 2 && whole.Sampler.Kind != "annealed_langevin" {
				sets = append(sets, "sampler.steps=2")
			}
			cfg, err := recipes.Parse(files[name], []byte(text), sets)
			if err != nil {
				t.Fatal(err)
			}
			p, err := model.Build(cfg, nil, nil)
			if errors.Is(err, fs.ErrNotExist) { // of the reader; TestEveryComponentIsReachedFromYAML has all formats
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			twoSteps(t, p)
			trained++
		})
	}
	if trained < 100 {
		t.Errorf("%d experiments trained, want nearly all", trained)
	}
}

// documentedFiles makes a folder with files that the documentation names.
func documentedFiles(t *testing.T) string {
	dir := t.TempDir()
	write := func(name string, raw []byte, err error) {
		t.Helper()
		file := filepath.Join(dir, name)
		if err := errors.Join(err, os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, raw, 0o644)); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range []string{"python/energy.onnx", "data/digits.npz", "data/orders.csv"} {
		raw, err := os.ReadFile(filepath.Join(testutil.Root(), "examples", name))
		if strings.HasSuffix(name, ".csv") { // a base for all rows takes long
			raw = bytes.Join(bytes.SplitAfter(raw, []byte("\n"))[:200], nil)
		}
		write(name, raw, err)
		write(filepath.Base(name), raw, err)
	}
	packed := func(raw []byte) []byte {
		var b strings.Builder
		z := gzip.NewWriter(&b)
		if _, err := z.Write(raw); err != nil {
			t.Fatal(err)
		}
		if err := z.Close(); err != nil {
			t.Fatal(err)
		}
		return []byte(b.String())
	}
	const n, side = 40, 28
	images, labels, family := []byte{0, 0, 8, 3, 0, 0, 0, n, 0, 0, 0, side, 0, 0, 0, side}, []byte{0, 0, 8, 1, 0, 0, 0, n}, ""
	for i := range n * side * side {
		images = append(images, byte(37*i*i%251))
	}
	for i := range n {
		labels = append(labels, byte(i%10))
		family += ">\n" + strings.Repeat(string([]byte{"ACGU"[i%4], "ACGU"[i/4%4], "ACGU"[i/16%4]}), 3) + "\n"
	}
	write("train-images-idx3-ubyte.gz", packed(images), nil)
	write("train-labels-idx1-ubyte.gz", packed(labels), nil)
	header := fmt.Sprintf("%-117s\n", "{'descr': '|u1', 'fortran_order': False, 'shape': (40, 3), }")
	for i, name := range []string{"shards/train-1.npy", "shards/train-2.npy", "shards/test-1.npy", "2025/a.npy", "2026/b.npy"} {
		write(name, append([]byte("\x93NUMPY\x01\x00\x76\x00"+header), images[16+120*i:][:120]...), nil)
	}
	write("family.fasta", []byte(family), nil)
	return dir
}
