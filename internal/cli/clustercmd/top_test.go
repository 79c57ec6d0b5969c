package clustercmd

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Rates need two measurements: a new experiment has none yet, and an ended one is not shown.
func TestTopTellsRates(t *testing.T) {
	moons := api.Experiment{Name: "moons", UID: "ab", Phase: api.Running, Steps: 100, Step: 40}
	later, done := moons, moons
	later.Step, done.Name, done.Phase = 60, "finished", api.Completed
	lists := make(chan []api.Experiment, 2)
	lists <- []api.Experiment{moons}
	lists <- []api.Experiment{later, done}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var list api.List[api.Experiment] // It also reads as a list without members.
		if r.URL.Path == "/v1/experiments" {
			list.Items = <-lists
		}
		if err := json.NewEncoder(w).Encode(list); err != nil {
			t.Error(err)
		}
	}))
	defer server.Close()
	c, err := api.New(api.Config{Endpoints: []string{server.URL}})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	var look top
	at := time.Now()
	first, err := look.look(t.Context(), c, at)
	if err != nil {
		t.Fatal(err)
	}
	second, err := look.look(t.Context(), c, at.Add(2*time.Second))
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(first, "│ –       │ –    │") || !strings.Contains(second, "│ 10.0    │ 4s   │") || strings.Contains(second, "finished") {
		t.Errorf("first\n%sthen\n%s", first, second)
	}
}
