package engine

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file lets one shard of a sampler make scans by itself. In shapes, K is the number of rungs and L that of the shard's ladders.

// shardLadders are the ladders of one shard during a round. They decide their own swaps, with the random numbers that the sampler has for
// them, and adapt their own step sizes.
type shardLadders struct {
	// t has only these ladders. It shares the weights and the chains on the device with the sampler, and is never closed.
	t *TemperedChains
	// epoch names the round, in all processes; 0 before the first.
	epoch  uint64
	adapts bool
	// compared computes the statistics of a target state, for the seed of the round.
	compared diagnostics.Statistics
}

// shardState is all that the next scans of a shard depend on, besides the configuration and the weights.
type shardState struct {
	Seed, Scan     uint64
	StepsBefore    int
	Adapts         bool
	Betas, Factors []float64 // [K]
	Sizes          tempering.StepSizesState
	Reference      models.Gaussian // empty unless it moves
	Window         int
	Clock          uint64  // the scans of every ladder, see [tempering.State]
	Swapped        []bool  // [K−1, L]; nil unless the schedule is windowed
	Perm, Labels   []int32 // [K·L], see [TemperedChains] and [positions]
	Live, Noise    []byte  // the states in the order of the device, and [explore.NoiseChains.Arrays]; nil if the device has them
}

// A scanRecord is what a shard reports of a scan. Its numbers are those of float32, apart from Statistics.
type scanRecord struct {
	V, V0, Below, Above []float64 // [K·L], see [Result]
	Accept              []float64 // [K]
	NonFinite           int
	Targets             []float32 // the states of the target rung after the swaps, [L·dim]; nil unless wanted
	Statistics          []float64 // of these states, [L·statistics]; nil unless wanted
}

// recordKind says what the record of a scan has about the target rung.
type recordKind = byte

const (
	wantsNothing recordKind = iota
	wantsTargets
	wantsStatistics
)

// newShardLadders returns the ladders of a shard of a sampler.
func newShardLadders(whole *TemperedChains, shard int) *shardLadders {
	g, cfg := whole.group, *whole.cfg
	first, end := g.places[shard].Ladders[0], g.places[shard].Ladders[1]
	sp := &cfg.Spec
	sp.Chains, sp.Pool, sp.Shard = end-first, end-first, uint32(shard)
	cfg.Tempering.Chains, cfg.Layout = sp.Chains, Layout{}
	alone := newShardGroup(Layout{Placement: "ladder", Split: 1, Rungs: sp.Rungs, Chains: sp.Chains, Groups: 1}, shard, nil, nil)
	weights := &parameters{shardGroup: alone, theta: g.theta, programs: g.programs}
	own := &group{parameters: weights, positions: newPositions(*sp, alone.places, 1), spec: *sp, shards: []*explore.Chains{g.shards[shard]}, compiling: true}
	if sp.Context > 0 {
		own.contexts = g.contexts[first*sp.Context : end*sp.Context]
	}
	return &shardLadders{t: &TemperedChains{parameters: weights, cfg: &cfg, group: own, stepSize: whole.stepSize, noise: whole.noise}}
}

// stateOfLadders returns the state of the ladders from first to end, without the arrays on the device.
func stateOfLadders(t *TemperedChains, first, end int, adapts bool) shardState {
	sp, a, walkers := t.cfg.Spec, &t.adapting, t.ensemble.Snapshot()
	st := shardState{Seed: sp.Seed, Scan: t.scan, StepsBefore: t.cfg.StepsBefore, Adapts: adapts, Betas: t.betas(), Factors: a.factors,
		Window: t.ensemble.Window(), Clock: walkers.Scans[first]}
	if a.sizes != nil {
		st.Sizes = a.sizes.Snapshot()
	}
	if sp.Variational {
		st.Reference = a.reference
	}
	if slices.Contains(walkers.Swapped, true) {
		st.Swapped = columnsOf(walkers.Swapped, sp.Chains, first, end)
	}
	renumbered := func(rows []int32) []int32 {
		own := columnsOf(rows, sp.Chains, first, end)
		for i, row := range own {
			own[i] = int32(int(row)/sp.Chains*(end-first) + int(row)%sp.Chains - first)
		}
		return own
	}
	st.Perm, st.Labels = renumbered(t.perm), renumbered(t.group.labels)
	return st
}

// columnsOf returns the columns from first to end of a table [n·width].
func columnsOf[T any](table []T, width, first, end int) (out []T) {
	for row := range slices.Chunk(table, width) {
		out = append(out, row[first:end]...)
	}
	return out
}

// state returns the state of the ladders with their arrays.
func (l *shardLadders) state() (*shardState, error) {
	st, chains := stateOfLadders(l.t, 0, l.t.Chains(), l.adapts), l.t.group.shards[0]
	if err := l.upload(); err != nil { // the values of noise levels belong to their β
		return nil, err
	}
	live, err := chains.Live()
	if err != nil {
		return nil, err
	}
	if st.Live, err = l.t.cfg.Spec.stateBytes(live); err != nil {
		return nil, err
	}
	arrays, err := chains.Noise().Arrays(false)
	st.Noise = packArrays(nil, arrays...)
	return &st, err
}

