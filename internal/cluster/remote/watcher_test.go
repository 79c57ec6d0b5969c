package remote

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// The coordinator is away at first. Meanwhile 99 jobs complete, and job 0 is deleted.
func TestAWatcherOutlastsAnOutageWithOneStream(t *testing.T) {
	const jobs = 100
	job := func(i int, phase string, version uint64) api.Experiment {
		return api.Experiment{Name: fmt.Sprint(i), UID: fmt.Sprint("uid", i), Phase: phase, Version: version}
	}
	var isBack atomic.Bool
	var streams atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		send := func(v any) { _ = json.NewEncoder(w).Encode(v) }
		switch {
		case !isBack.Load():
			w.WriteHeader(http.StatusServiceUnavailable)
		case !strings.HasSuffix(r.URL.Path, "/watch"):
			w.WriteHeader(http.StatusNotFound)
			send(api.Failure{Error: api.Errorf(api.NotFound, "no such experiment")})
		default:
			streams.Add(1)
			var inventory api.Inventory
			for i := 1; i < jobs; i++ {
				inventory.Experiments = append(inventory.Experiments, api.Ref{UID: job(i, "", 0).UID})
			}
			send(map[string]any{"kind": api.KindInventory, "object": inventory})
			for i := 1; i < jobs; i++ {
				send(map[string]any{"kind": api.KindExperiment, "object": job(i, api.Completed, 2)})
			}
			_ = http.NewResponseController(w).Flush()
			<-r.Context().Done()
		}
	}))
	defer server.Close()
	client, err := api.New(api.Config{Endpoints: []string{server.URL}, Patience: time.Nanosecond})
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	hasEnded := func(e api.Experiment) bool { return api.Final(e.Phase) }

	impatient := NewWatcher(client, func(error) bool { return false })
	defer impatient.Close()
	if _, err := impatient.Track("1").Wait(t.Context(), job(1, api.Queued, 1), hasEnded); !api.IsTransient(err) {
		t.Errorf("%v, want the outage", err)
	}

	var waiting, ended sync.WaitGroup
	waiting.Add(jobs)
	w := NewWatcher(client, func(error) bool {
		waiting.Wait()
		isBack.Store(true)
		return true
	})
	defer w.Close()
	for i := range jobs {
		ended.Go(func() {
			begun := sync.OnceFunc(waiting.Done)
			exp, err := w.Track(fmt.Sprint(i)).Wait(t.Context(), job(i, api.Queued, 1), func(e api.Experiment) bool {
				begun()
				return hasEnded(e)
			})
			refused, is := errors.AsType[*api.Error](err)
			if i == 0 && !(is && refused.Code == api.NotFound) || i > 0 && exp.Phase != api.Completed {
				t.Errorf("job %d is %s: %v", i, exp.Phase, err)
			}
		})
	}
	if ended.Wait(); streams.Load() != 1 {
		t.Errorf("%d streams", streams.Load())
	}
}
