package ownloop

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file measures the model with its present weights. That uses other ladders, so the chains keep their bits.

// StatusDisturbed is the status of chains that the caller's changes keep from their equilibrium.
const StatusDisturbed tempering.Status = "not_in_equilibrium"

const (
	// maxDisturbedShare of the negatives may depend on the caller's changes. In a ladder, the last of them take long to leave.
	maxDisturbedShare = 0.02
	// forgettingSteps is for how long a change counts in chains that never draw from a reference.
	forgettingSteps = 100
	// judgedContexts is the number of the present contexts whose ladders a verdict measures.
	judgedContexts = 8
	// patience is the factor by which a measurement may get longer if its ladders nearly agree.
	patience = 4
)

// Diagnosis says whether the negatives can be taken for samples of the model.
type Diagnosis struct {
	Status   tempering.Status `json:"status"`
	Verdict  string           `json:"verdict"`
	Warnings []string         `json:"warnings"`
}

// Diagnose judges the chains. Unless the steps so far decide that, it measures their ladder for so many scans; 0 is evaluate.measure.
func (c *Chains) Diagnose(ctx context.Context, scans int) (d Diagnosis, err error) {
	sampler, caller := c.model.Config.Sampler, advice.CallerOf(ctx)
	switch disturbed := c.driven.Disturbed(forgettingSteps); {
	case float64(disturbed) > maxDisturbedShare*float64(c.tempered.Chains()):
		d = Diagnosis{Status: StatusDisturbed, Verdict: c.describeDisturbed(disturbed)}
	case c.tempered.Rungs() == 1:
		d = verdictOf(tempering.StatusUnknown, "chains on one rung cannot show whether they have found all modes; do: use %s", caller.Spell("tempering.rungs", 6))
	case c.model.Contexts().Dim() > 0:
		d, err = c.diagnoseContexts(ctx, scans)
	default:
		var r *tempering.Round
		if r, err = c.measure(ctx, scans); err == nil {
			d = Diagnosis{r.Status(), caller.Render(r.Judge().Conclusion), caller.RenderAll(r.Judge().Warnings)}
			err = c.warnOfMassBeyondWall(ctx, r, &d)
		}
	}
	if !sampler.Adjusted() {
		d.Warnings = append(d.Warnings, fmt.Sprintf("biased: %s has no Metropolis test here, so the negatives depend on its step size", sampler.Kind))
	}
	for _, trouble := range evaluate.NewWatch(c.model.Config, slices.Clone(c.records)).Lasting() {
		d.Warnings = append(d.Warnings, caller.Render(progress.FindingOf(trouble)))
	}
	d.Warnings = append([]string{}, d.Warnings...) // a list in JSON
	return d, err
}

// warnOfMassBeyondWall adds a warning if a dense network would mislead a user who scores states with it alone.
func (c *Chains) warnOfMassBeyondWall(ctx context.Context, r *tempering.Round, d *Diagnosis) error {
	if c.search.terms == nil || r.LogZ == nil || !r.Comparable() {
		return nil
	}
	samples, err := c.tempered.TargetChains()
	if err != nil {
		return err
	}
	share, err := evaluate.MeasureMassBeyondWall(ctx, c.backend, c.model, c.search.theta, samples, r.LogZ.Bridge)
	if share > 0 {
		d.Warnings = append(d.Warnings, fmt.Sprintf("about %.0f %% of the mass of the network alone lies far from the rows, where no chain trains it; do: score states with the energy of the chains, whose wall cuts off what lies beyond it", 100*share))
	}
	return err
}

func verdictOf(status tempering.Status, format string, args ...any) Diagnosis {
	return Diagnosis{Status: status, Verdict: status.Phrase() + ": " + fmt.Sprintf(format, args...)}
}

func (c *Chains) describeDisturbed(n int) string {
	text := fmt.Sprintf("not in equilibrium: %d of the %d negatives descend from a state or a context that was changed, or from a fresh start", n, c.tempered.Chains())
	if c.model.Config.Tempering.Fresh() {
		return text + ", and not from a later draw of the reference; do: for samples of the model, raise tempering.scans, or make steps without changes"
	}
	return text + fmt.Sprintf(", in the last %d steps; do: for samples of the model, make steps without changes", forgettingSteps)
}

// job returns a context in which the replicas help with the ladders.
func (c *Chains) job(ctx context.Context) context.Context {
	return sampling.WithJob(ctx, sampling.Job{Replicas: c.Replicas})
}

// temperOptions returns the options for measuring so many scans; 0 is the default.
func (c *Chains) temperOptions(scans int) sampling.TemperOptions {
	e := c.model.Config.Evaluate
	scans = cmp.Or(scans, e.Measure, contexts.DefaultScans)
	return sampling.TemperOptions{AdaptScans: min(e.Scans, scans), Scans: scans, Beyond: patience * scans}
}

