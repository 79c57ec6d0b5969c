package runs

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/binary"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// digitsAsIDX writes the digits of the examples into dir in the format of MNIST: grey levels up to 255, with the training images compressed
// and the others not.
func digitsAsIDX(t *testing.T, dir string) {
	t.Helper()
	arrays, err := datasets.ReadNPZ(filepath.Join(testutil.Root(), "examples", "data", "digits.npz"))
	if err != nil {
		t.Fatal(err)
	}
	digits := arrays[slices.IndexFunc(arrays, func(a datasets.Array) bool { return a.Name == "images" })].Data.([]float64)
	write := func(name string, packed bool, of func(i int) bool) {
		var images []byte
		n := 0
		for i := range len(digits) / 64 {
			if of(i) {
				for _, v := range digits[i*64 : (i+1)*64] {
					images = append(images, uint8(v*255/16+0.5))
				}
				n++
			}
		}
		file := append([]byte{0, 0, 8, 3}, binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(nil, uint32(n)), 8), 8)...)
		file = append(file, images...)
		if packed {
			var out bytes.Buffer
			z := gzip.NewWriter(&out)
			if _, err := z.Write(file); err != nil {
				t.Fatal(err)
			}
			if err := z.Close(); err != nil {
				t.Fatal(err)
			}
			file, name = out.Bytes(), name+".gz"
		}
		if err := os.WriteFile(filepath.Join(dir, name), file, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("train-images-idx3-ubyte", true, func(i int) bool { return i%5 != 0 })
	write("t10k-images-idx3-ubyte", false, func(i int) bool { return i%5 == 0 })
}

// The benchmark on MNIST reads its files, compressed or not, and gives an exact likelihood.
func TestMachineOnImageFiles(t *testing.T) {
	testlength.Slow(t)
	dir := t.TempDir()
	digitsAsIDX(t, dir)
	cfg, err := recipes.Load(filepath.Join(testutil.Root(), "benchmarks", "discrete", "rbm-mnist.yaml"), []string{"backend=go", "data.path=" + filepath.Join(dir, "train-images-idx3-ubyte.gz"),
		"optimizer.lr=0.1", "train.steps=400", "train.batch=50", "tempering.chains=50", "train.frames=0", "evaluate.scans=10"})
	if err != nil {
		t.Fatal(err)
	}
	s, err := Train(context.Background(), cfg, Options{Out: t.TempDir() + "/run"})
	if err != nil {
		t.Fatal(err)
	}
	// A model of independent pixels has 25.2.
	if ev := s.Evaluation; ev.NLL == nil || ev.NLLKind != "enumeration" || !(*ev.NLL < 23) {
		t.Errorf("likelihood %v by %s, want less than 23 by enumeration: %v", ev.NLL, ev.NLLKind, ev.Notes)
	}
}

// The Boltzmann machine of the examples, with the three losses that learn from chains. It uses XLA if it is installed, since the other
// backend is many times slower here.
func TestMachineOfTheExamples(t *testing.T) {
	testutil.Long(t, "the likelihood of handwritten digits under machines with 20 hidden units")
	for _, loss := range []string{"parallel_tempering_cd", "persistent_cd", "contrastive_divergence"} {
		t.Run(loss, func(t *testing.T) {
			cfg, err := recipes.Load(filepath.Join(testutil.Root(), "examples", "rbm-digits.yaml"), []string{"loss.kind=" + loss, "train.frames=0"})
			if err != nil {
				t.Fatal(err)
			}
			s, err := Train(context.Background(), cfg, Options{Out: t.TempDir() + "/run"})
			if err != nil {
				t.Fatal(err)
			}
			// A model of independent pixels has 25.2.
			if ev := s.Evaluation; ev.NLL == nil || !(*ev.NLL < 19.5) {
				t.Errorf("likelihood %v, want less than 19.5: %v", ev.NLL, ev.Notes)
			} else {
				t.Logf("likelihood %.2f", *ev.NLL)
			}
		})
	}
}
