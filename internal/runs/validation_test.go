package runs

import (
	"math"
	"path/filepath"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Validation and test rows are of one distribution, so their likelihoods agree within their errors, whatever the recipe and the scaling.
func TestEveryRecipeIsMeasuredOnValidationRows(t *testing.T) {
	testlength.Slow(t)
	const short = "train: {steps: 4, batch: 16}\nevaluate: {samples: 200, figures: false}\n"
	line := modeltest.LineExperiment(t, 600) + short
	toy := "data: {dataset: swiss_roll, samples: 200, test_samples: 200}\n" + short
	for name, tc := range map[string]struct {
		text string
		sets []string
	}{
		"an energy of a toy":   {toy, []string{"model.hidden=[4]", "model.base=gaussian"}},
		"a flow of a toy":      {toy, []string{"model.hidden_dim=8", "loss.kind=flow_matching"}},
		"a conditional energy": {line, []string{"model.hidden=[4]", "data.validation_fraction=0.2"}},
		"a conditional flow":   {line, []string{"model.hidden_dim=8", "data.validation_fraction=0.2", "loss.kind=flow_matching"}},
	} {
		t.Run(name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "run")
			s, err := Train(t.Context(), modeltest.Parse(t, backend.Go, tc.text, tc.sets...), options(dir))
			if err != nil {
				t.Fatal(err)
			}
			run, err := ReadSummary(dir)
			if err != nil {
				t.Fatal(err)
			}
			if !run.Has("validation_nll") || run.Data == "" {
				t.Fatalf("%+v, with the notes %q", run, s.Evaluation.Notes)
			}
			if gap := math.Abs(run.Figures["validation_nll"] - run.Figures["nll"]); gap == 0 || gap > 4*math.Sqrt2*run.Errors["nll"] {
				t.Errorf("%v, want likelihoods of other rows that differ by less than four times √2·%g", run.Figures, run.Errors["nll"])
			}
		})
	}
}
