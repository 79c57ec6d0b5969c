package model

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/energy/potts"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Plan estimates the resources for training the experiment on a number of replicas; 0 means one for each shard. measured, if not nil, is a
// round of a ladder with as many rungs, whose swap acceptance is used. job has the work of the whole job, and may be nil. It opens no device;
// it plans for GPUs if the experiment names them, or would find one here.
func (m *Model) Plan(ctx context.Context, replicas int, measured *tempering.Round, job *plan.Job) (_ *plan.Plan, err error) {
	work, err := CountWork(ctx, m)
	if err != nil {
		return nil, err
	}
	return work.Plan(m, replicas, measured, job)
}

// StateWork has the work of a model at one state, which does not depend on its division; see [plan.Experiment].
type StateWork struct {
	products, multiplyAdds, normalised, patches int
	ofNetwork                                   int  // the products without those of the mixture
	fixed                                       int  // bytes
	counted                                     bool // on a CPU, its steps count pairs
}

// MultiplyAdds returns those of one pass through the network and its mixture.
func (work StateWork) MultiplyAdds() int { return work.multiplyAdds }

// CountWork counts the work of the network, and that of the mixture which its chains evaluate in every step. It opens no device.
func CountWork(ctx context.Context, m *Model) (work StateWork, err error) {
	// Only shapes are needed, so use the backend that needs no plugin.
	b, err := backend.Open(ctx, backend.Config{Kind: backend.Go, Threads: backend.DefaultConfig().Threads, Chains: m.Config.Backend.Chains}, backend.Options{NoInstall: true})
	if err != nil {
		return work, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	if work.products, err = models.Products(b, m.Network); err != nil {
		return work, err
	}
	work.ofNetwork = work.products
	if work.multiplyAdds, err = models.MultiplyAdds(b, m.Network); err != nil {
		return work, err
	}
	if work.normalised, err = models.Normalised(b, m.Network); err != nil {
		return work, err
	}
	if work.fixed, err = models.FixedBytes(b, m.Network); err != nil {
		return work, err
	}
	if m.Config.Loss.DrawsBase() {
		work.products, work.multiplyAdds = RowsOfCorrection*work.products, RowsOfCorrection*work.multiplyAdds
		work.ofNetwork = work.products
	} else if q := ReferenceMixture(m); q != nil {
		work.products += len(q.Factors) * q.Dim()
		work.multiplyAdds += len(q.Factors) * len(q.Factors[0])
	}
	work.counted = m.Config.Loss.Chains() && m.chains.PositiveStates != nil && m.chains.Spec.Counted(b)
	if m.Config.Backend.Convolutions == backend.Patches {
		work.patches, err = models.Patches(b, m.Network)
	}
	return work, err
}

// countOptimizer returns what SOAP and the regularisation add to an optimizer, see [plan.Experiment].
func (work StateWork) countOptimizer(m *Model) (state int, gradients, onHost float64) {
	const passes = 2 // of a gradient: forward and backward
	terms := m.regularisation()
	state = terms.StateSize()
	gradients = float64(terms.NumProbes() + terms.NumPoints())
	if m.Config.Optimizer.Kind == "soap" {
		r := learn.NewRotations(m.Network.Params())
		state += 2 * r.Size() // the factors and the bases
		gradients += float64(r.MultiplyAdds()) / float64(passes*max(1, work.multiplyAdds))
		onHost = r.CountRenewalWork(m.Steps) / float64(max(1, m.Steps))
	}
	return state, gradients, onHost
}

// Plan is [Model.Plan] for a model with this work.
func (work StateWork) Plan(m *Model, replicas int, measured *tempering.Round, job *plan.Job) (*plan.Plan, error) {
	cfg, chains := m.Config, m.chains.Spec
	e := plan.Experiment{
		Layout: m.Layout(), Exchange: cfg.Tempering.Exchange, Scans: max(1, cfg.Tempering.Scans), Schedule: cfg.Tempering.Schedule, Window: cfg.Tempering.Window,
		FollowsLag: cfg.Train.MaxScans > cfg.Tempering.Scans,
		Params:     models.NumParams(m.Network), Dim: m.Data.Dim, Sites: m.Data.Space.Sites, Batch: cfg.Train.Batch, Optimizer: cfg.Optimizer, Averaging: cfg.Averaging,
		Work: cfg.Loss.WorkWeight != nil && *cfg.Loss.WorkWeight > 0, Job: job,
		Products: work.products, MultiplyAdds: work.multiplyAdds, Normalised: work.normalised, Fixed: work.fixed,
	}
	onGPUs := cfg.Backend.Kind == backend.CUDA || cfg.Backend.Kind == backend.Auto && backend.HasGPU()
	e.OnGo, e.OnGPU, e.Data = cfg.Backend.Kind == backend.Go, onGPUs, m.Data.Bytes()+m.Test.Bytes()
	e.Precision, e.Arrays = cfg.Backend.Precision, len(m.Network.Params())
	e.OptimizerState, e.OptimizerGradients, e.HostMultiplyAdds = work.countOptimizer(m)
	_, ofLargeMixture := m.studentMixtures().planLarge()
	e.Data += ofLargeMixture
	if m.Contexts().Dim() > 0 {
		e.Data += m.Data.Context.Bytes() + m.Test.Context.Bytes()
	}
	if onGPUs {
		e.Patches = work.patches
	}
	if cfg.Loss.Chains() {
		e.Mix, e.FromData, e.Virtual, e.Fresh = chains.Mix, chains.FromData, chains.Virtual, chains.Reference != nil
		e.Past, e.Noise = cfg.Tempering.Path == tempering.PathTrajectory, m.Noise.Network != nil
		e.Twice, e.OnAll = cfg.Loss.GradientPenalty > 0, cfg.Tempering.GradientOn == "all"
		if !onGPUs && work.counted {
			e.Table, e.MultiplyAdds = potts.TableBytes(chains.Space), e.Sites*e.Dim
		}
		if chains.Mix || chains.Pool > chains.Chains {
			e.Pool = chains.Pool
		}
	} else {
		_, energy := m.Network.(models.Energy)
		e.Layout.Chains, e.Exchange, e.Twice, e.OnAll = 0, "state", energy && !cfg.Loss.DrawsBase(), true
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
	out.Parts = m.plannedParts(e)
	return out, nil
}
