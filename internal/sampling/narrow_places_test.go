package sampling

import (
	"math"
	"math/rand/v2"
	"testing"

	. "github.com/gomlx/gomlx/pkg/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/mixtures"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// effects are normal effects of a common deviation τ, which has a half-normal distribution: x is log τ and the effects. log Z is 0, and τ is
// below t with a probability of about 0.8t.
type effects struct{ n int }

func (e effects) Dim() int             { return e.n + 1 }
func (effects) Params() []models.Param { return nil }

// constant is that of the energy: log √(2π) for each effect, and log √(π/2) for τ.
func (e effects) constant() float64 {
	return float64(e.n)*0.5*math.Log(2*math.Pi) + 0.5*math.Log(math.Pi/2)
}

func (e effects) Energy(x *Node, _ []*Node) *Node {
	log := Reshape(SliceAxis(x, 1, AxisElem(0)), -1)
	inverse := Exp(MulScalar(log, -2))
	energy := Add(MulScalar(Mul(ReduceSum(Square(SliceAxis(x, 1, AxisRangeToEnd(1))), 1), inverse), 0.5), MulScalar(log, float64(e.n-1)))
	return AddScalar(Add(energy, DivScalar(Inverse(inverse), 2)), e.constant())
}

// at is the energy of one state.
func (e effects) at(x []float64) float64 {
	tau := math.Exp(x[0])
	return 0.5*floats.Dot(x[1:], x[1:])/(tau*tau) + float64(e.n-1)*x[0] + 0.5*tau*tau + e.constant()
}

// A ladder whose steps are too large for the neck of a funnel leaves out 4 % of the distribution. A reference for its states has them
// neither, and log Z stays too low; with states from the narrow places it is right.
func TestNarrowPlacesCompleteAReference(t *testing.T) {
	e, r := effects{4}, rand.New(rand.NewPCG(3, 4))
	dim := e.Dim()
	var states []float64
	for len(states) < 2000*dim {
		tau := math.Abs(r.NormFloat64())
		if tau < 0.05 {
			continue
		}
		states = append(states, math.Log(tau))
		for range e.n {
			states = append(states, tau*r.NormFloat64())
		}
	}
	logZ := func(states []float64) float64 {
		q, _, err := mixtures.Fit(states, dim, mixtures.Options{Seed: 1, Rows: 400})
		if err != nil {
			t.Fatal(err)
		}
		const draws = 100_000
		weights, x := make([]float64, draws), make([]float64, dim)
		for i := range weights {
			q.Draw(r.Float64, r.NormFloat64, x)
			weights[i] = -e.at(x) - q.LogProb(x)
		}
		return floats.LogSumExp(weights) - math.Log(draws)
	}
	narrow, err := SampleOptions{Seed: 1}.narrowPlaces(t.Context(), testBackend(t, backend.Go), e, states)
	if err != nil {
		t.Fatal(err)
	}
	without, with := logZ(states), logZ(append(states, narrow...))
	if !(without < -0.02) || !(math.Abs(with) < 0.01) {
		t.Errorf("log Z %.4f without the narrow places and %.4f with them, want less than -0.02 and 0 ± 0.01", without, with)
	}
}
