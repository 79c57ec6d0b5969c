package evaluate

import (
	"math"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func TestCoverageCountsCoordinatesAndHasTheErrorOfRows(t *testing.T) {
	// The rows have 2, 1 and 0 coordinates within the central half.
	got := coverageAt([]float64{0.3, 0.7, 0.5, 0.8, 0.01, 0.99}, 2, 0.5, nil)
	if math.Abs(got.Covered-0.5) > 1e-12 || math.Abs(got.StdErr-0.5/math.Sqrt(3)) > 1e-12 {
		t.Errorf("%+v, want 0.5 ± 0.289", got)
	}
}

func TestVerdictNamesTheContextsThatDoNotMix(t *testing.T) {
	failed := []UnreliableContext{{3, "its 4 ladders had 0 restarts"}, {17, "its 4 ladders have an ESS of only 9"}}
	for _, c := range []struct {
		metrics ContextMetrics
		status  tempering.Status
		begins  string
	}{
		{ContextMetrics{Tempered: 64}, tempering.StatusMixes, "mixes in all 64 contexts"},
		{ContextMetrics{Tempered: 64, Unreliable: failed}, tempering.StatusMixes, "mixes, with the exception of 2 of 64 contexts, test rows 3, 17; row 3: its 4"},
		{ContextMetrics{Tempered: 20, Unreliable: failed}, tempering.StatusDoesNotMix, "does not mix in 2 of 20 contexts, test rows 3, 17;"},
	} {
		if status, advice := c.metrics.verdict(); status != c.status || !strings.HasPrefix(advice.String(), c.begins) {
			t.Errorf("%s: %q, want %s: %q", status, advice, c.status, c.begins)
		}
	}
}

func TestLaddersMustAgreeWithTheCheaperMethod(t *testing.T) {
	grid := contexts.Result{LogZ: 1, Method: contexts.ByQuadrature}
	if got := disagreement(contexts.Result{LogZ: 1.2, LogZError: 0.1}, grid); got != "" {
		t.Errorf("two standard errors: %q", got)
	}
	if got := disagreement(contexts.Result{LogZ: 0.3, LogZError: 0.02}, grid); got != "its ladders miss the log Z by quadrature by 0.70 nats" {
		t.Errorf("a lost mode: %q", got)
	}
}
