package learn

import (
	"math"
	"slices"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// The gradient uvᵀ has one axis in each eigenbasis, so all of it becomes one number, ‖u‖‖v‖. A bias is not rotated.
func TestAGradientOfRankOneBecomesOneNumber(t *testing.T) {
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
	r := NewRotations([]models.Param{{Name: "b", Shape: []int{2}}, {Name: "w", Shape: []int{2, 3}}})
	gradient := []float32{7, 8, 3, 6, 6, 4, 8, 8} // u = (3, 4) and v = (1, 2, 2)
	run := func(name string, state []float32, build func(gradient, state *Node) *Node) []float32 {
		in := []programs.Input{programs.Brought("gradient", gradient, len(gradient)), programs.Brought("state", state, len(state))}
		out, err := device.Read(programs.New(name, device.Of(), in, func(n programs.Nodes) []*Node { return []*Node{build(n["gradient"], n["state"])} }))
		if err != nil {
			t.Fatal(err)
		}
		return out
	}
	factors := run("factors", make([]float32, r.Size()), func(g, factors *Node) *Node { return r.accumulate(factors, g) })
	bases, first, second := r.Identity(), slices.Clone(gradient), slices.Repeat([]float32{2}, len(gradient))
	for range 2 { // Each iteration leaves the shift of the error.
		r.Renew(factors, bases, first, second)
	}
	rotated := run("rotate", bases, func(g, bases *Node) *Node { return r.Rotate(g, bases, false) })
	back := run("back", bases, func(g, bases *Node) *Node { return r.Rotate(r.Rotate(g, bases, false), bases, true) })

	sizes := backend.To64(rotated)
	for i, v := range sizes {
		sizes[i] = math.Abs(v)
	}
	for name, pair := range map[string][2][]float64{
		"rotated gradient": {sizes, {7, 8, 15, 0, 0, 0, 0, 0}},
		"rotated back":     {backend.To64(back), backend.To64(gradient)},
		"first moment":     {backend.To64(first), backend.To64(rotated)},
		"second moment":    {backend.To64(second), slices.Repeat([]float64{2}, len(gradient))},
	} {
		if !floats.EqualApprox(pair[0], pair[1], 1e-4) {
			t.Errorf("%s: %v, want %v", name, pair[0], pair[1])
		}
	}
}

// The second differences of a chain of n points have the sines as their eigenvectors. Their inverse has the entries below.
func TestRenewalsConvergeToTheEigenvectors(t *testing.T) {
	const n, renewals = 7, 200
	r, factors := NewRotations([]models.Param{{Shape: []int{1, n}}}), make([]float32, n*n)
	for at := range factors {
		i, j := at/n+1, at%n+1
		factors[at] = float32(min(i, j) * (n + 1 - max(i, j)))
	}
	bases := r.Identity()
	for range renewals {
		r.Renew(factors, bases, make([]float32, n), make([]float32, n))
	}
	for at, got := range bases {
		want := math.Sqrt(2.0/(n+1)) * math.Sin(float64((at/n+1)*(at%n+1))*math.Pi/(n+1))
		if math.Abs(math.Abs(float64(got))-math.Abs(want)) > 1e-4 {
			t.Fatalf("number %d of axis %d is %g, want ±%g", at/n, at%n, got, want)
		}
	}
}

func TestLongSidesAreNotRotated(t *testing.T) {
	for _, tc := range []struct {
		shape []int
		want  int
	}{{[]int{256, 8}, 256*256 + 64}, {[]int{257, 8}, 64}, {[]int{4096, 4096}, 0}, {[]int{8, 2, 3, 3}, 64 + 18*18}, {[]int{1, 5}, 25}, {[]int{5}, 0}} {
		if got := NewRotations([]models.Param{{Shape: tc.shape}}).Size(); got != tc.want {
			t.Errorf("%v: %d numbers, want %d", tc.shape, got, tc.want)
		}
	}
}

func TestAFactorThatIsNotFiniteKeepsItsBasis(t *testing.T) {
	r := NewRotations([]models.Param{{Shape: []int{1, 2}}})
	bases, first := r.Identity(), []float32{1, 2}
	r.Renew([]float32{float32(math.NaN()), 1, 1, 1}, bases, first, []float32{1, 1})
	if !slices.Equal(bases, r.Identity()) || !slices.Equal(first, []float32{1, 2}) {
		t.Errorf("bases %v, first moment %v", bases, first)
	}
}
