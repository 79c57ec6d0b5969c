package engine

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Cut takes a consistent snapshot of the training: that of its chains, with the optimizer's state and the facts of the data.
func (t *Trainer) Cut() (checkpoint.Cut, error) {
	var pace *cuts.Pace
	if p := t.learning.pace.now; p != (cuts.Pace{Factor: 1}) {
		pace = &p
	}
	cut, err := t.cutWith(pace)
	if err == nil {
		err = t.learning.addDelayed(cut.Files)
	}
	if err != nil {
		return checkpoint.Cut{}, err
	}
	if err := addFacts(cut.Files, t.cfg.Facts, t.cfg.Group); err != nil {
		return checkpoint.Cut{}, fmt.Errorf("engine: cut at step %d: %w", t.step, err)
	}
	return cut, nil
}

// Cut takes a consistent snapshot: parameters, chains with the pending sweep applied, walkers, replay buffer and adaptation. It first
// checks the conservation laws, and returns an error if they are broken.
func (t *TemperedChains) Cut() (checkpoint.Cut, error) { return t.cutWith(nil) }

// cutWith is Cut with the pace of a training, which may be nil.
func (t *TemperedChains) cutWith(pace *cuts.Pace) (checkpoint.Cut, error) {
	if t.perm == nil {
		return checkpoint.Cut{}, ErrNotStarted
	}
	st, err := t.group.State()
	if err != nil {
		return checkpoint.Cut{}, err
	}
	for _, part := range []struct {
		name string
		v    []float32
	}{{"parameter", st.Theta}, {"coordinate of a chain", st.Live}, {"coordinate in the replay buffer", st.Pool}} {
		if i := slices.IndexFunc(part.v, stats.IsNotFinite); i >= 0 {
			return checkpoint.Cut{}, &NonFiniteError{t.step, fmt.Sprintf("%s (number %d)", part.name, i), float64(part.v[i])}
		}
	}
	fail := func(err error) (checkpoint.Cut, error) {
		return checkpoint.Cut{}, fmt.Errorf("engine: cut at step %d: %w", t.step, err)
	}
	sp := t.cfg.Spec
	meta := cuts.Meta{Seed: sp.Seed, Step: t.step, Scan: t.scan, Rungs: sp.Rungs, Chains: sp.Chains, Pool: sp.Pool, Dim: sp.dim(), Space: sp.Space, Pace: pace}
	live, err := cuts.WriteStates("live", sp.Space, rng.Rows(st.Live, sp.dim(), t.perm), sp.dim())
	if err != nil {
		return fail(err)
	}
	chains := []checkpoint.Tensor{live}
	add := func(arrays ...cuts.Array) { chains = append(chains, cuts.Write(arrays...)...) }
	if st.Rows != nil {
		rows := rng.Rows(st.Rows, 1, t.perm)
		add(cuts.Named("rows", &rows))
	}
	if st.Pool != nil {
		pool, err := cuts.WriteStates("pool", sp.Space, st.Pool, sp.dim())
		if err != nil {
			return fail(err)
		}
		chains = append(chains, pool)
		add(cuts.Named("write", &t.plan.Write))
	}
	if owners := slices.Clone(t.owners); owners != nil {
		add(cuts.Named(ownersTensor, &owners))
	}
	if t.ensemble != nil {
		if err := t.ensemble.Check(); err != nil {
			return fail(err)
		}
		walkers := t.ensemble.Snapshot()
		meta.Swaps = walkers.NonFinite
		add(cuts.Walkers(&walkers)...)
	}
	add(t.adapted(&meta)...)
	if t.buffer != nil {
		if err := t.buffer.Check(); err != nil {
			return fail(err)
		}
		meta.Buffer = t.buffer.Snapshot()
		add(cuts.Named("column_start", &meta.Buffer.Start))
		meta.Buffer.Start = nil
	}
	if e := t.explored; e.Steps > 0 && stats.AllFinite(e.Accept) { // JSON has no NaN, and a cut must not fail because of the metrics
		e.Accept = slices.Clone(e.Accept)
		meta.Explored = &e
	}
	files := t.theta.Files(st.weights())
	add(writePast(files, st.Past)...)
	files["chains"] = chains
	raw, err := json.Marshal(meta)
	if err != nil {
		return checkpoint.Cut{}, err
	}
	return checkpoint.Cut{Step: t.step, Files: files, Meta: raw}, nil
}

