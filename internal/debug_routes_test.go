package internal_test

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
)

// A program that imports a package of Kelvin, and serves the default mux, has no debug routes.
func TestNoPackageLeavesDebugRoutes(t *testing.T) {
	testinputs.Files(t, "pkg", "internal")
	out, err := exec.Command("go", "list", "-f", `{{.ImportPath}} {{join .Deps " "}}`, strings.TrimSuffix(module, "/"), module+"pkg/...").Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	for line := range strings.Lines(string(out)) {
		names := strings.Fields(line)
		registers := slices.Contains(names, "net/http/pprof") || slices.Contains(names, "expvar")
		if registers && !slices.Contains(names, module+"internal/support/defaultmux") {
			t.Errorf("%s links net/http/pprof or expvar, want an import of internal/support/defaultmux", names[0])
		}
	}
}
