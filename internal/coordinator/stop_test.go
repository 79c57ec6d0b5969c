//go:build unix

package coordinator_test

import (
	"syscall"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testwait"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// TestReturnOfTheStopped stops a replica until its lease is over, and lets it continue: what it still wants of the old
// generation is refused, it registers again and takes its share. The digest is that of a training without all this.
func TestReturnOfTheStopped(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	s := byRung(backend.Go)
	want := alone(t, testutil.Backend(t, backend.Go), s)
	server := listening(t)
	newProcess(t, server.URL(), "0")
	stopped := newProcess(t, server.URL(), "1")
	f := fleet(t, s, server, 2, 1)
	if err := f.Start(); err != nil {
		t.Fatal(err)
	}
	train(t, f, 3)
	if err := stopped.cmd.Process.Signal(syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	var status syscall.WaitStatus // the signal takes a moment, in which the others might finish
	if _, err := syscall.Wait4(stopped.cmd.Process.Pid, &status, syscall.WUNTRACED, nil); err != nil || !status.Stopped() {
		t.Fatalf("replica 1: %v, status %d, want it stopped", err, status)
	}
	train(t, f, 6)
	if got := f.Generations(); got != 2 {
		t.Errorf("generation %d, want 2 after the loss", got)
	}
	if err := stopped.cmd.Process.Signal(syscall.SIGCONT); err != nil {
		t.Fatal(err)
	}
	testwait.Until(t, "the replica comes back", func() bool { return len(f.Replicas()) >= 2 })
	if _, err := f.Cut(); err != nil {
		t.Fatal(err)
	}
	if got := f.Generations(); got != 3 {
		t.Errorf("generation %d, want 3 with the replica that came back", got)
	}
	train(t, f, steps)
	if got := digest(t, f); got != want {
		t.Errorf("digest %.12s, want %.12s", got, want)
	}
}
