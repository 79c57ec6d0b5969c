package engine

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has what differs on a ladder whose rungs are noise levels, see [explore.NoiseChains]. Its swaps change the states, so they are applied
// as soon as they are decided, and the permutation that the next scan starts with is always the identity.

// noisy returns the network if the rungs are its noise levels; else nil.
func (s Spec) noisy() *models.Noisy {
	n, _ := s.Network.(*models.Noisy)
	return n
}

// sigmas returns the noise levels of the rungs at betas.
func (s Spec) sigmas(betas []float64) []float64 {
	return tempering.Sigmas(betas, s.noisy().SigmaMin, s.noisy().SigmaMax)
}

// matching reports whether a training step learns by score matching alone, while the chains wait.
func (s Spec) matching(step int) bool {
	return s.noisy() != nil && s.Loss.ContrastFrom != nil && step < *s.Loss.ContrastFrom
}

// validateNoise checks what a ladder of noise levels depends on.
func (s Spec) validateNoise() error {
	if s.noisy() == nil {
		return nil
	}
	_, walled := s.Sampler.Bounds()
	if s.Rungs < 2 || !is[*models.Gaussian](s.Reference) || s.Base != nil || s.Variational || s.Past || s.Virtual || s.Weighted || s.byLabel() || s.pooled() || walled || s.scaled() {
		return errors.New("noise levels as rungs: want at least 2 rungs, a fixed Gaussian reference, exchange of states, and no base, pool, box, learnt scales or weights of negatives")
	}
	if s.Objective == nil && s.Batch > 0 {
		if _, err := s.Loss.Build(); err != nil {
			return err
		}
	}
	return nil
}

// partner returns the rung with which a rung tries to swap in a scan, or the rung itself if it has none. As in [tempering.Pairs], the lower
// rung of a pair has the parity of the scan.
func partner(rung, rungs int, scan uint64) int {
	other := rung + 1
	if uint64(rung)%2 != scan%2 {
		other = rung - 1
	}
	if other < 0 || other >= rungs {
		return rung
	}
	return other
}

// scanNoise makes a scan of all local shards up to the decision about the swaps. For each it returns what it found, and its rows' parts of
// the work: those that they sent, then those that they received, [2·rows].
func (g *group) scanNoise(scan uint64, idle bool) (found []explore.Found, work [][]float64, err error) {
	found, work = make([]explore.Found, len(g.shards)), make([][]float64, len(g.shards))
	partners := make([]float32, len(g.at))
	for of := range partners {
		partners[of] = g.betas[partner(of/g.chains, g.spec.Rungs, scan)]
	}
	levels := scatter(g.at, g.held, partners, 1)
	err = g.each(func(i int) (err error) {
		place := g.places[i]
		work[i] = make([]float64, 2*place.Rows())
		if idle { // the shards still report, since that is how they wait for each other
			found[i] = explore.Found{V: work[i][:place.Rows()], V0: work[i][:place.Rows()], Accept: make([]float64, place.Rungs[1]-place.Rungs[0])}
			return nil
		}
		offered, from := levels[i], g.partnerRows(i, scan)
		if g.noSwaps {
			offered, from = nil, nil
		}
		var parts []float64
		found[i], parts, err = g.shards[i].Noise().Propose(scan, offered, from)
		copy(work[i], parts)
		return err
	})
	if err != nil || idle || g.noSwaps || !g.partial(0) {
		return found, work, err
	}
	offers, err := g.postOffers(scan)
	if err != nil {
		return nil, nil, err
	}
	return found, work, g.each(func(i int) (err error) {
		other, rows := g.partnerShard(i, scan), g.places[i].Rows()
		incoming := offers[other]
		if !g.held[other] {
			if incoming, err = g.spec.pullStates(g.mesh, g.keyTo(AroundBlob, other, i), rows); err != nil {
				return err
			}
		}
		received, err := g.shards[i].Noise().Receive(scan, levels[i], incoming)
		copy(work[i][rows:], received)
		return err
	})
}

