package cli

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// replacingCuts has only damaged checkpoints, and removes that of step 1 when it is first read.
type replacingCuts struct {
	remote.CutSource
	cuts []api.Cut
}

func (s *replacingCuts) List(context.Context) ([]api.Cut, error) { return s.cuts, nil }

func (s *replacingCuts) Load(_ context.Context, step int) (*checkpoint.Cut, error) {
	if step != 1 {
		return nil, errors.New("damaged")
	}
	s.cuts = slices.DeleteFunc(slices.Clone(s.cuts), func(c api.Cut) bool { return c.Step == 1 })
	return nil, &api.Error{Code: api.NotFound}
}

func TestVerifyPassesOverAReplacedCheckpointButNotADamagedOne(t *testing.T) {
	got, err := verifyAll(t.Context(), &replacingCuts{cuts: []api.Cut{{Step: 1}, {Step: 2}}})
	if want := []verdict{{Step: 2, Problem: "damaged"}}; err != nil || !slices.Equal(got, want) {
		t.Errorf("verdicts %+v, error %v; want %+v", got, err, want)
	}
}
