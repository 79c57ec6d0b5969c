package clustercmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func newSubmitCommand(readSampling SamplingReader) *cobra.Command {
	var cluster Flags
	var out console.OutputFlag
	s := Submission{pool: &cluster}
	var file string
	cmd := &cobra.Command{
		Use:   "submit FILE | -- sample FLAGS",
		Short: "Submit an experiment to the coordinators",
		Long: `Submit an experiment to a cluster. Its replicas train it as soon as enough of them are free. The file is checked both here
and by the coordinators; - is the standard input. The data are uploaded to the coordinators, and each replica downloads them
once. With --dir nothing is uploaded, and replicas read the data in that folder, for example on a shared file system.
Defaults follow the data, so there is a warning if this machine cannot read them too.

After the last step the replicas evaluate the model. The command describe shows the result, and export fetches the report.

Instead of a file, -- and a sample command submit a sampling: of an energy with --model or --energy, or of a completed
experiment with --run NAME. It gets one replica unless --replicas asks for more. The command export fetches its samples.

--wait waits until the experiment runs or is completed. Ctrl-C stops the waiting, not the experiment.`,
		Example: `  coordinator submit two-moons.yaml --replicas 4
  coordinator submit two-moons.yaml --set seed=8 --name two-moons-8 --wait=completed --timeout 2h
  coordinator submit --dry-run -f - < two-moons.yaml
  coordinator submit --replicas 4 -- sample --model posterior.mlir --ess 4000
  coordinator submit --replicas 4 -- sample --run two-moons --samples 50000`,
		Args: func(cmd *cobra.Command, args []string) error {
			if submitsSampling(cmd, args) {
				return console.RefuseFlags(cmd, onlyForTraining, "file", "set", "dir", "params", "gpus-per-machine", console.LinkSpeedName)
			}
			if len(args) > 1 || (len(args) == 1) == (file != "") {
				return console.UsageErrorf("want one FILE, or -f FILE: %s", cmd.UseLine())
			}
			return nil
		},
	}
	sets := console.AddSetFlag(cmd)
	f := cmd.Flags()
	f.StringVarP(&file, "file", "f", "", "the experiment's `file`, instead of the argument; - is the standard input")
	s.add(cmd, "on the replicas", "check everything and submit nothing")
	f.Uint32Var(&s.Replicas, "replicas", 0, "replicas at most; an experiment that sets no shards gets up to as many (default: one for each shard)")
	f.StringVar(&s.params, "params", "", "safetensors `file` with the first weights, instead of train.params")
	console.AddCardsFlag(cmd, &s.cards, "as in the pool")
	s.link.Add(cmd, console.LinkSpeedForLayout)
	s.loading.AddChooseKeys(cmd)
	job := f.String(compareFlag, "", "for the Python package: print how the experiment differs from the one of this name, and submit nothing")
	f.Lookup(compareFlag).Hidden = true
	console.AddEvents(cmd)
	f.Lookup("events").Hidden = true // for the Python package, which turns the notes into warnings
	cluster.Add(cmd)
	out.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if len(args) == 1 {
			file = args[0]
		}
		if *job != "" {
			return s.compareWithJob(cmd, &cluster, *job, file, *sets)
		}
		var err error
		if submitsSampling(cmd, args) {
			err = readSampling(&s, cmd, args[1:])
		} else {
			err = s.read(cmd, file, *sets)
		}
		if err != nil {
			return err
		}
		if err := s.CheckData(cmd); err != nil {
			return err
		}
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			if s.Complete != nil {
				if err := s.Complete(ctx, c); err != nil {
					return err
				}
			}
			exp, err := s.Send(ctx, c)
			if err != nil {
				return err
			}
			return s.follow(ctx, cmd, c, out, exp)
		})
	}
	return cmd
}

