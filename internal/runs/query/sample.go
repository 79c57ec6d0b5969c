package query

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// approximate is the verdict of [SampleRequest.Quick].
const approximate = "approximate: a descent of the noise levels without Metropolis tests, whose samples need not follow the model; leave out %s for exact ones"

// resampled is that verdict for a model on a scale mixture.
const resampled = "approximate: each sample is chosen among a few draws of the mixture, by their importance weights; leave out %s for exact ones"

// SampleRequest has the settings of [Model.Sample].
type SampleRequest struct {
	sampling.Length
	Seed *uint64 // nil for the experiment's, and for [sampling.Seed] in a conditional
	// Set has keys of the sections sampler and tempering, each key=value; without conditions, those of [Model.With].
	Set []string

	Product    Product
	Conditions Conditions

	// These are refused in a conditional; [model.DrawOptions] explains them.
	Trajectory, Raw, Quick bool
	PNG                    string
	AlongPastModels        bool // use earlier models of the training as the ladder
	Starts                 Starts

	// NeedsLadder asks for the ladder also where a model can be sampled without chains.
	NeedsLadder bool

	// TrajectoryIfAny is Trajectory for models that are sampled by chains, and is ignored otherwise.
	TrajectoryIfAny bool

	Each func(*tempering.Round)   // called with every round of a ladder; may be nil
	Scan func(made, maxScans int) // called after every scan of a ladder; may be nil
}

// Samples are draws of a model, with what the chains found. Exactly one of States and Conditional is set.
type Samples struct {
	States      *model.Samples // of a run's own sampler
	Conditional *Conditional
	// Run is the run with the settings of the request, which writes and draws States; nil for an imported energy.
	Run *runs.Run

	// Starts is StartsData or StartsGiven if the chains started at such rows, and StartsReference if that makes their shares doubtful
	// or descents started there. Verdict then explains it. Otherwise it is "".
	Starts string

	// Mixes says that the rows can be used. Without chains, as for a flow, it is false and the other three are empty.
	Mixes   bool
	Verdict Message
	Status  tempering.Status
	Advice  []advice.Finding

	// LogZ is the logarithm of a conditional's integral in the units of the data, with its standard error: for one model the log likelihood
	// of what was given. Both are NaN if they are not reliable, if a run among the factors has no log Z, and without conditions.
	LogZ, LogZError float64
}

// Describe returns the verdict and the advice for a caller.
func (s *Samples) Describe(c advice.Caller) (string, []ladder.Advice) {
	verdict := s.Verdict.Spell(c.Name)
	if s.Conditional != nil {
		c = c.For(cmp.Or(s.Conditional.Task, advice.SampleGiven))
		verdict = ladder.Restate(c, verdict, s.Conditional.Round)
	} else if s.States.Round != nil {
		verdict = ladder.Restate(c, verdict, s.States.Round)
	} else {
		verdict = c.Restate(verdict, s.Advice...)
	}
	return verdict, ladder.WordAdvice(c, s.Advice...)
}

// Rows returns the samples in the units of the data, [n·Dim].
func (s *Samples) Rows() []float64 {
	if c := s.Conditional; c != nil {
		return c.Density.Numbers(c.Rows)
	}
	return s.Run.Parts.InUnits(s.States)
}

// IsConditional reports whether the request is for a conditional distribution or a product, as opposed to the sampler of a run with this
// experiment. A network that takes labels draws them itself.
func (r SampleRequest) IsConditional(cfg *experiment.Config) bool {
	switch {
	case r.Conditions.given() || r.Product.multiplies():
		return true
	case r.Product.Label == nil || cfg.Data.HasLabelContext():
		return false
	case cfg.Model.TakesNoise() && cfg.Model.NumClasses != nil && *cfg.Model.NumClasses > 0:
		return r.Product.Guidance != nil // which needs a classifier
	}
	return hasChains(cfg)
}

// hasChains reports whether Markov chains draw the samples of an experiment.
func hasChains(cfg *experiment.Config) bool {
	return !cfg.Model.IsField() && !cfg.Sampler.IsFlow() && !cfg.Sampler.Settles() && !cfg.Sampler.Repels()
}