// partnerRows returns the partner of each row of a shard that has all rungs; nil for a shard with one rung.
func (g *group) partnerRows(shard int, scan uint64) (from []int32) {
	if g.partial(shard) {
		return nil
	}
	place := g.places[shard]
	ladders := place.Ladders[1] - place.Ladders[0]
	for row := range place.Rows() {
		from = append(from, int32(partner(row/ladders, g.spec.Rungs, scan)*ladders+row%ladders))
	}
	return from
}

// partnerShard returns the shard of the partner of a shard with one rung, or the shard itself.
func (g *group) partnerShard(shard int, scan uint64) int {
	rung := g.places[shard].Rungs[0]
	return shard + partner(rung, g.spec.Rungs, scan) - rung
}

// postOffers returns the offers of the local shards, which have one rung each, and posts those whose partner is in another process.
func (g *group) postOffers(scan uint64) ([][]float32, error) {
	offers := make([][]float32, len(g.shards))
	for i, s := range g.heldShards() {
		var err error
		if offers[i], err = s.Noise().Offers(); err != nil {
			return nil, err
		}
		if other := g.partnerShard(i, scan); !g.held[other] {
			g.mesh.Post(g.keyTo(AroundBlob, i, other), Bytes(offers[i]))
		}
	}
	return offers, nil
}

// settle applies the swaps of a scan: chains that swapped, and those of rung 0 if it had no partner, continue from their candidates.
func (g *group) settle(scan uint64, perm []int32) error {
	g.agreed.swaps = fnvStart
	take := make([]float32, len(perm))
	for of, from := range perm {
		g.agreed.swaps = g.agreed.swaps.add(uint64(from))
		if int(from) != of || of < g.chains && partner(0, g.spec.Rungs, scan) == 0 {
			take[of] = 1
		}
	}
	if g.early.settled {
		g.early.settled = false
		return nil
	}
	rows := scatter(g.at, g.held, take, 1)
	return g.each(func(i int) error { return g.shards[i].Noise().Settle(rows[i]) })
}

// works returns the work of both paths of every pair, [(K−1)·B] each: down from the noisier rung, and up to it. They are the ratios that
// [tempering.Ensemble.SweepRatios] takes, and only have a meaning for the pairs of the scan.
func works(r Result, ladders int) (down, up []float64) {
	pairs := len(r.V) - ladders
	down, up = make([]float64, pairs), make([]float64, pairs)
	for at := range pairs {
		down[at], up[at] = r.Below[at]+r.Above[at+ladders], r.Below[at+ladders]+r.Above[at]
	}
	return down, up
}

// sweepNoise decides the swaps of a scan, and applies them.
func (t *TemperedChains) sweepNoise(scan uint64, r Result) (tempering.Swept, error) {
	down, up := works(r, t.Chains())
	swept, err := t.ensemble.SweepRatios(scan, nil, down, up)
	if err != nil || t.replays {
		return swept, err
	}
	return swept, t.group.settle(scan, swept.Perm)
}

// previewEvery is the number of steps of score matching after which the waiting chains are drawn again, so that pictures show the model.
const previewEvery = 100

// endMatching ends a step of score matching. After the last one the chains start.
func (t *Trainer) endMatching(report Report) (Report, error) {
	if t.step%previewEvery != 0 && t.cfg.Spec.matching(t.step) {
		return report, nil
	}
	return report, t.descend(context.Background()) // a step is not interrupted, so that it can be saved
}

// descend starts the chains of every rung by one descent from the reference. Every process computes all of them, which takes as long as a scan.
func (t *TemperedChains) descend(ctx context.Context) error {
	g := t.group
	first := g.shards[slices.Index(g.held, true)]
	levels, err := first.Noise().DescendContext(ctx, uint64(t.step), t.cfg.Spec.Shard, t.cfg.Spec.sigmas(t.betas()), t.Chains())
	if err != nil {
		return err
	}
	rows := slices.Concat(levels...)
	if !t.cfg.Spec.matching(t.step) { // Until then the states are only for pictures of the model.
		if err := t.placeFirstStates(rows, t.Chains()); err != nil {
			return err
		}
	}
	live := scatter(g.at, g.held, rows, t.Dim())
	for i, s := range g.heldShards() {
		s.Load(live[i], nil)
	}
	return nil
}

