package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/internal/runs"
)

// last stands for the step of the newest cut.
const last = remote.LastCut

// sourceFlags are the flags that select where cuts are: in a run's folder, or at the coordinators.
type sourceFlags struct {
	run     string
	cut     string
	cluster clustercmd.Flags
}

// add adds the flags. use describes --cut; with "" there is no such flag.
func (f *sourceFlags) add(cmd *cobra.Command, use string) {
	cmd.Flags().StringVar(&f.run, "run", "", "the `folder` of a run, instead of an experiment's name")
	f.cut = "last"
	if use != "" {
		cmd.Flags().StringVar(&f.cut, "cut", "last", "`step` of the checkpoint "+use)
	}
	f.cluster.Add(cmd)
	cmd.Args = f.args
	cmd.ValidArgsFunction = f.cluster.Complete
}

func (f *sourceFlags) args(cmd *cobra.Command, args []string) error {
	switch {
	case len(args) > 1:
		return console.UsageErrorf("%d names, want one: %s", len(args), cmd.UseLine())
	case (len(args) == 1) == (f.run != ""):
		return console.UsageErrorf("want one of an experiment's NAME and --run DIR: %s", cmd.UseLine())
	case f.run != "" && f.cluster.Named():
		return console.FlagErrorf("--run", "a folder of this machine, leave out --server and --context")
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
		return 0, console.FlagErrorf("--cut", "%q, want the step of a checkpoint, or last", f.cut)
	}
	return step, nil
}

// open returns the source for a command; close frees it.
func (f *sourceFlags) open(args []string) (_ remote.CutSource, close func(), _ error) {
	if f.run != "" {
		store, err := runs.RunCuts(f.run)
		return remote.FolderCuts{Dir: f.run, Store: store}, func() {}, err
	}
	c, err := f.cluster.Open()
	if err != nil {
		return nil, nil, err
	}
	return clustercmd.OpenCuts(c, args[0]), c.Close, nil
}
