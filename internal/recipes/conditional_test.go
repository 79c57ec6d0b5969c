package recipes

import (
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

const conditionalText = "data: {dataset: csv, path: homes.csv, context: size}\n"

func TestConditionalDefaults(t *testing.T) {
	for _, tc := range []struct {
		sets            string
		base, reference string
		rungs, patience int
	}{
		{"", experiment.AutoBase, "mixture", 3, patienceOfLook},
		{"model.base=none tempering.split=4", "none", "mixture", 3, patienceOfLook},
		{"tempering.reference=gaussian", "gaussian", "gaussian", 6, 0},
		{"sampler.box=[-5,5]", "gaussian", "gaussian", 6, 0},
		{"tempering.path=power", experiment.AutoBase, "gaussian", 6, patienceOfLook},
		{"loss.kind=persistent_cd", experiment.AutoBase, "gaussian", 1, patienceOfLook},
		{"loss.kind=contrastive_divergence data.validation_fraction=0", experiment.AutoBase, "gaussian", 1, 0},
		{"loss.kind=score_matching", experiment.AutoBase, "gaussian", 1, patienceOfLook},
		{"loss.kind=flow_matching", "", "", 0, 0},
	} {
		c, err := Parse("homes.yaml", []byte(conditionalText), strings.Fields(tc.sets))
		if err != nil {
			t.Fatalf("%s: %v", tc.sets, err)
		}
		if c.Model.Base != tc.base || c.Tempering.Reference != tc.reference || c.Tempering.Rungs != tc.rungs || c.Train.Patience != tc.patience || !*c.Data.Standardise {
			t.Errorf("%s: base %s, reference %s, %d rungs, patience %d, want %+v", tc.sets, c.Model.Base, c.Tempering.Reference, c.Tempering.Rungs, c.Train.Patience, tc)
		}
		text, err := experiment.Marshal(c)
		if err != nil {
			t.Fatal(err)
		}
		if again, err := Parse("homes.yaml", text, nil); err != nil || !again.Equal(c) {
			t.Errorf("%s: written and read again, it differs: %v", tc.sets, err)
		}
	}
}

func TestWhatAContextExcludes(t *testing.T) {
	for sets, want := range map[string]string{
		"tempering.chains=64":                             "every row of a batch has its own ladder",
		"tempering.virtual_swaps=true":                    "each row has one negative",
		"tempering.reference=variational":                 "one distribution for all contexts",
		"tempering.path=trajectory":                       "want linear or power",
		"model.kind=conv":                                 "conv takes no context",
		"buffer.init=data":                                "whatever its context",
		"loss.kind=flow_matching loss.coupling=ot":        "tie the noise to the context",
		"model.base=mixture tempering.reference=gaussian": "want mixture",
		"data.context=[] model.base=auto":                 "auto needs data.context",
		"data.context=[] tempering.reference=mixture sampler.kind=langevin sampler.clamp=[-1,1]": "mixture does not work with sampler.clamp",
	} {
		if _, err := Parse("homes.yaml", []byte(conditionalText), strings.Fields(sets)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error %v, want %q", sets, err, want)
		}
	}
}
