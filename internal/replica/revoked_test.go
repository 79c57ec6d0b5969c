package replica

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// refusing is a script that answers every renewal with an error.
type refusing struct {
	script
	code api.Code
}

func (s *refusing) Renew(context.Context, string, uint64) error { return api.Errorf(s.code, "refused") }

// Only a revocation ends the work: neither an outage does, nor a coordinator whose clock makes the credential look expired.
func TestAReplicaAtWorkEndsWhenItsTokenIsRevoked(t *testing.T) {
	for code, ends := range map[api.Code]bool{api.Forbidden: true, api.Unauthorized: false, api.NoLeader: false} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			coordinators := &refusing{script{answers: []answer{work("a")}}, code}
			err := Pool(t.Context(), PoolOptions{Coordinators: coordinators, Once: !ends, Options: Options{ID: "7"}, main: func(ctx context.Context, _ Options) error {
				if !pause(ctx, time.Hour) {
					time.Sleep(Lease) // it gives back its shards
					return ErrPreempted
				}
				return nil
			}})
			took := time.Since(began)
			if ends && (!errors.Is(err, errRefused) || ExitCode(err) != 42 || took > 30*time.Second) || !ends && err != nil {
				t.Errorf("renewals that fail with %s: %v after %v", code, err, took)
			}
		})
	}
}
