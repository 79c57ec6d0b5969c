package tape

import (
	"context"
	"errors"
	"math"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

func near(got, want, tolerance float64) bool {
	return got == want || math.IsNaN(got) && math.IsNaN(want) || !math.IsInf(want, 0) && math.Abs(got-want) <= tolerance*math.Abs(want)+1e-322
}

// Every instruction gives with vectors what the standard library gives, at the ends of its range too.
func TestVectorsAgreeWithTheStandardLibrary(t *testing.T) {
	odd := []float64{0, 1, -1, math.Inf(1), math.Inf(-1), math.NaN(), 5e-324, 1e-310, math.MaxFloat64, 709.4, 709.9, -708.5, -745, -746, 1 + 1e-15, 1 - 1e-16, math.Sqrt2}
	z := rng.New(1, rng.Sample, 0, 0)
	for op := range opInput {
		for range 200 {
			r := make([]register, 4)
			for i := range 3 * Lanes {
				if r[i/Lanes][i%Lanes] = z.Normal() * math.Exp(3*z.Normal()); z.IntN(3) == 0 {
					r[i/Lanes][i%Lanes] = odd[z.IntN(len(odd))]
				}
			}
			code := []instruction{{op, 3, 0, 1, 2, 0.3}}
			if runVectors(code, r) == 0 {
				code[0].run(r)
			}
			for i, got := range r[3] {
				if want := op.of(r[0][i], r[1][i], r[2][i], 0.3); !near(got, want, 1e-15) {
					t.Fatalf("operation %d of %g, %g, %g: %g, want %g", op, r[0][i], r[1][i], r[2][i], got, want)
				}
			}
		}
	}
}

func TestComposedFunctions(t *testing.T) {
	x := []float64{0, 1e-20, -1e-9, 9e-4, 1.1e-3, -0.5, -1, -2, 30, -800, 800, math.Inf(1)}
	for name, c := range map[string]struct {
		node func(*Node) *Node
		want func(float64) float64
	}{"log1p": {Log1P, math.Log1p}, "tanh": {Tanh, math.Tanh}, "ceil": {Ceil, math.Ceil},
		"power":     {func(x *Node) *Node { return PowScalar(x, -3) }, func(v float64) float64 { return math.Pow(v, -3) }},
		"0 · log x": {func(x *Node) *Node { return Mul(Log(x), ZerosLike(x)) }, func(v float64) float64 { return 0 * math.Log(v) }},
	} {
		p, err := Record(1, func(x *Node) []*Node { return []*Node{c.node(x)} })
		if err != nil {
			t.Fatal(err)
		}
		got := make([]float64, len(x))
		p.Run(x, got)
		for i, v := range x {
			if want := c.want(v); !near(got[i], want, 1e-12) {
				t.Errorf("%s(%g) = %g, want %g", name, v, got[i], want)
			}
		}
	}
}

// lookUp has indices that depend on the state.
type lookUp struct{}

func (lookUp) Dim() int               { return 3 }
func (lookUp) Params() []models.Param { return nil }
func (lookUp) Energy(x *Node, _ []*Node) *Node {
	rows := Iota(x.Graph(), ArgMax(x, 1, dtypes.Int32).Shape(), 0)
	return Square(Gather(x, Stack([]*Node{rows, ArgMax(x, 1, dtypes.Int32)}, 1)))
}

// Energies and gradients are those of a backend, for the analytic energies and for all models that were exported from Python.
func TestTapesAgreeWithABackend(t *testing.T) {
	testlength.Slow(t)
	b, err := backend.Open(context.Background(), backend.Config{Kind: backend.Go, Threads: 1}, backend.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	energies := map[string]models.Energy{"look-up": lookUp{}}
	for _, kind := range models.AnalyticKinds() {
		if e, err := models.New(kind, 2, nil); err == nil && !models.IsCoupled(e) {
			energies[kind] = e
		}
	}
	files, _ := filepath.Glob("../../../pkg/models/testdata/python/*")
	for _, path := range files {
		content, _ := os.ReadFile(path)
		e, err := models.EnergyFromONNX(content, models.FileOptions{})
		if filepath.Ext(path) == ".mlir" {
			weights, _ := os.ReadFile(path[:len(path)-len("mlir")] + "safetensors")
			e, err = models.EnergyFromJAX(content, weights, models.FileOptions{})
		}
		if err == nil && !models.IsCoupled(e) { // the other files are fields and weights
			energies[filepath.Base(path)] = e
		}
	}
	recorded := 0
	for name, e := range energies {
		const n = Lanes + 3
		weights := backend.To32(models.InitParams(e, 1))
		p, err := Record(e.Dim(), func(x *Node) []*Node {
			energy, gradient := models.EnergyAndGrad(models.At(e, models.Unpack(e, Const(x.Graph(), append(backend.To64(weights), 0)))), x)
			return []*Node{energy, gradient}
		})
		if errors.Is(err, errUnsuited) {
			t.Log(name, err)
			continue
		}
		recorded++
		x, got := rng.New(1, rng.Sample, 0, 0).Normals(n*e.Dim()), make([]float64, n+n*e.Dim())
		p.Run(x, got[:n], got[n:])
		at, err := engine.NewEvaluator(b, e, weights, n)
		if err != nil {
			t.Fatal(err)
		}
		energy, gradient, err := at.At(t.Context(), x)
		if at.Close(); err != nil {
			t.Fatal(name, err)
		}
		tolerance := map[bool]float64{false: 1e-9, true: 1e-2}[models.FactorsMatrices(e)] // which the backend does in float32
		for i, want := range slices.Concat(energy, gradient) {
			if !near(got[i], want, tolerance) && !(math.Abs(got[i]-want) < tolerance) {
				t.Errorf("%s: number %d is %g, want %g", name, i, got[i], want)
				break
			}
		}
	}
	if recorded < 20 || recorded < len(energies)*3/4 {
		t.Errorf("%d of %d energies were recorded, want most", recorded, len(energies))
	}
	t.Log(recorded, "of", len(energies))
}

func TestRemainderHasTheBitsOfMod(t *testing.T) {
	special := []float64{0, math.Copysign(0, -1), 1, -1, 0.1, 0.3, 3, 1e-320, 1e300, 0x1p52, math.MaxFloat64, math.Inf(1), math.NaN()}
	var pairs [][2]float64
	for _, a := range special {
		for _, b := range special {
			pairs = append(pairs, [2]float64{a, b})
		}
	}
	for i := range 20_000 {
		b := math.Sin(float64(i))
		multiple := b * math.Round(math.Exp(float64(i%40)))
		pairs = append(pairs, [2]float64{math.Tan(float64(i)), b}, [2]float64{multiple, b}, [2]float64{math.Nextafter(multiple, 0), b})
	}
	for _, p := range pairs {
		got, want := remainder(p[0], p[1]), math.Mod(p[0], p[1])
		if math.Float64bits(got) != math.Float64bits(want) && !(math.IsNaN(got) && math.IsNaN(want)) {
			t.Fatalf("the remainder of %v and %v is %v, want %v", p[0], p[1], got, want)
		}
	}
}
