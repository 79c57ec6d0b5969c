package engine

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file has the step of a group whose shards exchange gradients and energies.

// trainShards learns from the gradients of all shards, and then explores. sent has those that were computed early; nil if none were.
func (g *learningGroup) trainShards(scan uint64, step int, lr float64, from shardRunner, sent *contribution, perm []int32, draws []explore.Draw) (Result, error) {
	witness, scores, err := g.learning.learn(lr, step, g.onAll, false, from, sent)
	if err != nil {
		return Result{}, err
	}
	g.agreed.setTheta(witness)
	g.trained = g.call
	for _, s := range g.heldShards() {
		s.ThetaChanged()
	}
	r, err := g.explore(scan, perm, draws, g.spec.matching(step))
	r.score(scores, g.theta.Parts())
	return r, err
}

// runnerOf returns the function with which the local shards learn from their inputs in a step.
func (g *learningGroup) runnerOf(step int, lr float64, inputs []stepInput) shardRunner {
	return func(i int, run func([]programs.Input) ([]float32, error)) ([]float32, error) {
		if g.counting != nil {
			return g.learnCounts(i, step, lr, inputs[i])
		}
		return run(g.inputs(i, step, inputs[i]))
	}
}

// scanTemperatures is [group.scanShards] for a ladder of temperatures.
func (g *group) scanTemperatures(scan uint64, draws []explore.Draw) (found []explore.Found, around [][]float64, err error) {
	found = make([]explore.Found, len(g.shards))
	err = g.each(func(i int) (err error) {
		if g.scanElsewhere != nil {
			found[i], err = g.scanElsewhere(i, scan, draws[i])
		} else {
			_, found[i], err = g.shards[i].Scan(scan, draws[i], nil)
		}
		return err
	})
	return found, make([][]float64, len(g.shards)), err
}

// shareResults posts the results of the local shards, and returns those of all. beginNextStep, if not nil, runs while they travel.
func (g *group) shareResults(scan uint64, perm []int32, found []explore.Found, around [][]float64, beginNextStep func(Result) error) (Result, error) {
	hash := g.agreed.hash(scan, perm)
	for i := range g.heldShards() {
		f := found[i]
		packed := backend.To32(slices.Concat(f.V, f.V0, around[i], g.rates(i, f.Accept), []float64{float64(f.NonFinite)}))
		g.mesh.Post(g.key(EnergiesBlob, i), Bytes(appendHash(packed, hash)))
	}
	if beginNextStep != nil {
		if err := beginNextStep(g.localResult(found, around)); err != nil {
			return Result{}, err
		}
	}
	r, err := g.gather(scan, hash)
	if err != nil {
		return Result{}, err
	}
	// A shard that has posted this call's energies needs nothing more from earlier calls. For other groups this is certain only at their
	// common steps.
	done := g.call
	if g.sync {
		done = g.trained
	}
	g.release(done)
	return r, nil
}

// gather sends the results of the shards to all processes through the lead: this needs one blob per shard and process, not one per pair.
// Only the lead needs V0, for its report, unless it decides the number of scans.
func (g *group) gather(scan, hash uint64) (r Result, err error) {
	rows, rungs := g.energies(), g.spec.Rungs
	key := g.leadKey(GatheredBlob)
	starts := rows * b2i(g.sharesV0)
	if g.Lead() {
		found, around := make([]explore.Found, len(g.places)), make([][]float64, len(g.places))
		for i := range found {
			if found[i], around[i], err = g.found(i, scan, hash); err != nil {
				return Result{}, err
			}
		}
		r = g.result(found)
		g.mesh.Post(key, Bytes(backend.To32(slices.Concat(r.V, g.gatherAround(around), r.Accept, []float64{float64(r.NonFinite)}, r.V0[:starts]))))
	}
	others := 2 * rows * b2i(g.paired())
	// The lead reads its own blob too, so that all have the same bits.
	all, err := pull[float32](g.mesh, key, rows+others+rungs+1+starts)
	if err != nil {
		return Result{}, err
	}
	packed := backend.To64(all)
	if others > 0 {
		r.Below, r.Above = packed[rows:2*rows], packed[2*rows:3*rows]
	}
	r.V, packed = packed[:rows], packed[rows+others:]
	r.Accept, r.NonFinite = packed[:rungs], int(packed[rungs])
	if starts > 0 {
		r.V0 = packed[rungs+1:]
	}
	return r, nil
}

// paired reports whether V alone does not decide a swap, so that every chain reports two more numbers, see [Result].
func (g *group) paired() bool { return g.past != nil || g.spec.noisy() != nil }

// energies returns the number of chains whose energies a scan returns: 0 without swaps.
func (g *group) energies() int {
	if g.spec.Rungs == 1 {
		return 0
	}
	return g.spec.rows()
}

// found waits for the results of a shard, and checks that they were computed from the same values as those of the lead. around is that of
// [group.scanPast].
func (g *group) found(i int, scan, hash uint64) (found explore.Found, around []float64, err error) {
	place, rates := g.places[i], g.numRates(i)
	n := min(place.Rows(), g.energies())
	others := 2 * n * b2i(g.paired())
	blob, err := pull[float32](g.mesh, g.key(EnergiesBlob, i), 2*n+others+rates+1+hashWords)
	if err != nil {
		return found, nil, err
	}
	blob, other := cutHash(blob)
	if other != hash {
		return found, nil, disagreement(scan, place.ID, other, g.places[g.layout.Lead()].ID, hash)
	}
	v := backend.To64(blob)
	around, accept := v[2*n:2*n+others], v[2*n+others:]
	return explore.Found{V: v[:n], V0: v[n : 2*n], Accept: accept[:rates], NonFinite: int(accept[rates])}, around, nil
}
