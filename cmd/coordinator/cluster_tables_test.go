package main

import "testing"

func TestAnOpenLengthIsNotShownAsSteps(t *testing.T) {
	for steps, want := range map[int]string{100: "40 of 100", 1_000_000_000: "40"} {
		if got := formatProgress(40, steps); got != want {
			t.Errorf("%d steps: %q, want %q", steps, got, want)
		}
	}
}
