package server

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// recorded are the steps of all records that the coordinator gives.
func (s *drivenSite) recorded(t *testing.T) (steps []int) {
	t.Helper()
	from := int64(-1)
	for {
		lines, _, err := s.Records(t.Context(), s.exp(), from)
		if err != nil {
			t.Fatal(err)
		}
		if len(lines) == 0 {
			return steps
		}
		for _, line := range lines {
			rec, err := runlog.ParseRecord(line)
			if err != nil {
				t.Fatal(err)
			}
			steps, from = append(steps, rec.Step), int64(rec.Step)
		}
	}
}

// Even after many changes of the leader, each record of a training exists once, and the counts are right.
func TestHistoryOutlivesLeaders(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	const changes = 10 // test/chaos has more, among processes
	s := newDriven(t, strings.NewReplacer("steps: 4000", "steps: 4000000", "log_every: 50", "log_every: 10", "cut_every: 0.2", "cut_every: 0.3").Replace(driven))
	s.apply(t, ledger.ExpNote{Kind: "test", Text: "the level is reached"})
	s.replica(t.Context(), "0")
	var redone uint64
	for range changes {
		lead, depose := context.WithCancel(s.lead)
		// A leader begins with the facts of the last one, so only the count shows that it has made a step itself.
		from, made := s.exp().Generation, factsOf(s.exp()).Steps.Count
		one := s.start(lead, s.exp())
		if facts, ok := s.Facts(s.id); ok && facts.Redone < redone {
			t.Fatalf("%d steps were redone as a leader begins, after %d", facts.Redone, redone)
		}
		s.until(t, "a step in a new generation", func(e ledger.Experiment) bool {
			facts, ok := s.Facts(s.id)
			stepped := ok && e.Generation > from && facts.Steps.Count > made
			return e.Phase.Final() || stepped && len(e.Cuts) > 0 && facts.Step > e.Cuts[len(e.Cuts)-1].Step+20
		})
		depose()
		<-one.Done()
		if now := factsOf(s.exp()).Redone; now < redone {
			t.Fatalf("%d steps were redone, after %d", now, redone)
		} else {
			redone = now
		}
	}
	one := s.start(s.lead, s.exp())
	s.until(t, "a cut of the last leader", func(e ledger.Experiment) bool { return e.Generation == e.Cuts[len(e.Cuts)-1].Generation })
	s.apply(t, ledger.ExpSet{Desired: ledger.Pause})
	<-one.Done()
	exp := s.exp()
	if exp.Phase != ledger.Paused {
		t.Fatalf("%v (%s), want paused", exp.Phase, exp.Message)
	}
	end := int(exp.Cuts[len(exp.Cuts)-1].Step)
	var want []int
	for step := 10; step <= end; step += 10 {
		want = append(want, step)
	}
	if got := s.recorded(t); !slices.Equal(got, want) {
		t.Errorf("%d records, want %d, each once and in order", len(got), len(want))
	}
	facts := factsOf(exp)
	if n := facts.Steps.Count; facts.Redone == 0 || n < uint64(end) || n > uint64(end)+facts.Redone {
		t.Errorf("%d steps were made and %d of them redone, want %d beside those, and some redone", n, facts.Redone, end)
	}
	leaders := 0
	for _, e := range exp.Events {
		if e.Kind == "leader" {
			leaders++
		}
	}
	if leaders != 1 || exp.Events[0].Kind != "created" {
		t.Errorf("%d leaders among the events, from %q on, want one, which led all the time, and the creation first", leaders, exp.Events[0].Kind)
	}
	if len(exp.History) > 30 {
		t.Errorf("%d segments for %d records, want few", len(exp.History), len(want))
	}
}

