package remote

import (
	"cmp"
	"context"
	"errors"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/training/layout"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// AskPoolCards returns the GPUs of a machine in a cluster's pool, for an experiment; 0 if it will train on CPUs.
func AskPoolCards(ctx context.Context, c *api.Client, cfg *experiment.Config) (int, error) {
	pool, err := c.Pool(ctx)
	if errors.As(err, new(*api.Error)) && !api.IsTransient(err) { // the submission reports a refusal that concerns it too
		err = nil
	}
	if cfg.Backend.Kind == backend.CUDA { // Its replicas may start later.
		return cmp.Or(usualCards(pool.Items), layout.UsualCards), err
	}
	return usualCards(pool.Items), err
}

// usualCards returns the number of GPUs in the kind of machine that has most GPUs of a pool; 0 if it has none.
func usualCards(pool []api.PoolReplica) (cards int) {
	ofProcess, inMachinesOf := map[string]int{}, map[int]int{}
	for _, r := range pool {
		if r.Process != "" { // only GPUs share a process
			ofProcess[r.Process]++
		} else if r.Card != "" || replica.OnGPU(r.Platform) { // a replica has a platform only after its first experiment
			inMachinesOf[1]++
		}
	}
	for _, n := range ofProcess {
		inMachinesOf[n] += n
	}
	for n, total := range inMachinesOf {
		if most := inMachinesOf[cards]; total > most || total == most && n > cards {
			cards = n
		}
	}
	return cards
}
