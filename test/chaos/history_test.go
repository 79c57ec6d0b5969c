//go:build linux

package chaos

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Leaders are killed one after another during one training. The last leader has every record once, knows the earlier leaders, and counts
// the repeated steps. With KELVIN_TEST_LONG=1 thirty leaders are killed.
func TestHistoryOutlivesLeaders(t *testing.T) {
	testlength.Heavy(t)
	if testing.Short() {
		t.Skip("starts seven processes and kills some of them")
	}
	t.Parallel() // they mostly wait
	changes := 3
	if os.Getenv("KELVIN_TEST_LONG") == "1" {
		changes = 30
	}
	cluster, err := Start(t.Context(), ClusterConfig{Dir: t.TempDir(), Programs: programs(t), Coordinators: 3, Replicas: 4})
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()
	defer func() {
		if t.Failed() {
			t.Log(cluster.Logs(20))
		}
	}()
	yaml := strings.NewReplacer("STEPS", "10000000", "log_every: 100", "log_every: 10", "cut_every: 1,", "cut_every: 0.3,").Replace(ladder)
	if _, err := cluster.client.Submit(t.Context(), api.Submit{YAML: yaml, Name: "history"}); err != nil {
		t.Fatal(err)
	}
	until := func(what string, is func(api.Experiment) bool) api.Experiment {
		t.Helper()
		give := time.Now().Add(2 * time.Minute)
		for {
			e, err := cluster.client.Experiment(t.Context(), "history")
			if err == nil && is(e) {
				return e
			}
			if time.Now().After(give) {
				t.Fatalf("%s: %s, step %d, generation %d (%s), %v", what, e.Phase, e.Step, e.Generation, e.Message, err)
			}
			time.Sleep(look)
		}
	}
	redone := uint64(0)
	for range changes {
		// The next leader must then repeat a record. A busy machine has fewer steps between two cuts than between two records.
		last := until("a record after the last cut", func(e api.Experiment) bool {
			return e.Phase == api.Running && e.LastCut != nil && e.Step/10 > e.LastCut.Step/10
		})
		if last.StepsRedone < redone {
			t.Fatalf("%d steps were redone, after %d", last.StepsRedone, redone)
		}
		redone = last.StepsRedone
		members, err := cluster.client.Members(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		leads := slices.IndexFunc(members.Items, func(m api.Member) bool { return m.Leader })
		if leads < 0 {
			t.Fatalf("nobody leads: %+v", members.Items)
		}
		place := cluster.Coordinators[slices.IndexFunc(cluster.Coordinators, func(c *Coordinator) bool { return c.Name == members.Items[leads].Name })]
		if err := place.Kill(); err != nil {
			t.Fatal(err)
		}
		until("a cut under the next leader", func(e api.Experiment) bool {
			return e.Generation > last.Generation && e.LastCut != nil && e.LastCut.Step > last.LastCut.Step
		})
		if err := place.Start(); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := cluster.client.Patch(t.Context(), "history", api.Patch{Desired: api.Pause}, 0); err != nil {
		t.Fatal(err)
	}
	end := until("the pause", func(e api.Experiment) bool { return e.Phase == api.Paused })
	want := uint64(10)
	for m, err := range cluster.client.Metrics(t.Context(), "history", -1, false) {
		if err != nil {
			t.Fatal(err)
		}
		if m.Step != want {
			t.Fatalf("a record of step %d, want that of step %d next", m.Step, want)
		}
		want += 10
	}
	if want+10 <= end.LastCut.Step {
		t.Errorf("records up to step %d, want them up to that of the last cut, %d", want-10, end.LastCut.Step)
	}
	events, err := cluster.client.Events(t.Context(), "history")
	if err != nil {
		t.Fatal(err)
	}
	seen := map[string]int{}
	for _, e := range events.Items {
		seen[e.Reason]++
	}
	if seen["created"] != 1 || seen["leader"] < changes+1 || uint64(seen["generation"]) != end.Generation {
		t.Errorf("events %v, want the creation, %d leaders at least, and %d generations", seen, changes+1, end.Generation)
	}
	if end.StepsRedone == 0 {
		t.Error("no step was redone, though leaders were killed after their last cut")
	}
	t.Logf("%d changes of leader: %d records, each once; %d steps, %d redone, %d generations", changes, want/10-1, end.LastCut.Step, end.StepsRedone, end.Generation)
}
