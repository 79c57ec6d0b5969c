package samplers_test

import (
	"math"
	"slices"
	"testing"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// pottsWeights are those of the test model potts_4: 4 sites of 3 values, all couplings of cosines.
func pottsWeights() []testutil.Tensor {
	const dim = 12
	b, j := make([]float64, dim), make([]float64, dim*dim)
	for k := range dim {
		b[k] = 0.5 * math.Sin(2+float64(k))
		for l := range dim {
			j[k*dim+l] = 0.9 * math.Cos(1+float64(k*l)+2*float64(k)+2*float64(l))
		}
	}
	return []testutil.Tensor{testutil.Array(b, dim), testutil.Array(j, dim, dim)}
}

// rbmWeights are those of the test model rbm_small: 8 visible and 5 hidden bits.
func rbmWeights() []testutil.Tensor {
	w, b, c := make([]float64, 40), make([]float64, 8), make([]float64, 5)
	for i := range b {
		b[i] = 0.5 * math.Cos(2*float64(i))
		for j := range c {
			w[i*5+j] = 1.5 * math.Sin(1+float64(3*i+5*j+i*j))
			c[j] = 0.3*math.Sin(1+float64(j)) - 0.5
		}
	}
	return []testutil.Tensor{testutil.Array(w, 8, 5), testutil.Array(b, 8), testutil.Array(c, 5)}
}

// Rows drawn from the exact distribution must still have it after one step of a kernel: χ² over all states. On the way from a reference
// with other frequencies, at β = 0.3, the distribution is another one.
func TestDiscreteKernelsKeepTheirDistribution(t *testing.T) {
	testlength.Slow(t)
	potts, bits := states.Space{Sites: 4, Values: 3}, states.Space{Sites: 8, Values: 2}
	pairwise, err := models.NewPairwise(models.UniformSites(potts))
	if err != nil {
		t.Fatal(err)
	}
	rbm, err := models.NewRBM(models.UniformSites(bits), 5, false)
	if err != nil {
		t.Fatal(err)
	}
	skewed := func(s states.Space) models.Sites {
		rows := make([]uint8, 3*s.Sites)
		for i := range s.Sites {
			rows[i], rows[s.Sites+i] = uint8(i%s.Values), 1
		}
		q, err := models.FitSites(s, rows, nil)
		if err != nil {
			t.Fatal(err)
		}
		return q
	}
	testutil.Chains(t, func(t *testing.T, be *backend.Backend) {
		for _, m := range []struct {
			name    string
			energy  models.Discrete
			weights []testutil.Tensor
			logZ    float64
		}{{"potts_4", pairwise, pottsWeights(), 5.7097689217}, {"rbm_small", rbm, rbmWeights(), 12.3575222296}} {
			t.Run(m.name, func(t *testing.T) { keepsDistribution(t, be, m.energy, m.weights, m.logZ, skewed(m.energy.Space())) })
		}
	})
}

func keepsDistribution(t *testing.T, be *backend.Backend, energy models.Discrete, weights []testutil.Tensor, logZ float64, q models.Sites) {
	const rows, beta = 40_000, 0.3
	space := energy.Space()
	all := testutil.AllStates(t, space).Data
	count := len(all) / space.Dim()
	out := testutil.Eval(t, be, dtypes.Float32, append([]testutil.Tensor{testutil.Array(all, count, space.Dim())}, weights...), func(in []*Node) []*Node {
		return []*Node{energy.Energy(in[0], in[1:]), q.LogDensity(in[0])}
	})
	z, total, sum := 0.0, 0.0, 0.0
	p := make([]float64, count)
	for i := range p {
		z += math.Exp(-out[0][i])
		sum += math.Exp(out[1][i])
		p[i] = math.Exp((1-beta)*out[1][i] - beta*out[0][i])
		total += p[i]
	}
	if got := math.Log(z); math.Abs(got-logZ) > 1e-5 {
		t.Errorf("log Z %.7f by enumeration, want %.7f", got, logZ)
	}
	if math.Abs(sum-1) > 1e-5 {
		t.Errorf("the probabilities of the reference sum to %.7f, want 1", sum)
	}

	r := rng.New(5, rng.Sample, 0, 0)
	x := make([]float64, 0, rows*space.Dim())
	for range rows {
		state, u := 0, r.Float64()*total
		for ; state < count-1 && u >= p[state]; state++ {
			u -= p[state]
		}
		x = append(x, all[state*space.Dim():(state+1)*space.Dim()]...)
	}
	type kernelCase struct {
		name  string
		make  func(weights []*Node) samplers.Kernel
		right bool // it keeps the distribution
	}
	fixed := func(k samplers.Kernel) func([]*Node) samplers.Kernel {
		return func([]*Node) samplers.Kernel { return k }
	}
	cases := []kernelCase{
		{"dmala", fixed(samplers.DMALA{Space: space}), true},
		{"dmala without its test", fixed(samplers.DMALA{Space: space, Unadjusted: true}), false},
		{"gwg", fixed(samplers.GWG{Space: space}), true},
		{"metropolis", fixed(samplers.Metropolis{Space: space}), true},
	}
	if conditional, ok := energy.(models.Conditional); ok {
		gibbs := func(tested bool) func([]*Node) samplers.Kernel {
			return func(weights []*Node) samplers.Kernel {
				return samplers.Gibbs{Uniforms: conditional.Uniforms(), Sweep: func(x, beta, u *Node) (*Node, *Node) {
					y, logRatio := conditional.Sweep(x, beta, ExpandAxes(ConstAs(x, q.Logs), 0), u, weights)
					if !tested {
						logRatio = nil
					}
					return y, logRatio
				}}
			}
		}
		cases = append(cases, kernelCase{"gibbs", gibbs(true), true}, kernelCase{"gibbs without its test", gibbs(false), false})
	}
	in := append([]testutil.Tensor{testutil.Array(x, rows, space.Dim())}, weights...)
	needed := 0
	for _, c := range cases {
		needed += samplers.StepCount(c.make(nil), rows, space.Dim())
	}
	u := make([]float64, needed)
	for i := range u {
		u[i] = r.Float64()
	}
	in = append(in, testutil.Array(u, needed))
	moved := testutil.Eval(t, be, dtypes.Float32, in, func(in []*Node) []*Node {
		weights, source := in[1:len(in)-1], samplers.SourceOf(in[len(in)-1])
		target := samplers.Target{Path: samplers.Linear(func(x *Node) *Node { return energy.Energy(x, weights) }, q.LogDensity),
			Beta: MulScalar(OnesLike(ReduceSum(in[0], -1)), beta)}
		start := target.At(in[0])
		eps := MulScalar(OnesLike(target.Beta), 1.5)
		var out []*Node
		for _, c := range cases {
			k := c.make(weights)
			next, _ := k.Step(target, start, eps, source.Step(k, rows, space.Dim()))
			out = append(out, next.X)
		}
		return out
	})
	for i, x := range moved {
		chi, stayed := chiSquare(t, space, x, p, total), 0
		for row := range rows {
			if slices.Equal(x[row*space.Dim():(row+1)*space.Dim()], in[0].Data[row*space.Dim():(row+1)*space.Dim()]) {
				stayed++
			}
		}
		limit := float64(count) + 5*math.Sqrt(2*float64(count)) // five standard deviations
		if cases[i].right != (chi < limit) {
			t.Errorf("%s: χ² %.0f over %d states, want below %.0f: %t", cases[i].name, chi, count, limit, cases[i].right)
		}
		if stayed > rows*3/4 {
			t.Errorf("%s: %d of %d rows stayed, want a step that moves", cases[i].name, stayed, rows)
		}
	}
}

// chiSquare compares the shares of rows x [n·dim] with probabilities p/total of all states, in the order of an enumeration.
func chiSquare(t *testing.T, space states.Space, x, p []float64, total float64) float64 {
	wide := make([]float32, len(x))
	for i, v := range x {
		wide[i] = float32(v)
	}
	rows, err := space.Compact(wide)
	if err != nil {
		t.Fatal(err)
	}
	n, seen := len(rows)/space.Sites, make([]float64, len(p))
	for row := range n {
		state := 0
		for _, v := range rows[row*space.Sites : (row+1)*space.Sites] {
			state = state*space.Values + int(v)
		}
		seen[state]++
	}
	chi := 0.0
	for i, got := range seen {
		want := p[i] / total * float64(n)
		chi += (got - want) * (got - want) / want
	}
	return chi
}
