package server

import (
	"context"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// A leader that hands over waits for cuts, but not for experiments without replicas, which have nothing new to save.
func TestNobodyWaitsForACutWithoutReplicas(t *testing.T) {
	s := newDriven(t, driven)
	one := s.start(s.lead, s.exp())
	s.until(t, "that it waits", func(e ledger.Experiment) bool { return e.Phase == ledger.Waiting })
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
	defer cancel()
	if s.Settle(ctx); ctx.Err() != nil {
		t.Error("the leader has waited to the end for a cut that cannot come")
	}
	s.apply(t, ledger.ExpSet{Desired: ledger.Cancel})
	<-one.Done()
}
