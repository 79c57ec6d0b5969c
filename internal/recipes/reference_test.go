package recipes

import (
	"fmt"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

func TestWhichLaddersStartFromAMixture(t *testing.T) {
	load := func(sets ...string) *experiment.Config {
		return loadWithRows(t, 200, append([]string{"model={hidden: [8], base: flat}"}, sets...)...)
	}
	changed := load()
	changed.Model.Bounds, changed.Model.Periodic = []string{"-20..20"}, []string{"*"}
	for _, tc := range []struct {
		name string
		cfg  *experiment.Config
		want string
	}{
		{"the default", load(), "mixture 3"},
		{"given rungs", load("tempering.rungs=8"), "mixture 8"},
		{"a rung on each replica", load("tempering.placement=rung"), "mixture 6"},
		{"the user's loop", WithOwnLoop(load(), true), "mixture 6"},
		{"a loop with an earlier state", WithOwnLoop(WithOwnLoop(load(), true), false), "gaussian 6"},
		{"a given Gaussian", load("tempering.reference=gaussian"), "gaussian 6"},
		{"a box", load("sampler.box=[-20, 20]"), "mixture 3"},
		{"periods that a program sets later", changed, "gaussian 6"},
	} {
		if err := tc.cfg.Validate(); err != nil {
			t.Errorf("%s: %v", tc.name, err)
		}
		CompleteLength(tc.cfg, 160)
		if got := fmt.Sprint(tc.cfg.Tempering.Reference, " ", tc.cfg.Tempering.Rungs); got != tc.want {
			t.Errorf("%s: reference and rungs %s, want %s", tc.name, got, tc.want)
		}
	}
}
