package models_test

import (
	"math"
	"slices"
	"testing"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

func logSum(energies []float64) float64 {
	sum := 0.0
	for _, e := range energies {
		sum += math.Exp(-e)
	}
	return math.Log(sum)
}

// Compares the known values of lattices and rings with sums over all their states, and with values from the literature.
func TestNormalisersOfDiscreteEnergies(t *testing.T) {
	critical := math.Log(1+math.Sqrt2) / 2
	for _, tc := range []struct {
		side    int
		k, logZ float64
	}{{4, 0.2, 11.7714703585}, {4, 0.6, 20.0565328843}, {8, critical, 60.1417807891}, {16, critical, 238.6422566351}, {32, critical, 952.6480795485}} {
		e, err := models.NewIsingLattice(tc.side, tc.k)
		if err != nil {
			t.Fatal(err)
		}
		if got := *e.Known().LogZ; math.Abs(got-tc.logZ) > 1e-8 {
			t.Errorf("lattice of side %d at k %g: log Z %.10f, want %.10f", tc.side, tc.k, got, tc.logZ)
		}
	}
	lattice := func(side int, k float64) knownEnergy {
		e, err := models.NewIsingLattice(side, k)
		if err != nil {
			t.Fatal(err)
		}
		return e
	}
	ring := func(sites int, fields ...float64) knownEnergy {
		e, err := models.NewPottsRing(sites, 1, fields)
		if err != nil {
			t.Fatal(err)
		}
		return e
	}
	if f := ring(6, 0.3, 0, -0.2).Known(); math.Abs(*f.LogZ-9.7900585147) > 1e-9 || math.Abs(f.Mean[0]-0.5410647784) > 1e-9 || math.Abs(f.Mean[17]-0.1865757494) > 1e-9 {
		t.Errorf("ring: log Z %.10f, frequencies %.10f", *f.LogZ, f.Mean[:3])
	}
	// Odd sides, frustrated spins, and small rings in which two sites are neighbours twice, or a site is its own neighbour.
	energies := []knownEnergy{lattice(4, -0.6), lattice(3, 0.7), lattice(3, -0.7), lattice(2, 0.5), ring(6, 0.3, 0, -0.2), ring(7, 0.4, -0.1), ring(2, 0.1, 0, 1, -1), ring(1, 0.5, 0.2)}
	var in []testutil.Tensor
	for _, e := range energies {
		in = append(in, testutil.AllStates(t, e.Space()))
	}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		out := testutil.Eval(t, b, dtypes.Float32, in, func(in []*Node) (out []*Node) {
			for i, e := range energies {
				out = append(out, e.Energy(in[i], nil))
			}
			return out
		})
		for i, e := range energies {
			fields, bonds := e.(models.Bonded).Bonds()
			constant := 0.0
			for row, energy := range out[i] {
				x := in[i].Data[row*e.Dim():]
				for j, f := range fields {
					energy += f * x[j]
				}
				for _, b := range bonds {
					energy += b.Weight * x[b.A] * x[b.B]
				}
				if row == 0 {
					constant = energy
				}
				if math.Abs(energy-constant) > 1e-4 {
					t.Errorf("%d, %v: state %d has an energy %.4f above that of its fields and bonds, the first %.4f", i, e.Space(), row, energy, constant)
					break
				}
			}
			logZ, facts, dim := logSum(out[i]), e.Known(), e.Dim()
			if math.Abs(logZ-*facts.LogZ) > 1e-4 {
				t.Errorf("%d, %v: log Z %.6f by enumeration, %.6f by its formula", i, e.Space(), logZ, *facts.LogZ)
			}
			mean := make([]float64, dim)
			for row, energy := range out[i] {
				for j := range mean {
					mean[j] += math.Exp(-energy-logZ) * in[i].Data[row*dim+j]
				}
			}
			for j, v := range mean {
				if math.Abs(v-facts.Mean[j]) > 1e-5 {
					t.Errorf("%d, %v: number %d has the mean %.6f, by its formula %.6f", i, e.Space(), j, v, facts.Mean[j])
				}
			}
			if low := slices.Min(out[i]); facts.MinEnergy != nil && math.Abs(low-*facts.MinEnergy) > 1e-4 {
				t.Errorf("%d, %v: least energy %.4f, by its formula %.4f", i, e.Space(), low, *facts.MinEnergy)
			}
		}
	})
}

type knownEnergy interface {
	models.Discrete
	models.Known
}

// The visible and the hidden states of a machine have the same normaliser; centring changes only the coordinates.
func TestRBMHasOneNormaliser(t *testing.T) {
	for _, space := range []states.Space{{Sites: 8, Values: 2}, {Sites: 4, Values: 4, Of: []int{4, 2, 3, 4}}} {
		rows := make([]uint8, 2*space.Sites)
		for i := range space.Sites {
			rows[i] = 1
		}
		q, err := models.FitSites(space, rows, nil)
		if err != nil {
			t.Fatal(err)
		}
		e, err := models.NewRBM(q, 5, true)
		if err != nil {
			t.Fatal(err)
		}
		w := make([]float64, space.Dim()*5)
		for i := range w {
			w[i] = 1.5 * math.Sin(1+float64(3*i))
		}
		in := []testutil.Tensor{testutil.AllStates(t, space), testutil.AllStates(t, states.Space{Sites: 5, Values: 2}),
			testutil.Array(w, space.Dim(), 5), testutil.Array(q.Logs, space.Dim()), testutil.Array([]float64{.1, -.4, .2, 0, .3}, 5)}
		testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
			out := testutil.Eval(t, b, dtypes.Float32, in, func(in []*Node) []*Node {
				return []*Node{e.Energy(in[0], in[2:]), e.HiddenEnergy(in[1], in[2:])}
			})
			if visible, hidden := logSum(out[0]), logSum(out[1]); math.Abs(visible-hidden) > 1e-4 {
				t.Errorf("%v: log Z %.6f over visible states, %.6f over hidden ones", space, visible, hidden)
			}
		})
	}
}

