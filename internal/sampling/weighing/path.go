package weighing

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// A Path is the family q·exp(−βE) of a correction, without factors. Draws that are annealed along it measure Z at every β on their way.
// It keeps its programs for any weights of the network. Its owner closes it.
type Path struct{ weigher *weigher }

// NewPath returns the path of a blend that IsCorrection. It ignores its Theta, its Blending and its LogZOffset.
func NewPath(ctx context.Context, b *backend.Backend, blend Blend) *Path {
	blend.Beta, blend.LogFactors, blend.LogZOffset = 1, nil, 0
	w := newWeigher(ctx, b, blend, rng.New(0, rng.Sample, 0, 0))
	w.prepareAnnealer(ctx, minRows)
	return &Path{w}
}

// Close frees the programs.
func (p *Path) Close() { p.weigher.close() }

// Use gives the path the weights of the network, and the random numbers of its next draws.
func (p *Path) Use(theta []float32, stream *rng.Stream) {
	p.weigher.Theta, p.weigher.stream, p.weigher.allotment = theta, stream, stream.Float64()
}

// A Search for β anneals about so many draws from 0 towards MaxBeta, in at most so many moves.
type Search struct {
	MaxBeta      float64
	Draws, Moves int
	MaxGradients int // of its result, see [Fit.Gradients]
}

// A Fit is a point of a [Path].
type Fit struct {
	Beta            float64
	LogZ, LogZError float64 // in nats
	work            float64 // see [measureWork]
}

// Gradients returns how many of the network [Path.Draw] needs for one draw.
func (f Fit) Gradients() int { return leapfrogsOfCorrection * countMoves(f.work) }

// FitBeta returns the β that makes rows with a mean of E likeliest, among those that annealing can measure. Few moves give too low a log Z, and
// so too high a β and likelihood.
func (p *Path) FitBeta(ctx context.Context, meanEnergy float64, s Search) (best Fit, err error) {
	const pastMaximum = 0.1 // in nats, and as a share of the gain; the likelihood is concave in β
	a := p.weigher.annealer
	at := func(move int) float32 { return float32(s.MaxBeta * spaceMove(move, s.Moves)) }
	var batches []*batch
	for range max(1, s.Draws/a.together) {
		components := a.chooseComponents(a.ofStart, a.together)
		b, err := a.beginBatch(components, a.ofStart.DrawSpreads(a.stream, components), nil, at(0))
		if err != nil {
			return Fit{}, err
		}
		defer b.close()
		batches = append(batches, b)
	}
	bestGain, stepSize := 0.0, a.adaptStep(0, 0)
	for move := range s.Moves {
		logWeights, err := readLogWeights(batches)
		if err != nil {
			return Fit{}, err
		}
		beta, weights := float64(at(move)), importance.Normalise(logWeights)
		gain := -float64(beta*meanEnergy) - weights.LogZ
		here := Fit{beta, weights.LogZ, weights.LogZError(), measureWork(logWeights, move+1)}
		if weights.ESS == 0 || here.Gradients() > s.MaxGradients || gain < bestGain-pastMaximum*(1+bestGain) {
			break
		}
		if gain > bestGain {
			best, bestGain = here, gain
		}
		accepted := 0.0
		for _, b := range batches {
			chance, err := b.move(ctx, at(move), at(move+1), float32(stepSize))
			if err != nil {
				return Fit{}, err
			}
			accepted += chance / float64(len(batches))
		}
		stepSize = a.adaptStep(stepSize, accepted)
	}
	return best, nil
}

// readLogWeights returns those that the draws of some batches have reached.
func readLogWeights(batches []*batch) (logWeights []float64, err error) {
	for _, b := range batches {
		some, err := backend.Read[float32](b.logWeights)
		if err != nil {
			return nil, err
		}
		for _, logWeight := range some {
			logWeights = append(logWeights, b.convertLogWeight(float64(logWeight), b.startMass))
		}
	}
	return logWeights, nil
}

// Draws are weighted draws of a point of a [Path]. The mean of their weights estimates its Z.
type Draws struct {
	States     []float64 // [n·dim], as float32 holds them
	Components []int     // from which they come, [n]
	LogWeights []float64 // [n]; −Inf beyond a bound
	// LogAllotted is the part of these that makes up for too many or too few draws of each component, [K].
	LogAllotted []float64
}

// Draw anneals about n draws to a fit, in as many moves as make the most of their work. Rare components get some too: a correction may
// favour them by a nat or two, which their factors must undo. The error may be [ErrNeedsLadder].
func (p *Path) Draw(ctx context.Context, to Fit, n int) (out Draws, err error) {
	a := p.weigher.annealer
	a.lastT = float32(to.Beta)
	stepSizes := make([]float32, countMoves(to.work))
	batches := make([][]int32, (n+a.together-1)/a.together)
	components, logAllotted := a.ofStart.Cover(len(batches) * a.together / students.GroupSize)
	for i, k := range components { // Each batch gets some of all sizes, since the first one adapts the steps.
		batches[i%len(batches)] = append(batches[i%len(batches)], k)
	}
	out.LogAllotted = logAllotted
	for i, ofBatch := range batches {
		some, err := a.drawFrom(ctx, ofBatch, stepSizes, i == 0)
		if err != nil {
			return Draws{}, err
		}
		out.States = append(out.States, a.embed(some.coordinates)...)
		for j, logWeight := range some.logWeights {
			k := int(ofBatch[j/students.GroupSize])
			out.Components, out.LogWeights = append(out.Components, k), append(out.LogWeights, logWeight+logAllotted[k])
		}
	}
	return out, nil
}
