package exporter

import (
	"errors"
	"strings"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/ml/layers/activation"
	ml "github.com/gomlx/gomlx/ml/model"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

var allGradients = Needs{States: true, Weights: true}

func scaleGradient(h *Node, factor float64) *Node {
	return IdentityWithCustomGradient(h, func(_, v *Node) *Node { return MulScalar(v, factor) })
}

// through computes a function in another type.
func through(dtype dtypes.DType, f func(*Node) *Node) func(*Node) *Node {
	return func(h *Node) *Node { return ConvertDType(f(ConvertDType(h, dtype)), h.DType()) }
}

// withDerivative gives the sine a derivative in the only way that GoMLX offers.
func withDerivative(derivative func(*Node) *Node) func(*Node) *Node {
	return func(h *Node) *Node {
		custom := IdentityWithCustomGradient(h, func(x, v *Node) *Node { return Mul(v, derivative(x)) })
		return Add(custom, StopGradient(Sub(Sin(h), h)))
	}
}

func TestCorrectGradientsPass(t *testing.T) {
	kinks := func(h *Node) *Node {
		return MaxPool(Reshape(activation.Relu(Sin(MulScalar(h, 30))), -1, 4, 4, 1)).Window(2).Done()
	}
	for name, f := range map[string]func(*Node) *Node{
		"kinks":                 func(h *Node) *Node { return ReduceMax(Reshape(activation.Relu(h), -1, 8, 2), -1) },
		"many kinks in float32": through(dtypes.Float32, func(h *Node) *Node { return Abs(Sin(MulScalar(h, 30))) }),
		"a max pool":            kinks,
		"jumps":                 through(dtypes.Float32, func(h *Node) *Node { return Add(h, Sign(Sin(MulScalar(h, 30)))) }),
		"an offset in float32":  through(dtypes.Float32, func(h *Node) *Node { return AddScalar(AddScalar(h, 1000), -1000) }),
		"bfloat16":              through(dtypes.BFloat16, func(h *Node) *Node { return h }),
		"StopGradient":          func(h *Node) *Node { return Mul(h, StopGradient(h)) },
		"straight-through":      func(h *Node) *Node { return Add(h, StopGradient(Sub(Sign(h), h))) },
		"a clipped gradient": func(h *Node) *Node {
			return IdentityWithCustomGradient(h, func(_, v *Node) *Node { return ClipScalar(v, -0.01, 0.01) })
		},
		"a derivative of one's own": withDerivative(Cos),
		"a supplied derivative beside StopGradient": func(h *Node) *Node {
			return Mul(StopGradient(h), derivatives.Set(Sin(h), derivatives.By{X: h, Back: func(v *Node) *Node { return Mul(v, Cos(h)) }}))
		},
	} {
		if err := around(plain(f)).CheckGradient(t.Context(), 1, allGradients); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// A gather clamps an index beyond its table, and the scatter of its gradient leaves it out.
func TestOnlyOneTestedLayerHasAWrongGradient(t *testing.T) {
	for _, l := range testedLayers {
		err := around(l.f).CheckGradient(t.Context(), 1, allGradients)
		if isWrong := l.name == "index-beyond-the-table"; (err != nil) != isWrong {
			t.Errorf("%s: error %v", l.name, err)
		}
	}
}

func TestWrongGradientsAreFound(t *testing.T) {
	for name, f := range map[string]func(*Node) *Node{
		"a tenth too large":         func(h *Node) *Node { return scaleGradient(h, 1.1) },
		"in float32, behind kinks":  through(dtypes.Float32, func(h *Node) *Node { return activation.Relu(scaleGradient(h, 2)) }),
		"beside StopGradient":       func(h *Node) *Node { return Mul(scaleGradient(h, -1), StopGradient(h)) },
		"a derivative of one's own": withDerivative(Sin),
	} {
		if err := around(plain(f)).CheckGradient(t.Context(), 1, allGradients); !errors.Is(err, errWrongGradient) {
			t.Errorf("%s: error %v, want a wrong gradient", name, err)
		}
	}
}

func TestOnlyNeededGradientsAreChecked(t *testing.T) {
	ofStates := func(c *ml.Scope, x *Node) *Node { return dense(c, "out", Tanh(scaleGradient(x, 2)), 1) }
	ofWeight := func(c *ml.Scope, x *Node) *Node {
		scale := c.VariableWithShape("scale", shapes.Make(x.DType(), 1, 2)).NodeValue(x.Graph())
		return dense(c, "out", Tanh(Mul(x, scaleGradient(scale, 2))), 1)
	}
	for _, c := range []struct {
		network       layer
		wrong, unhurt Needs
		want          string
	}{
		{ofStates, Needs{States: true}, Needs{Weights: true}, "for the states"},
		{ofWeight, Needs{Weights: true}, Needs{States: true}, "for scale"},
	} {
		f := must(NewCallable(must(models.FromGoMLX(2, c.network)), false))
		if err := f.CheckGradient(t.Context(), 1, c.wrong); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("error %v, want one with %q", err, c.want)
		}
		if err := f.CheckGradient(t.Context(), 1, c.unhurt); err != nil {
			t.Errorf("%+v: %v", c.unhurt, err)
		}
	}
}