// measure runs a ladder like that of the chains, with an exact kernel.
func (c *Chains) measure(ctx context.Context, scans int) (*tempering.Round, error) {
	t, err := c.model.Sampler().Temper(c.job(ctx), c.backend, c.tempered, 0, c.temperOptions(scans))
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}
	return t.Final(), nil
}

// measureLogZ is measure on a linear path, which the chains may lack. It also draws some states.
func (c *Chains) measureLogZ(ctx context.Context, scans, samples int) (*sampling.Tempering, error) {
	w, err := model.SnapshotOf(c.tempered)
	if err != nil {
		return nil, err
	}
	cfg, err := c.model.Sampler().LogZConfig(w, rng.Uint64(c.model.Config.Seed, rng.Sample, 0, 0, 0))
	if err != nil {
		return nil, err
	}
	o := c.temperOptions(scans)
	if states := o.Scans * cfg.Spec.Chains; samples > 0 {
		o.Samples = min(samples, states)
		o.Gap = max(1, states/(o.Samples+cfg.Spec.Chains))
	}
	t, err := sampling.Temper(c.job(ctx), c.backend, cfg, w.Theta, sampling.CheckedFrom(c.model.Sampler().Sharded(o), c.model.Sampler().StartingRows))
	return t, cmp.Or(err, ctx.Err())
}

// solve answers for the contexts x [n·context] of a conditional model.
func (c *Chains) solve(ctx context.Context, x []float32, o contexts.Options) ([]contexts.Result, error) {
	w, err := model.SnapshotOf(c.tempered)
	if err != nil {
		return nil, err
	}
	solver, err := c.model.Contexts().NewSolver(c.backend, w)
	if err != nil {
		return nil, err
	}
	defer solver.Close()
	o.Seed = c.model.Config.Seed
	return solver.Solve(c.job(ctx), backend.To64(x), o)
}

// diagnoseContexts judges a conditional model, whose ladders have different distributions, by several ladders for some of their contexts.
func (c *Chains) diagnoseContexts(ctx context.Context, scans int) (Diagnosis, error) {
	width, n := c.model.Contexts().Dim(), min(judgedContexts, c.tempered.Chains())
	ladder := func(i int) int { return i * c.tempered.Chains() / n }
	var x []float32
	for i := range n {
		x = append(x, c.Contexts()[ladder(i)*width:][:width]...)
	}
	results, err := c.solve(ctx, x, contexts.Options{Ladders: true, Scans: scans})
	if err != nil {
		return Diagnosis{}, err
	}
	if i := slices.IndexFunc(results, func(r contexts.Result) bool { return r.Doubt != "" }); i >= 0 {
		return verdictOf(tempering.StatusDoesNotMix, "at the context of chain %d, %s", ladder(i), results[i].Doubt), nil
	}
	restarts := c.tempered.Stats().Restarts
	if restarts < uint64(c.tempered.Chains()) {
		return verdictOf(tempering.StatusTooShort, "%d restarts of %d ladders in %d steps; do: make more steps", restarts, c.tempered.Chains(), c.Steps()), nil
	}
	return verdictOf(tempering.StatusMixes, "%d restarts, and ladders agree at each of %d of the contexts", restarts, n), nil
}

// LogZ is log ∫ exp(−E), with the base in E, in nats.
type LogZ struct {
	Value, Error float64 // NaN if there is no estimate
	Doubt        string  // why it is not reliable; "" if it is
	// BeyondWall of so many Samples of the measurement lie beyond the wall of a flat base. Both are 0 without one.
	BeyondWall, Samples int
}

// LogZ measures log Z for so many scans; 0 is the default. For a conditional model there is one for the context of each ladder.
func (c *Chains) LogZ(ctx context.Context, scans int) ([]LogZ, error) {
	const wallSamples, wallSamplesOfContext = 2048, 64
	wall := c.model.Spec().Wall()
	samples := 0
	if wall != nil {
		samples = wallSamples
	}
	dim := c.model.Data.Dim
	if c.model.Contexts().Dim() > 0 {
		results, err := c.solve(ctx, c.Contexts(), contexts.Options{Scans: scans, Samples: min(samples, wallSamplesOfContext)})
		out := make([]LogZ, len(results))
		for i, r := range results {
			out[i] = LogZ{r.LogZ, r.LogZError, r.Doubt, wall.CountBeyond(r.Samples, dim), len(r.Samples) / dim}
		}
		return out, err
	}
	t, err := c.measureLogZ(ctx, scans, samples)
	if err != nil {
		return nil, err
	}
	r := t.Final()
	out := LogZ{math.NaN(), math.NaN(), ladder.Restate(advice.CallerOf(ctx), r.LogZDoubt(), r), wall.CountBeyond(backend.To64(t.X), dim), len(t.X) / dim}
	if r.LogZ != nil {
		out.Value, out.Error = r.LogZ.Bridge, r.LogZ.BridgeErr
	}
	return []LogZ{out}, nil
}
