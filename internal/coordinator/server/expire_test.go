package server

import (
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// An experiment is deleted when its time is over, and announces it a day before, even if the clock changes.
func TestEndedExperimentsExpire(t *testing.T) {
	c := startWith(t, nil, func(o *Options) { o.KeepEnded = 10 * 24 * time.Hour })
	admin := c.admin(t)
	c.until(t, func(st *ledger.State) bool { return st.Feature() >= 6 })
	day := 24 * time.Hour
	begun := time.Now()
	ends := func(name string, keep time.Duration, phase ledger.Phase) {
		t.Helper()
		e, err := admin.Submit(t.Context(), api.Submit{Name: name, YAML: "shards: 4", KeepSeconds: keep.Seconds()})
		if err != nil {
			t.Fatal(err)
		}
		id, _ := parseID(e.UID)
		c.apply(t, id, ledger.ExpPhase{Phase: ledger.Running})
		c.apply(t, id, ledger.ExpPhase{Phase: phase})
	}
	ends("usual", 0, ledger.Completed)
	ends("short", time.Hour, ledger.Cancelled)
	ends("long", 400*day, ledger.Failed)
	ends("mendable", time.Hour, ledger.Degraded)
	there := func(at time.Duration, want ...string) {
		t.Helper()
		if err := c.dropEnded(t.Context(), begun.Add(at)); err != nil {
			t.Fatal(err)
		}
		list, err := admin.Experiments(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		var names []string
		for _, e := range list.Items {
			names = append(names, e.Name)
		}
		if len(names) != len(want) {
			t.Errorf("after %v: %v, want %v", at, names, want)
		}
	}
	e, err := admin.Experiment(t.Context(), "usual")
	if err != nil || e.Expires == nil || e.Expires.Sub(begun).Round(day) != 10*day {
		t.Errorf("expires %v, %v, want in 10 days", e.Expires, err)
	}
	there(20*time.Minute, "usual", "short", "long", "mendable")
	there(2*time.Hour, "usual", "short", "long", "mendable") // announced only now, by the clock of the ledger
	if e, _ := c.eventOf("short", expireEvent); e.Text == "" {
		t.Error("nothing says that it will be deleted")
	}
	there(3*time.Hour, "usual", "long", "mendable")
	there(9*day+time.Hour, "usual", "long", "mendable")
	keep := (30 * day).Seconds()
	if _, err := admin.Patch(t.Context(), "usual", api.Patch{KeepSeconds: &keep}, 0); err != nil {
		t.Fatal(err)
	}
	there(12*day, "usual", "long", "mendable")
	there(29*day+time.Hour, "usual", "long", "mendable") // announces the new time
	there(31*day, "long", "mendable")
}

// eventOf is the last event of a kind.
func (c *tested) eventOf(name, kind string) (last ledger.Event, there bool) {
	_, _, _ = c.node.View(c.ended, 0, func(st *ledger.State) {
		e, _ := st.Experiment(name)
		last, there = e.Noted(kind)
	})
	return last, there
}
