package samplers_test

import (
	"context"
	"errors"
	"math"
	"slices"
	"strings"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// halfLine is the Gamma(3, 1) distribution, x − 2 log x, which is NaN for x < 0; if beyond is not 0, it is the energy there.
type halfLine struct{ beyond float64 }

func (halfLine) Dim() int               { return 1 }
func (halfLine) Params() []models.Param { return nil }
func (e halfLine) Energy(x *Node, _ []*Node) *Node {
	x = Reshape(x, -1)
	if e.beyond == 0 {
		return Sub(x, MulScalar(Log(x), 2))
	}
	in := GreaterThan(x, ScalarZero(x.Graph(), x.DType()))
	safe := Where(in, x, OnesLike(x))
	return Where(in, Sub(safe, MulScalar(Log(safe), 2)), MulScalar(OnesLike(x), e.beyond))
}

// Half of the first draws lie where the distribution has no density, however the energy says so. No chain begins there.
func TestChainsBeginWhereTheEnergyIsFinite(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		for _, beyond := range []float64{0, math.NaN(), math.Inf(1)} {
			for _, config := range []samplers.Config{{Kind: "mala", Steps: 20, StepSize: schedules.Constant(0.5)}, {Kind: "hmc", Steps: 20, LeapfrogSteps: 4, StepSize: schedules.Constant(0.4)}} {
				if b.Kind() != backend.Go && (config.Kind != "mala" || beyond != 0) {
					continue // the starts are the host's matter
				}
				o := samplers.RunOptions{Sampler: config, Network: halfLine{beyond}, Chains: 1000, StartStd: 4, Burn: 120, Thin: 5, Trajectory: true, Seed: 1, BlockGradients: 5}
				trace := run(t, b, o)
				if least := slices.Min(trace.Trajectory); !(least > 0) || trace.Frozen != 0 || trace.Lost != 0 {
					t.Errorf("%s, %g beyond: a state at %g, %d frozen, %d lost", config.Kind, beyond, least, trace.Frozen, trace.Lost)
				}
				// 1000 independent draws of variance 3.
				if m, _ := moments(trace.X, 1); math.Abs(m[0]-3) > 5*math.Sqrt(3./1000) {
					t.Errorf("%s, %g beyond: mean %.3f, want 3", config.Kind, beyond, m[0])
				}
				if beyond != 0 {
					continue
				}
				if again := run(t, b, o); !slices.Equal(again.Trajectory, trace.Trajectory) {
					t.Errorf("%s: the same seed gives other numbers", config.Kind)
				}
			}
		}
	})
}

func TestChainsThatCannotBegin(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	o := samplers.RunOptions{Sampler: samplers.Config{Kind: "mala", Steps: 5}, Network: halfLine{}, Chains: 4, Start: []float32{1, 2, -3, 4}}
	if _, err := samplers.Run(context.Background(), b, o); err == nil || !strings.Contains(err.Error(), "start: row 2, [-3]") {
		t.Errorf("a start without density: %v", err)
	}
	for _, kind := range []string{"mala", "langevin", "gradient_descent"} {
		o := samplers.RunOptions{Sampler: samplers.Config{Kind: kind, Steps: 5}, Network: everywhere{math.NaN()}, Chains: 4}
		var none *samplers.NoStartError
		if _, err := samplers.Run(context.Background(), b, o); !errors.As(err, &none) || none.Chains != 4 {
			t.Errorf("%s: an energy that is NaN everywhere: %v", kind, err)
		}
	}
}

// everywhere is an energy of one value.
type everywhere struct{ value float64 }

func (everywhere) Dim() int               { return 1 }
func (everywhere) Params() []models.Param { return nil }
func (e everywhere) Energy(x *Node, _ []*Node) *Node {
	return AddScalar(MulScalar(Reshape(x, -1), 0), e.value)
}

// Far out the steps are too long for the slope, and chains that begin there stay: such chains get other starts. Steps that are too long
// everywhere leave chains where they began, and the trace says so.
func TestChainsThatCannotMove(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	valley := energyOf(t, "rosenbrock", 2, nil)
	o := samplers.RunOptions{Sampler: samplers.Config{Kind: "hmc", Steps: 20, StepSize: schedules.Constant(0.02)}, Network: valley, Chains: 50, StartStd: 3, Seed: 1}
	if stuck := run(t, b, o); stuck.Frozen == 0 {
		t.Error("no chain is stuck without a burn-in: the example shows nothing")
	}
	o.Burn = 150
	if trace := run(t, b, o); trace.Frozen != 0 {
		t.Errorf("%d of 50 chains never moved, chain %d first", trace.Frozen, trace.FirstFrozen)
	}
	// The first call is the last of a burn-in as long as a block.
	short := samplers.RunOptions{Sampler: samplers.Config{Kind: "mala", Steps: 100, StepSize: schedules.Constant(0.0005), AcceptTarget: ptr(0.5)},
		Network: valley, Chains: 50, StartStd: 3, Burn: 10, Seed: 1}
	if trace := run(t, b, short); trace.Frozen > 10 {
		t.Errorf("a burn-in of one block: %d of 50 chains never moved, want few", trace.Frozen)
	}
	o.Sampler.StepSize = schedules.Constant(100)
	if trace := run(t, b, o); trace.Frozen != 50 || trace.FirstFrozen != 0 {
		t.Errorf("steps of 100: %d frozen, want all 50", trace.Frozen)
	}
}

// Every row gets its own first good draw, however many rows share a call.
func TestStartsDoNotDependOnOneAnother(t *testing.T) {
	settle := func(ok []bool) []float64 {
		x := make([]float64, 6)
		err := samplers.Starts{Rows: 6, Dim: 1,
			Draw: func(row, n int, into []float64) { into[0] = float64(100*row + n) },
			Good: func(x []float64) ([]bool, error) {
				out := make([]bool, len(x))
				for i, v := range x {
					out[i] = int(v)%100 >= 3+int(v)/100
				}
				return out, nil
			}}.Settle(x, ok)
		if err != nil {
			t.Fatal(err)
		}
		return x
	}
	if got, want := settle(make([]bool, 6)), []float64{3, 104, 205, 306, 407, 508}; !slices.Equal(got, want) {
		t.Errorf("all rows: %v, want %v", got, want)
	}
	if got, want := settle([]bool{true, true, false, true, true, false}), []float64{0, 0, 205, 0, 0, 508}; !slices.Equal(got, want) {
		t.Errorf("two rows: %v, want %v", got, want)
	}
}