// Sample draws rows of the model, perhaps given some cells or a label, or of a product. If ctx ends while a ladder is measured, the result
// has the rows so far.
func (m *Model) Sample(ctx context.Context, r SampleRequest) (*Samples, error) {
	if r.Samples < 1 {
		return nil, invalid(InvalidOption, "samples", "%d, want at least 1", r.Samples)
	}
	if err := r.CheckLimits(); err != nil {
		return nil, invalid(InvalidOption, "", "%v", err)
	}
	m, others, err := m.WithBlend(ctx, r.Set)
	if err != nil {
		return nil, err
	}
	r.Set = others
	if m.run == nil || r.IsConditional(m.run.Parts.Config) {
		return m.SampleConditional(ctx, r)
	}
	if err := r.CheckMemory(m.run.Parts.Data.Dim); err != nil {
		return nil, invalid(InvalidOption, "samples", "%v", err)
	}
	if err := m.CheckContexts(false); err != nil && !m.hasClassContexts() {
		return nil, err
	}
	changed, err := m.With(r.Set)
	if err != nil {
		return nil, err
	}
	if r.Starts.Named == StartsReference && m.run.Parts.Sampler().ContinuesBuffer() && !changed.SearchesModes() { // new chains, as the training starts them
		r.Set, r.Starts = append([]string{"buffer.init=" + m.run.Parts.Config.Buffer.Init}, r.Set...), Starts{}
		if changed, err = m.With(r.Set); err != nil {
			return nil, err
		}
	}
	m = changed
	o, err := m.drawOptions(r)
	if err != nil {
		return nil, err
	}
	if err := m.checkStarts(r); err != nil {
		return nil, err
	}
	switch {
	case r.Starts.Named == StartsSubfamilies:
		return m.sampleSubfamilies(ctx, r, o)
	case m.SearchesModes() || r.Starts.atRows() && !m.run.Parts.Data.Space.Discrete():
		return m.sampleFromPoints(ctx, r, o)
	case r.Starts.atRows():
		return m.sampleFromRows(ctx, r, o, false)
	case !r.Starts.given() && !r.AlongPastModels && m.run.Parts.Discrete().StartsAtDataUnlessMixed():
		return m.sampleUnlessUnmixed(ctx, r, o)
	case r.Starts.Named == StartsReference && !r.AlongPastModels && m.run.Parts.Discrete().StartsAtDataUnlessMixed():
		return m.sampleFromReference(ctx, r, o)
	}
	return m.sampleRun(ctx, r, o)
}

// sampleRun draws with the run's own sampler.
func (m *Model) sampleRun(ctx context.Context, r SampleRequest, o model.DrawOptions) (*Samples, error) {
	draw := m.run.Samples
	if r.AlongPastModels {
		draw = m.run.SamplesAlong
	}
	if !r.NeedsLadder && !r.AlongPastModels && r.Burn == nil && r.Length.Scans == 0 && r.Stop == (sampling.Until{}) && len(r.Set) == 0 {
		ev := m.evaluation
		if !m.isBlend() && (r.Gap > 0 || r.MinScans > 0) { // These ask for the ladder of a network alone.
			ev = nil
		}
		o = evaluate.FollowEvaluation(o, ev)
	}
	states, err := draw(ctx, o)
	if err != nil {
		return nil, err
	}
	s := m.samplesOf(states)
	if r.Quick && m.run.Parts.Kind() == model.Scales {
		s.Verdict = messagef(resampled, Option("quick"))
	} else if r.Quick {
		s.Verdict = messagef(approximate, Option("quick"))
	}
	return s, nil
}

// samplesOf returns states of the run with the verdict of their chains.
func (m *Model) samplesOf(states *model.Samples) *Samples {
	s := &Samples{States: states, Run: m.run, LogZ: math.NaN(), LogZError: math.NaN()}
	if round := states.Round; round != nil {
		s.Mixes, s.Verdict, s.Status, s.Advice = round.Mixes(), messagef("%s", round.Verdict()), round.Status(), round.Judge().Findings
	} else if model.IsDirect(states) {
		s.Mixes, s.Verdict, s.Status = true, messagef("%s", model.DescribeDirect(states)), tempering.StatusMixes
		if ev := m.evaluation; ev != nil && evaluate.HasWrongShares(ev) { // They are the model's, so any draws have them.
			s.Mixes, s.Verdict, s.Status = false, messagef("%s", ev.SamplesVerdict), ev.SamplesStatus
		}
	}
	return s
}

