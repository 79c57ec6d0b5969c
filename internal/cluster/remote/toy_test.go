package remote

import (
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

func TestToyExperimentsAreCheckedBeforeTheyAreSubmitted(t *testing.T) {
	for set, want := range map[string]string{
		"data.samples=10000000":  "",
		"sampler.mass=[1, 2, 3]": "sampler.mass: 3 numbers",
		"train.patience=2":       "no rows are held out",
	} {
		err := CheckToy(modeltest.Parse(t, backend.Go, modeltest.Small, set, "evaluate.every=10"))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error %v, want %q", set, err, want)
		}
	}
}
