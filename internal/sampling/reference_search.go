package sampling

import (
	"context"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Settings for the search of a reference.
const (
	searchPaths   = 16  // number of parallel descents
	searchRounds  = 150 // largest number of evaluations per descent
	searchMemory  = 8   // number of past steps used for the quasi-Newton direction
	searchDraws   = 8   // number of draws from every candidate
	mostTried     = 24  // largest number of candidates per descent
	searchWidened = 1.5 // factor for the width of the result, since a narrow reference misses tails while a wide one costs little
)

// searchReference finds a Gaussian with independent coordinates near an unknown distribution exp(−E): a short form of Pathfinder (Zhang,
// Carpenter, Gelman and Vehtari, JMLR 2022). Quasi-Newton descents from draws of N(0, std²) pass through the region with the mass of the
// distribution on their way to the modes. Each step proposes a Gaussian, and each descent keeps the one with the lowest Kullback–Leibler
// divergence from the distribution. The results of all descents are combined in proportion to their mass. If no start has a finite
// energy it is N(0, std²).
func searchReference(ctx context.Context, b *backend.Backend, e models.Energy, theta []float32, std float64, seed uint64) (models.Gaussian, error) {
	dim := e.Dim()
	wide := models.Gaussian{Mean: make([]float64, dim), Std: slices.Repeat([]float64{std}, dim)}
	at, err := engine.NewEvaluator(b, e, theta, searchPaths)
	if err != nil {
		return wide, err
	}
	defer at.Close()
	paths := make([]*descent, searchPaths)
	for i := range paths {
		paths[i] = newDescent(dim)
		z := rng.New(seed, rng.InitChains, 1<<32, uint32(i))
		for j := range paths[i].trial {
			paths[i].trial[j] = std * z.Normal()
		}
	}
	if err := descend(ctx, at, paths); err != nil {
		return wide, err
	}
	return bestGaussian(ctx, at, paths, wide, seed)
}

// descend runs descents in parallel until they end, or for searchRounds evaluations.
func descend(ctx context.Context, at *engine.Evaluator, paths []*descent) error {
	dim := len(paths[0].trial)
	x := make([]float64, len(paths)*dim)
	for range searchRounds {
		going := false
		for i, p := range paths {
			copy(x[i*dim:], p.trial)
			going = going || !p.done
		}
		if !going {
			break
		}
		energy, gradient, err := at.At(ctx, x)
		if err != nil {
			return err
		}
		for i, p := range paths {
			p.take(energy[i], gradient[i*dim:(i+1)*dim])
		}
	}
	return nil
}

// descent is a minimisation by L-BFGS with halved steps (Nocedal and Wright, Numerical Optimization, 2006, chapter 7).
type descent struct {
	x, gradient []float64 // at the last accepted point
	energy      float64
	trial       []float64
	direction   []float64
	step        float64
	slope       float64
	s, y        [][]float64 // steps, and the changes of the gradient
	scale       []float64   // diagonal of the inverse Hessian
	done        bool
	tried       []models.Gaussian // candidates, one for each accepted point
}

func newDescent(dim int) *descent {
	return &descent{trial: make([]float64, dim), energy: math.Inf(1), scale: slices.Repeat([]float64{1}, dim)}
}

func finiteAll(v []float64) bool {
	return !slices.ContainsFunc(v, func(x float64) bool { return math.IsNaN(x) || math.IsInf(x, 0) })
}

func dot(a, b []float64) (sum float64) {
	for i, v := range a {
		sum += v * b[i]
	}
	return sum
}

// take processes the energy and the gradient at the trial point.
func (d *descent) take(energy float64, gradient []float64) {
	const least = 1e-12 // smallest step
	fine := !math.IsNaN(energy) && !math.IsInf(energy, 0) && finiteAll(gradient)
	switch {
	case d.done:
		return
	case d.x == nil && !fine: // move closer to the centre, where the energy may be finite
		for i := range d.trial {
			d.trial[i] *= 0.8
		}
		return
	case d.x != nil && !(fine && energy <= d.energy+1e-4*d.step*d.slope):
		if d.step /= 2; !fine {
			d.step /= 4
		}
		if d.step < least {
			d.done = true
			return
		}
		d.propose()
		return
	}
	if d.x != nil {
		d.learn(gradient)
		d.done = d.energy-energy < 1e-10*(1+math.Abs(energy))
	}
	d.x, d.gradient, d.energy = slices.Clone(d.trial), slices.Clone(gradient), energy
	q := models.Gaussian{Mean: slices.Clone(d.x), Std: make([]float64, len(d.x))}
	for i, v := range d.scale {
		q.Std[i] = math.Sqrt(v)
	}
	if len(d.s) > 0 {
		d.tried = append(d.tried, q)
	}
	d.aim()
}

// learn stores an accepted step, and updates the diagonal of the inverse Hessian (Gilbert and Lemaréchal 1989).
func (d *descent) learn(gradient []float64) {
	s, y := make([]float64, len(d.x)), make([]float64, len(d.x))
	for i := range s {
		s[i], y[i] = d.trial[i]-d.x[i], gradient[i]-d.gradient[i]
	}
	sy := dot(s, y)
	if !(sy > 1e-12*dot(y, y)) {
		return // the curvature is negative here
	}
	if d.s, d.y = append(d.s, s), append(d.y, y); len(d.s) > searchMemory {
		d.s, d.y = d.s[1:], d.y[1:]
	}
	if len(d.s) == 1 {
		for i := range d.scale {
			d.scale[i] = sy / dot(y, y)
		}
	}
	yay, sbs := 0.0, 0.0
	for i, a := range d.scale {
		yay += a * y[i] * y[i]
		sbs += s[i] * s[i] / a
	}
	for i, a := range d.scale {
		if next := 1 / (yay/(sy*a) + y[i]*y[i]/sy - yay*s[i]*s[i]/(a*a*sy*sbs)); next > 0 && !math.IsInf(next, 1) {
			d.scale[i] = next
		}
	}
}

// aim computes the next direction with the two-loop recursion of L-BFGS.
func (d *descent) aim() {
	r := slices.Clone(d.gradient)
	a := make([]float64, len(d.s))
	for k := range slices.Backward(d.s) {
		a[k] = dot(d.s[k], r) / dot(d.s[k], d.y[k])
		for i := range r {
			r[i] -= a[k] * d.y[k][i]
		}
	}
	for i := range r {
		r[i] *= d.scale[i]
	}
	for k := range d.s {
		beta := dot(d.y[k], r) / dot(d.s[k], d.y[k])
		for i := range r {
			r[i] += d.s[k][i] * (a[k] - beta)
		}
	}
	for i := range r {
		r[i] = -r[i]
	}
	d.direction, d.slope, d.step = r, dot(r, d.gradient), 1
	if !(d.slope < 0) {
		if d.s == nil {
			d.done = true // at a minimum
			return
		}
		d.s, d.y = nil, nil
		d.aim()
		return
	}
	if length := math.Sqrt(dot(r, r)); len(d.s) == 0 && length > 1 { // the first step has no information about the length, so limit it
		d.step = 1 / length
	}
	d.propose()
}

func (d *descent) propose() {
	for i := range d.trial {
		d.trial[i] = d.x[i] + d.step*d.direction[i]
	}
}

// bestGaussian selects among the candidates by the evidence lower bound, the mean of −E under q plus the entropy of q.
func bestGaussian(ctx context.Context, at *engine.Evaluator, paths []*descent, wide models.Gaussian, seed uint64) (models.Gaussian, error) {
	dim := len(wide.Mean)
	var all []models.Gaussian
	var of []int // index of the descent
	for i, p := range paths {
		every := 1 + len(p.tried)/mostTried
		for k := len(p.tried) - 1; k >= 0; k -= every {
			all, of = append(all, p.tried[k]), append(of, i)
		}
	}
	all, of = append(all, wide), append(of, len(paths))
	x := make([]float64, 0, len(all)*searchDraws*dim)
	for i, q := range all {
		z := rng.New(seed, rng.InitChains, 1<<33, uint32(i))
		for range searchDraws {
			for j := range dim {
				x = append(x, q.Mean[j]+q.Std[j]*z.Normal())
			}
		}
	}
	energy, _, err := at.At(ctx, x)
	if err != nil {
		return wide, err
	}
	best := slices.Repeat([]float64{math.Inf(-1)}, len(paths)+1)
	chosen := make([]int, len(best))
	for i, q := range all {
		bound := 0.0
		for _, v := range energy[i*searchDraws : (i+1)*searchDraws] {
			if math.IsNaN(v) {
				v = math.Inf(1)
			}
			bound -= v / searchDraws
		}
		for _, s := range q.Std {
			bound += math.Log(s)
		}
		if bound > best[of[i]] {
			best[of[i]], chosen[of[i]] = bound, i
		}
	}
	top := slices.Max(best)
	if math.IsInf(top, 0) {
		return wide, nil
	}
	out, total := models.Gaussian{Mean: make([]float64, dim), Std: make([]float64, dim)}, 0.0
	weights := make([]float64, len(best))
	for i, v := range best {
		weights[i] = math.Exp(v - top)
		total += weights[i]
	}
	for i, w := range weights {
		for j := range dim {
			out.Mean[j] += w / total * all[chosen[i]].Mean[j]
		}
	}
	for j := range dim {
		variance := 0.0
		for i, w := range weights {
			q := all[chosen[i]]
			variance += w / total * (q.Std[j]*q.Std[j] + (q.Mean[j]-out.Mean[j])*(q.Mean[j]-out.Mean[j]))
		}
		out.Std[j] = searchWidened * math.Sqrt(variance)
	}
	if out.Validate() != nil {
		return wide, nil
	}
	return out, nil
}
