package evaluation

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/compute/potts"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/plan"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Plan estimates the resources for training the experiment on a number of replicas; 0 means one for each shard. measured, if not nil, is a
// round of a ladder with as many rungs, whose swap acceptance is used. It opens no device; it plans for GPUs if the experiment names them, or would find one here.
func (p *Parts) Plan(ctx context.Context, replicas int, measured *tempering.Round) (_ *plan.Plan, err error) {
	cfg, chains := p.Config, p.chains.Spec
	// Only shapes are needed, so use the backend that needs no plugin.
	b, err := backend.Open(ctx, backend.Config{Kind: backend.Go, Threads: backend.DefaultConfig().Threads, Chains: cfg.Backend.Chains}, backend.Options{NoInstall: true})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	e := plan.Experiment{
		Layout: p.Layout(), Exchange: cfg.Tempering.Exchange, Scans: max(1, cfg.Tempering.Scans), Schedule: cfg.Tempering.Schedule, Window: cfg.Tempering.Window,
		Params: models.NumParams(p.Network), Dim: p.Data.Dim, Sites: p.Data.Space.Sites, Batch: cfg.Train.Batch, Optimizer: cfg.Optimizer, Averaging: cfg.Averaging,
	}
	if e.Products, err = models.Products(b, p.Network); err != nil {
		return nil, err
	}
	onGPUs := cfg.Backend.Kind == backend.CUDA || cfg.Backend.Kind == backend.Auto && backend.HasGPU()
	e.OnGo, e.OnGPU, e.Data = cfg.Backend.Kind == backend.Go, onGPUs, p.Data.Bytes()+p.Test.Bytes()
	if onGPUs && cfg.Backend.Convolutions == backend.Patches {
		if e.Patches, err = models.Patches(b, p.Network); err != nil {
			return nil, err
		}
	}
	if cfg.Loss.Chains() {
		e.Mix, e.FromData, e.Virtual, e.Fresh = chains.Mix, chains.FromData, chains.Virtual, chains.Reference != nil || chains.SiteReference != nil
		e.Past, e.Noise = cfg.Tempering.Path == tempering.PathTrajectory, p.noisy() != nil
		e.Twice, e.OnAll = cfg.Loss.GradientPenalty > 0, cfg.Tempering.GradientOn == "all"
		if !onGPUs && p.chains.PositiveStates != nil && chains.Counted(b) {
			e.Table = potts.TableBytes(chains.Space)
		}
		if chains.Mix || chains.Pool > chains.Chains {
			e.Pool = chains.Pool
		}
	} else {
		_, energy := p.Network.(models.Energy)
		e.Layout.Chains, e.Exchange, e.Twice, e.OnAll = 0, "state", energy, true
	}
	if measured != nil {
		if n := len(measured.Rejections) + 1; n != e.Layout.Rungs {
			return nil, fmt.Errorf("plan: acceptance of a ladder with %d rungs, want %d", n, e.Layout.Rungs)
		}
		e.Accept = measured.SwapAccept()
	}
	out, err := plan.New(e, e.Layout.Holders(cmp.Or(replicas, e.Layout.NumShards()), onGPUs))
	if err != nil {
		return nil, err
	}
	out.Standbys = max(0, replicas-len(out.Replicas))
	return out, nil
}

// CheckMemory returns an error if the parameters and their gradient alone, in float32, need more than total bytes; 0 if not known. Without
// this check, the program would be killed without an explanation.
func (p *Parts) CheckMemory(total int64) error {
	n := models.NumParams(p.Network)
	need := 2 * 4 * float64(n)
	if total == 0 || need <= float64(total) {
		return nil
	}
	way := "a smaller model"
	if p.Config.Model.Kind == "pairwise" && !p.Own {
		way = "fewer columns, or model.kind: rbm, whose parameters do not grow with their square"
	}
	return fmt.Errorf("model: %d parameters and their gradient take %.1f GiB, and this machine has %.1f GiB: want %s; coordinator plan shows what else a training takes",
		n, need/(1<<30), float64(total)/(1<<30), way)
}

// Member makes the trainer of a group for the shards in local, see [replica.Experiment]; members share compiled programs.
func (p *Parts) Member(b *backend.Backend, group int, local []uint32, mesh engine.Mesh, programs *engine.Programs) (engine.Member, error) {
	sync := p.Config.Averaging.Outer == "sync"
	if !p.Config.Loss.Chains() {
		cfg := p.data
		cfg.Group, cfg.Local, cfg.Mesh, cfg.Sync, cfg.Programs = group, local, mesh, sync, programs
		return engine.NewDataTrainer(b, cfg)
	}
	cfg := p.training()
	cfg.Group, cfg.Local, cfg.Mesh, cfg.Sync, cfg.Programs = group, local, mesh, sync, programs
	return engine.NewTrainer(b, cfg)
}

// LayoutOf divides an experiment into shards. For a loss without chains, these are parts of the rows in a step.
func LayoutOf(cfg *experiment.Config) engine.Layout {
	if !cfg.Loss.Chains() {
		return engine.Layout{Placement: "ladder", Split: cfg.Train.Split, Rungs: 1, Chains: cfg.Train.Split, Groups: cfg.Averaging.Groups}
	}
	t := cfg.Tempering
	drawn := t.Placement == "rung" && t.Exchange != "label" && (t.Path == "linear" || t.Path == tempering.PathTrajectory)
	return engine.Layout{Placement: t.Placement, Split: t.Split, Rungs: t.Rungs, Chains: t.Chains, Groups: cfg.Averaging.Groups, Drawn: drawn}
}

func (p *Parts) Layout() engine.Layout { return LayoutOf(p.Config) }
