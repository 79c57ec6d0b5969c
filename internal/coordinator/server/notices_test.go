package server

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// receiver is a target that a test can break.
type receiver struct {
	mu    sync.Mutex
	err   error
	tries []time.Time
	got   []news
	ids   map[string]int
}

func (r *receiver) Name() string { return "https://hooks.lab" }

func (r *receiver) Send(_ context.Context, m HookMessage) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.tries = append(r.tries, time.Now())
	if r.err != nil {
		return r.err
	}
	var news news
	if err := json.Unmarshal(m.Body, &news); err != nil {
		return err
	}
	if r.ids == nil {
		r.ids = map[string]int{}
	}
	r.ids[m.ID]++
	r.got = append(r.got, news)
	return nil
}

func (r *receiver) breaks(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.err = err
}

// news returns the types of the received messages, with the names.
func (r *receiver) news() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	var out []string
	for _, n := range r.got {
		out = append(out, n.Type+" "+n.Data.Name)
	}
	return strings.Join(out, ", ")
}

// upgraded has the ledger at the level of notices.
func (s *stage) upgraded() {
	for _, name := range []string{"n1", "n2", "n3"} {
		s.do(ledger.ID{}, ledger.NodePut{Name: name, NATS: "nats://n:4222", Feature: 6})
	}
	s.do(ledger.ID{}, ledger.FeatureLevel{Level: 6})
}

// delivers runs a leader's notifier until the returned function is called.
func (s *stage) delivers(n Notices) (depose func()) {
	ctx, cancel := context.WithCancel(s.t.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		newNotifier(n, s.memoryLedger, slog.New(slog.DiscardHandler)).lead(ctx)
	}()
	synctest.Wait()
	return func() { cancel(); <-done }
}

func noticeTest(t *testing.T, f func(s *stage, r *receiver, n Notices)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		s := newStage(t)
		s.upgraded()
		r := &receiver{}
		f(s, r, Notices{Targets: []HookTarget{r}, Waiting: 15 * time.Minute, Life: 24 * time.Hour})
	})
}

// create submits and ends an experiment.
func (s *stage) finish(name string, phase ledger.Phase) ledger.ID {
	id := s.submit(name, 1, 1)
	s.at(id, ledger.Waiting, "for replicas")
	s.at(id, phase, "because")
	return id
}

// at sets a phase by the clock of the test.
func (s *stage) at(id ledger.ID, phase ledger.Phase, why string) {
	s.t.Helper()
	s.do(id, ledger.ExpPhase{Phase: phase, Message: why})
}

// A new leader sends the notices of the one before, with the same ID if they were sent already. An end is reported even if the experiment
// is
// deleted.
func TestNoticesOutliveLeaders(t *testing.T) {
	noticeTest(t, func(s *stage, r *receiver, n Notices) {
		depose := s.delivers(n)
		s.finish("good", ledger.Completed)
		time.Sleep(time.Second)
		s.expect("told", r.news(), "experiment.completed good")
		r.breaks(errors.New("it answers 503"))
		id := s.finish("bad", ledger.Failed)
		s.do(id, ledger.ExpDelete{})
		time.Sleep(time.Minute)
		depose()
		s.finish("between", ledger.Cancelled)
		r.breaks(nil)
		depose = s.delivers(n)
		time.Sleep(time.Second)
		s.expect("told", r.news(), "experiment.completed good, experiment.failed bad, experiment.cancelled between")
		if left, _ := s.notices(); left > 0 {
			t.Errorf("%d notices are left", left)
		}
		depose()
		if d := r.got[1].Data; d.Message != "because" || d.Steps != 1 || d.UID != id.String() || d.Cluster != (ledger.ID{1}).String() {
			t.Errorf("%+v", d)
		}
	})
}

// After a failure the notifier waits, longer each time, and there is an event. When its time is over, the notice is given up.
func TestNoticesAreTriedForSoLong(t *testing.T) {
	noticeTest(t, func(s *stage, r *receiver, n Notices) {
		defer s.delivers(n)()
		r.breaks(errors.New("it answers 503"))
		s.finish("bad", ledger.Failed)
		time.Sleep(time.Minute)
		events := fmt.Sprint(s.exp("bad").Events)
		if !strings.Contains(events, "failed: not delivered to https://hooks.lab yet: it answers 503") {
			t.Errorf("events %s", events)
		}
		time.Sleep(n.Life)
		if events := fmt.Sprint(s.exp("bad").Events); !strings.Contains(events, "failed: given up after 24h0m0s") {
			t.Errorf("events %s", events)
		}
		if left, on := s.notices(); left > 0 || !on {
			t.Errorf("%d notices are left", left)
		}
		last := time.Duration(0)
		for i := 1; i < len(r.tries); i++ {
			pause := r.tries[i].Sub(r.tries[i-1])
			if want := min(firstRetry*time.Duration(pow3(i-1)), maxRetry); pause < want || pause > want*5/4+time.Second {
				t.Errorf("pause %d: %v, want %v or a little more", i, pause, want)
			}
			last = pause
		}
		if len(r.tries) < 20 || last < maxRetry {
			t.Errorf("%d tries, the last after %v", len(r.tries), last)
		}
	})
}

