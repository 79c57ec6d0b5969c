package cuts

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/states"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// ErrNoChains is returned for a cut of a training that keeps no chains from step to step.
var ErrNoChains = errors.New("no chains in it")

// ChainRecord is what a group's cut says about its chains, for display and for checks. Reading it needs no device.
type ChainRecord struct {
	Step   int
	Scan   uint64
	Rungs  int              // K
	Chains int              // B, the number of ladders that a scan moves
	Pool   int              // M, the number of columns in the pool
	Dim    int              // numbers in a state
	Space  states.Space     // of discrete states; zero for real numbers
	Betas  []float64        // [K]
	Models []int32          // [K−2], training steps of the models between the reference and the target; nil if these rungs are temperatures
	States []float32        // [K·M·dim], rung by rung from the hottest, as the next scan starts
	Live   *tempering.State // state of the walkers; nil for a single rung
	Buffer buffer.State     // Start is [M]
}

// ReadChains reads what a group's cut says about its chains and checks the conservation laws: every column holds each of its walkers
// once, and what was drawn from the buffer was written back. The error is [ErrNoChains] if there is nothing to read.
func ReadChains(cut *checkpoint.Cut) (*ChainRecord, error) {
	fail := func(err error) (*ChainRecord, error) {
		return nil, fmt.Errorf("cut of step %d: %w", cut.Step, err)
	}
	chains := cut.Files["chains"]
	if chains == nil || !slices.ContainsFunc(chains, isNamed("column_start")) {
		return fail(ErrNoChains)
	}
	var meta Meta
	if err := json.Unmarshal(cut.Meta, &meta); err != nil {
		return fail(err)
	}
	if meta.Rungs < 1 || meta.Chains < 1 || meta.Pool < 1 || meta.Dim < 1 {
		return fail(fmt.Errorf("%d rungs, %d chains, %d columns of %d numbers, want at least 1 of each", meta.Rungs, meta.Chains, meta.Pool, meta.Dim))
	}
	r := &ChainRecord{Step: cut.Step, Scan: meta.Scan, Rungs: meta.Rungs, Chains: meta.Chains, Pool: meta.Pool, Dim: meta.Dim, Space: meta.Space, Buffer: meta.Buffer}
	if err := Read(chains, Named("betas", &r.Betas), Named("column_start", &r.Buffer.Start)); err != nil {
		return fail(err)
	}
	if slices.ContainsFunc(chains, isNamed(RungSteps)) {
		if err := Read(chains, Named(RungSteps, &r.Models)); err != nil {
			return fail(err)
		}
	}
	if r.Rungs > 1 {
		r.Live = &tempering.State{NonFinite: meta.Swaps}
		if err := Read(chains, Walkers(r.Live)...); err != nil {
			return fail(err)
		}
	}
	if err := r.Check(); err != nil {
		return fail(err)
	}
	pages, err := r.pages(chains)
	if err != nil {
		return fail(err)
	}
	r.States = make([]float32, r.Rungs*r.Pool*r.Dim)
	pages.each(func(column, row []float32) { copy(column, row) }, r.States)
	return r, nil
}

// Check verifies the conservation laws.
func (r *ChainRecord) Check() error {
	// Only a ring buffer drops columns and has a moving pointer.
	ring := r.Buffer.Dropped > 0 || r.Buffer.Pointer > 0
	columns, err := buffer.New(buffer.Settings{Slots: r.Pool, Live: r.Chains, Ring: ring})
	if err != nil {
		return err
	}
	if err := columns.Restore(r.Buffer); err != nil {
		return err
	}
	if r.Live == nil {
		return nil
	}
	betas := r.Betas
	if r.Models != nil { // several models have β = 1, and walkers do not depend on β
		betas = make([]float64, len(betas))
		for k := range betas {
			betas[k] = float64(k) / float64(len(betas)-1)
		}
	}
	ladder, err := tempering.LadderOf(betas)
	if err != nil {
		return err
	}
	if ladder.NumRungs() != r.Rungs {
		return fmt.Errorf("betas: %d numbers, want %d", ladder.NumRungs(), r.Rungs)
	}
	// The schedule is not known here. windowed accepts every state that the others accept, and also closed pairs.
	walkers, err := tempering.NewEnsemble(tempering.Settings{Ladder: ladder, Columns: r.Pool, Schedule: "windowed"})
	if err != nil {
		return err
	}
	return walkers.Restore(*r.Live)
}