// Compares the three forms of a restricted Boltzmann machine with normalisers from enumeration and in closed form.
func TestGaussianUnitsOfRBMs(t *testing.T) {
	hopfield, err := models.NewHopfield(models.UniformSites(states.Space{Sites: 10, Values: 2}), 1, false)
	if err != nil {
		t.Fatal(err)
	}
	mixed, err := models.NewGaussianRBM(models.Gaussian{Mean: []float64{0.5, -1}, Std: []float64{1, 0.5}}, 2)
	if err != nil {
		t.Fatal(err)
	}
	const side, lo, hi = 241, -7.0, 9.0
	step := (hi - lo) / (side - 1)
	var grid []float64
	for i := range side {
		for j := range side {
			grid = append(grid, lo+step*float64(i), lo+step*float64(j))
		}
	}
	in := []testutil.Tensor{
		testutil.AllStates(t, hopfield.Space()), testutil.Filled(1.6, 10, 1), testutil.Filled(0.06, 10), testutil.Filled(-8, 1),
		testutil.Array(grid, side*side, 2), testutil.Array([]float64{1, -0.5, 0.3, 0.4}, 2, 2), testutil.Array([]float64{0.5, -1}, 2), testutil.Array([]float64{-0.2, 0.1}, 2),
	}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		out := testutil.Eval(t, b, dtypes.Float32, in, func(in []*Node) []*Node {
			return []*Node{hopfield.Energy(in[0], in[1:4]), mixed.Energy(in[4], in[5:])}
		})
		// E = −0.03M − ½(0.8M)² with M = Σ(2x − 1): the constant of −0.03M is no part of the machine.
		if got := logSum(out[0]) - 0.3; math.Abs(got-32.737585739) > 1e-3 {
			t.Errorf("10 spins and a normal number: log Z %.6f, want 32.737586", got)
		}
		if got := logSum(out[1]) + 2*math.Log(step); math.Abs(got-1.971972202) > 1e-4 {
			t.Errorf("2 real numbers and 2 bits: log Z %.6f, want 1.971972", got)
		}
	})
}

// An RBM with one hidden unit has the distribution of two noisy patterns: the exact likelihood of its own samples is the entropy. For
// another RBM the free energies were computed with another program.
func TestKnownMachines(t *testing.T) {
	build := func(visible, hidden int) *models.RBM {
		e, err := models.NewRBM(models.UniformSites(states.Space{Sites: visible, Values: 2}), hidden, false)
		if err != nil {
			t.Fatal(err)
		}
		return e
	}
	patterns, small := build(12, 1), build(8, 5)
	const w, b = 4.3944491547, 2.1972245773
	in := []testutil.Tensor{
		testutil.AllStates(t, patterns.Space()), testutil.Array([]float64{w, w, w, w, w, 0, 0, -w, -w, -w, -w, -w}, 12, 1),
		testutil.Array([]float64{-b, -b, -b, -b, -b, b, -b, b, b, b, b, b}, 12), testutil.Array([]float64{-0.8472978604}, 1),
		testutil.Array([]float64{0, 0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1, 1, 0, 1, 0, 1, 0, 1, 0}, 3, 8),
	}
	weights, visible, hidden := make([]float64, 40), make([]float64, 8), make([]float64, 5)
	for i := range visible {
		visible[i] = 0.5 * math.Cos(2*float64(i))
		for j := range hidden {
			weights[i*5+j] = 1.5 * math.Sin(1+float64(3*i+5*j+i*j))
			hidden[j] = 0.3*math.Sin(1+float64(j)) - 0.5
		}
	}
	in = append(in, testutil.Array(weights, 8, 5), testutil.Array(visible, 8), testutil.Array(hidden, 5))
	testutil.Backends(t, func(t *testing.T, be *backend.Backend) {
		out := testutil.Eval(t, be, dtypes.Float32, in, func(in []*Node) []*Node {
			return []*Node{patterns.Energy(in[0], in[1:4]), small.Energy(in[4], in[5:])}
		})
		logZ, entropy := logSum(out[0]), 0.0
		for _, e := range out[0] {
			entropy += math.Exp(-e-logZ) * (e + logZ)
		}
		if math.Abs(logZ-14.8043485958) > 1e-4 || math.Abs(entropy-4.510165072) > 1e-4 {
			t.Errorf("two patterns: log Z %.6f, entropy %.6f, want 14.804349 and 4.510165", logZ, entropy)
		}
		for i, want := range []float64{-2.422493626, -7.735061588, -6.266000573} {
			if got := out[1][i]; math.Abs(got-want) > 1e-5 {
				t.Errorf("free energy of state %d: %.7f, want %.7f", i, got, want)
			}
		}
	})
}

func TestTheFirstWeightsOfAnRBMHaveTheirSpread(t *testing.T) {
	q := models.UniformSites(states.Space{Sites: 100, Values: 2})
	for want, given := range map[float64]*float64{0.01: nil, 0.1: new(0.1)} {
		e, err := models.Config{Kind: "rbm", HiddenUnits: new(50), InitStd: given}.WithDefaults().BuildFitted(nil, 100, 0, models.Fit{Sites: &q})
		if err != nil {
			t.Fatal(err)
		}
		if got := stat.StdDev(models.InitParams(e, 1)[:5000], nil); math.Abs(got/want-1) > 0.05 { // five standard errors
			t.Errorf("%v, want %v", got, want)
		}
	}
}
