package model

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// DefaultRungs is the default number of rungs if the experiment has no ladder.
const DefaultRungs = 8

// SampledRungs returns the rungs on which a model is sampled. A plain energy gets a ladder even if its training has none, so that its
// samples and its log Z have one verdict. Outside of the recipe it does so only where no grid measures log Z.
func SampledRungs(m *Model) int {
	c := m.Config
	_, lacksValue := m.Network.(models.GradientOnly)
	hasDensity := m.Kind() == Plain && c.Sampler.Adjusted() && !m.NoLaw && !lacksValue && m.WhyNoDensity() == ""
	if hasDensity && (c.Recipe().IsPlain || m.Data.Dim > MaxQuadratureDim) {
		return MeasuredRungs(m)
	}
	return c.Tempering.Rungs
}

// MaxQuadratureDim is the largest dimension in which log Z is computed on a grid.
const MaxQuadratureDim = 2

// MeasuredRungs returns the rungs on which log Z is measured.
func MeasuredRungs(m *Model) int {
	const rungsFromMixture = 3
	switch c := m.Config; {
	case c.Tempering.Rungs > 1:
		return c.Tempering.Rungs
	case ReferenceMixture(m) != nil && c.Buffer.Size == 0: // Stored runs with persistent chains were validated on the longer ladder.
		return rungsFromMixture
	}
	return DefaultRungs
}

// ExactSampler returns MALA with the steps of a sampler without a Metropolis test. The steps of a flow are not those of a chain.
func ExactSampler(s samplers.Config) samplers.Config {
	if s.IsFlow() {
		s = samplers.Config{}
	}
	return samplers.Config{Kind: "mala", Steps: s.Steps, StepSize: s.StepSize}.WithDefaults()
}

// ladderConfig returns the configuration for exploring the model on a ladder. exact requests a kernel with a Metropolis test instead of the
// experiment's, since only such a kernel samples exp(−E) exactly.
func (sm Sampler) ladderConfig(w Snapshot, seed uint64, exact bool) (engine.SamplerConfig, error) {
	m := sm.model
	energy, isEnergy := m.Network.(models.Energy)
	switch {
	case m.Kind() == Opaque:
		return engine.SamplerConfig{}, advice.Keyf("model.opaque", "true, so the network is neither an energy nor a field, want an energy to temper")
	case !isEnergy:
		return engine.SamplerConfig{}, advice.Keyf("model.kind", "%s is a vector field, want an energy to temper", m.ModelName())
	case m.NoLaw:
		return engine.SamplerConfig{}, advice.Keyf("loss.kind", "%s teaches an energy that is no log density, use another loss to temper what it teaches", m.Config.Loss.Kind)
	}
	if g, ok := energy.(models.GradientOnly); ok {
		return engine.SamplerConfig{}, advice.Keyf("model", "only the gradient of its energy is known (its value is %s), want an energy to temper", g.GradientOnly())
	}
	cfg := engine.SamplerConfig{Spec: m.chains.Spec, Tempering: m.chains.Tempering.WithDefaults(), StepsBefore: w.Step, Start: sm.initialAdaptation(w), Beside: w.chains}
	if cfg.Spec.Rungs < 2 {
		cfg.Tempering.Rungs, cfg.Tempering.Betas, cfg.Tempering.Path, cfg.Tempering.Ladder = MeasuredRungs(m), nil, "linear", "adaptive"
		cfg.Spec.Rungs = cfg.Tempering.Rungs
		cfg.Start = engine.Adapted{}
		m.recipe().addLadder(&cfg)
	}
	if ladders := m.Config.Evaluate.Ladders; ladders > 0 {
		cfg.Spec.Chains = ladders
		cfg.Tempering.Chains = ladders
		cfg.Tempering.Split = 1
	}
	cfg.Spec.Seed = seed
	if m.Config.Buffer.Init == "data" && (withoutBlend(cfg.Spec).Wall() != nil || cfg.Spec.Domain != nil) { // Chains that start within hard cores never move.
		if rows := sm.StartingRows(); rows != nil {
			cfg.Init, cfg.Data = "data", backend.To64(rows)
		}
	}
	switch s := m.Config.Sampler; {
	case exact && !s.Adjusted() && s.Discrete():
		cfg.Spec.Sampler.Test = new(true)
	case exact && !s.Adjusted():
		cfg.Spec.Sampler = ExactSampler(s)
		m.proposeFromReference(&cfg.Spec)
		cfg.Start.Factors = nil
	}
	return cfg, nil
}

// trainingStates returns training rows of the model as states; nil if there are none.
func (sm Sampler) trainingStates() *datasets.Dataset {
	return sm.model.recipe().startingStates(sm.model.trainingRows())
}

// maxStartingRows limits the rows of the data from which other starting points are selected.
const maxStartingRows = 2000

// StartingRows returns training rows [n·dim] from which chains start to check a ladder; nil if there are none.
func (sm Sampler) StartingRows() []float32 {
	data := sm.trainingStates()
	if data == nil || data.N() == 0 {
		return nil
	}
	return backend.To32(subset.Shown(data, maxStartingRows, sm.model.Config.Seed))
}

// A Continuation has the ladders of a model's evaluation, and the lengths of a sampling that continues them.
type Continuation struct {
	Ladders            *sampling.Ladders
	Gap, Scans, Beyond int  // see [DrawOptions]
	Inherits           bool // see [sampling.Continued]
}

// Continued returns options that continue earlier ladders if these belong to the weights. Otherwise the options count as they are.
func Continued(o DrawOptions, c Continuation) DrawOptions {
	o.continued = &c
	return o
}

// KeepingLadders returns options whose samples have their ladders, see [sampling.WriteLadders].
func KeepingLadders(o DrawOptions) DrawOptions {
	o.keepsLadders = true
	return o
}

