package sampling

import (
	"cmp"
	"context"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// These helpers follow those of internal/testing/testutil, which this package cannot import.

var opened sync.Map // of kinds to functions that return the backend

// testBackend opens a backend that all tests share. It skips the test if KELVIN_TEST_BACKENDS names other plugins.
func testBackend(t testing.TB, kind string) *backend.Backend {
	t.Helper()
	if named := os.Getenv("KELVIN_TEST_BACKENDS"); named != "" && kind != backend.Go && !slices.Contains(strings.Split(named, ","), kind) {
		t.Skipf("KELVIN_TEST_BACKENDS names %s, not %s", named, kind)
	}
	open, _ := opened.LoadOrStore(kind, sync.OnceValues(func() (*backend.Backend, error) {
		return backend.Open(context.Background(), backend.Config{Kind: kind, Threads: 2}, backend.Options{NoInstall: true})
	}))
	b, err := open.(func() (*backend.Backend, error))()
	if err != nil {
		t.Fatalf("backend %s: %v (the command `make xla` installs XLA)", kind, err)
	}
	return b
}

// onBackends runs a statistical test on the Go backend, or on those of KELVIN_TEST_BACKENDS; with `make test-long` on XLA too.
func onBackends(t *testing.T, test func(t *testing.T, b *backend.Backend)) {
	kinds := []string{backend.Go, backend.CPU}[:often(1, 2)]
	for kind := range strings.SplitSeq(cmp.Or(os.Getenv("KELVIN_TEST_BACKENDS"), strings.Join(kinds, ",")), ",") {
		t.Run(kind, func(t *testing.T) { test(t, testBackend(t, kind)) })
	}
}

// often returns seldom, or long with `make test-long`.
func often(seldom, long int) int {
	if os.Getenv("KELVIN_TEST_LONG") == "" {
		return seldom
	}
	return long
}

// drifting is an energy that is different each time it is built.
type drifting struct {
	models.Network
	energy models.Energy
	built  *int
}

func (d drifting) Energy(x *graph.Node, weights []*graph.Node) *graph.Node {
	*d.built++
	return graph.MulScalar(d.energy.Energy(x, weights), 1+float64(*d.built)/100)
}
