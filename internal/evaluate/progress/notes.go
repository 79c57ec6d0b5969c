package progress

import (
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Tell sends a finding to a feed as the event note, in the words of a caller, and returns these. step is 0 if it is about none.
func Tell(feed *runlog.Feed, c advice.Caller, step int, f advice.Finding) string {
	level := "warning"
	if f.Level == advice.Note {
		level = "info"
	}
	text := c.Render(f)
	feed.Tell("note", struct {
		Code      string          `json:"code"`
		Level     string          `json:"level"`
		Step      int             `json:"step,omitempty"`
		Text      string          `json:"text"`
		Remedies  []advice.Remedy `json:"remedies,omitempty"`
		Prominent bool            `json:"prominent,omitempty"`
	}{f.Code, level, step, text, advice.ListRemedies(f), advice.Lookup(f.Code).Prominent})
	return text
}

// TellNote is [Tell] for a note.
func TellNote(feed *runlog.Feed, c advice.Caller, n runlog.Note) string {
	return Tell(feed, c, n.Step, advice.Warnf(n.Code, "%s", n.Text).WarnIf(n.Warning))
}
