// Package integrators has numeric steps of differential equations: Runge–Kutta schemes for dx/dt = f(x, t), with noise for
// dx = f dt + √(2D) dW, and leapfrogs for Hamilton's equations. A step only builds a graph. A [Solver] compiles one and
// moves a batch along a time grid, or chooses the steps itself if the scheme estimates its error.
//
//	dopri5, err := integrators.ByName("dopri5")
//	if err != nil { ... }
//	drift := func(x, t *Node, weights ...*Node) *Node { return field.Field(x, t, nil, weights) }
//	s, err := integrators.NewSolver(b, integrators.Problem{Scheme: dopri5, Drift: drift, State: shape, Inputs: weights})
//	if err != nil { ... }
//	defer s.Close()
//	x, stats, err := s.Solve(ctx, noise, integrators.Grid(0, 1, 20), values...)
//	... // x is on the device; stats says what it took
package integrators

import (
	"fmt"
	"slices"
	"strings"

	. "github.com/gomlx/gomlx/core/graph"
)

// Kind describes a scheme, for documentation and `config explain`.
type Kind struct {
	Name    string
	Aliases []string
	Doc     string // one sentence
	Formula string
	Source  string // where it comes from
	Order   int    // global order of accuracy
	// SDE: samplers may use the scheme with noise. Adaptive: it chooses its step sizes. Hamiltonian: it moves positions and momenta; such
	// schemes are [LeapfrogStep] and [GeneralisedLeapfrog], not a RungeKutta.
	SDE, Adaptive, Hamiltonian bool
	Params                     []KindParam
}

// KindParam describes an option of a scheme.
type KindParam struct {
	Key     string // its YAML key
	Doc     string
	Default string // as written in YAML
}

// Kinds describes every scheme, in the order of documentation. The caller owns the result.
func Kinds() []Kind {
	control := controllerParams()
	iterations := []KindParam{{"iterations", "evaluations of the drift for an implicit equation, at least 1", fmt.Sprint(defaultIterations)}}
	const torchEBM = "TorchEBM 0.8.9, "
	return []Kind{
		{"euler_maruyama", []string{"euler"}, "One evaluation in each step.", "x⁺ = x + h f(x, t)",
			torchEBM + "EulerMaruyamaIntegrator; Maruyama 1955", 1, true, false, false, nil},
		{"backward_euler_maruyama", nil, "The implicit Euler step, by fixed-point iteration; damps if it converges, h·Lipschitz < 1.",
			"x⁺ = x + h f(x⁺, t + h)", torchEBM + "BackwardEulerMaruyamaIntegrator", 1, true, false, false, iterations},
		{"heun", nil, "The mean of the drifts at both ends of an Euler step.", "x⁺ = x + ½h (k₁ + k₂)",
			torchEBM + "HeunIntegrator; Heun 1900", 2, true, false, false, nil},
		{"midpoint", nil, "The drift in the middle of the step.", "x⁺ = x + h f(x + ½h k₁, t + ½h)",
			torchEBM + "MidpointIntegrator; Runge 1895", 2, false, false, false, nil},
		{"rk4", nil, "The classical scheme of four evaluations.", "x⁺ = x + h (k₁ + 2k₂ + 2k₃ + k₄)/6",
			torchEBM + "RK4Integrator; Kutta 1901", 4, false, false, false, nil},
		{"rk438", nil, "Kutta's 3/8 rule: a smaller error than rk4 for the same work.", "x⁺ = x + h (k₁ + 3k₂ + 3k₃ + k₄)/8",
			torchEBM + "RK438Integrator; Kutta 1901", 4, false, false, false, nil},
		{"adaptive_heun", nil, "Heun's step with Euler's as its error estimate.", "order 2, estimate of order 1",
			torchEBM + "AdaptiveHeunIntegrator", 2, false, true, false, control},
		{"bosh3", nil, "Bogacki and Shampine's pair, three new evaluations in each step.", "order 3, estimate of order 2",
			torchEBM + "Bosh3Integrator; Bogacki and Shampine 1989", 3, false, true, false, control},
		{"dopri5", nil, "Dormand and Prince's pair, six new evaluations in each step: the usual choice.", "order 5, estimate of order 4",
			torchEBM + "Dopri5Integrator; Dormand and Prince 1980", 5, false, true, false, control},
		{"dopri8", nil, "Prince and Dormand's pair of thirteen evaluations, for small tolerances in float64.", "order 8, estimate of order 7",
			torchEBM + "Dopri8Integrator; Prince and Dormand 1981, RK8(7)13M", 8, false, true, false, control},
		{"leapfrog", nil, "Symplectic and reversible, for H = E(x) + ½ Σ p²/m; one new force in each step.",
			"p½ = p + ½ε F(x), x⁺ = x + ε p½/m, p⁺ = p½ + ½ε F(x⁺)", torchEBM + "LeapfrogIntegrator; Verlet 1967", 2, false, false, true, nil},
		{"generalised_leapfrog", []string{"generalized_leapfrog"}, "The leapfrog for a Hamiltonian that does not separate, by fixed-point iteration.",
			"p½ = p + ½ε F(x, p½), x⁺ = x + ½ε [V(x, p½) + V(x⁺, p½)], p⁺ = p½ + ½ε F(x⁺, p½)",
			torchEBM + "GeneralisedLeapfrogIntegrator; Girolami and Calderhead 2011", 2, false, false, true, iterations},
	}
}

