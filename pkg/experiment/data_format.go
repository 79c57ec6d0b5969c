package experiment

import (
	"path/filepath"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// detectDataset adds data.dataset to a tree that only has data.path, from the content of that file or folder.
func (r *reading) detectDataset(root *node, file string) {
	data := root.get("data")
	if data == nil || data.value.get("dataset") != nil {
		return
	}
	path := data.value.get("path")
	if path == nil || path.value.text == "" {
		return
	}
	kind, err := datasets.KindOf(datasets.Locate(path.value.text, filepath.Dir(file)))
	if err != nil {
		r.fault(path.at, "data.dataset", "data.path: %v; without data.dataset, the format is detected from its content", err)
		return
	}
	data.value.pairs = append(data.value.pairs, &entry{key: "dataset", at: path.at, value: &node{kind: plainNode, text: kind, at: path.at}})
}

// dataDefaults returns the data section with its defaults. A folder may have its own test rows, so test_fraction stays open for the formats
// that read folders.
func (c *Config) dataDefaults() datasets.Config {
	filled := c.Data.WithDefaults()
	if c.Data.Dataset == "images" || c.Data.Dataset == "idx" {
		filled.TestFraction = c.Data.TestFraction
	}
	return filled
}
