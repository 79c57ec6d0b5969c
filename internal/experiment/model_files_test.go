package experiment

import (
	"errors"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
)

// An experiment whose model is stored by coordinators needs only their blobs, no file, and has the same name for it.
func TestAStoredModelNeedsNoFile(t *testing.T) {
	c, err := Load(filepath.Join(testutil.Root(), "examples", "python", "two-moons.yaml"), nil)
	if err != nil {
		t.Fatal(err)
	}
	sent := c.Clone()
	blobs, err := sent.StoreModel()
	if err != nil || len(blobs) != 1 || sent.ModelElsewhere() || !c.ModelElsewhere() {
		t.Fatalf("%d blobs: %v, or its model is elsewhere", len(blobs), err)
	}
	text, err := Marshal(sent)
	if err != nil {
		t.Fatal(err)
	}
	there, err := Parse(filepath.Join(t.TempDir(), "x.yaml"), text, nil)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := there.ReadFile(there.Model.Path); err == nil || !strings.Contains(err.Error(), "coordinator export") {
		t.Errorf("without its blobs: %v, want the way to them", err)
	}
	if err := there.FetchModel(func(digest string) ([]byte, error) { return blobs[digest], nil }); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(c.KeepModel(), there.KeepModel()); err != nil || there.Model.Path != c.Model.Path {
		t.Errorf("%s and %s: %v", there.Model.Path, c.Model.Path, err)
	}
	if n, err := there.Model.BuildNetworkFrom(there.ReadFile, 2, 0); err != nil || n.Dim() != 2 {
		t.Errorf("%v", err)
	}
}

// PyTorch's exporter writes the weights into a second file by default: a run keeps one file with both.
func TestAModelIsKeptWithTheWeightsBesideIt(t *testing.T) {
	dir, from := t.TempDir(), filepath.Join(testutil.Root(), "pkg", "models", "testdata", "python")
	c, err := Parse(filepath.Join(dir, "x.yaml"), []byte("data: {dataset: two_moons}\nmodel: {kind: onnx, path: Default.onnx}\ntrain: {steps: 1}\n"), nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"Default.onnx", "Default.onnx.data"} {
		if err := c.KeepModel(); err == nil || !strings.Contains(err.Error(), name) {
			t.Errorf("without %s: %v", name, err)
		}
		content, err := os.ReadFile(filepath.Join(from, name))
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := c.KeepModel(); err != nil {
		t.Fatal(err)
	}
	if n, err := c.Model.BuildNetworkFrom(c.ReadFile, 2, 0); err != nil || n.Dim() != 2 {
		t.Errorf("%v", err)
	}
}

// The default rate follows the number of a network's parameters, whichever operations it has.
func TestTheRateSuitsTheModelsFile(t *testing.T) {
	recorded := filepath.Join(testutil.Root(), "pkg", "models", "testdata")
	const bySize = 0
	for _, tc := range []struct {
		model string
		sets  []string
		start float64
	}{
		{"{kind: onnx, path: python/MLP.onnx}", nil, bySize},
		{"{kind: jax, path: jax/MLP.mlir, params: jax/MLP.safetensors}", nil, bySize},
		{"{kind: onnx, path: python/MLP.onnx}", []string{"optimizer.lr=0.125"}, 0.125},
		{"{kind: onnx, path: python/CNN.onnx}", nil, bySize},
		{"{kind: onnx, path: python/MLP.onnx}", []string{"loss.kind=denoising_score_matching", "loss.sigma=0.1"}, bySize},
		{"{kind: onnx, path: python/MLP.onnx}", []string{"loss.kind=denoising_score_matching", "model.base=none"}, 2e-3},
	} {
		file := filepath.Join(t.TempDir(), "x.yaml")
		text := strings.NewReplacer("path: ", "path: "+recorded+"/", "params: ", "params: "+recorded+"/").Replace(tc.model)
		if err := os.WriteFile(file, []byte("data: {dataset: two_moons}\nmodel: "+text+"\ntrain: {steps: 100}\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		c, err := Load(file, tc.sets)
		if err != nil {
			t.Fatal(err)
		}
		if tc.start == bySize {
			tc.start = twoDigits(0.08*math.Pow(float64(c.readEnergy().weights), -0.25)) * pick(c.Train.ScorePrior > 0, 2.0, 1)
		}
		if lr := c.Optimizer.LR; lr.Start != tc.start {
			t.Errorf("%s %v: the rate begins at %g, want %g", tc.model, tc.sets, lr.Start, tc.start)
		}
		text2, err := Marshal(c)
		if err != nil {
			t.Fatal(err)
		}
		if again, err := Parse(file, text2, nil); err != nil || !again.Equal(c) {
			t.Errorf("%s: what is written reads as another experiment: %v", tc.model, err)
		}
	}
}
