package recipes

import (
	"fmt"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Load reads an experiment from a file, applies the overrides ("a.b=c", where c is YAML), fills the defaults and checks it. A
// *experiment.Error lists every fault.
func Load(path string, sets []string) (*experiment.Config, error) {
	raw, err := experiment.ReadText(path)
	if err != nil {
		return nil, err
	}
	return ParseLocal(path, raw, sets)
}

// Parse is Load for a text. Errors call the file name, and relative paths start at its folder. It opens no file, so the text must
// have data.dataset, no default follows the data, and images get the path noise only if the text names it.
func Parse(name string, raw []byte, sets []string) (*experiment.Config, error) {
	return experiment.Reader{Decide: decideFirst}.Parse(name, raw, sets)
}

// ParseLocal is [Parse] for a text whose files are on this machine: as with [Load], defaults may follow them.
func ParseLocal(name string, raw []byte, sets []string) (*experiment.Config, error) {
	return experiment.Reader{Decide: decideFirst, Cache: &sync.Map{}}.Parse(name, raw, sets)
}

// decideFirst is [experiment.Reader.Decide].
func decideFirst(c *experiment.Config) (*experiment.Config, []error) {
	d := decide(c, c.Inputs(), "")
	return d.Config, d.faults
}

// ForReplicas reads experiments whose data replicas may read by themselves, as from a shared file system. The defaults follow the data that
// the replicas will read, or else a copy beside the experiment's file. [experiment.Config.Notes] says if they follow a copy, or no data at all.
type ForReplicas struct {
	// DataDir is the folder at which a relative data.path starts on the replicas; "" for that of the experiment's file. If the data can be
	// read there, it becomes [experiment.Config.Dir]. The files of the model and the loss always start at the experiment's file.
	DataDir string
}

// Load is [Load] for replicas.
func (r ForReplicas) Load(path string, sets []string) (*experiment.Config, error) {
	raw, err := experiment.ReadText(path)
	if err != nil {
		return nil, err
	}
	return r.Parse(path, raw, sets)
}

// Parse is [ParseLocal] for replicas.
func (r ForReplicas) Parse(name string, raw []byte, sets []string) (*experiment.Config, error) {
	c, err := experiment.Reader{Decide: decideFirst, Cache: &sync.Map{}, DataDir: r.DataDir}.Parse(name, raw, sets)
	if err != nil {
		return nil, err
	}
	if note := r.describeUnreadData(c); note != "" {
		c.Note(note)
	}
	return c, nil
}

// describeUnreadData returns the warning that the defaults could not follow the data of the replicas; "" if they could, or need no data.
func (r ForReplicas) describeUnreadData(c *experiment.Config) string {
	isUploaded := r.DataDir == "" && !datasets.IsAnchored(c.Data.Path)
	if c.Data.Path == "" || isUploaded || c.IsStored() {
		return ""
	}
	onReplicas := c.Data.Places(r.DataDir)
	for i, f := range c.DataFiles() {
		if experiment.CanRead(f.At) {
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
