package recipes

import (
	"fmt"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// describeTraining returns the main parts of the recipe that an experiment on two moons gets.
func describeTraining(t *testing.T, change func(*experiment.Config) *experiment.Config, sets ...string) string {
	t.Helper()
	c, err := ParseLocal("e.yaml", []byte("data: {dataset: two_moons}\n"), sets)
	if err != nil {
		t.Fatalf("%v: %v", sets, err)
	}
	if change != nil {
		c = change(c)
	}
	return fmt.Sprintf("%s, average %t, validation %t", c.Optimizer.Kind, c.Optimizer.EMA > 0, c.Train.Patience > 0 && value(c.Data.ValidationFraction) > 0)
}

func withOwnRows(c *experiment.Config) *experiment.Config {
	return Revise(c, func(in *experiment.Inputs) { in.Own.Rows = &datasets.Dataset{} })
}

func TestBuiltInNetworksGetTheRecipeOnToySets(t *testing.T) {
	const recipe, bare = "soap, average true, validation true", "adam, average false, validation false"
	for _, tc := range []struct {
		sets []string
		want string
	}{
		{nil, recipe},
		{[]string{"train.steps=20"}, recipe},
		{[]string{"loss.kind=persistent_cd", "tempering.chains=64"}, recipe},
		{[]string{"loss.kind=contrastive_divergence"}, recipe},
		{[]string{"loss.kind=score_matching"}, recipe},
		{[]string{"loss.kind=denoising_score_matching", "model={kind: field_mlp, energy: dot}"}, recipe},
		{[]string{"loss.kind=denoising_score_matching", "model.kind=field_mlp"}, recipe},
		{[]string{"loss.kind=flow_matching", "model.kind=field_mlp"}, recipe},
		{[]string{"loss.kind=equilibrium_matching", "model.kind=field_mlp"}, recipe},
		{[]string{"loss.kind=score_matching", "optimizer.kind=adam"}, "adam, average true, validation true"},
		{[]string{"loss.kind=score_matching", "data.context=[labels]"}, "adam, average true, validation true"},
		{[]string{"tempering.rungs=6"}, bare},
		{[]string{"loss={kind: persistent_cd, compat: torchebm}"}, bare},
		{[]string{"loss.kind=score_matching", "model.base=none"}, bare},
	} {
		if got := describeTraining(t, nil, tc.sets...); got != tc.want {
			t.Errorf("%v: %s, want %s", tc.sets, got, tc.want)
		}
	}
	if got := describeTraining(t, withOwnRows); got != bare {
		t.Errorf("with a program's rows in place of the toy set: %s, want %s", got, bare)
	}
}
