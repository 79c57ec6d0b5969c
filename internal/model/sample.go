package model

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/weighing"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// A Sampler draws from a model with given weights: by its ladder, by chains, by separate runs, or along past models. It has what the recipes
// share; [samplingRecipe] has what differs between them.
type Sampler struct{ model *Model }

// Sampler returns the sampler of the model with its present settings.
func (m *Model) Sampler() Sampler { return Sampler{m} }

// Samples are states of a model.
type Samples struct {
	X      []float32 // [n, dim], in the scaling of [Model.Data]
	Labels []int32   // [n], the requested label of each; nil for a model without labels
	// Chains is the number of chains: row i belongs to chain i mod Chains. 0 if each state was drawn separately.
	Chains     int
	Trajectory []float32 // [chains, draws, dim], the same states ordered by chain, with the complete last draw; nil unless requested

	Accept    []float64           // explorer acceptance per rung; nil for a sampler without a Metropolis test
	Tempering *sampling.Tempering // nil without a ladder

	// Round has the statistics of the chains, with R̂ and a verdict: the last round of a ladder, or one with a single rung. It is nil for a
	// flow and a descent.
	Round *tempering.Round

	// Missing makes [SampleWriter.WriteTable] leave cells empty as the training rows did, under the default model of tables. X stays complete.
	// Without it, only cells that a rule empties and columns that many rows lack are left so, and only by a model with model.rules.
	Missing bool

	complete bool               // see [Completed]
	direct   bool               // see [IsDirect]
	isNoise  bool               // X is the end of a reversed flow, which has neither the units nor the words of the data
	moved    Moved              // see [MovedOf]
	weighed  *weighing.Findings // see [WeighedOf]

	testRows []int     // of a conditional model: the row whose context each sample has
	noisy    []float32 // X before it was denoised; nil unless it was
	halfway  []uint8   // discrete states of the same chains after half of the scans; nil for a ladder, where restarts are more informative
	// points is X as the file of a table would have it, for a model with a transform of the columns: in its units, and without noise.
	points, trajectoryPoints []float64
}

// DrawOptions has the number of samples to draw, and settings that differ from the experiment.
type DrawOptions struct {
	Samples int
	// For chains: the number of scans before the first sample, in which a ladder adapts, and between two samples of a chain.
	Burn, Gap int
	Scans     int                    // for a ladder: number of measured scans; 0: as many as the samples need
	Beyond    int                    // largest number of them if the ladders nearly agree by then, see [sampling.TemperOptions]; above 0, discrete chains without swaps run for a verdict too
	Stop      sampling.Until         // rules that end them earlier
	Each      func(*tempering.Round) // called with every round of a ladder
	Scan      func(made, total int)  // called after every scan of a ladder or of discrete states, see [sampling.TemperOptions]
	Seed      uint64                 // 0: derived from the experiment's, but different from the training
	Label     *int                   // label for all samples of a conditional field or energy; nil: the experiment's, or all labels
	// Trajectory requests the states ordered by chain too.
	Trajectory bool
	Guidance   *float64 // scale of classifier-free guidance; nil: the experiment's
	// Raw and Quick are for the path noise. Raw returns the states of the target rung with their noise. Quick denoises draws of the
	// reference from level to level without tests, instead of running the ladder: these samples are approximate. With a scale mixture
	// both work too, and Quick resamples its draws.
	Raw, Quick bool
	// PNG is a folder to which images of the path noise are written while they are drawn, one file each; "" for none.
	PNG string

	streamed     func(states []float32) error // gets all states so far
	thinned      bool                         // see [sampling.Thinned]; streamed is then not called
	parts        int                          // number of parts of which these samples are one, see [Sampler.sampleInParts]; 0 for all samples
	keepsLadders bool                         // see [KeepingLadders]
	continued    *Continuation                // see [Continued]
	starts       []float32                    // at which short-run chains or separate runs begin, [n·dim]; nil for new chains
	first        int                          // the number of the first of these samples among all parts
	keepsEvery   int                          // steps between the states of separate runs that [Samples.Trajectory] gets, see [FollowField]; 0 for none
	repulsive    bool                         // see [Sampler.SampleRepulsive]
	direct       bool                         // see [Directly]
	evaluated    Evaluated                    // see [KeepingEvaluated]
	fromPoints   bool                         // see [StartingAt]
	points       []float64                    // the same
}

