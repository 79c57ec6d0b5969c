package engine

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// A shard with whole ladders needs nothing from the others for its next gradient: a swap depends only on the energies of its own ladder and
// on counters. So it decides its swaps, computes that gradient and sends it before it reads the energies of the other shards, which only
// the statistics and the adaptation need. These have arrived by then, and a step waits once, for the sum of the gradients. The blobs and the
// bits are those of the plain order, so every process can choose its order by itself.

// continuing is a [Mesh] whose caller knows its next calls.
type continuing interface {
	// Continues reports whether another training step follows that number of finished steps, with no call in between that uses the mesh or
	// changes the parameters or the chains.
	Continues(steps int) bool
}

// earlyGradient is what a process has done for the next step before the end of the current one.
type earlyGradient struct {
	// begin is called in the current scan with the results of the local shards, and zeros for the other chains; nil if it is not wanted.
	begin   func(local Result) error
	sent    *contribution // nil unless the next step's gradients have been computed
	settled bool          // the swaps of noise levels have been applied to the local shards
}

// planEarlyGradient lets the next scan, the last of the step that finishes with the given number of steps, begin the step after it if that
// is possible. live has the columns of the scan.
func (t *Trainer) planEarlyGradient(steps int, live []int32) {
	g, sp := t.group, &t.cfg.Spec
	caller, known := g.mesh.(continuing)
	switch matching := sp.matching(steps - 1); {
	case !known || !caller.Continues(steps) || !slices.Contains(g.held, false):
	case !g.onAll || g.layout.Placement != "ladder" || g.labels != nil:
	case g.sync || sp.Weighted: // the pace of the groups, and the weights of negatives, depend on all chains
	case matching != sp.matching(steps): // the chains are about to start
	case !matching && steps%t.cfg.Tempering.AdaptEvery == 0: // an adaptation may collect states, or move the noise levels
	default:
		scan := t.scan
		g.early.begin = func(local Result) error { return t.beginNextStep(scan, steps, live, local) }
	}
}

// beginNextStep sends the gradients of the local shards for a step, after the given scan.
func (t *Trainer) beginNextStep(scan uint64, step int, live []int32, local Result) error {
	g, perm := t.group, t.perm
	if t.ensemble != nil && !g.noSwaps && !t.cfg.Spec.matching(step) {
		swapped, err := t.localSwaps(scan, live, local)
		if err != nil {
			return fmt.Errorf("engine: %w", err)
		}
		if t.cfg.Spec.noisy() == nil {
			perm = swapped
		} else if err := g.settle(scan, swapped); err != nil {
			return err
		}
		g.early.settled = t.cfg.Spec.noisy() != nil
	}
	if err := t.nextBatch(step); err != nil {
		return err
	}
	g.rowContexts = g.contexts
	inputs, err := g.stepInputs(step, t.positives, Draw{Perm: perm, PositiveWeights: t.cfg.PositiveWeights}, g.newLiveRows())
	if err != nil {
		return err
	}
	g.early.sent, err = g.learning.contribute(g.call+1, true, g.runnerOf(step, t.learning.paced(step), inputs))
	return err
}

// localSwaps returns the permutation of the sweep after a scan, which is right for the ladders of the local shards. A copy of the ensemble
// decides it, since the statistics need the sweep of all ladders.
func (t *Trainer) localSwaps(scan uint64, live []int32, local Result) ([]int32, error) {
	defer t.computes("local swaps")()
	var err error
	var swept tempering.Swept
	if t.cfg.Spec.noisy() != nil {
		down, up := works(local, t.Chains())
		swept, err = t.ensemble.Clone().SweepRatios(scan, nil, down, up)
	} else {
		swept, err = t.ensemble.Clone().Sweep(scan, live, local.V)
	}
	return swept.Perm, err
}

// localResult returns V, Below and Above of the local shards with the bits that [group.gather] will give them, and zeros elsewhere.
func (g *group) localResult(found []explore.Found, around [][]float64) (r Result) {
	rows := g.energies()
	if rows == 0 {
		return r
	}
	v, others := make([][]float64, len(found)), make([][]float64, len(found))
	for i, place := range g.places {
		v[i], others[i] = found[i].V, around[i]
		if !g.held[i] {
			v[i], others[i] = make([]float64, place.Rows()), make([]float64, 2*place.Rows())
		}
	}
	all := backend.To64(backend.To32(append(gather(g.at, v, 1), g.gatherAround(others)...)))
	r.V = all[:rows]
	if g.paired() {
		r.Below, r.Above = all[rows:2*rows], all[2*rows:]
	}
	return r
}
