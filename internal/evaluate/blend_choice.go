package evaluate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sort"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling/weighing"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file chooses β of a blend by maximum likelihood. With V = f + log q, blends are the exponential family q·exp(−βV)/Z(β). So the
// likelihood is concave in β, and is highest where V has the same mean under the blend as over the rows.

const (
	// betaSteps is the number of steps from β = 0 to 1. The likelihood is flat at its maximum, so finer ones gain nothing.
	betaSteps = 100
	// blendDraws is the number of draws of the mixture, and the most held-out rows that choose.
	blendDraws = 20_000
	// The final choice makes further rounds of these while they are too few, up to maxBlendRounds, or maxBlendNumbers in all their states.
	maxBlendRounds, maxBlendNumbers = 8, 1 << 25
)

// blendSample has draws that measure blends by importance sampling.
type blendSample struct {
	x           []float32 // [n·dim]
	logQ        []float64 // [n]
	components  []int     // of q, [n]; nil for other draws
	v           []float64 // V, [n]; zeros for draws that have been annealed to one β
	logBase     []float64 // log q minus the normalised log density of the draws, [n]
	logAllotted []float64 // see [weighing.Draws]; nil for other draws
	stdErr      float64   // of that normalisation
	doubt       string    // why it is not reliable; "" if it is
}

func (s *blendSample) add(more *blendSample) {
	s.x, s.logQ, s.components = append(s.x, more.x...), append(s.logQ, more.logQ...), append(s.components, more.components...)
	s.v, s.logBase = append(s.v, more.v...), append(s.logBase, more.logBase...)
}

// weigh returns the weights of the draws for the blend with a β. Their mean is its Z.
func (s *blendSample) weigh(beta float64) importance.Weights {
	return importance.Normalise(s.logWeights(beta))
}

func (s *blendSample) logWeights(beta float64) []float64 {
	return floats.AddScaledTo(make([]float64, len(s.v)), s.logBase, -beta, s.v)
}

// fitBeta returns the likeliest β for rows with a mean of V, in steps of 1/betaSteps, and at most maxSteps.
//
// Where a few draws have all weight, the mean of V stops falling, and β would be far too high. So a Newton step from the last β that
// enough draws measure goes the rest of the way.
func (s *blendSample) fitBeta(meanV float64, maxSteps int) (steps int) {
	weighAfter := func(k int) importance.Weights { return s.weigh(max(0, float64(k)+0.5) / betaSteps) }
	steps = sort.Search(maxSteps, func(k int) bool { // The slope between two steps says which is likelier.
		weights := weighAfter(k)
		return weights.ESS < weighing.MinESS || floats.Dot(weights.Shares, s.v) <= meanV
	})
	if weighAfter(steps).ESS >= weighing.MinESS {
		return steps
	}
	mean, variance := stat.PopMeanVariance(s.v, weighAfter(steps-1).Shares)
	if mean <= meanV {
		return steps
	}
	return int(min(float64(maxSteps), float64(steps)+betaSteps*(mean-meanV)/variance))
}

// describe returns the blend with a β, and its log Z over the states by these draws.
func (s *blendSample) describe(beta float64) *Blend {
	weights := s.weigh(beta)
	blend := &Blend{Beta: beta, stateLogZ: weights.LogZ, Doubt: s.doubt, logZError: math.Hypot(weights.LogZError(), s.stdErr)}
	if weights.ESS < weighing.MinESS {
		blend.Doubt = fmt.Sprintf("the draws for log Z have an ESS of %.0f, want %d: evaluate with model.blend: true", weights.ESS, weighing.MinESS)
	}
	return blend
}

// reportBlend is describe with the log Z that users get, for draws that [Evaluator.applyFactors] has given the factors.
// The checks of a training need only differences, which a heavy tail hardly changes.
func (e Evaluator) reportBlend(s *blendSample, blending flat.Blending) *Blend {
	blend := s.describe(blending.Beta)
	blend.LogFactors, blend.LogZ = blending.LogFactors, new(blend.stateLogZ+model.LogZOffset(e.Model))
	if blend.Doubt == "" && importance.HasHeavyTail(s.logWeights(blending.Beta)) {
		blend.Doubt = "the weights of the draws for log Z have a heavy tail: evaluate with model.blend: true"
	}
	return blend
}

