package cli

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func newLadderSetCommand() *cobra.Command {
	var from sourceFlags
	var to runs.Ladder
	var timeout time.Duration
	cmd := &cobra.Command{
		Use:   "set NAME | --run DIR",
		Short: "Continue with another number of rungs, or other β, from the last checkpoint",
		Long: `Continue from the last checkpoint with another number of rungs (--rungs) or with given β (--betas). Parameters, optimizer
and the chains of all remaining rungs are kept. --rungs chooses the β from the barrier that the training has measured, or by
the formula of tempering.ladder if that is one; an adaptive ladder continues to adapt. A new rung starts with copies of its
hotter neighbour's states. All columns are warming until one of their walkers has come from the reference to the target:
until then they are left out of the swap statistics and have no weight as negatives.

A run must not be training. When you resume it, use the same ladder, as its own experiment.yaml has it. An experiment in a
cluster is paused if it is running, and resumed after the change, even if that fails; --timeout limits the waiting for its
pause. Earlier checkpoints are deleted, since they have the old ladder. ` + "`coordinator checkpoint export`" + ` saves one beforehand.`,
		Example: `  coordinator ladder set --run runs/two-moons --rungs 8
  coordinator train runs/two-moons/experiment.yaml --out runs/two-moons --resume
  coordinator ladder set two-moons --betas 0,0.05,0.2,0.5,1`,
	}
	from.add(cmd, "")
	cmd.Flags().IntVar(&to.Rungs, "rungs", 0, "the number of rungs, at least 2")
	cmd.Flags().Float64SliceVar(&to.Betas, "betas", nil, "`β` of all rungs, separated by commas, hottest first, the last 1")
	cmd.Flags().Var(experiment.Duration(&timeout, 0), "timeout", "stop waiting for the pause after this time, with exit code 7 (default: never)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		switch {
		case cmd.Flags().Changed("rungs") == cmd.Flags().Changed("betas"):
			return console.UsageErrorf("want one of --rungs K and --betas β,…,1")
		case cmd.Flags().Changed("rungs") && to.Rungs < 2, cmd.Flags().Changed("betas") && len(to.Betas) < 2:
			return console.UsageErrorf("a ladder of %d rungs, want at least 2", max(to.Rungs, len(to.Betas)))
		case cmd.Flags().Changed("betas"):
			if _, err := tempering.LadderOf(to.Betas); err != nil {
				return console.FlagErrorf("--betas", "%w", err)
			}
		}
		if err := clustercmd.CheckTimeout(timeout, true); err != nil {
			return err
		}
		if from.run != "" && timeout > 0 {
			return console.FlagErrorf("--timeout", "is for an experiment's NAME, not for a run's folder")
		}
		if from.run != "" {
			_, cut, err := runs.SetLadder(from.run, to)
			if err != nil {
				return err
			}
			return console.Printf(cmd.OutOrStdout(), "%s is at step %d on %d rungs; `%s` continues\n", from.run, cut.Step, max(to.Rungs, len(to.Betas)),
				runlog.CommandLine("coordinator", "train", filepath.Join(from.run, "experiment.yaml"), "--out", from.run, "--resume"))
		}
		return from.cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			exp, err := atRest(ctx, c, args[0], timeout, func(exp api.Experiment) (api.Experiment, error) {
				return putLadder(ctx, c, exp, to)
			})
			if err != nil {
				return err
			}
			goesOn := "is to run"
			if exp.Desired != api.Run {
				goesOn = clustercmd.OpenCuts(c, exp.Name).HowToContinue()
			}
			return console.Printf(cmd.OutOrStdout(), "%s is at step %d on %d rungs, shards: %d; %s\n", exp.Name, exp.Step, max(to.Rungs, len(to.Betas)), exp.Shards, goesOn)
		})
	}
	return cmd
}

// resumes limits the time for resuming an experiment after the command was interrupted.
const resumes = 10 * time.Second

// atRest pauses an experiment, changes it, and resumes it if it was running before, even if the change failed.
func atRest(ctx context.Context, c *api.Client, name string, timeout time.Duration, change func(api.Experiment) (api.Experiment, error)) (exp api.Experiment, err error) {
	if exp, err = c.Experiment(ctx, name); err != nil {
		return exp, err
	}
	if api.Final(exp.Phase) || exp.Desired == api.Cancel {
		return exp, &api.Error{Code: api.Conflict, Message: fmt.Sprintf("%s is %s and was asked to %s", name, exp.Phase, exp.Desired), Next: "name one that is running or paused"}
	}
	if exp.Desired == api.Run {
		paused, asking := c.Patch(ctx, name, api.Patch{Desired: api.Pause}, 0)
		if asking != nil && ctx.Err() == nil {
			return exp, asking
		}
		defer func() {
			if api.Final(exp.Phase) { // it ended before it could pause
				return
			}
			ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), resumes)
			defer cancel()
			if now, unknown := c.Experiment(ctx, name); unknown == nil && now.Desired == api.Cancel { // by someone else, meanwhile
				return
			}
			on, failed := c.Patch(ctx, name, api.Patch{Desired: api.Run}, 0)
			if failed != nil {
				err = errors.Join(err, fmt.Errorf("it stays paused: %w", failed))
			} else if err == nil {
				exp = on
			}
		}()
		if asking != nil { // interrupted: it may still pause
			return exp, asking
		}
		exp = paused
	}
	if exp, err = clustercmd.WaitUntil(ctx, c, name, api.Paused, timeout, func(e api.Experiment) bool {
		return e.Phase == api.Paused && e.LiveReplicas == 0 // leases that end change the version too
	}); err != nil {
		return exp, err
	}
	if exp, err = c.Experiment(ctx, name); err != nil { // with its YAML
		return exp, err
	}
	return change(exp)
}

// putLadder gives a paused experiment and its last cut another ladder.
func putLadder(ctx context.Context, c *api.Client, exp api.Experiment, to runs.Ladder) (api.Experiment, error) {
	src := clustercmd.OpenCuts(c, exp.Name)
	cfg, err := src.Parse(exp)
	if err != nil {
		return exp, err
	}
	cut, err := src.Load(ctx, last)
	if err != nil {
		return exp, err
	}
	next, changed, err := runs.Reladder(cfg, cut, to)
	if err != nil {
		return exp, err
	}
	put, err := src.Upload(ctx, changed)
	if err != nil {
		return exp, err
	}
	text, err := experiment.Marshal(next)
	if err != nil {
		return exp, err
	}
	return c.PutLadder(ctx, exp.Name, api.PutLadder{YAML: string(text), Manifest: put.Manifest, Parts: put.Parts, Conservation: put.Conservation}, exp.Version)
}

// ladderLines explains how to give a run the number of rungs that a round has or suggests; empty if the run has about as many.
func ladderLines(run string, rungs int, r *tempering.Round) []string {
	want := len(r.Betas)
	if want == rungs {
		want = r.SuggestedRungs
	}
	if run == "" || r.Path == tempering.PathTrajectory || want < 2 || float64(want) <= 1.25*float64(rungs) && float64(want) >= 0.6*float64(rungs) {
		return nil
	}
	return []string{fmt.Sprintf("`%s` continues its training with that number", runlog.CommandLine("coordinator", "ladder", "set", "--run", run, "--rungs", strconv.Itoa(want)))}
}
