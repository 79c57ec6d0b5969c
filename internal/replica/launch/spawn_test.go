package launch

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/replica"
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
			r, runs := Child{Begun: func() bool { return tc.begun }}, 0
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

func TestAProcessEndsWithoutItsBlockedReplicas(t *testing.T) {
	for _, why := range []error{replica.ErrTemporary, replica.ErrPreempted} {
		synctest.Test(t, func(t *testing.T) {
			ctx, signal := context.WithCancel(t.Context())
			defer signal()
			if why == replica.ErrPreempted {
				signal()
			}
			began := time.Now()
			err := Together(ctx, []replica.Options{{ID: "ends"}, {ID: "blocks"}}, func(_ context.Context, o replica.Options) error {
				if o.ID == "blocks" {
					<-t.Context().Done()
				}
				return why
			})
			if !errors.Is(err, why) || time.Since(began) != defaultGrace+exitTimeout {
				t.Errorf("%v after %v, want %v at the deadline", err, time.Since(began), why)
			}
		})
	}
}
