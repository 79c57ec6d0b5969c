package experiment

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// ForReplicas reads experiments whose data replicas may read by themselves, as from a shared file system. The defaults follow the data that
// the replicas will read, or else a copy beside the experiment's file. [Config.Notes] says if they follow a copy, or no data at all.
type ForReplicas struct {
	// DataDir is the folder at which a relative data.path starts on the replicas; "" for that of the experiment's file. If the data can be
	// read there, it becomes [Config.Dir]. The files of the model and the loss always start at the experiment's file.
	DataDir string
}

// Load is [Load] for replicas.
func (r ForReplicas) Load(path string, sets []string) (*Config, error) {
	raw, err := readText(path)
	if err != nil {
		return nil, err
	}
	return r.Parse(path, raw, sets)
}

// Parse is [ParseLocal] for replicas.
func (r ForReplicas) Parse(name string, raw []byte, sets []string) (*Config, error) {
	c, err := parseWith(name, raw, sets, facts{files: &fileCache{}, dataDir: r.DataDir})
	if err != nil {
		return nil, err
	}
	if note := r.describeUnreadData(c); note != "" {
		c.note(printable(note))
	}
	return c, nil
}

// describeUnreadData returns the warning that the defaults could not follow the data of the replicas; "" if they could, or need no data.
func (r ForReplicas) describeUnreadData(c *Config) string {
	isUploaded := r.DataDir == "" && !datasets.IsAnchored(c.Data.Path)
	if c.Data.Path == "" || isUploaded || c.facts.text.isStored() {
		return ""
	}
	onReplicas := c.Data.Places(r.DataDir)
	for i, f := range c.DataFiles() {
		if canRead(f.At) {
			continue
		}
		remedy := "submit it from a machine that can read the data"
		if !datasets.IsAnchored(c.Data.Path) && f.At != onReplicas[i] {
			remedy += ", or put a copy at " + f.At
		}
		return fmt.Sprintf("%s: %s cannot be read here, so the defaults that follow the data, such as the base, the steps, the validation and the noise levels, "+
			"are guesses and may give a worse model: %s", f.Key, onReplicas[i], remedy)
	}
	if c.DataPath() == onReplicas[0] {
		return ""
	}
	return fmt.Sprintf("data.path: %s cannot be read here, so the defaults follow %s: it must have the same rows", onReplicas[0], c.DataPath())
}

// chooseFolder returns the folder at which data.path starts on this machine, for the tree of an experiment's file.
func (f facts) chooseFolder(root *node, file string) string {
	value := root.below("data.path")
	path := cmp.Or(value.paths(), value.text)
	if f.dataDir != "" && path != "" && canRead(datasets.Locate(path, f.dataDir)) {
		return f.dataDir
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

// canRead reports whether this process can open a file, a folder, or the files of a pattern or a list.
func canRead(path string) bool {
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
