// Package ownloop has the chains behind kelvin.Chains of the Python package: the negatives of a training whose loss and optimizer are the
// user's. They are the chains of an experiment, with their metrics, their verdict and their checkpoints, and they end as a run.
//
//	c, err := ownloop.New(m, b, ownloop.Options{})
//	err = c.Start(theta, nil)
//	for range steps {
//		err = c.SetWeights(theta, 0, len(theta))
//		negatives, err := c.Step(ctx, nil, nil)
//	}
//	err = c.WriteRun(cfg, "runs/model", version)
package ownloop

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/training"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// ErrNotFinite is in the error for weights or states with a NaN or an infinity.
var ErrNotFinite = errors.New("not finite")

// Options are the options of [New].
type Options struct {
	// Group gives the chains their own random numbers, such as those of one rank of a distributed training.
	Group int
	// Replicas make the scans of the shards, and must have the model. They may be nil, and change no result.
	Replicas sampling.Replicas
}

// Chains are the chains of a model, with weights that the caller sets. They are not safe for concurrent use.
type Chains struct {
	Options
	model    *model.Model
	backend  *backend.Backend
	driven   model.Driven
	tempered *engine.TemperedChains // of driven
	search   search

	verified bool // the replicas have made a step, whose results were compared
	recorder *training.Recorder
	records  []runlog.Record
	began    time.Time // when the first step would have been if there had been no interruption
}

// New returns chains that must be started, and closed.
func New(m *model.Model, b *backend.Backend, o Options) (*Chains, error) {
	d, err := m.Driven(b, o.Group)
	if err != nil {
		return nil, err
	}
	return &Chains{Options: o, model: m, backend: b, driven: d, tempered: d.Chains(), search: newSearch(m, o.Group),
		recorder: training.NewRecorder(m.Config), began: time.Now()}, nil
}

// Close frees the device memory.
func (c *Chains) Close() {
	c.search.programs.Close()
	c.tempered.Close()
}

// Start draws the first states. theta are the weights, in the flat order of the network's parameters. A conditional model needs a context
// for each ladder, [chains·context].
func (c *Chains) Start(theta, contexts []float32) error {
	if err := errors.Join(c.checkWeights(theta), c.checkContexts(contexts)); err != nil {
		return err
	}
	c.search.start(theta)
	return c.driven.Start(theta, contexts)
}

// SetWeights replaces the weights, of which only theta[from:to] have changed. If they are refused, the chains are as they were.
func (c *Chains) SetWeights(theta []float32, from, to int) error {
	if from < 0 || to < from || to > len(theta) {
		return fmt.Errorf("weights: numbers %d to %d have changed, want a part of the %d", from, to, len(theta))
	}
	if err := c.checkWeights(theta); err != nil {
		return err
	}
	c.search.setWeights(theta, from, to)
	return c.driven.UpdateWeights(theta, from, to)
}

// Step makes the scans of a training step, and returns the states of the target rung, [chains·dim]. The first ladders begin at starts,
// [rungs·n·dim], and get contexts, [m·context]; both may be nil. If these are refused, the chains are as they were. Without starts, a
// few of the states may be spurious minima instead, see search.go.
func (c *Chains) Step(ctx context.Context, starts, contexts []float32) ([]float32, error) {
	if err := errors.Join(c.checkStates("starts", starts), c.checkContexts(contexts)); err != nil {
		return nil, err
	}
	if c.Replicas != nil {
		model.DelegateStep(ctx, c.driven, c.Group, c.Replicas, !c.verified)
		c.verified = true
	}
	report, err := c.driven.Step(starts, contexts)
	if err != nil {
		return nil, err
	}
	c.recorder.Add(report)
	if report.Step%c.model.Config.Train.LogEvery == 0 {
		c.record(report)
	}
	negatives, err := c.driven.Negatives()
	if i := slices.IndexFunc(negatives, notFinite); i >= 0 {
		return nil, fmt.Errorf("step %d: chain %d is %w (%v): use a lower sampler.step_size, or sampler.kind: mala, and give the chains new starts",
			report.Step, i/c.tempered.Dim(), ErrNotFinite, negatives[i])
	}
	if err != nil || starts != nil {
		return negatives, err
	}
	return c.addMinima(ctx, negatives)
}

// Steps returns the number of finished steps.
func (c *Chains) Steps() int { return c.tempered.Step() }

// Negatives returns the states of the target rung, [chains·dim].
func (c *Chains) Negatives() ([]float32, error) { return c.driven.Negatives() }

// States returns the states of every rung, [rungs·chains·dim].
func (c *Chains) States() ([]float32, error) { return c.driven.States() }

// SetStates replaces the states of the first ladders on every rung, [rungs·n·dim].
func (c *Chains) SetStates(x []float32) error {
	if err := c.checkStates("states", x); err != nil {
		return err
	}
	return c.driven.SetStates(x)
}

