package evaluate

import (
	"context"
	"fmt"
	"math"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/baseline"
	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// scalesRecipe evaluates a network that corrects a scale mixture of images. Its rows and samples are those of noise levels, and its log Z is
// measured as that of a table.
type scalesRecipe struct{ noiseRecipe }

// scaleMixtureName is the name of that baseline.
const scaleMixtureName = "scale mixture"

// Numbers of draws for log Z. The NLL of images has a standard error of some tenths of a nat, so they are fewer than for a table.
const imagesInTraining, imagesAtEnd = 10_000, 20_000

func (e scalesRecipe) describe(ev *Evaluation) {
	e.noiseRecipe.describe(ev)
	ev.Base = fmt.Sprintf("a scale mixture of %v", e.model.Mixture.Scales)
}

func (e scalesRecipe) cost() chainCost { return e.plainRecipe.cost() }

// logDensities returns log q of n evenly spaced rows of Data or Test, with the Jacobian of the maps of the channels.
func (e scalesRecipe) logDensities(d *datasets.Dataset, n int) []float64 {
	out := e.model.Mixture.Scales.LogDensities(backend.To32(subset.Evenly(d, n)))
	for i := range out {
		out[i] += e.model.LogDet(d, i*d.N()/n)
	}
	return out
}

// baseNLL returns the NLL of the test rows under the mixture alone.
func (e scalesRecipe) baseNLL() float64 {
	return -stat.Mean(e.logDensities(e.model.Test, e.model.Test.N()), nil)
}

func (e scalesRecipe) directLikelihood(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, l engine.Learner, _ float64) error {
	ev.BaseNLL = e.evaluator.inDataUnits(e.baseNLL())
	draws := e.evaluator.drawsOfMixture(imagesAtEnd)
	defer draws.programs.Close()
	g, err := draws.gain(ctx, e.model, b, w.Theta)
	if err != nil || g.doubt != "" { // the ladder measures log Z then
		return err
	}
	nll, stdErr, err := e.evaluator.nllWith(g.logZ, l)
	if err == nil {
		e.evaluator.setNLL(ev, byImportance, nll, g.logZ, math.Hypot(stdErr, g.logZErr))
	}
	return err
}

func (e scalesRecipe) monitor(ctx context.Context, m *Monitor, b *backend.Backend, w model.Snapshot, _ engine.Learner) ([]runlog.Value, error) {
	if m.draws == nil {
		m.draws = e.evaluator.drawsOfMixture(imagesInTraining)
	}
	g, err := m.draws.gain(ctx, e.model, b, w.Theta)
	if err != nil {
		return nil, err
	}
	out := e.evaluator.nllValues(e.baseNLL()-g.gain, g.doubt != "")
	if g.doubt == "" && !math.IsNaN(g.gainErr) {
		out = append(out, runlog.Value{Key: GainKey, Number: g.gain}, runlog.Value{Key: GainStdErrKey, Number: g.gainErr})
	}
	return append(out, runlog.Value{Key: logZKey, Number: g.logZ}, runlog.Value{Key: logZStdErrKey, Number: g.logZErr}), nil
}

func (e scalesRecipe) networkEnergies(d *datasets.Dataset, energy weighted) weighted {
	logDensities := e.logDensities(d, len(energy.values))
	return energy.with(floats.AddTo(logDensities, logDensities, energy.values))
}

// fitBaselines fits only a Gaussian, since the model's own mixture is the strongest baseline.
func (e scalesRecipe) fitBaselines(_ context.Context, clean *datasets.Dataset, test []float64, steps int) ([]baseline.Estimate, error) {
	out := []baseline.Estimate{{Name: scaleMixtureName, Setting: "the model without its network", LogDensity: e.model.Mixture.Scales.LogDensities(backend.To32(test))}}
	train, o := e.baselineStates(clean, steps)
	if estimate, ok := baseline.New(train, test, e.model.Data.Dim, o).Gaussian(); ok {
		out = append(out, estimate)
	}
	return out, nil
}

func (e scalesRecipe) betterSamples(*Evaluation) (lead string, _ remedies) {
	if !e.model.Sampler().DrawsLastStep() {
		return "try ", remedies{advice.Set("tempering.last_step", "draw")}
	}
	return "a scale mixture has textures and shading, but no sharp shapes: try ", remedies{advice.Set("tempering.path", "noise").Explain("which takes longer")}
}

// scaleMixture fits that baseline to states train [n·dim], with as many sets of axes as o.Work allows, and evaluates it at test [m·dim].
func (e Evaluator) scaleMixture(ctx context.Context, train, test []float64, o baseline.Options) (baseline.Estimate, error) {
	// A set takes 9·n·dim² multiplications, which are about thirty times as fast as those of the other baselines.
	const passes, speedUp = 9, 30
	sets := int(speedUp * o.Work / (passes * float64(len(train)) * float64(e.Data.Dim)))
	q, err := imagefit.FitScalesContext(ctx, train, imagefit.ScaleOptions{Shape: model.SeparableShape(e.Data), Noise: o.Noise, Sets: min(sets, imagefit.UsualSets), Seed: o.Seed, Blocks: o.Blocks, Quiet: true})
	if err != nil {
		return baseline.Estimate{}, fmt.Errorf("baseline scale mixture: %w", err)
	}
	return baseline.Estimate{Name: scaleMixtureName, Setting: q.String(), LogDensity: q.LogDensities(backend.To32(test))}, nil
}
