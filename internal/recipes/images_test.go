package recipes

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// loadOnImages returns an experiment on square images of noise, whose first pixel is constant if hasBlank.
func loadOnImages(t *testing.T, side int, hasBlank bool, sets ...string) *experiment.Config {
	t.Helper()
	const rows = 100
	pixels := rng.New(1, rng.Sample, 0, 0).Normals(rows * side * side)
	for i := range pixels {
		pixels[i] *= pick(hasBlank && i%(side*side) == 0, 0, 50.0)
	}
	var file strings.Builder
	if err := datasets.WriteNPZ(&file, []datasets.Array{{Name: "x", Shape: []int{rows, side, side}, Data: pixels}}); err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("images.npz", []byte(file.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	c, err := ParseLocal("e.yaml", []byte("data: {path: images.npz}"), sets)
	if err != nil {
		t.Fatalf("%v: %v", sets, err)
	}
	return c
}

func TestEveryLossOfImagesGetsTheRecipeOfTheirSize(t *testing.T) {
	for _, network := range []string{"model.kind=conv", "model={kind: transformer, energy: dot}"} {
		for _, loss := range []string{temperedCD, plainPCD, "contrastive_divergence", "score_matching", "sliced_score_matching", "denoising_score_matching", "energy_matching"} {
			describe := func(side int, sets ...string) string {
				c := loadOnImages(t, side, false, append([]string{network, "loss.kind=" + loss}, sets...)...)
				return fmt.Sprint(c.Model.Base, " ", c.Optimizer.Kind, " whitened:", value(c.Train.Whiten), " averaged:", c.Optimizer.EMA > 0, " validated:", c.Train.Patience > 0)
			}
			if got, want := describe(8), "student soap whitened:true averaged:true validated:true"; got != want {
				t.Errorf("%s, %s, small images: %s, want %s", network, loss, got, want)
			}
			want := fmt.Sprint(pick(loss == temperedCD, gaussianBase, "none"), " adam whitened:true averaged:true validated:", strings.HasSuffix(loss, "score_matching"))
			if got := describe(20); got != want {
				t.Errorf("%s, %s, large images: %s, want %s", network, loss, got, want)
			}
			if got, want := describe(8, "model.base=none"), "none adam whitened:false averaged:false validated:false"; loss != temperedCD && got != want {
				t.Errorf("%s, %s, the bare method: %s, want %s", network, loss, got, want)
			}
		}
	}
}

func TestFieldsScaleEachPixelOfSmallImagesUnlessOneIsBlank(t *testing.T) {
	for _, loss := range []string{"flow_matching", "denoising_score_matching"} {
		for _, tc := range []struct {
			side               int
			hasBlank, wantEach bool
		}{{8, false, true}, {8, true, false}, {20, false, false}} {
			c := loadOnImages(t, tc.side, tc.hasBlank, "model.kind=transformer", "loss.kind="+loss)
			if value(c.Data.Standardise) != tc.wantEach || value(c.Data.Divide) > 1 == tc.wantEach || c.Train.Patience == 0 {
				t.Errorf("%s, %+v: standardised: %t, divided by %g, a patience of %d", loss, tc, value(c.Data.Standardise), value(c.Data.Divide), c.Train.Patience)
			}
		}
	}
}
