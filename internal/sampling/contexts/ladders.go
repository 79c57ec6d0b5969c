package contexts

import (
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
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

	// Contexts that have not mixed are run again among themselves, so that ladder and step sizes adapt to them, with so many times the scans.
	// That is left out if there are more of them than a share of all and a number, since the caller should then decide on the cost.
	retryFactor, retriedShare, alwaysRetried = 4, 0.25, 32
)

// batchTask is the work for some contexts.
type batchTask struct {
	Contexts []float64 // [n·Width], with n ≤ Rows
	Options  Options   // with the scans and the seed of the batch
	// Rows is the number of contexts of the program, and Ladders the number of ladders of each.
	Rows, Ladders int
	Rungs         int
	Tune          bool // add rungs if the barrier needs them
}

// temper answers contexts by ladders.
func (p *problem) temper(ctx context.Context, contexts []int) error {
	if err := p.runBatches(ctx, contexts, p.scans(), 0); err != nil {
		return err
	}
	doubtful := slices.DeleteFunc(slices.Clone(contexts), func(i int) bool { return p.results[i].Doubt == "" })
	if len(doubtful) > max(alwaysRetried, int(retriedShare*float64(len(contexts)))) {
		return nil
	}
	p.done -= len(doubtful)
	return p.runBatches(ctx, doubtful, retryFactor*p.scans(), 1)
}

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

// runBatches divides contexts into batches of one shape. The first finds the number of rungs for all.
func (p *problem) runBatches(ctx context.Context, contexts []int, scans int, attempt uint32) error {
	if len(contexts) == 0 {
		return nil
	}
	t := batchTask{Options: p.Options, Rungs: max(minRungs, p.Ladder.Spec.Rungs), Tune: true}
	t.Rows, t.Ladders = p.batchShape(len(contexts))
	t.Options.Scans = scans
	for batch, some := range slices.Collect(slices.Chunk(contexts, t.Rows)) {
		t.Contexts, t.Options.Seed = nil, rng.Uint64(p.Seed, rng.Sample, uint64(batch), ladderStream, attempt)
		for _, i := range some {
			t.Contexts = append(t.Contexts, p.context(i)...)
		}
		trace, err := p.runBatch(ctx, t)
		if err != nil {
			return err
		}
		for row, i := range some {
			p.results[i] = p.ladderResult(trace, row, i)
		}
		p.advance(len(some))
		t.Rungs, t.Tune = len(trace.betas), false
	}
	return nil
}

// runBatch adapts the ladders of a task and measures them.
func (s *Solver) runBatch(ctx context.Context, t batchTask) (*trace, error) {
	sampler, err := s.adaptedSampler(ctx, t)
	if err != nil {
		return nil, err
	}
	defer sampler.Close()
	kernel, chains := s.Ladder.Spec.Sampler, (len(sampler.Adapted().Betas)-1)*t.Rows*t.Ladders
	s.evaluations += gradientCost * (kernel.Steps*max(1, kernel.LeapfrogSteps) + kernel.Independent) * chains * t.Options.Scans * 3 / 2
	return s.measure(ctx, sampler, t)
}

// samplerConfig returns the ladders of a task. They adapt from the start, since the training's β suit its contexts and not these.
func (s *Solver) samplerConfig(t batchTask) (cfg engine.SamplerConfig, err error) {
	chains, n := t.Rows*t.Ladders, len(t.Contexts)/s.Width
	cfg = engine.SamplerConfig{Spec: s.Ladder.Spec, StepsBefore: s.Ladder.StepsBefore, Init: "reference", Programs: &s.compiled}
	cfg.Spec.Rungs, cfg.Spec.Chains, cfg.Spec.Seed, cfg.Spec.Start = t.Rungs, chains, t.Options.Seed, nil
	for ladder := range chains { // spare rows repeat the first ones
		cfg.Contexts = append(cfg.Contexts, backend.To32(t.Contexts[ladder%t.Rows%n*s.Width:][:s.Width])...)
	}
	cfg.Tempering, err = sampling.TemperingConfig([]string{fmt.Sprint("rungs=", t.Rungs), fmt.Sprint("chains=", chains)})
	return cfg, err
}

// adaptedSampler returns a sampler after rounds of 2, 4, 8, … scans that have adapted its ladder and its step sizes. The caller closes it.
func (s *Solver) adaptedSampler(ctx context.Context, t batchTask) (_ *engine.Sampler, err error) {
	cfg, err := s.samplerConfig(t)
	if err != nil {
		return nil, err
	}
	sampler, err := engine.NewSampler(s.backend, cfg)
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			sampler.Close()
		}
	}()
	if err := sampler.StartContext(ctx, s.Weights); err != nil {
		return nil, err
	}
	const scansToTune, rungStep = 16, 4
	for scans, left := 2, t.Options.Scans/2; left > 0; scans *= 2 {
		if scans = min(scans, left); left-scans < scans { // a short last round would adapt to noise
			scans = left
		}
		left -= scans
		round, err := sampler.Round(ctx, engine.RoundOptions{Scans: scans, Adapt: true})
		if err != nil {
			return nil, err
		}
		if t.Tune && scans >= scansToTune && t.Rungs < maxRungs && round.SuggestedRungs > t.Rungs+t.Rungs/4 {
			sampler.Close()
			t.Rungs = min(maxRungs, ceilDiv(round.SuggestedRungs, rungStep)*rungStep)
			return s.adaptedSampler(ctx, t)
		}
	}
	return sampler, nil
}

// trace has what the ladders of a batch did in the measured scans. Ladder l of context i is ladder l·rows + i of the batch.
type trace struct {
	rows, ladders int
	betas         []float64
	v             [][]float32 // [scan][rungs·rows·ladders], rung-major
	states        [][]float32 // [draw][rows·ladders·dim] of the target rung
	restarts      []int       // [rows]
}

// measure makes the measured scans of a task.
func (s *Solver) measure(ctx context.Context, sampler *engine.Sampler, t batchTask) (*trace, error) {
	const maxRecordedScans = 256
	draws := max(min(keptOfLadder, ceilDiv(t.Options.Scans, minGap)), ceilDiv(t.Options.Samples, t.Ladders))
	gap := max(minGap, ceilDiv(t.Options.Scans, draws))
	every := ceilDiv(draws*gap, maxRecordedScans)
	out := &trace{rows: t.Rows, ladders: t.Ladders, betas: sampler.Adapted().Betas, restarts: make([]int, t.Rows)}
	for scan := 1; scan <= draws*gap; scan++ {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		v, restarted, err := sampler.Scan()
		if err != nil {
			return nil, err
		}
		if scan%every == 0 {
			out.v = append(out.v, backend.To32(v))
		}
		for ladder, has := range restarted {
			if has {
				out.restarts[ladder%t.Rows]++
			}
		}
		if scan%gap == 0 {
			states, err := sampler.TargetChains()
			if err != nil {
				return nil, err
			}
			out.states = append(out.states, states)
		}
	}
	return out, nil
}

// logMass returns what a ladder's log Z lacks of that of the states: the logarithm of the reference's share within the box.
func (s *Solver) logMass() (sum float64) {
	q := s.Ladder.Spec.Reference
	for j := 0; s.Box != nil && j < s.Dim; j++ {
		below := func(y float64) float64 { return math.Erfc((q.Mean[j]-y)/q.Std[j]/math.Sqrt2) / 2 }
		sum += math.Log(below(s.Box.Hi) - below(s.Box.Lo))
	}
	return sum
}
