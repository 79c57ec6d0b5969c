//go:build unix

package launch

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// install puts a shell script in the place of a command of Slurm.
func install(t *testing.T, program, script string) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, program), []byte("#!/bin/sh\n"+script+"\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir)
}

const complaint = `echo "squeue: error: Ignoring ControlMachine since SlurmctldHost is set" >&2; `

func TestShouldRequeue(t *testing.T) {
	t.Setenv("SQUEUE_PARTITION", "another")
	t.Setenv("SLURM_CLUSTERS", "another")
	for _, tc := range []struct {
		name, squeue string
		ownChoice    bool
		whyNot       string // "": it is requeued
	}{
		{"the deadline", "echo RUNNING None", true, ""},
		{"the deadline, with a complaint", complaint + "echo RUNNING None", true, ""},
		{"the time limit, with a complaint", complaint + "echo COMPLETING TimeLimit", false, ""},
		{"the time limit, after a banner", "echo MAINTENANCE on Monday; echo COMPLETING TimeLimit", false, ""},
		{"the time limit, with the user's filters", `test -z "$SQUEUE_PARTITION$SLURM_CLUSTERS" && echo COMPLETING TimeLimit`, false, ""},
		{"the deadline, without an answer", "true", true, ""},
		{"the deadline, with an unreadable answer", "echo try later", true, ""},
		{"the deadline, and squeue fails", "exit 1", true, ""},
		{"cancelled after the deadline", complaint + "echo COMPLETING None", true, "its state in Slurm is COMPLETING"},
		{"a signal", "echo RUNNING None", false, "neither its time limit nor a warning"},
		{"a signal, with an unreadable answer", "echo try later", false, `squeue answers "try later"`},
		{"a signal, and squeue fails", "echo no controller >&2; exit 1", false, "exit status 1: no controller"},
	} {
		install(t, "squeue", tc.squeue)
		requeue, whyNot := Place{Job: "7"}.ShouldRequeue(tc.ownChoice)
		if requeue != (tc.whyNot == "") || requeue != (whyNot == "") || !strings.Contains(whyNot, tc.whyNot) {
			t.Errorf("%s: %v, %q, want the reason %q", tc.name, requeue, whyNot, tc.whyNot)
		}
	}
}

func TestTimeLeftAmongOtherOutput(t *testing.T) {
	t.Setenv("SQUEUE_STATES", "PENDING")
	install(t, "squeue", complaint+`echo "CLUSTER: ours"; test -z "$SQUEUE_STATES" && echo " 1:30"`)
	if left, ok := (Place{Job: "7"}).timeLeft(t.Context()); !ok || left != 90*time.Second {
		t.Errorf("%v, %v, want 90 s", left, ok)
	}
}

// The SIGTERM with which srun ends a step may reach scontrol before it has sent its request.
func TestRequeueAsksAgainWhileTheJobIsRunning(t *testing.T) {
	t.Chdir(t.TempDir())
	install(t, "scontrol", "test -e asked && : > requeued; : > asked; kill -TERM $$")
	scontrol := os.Getenv("PATH")
	answer := func(script string) {
		install(t, "squeue", script)
		t.Setenv("PATH", os.Getenv("PATH")+":"+scontrol)
	}
	answer("test -e requeued && echo COMPLETING BeginTime || echo RUNNING None")
	err := Place{Job: "7"}.Requeue()
	if _, missing := os.Stat("requeued"); err != nil || missing != nil {
		t.Errorf("%v, %v, want a second request", err, missing)
	}
	answer("echo RUNNING None")
	if err := (Place{Job: "7"}).Requeue(); err == nil {
		t.Error("no error, although the job is still running")
	}
}
