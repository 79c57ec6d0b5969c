package coordinator

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// treadmill is one replica as [members]: replica that needs pace for a step and taking for a cut, by a clock of its own, and a Store that
// takes commit to acknowledge a cut; 0: it never does, and the coordinator is deposed while it waits.
type treadmill struct {
	members
	*memoryStore
	pace, taking, commit time.Duration

	clock    time.Time
	step     int
	worked   time.Duration // since the state of the last acknowledged cut was taken
	maxWork  time.Duration // that was ever so
	waited   time.Duration // for cuts to be acknowledged
	cuts     int
	deposed  bool
	underway *underway
}

// underway is a cut that is not acknowledged yet.
type underway struct {
	*treadmill
	until  time.Time
	worked time.Duration // when its state was taken
}

func (m *treadmill) now() time.Time {
	if u := m.underway; u != nil && m.commit > 0 && !m.clock.Before(u.until) {
		m.worked, m.underway = m.worked-u.worked, nil
	}
	return m.clock
}

func (m *treadmill) alive() []string           { return []string{"0"} }
func (m *treadmill) holding() []string         { return m.alive() }
func (m *treadmill) spare(string)              {}
func (m *treadmill) setHolders([]string)       {}
func (m *treadmill) leaving([]string) bool     { return false }
func (m *treadmill) tokens() map[string]uint64 { return nil }
func (m *treadmill) require(string)            {}
func (m *treadmill) release()                  {}
func (m *treadmill) parallel() int             { return 1 }
func (m *treadmill) abort(uint64)              {}

func (m *treadmill) ask(to []string, _ uint64, cmd replica.Command, _ func()) ([]replica.Answer, []error) {
	answer := replica.GroupAnswer{}
	switch cmd.Op {
	case replica.Run:
		for m.step < cmd.To {
			m.step++
			m.clock, m.worked = m.clock.Add(m.pace), m.worked+m.pace
			answer.Reports = append(answer.Reports, engine.Report{Step: m.step})
			if m.now(); m.worked > m.maxWork {
				m.maxWork = m.worked
			}
		}
	case replica.Cut:
		m.clock = m.clock.Add(m.taking)
	}
	return []replica.Answer{{Groups: []replica.GroupAnswer{answer}}}, make([]error, len(to))
}

// stream returns the manifest of a cut without files.
func (m *treadmill) stream(string, transport.Key) (io.ReadCloser, error) {
	manifest, err := checkpoint.Index{Step: m.step, Meta: []byte("{}")}.Manifest()
	return io.NopCloser(bytes.NewReader(manifest)), err
}

func (m *treadmill) Commit(uint64, checkpoint.Cut) Commitment {
	m.cuts++
	m.underway = &underway{m, m.clock.Add(m.commit), m.worked}
	return m.underway
}

func (u *underway) Done() bool { u.now(); return u.treadmill.underway != u }

func (u *underway) endedAt() time.Time { return u.until }

func (u *underway) Wait() error {
	if u.commit == 0 && u.cuts > 1 {
		u.deposed = true
		return ErrDeposed
	}
	if wait := u.until.Sub(u.clock); wait > 0 {
		u.clock, u.waited = u.until, u.waited+wait
	}
	if u.commit == 0 { // but for the first
		u.treadmill.underway = nil
	}
	u.now()
	return nil
}

// A loss costs at most an interval while cuts are quick. Slow ones lengthen the interval, and only a late one stops the training.
func TestSlowCutsLengthenTheInterval(t *testing.T) {
	const s, ms = time.Second, time.Millisecond
	const every, pace, taking = 10 * s, 20 * ms, 50 * ms
	for _, tc := range []struct {
		name                        string
		every, pace, taking, commit time.Duration
		loss                        time.Duration // the most work without an acknowledged cut
		trains                      float64       // the least share of the time
		cuts                        [2]int        // at least, at most, in 3,000 steps
		says                        string        // the last notice
	}{
		{"quick commits", every, pace, taking, 30 * ms, every, 0.99, [2]int{6, 8}, ""},
		{"commits of a third of the interval", every, pace, taking, 3 * s, every, 0.99, [2]int{6, 16}, ""},
		// One commit after the other: a loss at the end of one goes back to the start of the one before.
		{"commits longer than the interval", every, pace, taking, 25 * s, 2 * (25*s + stretch), 0.99, [2]int{3, 4}, "was durable after 25.05s: checkpoints are now 25.05s apart"},
		{"a short interval", s, pace, 5 * ms, 30 * ms, s, 0.99, [2]int{60, 100}, ""},
		{"copies of 2 % of the interval", every, pace, 200 * ms, 30 * ms, every, 0.97, [2]int{6, 8}, "stopped the training for 200ms"},
		{"copies of most of the interval", s, pace, 600 * ms, 30 * ms, 12*s + stretch, 0.94, [2]int{6, 8}, "checkpoints are now 12s apart"},
		{"steps longer than the interval", s, 3 * s, 5 * ms, 30 * ms, 3*s + 30*ms, 0.99, [2]int{2999, 3001}, ""},
		{"no interval", 0, pace, taking, 30 * ms, 3000 * pace, 1, [2]int{1, 1}, ""},
		{"commits that never end", every, pace, taking, 0, every, 0.99, [2]int{2, 2}, ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			said := ""
			m := &treadmill{memoryStore: newMemoryStore(0), pace: tc.pace, taking: tc.taking, commit: tc.commit, clock: time.Unix(0, 0)}
			if _, err := m.Register(transport.Register{Replica: "0"}); err != nil {
				t.Fatal(err)
			}
			cfg := Config{Layout: engine.Layout{Placement: "ladder", Split: 1, Rungs: 2, Chains: 1, Groups: 1}, Averaging: averaging.Config{}.WithDefaults(),
				Steps: 3000, Every: []int{1000}, CutEvery: tc.every, Notice: func(text string) { said = text }}
			f := newFleet(cfg, m, m, m.now)
			if err := f.Start(); err != nil {
				t.Fatal(err)
			}
			m.waited = 0 // for the first
			start := m.clock
			var err error
			for err == nil && f.Step() < cfg.Steps {
				_, err = f.TrainStep()
			}
			if err != nil && (!m.deposed || !errors.Is(err, ErrDeposed)) {
				t.Fatal(err)
			}
			if m.maxWork > tc.loss || m.deposed != (tc.commit == 0) {
				t.Errorf("%v of work without an acknowledged cut, stopped: %v, want at most %v", m.maxWork, m.deposed, tc.loss)
			}
			if trains := float64(m.step) * float64(tc.pace) / float64(m.clock.Sub(start)); m.waited > 0 || trains < tc.trains {
				t.Errorf("waited %v for cuts and trained %.3f of the time, want no wait and %g", m.waited, trains, tc.trains)
			}
			if !strings.Contains(said, tc.says) || tc.says == "" && said != "" {
				t.Errorf("notice %q, want %q", said, tc.says)
			}
			if m.cuts < tc.cuts[0] || m.cuts > tc.cuts[1] {
				t.Errorf("%d cuts, want %d to %d", m.cuts, tc.cuts[0], tc.cuts[1])
			}
		})
	}
}

