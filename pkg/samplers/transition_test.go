package samplers_test

import (
	"math"
	"testing"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// matrix is a square of numbers for pairs of states: [from][to].
type matrix [][]float64

// fill makes a matrix of n states.
func fill(n int, of func(from, to int) float64) matrix {
	m := make(matrix, n)
	for i := range m {
		m[i] = make([]float64, n)
		for j := range m[i] {
			m[i][j] = of(i, j)
		}
	}
	return m
}

// tested is a kernel that makes proposals with logarithms m and accepts them by the ratio of the distributions and of the way back, whose logarithms
// may be others. It gives the share that is accepted under logP as well.
func (m matrix) tested(logP []float64, back matrix) (kernel matrix, accept float64) {
	kernel = fill(len(m), func(from, to int) float64 {
		if from == to {
			return 0
		}
		return math.Exp(m[from][to] + min(0, logP[to]-logP[from]+back[to][from]-m[from][to]))
	})
	total := 0.0
	for i, row := range kernel {
		moved := 0.0
		for _, p := range row {
			moved += p
		}
		row[i] = 1 - moved
		accept += math.Exp(logP[i]) * (moved + math.Exp(m[i][i])) // to stay is to accept the same state
		total += math.Exp(logP[i])
	}
	return kernel, accept / total
}

// off is by how much the distribution that a kernel leaves alone differs from logP, in total variation.
func (m matrix) off(logP []float64) float64 {
	distribution, next := make([]float64, len(m)), make([]float64, len(m))
	distribution[0] = 1
	for moved := 1.0; moved > 1e-12; {
		clear(next)
		for i, row := range m {
			for j, p := range row {
				next[j] += distribution[i] * p
			}
		}
		moved = 0
		for i := range distribution {
			moved += math.Abs(next[i] - distribution[i])
		}
		distribution, next = next, distribution
	}
	z, sum := 0.0, 0.0
	for _, v := range logP {
		z += math.Exp(v)
	}
	for i, v := range logP {
		sum += math.Abs(distribution[i] - math.Exp(v)/z)
	}
	return sum / 2
}

// exp turns logarithms into probabilities.
func (m matrix) exp() matrix {
	return fill(len(m), func(i, j int) float64 { return math.Exp(m[i][j]) })
}

// The transition matrices of the kernels, from their own proposals: the right ones leave the distribution alone, and each way of getting one wrong is
// off by a number that was computed elsewhere.
func TestTransitionMatricesOfDiscreteKernels(t *testing.T) {
	bits, potts := states.Space{Sites: 8, Values: 2}, states.Space{Sites: 4, Values: 3}
	for _, m := range []struct {
		space   states.Space
		weights []testutil.Tensor
		eps     [2]float64
		// At each ε: the share that is accepted, and what comes of no proposal back, of no test, and of the gradient here for the way back.
		want [2][4]float64
	}{
		{bits, bitsWeights(), [2]float64{0.5, 1}, [2][4]float64{{0.7535004804, 0.284102206, 0.2413502864, 0.0997530823}, {0.6061051574, 0.2369452847, 0.345606597, 0.1495406763}}},
		{potts, pottsWeights(), [2]float64{1, 2}, [2][4]float64{{0.7585671587, 0.2674185235, 0.2215330307, math.NaN()}, {0.6458219598, 0.216047806, 0.2943763215, math.NaN()}}},
	} {
		energy, err := models.NewPairwise(models.UniformSites(m.space))
		if err != nil {
			t.Fatal(err)
		}
		all := testutil.AllStates(t, m.space)
		n, dim := all.Shape[0], m.space.Dim()
		testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
			out := testutil.Eval(t, b, dtypes.Float64, append([]testutil.Tensor{all}, m.weights...), func(in []*Node) []*Node {
				flat := models.UniformSites(m.space)
				target := samplers.Target{Path: samplers.Linear(func(x *Node) *Node { return energy.Energy(x, in[1:]) }, flat.LogDensity), Beta: OnesLike(ReduceSum(in[0], -1))}
				at := target.At(in[0])
				pairs := func(logits *Node) *Node { // of every state with every other
					from := Reshape(BroadcastToDims(ExpandAxes(logits, 1), n, n, dim), n*n, dim)
					to := Reshape(BroadcastToDims(ExpandAxes(in[0], 0), n, n, dim), n*n, dim)
					return models.SiteDistribution{Space: m.space, Logits: from}.LogProb(to)
				}
				result := []*Node{at.LogP, at.Grad, pairs(at.Grad)} // the last draws all sites at once, each given the others as they were
				for _, eps := range m.eps {
					result = append(result, pairs(samplers.DMALA{Space: m.space}.Proposal(at, MulScalar(OnesLike(at.LogP), eps)).Logits))
				}
				return append(result, LogSoftmax(samplers.GWG{Space: m.space}.Changes(at), -1))
			})
			logP, slope := out[0], out[1]
			square := func(v []float64) matrix { return fill(n, func(i, j int) float64 { return v[i*n+j] }) }
			check := func(name string, got, want float64) {
				t.Helper()
				if !math.IsNaN(want) && math.Abs(got-want) > 1e-7 {
					t.Errorf("%v, %s: %.9f, want %.9f", m.space, name, got, want)
				}
			}
			for i, eps := range m.eps {
				forward, want := square(out[3+i]), m.want[i]
				right, accept := forward.tested(logP, forward)
				check("dmala", right.off(logP), 0)
				check("accepted", accept, want[0])
				oneWay, _ := forward.tested(logP, fill(n, func(from, to int) float64 { return forward[to][from] }))
				check("without the proposal back", oneWay.off(logP), want[1])
				check("without a test", forward.exp().off(logP), want[2])
				if m.space.Binary() {
					stale, _ := forward.tested(logP, fill(n, func(from, to int) float64 { // from the proposal to the state that it was made at
						sum := 0.0
						for k := range dim {
							l := 0.5*slope[to*dim+k] + (all.Data[from*dim+k]-0.5)/eps
							sum += all.Data[to*dim+k]*l - max(l, 0) - math.Log1p(math.Exp(-math.Abs(l)))
						}
						return sum
					}))
					check("with the gradient here for the way back", stale.off(logP), want[3])
				}
			}
			if !m.space.Binary() {
				return
			}
			check("all sites at once", square(out[2]).exp().off(logP), 0.3226062206)
			flips := fill(n, func(from, to int) float64 {
				if d := from ^ to; d != 0 && d&(d-1) == 0 { // the first bit is the highest digit
					return out[5][from*dim+dim-1-int(math.Round(math.Log2(float64(d))))]
				}
				return math.Inf(-1)
			})
			finite := func(m matrix) matrix { // impossible proposals have no way back either
				return fill(n, func(i, j int) float64 { return max(m[i][j], -1e300) })
			}
			flips = finite(flips)
			right, accept := flips.tested(logP, flips)
			check("gwg", right.off(logP), 0)
			check("gwg, accepted", accept, 0.8441021452)
			oneWay, _ := flips.tested(logP, fill(n, func(from, to int) float64 { return flips[to][from] }))
			check("gwg without the proposal back", oneWay.off(logP), 0.318731145)
		})
	}
}
