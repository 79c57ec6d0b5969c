package evaluation

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/atomicfile"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Samples are states of a model.
type Samples struct {
	X      []float32 // [n, dim], in the scaling of [Parts.Data]
	Labels []int32   // [n], the requested label of each; nil for a model without labels
	// Chains is the number of chains: row i belongs to chain i mod Chains. 0 if each state was drawn separately.
	Chains     int
	Trajectory []float32 // [chains, draws, dim], the same states ordered by chain, with the complete last draw; nil unless requested

	Accept    []float64  // explorer acceptance per rung; nil for a sampler without a Metropolis test
	Tempering *Tempering // nil without a ladder

	// Round has the statistics of the chains, with R̂ and a verdict: the last round of a ladder, or one with a single rung. It is nil for a
	// flow and a descent.
	Round *tempering.Round

	// Missing makes [Parts.WriteTable] leave cells empty as the training rows did, under the default model of tables. X stays complete.
	Missing bool

	noisy []float32 // X before it was denoised; nil unless it was
	half  []uint8   // discrete states of the same chains after half of the scans; nil for a ladder, where restarts are more informative
	// recorded is X as the file of a table would have it, for a model with a transform of the columns: in its units, and without noise.
	recorded, recordedTrajectory []float64
}

// DrawOptions has the number of samples to draw, and settings that differ from the experiment.
type DrawOptions struct {
	Samples int
	// For chains: the number of scans before the first sample, in which a ladder adapts, and between two samples of a chain.
	Burn, Gap int
	Scans     int                    // for a ladder: number of measured scans; 0: as many as the samples need
	Beyond    int                    // largest number of them if the ladders nearly agree by then, see [TemperOptions]; above 0, discrete chains without swaps run for a verdict too
	Stop      Until                  // rules that end them earlier
	Each      func(*tempering.Round) // called with every round of a ladder
	Scan      func(made, most int)   // called after every scan of a ladder or of discrete states, see [TemperOptions]
	Seed      uint64                 // 0: derived from the experiment's, but different from the training
	Label     *int                   // label for all samples of a conditional field or energy; nil: the experiment's, or every label in turn
	// Trajectory requests the states ordered by chain too.
	Trajectory bool
	Guidance   *float64 // scale of classifier-free guidance; nil: the experiment's
	// Raw and Quick are for the path noise. Raw returns the states of the target rung with their noise. Quick denoises draws of the
	// reference from level to level without tests, instead of running the ladder: these samples are approximate.
	Raw, Quick bool
	// PNG is a folder to which images of the path noise are written while they are drawn, one file each; "" for none.
	PNG string

	streamed func(states []float32) error // gets all states so far
	thinned  bool                         // see [sampling.Thinned]; streamed is then not called
}

// field returns the model if it is a field; nil for an energy.
func (p *Parts) field() models.Field {
	f, _ := p.Network.(models.Field)
	return f
}

// trainedState is the result of a training: the weights, and the adapted ladder and step sizes.
type trainedState struct {
	theta   []float32
	steps   int
	adapted engine.Adapted
	by      *engine.Trainer // the trainer, whose compiled programs samplers can use; nil for learners of other types
}

func trainedStateOf(l engine.Learner) (trainedState, error) {
	theta, err := l.Theta()
	if err != nil {
		return trainedState{}, err
	}
	out := trainedState{theta: theta, steps: l.Step()}
	out.by, _ = l.(*engine.Trainer)
	if c, ok := l.(engine.Chained); ok { // empty for a fleet without chains
		out.adapted = c.Adapted()
	}
	if out.adapted.RungSteps != nil { // nothing is known about a ladder of temperatures
		out.adapted = engine.Adapted{}
	}
	return out, nil
}

