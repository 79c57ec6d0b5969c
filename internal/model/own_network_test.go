package model

import (
	"os"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// A program's network learns an alignment with the defaults of a network, not with those of the Potts model that it replaces.
func TestOwnNetworkOnAnAlignment(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("family.fasta", []byte(">a\nACG\n>b\nUUA\n>c\nGCA\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	cfg, err := recipes.ParseLocal("e.yaml", []byte("data: {path: family.fasta, test_fraction: 0}\ntrain: {steps: 5}"), nil)
	if err != nil {
		t.Fatal(err)
	}
	const sites, letters = 3, 5
	network, err := models.NewMLP(sites*letters, models.MLPConfig{Hidden: []int{4}, Activation: models.Activations()[0], Init: models.Inits()[0]})
	if err != nil {
		t.Fatal(err)
	}
	m, err := BuildWith(cfg, Own{Network: network}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if c := m.Config; c.Optimizer.Kind != "adam" || c.Loss.L2 != 0 || c.Sampler.Kind != "dmala" {
		t.Errorf("%s with loss.l2: %g and %s, want adam with 0 and dmala", c.Optimizer.Kind, c.Loss.L2, c.Sampler.Kind)
	}
}
