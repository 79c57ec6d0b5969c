package engine

import (
	"context"
	"errors"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/explore"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// How rungs are chosen from the models of a training.
const (
	firstScans = 60 // chains make under the first model, and
	walkScans  = 12 // under each further one, before their states are compared
	looks      = 2  // states of a chain that are compared, from the last scans
	slowest    = 4  // one state in so many may pass with difficulty, and these are counted
	fitRounds  = 6  // in which rungs are added where states hardly pass
	fitScans   = 40 // of each
	fewestPass = 0.3
)

// candidate is a distribution that may become a rung, with states of it.
type candidate struct {
	states []float32   // [looks·B·dim], the last scan at the end
	v      [][]float64 // V of every model there, [models][looks·B]
}

// ChooseRungs picks the rungs of a trajectory from models of a training, oldest first, up to the last of them; cfg.Models are not read. It goes
// through the models with a few scans each, and takes the path from the reference on which round trips cost least. most bounds the number of
// rungs. chosen are their numbers, and states where their chains ended, for Start.
func ChooseRungs(ctx context.Context, b *backend.Backend, cfg TrajectoryConfig, models [][]float32, most int) (chosen []int, states [][]float32, err error) {
	return ChooseRungsFunc(ctx, b, cfg, len(models), func(i int) []float32 { return models[i] }, most)
}

// ChooseRungsFunc is [ChooseRungs] for count models that need not be in memory together: it asks for each several times, and holds only
// those of the rungs at once.
func ChooseRungsFunc(ctx context.Context, b *backend.Backend, cfg TrajectoryConfig, count int, model func(i int) []float32, most int) (chosen []int, states [][]float32, err error) {
	if count < 1 {
		return nil, nil, errors.New("engine: trajectory: no models, want at least 1")
	}
	all, err := walked(ctx, b, cfg, count, model)
	if err != nil {
		return nil, nil, err
	}
	n := cfg.Spec.Chains * cfg.Spec.dim()
	for _, i := range cheapest(all, most) {
		x := all[i].states
		chosen, states = append(chosen, i-1), append(states, x[len(x)-n:])
	}
	return fitted(ctx, b, cfg, model, chosen, states, most)
}

// walked are the candidates: the reference, then the models in their order.
func walked(ctx context.Context, b *backend.Backend, cfg TrajectoryConfig, count int, model func(i int) []float32) (all []candidate, err error) {
	cfg.Models, cfg.Start = [][]float32{model(0)}, nil
	t, err := NewTrajectory(b, cfg)
	if err != nil {
		return nil, err
	}
	defer t.Close()
	n, r, target := cfg.Spec.Chains, t.rungs[0], t.cfg.Spec.Sampler.TargetAccept()
	var reference candidate
	for range looks {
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
			if i >= scans-looks {
				c.states = append(c.states, x...)
			}
			if target > 0 { // chains that lag behind their model would make two models look alike
				factor *= math.Exp(0.7 * (found.Accept[0] - target))
			}
			t.scan++
		}
		all, scans = append(all, c), walkScans
	}
	for m := range count {
		backend.Release(r.theta)
		r.theta = thetaTensor(model(m))
		for i := range all {
			v, err := r.chains.At(ctx, all[i].states, looks*n)
			if err != nil {
				return nil, err
			}
			all[i].v = append(all[i].v, v)
		}
	}
	return all, nil
}

// passing is the probability that a state of candidate i or j leaves for the other, for those that do so with most difficulty: the mean of all
// would hide that states of one mode pass and those of another stay.
func passing(all []candidate, i, j int) float64 {
	low, up := slices.Clone(all[i].v[j-1]), slices.Clone(all[j].v[j-1]) // log π̃_j − log π̃_i
	if i > 0 {
		low, up = minus(low, all[i].v[i-1]), minus(up, all[j].v[i-1])
	}
	return min(leaving(low, up), leaving(negated(up), negated(low)))
}

// leaving is the mean of min(1, exp(from − to)) over all of to, and over those of from that have the least.
func leaving(from, to []float64) float64 {
	from = slices.Clone(from)
	slices.Sort(from)
	sum, k := 0.0, max(1, len(from)/slowest)
	for _, x := range from[:k] {
		for _, y := range to {
			if delta := x - y; !math.IsNaN(delta) {
				sum += math.Exp(min(0, delta))
			}
		}
	}
	return sum / float64(k*len(to))
}

// cheapest is the path from the first candidate to the last on which round trips cost least, without the first. With s pairs of neighbours
// a trip takes 1 + Σ (1−α)/α scans, up to a factor, of as many rungs.
func cheapest(all []candidate, most int) (path []int) {
	k := len(all)
	odds := make([][]float64, k)
	for j := 1; j < k; j++ {
		odds[j] = make([]float64, j)
		for i := range j {
			pass := passing(all, i, j)
			odds[j][i] = (1 - pass) / max(pass, 1e-6)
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
	least, length := math.Inf(1), 1
	for s := 1; s <= most; s++ {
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
		if cost := float64(s) * (1 + next[k-1].odds); cost < least {
			least, length = cost, s
		}
	}
	for at, s := k-1, length; s > 0; s-- {
		path = append(path, at)
		at = ends[s][at].from
	}
	slices.Reverse(path)
	return path
}

// fitted puts further models between those whose states hardly pass to one another, as a few scans show.
func fitted(ctx context.Context, b *backend.Backend, cfg TrajectoryConfig, model func(i int) []float32, chosen []int, states [][]float32, most int) ([]int, [][]float32, error) {
	for range fitRounds {
		cfg.Models, cfg.Start = nil, states
		for _, i := range chosen {
			cfg.Models = append(cfg.Models, model(i))
		}
		t, err := NewTrajectory(b, cfg)
		if err != nil {
			return nil, nil, err
		}
		err = t.Adapt(ctx, fitScans)
		var r *tempering.Round
		if err == nil {
			r, err = t.Measure(ctx, RoundOptions{Scans: fitScans})
		}
		states = t.States()
		t.Close()
		if err != nil {
			return nil, nil, err
		}
		before, next, then := -1, []int{}, [][]float32{}
		for k, i := range chosen {
			if between := (before + i) / 2; 1-r.Rejections[k] < fewestPass && between > before && between < i && len(chosen)+len(next)-k < most {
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
