package experiment

import (
	"errors"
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
