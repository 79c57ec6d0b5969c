package recipes

import (
	"bytes"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// parseWideRows returns a function that reads an experiment on so many standard normal rows, with overrides. Their first five
// rows begin with another number.
func parseWideRows(t *testing.T, rows, dim int, first float64) func(sets ...string) (*experiment.Config, error) {
	t.Helper()
	t.Chdir(t.TempDir())
	var file bytes.Buffer
	values := rng.New(1, rng.Dataset, 0, 0).Normals(rows * dim)
	for i := range 5 {
		values[i*dim] = first
	}
	x := datasets.Array{Name: "x", Shape: []int{rows, dim}, Data: values}
	if err := errors.Join(datasets.WriteNPZ(&file, []datasets.Array{x}), os.WriteFile("rows.npz", file.Bytes(), 0o600)); err != nil {
		t.Fatal(err)
	}
	return func(sets ...string) (*experiment.Config, error) {
		return ParseLocal("e.yaml", []byte("data: {path: rows.npz, table: false}\n"), sets)
	}
}

func TestManyWideRowsGetTheCorrectionUnlessAKeyAsksForChains(t *testing.T) {
	parse := parseWideRows(t, 18_000, 33, 0)
	for set, want := range map[string]experiment.RecipeName{
		"seed=1": Correction, "train.steps=50": Correction, "model.hidden=[32,32]": Correction, "optimizer.kind=adam": Correction, "train.split=2": Correction,
		"loss.contrast_weight=0.1": Correction, "loss.data_noise=0.1": Dense, "model.blend=false": Correction, "train.search_points=0": Correction,
		"loss.kind=parallel_tempering_cd": Dense, "loss.kind=score_matching": Dense, "tempering.rungs=4": Dense, "tempering.split=2": Dense, "sampler.kind=hmc": Dense,
		"buffer.reinit=0.1": Dense, "model.bounds=-9..9": Dense, "train.score_prior=0.1": Dense, "model.base=student": Dense, "model.base=flat": Dense, "optimizer.kind=sgd": Dense,
		"data.test_fraction=0.5": Dense, "data.test_fraction=0": Dense,
	} {
		c, err := parse(set)
		if err != nil {
			t.Errorf("%s: %v", set, err)
		} else if got := c.Recipe().Name; got != want || (c.Loss.Kind == logisticCD) != (want == Correction) || (c.Model.Base == largeBase) != (want == Correction) {
			t.Errorf("%s: the recipe %s with %s on the base %s, want %s", set, got, c.Loss.Kind, c.Model.Base, want)
		}
	}
	if _, err := parse("loss.kind=logistic_cd", "model.base=flat"); err == nil || !strings.Contains(err.Error(), "model.base: student_mixture") {
		t.Errorf("the loss on another base: %v, want an error that names its own", err)
	}
}

func TestAWarmStartKeepsTheShapeOfItsNetwork(t *testing.T) {
	parse := parseWideRows(t, 18_000, 33, 0)
	from := func(c *experiment.Config, was models.Config) *experiment.Config {
		return WithStart(Revise(c, func(in *experiment.Inputs) { in.Start.Network = &was }), was.Base, c.Inputs().Start.Scaling)
	}
	energy, err := parse()
	if err != nil {
		t.Fatal(err)
	}
	if c := from(energy, models.Config{Kind: "mlp", Hidden: []int{64, 64}, Base: studentBase}); c.Recipe().Name != Dense || !slices.Equal(c.Model.Hidden, []int{64, 64}) {
		t.Errorf("from a blend: the recipe %s with the layers %v", c.Recipe().Name, c.Model.Hidden)
	}
	few, err := parse("data.test_fraction=0.9")
	if err != nil {
		t.Fatal(err)
	}
	if c := from(few, energy.Model); c.Recipe().Name != Correction || !slices.Equal(c.Model.Hidden, energy.Model.Hidden) {
		t.Errorf("from a correction to few rows: the recipe %s with the layers %v", c.Recipe().Name, c.Model.Hidden)
	}
	flow, err := parse("loss.kind=flow_matching")
	if err != nil {
		t.Fatal(err)
	}
	usual := models.Config{Kind: "time_mlp"}.WithDefaults()
	if c := from(flow, usual); flow.Loss.TSampler != "lognormal" || value(flow.Model.MLPRatio) == value(usual.MLPRatio) || value(c.Model.MLPRatio) != value(usual.MLPRatio) {
		t.Errorf("a wide flow has %s times and the ratio %g, and %g from a usual one", flow.Loss.TSampler, value(flow.Model.MLPRatio), value(c.Model.MLPRatio))
	}
}

func TestOnlyFarRowsGiveACorrectionTheSearch(t *testing.T) {
	for first, wantsSearch := range map[float64]bool{0: false, 20: true, 600: true} {
		c, err := parseWideRows(t, 18_000, 33, first)()
		if err != nil {
			t.Fatal(err)
		}
		if c.Recipe().Name != Correction || (c.Train.SearchPoints > 0) != wantsSearch {
			t.Errorf("with five rows at %g: the recipe %s with %d points of the search", first, c.Recipe().Name, c.Train.SearchPoints)
		}
	}
}
