package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func newCutCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "checkpoint",
		Aliases: []string{"cut", "checkpoints"},
		Short:   "List, verify, export, restore and delete the checkpoints of a run or an experiment; also called cut",
		Long: `A checkpoint, also called cut, is a consistent snapshot of a training run: parameters, optimizer, every chain, the replay buffer
and the ladder. These commands use the checkpoints of a run's folder (--run) or of an experiment in a cluster (NAME).`,
	}
	cmd.AddCommand(newCutListCommand(), newCutVerifyCommand(), newCutExportCommand(), newCutRestoreCommand(), newCutRemoveCommand())
	return cmd
}

func newCutListCommand() *cobra.Command {
	var from sourceFlags
	var out console.OutputFlag
	cmd := &cobra.Command{
		Use: "ls NAME | --run DIR", Aliases: []string{"list"}, Short: "List the checkpoints, oldest first",
		Example: "  coordinator checkpoint ls --run runs/two-moons\n  coordinator checkpoint ls two-moons -o jsonpath='{.items[*].step}'",
	}
	from.add(cmd, "")
	out.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		src, done, err := from.open(args)
		if err != nil {
			return err
		}
		defer done()
		cuts, err := src.List(cmd.Context())
		if err != nil {
			return err
		}
		var list any = api.List[api.Cut]{Meta: api.Kind("CutList"), Items: clustercmd.MergeKept(cuts)}
		if from.run != "" {
			list = runCuts(cuts)
		}
		return out.Print(cmd.OutOrStdout(), list, clustercmd.CutSheet(cuts))
	}
	return cmd
}

// runCut has what is known about a cut in a run's folder without reading it.
type runCut struct {
	Step     uint64     `json:"step"`
	At       time.Time  `json:"at"`
	Bytes    uint64     `json:"bytes"`
	Manifest string     `json:"manifest"`
	Parts    []api.Part `json:"parts"`
}

type runCutList struct {
	api.Meta
	Items []runCut `json:"items"`
}

func runCuts(cuts []api.Cut) runCutList {
	list := runCutList{api.Kind("RunCutList"), []runCut{}}
	for _, c := range cuts {
		list.Items = append(list.Items, runCut{c.Step, c.At, c.Bytes, c.Manifest, c.Parts})
	}
	return list
}

// verdict is the result of verifying a cut.
type verdict struct {
	Step         int               `json:"step"`
	Digest       string            `json:"digest,omitempty"`
	Whole        bool              `json:"whole"`
	Problem      string            `json:"problem,omitempty"`
	Conservation *api.Conservation `json:"conservation,omitempty"`
}

func newCutVerifyCommand() *cobra.Command {
	var from sourceFlags
	var out console.OutputFlag
	cmd := &cobra.Command{
		Use:   "verify NAME | --run DIR",
		Short: "Check the hashes and the consistency of a checkpoint",
		Long: `Read all checkpoints, or the one given by --cut, and check the hashes of all files, that every ladder has each walker once,
and that the replay buffer is complete. The exit code is 1 if all checkpoints are damaged, and 8 if only some are.`,
		Example: "  coordinator checkpoint verify --run runs/two-moons\n  coordinator checkpoint verify two-moons --cut last",
	}
	from.add(cmd, "to verify, or last (default: all)")
	cmd.Flags().Lookup("cut").DefValue = ""
	out.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		step, err := from.step()
		if err != nil {
			return err
		}
		src, done, err := from.open(args)
		if err != nil {
			return err
		}
		defer done()
		var verdicts []verdict
		if cmd.Flags().Changed("cut") {
			verdicts, err = verify(cmd.Context(), src, []int{step})
		} else {
			verdicts, err = verifyAll(cmd.Context(), src)
		}
		if err != nil {
			return err
		}
		list := struct {
			api.Meta
			Items []verdict `json:"items"`
		}{api.Kind("CutVerdictList"), verdicts}
		if err := out.Print(cmd.OutOrStdout(), list, verdictSheet(verdicts)); err != nil {
			return err
		}
		return allWhole(verdicts)
	}
	return cmd
}

// verifyAll is [verify] for all cuts, except those that a running training replaces meanwhile.
func verifyAll(ctx context.Context, src remote.CutSource) (all []verdict, err error) {
	steps, err := allSteps(ctx, src)
	if err != nil {
		return nil, err
	}
	for _, step := range steps {
		one, err := verify(ctx, src, []int{step})
		if err != nil || !one[0].Whole {
			if left, listing := allSteps(ctx, src); listing == nil && !slices.Contains(left, step) {
				continue
			}
		}
		if err != nil {
			return nil, err
		}
		all = append(all, one...)
	}
	if all == nil {
		return verify(ctx, src, []int{remote.LastCut})
	}
	return all, nil
}

