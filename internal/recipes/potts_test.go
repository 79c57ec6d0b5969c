package recipes

import (
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

func TestDefaultsOfAFamily(t *testing.T) {
	const family = "data: {dataset: fasta, path: f.fasta}\nmodel: {kind: pairwise}\n"
	for _, tc := range []struct{ yaml, sets, want string }{
		{"", "", "persistent_cd sgd true 800 0.01"},
		{"", "train.steps=7", "persistent_cd sgd true 7 0.01"},
		{"tempering: {rungs: 4}", "", "parallel_tempering_cd sgd true 800 0.01"},
		{"optimizer: {kind: adam}\nloss: {l2: 0}", "", "persistent_cd adam false 800 0"},
		{"train: {steps: 7}\noptimizer: {centre: true}", "", "persistent_cd sgd true 7 0.01"},
		{"train: {steps: 7}", "train.steps=9", "persistent_cd sgd true 9 0.01"},
		{"train: {steps: 7}\noptimizer: {beta1: 0}", "", "persistent_cd adam false 7 0.01"},
		{"optimizer: {kind: adamw, lr: 0.5}", "", "persistent_cd adamw false 800 0.01"},
		{"optimizer: {lr: 0.01}", "", "persistent_cd adam false 800 0.01"},
		{"optimizer: {lr: 0.01, centre: true}", "", "persistent_cd sgd true 800 0.01"},
		{"optimizer: {lr: 0.5}", "", "persistent_cd sgd true 800 0.01"},
	} {
		text, err := experiment.Marshal(parse(t, family+tc.yaml, strings.Fields(tc.sets)...))
		if err != nil {
			t.Fatal(err)
		}
		c := parse(t, string(text)) // as a replica reads it
		Complete(c, Sizes{Rows: 1000, Weight: 1000, Space: states.Space{Sites: 51, Values: 21}}, nil)
		if got := fmt.Sprintf("%s %s %t %d %.3g", c.Loss.Kind, c.Optimizer.Kind, c.Optimizer.Centre, c.Train.Steps, c.Loss.L2); got != tc.want {
			t.Errorf("%q %s: %s, want %s", tc.yaml, tc.sets, got, tc.want)
		}
	}
}

func TestTheRateFollowsTheAlphabet(t *testing.T) {
	t.Chdir(t.TempDir())
	for letters, want := range map[string]float64{"ACGU": 0.2, "ACDEFGHIKLMNPQRSTVWY": 1} {
		if err := os.WriteFile("f.fasta", []byte(">a\n"+letters), 0o600); err != nil {
			t.Fatal(err)
		}
		const text = "data: {dataset: fasta, path: f.fasta, test_fraction: 0}\nmodel: {kind: pairwise}"
		local, err := ParseLocal("e.yaml", []byte(text), nil)
		if err != nil {
			t.Fatal(err)
		}
		later := parse(t, text)
		Complete(later, Sizes{Rows: 1, Weight: 1, Space: states.Space{Sites: 4, Values: 1 + len(letters)}}, nil)
		if local.Optimizer.LR.Start != want || !reflect.DeepEqual(local.Optimizer.LR, later.Optimizer.LR) {
			t.Errorf("%s: %v from the file and %v from the rows, want a start at %g", letters, local.Optimizer.LR, later.Optimizer.LR, want)
		}
	}
}

// An alignment gets a Potts model, unless the experiment or the program has a network.
func TestAlignmentsGetAPottsModel(t *testing.T) {
	const data = "data: {dataset: fasta, path: f.fasta}\ntrain: {steps: 7}\n"
	potts := parse(t, data)
	if !potts.Equal(parse(t, data+"model: {kind: pairwise}")) {
		t.Errorf("model.kind: %s, want the defaults of pairwise", potts.Model.Kind)
	}
	if kind := parse(t, data+"model: {hidden: [8]}").Model.Kind; kind != "mlp" {
		t.Errorf("model.kind: %s with model.hidden, want mlp", kind)
	}
	if own := withOwnNetwork(t, potts); !own.Equal(parse(t, data+"model: {kind: mlp}")) || potts.Model.Kind != "pairwise" {
		t.Errorf("a program's network gets %s with %s, want the defaults of mlp in a copy", own.Model.Kind, own.Optimizer.Kind)
	}
}

// Chains are renewed from rows and shares are corrected where that can work. A run that began without continues without.
func TestDefaultsForSubfamilies(t *testing.T) {
	const family = "data: {dataset: fasta, path: f.fasta}\n"
	describe := func(c *experiment.Config) string {
		return fmt.Sprint(c.Buffer.Init, " ", c.Buffer.Reinit, c.Train.CorrectShares, c.Optimizer.MaxKL)
	}
	const earlier = "buffer: {reinit: 0}\ntrain: {correct_shares: false}"
	for yaml, want := range map[string]string{
		"":                              "data 0.02 true 0",
		"train: {steps: 7}":             "data 0.02 false 0",
		"optimizer: {ema: 0}":           "data 0.02 false 0",
		"tempering: {path: trajectory}": "reference 0 true 0",
		earlier:                         "reference 0 false 0",
	} {
		text, err := experiment.Marshal(parse(t, family+yaml))
		if err != nil {
			t.Fatal(err)
		}
		stored := parse(t, string(text))
		if got := describe(stored); got != want {
			t.Errorf("%q: %s, want %s", yaml, got, want)
		}
		if resumed := parse(t, family); yaml == earlier {
			if KeepDefaults(resumed, stored); describe(resumed) != want {
				t.Errorf("resumed with %s, want %s", describe(resumed), want)
			}
		}
	}
}
