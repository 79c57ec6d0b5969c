package posterior

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
)

const (
	maxParticles   = 256
	annealedStates = 8 * maxParticles
	maxStages      = 150
	stageMoves     = 2
	wideSteps      = 4 // leapfrog steps of a move away from the fitted reference, at most
)

// wideReference returns the prior, or a distribution that covers the origin and all places several times over.
func (r *run) wideReference() *mixture {
	if r.prior != nil {
		return r.prior
	}
	dim := r.dim()
	mean, std := make([]float64, dim), make([]float64, dim)
	minLogMass := r.logMass() + math.Log(noMass)
	for j, b := range r.bounds {
		lo, hi := -3*r.Scale, 3*r.Scale
		if !b.free() {
			lo, hi = -1.7, 1.7 // like the uniform distribution between two bounds
		}
		for _, p := range r.places {
			if reach := 2 * p.shape.std(j); p.logMass > minLogMass && p.effective > minEffective {
				lo, hi = min(lo, 1.5*p.y[j]-reach), max(hi, 1.5*p.y[j]+reach)
			} else if p == r.places[0] { // it may be the end of a funnel's neck, far from the mass
				lo, hi = min(lo, p.y[j]), max(hi, p.y[j])
			}
		}
		mean[j], std[j] = (lo+hi)/2, (hi-lo)/2
	}
	return newMixture([]*component{newComponent(mean, diagonalOf(std), nearlyNormal(dim))}, []float64{1})
}

// stage is a temperature that the particles have passed.
type stage struct {
	kernel
	states []point
}

// anneal takes particles from the wide reference to the target by sequential Monte Carlo (Del Moral, Doucet and Jasra 2006). It finds
// mass that no descent points to: a plateau, the mouth of a funnel, the slab around a spike. Its stages become the rungs of the wide
// ladder. states are those at the target; nil if it did not get there.
func (r *run) anneal(wide *mixture) (stages []stage, states []point) {
	const maxTries, minParticles = 16, 8 // the support may be a small part of the wide reference
	particles, k := maxParticles, &kernel{q: wide, step: 0.5, path: fullPath, maxSteps: wideSteps}
	if r.movesByValues() {
		particles, k.step = max(blackBoxParticles, 8*min(r.dim(), blockRows)), 0.7
	} else if r.largeUnimodal() {
		particles /= 4
	}
	var chains []*chain
	for tries := 0; len(chains) < particles && tries < maxTries && !r.late(annealTime); tries++ {
		ys := make([][]float64, 2*particles)
		for i := range ys {
			ys[i] = wide.draw(r.z)
		}
		for _, p := range insideOnly(r.statesAt(ys)) {
			chains = append(chains, &chain{point: p, logQ: wide.logDensity(p.y)})
		}
	}
	for k.beta < 1 {
		if len(chains) < minParticles || len(stages) == maxStages || r.late(annealTime) {
			r.cutShort = r.cutShort || r.late(annealTime)
			return stages, nil
		}
		was := chains
		beta, shares := nextBeta(was, k.beta)
		k.beta, chains, states = beta, nil, nil
		for _, from := range importance.Systematic(shares, particles, r.z.Float64()) {
			chains = append(chains, &chain{point: was[from].point, kernel: k})
		}
		for range r.fitKernel(k, chains) {
			r.move(chains, r.z.Uint64())
			k.tune(1)
			states = append(states, pointsOf(chains)...)
		}
		stages = append(stages, stage{*k, pointsOf(chains)})
	}
	return stages, states[max(0, len(states)-annealedStates):]
}

// fitKernel fits a kernel to the particles of a stage, and returns the number of their moves. Those at the target make more, for their states.
func (r *run) fitKernel(k *kernel, chains []*chain) (moves int) {
	const proposalDegrees = 8
	if !r.movesByValues() {
		k.metric = metricOf(chains)
		return stageMoves + int(k.beta)*annealedStates/len(chains)
	}
	k.proposal = fitTo(pointsOf(chains), around(pointsOf(chains), proposalDegrees), 2, r.z)
	return min(max(int(math.Round(1/(k.step*k.step))), stageMoves), stageMoves+r.dim()/4) * (1 + int(k.beta))
}

// statesAt evaluates positions at which chains start, which need their gradients only for trajectories.
func (r *run) statesAt(ys [][]float64) []point { return r.checked(r.evaluated(ys, !r.movesByValues())) }

func pointsOf(chains []*chain) []point {
	out := make([]point, len(chains))
	for i, c := range chains {
		out[i] = c.point
	}
	return out
}

// nextBeta returns the largest β up to 1 at which half of the particles are effective, with their weights.
func nextBeta(chains []*chain, beta float64) (float64, []float64) {
	logs := make([]float64, len(chains))
	weights := func(by float64) ([]float64, bool) {
		for i, c := range chains {
			logs[i] = by * c.v()
		}
		w := importance.Normalise(logs)
		return w.Shares, w.ESS >= float64(len(chains))/2
	}
	if shares, enough := weights(1 - beta); enough {
		return 1, shares
	}
	lo, hi := math.Log(max(1e-6*beta, 1e-300)), math.Log(1-beta)
	for range 24 {
		if _, enough := weights(math.Exp((lo + hi) / 2)); enough {
			lo = (lo + hi) / 2
		} else {
			hi = (lo + hi) / 2
		}
	}
	shares, _ := weights(math.Exp(hi))
	return min(1, beta+math.Exp(hi)), shares
}

// metricOf returns the factor of the inverse mean curvature of the chains' density, which is the second moment of its gradient. Unlike the
// covariance, it does not grow with the distance between modes; that only stands in where the density is flat. Large gradients are shortened.
func metricOf(chains []*chain) triangle {
	dim, n := len(chains[0].y), float64(len(chains))
	spread := around(pointsOf(chains), 1)
	forces, lengths := make([][]float64, len(chains)), make([]float64, len(chains))
	for i, c := range chains {
		forces[i] = floats.ScaleTo(make([]float64, dim), -c.beta, c.gradient)
		c.q.logDensity(c.y)
		c.q.addGradient(forces[i], 1-c.beta)
		for j, v := range forces[i] {
			lengths[i] = math.Hypot(lengths[i], v*spread.std(j))
		}
	}
	maxLength := slices.Sorted(slices.Values(lengths))[len(lengths)*3/4]
	curvature := newTriangle(dim, 4*dim <= len(chains))
	for i, f := range forces {
		if lengths[i] > 0 && stats.IsFinite(lengths[i]) {
			floats.Scale(min(1, maxLength/lengths[i]), f)
			curvature.addOuter(1/n, f)
		}
	}
	for j, row := range curvature {
		row[len(row)-1] += 0.3 / math.Pow(spread.std(j), 2)
	}
	if factor := curvature.inverseFactor(); factor != nil {
		return factor
	}
	return spread.factor
}