// checkStates returns an error unless every rung of every column has a state, with finite numbers or valid values of the sites.
func (r *ChainRecord) checkStates() error {
	if want := r.Rungs * r.Pool * r.Dim; len(r.States) != want {
		return fmt.Errorf("%d numbers in the states, want %d", len(r.States), want)
	}
	if i := slices.IndexFunc(r.States, func(v float32) bool { return v-v != 0 }); i >= 0 { // v − v is NaN for infinities too
		return fmt.Errorf("number %d of the states is %g, want finite ones", i, r.States[i])
	}
	if !r.Space.Discrete() {
		return nil
	}
	if _, err := r.Space.Compact(r.States); err != nil {
		return fmt.Errorf("states: %w", err)
	}
	return nil
}

// Write stores states, walker labels and the columns' starts in the cut that they were read from. Other cuts that share its tensors change
// too. Nothing is written if the conservation laws do not hold.
func (r *ChainRecord) Write(cut *checkpoint.Cut) error {
	fail := func(err error) error { return fmt.Errorf("cut of step %d: %w", cut.Step, err) }
	if err := cmp.Or(r.checkStates(), r.Check()); err != nil {
		return fail(err)
	}
	was, err := ReadChains(cut)
	if err != nil {
		return err
	}
	if was.Rungs != r.Rungs || was.Pool != r.Pool || was.Dim != r.Dim {
		return fail(fmt.Errorf("%d rungs of %d columns of %d numbers, want %d of %d of %d", r.Rungs, r.Pool, r.Dim, was.Rungs, was.Pool, was.Dim))
	}
	chains := cut.Files["chains"]
	pages, err := r.pages(chains)
	if err != nil {
		return fail(err)
	}
	pages.live, pages.pool = slices.Clone(pages.live), slices.Clone(pages.pool) // an identical file of another group may share the arrays
	pages.each(func(column, row []float32) { copy(row, column) }, r.States)
	for name, rows := range map[string][]float32{"live": pages.live, "pool": pages.pool} {
		if i := slices.IndexFunc(chains, isNamed(name)); i >= 0 {
			if chains[i], err = WriteStates(name, r.Space, rows, r.Dim); err != nil {
				return fail(err)
			}
		}
	}
	replace := func(name string, data any) {
		if i := slices.IndexFunc(chains, isNamed(name)); i >= 0 {
			chains[i].Data = data
		}
	}
	replace("column_start", slices.Clone(r.Buffer.Start))
	if r.Live != nil {
		replace("labels", slices.Clone(r.Live.Labels))
	}
	// The energies of the last scan belong to the earlier states.
	if i := slices.IndexFunc(chains, isNamed("energies")); i >= 0 && !slices.Equal(was.States, r.States) {
		chains[i] = vector("energies", []float64{})
	}
	return nil
}

// pages has the arrays in which a cut stores the states of all columns.
type pages struct {
	record     *ChainRecord
	live, pool []float32
	write      []int32 // slot that a live column is written to before the next scan; nil without a pool
}

func (r *ChainRecord) pages(chains []checkpoint.Tensor) (pages, error) {
	p := pages{record: r}
	var err error
	if p.live, err = ReadStates(chains, "live", r.Space, r.Rungs*r.Chains, r.Dim); err != nil {
		return p, err
	}
	if !slices.ContainsFunc(chains, isNamed("pool")) {
		if r.Pool != r.Chains {
			return p, fmt.Errorf("no pool for %d columns of which %d are live", r.Pool, r.Chains)
		}
		return p, nil
	}
	if p.pool, err = ReadStates(chains, "pool", r.Space, r.Rungs*r.Pool, r.Dim); err != nil {
		return p, err
	}
	p.write, err = ReadSlots(chains, r.Chains, r.Pool)
	return p, err
}

// each calls f for every state [dim] in columns with the matching row of the cut. That is a live row if the last scan moved the column,
// else a row of the pool.
func (p pages) each(f func(column, row []float32), columns []float32) {
	k, b, m, dim := p.record.Rungs, p.record.Chains, p.record.Pool, p.record.Dim
	moved := make([]int, m) // live column of each slot, −1 for none
	for c := range moved {
		if moved[c] = c; p.pool != nil {
			moved[c] = -1
		}
	}
	for j, slot := range p.write {
		if slot >= 0 {
			moved[slot] = j
		}
	}
	for rung := range k {
		for c, j := range moved {
			from, at := p.live, rung*b+j
			if j < 0 {
				from, at = p.pool, rung*m+c
			}
			column := (rung*m + c) * dim
			f(columns[column:column+dim], from[at*dim:(at+1)*dim])
		}
	}
}

