package diagnostics

import (
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/rng"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
)

// component is one Gaussian of a mixture.
type component struct {
	weight   float64
	mean     []float64
	inverse  []float64 // [dim, dim], L⁻¹ of its covariance LLᵀ, lower triangular
	logScale float64   // Σ log L_jj + ½ dim log 2π
}

type mixture []component

// covarianceFloor is added to the variances of rows scaled to 1, so that no Gaussian shrinks onto a single row.
const covarianceFloor = 1e-4

// mixtureEstimate is a mixture of Gaussians with full covariances, fitted by expectation maximisation (Dempster, Laird and Rubin
// 1977); their number is the one with the lowest Bayesian information criterion (Schwarz 1978).
func mixtureEstimate(train, test []float64, dim int, stream *rng.Stream) Estimate {
	n := len(train) / dim
	var best mixture
	least := math.Inf(1)
	for _, k := range []int{1, 2, 3, 4, 6, 8, 12, 16} {
		params := k*(1+dim+dim*(dim+1)/2) - 1
		if k > 1 && 2*params > n {
			break
		}
		m, likelihood := fitMixture(train, dim, k, stream)
		criterion := float64(params)*math.Log(float64(n)) - 2*likelihood
		if criterion > least && k > 4 {
			break // the criterion has its minimum
		}
		if criterion < least || best == nil {
			best, least = m, criterion
		}
	}
	out := Estimate{Name: "Gaussian mixture", Setting: fmt.Sprintf("%d components", len(best)), LogDensity: make([]float64, len(test)/dim)}
	if len(best) == 1 {
		out.Setting = "1 component"
	}
	terms := make([]float64, len(best))
	for i := range out.LogDensity {
		out.LogDensity[i] = best.logDensity(test[i*dim:(i+1)*dim], terms)
	}
	return out
}

// logDensity is that at x; terms is a buffer with a number for each component, and gets the logarithms of their shares.
func (m mixture) logDensity(x, terms []float64) float64 {
	for k, c := range m {
		terms[k] = math.Log(c.weight) - c.logScale - 0.5*c.distance(x)
	}
	total := floats.LogSumExp(terms)
	floats.AddConst(-total, terms)
	return total
}

// distance is the squared Mahalanobis distance of x from the mean.
func (c *component) distance(x []float64) float64 {
	dim, sum := len(x), 0.0
	for i := range dim {
		row, z := c.inverse[i*dim:i*dim+i+1], 0.0
		for j, w := range row {
			z += w * (x[j] - c.mean[j])
		}
		sum += z * z
	}
	return sum
}

// fitMixture fits k components and gives the log likelihood of the rows.
func fitMixture(rows []float64, dim, k int, stream *rng.Stream) (mixture, float64) {
	n := len(rows) / dim
	share := make([][]float64, n) // of every component in a row
	for i, nearest := range firstClusters(rows, dim, k, stream) {
		share[i] = make([]float64, k)
		share[i][nearest] = 1
	}
	m := make(mixture, k)
	likelihood := math.Inf(-1)
	for range 60 {
		for j := range m {
			m[j] = fitComponent(rows, dim, share, j)
		}
		before := likelihood
		likelihood = 0
		for i := range share {
			likelihood += m.logDensity(rows[i*dim:(i+1)*dim], share[i])
			for j, l := range share[i] {
				share[i][j] = math.Exp(l)
			}
		}
		if likelihood-before < 1e-3*float64(n) {
			break
		}
	}
	return m, likelihood
}

// firstClusters gives every row the nearest of k rows, which are drawn far from each other: k-means++ (Arthur and Vassilvitskii
// 2007), with a few rounds of k-means.
func firstClusters(rows []float64, dim, k int, stream *rng.Stream) []int {
	n := len(rows) / dim
	centres := append([]float64{}, rows[stream.IntN(n)*dim:][:dim]...)
	for len(centres) < k*dim {
		squared := squaredDistances(rows, centres, dim)
		total := 0.0
		for _, d := range squared {
			total += floats.Min(d)
		}
		at, left := 0, stream.Float64()*total
		for i, d := range squared {
			if at = i; left < floats.Min(d) {
				break
			}
			left -= floats.Min(d)
		}
		centres = append(centres, rows[at*dim:(at+1)*dim]...)
	}
	nearest := make([]int, n)
	for range 5 {
		sums, counts := make([]float64, k*dim), make([]float64, k)
		for i, d := range squaredDistances(rows, centres, dim) {
			nearest[i] = floats.MinIdx(d)
			floats.Add(sums[nearest[i]*dim:][:dim], rows[i*dim:][:dim])
			counts[nearest[i]]++
		}
		for j, c := range counts {
			if c > 0 {
				floats.ScaleTo(centres[j*dim:][:dim], 1/c, sums[j*dim:][:dim])
			}
		}
	}
	return nearest
}

// fitComponent is the Gaussian of the rows, each counted by its share of component k.
func fitComponent(rows []float64, dim int, share [][]float64, k int) component {
	c := component{mean: make([]float64, dim), inverse: make([]float64, dim*dim)}
	total := 1e-9 // avoids division by zero for a component without rows
	for i, s := range share {
		total += s[k]
		floats.AddScaled(c.mean, s[k], rows[i*dim:][:dim])
	}
	floats.Scale(1/total, c.mean)
	c.weight = total / float64(len(share))
	cov, d := mat.NewSymDense(dim, nil), make([]float64, dim)
	for i, s := range share {
		if s[k] > 1e-12 {
			floats.SubTo(d, rows[i*dim:][:dim], c.mean)
			cov.SymRankOne(cov, s[k]/total, mat.NewVecDense(dim, d))
		}
	}
	for j := range dim {
		cov.SetSym(j, j, cov.At(j, j)+covarianceFloor)
	}
	var chol mat.Cholesky
	var lower, inverse mat.TriDense
	chol.Factorize(cov) // always positive definite because of the floor
	chol.LTo(&lower)
	_ = inverse.InverseTri(&lower) // cannot fail: the floor limits its condition to about 1e4
	c.logScale = 0.5 * float64(dim) * math.Log(2*math.Pi)
	for i := range dim {
		c.logScale += math.Log(lower.At(i, i))
		for j := range i + 1 {
			c.inverse[i*dim+j] = inverse.At(i, j)
		}
	}
	return c
}
