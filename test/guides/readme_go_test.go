package guides_test

import (
	"context"
	"math"
	"math/rand/v2"
	"testing"

	"github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/ml/layers"
	"github.com/gomlx/gomlx/ml/layers/activation"
	ml "github.com/gomlx/gomlx/ml/model"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// ringsEntropy is that of the README's rings in nats: of the choice of a ring, of the radius, and of the place on the circle.
const ringsEntropy = 0.500 - 0.884 + 2.390

func train(ctx context.Context, rows [][]float64) (*kelvin.Model, error) {
	energy, err := models.FromGoMLX(2, func(c *ml.Scope, x *graph.Node) *graph.Node {
		x = activation.Swish(layers.NewDense(c.In("first"), x, 32).WithBias(true).Done())
		x = activation.Swish(layers.NewDense(c.In("second"), x, 32).WithBias(true).Done())
		return layers.NewDense(c.In("energy"), x, 1).WithBias(true).Done()
	})
	if err != nil {
		return nil, err
	}
	return kelvin.Train(ctx, rows, kelvin.Options{Energy: energy})
}

// The README's Go learns the rings of its Python.
func TestReadmeInGo(t *testing.T) {
	long(t, "the Go of README.md")
	const trained, tested = 10_000, 5000
	random := rand.New(rand.NewPCG(1, 2))
	rows := make([][]float64, trained+tested)
	for i := range rows {
		radius := 2 + 0.1*random.NormFloat64()
		if random.Float64() < 0.2 {
			radius--
		}
		sin, cos := math.Sincos(2 * math.Pi * random.Float64())
		rows[i] = []float64{radius * cos, radius * sin}
	}
	model, err := train(t.Context(), rows[:trained])
	if err != nil {
		t.Fatal(err)
	}
	defer model.Close()
	logP, err := model.LogProb(t.Context(), rows[trained:])
	if err != nil {
		t.Fatal(err)
	}
	if nll := -stat.Mean(logP, nil); !(math.Abs(nll-ringsEntropy) < 0.1) { // Equal shares would cost 0.19.
		t.Errorf("test NLL %.3f, want about %.3f", nll, ringsEntropy)
	}
}
