package evaluate

import (
	"context"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/baseline"
	"github.com/kelvin-ebm/kelvin/internal/fit/detection"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// plainRecipe evaluates an energy of real numbers. The other recipes embed it.
type plainRecipe struct {
	model     *model.Model
	evaluator Evaluator // of that model
}

func (e plainRecipe) describe(*Evaluation) {}

func (e plainRecipe) borrowing(_ engine.Learner, evaluate func() error) error { return evaluate() }

func (e plainRecipe) cost() chainCost {
	chains := e.model.Config.MeasuringChains()
	return chainCost{sampleChains: chains, logZLadders: chains, quadrature: e.evaluator.hasQuadrature()}
}

func (e plainRecipe) whyNoLikelihood() string {
	if e.model.NoLaw {
		return "loss.kind: " + e.model.Config.Loss.Kind + " teaches an energy that is no log density"
	}
	if e.model.HasShortRunLoss() && !e.model.Lengths().ForceLogZ {
		return e.model.WhyNoDensity()
	}
	return ""
}

// hasQuadrature reports whether a grid can cover the states.
func (e Evaluator) hasQuadrature() bool {
	states := model.DomainOf(e.Model)
	return e.Data.Dim <= model.MaxQuadratureDim && (states == nil || states.Compact())
}

func (e plainRecipe) directLikelihood(_ context.Context, _ *backend.Backend, _ model.Snapshot, ev *Evaluation, l engine.Learner, _ float64) error {
	if !e.evaluator.hasQuadrature() {
		return nil
	}
	nll, err := e.quadrature(ev, l)
	if err != nil {
		ev.NLLBox = nil
		return gridError{err}
	}
	if e.model.Test.Weights != nil || model.EllipsoidOf(e.model) != nil { // The grid has the energies of the chains.
		nll.NLL, nll.StdErr, err = e.evaluator.nllWith(nll.LogZ, l)
	} else if e.model.Test.Blocks != nil {
		_, nll.StdErr, err = e.evaluator.nllWith(nll.LogZ, l)
	}
	if err == nil {
		e.evaluator.setNLL(ev, "quadrature", nll.NLL, nll.LogZ, nll.StdErr)
	}
	return err
}

func (e plainRecipe) adaptLogZLadder(*engine.SamplerConfig, *sampling.TemperOptions, []float32) error {
	return nil
}

func (e plainRecipe) hasBetterLadder() bool { return false }

func (e plainRecipe) monitor(ctx context.Context, m *Monitor, b *backend.Backend, w model.Snapshot, l engine.Learner) ([]runlog.Value, error) {
	return m.directOrByLadder(ctx, e.evaluator, b, w, l)
}

func (e plainRecipe) networkEnergies(_ *datasets.Dataset, energy weighted) weighted { return energy }

func (e plainRecipe) fitBaselines(ctx context.Context, clean *datasets.Dataset, test []float64, steps int) ([]baseline.Estimate, error) {
	train, o := e.evaluator.baselineRows(clean, steps)
	return e.evaluator.standardBaselines(ctx, train, test, o, true)
}

func (e plainRecipe) builtInBaseline() (baseline.Estimate, func([]float64) float64) {
	return baseline.Estimate{}, nil
}

func (e plainRecipe) annotateLikelihood(context.Context, *backend.Backend, model.Snapshot, *Evaluation) error {
	return nil
}

func (e plainRecipe) cells() int {
	return e.model.Data.Dim - len(model.IndicatorColumns(e.model.Data)) + len(e.model.Data.Categories) // a category is one cell of the file
}

func (e plainRecipe) drawOptions(o model.DrawOptions) model.DrawOptions { return o }

func (e plainRecipe) reviseSamples(context.Context, *backend.Backend, model.Snapshot, *Evaluation) error {
	return nil
}

func (e plainRecipe) distances(ev *Evaluation) error {
	samples := backend.To64(ev.samples.X)
	w, err := e.evaluator.sliceWasserstein(samples)
	if err != nil {
		return err
	}
	ev.SlicedW1, ev.SlicedW2 = &w.W1, &w.W2
	ev.Outside = new(shareOutside(samples, e.model.Data, e.evaluator.learntNoise()))
	distribution := e.model.Test.Law
	if distribution == nil || len(distribution.Modes) == 0 {
		return nil
	}
	c, err := diagnostics.Coverage(samples, distribution.Modes, distribution.ModeWeights, distribution.ModeRadius)
	if err != nil {
		return err
	}
	ev.Modes, ev.ModesHit, ev.ModeTV, ev.InsideAny = &c.Modes, &c.Hit, &c.TV, &c.Inside
	return nil
}

// learntNoise is the standard deviation of the noise that the loss adds to the rows, so that the model learns it too.
func (e Evaluator) learntNoise() float64 {
	l := e.Config.Loss
	return math.Hypot(l.DataNoise, max(l.Sigma.Start, l.Sigma.End, valueOrZero(l.SigmaMin)))
}

// shareOutside returns the share of samples that are far outside of the range of the data, which have noise of a given standard deviation. The
// distance from the range is measured in each coordinate in units of its width, which includes three deviations of the noise on each side.
// Coordinates count if it exceeds 1, and a sample is far if their squares add up to a tenth of the dimension: a single odd pixel does not.
func shareOutside(samples []float64, data *datasets.Dataset, noise float64) float64 {
	dim, read := data.Dim, subset.Augmented(data)
	lo, hi, row := slices.Clone(data.Row(0)), slices.Clone(data.Row(0)), make([]float64, dim)
	for _, i := range subset.Stratified(data) {
		read(row, i)
		for j, v := range row {
			lo[j], hi[j] = min(lo[j], v), max(hi[j], v)
		}
	}
	widest := 0.0
	for j := range lo {
		lo[j], hi[j] = lo[j]-3*noise, hi[j]+3*noise
		widest = max(widest, hi[j]-lo[j])
	}
	far := 0
	for sample := range slices.Chunk(samples, dim) {
		squares := 0.0
		for j, v := range sample {
			if beyond := max(lo[j]-v, v-hi[j]) / max(hi[j]-lo[j], 0.1*widest); beyond > 1 {
				squares += beyond * beyond
			}
		}
		if squares > float64(dim)/10 {
			far++
		}
	}
	return float64(far) / float64(len(samples)/dim)
}

func (e plainRecipe) detectionInput(s *model.Samples) detectionInput {
	in := detectionInput{states: s.X}
	for _, j := range subset.Random(e.model.Data.Dim, nil, maxDetectionColumns, e.model.Config.Seed) {
		in.columns = append(in.columns, ask.Cell{At: j, Width: 1})
	}
	in.bins = func(rows []float64, noise float64) detection.Bins {
		step := 0.0
		if e.model.HasImages() && noise == 0 {
			lo, hi := subset.Range(rows)
			step = (hi - lo) / (detectionShades - 1)
		}
		return detection.NewBins(rows, len(in.columns), step)
	}
	return in
}

// expectsGap holds if held-out rows have chosen the weights: even the best ones may fit the training rows more closely.
func (e plainRecipe) expectsGap() bool {
	return e.model.Config.Train.Patience > 0 && e.model.Config.Evaluate.CheckScans > 0
}

// againstOverfitting recommends noise for the training rows: half of the kernel width of a kernel density estimate. With the full width, a
// model that memorises the rows would be this estimate.
func (e plainRecipe) againstOverfitting(ev *Evaluation) advice.Remedy {
	if !e.model.Config.Loss.Takes("data_noise") {
		return moreDecay(e.model.Config)
	}
	now := e.model.Config.Loss.DataNoise
	if ev.noise > now {
		return advice.Larger("loss.data_noise", ev.noise).Say("{} of %.2g", ev.noise)
	}
	return advice.Larger("loss.data_noise", 2*now).Say("{} above %.2g", now)
}

func (e plainRecipe) betterSamples(ev *Evaluation) (lead string, _ remedies) {
	return "try ", e.evaluator.moreLearning(ev)
}

func (e plainRecipe) temperParts(context.Context, model.Snapshot, *Evaluation) error { return nil }
