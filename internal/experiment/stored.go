package experiment

import (
	"fmt"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// This file tells stored experiments from those that people write. A stored experiment gets no defaults of a recipe, so an optional key that it
// leaves out is off, whatever the default of a new run is.

// textKind is the version of a stored experiment, or says who else has written a text.
type textKind int

const (
	byExplain textKind = iota - 1
	byHand
	version1 // up to commit 843e5c29, without a comment
	version2

	latestVersion = version2
)

func (k textKind) isStored() bool { return k >= version1 }

// The kind is in a comment, since earlier versions refuse keys that they do not know.
const (
	storedComment    = "# Stored experiment, version %d. Optional keys that are left out are off.\n"
	explainedComment = "# Explained experiment. Keys that are left out get their defaults.\n"
)

var kindComment = lazyregexp.New(`(?m)^# (?:Stored experiment, version ([1-9]\d{0,8})|Explained experiment)\.`)

// comment returns the first line of a text of this kind.
func (k textKind) comment() string {
	switch k {
	case byExplain:
		return explainedComment
	case byHand, version1:
		return ""
	}
	return fmt.Sprintf(storedComment, k)
}

// storedAs returns the version in which the experiment is stored. One that was read keeps its version, since the ledger compares the
// texts of a submission and of its repetition.
func (c *Config) storedAs() textKind {
	return pick(c.IsStored(), c.text, latestVersion)
}

// kindOfText returns the kind of a text with its tree. It is an error if a later version has stored it.
func kindOfText(text string, root *node) (textKind, error) {
	m := kindComment.FindStringSubmatch(text)
	if m == nil {
		return pick(isComplete(root), version1, byHand), nil
	}
	version, err := strconv.Atoi(m[1])
	if err != nil {
		return byExplain, nil
	}
	if textKind(version) > latestVersion {
		return 0, fmt.Errorf("stored in version %d, and this program reads up to %d: upgrade Kelvin", version, latestVersion)
	}
	return textKind(version), nil
}

// IsStored reports whether Kelvin has written the experiment's text for a run.
func (c *Config) IsStored() bool { return c.text.isStored() }

// IsNew reports whether the experiment is neither stored nor that of a run which continues, so that its defaults are open.
func (c *Config) IsNew() bool { return !c.IsStored() && c.inputs.Earlier == nil }
