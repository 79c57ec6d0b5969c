package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/examples"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// demoSettings split the example into four shards, one for each replica.
var demoSettings = []string{"name=demo", "tempering.split=4"}

func newDemoCommand() *cobra.Command {
	var b backendFlags
	var out string
	var detail detailFlags
	var noUI bool
	cmd := &cobra.Command{
		Use:   "demo",
		Short: "Train eight Gaussians on four replicas, to see what it looks like",
		Long: `Train eight narrow Gaussians on a circle on four replicas in this process. Chains travel between the Gaussians on the hot
rungs of their ladder. You can watch this on a page in the browser, and the run's folder has a report.`,
		Example: "  coordinator demo\n  coordinator demo --set train.steps=500 --out runs/short-demo",
		Args:    console.NoArgs,
	}
	sets := console.AddSetFlag(cmd)
	cmd.Flags().StringVar(&out, "out", "", "the run's folder (default runs/demo, or with the next free number after it)")
	detail.add(cmd)
	cmd.Flags().BoolVar(&noUI, "no-ui", false, "open no page")
	b.add(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) (err error) {
		text, err := examples.Text("eight-gaussians")
		if err != nil {
			return err
		}
		cfg, err := recipes.Parse("demo.yaml", text, append(demoSettings, *sets...))
		if err != nil {
			return console.UsageError{Err: err}
		}
		if err := b.override(cfg); err != nil {
			return err
		}
		if out == "" {
			out = freeFolder("runs/" + cfg.Name)
		}
		stderr := cmd.ErrOrStderr()
		show, err := detail.show(stderr)
		if err != nil {
			return err
		}
		opts := runs.Options{Out: out, Command: append([]string{"coordinator", "demo"}, commandArgs(cmd, nil)...), Version: replica.Version(),
			Backend: b.options(stderr), Progress: stderr, Show: show, Replicas: 4, Spawn: runs.SpawnGoroutine}
		if !noUI {
			p, live, err := openTrainingPage(anyPort, out)
			if err != nil {
				return err
			}
			defer func() { err = errors.Join(err, p.Close()) }()
			opts.Page = live
			if err := console.Printf(stderr, "watch it at %s\n", p.Link()); err != nil {
				return err
			}
			if opts.Show.Terminal {
				console.Browse(p.Link())
			}
		}
		summary, err := runs.Train(cmd.Context(), cfg, opts)
		if err != nil {
			return err
		}
		if err := printSummary(cmd, summary); err != nil {
			return err
		}
		return console.Printf(cmd.OutOrStdout(), "see it again: %s\nnext: coordinator init, for an experiment of your own\n", runlog.CommandLine("coordinator", "ui", out))
	}
	return cmd
}

// freeFolder returns dir, or if it exists, the first free name with a number after it.
func freeFolder(dir string) string {
	free := dir
	for n := 2; ; n++ {
		if _, err := os.Lstat(free); errors.Is(err, fs.ErrNotExist) {
			return free
		}
		free = fmt.Sprintf("%s-%d", dir, n)
	}
}
