package testutil

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Energy builds the energy inside a case, `energy` and `energy.*`, for states of dim numbers.
func (c Case) Energy(t testing.TB, dim int) models.Energy {
	t.Helper()
	return NewEnergy(t, c.Str("energy", ""), dim, c.Sub("energy"), c.subInputs("energy"))
}

// Weights are the recorded parameters of an energy inside a case, in the order of the model.
func (c Case) Weights(t testing.TB, e models.Energy) []Tensor {
	t.Helper()
	return WeightsOf(t, e, c.subInputs("energy"))
}

// EnergyKey is different for energies that need different graphs.
func (c Case) EnergyKey() string {
	return fmt.Sprint(c.Params["energy"], c.Sub("energy"), c.Inputs["energy.mean"].Data, c.Inputs["energy.cov"].Data)
}

func (c Case) subInputs(prefix string) map[string]Tensor {
	out := map[string]Tensor{}
	for name, in := range c.Inputs {
		if rest, ok := strings.CutPrefix(name, prefix+"."); ok {
			out[rest] = in
		}
	}
	return out
}

// NewEnergy builds an energy from recorded settings and tensors.
func NewEnergy(t testing.TB, kind string, dim int, params map[string]any, inputs map[string]Tensor) models.Energy {
	t.Helper()
	own := map[string]any{}
	for key, v := range params {
		switch {
		case v == "none":
		case key == "barrier_height":
			own["h"] = v
		case key == "sizes":
			sizes := v.([]any)
			last := len(sizes) - 1
			if sizes[0] != float64(dim) || sizes[last] != 1.0 {
				t.Fatalf("sizes: %v, want %d first and 1 last", sizes, dim)
			}
			own["hidden"] = sizes[1:last]
		default:
			own[key] = v
		}
	}
	if kind == "gaussian" {
		own["mean"] = inputs["mean"].Data
		var rows [][]float64
		for i := range inputs["cov"].Shape[0] {
			rows = append(rows, inputs["cov"].Slice(i).Data)
		}
		own["cov"] = rows
	}
	e, err := models.New(kind, dim, own)
	if err != nil {
		t.Fatal(err)
	}
	return e
}

// WeightsOf finds the parameters of an energy among recorded tensors.
func WeightsOf(t testing.TB, e models.Energy, inputs map[string]Tensor) []Tensor {
	t.Helper()
	var out []Tensor
	for _, p := range e.Params() {
		w, ok := inputs[p.Name]
		if !ok || !slices.Equal(w.Shape, p.Shape) {
			t.Fatalf("%s has shape %v in the case, %v in the model", p.Name, w.Shape, p.Shape)
		}
		out = append(out, w)
	}
	return out
}
