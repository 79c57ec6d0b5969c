package sampling

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/support/subsample"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file searches for the modes of an energy independently of the ladder. A reference that is fitted to the modes that chains have found
// makes the ladder look perfect, and blind to all others.

const (
	surveyDim     = 30   // largest dimension; beyond it, importance sampling cannot weigh a mode
	surveyStarts  = 128  // descents in a batch, and draws that weigh a mode
	surveyWidths  = 4    // that are always searched, each three times the last
	surveyBatches = 60   // at most
	mostModes     = 64   // that a reference gets
	weightyMode   = 0.01 // share of the mass from which a mode must not be missed
	// fewestEffective is the share of effective draws below which a minimum is not like a Gaussian, as on a ridge or in a funnel. A mode in a
	// corner of the plane has a quarter.
	fewestEffective = 0.1
)

// mode is a minimum of an energy that resembles a Gaussian.
type mode struct {
	ellipsoid
	logMass float64 // log ∫exp(−E) around it
}

// survey is the result of a search for modes.
type survey struct {
	modes []mode  // the heaviest first; none has less than emptyMass of its mass
	std   float64 // of the widest starting points, around 0
	open  bool    // the search reached its limits while it still found modes
}

// surveyModes runs descents from draws of N(0, std²), and of ever wider distributions. It repeats a width while that finds new modes, and
// goes on beyond the first widths while the last one found any.
func surveyModes(ctx context.Context, b *backend.Backend, e models.Energy, theta []float32, std float64, seed uint64) (*survey, error) {
	at, err := engine.NewEvaluator(b, e, theta, surveyStarts)
	if err != nil {
		return nil, err
	}
	defer at.Close()
	s, stream := &survey{std: std}, rng.New(seed, rng.InitChains, 1<<36, 0)
	widths, idle, fruitful := 1, 0, false
	for range surveyBatches {
		found, err := s.batch(ctx, at, e.Dim(), stream)
		if err != nil {
			return nil, err
		}
		if s.open = len(s.modes) > mostModes; s.open {
			s.modes = s.modes[:mostModes]
			return s, nil
		}
		if idle++; found {
			idle, fruitful = 0, true
		}
		if patience := min(3, 1+len(s.modes)); idle < patience { // many modes have small basins
			continue
		}
		if widths >= surveyWidths && !fruitful {
			return s, nil
		}
		widths, idle, fruitful, s.std = widths+1, 0, false, 3*s.std
	}
	s.open = true
	return s, nil
}

// batch adds the modes of one batch of descents, and reports whether any is new and has mass.
func (s *survey) batch(ctx context.Context, at *engine.Evaluator, dim int, stream *rng.Stream) (found bool, err error) {
	paths := make([]*descent, surveyStarts)
	for i := range paths {
		paths[i] = newDescent(dim)
		floats.ScaleTo(paths[i].trial, s.std, stream.Normals(dim))
		for j := 0; j < dim && i%2 == 1 && len(s.modes) > 1; j++ { // modes often combine the coordinates of others, in basins too small to hit
			paths[i].trial[j] = s.modes[stream.IntN(len(s.modes))].centre[j]
		}
	}
	if err := descend(ctx, at, paths); err != nil {
		return false, err
	}
	slices.SortStableFunc(paths, func(a, b *descent) int { return cmp.Compare(a.energy, b.energy) })
	var light []mode // so that other descents to them are not weighed again
	odd := 0         // places that are no modes; on a ridge every descent ends at another one
	for _, d := range paths {
		has := func(m mode) bool { return m.holds(d.x) }
		if d.x == nil || slices.ContainsFunc(s.modes, has) || slices.ContainsFunc(light, has) {
			continue
		}
		m, ok, err := weighMode(ctx, at, d, stream)
		if err != nil {
			return false, err
		}
		if !ok {
			if odd++; odd == surveyStarts/4 {
				break
			}
			continue
		}
		if len(s.modes) > 0 && m.logMass < s.modes[0].logMass+math.Log(emptyMass) {
			light = append(light, m)
			continue
		}
		s.modes, found = append(s.modes, m), true
		slices.SortStableFunc(s.modes, func(a, b mode) int { return cmp.Compare(b.logMass, a.logMass) })
		least := s.modes[0].logMass + math.Log(emptyMass)
		s.modes = slices.DeleteFunc(s.modes, func(m mode) bool { return m.logMass < least })
	}
	return found, nil
}

