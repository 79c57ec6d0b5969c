package console

import "github.com/kelvin-ebm/kelvin/pkg/runlog"

// AddEvents gives a command the flag --events.
func AddEvents(cmd Call) {
	cmd.Flags().String("events", "", "`file` for the progress, as JSON lines for programs: phases, metrics, notes and the end; - is standard output")
}

// Listener gets the events of a command for --events.
type Listener struct {
	Feed *runlog.Feed
	Run  string // folder in the last event
}

// ListenerKey is the key of the *Listener in a command's context.
type ListenerKey struct{}

// ListenerOf returns the listener of a command, or one that ignores everything.
func ListenerOf(cmd Call) *Listener {
	if l, ok := cmd.Context().Value(ListenerKey{}).(*Listener); ok {
		return l
	}
	return &Listener{}
}
