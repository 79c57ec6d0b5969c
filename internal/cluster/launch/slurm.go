package launch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"time"
)

// slurmTime is how long a command of Slurm may take.
const slurmTime = 30 * time.Second

// slurm runs a command of Slurm.
func slurm(ctx context.Context, program string, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, slurmTime)
	defer cancel()
	out, err := exec.CommandContext(ctx, program, args...).CombinedOutput()
	text := strings.Join(strings.Fields(string(out)), " ")
	if err != nil {
		return "", fmt.Errorf("`%s %s`: %w%s", program, strings.Join(args, " "), cmp.Or(ctx.Err(), err), strings.TrimSuffix(": "+text, ": "))
	}
	return text, nil
}

// ShouldRequeue reports whether a job whose run ends early should continue later. ownChoice says that the run ends for a deadline or a lost
// task, and not just for a SIGTERM: Slurm sends the same one at the time limit, for a job that is cancelled and for one that it requeues
// itself. A job may also be cancelled after its deadline. If Slurm cannot be asked, only ownChoice counts.
func (p Place) ShouldRequeue(ownChoice bool) bool {
	if p.Job == "" {
		return false
	}
	answer, err := slurm(context.Background(), "squeue", "--noheader", "--states=all", "--format=%T %r", "--jobs="+p.Job)
	state, reason, _ := strings.Cut(answer, " ")
	return reason == "TimeLimit" || ownChoice && (err != nil || state == "RUNNING")
}

// Requeue puts the job back into Slurm's queue. Slurm then ends its processes, including this one.
func (p Place) Requeue() error {
	_, err := slurm(context.Background(), "scontrol", "requeue", p.Job)
	if exit, is := errors.AsType[*exec.ExitError](err); is && !exit.Exited() { // scontrol is one of these processes
		return nil
	}
	return err
}