// addFacts adds what a training knows about its data to the files of a group's cut.
func addFacts(files map[string][]checkpoint.Tensor, facts func() ([]checkpoint.Tensor, error), group int) error {
	if facts == nil || group > 0 {
		return nil
	}
	tensors, err := facts()
	if err == nil && tensors != nil {
		files[cuts.FactsFile] = tensors
	}
	return err
}

// Restore sets the trainer to the state of a cut.
func (t *Trainer) Restore(cut *checkpoint.Cut) error {
	var meta cuts.Meta
	if err := t.restore(cut, &meta); err != nil {
		return err
	}
	if err := t.learning.restoreDelayed(cut); err != nil {
		return fmt.Errorf("engine: restore the cut of step %d: %w", cut.Step, err)
	}
	t.forgetSteps()
	if pace := &t.learning.pace; meta.Pace != nil && pace.minShare > 0 {
		pace.now = *meta.Pace
	}
	return nil
}

// Restore sets the chains and their weights to the state of a cut.
func (t *TemperedChains) Restore(cut *checkpoint.Cut) error { return t.restore(cut, &cuts.Meta{}) }

// restore is Restore, and writes the description of the cut to meta.
func (t *TemperedChains) restore(cut *checkpoint.Cut, meta *cuts.Meta) error {
	fail := func(err error) error { return fmt.Errorf("engine: restore the cut of step %d: %w", cut.Step, err) }
	if err := json.Unmarshal(cut.Meta, meta); err != nil {
		return fail(err)
	}
	sp := t.cfg.Spec
	for _, f := range []struct {
		name      string
		got, want any
	}{{"seed", meta.Seed, sp.Seed}, {"rungs", meta.Rungs, sp.Rungs}, {"chains", meta.Chains, sp.Chains}, {"buffer size", meta.Pool, sp.Pool}, {"dimension", meta.Dim, sp.dim()}} {
		if f.got != f.want {
			return fail(fmt.Errorf("%s is %v, the experiment's is %v", f.name, f.got, f.want))
		}
	}
	space := meta.Space
	if space.Discrete() && !space.Equal(sp.Space) {
		return fail(fmt.Errorf("its states are %v, the experiment's %v", space, sp.Space))
	}
	chains := cut.Files["chains"]
	weights, err := t.theta.ReadFilesFor(cut, t.group.Lead())
	if err != nil {
		return fail(err)
	}
	st := stateOf(weights, nil, nil)
	if st.Past, err = t.group.readPast(cut); err != nil {
		return fail(err)
	}
	if st.Live, err = cuts.ReadStates(chains, "live", space, sp.rows(), sp.dim()); err != nil {
		return fail(err)
	}
	var plan buffer.Plan
	if sp.pooled() {
		if st.Pool, err = cuts.ReadStates(chains, "pool", space, sp.Rungs*sp.Pool, sp.dim()); err != nil {
			return fail(err)
		}
		if plan.Write, err = cuts.ReadSlots(chains, sp.Chains, sp.Pool); err != nil {
			return fail(err)
		}
	}
	if t.buffer != nil {
		if meta.Buffer.Start, err = checkpoint.Values[uint64](chains, "column_start", -1); err != nil {
			return fail(err)
		}
		if err := t.buffer.Restore(meta.Buffer); err != nil {
			return fail(err)
		}
	}
	if err := t.restoreOwners(chains); err != nil {
		return fail(err)
	}
	// This must be first, since a new window drops the information which pairs have swapped.
	if err := t.restoreAdaptation(chains, *meta); err != nil {
		return fail(err)
	}
	if t.ensemble != nil {
		e := tempering.State{NonFinite: meta.Swaps}
		if err := cuts.Read(chains, cuts.Walkers(&e)...); err != nil {
			return fail(err)
		}
		if err := t.ensemble.Restore(e); err != nil {
			return fail(err)
		}
	}
	if sp.byLabel() {
		if st.Rows, err = checkpoint.Values[int32](chains, "rows", sp.rows()); err != nil {
			return fail(err)
		}
	}
	if err := t.group.Load(st); err != nil {
		return fail(err)
	}
	t.explored = cuts.Explored{}
	if e := meta.Explored; e != nil && len(e.Accept) == sp.Rungs {
		t.explored = *e
	}
	t.step, t.scan, t.plan = meta.Step, meta.Scan, plan
	t.perm = identityPerm(sp.rows())
	if !meta.BoundedSteps {
		t.convertEarlierSizes()
	}
	t.tablesAt = tables{}
	return t.setSteps(t.step)
}