// StateSize is the size of a state in a cut in bytes: float32 [dim], or one byte for each site.
func StateSize(space states.Space, dim int) int {
	if space.Discrete() {
		return space.Sites
	}
	return 4 * dim
}

// WriteStates returns the tensors that a cut has for states x [rows·dim].
func WriteStates(name string, space states.Space, x []float32, dim int) (checkpoint.Tensor, error) {
	if !space.Discrete() {
		return checkpoint.Tensor{Name: name, Shape: []int{len(x) / dim, dim}, Data: x}, nil
	}
	rows, err := space.Compact(x)
	if err != nil {
		return checkpoint.Tensor{}, fmt.Errorf("%s: %w", name, err)
	}
	return checkpoint.Tensor{Name: name, Shape: []int{len(x) / dim, space.Sites}, Data: rows}, nil
}

// ReadStates is the inverse of WriteStates, and returns rows for a device, [rows·dim]. For cuts of earlier versions, space is not known.
func ReadStates(tensors []checkpoint.Tensor, name string, space states.Space, rows, dim int) ([]float32, error) {
	if !space.Discrete() {
		return checkpoint.Values[float32](tensors, name, rows, dim)
	}
	values, err := checkpoint.Values[uint8](tensors, name, rows, space.Sites)
	if err != nil {
		return nil, err
	}
	if err := space.Check(values); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	out := make([]float32, rows*dim)
	space.Expand(values, out)
	return out, nil
}

// ReadSlots returns for each chain that a scan moves the column of the replay buffer that it belongs to, −1 for none.
func ReadSlots(tensors []checkpoint.Tensor, chains, pool int) ([]int32, error) {
	slots, err := checkpoint.Values[int32](tensors, "write", chains)
	for _, slot := range slots {
		if slot < -1 || int(slot) >= pool {
			return nil, fmt.Errorf("write: slot %d, want -1 to %d", slot, pool-1)
		}
	}
	return slots, err
}

// WalkerCount counts the walkers in a cut. If the conservation laws hold, every ladder has each of its labels once, so Labels =
// Ladders·Rungs, and every walker that was created is alive or was replaced by a new one: Created − Retired = Live.
type WalkerCount struct {
	Ladders, Rungs         int    // 0 without chains
	Labels                 uint64 // (ladder, label) that are on exactly one rung
	Created, Retired, Live uint64
}

// CountWalkers counts the walkers in the cut of one group, from the stored data alone.
func CountWalkers(cut *checkpoint.Cut) (c WalkerCount, err error) {
	chains, ok := cut.Files["chains"]
	if !ok {
		return c, nil
	}
	fail := func(err error) (WalkerCount, error) {
		return c, fmt.Errorf("walkers of step %d: %w", cut.Step, err)
	}
	var meta Meta
	if err := json.Unmarshal(cut.Meta, &meta); err != nil {
		return fail(err)
	}
	labels, err := checkpoint.Values[int32](chains, "labels", -1)
	if err != nil {
		// With a single rung, every chain is the only walker of its column.
		starts, err := checkpoint.Values[uint64](chains, "column_start", -1)
		if err != nil {
			return c, nil
		}
		n := uint64(len(starts))
		return WalkerCount{Ladders: len(starts), Rungs: 1, Labels: n, Created: n, Live: n}, nil
	}
	lineage, err := checkpoint.Values[uint32](chains, "lineage", len(labels))
	if err != nil {
		return fail(err)
	}
	if meta.Rungs < 1 || len(labels)%meta.Rungs != 0 {
		return fail(fmt.Errorf("%d labels, want a multiple of the %d rungs", len(labels), meta.Rungs))
	}
	c.Rungs, c.Ladders = meta.Rungs, len(labels)/meta.Rungs
	seen := make([]int, len(labels))
	for at, label := range labels {
		if label >= 0 && int(label) < c.Rungs {
			seen[int(label)*c.Ladders+at%c.Ladders]++
		}
	}
	for walker, times := range seen {
		if times == 1 {
			c.Labels++
		}
		c.Live += uint64(times)
		c.Created += uint64(lineage[walker]) + 1
		c.Retired += uint64(lineage[walker])
	}
	return c, nil
}
