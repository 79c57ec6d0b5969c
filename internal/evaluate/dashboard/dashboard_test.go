package dashboard_test

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/testing/browser"
)

func TestMain(m *testing.M) {
	if address := os.Getenv(readersOf); address != "" {
		readers(address)
		return
	}
	goleak.VerifyTestMain(browser.Sharing(m))
}

// told is a server-sent event of the page.
type told struct {
	Kind  string
	Run   string
	Value json.RawMessage
}

// serve offers a source, through a handler of its own where one is given.
func serve(t testing.TB, source dashboard.Source, handler func(*dashboard.Hub) http.Handler) (*dashboard.Hub, *httptest.Server) {
	t.Helper()
	hub := dashboard.NewHub(source, figures, compare)
	if handler == nil {
		handler = unlocked
	}
	server := httptest.NewServer(handler(hub))
	t.Cleanup(func() {
		hub.Close()
		server.Close()
	})
	return hub, server
}

// unlocked serves a hub as if every request had its key.
func unlocked(hub *dashboard.Hub) http.Handler {
	handler := hub.Handler()
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r = r.Clone(r.Context())
		r.Header.Set("Authorization", "Bearer "+hub.Key())
		handler.ServeHTTP(w, r)
	})
}

// follow watches runs and returns what gives the next event; at the end of the stream its kind is "".
func follow(t testing.TB, url string, runs ...string) func() told {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	t.Cleanup(cancel)
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url+dashboard.StreamPath+"?run="+strings.Join(runs, "&run="), nil)
	if err != nil {
		t.Fatal(err)
	}
	res, err := http.DefaultTransport.RoundTrip(req)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { res.Body.Close() })
	if res.StatusCode != http.StatusOK {
		t.Fatalf("status %s", res.Status)
	}
	lines := bufio.NewScanner(res.Body)
	lines.Buffer(nil, 8<<20)
	return func() (e told) {
		for lines.Scan() {
			if kind, ok := strings.CutPrefix(lines.Text(), "event: "); ok {
				e.Kind = kind
			} else if data, ok := strings.CutPrefix(lines.Text(), "data: "); ok {
				if err := json.Unmarshal([]byte(data), &e); err != nil {
					t.Errorf("event %s: %v in %s", e.Kind, err, data)
				}
				return e
			}
		}
		return told{}
	}
}

// until passes over events up to one of a kind that is as wanted.
func until(t testing.TB, next func() told, kind string, wanted func(value string) bool) told {
	t.Helper()
	for {
		e := next()
		if e.Kind == "" {
			t.Fatalf("the stream ended before such a %s", kind)
		}
		if e.Kind == kind && (wanted == nil || wanted(string(e.Value))) {
			return e
		}
	}
}

func has(part string) func(string) bool {
	return func(value string) bool { return strings.Contains(value, part) }
}

func begun(name string) *dashboard.Live {
	live := dashboard.NewLive()
	live.Begin(dashboard.Run{ID: "a", Name: name, Phase: "running", Steps: 100}, dashboard.About{Settings: []dashboard.Setting{{Key: "seed", Value: "7"}}})
	return live
}

func TestWhoWatchesIsToldAllThereIsAndWhatFollows(t *testing.T) {
	live := begun("moons")
	live.Record([]byte(`{"step":1,"seconds":0.1,"loss":2}`))
	live.Event(dashboard.Event{Text: "it begins"})
	_, server := serve(t, live, nil)
	next := follow(t, server.URL, "a")
	if e := until(t, next, "run", nil); e.Run != "a" || !has(`"name":"moons"`)(string(e.Value)) {
		t.Errorf("row %s of %q", e.Value, e.Run)
	}
	until(t, next, "about", has(`{"key":"seed","value":"7"}`))
	if e := until(t, next, "record", nil); string(e.Value) != `{"step":1,"seconds":0.1,"loss":2}` {
		t.Errorf("record %s", e.Value)
	}
	until(t, next, "event", has("it begins"))
	until(t, next, "state", has(`"phase":"running"`))

	start := time.Now()
	live.Record([]byte(`{"step":2,"seconds":0.2,"loss":1}`))
	until(t, next, "record", has(`"step":2`))
	if took := time.Since(start); took > time.Second && !slowed {
		t.Errorf("a record came after %v, want it within a second", took)
	}
	live.Change(func(s *dashboard.State) { s.Phase = "finished" })
	until(t, next, "state", has(`"phase":"finished"`))
}