// chooseBlend returns the blend that makes the validation rows likeliest, with its log Z. l has the energies of the network alone.
func (e Evaluator) chooseBlend(ctx context.Context, b *backend.Backend, l engine.Learner) (*Blend, error) {
	w, err := model.SnapshotOf(l)
	if err != nil {
		return nil, err
	}
	if e.validationRows().N() == 0 {
		return nil, errors.New("no rows are held out: use data.test_fraction or data.validation_fraction above 0")
	}
	atRows, mixture, err := e.readBothEnergies(l, e.validationRows(), blendDraws)
	if err != nil {
		return nil, err
	}
	meanV, _ := averageV(atRows, mixture)
	if model.IsCorrection(e.Model) {
		path := model.NewCorrectionPath(ctx, b, e.Model)
		defer path.Close()
		return e.fitWithoutFarMass(ctx, b, w, e.fitCorrection(path, w, meanV), maxCorrectionBeta)
	}
	sample, err := e.drawEnough(ctx, l, meanV)
	if err != nil {
		return nil, err
	}
	if len(sample.v) == 0 { // The mixture is then of no use.
		return &Blend{Beta: 1, LogZ: new(0.0), Doubt: "no draw of the mixture lies within the bounds"}, nil
	}
	return e.fitWithoutFarMass(ctx, b, w, func(_ context.Context, maxBeta float64) (flat.Blending, *blendSample, error) {
		blending, withFactors := e.keepShares(sample, float64(sample.fitBeta(meanV, int(maxBeta*betaSteps+1e-9)))/betaSteps)
		return blending, withFactors, nil
	}, 1)
}

// A blendFitter returns the likeliest blending with at most a β, and draws that have its factors.
type blendFitter func(ctx context.Context, maxBeta float64) (flat.Blending, *blendSample, error)

// fitWithoutFarMass lowers the limit of β until the blend has no mass far from the rows that its draws lack.
func (e Evaluator) fitWithoutFarMass(ctx context.Context, b *backend.Backend, w model.Snapshot, fit blendFitter, maxBeta float64) (*Blend, error) {
	kept := 0.5
	if model.IsCorrection(e.Model) { // Half of its β would cost it a third of its gain.
		kept = 0.8
	}
	for {
		blending, withFactors, err := fit(ctx, maxBeta)
		if err != nil {
			return nil, err
		}
		if isMissing, err := e.missesFarMass(ctx, b, w, blending, withFactors); err != nil || !isMissing {
			return e.reportBlend(withFactors, blending), err
		}
		maxBeta = blending.Beta * kept // The mass of a spurious minimum falls exponentially with β.
	}
}

// drawEnough returns rounds of draws of the mixture, until these measure the blend of rows with a mean of V, and the shares of its components.
func (e Evaluator) drawEnough(ctx context.Context, l engine.Learner, meanV float64) (*blendSample, error) {
	all := &blendSample{}
	for round := range max(1, min(maxBlendRounds, maxBlendNumbers/(blendDraws*e.Data.Dim))) {
		more, err := weighDraws(l, model.DrawMixtureOfBlend(e.Model, blendDraws, round))
		if err = cmp.Or(err, ctx.Err()); err != nil || len(more.v) == 0 {
			return all, err
		}
		all.add(more)
		beta := float64(all.fitBeta(meanV, betaSteps)) / betaSteps
		if _, _, noise := all.estimateExcess(beta, 1-beta, maxDeficit); all.weigh(beta).ESS >= weighing.MinESS && noise <= toleratedNoise {
			break
		}
	}
	return all, nil
}

// averageV returns the winsorised mean of V over rows with the energies of the network and those of the mixture, and its standard error.
func averageV(network weighted, mixture []float64) (mean, stdErr float64) {
	return network.with(floats.SubTo(make([]float64, len(mixture)), network.values, mixture)).winsorise().mean()
}

