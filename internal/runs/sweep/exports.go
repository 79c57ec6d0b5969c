package sweep

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

// Export is an experiment that Python has written for one network, or for one seed of it.
type Export struct {
	Set   []string `json:"set"`   // the settings that choose it, in the form of --set; none for the only one
	File  string   `json:"file"`  // in the sweep's folder
	Given string   `json:"given"` // the file of a later export, whose network must be the same; "" for none
}

// exportsReader reads the export that the settings of a trial choose, in place of the sweep's file.
type exportsReader struct {
	Reader
	exports []Export
}

func (r exportsReader) Load(path string, sets []string) (*experiment.Config, error) {
	for _, e := range r.exports {
		if len(e.Set) > 0 && !slices.ContainsFunc(e.Set, func(s string) bool { return !slices.Contains(sets, s) }) {
			return r.Reader.Load(e.File, sets)
		}
	}
	return r.Reader.Load(path, sets)
}
