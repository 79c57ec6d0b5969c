package runclock

import (
	"testing"
	"time"
)

func TestSpacing(t *testing.T) {
	const s = time.Second
	var pauses Spacing
	for i, tc := range []struct{ pause, least time.Duration }{{3 * s, 0}, {2 * s, 40 * s}, {9 * s, 40 * s}, {s / 10, 0}, {s / 10, 0}, {9 * s, 0}} {
		if pauses.See(tc.pause); pauses.Least() != tc.least {
			t.Errorf("pause %d of %v: %v until the next, want %v", i, tc.pause, pauses.Least(), tc.least)
		}
	}
}
