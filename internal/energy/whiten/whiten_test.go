package whiten

import (
	"slices"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// network is v·tanh(h) for three numbers h of a state of three.
type network struct {
	matrix []int // the shape of w
	hidden func(x, w, b *Node) *Node
}

func (network) Dim() int { return 3 }

func (n network) Params() []models.Param {
	draw := func(shape []int, s *models.Stream) []float64 {
		values := s.Normals(shape[0] * shape[1])
		floats.Scale(0.3, values)
		return values
	}
	return []models.Param{{Name: "v", Shape: []int{1, 3}, Init: draw}, {Name: "w", Shape: n.matrix, Init: draw}, {Name: "b", Shape: []int{1, 3}, Init: draw}}
}

func (n network) Energy(x *Node, p []*Node) *Node {
	return ReduceSum(Mul(Tanh(n.hidden(x, p[1], p[2])), p[0]), 1)
}

var networks = map[string]network{
	"inputs first": {[]int{3, 3}, func(x, w, b *Node) *Node { return Add(DotProduct(x, w), b) }},
	"units first":  {[]int{3, 3}, func(x, w, b *Node) *Node { return Add(DotProduct(x, Transpose(w, 0, 1)), b) }},
	"no bias":      {[]int{3, 3}, func(x, w, b *Node) *Node { return Mul(DotProduct(x, w), b) }},
	"normalised":   {[]int{3, 3}, func(x, w, b *Node) *Node { return Add(DotProduct(AddScalar(MulScalar(x, 0.5), -1), w), b) }},
	"concatenated": {[]int{6, 3}, func(x, w, b *Node) *Node { return Add(DotProduct(Concatenate([]*Node{Sin(x), x}, 1), w), b) }},
	"features":     {[]int{3, 3}, func(x, w, b *Node) *Node { return Add(DotProduct(Sin(x), w), b) }},
}

func TestLayersAreFoundByTheirGradients(t *testing.T) {
	for name, n := range networks {
		found, err := FindLayers(n, nil)
		if err != nil {
			t.Fatal(err)
		}
		if (len(found) == 1) != (name != "features") {
			t.Fatalf("%s: found %+v", name, found)
		}
		for _, l := range found {
			want := []float64{4, 4, 4}
			if name == "normalised" {
				want = []float64{1, 1, 1}
			}
			isRight := l.weight == 1 && l.transposed == (name != "units first") && (l.bias == 2) == (name != "no bias") && l.offset == n.matrix[0]-3
			if !isRight || !floats.EqualApprox(l.mapState([]float64{4, 4, 4}), want, 1e-4) {
				t.Errorf("%s: found %+v", name, l)
			}
		}
	}
}

// The first unit is stopped, and the second is idle at all states of a probe, as a ReLU can be.
func TestOnlyStoppedUnitsKeepTheirWeights(t *testing.T) {
	n := network{[]int{3, 3}, func(x, w, b *Node) *Node {
		first := ConstAs(x, [][]float32{{1, 0, 0}})
		stop := func(p *Node) *Node { return Add(Mul(StopGradient(p), first), Mul(p, OneMinus(first))) }
		h := Add(DotProduct(x, stop(w)), stop(b))
		// The second unit is active only if its bias has the opposite of its first sign.
		sign := Sign(ConstAs(x, models.InitParams(network{matrix: []int{3, 3}}, 0)[13]))
		gate := GreaterThan(Add(Mul(Mul(b, sign), ConstAs(x, [][]float32{{0, -1, 0}})), ConstAs(x, [][]float32{{1, 0, 1}})), ZerosLike(b))
		return Mul(h, ConvertDType(gate, h.DType()))
	}}
	found, err := FindLayers(n, nil)
	if err != nil || len(found) != 1 || !slices.Equal(found[0].stopped, []int{0}) {
		t.Fatalf("found %+v, %v, want a layer whose first unit is stopped", found, err)
	}
}

// A change of parameters θ = Mφ needs that the step is mapped by M, the gradient by its transpose, and that f(x; Mφ) = f(z; φ).
func TestThePreconditionerIsAChangeOfParameters(t *testing.T) {
	cfg := backend.DefaultConfig()
	cfg.Kind = backend.Go
	b, err := backend.Open(t.Context(), cfg, backend.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	cache := &programs.Cache{}
	defer cache.Close()
	device := programs.On(b, cache)
	mean := []float64{1, -2, 3}
	matrix := []float64{2, 0, 0, 1, 0.5, 0, -1, 0, 3}
	x := [][]float32{{2, 0, 4}}
	z := [][]float32{{2, 2, 2}}
	for name, n := range networks {
		found, err := FindLayers(n, nil)
		if err != nil {
			t.Fatal(err)
		}
		p := New(n, found, mean, matrix)
		phi := models.InitParams(n, 1)
		gradient := rng.New(1, rng.Sample, 0, 0).Normals(len(phi))
		theta := slices.Clone(phi)
		p.MapWeights(theta)
		in := []programs.Input{programs.Brought("phi", backend.To32(phi), len(phi))}
		out, err := device.Read(programs.New(name, device.Of(), in, func(in programs.Nodes) []*Node {
			phi := in["phi"]
			at := func(state [][]float32, weights *Node) *Node {
				return n.Energy(ConstAs(phi, state), models.Unpack(n, weights))
			}
			return []*Node{Concatenate([]*Node{p.MapStep(phi), p.MapGradient(ConstAs(phi, gradient)), at(x, p.MapStep(phi)), at(z, phi)}, 0)}
		}))
		if err != nil {
			t.Fatal(err)
		}
		got := slices.Collect(slices.Chunk(backend.To64(out), len(phi)))
		if !floats.EqualApprox(append(got[0], floats.Dot(got[1], phi)), append(theta, floats.Dot(gradient, theta)), 1e-4) {
			t.Errorf("%s: the maps of steps, weights and gradients disagree", name)
		}
		if energies := got[2]; (name == "inputs first" || name == "units first") && !floats.EqualApprox(energies[:1], energies[1:], 1e-4) {
			t.Errorf("%s: the energies of a state and of the whitened one are %v", name, energies)
		}
	}
}
