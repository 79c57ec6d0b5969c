package launch

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestParseTimeLeft(t *testing.T) {
	for text, want := range map[string]time.Duration{
		"0:59": 59 * time.Second, "3:08:00": 188 * time.Minute, "2-01:00:00": 49 * time.Hour, "UNLIMITED": noLimit,
		"NOT_SET": 0, "INVALID": 0, "": 0, "7": 0, "1:00 2:00": 0,
	} {
		if got, ok := parseTimeLeft(text); got != want || ok != (want > 0) {
			t.Errorf("%q: %v, %v, want %v", text, got, ok, want)
		}
	}
}

func TestDeadlineFollowsTheLimit(t *testing.T) {
	const never = 1000
	for _, tc := range []struct {
		name string
		// Minutes from the start: the limit in the environment, and Slurm's before and after minute 10. 0 is unknown.
		environment, first, later, want time.Duration
	}{
		{"a fixed limit", 0, 60, 60, 58},
		{"a raised limit", 60, 60, 90, 88},
		{"a lowered limit", 60, 60, 20, 18},
		{"Slurm stops answering", 0, 60, 0, 58},
		{"no squeue", 30, 0, 0, 28},
		{"nothing is known", 0, 0, 0, never},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), never*time.Minute)
			defer cancel()
			began, end := time.Now(), time.Time{}
			if tc.environment > 0 {
				end = began.Add(tc.environment * time.Minute)
			}
			awaitDeadline(ctx, end, func(time.Duration) time.Duration { return 2 * time.Minute }, func() (time.Duration, bool) {
				limit := tc.first
				if time.Since(began) > 10*time.Minute {
					limit = tc.later
				}
				return limit*time.Minute - time.Since(began), limit > 0
			})
			if got := time.Since(began); got != tc.want*time.Minute {
				t.Errorf("%s: after %v, want %d minutes", tc.name, got, tc.want)
			}
		})
	}
}