// draw draws states of the model with the experiment's sampler.
func (p *Parts) draw(ctx context.Context, b *backend.Backend, w trainedState, o DrawOptions) (*Samples, error) {
	cfg := p.Config.Sampler
	switch {
	case (o.Label != nil || o.Guidance != nil) && (p.Classes == 0 || !cfg.IsFlow()) && (!p.takesLabels() || o.Guidance != nil):
		return nil, errors.New("label, guidance: the experiment has no conditional flow, want none of the two")
	case o.Label != nil && (*o.Label < 0 || *o.Label >= p.Classes):
		return nil, fmt.Errorf("label: %d, want 0 to %d", *o.Label, p.Classes-1)
	case (o.Raw || o.Quick) && p.noisy() == nil:
		return nil, errors.New("raw, quick: for a model with tempering.path: noise, want none of the two")
	case o.PNG != "" && p.noisy() == nil:
		return nil, errors.New("png: for a model with tempering.path: noise, want none")
	case o.Seed == 0:
		o.Seed = rng.Uint64(p.Config.Seed, rng.Sample, 0, 0, 0) // independent of all draws of the training
	}
	if p.noisy() != nil {
		return p.drawNoise(ctx, b, w, o)
	}
	if p.shortRun() {
		return p.drawShortRun(ctx, b, w, o)
	}
	if p.field() == nil && !cfg.Settles() && !cfg.IsFlow() {
		s, err := p.explore(ctx, b, w, o)
		return p.asRows(s), err
	}
	if o.Trajectory {
		return nil, fmt.Errorf("trajectory: sampler.kind: %s draws every sample separately, leave it out", cfg.Kind)
	}
	run := samplers.RunOptions{Sampler: cfg, Network: p.Network, Params: w.theta, Chains: o.Samples, Seed: o.Seed}
	switch {
	case p.field() == nil && cfg.IsFlow(): // along −∇E itself, whatever the temperature of the loss
		if p.Base != nil {
			run.Network = models.WithBase(p.Network.(models.Energy), *p.Base)
		}
	case p.field() == nil:
		run.Network = p.chains.Spec.Network
	case !cfg.IsFlow():
		// A field that is a gradient works with descents, and with chain steps that need no energy.
		run.Network = models.NewImplicitEqM(p.field())
		if !cfg.Settles() {
			run.Burn = max(0, o.Burn-1) * cfg.Steps
		}
	default:
		run.Labels = p.labels(o)
		if o.Guidance != nil {
			run.Sampler.GuidanceScale = o.Guidance
		}
	}
	trace, err := samplers.Run(ctx, b, run)
	if err != nil {
		return nil, err
	}
	out := &Samples{X: backend.To32(trace.X), Labels: run.Labels}
	if err := sampling.FirstNonFinite(out.X, p.Data.Dim); err != nil {
		return out, err
	}
	return p.asRows(out), nil
}

// labels returns the labels for the samples of a field; nil for a field without labels.
func (p *Parts) labels(o DrawOptions) []int32 {
	if p.Classes == 0 {
		return nil
	}
	out := make([]int32, o.Samples)
	for i := range out {
		switch fixed := p.Config.Sampler.Label; {
		case o.Label != nil:
			out[i] = int32(*o.Label)
		case fixed != nil:
			out[i] = int32(*fixed)
		default:
			out[i] = int32(i % p.Classes)
		}
	}
	return out
}

// explore draws states of an energy from chains, along the experiment's ladder if it has one.
func (p *Parts) explore(ctx context.Context, b *backend.Backend, w trainedState, o DrawOptions) (*Samples, error) {
	if p.Config.Tempering.Rungs > 1 {
		return p.exploreLadder(ctx, b, w, o)
	}
	t, err := p.sampler(b, w, o.Seed, o.Samples)
	if err != nil {
		return nil, err
	}
	defer t.Close()
	out, err := p.drawChains(ctx, t, o)
	if err == nil && p.sites != nil && o.Beyond > 0 && out.Round.Status() == tempering.StatusTooShort {
		t.FreeTables()
		out.Round, err = p.judgeBurnIn(ctx, b, w, o)
	}
	if !p.Config.Sampler.Adjusted() {
		out.Accept = nil
	}
	return out, err
}

func (p *Parts) exploreLadder(ctx context.Context, b *backend.Backend, w trainedState, o DrawOptions) (*Samples, error) {
	cfg, err := p.tempered(w, o.Seed, false)
	if err != nil {
		return nil, err
	}
	temper := TemperOptions{AdaptScans: o.Burn, Scans: o.Scans, Beyond: o.Beyond, Stop: o.Stop, Gap: o.Gap, Each: o.Each, Scan: o.Scan, Tune: p.tunesRungs()}
	if o.thinned {
		temper = sampling.Thinned(temper)
	} else {
		temper = sampling.Streamed(temper, o.streamed)
	}
	got, draws, err := sampling.DrawLadder(ctx, b, cfg, w.theta, o.Samples, sampling.CheckedFrom(temper, p.startingRows))
	if err != nil {
		return nil, err
	}
	got.Name = p.Config.Name
	out := &Samples{X: got.X, Tempering: got, Round: got.Final()}
	out.keepChains(o, draws.X, cfg.Spec.Chains, p.Data.Dim)
	if p.Config.Sampler.Adjusted() {
		out.Accept = got.Final().Accept
	}
	return out, nil
}

