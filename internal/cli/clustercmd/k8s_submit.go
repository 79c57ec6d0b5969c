package clustercmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/kube"
	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func newKubernetesSubmitCommand(readSampling SamplingReader) *cobra.Command {
	var cluster Flags
	var k kubeFlags
	var f jobFlags
	var out console.OutputFlag
	var s Submission
	cmd := &cobra.Command{
		Use:   "submit FILE | -- sample FLAGS",
		Short: "Submit an experiment to the coordinators, and start its Job",
		Long: `Submit an experiment to the coordinators, and start the Job of its replicas. Both are tested first, so if the coordinators
or Kubernetes would refuse one of them, nothing is created. The Job ends with the experiment.

Instead of a file, -- and a sample command submit a sampling, as for ` + "`coordinator submit`" + `.`,
		Example: `  coordinator k8s submit replicas.yaml --replicas 4 --standbys 1 --wait=completed
  coordinator k8s submit digits.yaml --gpu --memory 16Gi --dir /data --data digits=/data
  coordinator k8s submit digits.yaml --gpu --patch pods.yaml
  coordinator k8s submit --gpu --replicas 8 -- sample --run digits --samples 50000`,
		Args: func(cmd *cobra.Command, args []string) error {
			if submitsSampling(cmd, args) {
				return console.RefuseFlags(cmd, onlyForTraining, "set", "dir", console.LinkSpeedName)
			}
			return console.ExactlyOneFile(cmd, args)
		},
	}
	sets := console.AddSetFlag(cmd)
	s.add(cmd, "in the pods", "check everything and start nothing")
	k.add(cmd)
	f.add(cmd)
	s.link.Add(cmd, console.LinkSpeedForLayout)
	cluster.Add(cmd)
	out.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := f.read(cmd, &s, readSampling, args, *sets); err != nil {
			return err
		}
		client, err := kube.Open(k.Access)
		if err != nil {
			return err
		}
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			if s.Complete != nil {
				if err := s.Complete(ctx, c); err != nil {
					return err
				}
				if err := f.planTrained(cmd, c, *s.Sampled); err != nil {
					return err
				}
			}
			exp, err := startBoth(ctx, c, client, &s, &f)
			if err != nil {
				return err
			}
			return s.follow(ctx, cmd, c, out, exp)
		})
	}
	return cmd
}

// read reads the training or the sampling of k8s submit, and plans the memory of its pods if the coordinators need not be asked for that.
func (f *jobFlags) read(cmd *cobra.Command, s *Submission, readSampling SamplingReader, args, sets []string) error {
	s.Replicas = uint32(max(f.replicas.Replicas, 0))
	s.cards = uint16(f.cardsOfPod())
	if !submitsSampling(cmd, args) {
		if err := s.read(cmd, args[0], sets); err != nil {
			return err
		}
		if err := s.CheckData(cmd); err != nil {
			return err
		}
		if s.choseShards {
			f.keepToShards(s.config)
			s.MinReplicas = min(s.MinReplicas, uint32(max(1, f.replicas.Replicas)))
		}
		return f.planMemory(cmd, s.config)
	}
	if err := readSampling(s, cmd, args[1:]); err != nil {
		return err
	}
	f.replicas.Replicas = cmp.Or(f.replicas.Replicas, int(s.Replicas))
	if s.Complete != nil || f.replicas.Memory != "" {
		return nil
	}
	return f.withoutPlan(cmd, errors.New("it samples a fixed energy"))
}

// startBoth checks both with a dry run, then submits the experiment and starts its Job.
func startBoth(ctx context.Context, c *api.Client, k *kube.Client, s *Submission, f *jobFlags) (api.Experiment, error) {
	try := s.Submit
	try.DryRun, try.Replicas = true, uint32(max(f.replicas.Replicas, 0))
	exp, err := c.Submit(ctx, try)
	if err != nil {
		return exp, err
	}
	r, err := f.complete(exp.Name, k.Namespace(), int(exp.Shards))
	if err != nil {
		return exp, err
	}
	if s.Data != nil {
		if r.Fetched, err = s.Data.Size(); err != nil {
			return exp, err
		}
	}
	if s.Sampled != nil {
		if r.Fetched, err = remote.FetchedBytes(ctx, c, s.Sampled.Name); err != nil {
			return exp, err
		}
	}
	job, err := f.job(r)
	if err != nil {
		return exp, err
	}
	if err := k.Apply(ctx, job, kube.Try); err != nil || s.DryRun {
		return exp, err
	}
	s.Replicas = uint32(r.Replicas)
	if err := s.upload(ctx, c); err != nil {
		return exp, err
	}
	if exp, err = c.Submit(ctx, s.Submit); err != nil {
		return exp, err
	}
	if err := k.Apply(ctx, job, kube.Really); err != nil {
		return exp, console.PartialError{Err: fmt.Errorf("%s is submitted, but its Job is not there; `coordinator k8s job %s` with the same flags tries again: %w", exp.Name, exp.Name, err)}
	}
	return exp, nil
}

