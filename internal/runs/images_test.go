package runs

import (
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Latents of four channels, and grey images that are not square, train with their real shape.
func TestModelsOfImagesTakeTheirShape(t *testing.T) {
	for file, image := range map[string][]int{"latents-4ch.npz": {4, 4, 4}, "grey-4x16.npz": {1, 4, 16}} {
		cfg := parse(t, backend.Go, `
data: {dataset: npz, path: `+filepath.Join(testutil.Root(), "pkg", "datasets", "testdata", file)+`, test_fraction: 0}
model: {kind: conv, channels: [2]}
loss: {kind: persistent_cd}
tempering: {chains: 2}
sampler: {steps: 1}
train: {steps: 1, batch: 2, frames: 0}
evaluate: {samples: 2, scans: 1, measure: 0, figures: false}
backend: {kind: KIND}
`)
		out := filepath.Join(t.TempDir(), "run")
		if _, err := Train(t.Context(), cfg, options(out)); err != nil {
			t.Errorf("%s: %v", file, err)
			continue
		}
		same, err := model.Build(withImage(cfg, image), nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		shaped, err := model.Build(cfg, nil, nil)
		if err != nil || !reflect.DeepEqual(shapes(shaped.Network), shapes(same.Network)) {
			t.Errorf("%s: %v; the model is not that of images %v", file, err, image)
		}
		if _, err := model.Build(withImage(cfg, []int{1, 8, 8}), nil, nil); err == nil || !strings.Contains(err.Error(), "[1 8 8]") {
			t.Errorf("%s as squares: %v", file, err)
		}
	}
}

func withImage(cfg *experiment.Config, image []int) *experiment.Config {
	cfg = cfg.Clone()
	cfg.Model.Image = image
	return cfg
}

func shapes(n models.Network) (out [][]int) {
	for _, p := range n.Params() {
		out = append(out, p.Shape)
	}
	return out
}
