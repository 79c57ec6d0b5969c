package guides_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
)

// A network of GoMLX's layers has one digest in its own process, on two others and on a cluster, and its run opens without its code.
func TestGoNetworkGuide(t *testing.T) {
	long(t, "the commands of docs/howto/go.md")
	first := freePorts(t)
	dir, env := checkout(t, first)
	testinputs.Files(t, "examples/go-network")
	program := filepath.Join(dir, "go-network")
	if out, err := exec.CommandContext(t.Context(), "go", "build", "-o", program, "../../examples/go-network").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	env = append(env, "KELVIN_BACKEND=go")
	s := newShell(t, dir, env)
	stopClusterAtEnd(t, dir, env)
	const example = "go run ./examples/go-network"
	for _, c := range readPage(t, "howto/go.md") {
		if c.text = here(c.text, first); strings.Contains(c.text, example) {
			c.text = strings.Replace(c.text, example, program, 1) + " -steps 20 evaluate.measure=0 evaluate.samples=16 evaluate.scans=2 evaluate.figures=false"
		}
		t.Logf("line %d: $ %s\n%s", c.line, c.text, s.do(c))
	}
	digests := map[string]bool{}
	for _, run := range []string{"here", "processes", "fetched"} {
		text, err := os.ReadFile(filepath.Join(dir, "runs", run, "run.json"))
		if err != nil {
			t.Fatal(err)
		}
		digests[string(regexp.MustCompile(`"digest": *"\w+"`).Find(text))] = true
	}
	if len(digests) != 1 || digests[""] {
		t.Errorf("digests %v, want one", digests)
	}
}
