package imported_test

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/fixed"
	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// side is that of the smallest large square matrix with a power of 2.
const side = 256

// encodedText is E(y | x) = w · Σ y·(x A B), where A is a constant, B a parameter that is frozen, and a function has both encoder and head.
const encodedText = `module @jit_f {
  func.func public @main(%%arg0: tensor<256x256xf32> loc("p['b']"), %%arg1: tensor<f32> loc("p['w']"), %%arg2: tensor<?x256xf32> loc("y"), %%arg3: tensor<?x256xf32> loc("x")) -> (tensor<?xf32>) {
    %%0 = call @both(%%arg0, %%arg1, %%arg2, %%arg3) : (tensor<256x256xf32>, tensor<f32>, tensor<?x256xf32>, tensor<?x256xf32>) -> tensor<?xf32>
    return %%0 : tensor<?xf32>
  }
  func.func private @both(%%arg0: tensor<256x256xf32>, %%arg1: tensor<f32>, %%arg2: tensor<?x256xf32>, %%arg3: tensor<?x256xf32>) -> tensor<?xf32> {
    %%cst = stablehlo.constant dense<"0x%s"> : tensor<256x256xf32>
    %%0 = stablehlo.dot_general %%arg3, %%cst, contracting_dims = [1] x [0] : (tensor<?x256xf32>, tensor<256x256xf32>) -> tensor<?x256xf32>
    %%1 = stablehlo.transpose %%arg0, dims = [1, 0] : (tensor<256x256xf32>) -> tensor<256x256xf32>
    %%2 = stablehlo.dot_general %%0, %%1, contracting_dims = [1] x [0] : (tensor<?x256xf32>, tensor<256x256xf32>) -> tensor<?x256xf32>
    %%3 = stablehlo.dot_general %%2, %%arg2, batching_dims = [0] x [0], contracting_dims = [1] x [1] : (tensor<?x256xf32>, tensor<?x256xf32>) -> tensor<?xf32>
    %%4 = stablehlo.multiply %%3, %%arg1 : tensor<?xf32>
    return %%4 : tensor<?xf32>
  }
}
`

// readEncoded returns that model. A moves number i of the context to i + 1, and B, which is transposed, moves it on to i + 3 and doubles it.
func readEncoded(t *testing.T) *imported.Model {
	a, b := make([]byte, 4*side*side), make([]float64, side*side)
	for i := range side {
		binary.LittleEndian.PutUint32(a[4*(i*side+(i+1)%side):], math.Float32bits(1))
		b[(i+2)%side*side+i] = 2
	}
	first := []imported.Array{{Name: "['b']", Shape: []int{side, side}, Data: b}, {Name: "['w']", Shape: []int{}, Data: []float64{1}}}
	m, err := imported.ReadStableHLO(fmt.Appendf(nil, encodedText, hex.EncodeToString(a)), first)
	if err == nil {
		err = m.Freeze([]string{"['b']"})
	}
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// countLarge returns how many constants and parameters of a graph are large.
func countLarge(g *Graph) (constants, parameters int) {
	for _, n := range g.Nodes() {
		if n.Type() == NodeTypeConstant && n.Shape().Size() >= fixed.MinSize {
			constants++
		}
		if n.Type() == NodeTypeParameter && n.Shape().Size() >= fixed.MinSize {
			parameters++
		}
	}
	return constants, parameters
}

func TestLargeFixedArraysAreInputsAndTheirEncoderRunsApart(t *testing.T) {
	const contexts, copies, w = 3, 2, 5
	x, y := make([]float32, contexts*side), make([]float32, copies*contexts*side)
	var want []float32
	for row := range copies * contexts {
		c := row % contexts
		x[c*side+c], y[row*side+c+3] = float32(c+1), float32(row+1)
		want = append(want, float32(w*2*(c+1)*(row+1)))
	}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		m, cache := readEncoded(t), &programs.Cache{}
		defer cache.Close()
		device := programs.On(b, cache)
		in := []programs.Input{programs.Brought("w", []float32{w}, 1), programs.Brought("y", y, copies*contexts, side), programs.Brought("x", x, contexts, side)}
		for _, c := range []struct {
			name       string
			context    func(*Node) *Node
			parameters int
		}{
			{"contexts that the program computes need both arrays, once for all calls", func(x *Node) *Node { return Neg(Neg(x)) }, 2},
			{"contexts from the host need none", func(x *Node) *Node { return x }, 0},
		} {
			got, err := device.Read(programs.New(c.name, device.Of(), in, func(n programs.Nodes) []*Node {
				x, tile := c.context(n["x"]), func(h *Node) *Node { return models.Tile(h, n["y"]) }
				encoded := m.Encode([]imported.Argument{{Node: ZerosLike(x)}, {Node: x}}, []*Node{Reshape(n["w"])})
				energies := encoded.Build([]imported.Argument{{Node: n["y"]}, {Node: tile(x)}}, tile)
				if constants, parameters := countLarge(x.Graph()); constants != 0 || parameters != c.parameters {
					t.Errorf("%s: %d large constants and %d large parameters", c.name, constants, parameters)
				}
				return []*Node{energies}
			}))
			if err != nil || !slices.Equal(got, want) {
				t.Errorf("%s: energies %v, %v, want %v", c.name, got, err, want)
			}
		}
	})
}

// A user's own executor, an export and a tape cannot pass further inputs.
func TestOtherGraphsGetLargeFixedArraysAsConstants(t *testing.T) {
	g := NewGraph(testutil.Backend(t, backend.Go), "own")
	defer g.Finalize()
	row := Zeros(g, shapes.Make(dtypes.Float32, 2, side))
	readEncoded(t).Build([]imported.Argument{{Node: row}, {Node: row}}, []*Node{Const(g, float32(1))})
	if constants, _ := countLarge(g); constants != 2 || g.NumParameters() != 0 {
		t.Errorf("%d large constants and %d parameters, want 2 and 0", constants, g.NumParameters())
	}
}
