package launch

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// slurmTime is how long a command of Slurm may take.
const slurmTime = 30 * time.Second

// slurm runs a command of Slurm, and returns the lines of its standard output. Its standard error only explains a failure: the commands
// also complain there about slurm.conf, and then succeed.
func slurm(ctx context.Context, program string, args ...string) ([]string, error) {
	ctx, cancel := runclock.WithTimeout(ctx, slurmTime)
	defer cancel()
	var stdout, stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env, cmd.Stdout, cmd.Stderr = slices.DeleteFunc(os.Environ(), changesAnswers), &stdout, &stderr
	if err := cmd.Run(); err != nil {
		text := strings.Join(strings.Fields(stderr.String()+" "+stdout.String()), " ")
		return nil, fmt.Errorf("`%s %s`: %w%s", program, strings.Join(args, " "), cmp.Or(ctx.Err(), err), strings.TrimSuffix(": "+text, ": "))
	}
	var lines []string
	for line := range strings.Lines(stdout.String()) {
		lines = append(lines, strings.Join(strings.Fields(line), " "))
	}
	return lines, nil
}

// changesAnswers reports whether a variable, as NAME=value, is one of the user's defaults for Slurm's commands. Jobs inherit them from the
// login shell, and they filter or format the answer, or send the question to another cluster: see ENVIRONMENT VARIABLES in squeue(1).
func changesAnswers(variable string) bool {
	return strings.HasPrefix(variable, "SQUEUE_") || strings.HasPrefix(variable, "SCONTROL_") || strings.HasPrefix(variable, "SLURM_CLUSTERS=")
}

// jobStates are the JOB STATE CODES of squeue(1).
var jobStates = strings.Fields(`BOOT_FAIL CANCELLED COMPLETED COMPLETING CONFIGURING DEADLINE FAILED NODE_FAIL OUT_OF_MEMORY PENDING
	PREEMPTED REQUEUED REQUEUE_FED REQUEUE_HOLD RESIZING RESV_DEL_HOLD REVOKED RUNNING SIGNALING SPECIAL_EXIT STAGE_OUT STOPPED SUSPENDED TIMEOUT`)

// state asks Slurm for the state of the job and the reason for it. Other lines, such as those of a site's wrapper, are skipped.
func (p Place) state() (state, reason string, err error) {
	lines, err := slurm(context.Background(), "squeue", "--noheader", "--states=all", "--format=%T %r", "--jobs="+p.Job)
	if err != nil {
		return "", "", err
	}
	for _, line := range lines {
		if state, reason, _ := strings.Cut(line, " "); slices.Contains(jobStates, state) {
			return state, reason, nil
		}
	}
	return "", "", fmt.Errorf("squeue answers %q", strings.Join(lines, " "))
}

// ShouldRequeue reports whether a job whose run ends early should continue later, and otherwise why not; without a job there is no reason.
//
// ownChoice says that the run ends for a deadline or a lost task, and not just for a SIGTERM: Slurm sends the same one at the time limit,
// for a job that is cancelled and for one that it requeues itself. A job may also be cancelled after its deadline. Without a readable
// answer from Slurm, only ownChoice counts.
func (p Place) ShouldRequeue(ownChoice bool) (requeue bool, whyNot string) {
	if p.Job == "" {
		return false, ""
	}
	state, reason, err := p.state()
	switch {
	case reason == "TimeLimit", ownChoice && (err != nil || state == "RUNNING"):
		return true, ""
	case err != nil:
		return false, fmt.Sprintf("it may have been cancelled, and its state is unknown: %v", err)
	case state == "RUNNING":
		return false, "neither its time limit nor a warning ended the run"
	}
	return false, "its state in Slurm is " + state
}

// requeueAttempts limits how often scontrol is started if signals end it.
const requeueAttempts = 3

// Requeue puts the job back into Slurm's queue. Slurm then ends its processes, including this one.
func (p Place) Requeue() (err error) {
	for range requeueAttempts {
		_, err = slurm(context.Background(), "scontrol", "requeue", p.Job)
		if exit, is := errors.AsType[*exec.ExitError](err); !is || exit.Exited() {
			return err
		}
		// scontrol is one of these processes, so its own success may end it. But so does srun after the loss of a task, perhaps before
		// the request was sent. The job is then still running.
		if state, _, unknown := p.state(); unknown != nil || state != "RUNNING" {
			return nil
		}
	}
	return err
}
