package samplers_test

import (
	"math"
	"testing"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// bitsWeights are those of the test model bits_8: 8 bits, all coupled.
func bitsWeights() []testutil.Tensor {
	b, j := make([]float64, 8), make([]float64, 64)
	for i := range b {
		b[i] = 0.4 * math.Cos(1+float64(i))
		for k := range b {
			j[i*8+k] = 1.2 * math.Sin(1+float64(2*i*k+i+k))
		}
	}
	return []testutil.Tensor{testutil.Array(b, 8), testutil.Array(j, 8, 8)}
}

// From the exact distribution a kernel takes as many proposals as its transition matrix says, which was computed elsewhere in float64: another distribution of
// the proposals, or another one of the way back, has another number.
func TestDiscreteKernelsTakeWhatTheyShould(t *testing.T) {
	const rows = 40_000
	bits, potts := states.Space{Sites: 8, Values: 2}, states.Space{Sites: 4, Values: 3}
	spins, err := models.NewPairwise(models.UniformSites(bits))
	if err != nil {
		t.Fatal(err)
	}
	categories, err := models.NewPairwise(models.UniformSites(potts))
	if err != nil {
		t.Fatal(err)
	}
	type known struct {
		name   string
		kernel samplers.Kernel
		eps    float64
		accept float64
	}
	machine, err := models.NewRBM(models.UniformSites(bits), 5, false)
	if err != nil {
		t.Fatal(err)
	}
	fitted := models.UniformSites(bits)
	for i, p := range []float64{0.5398616487, 0.1941908771, 0.8442542769, 0.5683403006, 0.6584741873, 0.542508188, 0.7236322479, 0.9305581914} {
		fitted.Logs[i] = math.Log(p / (1 - p))
	}
	testutil.Backends(t, func(t *testing.T, be *backend.Backend) {
		for _, m := range []struct {
			energy  models.Discrete
			weights []testutil.Tensor
			beta    float64      // on the path from q, if that is not 1
			q       models.Sites // whose means are those of the model
			logZ    float64
			kernels []known
		}{
			{spins, bitsWeights(), 1, models.UniformSites(bits), 8.4200010117, []known{{"dmala, 0.5", samplers.DMALA{Space: bits}, 0.5, 0.7535004804}, {"dmala, 1", samplers.DMALA{Space: bits}, 1, 0.6061051574},
				{"gwg", samplers.GWG{Space: bits}, 1, 0.8441021452}, {"metropolis", samplers.Metropolis{Space: bits}, 1, 0.4592189793}}},
			{categories, pottsWeights(), 1, models.UniformSites(potts), 5.7097689217, []known{{"dmala, 1", samplers.DMALA{Space: potts}, 1, 0.7585671587}, {"dmala, 2", samplers.DMALA{Space: potts}, 2, 0.6458219598}}},
			{machine, rbmWeights(), 0.5, fitted, 6.168330318, []known{{"gibbs", samplers.Gibbs{Uniforms: machine.Uniforms()}, 1, 0.9384931461}}},
		} {
			space := m.energy.Space()
			all := testutil.AllStates(t, space)
			logs := testutil.Eval(t, be, dtypes.Float32, append([]testutil.Tensor{all}, m.weights...), func(in []*Node) []*Node {
				return []*Node{Sub(MulScalar(m.q.LogDensity(in[0]), 1-m.beta), MulScalar(m.energy.Energy(in[0], in[1:]), m.beta))}
			})[0]
			p, total := make([]float64, len(logs)), 0.0
			for i, l := range logs {
				p[i] = math.Exp(l)
				total += p[i]
			}
			if got := math.Log(total); math.Abs(got-m.logZ) > 1e-5 {
				t.Errorf("%v: log Z %.7f, want %.7f", space, got, m.logZ)
			}
			r := rng.New(5, rng.Sample, 0, 0)
			x := make([]float64, 0, rows*space.Dim())
			for range rows {
				state, u := 0, r.Float64()*total
				for ; state < len(p)-1 && u >= p[state]; state++ {
					u -= p[state]
				}
				x = append(x, all.Data[state*space.Dim():(state+1)*space.Dim()]...)
			}
			needed := 0
			for _, k := range m.kernels {
				needed += samplers.StepCount(k.kernel, rows, space.Dim())
			}
			u := make([]float64, needed)
			for i := range u {
				u[i] = r.Float64()
			}
			in := append([]testutil.Tensor{testutil.Array(x, rows, space.Dim()), testutil.Array(u, needed)}, m.weights...)
			taken := testutil.Eval(t, be, dtypes.Float32, in, func(in []*Node) []*Node {
				source := samplers.SourceOf(in[1])
				target := samplers.Target{Path: samplers.Linear(func(x *Node) *Node { return m.energy.Energy(x, in[2:]) }, m.q.LogDensity), Beta: MulScalar(OnesLike(ReduceSum(in[0], -1)), m.beta)}
				start := target.At(in[0])
				var out []*Node
				for _, k := range m.kernels {
					if k.name == "gibbs" {
						k.kernel = samplers.Gibbs{Uniforms: machine.Uniforms(), Sweep: func(x, beta, u *Node) (*Node, *Node) {
							return machine.Sweep(x, beta, ExpandAxes(ConstAs(x, m.q.Logs), 0), u, in[2:])
						}}
					}
					_, info := k.kernel.Step(target, start, MulScalar(OnesLike(target.Beta), k.eps), source.Step(k.kernel, rows, space.Dim()))
					out = append(out, ReduceAllMean(info.Accept))
				}
				return out
			})
			for i, k := range m.kernels {
				if got := taken[i][0]; math.Abs(got-k.accept) > 0.012 { // five standard errors
					t.Errorf("%v, %s: %.4f of the proposals taken, want %.4f", space, k.name, got, k.accept)
				}
			}
		}
	})
}
