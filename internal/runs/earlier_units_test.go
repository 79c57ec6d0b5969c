package runs

import (
	"encoding/json"
	"math"
	"os"
	"path/filepath"
	"testing"
)

// Earlier versions stored the likelihoods of the scaled rows, at first without what converts them.
func TestAStoredEvaluationIsReadInTheUnitsOfTheData(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "run")
	const nll, logZ = 7.0, 5.0
	offset := scaledRun(t, dir, "model.hidden=[4]", "model.base=gaussian").Evaluation.LogZOffset
	scaled := map[string]any{"nll": nll - offset, "log_z": logZ - offset,
		"simple_estimates": []any{map[string]any{"name": "Gaussian mixture", "nll": nll - offset - 0.5, "better": 0.5, "std_err": 0.1}}}
	for _, more := range []map[string]any{nil, {"nll_offset": offset, "nll_data_units": nll}, {"log_z_offset": offset, "log_z": logZ}} {
		for key, value := range more {
			scaled[key] = value
		}
		text, err := json.Marshal(scaled)
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, EvaluationFile), text, 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
		got, err := storedRead(dir)
		if err != nil {
			t.Fatal(err)
		}
		off := math.Abs(*got.NLL-nll) + math.Abs(*got.LogZ-logZ) + math.Abs(*got.MixtureNLL-nll+0.5) + math.Abs(*got.Gain+0.5)
		if off > 1e-5 || offset < 1 || got.NLLOffset != 0 {
			t.Errorf("%s has the NLL %g, log Z %g and the mixture %g, want %g, %g and 0.5 less", text, *got.NLL, *got.LogZ, *got.MixtureNLL, nll, logZ)
		}
	}
}
