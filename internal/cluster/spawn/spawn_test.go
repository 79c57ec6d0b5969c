package spawn

import (
	"context"
	"errors"
	"testing"
)

// A replica process that ends during the training is started again, but not without limit.
func TestReplicasAreStartedAgain(t *testing.T) {
	for _, tc := range []struct {
		name        string
		begun       bool
		fails, want int
	}{
		{"before the training has begun its error counts", false, 1, 1},
		{"killed twice", true, 2, 3},
		{"killed every time", true, 100, 1 + restarts},
	} {
		t.Run(tc.name, func(t *testing.T) {
			r, runs := Replica{Begun: func() bool { return tc.begun }}, 0
			err := r.retry(t.Context(), func(context.Context) error {
				if runs++; runs <= tc.fails {
					return errors.New("signal: killed")
				}
				return nil
			})
			if runs != tc.want || (err == nil) != (tc.fails < tc.want) {
				t.Errorf("%d runs, %v, want %d", runs, err, tc.want)
			}
		})
	}
}