// readExperiment reads an experiment from a file or, for -, from the standard input.
func readExperiment(cmd *cobra.Command, l console.Loading, file string, sets []string) (*experiment.Config, error) {
	if file != "-" {
		cfg, _, err := l.Load(cmd, file, sets)
		return cfg, err
	}
	text, err := io.ReadAll(io.LimitReader(cmd.InOrStdin(), 1<<20))
	if err != nil {
		return nil, fmt.Errorf("standard input: %w", err)
	}
	dir, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	parse := recipes.ParseLocal
	if l.Submitted != nil {
		parse = l.Submitted.Parse
	}
	cfg, err := parse(filepath.Join(dir, "standard input"), text, sets)
	if err != nil {
		return nil, console.UsageError{Err: err}
	}
	return cfg, console.PrintExperimentNotes(cmd, cfg)
}

// CheckTimeout refuses a --timeout that is negative, or is given to a command that does not wait.
func CheckTimeout(timeout time.Duration, waits bool) error {
	switch {
	case timeout < 0:
		return console.FlagErrorf("--timeout", "%v, want more than 0", timeout)
	case timeout > 0 && !waits:
		return console.FlagErrorf("--timeout", "ends a waiting, use --wait with it")
	}
	return nil
}

// say prints progress, to standard error if programs read the output.
func say(cmd *cobra.Command, out console.OutputFlag, format string, args ...any) error {
	w := cmd.ErrOrStderr()
	if out.Format == "table" || out.Format == "wide" {
		w = cmd.OutOrStdout()
	}
	return console.Printf(w, format, args...)
}

// WaitPhase waits until an experiment is in a phase; timeout 0 means no limit. It returns an error if the experiment ends in another phase.
func WaitPhase(ctx context.Context, c *api.Client, name, phase string, timeout time.Duration) (api.Experiment, error) {
	return WaitUntil(ctx, c, name, phase, timeout, func(e api.Experiment) bool { return e.Phase == phase })
}

// waitEnd waits until an experiment is as wanted or has ended, 0 means no limit. what describes the wanted state in messages. If the
// experiment is held, that is an error, since only a user can continue it.
func waitEnd(ctx context.Context, c *api.Client, name, what string, timeout time.Duration, wanted func(api.Experiment) bool) (api.Experiment, error) {
	if timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, timeout, waitError{name, what, timeout})
		defer cancel()
	}
	held := func(e api.Experiment) bool { return e.Held && what != api.Paused }
	exp, err := c.Wait(ctx, name, func(e api.Experiment) bool { return wanted(e) || api.Final(e.Phase) || held(e) })
	if err == nil && held(exp) {
		return exp, fmt.Errorf("%s is %s", name, exp.Message)
	}
	var late waitError
	if errors.As(err, &late) {
		err = &api.Error{Code: api.Timeout, Message: late.Error(), Next: "see `coordinator describe experiment " + name + "`"}
	}
	return exp, err
}

// WaitUntil is WaitPhase with a further condition on the experiment.
func WaitUntil(ctx context.Context, c *api.Client, name, phase string, timeout time.Duration, wanted func(api.Experiment) bool) (api.Experiment, error) {
	exp, err := waitEnd(ctx, c, name, phase, timeout, wanted)
	if err != nil {
		return exp, err
	}
	// If it was running and has ended already, the wait was successful too.
	if exp.Phase != phase && !(phase == api.Running && exp.Phase == api.Completed) {
		text := fmt.Sprintf("%s is %s, and will not be %s", name, exp.Phase, phase)
		if exp.Message != "" {
			text += ": " + exp.Message
		}
		return exp, fmt.Errorf("%s; see `coordinator describe experiment %s`", text, name)
	}
	return exp, nil
}

// waitError is returned if the wait took too long.
type waitError struct {
	name, phase string
	after       time.Duration
}

func (e waitError) Error() string {
	return fmt.Sprintf("%s is not %s after %v", e.name, e.phase, e.after)
}

func (e waitError) Is(target error) bool { return target == context.DeadlineExceeded }

