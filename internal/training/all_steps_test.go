package training

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func TestWhichWeightsAGivenLengthDeliversOnAMixture(t *testing.T) {
	measure := func(step int, gain, gap float64) runlog.Record {
		rec := runlog.Record{Step: step}
		rec.Set(evaluate.NLLKey, 5-gain)
		rec.Set(evaluate.GainKey, gain)
		rec.Set(evaluate.ValidationGapKey, gap)
		return rec
	}
	for name, tc := range map[string]struct {
		records []runlog.Record
		want    int
	}{
		"overfitted at once":        {[]runlog.Record{measure(60, -0.3, 0.6), measure(120, -0.5, 1)}, 0},
		"overfitted later":          {[]runlog.Record{measure(60, 0.2, 0), measure(120, -0.5, 1), {Step: 130}}, 60},
		"recovers from a bad start": {[]runlog.Record{measure(60, -2, 0), measure(120, -1, 0)}, 120},
		"stopped between checks":    {[]runlog.Record{measure(60, 0.2, 0), {Step: 90}}, 90},
	} {
		loop := Loop{early: earlyStop{patience: 1, every: 60, keepsLatest: true, allSteps: true, onMixture: true}}
		for _, rec := range tc.records {
			loop.early.see(rec)
		}
		if got := loop.KeptStep(); got != tc.want || loop.early.over() {
			t.Errorf("%s: step %d, stopped %t; want %d and no stop", name, got, loop.early.over(), tc.want)
		}
	}
}
