package runs

import (
	"cmp"
	"context"
	"os"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/training/layout"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// buildNew builds the model of a new run with its layout. params has its first weights, and may be "".
func (opts Options) buildNew(ctx context.Context, cfg *experiment.Config, params string) (*model.Model, error) {
	if opts.Network == nil {
		if err := model.CheckFrozenIsStated(cfg); err != nil {
			return nil, err
		}
	}
	on := layout.Machines{Replicas: opts.Replicas, Cards: opts.countCardsOfProcess(cfg), Speed: opts.LinkSpeed, Allocated: true}
	if opts.Spawn != SpawnNone {
		on.Cores = cmp.Or(opts.Cores, backend.Cores())
	}
	m, _, err := layout.Build(ctx, on, func(d model.Division) (*model.Model, error) {
		own := model.Divided(opts.own(), d)
		if opts.goNetwork != nil {
			return opts.goNetwork.Build(ctx, cfg, own, params)
		}
		return model.BuildWarm(cfg, own, params)
	})
	return m, err
}

// countCardsOfProcess returns the GPUs that one process of a new run drives; 0 unless each replica has one of its own.
func (opts Options) countCardsOfProcess(cfg *experiment.Config) int {
	kind := cfg.Backend.Kind
	if kind == backend.Auto && backend.HasGPU() {
		kind = cmp.Or(os.Getenv(backend.EnvAuto), backend.CUDA)
	}
	cards := 1
	if opts.Backend.Devices != nil && opts.Spawn != SpawnProcess {
		cards = opts.Backend.Devices.Count()
	}
	inProcesses := opts.Spawn == SpawnProcess || opts.Spawn == SpawnAuto
	haveOwnCards := opts.Spawn == SpawnNone || opts.Replicas <= cards || inProcesses && opts.Replicas <= len(backend.Cards())
	if kind != backend.CUDA || !haveOwnCards {
		return 0
	}
	return cards
}
