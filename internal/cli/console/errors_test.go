package console

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// A coordinator that cannot continue says by its exit code whether to start it again.
func TestExitCodeOfACoordinatorThatCannotGoOn(t *testing.T) {
	err := fmt.Errorf("serve: %w", &consensus.FatalError{Code: 75, Err: errors.New("it cannot catch up")})
	if code := ExitCode(err); code != 75 {
		t.Errorf("exit code %d, want that of the error, 75", code)
	}
}

func TestExitCodes(t *testing.T) {
	for _, tc := range []struct {
		err  error
		want int
	}{
		{errors.New("any"), 1},
		{UsageErrorf("--x: wrong"), 2},
		{fmt.Errorf("run x: %w", runs.ErrNoRun), 3},
		{fmt.Errorf("output folder x: %w", runs.ErrRunExists), 4},
		{fmt.Errorf("%w at step 3", runs.ErrInterrupted), 130},
		{fmt.Errorf("sampling: %w", context.Canceled), 130},
		{fmt.Errorf("get: %w", &api.Error{Code: api.Conflict}), 4},
		{fmt.Errorf("get: %w", &api.Error{Code: api.Forbidden}), 5},
		{fmt.Errorf("get: %w", &api.Error{Code: api.NoLeader}), 6},
		{fmt.Errorf("get: %w", &api.Error{Code: api.Timeout, Cause: context.Canceled}), 130},
		{fmt.Errorf("wait: %w", context.DeadlineExceeded), 7},
		{fmt.Errorf("verify: %w", PartialError{Err: errors.New("2 of 3")}), 8},
	} {
		if got := ExitCode(tc.err); got != tc.want {
			t.Errorf("%v: exit code %d, want %d", tc.err, got, tc.want)
		}
	}
}
