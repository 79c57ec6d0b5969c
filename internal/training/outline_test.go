package training

import (
	"bytes"
	"runtime"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
)

// A job has the digest of the same run in a folder only if both have the same experiment.
func TestTheOutlineOfToyDataHasTheExperimentOfTheBuiltModel(t *testing.T) {
	for _, text := range []string{
		"data: {dataset: two_moons, samples: 90}",
		"data: {dataset: swiss_roll, samples: 90}\ntrain: {epochs: 7, batch: 16}",
		"data: {dataset: grid, per_dim: 7}\ntrain: {epochs: 7, batch: all}\nloss: {kind: contrastive_divergence}",
		"data: {dataset: mixture, means: [[0, 0, 0, 0], [3, 3, 3, 3]], samples: 90}\nmodel: {kind: mlp, base: mixture}",
		"data: {dataset: circle, samples: 90}\nmodel: {kind: mlp, base: mixture, components: auto}\noptimizer: {kind: adamw, weight_decay: auto}",
		"data: {dataset: checkerboard, samples: 90}\ntempering: {path: noise}",
		"data: {dataset: pinwheel, samples: 90}\nloss: {kind: flow_matching}\ntrain: {max_time: 1h}",
		"data: {dataset: pinwheel, samples: 90, context: [labels]}",
	} {
		if !strings.Contains(text, "train:") {
			text += "\ntrain: {steps: 100}"
		}
		outline, err := ReadOutline([]byte(text), "")
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		cfg, err := recipes.Parse(model.ExperimentFile, []byte(text), nil)
		if err != nil {
			t.Fatal(err)
		}
		built, err := model.Build(cfg, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		want, err := experiment.MarshalStored(built.Config)
		if err != nil || !bytes.Equal(outline.YAML, want) || outline.Steps != built.Steps {
			t.Errorf("%d steps of\n%s\nwant %d of\n%s\n%v", outline.Steps, outline.YAML, built.Steps, want, err)
		}
		if again, err := ReadOutline(want, ""); err != nil || !bytes.Equal(again.YAML, want) {
			t.Errorf("%s: the stored experiment changes when it is read again; error %v", text, err)
		}
	}
}

func TestAnOutlineDrawsNoToyRows(t *testing.T) {
	const rowBytes = 16 * maxToyRows
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, err := ReadOutline([]byte("data: {dataset: two_moons, samples: 10000000}\nmodel: {kind: mlp, base: mixture}\ntrain: {steps: 100}"), "")
	runtime.ReadMemStats(&after)
	if allocated := after.TotalAlloc - before.TotalAlloc; err != nil || allocated > rowBytes/4 {
		t.Errorf("%d bytes were allocated for rows of %d; error %v", allocated, rowBytes, err)
	}
}

func TestRestOfAnExperimentIsWhatItsLadderLeaves(t *testing.T) {
	rest := func(sets ...string) string {
		text, err := withoutLadder(modeltest.Parse(t, "go", modeltest.Small, sets...))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	if rest("tempering.rungs=9") != rest() || rest("tempering.rungs=2", "tempering.ladder=fixed", "tempering.betas=[0, 1]") != rest() {
		t.Error("the ladder is in it")
	}
	if rest("tempering.chains=32") == rest() || rest("seed=9") == rest() {
		t.Error("what belongs to the training is not in it")
	}
}
