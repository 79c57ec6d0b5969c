package ledger

import (
	"fmt"
	"time"
)

// Terms limit how long an experiment may work, and how long it is kept after its end. They need feature level 6.
type Terms struct {
	Limit time.Duration // time with replicas after which the leader ends it; 0: none
	Keep  time.Duration // time from its end until the leader deletes it; 0: only users delete it
}

func (v *Terms) fields(c *coder) {
	c.duration(&v.Limit)
	c.duration(&v.Keep)
}

// changed returns the terms after an ExpSet, and a description of the changes.
func (v Terms) changed(cmd ExpSet) (next Terms, news []string) {
	next = v
	if cmd.Limit != nil && *cmd.Limit != v.Limit {
		next.Limit = *cmd.Limit
		news = append(news, fmt.Sprintf("time limit: %v", next.Limit))
	}
	if cmd.Keep != nil && *cmd.Keep != v.Keep {
		next.Keep = *cmd.Keep
		news = append(news, fmt.Sprintf("kept after its end: %v", next.Keep))
	}
	return next, news
}

// allowsAfterEnd reports whether a command only changes terms that can change after the end of an experiment: how long it is kept, and the
// time limit with which it may be resumed.
func (s *State) allowsAfterEnd(c ExpSet) bool {
	return (c.Limit == nil || s.Revises()) && c.Desired == 0 && c.Want == nil && c.Priority == nil
}

// Ended returns when an experiment entered its final phase, according to the clock of the leader at that time; ended is false if the phase
// is not final.
func (e *Experiment) Ended() (at time.Time, ended bool) {
	if !e.Phase.Final() {
		return at, false
	}
	i := e.lastEvent("phase")
	if i < 0 {
		return e.Changed, true
	}
	return e.Events[i].At, true
}

// lastEvent returns the index of the last event of a kind, −1 if there is none.
func (e *Experiment) lastEvent(kind string) int {
	for i := len(e.Events) - 1; i >= 0; i-- {
		if e.Events[i].Kind == kind {
			return i
		}
	}
	return -1
}

// Noted returns the last event of a kind, if it is newer than the experiment's last change of phase.
func (e *Experiment) Noted(kind string) (last Event, noted bool) {
	i := e.lastEvent(kind)
	if i < 0 || i < e.lastEvent("phase") {
		return last, false
	}
	return e.Events[i], true
}