func pow3(n int) int {
	out := 1
	for range min(n, 12) {
		out *= 3
	}
	return out
}

// A target can ask for a pause.
func TestNoticesComeLaterWhereThatIsAskedFor(t *testing.T) {
	noticeTest(t, func(s *stage, r *receiver, n Notices) {
		defer s.delivers(n)()
		r.breaks(&hookLaterError{Err: errors.New("it answers 429"), After: 10 * time.Minute})
		s.finish("good", ledger.Completed)
		time.Sleep(time.Second)
		r.breaks(nil)
		time.Sleep(9 * time.Minute)
		s.expect("told early", r.news(), "")
		time.Sleep(5 * time.Minute)
		s.expect("told", r.news(), "experiment.completed good")
	})
}

// A pause holds for all messages to that target, and for no other target.
func TestAPauseIsThatOfTheTarget(t *testing.T) {
	for asked, want := range map[time.Duration]time.Duration{0: firstRetry, 10 * time.Minute: 10 * time.Minute, 3 * time.Hour: 3 * time.Hour} {
		noticeTest(t, func(s *stage, r *receiver, n Notices) {
			other := &receiver{}
			n.Targets = append(n.Targets, other)
			defer s.delivers(n)()
			r.breaks(&hookLaterError{Err: errors.New("it answers 429"), After: asked})
			s.finish("one", ledger.Completed)
			time.Sleep(time.Second)
			r.breaks(nil)
			s.finish("two", ledger.Completed)
			time.Sleep(want - 2*time.Second)
			s.expect("told early", r.news(), "")
			s.expect("the other target", other.news(), "experiment.completed one, experiment.completed two")
			time.Sleep(3 * time.Second)
			s.expect("told", r.news(), "experiment.completed one, experiment.completed two")
		})
	}
}

// choking is a receiver whose gateway fails for the messages about one experiment.
type choking struct{ *receiver }

func (c choking) Send(ctx context.Context, m HookMessage) error {
	if strings.Contains(string(m.Body), `"name":"one"`) {
		return &hookLaterError{Err: errors.New("it answers 502")}
	}
	return c.receiver.Send(ctx, m)
}

func TestOneMessageDoesNotBlockATarget(t *testing.T) {
	noticeTest(t, func(s *stage, r *receiver, n Notices) {
		n.Targets = []HookTarget{choking{r}}
		defer s.delivers(n)()
		s.finish("one", ledger.Completed)
		s.finish("two", ledger.Completed)
		time.Sleep(70 * time.Second) // three pauses: 5, 15 and 45 s
		s.expect("told", r.news(), "experiment.completed two")
	})
}

// A target that is gone gets nothing more, its notices do not wait, and the experiments' events say so.
func TestATargetThatIsGone(t *testing.T) {
	noticeTest(t, func(s *stage, r *receiver, n Notices) {
		other := &receiver{}
		n.Targets = append(n.Targets, other)
		defer s.delivers(n)()
		r.breaks(errHookGone)
		for _, name := range []string{"one", "two"} {
			s.finish(name, ledger.Completed)
			time.Sleep(time.Hour)
			if events := fmt.Sprint(s.exp(name).Events); strings.Count(events, "not delivered to https://hooks.lab: the target wants no more messages") != 1 {
				t.Errorf("events %s", events)
			}
		}
		left, _ := s.notices()
		s.expect("waiting notices, and tries", fmt.Sprint(left, len(r.tries)), "0 1")
		s.expect("the other target", other.news(), "experiment.completed one, experiment.completed two")
	})
}

// An experiment that waits for a quarter of an hour causes one message, even if it waits for something else in the meantime.
func TestLongWaitsAreTold(t *testing.T) {
	noticeTest(t, func(s *stage, r *receiver, n Notices) {
		defer s.delivers(n)()
		id := s.submit("moons", 1, 1)
		s.at(id, ledger.Waiting, "for replicas")
		time.Sleep(10 * time.Minute)
		s.at(id, ledger.Waiting, "for room")
		s.expect("told early", r.news(), "")
		time.Sleep(time.Hour)
		s.expect("told", r.news(), "experiment.waiting moons")
		s.at(id, ledger.Running, "")
		s.at(id, ledger.Waiting, "for replicas")
		time.Sleep(time.Hour)
		s.expect("told", r.news(), "experiment.waiting moons, experiment.waiting moons")
		if len(r.ids) != 2 || !strings.HasSuffix(r.got[0].Data.Message, ": for room") {
			t.Errorf("%v, %+v", r.ids, r.got[0])
		}
	})
}

