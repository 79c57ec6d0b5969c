package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// TrainerConfig has everything that a [Trainer] needs except for its backend.
type TrainerConfig struct {
	Spec      Spec
	Tempering tempering.Config // with the same number of rungs and chains as the Spec
	Buffer    buffer.Config
	// Layout divides the chains into shards; the zero value is one shard for each group. Group is the number of the trained group in the
	// layout. Local are the ids of the group's shards that are held here, nil for all, and Mesh reaches the others: every process that
	// holds some makes the same calls, in the same order, of its own trainer.
	Layout Layout
	Group  int
	Local  []uint32
	Mesh   Mesh
	// Programs are shared by the trainers of this experiment on one backend; nil: this one compiles its own.
	Programs *Programs
	// GradientOn says which shards compute the gradient of a step if the group has several: "cold", only the lead, which has chains of the
	// target rung, or "all", each a part of it. Both give the same up to rounding.
	GradientOn string
	// MaxScans is the number up to which the scans of a training step rise from Tempering.Scans while the chains lag; 0 for none.
	MaxScans int
	// Sync averages the gradients of all groups of the layout at every step.
	Sync bool
	// Averaging says how these gradients travel; only its Format, RoundGradients and Delay are read.
	Averaging averaging.Config
	// Start is the state of an earlier adaptation; the zero value begins with the ladder of Tempering and the step sizes of Spec.Sampler.
	Start Adapted
	// StepsBefore is added to the step for schedules of the sampler: the number of steps with which the given weights were trained.
	StepsBefore int
	// Positives writes batch number n, [batch·dim]; several groups use the batches in turn. It must depend only on the number. On
	// a GPU another goroutine calls it during the previous step, possibly at the same time as the trainer.
	Positives func(n int, into []float32)
	// SomePositives replaces Positives if it is set. It writes at least the rows from (included) to (excluded) of the batch, at their
	// places in into, so that a process makes only the rows that its shards learn from. Its error ends the step.
	SomePositives func(n, from, to int, into []float32) error
	// PositiveLabels returns the labels of batch number n, [batch], for an energy on the path noise that takes labels, and for a loss whose
	// Needs have Labels; else it is nil. A row without a label has the number of classes.
	PositiveLabels func(n int) []int32
	// PositiveStates returns batch number n of discrete data as the values of the sites, [batch·sites]. It replaces the two functions above
	// where [Spec.Counted] holds, and may be called from several goroutines. If it is nil, steps learn from one-hot rows.
	PositiveStates func(n int) []uint8
	// Contexts writes the contexts of batch number n, [batch·Spec.Context], for a conditional energy. Schedule then says which slots of the
	// replay buffer belong to the rows of a batch, unless the chains start at the data; the positives and contexts must be those of its rows.
	Contexts func(n int, into []float32) error
	Schedule *buffer.RowSchedule
	// Ahead prepares the next batch during a step on the CPU too, for rows that may have to come from a disk.
	Ahead bool
	// SameRows says that all batches have the same rows, in some order. A GPU then keeps the first one, unless noise is added to it.
	SameRows bool
	// PositiveWeights has the weights of the rows of every batch, [batch], with sum 1, if Spec.WeightedRows is set.
	PositiveWeights []float32
	// Data has the training rows [n·dim], from which chains start if Buffer.Init is data.
	Data []float64
	// NumData and ReadData replace Data if that is nil: the number of rows, and a function that writes row i to out, [dim].
	NumData  int
	ReadData func(out []float64, i int)
	// FirstStates returns states that replace the first ones of the coldest rungs: for each rung [n·dim] with n ≥ 1, the target last. The
	// columns of all groups take them in turn. It may be nil, and the chains of a conditional energy do not read it.
	FirstStates func() ([][]float32, error)
	// Facts returns what cuts contain about the data, see [cuts.FactsFile]; nil: nothing. Only cuts of the first group have them.
	Facts func() ([]checkpoint.Tensor, error)
	// Finish changes the averaged parameters in place at the end of step LastStep, counted from 1; nil for no change. Only the process with
	// the lead shard calls it, and only if the optimizer keeps an average.
	Finish   func(average []float32) error
	LastStep int
	driven   bool // the chains belong to a training elsewhere, and have its precision although they have no batch
}

