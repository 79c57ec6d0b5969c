package models

import (
	"math"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/mat"
)

// waves are sines of a state, sin(Ωx + φ), as additional inputs of a perceptron. A perceptron without them learns smooth structure first, and edges
// and narrow structure very late or never; with sines of a suitable wavelength it learns them early (Rahimi and Recht 2007; Tancik et al. 2020). Ω and
// φ are trained like the other parameters.
type waves struct {
	linear
}

// newWaves makes n waves over dim coordinates. Their first wavelengths follow from q, the mixture in whose [Whitened] coordinates the perceptron
// receives states: over the states of one component, the angle of a wave has a standard deviation of about one radian. nil stands for a standard normal
// distribution.
func newWaves(n, dim int, q *NormalMixture) waves {
	phase := func(shape []int, stream *Stream) []float64 {
		out := make([]float64, shape[0])
		for i := range out {
			out[i] = 2 * math.Pi * stream.Float64()
		}
		return out
	}
	return waves{linear{dim, n, frequencies(q), phase}}
}

// Params lists waves.weight, Ω, [n, dim], and waves.bias, φ, [n].
func (w waves) Params() []Param { return under("waves", w.linear) }

// of builds the sines, [batch, n].
func (w waves) of(x *Node, weights []*Node) *Node { return Sin(apply(x, weights)) }

// shortestWave is the least standard deviation of a component that a wave adapts to, in units of that of all data. In columns with few different
// values, components are much narrower than the distance between two values.
const shortestWave = 0.1

// frequencies draws the rows of Ω, ω ~ N(0, (dim·Σ)⁻¹). Σ is the covariance, in whitened coordinates, of a component of q, which is drawn by its weight.
func frequencies(q *NormalMixture) Init {
	return func(shape []int, stream *Stream) []float64 {
		n, dim := shape[0], shape[1]
		out := make([]float64, 0, n*dim)
		factors := map[int]*mat.Cholesky{}
		for range n {
			row := stream.Normals(dim)
			if q != nil && q.Discrete == nil {
				k := chosen(q.Weights, stream.Float64())
				if factors[k] == nil {
					factors[k] = q.within(k)
				}
				var lower mat.TriDense
				factors[k].LTo(&lower)
				v := mat.NewVecDense(dim, row)
				_ = v.SolveVec(lower.T(), v) // its condition is bounded by shortestWave
			}
			for _, v := range row {
				out = append(out, v/math.Sqrt(float64(dim)))
			}
		}
		return out
	}
}

// within returns the covariance of component k in the coordinates of [Whitened], plus shortestWave² on the diagonal.
func (q *NormalMixture) within(k int) *mat.Cholesky {
	dim := q.Dim()
	_, w := q.Whitening()
	square := func(v []float64) *mat.Dense {
		if len(v) == dim*dim {
			return mat.NewDense(dim, dim, v)
		}
		out := mat.NewDense(dim, dim, nil)
		for i, d := range v {
			out.Set(i, i, d)
		}
		return out
	}
	var factor mat.Dense
	factor.Mul(square(w), square(q.Factors[k]))
	covariance := mat.NewSymDense(dim, nil)
	covariance.SymOuterK(1, &factor)
	for i := range dim {
		covariance.SetSym(i, i, covariance.At(i, i)+shortestWave*shortestWave)
	}
	var chol mat.Cholesky
	chol.Factorize(covariance) // positive definite by the floor
	return &chol
}