// Sample draws from the model with the weights w, by the experiment's sampler. After an error it may also return the samples so far.
func (sm Sampler) Sample(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	m := sm.model
	ctx = WithShardRows(ctx, m, b)
	recipe := m.recipe()
	switch reads := recipe.features(); {
	case o.Label != nil && !reads.label || o.Guidance != nil && !reads.guidance:
		return nil, errors.New("label, guidance: the experiment has no conditional flow, want none of the two")
	case o.Label != nil && (*o.Label < 0 || *o.Label >= m.Classes):
		return nil, fmt.Errorf("label: %d, want 0 to %d", *o.Label, m.Classes-1)
	case (o.Raw || o.Quick) && !reads.denoising:
		return nil, errors.New("raw, quick: for a model with tempering.path: noise, want none of the two")
	case o.PNG != "" && !reads.denoising:
		return nil, errors.New("png: for a model with tempering.path: noise, want none")
	}
	if o.Seed == 0 {
		o.Seed = rng.Uint64(m.Config.Seed, rng.Sample, 0, 0, 0) // independent of all draws of the training
	}
	if o.fromPoints || SearchesModes(m) {
		return sm.sampleFromPoints(ctx, b, w, o)
	}
	if sm.ContinuesBuffer() && !o.repulsive {
		var err error
		if o.starts, err = sm.bufferStarts(w, o); err != nil {
			return nil, err
		}
	}
	draw := recipe.sample
	if o.repulsive {
		draw = sm.sampleRepulsive
	}
	if size := sm.partSize(ctx, o); size > 0 {
		draw = func(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
			return sm.sampleInParts(ctx, b, w, o, size)
		}
	}
	s, err := draw(ctx, b, w, o)
	if s != nil {
		if failed := recipe.restrict(ctx, b, w, s, o.Seed); failed != nil {
			return nil, cmp.Or(err, failed)
		}
		recipe.encoding().decodeSamples(s)
	}
	return s, err
}

// SampleLearner is [Sampler.Sample] with the current weights of a learner.
func (sm Sampler) SampleLearner(ctx context.Context, b *backend.Backend, l engine.Learner, o DrawOptions) (*Samples, error) {
	if err := sm.model.checkBeta(); err != nil {
		return nil, err
	}
	w, err := SnapshotOf(l)
	if err != nil {
		return nil, err
	}
	return sm.Sample(ctx, b, w, o)
}

// DefaultDraw returns the default burn-in and gap for n samples.
func (sm Sampler) DefaultDraw(n int) DrawOptions {
	return DrawOptions{Samples: n, Burn: sm.model.Config.Evaluate.Scans, Gap: sm.model.recipe().defaultGap(n)}
}

// InUnits returns samples in the units of the data, [n·dim], as [Model.EnergiesAt] takes them.
func (m *Model) InUnits(s *Samples) []float64 { return m.inUnits(s.X, s.points) }

// inUnits returns the rows x of samples in the units of the file. points has them already, unless a caller made or cut the samples.
func (m *Model) inUnits(x []float32, points []float64) []float64 {
	if len(points) == len(x) {
		return points
	}
	return m.Constants().Data.Raw(backend.To64(x))
}

// Completed returns samples whose tables have no empty cells.
func Completed(s *Samples) *Samples {
	out := *s
	out.Missing, out.complete = false, true
	return &out
}

// gapsPerBurnIn is the default length of the burn-in, in gaps between two samples of a chain.
const gapsPerBurnIn = 10

// Thinned returns options with which a ladder spaces its samples evenly over all scans that it makes, see [sampling.Thinned].
func Thinned(o DrawOptions) DrawOptions {
	o.thinned = true
	return o
}

// IsThinned reports whether o comes from [Thinned].
func IsThinned(o DrawOptions) bool { return o.thinned }

// separateRuns returns the options for one run of the experiment's sampler on a network for each sample.
func (sm Sampler) separateRuns(network models.Network, w Snapshot, o DrawOptions) samplers.RunOptions {
	return samplers.RunOptions{Sampler: SamplerOf(sm.model).WithoutRepulsion(), Network: network, Params: w.Theta, Chains: o.Samples, Start: o.starts, Seed: o.Seed}
}

// sampleSeparately returns the ends of independent runs, as flows and descents give them.
func (sm Sampler) sampleSeparately(ctx context.Context, b *backend.Backend, run samplers.RunOptions, o DrawOptions) (*Samples, error) {
	if o.Trajectory {
		return nil, fmt.Errorf("trajectory: sampler.kind: %s draws every sample separately, leave it out", run.Sampler.Kind)
	}
	run.Trajectory, run.Thin = o.keepsEvery > 0, o.keepsEvery
	trace, err := samplers.Run(ctx, b, run)
	if err != nil {
		return nil, err
	}
	out := &Samples{X: backend.To32(trace.X), Labels: run.Labels}
	if run.Trajectory {
		out.Trajectory = backend.To32(trace.Trajectory)
	}
	return out, sampling.FirstNonFinite(out.X, sm.model.Data.Dim)
}
