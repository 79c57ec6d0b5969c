package server

import (
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
)

// Clients submit stored texts, whose numbers the parser spares.
func TestASubmissionBeyondALimitIsRefusedByItsKey(t *testing.T) {
	for want, change := range map[string]func(*experiment.Config){
		"averaging.groups: 1000000000, want at most 4096": func(c *experiment.Config) { c.Averaging.Groups = 1_000_000_000 },
		"averaging.groups: 4096 with 8 shards each":       func(c *experiment.Config) { c.Averaging.Groups, c.Tempering.Split = 4096, 8 },
		"data.leave_out: takes ":                          func(c *experiment.Config) { c.Data.LeaveOut = []string{strings.Repeat("x", 40_000)} },
	} {
		cfg, err := recipes.Parse("x.yaml", []byte("data: {dataset: csv, path: x.csv}\ntrain: {steps: 1}\n"), []string{"averaging.groups=2", "tempering.split=2"})
		if err != nil {
			t.Fatal(err)
		}
		change(cfg)
		text, err := experiment.MarshalStored(cfg)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := check(text, ""); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%.200v, want %s", err, want)
		}
	}
}
