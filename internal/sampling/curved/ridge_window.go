package curved

import (
	"math"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
)

// Lengths are in the standard deviations of the last approximation.
const (
	maxNewtonSteps = 12
	maxHalvings    = 6    // of a step that does not lower the energy
	differenceStep = 0.01 // which is above the rounding errors of float32
	convergedStep  = 0.1
	minCurvature   = 0.1
)

// window is the density times a normal window along a coordinate, with the Laplace approximation so far.
type window struct {
	energy        Energy
	coordinate    int
	centre, width float64
	mode          []float64  // [dim]
	root          *mat.Dense // R of the covariance RRᵀ, [dim, dim]
}

// shift moves the window, and the mode along its regression on the coordinate.
func (w *window) shift(by float64) {
	var covariances mat.VecDense
	covariances.MulVec(w.root, w.root.RowView(w.coordinate))
	floats.AddScaled(w.mode, by/covariances.AtVec(w.coordinate), covariances.RawVector().Data)
	w.centre += by
}

// at is [Energy] with the window. The results are nil if a point is outside of the support.
func (w *window) at(points ...[]float64) (energies []float64, gradients [][]float64) {
	energies, gradients = w.energy(points)
	for i, y := range points {
		if gradients[i] == nil {
			return nil, nil
		}
		off := (y[w.coordinate] - w.centre) / w.width
		energies[i] += off * off / 2
		gradients[i][w.coordinate] += off / w.width
	}
	return energies, gradients
}

// laplace finds the mode by Newton's method, and returns the logarithm of the integral of the normal approximation there.
func (w *window) laplace() (logMass float64, converged bool) {
	dim := len(w.mode)
	for range maxNewtonSteps {
		points := [][]float64{w.mode}
		for k := range dim {
			points = append(points, w.moved(differenceStep, mat.Col(nil, k, w.root)))
		}
		energies, gradients := w.at(points...)
		if energies == nil || !w.updateRoot(gradients[0], gradients[1:]) {
			break
		}
		var whitened, uphill mat.VecDense
		whitened.MulVec(w.root.T(), mat.NewVecDense(dim, gradients[0]))
		if whitened.Norm(2) < convergedStep {
			logVolume, _ := mat.LogDet(w.root)
			return -energies[0] + logVolume + float64(dim)/2*math.Log(2*math.Pi), true
		}
		uphill.MulVec(w.root, &whitened)
		if !w.descend(uphill.RawVector().Data, energies[0]) {
			break
		}
	}
	return 0, false
}

func (w *window) moved(by float64, direction []float64) []float64 {
	return floats.AddScaledTo(make([]float64, len(w.mode)), w.mode, by, direction)
}

// updateRoot sets the covariance to the inverse Hessian, from the gradients at the mode and after a small step along each column of the root.
// Beside a curved ridge the Hessian is indefinite, so its eigenvalues count without their signs. It reports whether they are finite.
func (w *window) updateRoot(gradient []float64, nearby [][]float64) bool {
	dim := len(gradient)
	changes := mat.NewDense(dim, dim, nil)
	for k, other := range nearby {
		floats.SubTo(changes.RawRowView(k), other, gradient)
	}
	var whitened, symmetric, vectors mat.Dense
	whitened.Mul(changes, w.root)
	symmetric.Add(&whitened, whitened.T())
	symmetric.Scale(1/(2*differenceStep), &symmetric)
	var eigen mat.EigenSym
	if sum := mat.Sum(&symmetric); math.IsNaN(sum) || math.IsInf(sum, 0) || !eigen.Factorize(mat.NewSymDense(dim, symmetric.RawMatrix().Data), true) {
		return false
	}
	eigen.VectorsTo(&vectors)
	curvatures := eigen.Values(nil)
	vectors.Apply(func(_, k int, v float64) float64 { return v / math.Sqrt(max(math.Abs(curvatures[k]), minCurvature)) }, &vectors)
	w.root.Mul(w.root, &vectors)
	return true
}

// descend moves the mode against a direction by backtracking, and reports whether that has led below an energy.
func (w *window) descend(uphill []float64, energy float64) bool {
	for halvings := range maxHalvings {
		next := w.moved(-math.Ldexp(1, -halvings), uphill)
		if energies, _ := w.at(next); energies != nil && energies[0] < energy {
			w.mode = next
			return true
		}
	}
	return false
}

// cholesky returns the factor of the covariance as [Normal] has it; nil if that is singular.
func (w *window) cholesky() (rows [][]float64) {
	var covariance mat.SymDense
	covariance.SymOuterK(1, w.root)
	var factor mat.Cholesky
	if !factor.Factorize(&covariance) {
		return nil
	}
	for i := range w.mode {
		rows = append(rows, mat.Col(nil, i, factor.RawU())[:i+1])
	}
	return rows
}
