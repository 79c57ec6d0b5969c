package evaluate

import (
	"context"
	"errors"
	"fmt"
	"math"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
)

// mmd compares samples [n·dim] of so many chains with the test rows.
func (e Evaluator) mmd(samples []float32, chains int) (diagnostics.MMD, error) {
	seed := e.Config.Seed
	points, rows := e.embedded(backend.To64(samples), subset.Independent(e.Test, seed))
	return diagnostics.MMD2From(points, rows, diagnostics.MMDOptions{Seed: seed, Chains: chains})
}

// sliceWasserstein compares samples [n·dim] with the test rows.
func (e Evaluator) sliceWasserstein(samples []float64) (diagnostics.Sliced, error) {
	points, rows := e.embedded(samples, subset.Reader(e.Test, e.Config.Seed))
	return diagnostics.SlicedWassersteinFrom(points, rows, diagnostics.SlicedOptions{Seed: e.Config.Seed, Projections: e.Config.Evaluate.Projections})
}

// embedded returns scaled samples [n·dim] and rows in the units of the data, or with their angles on circles, see [domain.Embed].
func (e Evaluator) embedded(samples []float64, rows diagnostics.Rows) ([]float64, diagnostics.Rows) {
	states := model.DomainOf(e.Model)
	if scaling := e.Data.Affine; states.Angles() == 0 && !scaling.Identity() {
		return scaling.Raw(samples), diagnostics.Rows{N: rows.N, Dim: rows.Dim, Read: func(out []float64, i int) {
			rows.Read(out, i)
			copy(out, scaling.Raw(out[:rows.Dim]))
		}}
	}
	if states.Angles() == 0 {
		return samples, rows
	}
	return domain.Embed(states, samples), diagnostics.Rows{N: rows.N, Dim: rows.Dim + states.Angles(), Read: func(out []float64, i int) {
		rows.Read(out[:rows.Dim], i)
		copy(out, domain.Embed(states, out[:rows.Dim]))
	}}
}

// beginMMD measures the MMD of the samples in the background. The result waits for it and sets it in ev, and must be called.
func (e Evaluator) beginMMD(ctx context.Context, ev *Evaluation) (finish func() error) {
	samples, chains := ev.samples.X, ev.samples.Chains
	wait := aside(ctx, e, "MMD", asideTask{Samples: engine.Bytes(samples), Chains: chains}, func() (diagnostics.MMD, error) { return e.mmd(samples, chains) })
	return func() error {
		mmd, err := wait()
		if err == nil {
			ev.MMD2, ev.MMDNullSD, ev.MMDPValue = &mmd.Squared, &mmd.NullSD, &mmd.PValue
		}
		return err
	}
}

func (e Evaluator) measureMMD(ev *Evaluation) error { return e.beginMMD(context.Background(), ev)() }

// classify compares samples and data with a classifier for the data's labels: by the labels that it assigns to samples, and by the Fréchet
// distance in its features. Points in the plane are left to the other figures.
func (e Evaluator) classify(ev *Evaluation) (err error) {
	classes := e.Data.Classes()
	if e.Data.Dim <= 2 || classes < 2 || e.Data.CheckLabels() != nil {
		return nil
	}
	train := subset.Stratified(e.Data)
	rows, labels := subset.Labelled(e.Data, train)
	if ev.classifier == nil {
		o := diagnostics.ClassifierOptions{Seed: e.Config.Seed, Epochs: classifierEpochs(rows), Blocks: e.Data.Blocks.Thinned(train)}
		if ev.classifier, err = diagnostics.TrainClassifierFrom(rows, labels, classes, o); err != nil {
			return err
		}
	}
	c := ev.classifier
	ev.Classes = classes
	var real []float64 // features of the test rows
	test, right := subset.Stratified(e.Test), 0
	if e.Test.Weights != nil {
		test = subset.ByWeight(e.Test, len(test), e.Config.Seed)
	}
	_, labels = subset.Labelled(e.Test, test)
	err = subset.EachBlock(e.Test, test, subset.MaxBlock/16, func(from int, rows []float64) error { // smaller blocks, since the classifier copies its input
		shown, err := c.Predict(rows)
		if err != nil {
			return err
		}
		for i, y := range shown {
			if y == labels[from+i] {
				right++
			}
		}
		features, err := c.Features(rows)
		real = append(real, features...)
		return err
	})
	if err != nil {
		return err
	}
	ev.ClassifierTest = new(float64(right) / float64(len(test)))
	samples := backend.To64(ev.samples.X)
	shown, err := c.Predict(samples)
	if err != nil {
		return err
	}
	ev.ClassTV = new(classDistance(shown, e.Data.Labels, e.Data.Weights, classes))
	if wanted := ev.samples.Labels; wanted != nil {
		right := 0.0
		for i, y := range shown {
			if y == int(wanted[i]) {
				right++
			}
		}
		right /= float64(len(shown))
		ev.LabelAccuracy = &right
	}
	features, err := c.Features(samples)
	if err != nil {
		return err
	}
	f, err := diagnostics.FrechetDistance(features, real, c.NumFeatures(), diagnostics.FrechetOptions{Seed: e.Config.Seed})
	if err != nil {
		return err
	}
	ev.Frechet, ev.FrechetNull = &f.Squared, &f.Null
	return nil
}

// classifierEpochs limits the training of the evaluation's classifier to some seconds. Large data need few epochs: MNIST at 14 × 14 gets
// two, and a few thousand small images all 100.
func classifierEpochs(rows diagnostics.Rows) int {
	const numbers = 30_000_000 // that it reads in total
	return min(100, max(1, numbers/(rows.N*rows.Dim)))
}

// classDistance is the total variation distance between the labels of samples and those of the data, which may be weighted; nil: all equal.
func classDistance(shown, labels []int, weights []float64, classes int) float64 {
	share := make([]float64, classes)
	for _, y := range shown {
		share[y] += 1 / float64(len(shown))
	}
	total := float64(len(labels))
	if weights != nil {
		total = floats.Sum(weights)
	}
	for i, y := range labels {
		w := 1.0
		if weights != nil {
			w = weights[i]
		}
		share[y] -= w / total
	}
	tv := 0.0
	for _, s := range share {
		tv += math.Abs(s) / 2
	}
	return tv
}

// evaluateBuffer compares the replay buffer of a short-run model with the test rows. Its states come from many earlier models, and are often
// better than new chains; papers report both.
func (e Evaluator) evaluateBuffer(ev *Evaluation, l engine.Learner) error {
	if !e.IsShortRun() || e.Config.Buffer.Size < 2 || e.RestartShare() == 1 {
		return nil
	}
	states, err := model.BufferStates(l)
	if err != nil {
		return err
	}
	ev.buffer = backend.To32(rng.Evenly(backend.To64(states), e.Data.Dim, e.Config.Evaluate.Samples))
	own := &Evaluation{samples: &model.Samples{X: ev.buffer}, classifier: ev.classifier}
	err = errors.Join(e.measureMMD(own), e.classify(own))
	ev.BufferMMD2, ev.BufferFrechet, ev.BufferClassTV = own.MMD2, own.Frechet, own.ClassTV
	if err != nil {
		return fmt.Errorf("replay buffer: %w", err)
	}
	return nil
}