// phases that can be waited for.
func phases() []string {
	return []string{api.Queued, api.Waiting, api.Running, api.Paused, api.Completed, api.Cancelled, api.Failed, api.Inconsistent, api.Degraded}
}

func newWaitCommand() *cobra.Command {
	var cluster Flags
	var phase string
	var timeout time.Duration
	cmd := &cobra.Command{
		Use:   "wait NAME",
		Short: "Wait until an experiment is in a phase",
		Long: `Wait until an experiment is in a phase. The exit code is 1 if it ends in another phase or is held, and 7 after --timeout. The
phases are ` + console.OneOf(phases()) + `.`,
		Example: "  coordinator wait two-moons --for completed --timeout 1h",
		Args:    ExactlyOneName, ValidArgsFunction: cluster.Complete,
	}
	cluster.Add(cmd)
	cmd.Flags().StringVar(&phase, "for", api.Completed, "the `phase`")
	cmd.Flags().Var(experiment.Duration(&timeout, 0), "timeout", "give up after this time (default: never)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if !slices.Contains(phases(), phase) {
			return console.FlagErrorf("--for", "%q, want %s", phase, console.OneOf(phases()))
		}
		if err := CheckTimeout(timeout, true); err != nil {
			return err
		}
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			exp, err := WaitPhase(ctx, c, args[0], phase, timeout)
			if err != nil {
				return err
			}
			return console.Printf(cmd.OutOrStdout(), "%s is %s, step %s\n", exp.Name, exp.Phase, stepOf(exp))
		})
	}
	return cmd
}

// newDesiredCommand is pause, resume or cancel.
func newDesiredCommand(verb, desired, phase, short, long string) *cobra.Command {
	var cluster Flags
	var labels selector
	var wait bool
	var timeout time.Duration
	cmd := &cobra.Command{
		Use: verb + " [NAME…]", Short: short, Long: long + "\n" + patterned,
		Example: fmt.Sprintf("  coordinator %s two-moons --wait --timeout 1m\n  coordinator %s 'ada-*'\n  coordinator %s -l kind=toy", verb, verb, verb),
		Args:    labels.names, ValidArgsFunction: cluster.Complete,
	}
	cluster.Add(cmd)
	labels.add(cmd)
	addWaitFlags(cmd, &wait, &timeout, "wait until it is "+phase)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := CheckTimeout(timeout, wait); err != nil {
			return err
		}
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			names, err := labels.matching(ctx, c, args, func(e api.Experiment) bool {
				return !api.Final(e.Phase) && e.Desired != api.Cancel && e.Desired != desired
			})
			if err != nil {
				return err
			}
			sets, _ := cmd.Flags().GetStringArray("set") // Only resume has the flag, see withLocalResume.
			asked, refused := map[string]api.Experiment{}, map[string]error{}
			for _, name := range names { // request all of them before waiting for any
				if len(sets) > 0 {
					asked[name], refused[name] = resumeWith(ctx, c, name, sets, timeout)
					continue
				}
				asked[name], refused[name] = c.Patch(ctx, name, api.Patch{Desired: desired}, 0)
			}
			outcome := together(names, func(name string) (api.Experiment, error) {
				if refused[name] == nil && desired == api.Run && asked[name].Phase == api.Completed {
					return asked[name], errCompleted(name)
				}
				if refused[name] != nil || !wait {
					return asked[name], refused[name]
				}
				return WaitPhase(ctx, c, name, phase, timeout)
			})
			return Each(names, func(name string) error {
				exp, err := outcome(name)
				if err != nil {
					return err
				}
				return console.Printf(cmd.OutOrStdout(), "%s is %s, and was asked to %s\n", exp.Name, exp.Phase, exp.Desired)
			})
		})
	}
	return cmd
}

// errCompleted returns the error for resuming a completed experiment without a new setting, which would do nothing.
func errCompleted(name string) error {
	return &api.Error{Code: api.Conflict, Message: name + " is completed, and no setting changes",
		Next: "`coordinator export " + name + "` fetches it, and a training continues with --set and more train.steps or train.max_time"}
}