func allSteps(ctx context.Context, src remote.CutSource) ([]int, error) {
	cuts, err := src.List(ctx)
	if err != nil {
		return nil, err
	}
	var steps []int
	for _, c := range cuts {
		if !c.Refused && !slices.Contains(steps, int(c.Step)) {
			steps = append(steps, int(c.Step))
		}
	}
	if len(steps) == 0 {
		return nil, &api.Error{Code: api.NotFound, Message: src.Name() + ": no checkpoint"}
	}
	return steps, nil
}

// verify reads and checks cuts. It only returns an error if they cannot be accessed; damage is in the verdicts.
func verify(ctx context.Context, src remote.CutSource, steps []int) ([]verdict, error) {
	var out []verdict
	for _, step := range steps {
		v := verdict{Step: step}
		cut, err := src.Load(ctx, step)
		_, refused := errors.AsType[*api.Error](err)
		_, damaged := errors.AsType[remote.DamageError](err)
		if refused && !damaged || ctx.Err() != nil || errors.Is(err, checkpoint.ErrNoCut) {
			return nil, err
		}
		if err == nil {
			v.Step, v.Digest = cut.Step, cut.Digest
			c, broken := runs.CheckCut(cut)
			if err = broken; err == nil {
				sums := remote.Conservation(c)
				v.Conservation, v.Whole = &sums, true
			}
		}
		if err != nil {
			v.Problem = err.Error()
		}
		out = append(out, v)
	}
	return out, nil
}

func verdictSheet(verdicts []verdict) func() *console.Sheet {
	return func() *console.Sheet {
		s := &console.Sheet{Header: []string{"step", "verdict", "ladders", "walkers", "digest"}}
		for _, v := range verdicts {
			if !v.Whole {
				s.Row(v.Step, v.Problem, "–", "–", console.OrDash(fmt.Sprintf("%.12s", v.Digest)))
				continue
			}
			s.Row(v.Step, "whole", v.Conservation.Ladders, v.Conservation.Labels, fmt.Sprintf("%.12s", v.Digest))
		}
		return s
	}
}

// allWhole returns an error unless all cuts are complete.
func allWhole(verdicts []verdict) error {
	bad := 0
	for _, v := range verdicts {
		if !v.Whole {
			bad++
		}
	}
	switch bad {
	case 0:
		return nil
	case len(verdicts):
		return fmt.Errorf("no checkpoint is whole, of %d", bad)
	}
	return console.PartialError{Err: fmt.Errorf("%d of %d checkpoints are damaged", bad, len(verdicts))}
}

func newCutExportCommand() *cobra.Command {
	var from sourceFlags
	var out string
	cmd := &cobra.Command{
		Use:   "export NAME | --run DIR",
		Short: "Verify a checkpoint and write it to a folder",
		Long: `Verify a checkpoint and write it to a new folder in --out, named by its step. It consists of safetensors files and a
manifest.json. ` + "`coordinator checkpoint restore --from`" + ` restores it.`,
		Example: "  coordinator checkpoint export two-moons --out kept\n  coordinator checkpoint export --run runs/two-moons --cut 300 --out kept",
	}
	from.add(cmd, "to export")
	cmd.Flags().StringVar(&out, "out", "", "the `folder`, in which others may be already")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if out == "" {
			return console.FlagErrorf("--out", "missing, give a folder for the checkpoint")
		}
		if err := console.CheckFolderName("--out", out); err != nil {
			return err
		}
		cut, _, done, err := from.load(cmd, args)
		if err != nil {
			return err
		}
		defer done()
		digest, err := (checkpoint.Store{Dir: out}).Save(*cut)
		if err != nil {
			return err
		}
		return console.Printf(cmd.OutOrStdout(), "checkpoint of step %d, digest %s → %s\n", cut.Step, digest, out)
	}
	return cmd
}

// load reads the cut of --cut, and returns its source.
func (f *sourceFlags) load(cmd *cobra.Command, args []string) (*checkpoint.Cut, remote.CutSource, func(), error) {
	step, err := f.step()
	if err != nil {
		return nil, nil, nil, err
	}
	src, done, err := f.open(args)
	if err != nil {
		return nil, nil, nil, err
	}
	cut, err := src.Load(cmd.Context(), step)
	if err != nil {
		done()
		return nil, nil, nil, err
	}
	return cut, src, done, nil
}

