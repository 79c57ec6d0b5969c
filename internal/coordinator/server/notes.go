package server

import (
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// noteKind is the kind of events with the notes that users write about an experiment. The last one is valid; earlier ones show who wrote
// what, and when. Events are in the ledger of every version that keeps history, in snapshots and in backups.
const noteKind = "note"

// tagged separates the text of a note from its tags.
const tagged = " tags "

// longestNote is the longest event of a note, with room for the name of its author.
const longestNote = ledger.MaxText - 256

// noteText returns the event for a note, such as: "the one in figure 2" tags "baseline", "paper".
func noteText(n dashboard.Note) (string, error) {
	text := strconv.Quote(n.Text)
	for i, tag := range n.Tags {
		text += map[bool]string{true: tagged, false: ", "}[i == 0] + strconv.Quote(tag)
	}
	if len(text) > longestNote {
		return "", api.Errorf(api.Invalid, "note: %d bytes with its tags, want at most %d", len(text), longestNote)
	}
	return text, nil
}

// noteOf returns the last note on an experiment.
func noteOf(e ledger.Experiment) (n dashboard.Note) {
	for _, event := range slices.Backward(e.Events) {
		if event.Kind != noteKind {
			continue
		}
		text, between := event.Text, ""
		for i := 0; ; i++ {
			quoted, err := strconv.QuotedPrefix(text)
			if err != nil {
				return n
			}
			word, err := strconv.Unquote(quoted)
			if err != nil {
				return n
			}
			if i == 0 {
				n.Text, between = word, tagged
			} else {
				n.Tags, between = append(n.Tags, word), ", "
			}
			rest, more := strings.CutPrefix(text[len(quoted):], between)
			if !more { // only the author follows
				return n
			}
			text = rest
		}
	}
	return n
}

// noteAsked returns the note that a patch sets; nil if it sets none.
func noteAsked(in api.Patch, now dashboard.Note) (*ledger.ExpNote, error) {
	if in.Note == nil && in.Tags == nil {
		return nil, nil
	}
	next := now
	if in.Note != nil {
		next.Text = *in.Note
	}
	if in.Tags != nil {
		next.Tags = in.Tags.List()
	}
	next, err := next.Tidy()
	if err != nil {
		return nil, api.Errorf(api.Invalid, "%v", err)
	}
	text, err := noteText(next)
	return &ledger.ExpNote{Kind: noteKind, Text: text}, err
}
