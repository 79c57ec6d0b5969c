package server

import (
	"maps"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/replica"
)

func TestBusySharesFollowRecentTime(t *testing.T) {
	var meter busyMeter
	for i, tc := range []struct {
		generation      int
		waited, elapsed time.Duration // of replica a, in seconds
		want            map[string]float64
	}{
		{1, 0, 20, map[string]float64{}},           // the start, which compiles, is left out
		{1, 1, 22, map[string]float64{"a": 0.5}},   // until there is a whole period
		{1, 2, 28, map[string]float64{"a": 0.75}},  // a whole period
		{1, 3, 29, map[string]float64{"a": 0.75}},  // it stays until the next is over
		{1, 9, 36, map[string]float64{"a": 0.125}}, // without the first
		{2, 9, 36, map[string]float64{}},           // other shards
		{2, 0, 2, map[string]float64{"a": 1}},      // a new process
	} {
		moved := map[string]replica.Moved{
			"a":       {Waited: tc.waited * time.Second, Elapsed: tc.elapsed * time.Second},
			"earlier": {Waited: tc.waited * time.Second},
			"lost":    {Elapsed: tc.elapsed * time.Second},
		}
		if got := meter.see(tc.generation, []string{"a", "earlier"}, moved); !maps.Equal(got, tc.want) {
			t.Errorf("case %d: shares %v, want %v", i, got, tc.want)
		}
	}
}