// triedWork returns the work of the pairs that a scan has tried, as [ladder.Scan] has it.
func triedWork(scan uint64, r Result, ladders int) [][]float64 {
	down, up := works(r, ladders)
	for at := range down {
		down[at], up[at] = weighable(down[at]), weighable(-up[at])
	}
	pairs := len(down) / ladders
	work := make([][]float64, 2*pairs)
	for i := range tempering.Pairs(pairs+1, scan) {
		work[2*i], work[2*i+1] = down[i*ladders:][:ladders], up[i*ladders:][:ladders]
	}
	return work
}

// weighable gives a proposal whose energy is not a number the weight zero, as the swap does.
func weighable(logWeight float64) float64 {
	if math.IsNaN(logWeight) {
		return math.Inf(-1)
	}
	return logWeight
}

// minScansForHalves is the number of scans below which the halves of a round are not compared.
const minScansForHalves = 100

// compareHalves compares the halves of a measuring round, in the statistics of the target chains and in log Z.
func (open *openRound) compareHalves() *tempering.Halves {
	if open.adapts || open.Scans < minScansForHalves || open.Statistics.Scans() < 2 {
		return nil
	}
	first, second := open.Halves()
	means := func(half *ladder.Recorder, statistic int) []float64 { // by ladder
		return rungMeans(slices.Concat(half.Statistics.Values[statistic]...), half.Ladders())
	}
	halves := map[string][2][]float64{}
	for i, name := range open.Names {
		halves[name] = [2][]float64{means(first, i), means(second, i)}
	}
	if z := [2][]float64{logZByLadder(first), logZByLadder(second)}; z[0] != nil && z[1] != nil {
		halves["log Z"] = z
	}
	return tempering.CompareHalves(halves)
}

// logZByLadder returns the jackknife's pseudo-values of log Z, [B]; nil if it is not known.
func logZByLadder(r *ladder.Recorder) (values []float64) {
	z, _ := r.LogZ(nil) // After an error it has no ladders.
	for _, without := range z.Without {
		values = append(values, z.Bridge+float64(len(z.Without)-1)*(z.Bridge-without))
	}
	return values
}

// DescentRows is the number of states in a batch of [DescendBatch].
const DescentRows = 256

// DescendBatch draws one batch of n states of a [models.Noisy] network, those from batch·DescentRows on, by denoising draws of the reference
// over the given number of levels, without tests, as a diffusion model does. They are not exact samples of its energy. Batches are independent
// of each other, and may share compiled programs.
func DescendBatch(ctx context.Context, b *backend.Backend, compiled *Programs, spec Spec, theta []float32, levels, n, batch int) ([]float32, error) {
	first := batch * DescentRows
	if spec.noisy() == nil || spec.Reference == nil || levels < 2 || first < 0 || first >= n {
		return nil, fmt.Errorf("engine: descend: %d states over %d levels, want some over at least 2, of a network with noise levels", n-first, levels)
	}
	betas := make([]float64, levels)
	for k := range betas {
		betas[k] = float64(k) / float64(levels-1)
	}
	weights := thetaTensor(theta)
	defer backend.Release(weights)
	chains := explore.New(programs.On(b, compiled), spec.explored(), &weights, spec.Seed, 0)
	defer chains.Close()
	all, err := chains.Noise().DescendContext(ctx, uint64(first*spec.dim()), 0, spec.sigmas(betas), min(n, DescentRows))
	if err != nil {
		return nil, err
	}
	return all[levels-1][:min(n-first, DescentRows)*spec.dim()], nil
}
