package server

import (
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

func TestRestartsWithoutProgressAreShown(t *testing.T) {
	c := startWith(t, nil, nil)
	client := c.admin(t)
	_, id := submit(t, client, "moons")
	c.apply(t, id, ledger.ExpPhase{Phase: ledger.Running})
	c.apply(t, id, ledger.Register{Replica: "a", Incarnation: 1, Device: "cpu", Platform: "go"})
	check := func(want uint32) {
		t.Helper()
		e, err := client.Experiment(t.Context(), "moons")
		if err != nil || e.Restarts != want || strings.Contains(e.Message, "times without progress") != (want >= manyRestarts) {
			t.Errorf("%d restarts and the message %q, error %v, want %d", e.Restarts, e.Message, err, want)
		}
		families, err := c.metrics.registry.Gather()
		metric := -1.0
		for _, f := range families {
			if f.GetName() == "kelvin_restarts_without_progress" {
				metric = f.GetMetric()[0].GetGauge().GetValue()
			}
		}
		if metric != float64(want) {
			t.Errorf("the metric is %g, error %v, want %d", metric, err, want)
		}
	}
	for restarts := range uint32(manyRestarts + 1) {
		c.apply(t, id, ledger.GenerationOpen{Number: uint64(restarts + 1), Holders: []string{"a", "a", "a", "a"}, From: ledger.Start})
		check(restarts)
	}
	digest := ledger.Digest{1}
	c.apply(t, id, ledger.CutCommit{Generation: manyRestarts + 1, Step: 1, Manifest: digest, Parts: []ledger.Part{{Name: "params", Digest: digest, Bytes: 1}}})
	check(0)
}
