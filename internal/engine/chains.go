package engine

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// ChainsConfig has everything that [TemperedChains] need except for their backend.
type ChainsConfig struct {
	Spec      Spec
	Tempering tempering.Config // with the same number of rungs and chains as the Spec
	Buffer    buffer.Config
	// Layout divides the chains into shards; the zero value is one shard for each group. Group is the number of their group in the
	// layout. Local are the ids of the group's shards that are held here, nil for all, and Mesh reaches the others: every process that
	// holds some makes the same calls, in the same order, of its own chains.
	Layout Layout
	Group  int
	Local  []uint32
	Mesh   Mesh
	// Programs are shared by all chains of this experiment on one backend; nil: these compile their own.
	Programs *Programs
	// Start is the state of an earlier adaptation; the zero value begins with the ladder of Tempering and the step sizes of Spec.Sampler.
	Start Adapted
	// StepsBefore is added to the step for schedules of the sampler: the number of steps with which the given weights were trained.
	StepsBefore int
	// Data has the training rows [n·dim], from which chains start if Buffer.Init is data.
	Data []float64
	// NumData and ReadData replace Data if that is nil: the number of rows, and a function that writes row i to out, [dim].
	NumData  int
	ReadData func(out []float64, i int)
	// FirstStates returns states that replace the first ones of the coldest rungs: for each rung [n·dim] with n ≥ 1, the target last. The
	// columns of all groups take them in turn. It may be nil, and the chains of a conditional energy do not read it.
	FirstStates func() ([][]float32, error)

	driven bool // the chains belong to a training elsewhere, and have its precision although they have no batch
}

// TemperedChains are ladders of chains under given weights; a ladder may have a single rung. They make scans on the shards, decide the swaps
// between two calls, move columns into and out of the replay buffer, and have the state of the adaptation. A [Trainer] adds a loss and an
// optimizer to them, and a [Sampler] rounds with their statistics.
type TemperedChains struct {
	*parameters
	cfg      *ChainsConfig
	group    *group
	ensemble *tempering.Ensemble // nil for one rung
	buffer   *buffer.Buffer      // nil if every scan starts from the data
	owners   []int32             // the row whose ladder each slot has, −1 for none, [M]; nil unless [Spec.rowLadders]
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
	swept   lastSweep
	// nextDraw says where the next scan starts. It is [TemperedChains.draw], to which a trainer and driven chains add their own starts.
	nextDraw func(given *buffer.Plan) (Draw, buffer.Plan, error)

	shortSteps bool // the current scan has them, see [Trainer.laterScan]
	replays    bool // the shards have made the scan and its swaps already, see [Sampler.replayScan]
	given      bool // the first weights come from the caller, and may be those of a trained model
	nonFinite  bool // since the start, a scan has found an energy that is not finite, apart from the draws of rung 0
}

// lastSweep has the results of the last sweep for the next report.
type lastSweep struct {
	time      time.Duration
	restarted []bool  // [B]
	perm      []int32 // how the walkers moved
}

// NewTemperedChains creates the shards, and ignores what the Spec says about a training. Programs are compiled at their first call.
func NewTemperedChains(b *backend.Backend, cfg ChainsConfig) (*TemperedChains, error) {
	sp := &cfg.Spec
	sp.Shard = uint32(cfg.Group)
	sp.Batch, sp.FromData, sp.Weighted, sp.Virtual, sp.WeightedRows = 0, false, false, false, false
	if sp.rowLadders() {
		return nil, errors.New("engine: conditional chains without a training keep their contexts, want no replay buffer")
	}
	g, err := newGroup(b, cfg)
	if err != nil {
		return nil, err
	}
	return chainsOf(g, &cfg)
}

// chainsOf returns the chains on the shards of a group.
func chainsOf(g *group, cfg *ChainsConfig) (t *TemperedChains, err error) {
	t = &TemperedChains{parameters: g.parameters, cfg: cfg, group: g}
	t.nextDraw = t.draw
	for _, s := range []struct {
		key  string
		from schedules.Config
		into *schedules.Schedule
	}{{"sampler.step_size", cfg.Spec.Sampler.StepSize, &t.stepSize}, {"sampler.noise_scale", cfg.Spec.Sampler.NoiseScale, &t.noise}} {
		if s.from.Kind == "" { // a kind of sampler that does not use it
			s.from = schedules.Constant(1)
		}
		if *s.into, err = s.from.Build(); err != nil {
			return nil, fmt.Errorf("engine: %s: %w", s.key, err)
		}
	}
	if err := t.rewind(); err != nil {
		return nil, err
	}
	return t, nil
}

// Explore makes one scan and decides its swaps. The weights stay.
func (t *TemperedChains) Explore() (Result, error) { return t.scanOnce(nil) }

// scanOnce is Explore of the given columns, if there are any.
func (t *TemperedChains) scanOnce(given *buffer.Plan) (Result, error) {
	if t.perm == nil {
		return Result{}, ErrNotStarted
	}
	draw, plan, err := t.nextDraw(given)
	if err != nil {
		return Result{}, err
	}
	return t.scanFrom(draw, plan, given == nil)
}

// scanFrom makes a scan that starts as a draw says, and its sweep.
func (t *TemperedChains) scanFrom(draw Draw, plan buffer.Plan, commit bool) (Result, error) {
	r, err := t.group.Scan(t.scan, draw)
	if err != nil {
		return Result{}, err
	}
	t.nonFinite = t.nonFinite || r.NonFinite > 0 || !stats.AllFinite(r.V[min(t.cfg.Spec.drawn(), len(r.V)):])
	return r, t.sweep(r, plan, commit)
}

