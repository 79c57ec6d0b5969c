package models

import (
	"fmt"
	"math"

	. "github.com/gomlx/gomlx/core/graph"
)

// Ackley is E(x) = −a exp(−b r) − exp(mean cos(c xᵢ)) + a + e with r = √(mean xᵢ²): a funnel with ripples (Ackley 1987;
// TorchEBM's AckleyModel). It is bounded, so exp(−E) cannot be normalised. Sample it only in a box or on a tempered
// path.
type Ackley struct {
	analytic
	a, b, c float64
}

// NewAckley makes an Ackley funnel; a and b must be positive.
func NewAckley(dim int, a, b, c float64) (*Ackley, error) {
	var f faults
	f.dim(dim, 1)
	f.positive("a", a)
	f.positive("b", b)
	f.finite("c", c)
	if err := f.err(); err != nil {
		return nil, err
	}
	return &Ackley{analytic{"ackley", dim}, a, b, c}, nil
}

// Energy builds E(x), [batch]. E has a kink at the origin, where the gradient is defined as 0.
func (e *Ackley) Energy(x *Node, _ []*Node) *Node {
	e.check(x)
	funnel := MulScalar(Exp(MulScalar(safeSqrt(ReduceMean(Square(x), -1)), -e.b)), -e.a)
	ripple := Neg(Exp(ReduceMean(Cos(MulScalar(x, e.c)), -1)))
	return AddScalar(Add(funnel, ripple), e.a+math.E)
}

// safeSqrt is √m for m ≥ 0 with derivative 0, of every order, at 0. Both branches of the Where must be finite: the
// gradient of the branch that is not taken is multiplied by 0.
func safeSqrt(m *Node) *Node {
	positive := GreaterThan(m, ZerosLike(m))
	return Where(positive, Sqrt(Where(positive, m, OnesLike(m))), ZerosLike(m))
}

// Improper returns the reason, which always applies.
func (e *Ackley) Improper() string {
	return fmt.Sprintf("ackley stays below %.4g everywhere, so that exp(−E) has no integral: there is no distribution, and no log Z", e.a+math.E)
}

// Known gives the minimum.
func (e *Ackley) Known() Facts {
	return Facts{Minima: [][]float64{repeat(0, e.dim)}, MinEnergy: new(0.0)}
}

// booth is E(x) = (x₁ + 2x₂ − 7)² + (2x₁ + x₂ − 5)² in the plane (TorchEBM's BoothModel): a Gaussian about (1, 3) with
// precision [[10, 8], [8, 10]].
type booth struct{ analytic }

// newBooth makes the energy; dim must be 2.
func newBooth(dim int) (*booth, error) {
	if dim != 2 {
		var f faults
		f.add("dim", "%d, want 2", dim)
		return nil, f.err()
	}
	return &booth{analytic{"booth", 2}}, nil
}

// Energy builds E(x), [batch].
func (e *booth) Energy(x *Node, _ []*Node) *Node {
	e.check(x)
	x1, x2 := coordinate(x, 0), coordinate(x, 1)
	return Add(
		Square(AddScalar(Add(x1, MulScalar(x2, 2)), -7)),
		Square(AddScalar(Add(MulScalar(x1, 2), x2), -5)))
}

// Known gives everything, in closed form.
func (e *booth) Known() Facts {
	return Facts{
		Minima: [][]float64{{1, 3}}, MinEnergy: new(0.0), Mean: []float64{1, 3}, Variance: []float64{10. / 36, 10. / 36},
		LogZ: new(math.Log(math.Pi / 3)), Modes: [][]float64{{1, 3}}, Weights: []float64{1},
	}
}

// Harmonic is E(x) = ½ k Σᵢ xᵢ², a Gaussian with variance 1/k (TorchEBM's HarmonicModel).
type Harmonic struct {
	analytic
	k float64
}

// NewHarmonic makes a harmonic well; k must be positive.
func NewHarmonic(dim int, k float64) (*Harmonic, error) {
	var f faults
	f.dim(dim, 1)
	f.positive("k", k)
	if err := f.err(); err != nil {
		return nil, err
	}
	return &Harmonic{analytic{"harmonic", dim}, k}, nil
}