// Contexts returns the context of every ladder, [chains·context]; nil unless the model is conditional.
func (c *Chains) Contexts() []float32 { return c.driven.Contexts() }

// TargetEnergies returns E with its base at the states of the target rung, [chains].
func (c *Chains) TargetEnergies(ctx context.Context) ([]float64, error) {
	return c.driven.TargetEnergies(ctx)
}

// exponent has the bits of a float32 that are all set in a NaN and in an infinity.
const exponent = 0xff << 23

func notFinite(v float32) bool { return math.Float32bits(v)&exponent == exponent }

// allFinite sees every weight at every step, so it has no branches: adding 1 to an exponent carries into the sign bit only if it is full.
func allFinite(v []float32) bool {
	carry := func(v float32) uint32 { return math.Float32bits(v)&exponent + 1<<23 }
	var all uint32
	for ; len(v) >= 4; v = v[4:] {
		all |= carry(v[0]) | carry(v[1]) | carry(v[2]) | carry(v[3])
	}
	return all>>31 == 0 && !slices.ContainsFunc(v, notFinite)
}

func (c *Chains) checkWeights(theta []float32) error {
	if want := models.NumParams(c.model.Network); len(theta) != want {
		return fmt.Errorf("weights: %d numbers, want %d", len(theta), want)
	}
	if allFinite(theta) {
		return nil
	}
	for _, p := range c.model.Network.Params() {
		for i, v := range theta[:p.Size()] {
			if notFinite(v) {
				return fmt.Errorf("after step %d: number %d of the parameter %s is %w (%v): restore the weights, then lower the learning rate, or clip the gradient",
					c.Steps(), i, p.Name, ErrNotFinite, v)
			}
		}
		theta = theta[p.Size():]
	}
	return nil
}

// checkStates checks states of some ladders on every rung.
func (c *Chains) checkStates(name string, x []float32) error {
	if len(x) == 0 {
		return nil
	}
	ladder := c.tempered.Rungs() * c.tempered.Dim()
	if len(x)%ladder != 0 || len(x)/ladder > c.tempered.Chains() {
		return fmt.Errorf("%s: %d numbers, want %d for each of at most %d ladders", name, len(x), ladder, c.tempered.Chains())
	}
	row := func(i int) int { return i / c.tempered.Dim() % (len(x) / ladder) }
	if i := slices.IndexFunc(x, notFinite); i >= 0 {
		return fmt.Errorf("%s: row %d is %w (%v)", name, row(i), ErrNotFinite, x[i])
	}
	if box, walled := c.model.Config.Sampler.Bounds(); walled {
		if i := slices.IndexFunc(x, func(v float32) bool { return v < float32(box.Lo) || v > float32(box.Hi) }); i >= 0 {
			return fmt.Errorf("%s: row %d has %v, want numbers within sampler.box, [%g, %g]", name, row(i), x[i], box.Lo, box.Hi)
		}
	}
	if space := c.model.Data.Space; space.Discrete() {
		if _, err := space.Compact(x); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return nil
}

// checkContexts checks the contexts of some ladders.
func (c *Chains) checkContexts(x []float32) error {
	width := c.model.Contexts().Dim()
	if len(x) > 0 && (width == 0 || len(x)%width != 0 || len(x)/width > c.tempered.Chains()) {
		return fmt.Errorf("context: %d numbers, want %d for each of at most %d ladders", len(x), width, c.tempered.Chains())
	}
	if i := slices.IndexFunc(x, notFinite); i >= 0 {
		return fmt.Errorf("context: row %d is %w (%v)", i/width, ErrNotFinite, x[i])
	}
	return nil
}

// maxRecords limits the metrics, so that memory and checkpoints do not grow with the number of steps.
const maxRecords = 400

// lossKeys are the metrics of a training that only the caller's loop knows.
var lossKeys = []string{"loss", "grad_norm", "learning_rate"}

// record adds the record of the steps since the last one. If there are too many, it drops every second one in the earlier half.
func (c *Chains) record(report engine.Report) {
	rec := c.recorder.Record(report, c.tempered, time.Since(c.began).Seconds())
	rec.Values = slices.DeleteFunc(rec.Values, func(v runlog.Value) bool { return slices.Contains(lossKeys, v.Key) })
	c.tempered.ResetPairs()
	if c.records = append(c.records, rec); len(c.records) <= maxRecords {
		return
	}
	var kept []runlog.Record
	for i, r := range c.records {
		if i%2 == 0 || i >= maxRecords/2 {
			kept = append(kept, r)
		}
	}
	c.records = kept
}

// Records returns the metrics, of every train.log_every steps and of fewer earlier ones. The caller must not change them.
func (c *Chains) Records() []runlog.Record { return c.records }
