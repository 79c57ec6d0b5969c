package recipes

import (
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

const rowsInAFile = "data: {dataset: npy, path: x.npy}\n"

func parsedWith(t *testing.T, text string, sets ...string) *experiment.Config {
	t.Helper()
	c, err := Parse("e.yaml", []byte(text), sets)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestTheMassFollowsDataInFiles(t *testing.T) {
	for set, want := range map[string]bool{"seed=1": true, "sampler.kind=hmc": true, "sampler.step_size=0.1": false, "sampler.mass=1": false,
		"sampler.kind=langevin": false, "data.table=true": false} {
		if got := parsedWith(t, rowsInAFile, set).Sampler.Mass; got.FollowsData() != want {
			t.Errorf("%s: mass %v, want data: %t", set, got, want)
		}
	}
	c := parsedWith(t, rowsInAFile)
	if c.Sampler.Kind = "langevin"; c.Sampler.WithDefaults().Validate() != nil {
		t.Errorf("a program cannot change the kind of the sampler: %v", c.Sampler.WithDefaults().Validate())
	}
}

func TestEarlierRunsGetNoMass(t *testing.T) {
	text, err := experiment.Marshal(parsedWith(t, rowsInAFile))
	if err != nil || !strings.Contains(string(text), "  mass: data\n") {
		t.Fatalf("%v, want mass: data in\n%s", err, text)
	}
	earlier, resumed := parsedWith(t, strings.Replace(string(text), "  mass: data\n", "", 1)), parsedWith(t, rowsInAFile)
	KeepDefaults(resumed, earlier)
	for _, c := range []*experiment.Config{earlier, resumed} {
		*c = *Resolve(c)
		if c = Revise(c, func(in *experiment.Inputs) { in.Own.NeedsMass = true }); c.Sampler.Mass != nil {
			t.Errorf("mass %v, want none", c.Sampler.Mass)
		}
	}
}