// adaptation has the parts of a cut about ladder, step sizes and reference.
type adaptation struct {
	betas              []float64
	swaps              tempering.AdapterState
	products, energies []float64 // see correlations and driftMeter
	sizes              tempering.StepSizesState
	reference          models.Gaussian
	fitted             moments
	factors, widths    []float64 // see learningScales.packed
	scaling            []float64
	weights            []float32 // of the negatives
}

// arrays returns the arrays of an adaptation that a cut of these chains has.
func (t *TemperedChains) arrays(a *adaptation) []cuts.Array {
	out := []cuts.Array{cuts.Named("betas", &a.betas)}
	if t.adapting.swaps != nil {
		out = append(append(out, cuts.Swaps(&a.swaps)...), cuts.Named("energy_products", &a.products), cuts.Named("energies", &a.energies))
	}
	if t.adapting.sizes != nil {
		out = append(out, cuts.Named("step_log", &a.sizes.Log), cuts.Named("step_sum", &a.sizes.Sum), cuts.Named("step_count", &a.sizes.Count))
	}
	if t.cfg.Spec.Sampler.Mass.Adapts() {
		out = append(out, cuts.Named("scale_factors", &a.factors), cuts.Named("scale_widths", &a.widths), cuts.Named("scale_sums", &a.scaling))
	}
	if t.cfg.Spec.Variational {
		out = append(out, cuts.Named("reference_mean", &a.reference.Mean), cuts.Named("reference_std", &a.reference.Std),
			cuts.Named("fitted_sum", &a.fitted.sum), cuts.Named("fitted_squares", &a.fitted.squares))
	}
	if t.cfg.Spec.Weighted {
		out = append(out, cuts.Named("weights", &a.weights))
	}
	return out
}

// adapted returns the arrays of the adaptation, and writes the rest to meta.
func (t *TemperedChains) adapted(meta *cuts.Meta) []cuts.Array {
	a := &t.adapting
	meta.Points, meta.RefitAt, meta.Fitted = a.points, a.refitAt, a.fitted.n
	meta.BoundedSteps = t.findEarlierRatios() != nil
	out := adaptation{betas: t.betas(), reference: a.reference, weights: t.weights}
	out.fitted.sum, out.fitted.squares = slices.Clone(a.fitted.sum), slices.Clone(a.fitted.squares)
	if a.swaps != nil {
		out.swaps, out.products = a.swaps.Snapshot(), slices.Concat(t.moves.aa, t.moves.bb, t.moves.ab)
		meta.SwapMoves, meta.Window = out.swaps.Moves, t.ensemble.Window()
		if t.drift.before != nil { // in the order of the states after the pending sweep, as in the cut
			out.energies = rng.Rows(t.drift.before, 1, t.perm)
		}
	}
	if a.scales != nil {
		out.factors, out.widths, out.scaling = a.scales.packed()
	}
	if a.sizes != nil {
		out.sizes = a.sizes.Snapshot()
		meta.SizeMoves = out.sizes.Moves
	}
	return t.arrays(&out)
}

