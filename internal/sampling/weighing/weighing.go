// Package weighing samples a blend p ∝ exp(−βE)·q^(1−β), or a correction exp(−βE)·q, and measures its Z, by importance sampling.
// Programs on the device draw and weigh; the host keeps a priority sample of what they return. A ladder would evaluate every component
// of q in every step.
//
//	states, found, err := weighing.Sample(ctx, b, blend, n, stream, nil)
//	more, _, err := weighing.Sample(ctx, b, blend, 1, other, found) // measures nothing again
//
// It takes the first of three methods that measures Z reliably:
//
//   - Draws of q, with the weights exp(−βV) for V = E + log q.
//   - Draws of a small mixture that are annealed to the blend (anneal.go). They bridge the many nats by which a network leads on wide rows.
//     Those of a correction begin at q itself, and also choose its β (path.go).
//   - Draws of q whose heavy weights are cut off, and chains that measure what the cut loses (bridge.go).
package weighing

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// MinESS gives log Z a standard error of 0.05 nats.
const MinESS = 400

// effort limits the draws that measure Z.
var effort = importance.Effort{MinDraws: 20_000, MaxDraws: 160_000, ESS: 2 * MinESS}

// ErrNeedsLadder says that importance sampling cannot sample or measure a blend.
var ErrNeedsLadder = errors.New("the blend needs a ladder")

// Blend is the density exp(−βE)·q^(1−β) of states within some bounds and a subspace. If it has LogFactors, q has these there, but not where
// it draws: they undo the network's preference for some components, so the draws need none.
type Blend struct {
	Network models.Energy // E, with its wall
	Theta   []float32
	// IsCorrection says that the density is exp(−βE)·q. The weight of a draw then has only E and the factor of its own component.
	IsCorrection bool
	flat.Blending
	// Mixture is q: a [*students.Mixture], or in runs of earlier versions a [*models.NormalMixture].
	Mixture models.Density
	// Start is a mixture of the coordinates that covers the blend, and takes about as long to evaluate as the network.
	Start *models.NormalMixture

	Coordinates domain.Coordinates
	Bounds      *domain.Domain // may be nil
	LogZOffset  float64        // is added to log Z, in nats
	// HeldOut returns at most n rows that have not shaped q, as states [n·dim]; nil if there are none.
	HeldOut func(n int) []float64
}

// Method says how weighted draws are made. The zero value weighs every draw of q.
type Method struct {
	// Thinned weighs only one draw of each group, which is chosen by a bound of its weight. It is for draws of which few have any.
	Thinned bool `json:"thinned,omitempty"`
	// StepSizes has that of each move of annealed draws.
	StepSizes []float32 `json:"annealing_step_sizes,omitempty"`
}

// Findings are what importance sampling has chosen and measured besides its samples. Evaluations store them.
type Findings struct {
	Method
	LogZ      float64 `json:"log_z"` // in nats
	LogZError float64 `json:"log_z_std_err"`
	// Chains is the number of those of the bridge, and ChainStep their typical step; 0 unless heavy weights have needed one.
	Chains    int     `json:"bridge_chains,omitempty"`
	ChainStep float64 `json:"bridge_step,omitempty"`

	// These describe the draws of the samples.
	ESS      float64 `json:"ess"`
	Draws    int     `json:"draws"`
	Repeated int     `json:"repeated"` // samples that equal an earlier one
}

// Verdict returns that on the samples.
func (f *Findings) Verdict() string {
	how := " needs no chains"
	switch {
	case f.StepSizes != nil:
		how = fmt.Sprintf(", annealed in %d moves, needs no ladder", len(f.StepSizes))
	case f.Chains > 0:
		how = " needs no ladder"
	}
	verdict := fmt.Sprintf("mixes: importance sampling from the mixture%s; ESS %.0f of %d draws, log Z %.4f ± %.4f", how, f.ESS, f.Draws, f.LogZ, f.LogZError)
	if f.Chains > 0 {
		verdict += fmt.Sprintf(" by a bridge to %d chains of %d steps", f.Chains, bridgeSteps)
	}
	if f.Repeated > 0 {
		verdict += fmt.Sprintf("; %d samples repeat heavy draws", f.Repeated)
	}
	return verdict
}

// Sample returns n states of a blend in random order, [n·dim]. known has the findings of an earlier call for the same blend, with which the
// work follows n; if it is nil, the method is chosen and Z is measured first. The error may be [ErrNeedsLadder].
func Sample(ctx context.Context, b *backend.Backend, blend Blend, n int, stream *rng.Stream, known *Findings) (_ []float32, _ *Findings, err error) {
	w := newWeigher(ctx, b, blend, stream)
	defer w.close()
	var p *pool
	if known != nil {
		p = w.newPool(*known, n)
		if known.StepSizes != nil {
			w.prepareAnnealer(ctx, max(minRows/2, min(minRows, p.maxDraws))) // Few samples need fewer draws than fill the vectors.
		}
	} else if p, err = w.measure(ctx, n); err != nil {
		return nil, nil, err
	}
	if err := w.fill(ctx, p, nil); err != nil {
		return nil, nil, err
	}
	if p.isDegenerate() {
		return nil, nil, ErrNeedsLadder
	}
	if known == nil {
		p.reviseLogZ()
	}
	return w.takeSamples(ctx, p, n)
}