// slowed says that the program counts what it runs, and that its times say nothing.
var slowed = testing.CoverMode() != ""

func TestTheEndIsToldBeforeTheHubIsClosed(t *testing.T) {
	live := begun("moons")
	hub, server := serve(t, live, nil)
	next := follow(t, server.URL, "a")
	until(t, next, "state", nil)
	live.Change(func(s *dashboard.State) { s.Phase = "finished" })
	hub.Close()
	until(t, next, "state", has("finished"))
	until(t, next, "end", nil)
	if e := next(); e.Kind != "" {
		t.Errorf("%s after the end", e.Kind)
	}
}

func TestARunThatIsNotThereIsAFaultAndOthersGoOn(t *testing.T) {
	_, server := serve(t, begun("moons"), nil)
	next := follow(t, server.URL, "a", "b")
	until(t, next, "fault", has(`no run \"b\" here`))
	until(t, follow(t, server.URL, "a"), "state", nil)
}

func TestPicturesAreAskedForWhileSomebodyWatches(t *testing.T) {
	live := begun("moons")
	if live.PictureDue() {
		t.Error("a picture is due, and no page is open")
	}
	_, server := serve(t, live, nil)
	next := follow(t, server.URL, "a")
	until(t, next, "state", nil)
	if !live.PictureDue() {
		t.Error("no picture is due for the first who watches")
	}
	live.Picture(dashboard.Picture{Step: 3, Samples: &dashboard.Sample{Dim: 2, Rows: []float32{1, 2}}}, time.Minute)
	until(t, next, "picture", has(`"rows":[1,2]`))
	if live.PictureDue() {
		t.Error("another picture is due after one that took a minute")
	}
}

func TestAViewerSeesWhatItMayAndNoLongerThanItMay(t *testing.T) {
	var revoked atomic.Bool
	a, b := begun("a"), dashboard.NewLive()
	b.Begin(dashboard.Run{ID: "secret", Name: "secret"}, dashboard.About{})
	_, server := serve(t, dashboard.Join(a, b), func(h *dashboard.Hub) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			v := dashboard.Viewer{Runs: r.URL.Query()["run"], May: func(name string) bool { return name == "a" }, Still: func() bool { return !revoked.Load() }}
			if err := h.Stream(w, r, v); err != nil {
				t.Error(err)
			}
		})
	})
	next := follow(t, server.URL, "a", "secret")
	for e := next(); e.Kind != "state"; e = next() {
		if e.Run == "secret" || strings.Contains(string(e.Value), "secret") {
			t.Errorf("told of %s: %s", e.Run, e.Value)
		}
	}
	revoked.Store(true)
	until(t, next, "refused", nil)
	if e := next(); e.Kind != "" {
		t.Errorf("%s after the link was revoked", e.Kind)
	}
}

