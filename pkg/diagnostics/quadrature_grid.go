package diagnostics

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
)

// grid integrates exp(−E) over a box.
type grid struct {
	energies         Energies
	q                Quadrature
	dim              int
	lo, hi           []float64
	width0           []float64 // sides of the first box
	level            int       // doublings of the resolution
	logZ, moved, rim float64
	points           int
}

func newGrid(energies Energies, rows []float64, dim int, q Quadrature) (*grid, error) {
	g := &grid{energies: energies, q: q, dim: dim, lo: slices.Clone(q.Lo), hi: slices.Clone(q.Hi)}
	if q.Lo == nil && q.Hi == nil {
		g.lo, g.hi = slices.Clone(rows[:dim]), slices.Clone(rows[:dim])
		for i, v := range rows {
			g.lo[i%dim], g.hi[i%dim] = min(g.lo[i%dim], v), max(g.hi[i%dim], v)
		}
		longest := 0.0
		for a := range dim {
			longest = max(longest, g.hi[a]-g.lo[a])
		}
		if longest == 0 {
			longest = 2 // a single point
		}
		for a := range dim {
			g.lo[a] -= longest / 2
			g.hi[a] += longest / 2
		}
	}
	if len(g.lo) != dim || len(g.hi) != dim {
		return nil, fmt.Errorf("box from %v to %v, want %d numbers each", q.Lo, q.Hi, dim)
	}
	for a := range dim {
		if !(g.lo[a] < g.hi[a]) || math.IsInf(g.hi[a]-g.lo[a], 0) {
			return nil, fmt.Errorf("box from %v to %v, want finite sides above zero", g.lo, g.hi)
		}
		g.width0 = append(g.width0, g.hi[a]-g.lo[a])
	}
	if q.Fixed {
		for i, v := range rows {
			if a := i % dim; v < g.lo[a] || v > g.hi[a] {
				return nil, fmt.Errorf("row %d, column %d is %.4g, outside the fixed box from %.4g to %.4g", i/dim, a, v, g.lo, g.hi)
			}
		}
	}
	return g, nil
}

// nodes returns the number of points along each axis at a level of resolution: a power of two of steps between both ends. The spacing
// halves with each level. It stays the same while the box grows up to fourfold; in larger boxes, more levels may be needed.
func (g *grid) nodes(level int) []int {
	out := make([]int, g.dim)
	first := map[int]int{1: 1 << 12, 2: 1 << 8}[g.dim]
	for a := range out {
		grown := math.Ceil(math.Log2((g.hi[a]-g.lo[a])/g.width0[a]) - 1e-9)
		out[a] = first<<(level+min(int(grown), 2)) + 1
	}
	return out
}

func product(n []int) int {
	p := 1
	for _, v := range n {
		p *= v
	}
	return p
}

func cells(nodes []int) int {
	c := 1
	for _, v := range nodes {
		c *= v - 1
	}
	return c
}

// integrate grows the box, probes the outside and refines the grid, until none of these changes the result.
func (g *grid) integrate() error {
	probed := false
	g.moved = math.NaN()
	for {
		nodes := g.nodes(g.level)
		if cells(nodes) > g.q.MaxPoints {
			if math.IsNaN(g.moved) {
				return fmt.Errorf("the coarsest grid has %v points on the box from %.4g to %.4g, want at most %d in all", nodes, g.lo, g.hi, g.q.MaxPoints)
			}
			return fmt.Errorf("log Z still moves by %.2g at the finest grid, want at most %g: the energy is too rough for %d points on the box from %.4g to %.4g",
				g.moved, g.q.Tolerance, g.q.MaxPoints, g.lo, g.hi)
		}
		logZ, half, rim, err := g.sum(nodes)
		if err != nil {
			return err
		}
		if math.IsInf(logZ, -1) {
			return fmt.Errorf("exp(−E) is zero on the whole box from %.4g to %.4g, want finite energies near the data", g.lo, g.hi)
		}
		g.logZ, g.rim = logZ, slices.Max(rim)
		outside := false
		if !probed && !g.q.Fixed { // before the box grows, so that a single call detects energies that decrease forever
			if outside, err = g.probe(); err != nil {
				return err
			}
			probed = true
		}
		grown := false
		for a := 0; a < g.dim && !g.q.Fixed; a++ {
			more := (g.hi[a] - g.lo[a]) / 2
			if rim[2*a] > g.q.Rim || outside {
				g.lo[a], grown = g.lo[a]-more, true
			}
			if rim[2*a+1] > g.q.Rim || outside {
				g.hi[a], grown = g.hi[a]+more, true
			}
		}
		if grown {
			for a := range g.dim {
				if g.hi[a]-g.lo[a] > maxGrowth*g.width0[a] {
					return fmt.Errorf("%w: exp(−E) still has mass at the rim of a box %d times as wide as the one around the data; "+
						"use an energy that grows outwards, such as with model.base: gaussian", ErrNotIntegrable, maxGrowth)
				}
			}
			probed, g.moved, g.level = false, math.NaN(), 0
			continue
		}
		if g.moved = math.Abs(logZ - half); g.moved <= g.q.Tolerance {
			return nil
		}
		g.level++
	}
}

