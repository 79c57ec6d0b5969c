package experiment

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// TestEveryKindOnEveryExample: `--set section.kind=…` on an example gives a valid experiment, or needs one more key and those of the new
// kind without a default; if it is impossible, the first error says why.
func TestEveryKindOnEveryExample(t *testing.T) {
	testlength.Slow(t)
	examples := []string{"two-moons", "two-modes/pt", "python/two-moons", "ising", "rna/potts", "flow-matching", "digits/transformer"} // one of each type
	if testutil.Often(0, 1) > 0 {
		examples = testutil.Examples(t)
	}
	own := map[string]int{} // keys without a default, by kind
	for _, k := range datasets.Kinds() {
		for _, p := range k.Params {
			if p.Required {
				own["data.dataset="+k.Name]++
			}
		}
	}
	own["data.dataset=fasta"]++    // its states are discrete, for which a flow needs both another loss and an energy
	own["loss.kind=logistic_cd"]++ // the energy that a field gets may be no dense network
	for _, k := range models.Kinds() {
		for _, p := range k.Params {
			if p.Default == "" {
				own["model.kind="+k.Name]++
			}
		}
	}
	for _, name := range examples {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			file := filepath.Join(testutil.Root(), "examples", name+".yaml")
			for path, d := range docs() {
				if !strings.HasSuffix(path, ".kind") && path != "data.dataset" {
					continue
				}
				for _, kind := range d.oneOf {
					if path == "loss.kind" && kind == customLoss { // no error can suggest the files of its terms
						continue
					}
					sets := []string{path + "=" + kind}
					most := 2 + own[sets[0]]
					for {
						_, err := Load(file, sets)
						if err == nil || strings.Contains(err.Error(), "has no parameters to train, want a network") {
							break
						}
						said := len(sets)
						sets = append(sets, answers(t, err)...)
						if len(sets) > most || len(sets) == said {
							t.Errorf("--set %s: %v", strings.Join(sets, " --set "), err)
							break
						}
					}
				}
			}
		})
	}
}

// answers returns the overrides that an error's faults suggest; nil if a fault has no known suggestion.
func answers(t *testing.T, err error) (sets []string) {
	faults, ok := errors.AsType[*Error](err)
	if !ok {
		t.Fatal(err)
	}
	for _, f := range faults.Faults {
		set := testutil.Answer(f.Text)
		if set == "" {
			return nil
		}
		sets = append(sets, set)
	}
	return sets
}

