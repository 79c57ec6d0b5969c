package contexts

import (
	"fmt"
	"iter"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

const (
	// DefaultScans is the number of measured scans, after half as many that adapt the ladder.
	DefaultScans = 192

	// MinScans is the fewest with which a context has an ESS, and LongScans is what messages recommend for one that has not mixed.
	MinScans, LongScans = 12, 3000

	minLaddersOfContext    = 4
	minLadders, maxLadders = 64, 512 // of a batch; fewer would not be faster
	maxNumbersOfRung       = 1 << 15 // so that the activations of a network stay in memory on many rungs
	keptOfLadder           = 64      // states, unless more samples are asked for
	minGap                 = 3       // scans between two of them
	drawsForShape          = 1024    // of a context, for its quantiles and moments
	minRungs, maxRungs     = 4, 48
)

// batchShape returns the contexts of a batch and the ladders of each, for n contexts. Shapes are rounded, since each is a program.
func (p *problem) batchShape(n int) (rows, ladders int) {
	draws := p.Samples
	if p.Levels != nil || p.Moments {
		draws = max(draws, drawsForShape)
	}
	limit := laddersOfBatch(p.Dim)
	ladders = minLaddersOfContext
	for 2*ladders <= limit && (ladders*keptOfLadder < draws || ladders*n < minLadders) {
		ladders *= 2
	}
	maxRows := max(1, min(limit/ladders, maxNumbersOfCall/(ladders*p.Width)))
	rows = ceilDiv(n, ceilDiv(n, maxRows))
	const multiple = 8
	if rows > multiple {
		rows = min(maxRows, ceilDiv(rows, multiple)*multiple)
	}
	return rows, ladders
}

// laddersOfBatch returns the most ladders that run together, for states of a dimension.
func laddersOfBatch(dim int) int { return min(maxLadders, maxNumbersOfRung/dim) }

// LadderWork estimates the chains in a program and the gradients if n contexts get ladders of the default length, with at least so many
// rungs and so many gradients in a scan of a chain. allowed limits the work, in evaluations of the energy.
func LadderWork(n, dim, rungs int, gradientsOfScan, allowed float64) (chains int, gradients float64) {
	rungs = max(minRungs, rungs)
	scans := n * minLaddersOfContext * rungs * (DefaultScans + DefaultScans/2)
	return rungs * max(minLaddersOfContext, laddersOfBatch(dim)), min(float64(scans)*gradientsOfScan, allowed/gradientCost)
}

func ceilDiv(a, b int) int { return (a + b - 1) / b }

// planBatches is the [sampling.Plan] for contexts. All batches have one shape, and the first finds the number of rungs for all.
func (p *problem) planBatches(contexts []int, attempt uint32) (iter.Seq[sampling.Batch], error) {
	const maxRecordedScans, retryFactor = 256, 4
	scans := p.scans()
	if attempt > 0 {
		scans *= retryFactor
		p.done -= len(contexts)
	}
	slots, ladders := p.batchShape(len(contexts))
	draws := max(min(keptOfLadder, ceilDiv(scans, minGap)), ceilDiv(p.Samples, ladders))
	gap, rungs := max(minGap, ceilDiv(scans, draws)), max(minRungs, p.Ladder.Spec.Rungs)
	b := sampling.Batch{Theta: p.Weights, Slots: slots, Regrow: regrow, RecordEvery: ceilDiv(draws*gap, maxRecordedScans),
		Options: sampling.TemperOptions{AdaptScans: scans / 2, Scans: draws * gap, Gap: gap}}
	// The ladders adapt from the start, since the training's β suit its contexts and not these.
	cfg := &b.Config
	*cfg = engine.SamplerConfig{Spec: p.Ladder.Spec, StepsBefore: p.Ladder.StepsBefore, Init: "reference", Programs: &p.compiled}
	cfg.Spec.Chains = slots * ladders
	b.Finish = func(slot int, row sampling.Row) (bool, error) {
		i := b.Rows[slot]
		p.results[i], rungs = p.ladderResult(row, i), len(row.Betas)
		return p.results[i].Doubt == "", nil
	}
	var err error
	cfg.Tempering, err = sampling.TemperingConfig([]string{fmt.Sprint("rungs=", rungs), fmt.Sprint("chains=", cfg.Spec.Chains)})
	return func(yield func(sampling.Batch) bool) {
		for number, some := range slices.Collect(slices.Chunk(contexts, slots)) {
			b.Rows, cfg.Contexts = some, nil
			for i := range cfg.Spec.Chains { // Spare slots repeat the first contexts.
				cfg.Contexts = append(cfg.Contexts, backend.To32(p.context(some[i%slots%len(some)]))...)
			}
			cfg.Spec.Rungs, cfg.Tempering.Rungs = rungs, rungs
			cfg.Spec.Seed = rng.Uint64(p.Seed, rng.Sample, uint64(number), ladderStream, attempt)
			if !yield(b) {
				return
			}
			kernel := cfg.Spec.Sampler
			p.evaluations += gradientCost * (kernel.Steps*max(1, kernel.LeapfrogSteps) + kernel.Independent) * (rungs - 1) * cfg.Spec.Chains * scans * 3 / 2
			p.advance(len(some))
			b.Regrow = nil
		}
	}, err
}

// regrow returns the number of rungs that the barrier of a round needs, if that is far more than it has; else 0. The number is rounded,
// since each is a program.
func regrow(r *tempering.Round) int {
	const minScans, multiple = 16, 4
	if rungs := len(r.Betas); r.Scans < minScans || rungs >= maxRungs || r.SuggestedRungs <= rungs+rungs/4 {
		return 0
	}
	return min(maxRungs, ceilDiv(r.SuggestedRungs, multiple)*multiple)
}