// ByName returns the Runge–Kutta scheme with this name or alias.
func ByName(name string) (RungeKutta, error) {
	kind, ok := findKind(name)
	if !ok || kind.Hamiltonian {
		return RungeKutta{}, fmt.Errorf("integrator: %q, want one of %s", name, strings.Join(Names(), ", "))
	}
	rk := tableau(kind.Name)
	rk.Name, rk.Order = kind.Name, kind.Order
	return rk, nil
}

func findKind(name string) (Kind, bool) {
	kinds := Kinds()
	i := slices.IndexFunc(kinds, func(k Kind) bool { return k.Name == name || slices.Contains(k.Aliases, name) })
	if i < 0 {
		return Kind{}, false
	}
	return kinds[i], true
}

// Names are the schemes that ByName knows, without aliases.
func Names() []string { return named(func(k Kind) bool { return !k.Hamiltonian }) }

// SDENames are the schemes for equations with noise.
func SDENames() []string { return named(func(k Kind) bool { return k.SDE }) }

// AdaptiveNames are the schemes that choose their step sizes.
func AdaptiveNames() []string { return named(func(k Kind) bool { return k.Adaptive }) }

func named(which func(Kind) bool) []string {
	var out []string
	for _, k := range Kinds() {
		if which(k) {
			out = append(out, k.Name)
		}
	}
	return out
}

// Drift builds f(x, t): x [batch, ...], t [batch] → the shape of x.
type Drift = func(x, t *Node) *Node

// Reversed is the drift that goes back from end to start: if f leads from x(start) to x(end), Reversed(f, start, end) leads
// from x(end) to x(start) while its own time goes from start to end. It is −f(x, start + end − t), not −f(x, t).
func Reversed(f Drift, start, end float64) Drift {
	return func(x, t *Node) *Node { return Neg(f(x, AddScalar(Neg(t), start+end))) }
}

// over reshapes a coefficient [batch] so that it multiplies the rows of x [batch, ...]. A scalar, or a coefficient with the rank of x, is
// not changed.
func over(c, x *Node) *Node {
	if c.Rank() != 1 {
		return c
	}
	dims := make([]int, x.Rank())
	for axis := range dims {
		dims[axis] = 1
	}
	dims[0] = c.Shape().Dimensions[0]
	return Reshape(c, dims...)
}

// rowAxes returns all axes of x [batch, ...] except the first.
func rowAxes(x *Node) []int {
	axes := make([]int, x.Rank()-1)
	for i := range axes {
		axes[i] = i + 1
	}
	return axes
}
