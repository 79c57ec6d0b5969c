package posterior

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file fits mixtures of Student's distributions to states, by EM (Peel and McLachlan, Statistics and Computing 10, 2000). Package
// mixtures does not suit: its components are no narrower than a thousandth of the data, and it cannot continue from known modes.

const (
	maxFitted = 4096 // states of a fit, in few dimensions
	maxParts  = 48   // components up to which they are split
	splitOn   = 768  // states on which a split is tried
	minWeight = 1e-3 // of a state that counts for a component
)

// minStatesFor is the number of states below which a component keeps its parameters.
func minStatesFor(dim int) float64 { return float64(12 + 2*min(dim, fullUpTo)) }

// refitted returns the component that fits weighted points, starting from c; c itself if they are too few. Its correlations are shrunk
// towards those of c.
func (c *component) refitted(points []point, weights []float64) *component {
	dim, total := len(c.mean), floats.Sum(weights)
	if total < minStatesFor(dim) || c.proven && total < 20*minStatesFor(dim) {
		return c
	}
	z, pulls := make([]float64, dim), make([]float64, len(points))
	squares := c.distances(points, weights)
	for i := range points {
		if weights[i] > minWeight {
			pulls[i] = weights[i] * (c.degrees + float64(dim)) / (c.degrees + squares[i])
		}
	}
	pull, mean := floats.Sum(pulls), slices.Clone(c.mean)
	for i, p := range points {
		if pulls[i] > 0 {
			addScaled(mean, pulls[i]/pull, floats.SubTo(z, p.y, c.mean))
		}
	}
	scatter := scatterOf(points, mean, pulls) // divided by the pulls, which converges faster (Kent, Tyler and Vardi 1994)
	prior := float64(dim) / (float64(dim) + total)
	for j := range z {
		z[j] = math.Sqrt(scatter.diagonal(j)) / c.std(j)
	}
	for i, row := range scatter {
		for j := range len(row) - 1 {
			if row[j] *= 1 - prior; len(c.factor[i]) > 1 {
				row[j] += prior * z[i] * z[j] * dot(c.factor[j], c.factor[i][:j+1])
			}
		}
	}
	factor := scatter.cholesky()
	if factor == nil {
		return c
	}
	const kept = 20 // states that the old widths count like: those of chains repeat, and few of them would make a component collapse
	for j, row := range factor {
		floats.Scale(math.Pow(z[j], -kept/(kept+total)), row)
	}
	squares = newComponent(mean, factor, c.degrees).distances(points, weights)
	return newComponent(mean, factor, likeliestDegrees(c.degrees, dim, squares, weights))
}

// distances returns the squared distances of the points that count; 0 for the others.
func (c *component) distances(points []point, weights []float64) []float64 {
	dim, squares := len(c.mean), make([]float64, len(points))
	onAllCores(len(points), dim*dim, func(from, to int) {
		z := make([]float64, dim)
		for i := from; i < to; i++ {
			if weights[i] > minWeight {
				squares[i] = c.distance(points[i].y, z)
			}
		}
	})
	return squares
}

// scatterOf returns the weighted mean of the outer products of points around a mean. Threads share the rows, so every sum keeps its order.
func scatterOf(points []point, mean, weights []float64) triangle {
	dim, total := len(mean), floats.Sum(weights)
	scatter, threads := newTriangle(dim, dim <= fullUpTo), 1
	if !scatter.isDiagonal() {
		threads = coresFor(len(points) * dim * dim)
	}
	edge := func(thread int) int { return int(float64(dim) * math.Sqrt(float64(thread)/float64(threads))) } // of equal areas
	compute.Parallel(threads, func(thread int) {
		z, from, to := make([]float64, dim), edge(thread), edge(thread+1)
		for i, p := range points {
			if !(weights[i] > 0) {
				continue
			}
			floats.SubTo(z, p.y, mean)
			share := weights[i] / total
			for j := from; j < to; j++ {
				addScaled(scatter[j], share*z[j], scatter.part(j, z))
			}
		}
	})
	return scatter
}

// logDensities returns those of points. If of is not nil, it gets the responsibilities, [component][point].
func (m *mixture) logDensities(points []point, of [][]float64) []float64 {
	dim, logs := len(m.parts[0].mean), make([]float64, len(points))
	onAllCores(len(points), len(m.parts)*dim*dim, func(from, to int) {
		own := m.view()
		for i := from; i < to; i++ {
			logs[i] = own.logDensity(points[i].y)
			for k := range of {
				of[k][i] = own.shares[k]
			}
		}
	})
	return logs
}

// likeliestDegrees chooses among the current degrees of freedom, about a third of them, and three times as many.
func likeliestDegrees(now float64, dim int, squares, weights []float64) (best float64) {
	best, top := now, math.Inf(-1)
	for _, degrees := range []float64{now, max(1, math.Round(now/3)), min(3*now, nearlyNormal(dim))} {
		sum := floats.Sum(weights) * logNormaliser(degrees, dim)
		for i, w := range weights {
			if w > minWeight {
				sum -= w * (degrees + float64(dim)) / 2 * math.Log(1+squares[i]/degrees)
			}
		}
		if sum > top {
			best, top = degrees, sum
		}
	}
	return best
}

