package evaluate

import (
	"context"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Evaluate samples the model and compares it with the test rows. If ctx is cancelled after something was measured, it returns the error
// together with the metrics so far.
func (e Evaluator) Evaluate(ctx context.Context, b *backend.Backend, l engine.Learner) (*Evaluation, error) {
	ctx = model.WithShardRows(ctx, e.Model, b)
	m, _, _, err := UseBlend(ctx, b, e.Model, l, nil)
	if err != nil {
		return nil, err
	}
	if m, err = UseDuration(ctx, b, m, l); err != nil {
		return nil, err
	}
	e = New(m)
	l = model.LearnerFor(m, l)
	var ev *Evaluation
	err = e.recipe().borrowing(l, func() (err error) {
		ev, err = e.evaluate(ctx, b, l)
		return err
	})
	if ev != nil {
		e.describeBlendInUse(ev)
		e.withholdTestFigures(ev)
	}
	if changed := e.VerifyFiles(); changed != nil {
		return nil, fmt.Errorf("evaluate: %w", changed)
	}
	return ev, err
}

func (e Evaluator) evaluate(ctx context.Context, b *backend.Backend, l engine.Learner) (*Evaluation, error) {
	if model.SearchesModes(e.Model) {
		return nil, fmt.Errorf("sampler.kind: %s finds minima, and an evaluation needs samples: use mala, hmc or langevin", e.Config.Sampler.Kind)
	}
	if model.IsReversed(e.Model) {
		return nil, advice.Keyf("sampler.reverse", "true maps rows to noise, and an evaluation needs samples: leave it out")
	}
	e, shortened, err := e.withinBudget(ctx, l.Step())
	if err != nil {
		return nil, err
	}
	cfg := e.Config
	ev := &Evaluation{Name: cfg.Name, Step: l.Step(), Backend: b.Kind(), TestRows: e.Test.N(), Samples: cfg.Evaluate.Samples, Explorer: sampling.Explorer(cfg.Sampler)}
	ev.LogZOffset, ev.Duration = model.LogZOffset(e.Model), model.ChosenDuration(e.Model)
	ev.Sigma = cfg.Recipe().Sigma
	ev.hasGivenLabels = e.Contexts().AreClasses() || cfg.Sampler.Label != nil
	if note := e.RowsNote(); note != "" {
		ev.Notes = append(ev.Notes, note)
	}
	if ev.shortened = shortened; model.BlendingOf(e.Model) == nil { // A blend may need no chains.
		ev.noteShortened()
	}
	e = e.withEarlyStop(ctx, l)
	recipe := e.recipe()
	recipe.describe(ev)
	e.describeRows(ev)
	e.TrimMemory()
	w, err := model.SnapshotOf(l)
	if err != nil {
		return nil, err
	}
	defer releaseHelpers(ctx)
	if ev, err = recipe.measure(ctx, b, w, ev, l); err == nil {
		e.addValidation(ctx, b, w, ev, l)
	}
	return ev, err
}

// noteShortened says once that the budget has shortened the chains, if it has.
func (ev *Evaluation) noteShortened() {
	if ev.shortened != "" {
		ev.Notes = append(ev.Notes, ev.shortened)
	}
	ev.shortened = ""
}

// releaseHelpers lets the other replicas go after the last scan. A lead without further cores keeps one for the MMD and the figures.
func releaseHelpers(ctx context.Context) {
	kept := 0
	if sampling.HasOneCore() {
		kept = 1
	}
	sampling.KeepHelpers(ctx, kept)
}

// measure samples the model as a whole, and measures one log Z.
func (e plainRecipe) measure(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, l engine.Learner) (*Evaluation, error) {
	recipe := e.evaluator.recipe()
	// If a metric fails, add a note and continue with the others.
	optional := func(err error) {
		if err != nil && ctx.Err() == nil {
			ev.Notes = append(ev.Notes, err.Error())
		}
		e.model.TrimMemory()
	}
	var baselines *baselineFit
	defer func() { baselines.stop() }()
	if e.evaluator.expectsBaselines(ev) {
		baselines = e.evaluator.newBaselineFit(ev.Step)
		baselines.start(ctx)
	}
	optional(e.evaluator.drawSamples(ctx, b, w, ev, l))
	if e.model.Test.N() > 0 {
		if baselines == nil {
			baselines = e.evaluator.newBaselineFit(ev.Step)
		}
		reportActivity(ctx, "the likelihood")
		optional(baselines.encoded.likelihood(ctx, b, w, ev, l))
		reportActivity(ctx, "the baselines")
		optional(baselines.encoded.evaluateFit(ctx, ev, l, baselines))
		optional(e.evaluator.compareBlend(ctx, b, ev, l))
		optional(recipe.annotateLikelihood(ctx, b, w, ev))
		optional(baselines.encoded.completeMixture(ev))
		optional(recipe.reviseSamples(ctx, b, w, ev))
	}
	releaseHelpers(ctx)
	if ctx.Err() != nil {
		err := fmt.Errorf("evaluate: %w", ctx.Err())
		if ev.samples == nil && ev.tempering == nil {
			return nil, err
		}
		ev.Notes = append(ev.Notes, "interrupted: figures are missing or from few scans")
		return ev, err
	}
	if e.model.Test.N() == 0 {
		ev.Notes = append(ev.Notes, "no test rows to compare with")
		if ev.tempering != nil && e.model.Missing != nil { // all other metrics of the density need rows
			ev.Evidence = ev.tempering.Final().LogZ
		}
		return ev, nil
	}
	if ev.samples != nil && ev.SamplesDoubt == "" {
		reportActivity(ctx, "the samples against the test rows")
		drawn := ev.samples
		ev.samples = ev.comparedSamples()
		ev.finishMMD = e.evaluator.beginMMD(context.WithoutCancel(ctx), ev)
		optional(recipe.distances(ev))
		optional(e.evaluator.classify(ev))
		e.evaluator.compareImages(ev)
		e.evaluator.detect(ev)
		e.evaluator.compareClusters(ev)
		optional(e.evaluator.measureCopies(ev))
		optional(ev.finishMMD())
		ev.finishMMD = nil
		ev.samples = drawn
		e.evaluator.compareMarginals(ev)
	}
	optional(e.evaluator.evaluateBuffer(ev, l))
	e.evaluator.describeBlendInUse(ev)
	ev.summariseFit()
	e.evaluator.advise(ev)
	return ev, nil
}

// describeRows adds what makes the training rows hard for the model, and test rows that are among them.
func (e Evaluator) describeRows(ev *Evaluation) {
	found := e.Conditioning()
	ev.subspace = found.Subspace
	if e.Kind() != model.Discrete && e.Data.Weights != nil && e.Test.N() > 0 && e.Test.Weights == nil {
		ev.Notes = append(ev.Notes, "the training rows have weights, and the rows of data.test_path count equally")
	}
	if constraints := model.DomainOf(e.Model).Constraints(); constraints > 0 {
		ev.SubspaceDim = e.Data.Dim - constraints
	}
	shared := e.Leakage()
	for _, note := range shared {
		if note.Level == advice.Warn {
			ev.Withheld = note.Problem
		}
	}
	for _, note := range append(found.Notes, shared...) {
		if note.Level == advice.Warn {
			ev.DataFindings = append(ev.DataFindings, progress.NewTrouble(note))
		} else {
			ev.addNote(note)
		}
	}
}

// comparedSamples returns the samples as they are compared with the rows. If these span a subspace, any test would tell the samples of
// any density from them, so they are projected onto it.
func (ev *Evaluation) comparedSamples() *model.Samples {
	if ev.subspace == nil {
		return ev.samples
	}
	projected := *ev.samples
	projected.X = ev.subspace.Project(projected.X)
	return &projected
}

// drawSamples draws the samples of an evaluation, and records the statistics.
func (e Evaluator) drawSamples(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, l engine.Learner) error {
	settings := e.Config.Evaluate
	o := e.recipe().drawOptions(e.Sampler().DefaultDraw(settings.Samples))
	o.Scan = reportScans(ctx, "samples")
	if burn, separate := e.Sampler().ChainScans(w.Step); separate {
		o.Burn = burn
		from := "of a new chain"
		if e.Sampler().ContinuesBuffer() {
			from = "from a state of the replay buffer"
		}
		ev.Explorer += fmt.Sprintf(", short-run: %d steps %s for each sample", burn*e.Config.Sampler.Steps, from)
	}
	if model.SampledRungs(e.Model) > 1 {
		draws := (settings.Samples + e.Config.MeasuringChains() - 1) / e.Config.MeasuringChains()
		o.Gap = e.chooseGap(o.Gap)
		o.Scans, o.Stop = e.untilReliable(max(settings.Measure, draws*o.Gap))
		if e.hasQuadrature() || settings.Measure == 0 || !e.Config.Sampler.Adjusted() || e.Config.Tempering.Path == "power" {
			o.Stop.LogZ.Restarts = 0 // no likelihood is needed, so it is enough that the ladders agree
		}
		if model.IsThinned(o) && e.Lengths().LogZError > 0 {
			o.Gap = max(1, o.Gap/earliestStop)
		}
		o.Stop = e.untilPrecise(o.Stop, settings.Samples, draws*o.Gap)
	}
	if e.Missing == nil || model.IsCorrection(e.Model) { // Without the rows, only the ladder measures log Z of other models.
		o = model.Directly(o)
	}
	draw := func() (*model.Samples, error) { return e.Sampler().Sample(ctx, b, w, model.KeepingLadders(o)) }
	if e.PastModels() != nil {
		switch {
		case e.Lengths().MeasureGiven:
			o.Scans, o.Stop = e.untilReliable(max(1, settings.Measure))
		case e.Config.Tempering.Path != tempering.PathTrajectory: // requested where temperatures fail
			o.Scans, o.Stop = 0, sampling.Until{}
		}
		draw = func() (*model.Samples, error) { return e.Sampler().SampleAlong(ctx, b, l, e.PastModels(), o) }
	}
	s, err := draw()
	if err == nil && model.WeighedOf(s) != nil && e.findsFarMass(ctx, b, w, ev, s) { // A ladder may reach that mass, and gives the verdict.
		o = model.ByChains(o)
		s, err = draw()
	}
	if s == nil {
		return err
	}
	if !model.IsDirect(s) {
		ev.noteShortened()
	}
	if err == nil && s.Tempering != nil {
		e.findsFarMass(ctx, b, w, ev, s)
	}
	ev.ExplorerAccept = s.Accept
	if s.Tempering != nil {
		last := s.Tempering.Final()
		ev.setVerdict(last)
		ev.SwapAccept = last.SwapAccept()
		ev.Temperatures = last.Temperatures
		if e.Config.Sampler.Adjusted() || last.Path == tempering.PathTrajectory {
			ev.tempering = s.Tempering
		}
	}
	if model.IsDirect(s) {
		ev.setDirect(model.DescribeDirect(s))
		ev.Importance = model.WeighedOf(s)
	}
	if s.Round != nil {
		ev.SamplesVerdict, ev.SamplesDoubt = s.Round.Verdict(), s.Round.SamplesDoubt()
		ev.SamplesStatus, ev.Diagnosis.SamplesVerdict = s.Round.Status(), e.judgeSamples(s)
	}
	if err == nil {
		ev.samples = s
	}
	return err
}