// readBothEnergies returns the energies of at most n evenly spaced rows under the network of l, and −log q of the mixture.
func (e Evaluator) readBothEnergies(l engine.Learner, d *datasets.Dataset, n int) (network weighted, mixture []float64, err error) {
	if network, err = e.readEnergies(l, d, n); err != nil {
		return network, nil, err
	}
	n = len(network.values)
	var rows []float64
	for i := range n {
		if rows = append(rows, d.Row(i*d.N()/n)...); len(rows) >= subset.MaxBlock || i == n-1 {
			mixture, rows = append(mixture, model.EvaluateMixtureOfBlend(e.Model, rows)...), rows[:0]
		}
	}
	floats.Scale(-1, mixture)
	for i, ofMixture := range mixture {
		if sum := network.values[i] + ofMixture; math.IsNaN(sum) || math.IsInf(sum, 0) {
			return network, nil, fmt.Errorf("%s: row %d has the energy %g, and %g under the mixture", d.Name, d.RowNumber(i*d.N()/n), network.values[i], ofMixture)
		}
	}
	return network, mixture, nil
}

// winsorise returns the numbers with the share truncatedShare at either end moved to the next one, so that a few rows cannot decide the mean.
func (w weighted) winsorise() weighted {
	sorted := slices.Sorted(slices.Values(w.values))
	moved := int(truncatedShare * float64(len(sorted)))
	values := make([]float64, len(sorted))
	for i, v := range w.values {
		values[i] = min(max(v, sorted[moved]), sorted[len(sorted)-1-moved])
	}
	return w.with(values)
}

// weighDraws returns draws of the mixture with V under the network of l.
func weighDraws(l engine.Learner, draws *model.BlendDraws) (*blendSample, error) {
	v, err := measureV(l, draws.X, draws.LogQ)
	return &blendSample{x: draws.X, logQ: draws.LogQ, components: draws.Components, v: v, logBase: slices.Repeat([]float64{draws.LogFactor}, len(v))}, err
}

// measureV returns V at states x [n·dim] with log q [n], under the network of l.
func measureV(l engine.Learner, x []float32, logQ []float64) ([]float64, error) {
	if len(x) == 0 {
		return nil, nil
	}
	energies, err := l.Energies(x)
	if err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(energies, stats.IsNotFinite); i >= 0 {
		return nil, fmt.Errorf("the network has the energy %g at draw %d", energies[i], i)
	}
	floats.Add(energies, logQ)
	return energies, nil
}

// reweighSamples returns a blend by the samples and the log Z of the evaluation of the network alone, which is the blend with
// β = 1; nil if it has none. They measure the blends that are too far from the mixture for its draws.
func (e Evaluator) reweighSamples(ev *Evaluation, l engine.Learner, blending flat.Blending) (*Blend, error) {
	if ev.samples == nil || ev.Quoted() == nil || ev.SamplesDoubt != "" {
		return nil, nil
	}
	x := ev.samples.X
	logQ := model.MixtureOfBlend(e.Model).LogDensities(backend.To64(x))
	v, err := measureV(l, x, logQ)
	if err != nil {
		return nil, err
	}
	s := &blendSample{x: x, logQ: logQ, v: v, logBase: slices.Clone(v)}
	floats.AddConst(*StateLogZ(ev), s.logBase)
	if ev.NLLKind == "bridge" && ev.Evidence.BridgeErr > 0 {
		s.stdErr = ev.Evidence.BridgeErr
	}
	return e.reportBlend(e.applyFactors(s, blending), blending), nil
}

// missesFarMass reports whether a blend has mass far from the rows that the weighted draws lack.
func (e Evaluator) missesFarMass(ctx context.Context, b *backend.Backend, w model.Snapshot, blending flat.Blending, s *blendSample) (bool, error) {
	const resampled = 1000
	if blending.Beta == 0 || e.Data.N() < 2 {
		return false, nil
	}
	dim, weights := e.Data.Dim, s.weigh(blending.Beta)
	var states []float32
	// Later draws of a correction may lack what these have found, and no ladder could take over. So its far mass counts, found or not.
	if !model.IsCorrection(e.Model) {
		for _, i := range importance.Systematic(weights.Shares, resampled, 0.5) {
			states = append(states, s.x[i*dim:][:dim]...)
		}
	}
	missed, err := e.findMissedMass(ctx, b, model.BlendSpec(e.Model, e.Spec(), blending), w.Theta, backend.To64(states), weights.LogZ, 1)
	return missed != nil, err
}
