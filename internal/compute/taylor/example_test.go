package taylor_test

import (
	"context"
	"fmt"
	"log"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/compute/taylor"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// The gradient and the Laplacian of E(x, y) = x²y, which are (2xy, x²) and 2y, in one pass forward.
func ExampleCurvature() {
	b, err := backend.Open(context.Background(), backend.Config{Kind: backend.Go, Threads: 2}, backend.Options{})
	if err != nil {
		log.Fatal(err)
	}
	inputs := []backend.Input{{Name: "states", Shape: shapes.Make(dtypes.Float32, 1, 2)}}
	p, err := backend.Compile(b, "laplacian", inputs, func(in []*Node) []*Node {
		state := models.Pass(in[0])
		x, y := Slice(state, AxisRange(), AxisElem(0)), Slice(state, AxisRange(), AxisElem(1))
		axes := Const(state.Graph(), [][][]float32{{{1, 0}}, {{0, 1}}}) // two lines, the same for every state
		slopes, laplacian, err := taylor.Curvature(Mul(Square(x), y), state, axes)
		if err != nil {
			panic(err)
		}
		return []*Node{Reshape(slopes, -1), Reshape(laplacian, -1)}
	})
	if err != nil {
		log.Fatal(err)
	}
	defer p.Close()
	out, err := p.Run(tensors.FromValue([][]float32{{3, 5}}))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(out[0].Value(), out[1].Value())
	// Output: [30 9] [10]
}
