package testinputs

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testfiles"
)

// The test runs itself with the flag by which `go test` gets the inputs of a test.
func TestTheCacheSeesWhatSubprocessesRead(t *testing.T) {
	const child = "KELVIN_TEST_INPUTS"
	if os.Getenv(child) != "" {
		Programs(t)
		Files(t, "python", "scripts/cluster.sh")
		return
	}
	log := filepath.Join(t.TempDir(), "log")
	cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run="+t.Name(), "-test.testlogfile="+log)
	cmd.Env = append(os.Environ(), child+"=1")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	seen, err := os.ReadFile(log)
	if err != nil {
		t.Fatal(err)
	}
	inputs := strings.ReplaceAll(filepath.ToSlash(string(seen)), filepath.ToSlash(testfiles.Root())+"/", "")
	for _, want := range []string{"getenv GOFLAGS", "stat go.mod", "stat internal/coordinator/server", "stat internal/coordinator/server/driver.go",
		"stat pkg/backend/plugins.lock.json", "stat cmd/replica/main.go", "open python/kelvin", "stat scripts/cluster.sh"} {
		if !strings.Contains(inputs, want+"\n") {
			t.Errorf("the inputs lack %q", want)
		}
	}
}
