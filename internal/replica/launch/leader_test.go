package launch

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func lead(t *testing.T, dir, job string) (*Leader, context.Context) {
	t.Helper()
	l, ctx, err := Lead(t.Context(), Options{Dir: dir, Place: Place{Size: 2, OneNode: true, launch: job}, Patience: time.Minute})
	if err != nil {
		t.Fatal(err)
	}
	return l, ctx
}

// stop closes a leader without waiting for tasks.
func stop(l *Leader) {
	l.end(errSignal)
	l.Close()
}

func TestTasksNeedTheTokenAndTrustOnlyTheirLeader(t *testing.T) {
	l, _ := lead(t, t.TempDir(), "1")
	defer stop(l)
	other, _ := lead(t, t.TempDir(), "1")
	defer stop(other)
	wrong := l.own
	wrong.Token = other.Token
	if _, err := wrong.join(t.Context(), 1); err == nil {
		t.Error("a task with another token is admitted")
	}
	wrong = l.own
	wrong.Port = other.own.Port // as if another job had got the port of an earlier attempt
	if _, _, err := wrong.dial(t.Context()); err == nil {
		t.Error("a server with another certificate is trusted")
	}
}

func TestFailureOfATaskReachesTheLeader(t *testing.T) {
	dir := t.TempDir()
	l, led := lead(t, dir, "1")
	l.Start(Start{Port: 4222})
	m, err := Join(t.Context(), Options{Dir: dir, Place: Place{Rank: 1, launch: "1"}, Patience: time.Minute})
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan error)
	go func() {
		ended <- m.Work(t.Context(), Work{
			Do:     func(_ context.Context, address string, _ Start) error { return errors.New("nothing at " + address) },
			Status: func() (string, bool) { return "", false },
		})
	}()
	<-led.Done()
	if got, want := context.Cause(led).Error(), "task 1 on "+hostname()+" cannot work: nothing at 127.0.0.1:4222"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
	l.Close()
	if err := <-ended; err == nil {
		t.Error("the task ends without its error")
	}
}

// A task can take part in the work, and be killed, before it has reported that it is ready.
func TestALostTaskEndsTheLaunchOnlyBeforeTheWorkBegins(t *testing.T) {
	for _, begun := range []bool{false, true} {
		l, led := lead(t, t.TempDir(), "1")
		defer stop(l)
		m, err := l.own.join(t.Context(), 1)
		if err != nil {
			t.Fatal(err)
		}
		if begun {
			FromContext(led).Begin()
		}
		m.line.Close()
		<-l.news
		if why := context.Cause(led); (why == nil) != begun || !l.LostTask() {
			t.Errorf("begun %t: the launch ends with %v, and has lost a task: %t", begun, why, l.LostTask())
		}
	}
}

func TestOnlyEarlierCredentialsAreRemoved(t *testing.T) {
	dir := t.TempDir()
	l, _ := lead(t, dir, "1")
	defer stop(l)
	for name, age := range map[string]time.Duration{filePrefix + "earlier": time.Hour, filePrefix + "later": -time.Hour, "run.json": time.Hour} {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.WriteFile(path, nil, 0o600), os.Chtimes(path, time.Time{}, time.Now().Add(-age))); err != nil {
			t.Fatal(err)
		}
	}
	l.RemoveEarlier()
	entries, _ := os.ReadDir(dir)
	if _, err := os.Stat(filepath.Join(dir, filePrefix+"earlier")); err == nil || len(entries) != 3 {
		t.Errorf("%v, want all but the earlier one", entries)
	}
}
