package experiment

import (
	"cmp"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// detectDataset adds data.dataset to a tree that only has data.path, from the content of that file or folder. A relative path starts at dir.
func (r *reading) detectDataset(root *node, dir string) {
	data := root.get("data")
	if data == nil || data.value.get("dataset") != nil {
		return
	}
	path := data.value.get("path")
	if path == nil {
		return
	}
	text := cmp.Or(path.value.paths(), path.value.text)
	if text == "" {
		return
	}
	kind, err := datasets.KindOf(datasets.Locate(text, dir))
	if err != nil {
		r.fault(path.at, "data.dataset", "data.path: %v; without data.dataset, the format is detected from its content", err)
		return
	}
	detected := path.at
	detected.reason = "detected from the content of data.path"
	data.value.pairs = append(data.value.pairs, &entry{key: "dataset", at: detected, value: &node{kind: plainNode, text: kind, at: path.at}})
}

// paths returns a list of paths as one path; "" for any other value.
func (n *node) paths() string {
	var paths []string
	for _, item := range n.items {
		if item.text == "" || item.kind != quotedNode && (item.kind != plainNode || scalar(item.text) != nil) {
			return ""
		}
		paths = append(paths, item.text)
	}
	if paths == nil {
		return ""
	}
	return rowset.List(paths)
}

// dataDefaults returns the data section with its defaults. A folder may have its own test rows, so test_fraction stays open for the formats
// that read folders.
func (c *Config) dataDefaults() datasets.Config {
	filled := c.Data.WithDefaults()
	if c.Data.Dataset == "images" || c.Data.Dataset == "idx" || c.Data.Dataset == "cifar10" {
		filled.TestFraction = c.Data.TestFraction
	}
	return filled
}
