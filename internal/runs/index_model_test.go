package runs

import (
	"math"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// The page of a finished run shows the model as its training did: what pairs of sites are coupled, or the landscape above two dimensions.
func TestAFinishedRunShowsItsModel(t *testing.T) {
	testlength.Slow(t)
	rows := make([]float64, 100*3)
	for i := range rows {
		rows[i] = math.Sin(float64(i * i))
	}
	blob := filepath.Join(t.TempDir(), "blob.npz")
	if err := WriteArrays(blob, []datasets.Array{{Name: "x", Shape: []int{100, 3}, Data: rows}}); err != nil {
		t.Fatal(err)
	}
	for name, of := range map[string]struct {
		config string
		shows  func(dashboard.Picture) bool
	}{
		"bits": {strings.ReplaceAll(strings.ReplaceAll(ring, "PATH", ringFile(t)), "steps: 3000", "steps: 3"), func(p dashboard.Picture) bool {
			return len(p.Charts) == 1 && p.Charts[0].Image.Width == 8 && p.Landscape == nil
		}},
		"a user's network": {`
data: {dataset: two_moons, samples: 32, test_samples: 0}
model: {kind: onnx, path: ` + filepath.Join(testutil.Root(), "pkg", "models", "testdata", "python", "MLP.onnx") + `, frozen: []}
tempering: {rungs: 2, chains: 8}
train: {steps: 3, batch: 8, frames: 0}
evaluate: {samples: 20, scans: 5, measure: 2, figures: false}
backend: {kind: KIND}
`, func(p dashboard.Picture) bool { return p.Landscape != nil }},
		"three dimensions": {`
name: blob
data: {dataset: npz, path: ` + blob + `}
model: {kind: mlp, hidden: [4]}
tempering: {rungs: 2, chains: 8}
train: {steps: 3, batch: 8}
evaluate: {samples: 20, scans: 5, measure: 2}
backend: {kind: KIND}
`, func(p dashboard.Picture) bool { return p.Landscape != nil && len(p.Landscape.Data) > 0 }},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir() + "/run"
			if _, err := Train(t.Context(), parse(t, "go", of.config), Options{Out: dir}); err != nil {
				t.Fatal(err)
			}
			look, err := NewGallery(dir).Watch(t.Context(), PageID(dir))
			if err != nil {
				t.Fatal(err)
			}
			defer look.Close()
			first, err := look.Next(t.Context())
			if err != nil || len(first.Pictures) != 1 || first.Pictures[0].Samples == nil {
				t.Fatalf("%v, %+v: want the samples at once", err, first.Pictures)
			}
			<-look.(*exhibit).model.done
			then, err := look.Next(t.Context())
			if err != nil || len(then.Pictures) != 1 || !of.shows(then.Pictures[0]) {
				t.Fatalf("%v, %+v", err, then.Pictures)
			}
			if p := then.Pictures[0]; p.Step != first.Pictures[0].Step || p.Samples != first.Pictures[0].Samples {
				t.Error("it does not take the place of the samples")
			}
			if again, err := look.Next(t.Context()); err != nil || len(again.Pictures) > 0 {
				t.Errorf("%v: %d pictures again", err, len(again.Pictures))
			}
		})
	}
}
