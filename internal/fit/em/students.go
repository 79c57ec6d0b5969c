package em

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
)

// This file gives each component Student tails of its own (Peel and McLachlan 2000).
//
// A component of a few times as many rows as columns is much nearer to these than to new ones. Its rows would never leave it, and its tails
// would be too narrow. So the E step measures each row as if the last M step had left it out, which takes a rank-one update.

// degreeGrid has the possible degrees of freedom, and usualDegrees is the index of those with which a fit begins.
var degreeGrid = []float64{1.5, 2, 3, 4, 6, 8, 12, 17, 25, 40, 70, 150, 400, 1500}

const usualDegrees = 5

// studentTails has those of all components. Its methods do not change it.
type studentTails []studentTail

// studentTail belongs to a component whose scale matrix is variance times its covariance LLᵀ.
type studentTail struct {
	degrees  int // an index of degreeGrid
	variance float64
	logPeak  float64 // the log density at the mean, less that of the normal distribution with LLᵀ
	bound    DecayBound

	// Of the M step: the index that the component had before, the divisor of its covariance, and the sum of its rows' pulls.
	origin         int32
	divisor, pulls float64
}

func newStudentTail(degrees int, variance float64, dim int) studentTail {
	logPeak := StudentLogPeak(degreeGrid[degrees], dim) + float64(float64(dim)/2*math.Log(2*math.Pi/variance))
	return studentTail{degrees: degrees, variance: variance, logPeak: logPeak, bound: NewDecayBound(degreeGrid[degrees], variance, dim)}
}

// pull returns the weight of a row at a squared distance in the mean and the covariance.
func (t studentTail) pull(square float64, dim int) float64 {
	nu := degreeGrid[t.degrees]
	return (nu + float64(dim)) / (nu + square/t.variance)
}

func (t studentTail) logDensity(square float64, dim int) float64 {
	return t.logPeak - StudentLogDecay(square/t.variance, degreeGrid[t.degrees], dim)
}

// NewStudents returns a mixture with Student tails and its responsibilities for rows [n·dim]. Its components have weights [K], means
// [K][dim], and covariances with the lower triangular roots [K][dim·dim], or the diagonal ones [K][dim].
func NewStudents(rows, weights []float64, means, factors [][]float64) *Mixture {
	dim := len(means[0])
	m := &Mixture{Dim: dim, Diagonal: len(factors[0]) == dim, Products: true, Weights: weights, Means: means, Factors: factors}
	for _, factor := range factors {
		m.inverse = append(m.inverse, dense.PackLower(dense.InvertLower(factor, dim), dim))
	}
	m.setScales()
	m.students = new(studentTails(slices.Repeat([]studentTail{newStudentTail(usualDegrees, 1, dim)}, len(weights))))
	return m.For(rows, Normal())
}

// WithStudents returns a mixture of [KMeans] whose components will have Student tails, for the same rows in whitened coordinates, [n·Dim].
func (m *Mixture) WithStudents(rows []float64) *Mixture {
	out := *m
	out.Products = true
	tail := newStudentTail(usualDegrees, 1, out.Dim)
	out.students = new(studentTails(slices.Repeat([]studentTail{tail}, len(m.Weights))))
	out.shares = make([][]share, len(m.shares))
	origin := make([]float64, out.Dim)
	for i, shares := range m.shares {
		out.shares[i] = []share{{of: shares[0].of, mass: 1, pull: tail.pull(squared(rows[i*out.Dim:][:out.Dim], origin), out.Dim)}}
	}
	return &out
}

// Student returns the degrees of freedom of component c, and the matrix that whitens it: the rows of its lower triangle one after another,
// or its diagonal.
func (m *Mixture) Student(c int) (degrees float64, whitening []float64) {
	t := (*m.students)[c]
	whitening = slices.Clone(m.inverse[c])
	for i := range whitening {
		whitening[i] /= math.Sqrt(t.variance)
	}
	return degreeGrid[t.degrees], whitening
}

// selectComponents returns the tails of the components that an M step has kept; nil for nil. counts and pulls are the sums of all, [K].
func (s *studentTails) selectComponents(kept []int, counts, pulls []float64, shrink float64) *studentTails {
	if s == nil {
		return nil
	}
	var out studentTails
	for _, c := range kept {
		t := (*s)[c]
		t.origin, t.divisor, t.pulls = int32(c), counts[c]+shrink, pulls[c]
		out = append(out, t)
	}
	return &out
}

