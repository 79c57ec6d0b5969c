package progress

import "testing"

func TestAnOpenLengthIsNotShownAsSteps(t *testing.T) {
	for steps, want := range map[int]string{0: "40", 100: "40 of 100", 1_000_000_000: "40"} {
		if got := FormatSteps(40, steps); got != want {
			t.Errorf("%d steps: %q, want %q", steps, got, want)
		}
	}
}