// restoreAdaptation is the inverse of adapted.
func (t *TemperedChains) restoreAdaptation(chains []checkpoint.Tensor, meta cuts.Meta) error {
	a, sp := &t.adapting, t.cfg.Spec
	var in adaptation
	if err := cuts.Read(chains, t.arrays(&in)...); err != nil {
		return err
	}
	in.swaps.Moves, in.sizes.Moves, t.weights = meta.SwapMoves, meta.SizeMoves, in.weights
	ladder := a.ladder
	if t.group.past == nil { // else they belong to the models on the rungs, see readPast
		var err error
		if ladder, err = tempering.LadderOf(in.betas); err != nil {
			return err
		}
	}
	if a.swaps != nil {
		if err := t.setLadder(ladder); err != nil {
			return err
		}
		if err := t.ensemble.SetWindow(meta.Window); err != nil {
			return err
		}
		if err := a.swaps.Restore(in.swaps); err != nil {
			return err
		}
	}
	if a.sizes != nil {
		if err := a.sizes.Restore(in.sizes); err != nil {
			return err
		}
	}
	if sp.Sampler.Mass.Adapts() {
		if err := a.scales.unpack(in.factors, in.widths, in.scaling); err != nil {
			return err
		}
		t.setScales()
	}
	if q := in.reference; sp.Variational {
		if err := q.Validate(); err != nil || q.Dim() != sp.dim() {
			return fmt.Errorf("reference of %d dimensions, want a valid one of %d: %w", q.Dim(), sp.dim(), err)
		}
		a.reference, a.fitted = q, moments{meta.Fitted, slices.Clone(in.fitted.sum), slices.Clone(in.fitted.squares)} // the sums then continue in these slices
		t.group.setReference(q)
	}
	a.points, a.refitAt = meta.Points, meta.RefitAt
	if t.ensemble == nil {
		return nil
	}
	if n := sp.Rungs; len(in.products) != 3*n {
		return fmt.Errorf("energy_products: %d numbers, want %d", len(in.products), 3*n)
	}
	if n := len(in.energies); n != 0 && n != sp.rows() {
		return fmt.Errorf("energies: %d numbers, want %d or none", n, sp.rows())
	}
	for i, sums := range [][]float64{t.moves.aa, t.moves.bb, t.moves.ab} {
		copy(sums, in.products[i*sp.Rungs:])
	}
	t.drift.before = nil
	if len(in.energies) > 0 {
		t.drift.before = in.energies
	}
	return nil
}

// Digest returns the SHA-256 of the content that a cut would have now.
func (t *Trainer) Digest() (string, error) { return digestOf(t.Cut()) }

func digestOf(cut checkpoint.Cut, err error) (string, error) {
	if err != nil {
		return "", err
	}
	return cut.Sum()
}

// Discrete states are sent between shards as one byte for each site, as in cuts, and are rows of float32 on a device. Real numbers are
// float32 everywhere.

// stateBytes encodes states x [n·dim] for another shard.
func (s Spec) stateBytes(x []float32) ([]byte, error) {
	if !s.Space.Discrete() {
		return Bytes(x), nil
	}
	return s.Space.Compact(x)
}

// statesFrom decodes n states that stateBytes has encoded. The caller must not change them.
func (s Spec) statesFrom(key Key, data []byte, n int) ([]float32, error) {
	if want := n * cuts.StateSize(s.Space, s.dim()); len(data) != want {
		return nil, fmt.Errorf("engine: %v: %d bytes, want %d", key, len(data), want)
	}
	if !s.Space.Discrete() {
		return Numbers[float32](data)
	}
	if err := s.Space.Check(data); n > 0 && err != nil {
		return nil, fmt.Errorf("engine: %v: %w", key, err)
	}
	out := make([]float32, n*s.dim())
	s.Space.Expand(data, out)
	return out, nil
}

// pullStates waits for n states.
func (s Spec) pullStates(mesh Mesh, key Key, n int) ([]float32, error) {
	data, err := pullBytes(mesh, key)
	if err != nil {
		return nil, err
	}
	return s.statesFrom(key, data, n)
}
