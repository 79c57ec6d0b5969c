package launch

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// Options are the options of [Lead], [Join] and [Abort].
type Options struct {
	Dir       string // that all tasks share; it is made if necessary
	Place     Place
	Interface string        // name of the only network interface to use; "": loopback on one node, else all
	Patience  time.Duration // how long a task may be missing after [Leader.Start]
	// Say gets a line for the user when a wait has become long; it may be nil.
	Say func(format string, args ...any)
}

func (o Options) say(format string, args ...any) {
	if o.Say != nil {
		o.Say(format, args...)
	}
}

// Leader is task 0. It is safe for concurrent use.
type Leader struct {
	// Listen is the address for further servers of the leader, with port 0. TLS has the certificate that tasks expect of them, and Token is
	// what tasks show.
	Listen string
	TLS    *tls.Config
	Token  string

	opts     Options
	own      credentials
	file     string
	made     []string // folders that did not exist, the innermost first
	listener net.Listener
	ctx      context.Context
	end      context.CancelCauseFunc
	serving  sync.WaitGroup
	closed   context.Context // ends the remaining connections
	close    context.CancelFunc
	news     chan struct{} // has one element after a connection has ended

	mu     sync.Mutex
	roster roster
	latest order // the last one, for tasks that come later
}

const (
	// lateTasks is how long a leader that has ended waits for tasks that have not connected yet, which would otherwise keep waiting for it.
	lateTasks = time.Minute
	// quietWait is how long a task waits for others before it says so.
	quietWait = 10 * time.Second
	// farewell is how long tasks may take to close their connections.
	farewell = 2 * time.Second
)

// Lead listens for the other tasks and writes the credentials. The context that it returns ends with ctx, or with a cause that is
// [ErrMissing], [ErrFailed], [errSignal] or [ErrWarned]. The caller must close the leader.
func Lead(ctx context.Context, o Options) (_ *Leader, _ context.Context, err error) {
	l := &Leader{opts: o, Token: rand.Text(), file: fileOf(o.Dir, o.Place), news: make(chan struct{}, 1), roster: newRoster(o.Place.Size, hostname())}
	if old, err := readCredentials(l.file); err == nil {
		if conn, host, err := old.dial(ctx); err == nil {
			conn.Close()
			return nil, nil, fmt.Errorf("%s: in use by %w, at %s: wait for its end, or use another folder", o.Dir, ErrTaken, host)
		}
	}
	host, hosts, err := addresses(ctx, o.Interface, o.Place)
	if err != nil {
		return nil, nil, err
	}
	cert, err := newCertificate()
	if err != nil {
		return nil, nil, err
	}
	l.Listen, l.TLS = net.JoinHostPort(host, "0"), &tls.Config{Certificates: []tls.Certificate{cert}, MinVersion: tls.VersionTLS13}
	if l.listener, err = tls.Listen("tcp", l.Listen, l.TLS); err != nil {
		return nil, nil, err
	}
	l.own = credentials{Hosts: hosts, Port: l.listener.Addr().(*net.TCPAddr).Port, Certificate: cert.Certificate[0], Token: l.Token}
	if l.made, err = makeFolder(o.Dir); err == nil {
		err = l.own.write(l.file)
	}
	if err != nil {
		l.listener.Close()
		l.removeFiles()
		return nil, nil, fmt.Errorf("output folder: %w", err)
	}
	l.ctx, l.end = context.WithCancelCause(ctx)
	l.closed, l.close = context.WithCancel(context.Background())
	l.serving.Go(l.accept)
	return l, context.WithValue(l.ctx, leaderKey{}, l), nil
}

type leaderKey struct{}

// FromContext returns the leader from whose context ctx derives, or nil.
func FromContext(ctx context.Context) *Leader {
	l, _ := ctx.Value(leaderKey{}).(*Leader)
	return l
}

// Start tells all tasks to begin their work. From now on they count as missing while they are not ready. Call it once.
func (l *Leader) Start(s Start) {
	l.tell(order{Start: &s})
	l.serving.Go(func() {
		tick := time.NewTicker(beat)
		defer tick.Stop()
		for {
			select {
			case <-l.ctx.Done():
				return
			case <-tick.C:
				var awaited string
				l.update(func(r *roster) error {
					awaited = r.newlyAwaited()
					return r.tick(l.opts.Patience)
				})
				if awaited != "" {
					l.opts.say("waiting up to %v for %s", l.opts.Patience, awaited)
				}
			}
		}
	})
}