// Energy builds E(x), [batch].
func (e *Harmonic) Energy(x *Node, _ []*Node) *Node {
	e.check(x)
	return MulScalar(ReduceSum(Square(x), -1), e.k/2)
}

// Known gives everything, in closed form.
func (e *Harmonic) Known() Facts {
	zero := repeat(0, e.dim)
	return Facts{
		Minima: [][]float64{zero}, MinEnergy: new(0.0), Mean: repeat(0, e.dim), Variance: repeat(1/e.k, e.dim),
		LogZ: new(0.5 * float64(e.dim) * math.Log(2*math.Pi/e.k)), Modes: [][]float64{repeat(0, e.dim)}, Weights: []float64{1},
	}
}

// himmelblau is E(x) = (x₁² + x₂ − 11)² + (x₁ + x₂² − 7)², four equal minima in the plane (Himmelblau 1972; TorchEBM's
// HimmelblauModel).
type himmelblau struct{ analytic }

// newHimmelblau makes the energy; dim must be 2.
func newHimmelblau(dim int) (*himmelblau, error) {
	if dim != 2 {
		var f faults
		f.add("dim", "%d, want 2", dim)
		return nil, f.err()
	}
	return &himmelblau{analytic{"himmelblau", 2}}, nil
}

// Energy builds E(x), [batch].
func (e *himmelblau) Energy(x *Node, _ []*Node) *Node {
	e.check(x)
	x1, x2 := coordinate(x, 0), coordinate(x, 1)
	return Add(
		Square(AddScalar(Add(Square(x1), x2), -11)),
		Square(AddScalar(Add(x1, Square(x2)), -7)))
}

// Known gives the minima (roots, to the last digit) and the distribution (quadrature in the plane; a test repeats it).
func (e *himmelblau) Known() Facts {
	minima := func() [][]float64 {
		return [][]float64{
			{3, 2},
			{-2.805118086952745, 3.131312518250573},
			{-3.779310253377747, -3.2831859912861696},
			{3.5844283403304917, -1.8481265269644034},
		}
	}
	return Facts{
		Minima: minima(), MinEnergy: new(0.0),
		Mean: []float64{0.8421557324387, 0.3028361809737}, Variance: []float64{9.968488987775, 6.013471818253},
		LogZ: new(-0.8986792122712), Modes: minima(),
	}
}

// Rastrigin is E(x) = a·dim + Σᵢ xᵢ² − a cos(2π xᵢ), a bowl with a local minimum near every point of the integer grid
// (Rastrigin 1974; TorchEBM's RastriginModel).
type Rastrigin struct {
	analytic
	a     float64
	facts Facts
}

// NewRastrigin makes a Rastrigin bowl; a must be 0 or more.
func NewRastrigin(dim int, a float64) (*Rastrigin, error) {
	var f faults
	f.dim(dim, 1)
	if !(a >= 0) || math.IsInf(a, 1) {
		f.add("a", "%g, want 0 or more", a)
	}
	if err := f.err(); err != nil {
		return nil, err
	}
	e := &Rastrigin{analytic: analytic{"rastrigin", dim}, a: a}
	var perCoordinate *marginal
	if m, ok := integrate(func(x float64) float64 { return x*x + a*(1-math.Cos(2*math.Pi*x)) }); ok {
		m.mean = 0 // by symmetry
		perCoordinate = &m
	}
	e.facts = product(dim, []float64{0}, 0, perCoordinate, nil)
	return e, nil
}

// Energy builds E(x), [batch].
func (e *Rastrigin) Energy(x *Node, _ []*Node) *Node {
	e.check(x)
	// Reduce x to one period, since otherwise the angle has an error of 2π·x·2⁻²⁴ in float32, and the gradient is not zero at the minima.
	turn := Sub(x, StopGradient(Round(x)))
	terms := Sub(Square(x), MulScalar(Cos(MulScalar(turn, 2*math.Pi)), e.a))
	return AddScalar(ReduceSum(terms, -1), e.a*float64(e.dim))
}

