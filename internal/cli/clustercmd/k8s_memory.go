package clustercmd

import (
	"cmp"
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/kube"
	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// minPodMemory is the smallest default of --memory in GiB: the estimates of plan leave out large compilations.
const minPodMemory = 4

// planMemory sets the memory of the pods from the experiment's plan, unless --memory gives it. If there is no plan, as for data that only
// the pods have, a note says so.
func (f *jobFlags) planMemory(cmd *cobra.Command, cfg *experiment.Config) error {
	if f.replicas.Memory != "" {
		return nil
	}
	request, err := f.podMemory(cmd.Context(), cfg)
	if err != nil {
		return f.withoutPlan(cmd, err)
	}
	f.replicas.Memory = fmt.Sprintf("%dGi", max(request, minPodMemory))
	return nil
}

// withoutPlan gives the pods the smallest default for each of their GPUs, and says why.
func (f *jobFlags) withoutPlan(cmd *cobra.Command, why error) error {
	cards := max(1, f.cardsOfPod())
	f.replicas.Memory = fmt.Sprintf("%dGi", minPodMemory*min(cards, cmp.Or(max(0, f.replicas.Replicas), cards)))
	return console.Printf(cmd.ErrOrStderr(), "note: each pod gets %s unless --memory is set, since there is no plan: %v\n", f.replicas.Memory, why)
}

// podMemory returns the GiB that the replicas of a pod need, also while they have shards of one that is lost.
func (f *jobFlags) podMemory(ctx context.Context, cfg *experiment.Config) (int, error) {
	cfg = cfg.Clone()
	if cfg.Backend.Kind == backend.Auto { // the pods' devices count, not this machine's
		cfg.Backend.Kind = backend.CPU
		if f.replicas.GPU {
			cfg.Backend.Kind = backend.CUDA
		}
	}
	parts, err := model.Build(cfg, nil, nil)
	if err != nil {
		return 0, err
	}
	replicas, request := f.replicas.Replicas, 0
	if replicas < 1 {
		replicas = parts.Layout().NumShards()
	}
	for _, n := range []int{replicas, max(1, replicas-1)} {
		p, err := evaluate.New(parts).PlanTraining(ctx, n, nil)
		if err != nil {
			return 0, err
		}
		request = max(request, plan.RequestMemory(plan.LargestReplica(p)))
	}
	return request * min(replicas, max(1, f.cardsOfPod())), nil
}

// planSubmitted is planMemory for an experiment of the coordinators, whose data it does not download. An existing Job keeps its memory,
// since the template of its pods cannot change.
func (f *jobFlags) planSubmitted(cmd *cobra.Command, c *api.Client, k *kube.Client, exp api.Experiment) error {
	if f.replicas.Memory != "" {
		return nil
	}
	if job, err := k.Job(cmd.Context(), exp.Name); err == nil && len(job.Spec.Template.Spec.Containers) > 0 {
		f.replicas.Memory = job.Spec.Template.Spec.Containers[0].Resources.Requests.Memory().String()
		return nil
	}
	return f.planTrained(cmd, c, exp)
}

// planTrained is planMemory for a training of the coordinators, or for a sampling of its model.
func (f *jobFlags) planTrained(cmd *cobra.Command, c *api.Client, exp api.Experiment) error {
	if f.replicas.Memory != "" {
		return nil
	}
	source := OpenCuts(c, exp.Name)
	cfg, err := source.Parse(exp)
	if err == nil {
		err = cfg.FetchModel(func(digest string) ([]byte, error) { return source.Blob(cmd.Context(), digest) })
	}
	if err != nil {
		return f.withoutPlan(cmd, err)
	}
	return f.planMemory(cmd, cfg)
}
