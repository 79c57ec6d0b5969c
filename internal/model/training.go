package model

import (
	"cmp"
	"context"
	"errors"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// buildChains configures the chains for an energy, for training and for sampling.
func (m *Model) buildChains(energy models.Energy, given *Constants) error {
	cfg := m.Config
	if models.IsCoupled(energy) {
		return advice.Keyf("model", "the rows of %s are coupled: an energy is trained and tempered row by row, want one that is not", m.ModelName())
	}
	if _, err := tempering.NewLadder(cfg.Tempering); err != nil {
		return err
	}
	if cfg.Sampler.Mass.Adapts() && cfg.Tempering.Rungs < 2 {
		return advice.Keyf("sampler.mass", "adapt needs a ladder, whose rungs learn their scales: use a number, or one for each coordinate, under tempering.rungs: %d", cfg.Tempering.Rungs)
	}
	if cfg.Sampler.Mass.Adapts() && LayoutOf(cfg).PerGroup() > 1 {
		return advice.Keyf("sampler.mass", "adapt needs all rungs and ladders on one shard: use tempering.placement: ladder and split: 1, or a number")
	}
	if n := len(cfg.Sampler.Mass); n > 1 && n != m.Data.Dim {
		return advice.Keyf("sampler.mass", "%d numbers, want 1 or %d, the dimension", n, m.Data.Dim)
	}
	if n := len(cfg.Buffer.Point); n > 0 && n != m.Data.Dim {
		return advice.Keyf("buffer.point", "%d numbers, want %d, the dimension", n, m.Data.Dim)
	}
	fromData := cfg.Loss.Negatives() == losses.NegativesFromData
	pool := max(cfg.Tempering.Chains, cfg.Buffer.Size)
	m.chains = engine.TrainerConfig{
		Spec: engine.Spec{
			Network: energy,
			Rungs:   cfg.Tempering.Rungs, Chains: cfg.Tempering.Chains, Pool: pool, Batch: cfg.Train.Batch,
			FromData: fromData, Mix: !fromData && cfg.Buffer.Reinit > 0, Exchange: cfg.Tempering.Exchange,
			Variational: cfg.Tempering.Rungs > 1 && cfg.Tempering.Reference == "variational",
			// Columns that are warming are not samples of the model.
			Virtual:  cfg.Tempering.VirtualSwaps,
			Weighted: cfg.Tempering.VirtualSwaps || cfg.Tempering.Rungs > 1 && cfg.Buffer.Reinit > 0,
			Loss:     cfg.Loss, Sampler: cfg.Sampler.WithoutRepulsion(), Optimizer: m.configureOptimizer(), Seed: cfg.Seed,
		},
		Tempering: cfg.Tempering.Temperatures(), Buffer: cfg.Buffer, Data: m.Data.Rows, NumData: m.Data.N(), ReadData: m.Data.ReadRow,
		Layout:        LayoutOf(cfg),
		GradientOn:    cfg.Tempering.GradientOn,
		Facts:         m.factsFile,
		SomePositives: func(step, from, to int, into []float32) error { return m.writeBatch(step, from, to, into, nil) },
		Ahead:         m.Data.Mapped(),
	}
	m.chains.SameRows = !m.augments() && (m.allRows() || m.Data.Weights == nil && cfg.Train.Batch == m.Data.N())
	if m.allRows() {
		m.chains.Spec.WeightedRows, m.chains.PositiveWeights = true, shares(m.Data.Weights)
	}
	if err := m.recipe().configure(&m.chains, given); err != nil {
		return err
	}
	if m.Data.N() > 0 && (m.fittedWeights() != nil || cfg.Data.Aligned() && m.Data.Weights != nil) {
		m.startByWeight(&m.chains)
	}
	spec := &m.chains.Spec
	if err := m.setMass(spec); err != nil {
		return err
	}
	if tau := m.data.Temperature; tau > 0 && tau != 1 { // sample the distribution that the loss trains
		spec.Network, spec.Base = models.AtTemperature(spec.Energy(), tau), nil
	}
	return nil
}

// training returns the configuration of the chains in the training itself, where the rungs may be earlier models.
func (m *Model) training() engine.TrainerConfig {
	cfg := m.chains
	cfg.Spec = withoutBlend(cfg.Spec)
	cfg.Tempering = m.Config.Tempering
	cfg.FirstStates = m.firstStates()
	cfg.Spec.Whitening = m.whitener().preconditioner()
	cfg.Spec.Regularisation = m.regularisation()
	cfg.Spec.Past = cfg.Tempering.Path == tempering.PathTrajectory
	cfg.Spec.Sampler.Steps = cmp.Or(m.Config.Train.ChainSteps, cfg.Spec.Sampler.Steps)
	cfg.MaxScans = m.Config.Train.MaxScans
	if cfg.Spec.FromData { // Its chains are to stay near their rows, so the mixture only gives them their units.
		cfg.Spec.Sampler.Independent = m.Config.Sampler.Independent
	}
	return cfg
}

// configureOptimizer returns the section optimizer, which for a user's network holds the weights whose gradient is stopped.
func (m *Model) configureOptimizer() learn.OptimizerConfig {
	o := m.Config.Optimizer
	o.HoldsStopped = m.Own || m.Config.Model.FromFile()
	return o
}

// buildData configures the training for a loss without chains.
func (m *Model) buildData(loss losses.Loss) (err error) {
	cfg := m.Config
	isWhitened := loss == nil && cfg.Recipe().WhitensLoss // Its frame has the temperature.
	if loss == nil {
		if loss, err = experiment.LossOfNetwork(cfg).Build(); err != nil {
			return err
		}
	}
	m.data = engine.DataConfig{
		Network: m.Network, Loss: loss, Optimizer: m.configureOptimizer(), Batch: cfg.Train.Batch,
		SomeRows: m.writeBatch, Contexts: m.Contexts().writeBatch, Classes: m.Classes, LabelDropout: cfg.Loss.LabelDropout, DataNoise: cfg.Loss.DataNoise, Seed: cfg.Seed,
		Layout: LayoutOf(cfg), Facts: m.factsFile,
	}
	if m.Contexts().AreClasses() { // the network gets them as contexts
		m.data.Classes = 0
	}
	if t, ok := loss.(losses.Tempered); ok && m.Field() == nil && !isWhitened {
		tau, normalisable := t.Temperature()
		m.data.Temperature, m.NoLaw = tau, !normalisable
	}
	coupling := cfg.Loss.WithDefaults().Coupling // It is empty after loss.coupling: null.
	if cfg.Loss.Paired() && coupling.Kind != "independent" {
		if m.data.Coupling, err = coupling.Build(); err != nil {
			return advice.Keyf("loss.coupling", "%w", err)
		}
		m.data.WithinClasses = coupling.Classwise()
	}
	return nil
}

// Open opens the backend and makes the learner, see [Model.Learner]. Call its Start or Restore before the first step.
func (m *Model) Open(ctx context.Context, opts backend.Options) (*backend.Backend, engine.Learner, error) {
	b, err := backend.Open(ctx, m.Config.Backend, opts)
	if err != nil {
		return nil, nil, err
	}
	FitOnDevice(m, b)
	l, err := m.Learner(b)
	if err != nil {
		return nil, nil, errors.Join(err, b.Close())
	}
	return b, l, nil
}

// ChainsOn returns the kind of backend that computes the chains of the training; "" without chains.
func (m *Model) ChainsOn(b *backend.Backend) string {
	if !m.Config.Loss.Chains() {
		return ""
	}
	return m.chains.Spec.ChainsOn(b)
}

// LossOn returns the kind of backend that computes the loss of the training, see [engine.Spec.LossOn].
func (m *Model) LossOn(b *backend.Backend) string { return m.chains.Spec.LossOn(b) }

// Learner makes the learner on an open backend: an [engine.Trainer] if the loss uses chains, else an [engine.DataTrainer].
func (m *Model) Learner(b *backend.Backend) (engine.Learner, error) {
	if m.Config.Loss.Chains() {
		return engine.NewTrainer(b, m.training())
	}
	return engine.NewDataTrainer(b, m.dataConfig(b))
}

// Member makes the trainer of a group for the shards in local, see [replica.Experiment]; members share compiled programs.
func (m *Model) Member(b *backend.Backend, group int, local []uint32, mesh engine.Mesh, programs *engine.Programs) (engine.Member, error) {
	sync := m.Config.Averaging.Outer == "sync"
	if !m.Config.Loss.Chains() {
		cfg := m.dataConfig(b)
		cfg.Group, cfg.Local, cfg.Mesh, cfg.Sync, cfg.Programs = group, local, mesh, sync, programs
		cfg.Averaging = m.Config.Averaging
		return engine.NewDataTrainer(b, cfg)
	}
	FitOnDevice(m, b)
	m.studentMixtures().largeMixture() // The first checkpoint needs it, and its fit must not count as a slow step of a replica.
	cfg := m.training()
	cfg.Group, cfg.Local, cfg.Mesh, cfg.Sync, cfg.Programs = group, local, mesh, sync, programs
	cfg.Averaging = m.Config.Averaging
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

// Layout returns the shards of the training.
func (m *Model) Layout() engine.Layout { return LayoutOf(m.Config) }

// Spec returns how the chains of an energy are computed; the zero value for a vector field.
func (m *Model) Spec() engine.Spec { return m.chains.Spec }