// restore sets the ladders to a state in the round of an epoch.
func (l *shardLadders) restore(epoch uint64, st *shardState) error {
	t, chains := l.t, l.t.group.shards[0]
	sp := &t.cfg.Spec
	l.epoch = 0 // until all is done
	sp.Seed, chains.Seed, t.cfg.StepsBefore = st.Seed, st.Seed, st.StepsBefore
	t.cfg.Start = Adapted{Betas: st.Betas, Factors: st.Factors, Reference: &st.Reference}
	if len(st.Perm) != sp.rows() {
		return fmt.Errorf("engine: the state of a shard has %d rows, want %d", len(st.Perm), sp.rows())
	}
	if err := t.rewind(); err != nil {
		return err
	}
	t.scan, t.perm = st.Scan, st.Perm
	if sizes := t.adapting.sizes; sizes != nil {
		if err := sizes.Restore(st.Sizes); err != nil {
			return err
		}
	}
	if err := t.ensemble.SetWindow(st.Window); err != nil {
		return err
	}
	walkers := t.ensemble.Snapshot() // swaps do not depend on which walker is where
	walkers.Scans = slices.Repeat([]uint64{st.Clock}, sp.Chains)
	copy(walkers.Swapped, st.Swapped)
	if err := t.ensemble.Restore(walkers); err != nil {
		return err
	}
	if err := t.group.put(st.Labels, sp.byLabel()); err != nil {
		return err
	}
	if st.Live != nil {
		if err := l.load(st); err != nil {
			return err
		}
	}
	l.epoch, l.adapts = epoch, st.Adapts
	l.compared = diagnostics.NewStatistics(sp.Seed, sp.comparedDim())
	return nil
}

// load copies the arrays of a state to the device.
func (l *shardLadders) load(st *shardState) error {
	sp, chains := l.t.cfg.Spec, l.t.group.shards[0]
	live, err := sp.statesFrom(Key{Kind: StatesBlob, Shard: sp.Shard}, st.Live, sp.rows())
	if err != nil {
		return err
	}
	arrays, _, err := unpackArrays[float32](st.Noise, math.MaxInt)
	if err != nil {
		return err
	}
	chains.Load(live, nil)
	if err := l.upload(); err != nil {
		return err
	}
	return chains.Noise().SetArrays(arrays)
}

// upload puts β and the step sizes on the device, where the sampler may have put its own.
func (l *shardLadders) upload() error {
	l.t.tablesAt = tables{}
	return l.t.setSteps(0)
}

// run makes the scans of a span, and returns their records. Ladders that are behind, since another process has made their last scans,
// first repeat these.
func (l *shardLadders) run(s span) (records []scanRecord, err error) {
	if err := l.upload(); err != nil {
		return nil, err
	}
	for l.t.scan < s.end() {
		recorded, want := l.t.scan >= s.From, wantsNothing
		if recorded {
			want = s.Wants[l.t.scan-s.From]
		}
		record, err := l.scan(want)
		if err != nil {
			l.epoch = 0
			return nil, err
		}
		if recorded {
			records = append(records, record)
		}
	}
	return records, nil
}

// scan makes one scan with its swaps.
func (l *shardLadders) scan(want recordKind) (scanRecord, error) {
	t := l.t
	r, err := t.group.Scan(t.scan, Draw{Perm: t.perm})
	if err != nil {
		return scanRecord{}, err
	}
	if t.cfg.Spec.noisy() != nil { // nothing reads it
		r.V0 = nil
	}
	for _, v := range [][]float64{r.V, r.V0, r.Below, r.Above, r.Accept} {
		roundToSingle(v)
	}
	if err := t.sweep(r, buffer.Plan{}, false); err != nil {
		return scanRecord{}, err
	}
	record := scanRecord{V: r.V, V0: r.V0, Below: r.Below, Above: r.Above, Accept: r.Accept, NonFinite: r.NonFinite}
	if want != wantsNothing {
		if record.Targets, err = t.TargetChains(); err != nil {
			return scanRecord{}, err
		}
	}
	if want == wantsStatistics {
		record.Targets, record.Statistics = nil, l.statistics(record.Targets, r.V)
	}
	if !l.adapts {
		return record, nil
	}
	t.moveSizes()
	return record, t.setSteps(0)
}

// statistics returns what a recorder keeps of the target states [L·dim] after a scan that has found v, [L·statistics].
func (l *shardLadders) statistics(states []float32, v []float64) (out []float64) {
	for ladder, energy := range l.t.targetEnergies(states, v) {
		state := domain.Compared(l.t.cfg.Spec.Domain, states[ladder*l.t.Dim():][:l.t.Dim()])
		out = append(append(out, energy), l.compared.Of(state)...)
	}
	return out
}

// targetEnergies returns E of the states of the target rung, [chains·dim], after the swaps of a scan that has found v.
func (t *TemperedChains) targetEnergies(states []float32, v []float64) []float64 {
	energies := rng.Rows(v, 1, t.perm[len(v)-t.Chains():])
	for b, logReference := range t.logReferences(states) {
		energies[b] = -energies[b] - logReference
	}
	return energies
}

// roundToSingle rounds numbers in place to those that messages carry, so that it does not matter where a shard is.
func roundToSingle(v []float64) { copy(v, backend.Single(v)) }