// sampleLadder draws states of the target rung of the experiment's ladder.
func (sm Sampler) sampleLadder(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	m := sm.model
	cfg, err := sm.ladderConfig(w, o.Seed, false)
	if err != nil {
		return nil, err
	}
	temper := sampling.TemperOptions{AdaptScans: o.Burn, Scans: o.Scans, Beyond: o.Beyond, Stop: o.Stop, Gap: o.Gap, Each: o.Each, Scan: o.Scan, Tune: sm.tunesRungs()}
	temper = allowMoreRungs(m, cfg, temper)
	if c := o.continued; c != nil && c.Ladders.Continue(ctx, cfg, w.Theta) {
		temper.Gap, temper.Scans, temper.Beyond = c.Gap, c.Scans, c.Beyond
		temper = sampling.Continued(temper, c.Ladders, c.Inherits)
	}
	if o.keepsLadders {
		temper = sampling.KeepingLadders(temper)
	}
	if o.thinned {
		temper = sampling.Thinned(temper)
	} else {
		temper = sampling.Streamed(temper, o.streamed)
	}
	got, draws, err := sampling.DrawLadder(ctx, b, cfg, w.Theta, o.Samples, InDataUnits(m, sampling.CheckedFrom(sm.Sharded(temper), sm.StartingRows)))
	if err != nil {
		return nil, err
	}
	got.Name = m.Config.Name
	out := &Samples{X: got.X, Tempering: got, Round: got.Final()}
	out.keepChains(o, draws.X, cfg.Spec.Chains, m.Data.Dim)
	if m.Config.Sampler.Adjusted() {
		out.Accept = got.Final().Accept
	}
	return out, nil
}

// LogZOffset returns what converts log Z over the states of the chains to log ∫ exp(−E) over rows in the units of the data, in nats.
func LogZOffset(m *Model) float64 { return 0 - ScalingLogDet(m.Constants()) } // never −0

// InDataUnits returns options whose rounds have log Z in the units of the data.
func InDataUnits(m *Model, o sampling.TemperOptions) sampling.TemperOptions {
	return sampling.WithLogZOffset(o, LogZOffset(m))
}

// allowMoreRungs returns options with which a short adaptive ladder from a mixture may grow.
func allowMoreRungs(m *Model, cfg engine.SamplerConfig, o sampling.TemperOptions) sampling.TemperOptions {
	if ReferenceMixture(m) != nil && cfg.Tempering.Ladder == "adaptive" && cfg.Spec.Rungs < maxRungsFromMixture {
		return sampling.AllowMoreRungs(o, maxRungsFromMixture)
	}
	return o
}

// LimitRungs returns the rungs up to which the experiment's ladder may grow in an evaluation, see [allowMoreRungs].
func LimitRungs(m *Model) int {
	if t := m.Config.Tempering; ReferenceMixture(m) != nil && t.Ladder == "adaptive" {
		return max(SampledRungs(m), maxRungsFromMixture)
	}
	return SampledRungs(m)
}

// LogZConfig returns the configuration for measuring log Z, with an exact kernel and a reference whose Z is known. The power path has no such
// reference, so it is replaced by a linear path with as many rungs.
func (sm Sampler) LogZConfig(w Snapshot, seed uint64) (engine.SamplerConfig, error) {
	cfg, err := sm.ladderConfig(w, seed, true)
	if err != nil || cfg.Tempering.Path != "power" {
		return cfg, err
	}
	cfg.Tempering.Path, cfg.Tempering.Ladder, cfg.Tempering.Betas = "linear", "adaptive", nil
	sm.model.recipe().addLadder(&cfg)
	cfg.Start = engine.Adapted{}
	return cfg, nil
}

// CompileLadderAhead lets the cores of a machine with a GPU compile the ladder that will evaluate a training, while that runs. It does nothing
// for a model whose evaluation depends on what the training gives, such as a blend, or divides its ladders into shards.
func (sm Sampler) CompileLadderAhead(b *backend.Backend, t *engine.Trainer) error {
	m := sm.model
	hasKnownLadder := (m.Kind() == Plain || m.Kind() == Noise) && !m.Config.Model.Blend && SampledRungs(m) > 1 && !m.chains.Spec.Past
	if b.Kind() != backend.CUDA || !hasKnownLadder || m.Layout().NumShards() > 1 {
		return nil
	}
	w, err := SnapshotOf(t)
	if err != nil {
		return err
	}
	cfg, err := sm.ladderConfig(w, 0, false)
	if err != nil { // It has no such ladder.
		return nil
	}
	return engine.CompileSamplerAhead(b, cfg, w.Theta)
}

// Temper adapts a ladder to the learner's model and measures it, see [sampling.Temper]. Seed 0 derives one from the experiment's that differs from
// the training.
func (sm Sampler) Temper(ctx context.Context, b *backend.Backend, l Trained, seed uint64, o sampling.TemperOptions) (*sampling.Tempering, error) {
	m := sm.model
	if m.Kind() == Conditional {
		return nil, errNeedsContexts
	}
	if err := m.checkBeta(); err != nil {
		return nil, err
	}
	w, err := SnapshotOf(l)
	if err != nil {
		return nil, err
	}
	if seed == 0 {
		seed = rng.Uint64(m.Config.Seed, rng.Sample, 0, 0, 0)
	}
	cfg, err := sm.ladderConfig(w, seed, true)
	if err != nil {
		return nil, err
	}
	t, err := sampling.Temper(ctx, b, cfg, w.Theta, InDataUnits(m, sampling.CheckedFrom(sm.Sharded(o), sm.StartingRows)))
	if err != nil {
		return nil, err
	}
	t.Name = m.Config.Name
	return t, nil
}
