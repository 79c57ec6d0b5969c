package sampling

import (
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Reads an energy without parameters from PyTorch and from JAX: Σ x⁴ − 2x².
func TestEnergiesWithoutParameters(t *testing.T) {
	b := testBackend(t, backend.Go)
	x := []float64{0.5, -1, 2, 0}
	for _, name := range []string{"quartic.onnx", "quartic.mlir"} {
		f, err := ReadEnergy(filepath.Join("testdata", name), EnergyFileOptions{})
		if err != nil {
			t.Fatal(err)
		}
		got, err := EnergiesOfFile(t.Context(), b, f, x, true)
		if err != nil {
			t.Fatal(err)
		}
		for i, want := range []float64{0.0625 - 0.5 + 1 - 2, 16 - 8} {
			if math.Abs(got.Energy[i]-want) > 1e-12 {
				t.Errorf("%s: E %g, want %g", name, got.Energy[i], want)
			}
		}
		for i, v := range x {
			if want := 4*v - 4*v*v*v; math.Abs(got.Score[i]-want) > 1e-12 {
				t.Errorf("%s: score %g, want %g", name, got.Score[i], want)
			}
		}
	}
}

// ring returns the arrays of a chain of spins with fields, E = −Σ hᵢsᵢ − Σ_{i<j} Jᵢⱼsᵢsⱼ.
func ring(n int) (fields, couplings []float64) {
	z := rng.New(5, rng.InitChains, 0, 0)
	fields, couplings = make([]float64, n), make([]float64, n*n)
	for i := range n {
		fields[i] = 0.3 * z.Normal()
		for j := i + 1; j < n; j++ {
			couplings[i*n+j] = 0.7 * z.Normal()
		}
	}
	return fields, couplings
}

func writeNPZ(t *testing.T, arrays ...datasets.Array) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "glass.npz")
	f, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if err := datasets.WriteNPZ(f, arrays); err != nil {
		t.Fatal(err)
	}
	return path
}

// A spin glass from a file has the energies of its formula, and at every temperature the averages from enumeration.
func TestSpinGlassFromAFile(t *testing.T) {
	testlength.Slow(t)
	const n = 10
	b := testBackend(t, backend.Go)
	h, j := ring(n)
	path := writeNPZ(t, datasets.Array{Name: "h", Shape: []int{n}, Data: h}, datasets.Array{Name: "J", Shape: []int{n, n}, Data: j})
	f, err := ReadEnergy(path, EnergyFileOptions{Settings: map[string]any{"states": "spins"}})
	if err != nil {
		t.Fatal(err)
	}
	var all, want []float64
	for s := range 1 << n {
		spins := make([]float64, n)
		for i := range spins {
			spins[i] = float64(s>>i&1*2 - 1)
		}
		e := 0.0
		for i := range spins {
			e -= h[i] * spins[i]
			for k := i + 1; k < n; k++ {
				e -= j[i*n+k] * spins[i] * spins[k]
			}
		}
		all, want = append(all, spins...), append(want, e)
	}
	got, err := EnergiesOfFile(t.Context(), b, f, all, false)
	if err != nil {
		t.Fatal(err)
	}
	for i, e := range want {
		if math.Abs(got.Energy[i]-e) > 1e-5 {
			t.Fatalf("state %d: E %g, want %g", i, got.Energy[i], e)
		}
	}
	for _, beta := range []float64{0.5, 1} {
		z, energy, square, magnetisation := 0.0, 0.0, 0.0, 0.0
		for i, e := range want {
			w, m := math.Exp(-beta*e), 0.0
			for _, s := range all[i*n : (i+1)*n] {
				m += s / n
			}
			z, energy, square, magnetisation = z+w, energy+w*e, square+w*e*e, magnetisation+w*m
		}
		energy, square, magnetisation = energy/z, square/z, magnetisation/z
		exact := map[string]float64{"energy": energy, "heat capacity": beta * beta * (square - energy*energy), "entropy": math.Log(z) + beta*energy, "magnetisation": magnetisation}
		s, err := SampleEnergy(t.Context(), b, f.Energy, SampleOptions{Samples: 12800, Burn: 60, Gap: 1, Seed: 1, ReferenceStd: 1, Beta: beta, Spins: f.Spins,
			Tempering: tempering.Config{Rungs: 5, Chains: 64}})
		if err != nil {
			t.Fatal(err)
		}
		if s.Explorer != "gibbs" || s.X[0] != 1 && s.X[0] != -1 {
			t.Errorf("β %g: %s gives %g, want gibbs and spins", beta, s.Explorer, s.X[0])
		}
		found, told := 0, 3
		if s.Round.LogZDoubt() == "" { // the entropy needs a reliable log Z
			told = 4
		}
		for _, o := range s.Observables {
			if want, ok := exact[o.Name]; ok {
				if found++; !(math.Abs(o.Value-want) < 5*o.Err) {
					t.Errorf("β %g: %s %g ± %g, want %g", beta, o.Name, o.Value, o.Err, want)
				}
			}
		}
		if z := s.Round.LogZ; found != told || !(math.Abs(z.Bridge-math.Log(zOf(want, beta))) < 5*z.BridgeErr) {
			t.Errorf("β %g: %d observables, log Z %g ± %g, want %d and %g", beta, found, z.Bridge, z.BridgeErr, told, math.Log(zOf(want, beta)))
		}
	}
}

func zOf(energies []float64, beta float64) (z float64) {
	for _, e := range energies {
		z += math.Exp(-beta * e)
	}
	return z
}

