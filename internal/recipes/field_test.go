package recipes

import (
	"cmp"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/testing/familytest"
)

func TestEquilibriumMatchingLeavesItsDurationOpen(t *testing.T) {
	const text = "data: {dataset: two_moons}\nloss: {kind: equilibrium_matching}\n"
	for set, want := range map[string]float64{
		"seed=0":               0.25,
		"loss.ct_multiplier=2": 0.5,
		"loss.ct=constant":     0.25,
		"loss.ct=linear":       2.609 / 4, // exp(−2.609) = 0.2/e
		"model.energy=dot":     0.25,
		"sampler.duration=0.3": 0.3,
	} {
		c, err := Parse("e.yaml", []byte(text), []string{set})
		if err != nil {
			t.Fatalf("%s: %v", set, err)
		}
		if got := cmp.Or(value(c.Sampler.Duration), experiment.ImpliedDuration(c.Loss)); got != want || experiment.ChoosesDuration(c) == (want == 0.3) {
			t.Errorf("%s: a first duration of %g, want %g; it is chosen: %t", set, got, want, experiment.ChoosesDuration(c))
		}
	}
}

func TestOnlyAFieldWithATimeHasAnSDE(t *testing.T) {
	const text = "data: {dataset: two_moons}\nloss: {kind: equilibrium_matching}\nsampler: {mode: sde}\n"
	for set, isRefused := range map[string]bool{
		"seed=0": true, "model.energy=dot": true,
		"loss.time_invariant=false": false, "loss.prediction=noise": false, "sampler.compat=torchebm": false,
	} {
		if _, err := Parse("e.yaml", []byte(text), []string{set}); (err != nil) != isRefused || isRefused && !strings.Contains(err.Error(), "sampler.mode") {
			t.Errorf("%s: %v, want a refusal: %t", set, err, isRefused)
		}
	}
}

func TestFieldsGetTheRecipe(t *testing.T) {
	familytest.WriteFiles(t)
	for _, data := range []string{"table", "images"} {
		for _, set := range []string{"loss.kind=flow_matching", "loss.kind=equilibrium_matching", "loss={kind: equilibrium_matching, prediction: noise, compat: torchebm}"} {
			c, err := ParseLocal("e.yaml", []byte(familytest.Texts[data]), []string{set})
			if err != nil {
				t.Fatalf("%s, %s: %v", data, set, err)
			}
			isScaled := value(c.Data.Divide) != 1 || value(c.Data.Standardise)
			for part, has := range map[string]bool{"scaling": isScaled, "SOAP": c.Optimizer.Kind == "soap", "average": c.Optimizer.EMA > 0, "validation": c.Train.Patience > 0} {
				if has == c.Loss.LikeTorchEBM() {
					t.Errorf("%s, %s: %s: %t", data, set, part, has)
				}
			}
		}
	}
}
