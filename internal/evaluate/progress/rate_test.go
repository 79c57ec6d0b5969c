package progress

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Large changes of the rate are announced once, also by a training that was interrupted after any record.
func TestRateAnnouncesLargeChanges(t *testing.T) {
	var records []runlog.Record
	for i, factor := range []float64{1, 0.8, 0.4, 0.2, 0.03, 1, 0.9, 1, 1, 1, 0.25} {
		rec := runlog.Record{Step: 50 * (i + 1)}
		if factor < 1 {
			rec.Set(RateFactorKey, factor)
		}
		records = append(records, rec)
	}
	var got []string
	for i, rec := range records {
		if note, ok := RateOf(records[:i]).See(rec); ok {
			got = append(got, fmt.Sprint(note.Step, " ", note.Code))
		}
	}
	if want := []string{"150 rate_lowered", "250 rate_lowered", "450 rate_recovered", "550 rate_lowered"}; !slices.Equal(got, want) {
		t.Errorf("notes %q, want %q", got, want)
	}
	if got, want := RateOf(records).MeanFactor(), 7.58/11; math.Abs(got-want) > 1e-12 {
		t.Errorf("mean factor %g, want %g", got, want)
	}
	if got := RateOf(nil).MeanFactor(); got != 1 {
		t.Errorf("mean factor %g without records, want 1", got)
	}
}