// SampleInsteadOfLadder is [Sample] for a density whose log Z a ladder has measured, with a standard error. It gives up early if the
// ladder is about as quick, or if the draws do not confirm that log Z: they may then lack a part of the mass.
func SampleInsteadOfLadder(ctx context.Context, b *backend.Backend, blend Blend, n int, stream *rng.Stream, logZ, stdErr float64) ([]float32, *Findings, error) {
	const minJudgedDraws, maxDrawsPerESS, maxErrors = 50_000, 30, 3
	w := newWeigher(ctx, b, blend, stream)
	defer w.close()
	p := w.newPool(Findings{LogZ: logZ, LogZError: stdErr}, n)
	p.maxDraws = 2 * maxDrawsPerESS * n
	isInDoubt := func() bool {
		ess := p.sample.ESS()
		return maxDrawsPerESS*ess < float64(p.draws) || math.Abs(p.logMean()-logZ) > maxErrors*math.Hypot(stdErr, 1/math.Sqrt(ess))
	}
	if err := w.fill(ctx, p, func() bool { return p.draws >= minJudgedDraws && isInDoubt() }); err != nil {
		return nil, nil, err
	}
	if isInDoubt() {
		return nil, nil, ErrNeedsLadder
	}
	return w.takeSamples(ctx, p, n)
}

// measure chooses the method and measures Z. The pool for n samples has the draws that have done so.
func (w *weigher) measure(ctx context.Context, n int) (*pool, error) {
	const minShare = 0.01 // If fewer of the draws are effective, the test of their tail misses too many heavy ones.
	plain, isTrusted, err := w.measurePlainly(ctx, n)
	if err != nil || isTrusted && plain.sample.ESS() >= minShare*float64(plain.draws) {
		return plain, err
	}
	if annealed, err := w.measureAnnealed(ctx, n); annealed != nil || err != nil {
		return annealed, err
	}
	if isTrusted {
		return plain, nil
	}
	return plain, w.measureByBridge(ctx, plain)
}

// measurePlainly measures Z by draws of q.
func (w *weigher) measurePlainly(ctx context.Context, n int) (p *pool, isTrusted bool, err error) {
	var method Method
	for stage, isDone := effort.Start(), false; !isDone; {
		p = w.newPool(Findings{Method: method}, n)
		hasHeavyTail, err := w.measureStage(ctx, p, stage.Draws)
		if err != nil {
			return nil, false, err
		}
		ess := p.sample.ESS()
		method.Thinned = method.Thinned || w.large != nil && !w.IsCorrection && students.GroupSize*ess < float64(p.draws)
		isTrusted = effort.Trusts(ess, hasHeavyTail)
		stage, isDone = effort.Next(stage, ess, hasHeavyTail)
	}
	return p, isTrusted, nil
}

// measureStage draws until a pool has a fixed number of draws, and sets its log Z.
func (w *weigher) measureStage(ctx context.Context, p *pool, draws int) (hasHeavyTail bool, err error) {
	for p.draws < draws {
		some, err := w.draw(ctx, p.Method)
		if err != nil {
			return false, err
		}
		p.add(some, w.stream)
		p.logWeights = append(p.logWeights, some.logWeights...)
	}
	if p.sample.ESS() == 0 {
		return false, ErrNeedsLadder
	}
	weights := importance.Normalise(p.logWeights)
	p.LogZ, p.LogZError = weights.LogZ, weights.LogZError()
	return importance.HasHeavyTail(p.logWeights), nil
}

// fill draws until a pool has enough for its samples. If givesUp is not nil and reports true on the way, the error is [ErrNeedsLadder].
func (w *weigher) fill(ctx context.Context, p *pool, givesUp func() bool) error {
	for !p.isFull() {
		for goal := max(p.draws+1, min(p.draws+p.draws/8, p.maxDraws)); p.draws < goal; { // To judge the pool takes a sort.
			some, err := w.draw(ctx, p.Method)
			if err != nil {
				return err
			}
			p.add(some, w.stream)
		}
		if givesUp != nil && givesUp() {
			return ErrNeedsLadder
		}
	}
	if p.sample.ESS() == 0 {
		return ErrNeedsLadder
	}
	return nil
}

// takeSamples returns n states of a pool, [n·dim], with its findings.
func (w *weigher) takeSamples(ctx context.Context, p *pool, n int) (_ []float32, _ *Findings, err error) {
	found := p.Findings
	found.ESS, found.Draws = p.sample.ESS(), p.draws
	items := p.resample(w.stream)[:n]
	if found.StepSizes != nil {
		if items, err = w.annealer.separate(ctx, items, found.StepSizes); err != nil {
			return nil, nil, err
		}
	}
	states := w.embed(slices.Concat(items...))
	if found.Chains > 0 {
		if states, err = w.moveSamples(ctx, states, found.ChainStep); err != nil {
			return nil, nil, err
		}
	}
	rows := slices.Collect(slices.Chunk(states, w.Network.Dim()))
	slices.SortFunc(rows, slices.Compare)
	found.Repeated = n - len(slices.CompactFunc(rows, slices.Equal))
	return backend.To32(states), &found, nil
}

// embed returns the states [n·dim] of coordinates [n·rank], as float32 holds them.
func (w *weigher) embed(coordinates []float32) []float64 {
	return backend.Single(w.Coordinates.Embed(backend.To64(coordinates)))
}
