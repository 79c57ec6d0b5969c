package experiment

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file has what only the experiments that earlier versions have stored need.

// isComplete reports whether a text without a version is as complete as [Marshal] has always made it.
func isComplete(root *node) bool {
	const minKeys = 35 // It has written more than 40, and a user may have deleted some.
	keys := 0
	for _, section := range root.pairs {
		keys += len(section.value.pairs)
	}
	rare := []string{"name", "seed", "loss.compat", "loss.data_noise", "optimizer.clip_value", "evaluate.projections", "backend.threads"}
	return keys >= minKeys && !slices.ContainsFunc(rare, func(path string) bool { return root.find(path) == nil })
}

// Migrate fills the keys that every experiment has now, with the values that earlier versions had without writing them.
func (d *Draft) Migrate() {
	c := d.Config
	for _, m := range []struct {
		before  textKind
		key     string
		value   any
		applies bool
	}{
		{version2, "backend.chains", backend.Same, true},
		{version2, "data.table", new(false), c.Data.Takes("table")},
		{version2, "evaluate.figures", true, true},
		{version2, "model.waves", new(0), c.Model.Kind == "mlp"},
	} {
		if c.text < m.before && m.applies {
			d.FillValue(m.key, m.value)
		}
	}
}
