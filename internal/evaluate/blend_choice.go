package evaluate

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sort"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/importance"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
)

// This file chooses β of a blend by maximum likelihood. With V = f + log q, blends are the exponential family q·exp(−βV)/Z(β). So the
// likelihood is concave in β, and is highest where V has the same mean under the blend as over the rows.

const (
	// betaSteps is the number of steps from β = 0 to 1. The likelihood is flat at its maximum, so finer ones gain nothing.
	betaSteps = 100
	// blendDraws is the number of draws of the reference, and the most held-out rows that choose.
	blendDraws = 20_000
	// minBlendESS gives log Z a standard error of 0.05 nats. Below it, a ladder draws from the blend itself, at most maxBlendLadders times.
	minBlendESS     = 400
	maxBlendLadders = 2
	// blendStream is the index of the random streams.
	blendStream = 56
)

// blendSample has draws that measure blends by importance sampling.
type blendSample struct {
	x       []float64 // [n·dim]
	v       []float64 // V, [n]
	logBase []float64 // log q minus the normalised log density of the draws, [n]
	stdErr  float64   // of that normalisation
	doubt   string    // why it is not reliable; "" if it is
}

// weigh returns the weights of the draws for the blend with a β. Their mean is its Z.
func (s *blendSample) weigh(beta float64) importance.Weights {
	return importance.Normalise(floats.AddScaledTo(make([]float64, len(s.v)), s.logBase, -beta, s.v))
}

// fitBeta returns the likeliest β for rows with a mean of V, in steps of 1/betaSteps, and at most maxSteps.
func (s *blendSample) fitBeta(meanV float64, maxSteps int) (steps int) {
	return sort.Search(maxSteps, func(k int) bool { // The slope between two steps says which is likelier.
		return floats.Dot(s.weigh((float64(k)+0.5)/betaSteps).Shares, s.v) <= meanV
	})
}

// chooseBlend returns the blend that makes the validation rows likeliest, with its log Z. l has the energies of the network alone.
func (e Evaluator) chooseBlend(ctx context.Context, b *backend.Backend, l engine.Learner) (*Blend, error) {
	ctx = sampling.WithJob(ctx, sampling.Job{}) // β must not depend on the replicas, and needs no checkpoint.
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
	floats.Sub(atRows.values, mixture)
	meanV, _ := atRows.winsorise().mean()
	ofReference, err := e.drawReference(l)
	if err != nil {
		return nil, err
	}
	sample := ofReference
	maxSteps := betaSteps
	steps := sample.fitBeta(meanV, maxSteps)
	for ladders := 0; ; {
		beta := float64(steps) / betaSteps
		weights := sample.weigh(beta)
		isMissing, err := e.missesFarMass(ctx, b, w, beta, sample, weights)
		switch {
		case err != nil:
			return nil, err
		case isMissing: // The mass of a spurious minimum falls exponentially with β.
			sample = ofReference
			maxSteps = steps / 2
			steps = sample.fitBeta(meanV, maxSteps)
		case weights.ESS >= minBlendESS || ladders == maxBlendLadders:
			blend := &Blend{Beta: beta, LogZ: &weights.LogZ, Doubt: sample.doubt, logZError: math.Hypot(weights.LogZError(), sample.stdErr)}
			if weights.ESS < minBlendESS {
				blend.Doubt = fmt.Sprintf("the draws for log Z have an ESS of %.0f, want %d: evaluate with model.blend: true", weights.ESS, minBlendESS)
			}
			return blend, nil
		default:
			ladders++
			if sample, err = e.drawBlend(ctx, b, w, l, beta); err != nil {
				return nil, err
			}
			better := sample.fitBeta(meanV, maxSteps)
			canMeasure := ladders < maxBlendLadders || sample.weigh(float64(better)/betaSteps).ESS >= minBlendESS
			if sample.doubt == "" && canMeasure {
				steps = better
			}
		}
	}
}

