package launch

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"strconv"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// Member is a task that is connected to the leader.
type Member struct {
	// TLS and Token are for further connections to the leader.
	TLS   *tls.Config
	Token string

	line  *line
	host  string // by which it has reached the leader
	first order  // the answer to its hello
}

// lookEvery is the time between two attempts to find the leader.
const lookEvery = 250 * time.Millisecond

// Join waits for the credentials of this launch, and connects to the leader. It reads the file again for every attempt, since it may still be
// that of an earlier launch. The error is [ErrMissing] after o.Patience, and [ErrFailed] if task 0 calls [Abort].
func Join(ctx context.Context, o Options) (*Member, error) {
	path := fileOf(o.Dir, o.Place)
	failure := failureWatch{path: failureFile(o.Dir, o.Place), rank: o.Place.Rank}
	notice, late := runclock.After(quietWait), runclock.After(o.Patience)
	for {
		c, err := readCredentials(path)
		if err == nil {
			var m *Member
			if m, err = c.join(ctx, o.Place.Rank); err == nil {
				return m, nil
			}
		}
		switch {
		case errors.Is(err, ErrTaken):
			return nil, fmt.Errorf("%s: in use by %w", o.Dir, err)
		case errors.Is(err, fs.ErrNotExist):
			err = fmt.Errorf("%s sees no %s: task 0 must be running, and all nodes must share the folder", hostname(), path)
		default:
			err = fmt.Errorf("%s cannot reach it: %w", hostname(), err)
		}
		if err := failure.check(); err != nil {
			return nil, err
		}
		select {
		case <-time.After(lookEvery):
		case <-notice:
			o.say("task %d is waiting up to %v for task 0: %v", o.Place.Rank, o.Patience, err)
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-late:
			return nil, fmt.Errorf("task 0 %w for %v: %w", ErrMissing, o.Patience, err)
		}
	}
}

func (c credentials) join(ctx context.Context, rank int) (_ *Member, err error) {
	m := &Member{Token: c.Token}
	if m.TLS, err = c.trust(); err != nil {
		return nil, err
	}
	conn, host, err := c.dial(ctx)
	if err != nil {
		return nil, err
	}
	m.line, m.host = newLine(conn), host
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	if err = m.line.send(hello{Token: c.Token, Rank: rank, Host: hostname()}); err == nil {
		err = m.line.receive(&m.first)
	}
	if err == nil && m.first.Refused != "" {
		err = fmt.Errorf("%w: %s", ErrTaken, m.first.Refused)
	}
	if err != nil {
		conn.Close()
		return nil, err
	}
	return m, nil
}

// Local returns the task's number among those of its host, in the order in which they came; task 0 has 0. It replaces [Place.Local] if the
// launcher does not tell that.
func (m *Member) Local() int { return m.first.Local }

// Work is the work of a task.
type Work struct {
	// Do works until ctx ends or the work is done. address is host:port of the server in start, as this task reaches it.
	Do func(ctx context.Context, address string, start Start) error
	// Status says what the task does, and whether it takes part. It is called while Do runs.
	Status func() (doing string, ready bool)
	// Ended is for the leader's own process, and else nil. Closing it ends Do, and [Member.Work] returns exactly when Do has.
	Ended <-chan struct{}
}

// Work does the work as soon as the leader says so, and reports on it. It returns when the leader ends, with the error of the work if it
// failed before, or with [ErrMissing] if the connection breaks. It closes the connection. The process should end then: work that cannot be
// interrupted, such as reading data, is not waited for.
//
// The end of ctx is only passed on to the leader, which needs all tasks to save their work.
func (m *Member) Work(ctx context.Context, w Work) (failed error) {
	defer m.line.Close()
	working, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	orders, broken := make(chan order), make(chan error, 1)
	go m.listen(working, orders, broken)
	var done chan error // nil while Do is not running
	tick, asked := time.NewTicker(beat), ctx.Done()
	defer tick.Stop()
	for {
		var said report
		select {
		case o := <-orders:
			if o.End {
				return failed
			}
			if o.Start != nil {
				done = make(chan error, 1)
				go func(done chan<- error) {
					done <- w.Do(working, net.JoinHostPort(m.host, strconv.Itoa(o.Start.Port)), *o.Start)
				}(done)
			}
		case err := <-broken:
			if failed != nil {
				return failed
			}
			return fmt.Errorf("task 0 %w: the connection to %s has ended: %w", ErrMissing, m.host, err)
		case failed = <-done:
			if done = nil; failed != nil {
				said.Failed = clip(failed.Error())
			}
			if w.Ended != nil {
				_ = m.line.send(said) // as below
				return failed
			}
		case <-w.Ended:
			if stop(); done != nil {
				<-done
			}
			return failed
		case <-asked:
			asked, said.Warned = nil, errors.Is(context.Cause(ctx), ErrWarned)
			said.Signal = !said.Warned
		case <-tick.C:
		}
		doing, ready := w.Status()
		said.Doing, said.Ready = clip(doing), ready
		_ = m.line.send(said) // listen notices a broken connection
	}
}

// listen passes on the orders of the leader, until the last one.
func (m *Member) listen(ctx context.Context, orders chan<- order, broken chan<- error) {
	for o := m.first; ; {
		select {
		case orders <- o:
		case <-ctx.Done():
			return
		}
		if o.End {
			return
		}
		o = order{}
		if err := m.line.receive(&o); err != nil {
			broken <- err
			return
		}
	}
}

func clip(text string) string { return strings.ToValidUTF8(text[:min(len(text), longestText)], "") }