// Trainer trains one group: it calls the shards, decides the swaps between two calls, moves columns into and out of the replay buffer, and
// adapts the ladder. A step depends only on the seed and the state, so a restored trainer continues bit for bit.
type Trainer struct {
	*learning
	cfg      TrainerConfig
	group    *group
	ensemble *tempering.Ensemble // nil for one rung
	buffer   *buffer.Buffer      // nil if every scan starts from the data
	adapting adapting
	moves    correlations // correlations of V before and after exploration
	explored cuts.Explored
	drift    driftMeter

	mixtureLogs normals.LogDensities // of the reference; nil until it is needed

	stepSize, noise schedules.Schedule
	tablesAt        tables // the tables on the device

	scan uint64
	plan buffer.Plan // where the live columns go
	perm []int32     // sweep decided from the last scan's energies, not yet applied to the device's rows
	// weights of the negatives after this sweep, see Draw.Weights; nil if they are all equal.
	weights []float32
	swept   sweepNote

	shortSteps bool // the current scan has them, see [Trainer.laterScan]
	replays    bool // the shards have made the scan and its swaps already, see [Sampler.replayScan]
	given      bool // the first weights come from the caller, and may be those of a trained model
	strange    bool // since the start, a scan has found an energy that is not finite, apart from the draws of rung 0

	positives, starts []float32
	batches           batches

	contextStep int     // the step whose batch has the contexts of the ladders; −1 for none
	owners      []int32 // the row whose ladder each slot has, −1 for none, [M]; nil unless [Spec.rowLadders]

	beforeScan func(Draw) (Draw, error) // of a scan without training, see [driven.prepare]; may be nil
}

// sweepNote has the results of the last sweep for the next report.
type sweepNote struct {
	time      time.Duration
	restarted []bool  // [B]
	perm      []int32 // how the walkers moved
}

// NewTrainer creates the shards; programs are compiled at their first call.
func NewTrainer(b *backend.Backend, cfg TrainerConfig) (*Trainer, error) {
	cfg.Spec.Shard = uint32(cfg.Group) // with one shard per group; the numbers of columns always depend on it
	if err := cfg.checkContexts(); err != nil {
		return nil, err
	}
	g, err := newGroup(b, cfg)
	if err != nil {
		return nil, err
	}
	t := &Trainer{learning: g.learning, cfg: cfg, group: g}
	sp := cfg.Spec
	for _, s := range []struct {
		key  string
		from schedules.Config
		into *schedules.Schedule
	}{{"sampler.step_size", sp.Sampler.StepSize, &t.stepSize}, {"sampler.noise_scale", sp.Sampler.NoiseScale, &t.noise}} {
		if s.from.Kind == "" { // a kind of buffer that does not use it
			s.from = schedules.Constant(1)
		}
		if *s.into, err = s.from.Build(); err != nil {
			return nil, fmt.Errorf("engine: %s: %w", s.key, err)
		}
	}
	if err := t.rewind(); err != nil {
		return nil, err
	}
	if g.counting == nil {
		t.positives = make([]float32, sp.Batch*sp.dim())
	}
	if sp.FromData {
		t.starts = make([]float32, sp.rows()*sp.dim())
	}
	return t, nil
}

// rewind resets the state of the trainer on the host.
func (t *Trainer) rewind() (err error) {
	cfg, sp := t.cfg, t.cfg.Spec
	if err := t.newAdapting(); err != nil {
		return err
	}
	if sp.Rungs > 1 {
		if t.ensemble, err = t.newEnsemble(); err != nil {
			return err
		}
	}
	if !sp.FromData {
		t.buffer, err = buffer.New(buffer.Settings{Slots: sp.Pool, Live: sp.Chains, Ring: t.ring(),
			Parts: t.parts(), Reinit: cfg.Buffer.Reinit, Seed: sp.Seed, Group: sp.Shard})
		if err != nil {
			return err
		}
	}
	t.moves, t.drift, t.explored = newCorrelations(sp.Rungs, sp.Chains), driftMeter{}, cuts.Explored{}
	t.step, t.scan, t.tablesAt = 0, 0, tables{}
	t.pace, t.contextStep = newPace(sp.Optimizer, cfg.MaxScans-cfg.Tempering.Scans), -1
	if sp.rowLadders() {
		t.owners = slices.Repeat([]int32{-1}, sp.Pool)
	}
	return nil
}

// newEnsemble returns the walkers of all columns before the first sweep.
func (t *Trainer) newEnsemble() (*tempering.Ensemble, error) {
	cfg, sp := t.cfg.Tempering, t.cfg.Spec
	return tempering.NewEnsemble(tempering.Settings{Ladder: t.adapting.ladder, Columns: sp.Pool, Offset: uint32(sp.firstColumn()),
		Seed: sp.Seed, Fresh: sp.Reference != nil, Schedule: cfg.Schedule, Window: max(1, cfg.Window)})
}

// SetTheta replaces the parameters, for example after averaging over groups. They change about as much as in an optimizer step, so ladder,
// step sizes and statistics stay.
func (t *Trainer) SetTheta(theta []float32) error {
	return t.replaced(theta, t.learning.SetTheta(theta))
}