func TestKindsFromFlags(t *testing.T) {
	const moons = "data: {dataset: two_moons, noise: 0.1}\ntrain: {steps: 100}\n"
	for _, tc := range []struct {
		name, yaml string
		sets       []string
		note       string // without the file's name
		path       string
		want       any
	}{
		{"an optimizer", moons + "optimizer: {kind: adam, beta1: 0.5}\n", []string{"optimizer.kind=sgd"},
			"left out, since it does not apply with --set optimizer.kind=sgd: optimizer.beta1 (line 3)", "optimizer.kind", "sgd"},
		{"a kind that the file left open", moons + "optimizer: {beta1: 0.5}\n", []string{"optimizer.kind=sgd"},
			"left out, since it does not apply with --set optimizer.kind=sgd: optimizer.beta1 (line 3)", "optimizer.kind", "sgd"},
		{"the same kind", moons + "optimizer: {beta1: 0.5}\n", []string{"optimizer.kind=adam"}, "", "optimizer.beta1", 0.5},
		{"a dataset", moons, []string{"data.dataset=eight_gaussians"},
			"left out, since it does not apply with --set data.dataset=eight_gaussians: data.noise (line 1)", "data.dataset", "eight_gaussians"},
		{"a loss whose chains have one rung", moons + "tempering: {rungs: 6, chains: 64}\n", []string{"loss.kind=persistent_cd"},
			"left out, since it does not apply with --set loss.kind=persistent_cd: tempering.rungs (line 3, now 1)", "tempering.chains", 64},
		{"a sampler that follows", moons + "sampler: {kind: mala, target_accept: 0.6}\nmodel:\n  kind: mlp\n  hidden: [8]\n", []string{"loss.kind=flow_matching", "model.kind=field_mlp"},
			"left out, since it does not apply with --set loss.kind=flow_matching --set model.kind=field_mlp: sampler.kind (line 3, now flow), sampler.target_accept (line 3)", "model.hidden", []int{8}},
		{"a kind of schedule", moons + "optimizer: {lr: {kind: hold_cosine, start: 1, end: 0.5, hold: 0.3}}\n", []string{"optimizer.lr.kind=cosine"},
			"left out, since it does not apply with --set optimizer.lr.kind=cosine: optimizer.lr.hold (line 3)", "optimizer.lr.kind", "cosine"},
		{"a section's short form", moons + "loss: {kind: flow_matching, coupling: {kind: sinkhorn, reg: 0.1}}\n", []string{"loss.coupling.kind=exact_ot"},
			"left out, since it does not apply with --set loss.coupling.kind=exact_ot: loss.coupling.reg (line 3)", "loss.coupling.kind", "exact_ot"},
		{"a path", moons + "tempering: {path: power, beta_min: 0.2}\n", []string{"tempering.path=linear"},
			"left out, since it does not apply with --set tempering.path=linear: tempering.beta_min (line 3)", "tempering.path", "linear"},
		{"data of another width", "data: {dataset: mixture, means: [[-6], [6]]}\ntrain: {steps: 100}\nbuffer: {init: point, point: [6]}\n", []string{"data.dataset=two_moons"},
			"left out, since it does not apply with --set data.dataset=two_moons: data.means (line 1), buffer.point (line 3), buffer.init (line 3, now reference)", "buffer.init", "reference"},
		{"an energy of a field with labels", "data: {dataset: two_moons}\ntrain: {steps: 100}\nmodel: {kind: time_mlp, num_classes: 2}\nloss: {kind: flow_matching, label_dropout: 0.1}\n", []string{"loss.kind=persistent_cd", "model.energy=dot"},
			"left out, since it does not apply with --set loss.kind=persistent_cd --set model.energy=dot: loss.label_dropout (line 4), model.num_classes (line 3)", "model.energy", "dot"},
		{"one rung", moons + "tempering: {rungs: 4, exchange: label}\n", []string{"tempering.rungs=1"},
			"left out, since it does not apply with --set tempering.rungs=1: tempering.exchange (line 3)", "tempering.rungs", 1},
	} {
		t.Run(tc.name, func(t *testing.T) {
			c := parse(t, tc.yaml, tc.sets...)
			if diff := cmp.Diff(tc.want, lookup(t, c, tc.path)); diff != "" {
				t.Errorf("%s (-want +got):\n%s", tc.path, diff)
			}
			if diff := cmp.Diff(tc.note, strings.TrimPrefix(strings.Join(c.Notes(), "\n"), "folder/f.yaml: ")); diff != "" {
				t.Errorf("notes (-want +got):\n%s", diff)
			}
		})
	}
}

// TestContradictionsStay: only keys that the overrides made useless are removed.
func TestContradictionsStay(t *testing.T) {
	const moons = "data: {dataset: two_moons}\ntrain: {steps: 100, batch: 64}\n"
	for _, tc := range []struct {
		name, yaml string
		sets       []string
		want       string
	}{
		{"in the file alone", moons + "optimizer: {kind: sgd, beta1: 0.5}\n", nil, "optimizer.beta1: not read by optimizer.kind: sgd"},
		{"in the file, and a flag beside it", moons + "optimizer: {kind: sgd, beta1: 0.5}\n", []string{"seed=3"}, "optimizer.beta1: not read by optimizer.kind: sgd"},
		{"in the file, and another kind that has no such key", moons + "model: {kind: mlp, channels: [3]}\n", []string{"model.kind=double_well"}, "model.channels: not an option of kind double_well"},
		{"in the flags", moons, []string{"model.kind=conv", "model.hidden=[8]"}, "model.hidden: not an option of kind conv"},
		{"in the flags, with the key in the file too", moons + "model: {hidden: [4]}\n", []string{"model.hidden=[8]", "model.kind=conv"}, "model.hidden: not an option of kind conv"},
		{"a number beside a kind", moons + "tempering: {chains: 64, split: 8}\n", []string{"train.batch=32", "tempering.chains=30", "optimizer.kind=sgd"}, "tempering.split: 8, want a divisor of chains"},
		{"a key that the kind cannot do without", "data: {dataset: mixture, means: [[-6], [6]]}\ntrain: {steps: 100}\nmodel: {kind: mixture, means: [[-5], [5]]}\n", []string{"data.dataset=two_moons"},
			"model.means: points of 1 coordinates, and the rows of data.dataset: two_moons have 2: want the same, or model.kind: mlp"},
		{"a ladder of another length", moons + "tempering: {betas: [0, 0.5, 1]}\n", []string{"tempering.rungs=4"}, "tempering.betas: 3 numbers, want 4"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			_, err := Parse("f.yaml", []byte(tc.yaml), tc.sets)
			faults, ok := errors.AsType[*Error](err)
			if !ok || len(faults.Faults) != 1 || !strings.HasPrefix(faults.Faults[0].Text, tc.want) {
				t.Errorf("%v, want %s", err, tc.want)
			}
		})
	}
}
