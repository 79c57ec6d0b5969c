package em

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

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

	// Of the M step: the index that the component had before, the divisor of its covariance, and the sum of its rows' pulls.
	origin         int
	divisor, pulls float64
}

func newStudentTail(degrees int, variance float64, dim int) studentTail {
	logPeak := StudentLogPeak(degreeGrid[degrees], dim) + float64(float64(dim)/2*math.Log(2*math.Pi/variance))
	return studentTail{degrees: degrees, variance: variance, logPeak: logPeak}
}

// pull returns the weight of a row at a squared distance in the mean and the covariance, as a/(b + square).
func (t studentTail) pull(dim int) (a, b float32) {
	nu := degreeGrid[t.degrees]
	return float32((nu + float64(dim)) * t.variance), float32(nu * t.variance)
}

// prepareTerms returns the terms of components that have these [dense.GaussianPeaks].
func (s studentTails) prepareTerms(gaussian []float64, dim int) *dense.Terms {
	var peaks, degrees, variances []float64
	for c, t := range s {
		peaks, degrees, variances = append(peaks, gaussian[c]+t.logPeak), append(degrees, degreeGrid[t.degrees]), append(variances, t.variance)
	}
	return dense.NewStudentTerms(peaks, degrees, variances, dim)
}

// NewStudents returns a mixture with Student tails and its responsibilities for rows [n·dim]. Its components have weights [K], means
// [K][dim], and covariances with the lower triangular roots [K][dim·dim], or the diagonal ones [K][dim]. device may be nil.
func NewStudents(rows, weights []float64, means, factors [][]float64, device Device) *Mixture {
	dim := len(means[0])
	m := &Mixture{Dim: dim, Diagonal: len(factors[0]) == dim, Device: device, Weights: weights, Means: means, Factors: factors}
	for _, factor := range factors {
		m.inverse = append(m.inverse, dense.PackLower(dense.InvertLower(factor, dim), dim))
	}
	m.students = new(studentTails(slices.Repeat([]studentTail{newStudentTail(usualDegrees, 1, dim)}, len(weights))))
	return m.For(rows, Normal())
}

// WithStudents returns a mixture of [KMeans] whose components will have Student tails, for the same rows in whitened coordinates, [n·Dim].
// device may be nil.
func (m *Mixture) WithStudents(rows []float64, device Device) *Mixture {
	out := *m
	out.Device = device
	tail := newStudentTail(usualDegrees, 1, out.Dim)
	out.students = new(studentTails(slices.Repeat([]studentTail{tail}, len(m.Weights))))
	out.shares = slices.Clone(m.shares)
	a, b := tail.pull(out.Dim)
	for part, shares := range m.shares {
		pulls := make([]float32, len(shares.Rows))
		for at, i := range shares.Rows {
			row := rows[(part*partRows+int(i))*out.Dim:][:out.Dim]
			pulls[at] = a / (b + float32(floats.Dot(row, row)))
		}
		out.shares[part].Pulls = pulls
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
		t.origin, t.divisor, t.pulls = c, counts[c]+shrink, pulls[c]
		out = append(out, t)
	}
	return &out
}

// ownRows are the rows of a part that the last M step has given to a component, with their pulls.
type ownRows struct {
	rows                 []int32
	pulls                []float32
	perPulls, perDivisor float32 // the reciprocals of those of its [studentTail]
	inBlock              uint64  // see [ownRows.leaveOutOfBlock]
}

// listOwnRows returns those of each component; nil unless rows are measured as if they had been left out.
func (e *expectation) listOwnRows(part int) []ownRows {
	if e.students == nil || e.earlier == nil || e.Diagonal {
		return nil
	}
	own, shares := make([]ownRows, len(e.Weights)), e.earlier[part]
	for c, t := range *e.students {
		from, to := shares.Range(t.origin)
		own[c] = ownRows{rows: shares.Rows[from:to], pulls: shares.Pulls[from:to], perPulls: float32(1 / t.pulls), perDivisor: float32(1 / t.divisor)}
	}
	return own
}

// leaveOut returns the squared distance that a row with a pull would have from the component without it. The determinant would have the
// factor 1 − leverage.
func (o *ownRows) leaveOut(pull, square float32) (without, leverage float32) {
	const maxLeverage = 0.99 // It is below 1 but for rounding.
	recentred := 1 / (1 - min(maxLeverage, pull*o.perPulls))
	leverage = min(maxLeverage, pull*square*recentred*o.perDivisor)
	return square * recentred * recentred / (1 - leverage), leverage
}