// A disk that becomes slow stops the training twice, and the log has the whole wait. Then the interval is longer.
func TestCutsThatBecomeSlow(t *testing.T) {
	m := &treadmill{memoryStore: newMemoryStore(0), pace: 100 * time.Millisecond, commit: time.Millisecond, clock: time.Unix(0, 0)}
	if _, err := m.Register(transport.Register{Replica: "0"}); err != nil {
		t.Fatal(err)
	}
	var said []string
	f := newFleet(Config{Layout: engine.Layout{Placement: "ladder", Split: 1, Rungs: 2, Chains: 1, Groups: 1}, Averaging: averaging.Config{}.WithDefaults(),
		Steps: 3000, CutEvery: 10 * time.Second, Notice: func(text string) { said = append(said, text) }}, m, m, m.now)
	if err := f.Start(); err != nil {
		t.Fatal(err)
	}
	m.commit, m.waited = 30*time.Second, 0
	var waits []time.Duration
	for f.Step() < 3000 {
		if _, err := f.TrainStep(); err != nil {
			t.Fatal(err)
		}
		if m.waited > 0 {
			waits, m.waited = append(waits, m.waited), 0
		}
	}
	if len(waits) != 2 || len(said) != 2 {
		t.Fatalf("waits of %v, notices %q, want two of each", waits, said)
	}
	if want := fmt.Sprintf("stopped the training for %v ", waits[0]); !strings.Contains(said[0], want) || !strings.Contains(said[1], "now 30s apart") {
		t.Errorf("notices %q, want %q, and then the new interval", said, want)
	}
}

// Statistics that were reset after the last cut are reset again where the training is made again, also after a cut that is taken on the way there.
func TestCutsWhileStepsAreMadeAgainKeepTheirMarks(t *testing.T) {
	m := &treadmill{memoryStore: newMemoryStore(0), pace: time.Second, commit: time.Millisecond, clock: time.Unix(0, 0)}
	f := newFleet(Config{Layout: engine.Layout{Placement: "ladder", Split: 1, Rungs: 2, Chains: 1, Groups: 1}, Averaging: averaging.Config{}.WithDefaults(), Steps: 9}, m, m, m.now)
	f.generation, f.holders, f.at, m.step, f.given, f.marks = 1, []string{"0"}, 4, 4, 6, []int{4, 6}
	if err := f.takeCut(); err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(f.marks, []int{6}) {
		t.Errorf("steps whose reset is to come again: %d, want that of step 6, which is behind the cut", f.marks)
	}
}

func TestPunctuality(t *testing.T) {
	p := new(punctuality)
	round := func(offsets ...time.Duration) {
		end := p.round()
		for _, o := range offsets {
			p.came(o)
		}
		end()
	}
	for range 8 {
		round(time.Second, 1100*time.Millisecond)
	}
	if n := p.count(); n != 0 {
		t.Errorf("%d rounds were late, want none: all came as ever", n)
	}
	round(time.Second, 3*time.Second)
	if n := p.count(); n != 1 {
		t.Errorf("%d rounds were late, want the one that took three seconds", n)
	}
}

// The replicas make as many steps without a new command on a long way as on a short one.
func TestStepsWithoutANewCommand(t *testing.T) {
	for _, tc := range []struct {
		all, took       time.Duration
		steps, maxSteps int
	}{
		{all: 4 * time.Millisecond, took: 4 * time.Millisecond, steps: 1, maxSteps: 62},
		{all: 304 * time.Millisecond, took: 4 * time.Millisecond, steps: 1, maxSteps: 62},
		{all: 300 * time.Millisecond, took: 200 * time.Millisecond, steps: 1, maxSteps: 1},
		{all: 100 * time.Millisecond, steps: 5, maxSteps: 12}, // too short for the replica's clock
	} {
		f := newFleet(Config{Layout: engine.Layout{Groups: 1, Rungs: 2, Split: 1}}, nil, nil, time.Now)
		f.took = tc.took
		f.measure(tc.all, tc.steps)
		if maxSteps := f.maxCommandSteps(); maxSteps != tc.maxSteps {
			t.Errorf("after %d steps in %v, %v of them training: %d steps, want %d", tc.steps, tc.all, tc.took, maxSteps, tc.maxSteps)
		}
	}
}