// Known gives the minimum, mean, variance and log Z (quadrature).
func (e *Rastrigin) Known() Facts { return e.facts.clone() }

// Rosenbrock is E(x) = Σ_{i<dim} b(xᵢ₊₁ − xᵢ²)² + (a − xᵢ)², a narrow curved valley (Rosenbrock 1960; TorchEBM's
// RosenbrockModel).
type Rosenbrock struct {
	analytic
	a, b float64
}

// NewRosenbrock makes a Rosenbrock valley in at least two dimensions; b must be positive.
func NewRosenbrock(dim int, a, b float64) (*Rosenbrock, error) {
	var f faults
	f.dim(dim, 2)
	f.finite("a", a)
	f.positive("b", b)
	if err := f.err(); err != nil {
		return nil, err
	}
	return &Rosenbrock{analytic{"rosenbrock", dim}, a, b}, nil
}

// Energy builds E(x), [batch].
func (e *Rosenbrock) Energy(x *Node, _ []*Node) *Node {
	e.check(x)
	here, next := make([]int, e.dim-1), make([]int, e.dim-1)
	for i := range here {
		here[i], next[i] = i, i+1
	}
	xi, xj := coordinates(x, here...), coordinates(x, next...) // [dim − 1, batch]
	bend := MulScalar(Square(Sub(xj, Square(xi))), e.b)
	return ReduceSum(Add(bend, Square(AddScalar(xi, -e.a))), 0)
}

// Known gives the minimum if it is known (two dimensions, or a = 0 or 1), and the distribution in two dimensions, where
// x₁ is N(a, ½) and x₂ given x₁ is N(x₁², 1/2b).
func (e *Rosenbrock) Known() Facts {
	var f Facts
	switch {
	case e.dim == 2:
		f.Minima = [][]float64{{e.a, e.a * e.a}}
		f.LogZ = new(math.Log(math.Pi) - 0.5*math.Log(e.b))
		f.Mean = []float64{e.a, e.a*e.a + 0.5}
		f.Variance = []float64{0.5, 2*e.a*e.a + 0.5 + 0.5/e.b}
		f.Modes, f.Weights = [][]float64{{e.a, e.a * e.a}}, []float64{1}
	case e.a == 0 || e.a == 1:
		f.Minima = [][]float64{repeat(e.a, e.dim)}
	}
	if f.Minima != nil {
		f.MinEnergy = new(0.0)
	}
	return f
}

// styblinskiTang is E(x) = ½ Σᵢ xᵢ⁴ − 16xᵢ² + 5xᵢ (Styblinski and Tang 1990; TorchEBM's StyblinskiTangModel): two wells a
// coordinate, one 28 units deeper than the other.
type styblinskiTang struct {
	analytic
	facts Facts
}

// newStyblinskiTang makes the energy.
func newStyblinskiTang(dim int) (*styblinskiTang, error) {
	var f faults
	f.dim(dim, 1)
	if err := f.err(); err != nil {
		return nil, err
	}
	e := &styblinskiTang{analytic: analytic{"styblinski_tang", dim}}
	var perCoordinate *marginal
	if m, ok := integrate(func(x float64) float64 { return (x*x*(x*x-16) + 5*x) / 2 }); ok {
		perCoordinate = &m
	}
	e.facts = product(dim, []float64{-2.903534027771177}, -39.16616570377141, perCoordinate, nil)
	return e, nil
}

// Energy builds E(x), [batch].
func (e *styblinskiTang) Energy(x *Node, _ []*Node) *Node {
	e.check(x)
	square := Square(x)
	terms := Add(Mul(square, AddScalar(square, -16)), MulScalar(x, 5))
	return MulScalar(ReduceSum(terms, -1), 0.5)
}

// Known gives the minimum, mean, variance and log Z (quadrature).
func (e *styblinskiTang) Known() Facts { return e.facts.clone() }