// leaveOutOfBlock changes the squared distances of the next block, which begins at the first row, and sets inBlock to the own rows among its.
// These must pass the screen, which lacks the gain from their determinant.
func (o *ownRows) leaveOutOfBlock(squares []float32, first int) {
	o.inBlock = 0
	at := 0
	for ; at < len(o.rows) && int(o.rows[at]) < first+len(squares); at++ {
		i := int(o.rows[at]) - first
		squares[i], _ = o.leaveOut(o.pulls[at], squares[i])
		o.inBlock |= 1 << i
	}
	o.rows, o.pulls = o.rows[at:], o.pulls[at:]
}

// leaveOutOfPairs changes the squared distances of the pairs with own rows, all of which must be there. It sets the offsets, which must be 0.
func leaveOutOfPairs(own []ownRows, pairs dense.Measured) {
	for c := range own {
		o := &own[c]
		at, _ := pairs.Range(c)
		for i, row := range o.rows {
			for pairs.Rows[at] != row {
				at++
			}
			square, leverage := o.leaveOut(o.pulls[i], pairs.Squares[at])
			pairs.Squares[at], pairs.Offsets[at] = square, -leverage
		}
	}
	dense.Log1p(pairs.Offsets)
	for at := range pairs.Offsets {
		pairs.Offsets[at] *= -0.5
	}
}

// fit returns the likeliest tails near s for the distances of an E step, and sets the pulls of its shares.
func (s *studentTails) fit(parts []dense.Shares, dim int) *studentTails {
	const reach = 1 // of degreeGrid
	out := slices.Clone(*s)
	var sample members
	for c, was := range *s {
		sample.collect(parts, c, len(*s) > 1)
		best := math.Inf(-1)
		for degrees := max(0, was.degrees-reach); degrees < min(len(degreeGrid), was.degrees+reach+1); degrees++ {
			t, likelihood := sample.fitVariance(degrees, was.variance, dim)
			if likelihood > best {
				t.origin, t.divisor, t.pulls = was.origin, was.divisor, was.pulls
				best, out[c] = likelihood, t
			}
		}
		a, b := out[c].pull(dim)
		for _, shares := range parts {
			for at, to := shares.Range(c); at < to; at++ {
				shares.Pulls[at] = shares.Masses[at] * a / (b + shares.Squares[at])
			}
		}
	}
	return &out
}

// members are enough rows of a component to fit its tail.
type members struct{ masses, squares, logs []float32 }

// collect takes those of component c, or with isLimited the first of them. Most shares are light, and a systematic sample stands for these.
func (m *members) collect(parts []dense.Shares, c int, isLimited bool) {
	const maxMembers, lightMass = 1000, 0.5
	m.masses, m.squares = m.masses[:0], m.squares[:0]
	var light float32
	for _, shares := range parts {
		for at, to := shares.Range(c); at < to; at++ {
			if isLimited && len(m.masses) >= maxMembers { // The rows are in random order.
				return
			}
			mass := shares.Masses[at]
			if mass < lightMass {
				if light += mass; light < lightMass {
					continue
				}
				light -= lightMass
				mass = lightMass
			}
			m.masses, m.squares = append(m.masses, mass), append(m.squares, shares.Squares[at])
		}
	}
}

// fitVariance returns the likeliest tail with some degrees of freedom for the members, and their log likelihood. It iterates from a
// variance, with the divisor of Kent, Tyler and Vardi (1994), which converges in few steps.
func (m *members) fitVariance(degrees int, variance float64, dim int) (t studentTail, likelihood float64) {
	const iterations, minVariance = 3, narrowestTail * narrowestTail
	t = studentTail{degrees: degrees, variance: variance}
	for range iterations {
		squares, pulls := float64(dim)*t.variance, 1.0 // A component may have no rows.
		a, b := t.pull(dim)
		for i, square := range m.squares {
			pull := m.masses[i] * a / (b + square)
			squares += float64(pull * square)
			pulls += float64(pull)
		}
		t.variance = max(minVariance, squares/pulls/float64(dim))
	}
	t = newStudentTail(degrees, t.variance, dim)
	_, b := t.pull(dim)
	m.logs = m.logs[:0]
	for _, square := range m.squares {
		m.logs = append(m.logs, square/b)
	}
	dense.Log1p(m.logs)
	power := (degreeGrid[degrees] + float64(dim)) / 2
	for i, mass := range m.masses {
		likelihood += float64(float64(mass) * (t.logPeak - float64(power*float64(m.logs[i]))))
	}
	return t, likelihood
}