// Begin records that the work no longer waits for tasks. From now on, a task that ends may come back, and does not end the launch at once.
// The reports of the tasks cannot tell this moment: they come once in a beat, in which a training makes many steps.
func (l *Leader) Begin() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.roster.begun = true
}

// Join connects the leader's own process as task 0.
func (l *Leader) Join(ctx context.Context) (*Member, error) { return l.own.join(ctx, 0) }

// Fail ends the leader's context because task 0 itself cannot work.
func (l *Leader) Fail(why error) {
	l.update(func(r *roster) error { return r.report(0, report{Failed: why.Error()}) })
}

// LostTask reports whether a task other than the leader has ended, and has not come back.
func (l *Leader) LostTask() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.ContainsFunc(l.roster.tasks[1:], func(t task) bool { return t.came && t.line == nil })
}

// update changes the roster, and ends the leader's context if that gives a reason.
func (l *Leader) update(change func(*roster) error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if err := change(&l.roster); err != nil {
		l.end(err)
	}
}

// tell sends an order to all tasks. There are only two short ones, which never wait for room in a connection.
func (l *Leader) tell(o order) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.latest = o
	for _, t := range l.roster.tasks {
		if t.line != nil {
			_ = t.line.send(o) // serve notices a broken connection
		}
	}
}

func (l *Leader) accept() {
	for {
		conn, err := l.listener.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil { // such as too many open files
			time.Sleep(beat)
			continue
		}
		l.serving.Go(func() {
			defer conn.Close()
			defer context.AfterFunc(l.closed, func() { conn.Close() })()
			l.serve(newLine(conn))
		})
	}
}

// serve reads the reports of a task until its connection ends.
func (l *Leader) serve(c *line) {
	var h hello
	late := runclock.AfterFunc(lateTasks, func() { c.Close() })
	err := c.receive(&h)
	late.Stop()
	if err != nil || subtle.ConstantTimeCompare([]byte(h.Token), []byte(l.Token)) != 1 || !l.admit(c, h) {
		return
	}
	for {
		var said report
		if c.receive(&said) != nil {
			break
		}
		l.update(func(r *roster) error { return r.report(h.Rank, said) })
	}
	l.update(func(r *roster) error { return r.leave(h.Rank) })
	select {
	case l.news <- struct{}{}:
	default:
	}
}

// admit answers the first message of a task.
func (l *Leader) admit(c *line, h hello) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	answer := l.latest
	err := l.roster.enter(h, c)
	if err != nil {
		answer = order{Refused: err.Error()}
	} else {
		answer.Local = l.roster.tasks[h.Rank].local
	}
	_ = c.send(answer) // as in tell
	return err == nil
}

// RemoveEarlier removes the credentials that killed launches have left. Call it only if no other launch can be using the folder.
func (l *Leader) RemoveEarlier() {
	entries, _ := os.ReadDir(l.opts.Dir) // files that stay do no harm
	own, err := os.Stat(l.file)
	for _, e := range entries {
		if info, gone := e.Info(); err == nil && gone == nil && IsFile(e.Name()) && info.ModTime().Before(own.ModTime()) {
			_ = os.Remove(filepath.Join(l.opts.Dir, e.Name()))
		}
	}
}

// Close tells the tasks to end, and removes the credentials, and the folders that it made if they are empty. It waits for tasks that have
// not come yet, unless they are missing or a signal has asked to end.
func (l *Leader) Close() {
	wait := min(lateTasks, l.opts.Patience)
	if why := context.Cause(l.ctx); why != nil && !errors.Is(why, ErrFailed) {
		wait = 0
	}
	l.end(nil)
	l.tell(order{End: true})
	l.await(wait, (*roster).allCame)
	l.await(farewell, (*roster).allLeft)
	l.removeFiles()
	l.listener.Close()
	l.close()
	l.serving.Wait()
}

// await waits until done is true, but not longer than maxWait.
func (l *Leader) await(maxWait time.Duration, done func(*roster) bool) {
	late := runclock.After(maxWait)
	for {
		l.mu.Lock()
		over := done(&l.roster)
		l.mu.Unlock()
		if over {
			return
		}
		select {
		case <-l.news:
		case <-late:
			return
		}
	}
}

func (l *Leader) removeFiles() {
	remove(l.file)
	remove(l.made...)
}
