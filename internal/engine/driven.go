package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// This file has the chains of a training whose loss and optimizer are elsewhere, such as in a loop of PyTorch. They make the scans and the
// adaptation of a [Trainer], with weights that the caller sets. driven_states.go has what the caller may do to their states.

// driven is the result of [NewDriven]. It is not safe for concurrent use, except for ScanShard.
type driven struct {
	t *TemperedChains
	// starts has the states from which some ladders begin their next scan, [rungs·n·dim]; nil for none.
	starts []float32
	// changed has for each chain the step, counted from 1, before which the caller last changed its state or its context, or at which it
	// started afresh. It follows the states through the swaps, and is 0 for a state that descends from a later draw of the reference.
	// It is in the order of the devices, [rows]; changedStored is the same for the replay buffer, [rungs·pool].
	changed, changedStored []int32
	seen                   bool // the states of all rungs have been read since the last scan
}

// NewDriven returns the chains of a training without its data and its optimizer. It serves kelvin.Chains of the Python package: the methods
// of its result are not part of this package's API, and may change.
func NewDriven(b *backend.Backend, cfg ChainsConfig) (*driven, error) {
	sp := &cfg.Spec
	if sp.FromData || sp.Past || sp.Virtual || sp.noisy() != nil {
		return nil, errors.New("engine: driven chains: want persistent chains on a ladder of temperatures, without virtual swaps")
	}
	pool, pooled := sp.Pool, sp.pooled() && sp.Context == 0
	if !pooled {
		cfg.Buffer.Reinit = 0
	}
	sp.Pool, sp.Mix = sp.Chains, false
	cfg.Layout.Groups, cfg.driven = cfg.Group+1, true
	t, err := NewTemperedChains(b, cfg)
	if err != nil {
		return nil, err
	}
	d := &driven{t: t, changed: make([]int32, sp.rows())}
	t.nextDraw = d.draw
	if pooled { // The shards get no buffer, so that replicas can make their scans without it.
		t.cfg.Spec.Pool, t.cfg.Spec.Mix, t.group.stored = pool, true, new([]float32)
		d.changedStored = make([]int32, sp.Rungs*pool)
	}
	return d, nil
}

// Chains returns the chains, for questions about them and their weights. The caller must not move them.
func (d *driven) Chains() *TemperedChains { return d.t }

// Start draws the first states, and makes the first scans. contexts is nil unless the energy is conditional, [chains·context].
func (d *driven) Start(theta, contexts []float32) error {
	if contexts != nil {
		d.t.group.setContexts(slices.Clone(contexts))
	}
	return d.t.StartAt(theta)
}

// setWeights replaces the weights. Unlike [TemperedChains.SetTheta] it lets the next step measure how far they have moved the distributions.
func (d *driven) setWeights(theta []float32) { d.t.group.SetTheta(theta) }

// Step makes the scans of one training step, and adapts if that is due. The first ladders begin at starts, [rungs·n·dim], and get contexts,
// [m·context]; both may be nil. The report has no loss.
func (d *driven) Step(starts, contexts []float32) (Report, error) {
	t := d.t
	if err := t.setSteps(t.step); err != nil {
		return Report{}, err
	}
	d.setContexts(contexts)
	d.starts = starts
	defer func() { d.starts = nil }()
	drift, perm := driftMeter{before: t.drift.before}, t.perm
	var report Report
	for i := range max(1, t.cfg.Tempering.Scans) {
		r, err := t.Explore()
		if err != nil {
			return Report{}, err
		}
		if i == 0 {
			report.Accept = slices.Clone(r.Accept)
		}
		if i == 0 && starts == nil {
			drift.measure(perm, r.V0, t.betas())
		}
		for k, accept := range r.Accept {
			report.Accept[k] += (accept - report.Accept[k]) / float64(i+1)
		}
		report.NonFinite += r.NonFinite
	}
	t.step++
	t.explored.Add(report.Accept, report.NonFinite)
	report.Step, report.Drift = t.step, drift.ess
	if t.step%t.cfg.Tempering.AdaptEvery != 0 {
		return report, nil
	}
	return report, t.adaptPoint()
}

// Contexts returns the context of every ladder, [chains·context]; nil unless the energy is conditional. The caller must not change them.
func (d *driven) Contexts() []float32 { return d.t.group.contexts }

