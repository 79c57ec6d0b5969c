package engine

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// The standard error of log Z is one: of a hundred seeds about 68 lie within it and 95 within two, of a distribution that plain chains do not
// cross. 60 to 75, and 90 or more, are what chance allows. KELVIN_TEST_LONG=1 go test ./internal/engine -run LogZCoverage -v -timeout 40m
func TestLogZCoverage(t *testing.T) {
	testutil.Long(t, "the error of log Z holds over a hundred seeds")
	b := testutil.Backend(t, backend.Go)
	well, err := models.NewTiltedDoubleWell(1, 10, 0.5)
	if err != nil {
		t.Fatal(err)
	}
	known := *well.Known().LogZ
	s := newSampler(t, b, temperedConfig(well, 2, 0.02, tempering.Config{Rungs: 6, Chains: 32}))
	const seeds = 100
	within, mean := [2]int{}, 0.0
	for seed := range uint64(seeds) {
		s.reseed(seed + 1)
		if err := s.Start(nil); err != nil {
			t.Fatal(err)
		}
		adapt(t, s, 64)
		r := round(t, s, RoundOptions{Scans: 200}, nil)
		off := (r.LogZ.Bridge - known) / r.LogZ.BridgeErr
		mean += off / seeds
		for i := range within {
			if math.Abs(off) <= float64(i+1) {
				within[i]++
			}
		}
		if (seed+1)%20 == 0 {
			t.Logf("%d seeds: %d within one standard error, %d within two", seed+1, within[0], within[1])
		}
	}
	t.Logf("of %d seeds, %d are within one standard error of log Z = %.4f and %d within two; they are off by %.2f of it on average", seeds, within[0], known, within[1], mean)
	if within[0] < 60 || within[0] > 75 || within[1] < 90 || math.Abs(mean) > 0.35 {
		t.Errorf("%d and %d of %d, off by %.2f errors on average; want 60 to 75, at least 90, and no bias", within[0], within[1], seeds, mean)
	}
}
