package layout

import (
	"context"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// These numbers are from benchmarks/cluster/one_model.py; see "One model with a larger batch" in docs/benchmarks/cluster.md.
const (
	// criticalBatch is the batch that needs twice the least number of steps (McCandlish et al. 2018).
	criticalBatch = 1000
	// The batch grows by maxBatchFactor or up to maxBatch, whichever is more. Nothing larger has been measured.
	maxBatchFactor, maxBatch = 16, 2048
	// delayedSteps is the factor on the steps under averaging.delay.
	delayedSteps = 1.3
	// sameRateExponent is the power of a larger batch's factor on the steps that remains if the rate does not grow with it.
	sameRateExponent = 0.6
)

// relativeSteps returns the steps that a batch needs for some fit, as a multiple of those of an endless batch.
func relativeSteps(batch float64) float64 { return 1 + criticalBatch/batch }

// candidate is a layout with its estimates.
type candidate struct {
	division  model.Division
	config    *experiment.Config
	plan      *plan.Plan
	cards     int
	memory    int     // bytes on the fullest card
	steps     int     // of the training
	step      float64 // seconds
	checks    float64 // the part of step that is its share of the validation
	timeToFit float64 // seconds for the progress of a step with the usual batch
}

// estimator plans the divisions of one model.
type estimator struct {
	model *model.Model
	work  model.StateWork
	on    Machines
}

// listCandidates returns the layouts that fit into memory, those with fewer cards first. One of them has as many shards as the model.
func listCandidates(ctx context.Context, m *model.Model, on Machines) (all []candidate, err error) {
	e := estimator{model: m, on: on}
	if e.work, err = model.CountWork(ctx, m); err != nil {
		return nil, err
	}
	var usualMemory int // of the usual batch on all cards
	maxFactor := e.limitGrowth()
	for _, cards := range listCardCounts(on) {
		for factor := 1; factor <= maxFactor; factor *= 2 {
			found, err := e.estimateOnCards(ctx, cards, factor)
			if err != nil {
				return nil, err
			}
			if factor == 1 {
				usualMemory = found[0].memory
			}
			all = append(all, found...)
		}
	}
	return slices.DeleteFunc(all, func(c candidate) bool { return c.memory > max(safeMemory, usualMemory) }), nil
}

// listCardCounts returns the numbers of cards that are compared, in order: powers of two of cards and of machines, and all.
func listCardCounts(on Machines) []int {
	counts := []int{on.Replicas}
	for _, first := range []int{1, on.Cards} {
		for cards := first; cards < on.Replicas; cards *= 2 {
			counts = append(counts, cards)
		}
	}
	slices.Sort(counts)
	return slices.Compact(counts)
}

// limitGrowth returns the largest factor on the batch: up to the usual batch for each card that the job asks for, and at most all rows.
// Fewer cards may have that batch too, so that none is taken only for its sake. Small networks keep theirs, and so their results.
func (e estimator) limitGrowth() int {
	const minWeights = 1 << 16
	cfg := model.Undivided(e.model)
	canGrow, factor := recipes.FindGrowth(cfg)
	factor = min(maxBatchFactor, factor)
	if !canGrow || models.NumParams(e.model.Network) < minWeights {
		return factor
	}
	batch := e.model.Config.Train.Batch
	return max(factor, min(e.on.Replicas, max(maxBatchFactor, maxBatch/batch), e.model.TrainingRows()/batch))
}

// estimateOnCards plans some cards with a factor on the batch. Several machines get a group each, with and without a delay, or else one split.
func (e estimator) estimateOnCards(ctx context.Context, cards, factor int) (found []candidate, err error) {
	split, err := e.estimate(ctx, model.Division{Replicas: cards}, factor)
	if split == nil {
		return nil, err
	}
	g := split.plan.Grouping(e.on.Cards, e.on.Speed)
	if g == nil {
		return []candidate{*split}, nil
	}
	delays := []bool{false}
	if split.config.Optimizer.MinDriftESS == 0 { // That control cannot wait for a step.
		delays = append(delays, true)
	}
	for _, delay := range delays {
		grouped, err := e.estimate(ctx, model.Division{Replicas: split.cards, Groups: g.Groups, Delay: delay}, factor)
		if err != nil {
			return nil, err
		}
		if grouped != nil {
			found = append(found, *grouped)
		}
	}
	if found == nil {
		found = append(found, *split)
	}
	return found, nil
}

// estimate plans a division with a factor on the batch of all groups together; nil if the model cannot have its groups, or its chains.
func (e estimator) estimate(ctx context.Context, d model.Division, factor int) (*candidate, error) {
	usual := float64(e.model.Config.Train.Batch)
	steps := relativeSteps(float64(factor)*usual) / relativeSteps(usual)
	rate := math.Sqrt(float64(factor))
	// At a higher rate, chains without a ladder would fall behind the model, however many they are.
	if negatives := e.model.Config.Loss.Negatives(); negatives == losses.NegativesFromData || negatives == losses.NegativesPersistent {
		rate = 1
		steps = math.Pow(steps, sameRateExponent)
	}
	if d.Delay {
		steps *= delayedSteps
	}
	if factor > 1 {
		d.Growth = experiment.Growth{Batch: factor, Steps: steps, Rate: rate}
	}
	c, err := e.planDivision(ctx, d)
	if c != nil {
		c, err = e.spaceChecks(ctx, c)
	}
	if c != nil {
		c.timeToFit = c.step * steps
	}
	return c, err
}

// planDivision returns a candidate without its time to the same fit; nil if the model cannot have the division.
func (e estimator) planDivision(ctx context.Context, d model.Division) (*candidate, error) {
	m := model.Redivide(e.model, d)
	if m == nil || d.Growth.Batch > 1 && m.Config.Buffer.Size > 0 && m.Config.Buffer.Size < m.Config.Tempering.Chains {
		return nil, nil
	}
	m.Config.Backend.Kind = backend.CUDA // This machine need not have a GPU.
	m.Config.Evaluate.Budget = 0         // It would count the network's work again.
	job, err := evaluate.New(m).PlannedJob(ctx)
	if err != nil {
		return nil, err
	}
	p, err := e.work.Plan(m, d.Replicas, nil, job)
	if err != nil {
		return nil, err
	}
	c := &candidate{division: d, config: m.Config, plan: p, cards: len(p.Replicas), steps: m.Steps, step: p.StepOnMachines(e.on.Cards, e.on.Speed)}
	if job.CheckGradients > 0 {
		unchecked := *job
		unchecked.CheckGradients = 0
		without, err := e.work.Plan(m, d.Replicas, nil, &unchecked)
		if err != nil {
			return nil, err
		}
		c.checks = c.step - without.StepOnMachines(e.on.Cards, e.on.Speed)
	}
	for _, r := range p.Replicas {
		c.memory = max(c.memory, r.Memory.Total)
	}
	return c, nil
}
