package sampling

import (
	"errors"
	"strings"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func TestWrongSamplesAreRefusedUnlessAccepted(t *testing.T) {
	const date = 2459000.25
	b := testBackend(t, backend.Go)
	o := SampleOptions{Samples: 128, Burn: 10, Gap: 1, Seed: 1, ReferenceStd: 1, Tempering: tempering.Config{Rungs: 1, Chains: 16},
		Sampler: samplers.Config{Kind: "mala", Steps: 2, StepSize: schedules.Constant(0.1)}}
	atDate := o
	atDate.Reference = &models.Gaussian{Mean: []float64{date, date}, Std: []float64{0.3, 0.3}}
	for name, tc := range map[string]struct {
		energy  models.Energy
		options SampleOptions
		code    string
	}{
		"a bounded energy":  {analytic(t, "ackley", 2, nil), o, "improper"},
		"a free coordinate": {inPlane(func(x *Node) *Node { return ReduceSum(Square(SliceAxis(x, 1, AxisElem(0))), -1) }), o, "improper"},
		"a Julian date":     {inPlane(func(x *Node) *Node { return MulScalar(ReduceSum(Square(AddScalar(x, -date)), -1), 5) }), atDate, "rounding"},
		"a large constant":  {inPlane(func(x *Node) *Node { return AddScalar(ReduceSum(Square(x), -1), 1e7) }), o, "rounding"},
	} {
		if _, err := SampleEnergy(t.Context(), b, tc.energy, tc.options); !errors.Is(err, advice.ErrWrongResult) || !strings.Contains(err.Error(), "accept: "+tc.code) {
			t.Errorf("%s: %v, want a refusal that names %s", name, err, tc.code)
		}
		if got, err := SampleEnergy(t.Context(), b, tc.energy, Accepting(tc.options, []string{tc.code})); err != nil || len(got.Energy) != o.Samples {
			t.Errorf("%s, accepted: %v", name, err)
		}
	}
	o.Sampler.Kind = "gradient_descent"
	if _, err := SampleEnergy(t.Context(), b, analytic(t, "ackley", 2, nil), o); err != nil {
		t.Errorf("minima need no distribution: %v", err)
	}
}
