package samplers_test

import (
	"math"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// halfSquare is E = ½‖x‖², so that ∇E = x.
type halfSquare struct{}

func (halfSquare) Dim() int               { return 3 }
func (halfSquare) Params() []models.Param { return nil }
func (halfSquare) Energy(x *Node, _ []*Node) *Node {
	return MulScalar(ReduceSum(Square(x), -1), 0.5)
}

func TestClippedStepAndFlowOfAnEnergy(t *testing.T) {
	shrunk := math.Exp(-2) // dx/dt = −x for a time of 2
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		for _, tc := range []struct {
			sampler samplers.Config
			want    [3]float64
		}{
			{samplers.Config{Kind: "langevin", Steps: 1, StepSize: schedules.Constant(10), NoiseStd: new(0.0), ClipValue: new(0.01)}, [3]float64{0.9, -1.9, -0.045}},
			{samplers.Config{Kind: "flow", Integrator: "rk4", NegateVelocity: new(true), Duration: new(2.0)}, [3]float64{shrunk, -2 * shrunk, 0.005 * shrunk}},
		} {
			trace, err := samplers.Run(t.Context(), b, samplers.RunOptions{Sampler: tc.sampler, Network: halfSquare{}, Chains: 1, Start: []float32{1, -2, 0.005}})
			if err != nil {
				t.Fatal(err)
			}
			for i, want := range tc.want {
				if math.Abs(trace.X[i]-want) > 1e-5 {
					t.Errorf("%s: %v, want %v", tc.sampler.Kind, trace.X, tc.want)
				}
			}
		}
	})
}

func TestNoiseStdIsTheDeviationOfAStep(t *testing.T) {
	const chains = 2000
	c := samplers.Config{Kind: "langevin", Steps: 1, StepSize: schedules.Constant(10), NoiseStd: new(0.005)}
	if beta, ok := c.EffectiveBeta(); !ok || math.Abs(beta-8e5) > 1 { // 2·10/0.005²
		t.Errorf("β %g, want 8e5", beta)
	}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		trace, err := samplers.Run(t.Context(), b, samplers.RunOptions{Sampler: c, Network: halfSquare{}, Chains: chains, Start: make([]float32, 3*chains)})
		if err != nil {
			t.Fatal(err)
		}
		if sd := stat.StdDev(trace.X, nil); math.Abs(sd/0.005-1) > 4/math.Sqrt(2*3*chains) {
			t.Errorf("deviation %g, want 0.005", sd)
		}
	})
}