// AdoptTheta is SetTheta for parameters that are on the trainer's device already. It frees the array, also with an error.
func (t *Trainer) AdoptTheta(theta []float32, array *tensors.Tensor) error {
	return t.replaced(theta, t.learning.AdoptTheta(theta, array))
}

// replaced notes that the parameters have been replaced, unless there was an error, which it returns.
func (t *Trainer) replaced(theta []float32, err error) error {
	if err == nil {
		t.group.agreed.setTheta(theta)
		t.drift.before = nil
	}
	return err
}

// Close frees the device memory, and waits for the batch in preparation.
func (t *Trainer) Close() {
	_ = t.batches.wait() // no step needs it
	t.group.Close()
}

// Dim returns the dimension of a state, Chains the number of ladders, Rungs the number of their rungs.
func (t *Trainer) Dim() int    { return t.cfg.Spec.dim() }
func (t *Trainer) Chains() int { return t.cfg.Spec.Chains }
func (t *Trainer) Rungs() int  { return t.cfg.Spec.Rungs }

// Stats returns the swap statistics since the last ResetPairs; zero for a single rung.
func (t *Trainer) Stats() tempering.Stats {
	if t.ensemble == nil {
		return tempering.Stats{}
	}
	return t.ensemble.Stats()
}

// Exploration returns, for each rung, the correlation of V before and after the exploration of a scan, since the last ResetPairs. Above ½,
// successive swaps use similar energies. NaN if not known; nil for a single rung, and for noise levels, whose swaps renew the states themselves.
func (t *Trainer) Exploration() []float64 {
	if t.ensemble == nil || t.cfg.Spec.noisy() != nil {
		return nil
	}
	return t.moves.rates(t.cfg.Spec.drawn() / t.cfg.Spec.Chains)
}

// TripRate returns the measured number of round trips per scan and column.
func (t *Trainer) TripRate() float64 {
	if t.ensemble == nil {
		return 0
	}
	return t.ensemble.TripRate()
}

// Walkers returns the rung of each walker of the first ladder, by label; nil for a single rung.
func (t *Trainer) Walkers() []int32 {
	if t.ensemble == nil {
		return nil
	}
	out := make([]int32, t.ensemble.NumRungs())
	t.ensemble.Positions(0, out)
	return out
}

// ResetPairs resets the statistics of the pairs and of the exploration.
func (t *Trainer) ResetPairs() {
	if t.ensemble != nil {
		t.ensemble.ResetPairs()
	}
	t.moves.reset()
	t.explored = cuts.Explored{}
}

// Explored summarises the exploration of the training steps since the last ResetPairs.
func (t *Trainer) Explored() cuts.Explored { return t.explored }

// Start draws the initial weights and chains and explores, so that the first training step has negatives.
func (t *Trainer) Start() error {
	t.given = false
	return t.startAt(context.Background(), firstTheta(t.cfg.Spec.Network, t.cfg.Spec.Seed))
}

// firstTheta returns the initial weights. The couplings of a pairwise model start at 0, and are too many to pass through float64.
func firstTheta(network models.Network, seed uint64) []float32 {
	params := network.Params()
	if _, pairwise := network.(*models.Pairwise); !pairwise || len(params) > 2 {
		return backend.To32(models.InitParams(network, seed))
	}
	theta := make([]float32, models.NumParams(network))
	copy(theta, backend.To32(params[0].Init(params[0].Shape, nil)))
	return theta
}

// Energies evaluates E at points [n·dim] under the current (or averaged) parameters.
func (t *Trainer) Energies(x []float32) ([]float64, error) { return t.group.Energies(x) }

// TargetChains copies the chains of rung N to the host, [chains·dim], after the pending sweep.
func (t *Trainer) TargetChains() ([]float32, error) {
	sp := t.cfg.Spec
	if sp.Cell != nil && t.group.alone && t.perm != nil { // expanding all rungs would take a tenth of a scan
		target := make([]float32, sp.Chains*sp.dim())
		sp.Space.Expand(t.group.shards[0].Indices(t.perm[sp.rows()-sp.Chains:]), target)
		return target, nil
	}
	if g := t.group; g.alone && t.perm != nil { // without putting all rungs in order
		rows := make([]int32, sp.Chains)
		for i, of := range t.perm[sp.rows()-sp.Chains:] {
			rows[i] = int32(g.at[of].row)
		}
		return g.newLiveRows().rows(0, rows)
	}
	live, err := t.group.live()
	if err != nil {
		return nil, err
	}
	return rng.Rows(live, sp.dim(), t.perm[sp.rows()-sp.Chains:]), nil
}

// ErrNotStarted is returned for a trainer that was neither started nor restored.
var ErrNotStarted = errors.New("engine: trainer not started")