// Samples draws states of the learner's model.
func (p *Parts) Samples(ctx context.Context, b *backend.Backend, l engine.Learner, o DrawOptions) (*Samples, error) {
	w, err := trainedStateOf(l)
	if err != nil {
		return nil, err
	}
	return p.draw(ctx, b, w, o)
}

// WriteSamples writes samples to a file, see [Samples]: by the ending of its name as csv or parquet, as fasta for aligned sequences, or else as npz.
func (p *Parts) WriteSamples(path string, s *Samples, l engine.Learner) error {
	switch {
	case hasEnding(path, ".fasta"):
		return p.WriteSequences(path, s)
	case hasEnding(path, ".csv") || hasEnding(path, ".parquet"):
		return p.WriteTable(path, s)
	}
	energiesOf := func(x []float32, recorded []float64) ([]float64, error) {
		if p.transform != nil {
			return p.energiesInUnits(l, p.inUnits(x, recorded))
		}
		return l.Energies(x)
	}
	energy, err := energiesOf(s.X, s.recorded)
	if err != nil && !errors.Is(err, engine.ErrNoEnergy) {
		return err
	}
	dim := p.Data.Dim
	scaling := p.Constants().Data
	scaled := !scaling.Identity()
	inUnits := func(x []float32, recorded []float64) any {
		if scaled || recorded != nil {
			return p.inUnits(x, recorded)
		}
		return x
	}
	arrays, note := sampling.StateArrays(inUnits(s.X, s.recorded), len(s.X)/dim, dim, energy, s.Chains), fmt.Sprintf("%s, step %d: x in the units of the data", p.Config.Name, l.Step())
	if energy != nil {
		note += "; energy is E(x) of the model, whose density is exp(-E(x)) up to a constant"
	}
	if t := s.Trajectory; t != nil {
		draws := len(t) / dim / s.Chains
		energies, err := energiesOf(t, s.recordedTrajectory)
		if err != nil {
			return err
		}
		arrays = append(arrays, datasets.Array{Name: "trajectory", Shape: []int{s.Chains, draws, dim}, Data: inUnits(t, s.recordedTrajectory)},
			datasets.Array{Name: "trajectory_energy", Shape: []int{s.Chains, draws}, Data: energies})
	}
	if space := p.Data.Space; space.Discrete() {
		states, err := space.Compact(s.X)
		if err != nil {
			return err
		}
		arrays = append(arrays, datasets.Array{Name: "states", Shape: []int{len(states) / space.Sites, space.Sites}, Data: states})
		note += "; states are the numbers of the values that the sites have"
	}
	if s.Labels != nil {
		arrays = append(arrays, datasets.Array{Name: "labels", Shape: []int{len(s.Labels)}, Data: s.Labels})
	}
	if names := p.Data.Columns; len(names) == dim && !p.Data.Space.Discrete() {
		arrays = append(arrays, datasets.Array{Name: "columns", Shape: []int{dim}, Data: names})
		if len(p.Data.Categories) > 0 {
			of := make([]string, dim)
			for _, c := range p.Data.Categories {
				copy(of[c.At:], slices.Repeat([]string{c.Name}, len(c.Values)))
			}
			arrays = append(arrays, datasets.Array{Name: "indicator_of", Shape: []int{dim}, Data: of})
		}
	}
	if table := p.tableOf(s); table != nil {
		arrays = append(arrays, table.Arrays()...)
	}
	if scaled {
		arrays = append(arrays, datasets.Array{Name: "data_shift", Shape: []int{dim}, Data: scaling.Shift}, datasets.Array{Name: "data_scale", Shape: []int{dim}, Data: scaling.Scale})
		if p.transform == nil {
			note += "; the network sees (x - data_shift) * data_scale"
		}
	}
	return atomicfile.Write(path, 0o644, func(w io.Writer) error { return datasets.WriteNotedNPZ(w, arrays, note) })
}
