package training

import (
	"testing"
	"time"
)

func TestForecast(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name  string
		step  time.Duration
		total int
		at    int // step at which it is said; 0 for never
		want  string
	}{
		{"quick", time.Millisecond, 5000, 0, ""},
		{"images", 1200 * time.Millisecond, 9000, 14, "about 3 h at this pace: 8986 steps, 1.2 s each"},
		{"days", 20 * time.Second, 20_000, 4, "about 5 days at this pace: 19996 steps, 20 s each"},
		{"two phases", 100 * time.Millisecond, 3051, 51, "about 15 min at this pace: 1000 steps of score matching, 0.1 s each, then 2000 with chains, about 0.4 s each"},
		{"minutes", 100 * time.Millisecond, 3000, 51, "about 5 min at this pace: 2949 steps, 0.1 s each"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			var f timeLeft
			if tc.name == "two phases" {
				f.slowerFrom, f.slower = 1051, 4
			}
			now := time.Unix(0, 0)
			at, got := 0, ""
			for step := 1; step <= min(tc.total, 4000); step++ {
				if line := f.see(step, tc.total, now); line != "" {
					at, got = step, line
				}
				now = now.Add(tc.step)
			}
			if at != tc.at || got != tc.want {
				t.Errorf("step %d: %q, want step %d: %q", at, got, tc.at, tc.want)
			}
		})
	}
}
