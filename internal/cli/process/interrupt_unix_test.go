//go:build unix

package process

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"
)

const (
	childVariable = "KELVIN_TEST_INTERRUPT_CHILD"
	savedCode     = 130
)

// TestMain lets the test binary also play a program that "saves" after a signal until its input is closed.
func TestMain(m *testing.M) {
	switch os.Getenv(childVariable) {
	case "":
		os.Exit(m.Run())
	case "repeat": // The program signals itself, so that no delay of the test can carry the repetitions out of the window.
		ctx, stop := WatchInterrupts()
		_ = syscall.Kill(os.Getpid(), syscall.SIGINT)
		<-ctx.Done()
		for range 1000 {
			_ = syscall.Kill(os.Getpid(), syscall.SIGTERM)
			_ = syscall.Kill(os.Getpid(), syscall.SIGINT)
		}
		stop()
		_ = syscall.Kill(os.Getpid(), syscall.SIGTERM)
	default:
		ctx, _ := WatchInterrupts()
		fmt.Println("ready")
		<-ctx.Done()
		_, _ = io.Copy(io.Discard, os.Stdin)
	}
	os.Exit(savedCode)
}

func child(t *testing.T, role string) *exec.Cmd {
	cmd := exec.CommandContext(t.Context(), os.Args[0])
	cmd.Env = append(os.Environ(), childVariable+"="+role)
	return cmd
}

func TestRepeatedSignalsCountAsOne(t *testing.T) {
	err := child(t, "repeat").Run()
	if exit, is := errors.AsType[*exec.ExitError](err); !is || exit.ExitCode() != savedCode {
		t.Errorf("%v, want exit code %d", err, savedCode)
	}
}

func TestALaterSignalKills(t *testing.T) {
	cmd := child(t, "save")
	_, inErr := cmd.StdinPipe() // stays open, so the program never ends by itself
	out, outErr := cmd.StdoutPipe()
	if err := errors.Join(inErr, outErr, cmd.Start()); err != nil {
		t.Fatal(err)
	}
	if _, err := bufio.NewReader(out).ReadString('\n'); err != nil {
		t.Fatal(err)
	}
	began, ended := time.Now(), make(chan error)
	go func() { ended <- cmd.Wait() }()
	for tick := time.Tick(interruptWindow / 20); ; {
		select {
		case <-tick:
			_ = cmd.Process.Signal(syscall.SIGTERM) // fails once the process has ended
		case err := <-ended:
			if status := cmd.ProcessState.Sys().(syscall.WaitStatus); !status.Signaled() || time.Since(began) < interruptWindow {
				t.Errorf("%v after %v, want it killed, and not within %v", err, time.Since(began), interruptWindow)
			}
			return
		}
	}
}
