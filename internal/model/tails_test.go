package model

import (
	"strings"
	"testing"

	"github.com/gomlx/compute"
	"github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/ml/layers"
	ml "github.com/gomlx/gomlx/ml/model"

	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// buildWithTails returns a model with a wall whose network has one layer with an activation, and its first weights.
func buildWithTails(t *testing.T, activate func(*graph.Node) *graph.Node) (*Model, []float32) {
	t.Helper()
	network, err := models.FromGoMLX(2, func(scope *ml.Scope, x *graph.Node) *graph.Node {
		return graph.ReduceSum(activate(layers.NewDense(scope, x, 16).WithBias(true).Done()), 1)
	})
	if err != nil {
		t.Fatal(err)
	}
	cfg, err := recipes.ParseLocal("e.yaml", []byte("data: {dataset: two_moons}\nmodel: {base: flat}\ntrain: {steps: 5}"), nil)
	if err != nil {
		t.Fatal(err)
	}
	m, err := Build(cfg, network, nil)
	if err != nil {
		t.Fatal(err)
	}
	if !m.tails().apply() {
		t.Fatal("the model has no tails")
	}
	return m, backend.To32(models.InitParams(network, 1))
}

func TestAFailedFitOfTheTailsIsAnError(t *testing.T) {
	m, theta := buildWithTails(t, graph.Sin)
	if found, err := m.tails().fit(theta, nil); found == nil || err != nil {
		t.Fatalf("%v, %v, want tails", found, err)
	}
	if _, err := m.tails().deliverEnergy(theta[:len(theta)/2]); err == nil || !strings.Contains(err.Error(), "tails") {
		t.Errorf("half of the weights: %v, want an error about the tails", err)
	}
}

// The activation refuses as a backend does that lacks an operation.
func TestANetworkThatNeedsXLAKeepsItsWall(t *testing.T) {
	isBuilt := false
	m, theta := buildWithTails(t, func(x *graph.Node) *graph.Node {
		if isBuilt {
			panic(compute.ErrNotImplemented)
		}
		return graph.Sin(x)
	})
	isBuilt = true
	if found, err := m.tails().fit(theta, nil); found != nil || err != nil {
		t.Errorf("%v, %v, want no tails and no error", found, err)
	}
}
