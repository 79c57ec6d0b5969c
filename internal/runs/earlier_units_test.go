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
	want := scaledRun(t, dir, "data.test_fraction=0.2", "model.hidden=[4]", "model.base=gaussian").Evaluation
	offset := want.LogZOffset
	scaled := map[string]any{"step": want.Step, "nll": *want.NLL - offset, "log_z": *want.LogZ - offset,
		"simple_estimates": []any{map[string]any{"name": "Gaussian mixture", "nll": *want.NLL - offset - 0.5, "better": 0.5, "std_err": 0.1}}}
	for _, more := range []map[string]any{nil, {"nll_offset": offset, "nll_data_units": *want.NLL}, {"log_z_offset": offset, "log_z": *want.LogZ}} {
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
		off := math.Abs(*got.NLL-*want.NLL) + math.Abs(*got.LogZ-*want.LogZ) + math.Abs(*got.MixtureNLL-*want.NLL+0.5) + math.Abs(*got.Gain+0.5)
		if off > 1e-5 || offset < 1 || got.NLLOffset != 0 {
			t.Errorf("%s has the NLL %g, log Z %g and the mixture %g, want %g, %g and 0.5 less", text, *got.NLL, *got.LogZ, *got.MixtureNLL, *want.NLL, *want.LogZ)
		}
	}
}
