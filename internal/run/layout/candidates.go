package layout

import (
	"context"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/plan"
)

// These numbers are from benchmarks/learning/scaling.py; see "Scaling" in benchmarks/README.md.
const (
	// criticalBatch is the batch that needs twice the least number of steps (McCandlish et al. 2018).
	criticalBatch = 1250
	// maxBatchFactor is the largest growth of the batch that has been measured.
	maxBatchFactor = 16
	// G groups learn like one with G to this power times the batch of each.
	groupsExponent = 0.25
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
	step      float64 // seconds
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
	maxFactor := min(maxBatchFactor, model.Undivided(m).MaxBatchFactor())
	for _, cards := range listCardCounts(on) {
		for factor := 1; factor <= maxFactor; factor *= 2 {
			one, err := e.estimate(ctx, model.Division{Replicas: cards}, factor)
			if err != nil {
				return nil, err
			}
			if factor == 1 {
				usualMemory = one.memory
			}
			grouped, err := e.estimateGroups(ctx, one, factor)
			if err != nil {
				return nil, err
			}
			all = append(all, *one)
			if grouped != nil && !slices.ContainsFunc(all, func(c candidate) bool { return c.timeToFit <= grouped.timeToFit }) {
				all = append(all, *grouped)
			}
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

// estimateGroups plans a candidate with a group for each machine; nil if that is not possible, or saves little.
func (e estimator) estimateGroups(ctx context.Context, one *candidate, factor int) (*candidate, error) {
	g := one.plan.Grouping(e.on.Cards, e.on.Speed)
	if g == nil {
		return nil, nil
	}
	return e.estimate(ctx, model.Division{Replicas: one.cards, Groups: g.Groups, Every: g.Every}, factor)
}

// estimate plans a division with a factor on the batch of all groups together; nil if the model cannot have its groups.
func (e estimator) estimate(ctx context.Context, d model.Division, factor int) (*candidate, error) {
	usual := float64(e.model.Config.Train.Batch)
	effective := float64(factor) * math.Pow(float64(max(1, d.Groups)), groupsExponent-1)
	steps := relativeSteps(effective*usual) / relativeSteps(usual)
	if factor > 1 {
		d.Growth = experiment.Growth{Batch: factor, Steps: steps, Rate: math.Sqrt(effective)}
	}
	m := model.Redivide(e.model, d)
	if m == nil {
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
	c := &candidate{division: d, config: m.Config, plan: p, cards: len(p.Replicas), step: p.StepOnMachines(e.on.Cards, e.on.Speed)}
	c.timeToFit = c.step * steps
	for _, r := range p.Replicas {
		c.memory = max(c.memory, r.Memory.Total)
	}
	return c, nil
}
