package evaluate

import (
	"context"
	"errors"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

const (
	// freeProducts is the size of an evaluation that is never shortened, as gradients times the multiplications of one evaluation of the
	// energy. It takes some seconds on one core, and covers the default lengths for the default MLP.
	freeProducts = 6e10
	// Lengths below which the budget does not shorten an evaluation.
	minBudgetScans, minBudgetMeasure = 10, 20
	// patienceFromMixture is the multiple of evaluate.measure that Hamiltonian ladders from a mixture may make within the budget. Most need
	// only one, but on a thin, curved sheet few proposals of the mixture are accepted.
	patienceFromMixture = 40
)

// trainingGradients estimates the work of one group in a number of training steps. The gradient of a loss for the weights counts 1.5 for a
// row, and twice that if the loss has ∇E in it.
func (e Evaluator) trainingGradients(steps int) float64 {
	c := e.Config
	if c.Loss.DrawsBase() {
		return float64(steps) * 1.5 * model.RowsOfCorrection * float64(c.Train.Batch)
	}
	if !c.Loss.Chains() {
		return float64(steps) * 3 * float64(c.Train.Batch)
	}
	if from, times := c.SlowerFrom(); times > 0 {
		return 3 * float64(c.Train.Batch) * (float64(min(steps, from)) + times*float64(max(0, steps-from)))
	}
	t := c.Tempering
	ofChain := float64(t.Scans) * e.stepGradients()
	if c.Train.ChainSteps > 0 { // Chains that have needed all their scans also need a long evaluation.
		ofChain = float64(max(t.Scans, c.Train.MaxScans) * c.Train.ChainSteps)
	}
	return float64(steps) * (float64(t.Rungs*t.Chains)*ofChain + 1.5*float64(c.Train.Batch+t.Chains))
}

// evaluationGradients estimates the largest work of the chains in an evaluation after a number of training steps.
func (e Evaluator) evaluationGradients(steps int) float64 {
	samples, logZ := e.chainScans(steps)
	return float64(samples+logZ) * e.stepGradients()
}

// chainScans returns the largest numbers of scans of single chains: for the samples, and on a ladder that only measures log Z.
func (e Evaluator) chainScans(steps int) (scans, forLogZ int) {
	c, cost, lengths := e.Config, e.recipe().cost(), e.Lengths()
	settings, chains, rungs := c.Evaluate, cost.sampleChains, model.SampledRungs(e.Model)
	drawing := (settings.Samples + chains - 1) / chains * e.chooseGap(e.Sampler().DefaultDraw(settings.Samples).Gap)
	measured := lengths.Longest() * max(settings.Measure, drawing)
	if c.Recipe().IsPlain { // Ladders from other starts may take as long again to agree.
		measured *= 2
	}
	ladderScans := settings.Scans + measured
	logZ := settings.Measure > 0 && !cost.quadrature && (e.WhyNoDensity() == "" || lengths.ForceLogZ) && !e.NoLaw
	switch burn, separate := e.Sampler().ChainScans(steps); {
	case c.Sampler.IsFlow() || c.Sampler.Settles(): // one run for each sample, which cannot be shorter
	case separate:
		scans = settings.Samples * burn
	case rungs == 1:
		scans = chains * (settings.Scans + drawing)
	default:
		scans = model.LimitRungs(e.Model) * chains * ladderScans
		logZ = logZ && (!c.Sampler.Adjusted() || c.Tempering.Path == "power" || e.recipe().hasBetterLadder())
	}
	if past := e.PastModels(); past != nil { // after the ladder of temperatures, that of the past models
		scans += min(len(past)+2, model.MaxPastRungs) * chains * ladderScans
	}
	if logZ {
		forLogZ = max(rungs, model.DefaultRungs) * cost.logZLadders * (settings.Scans + lengths.Longest()*settings.Measure)
	}
	return scans, forLogZ
}

// chooseGap returns the scans between two samples of a ladder in an evaluation. Proposals from a mixture renew a chain within a few scans,
// so its samples need no more of these than log Z does.
func (e Evaluator) chooseGap(usual int) int {
	c := e.Config
	if model.ReferenceMixture(e.Model) == nil || model.SampledRungs(e.Model) == 1 || c.Evaluate.Measure == 0 {
		return usual
	}
	draws := (c.Evaluate.Samples + c.MeasuringChains() - 1) / c.MeasuringChains()
	return max(1, min(usual, c.Evaluate.Measure/draws))
}

// multiplications estimates the multiplications in one evaluation of the network: each weight is used as often as the values of the products
// outnumber the units, which is once in an MLP and once for each pixel in a convolution.
func (e Evaluator) multiplications(ctx context.Context) (_ float64, err error) {
	b, err := backend.Open(ctx, backend.Config{Kind: backend.Go, Threads: 1}, backend.Options{NoInstall: true}) // only shapes are needed
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	values, err := models.Products(b, e.Network)
	units := 0
	for _, param := range e.Network.Params() {
		if len(param.Shape) > 1 {
			units += param.Shape[0]
		}
	}
	return float64(models.NumParams(e.Network)) * max(1, float64(values)/float64(max(1, units))), err
}

// withinBudget returns the evaluator for a model after a number of training steps, shortened if it would exceed evaluate.budget. The scans
// that a ladder may add for a reliable log Z go first, then evaluate.scans and evaluate.measure shrink in proportion. note tells the user.
// Work is counted in gradients of the energy at one state, not in seconds, so that the results do not depend on the machine.
func (e Evaluator) withinBudget(ctx context.Context, steps int) (_ Evaluator, note string, err error) {
	full := e.Config.Evaluate
	if full.Budget == 0 || e.recipe().cost().fixed {
		return e, "", nil
	}
	if lengths := e.Lengths(); lengths.Patience == 0 && !lengths.MeasureGiven && e.Config.Sampler.Kind == "hmc" && model.ReferenceMixture(e.Model) != nil {
		lengths.Patience = patienceFromMixture
		e = New(e.WithLengths(full, lengths))
	}
	slowdown := model.EstimateBlendSlowdown(e.Model)
	allowed := full.Budget * e.trainingGradients(steps) / slowdown
	if e.evaluationGradients(steps) <= allowed {
		return e, "", nil
	}
	each, err := e.multiplications(ctx)
	if err != nil {
		return e, "", fmt.Errorf("evaluate.budget: %w", err)
	}
	allowed = max(allowed, freeProducts/each/slowdown)
	short, lengths := full, e.Lengths()
	fits := func() bool { return New(e.WithLengths(short, lengths)).evaluationGradients(steps) <= allowed }
	for !fits() && lengths.Longest() > 1 {
		lengths.Patience = lengths.Longest() - 1
	}
	burn, _ := e.Sampler().ChainScans(steps)
	for percent := 99; percent >= 0 && !fits(); percent-- {
		short.Scans = min(burn, max(minBudgetScans, burn*percent/100))
		short.Measure = min(full.Measure, max(minBudgetMeasure, full.Measure*percent/100))
		lengths.ScansGiven, lengths.MeasureGiven = true, true
	}
	if short.Scans < burn || short.Measure < full.Measure && e.WhyNoDensity() == "" {
		note = fmt.Sprintf("cut to %d + %d scans; `coordinator evaluate --budget 0` makes all", short.Scans, short.Measure)
	}
	return New(e.WithLengths(short, lengths)), note, nil
}

// chainCost has what the work of an evaluation's chains depends on, apart from the lengths.
type chainCost struct {
	fixed         bool // every sample is a separate run, and there is no log Z: nothing can be shortened
	swapGradients int  // in a scan of one chain, beside those of its steps
	sampleChains  int  // chains or ladders that give the samples
	logZLadders   int  // ladders that measure log Z if it needs its own
	quadrature    bool // log Z needs no chains
}

// stepGradients is the number of gradients in a scan of one chain.
func (e Evaluator) stepGradients() float64 {
	s := e.Config.Sampler
	if s.IsFlow() { // log Z is measured with the default sampler
		s = model.ExactSampler(s)
	}
	return float64(s.Steps*max(1, s.LeapfrogSteps) + e.recipe().cost().swapGradients)
}