// HasLadder reports whether a run is sampled with several rungs.
func (m *Model) HasLadder() bool { return model.SampledRungs(m.run.Parts) > 1 }

// drawOptions plans the sampling of a run, and refuses the settings that do not suit its recipe.
func (m *Model) drawOptions(r SampleRequest) (o model.DrawOptions, err error) {
	parts, step := m.run.Parts, m.run.Trainer.Step()
	cfg := parts.Config
	_, shortRun := parts.Sampler().ChainScans(step)
	noise := parts.Noise.Levels != nil
	switch {
	case m.isOpaque() && cfg.Model.Generator == "":
		return o, failed(NoDensity, "", "%s has %v", m.name, model.ErrNoGenerator)
	case m.isOpaque() && (r.Burn != nil || r.Gap != 0 || r.AlongPastModels):
		return o, invalid(InvalidOption, "", "%s, %s, %s: work only with chains, and %s is sampled by its generator: leave them out", Option("burn"), Option("gap"), Option("path"), m.name)
	case shortRun && r.Gap != 0:
		return o, invalid(InvalidOption, "gap", "%s is a short-run model, whose samples each have their own chain of %s scans: leave it out", m.name, Option("burn"))
	case cfg.Sampler.IsFlow() && r.Burn != nil:
		return o, invalid(InvalidOption, "burn", "works only with chains, and %s is sampled by a flow", m.name)
	case cfg.Sampler.IsFlow() && r.Gap != 0:
		return o, invalid(InvalidOption, "gap", "works only with chains, and %s is sampled by a flow", m.name)
	case cfg.Sampler.Repels() && (r.Gap != 0 || r.AlongPastModels || r.Trajectory):
		return o, invalid(InvalidOption, "", "%s, %s, %s: do not work with sampler.repulsion, whose samples are the ends of chains: leave them out", Option("gap"), Option("path"), Option("trajectory"))
	case !noise && (r.Raw || r.Quick):
		return o, invalid(InvalidOption, "", "%s, %s: work only with tempering.path: noise, which %s does not have: leave them out", Option("raw"), Option("quick"), m.name)
	case !noise && r.PNG != "":
		return o, invalid(InvalidOption, "png", "works only with tempering.path: noise; %s draws a sheet of other images", Option("figure"))
	}
	o = planSampling(parts, step, r.Length)
	if o, err = m.continued(o, r); err != nil {
		return o, err
	}
	o.Seed, o.Guidance = valueOr(r.Seed, 0), r.Product.Guidance
	o.Raw, o.Quick, o.PNG = r.Raw, r.Quick, r.PNG
	o.Trajectory = r.Trajectory || r.TrajectoryIfAny && hasChains(cfg) && !r.Quick && !shortRun && !m.hasClassContexts()
	if m.HasLadder() || r.AlongPastModels {
		o.Each, o.Scan = r.Each, r.Scan
	} else {
		o.Scans, o.Stop = 0, sampling.Until{}
	}
	if r.Product.Label != nil {
		o.Label, err = m.labelNumber(*r.Product.Label)
	}
	return o, err
}

// labelNumber returns a label for a network that takes labels: its number, or else the index of the class with that name.
func (m *Model) labelNumber(label string) (*int, error) {
	parts := m.run.Parts
	named := slices.Index(parts.Data.ClassNames, label)
	number, err := strconv.Atoi(label)
	switch {
	case named >= 0 && (err != nil || parts.Config.Model.TakesNoise() || m.hasClassContexts()): // for energies, as with their classifier, a name comes first
		return &named, nil
	case err != nil:
		return nil, invalid(InvalidOption, "label", "%q, want the number of a label, or the name of a class", label)
	}
	return &number, nil
}
