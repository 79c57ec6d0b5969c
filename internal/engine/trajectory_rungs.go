package engine

import (
	"context"
	"errors"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/engine/explore"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// How rungs are chosen from the models of a training.
const (
	firstScans    = 60  // scans under the first model before the states are compared
	scansPerModel = 12  // scans under each further one
	comparedDraws = 2   // states of a chain that are compared, from its last scans
	worstShare    = 4   // one state in so many counts for the acceptance of a swap: the worst ones
	refineRounds  = 6   // rounds that add rungs where swaps are rare
	refineScans   = 40  // scans of such a round
	minAcceptance = 0.3 // of swaps, below which a rung is added
)

// candidate is a distribution that may become a rung, with states of it.
type candidate struct {
	states []float32   // [comparedDraws·B·dim], the last scan at the end
	v      [][]float64 // V of every model there, [models][comparedDraws·B]
}

// ChooseRungs picks the rungs of a trajectory from models of a training, oldest first, up to the last of them; cfg.Models are not read. It goes
// through the models with a few scans each, and takes the path from the reference on which round trips cost least. maxRungs bounds the number of
// rungs. chosen are their numbers, and states where their chains ended, for Start. The count models need not be in memory together: it asks for each
// several times, and holds only those of the rungs at once.
func ChooseRungs(ctx context.Context, b *backend.Backend, cfg TrajectoryConfig, count int, model func(i int) []float32, maxRungs int) (chosen []int, states [][]float32, err error) {
	if count < 1 {
		return nil, nil, errors.New("engine: trajectory: no models, want at least 1")
	}
	all, err := annealThrough(ctx, b, cfg, count, model)
	if err != nil {
		return nil, nil, err
	}
	n := cfg.Spec.Chains * cfg.Spec.dim()
	for _, i := range cheapestPath(all, maxRungs) {
		x := all[i].states
		chosen, states = append(chosen, i-1), append(states, x[len(x)-n:])
	}
	return refinePath(ctx, b, cfg, model, chosen, states, maxRungs)
}

// annealThrough moves chains through the models, and returns the candidates: the reference, then the models in their order.
func annealThrough(ctx context.Context, b *backend.Backend, cfg TrajectoryConfig, count int, model func(i int) []float32) (all []candidate, err error) {
	cfg.Models, cfg.Start = [][]float32{model(0)}, nil
	t, err := NewTrajectory(b, cfg)
	if err != nil {
		return nil, err
	}
	defer t.Close()
	n, r, target := cfg.Spec.Chains, t.rungs[0], t.cfg.Spec.Sampler.TargetAccept()
	var reference candidate
	for range comparedDraws {
		x, _, err := t.draw(t.scan)
		if err != nil {
			return nil, err
		}
		reference.states = append(reference.states, x...)
		t.scan++
	}
	all = append(all, reference)
	x, factor, scans := t.x[1], 1.0, firstScans
	for m := range count {
		backend.Release(r.theta)
		r.theta = thetaTensor(model(m))
		var c candidate
		for i := range scans {
			if err := ctx.Err(); err != nil {
				return nil, err
			}
			size := float32(t.cfg.Spec.Sampler.StepSize.Start * factor)
			r.chains.SetRows(slices.Repeat([]float32{1}, n), slices.Repeat([]float32{size}, n))
			_, found, err := r.chains.Scan(t.scan, explore.Draw{Starts: x}, nil)
			if err != nil {
				return nil, err
			}
			if x, err = r.chains.Live(); err != nil {
				return nil, err
			}
			if i >= scans-comparedDraws {
				c.states = append(c.states, x...)
			}
			if target > 0 { // chains that lag behind their model would make two models look alike
				factor *= math.Exp(0.7 * (found.Accept[0] - target))
			}
			t.scan++
		}
		all, scans = append(all, c), scansPerModel
	}
	for m := range count {
		backend.Release(r.theta)
		r.theta = thetaTensor(model(m))
		for i := range all {
			v, err := r.chains.At(ctx, all[i].states, comparedDraws*n)
			if err != nil {
				return nil, err
			}
			all[i].v = append(all[i].v, v)
		}
	}
	return all, nil
}

// swapAcceptance returns the acceptance rate of swaps between the candidates i and j, for the states that swap worst. The mean of all states
// would hide that those of one mode swap and those of another do not.
func swapAcceptance(all []candidate, i, j int) float64 {
	low, up := slices.Clone(all[i].v[j-1]), slices.Clone(all[j].v[j-1]) // log π̃_j − log π̃_i
	if i > 0 {
		low, up = minus(low, all[i].v[i-1]), minus(up, all[j].v[i-1])
	}
	return min(worstCaseAcceptance(low, up), worstCaseAcceptance(negated(up), negated(low)))
}

// worstCaseAcceptance returns the mean of min(1, exp(from − to)) over all of to, and over the smallest quarter of from.
func worstCaseAcceptance(from, to []float64) float64 {
	from = slices.Clone(from)
	slices.Sort(from)
	sum, k := 0.0, max(1, len(from)/worstShare)
	for _, x := range from[:k] {
		for _, y := range to {
			if delta := x - y; !math.IsNaN(delta) {
				sum += math.Exp(min(0, delta))
			}
		}
	}
	return sum / float64(k*len(to))
}

// cheapestPath returns the path from the first candidate to the last on which round trips cost least, without the first. With s pairs of neighbours
// a trip takes 1 + Σ (1−α)/α scans, up to a factor, of as many rungs.
func cheapestPath(all []candidate, maxRungs int) (path []int) {
	k := len(all)
	odds := make([][]float64, k)
	for j := 1; j < k; j++ {
		odds[j] = make([]float64, j)
		for i := range j {
			acceptance := swapAcceptance(all, i, j)
			odds[j][i] = (1 - acceptance) / max(acceptance, 1e-6)
		}
	}
	type end struct {
		odds float64
		from int
	}
	ends := [][]end{make([]end, k)}
	for j := 1; j < k; j++ {
		ends[0][j].odds = math.Inf(1)
	}
	minCost, length := math.Inf(1), 1
	for s := 1; s <= maxRungs; s++ {
		next := make([]end, k)
		for j := range next {
			next[j].odds = math.Inf(1)
			for i := range j {
				if sum := ends[s-1][i].odds + odds[j][i]; sum < next[j].odds {
					next[j] = end{sum, i}
				}
			}
		}
		ends = append(ends, next)
		if cost := float64(s) * (1 + next[k-1].odds); cost < minCost {
			minCost, length = cost, s
		}
	}
	for at, s := k-1, length; s > 0; s-- {
		path = append(path, at)
		at = ends[s][at].from
	}
	slices.Reverse(path)
	return path
}

// refinePath puts further models between rungs that rarely swap in a short round.
func refinePath(ctx context.Context, b *backend.Backend, cfg TrajectoryConfig, model func(i int) []float32, chosen []int, states [][]float32, maxRungs int) ([]int, [][]float32, error) {
	for range refineRounds {
		cfg.Models, cfg.Start = nil, states
		for _, i := range chosen {
			cfg.Models = append(cfg.Models, model(i))
		}
		t, err := NewTrajectory(b, cfg)
		if err != nil {
			return nil, nil, err
		}
		err = t.Adapt(ctx, refineScans)
		var r *tempering.Round
		if err == nil {
			r, err = t.Measure(ctx, RoundOptions{Scans: refineScans})
		}
		states = t.States()
		t.Close()
		if err != nil {
			return nil, nil, err
		}
		before, next, then := -1, []int{}, [][]float32{}
		for k, i := range chosen {
			if between := (before + i) / 2; 1-r.Rejections[k] < minAcceptance && between > before && between < i && len(chosen)+len(next)-k < maxRungs {
				next, then = append(next, between), append(then, states[k])
			}
			next, then, before = append(next, i), append(then, states[k]), i
		}
		if len(next) == len(chosen) {
			break
		}
		chosen, states = next, then
	}
	return chosen, states, nil
}

func negated(v []float64) []float64 { return floats.ScaleTo(make([]float64, len(v)), -1, v) }