// readBothEnergies returns the energies of at most n evenly spaced rows under the network of l, and −log q of the mixture.
func (e Evaluator) readBothEnergies(l engine.Learner, d *datasets.Dataset, n int) (network weighted, mixture []float64, err error) {
	if network, err = e.rowEnergies(l, d, n); err != nil {
		return network, nil, err
	}
	q := model.BaselineMixture(e.Model)
	row := make([]float64, d.Dim)
	mixture = make([]float64, len(network.values))
	for i := range mixture {
		at := i * d.N() / len(mixture)
		d.ReadRow(row, at)
		mixture[i] = -q.LogProb(row)
		if sum := network.values[i] + mixture[i]; math.IsNaN(sum) || math.IsInf(sum, 0) {
			return network, nil, fmt.Errorf("%s: row %d has the energy %g, and %g under the mixture", d.Name, d.RowNumber(at), network.values[i], mixture[i])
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

// newBlendSample evaluates states x [n·dim], which float32 must hold exactly. Its logBase is only log q so far.
func (e Evaluator) newBlendSample(l engine.Learner, x []float64) (*blendSample, error) {
	energies, err := model.LearnerEnergies(l)(x)
	if err != nil {
		return nil, err
	}
	q := model.BaselineMixture(e.Model)
	s := &blendSample{x: x, v: energies, logBase: make([]float64, len(energies))}
	for i, energy := range energies {
		if math.IsNaN(energy) || math.IsInf(energy, 0) {
			return nil, fmt.Errorf("the network has the energy %g at draw %d", energy, i)
		}
		s.logBase[i] = q.LogProb(x[i*e.Data.Dim:][:e.Data.Dim])
	}
	floats.Add(s.v, s.logBase)
	return s, nil
}

// drawReference returns draws of the reference, whose defensive components reach the wall.
func (e Evaluator) drawReference(l engine.Learner) (*blendSample, error) {
	dim := e.Data.Dim
	proposal := model.BlendProposal(e.Model)
	stream := rng.New(e.Config.Seed, rng.Evaluate, blendStream, 0)
	x := make([]float64, blendDraws*dim)
	for draw := range slices.Chunk(x, dim) {
		proposal.Draw(stream.Float64, stream.Normal, draw)
	}
	s, err := e.newBlendSample(l, backend.Single(x))
	if err != nil {
		return nil, err
	}
	for i := range s.logBase {
		s.logBase[i] -= proposal.LogProb(s.x[i*dim:][:dim])
	}
	return s, nil
}

// drawBlend returns draws of the blend with a β, from a ladder that measures its log Z.
func (e Evaluator) drawBlend(ctx context.Context, b *backend.Backend, w model.Snapshot, l engine.Learner, beta float64) (*blendSample, error) {
	cfg, err := e.LogZConfig(w, rng.Uint64(e.Config.Seed, rng.Evaluate, blendStream, 1, 0))
	if err != nil {
		return nil, err
	}
	cfg.Spec = model.BlendSpec(e.Model, cfg.Spec, beta)
	settings := e.Config.Evaluate
	draws := (maxGainRows + cfg.Spec.Chains - 1) / cfg.Spec.Chains
	o := sampling.TemperOptions{AdaptScans: settings.Scans, Samples: maxGainRows, Gap: max(1, settings.Measure/draws)}
	o.Scans, o.Stop = e.untilReliable(draws * o.Gap)
	t, err := sampling.Temper(ctx, b, cfg, w.Theta, model.AllowMoreRungs(e.Model, cfg, e.Sharded(o)))
	if err != nil {
		return nil, err
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	round := t.Final()
	if round.LogZ == nil {
		return nil, fmt.Errorf("the ladder gave no log Z: %s", round.LogZFault)
	}
	s, err := e.newBlendSample(l, backend.To64(t.X))
	if err != nil {
		return nil, err
	}
	for i, v := range s.v {
		s.logBase[i] = beta*v + round.LogZ.Bridge
	}
	s.doubt = round.LogZDoubt()
	if round.LogZ.BridgeErr > 0 {
		s.stdErr = round.LogZ.BridgeErr
	}
	return s, nil
}

// missesFarMass reports whether the blend with a β has mass far from the rows that the weighted draws lack.
func (e Evaluator) missesFarMass(ctx context.Context, b *backend.Backend, w model.Snapshot, beta float64, s *blendSample, weights importance.Weights) (bool, error) {
	const resampled = 1000
	if beta == 0 || e.Data.N() < 2 {
		return false, nil
	}
	dim := e.Data.Dim
	var states []float64
	for _, i := range importance.Systematic(weights.Shares, resampled, 0.5) {
		states = append(states, s.x[i*dim:][:dim]...)
	}
	missed, err := e.findMissedMass(ctx, b, model.BlendSpec(e.Model, e.Spec(), beta).Energy(), w.Theta, states, weights.LogZ)
	return missed != nil, err
}
