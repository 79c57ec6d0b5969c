package guides_test

import (
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
)

// long skips a test that takes minutes, except with `make test-guides` and `make test-long`.
func long(t *testing.T, adds string) {
	t.Helper()
	if os.Getenv("KELVIN_TEST_LONG") == "" {
		t.Skip("for make test-guides, which adds: " + adds)
	}
}

// ports has the ports in the guides, in the order in which scripts/cluster.sh replaces them by KELVIN_PORTS and the following ones.
var ports = []int{8443, 8444, 8445, 7000, 7001, 7002, 4222, 4223, 4224, 6222, 6223, 6224}

// freePorts returns the first of as many consecutive free ports.
func freePorts(t *testing.T) int {
	t.Helper()
search:
	for first := 20_000; first < 60_000; first += 100 {
		for i := range ports {
			l, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", first+i))
			if err != nil {
				continue search
			}
			l.Close()
		}
		return first
	}
	t.Fatal("no free ports")
	return 0
}

// programs is the folder into which build puts the programs, once for all tests.
var programs string

// programsVariable passes that folder to the process that ownNetwork starts.
const programsVariable = "KELVIN_GUIDES_PROGRAMS"

func TestMain(m *testing.M) {
	if programs = os.Getenv(programsVariable); programs != "" {
		build = func() error { return nil }
		m.Run()
		return
	}
	var err error
	if programs, err = os.MkdirTemp("", "kelvin-guides-"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(programs)
	m.Run()
}

// build gives the programs the version that the pages show: that of a checkout depends on its commit, on its changes and on -buildvcs.
var build = sync.OnceValue(func() error {
	symbol, err := os.ReadFile(filepath.Join("..", "..", "scripts", "version-symbol.txt"))
	if err != nil {
		return err
	}
	cmd := exec.Command("go", "build", "-ldflags=-s -w -X "+strings.TrimSpace(string(symbol))+"=5f9ce594431a", "-o", programs+"/", "./cmd/...")
	cmd.Dir = filepath.Join("..", "..")
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%w\n%s", err, out)
	}
	return nil
})

// dependOnSources keeps a guide from passing from Go's cache after a change to what its commands run.
func dependOnSources(t *testing.T) {
	t.Helper()
	testinputs.Programs(t)
	testinputs.Files(t, "python", "scripts", "examples", "docs")
}

// checkout creates a folder with what the guides expect: the programs, the scripts and the examples. Its home folder has the plugin.
func checkout(t *testing.T, first int) (dir string, env []string) {
	t.Helper()
	root, err := filepath.Abs(filepath.Join("..", ".."))
	if err != nil {
		t.Fatal(err)
	}
	dependOnSources(t)
	dir = t.TempDir()
	if err := errors.Join(build(), os.Symlink(programs, filepath.Join(dir, "bin"))); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"scripts", "examples"} {
		if err := os.CopyFS(filepath.Join(dir, name), os.DirFS(filepath.Join(root, name))); err != nil {
			t.Fatal(err)
		}
	}
	for _, script := range []string{"cluster.sh"} { // CopyFS does not keep the mode on every system
		if err := os.Chmod(filepath.Join(dir, "scripts", script), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	home, err := os.UserHomeDir()
	if err != nil {
		t.Fatal(err)
	}
	return dir, []string{"HOME=" + home, "XDG_CONFIG_HOME=" + filepath.Join(dir, "config"), "PATH=" + filepath.Join(dir, "bin") + ":" + os.Getenv("PATH"),
		"OMP_NUM_THREADS=1", // small tensors: more threads only wait
		"NO_COLOR=1", "KELVIN_NO_INSTALL=1", "KELVIN_PORTS=" + strconv.Itoa(first)}
}

// stopClusterAtEnd ends the processes of scripts/cluster.sh, also if the test fails.
func stopClusterAtEnd(t *testing.T, dir string, env []string) {
	t.Cleanup(func() {
		stop := exec.Command(filepath.Join(dir, "scripts", "cluster.sh"), "stop")
		stop.Env = env
		if out, err := stop.CombinedOutput(); err != nil {
			t.Errorf("%v\n%s", err, out)
		}
	})
}

var localPort = regexp.MustCompile(`127\.0\.0\.1:(\d+)`)

// here returns a command with this test's ports.
func here(text string, first int) string {
	return localPort.ReplaceAllStringFunc(text, func(address string) string {
		port, _ := strconv.Atoi(strings.TrimPrefix(address, "127.0.0.1:"))
		if i := slices.Index(ports, port); i >= 0 {
			return fmt.Sprintf("127.0.0.1:%d", first+i)
		}
		return address
	})
}

// readPage returns the commands of a page below docs/, except for those that install. The test fails if it ends without running all snippets.
func readPage(t *testing.T, name string) []command {
	t.Helper()
	return runnable(followedBy(t).open(name))
}

// The guide to a cluster, word for word: three coordinators and three replicas, of which a leader and a replica are killed and a disk is
// lost; the digest is that of an undisturbed training. Then a module of PyTorch trains on four replicas, and returns to another process.
func TestClusterGuide(t *testing.T) {
	long(t, "docs/howto/cluster.md as it stands")
	needPython(t)
	first := freePorts(t)
	dir, env := checkout(t, first)
	s := newShell(t, dir, withPackage(t, dir, env))
	stopClusterAtEnd(t, dir, env)
	for _, c := range readPage(t, "howto/cluster.md") {
		if strings.HasPrefix(c.text, "coordinator version -o") { // another coordinator may be the leader
			s.do(command{text: "coordinator members lead b"})
		}
		c.text = here(c.text, first)
		if strings.HasPrefix(c.text, "replica ") { // the script has started it; ps may not show its arguments at once
			c.text = `timeout 60 bash -c 'until ps -ww -o args= -p $(<runs/cluster/r0.pid) | grep -Fx "bin/` + c.text + `"; do sleep 0.1; done'`
		}
		t.Logf("line %d: $ %s\n%s", c.line, c.text, s.do(c))
		if c.text == "scripts/cluster.sh replicas 4" {
			submitFromPython(t, s, dir)
		}
	}
}

// submitFromPython runs each block of Python in the guide to a cluster as a process of its own.
func submitFromPython(t *testing.T, s *shell, dir string) {
	t.Helper()
	code := pythonOf(t, "howto/cluster.md")
	write(t, dir, "submit.py", "import torch\ntorch.manual_seed(0)\n"+code[0]+`
import subprocess
subprocess.run(["coordinator", "wait", "moons", "--for", "running"], check=True)
assert job.status.replicas == 4, job.status
`)
	t.Log(s.do(command{text: "python3 submit.py"}))
	write(t, dir, "attach.py", code[1]+`
import torch
from sklearn.datasets import make_moons
x = make_moons(100, noise=0.05, random_state=1)[0]
assert abs(whole(torch.tensor(x, dtype=torch.float32)).detach().numpy() - run.energy(x)).max() < 1e-3
assert run.metrics["step"][-1] == 600
print(run)
`)
	t.Log(s.do(command{text: "python3 attach.py"}))
	hasNLLBelow(t, filepath.Join(dir, "runs", "moons"), betterThanHalfway)
}