// weighMode measures the mass around the end of a descent, by importance sampling from the Gaussian with the curvature there. Differences
// are one-sided, since a mode may lie on the edge of the support. ok is false if the place does not resemble a Gaussian.
func weighMode(ctx context.Context, at *engine.Evaluator, d *descent, stream *rng.Stream) (m mode, ok bool, err error) {
	dim := len(d.x)
	var points []float64
	for i := range dim {
		for _, side := range []float64{1, -1} {
			points = append(points, d.x...)
			points[len(points)-dim+i] += side * max(0.01*math.Sqrt(d.scale[i]), 1e-10*math.Abs(d.x[i]))
		}
	}
	energy, slopes, err := at.At(ctx, points)
	if err != nil {
		return m, false, err
	}
	h := mat.NewDense(dim, dim, nil)
	for i := range dim {
		k := 2 * i
		if !finiteAll(energy[k : k+1]) {
			k++
		}
		for j := range dim {
			h.Set(i, j, (slopes[k*dim+j]-d.gradient[j])/(points[k*dim+i]-d.x[i])/2)
		}
	}
	h.Add(h, mat.DenseCopyOf(h.T()))
	var hessian mat.Cholesky
	if !finiteAll(h.RawMatrix().Data) || !hessian.Factorize(mat.NewSymDense(dim, h.RawMatrix().Data)) {
		return m, false, nil
	}
	m.centre = d.x
	hessian.UTo(&m.factor)
	logs := make([]float64, surveyStarts)
	points = points[:0]
	for i := range logs {
		z := stream.Normals(dim)
		logs[i] = 0.5 * (dot(z, z) + float64(dim)*math.Log(2*math.Pi) - hessian.LogDet())
		var x mat.VecDense
		if x.SolveVec(&m.factor, mat.NewVecDense(dim, z)) != nil {
			return m, false, nil
		}
		points = append(points, floats.AddTo(z, x.RawVector().Data, d.x)...)
	}
	if energy, _, err = at.At(ctx, points); err != nil {
		return m, false, err
	}
	squares := make([]float64, len(logs))
	for i, e := range energy {
		if logs[i] -= e; math.IsNaN(e) {
			logs[i] = math.Inf(-1)
		}
		squares[i] = 2 * logs[i]
	}
	sum := floats.LogSumExp(logs)
	m.logMass = sum - math.Log(surveyStarts)
	return m, math.Exp(2*sum-floats.LogSumExp(squares)) >= fewestEffective*surveyStarts, nil
}

// logMass is the logarithm of the mass of all modes.
func (s *survey) logMass() float64 {
	logs := []float64{math.Inf(-1)}
	for _, m := range s.modes {
		logs = append(logs, m.logMass)
	}
	return floats.LogSumExp(logs)
}

// beyond reports whether a Gaussian reference will not do: the modes are many, or one with weight is far outside of it.
func (s *survey) beyond(q *models.Gaussian) bool {
	const few, far = 4, 3 // modes; standard deviations
	all := s.logMass()
	return len(s.modes) > few || len(s.modes) > 1 && slices.ContainsFunc(s.modes, func(m mode) bool {
		for j, v := range m.centre {
			if math.Abs(v-q.Mean[j]) > far*q.Std[j] && math.Exp(m.logMass-all) >= weightyMode {
				return true
			}
		}
		return false
	})
}

// mixture returns a reference with a component for each mode, and a wide one over all of them and q, from which modes that the search has
// missed can still arrive. Half of the weight is spread evenly, since the masses are estimates.
func (s *survey) mixture(q *models.Gaussian) (*models.NormalMixture, error) {
	const wide = 0.1
	dim, all := q.Dim(), s.logMass()
	out := &models.NormalMixture{Shares: []float64{0.9, 0.1}, Widths: []float64{1.1, 3}}
	for _, m := range s.modes {
		var hessian, covariance mat.Cholesky
		var inverse mat.SymDense
		var lower mat.TriDense
		hessian.SetFromU(&m.factor)
		if hessian.InverseTo(&inverse) != nil || !covariance.Factorize(&inverse) {
			return nil, fmt.Errorf("the curvature at the mode %.4g is singular", m.centre)
		}
		covariance.LTo(&lower)
		out.Weights = append(out.Weights, (1-wide)/2*(math.Exp(m.logMass-all)+1/float64(len(s.modes))))
		out.Means, out.Factors = append(out.Means, m.centre), append(out.Factors, mat.DenseCopyOf(&lower).RawMatrix().Data)
	}
	mean, factor := make([]float64, dim), make([]float64, dim*dim)
	for j := range dim {
		lo, hi := q.Mean[j]-q.Std[j], q.Mean[j]+q.Std[j]
		for _, m := range s.modes {
			lo, hi = min(lo, m.centre[j]), max(hi, m.centre[j])
		}
		mean[j], factor[j*dim+j] = (lo+hi)/2, (hi-lo)/2
	}
	out.Weights, out.Means, out.Factors = append(out.Weights, wide), append(out.Means, mean), append(out.Factors, factor)
	return out, out.Validate()
}

// check adds the findings of the survey to a round, whose target chains had the states x [n·dim]. It reports whether they miss a mode.
func (s *survey) check(r *tempering.Round, x []float32) (missed bool) {
	if s == nil || len(s.modes) == 0 || len(x) == 0 {
		return false
	}
	dim, all := len(s.modes[0].centre), s.logMass()
	if r.LogZ != nil && r.LogZ.Bridge > all {
		all = r.LogZ.Bridge
	}
	states := slices.Collect(slices.Chunk(subsample.Evenly(backend.To64(x), dim, statesWeighed), dim))
	for _, m := range s.modes {
		// Fewer than a tenth of at least 20 expected states is no chance.
		if expected, found := math.Exp(m.logMass-all), m.share(states); expected >= max(weightyMode, 20/float64(len(states))) && 10*found < expected {
			r.Checks = append(r.Checks, tempering.Finding{Level: "bad", Text: fmt.Sprintf(
				"the mode at %.4g has about %.2g %% of the mass, and %.2g %% of the samples; do: give a reference that covers it", m.centre[:min(dim, 4)], 100*expected, 100*found)})
			missed = true
			break
		}
	}
	switch {
	case s.open:
		r.Checks = append(r.Checks, tempering.Finding{Level: "warn", Text: fmt.Sprintf(
			"the search ended at %d modes while it still found more, from starts with a standard deviation of %g; do: bound the parameters, or give a reference", len(s.modes), s.std)})
	case len(s.modes) > 1:
		r.Checks = append(r.Checks, tempering.Finding{Level: "note", Text: fmt.Sprintf(
			"a search from starts around 0, with standard deviations up to %g, found %d modes", s.std, len(s.modes))})
	}
	return missed
}
