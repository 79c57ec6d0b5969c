package model

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file samples a blend by importance sampling from its mixture q. With V = E + log q for the energy E of the network, a
// draw has the weight exp(−βV). A ladder would evaluate every component of q in every step.

const (
	// MinBlendESS gives log Z a standard error of 0.05 nats.
	MinBlendESS = 400
	// maxExcess of a blend's mass may lie in draws that are too heavy to be taken only once. The samples lack that much.
	maxExcess = 0.03
	// After maxDrawsPerSample the heavy draws are repeated instead: the ladders of such blends rarely mix.
	maxDrawsPerSample = 2000
	// A ladder is more reliable than maxDrawsPerESS, which minJudgedDraws show. One heavy draw can divide the ESS by ten for a while.
	maxDrawsPerESS, minJudgedDraws = 20_000, 200_000
	// A block has so many draws, or so many numbers.
	blockDraws, blockNumbers = 10_000, 1 << 22
	// blendStream is the index of the random streams.
	blendStream = 56
)

// BlendMixture is the density q of a blend, normalised within the model's domain.
type BlendMixture interface {
	models.Density
	// LogDensities returns log q at states [n·dim], [n].
	LogDensities(states []float64) []float64
	// Draw returns the coordinates of n draws, which may lie beyond a bound, and a lower bound of log q at each.
	Draw(stream *rng.Stream, n int) (draws, lowerLogs []float64)
	// LogMass returns the logarithm of the integral over all values of the coordinates.
	LogMass() float64
}

// MixtureOfBlend returns q of a model to which [WhyNoBlend] has no objection.
func MixtureOfBlend(m *Model) BlendMixture {
	if large := m.studentMixtures().largeMixture(); large != nil {
		return large
	}
	return newSmallMixture(SmallBaseline(m))
}

// smallMixture is q of a blend of an earlier version, which had no large mixture.
type smallMixture struct {
	models.Density
	q    *models.NormalMixture
	logs normals.LogDensities
}

func newSmallMixture(q *models.NormalMixture) smallMixture {
	return smallMixture{q, q, normals.Prepare(q)}
}

func (s smallMixture) LogMass() float64 { return 0 }

func (s smallMixture) LogDensities(states []float64) []float64 { return s.logs(states) }

func (s smallMixture) Draw(stream *rng.Stream, n int) (draws, logs []float64) {
	draws = make([]float64, n*s.q.Dim())
	for draw := range slices.Chunk(draws, s.q.Dim()) {
		s.q.Draw(stream.Float64, stream.Normal, draw)
	}
	return draws, s.LogDensities(draws)
}

// drawInside returns those of n draws of a mixture that lie within the model's bounds, as states that float32 holds exactly, and the lower
// bounds of their log q.
func (m *Model) drawInside(q BlendMixture, stream *rng.Stream, n int) (states, lowerLogs []float64) {
	draws, logs := q.Draw(stream, n)
	draws = backend.Single(m.coordinates.Embed(draws))
	dim, bounds := m.Data.Dim, m.bounds()
	if !bounds.HasBounds() {
		return draws, logs
	}
	for i, lower := range logs {
		if state := draws[i*dim:][:dim]; bounds.Outside(state) < 0 {
			states, lowerLogs = append(states, state...), append(lowerLogs, lower)
		}
	}
	return states, lowerLogs
}

// BlendDraws has those of some draws of a blend's mixture that lie within the model's bounds.
type BlendDraws struct {
	X    []float32 // [n·dim]
	LogQ []float64 // [n]
	// LogFactor is log q less the normalised log density of these draws: 0 but for the error of q's normalisation.
	LogFactor float64
}

// DrawMixtureOfBlend makes n draws, which are the same in every call.
func DrawMixtureOfBlend(m *Model, n int) *BlendDraws {
	q := MixtureOfBlend(m)
	states, _ := m.drawInside(q, rng.New(m.Config.Seed, rng.Evaluate, blendStream, 1), n)
	d := &BlendDraws{X: backend.To32(states), LogQ: q.LogDensities(states)}
	d.LogFactor = math.Log(float64(len(d.LogQ))/float64(n)) + m.measureLogMass(q)
	return d
}

// measureLogMass returns the logarithm of the integral of a mixture over the subspace, without any bounds.
func (m *Model) measureLogMass(q BlendMixture) float64 {
	return q.LogMass() + m.coordinates.LogVolume()
}

// Weighed is what importance sampling has measured besides its samples.
type Weighed struct {
	LogZ, LogZError float64 // in nats, for the units of the data; from other draws than the samples
	Chains          int     // of the bridge, if heavy weights have needed one for log Z; else 0
	ESS             float64
	Draws           int
	Repeated        int // samples that equal another one
}

// Verdict returns that on such samples.
func (w Weighed) Verdict() string {
	needs := "needs no chains"
	if w.Chains > 0 {
		needs = "needs no ladder"
	}
	verdict := fmt.Sprintf("mixes: importance sampling from the mixture %s; ESS %.0f of %d draws, log Z %.4f ± %.4f", needs, w.ESS, w.Draws, w.LogZ, w.LogZError)
	if w.Chains > 0 {
		verdict += fmt.Sprintf(" by a bridge to %d chains of %d steps", w.Chains, bridgeSteps)
	}
	if w.Repeated > 0 {
		verdict += fmt.Sprintf("; %d samples repeat heavy draws", w.Repeated)
	}
	return verdict
}