// responsibilities returns those of the components for points, [component][point], and the sum of the log densities.
func (m *mixture) responsibilities(points []point) (of [][]float64, likelihood float64) {
	for range m.parts {
		of = append(of, make([]float64, len(points)))
	}
	for _, log := range m.logDensities(points, of) {
		likelihood += log
	}
	return of, likelihood
}

// improved makes iterations of EM. A component without states stays, with a small weight.
func (m *mixture) improved(points []point, iterations int) *mixture {
	for range iterations {
		of, _ := m.responsibilities(points)
		parts, weights := make([]*component, len(of)), make([]float64, len(of))
		for k, c := range m.parts {
			parts[k], weights[k] = c.refitted(points, of[k]), floats.Sum(of[k])+1e-3
		}
		m = newMixture(parts, weights)
	}
	return m
}

// around returns a component with the mean and the standard deviations of points, without correlations.
func around(points []point, degrees float64) *component {
	dim := len(points[0].y)
	mean, std := slices.Clone(points[0].y), make([]float64, dim)
	for _, p := range points {
		addScaled(mean, 1/float64(len(points)), difference(p.y, points[0].y))
	}
	for j := range std {
		for _, p := range points {
			std[j] += (p.y[j] - mean[j]) * (p.y[j] - mean[j]) / float64(len(points))
		}
		std[j] = min(max(math.Sqrt(std[j]), 1e-13*math.Abs(mean[j]), 1e-150), 1e150)
	}
	return newComponent(mean, diagonalOf(std), degrees)
}

// split returns two components that fit points better than c does, by more than their parameters cost; nil if it finds none. It divides the
// points by their energy, as a funnel needs, along the most skewed coordinate, and between two distant ones.
func (c *component) split(points []point, z *rng.Stream) *mixture {
	dim, all := len(c.mean), float64(len(points))
	parameters := float64(dim*(dim+3)/2 + 2)
	if all < max(4*minStatesFor(dim), 3*parameters) || c.proven && all < 20*minStatesFor(dim) {
		return nil
	}
	points = rng.Evenly(points, 1, max(splitOn, 3*int(parameters)))
	whole := newMixture([]*component{c}, []float64{1}).improved(points, 1)
	_, best := whole.responsibilities(points)
	best += 1.5*parameters + 0.01*float64(len(points))
	from := points[z.IntN(len(points))].y
	to := highest(points, 1, func(p point) float64 { return floats.Distance(p.y, from, 2) })[0].y
	line, odd := difference(to, from), farthestFromNormal(points)
	var chosen *mixture
	for _, by := range []func(point) float64{
		func(p point) float64 { return p.energy },
		func(p point) float64 { return p.y[odd] },
		func(p point) float64 { return dot(line, p.y) },
	} {
		sorted := slices.SortedStableFunc(slices.Values(points), func(a, b point) int { return cmp.Compare(by(a), by(b)) })
		var halves []*component
		for _, half := range [][]point{sorted[:len(sorted)/2], sorted[len(sorted)/2:]} {
			halves = append(halves, whole.parts[0].refitted(half, slices.Repeat([]float64{1}, len(half))))
		}
		two := newMixture(halves, []float64{1, 1}).improved(points, 3)
		if _, likelihood := two.responsibilities(points); likelihood > best && floats.Min(two.weights)*float64(len(points)) >= minStatesFor(dim) {
			chosen, best = two, likelihood
		}
	}
	return chosen
}

// farthestFromNormal returns the coordinate that is most skewed or most clearly has two peaks, by Sarle's coefficient.
func farthestFromNormal(points []point) (coordinate int) {
	c, top, n := around(points, 1), 0.0, float64(len(points))
	for j, mean := range c.mean {
		skew, kurtosis := 0.0, 0.0
		for _, p := range points {
			v := (p.y[j] - mean) / c.factor[j][0]
			skew, kurtosis = skew+v*v*v/n, kurtosis+v*v*v*v/n
		}
		if score := (skew*skew + 1) / kurtosis; score > top {
			coordinate, top = j, score
		}
	}
	return coordinate
}

// grown splits every component that gains by it, so many times.
func (m *mixture) grown(points []point, times int, z *rng.Stream) *mixture {
	settled := make([]bool, len(m.parts))
	for range times {
		own := make([][]point, len(m.parts))
		for _, p := range points {
			m.logDensity(p.y)
			k := pick(m.shares, z)
			own[k] = append(own[k], p)
		}
		parts, weights := slices.Clone(m.parts), slices.Clone(m.weights)
		for k, c := range m.parts {
			if settled[k] || len(parts) >= maxParts {
				continue
			}
			two := c.split(own[k], z)
			if settled[k] = two == nil; two != nil {
				parts, weights, settled = append(parts, two.parts[1]), append(weights, weights[k]*two.weights[1]), append(settled, false)
				parts[k], weights[k] = two.parts[0], weights[k]*two.weights[0]
			}
		}
		if len(parts) == len(m.parts) {
			break
		}
		m = newMixture(parts, weights).improved(points, 2)
	}
	return m
}

// fitTo fits a mixture to points, starting from one component.
func fitTo(points []point, first *component, splits int, z *rng.Stream) *mixture {
	points = rng.Evenly(points, 1, maxFitted)
	return newMixture([]*component{first}, []float64{1}).improved(points, 3).grown(points, splits, z)
}
