package ledger

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
)

// record completes a change: it sets the version of the experiment and adds an event for users.
func (c change) record(kind, format string, args ...any) {
	c.Version, c.Changed = c.state.index, c.at
	text := fmt.Sprintf(format, args...)
	if c.by != "" {
		text += ", by " + c.by
	}
	event := Event{Index: c.Version, At: c.at, Kind: kind, Text: Clip(text)}
	maxEvents, is := Kept, func(Event) bool { return true }
	if c.state.feature >= historyLevel {
		lasting := event.lasting()
		if is = func(e Event) bool { return e.lasting() == lasting }; lasting {
			maxEvents = KeptLasting
		}
	}
	c.Events = append(room(c.Events, maxEvents, is), event)
}

// room removes the oldest events for which is returns true, so that after adding another one there are at most maxEvents. The old slice does not
// change, since others may be reading it.
func room(events []Event, maxEvents int, is func(Event) bool) []Event {
	n := 0
	for _, e := range events {
		if is(e) {
			n++
		}
	}
	if n < maxEvents {
		return events
	}
	out := make([]Event, 0, len(events)+1)
	for _, e := range events {
		if n >= maxEvents && is(e) {
			n--
			continue
		}
		out = append(out, e)
	}
	return out
}

// lasting reports whether an event is still useful to users a week later, and does not happen regularly in normal work.
func (e Event) lasting() bool {
	if e.Kind != "phase" {
		return e.Kind != "cut"
	}
	phase, _, _ := strings.Cut(e.Text, ":")
	return phase != Queued.String() && phase != Waiting.String() && phase != Running.String()
}

// Gap reports whether events after an index may have been dropped.
func (e *Experiment) Gap(since uint64) bool {
	passing, first := 0, uint64(0)
	for _, event := range e.Events {
		if !event.lasting() {
			if passing++; passing == 1 {
				first = event.Index
			}
		}
	}
	oldest := e.Events[0] // there is at least one
	return passing >= Kept && first > since+1 || oldest.Kind != "created" && oldest.Index > since+1
}

func (c change) note(cmd ExpNote) {
	for _, e := range slices.Backward(c.Events) {
		if e.Kind == cmd.Kind {
			if e.Text == cmd.Text {
				return
			}
			break
		}
	}
	if cmd.Kind == WaitsEvent {
		c.announce(cmd.Text)
	}
	c.record(cmd.Kind, "%s", cmd.Text)
}

// historyPut succeeds in any generation if the state already is as requested: then the entry is a repetition.
func (c change) historyPut(cmd HistoryPut) error {
	keep := int(cmd.Keep)
	if keep <= len(c.History) && slices.Equal(c.History[keep:], cmd.Segments) && bytes.Equal(c.Totals, cmd.Totals) {
		return nil
	}
	if cmd.Generation != c.Generation {
		return fmt.Errorf("%w: history of generation %d, want %d", ErrStale, cmd.Generation, c.Generation)
	}
	if keep > len(c.History) {
		return fmt.Errorf("%w: history after %d segments, experiment %q has %d", ErrConflict, keep, c.Name, len(c.History))
	}
	if keep > 0 && len(cmd.Segments) > 0 && c.History[keep-1].Last >= cmd.Segments[0].First {
		return fmt.Errorf("%w: history from step %d, experiment %q has some up to step %d", ErrConflict, cmd.Segments[0].First, c.Name, c.History[keep-1].Last)
	}
	c.History, c.Totals = slices.Concat(c.History[:keep], cmd.Segments), cmd.Totals
	return nil
}
