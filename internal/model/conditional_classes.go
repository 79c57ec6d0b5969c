package model

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
)

// This file has what a conditional model does differently if its contexts are classes, data.context: labels. There are so few of them that
// each keeps its own ladders, in the training and for samples.

// AreClasses reports whether the model is an energy E(x | class).
func (cx Contexts) AreClasses() bool {
	return cx.model.Kind() == Conditional && cx.model.Config.Data.HasLabelContext()
}

// classBatches draws batches in which every position, and so every ladder, always has the same class.
type classBatches struct {
	rows [][]int // for each position, the training rows of its class
	seed uint64
	// ladders gives each position a slot of the replay buffer for ever.
	ladders *buffer.RowSchedule
}

// newClassBatches gives every class a position, and the others in proportion to its rows. Rare classes are thus seen more often than
// their share, which does not change the best E(x | class). There must be no more classes than positions.
func newClassBatches(labels []int, classes int, s buffer.Settings) (*classBatches, error) {
	ladders, err := buffer.NewRowSchedule(s.Live, s)
	if err != nil {
		return nil, err
	}
	ofClass, positions := make([][]int, classes), make([]int, classes)
	for row, label := range labels {
		ofClass[label] = append(ofClass[label], row)
	}
	b := &classBatches{seed: s.Seed, ladders: ladders}
	for range s.Live {
		next := max(0, slices.Index(positions, 0))
		for class := 0; positions[next] > 0 && class < classes; class++ { // the class with the most rows for each position
			if len(ofClass[class])*positions[next] > len(ofClass[next])*positions[class] {
				next = class
			}
		}
		positions[next]++
		b.rows = append(b.rows, ofClass[next])
	}
	return b, nil
}

// classBatchStream is the stream of rng.Shuffle for these batches, beyond those of the parts of a buffer.
const classBatchStream = 1 << 30

// Indices returns the rows of a step, [batch], which are drawn with replacement.
func (b *classBatches) Indices(step int) []int {
	draws, out := rng.New(b.seed, rng.Shuffle, uint64(step), classBatchStream), make([]int, len(b.rows))
	for position, rows := range b.rows {
		out[position] = rows[draws.IntN(len(rows))]
	}
	return out
}

// OneHot returns the context of a class, [Classes].
func (cx Contexts) OneHot(label int) []float64 {
	x := make([]float64, cx.model.Classes)
	x[label] = 1
	return x
}

// minLaddersOfClass are enough to compare them with each other.
const minLaddersOfClass = 16

// LaddersOfClass returns the number of ladders for each class if all classes are sampled.
func (cx Contexts) LaddersOfClass() int {
	chains := cx.model.Config.Tempering.Chains
	return max(min(chains, minLaddersOfClass), (chains+cx.model.Classes-1)/cx.model.Classes)
}

// classStream is the stream of rng.Sample for the seeds of the classes.
const classStream = 70

// SampleClass draws o.Samples states of one class from so many ladders, with an exact kernel. The result has their round and log Z.
func (cx Contexts) SampleClass(ctx context.Context, b *backend.Backend, w Snapshot, label, ladders int, o DrawOptions) (*Samples, error) {
	m := cx.model
	cfg, err := m.Sampler().LogZConfig(w, rng.Uint64(o.Seed, rng.Sample, uint64(label), classStream, 0))
	if err != nil {
		return nil, err
	}
	cfg.Spec.Chains, cfg.Tempering.Chains = ladders, ladders
	cfg.Contexts = slices.Repeat(backend.To32(cx.OneHot(label)), ladders)
	if o.Scans > 0 {
		o.Scans = max(o.Scans, (o.Samples+ladders-1)/ladders*o.Gap)
	}
	temper := sampling.TemperOptions{AdaptScans: o.Burn, Scans: o.Scans, Beyond: o.Beyond, Stop: o.Stop, Gap: o.Gap, Each: o.Each, Scan: o.Scan}
	got, _, err := sampling.DrawLadder(ctx, b, cfg, w.Theta, o.Samples, InDataUnits(m, m.Sampler().Sharded(temper)))
	if err != nil {
		return nil, err
	}
	got.Name = m.Config.Name
	return &Samples{X: got.X, Labels: slices.Repeat([]int32{int32(label)}, len(got.X)/m.Data.Dim), Chains: ladders,
		Tempering: got, Round: got.Final(), Accept: got.Final().Accept}, nil
}

// LeastMixed returns those samples whose ladders have the worst verdict: among the ones that do not mix, or else among all, the ones with
// the smallest number of restarts.
func LeastMixed(of []*Samples) *Samples {
	return slices.MinFunc(of, func(a, b *Samples) int {
		switch {
		case a.Round.Mixes() == b.Round.Mixes():
			return cmp.Compare(a.Round.Restarts, b.Round.Restarts)
		case a.Round.Mixes():
			return 1
		}
		return -1
	})
}

// sampleClasses draws the requested class, or all in turn with the verdict of the worst.
func (m conditionalRecipe) sampleClasses(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	if o.Trajectory {
		return nil, errors.New("trajectory: not kept for a model of classes, leave it out")
	}
	if o.Label != nil {
		return m.contexts.SampleClass(ctx, b, w, *o.Label, m.model.Config.Tempering.Chains, o)
	}
	n, dim := o.Samples, m.model.Data.Dim
	classes := make([]*Samples, min(n, m.model.Classes))
	o.Samples = (n + m.model.Classes - 1) / m.model.Classes
	for label := range classes {
		s, err := m.contexts.SampleClass(ctx, b, w, label, m.contexts.LaddersOfClass(), o)
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
		classes[label], n = s, min(n, len(s.Labels)*m.model.Classes) // a rule may have ended its ladders early
	}
	worst := LeastMixed(classes)
	out := &Samples{Tempering: worst.Tempering, Round: worst.Round, Accept: worst.Accept}
	for i := range n {
		label := i % m.model.Classes
		out.X, out.Labels = append(out.X, classes[label].X[i/m.model.Classes*dim:][:dim]...), append(out.Labels, int32(label))
	}
	return out, nil
}