// Couplings of categories have the same meaning in all allowed shapes, and in either triangle.
func TestShapesOfCouplings(t *testing.T) {
	const sites, q = 3, 4
	b := testBackend(t, backend.Go)
	z := rng.New(6, rng.InitChains, 0, 0)
	flat, blocks, lower := make([]float64, sites*q*sites*q), make([]float64, sites*sites*q*q), make([]float64, sites*q*sites*q)
	for i := range sites {
		for j := i + 1; j < sites; j++ {
			for a := range q {
				for c := range q {
					v := z.Normal()
					flat[(i*q+a)*sites*q+j*q+c] = v
					lower[(j*q+c)*sites*q+i*q+a] = v
					blocks[((i*sites+j)*q+a)*q+c], blocks[((j*sites+i)*q+c)*q+a] = v, v
				}
			}
		}
	}
	h := z.Normals(sites * q)
	x := []float64{0, 1, 0, 0 /**/, 0, 0, 0, 1 /**/, 1, 0, 0, 0}
	want := -h[1] - h[q+3] - h[2*q] - flat[1*sites*q+q+3] - flat[1*sites*q+2*q] - flat[(q+3)*sites*q+2*q]
	for name, couplings := range map[string]datasets.Array{
		"upper":  {Name: "couplings", Shape: []int{sites * q, sites * q}, Data: flat},
		"lower":  {Name: "couplings", Shape: []int{sites * q, sites * q}, Data: lower},
		"blocks": {Name: "couplings", Shape: []int{sites, sites, q, q}, Data: blocks},
	} {
		f, err := ReadEnergy(writeNPZ(t, couplings, datasets.Array{Name: "fields", Shape: []int{sites, q}, Data: h}), EnergyFileOptions{})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		got, err := EnergiesOfFile(t.Context(), b, f, x, false)
		if err != nil {
			t.Fatal(err)
		}
		if math.Abs(got.Energy[0]-want) > 1e-5 {
			t.Errorf("%s: E %g, want %g", name, got.Energy[0], want)
		}
	}
}

func TestReadEnergyNamesWhatIsWrong(t *testing.T) {
	square := func(v ...float64) datasets.Array { return datasets.Array{Name: "J", Shape: []int{2, 2}, Data: v} }
	for _, tc := range []struct {
		path string
		o    EnergyFileOptions
		want string
	}{
		{"energy.txt", EnergyFileOptions{}, "want an energy as .onnx"},
		{filepath.Join("testdata", "quartic.onnx"), EnergyFileOptions{Dim: 3}, "--dim: 3, but a state of the file has 2 numbers"},
		{filepath.Join("testdata", "quartic.onnx"), EnergyFileOptions{Weights: "w.safetensors"}, "--params: works only with the .mlir of JAX"},
		{filepath.Join("testdata", "quartic.onnx"), EnergyFileOptions{Settings: map[string]any{"k": 3}}, "k: not an option"},
		{writeNPZ(t, square(0, 1, 2, 0)), EnergyFileOptions{}, "couplings: 1 of sites 0 and 1, and 2 of 1 and 0"},
		{writeNPZ(t, square(3, 1, 1, 0)), EnergyFileOptions{}, "couplings: site 0 with itself: 3"},
		{writeNPZ(t, square(0, math.NaN(), 0, 0)), EnergyFileOptions{}, "J: number 1 is NaN"},
		{writeNPZ(t, datasets.Array{Name: "x", Shape: []int{1}, Data: []float64{1}}), EnergyFileOptions{}, "no array named couplings or J, found x"},
		{writeNPZ(t, square(0, 1, 0, 0), datasets.Array{Name: "h", Shape: []int{3}, Data: []float64{1, 2, 3}}), EnergyFileOptions{}, "fields: [3] numbers, want [2], one a site"},
	} {
		if _, err := ReadEnergy(tc.path, tc.o); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s %+v: %v, want %q", tc.path, tc.o, err, tc.want)
		}
	}
}

// The reference is found for any position and scale of the distribution.
func TestReferenceIsFound(t *testing.T) {
	testlength.Slow(t)
	b := testBackend(t, backend.Go)
	e, err := models.New("gaussian", 3, map[string]any{"mean": []float64{300, -0.02, 7}, "cov": [][]float64{{100, 0, 0}, {0, 1e-4, 0}, {0, 0, 4}}})
	if err != nil {
		t.Fatal(err)
	}
	o := SampleOptions{Seed: 1, FindReference: true}
	if _, err := o.distribution(t.Context(), b, e, true); err != nil {
		t.Fatal(err)
	}
	q := o.Reference
	for i, want := range []struct{ mean, std float64 }{{300, 10}, {-0.02, 0.01}, {7, 2}} {
		if r := q.Std[i] / want.std; math.Abs(q.Mean[i]-want.mean) > want.std || r < 0.7 || r > 3 {
			t.Errorf("coordinate %d: %g ± %g, want about %g ± %g", i, q.Mean[i], q.Std[i], want.mean, want.std)
		}
	}
	got, err := SampleEnergy(t.Context(), b, e, SampleOptions{Samples: 640, Burn: 120, Gap: 1, Seed: 1, ReferenceStd: 3, FindReference: true, Programs: &engine.Programs{},
		Sampler: samplers.Config{Kind: "mala", Steps: 5, StepSize: schedules.Constant(0.01)}, Tempering: tempering.Config{Rungs: 4, Chains: 64}})
	if err != nil {
		t.Fatal(err)
	}
	if z, want := got.Round.LogZ, 1.5*math.Log(2*math.Pi)+math.Log(10*0.01*2); math.Abs(z.Bridge-want) > 0.3 {
		t.Errorf("log Z %g ± %g, want %g", z.Bridge, z.BridgeErr, want)
	}
}
