package ask

import (
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file fits a proposal to the gaps of a row. With a dozen gaps and more, the network knows them better than the mixture, whose draws then
// have an ESS of a few percent. A normal distribution that matches the mean score and the mean curvature of a mode has ten times as much
// (Khan and Rue 2023), and takes about ten gradients for each gap. Each mode gets its own, or all but one would be missed.

const (
	// maxFittedGaps limits the time of a fit, which grows with their cube.
	maxFittedGaps = 256
	// After maxFits starts, the modes are too many. A fit takes up to maxRounds.
	maxFits, maxRounds = 12, 6
	// maxMisfit is the standard deviation of the log weights, in nats, beyond which a mode is too unlike a normal distribution.
	maxMisfit = 3
	// fittedShare of the draws come from the fits.
	fittedShare = 0.85
)

// mode is a normal distribution near a mode of the gaps.
type mode struct {
	mean   *mat.VecDense
	factor *mat.TriDense // the lower triangular root of the covariance
	// logMass estimates that of the mode, up to a constant of the row. misfit is the standard deviation of its log weights.
	logMass, misfit float64
}

// fitProposal returns a proposal with a distribution at each mode that some component leads to; nil if no such fit succeeds.
func (d *gapDensity) fitProposal(ctx context.Context) (*students.Mixture, error) {
	const (
		uncovered = 3 // nats by which the weight of a start may exceed the mean one of a mode that covers it
		minor     = 5 // nats below the heaviest mode
	)
	if len(d.gaps) > maxFittedGaps {
		return nil, nil
	}
	starts, heights, err := d.findStarts(ctx)
	if err != nil {
		return nil, err
	}
	var modes []*mode
	var parts []students.Parameters
	var logMasses []float64
	for fits := 0; len(starts) > 0; fits++ {
		if fits == maxFits {
			return nil, nil
		}
		m, err := d.fitMode(ctx, starts[0], modes)
		if err != nil {
			return nil, err
		}
		if starts = starts[1:]; m == nil {
			continue
		}
		modes, parts, logMasses = append(modes, m), append(parts, m.withTails()), append(logMasses, m.logMass)
		if m.misfit > maxMisfit && m.logMass > slices.Max(logMasses)-minor {
			return nil, nil
		}
		logs := students.New(parts[len(parts)-1]).LogDensities(d.given.Means)
		starts = slices.DeleteFunc(starts, func(k int) bool { return heights[k]-logs[k] < m.logMass+uncovered })
	}
	if modes == nil {
		return nil, nil
	}
	const evenShare = 0.1 // The masses are rough.
	shares := importance.Normalise(logMasses).Shares
	floats.Scale(fittedShare-evenShare, shares)
	floats.AddConst(evenShare/float64(len(shares)), shares)
	return d.defend(parts, shares), nil
}

// findStarts returns the components that may lead to a mode with some mass, from the highest on, and the log density at all their means.
// The network may find a mode likely that the mixture does not, and a wide mode is low.
func (d *gapDensity) findStarts(ctx context.Context) (starts []int, heights []float64, err error) {
	const lower = 10 // nats
	if heights, _, err = d.evaluateNetwork(ctx, d.embed(d.given.Means), false); err != nil {
		return nil, nil, err
	}
	if floats.Scale(-1, heights); d.blended != nil {
		floats.AddScaled(heights, d.power(), d.blended.LogDensities(d.given.Means))
	}
	for k, height := range heights {
		if !stats.IsFinite(height) {
			heights[k] = math.Inf(-1)
		}
	}
	highest, heaviest := slices.Max(heights), slices.Max(d.given.LogWeights)
	return slices.DeleteFunc(rng.Descending(heights), func(k int) bool {
		return heights[k] < highest-lower && d.given.LogWeights[k] < heaviest-proposedNats
	}), heights, nil
}

// fitMode moves component k to a mode. It returns nil if that is a known one, or if the energy is not finite on the way.
func (d *gapDensity) fitMode(ctx context.Context, k int, known []*mode) (*mode, error) {
	const settled = 0.5 // nats of divergence in a round
	n := len(d.gaps)
	mean, factor := d.given.Component(k)
	m, standard := &mode{mean: mat.NewVecDense(n, mean), factor: mat.NewTriDense(n, mat.Lower, factor)}, newCubature(n)
	count, _ := standard.Dims()
	for range maxRounds {
		points := mat.NewDense(count, n, nil)
		points.Mul(standard, m.factor.T())
		for i := range count {
			floats.Add(points.RawRowView(i), m.mean.RawVector().Data)
		}
		logWeights, scores, err := d.evaluateRoughly(ctx, points.RawMatrix().Data)
		if err != nil || !stats.AllFinite(logWeights) || !stats.AllFinite(scores) {
			return nil, err
		}
		for i := range logWeights {
			logWeights[i] += floats.Dot(standard.RawRowView(i), standard.RawRowView(i)) / 2
		}
		m.logMass, m.misfit = importance.LogMean(logWeights)+float64(n)*math.Log(2*math.Pi)/2, stat.PopStdDev(logWeights, nil)
		for j := range n {
			m.logMass += math.Log(m.factor.At(j, j))
		}
		change := m.improve(standard, mat.NewDense(count, n, scores))
		if math.IsNaN(change) || slices.ContainsFunc(known, m.isNear) {
			return nil, nil
		}
		if change < settled {
			break
		}
	}
	return m, nil
}

// evaluateRoughly returns the log density at points [n·gaps], [n], and its scores, [n·gaps], as far as a fit needs them: up to a constant,
// and without bounds and labels.
func (d *gapDensity) evaluateRoughly(ctx context.Context, points []float64) (logs, scores []float64, err error) {
	if logs, scores, err = d.evaluateNetwork(ctx, d.embed(points), true); err != nil {
		return nil, nil, err
	}
	if floats.Scale(-1, logs); d.blended != nil {
		ofMixture, mixtureScores := d.blendedScores()(points)
		floats.AddScaled(logs, d.power(), ofMixture)
		floats.AddScaled(scores, d.power(), mixtureScores)
	}
	return logs, scores, nil
}

// newCubature returns points with exactly the mean 0 and the covariance I, [count, dim]: rows of Hartley's matrix, and their opposites.
// Unlike random points they measure a quadratic energy without any error, and unlike points on the axes they stay in the bulk of each.
func newCubature(dim int) *mat.Dense {
	pairs := 8 * (dim/8 + 1)
	points, waves := mat.NewDense(2*pairs, dim, nil), make([]float64, pairs)
	for i := range waves {
		waves[i] = math.Sqrt2 * math.Sin(2*math.Pi*float64(i)/float64(pairs)+math.Pi/4)
	}
	for i := range pairs {
		for j := range dim {
			points.Set(2*i, j, waves[i*(j+1)%pairs])
			points.Set(2*i+1, j, -waves[i*(j+1)%pairs])
		}
	}
	return points
}

// improve makes a Newton step with the scores [count, gaps] at the images of standard points. The step is shortened until no width grows
// more than twice. It returns about the divergence that the whole step would make, in nats; NaN if it fails.
func (m *mode) improve(standard, scores *mat.Dense) (change float64) {
	const minPrecision, minStep = 0.25, 1e-3
	count, n := standard.Dims()
	var whitened, moments mat.Dense
	whitened.Mul(scores, m.factor)
	moments.Mul(standard.T(), &whitened)
	// By Stein's lemma, −moments/count is the mean curvature. excess is that less I.
	meanScore, excess := mat.NewVecDense(n, nil), mat.NewSymDense(n, nil)
	for i := range count {
		floats.AddScaled(meanScore.RawVector().Data, 1/float64(count), whitened.RawRowView(i))
	}
	for i := range n {
		for j := i; j < n; j++ {
			excess.SetSym(i, j, -(moments.At(i, j)+moments.At(j, i))/float64(2*count))
		}
		excess.SetSym(i, i, excess.At(i, i)-1)
	}
	var root mat.Cholesky
	factorise := func(diagonal, step float64) bool {
		var precision mat.SymDense
		precision.ScaleSym(step, excess)
		for i := range n {
			precision.SetSym(i, i, precision.At(i, i)+diagonal)
		}
		return root.Factorize(&precision)
	}
	step := 1.0
	for ; step > minStep && !factorise(1-minPrecision, step); step /= 2 {
	}
	var covariance mat.SymDense
	if !factorise(1, step) || root.InverseTo(&covariance) != nil || !root.Factorize(&covariance) {
		return math.NaN()
	}
	var shift, moved mat.VecDense
	shift.MulVec(&covariance, meanScore)
	moved.MulVec(m.factor, &shift)
	m.mean.AddScaledVec(m.mean, step, &moved)
	var lower, factor mat.TriDense
	root.LTo(&lower)
	factor.MulTri(m.factor, &lower)
	m.factor = &factor
	return mat.Dot(&shift, meanScore)/2 + math.Pow(mat.Norm(excess, 2), 2)/4
}

// isNear reports whether the mean lies within two standard deviations of another mode.
func (m *mode) isNear(other *mode) bool {
	var apart, whitened mat.VecDense
	apart.SubVec(m.mean, other.mean)
	return whitened.SolveVec(other.factor, &apart) == nil && mat.Norm(&whitened, 2) < 2
}

// withTails returns the mode as a proposal. Such a fit is too narrow rather than too wide; as many degrees of freedom as gaps cost a
// tenth of the ESS if it is exact.
func (m *mode) withTails() students.Parameters {
	return students.Around(m.mean.RawVector().Data, mat.DenseCopyOf(m.factor).RawMatrix().Data, float64(m.mean.Len()+4))
}
