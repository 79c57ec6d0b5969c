package experiment

import (
	"cmp"
	"os"
	"path/filepath"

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

// chooseFolder returns the folder at which data.path starts on this machine, for the tree of an experiment's file.
func (f Reader) chooseFolder(root *node, file string) string {
	value := root.below("data.path")
	path := cmp.Or(value.paths(), value.text)
	if f.DataDir != "" && path != "" && CanRead(datasets.Locate(path, f.DataDir)) {
		return f.DataDir
	}
	return filepath.Dir(file)
}

// moveToFolder lets data.path start at dir, and keeps the files of the model and the loss where they are.
func (c *Config) moveToFolder(dir string) error {
	if dir == c.Dir {
		return nil
	}
	dataPath := c.Data.Path
	err := c.Rebase(dir)
	c.Data.Path = dataPath
	return err
}

// CanRead reports whether this process can open a file, a folder, or the files of a pattern or a list.
func CanRead(path string) bool {
	if rowset.Scattered(path) {
		files, err := rowset.FindFiles(path, datasets.IsJunk)
		if err != nil || len(files) == 0 {
			return false
		}
		path = files[0]
	}
	f, err := os.Open(path)
	return err == nil && f.Close() == nil
}
