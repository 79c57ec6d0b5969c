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

// slurm runs a command of Slurm. It is called after a signal, so it does not end with a context.
func slurm(program string, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), slurmTime)
	defer cancel()
	out, err := exec.CommandContext(ctx, program, args...).CombinedOutput()
	text := strings.Join(strings.Fields(string(out)), " ")
	if err != nil {
		return "", fmt.Errorf("`%s %s`: %w%s", program, strings.Join(args, " "), cmp.Or(ctx.Err(), err), strings.TrimSuffix(": "+text, ": "))
	}
	return text, nil
}

// OutOfTime reports whether a signal means that the job's time is over; warned says that it was a warning. Slurm sends the same SIGTERM
// for a job that is cancelled and for one that it requeues itself, and a job may be cancelled after its warning. If Slurm cannot be asked,
// only the signal counts.
func (p Place) OutOfTime(warned bool) bool {
	if p.Job == "" {
		return false
	}
	answer, err := slurm("squeue", "--noheader", "--states=all", "--format=%T %r", "--jobs="+p.Job)
	state, reason, _ := strings.Cut(answer, " ")
	return reason == "TimeLimit" || warned && (err != nil || state == "RUNNING")
}

// Requeue puts the job back into Slurm's queue. Slurm then ends its processes, including this one.
func (p Place) Requeue() error {
	_, err := slurm("scontrol", "requeue", p.Job)
	if exit, is := errors.AsType[*exec.ExitError](err); is && !exit.Exited() { // scontrol is one of these processes
		return nil
	}
	return err
}
