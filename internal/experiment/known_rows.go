package experiment

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// The checksum of the rows follows from the content of the data files and from the settings by which they are read. Files that coordinators
// keep are verified by their hash, so replicas need not compute that checksum again if the submitter has. It travels in a comment,
// which earlier versions ignore and which may get lost without harm. A hash of the settings in the same line voids it when one of them changes.
var knownRowsComment = lazyregexp.New(`(?m)^# rows of the data ([0-9a-f]{16}): (\d+ rows, [ ,0-9a-z]+)$`)

// knownRows is the checksum of the rows under the settings with a hash.
type knownRows struct{ settings, checksum string }

// rowSettings returns the hash of all that decides which rows are read.
func (c *Config) rowSettings() string {
	text, err := json.Marshal([]any{c.Data, c.Seed, c.Model.Image, c.Model.TakesImages(), c.Model.Transform})
	if err != nil { // a number that is not finite
		return ""
	}
	return fmt.Sprintf("%.8x", sha256.Sum256(text))
}

// SetKnownRows records the checksum of the training, validation and test rows, see datasets.Checksum. It does nothing unless the data are
// stored, see [Config.StoreData]: other files can change.
func (c *Config) SetKnownRows(checksum string) {
	if c.DataStored() {
		c.known = knownRows{c.rowSettings(), checksum}
	}
}

// KnownRows returns the checksum of [Config.SetKnownRows]; "" if there is none, or if the experiment has been changed to read other rows.
// It outlasts [MarshalStored] and [Config.PlaceData].
func (c *Config) KnownRows() string {
	if c.known.settings == "" || c.known.settings != c.rowSettings() {
		return ""
	}
	return c.known.checksum
}

// MarshalStored is [Marshal] for an experiment that goes to a cluster. It adds the checksum of [Config.KnownRows], which [Reader.Parse] reads.
func MarshalStored(c *Config) ([]byte, error) {
	text, err := Marshal(c)
	if err != nil || c.KnownRows() == "" {
		return text, err
	}
	return fmt.Appendf(text, "# rows of the data %s: %s\n", c.known.settings, c.known.checksum), nil
}

// readKnownRows reads the comment of MarshalStored from an experiment's text.
func (c *Config) readKnownRows(text []byte) {
	if !c.DataStored() {
		return
	}
	if m := knownRowsComment.FindStringSubmatch(string(text)); m != nil {
		c.known = knownRows{m[1], m[2]}
	}
}
