package baseline

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
)

// Gaussian fits one normal distribution, in any dimension. Its covariance is full if Options.Work allows that, and otherwise of low rank
// plus a diagonal. ok is false if the covariance cannot be factorised, as after an overflow.
func (t *Task) Gaussian() (_ Estimate, ok bool) {
	if math.Pow(float64(t.dim), 3) > t.options.Work {
		return t.lowRankGaussian()
	}
	fit, validation := t.split(t.numRows())
	scatter := t.scatter(fit)
	best := 0.0
	bestLikelihood := math.Inf(-1)
	for _, shrinkage := range []float64{0, 0.003, 0.03, 0.2, 0.6, 1} {
		logs, ok := t.normalLogDensity(validation, scatter, len(fit)/t.dim, shrinkage)
		if !ok {
			continue
		}
		if floats.Sum(logs) < bestLikelihood {
			break
		}
		best = shrinkage
		bestLikelihood = floats.Sum(logs)
	}
	scatter.AddSym(scatter, t.scatter(t.train[len(fit):]))
	logs, ok := t.normalLogDensity(t.test, scatter, t.numRows(), best)
	return t.inUnits(Estimate{Name: "Gaussian", Setting: "full covariance", LogDensity: logs}), ok
}

// matrix wraps rows [n·dim] without copying them.
func (t *Task) matrix(rows []float64) *mat.Dense { return mat.NewDense(len(rows)/t.dim, t.dim, rows) }

// scatter returns Σ xxᵀ over rows [n·dim].
func (t *Task) scatter(rows []float64) *mat.SymDense {
	const block = 128 // rows that stay in the cache
	sum := make([]float64, t.dim*t.dim)
	for part := range slices.Chunk(rows, block*t.dim) {
		stats.AddOuterProduct(sum, part, t.dim)
	}
	return mat.NewSymDense(t.dim, sum)
}

// normalLogDensity evaluates rows under the centred normal distribution with the scatter of n rows, shrunk towards independent columns.
func (t *Task) normalLogDensity(rows []float64, scatter *mat.SymDense, n int, shrinkage float64) (logs []float64, ok bool) {
	var covariance mat.SymDense
	covariance.ScaleSym((1-shrinkage)/float64(n), scatter)
	for j, floor := range t.floor {
		covariance.SetSym(j, j, covariance.At(j, j)+shrinkage*(1-floor)+floor+minVariance)
	}
	var cholesky mat.Cholesky
	if !cholesky.Factorize(&covariance) {
		return nil, false
	}
	var lower mat.TriDense
	cholesky.LTo(&lower)
	factor := lower.RawTriangular()
	logNorm := cholesky.LogDet() + float64(t.dim)*math.Log(2*math.Pi)
	z := make([]float64, t.dim)
	for row := range slices.Chunk(rows, t.dim) {
		for j, v := range row { // solves Lz = x
			line := factor.Data[j*factor.Stride:]
			z[j] = (v - floats.Dot(line[:j], z[:j])) / line[j]
		}
		logs = append(logs, -(floats.Dot(z, z)+logNorm)/2)
	}
	return logs, true
}

// lowRankGaussian is probabilistic PCA (Tipping and Bishop 1999) of the standardised rows. The variances come from validation rows, since
// the rows that chose the axes overstate them.
func (t *Task) lowRankGaussian() (_ Estimate, ok bool) {
	const passes = 6 // products with all rows, in principalAxes
	fit, validation := t.split(t.numRows())
	rank := max(1, min(int(t.options.Work/passes/float64(len(fit))), len(fit)/t.dim/4, t.dim/2))
	axes, ok := t.principalAxes(fit, rank)
	if !ok {
		return Estimate{}, false
	}
	// squares returns a row's squared coordinates on the axes, and then its squared distance from their span.
	squares := func(row []float64) []float64 {
		out := make([]float64, rank+1)
		for k := range rank {
			along := floats.Dot(row, axes.RawRowView(k))
			out[k] = along * along
		}
		out[rank] = max(0, floats.Dot(row, row)-floats.Sum(out))
		return out
	}
	variances := make([]float64, rank+1)
	for row := range slices.Chunk(validation, t.dim) {
		floats.AddScaled(variances, float64(t.dim)/float64(len(validation)), squares(row))
	}
	variances[rank] = max(variances[rank]/float64(t.dim-rank), slices.Min(t.floor), minVariance)
	logNorm := float64(t.dim-rank) * math.Log(2*math.Pi*variances[rank])
	for k := range rank {
		variances[k] = max(variances[k], variances[rank])
		logNorm += math.Log(2 * math.Pi * variances[k])
	}
	out := Estimate{Name: "Gaussian", Setting: fmt.Sprintf("%d principal axes", rank)}
	for row := range slices.Chunk(t.test, t.dim) {
		terms := squares(row)
		floats.Div(terms, variances)
		out.LogDensity = append(out.LogDensity, -(floats.Sum(terms)+logNorm)/2)
	}
	return t.inUnits(out), true
}

// principalAxes returns orthonormal axes [rank, dim] of centred rows, by randomised subspace iteration.
func (t *Task) principalAxes(rows []float64, rank int) (_ *mat.Dense, ok bool) {
	const iterations = 3
	x := t.matrix(rows)
	axes := t.matrix(rng.New(t.options.Seed, rng.Evaluate, axisStream, 0).Normals(rank * t.dim))
	for range iterations {
		var along, vectors mat.Dense
		along.Mul(axes, x.T())
		axes.Mul(&along, x)
		var svd mat.SVD
		if !svd.Factorize(axes, mat.SVDThin) {
			return nil, false
		}
		svd.VTo(&vectors)
		axes.Copy(vectors.T())
	}
	return axes, true
}
