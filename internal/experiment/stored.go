package experiment

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file tells stored experiments from those that people write, and reads those of earlier versions. A stored experiment gets no recipe,
// so an optional key that it leaves out is off, whatever the default of a new run is.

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
	return pick(c.facts.text.isStored(), c.facts.text, latestVersion)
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

// migrate has the keys that every experiment has now, with the values that earlier versions had without writing them.
func (c *Config) migrate() {
	for _, m := range []struct {
		before  textKind
		key     string
		value   any
		applies bool
	}{
		{version2, "backend.chains", backend.Same, true},
		{version2, "data.table", new(false), c.dataTakes("table")},
		{version2, "evaluate.figures", true, true},
		{version2, "model.waves", new(0), c.Model.Kind == "mlp"},
	} {
		if c.facts.text < m.before && m.applies {
			c.fillValue(m.key, reflect.ValueOf(m.value))
		}
	}
}