// resumeWith continues a training with other settings. Its earlier replicas must have left, which takes a moment after it has stopped.
func resumeWith(ctx context.Context, c *api.Client, name string, sets []string, timeout time.Duration) (api.Experiment, error) {
	if timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, timeout, waitError{name, "stopped", timeout})
		defer cancel()
	}
	exp, err := c.Wait(ctx, name, func(e api.Experiment) bool {
		if e.Phase == api.Paused || api.Final(e.Phase) {
			return e.LiveReplicas == 0 || e.Phase == api.Paused && e.Desired == api.Run
		}
		return e.Desired == api.Run // The coordinators then refuse it.
	})
	if err != nil {
		return exp, err
	}
	// The coordinators report what does not parse, but build no model.
	if cfg, err := recipes.Parse(filepath.Join(exp.Dir, model.ExperimentFile), []byte(exp.YAML), sets); err == nil {
		if err := remote.CheckToy(cfg); err != nil {
			return exp, api.Errorf(api.Invalid, "%v", err)
		}
	}
	return c.Patch(ctx, name, api.Patch{Desired: api.Run, Set: &sets}, 0)
}

func addWaitFlags(cmd *cobra.Command, wait *bool, timeout *time.Duration, use string) {
	cmd.Flags().BoolVar(wait, "wait", false, use)
	cmd.Flags().Var(experiment.Duration(timeout, 0), "timeout", "stop waiting after this time, with exit code 7 (default: never)")
}

func newPauseCommand() *cobra.Command {
	return newDesiredCommand("pause", api.Pause, api.Paused, "Pause an experiment, until resume continues it",
		"Pause an experiment after a checkpoint. Its replicas are free for others until it is resumed. On Kubernetes, the controller\nends the pods of its Job.")
}

// NewResumeCommand returns resume for the experiments of a cluster.
func NewResumeCommand() *cobra.Command {
	return newDesiredCommand("resume", api.Run, api.Running, "Continue a paused experiment",
		"Continue a paused or held experiment from its last checkpoint, as if it had never been paused. A failed or cancelled one\n"+
			"continues from there too, if you give its name. After a time limit, first raise that with `coordinator scale`.\n\n"+
			"With --set, a training that is paused or has ended continues with other settings, such as more train.steps or train.max_time,\n"+
			"and is evaluated again. The same keys may change as with train --resume. Pause a running one first. The result of a completed\n"+
			"one is kept: `coordinator export --cut STEP` fetches it.")
}

func newCancelCommand() *cobra.Command {
	return newDesiredCommand("cancel", api.Cancel, api.Cancelled, "Cancel an experiment",
		"Cancel an experiment after a last checkpoint. `coordinator resume NAME` continues it, and `coordinator delete` deletes it.")
}

func newDeleteCommand() *cobra.Command {
	var cluster Flags
	var labels selector
	var wait bool
	var timeout time.Duration
	cmd := &cobra.Command{
		Use:   "delete [NAME…]",
		Short: "Delete an experiment that has ended, with its checkpoints",
		Long: `Delete an experiment that has ended, with its checkpoints. If it has not ended, the exit code is 4: cancel it first, or wait
for its end with --wait. ` + patterned,
		Example: "  coordinator export two-moons --out runs/two-moons && coordinator delete two-moons\n  coordinator delete 'trial-*'",
		Args:    labels.names, ValidArgsFunction: cluster.Complete,
	}
	cluster.Add(cmd)
	labels.add(cmd)
	addWaitFlags(cmd, &wait, &timeout, "wait until it has ended by itself, and then delete it")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := CheckTimeout(timeout, wait); err != nil {
			return err
		}
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			names, err := labels.matching(ctx, c, args, func(e api.Experiment) bool { return wait || api.Final(e.Phase) })
			if err != nil {
				return err
			}
			ended := together(names, func(name string) (exp api.Experiment, err error) {
				if wait {
					exp, err = waitEnd(ctx, c, name, "at its end", timeout, func(api.Experiment) bool { return false })
				}
				return exp, err
			})
			return Each(names, func(name string) error {
				if _, err := ended(name); err != nil {
					return err
				}
				if err := c.Delete(ctx, name, 0); err != nil {
					return err
				}
				return console.Printf(cmd.OutOrStdout(), "%s is deleted\n", name)
			})
		})
	}
	return cmd
}