// Without targets no notices are collected, and the collection stops when the last target is removed.
func TestNoticesNobodyWants(t *testing.T) {
	noticeTest(t, func(s *stage, r *receiver, n Notices) {
		none := n
		none.Targets = nil
		depose := s.delivers(none)
		s.finish("a", ledger.Completed)
		_, on := s.notices()
		s.expect("collected", on, false)
		depose()
		s.delivers(n)()
		s.finish("b", ledger.Completed)
		defer s.delivers(none)()
		time.Sleep(time.Hour)
		left, on := s.notices()
		s.expect("waiting for a leader with a target", fmt.Sprint(left, on), "1 true")
		time.Sleep(n.Life)
		left, on = s.notices()
		s.expect("after their time", fmt.Sprint(left, on), "0 false")
	})
}

// endpoint is a server that takes webhooks, once it is up.
type endpoint struct {
	up    atomic.Bool
	tried chan struct{} // has one element after a refusal
	got   chan news
	url   string
	file  string // with the secret
}

func newEndpoint(t *testing.T) *endpoint {
	e := &endpoint{tried: make(chan struct{}, 1), got: make(chan news, 10), file: filepath.Join(t.TempDir(), "secret")}
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !e.up.Load() {
			w.WriteHeader(http.StatusBadGateway)
			select {
			case e.tried <- struct{}{}:
			default:
			}
			return
		}
		var news news
		if err := json.NewDecoder(r.Body).Decode(&news); err != nil || !strings.HasPrefix(r.Header.Get("Webhook-Signature"), "v1,") {
			t.Errorf("%v, %v", err, r.Header)
		}
		e.got <- news
	}))
	t.Cleanup(srv.Close)
	e.url = srv.URL
	if err := os.WriteFile(e.file, []byte("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"), 0o600); err != nil {
		t.Fatal(err)
	}
	return e
}

// notices are the settings of a coordinator with this target.
func (e *endpoint) notices(t *testing.T) Notices {
	transport := &http.Transport{}
	t.Cleanup(transport.CloseIdleConnections)
	hook, err := NewWebhook(e.url, e.file, false, transport)
	if err != nil {
		t.Fatal(err)
	}
	return Notices{Targets: []HookTarget{hook}}
}

// An experiment ends while the target is down, and the leader changes: the new leader sends the message.
func TestTheNextLeaderTellsIt(t *testing.T) {
	t.Parallel()
	e := newEndpoint(t)
	all, first := startThreeWith(t, func(o *Options) { o.Notices = e.notices(t) })
	leader := all[first]
	leader.until(t, func(st *ledger.State) bool { _, on := st.Notices(); return on })
	_, id := submit(t, leader.admin(t), "moons")
	leader.apply(t, id, ledger.ExpPhase{Phase: ledger.Cancelled, Message: "nobody needs it"})
	<-e.tried
	if err := leader.node.Transfer(t.Context(), all[(first+1)%3].name); err != nil {
		t.Fatal(err)
	}
	next := all[leading(t, all)]
	e.up.Store(true)
	if news := <-e.got; next == leader || news.Type != "experiment.cancelled" || news.Data.Name != "moons" {
		t.Errorf("%s tells %+v", next.name, news)
	}
	next.until(t, func(st *ledger.State) bool { waiting, _ := st.Notices(); return len(waiting) == 0 })
}

// An experiment ends while the target is down, and the coordinator is restarted: it still sends the message.
func TestWebhookLearnsOfWhatHappenedBeforeARestart(t *testing.T) {
	e, dir := newEndpoint(t), t.TempDir()
	begin := func(t *testing.T) *tested {
		return startWith(t, func(c *consensus.Config) { c.DataDir = dir }, func(o *Options) { o.Notices = e.notices(t) })
	}
	t.Run("first", func(t *testing.T) {
		c := begin(t)
		c.until(t, func(st *ledger.State) bool { _, on := st.Notices(); return on })
		_, id := submit(t, c.admin(t), "moons")
		c.apply(t, id, ledger.ExpPhase{Phase: ledger.Failed, Message: "not finite"})
	})
	e.up.Store(true)
	t.Run("second", func(t *testing.T) {
		c := begin(t)
		if news := <-e.got; news.Type != "experiment.failed" || news.Data.Name != "moons" || news.Data.Message != "not finite" {
			t.Errorf("%+v", news)
		}
		c.until(t, func(st *ledger.State) bool { waiting, _ := st.Notices(); return len(waiting) == 0 })
	})
}
