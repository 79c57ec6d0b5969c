package evaluate

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestALongEvaluationSaysWhatItDoes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var lines []string
		ctx, end := ShowProgress(t.Context(), nil, func(line string) { lines = append(lines, line) })
		reportScans(ctx, "samples")(3, 80)
		time.Sleep(3 * time.Second)
		reportActivity(ctx, "the baselines")
		time.Sleep(4 * time.Second)
		end()
		time.Sleep(time.Minute)
		if want := []string{"evaluating for 2s: samples, scan 3 of at most 80", "evaluating for 6s: the baselines"}; !slices.Equal(lines, want) {
			t.Errorf("%q, want %q", lines, want)
		}
	})
}