func newScaleCommand() *cobra.Command {
	var cluster Flags
	var replicas uint32
	var priority int32
	var limit, keep time.Duration
	cmd := &cobra.Command{
		Use:   "scale NAME",
		Short: "Change how many replicas an experiment may have, its priority, or its time",
		Long: `Change the largest number of replicas of an experiment (0 for as many as it has shards), its priority, its time limit, or
how long it is kept after its end. Shards move to other replicas at a new checkpoint, so no step is repeated, and the
results do not change. You can change --keep and --time-limit even after the experiment has ended.`,
		Example: "  coordinator scale two-moons --replicas 8\n  coordinator scale two-moons --priority 10\n  coordinator scale two-moons --keep 90d",
		Args:    ExactlyOneName, ValidArgsFunction: cluster.Complete,
	}
	cluster.Add(cmd)
	cmd.Flags().Uint32Var(&replicas, "replicas", 0, "replicas at most; 0: as many as there are shards")
	cmd.Flags().Int32Var(&priority, "priority", 0, "higher priorities start first")
	cmd.Flags().Var(experiment.Duration(&limit, 0), "time-limit", "how long it may work; 0: for ever")
	cmd.Flags().Var(experiment.Duration(&keep, 0), "keep", "how long after its end it is deleted; 0: as the coordinators are set")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		var p api.Patch
		if cmd.Flags().Changed("replicas") {
			p.Replicas = &replicas
		}
		if cmd.Flags().Changed("priority") {
			p.Priority = &priority
		}
		for flag, to := range map[string]struct {
			d   time.Duration
			out **float64
		}{"time-limit": {limit, &p.TimeLimitSeconds}, "keep": {keep, &p.KeepSeconds}} {
			if cmd.Flags().Changed(flag) {
				seconds := to.d.Seconds()
				*to.out = &seconds
			}
		}
		if p == (api.Patch{}) {
			return console.FlagErrorf("--replicas", "missing, want it, --priority, --time-limit or --keep")
		}
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			exp, err := c.Patch(ctx, args[0], p, 0)
			if err != nil {
				return err
			}
			terms := termsOf(exp)
			if exp.Phase == api.Cancelled && p.TimeLimitSeconds != nil {
				terms += "; it stays cancelled until `coordinator resume " + exp.Name + "`"
			}
			return console.Printf(cmd.OutOrStdout(), "%s may have replicas: %s; it has %d; priority %d%s\n", exp.Name, wantedReplicas(exp), exp.LiveReplicas, exp.Priority, terms)
		})
	}
	return cmd
}

// termsOf says how long an experiment may work and is kept, for people; "" if nothing is set.
func termsOf(e api.Experiment) (text string) {
	if e.TimeLimitSeconds > 0 {
		text += fmt.Sprintf("; time limit %v, %v worked", inSeconds(e.TimeLimitSeconds), inSeconds(e.WorkedSeconds))
	}
	if e.KeepSeconds > 0 {
		text += fmt.Sprintf("; kept for %v after its end", inSeconds(e.KeepSeconds))
	}
	return text
}

// inSeconds is a length of time, to the second.
func inSeconds(s float64) time.Duration {
	return time.Duration(s * float64(time.Second)).Round(time.Second)
}

// wantedReplicas describes how many replicas an experiment may have.
func wantedReplicas(e api.Experiment) string {
	if e.Replicas == 0 {
		return fmt.Sprintf("as many as it has shards, %d", e.Shards)
	}
	return fmt.Sprint(e.Replicas)
}
