package evaluation

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file keeps an evaluation within evaluate.budget. Work is counted in gradients of the energy at one state, not in seconds, so that
// the results do not depend on the machine.

// lengths says how an evaluation uses evaluate.scans and evaluate.measure. With the zero value, a ladder may make more scans where it needs
// them.
type lengths struct {
	scansGiven, measureGiven bool // by a flag or the budget: ladders with minimal lengths of their own keep to them too
	asked                    bool // a flag has set evaluate.measure: log Z is measured even if exp(−E) was not trained
	patience                 int  // replaces the constant patience, if not 0
}

// adapting returns the scans in which a ladder adapts that usually needs at least fewest.
func (l lengths) adapting(scans, fewest int) int {
	if l.scansGiven {
		return scans
	}
	return max(scans, fewest)
}

// longest returns the multiple of evaluate.measure that a ladder may make.
func (l lengths) longest() int { return cmp.Or(l.patience, patience) }

const (
	// freeProducts is the size of an evaluation that is never shortened, as gradients times the multiplications of one evaluation of the
	// energy. It takes some seconds on one core, and covers the default lengths for the default MLP.
	freeProducts = 6e10
	// Lengths below which the budget does not shorten an evaluation.
	fewestScans, fewestMeasured = 10, 20
)

// classifierEpochs limits the training of the evaluation's classifier to some seconds. Large data need few epochs: MNIST at 14 × 14 gets
// two, and a few thousand small images all 100.
func classifierEpochs(rows diagnostics.Rows) int {
	const numbers = 30_000_000 // that it reads in total
	return min(100, max(1, numbers/(rows.N*rows.Dim)))
}

// stepGradients is the number of gradients in a scan of one chain.
func (p *Parts) stepGradients() float64 {
	s := p.Config.Sampler
	if s.IsFlow() { // log Z is measured with the default sampler
		s = exactSampler(s)
	}
	n := s.Steps * max(1, s.LeapfrogSteps)
	if p.noisy() != nil { // a swap evaluates its candidate
		n++
	}
	return float64(n)
}

// trainingGradients estimates the work of one group in a number of training steps. The gradient of a loss for the weights counts 1.5 for a
// row, and twice that if the loss has ∇E in it.
func (p *Parts) trainingGradients(steps int) float64 {
	c := p.Config
	if !c.Loss.Chains() {
		return float64(steps) * 3 * float64(c.Train.Batch)
	}
	if from, times := c.SlowerFrom(); times > 0 {
		return 3 * float64(c.Train.Batch) * (float64(min(steps, from)) + times*float64(max(0, steps-from)))
	}
	t := c.Tempering
	return float64(steps) * (float64(t.Scans*t.Rungs*t.Chains)*p.stepGradients() + 1.5*float64(c.Train.Batch+t.Chains))
}

// evaluationGradients estimates the largest work of the chains in an evaluation after a number of training steps.
func (p *Parts) evaluationGradients(steps int) float64 {
	c := p.Config
	e, t := c.Evaluate, c.Tempering
	chains, rungs := t.Chains, t.Rungs
	if p.sites != nil && rungs == 1 {
		chains = max(chains, min(e.Samples, mostChains))
	}
	drawing := (e.Samples + chains - 1) / chains * p.UsualDraw(e.Samples).Gap
	logZ := e.Measure > 0 && !p.integrable() && (p.withoutDensity() == "" || p.lengths.asked) && !p.NoLaw
	scans := 0 // of single chains
	switch burn, separate := p.ChainScans(steps); {
	case c.Sampler.IsFlow() || c.Sampler.Settles(): // one run for each sample, which cannot be shorter
	case separate:
		scans = e.Samples * burn
	case rungs == 1:
		scans = chains * (e.Scans + drawing)
	default:
		scans = rungs * chains * (e.Scans + p.lengths.longest()*max(e.Measure, drawing))
		logZ = logZ && (!c.Sampler.Adjusted() || t.Path == "power" || p.layered())
	}
	if p.past != nil { // after the ladder of temperatures, that of the past models
		scans += min(len(p.past)+2, mostPastRungs) * chains * (e.Scans + p.lengths.longest()*max(e.Measure, drawing))
	}
	if logZ {
		if chains = t.Chains; p.sites != nil {
			chains = min(chains, ladderChains)
		}
		scans += max(rungs, ladderRungs) * chains * (e.Scans + p.lengths.longest()*e.Measure)
	}
	return float64(scans) * p.stepGradients()
}

// multiplications estimates the multiplications in one evaluation of the network: each weight is used as often as the values of the products
// outnumber the units, which is once in an MLP and once for each pixel in a convolution.
func (p *Parts) multiplications(ctx context.Context) (_ float64, err error) {
	b, err := backend.Open(ctx, backend.Config{Kind: backend.Go, Threads: 1}, backend.Options{NoInstall: true}) // only shapes are needed
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	values, err := models.Products(b, p.Network)
	units := 0
	for _, param := range p.Network.Params() {
		if len(param.Shape) > 1 {
			units += param.Shape[0]
		}
	}
	return float64(models.NumParams(p.Network)) * max(1, float64(values)/float64(max(1, units))), err
}

// withinBudget returns the parts for an evaluation after a number of training steps, shortened if it would exceed evaluate.budget. The scans
// that a ladder may add for a reliable log Z go first, then evaluate.scans and evaluate.measure shrink in proportion. note tells the user.
func (p *Parts) withinBudget(ctx context.Context, steps int) (_ *Parts, note string, err error) {
	e := p.Config.Evaluate
	if e.Budget == 0 || p.field() != nil {
		return p, "", nil
	}
	allowed := e.Budget * p.trainingGradients(steps)
	if p.evaluationGradients(steps) <= allowed {
		return p, "", nil
	}
	each, err := p.multiplications(ctx)
	if err != nil {
		return nil, "", fmt.Errorf("evaluate.budget: %w", err)
	}
	allowed = max(allowed, freeProducts/each)
	short := *p
	short.Config = p.Config.Clone()
	fits := func() bool { return short.evaluationGradients(steps) <= allowed }
	for !fits() && short.lengths.longest() > 1 {
		short.lengths.patience = short.lengths.longest() - 1
	}
	now := &short.Config.Evaluate
	burn, _ := p.ChainScans(steps)
	for percent := 99; percent >= 0 && !fits(); percent-- {
		now.Scans = min(burn, max(fewestScans, burn*percent/100))
		now.Measure = min(e.Measure, max(fewestMeasured, e.Measure*percent/100))
		short.lengths.scansGiven, short.lengths.measureGiven = true, true
	}
	if now.Scans < burn || now.Measure < e.Measure && p.withoutDensity() == "" {
		note = fmt.Sprintf("cut to %d + %d scans; evaluate --budget 0 makes all", now.Scans, now.Measure)
	}
	return &short, note, nil
}
