package cli

import (
	"context"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/terminal"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// last stands for the step of the newest cut.
const last = remote.LastCut

// sourceFlags are the flags that select where cuts are: in a run's folder, or at the coordinators.
type sourceFlags struct {
	run     string
	cut     string
	cluster clusterFlags
}

// add adds the flags. use describes --cut; with "" there is no such flag.
func (f *sourceFlags) add(cmd *cobra.Command, use string) {
	cmd.Flags().StringVar(&f.run, "run", "", "the `folder` of a run, instead of an experiment's name")
	f.cut = "last"
	if use != "" {
		cmd.Flags().StringVar(&f.cut, "cut", "last", "`step` of the checkpoint "+use)
	}
	f.cluster.add(cmd)
	cmd.Args = f.args
	cmd.ValidArgsFunction = f.cluster.complete
}

func (f *sourceFlags) args(cmd *cobra.Command, args []string) error {
	switch {
	case len(args) > 1:
		return usageErrorf("%d names, want one: %s", len(args), cmd.UseLine())
	case (len(args) == 1) == (f.run != ""):
		return usageErrorf("want one of an experiment's NAME and --run DIR: %s", cmd.UseLine())
	case f.run != "" && f.cluster.named():
		return flagErrorf("--run", "a folder of this machine, leave out --server and --context")
	}
	return nil
}

// step returns the step in --cut.
func (f *sourceFlags) step() (int, error) {
	if f.cut == "last" {
		return last, nil
	}
	var step int
	if n, err := fmt.Sscanf(f.cut, "%d", &step); n != 1 || err != nil || step < 0 || fmt.Sprint(step) != f.cut {
		return 0, flagErrorf("--cut", "%q, want the step of a checkpoint, or last", f.cut)
	}
	return step, nil
}

// open returns the source for a command; close frees it.
func (f *sourceFlags) open(args []string) (_ remote.CutSource, close func(), _ error) {
	if f.run != "" {
		store, err := runs.RunCuts(f.run)
		return remote.FolderCuts{Dir: f.run, Store: store}, func() {}, err
	}
	c, err := f.cluster.open()
	if err != nil {
		return nil, nil, err
	}
	return clusterSource(c, args[0]), c.Close, nil
}

// clusterSource returns the checkpoints of an experiment in a cluster. Missing data only cause a note, since the weights do not need them.
func clusterSource(c *api.Client, name string) remote.ClusterCuts {
	stderr := terminal.Guard(os.Stderr)
	return remote.ClusterCuts{Client: c, Experiment: name, PlaceData: func(ctx context.Context, cfg *experiment.Config) error {
		if _, err := remote.PlaceData(ctx, c, cfg, stderr); err != nil {
			return printf(stderr, "note: without its data: %v\n", err)
		}
		return nil
	}}
}
