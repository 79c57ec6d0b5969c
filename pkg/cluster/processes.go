package cluster

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/internal/cluster/runjob"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/internal/runs/autoconfig"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Train is [kelvin.Train] on a number of replicas, which are new processes of this program: its main must begin with [RunReplica].
// Options.Dir is required. A Loss, a Kernel and a network that cannot be exported stay in one process, for which runs.Train has replicas
// that are goroutines. The caller closes the model.
func Train(ctx context.Context, rows [][]float64, o kelvin.Options, replicas int) (_ *kelvin.Model, err error) {
	defer wrapError(&err)
	switch {
	case !launch.HasReplicaCommand.Load():
		return nil, errors.New("this program cannot be a replica: call cluster.RunReplica at the start of main")
	case replicas < 1:
		return nil, fmt.Errorf("%d replicas, want at least 1", replicas)
	case o.Dir == "":
		return nil, errors.New("no Options.Dir, want the folder of the run")
	}
	scratch, err := os.MkdirTemp("", "kelvin-")
	if err != nil {
		return nil, err
	}
	_, err = autoconfig.Request(o).Train(ctx, rows, scratch, replicas)
	if err := errors.Join(err, os.RemoveAll(scratch)); err != nil {
		return nil, err
	}
	return kelvin.Open(ctx, o.Dir, kelvin.Options{Energy: o.Energy, ContextEnergy: o.ContextEnergy, Loss: o.Loss, Kernel: o.Kernel})
}

// RunReplica returns at once, unless [Train] or runs.SpawnProcess has started this process: then it works as a replica, and exits. Call it
// at the start of main, after registering any kinds of your own.
func RunReplica() {
	launch.HasReplicaCommand.Store(true)
	version, spawned := os.LookupEnv(launch.VersionVariable)
	if !spawned || len(os.Args) < 2 || os.Args[1] != launch.ReplicaCommand {
		return
	}
	o := replica.Options{BuildOffer: runjob.Replicated, Version: version, Token: os.Getenv(api.TokenVariable)}
	flags := flag.NewFlagSet(launch.ReplicaCommand, flag.ContinueOnError)
	flags.StringVar(&o.URL, "coordinator", "", "URL of the coordinator's message server")
	flags.StringVar(&o.ID, "id", "", "name of this replica")
	flags.StringVar(&o.Trace, "trace", "", "file to which it appends its timeline")
	signal.Ignore(os.Interrupt) // Ctrl-C reaches all processes of a terminal, and the coordinator ends its replicas itself.
	err := flags.Parse(os.Args[2:])
	if err == nil {
		err = replica.Main(context.Background(), o)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(0)
}