// TargetEnergies returns E of the target chains, [chains].
func (d *driven) TargetEnergies(ctx context.Context) ([]float64, error) {
	t := d.t
	x, err := d.Negatives()
	if err != nil {
		return nil, err
	}
	if t.cfg.Spec.Context == 0 {
		// A loop asks again and again, and the usual chunk would pad its few chains to thousands of rows.
		usual := t.theta.MaxPoints
		defer func() { t.theta.MaxPoints = usual }()
		t.theta.MaxPoints = t.cfg.Spec.Chains
		return t.Energies(x)
	}
	theta, err := t.Weights()
	if err != nil {
		return nil, err
	}
	energy, _, err := AtContexts(ctx, t.theta.Device.Backend, t.programs, t.cfg.Spec, theta, backend.To64(x), backend.To64(d.Contexts()), false)
	return energy, err
}

// The names in a cut of what only driven chains have.
const (
	drivenFile          = "driven"
	changedTensor       = "changed"
	changedStoredTensor = "changed_stored"
	contextsTensor      = "contexts"
)

// Cut returns the state of the chains, without the weights.
func (d *driven) Cut() (checkpoint.Cut, error) {
	var cut checkpoint.Cut
	err := d.t.Borrow(func() (err error) {
		cut, err = d.t.Cut()
		return err
	})
	if err != nil {
		return checkpoint.Cut{}, err
	}
	delete(cut.Files, paramsFile)
	changed := rng.Rows(d.changed, 1, d.t.perm)
	cut.Files[drivenFile] = []checkpoint.Tensor{
		{Name: changedTensor, Shape: []int{len(changed)}, Data: changed},
		{Name: changedStoredTensor, Shape: []int{len(d.changedStored)}, Data: append([]int32{}, d.changedStored...)},
		{Name: contextsTensor, Shape: []int{len(d.Contexts())}, Data: append([]float32{}, d.Contexts()...)},
	}
	return cut, nil
}

// Restore sets the chains to a state of Cut, and keeps their weights. After an error they may have a part of that state.
func (d *driven) Restore(cut checkpoint.Cut) error {
	theta, err := d.t.Weights()
	if err != nil {
		return err
	}
	own := cut.Files[drivenFile]
	cut.Files = map[string][]checkpoint.Tensor{"chains": cut.Files["chains"], paramsFile: d.t.theta.Params(theta)}
	if err := d.t.Restore(&cut); err != nil {
		return err
	}
	changed, first := checkpoint.Values[int32](own, changedTensor, len(d.changed))
	stored, second := checkpoint.Values[int32](own, changedStoredTensor, len(d.changedStored))
	contexts, third := checkpoint.Values[float32](own, contextsTensor, len(d.Contexts()))
	if err := cmp.Or(first, second, third); err != nil {
		return fmt.Errorf("engine: restore the cut of step %d: %w", cut.Step, err)
	}
	copy(d.changed, changed)
	copy(d.changedStored, stored)
	if len(contexts) > 0 {
		d.t.group.setContexts(slices.Clone(contexts))
	}
	return nil
}

// Setup appends what the scans of the present step depend on besides their tasks: its number, the contexts and the weights.
func (d *driven) Setup(to []byte) ([]byte, error) {
	err := d.t.Borrow(func() error {
		theta, err := d.t.Weights()
		to = packArrays(packArrays(to, []float64{float64(d.t.step)}), d.Contexts(), theta)
		return err
	})
	return to, err
}

// Follow prepares chains with the same configuration for the tasks of a Setup. They need not have been started.
func (d *driven) Follow(setup []byte) error {
	t, sp := d.t, d.t.cfg.Spec
	step, rest, err := unpackArrays[float64](setup, 1)
	arrays, _, also := unpackArrays[float32](rest, 2)
	if err != nil || also != nil || len(arrays) != 2 || len(step[0]) != 1 || len(arrays[0]) != sp.Chains*sp.Context || len(arrays[1]) != t.theta.Size {
		return fmt.Errorf("engine: %d bytes are not the setup of these chains", len(setup))
	}
	if sp.Context > 0 {
		t.group.setContexts(slices.Clone(arrays[0]))
	}
	if t.perm == nil {
		live := make([]float32, sp.rows()*sp.dim())
		if sp.Space.Discrete() {
			sp.Space.Expand(make([]uint8, sp.rows()*sp.Space.Sites), live)
		}
		if err := t.begin(arrays[1], live, nil); err != nil {
			return err
		}
	} else {
		d.setWeights(arrays[1])
	}
	t.step = int(step[0][0])
	return t.setSteps(t.step)
}
