package models_test

import (
	"math"
	"testing"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// average is the mean of a statistic over all states, by their energies.
func average(energies []float64, of func(state int) float64) float64 {
	sum, logZ := 0.0, logSum(energies)
	for i, e := range energies {
		sum += math.Exp(-e-logZ) * of(i)
	}
	return sum
}

// Expected values of small models, computed in float64 directly from their definitions.
func TestExpectationsOfDiscreteModels(t *testing.T) {
	lattice, err := models.NewIsingLattice(4, 1)
	if err != nil {
		t.Fatal(err)
	}
	ring, err := models.NewPottsRing(6, 1, []float64{0.3, 0, -0.2})
	if err != nil {
		t.Fatal(err)
	}
	bits, err := models.NewPairwise(models.UniformSites(states.Space{Sites: 8, Values: 2}))
	if err != nil {
		t.Fatal(err)
	}
	network, err := models.NewMLP(8, models.MLPConfig{Hidden: []int{16}, Activation: "silu", Init: "torch"})
	if err != nil {
		t.Fatal(err)
	}
	hopfield, err := models.NewHopfield(models.UniformSites(states.Space{Sites: 10, Values: 2}), 1, false)
	if err != nil {
		t.Fatal(err)
	}
	fields, couplings := make([]float64, 8), make([]float64, 64)
	for i := range fields {
		fields[i] = 0.4 * math.Cos(1+float64(i))
		for j := range fields {
			couplings[i*8+j] = 1.2 * math.Sin(1+float64(2*i*j+i+j))
		}
	}
	first, bias, last := make([]float64, 128), make([]float64, 16), make([]float64, 16)
	for k := range first { // of input k/16 and hidden unit k%16; the network holds them unit by unit
		first[k%16*8+k/16] = 1.5 * math.Sin(1+float64(k*k%97))
	}
	for j := range bias {
		bias[j], last[j] = math.Cos(float64(j)), 1.2*math.Sin(2+3*float64(j))
	}
	in := []testutil.Tensor{testutil.AllStates(t, lattice.Space()), testutil.AllStates(t, ring.Space()), testutil.AllStates(t, bits.Space()), testutil.AllStates(t, hopfield.Space()),
		testutil.Array(fields, 8), testutil.Array(couplings, 8, 8),
		testutil.Array(first, 16, 8), testutil.Array(bias, 16), testutil.Array(last, 1, 16), testutil.Filled(0, 1),
		testutil.Filled(1.6, 10, 1), testutil.Filled(0.06, 10), testutil.Filled(-8, 1)}
	for i, p := range network.Params() {
		if p.Size() != len(in[6+i].Data) {
			t.Fatalf("%s of the network has shape %v", p.Name, p.Shape)
		}
	}
	sum := func(of testutil.Tensor, state int) float64 { // of the numbers of a state
		total, dim := 0.0, of.Shape[1]
		for _, v := range of.Data[state*dim : (state+1)*dim] {
			total += v
		}
		return total
	}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		out := testutil.Eval(t, b, dtypes.Float32, in, func(in []*Node) []*Node {
			return []*Node{lattice.Energy(in[0], nil), ring.Energy(in[1], nil), bits.Energy(in[2], in[4:6]), network.Energy(in[2], in[6:10]), hopfield.Energy(in[3], in[10:13])}
		})
		near := func(name string, got, want float64) {
			t.Helper()
			if math.Abs(got-want) > 2e-5*max(1, math.Abs(want)) {
				t.Errorf("%s: %.6f, want %.6f", name, got, want)
			}
		}
		for _, at := range []struct{ k, logZ, energy, magnetisation float64 }{
			{0.2, 11.7714703585, -0.4561353695, 0.3427656276}, {0.440686794, 15.5219154588, -1.5656237876, 0.8438604448}, {0.6, 20.0565328843, -1.9080695278, 0.9728674502},
		} {
			energies := make([]float64, len(out[0]))
			for i, e := range out[0] {
				energies[i] = at.k * e
			}
			near("lattice, log Z", logSum(energies), at.logZ)
			near("lattice, energy of a spin", average(energies, func(i int) float64 { return out[0][i] / 16 }), at.energy)
			near("lattice, magnetisation", average(energies, func(i int) float64 { return math.Abs(sum(in[0], i)/8 - 1) }), at.magnetisation)
		}
		near("ring, neighbours with the first value", average(out[1], func(i int) float64 { return in[1].Data[i*18] * in[1].Data[i*18+3] }), 0.3903346083)
		near("ring, energy", average(out[1], func(i int) float64 { return out[1][i] }), -4.4630368923)
		near("8 coupled bits, log Z", logSum(out[2]), 8.4200010117)
		near("8 coupled bits, mean of the first", average(out[2], func(i int) float64 { return in[2].Data[i*8] }), 0.7468591105)
		near("network on 8 bits, log Z", logSum(out[3]), 5.1574161913)
		near("network on 8 bits, energy of 0", out[3][0], 0.3479686519)
		near("network on 8 bits, energy of 1", out[3][255], 11.4279513922)
		near("network on 8 bits, mean of the third", average(out[3], func(i int) float64 { return in[2].Data[i*8+2] }), 0.2691824635)
		near("10 spins and a normal number, most up", average(out[4], func(i int) float64 {
			if sum(in[3], i) > 5 {
				return 1
			}
			return 0
		}), 0.6456535756)
	})
}

// The energy of a spin on larger lattices at the point where they begin to order (Kaufman 1949): −∂ log Z/∂k.
func TestEnergyOfCriticalLattices(t *testing.T) {
	const step = 1e-4
	k := math.Log(1+math.Sqrt2) / 2
	for side, want := range map[int]float64{4: -1.5656237876, 8: -1.4915891074, 16: -1.4530648528, 32: -1.4336584661} {
		logZ := func(k float64) float64 {
			e, err := models.NewIsingLattice(side, k)
			if err != nil {
				t.Fatal(err)
			}
			return *e.Known().LogZ
		}
		if got := -(logZ(k+step) - logZ(k-step)) / 2 / step / float64(side*side); math.Abs(got-want) > 1e-6 {
			t.Errorf("side %d: energy %.8f of a spin, want %.8f", side, got, want)
		}
	}
}
