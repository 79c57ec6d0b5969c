package contexts

import (
	"context"
	"math"
	"slices"
	"sync"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file answers from the distribution functions of the mixture that is a model's base, which are known exactly.

// normalReach is the number of standard deviations beyond which a component has no mass.
const normalReach, levelsOfUnit = 5.5, 256

// normalLevels has the standard normal distribution function from −normalReach to normalReach. Between its entries a line is right to 5e-7,
// and in the tails to 1e-4 of the value, in a tenth of the time of [math.Erfc].
type normalLevels [2*normalReach*levelsOfUnit + 1]float64

var normalTable = sync.OnceValue(func() *normalLevels {
	var levels normalLevels
	for k := range levels {
		levels[k] = distuv.UnitNormal.CDF(float64(k)/levelsOfUnit - normalReach)
	}
	return &levels
})

// at returns the distribution function at t.
func (l *normalLevels) at(t float64) float64 {
	place := (t + normalReach) * levelsOfUnit
	switch {
	case place >= float64(len(l)-1):
		return 1
	case !(place > 0):
		return 0
	}
	k := int(place)
	return l[k] + (l[k+1]-l[k])*(place-float64(k))
}

// marginalsOf returns the distribution of each coordinate of a mixture. Knots are added until no interval has much of the mass, or of
// the tail in which it is.
func marginalsOf(q *mdn.Mixture, dim int) []marginal {
	const (
		minWeight                   = 1e-6
		maxMass, tailShare, minMass = 1.0 / 64, 0.25, 3e-5
		maxHalvings                 = 40
	)
	type component struct{ weight, mean, std, precision float64 }
	components, total := make([][]component, dim), 0.0
	for k := range q.Components() {
		if weight, mean, std, _ := q.Component(k); weight >= minWeight {
			total += weight
			for j := range dim {
				components[j] = append(components[j], component{weight, mean[j], std[j], 1 / std[j]})
			}
		}
	}
	marginals, normal := make([]marginal, dim), normalTable()
	for j, of := range components {
		m, lo, hi := &marginals[j], math.Inf(1), math.Inf(-1)
		for _, c := range of {
			lo, hi, m.mean = min(lo, c.mean-normalReach*c.std), max(hi, c.mean+normalReach*c.std), m.mean+c.weight*c.mean/total
		}
		for _, c := range of {
			m.std += c.weight * (c.std*c.std + (c.mean-m.mean)*(c.mean-m.mean)) / total
		}
		m.std, m.knots, m.levels = math.Sqrt(m.std), []float64{lo}, []float64{0}
		var extend func(to, level float64, halvings int)
		extend = func(to, level float64, halvings int) {
			from, below := m.knots[len(m.knots)-1], m.levels[len(m.levels)-1]
			if halvings == maxHalvings || !(level-below > max(minMass, min(maxMass, tailShare*min(level, 1-below)))) {
				m.knots, m.levels = append(m.knots, to), append(m.levels, max(level, below))
				return
			}
			middle, sum := (from+to)/2, 0.0
			for _, c := range of {
				sum += c.weight * normal.at((middle-c.mean)*c.precision)
			}
			extend(middle, sum/total, halvings+1)
			extend(to, level, halvings+1)
		}
		extend(hi, 1, 0)
	}
	return marginals
}

// answerByMixture answers contexts of a model that is only its mixture.
func (p *problem) answerByMixture(ctx context.Context, contexts []int) error {
	for _, i := range contexts {
		if err := ctx.Err(); err != nil {
			return err
		}
		r := Result{Method: ByMixture, ESS: math.Inf(1)}
		if p.needsShape() {
			p.describeMixture(&r, i)
		}
		p.results[i] = r
		p.advance(1)
	}
	return nil
}

// describeMixture sets what is asked about the mixture of context i.
func (p *problem) describeMixture(r *Result, i int) {
	q := p.Mixture.At(p.context(i))
	if !stats.AllFinite([]float64{q.LogDensity(p.Spread.Mean)}) {
		*r = p.failed(ByMixture, "its energy is not finite")
		return
	}
	if p.Moments || p.Levels != nil || p.Points != nil || p.Mode {
		marginals := marginalsOf(q, p.Dim)
		switch p.describe(r, i, marginals); {
		case !p.Mode || r.Mode != nil:
		case p.Dim == 1:
			r.Mode = p.densest(marginals[0])
		default:
			r.Starts = highestPeaks(q, maxStarts/2)
		}
	}
	stream := rng.New(p.Seed, rng.Sample, uint64(i), gridStream)
	for k := range p.Samples {
		r.Samples = append(r.Samples, make([]float64, p.Dim)...)
		q.Draw(stream.Float64, stream.Normal, r.Samples[k*p.Dim:])
	}
}

// middles returns the middle of each interval between two knots.
func (m marginal) middles() []float64 {
	out := floats.AddTo(make([]float64, len(m.knots)-1), m.knots[1:], m.knots[:len(m.knots)-1])
	floats.Scale(0.5, out)
	return out
}

// densest returns the state at which the density of the one column is highest, [1]: the top of the parabola through the logarithms of the
// densest interval and its neighbours. That is right to a hundredth of a standard deviation, and needs no program for a descent.
func (p *problem) densest(m marginal) []float64 {
	middles := m.middles()
	logs := make([]float64, len(middles))
	for k := range middles {
		logs[k] = math.Log((m.levels[k+1]-m.levels[k])/(m.knots[k+1]-m.knots[k])) + p.logJacobian(middles[k:], nil)
	}
	k := floats.MaxIdx(logs)
	if k == 0 || k == len(logs)-1 {
		return []float64{middles[k]}
	}
	left, right := middles[k]-middles[k-1], middles[k+1]-middles[k]
	rise, fall := (logs[k]-logs[k-1])/left, (logs[k]-logs[k+1])/right
	shift := (rise*right - fall*left) / (rise + fall) / 2
	if math.IsNaN(shift) { // the three are level, or a neighbour has no mass
		shift = 0
	}
	return []float64{middles[k] + shift}
}

// integrateOverMixture answers contexts of one coordinate: each interval of the mixture's marginal is weighted by the network at its middle.
// It returns the contexts in which the network varies too much for that.
func (p *problem) integrateOverMixture(ctx context.Context, contexts []int) (unresolved []int, err error) {
	const contextsAtOnce = 1024
	for some := range slices.Chunk(contexts, contextsAtOnce) {
		marginals, before := make([]marginal, len(some)), len(unresolved)
		var blocks []block
		for k, i := range some {
			marginals[k] = marginalsOf(p.Mixture.At(p.context(i)), 1)[0]
			blocks = append(blocks, p.blocksOf(p.context(i), marginals[k].middles())...)
		}
		energies, _, err := p.evaluateSpec(ctx, p.weighingSpec(), blocks, statesOfBlock, false)
		if err != nil {
			return nil, err
		}
		for k, i := range some {
			count := len(marginals[k].knots) - 1
			if !p.reweigh(i, marginals[k], energies[:count]) {
				unresolved = append(unresolved, i)
			}
			energies = energies[count:]
		}
		p.advance(len(some) - (len(unresolved) - before))
	}
	return unresolved, nil
}

// reweigh answers context i from the mixture's marginal, which it changes, and the network at the middles of its intervals. It returns false
// if these do not resolve the product.
func (p *problem) reweigh(i int, m marginal, network []float64) bool {
	const maxShare, maxTailShare, rounding = 0.08, 1e-3, 1e-5 // of the mass: in any interval, and in the outermost ones
	lowest, middles, masses := slices.Min(network), m.middles(), make([]float64, len(network))
	var sum, curved float64
	for k, f := range network {
		mass := m.levels[k+1] - m.levels[k]
		masses[k] = mass * math.Exp(lowest-f)
		if sum += masses[k]; k%2 == 1 && k+1 < len(network) { // what changes if every second value is interpolated
			between := interpolate([]float64{middles[k-1], middles[k+1]}, []float64{network[k-1], network[k+1]}, middles[k])
			curved += math.Abs(mass*math.Exp(lowest-between) - masses[k])
		}
	}
	r := Result{LogZ: math.Log(sum) - lowest, LogZError: curved/sum + rounding, Method: ByQuadrature, ESS: math.Inf(1)}
	if !(r.LogZError < 2*wantedError) || slices.Max(masses) > maxShare*sum || masses[0]+masses[len(masses)-1] > maxTailShare*sum {
		return false
	}
	var squares float64
	m.mean = floats.Dot(masses, middles) / sum
	for k, mass := range masses {
		m.levels[k+1] = m.levels[k] + mass/sum
		squares += mass / sum * (middles[k] - m.mean) * (middles[k] - m.mean)
	}
	m.std = math.Sqrt(squares)
	if p.describe(&r, i, []marginal{m}); p.Mode && r.Mode == nil {
		r.Mode = p.densest(m)
	}
	stream := rng.New(p.Seed, rng.Sample, uint64(i), gridStream)
	for range p.Samples {
		r.Samples = append(r.Samples, m.quantile(stream.Float64()))
	}
	p.results[i] = r
	return true
}