// sweep ends a scan: it decides the swaps, which the next call applies, and records the plan in the replay buffer.
func (t *TemperedChains) sweep(r Result, plan buffer.Plan, commit bool) error {
	defer t.computes("swaps and statistics")()
	scan := t.scan
	t.plan = plan
	t.scan++
	t.observeSteps(r)
	var restarted []bool
	if t.ensemble != nil && !t.group.noSwaps {
		start := time.Now()
		var swept tempering.Swept
		var err error
		switch {
		case t.group.past != nil:
			swept, err = t.sweepPast(scan, r)
		case t.cfg.Spec.noisy() != nil:
			swept, err = t.sweepNoise(scan, r)
		default:
			swept, err = t.ensemble.Sweep(scan, plan.Draw, r.V)
		}
		if err != nil {
			return fmt.Errorf("engine: %w", err)
		}
		t.swept = lastSweep{time.Since(start), swept.Restarted, swept.Perm}
		if restarted = swept.Restarted; t.cfg.Spec.noisy() == nil {
			t.perm = swept.Perm
		}
		t.observeSwaps(r, swept)
		t.weigh(swept)
	}
	if t.buffer != nil && commit {
		if err := t.buffer.Commit(scan, plan, restarted); err != nil {
			return fmt.Errorf("engine: %w", err)
		}
	}
	return nil
}

// rewind resets the state on the host.
func (t *TemperedChains) rewind() (err error) {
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
	if sp.rowLadders() {
		t.owners = slices.Repeat([]int32{-1}, sp.Pool)
	}
	return nil
}

// newEnsemble returns the walkers of all columns before the first sweep.
func (t *TemperedChains) newEnsemble() (*tempering.Ensemble, error) {
	cfg, sp := t.cfg.Tempering, t.cfg.Spec
	return tempering.NewEnsemble(tempering.Settings{Ladder: t.adapting.ladder, Columns: sp.Pool, Offset: uint32(sp.firstColumn()),
		Seed: sp.Seed, Fresh: sp.Reference != nil, Schedule: cfg.Schedule, Window: max(1, cfg.Window)})
}

// SetTheta replaces the parameters, for example after averaging over groups. They change about as much as in an optimizer step, so ladder,
// step sizes and statistics stay.
func (t *TemperedChains) SetTheta(theta []float32) error {
	return t.replaced(theta, t.parameters.SetTheta(theta))
}

// AdoptTheta is SetTheta for parameters that are on the device already. It frees the array, also with an error.
func (t *TemperedChains) AdoptTheta(theta []float32, array *tensors.Tensor) error {
	return t.replaced(theta, t.parameters.AdoptTheta(theta, array))
}

// replaced notes that the parameters have been replaced, unless there was an error, which it returns.
func (t *TemperedChains) replaced(theta []float32, err error) error {
	if err == nil {
		t.group.agreed.setTheta(theta)
		t.drift.before = nil
	}
	return err
}

// Close frees the device memory.
func (t *TemperedChains) Close() { t.group.Close() }

// Dim returns the dimension of a state, Chains the number of ladders, Rungs the number of their rungs.
func (t *TemperedChains) Dim() int    { return t.cfg.Spec.dim() }
func (t *TemperedChains) Chains() int { return t.cfg.Spec.Chains }
func (t *TemperedChains) Rungs() int  { return t.cfg.Spec.Rungs }

// Stats returns the swap statistics since the last ResetPairs; zero for a single rung.
func (t *TemperedChains) Stats() tempering.Stats {
	if t.ensemble == nil {
		return tempering.Stats{}
	}
	return t.ensemble.Stats()
}

// Exploration returns, for each rung, the correlation of V before and after the exploration of a scan, since the last ResetPairs. Above ½,
// successive swaps use similar energies. NaN if not known; nil for a single rung, and for noise levels, whose swaps renew the states themselves.
func (t *TemperedChains) Exploration() []float64 {
	if t.ensemble == nil || t.cfg.Spec.noisy() != nil {
		return nil
	}
	return t.moves.rates(t.cfg.Spec.drawn() / t.cfg.Spec.Chains)
}

// TripRate returns the measured number of round trips per scan and column.
func (t *TemperedChains) TripRate() float64 {
	if t.ensemble == nil {
		return 0
	}
	return t.ensemble.TripRate()
}

// Walkers returns the rung of each walker of the first ladder, by label; nil for a single rung.
func (t *TemperedChains) Walkers() []int32 {
	if t.ensemble == nil {
		return nil
	}
	out := make([]int32, t.ensemble.NumRungs())
	t.ensemble.Positions(0, out)
	return out
}

// ResetPairs resets the statistics of the pairs and of the exploration.
func (t *TemperedChains) ResetPairs() {
	if t.ensemble != nil {
		t.ensemble.ResetPairs()
	}
	t.moves.reset()
	t.explored = cuts.Explored{}
}

// Explored summarises the exploration of the training steps since the last ResetPairs.
func (t *TemperedChains) Explored() cuts.Explored { return t.explored }

// Energies evaluates E at points [n·dim] under the current (or averaged) parameters.
func (t *TemperedChains) Energies(x []float32) ([]float64, error) { return t.group.Energies(x) }

// TargetChains copies the chains of rung N to the host, [chains·dim], after the pending sweep.
func (t *TemperedChains) TargetChains() ([]float32, error) {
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

// States copies the states of every rung to the host, [K·B·dim] rung-major, after the pending sweep.
func (t *TemperedChains) States() ([]float32, error) {
	rows, err := t.group.live()
	if err != nil {
		return nil, err
	}
	return rng.Rows(rows, t.Dim(), t.perm), nil
}

// ErrNotStarted is returned for chains or a trainer that were neither started nor restored.
var ErrNotStarted = errors.New("engine: trainer not started")