func newCutRestoreCommand() *cobra.Command {
	var from sourceFlags
	var dir string
	var yes bool
	cmd := &cobra.Command{
		Use:   "restore NAME | --run DIR",
		Short: "Go back to an older checkpoint, or restore an exported one",
		Long: `Go back to an older checkpoint, or restore one that ` + "`coordinator checkpoint export`" + ` has written (--from). It is verified first.
Newer checkpoints are deleted, which you must confirm with --yes. A run must not be training, and an experiment must be
paused (` + "`coordinator pause NAME --wait`" + `).`,
		Example: `  coordinator checkpoint restore --run runs/two-moons --cut 300 --yes
  coordinator pause two-moons --wait && coordinator checkpoint restore two-moons --from kept --yes && coordinator resume two-moons`,
	}
	from.add(cmd, "to go back to")
	cmd.Flags().StringVar(&dir, "from", "", "`folder` that cut export wrote; with --cut the step in it, else its last")
	cmd.Flags().BoolVar(&yes, "yes", false, "delete newer checkpoints")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		step, err := from.step()
		if err != nil {
			return err
		}
		if dir == "" && !cmd.Flags().Changed("cut") {
			return console.FlagErrorf("--cut", "missing, want the step to go back to, or --from DIR")
		}
		src, done, err := from.open(args)
		if err != nil {
			return err
		}
		defer done()
		return restoreCut(cmd.Context(), cmd.OutOrStdout(), src, step, dir, yes)
	}
	return cmd
}

func restoreCut(ctx context.Context, w io.Writer, src remote.CutSource, step int, dir string, yes bool) error {
	load := src.Load
	if dir != "" {
		load = remote.FolderCuts{Dir: dir, Store: checkpoint.Store{Dir: dir}}.Load
	}
	cut, err := load(ctx, step)
	if err != nil {
		return err
	}
	if _, err := runs.CheckCut(cut); err != nil {
		return err
	}
	version, err := src.Version(ctx) // before the list, on which the user decides
	if err != nil {
		return err
	}
	there, err := src.List(ctx)
	if err != nil {
		return err
	}
	wasKept := slices.ContainsFunc(there, func(c api.Cut) bool { return c.Kept && int(c.Step) == cut.Step })
	there = slices.DeleteFunc(there, func(c api.Cut) bool { return c.Kept }) // These stay.
	// The ladder of a kept checkpoint may have been changed since.
	if dir != "" || wasKept {
		for i := len(there) - 1; i >= 0; i-- { // the newest complete cut shows which training this is
			present, err := src.Load(ctx, int(there[i].Step))
			if err != nil {
				continue
			}
			if err := cuts.SameTraining(cut, present); err != nil {
				return fmt.Errorf("the checkpoint in %s is not of this training: %w", cmp.Or(dir, src.Name()), err)
			}
			break
		}
	}
	var dropped []string
	for _, c := range there {
		if int(c.Step) > cut.Step || int(c.Step) == cut.Step && dir != "" {
			dropped = append(dropped, fmt.Sprint(c.Step))
		}
	}
	if len(dropped) > 0 && !yes {
		return console.UsageErrorf("restoring the checkpoint of step %d deletes %s of step %s: confirm with --yes",
			cut.Step, console.Plural(len(dropped), "the checkpoint"), strings.Join(dropped, ", "))
	}
	if err := src.Replace(ctx, cut, version); err != nil {
		return err
	}
	return console.Printf(w, "%s is at step %d; %s\n", src.Name(), cut.Step, src.HowToContinue())
}

func newCutRemoveCommand() *cobra.Command {
	var from sourceFlags
	cmd := &cobra.Command{
		Use: "rm NAME --cut STEP", Aliases: []string{"delete"},
		Short: "Delete a result or a checkpoint that an experiment keeps from before a change",
		Long: `Delete a result or a checkpoint that an experiment keeps from before a change of its settings, so that it no longer counts
towards the quota. ` + "`coordinator checkpoint ls`" + ` marks them. The last checkpoints stay. A run's folder has such copies in
results/, which you can remove like any folder.`,
		Example: "  coordinator checkpoint rm two-moons --cut 300",
		Args:    clustercmd.ExactlyOneName, ValidArgsFunction: from.cluster.Complete,
	}
	cmd.Flags().StringVar(&from.cut, "cut", "", "`step` of the checkpoint to delete")
	from.cluster.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		step, err := from.step()
		if err != nil || step == last {
			return console.FlagErrorf("--cut", "%q, want a step that `coordinator checkpoint ls %s` marks as kept from before a change", from.cut, args[0])
		}
		return from.cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			if err := c.DeleteCut(ctx, args[0], uint64(step), 0); err != nil {
				return err
			}
			return console.Printf(cmd.OutOrStdout(), "%s no longer keeps step %d from before a change\n", args[0], step)
		})
	}
	return cmd
}
