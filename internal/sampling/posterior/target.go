package posterior

import (
	"cmp"
	"context"
	"math"
	"runtime"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// Energy returns E [n] and ∂E/∂x [n·dim] of rows x [n·dim]. An energy that is not finite marks a point outside of the support.
type Energy func(ctx context.Context, x []float64) (energy, gradient []float64, err error)

// Values returns E [n] of rows x [n·dim], as an [Energy] does, without the work of the gradient.
type Values func(ctx context.Context, x []float64) (energy []float64, err error)

// point is a position in unbounded coordinates, with the energy and its gradient there. Its slices never change once it is evaluated.
type point struct {
	y, gradient []float64 // the gradient is nil outside of the support, and if nobody has asked for it
	energy      float64   // with the Jacobian of the bounds; +Inf outside of the support
}

func (p point) inside() bool { return p.energy < math.Inf(1) }

func lowerEnergy(a, b point) int { return cmp.Compare(a.energy, b.energy) }

// interval has the bounds of a coordinate, which may be infinite. Chains move in a coordinate y without bounds: the logit of the
// position between two bounds, or the logarithm of the distance from one.
type interval struct{ lo, hi float64 }

func (b interval) free() bool   { return !stats.IsFinite(b.lo) && !stats.IsFinite(b.hi) }
func (b interval) closed() bool { return stats.IsFinite(b.lo) && stats.IsFinite(b.hi) }

// at returns x(y), dx/dy, log |dx/dy| and the derivative of the latter.
func (b interval) at(y float64) (x, slope, logSlope, pull float64) {
	switch {
	case b.free():
		return y, 1, 0, 0
	case !stats.IsFinite(b.hi):
		return b.lo + math.Exp(y), math.Exp(y), y, 1
	case !stats.IsFinite(b.lo):
		return b.hi - math.Exp(y), -math.Exp(y), y, 1
	}
	width, odds := b.hi-b.lo, math.Exp(-math.Abs(y))
	share := odds / (1 + odds) // of the width, from the nearer bound
	x, pull = b.lo+width*share, 1-2*share
	if y > 0 {
		x, pull = b.hi-width*share, -pull
	}
	return x, width * share * (1 - share), math.Log(width) - math.Abs(y) - 2*math.Log1p(odds), pull
}

// of returns y(x); it is not finite on and outside of the bounds.
func (b interval) of(x float64) float64 {
	switch {
	case b.free():
		return x
	case !stats.IsFinite(b.hi):
		return math.Log(x - b.lo)
	case !stats.IsFinite(b.lo):
		return math.Log(b.hi - x)
	}
	return math.Log(x-b.lo) - math.Log(b.hi-x)
}

// target evaluates the energy in unbounded coordinates. After an error every point is outside, so that callers need to check only
// between their phases.
type target struct {
	ctx       context.Context
	energy    Energy
	values    Values // may be nil
	bounds    []interval
	periods   []period
	err       error
	gradients uint64     // points that were evaluated, also without their gradient
	lowest    float64    // the lowest energy that has passed the test for noise
	seen      []interval // the range of every coordinate over all points inside; nil once the implicit bounds are known

	limits
	blackBox    bool          // see Options.NoGradients
	differences func([]point) // gives evaluated points of a black box their gradients

	lowestMoved float64 // of a fork: what lowest becomes after [target.forChains]
	threads     int     // that may call energy at once; 0 is 1
	timeSliced  bool    // see Options.TimeSliced
	cost        float64 // operations of an evaluation, with those of the sampler
	yields      bool    // other goroutines go first after every batch
	onBatch     func()  // called after evaluations; may be nil

	onNaN func(x []float64) // called with every point of the user's at which the energy is NaN; may be nil
}

func (t *target) report() {
	if t.yields {
		runtime.Gosched()
	}
	if t.onBatch != nil {
		t.onBatch()
	}
}

func (t *target) dim() int { return len(t.bounds) }

// original returns the coordinates of the user, and log |dx/dy|.
func (t *target) original(y []float64) (x []float64, logSlope float64) {
	x = make([]float64, len(y))
	for j, b := range t.bounds {
		v, _, log, _ := b.at(y[j])
		x[j], logSlope = v, logSlope+log
	}
	t.wrap(x)
	return x, logSlope
}

func (t *target) unbounded(x []float64) []float64 {
	y := make([]float64, len(x))
	for j, b := range t.bounds {
		y[j] = b.of(x[j])
	}
	for _, p := range t.periods {
		b := t.bounds[p.coordinate]
		y[p.coordinate] = b.of(b.wrapped(x[p.coordinate]))
	}
	return y
}

// at evaluates positions, which the points keep.
func (t *target) at(ys [][]float64) []point { return t.checked(t.evaluated(ys, true)) }

// energiesAt is at without the gradients, which take most of the work.
func (t *target) energiesAt(ys [][]float64) []point { return t.checked(t.uncheckedEnergies(ys)) }

// withGradients returns the points that are inside, all with their gradients.
func (t *target) withGradients(points []point) []point {
	points = insideOnly(slices.Clone(points))
	var lacking []int
	var ys [][]float64
	for i, p := range points {
		if p.gradient == nil {
			lacking, ys = append(lacking, i), append(ys, p.y)
		}
	}
	for k, p := range t.evaluated(ys, true) {
		if !p.inside() { // only after an error; callers rely on the positions of their points
			p.gradient = make([]float64, len(p.y))
		}
		points[lacking[k]].gradient = p.gradient
	}
	return points
}

// checked tests evaluated points for noise, and notes their range.
func (t *target) checked(points []point) []point {
	t.dropNoise(points)
	for _, p := range points {
		for j := 0; j < len(t.seen) && p.inside(); j++ {
			if s := &t.seen[j]; p.y[j] < s.lo || p.y[j] > s.hi {
				s.lo, s.hi = min(s.lo, p.y[j]), max(s.hi, p.y[j])
			}
		}
	}
	return points
}

// atEach is at for the chains of a fork: no point's result depends on the others in the batch.
func (t *target) atEach(ys [][]float64) []point {
	points := t.evaluated(ys, !t.blackBox)
	for i, p := range points {
		switch {
		case p.energy >= t.lowest-recordMargin:
		case t.noisy(p):
			points[i].energy = math.Inf(1)
		default:
			t.lowestMoved = min(t.lowestMoved, p.energy)
		}
	}
	return points
}

// uncheckedEnergies is energiesAt without the test for noise.
func (t *target) uncheckedEnergies(ys [][]float64) []point { return t.evaluated(ys, false) }

// evaluated returns the points at positions. Those that the limits do not allow are outside.
func (t *target) evaluated(ys [][]float64, gradients bool) []point {
	points := make([]point, len(ys))
	for i, y := range ys {
		points[i] = point{y: y, energy: math.Inf(1)}
	}
	for left := points; len(left) > 0 && t.err == nil; {
		n, calls := t.nextCall(left)
		began := runclock.Now()
		if n == 0 {
			t.refused = true
			break
		}
		errs := make([]error, t.threadsFor(n))
		inParallel(len(errs), n, func(thread, from, to int) { errs[thread] = t.evaluateToBounds(left[from:to], gradients && !t.blackBox) })
		t.err, t.secondsPerPoint = cmp.Or(errs...), runclock.Since(began).Seconds()/float64(n)
		t.gradients += uint64(calls)
		t.report()
		left = left[n:]
	}
	if gradients && t.blackBox {
		t.differences(points)
	}
	return points
}

// evaluate sets the energy of the points that are inside, and their gradient if it is asked for, with one call of the energy.
func (t *target) evaluate(points []point, gradients bool) error {
	var bounded []int
	for j, b := range t.bounds {
		if !b.free() {
			bounded = append(bounded, j)
		}
	}
	type derivatives struct{ slope, pull float64 }
	dim := t.dim()
	x := make([]float64, len(points)*dim)
	logSlopes := make([]float64, len(points))
	chainRule := make([]derivatives, len(points)*len(bounded))
	for i, p := range points {
		row := x[i*dim:][:dim]
		copy(row, p.y)
		for k, j := range bounded {
			value, slope, logSlope, pull := t.bounds[j].at(p.y[j])
			row[j] = value
			logSlopes[i] += logSlope
			chainRule[i*len(bounded)+k] = derivatives{slope, pull}
		}
		if !stats.IsFinite(floats.Sum(row)) {
			logSlopes[i] = math.NaN()
		}
	}
	t.wrap(x)
	var energy, gradient []float64
	var err error
	if gradients || t.values == nil {
		energy, gradient, err = t.energy(t.ctx, x)
	} else {
		energy, err = t.values(t.ctx, x)
	}
	if err != nil {
		return err
	}
	for i := range points {
		if t.onNaN != nil && math.IsNaN(energy[i]) {
			t.onNaN(x[i*dim:][:dim])
		}
		if !stats.IsFinite(energy[i] - logSlopes[i]) {
			continue
		}
		p := &points[i]
		if p.energy = energy[i] - logSlopes[i]; !gradients {
			continue
		}
		p.gradient = gradient[i*dim : (i+1)*dim]
		for k, j := range bounded {
			d := chainRule[i*len(bounded)+k]
			p.gradient[j] = p.gradient[j]*d.slope - d.pull
		}
		for j, g := range p.gradient {
			// A branch of a where that is not taken may spoil the gradient of a valid energy. Any function of the position keeps HMC exact.
			if !stats.IsFinite(g) {
				p.gradient[j] = 0
			}
		}
	}
	return nil
}

// recordMargin is the number of nats below the lowest energy from which a point is tested for noise.
const recordMargin = 5

// dropNoise puts points outside whose record low energy is a rounding error. Far from the posterior, terms such as log Γ(y+φ) − log Γ(φ)
// cancel to any number, and deep in a funnel equal coordinates have a density without limit.
func (t *target) dropNoise(points []point) {
	for {
		var low *point
		for i, p := range points {
			if p.energy < t.lowest-recordMargin && (low == nil || p.energy < low.energy) {
				low = &points[i]
			}
		}
		if low == nil {
			return
		}
		if !t.noisy(*low) {
			t.lowest = low.energy
			return
		}
		low.energy = math.Inf(1)
	}
}

// noisy reports whether the energy jumps by half a nat when the last digits of a position change.
func (t *target) noisy(p point) bool { return t.jumpsBy(p, 0.5) }

// jumpsBy is noisy for another number of nats.
func (t *target) jumpsBy(p point, jump float64) bool {
	const nudge = 2e-14 // a share of a coordinate
	rounding := 1e-9 * math.Abs(p.energy)
	if t.blackBox { // a solver has relative errors, which are many nats far from the data
		rounding = 1e-3 * math.Abs(p.energy)
	}
	near := make([][]float64, 6)
	for i := range near {
		near[i] = slices.Clone(p.y)
		for j := range p.y {
			near[i][j] *= 1 + nudge*math.Sin(float64((i+1)*(j+1)))
		}
	}
	return slices.ContainsFunc(t.uncheckedEnergies(near), func(q point) bool {
		return q.inside() && math.Abs(q.energy-p.energy) > jump+rounding
	})
}

func difference(a, b []float64) []float64 { return floats.SubTo(make([]float64, len(a)), a, b) }

// moved returns from + by·direction.
func moved(from []float64, by float64, direction []float64) []float64 {
	return floats.AddScaledTo(make([]float64, len(from)), from, by, direction)
}

// shifted returns from with another value of coordinate j.
func shifted(from []float64, j int, to float64) []float64 {
	y := slices.Clone(from)
	y[j] = to
	return y
}

func insideOnly(points []point) []point {
	return slices.DeleteFunc(points, func(p point) bool { return !p.inside() })
}
