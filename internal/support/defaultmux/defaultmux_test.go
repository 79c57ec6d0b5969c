package defaultmux

import (
	"expvar"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/pprof"
	"testing"
)

func get(mux *http.ServeMux, path string) *httptest.ResponseRecorder {
	answer := httptest.NewRecorder()
	mux.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, path, nil))
	return answer
}

func TestTheDefaultMuxHasNoDebugRoutes(t *testing.T) {
	for _, path := range []string{"/debug/pprof/", "/debug/pprof/heap", "/debug/pprof/cmdline", "/debug/pprof/profile", "/debug/pprof/symbol", "/debug/pprof/trace", "/debug/vars"} {
		if _, pattern := http.DefaultServeMux.Handler(httptest.NewRequest(http.MethodGet, path, nil)); pattern != "" {
			t.Errorf("%s has the route %q", path, pattern)
		}
	}
}

// Packages that are initialised earlier may have registered routes, and the program may register more.
func TestOtherRoutesStay(t *testing.T) {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /debug/pprof/", pprof.Index)
	mux.Handle("GET /debug/vars", expvar.Handler())
	mux.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, "home") })
	mux.HandleFunc("GET /items/{id}", func(w http.ResponseWriter, r *http.Request) { io.WriteString(w, r.PathValue("id")) })
	removeDebugRoutes(mux)
	for path, want := range map[string]string{"/": "home", "/items/7": "7", "/debug/pprof/heap": "404 page not found\n", "/debug/vars": "404 page not found\n"} {
		if got := get(mux, path).Body.String(); got != want {
			t.Errorf("%s: %.40q, want %q", path, got, want)
		}
	}
	mux.Handle("GET /debug/vars", expvar.Handler())
	if status := get(mux, "/debug/vars").Code; status != http.StatusOK {
		t.Errorf("status %d of the program's own debug route", status)
	}
}
