package models

import (
	"errors"
	"fmt"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// FileOptions has properties of an energy that its file does not contain.
type FileOptions struct {
	// Dim is the number of coordinates or sites of a state if the file does not fix it; else 0.
	Dim int
	// Values is how many values a site of discrete states takes, 2 for bits; 0 for real numbers.
	Values int
}

// EnergyFromONNX makes an energy from a file that PyTorch exported, with its weights, if it has any, and without a base. [InitParams]
// returns the weights in the file for any seed.
func EnergyFromONNX(content []byte, o FileOptions) (Energy, error) {
	m, err := imported.ReadONNX(content)
	if err != nil {
		return nil, err
	}
	return o.energy(m)
}

// EnergyFromJAX is [EnergyFromONNX] for the text of jax.export. weights is the content of a safetensors file with the parameters; nil
// for a function of the states alone.
func EnergyFromJAX(content, weights []byte, o FileOptions) (Energy, error) {
	var first []imported.Array
	if weights != nil {
		var err error
		if first, err = imported.ReadWeights(weights); err != nil {
			return nil, fmt.Errorf("weights: %w", err)
		}
	}
	m, err := imported.ReadStableHLO(content, first)
	if err != nil {
		return nil, err
	}
	return o.energy(m)
}

func (o FileOptions) energy(m *imported.Model) (Energy, error) {
	dim, err := o.numbers(m)
	if err != nil {
		return nil, err
	}
	space := states.Space{Sites: dim, Values: o.Values}
	if o.Values > 0 {
		if o.Values > 2 && !m.Categories() { // the shape in the file is for one-hot numbers
			if dim%o.Values != 0 {
				return nil, fmt.Errorf("a state of it has %d numbers, which is not a multiple of the %d values of a site", dim, o.Values)
			}
			space.Sites = dim / o.Values
		}
		if err := space.Validate(); err != nil {
			return nil, err
		}
		dim = space.Dim()
	}
	n, err := FromPython(m, dim, 0)
	if err != nil {
		return nil, err
	}
	e, ok := n.(Energy)
	_, noisy := n.(NoiseConditional)
	switch {
	case noisy:
		return nil, errors.New("it is an energy of a state and a noise level: export a function of x alone, or train it with tempering.path: noise and sample the run")
	case !ok:
		return nil, errors.New("it gives as many numbers as a state has, a field, which has no density to sample: want one number a state")
	case o.Values > 0:
		return onSites{plain{e}, space}, nil
	}
	return e, nil
}

// numbers returns how many numbers a state has in the file. Dim replaces a size that the file does not fix.
func (o FileOptions) numbers(m *imported.Model) (int, error) {
	known, open := 1, 0
	for _, d := range m.StateShape() {
		if d < 0 {
			open++
		} else {
			known *= d
		}
	}
	switch {
	case m.Categories() && o.Values == 0:
		return 0, errors.New("it takes whole numbers, categories: say how many values a site has, such as --set values=5")
	case open > 0 && o.Dim == 0:
		return 0, fmt.Errorf("it leaves open how many numbers a state has, %v: use --dim", m.StateShape())
	case open == 0 && o.Dim != 0 && o.Dim != known:
		return 0, advice.Flagf("--dim", "%d, but a state of the file has %d numbers: give the same number, or leave it out", o.Dim, known)
	case open > 0:
		return o.Dim, nil
	}
	return known, nil
}

// onSites is an energy whose states are discrete.
type onSites struct {
	wrapper
	space states.Space
}

func (e onSites) Space() states.Space { return e.space }

// plain wraps an energy without changing it.
type plain struct{ of Energy }

func (p plain) Dim() int                              { return p.of.Dim() }
func (p plain) Params() []Param                       { return p.of.Params() }
func (p plain) Coupled() bool                         { return IsCoupled(p.of) }
func (p plain) Prepare(weights []*Node) Fn            { return At(p.of, weights) }
func (p plain) Energy(x *Node, weights []*Node) *Node { return p.of.Energy(x, weights) }

// OfSpins converts an energy of spins s = ±1 to one of bits x = (s+1)/2.
func OfSpins(e Energy) Energy {
	d, ok := e.(Discrete)
	if !ok || !d.Space().Binary() {
		panic(errors.New("models: spins: want an energy of bits"))
	}
	return onSites{spun{plain{e}}, d.Space()}
}

type spun struct{ plain }

func (s spun) Prepare(weights []*Node) Fn {
	f := At(s.of, weights)
	return func(x *Node) *Node { return f(AddScalar(MulScalar(x, 2), -1)) }
}

func (s spun) Energy(x *Node, weights []*Node) *Node { return s.Prepare(weights)(x) }

// AtBeta returns the energy βE and its weights. All β can share compiled programs, since β is one of the weights, or a factor of them.
func AtBeta(e Energy, theta []float32, beta float64) (Energy, []float32) {
	theta = slices.Clone(theta)
	if p, ok := e.(*Pairwise); ok { // every term is proportional to one weight
		for i := range theta {
			theta[i] *= float32(beta)
		}
		return p, theta
	}
	if lattice, ok := e.(*IsingLattice); ok {
		return &IsingLattice{lattice.analytic, lattice.side, lattice.k * beta}, theta
	}
	warm := like(e, warmed{e})
	if d, ok := e.(Discrete); ok {
		return onSites{warmed{e}, d.Space()}, append(theta, float32(beta))
	}
	return warm, append(theta, float32(beta))
}

// warmed is the energy βE, where β is the last weight.
type warmed struct{ of Energy }

func (w warmed) Dim() int { return w.of.Dim() }

func (w warmed) Params() []Param {
	return append(slices.Clone(w.of.Params()), Param{"beta", []int{1}, startAt([]float64{1})})
}

func (w warmed) Coupled() bool { return IsCoupled(w.of) }

func (w warmed) Prepare(weights []*Node) Fn {
	last := len(weights) - 1
	f := At(w.of, weights[:last])
	return func(x *Node) *Node { return Mul(f(x), ConvertDType(weights[last], x.DType())) }
}

func (w warmed) Energy(x *Node, weights []*Node) *Node { return w.Prepare(weights)(x) }
