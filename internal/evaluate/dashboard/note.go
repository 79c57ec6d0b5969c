package dashboard

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// Note is a note of a person about a run, with tags.
type Note struct {
	Text string   `json:"note,omitempty"`
	Tags []string `json:"tags,omitempty"`
}

// longestTag is the largest number of letters in a tag, which must fit into a table.
const longestTag = 40

// Tidy returns the note without space around its texts, and with its tags sorted and without duplicates. Tags that are too long or contain
// commas are refused.
func (n Note) Tidy() (Note, error) {
	n.Text = strings.TrimSpace(n.Text)
	n.Tags = slices.Clone(n.Tags)
	for i, tag := range n.Tags {
		n.Tags[i] = strings.TrimSpace(tag)
		if err := checkTag(n.Tags[i]); err != nil {
			return n, err
		}
	}
	slices.Sort(n.Tags)
	n.Tags = slices.Compact(n.Tags)
	return n, nil
}

func checkTag(tag string) error {
	switch {
	case tag == "":
		return errors.New("tag: empty, want a word such as baseline")
	case len([]rune(tag)) > longestTag:
		return fmt.Errorf("tag %q: %d letters, want at most %d: a note can be longer", tag, len([]rune(tag)), longestTag)
	case strings.Contains(tag, ",") || strings.ContainsFunc(tag, unicode.IsControl):
		return fmt.Errorf("tag %q: want one line without commas, which separate tags", tag)
	}
	return nil
}