func newKubernetesJobCommand() *cobra.Command {
	var cluster Flags
	var k kubeFlags
	var f jobFlags
	cmd := &cobra.Command{
		Use:   "job NAME",
		Short: "Start the Job of an experiment that the coordinators have",
		Long: `Start the Job of an experiment that the coordinators already have, or change its Job according to the flags. By default it
has as many replicas as the experiment may have.`,
		Example: "  coordinator submit replicas.yaml && coordinator k8s job replicas --standbys 1",
		Args:    ExactlyOneName, ValidArgsFunction: cluster.Complete,
	}
	k.add(cmd)
	f.add(cmd)
	cluster.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		client, err := kube.Open(k.Access)
		if err != nil {
			return err
		}
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			exp, err := c.Experiment(ctx, args[0])
			if err != nil {
				return err
			}
			if api.Final(exp.Phase) {
				return &api.Error{Code: api.Conflict, Message: fmt.Sprintf("%s is %s: replicas would find nothing to do", exp.Name, exp.Phase)}
			}
			if f.replicas.Replicas == 0 {
				f.replicas.Replicas = int(replicaLimit(exp))
			}
			if err := f.planSubmitted(cmd, c, client, exp); err != nil {
				return err
			}
			r, err := f.complete(exp.Name, client.Namespace(), int(exp.Shards))
			if err != nil {
				return err
			}
			if r.Fetched, err = remote.FetchedBytes(ctx, c, exp.Name); err != nil {
				return err
			}
			job, err := f.job(r)
			if err != nil {
				return err
			}
			if err := client.Apply(ctx, job, kube.Really); err != nil {
				return err
			}
			return console.Printf(cmd.OutOrStdout(), "job %s in %s: %d replicas and %d standbys\n", exp.Name, client.Namespace(), r.Replicas, r.Standbys)
		})
	}
	return cmd
}

func newKubernetesStatusCommand() *cobra.Command {
	var f kubeFlags
	var out console.OutputFlag
	cmd := &cobra.Command{
		Use:   "status NAME",
		Short: "Show the state of an experiment's Job, and why pods do not run",
		Long: `Show the state of an experiment's Job, which of its pods run, why the others do not, and what to do.
` + "`coordinator describe experiment`" + ` shows the progress of the experiment, and which replicas work for it.`,
		Example: "  coordinator k8s status replicas\n  coordinator k8s status replicas -o json",
		Args:    ExactlyOneName,
	}
	f.add(cmd)
	out.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		k, err := kube.Open(f.Access)
		if err != nil {
			return err
		}
		seen, err := k.Look(cmd.Context(), args[0])
		if err != nil {
			return err
		}
		return out.Print(cmd.OutOrStdout(), seen, jobSheet(seen))
	}
	return cmd
}

func jobSheet(j *kube.Seen) func() *console.Sheet {
	return func() *console.Sheet {
		s := &console.Sheet{
			Header: []string{"replica", "state", "why", "node", "pod"}, Wide: 1,
			Notes: []string{fmt.Sprintf("job %s in %s: %s, %d of %d pods are ready", j.Name, j.Namespace, j.State, j.Ready, j.Pods)},
		}
		for _, p := range j.Replicas {
			name := "–"
			if p.Index >= 0 {
				name = fmt.Sprintf("%s-%d", j.Name, p.Index)
			}
			s.Row(name, p.State, console.OrDash(console.Shorten(p.Why, 70)), console.OrDash(p.Node), p.Name)
		}
		if j.Attempts > 0 {
			s.Notes = append(s.Notes, fmt.Sprintf("%d pods have failed; indexes given up: %s", j.Attempts, console.OrDash(j.Failed)))
		}
		for _, p := range j.Findings {
			what := p.What
			if n := len(p.Pods); n > 0 {
				what = fmt.Sprintf("%d of %d: %s", n, len(j.Replicas), what)
			}
			s.Notes = append(s.Notes, "problem: "+what, "    fix: "+p.Fix)
		}
		return s
	}
}
