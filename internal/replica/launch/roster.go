package launch

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// roster has what the leader knows about the tasks, and decides when a launch cannot continue. It has no clock: it counts beats, so the
// time during which a whole job is suspended does not count.
type roster struct {
	tasks   []task // by rank
	begun   bool   // see [Leader.Begin]
	awaited int    // see newlyAwaited
}

type task struct {
	came   bool
	host   string
	local  int   // its number among the tasks of its host
	line   *line // nil while it is not connected
	last   report
	absent time.Duration // since it was last ready
	silent time.Duration // since its last report
}

// newRoster returns the roster of a leader on a host.
func newRoster(size int, host string) roster {
	r := roster{tasks: make([]task, size)}
	r.tasks[0].host = host
	return r
}

// name describes a task for people.
func (r *roster) name(rank int) string {
	if host := r.tasks[rank].host; host != "" {
		return fmt.Sprintf("task %d on %s", rank, host)
	}
	return fmt.Sprintf("task %d", rank)
}

// enter records the connection of a task, or returns why it is refused. A task whose connection has ended may come again.
func (r *roster) enter(h hello, c *line) error {
	if h.Rank < 0 || h.Rank >= len(r.tasks) {
		return fmt.Errorf("it has %d tasks, and this is task %d", len(r.tasks), h.Rank)
	}
	t := &r.tasks[h.Rank]
	if t.line != nil {
		return fmt.Errorf("it has its %s already", r.name(h.Rank))
	}
	local := t.local
	if t.host != h.Host {
		local = 0
		for slices.ContainsFunc(r.tasks, func(other task) bool { return other.host == h.Host && other.local == local }) {
			local++
		}
	}
	*t = task{came: true, host: h.Host, local: local, line: c, absent: t.absent}
	return nil
}

// report records what a task says. The error is a reason to end.
func (r *roster) report(rank int, said report) error {
	t := &r.tasks[rank]
	if t.last, t.silent = said, 0; said.Ready {
		t.absent = 0
	}
	switch {
	case said.Warned:
		return ErrWarned
	case said.Signal:
		return errSignal
	case said.Failed != "":
		return fmt.Errorf("%s %w: %s", r.name(rank), ErrFailed, said.Failed)
	}
	return nil
}

// leave records that the connection of a task has ended. Before the work has begun, this is a reason to end, since it needs all tasks.
func (r *roster) leave(rank int) error {
	r.tasks[rank].line, r.tasks[rank].last = nil, report{}
	if r.begun {
		return nil
	}
	return fmt.Errorf("%s %w: it ended before all tasks were ready, without a reason: was it killed for lack of memory?", r.name(rank), ErrFailed)
}

// maxNamedTasks limits the tasks that an error describes.
const maxNamedTasks = 3

// tick lets a beat pass, and returns an error if tasks have not been ready for longer than patience.
func (r *roster) tick(patience time.Duration) error {
	for rank := range r.tasks {
		r.tasks[rank].absent += beat
		r.tasks[rank].silent += beat
	}
	n, which := r.missing(patience)
	if n == 0 {
		return nil
	}
	return fmt.Errorf("%d of %d tasks %w for %v: %s", n, len(r.tasks), ErrMissing, patience, which)
}

// newlyAwaited describes the tasks that have not been ready for quietWait, if they are more than at the last call; else it returns "".
func (r *roster) newlyAwaited() string {
	n, which := r.missing(quietWait)
	more := n > r.awaited
	r.awaited = n
	if !more {
		return ""
	}
	return fmt.Sprintf("%d of %d tasks: %s", n, len(r.tasks), which)
}

// missing counts and describes the tasks that have not been ready for longer than patience.
func (r *roster) missing(patience time.Duration) (n int, which string) {
	var missing []string
	for rank, t := range r.tasks {
		if t.absent <= patience+beat { // a ready task also lets up to a beat pass
			continue
		}
		why := cmp.Or(t.last.Doing, "is not ready")
		switch {
		case !t.came:
			why = "has not connected (does it see the same folder, and can it reach this node?)"
		case t.line == nil:
			why = "has ended"
		case t.last.Ready || t.silent > patience/2+beat:
			why = "does not answer"
		}
		missing = append(missing, r.name(rank)+" "+why)
	}
	n = len(missing)
	if n > maxNamedTasks {
		missing = append(missing[:maxNamedTasks], fmt.Sprintf("and %d more", n-maxNamedTasks))
	}
	return n, strings.Join(missing, ", ")
}

// allCame reports whether all other tasks than the leader have connected at some time.
func (r *roster) allCame() bool {
	return !slices.ContainsFunc(r.tasks[1:], func(t task) bool { return !t.came })
}

// allLeft reports whether no task is connected.
func (r *roster) allLeft() bool {
	return !slices.ContainsFunc(r.tasks, func(t task) bool { return t.line != nil })
}
