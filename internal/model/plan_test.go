package model

import (
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// A family with too many columns for a pairwise model is refused before any memory of this size is allocated.
func TestModelsBeyondTheMachineAreRefused(t *testing.T) {
	e, err := models.NewPairwise(models.UniformSites(states.Space{Sites: 40_000, Values: 5}))
	if err != nil {
		t.Fatal(err)
	}
	p := &Model{Config: &experiment.Config{Model: models.Config{Kind: "pairwise"}}, Network: e}
	if err := p.CheckMemory(24 << 30); err == nil || !strings.Contains(err.Error(), "40000200000 parameters and their gradient take 298.0 GiB, and this machine has 24.0 GiB: want fewer columns") {
		t.Errorf("%v, want it refused", err)
	}
	for _, enough := range []int64{0, 300 << 30} {
		if err := p.CheckMemory(enough); err != nil {
			t.Errorf("%d bytes: %v", enough, err)
		}
	}
}
