package launch

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// This file starts this program again as replicas of a training, a sampling or an evaluation. The program must have the command replica.
//
//	err := launch.Child{URL: server.URL(), Token: token, ID: 1, Of: 4, Begun: begun.Load}.Run(ctx)

// restarts limits how often a replica is started again, in case it fails every time.
const restarts = 5

// ReplicaCommand is the first argument of a replica's process, and VersionVariable has the version that it must report.
const (
	ReplicaCommand  = "replica"
	VersionVariable = "KELVIN_SPAWNED_VERSION"
)

// HasReplicaCommand is set by a program that runs a replica when it gets [ReplicaCommand]. Any other program would run its own main again.
var HasReplicaCommand atomic.Bool

// Child is one of several replicas on this machine.
type Child struct {
	URL, Token string // of the coordinator's message server
	ID, Of     int
	Version    string // of the coordinator
	// Cards has the value of CUDA_VISIBLE_DEVICES for each replica, "" if there is only one card; nil if they use none.
	Cards []string
	Trace string // file to which the replica appends its timeline; "" for none
	// Begun reports whether all replicas have connected. One that fails later has worked before, and is started again.
	Begun func() bool
}

// Run runs the replica until it ends, and kills it when ctx ends.
func (r Child) Run(ctx context.Context) error { return r.retry(ctx, r.runOnce) }

func (r Child) retry(ctx context.Context, run func(context.Context) error) (err error) {
	for failures := 0; failures <= restarts; {
		before := runclock.Suspended()
		if err = run(ctx); err == nil || ctx.Err() != nil {
			return err
		}
		switch {
		case runclock.Suspended()-before >= replica.Lease-replica.Heartbeat: // It may have given up on this process, which did not answer.
		case r.Begun():
			failures++
		default:
			return err
		}
	}
	return err
}

// runOnce gives the process its share of the processors, unless the environment sets another number: with more threads than processors,
// idle threads that search for work would slow the others down.
func (r Child) runOnce(ctx context.Context) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	var said bytes.Buffer
	cmd := exec.CommandContext(ctx, program, ReplicaCommand, "--coordinator", r.URL, "--id", strconv.Itoa(r.ID))
	if r.Trace != "" {
		cmd.Args = append(cmd.Args, "--trace", r.Trace)
	}
	share := fmt.Sprintf("GOMAXPROCS=%d", max(1, runtime.GOMAXPROCS(0)/r.Of))
	cmd.Env = append(append([]string{share}, os.Environ()...), api.TokenVariable+"="+r.Token) // if a variable has two values, the last one counts
	cmd.Env = append(cmd.Env, backend.EnvNoInstall+"=1")                                      // this process has installed what it may
	cmd.Env = append(cmd.Env, VersionVariable+"="+r.Version)
	if r.Cards != nil {
		cmd.Env = append(cmd.Env, backend.EnvAuto+"="+backend.CUDA) // if its card fails, it says why instead of using the CPU
		if r.Cards[r.ID] != "" {
			cmd.Env = append(cmd.Env, "CUDA_VISIBLE_DEVICES="+r.Cards[r.ID])
		}
	}
	cmd.Stderr = &said
	if err := cmd.Run(); err != nil {
		lines := strings.Split(strings.TrimSpace(said.String()), "\n")
		return fmt.Errorf("replica %d: %w: %s", r.ID, err, lines[len(lines)-1])
	}
	return nil
}