// probe evaluates exp(−E) on rings outside the box, 1, 2, 4 and more times as far out as its corners, and reports whether the box must grow
// to include more mass. Mass beyond the largest possible box is an error.
func (g *grid) probe() (outside bool, err error) {
	radius := 0.0
	for a := range g.dim {
		radius = math.Hypot(radius, (g.hi[a]-g.lo[a])/2)
	}
	each, offset := angles, 0.5 // not on the axes, where products of one-dimensional energies are often special
	if g.dim == 1 {
		each, offset = 2, 0
	}
	rings := 1 + int(math.Log2(furthest))
	logs := make([][]float64, rings)
	maxLogs, lowest := make([]float64, rings), make([][]float64, rings) // for each ring, the largest of logs and its point
	err = g.evaluate(rings*each, func(i int, x []float64) {
		r := radius * math.Exp2(float64(i/each))
		sin, cos := math.Sincos(2 * math.Pi * (float64(i%each) + offset) / float64(each))
		x[0] = (g.lo[0]+g.hi[0])/2 + r*cos
		if g.dim == 2 {
			x[1] = (g.lo[1]+g.hi[1])/2 + r*sin
		}
	}, func(i int, x []float64, e float64) {
		k := i / each
		if len(logs[k]) == 0 || -e > maxLogs[k] {
			maxLogs[k], lowest[k] = -e, slices.Clone(x)
		}
		logs[k] = append(logs[k], -e)
	})
	if err != nil {
		return false, err
	}
	for k := range logs {
		r := radius * math.Exp2(float64(k))
		size := 2 * r // length of the ring between r and 2r
		if g.dim == 2 {
			size = 3 * math.Pi * r * r
		}
		share := floats.LogSumExp(logs[k]) - math.Log(float64(each)) + math.Log(size) - g.logZ
		if !(share > math.Log(g.q.Rim)) {
			continue
		}
		if math.Exp2(float64(k)) > maxGrowth {
			return false, fmt.Errorf("%w: at %.4g, %.0f times as far out as the box around the data, it is %.4g, which puts e^%.3g times the mass of the box out there; "+
				"use an energy that grows outwards, such as with model.base: gaussian", ErrNotIntegrable, lowest[k], math.Exp2(float64(k)), -maxLogs[k], share)
		}
		outside = true
	}
	return outside, nil
}

// evaluate calls use with the energy of each of n points, in order. place writes point i.
func (g *grid) evaluate(n int, place func(i int, x []float64), use func(i int, x []float64, e float64)) error {
	points := make([]float64, g.q.Batch*g.dim)
	for start := 0; start < n; start += g.q.Batch {
		count := min(g.q.Batch, n-start)
		for i := range g.q.Batch {
			place(start+min(i, count-1), points[i*g.dim:(i+1)*g.dim])
		}
		e, err := g.energies(points)
		if err != nil {
			return err
		}
		if len(e) != g.q.Batch {
			return fmt.Errorf("%d energies of %d points, want one a point", len(e), g.q.Batch)
		}
		for i := range count {
			x := points[i*g.dim : (i+1)*g.dim]
			if math.IsNaN(e[i]) || math.IsInf(e[i], -1) {
				return fmt.Errorf("the energy is %g at %.4g, want finite numbers", e[i], x)
			}
			use(start+i, x, e[i])
		}
		g.points += count
	}
	return nil
}
