package ask

import (
	"cmp"
	"context"
	"math"
	"runtime"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file weighs the gaps of a row under a plain energy with a mixture of its rows. That is conditioned once, and everything after
// that is a function of the gaps alone, so the device only evaluates the network. A row gets the first of these that is good enough:
//
//  1. draws of the conditioned mixture;
//  2. draws of distributions that are fitted to the modes of the energy, see modes.go;
//  3. annealed chains from the first, see anneal.go.
//
// All three are importance samples with the exact density of what was drawn, so a proposal may leave out components without any bias.
// An energy without a base gets only the first: the others would follow it outwards, and give an infinite mass a finite estimate.

const (
	// pilotDraws judge a proposal. From an ESS of goodShare of them on, no better one is sought.
	pilotDraws, goodShare = 128, 0.25
	// From manyGaps on, the mixture is seldom good, and the fit comes first.
	manyGaps = 6
	// proposedNats below the heaviest component, others do not propose.
	proposedNats = 6
	// A blend leaves out components that change its mass by exp(−negligibleNats) at most.
	negligibleNats = 9
)

// gapDensity is the distribution of the gaps of one row. Its points have only these coordinates.
type gapDensity struct {
	*Product
	state      []float64 // [dim], with NaN in the gaps
	gaps       []int
	logScale   float64 // log |∂z/∂x| of the known cells
	isRemote   bool
	stream     *rng.Stream
	isForMeans bool // see [effort]

	given students.Parameters // all components of the proposal, given the known cells
	// blended is the same with the factors of a blend and the integral 1, as far as that needs it; nil for other models.
	// logKnown is what its logarithm lacks.
	blended  *students.Mixture
	logKnown float64

	wide  students.Parameters // reaches the modes that the mixture lacks
	guide *students.Mixture   // the heavy components and the wide one

	blendedScores, guideScores func() students.Scores
}

// hasProposal reports whether a plain energy has a mixture that is near the product. Other factors may move its mass to where no row lies.
func (p *Product) hasProposal() bool {
	lead := p.lead()
	return lead.Mixture == nil && (lead.Large != nil || lead.Reference != nil) && len(p.terms) == 1 && lead.weight == 1
}

// newProposal returns that mixture.
func (m *Model) newProposal() *students.Mixture {
	const degrees = 8 // They stand for the wider parts of the reference's components.
	if m.Large != nil {
		return m.Large
	}
	return students.New(students.WithTails(m.Reference, degrees))
}

// weighGaps is [Product.weigh] for rows with gaps, under a model with a proposal. The rows run side by side, and take turns at the device.
func (p *Product) weighGaps(ctx context.Context, rows [][]float64, asked []int, e effort, done func(i int, w *weighted)) error {
	var reporting sync.Mutex
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(runtime.GOMAXPROCS(0))
	for _, i := range asked {
		group.Go(func() error {
			if err := ctx.Err(); err != nil {
				return err
			}
			w, err := p.newGapDensity(p.inLead(rows[i]), rng.New(e.seed, rng.Sample, uint64(i), proposalStream)).weigh(ctx, e)
			if err != nil {
				return err
			}
			reporting.Lock()
			defer reporting.Unlock()
			done(i, w)
			return nil
		})
	}
	return group.Wait()
}

// newGapDensity conditions the proposal on a row of the leading model.
func (p *Product) newGapDensity(row []float64, stream *rng.Stream) *gapDensity {
	const wideDegrees, wideWidth = 3, 1.2 // in standard deviations of the rows
	lead := p.lead()
	box, logScale, _ := lead.box(lead.expand(row))
	d := &gapDensity{Product: p, state: slices.Clone(box.Lo), logScale: logScale, isRemote: lead.isRemote(box), stream: stream}
	var mean, std []float64
	for j, lo := range box.Lo {
		if lo != box.Hi[j] {
			d.state[j], d.gaps = math.NaN(), append(d.gaps, j)
			mean, std = append(mean, p.spread.Mean[j]), append(std, wideWidth*p.spread.Std[j])
		}
	}
	d.given, d.wide = p.proposal().Given(d.state), students.Around(mean, std, wideDegrees)
	reweighed := d.given
	if !stats.AllFinite(d.given.LogWeights) { // The known cells are at the end of float32.
		d.given, reweighed, d.logKnown = d.wide, d.wide, math.Inf(-1)
	} else if lead.Blend != nil {
		reweighed = d.given.Reweigh(lead.Blend.LogFactors)
	}
	if lead.Blend != nil {
		// By Hölder's inequality, components with a share ε of the mixture have at most about ε^(1−β) of a geometric mean. A correction has no such
		// bound, but one that favoured them by as many nats again would have cost the rows' likelihood.
		kept := reweighed.Heaviest(negligibleNats / min(lead.Blend.Power, max(0.5, 1-lead.Blend.Beta)))
		d.blended, d.logKnown = students.Join([]students.Parameters{kept}, []float64{1}), d.logKnown+kept.LogMass()
	}
	d.guide = d.defend(nil, nil)
	d.blendedScores, d.guideScores = sync.OnceValue(d.blended.PrepareScores), sync.OnceValue(d.guide.PrepareScores)
	return d
}

// defend returns a proposal with some parts at their shares. The heavy components and the wide one get what is left of 1.
func (d *gapDensity) defend(parts []students.Parameters, shares []float64) *students.Mixture {
	rest, wideShare := 1-floats.Sum(shares), 0.1
	if len(d.gaps) <= maxGaussianGaps {
		wideShare = 0.25
	}
	return students.Join(append(parts, d.given.Heaviest(proposedNats), d.wide), append(shares, rest*(1-wideShare), rest*wideShare))
}

// weigh returns draws of the whole state with their weights.
func (d *gapDensity) weigh(ctx context.Context, e effort) (*weighted, error) {
	d.isForMeans = e.isForMeans
	proposal, w, err := d.chooseProposal(ctx)
	if err != nil {
		return nil, err
	}
	limits := importance.Effort{MinDraws: e.first, MaxDraws: e.maxDraws, ESS: e.ess}
	if len(d.gaps) < manyGaps {
		limits.MinDraws = max(e.first, e.firstOfFew)
	}
	stage, isDone := limits.Next(importance.Stage{Draws: pilotDraws, IsPilot: true}, w.ess, false)
	for ; !isDone; stage, isDone = limits.Next(stage, w.ess, w.hasHeavyTail) {
		if w, err = d.draw(ctx, proposal, stage.Draws); err != nil {
			return nil, err
		}
	}
	if e.annealedESS == 0 || d.lead().LacksBase || w.ess == 0 || w.doubt == "" && w.ess >= e.annealedESS/2 {
		return w, nil
	}
	annealed, err := d.anneal(ctx, e.annealedESS)
	if err != nil {
		return nil, err
	}
	if annealed.doubt == "" && (w.doubt != "" || annealed.ess > w.ess) {
		return annealed, nil
	}
	return w, nil
}

// chooseProposal returns the guide or a fitted proposal, with the draws of its pilot. The second one is only tried if the first is not good.
func (d *gapDensity) chooseProposal(ctx context.Context) (best *students.Mixture, ofBest *weighted, err error) {
	for _, isFitted := range []bool{len(d.gaps) >= manyGaps, len(d.gaps) < manyGaps} {
		proposal := d.guide
		if isFitted && d.lead().LacksBase {
			continue
		} else if isFitted {
			if proposal, err = d.fitProposal(ctx); err != nil {
				return nil, nil, err
			}
		}
		if proposal == nil {
			continue
		}
		pilot, err := d.draw(ctx, proposal, pilotDraws)
		if err != nil || pilot.ess >= goodShare*pilotDraws {
			return proposal, pilot, err
		}
		if best == nil || pilot.ess > ofBest.ess {
			best, ofBest = proposal, pilot
		}
	}
	return best, ofBest, nil
}

// draw returns n weighted draws of a proposal.
func (d *gapDensity) draw(ctx context.Context, proposal *students.Mixture, n int) (*weighted, error) {
	var points []float64
	if d.isForMeans {
		points = proposal.DrawMirrored(d.stream, n)
	} else {
		points, _ = proposal.Draw(d.stream, n)
	}
	w := d.newWeighted(points, proposal.LogDensities(points))
	floats.Scale(-1, w.logWeights)
	energies, _, err := d.evaluateNetwork(ctx, w.states, false)
	if err == nil {
		err = d.addRest(ctx, energies, points, w.states)
	}
	if err != nil {
		return nil, err
	}
	w.finish(energies)
	return w, nil
}

func (d *gapDensity) newWeighted(points, logWeights []float64) *weighted {
	return &weighted{states: d.embed(points), logWeights: logWeights, logMass: d.logScale, remote: d.isRemote}
}

// embed returns the states [n·dim] of points [n·gaps].
func (d *gapDensity) embed(points []float64) []float64 {
	states := slices.Repeat(d.state, len(points)/len(d.gaps))
	for i := range len(points) / len(d.gaps) {
		state := states[i*len(d.state):]
		for at, v := range points[i*len(d.gaps):][:len(d.gaps)] {
			state[d.gaps[at]] = v
		}
	}
	return states
}

// beta returns the power of the network's density in that of the model.
func (d *gapDensity) beta() float64 {
	if blend := d.lead().Blend; blend != nil {
		return blend.Beta
	}
	return 1
}

// power returns that of the blended mixture in the density of the model; 0 for a model that is no blend.
func (d *gapDensity) power() float64 {
	if blend := d.lead().Blend; blend != nil {
		return blend.Power
	}
	return 0
}

// evaluateNetwork returns its part of the energies of states [n·dim], [n], and if asked, the scores of that part for the gaps, [n·gaps].
func (d *gapDensity) evaluateNetwork(ctx context.Context, states []float64, withScores bool) (energies, scores []float64, err error) {
	lead := d.lead()
	network := lead.Energy
	if lead.Blend != nil {
		network = lead.Blend.Network
	}
	d.atDevice.Lock()
	energies, gradients, err := engine.AtPointsAgain(ctx, d.backend, cmp.Or(lead.Programs, &lead.network), network, lead.Weights, states, withScores)
	d.atDevice.Unlock()
	beta := d.beta()
	floats.Scale(beta, energies)
	scores = make([]float64, 0, len(gradients)/len(d.state)*len(d.gaps))
	for gradient := range slices.Chunk(gradients, len(d.state)) {
		for _, j := range d.gaps {
			scores = append(scores, -beta*gradient[j])
		}
	}
	return energies, scores, err
}

// addRest adds all other parts to the network's energies [n] of points [n·gaps], whose states are [n·dim].
func (d *gapDensity) addRest(ctx context.Context, energies, points, states []float64) error {
	if d.blended != nil {
		floats.AddScaled(energies, -d.power(), d.blended.LogDensities(points))
		floats.AddConst(-d.power()*d.logKnown, energies)
	}
	d.atDevice.Lock()
	defer d.atDevice.Unlock()
	return d.addOthers(ctx, energies, states, d.stream)
}