func TestASlowReaderKeepsNobodyWaiting(t *testing.T) {
	live := begun("moons")
	_, server := serve(t, live, nil)
	slow, err := net.Dial("tcp", server.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer slow.Close()
	fmt.Fprintf(slow, "GET %s?run=a HTTP/1.1\r\nHost: localhost\r\n\r\n", dashboard.StreamPath) // and never reads
	next := follow(t, server.URL, "a")
	until(t, next, "state", nil)
	for i := range 4 { // more than the buffers of a connection take
		live.Picture(dashboard.Picture{Step: i, Landscape: &dashboard.Landscape{Energy: make([]byte, 4<<20)}}, 0)
	}
	live.Event(dashboard.Event{Text: "behind the pictures"})
	until(t, follow(t, server.URL, "a"), "event", has("behind the pictures"))
}

func TestTooManyWatchersAreRefusedAtOnce(t *testing.T) {
	hub, server := serve(t, begun("moons"), nil)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	entered := make(chan struct{}, dashboard.MaxWatchers)
	for range dashboard.MaxWatchers {
		go func() {
			w := &signal{ResponseRecorder: httptest.NewRecorder(), entered: entered}
			if err := hub.Stream(w, httptest.NewRequest(http.MethodGet, "/", nil).WithContext(ctx), dashboard.Viewer{}); err != nil {
				t.Error(err)
			}
		}()
	}
	for range dashboard.MaxWatchers {
		<-entered
	}
	res, err := http.Get(server.URL + dashboard.StreamPath)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	var failure struct{ Error struct{ Message string } }
	if err := json.NewDecoder(res.Body).Decode(&failure); err != nil {
		t.Fatal(err)
	}
	if res.StatusCode != http.StatusServiceUnavailable || res.Header.Get("Retry-After") == "" || failure.Error.Message != dashboard.ErrFull.Error() {
		t.Errorf("status %s, %q", res.Status, failure.Error.Message)
	}
	cancel()
}

// signal says when it is flushed for the first time.
type signal struct {
	*httptest.ResponseRecorder
	entered chan struct{}
	said    bool
}

func (s *signal) FlushError() error {
	if !s.said {
		s.said = true
		s.entered <- struct{}{}
	}
	return nil
}

func TestThePageIsServedWithAPolicyAndForThisMachineAlone(t *testing.T) {
	_, server := serve(t, begun("moons"), nil)
	get := func(path, host string) (*http.Response, error) {
		req, err := http.NewRequest(http.MethodGet, server.URL+path, nil)
		if err != nil {
			return nil, err
		}
		if host != "" {
			req.Host = host
		}
		return http.DefaultTransport.RoundTrip(req)
	}
	for _, tc := range []struct {
		path, host string
		status     int
		kind       string
	}{
		{"/", "", http.StatusFound, ""},
		{"/ui/", "", http.StatusFound, ""},
		{"/ui", "", http.StatusOK, "text/html"},
		{"/ui/main.js", "localhost:80", http.StatusOK, "text/javascript"},
		{"/ui/uplot.LICENSE", "[::1]:80", http.StatusOK, "text/plain"},
		{"/ui/none.js", "", http.StatusNotFound, ""},
		{"/ui/..%2fpages.go", "", http.StatusNotFound, ""},
		{"/ui", "elsewhere.example", http.StatusForbidden, ""},
		{dashboard.StreamPath, "127.0.0.1.elsewhere.example:80", http.StatusForbidden, ""},
	} {
		res, err := get(tc.path, tc.host)
		if err != nil {
			t.Fatal(err)
		}
		res.Body.Close()
		if res.StatusCode != tc.status || !strings.HasPrefix(res.Header.Get("Content-Type"), tc.kind) {
			t.Errorf("%s of %s: %s, %s", tc.path, tc.host, res.Status, res.Header.Get("Content-Type"))
		}
		if policy := res.Header.Get("Content-Security-Policy"); tc.status == http.StatusOK && !strings.HasPrefix(policy, "default-src 'none'; script-src 'self'") {
			t.Errorf("%s: policy %q", tc.path, policy)
		}
	}
}

func TestWatchersThatGoAreForgotten(t *testing.T) {
	hub := dashboard.NewHub(failing{}, figures, compare)
	w := httptest.NewRecorder()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := hub.Stream(w, httptest.NewRequest(http.MethodGet, "/", nil).WithContext(ctx), dashboard.Viewer{Runs: []string{"a"}}); err != nil {
		t.Error(err)
	}
	hub.Close() // which waits for all who watch
	if err := hub.Stream(w, httptest.NewRequest(http.MethodGet, "/", nil), dashboard.Viewer{}); !errors.Is(err, dashboard.ErrFull) {
		t.Errorf("%v from a closed hub", err)
	}
}

// failing is a source that has nothing.
type failing struct{}

func (failing) Runs(context.Context) ([]dashboard.Run, error) {
	return nil, errors.New("no list today")
}
func (failing) Watch(context.Context, string) (dashboard.Watch, error) {
	return nil, errors.New("no run either")
}