// WeighedOf returns that of the samples of a blend; nil unless importance sampling has drawn them.
func WeighedOf(s *Samples) *Weighed { return s.weighed }

// errNeedsLadder says that draws of the mixture cannot sample or measure a blend.
var errNeedsLadder = errors.New("the blend needs a ladder")

// blendWeigher weighs draws of the mixture for a blend with fixed weights. Its owner closes compiled.
type blendWeigher struct {
	model    *Model
	backend  *backend.Backend
	compiled engine.Programs
	network  models.Energy
	theta    []float32
	q        BlendMixture
	beta     float64
	block    int // the most draws at a time
}

// evaluateNetwork returns its energies at states [n·dim], [n].
func (b *blendWeigher) evaluateNetwork(ctx context.Context, states []float64) ([]float64, error) {
	energies, _, err := engine.AtPointsAgain(ctx, b.backend, &b.compiled, b.network, b.theta, states, false)
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}
	if !stats.AllFinite(energies) {
		return nil, errNeedsLadder // Its chains report such an energy if they meet it.
	}
	return energies, nil
}

// draw makes n draws, and returns those that have a weight, [k·dim], with its logarithm, [k].
//
// Most of the time would go into log q of draws without weight. Its lower bound gives an upper one of the weight, by which draws below
// logLight are thinned out first, and the others get their weight (Russian roulette).
func (b *blendWeigher) draw(ctx context.Context, stream *rng.Stream, n int, logLight float64) (kept, logWeights []float64, err error) {
	states, lowerLogs := b.model.drawInside(b.q, stream, n)
	if len(states) == 0 {
		return nil, nil, nil
	}
	energies, err := b.evaluateNetwork(ctx, states)
	if err != nil {
		return nil, nil, err
	}
	dim := b.model.Data.Dim
	for i, energy := range energies {
		if logChance := min(0, -b.beta*(energy+lowerLogs[i])-logLight); math.Log(stream.Float64()) < logChance {
			kept, logWeights = append(kept, states[i*dim:][:dim]...), append(logWeights, -b.beta*energy-logChance)
		}
	}
	floats.AddScaled(logWeights, -b.beta, b.q.LogDensities(kept))
	return kept, logWeights, nil
}

// resample returns n samples in random order, and what their draws have shown.
func (b *blendWeigher) resample(ctx context.Context, stream *rng.Stream, n int) (samples [][]float32, _ *Weighed, err error) {
	const addedVariance = 0.25 // of the sum of the weights, by the thinning
	sample, dim := importance.NewPrioritySample[[]float32](n), b.model.Data.Dim
	drawn, logLight := 0, math.Inf(-1)
	for sample.Excess() > maxExcess && drawn < maxDrawsPerSample*n || sample.ESS() < MinBlendESS {
		if drawn >= minJudgedDraws && float64(drawn) > maxDrawsPerESS*sample.ESS() {
			return nil, nil, errNeedsLadder
		}
		kept, logWeights, err := b.draw(ctx, stream, b.block, logLight)
		if err != nil {
			return nil, nil, err
		}
		drawn += b.block
		for i, logWeight := range logWeights {
			sample.Add(backend.To32(kept[i*dim:][:dim]), logWeight, stream.Float64())
		}
		// The samples do not notice a draw that is this light.
		logLight = sample.LogSum() + math.Log(addedVariance/max(sample.ESS(), float64(n)))
	}
	chosen := sample.Items()
	if sample.Excess() > maxExcess {
		chosen = sample.Resample(stream.Float64())
	}
	for _, i := range stream.Perm(n) {
		samples = append(samples, chosen[i])
	}
	return samples, &Weighed{ESS: sample.ESS(), Draws: drawn}, nil
}

// resampleBlend returns n samples of a blend, [n·dim], with its log Z. The error may be errNeedsLadder.
func (sm Sampler) resampleBlend(ctx context.Context, b *backend.Backend, w Snapshot, n int, seed uint64) ([]float32, *Weighed, error) {
	m := sm.model
	weigher := &blendWeigher{model: m, backend: b, network: withoutBlend(m.chains.Spec).Energy(), theta: w.Theta, q: MixtureOfBlend(m), beta: *m.beta,
		block: max(1, min(blockDraws, blockNumbers/m.Data.Dim))}
	defer weigher.compiled.Close()
	samples, weighed, err := weigher.resample(ctx, rng.New(seed, rng.Sample, 0, directStream), max(n, MinBlendESS))
	if err != nil {
		return nil, nil, err
	}
	if err := weigher.measureLogZ(ctx, rng.New(seed, rng.Sample, 1, directStream), samples, weighed); err != nil {
		return nil, nil, err
	}
	distinct := map[*float32]bool{}
	for _, sample := range samples[:n] {
		distinct[&sample[0]] = true
	}
	weighed.Repeated = n - len(distinct)
	return slices.Concat(samples[:n]...), weighed, nil
}

// sampleBlend returns samples of a blend without chains; nil if importance sampling does not suffice.
func (sm Sampler) sampleBlend(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	states, weighed, err := sm.resampleBlend(ctx, b, w, sm.countDirect(o), o.Seed)
	if errors.Is(err, errNeedsLadder) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	s := sm.arrangeDirect(states, o)
	s.weighed = weighed
	return s, nil
}