// Coordinators of an earlier version each have a part of the records, and may all send their parts at the same time.
func TestFormerRecordsComeTogether(t *testing.T) {
	const end, brought = 100, 8
	s := newDriven(t, strings.NewReplacer("steps: 4000", "steps: 100").Replace(driven))
	s.apply(t, ledger.ExpNote{Kind: "test", Text: "the level is reached"})
	s.replica(t.Context(), "0")
	<-s.start(s.lead, s.exp()).Done()
	if exp := s.exp(); exp.Phase != ledger.Completed || exp.Steps != end {
		t.Fatalf("%v at step %d (%s), want completed at %d", exp.Phase, exp.Steps, exp.Message, end)
	}
	after := newDrivers(s.site) // a coordinator that has started again, where no driver works on the experiment
	var all sync.WaitGroup
	for part := range brought {
		all.Go(func() {
			var lines []coordinator.Line
			for step := part + 1; step <= end; step += brought {
				lines = append(lines, coordinator.Line{Step: uint64(step), Text: fmt.Appendf(nil, `{"step":%d}`, step)})
			}
			if err := after.takeFormer(t.Context(), s.id, lines); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	s.drivers = after
	if got := s.recorded(t); len(got) != end {
		t.Errorf("%d records, want %d: %v", len(got), end, got)
	}
}

// The readable part of a damaged file is used, and one message describes the rest.
func TestDamagedFormerRecordsAreToldOnce(t *testing.T) {
	s := newDriven(t, driven)
	s.apply(t, ledger.ExpNote{Kind: "test", Text: "the level is reached"})
	log := &logged{}
	s.log = slog.New(slog.NewTextHandler(log, nil))
	folder := filepath.Join(s.metrics, s.id.String())
	if err := os.MkdirAll(folder, 0o700); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(folder, runlog.MetricsFile)
	if err := os.WriteFile(file, []byte("{\"step\":10}\n{\"st\x00\n{\"step\":30}\n{\"ste"), 0o600); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 3*formerEvery)
	defer cancel()
	if s.contribute(ctx); ctx.Err() != nil {
		t.Error("it is tried again and again")
	}
	if got := s.recorded(t); !slices.Equal(got, []int{10, 30}) {
		t.Errorf("records of the steps %v, want those that can be read", got)
	}
	said := log.String()
	if strings.Count(said, "level=WARN") != 1 || !strings.Contains(said, file+": line 2") || !strings.Contains(said, formerTaken) {
		t.Errorf("it says %s, want one warning, with the line and what brings the rest", said)
	}
}

// Records are sent in parts that fit into the leader's memory.
func TestFormerRecordsComeInParts(t *testing.T) {
	var lines []coordinator.Line
	for step := range uint64(10) {
		lines = append(lines, coordinator.Line{Step: step, Text: fmt.Appendf(nil, `{"step":%d}`, step)})
	}
	var all []byte
	parts := 0
	for part := range portions(lines, 40) {
		if len(part) > 40 {
			t.Errorf("a part of %d bytes, want at most 40", len(part))
		}
		all = append(all, part...)
		parts++
	}
	back, err := coordinator.ParseLines(all)
	if err != nil || len(back) != len(lines) || parts != 4 {
		t.Errorf("%d records in %d parts (%v), want %d in 4", len(back), parts, err, len(lines))
	}
}

// While records of earlier versions arrive, a driver may write its last ones and end.
func TestFormerRecordsComeAtTheEndOfADriver(t *testing.T) {
	s := newDriven(t, strings.NewReplacer("steps: 4000", "steps: 100").Replace(driven))
	s.apply(t, ledger.ExpNote{Kind: "test", Text: "the level is reached"})
	records := func(steps ...uint64) (lines []coordinator.Line) {
		for _, step := range steps {
			lines = append(lines, coordinator.Line{Step: step, Text: fmt.Appendf(nil, `{"step":%d}`, step)})
		}
		return lines
	}
	before := s.exp()
	s.mu.Lock() // requests for the driver wait
	var brings sync.WaitGroup
	brings.Go(func() {
		if err := s.takeFormer(t.Context(), s.id, records(10, 30)); err != nil {
			t.Error(err)
		}
	})
	for stacks := make([]byte, 1<<20); !bytes.Contains(stacks[:runtime.Stack(stacks, true)], []byte("(*drivers).of(")); {
		time.Sleep(time.Millisecond)
	}
	h, err := coordinator.OpenHistory(t.Context(), s.exp(), 100, s.node.Blob)
	if err != nil {
		t.Fatal(err)
	}
	h.Adopt(records(20, 40))
	last := coordinator.NewLedgerStore(s.lead, s.node, s.id, nil)
	last.Keep(h)
	if err := last.Flush(0); err != nil {
		t.Fatal(err)
	}
	s.mu.Unlock()
	brings.Wait()
	if got := s.recorded(t); !slices.Equal(got, []int{10, 20, 30, 40}) {
		t.Errorf("records of the steps %v, want all four", got)
	}
	if lines, _, err := s.Records(t.Context(), before, -1); err != nil || len(lines) != 4 {
		t.Errorf("%d records (%v) for who has looked at the experiment before, want all four", len(lines), err)
	}
}
