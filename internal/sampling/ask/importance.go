package ask

import (
	"context"
	"fmt"
	"math"
	"runtime"
	"slices"

	"golang.org/x/sync/errgroup"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file answers by importance sampling. The proposal is the leading model's base mixture given the known cells, or a wide Gaussian for
// a few real gaps, or independent sites. Few discrete gaps are enumerated. A plain energy with a mixture of its rows has gaps.go.

const (
	maxGaussianGaps = 3       // real gaps of a row that a Gaussian may propose: in more dimensions it would miss narrow modes
	maxDrawnSites   = 32      // discrete gaps that independent sites may propose
	maxEnumerated   = 1 << 12 // states of the gaps of a row
	farOut          = 5       // standard deviations of the training rows beyond which a model is a guess
	numbersAtOnce   = 2 << 20
)

// Streams of rng.Sample.
const proposalStream, otherStream, choiceStream, noiseStream, rayStream = 1 << 20, 2 << 20, 3 << 20, 4 << 20, 5 << 20

// pilotStreams is added to the stream of a proposal, which depends on the binary logarithm of its draws.
const pilotStreams = 64

// weighted has draws of a conditional distribution.
type weighted struct {
	states     []float64 // [n·dim]
	logWeights []float64 // [n]; nil for equal ones
	// logMass is log ∫ exp(−E) over the gaps, in the units of the data, with its standard error.
	logMass, logMassErr float64
	ess                 float64 // +Inf for an enumeration
	doubt               string  // why the draws are not reliable; "" if they are
	hasHeavyTail        bool    // see [importance.HasHeavyTail]
	remote              bool    // the known cells are far from the training rows
	rejectedBy          string  // a rule of the table that some draw breaks; "" if none does
}

// effort says how many draws a row gets, see [importance.Effort], and of which kind.
type effort struct {
	first, maxDraws int
	ess             float64
	firstOfFew      int     // replaces first for a row with fewer than manyGaps under a proposal, whose draws are cheap; 0 does not
	isForMeans      bool    // under a proposal: see [students.Mixture.DrawMirrored]; the error of the mass is then not known
	annealedESS     float64 // that annealed chains should have, where a row can get them; 0 for no chains
	seed            uint64
	moderate        bool    // see [normals.Given.Moderate]
	clean           bool    // under a model of images with noise: known cells and draws have none
	ranges          []Range // of gaps, in every row
}

// proposes reports whether importance sampling is worth trying for a row.
func (p *Product) proposes(row []float64) bool {
	gaps := floats.Count(math.IsNaN, row)
	switch lead := p.lead(); {
	case gaps == 0 || lead.Mixture != nil || p.hasProposal():
		return true
	case lead.discrete():
		return gaps <= maxDrawnSites
	default:
		return gaps <= maxGaussianGaps && p.spread != nil && lead.Ladder == nil && lead.Domain.Constraints() == 0
	}
}

// gaussian returns the proposal of a model without a mixture. Its tails are heavy, since conditionals may lie far from the mean.
func (p *Product) gaussian() *models.NormalMixture {
	q := p.spread
	if q == nil { // only complete rows are asked for
		q = &models.Gaussian{Mean: make([]float64, p.lead().Data.Dim), Std: slices.Repeat([]float64{1}, p.lead().Data.Dim)}
	}
	return &models.NormalMixture{Weights: []float64{1}, Means: [][]float64{q.Mean}, Factors: [][]float64{q.Std}, Shares: []float64{0.8, 0.2}, Widths: []float64{1.2, 3}}
}

// weigh calls done with the draws for each of the asked rows, in any order. The draws of a row depend only on it, its index and the effort.
func (p *Product) weigh(ctx context.Context, rows [][]float64, asked []int, e effort, done func(i int, w *weighted)) error {
	if lead := p.lead(); lead.Mixture != nil && p.mixture == nil {
		p.mixture = normals.NewMixture(lead.Mixture)
	}
	if p.hasProposal() {
		hasGaps := func(i int) bool { return slices.ContainsFunc(rows[i], math.IsNaN) }
		if err := p.weighGaps(ctx, rows, slices.DeleteFunc(slices.Clone(asked), func(i int) bool { return !hasGaps(i) }), e, done); err != nil {
			return err
		}
		asked = slices.DeleteFunc(slices.Clone(asked), hasGaps)
	}
	limits := importance.Effort{MinDraws: e.first, MaxDraws: e.maxDraws, ESS: e.ess}
	stages, waiting := []importance.Stage{limits.Start()}, map[importance.Stage][]int{limits.Start(): asked}
	for ; len(stages) > 0; stages = stages[1:] {
		stage := stages[0]
		asked = waiting[stage]
		delete(waiting, stage)
		for some := range slices.Chunk(asked, max(1, numbersAtOnce/(stage.Draws*p.lead().Data.Dim))) {
			all, err := p.weighOnce(ctx, rows, some, stage, e)
			if err != nil {
				return err
			}
			for k, w := range all {
				hoped := w.ess
				if w.rejectedBy != "" { // the next draw might have kept the rules
					hoped = max(hoped, 1)
				}
				next, isDone := limits.Next(stage, hoped, w.hasHeavyTail)
				if isDone {
					done(some[k], w)
					continue
				}
				if waiting[next] == nil {
					stages = append(stages, next)
				}
				waiting[next] = append(waiting[next], some[k])
			}
		}
	}
	return nil
}

// weighOnce makes the draws of a stage for each of some rows, and evaluates all of them in one batch.
func (p *Product) weighOnce(ctx context.Context, rows [][]float64, some []int, stage importance.Stage, e effort) ([]*weighted, error) {
	index := proposalStream + uint32(math.Ilogb(float64(stage.Draws)))
	if stage.IsPilot {
		index += pilotStreams
	}
	all := make([]*weighted, len(some))
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for k, i := range some {
		group.Go(func() error {
			all[k] = p.propose(p.inLead(rows[i]), stage.Draws, e, rng.New(e.seed, rng.Sample, uint64(i), index))
			return ctx.Err()
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	var z []float64
	for _, w := range all {
		z = append(z, w.states...)
	}
	energy, err := p.aboveProposal(ctx, z, rng.New(e.seed, rng.Sample, uint64(some[0]), otherStream))
	if err != nil {
		return nil, err
	}
	for _, w := range all {
		w.finish(energy[:len(w.logWeights)])
		energy = energy[len(w.logWeights):]
	}
	return all, nil
}

// aboveProposal returns the energies of states [n·dim], without the part −log Mixture that a mixture as the proposal stands for.
func (p *Product) aboveProposal(ctx context.Context, z []float64, stream *rng.Stream) (energy []float64, err error) {
	lead := p.lead()
	if lead.Mixture != nil {
		energy, _, err = engine.AtPointsAgain(ctx, p.backend, &lead.network, lead.Network, lead.Weights, z, false)
	} else {
		energy, err = p.energies(ctx, lead, z)
	}
	if err != nil {
		return nil, err
	}
	return energy, p.addOthers(ctx, energy, z, stream)
}

// addOthers adds to the leading model's energies of states [n·dim] those of the other factors and of the label, and its bounds.
func (p *Product) addOthers(ctx context.Context, energy, z []float64, stream *rng.Stream) error {
	lead := p.lead()
	more, err := p.others(ctx, z, stream)
	if more != nil {
		floats.Add(energy, more)
	}
	for i := 0; i < len(energy) && lead.Domain != nil; i++ {
		state := z[i*lead.Data.Dim:][:lead.Data.Dim]
		energy[i] += lead.Domain.Penalty(state, nil)
		if lead.Domain.Outside(state) >= 0 {
			energy[i] = math.Inf(1)
		}
	}
	for i := 0; i < len(energy) && lead.Box != nil; i++ {
		if state := z[i*lead.Data.Dim : (i+1)*lead.Data.Dim]; slices.Min(state) < lead.Box.Lo || slices.Max(state) > lead.Box.Hi {
			energy[i] = math.Inf(1)
		}
	}
	return err
}

// propose returns about n draws for a row of the leading model. Their weights and their mass still lack the energies.
func (p *Product) propose(row []float64, n int, e effort, stream *rng.Stream) *weighted {
	lead := p.lead()
	x, gaps := lead.expand(row)
	if lead.discrete() {
		return lead.proposeSites(x, row, n, stream)
	}
	box, logScale, ruled := lead.box(x, gaps)
	p.narrow(box, e.ranges)
	w := &weighted{logMass: logScale}
	if slices.Equal(box.Lo, box.Hi) {
		n, w.ess = 1, math.Inf(1)
	}
	w.states, w.logWeights = make([]float64, n*len(x)), make([]float64, n)
	if lead.scales() != nil {
		p.proposeImages(w, box.Lo, e.clean, stream)
		return w
	}
	if lead.Mixture != nil {
		given := p.mixture.Given(box)
		background := 0 // the number of components that explain no training row
		if lead.Mixture.Weights[0] < 1e-5 {
			background, w.remote = 1, given.Share(0) > 0.5
		}
		if e.moderate && lead.MixtureRows > 0 {
			given.Moderate(float64(lead.MixtureRows), background, lead.maxModeratedWidth())
		}
		given.Draw(stream, w.states, w.logWeights)
		p.rejectBreaking(w, ruled)
		p.rejectOutside(w, row, e.ranges)
		for i := 0; i < n && lead.Transform.Corrected(); i++ {
			w.logWeights[i] += lead.Transform.LogCorrection(w.states[i*len(x):][:len(x)])
		}
		return w
	}
	w.remote = lead.isRemote(box)
	q := p.gaussian()
	normals.NewMixture(q).Given(box).Draw(stream, w.states, w.logWeights)
	for i := range w.logWeights {
		w.logWeights[i] -= q.LogProb(w.states[i*len(x) : (i+1)*len(x)])
	}
	return w
}

// isRemote reports whether a known value of a box is farOut for a trained model.
func (m *Model) isRemote(box normals.Box) bool {
	for j := 0; j < len(box.Lo) && m.Labelled != nil; j++ {
		if box.Lo[j] == box.Hi[j] && math.Abs(box.Lo[j]-m.Spread.Mean[j]) > farOut*m.Spread.Std[j] {
			return true
		}
	}
	return false
}

// maxModeratedWidth returns the last argument of [normals.Given.Moderate]. Earlier models keep their answers.
func (m *Model) maxModeratedWidth() float64 {
	const grossErrors = 5 // from this width on, a tail describes wrong cells and not the spread of its component
	if !m.Transform.HasCells() {
		return math.Inf(1)
	}
	return grossErrors
}

// box returns what an expanded row says about its state, and the other results of [columns.Transform.KnownBox].
func (f rowForm) box(x []float64, gaps []bool) (box normals.Box, logScale float64, given []float64) {
	if f.Transform != nil {
		box.Lo, box.Hi, logScale, given = f.Transform.KnownBox(x, gaps)
		return box, logScale, given
	}
	for j, v := range x {
		lo, hi := math.Inf(-1), math.Inf(1)
		if gaps == nil || !gaps[j] {
			z, slope := f.coordinate(j, v)
			lo, hi, logScale = z, z, logScale+math.Log(math.Abs(slope))
		}
		box.Lo, box.Hi = append(box.Lo, lo), append(box.Hi, hi)
	}
	return box, logScale, nil
}

// proposeSites returns every state of the gaps of a row if these are few, else n draws of independent sites. x is the expanded row.
func (f rowForm) proposeSites(x, row []float64, n int, stream *rng.Stream) *weighted {
	var free []Cell
	count := 1.0
	for i, c := range f.cells {
		if math.IsNaN(row[i]) {
			free, count = append(free, c), count*float64(len(c.Values))
		}
	}
	w, every := &weighted{}, count <= float64(max(n, maxEnumerated))
	if every {
		n, w.ess = int(count), math.Inf(1)
	}
	shares := make([][]float64, len(free))
	for k, c := range free {
		shares[k] = f.siteShares(c)
	}
	w.states, w.logWeights = slices.Repeat(x, n), make([]float64, n)
	for i := range n {
		rest := i
		for k, c := range free {
			v := rest % len(c.Values)
			if rest /= len(c.Values); every {
				w.logWeights[i] += math.Log(float64(len(c.Values)))
			} else {
				v = 0
				for u := stream.Float64() - shares[k][0]; u >= 0 && v < len(c.Values)-1; u -= shares[k][v] {
					v++
				}
				w.logWeights[i] -= math.Log(shares[k][v])
			}
			if f.isBit(c) {
				w.states[i*len(x)+c.At] = float64(v)
			} else {
				w.states[i*len(x)+c.At+v] = 1
			}
		}
	}
	return w
}

// siteShares returns the frequencies of the values of a site in the training, mixed with a tenth of equal ones.
func (f rowForm) siteShares(c Cell) []float64 {
	logs := make([]float64, len(c.Values))
	if f.Sites != nil && f.isBit(c) {
		logs[1] = f.Sites.Logs[c.At]
	} else if f.Sites != nil {
		copy(logs, f.Sites.Logs[c.At:])
	}
	total := floats.LogSumExp(logs)
	for v, l := range logs {
		logs[v] = 0.9*math.Exp(l-total) + 0.1/float64(len(logs))
	}
	return logs
}

// finish weighs the draws by their energies. A draw whose energy is not a number gets no weight.
func (w *weighted) finish(energy []float64) {
	largest := 0.0
	for i, e := range energy {
		if w.logWeights[i] -= e; math.IsNaN(w.logWeights[i]) {
			w.logWeights[i] = math.Inf(-1)
		} else if !math.IsInf(e, 0) {
			largest = max(largest, math.Abs(e))
		}
	}
	n, weights := float64(len(energy)), importance.Normalise(w.logWeights)
	w.logMass += weights.LogZ
	if weights.ESS == 0 {
		w.ess, w.doubt = 0, "the energy is not finite for any value of the missing cells"
		if w.rejectedBy != "" {
			w.doubt = fmt.Sprintf("none of %.0f draws of the missing cells keeps the rules, such as %s", n, w.rejectedBy)
		}
		return
	}
	if math.IsInf(w.ess, 1) {
		w.logMassErr = 2e-7 * (1 + largest) // the rounding of float32
		return
	}
	w.ess, w.logMassErr = weights.ESS, max(weights.LogZError(), 1e-6)
	switch w.hasHeavyTail = importance.HasHeavyTail(w.logWeights); {
	case w.ess < min(mixing.MinESS, n/2):
		w.doubt = fmt.Sprintf("ESS %.0f of %.0f draws", w.ess, n)
	case w.hasHeavyTail:
		w.doubt = fmt.Sprintf("the weights of %.0f draws have a heavy tail", n)
	}
}

// shares returns the weights with the sum 1. Those of [importance.Normalise] are rounded differently, which would move the quantiles of
// equal weights by one draw.
func (w *weighted) shares(dim int) []float64 {
	n := len(w.states) / dim
	if w.logWeights == nil {
		return slices.Repeat([]float64{1 / float64(n)}, n)
	}
	out, total := make([]float64, n), floats.LogSumExp(w.logWeights)
	for i, l := range w.logWeights {
		out[i] = math.Exp(l - total)
	}
	return out
}