// tryStudents calls tryStudent for the components that a bound does not rule out for the current row, whose distances must be known.
func (e *expectation) tryStudents(scales, row []float64) {
	tails, known := *e.of.students, e.known[:len(scales)]
	for c, scale := range scales {
		if t := &tails[c]; scale+t.logPeak-t.bound.At(known[c]) >= e.floor {
			e.tryStudent(c, scale, row)
		}
	}
}

// tryStudent is [expectation.try] under Student tails.
func (e *expectation) tryStudent(c int, scale float64, row []float64) {
	const maxLeverage = 0.99 // It is below 1 but for rounding.
	m := e.of
	t := &(*m.students)[c]
	var square float64
	if e.known != nil {
		square = float64(e.known[c])
	} else {
		square = m.square(c, row, e.apart, math.Inf(1))
	}
	for _, s := range e.earlier {
		if s.of == t.origin && !m.Diagonal {
			recentred := 1 / (1 - min(maxLeverage, s.pull/t.pulls))
			rest := 1 - min(maxLeverage, s.pull*square*recentred/t.divisor) // the factor on the determinant
			square *= recentred * recentred / rest
			scale -= math.Log(rest) / 2
		}
	}
	term := scale + t.logDensity(square, m.Dim)
	if term < e.floor {
		return
	}
	e.components, e.squares, e.terms = append(e.components, c), append(e.squares, square), append(e.terms, term)
	e.floor = max(e.floor, term-e.cutoff*(1+1e-9))
}

// fit returns the likeliest tails near s for the distances of an E step, and sets the pulls of its shares.
func (s *studentTails) fit(shares [][]share, dim int) *studentTails {
	const reach = 1 // of degreeGrid
	members := collectMembers(shares, len(*s))
	out := slices.Clone(*s)
	for c, was := range *s {
		best := math.Inf(-1)
		for degrees := max(0, was.degrees-reach); degrees < min(len(degreeGrid), was.degrees+reach+1); degrees++ {
			t, likelihood := fitVariance(members[c], degrees, was.variance, dim)
			if likelihood > best {
				t.origin, t.divisor, t.pulls = was.origin, was.divisor, was.pulls
				best, out[c] = likelihood, t
			}
		}
	}
	for _, ofRow := range shares {
		for i, one := range ofRow {
			ofRow[i].pull = one.mass * out[one.of].pull(float64(one.square), dim)
		}
	}
	return &out
}

// collectMembers returns enough shares of each of k components to fit its tail. Most shares are light, and a systematic sample stands for these.
func collectMembers(shares [][]share, k int) [][]share {
	const maxMembers, lightMass = 1000, 0.5
	members, light := make([][]share, k), make([]float64, k)
	for _, ofRow := range shares {
		for _, one := range ofRow {
			if len(members[one.of]) >= maxMembers && k > 1 { // The rows are in random order.
				continue
			}
			if one.mass < lightMass {
				if light[one.of] += one.mass; light[one.of] < lightMass {
					continue
				}
				light[one.of] -= lightMass
				one.mass = lightMass
			}
			members[one.of] = append(members[one.of], one)
		}
	}
	return members
}

// fitVariance returns the likeliest tail with some degrees of freedom for the rows of a component, and their log likelihood. It iterates
// from a variance, with the divisor of Kent, Tyler and Vardi (1994), which converges in few steps.
func fitVariance(members []share, degrees int, variance float64, dim int) (t studentTail, likelihood float64) {
	const iterations, minVariance = 3, narrowestTail * narrowestTail
	t = studentTail{degrees: degrees, variance: variance}
	for range iterations {
		squares, pulls := float64(dim)*t.variance, 1.0 // A component may have no rows.
		for _, one := range members {
			pull := one.mass * t.pull(float64(one.square), dim)
			squares += float64(pull * float64(one.square))
			pulls += pull
		}
		t.variance = max(minVariance, squares/pulls/float64(dim))
	}
	t = newStudentTail(degrees, t.variance, dim)
	for _, one := range members {
		likelihood += float64(one.mass * t.logDensity(float64(one.square), dim))
	}
	return t, likelihood
}
