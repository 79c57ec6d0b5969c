package install_test

import (
	"debug/buildinfo"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
	"github.com/kelvin-ebm/kelvin/test/internal/manual"
)

// inProse matches commands in running text that install Kelvin.
var inProse = regexp.MustCompile("`([^`\n]* (?:\\.|\\./cmd/\\S+|[^`\n]*" + regexp.QuoteMeta(path) + "[^`\n]*))`")

// installingCommands returns the commands of the guides that build or install, each once, except for those that .ci/run runs.
func installingCommands(t *testing.T) []string {
	t.Helper()
	found := map[string]bool{}
	for _, page := range manual.Guides(t) {
		for _, c := range manual.Commands(page) {
			found[manual.Bare(c.Text)] = true
		}
		for _, m := range inProse.FindAllStringSubmatch(page, -1) {
			found[m[1]] = true
		}
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(found)), func(text string) bool { return !manual.Installs(text) || manual.InCI(t, text) })
}

// Each command of the guides that installs something runs as it stands, and what it has installed works. They run in a clone of
// the last commit, or beside it, and no address is redirected.
func TestCommandsThatInstall(t *testing.T) {
	long(t, "go install, go mod edit, pip install and make, as the guides have them")
	testinputs.Files(t, ".git")
	clone := filepath.Join(t.TempDir(), "kelvin")
	command(t, root(t), os.Environ(), "git", "clone", "--quiet", "--shared", ".", clone)
	described := strings.TrimSpace(command(t, clone, os.Environ(), "git", "describe", "--tags", "--always"))
	// With -trimpath, builds in different folders share Go's cache.
	common := append(os.Environ(), "GOFLAGS="+os.Getenv("GOFLAGS")+" -trimpath -buildvcs=auto", "GOWORK=off", "KELVIN_NO_INSTALL=1")
	for _, text := range installingCommands(t) {
		t.Run(strings.ReplaceAll(text, "/", "_"), func(t *testing.T) {
			dir, prefix := clone, t.TempDir()
			bin := filepath.Join(prefix, "bin")
			env := slices.Concat(common, []string{"GOBIN=" + bin, "VIRTUAL_ENV=" + prefix, "PATH=" + bin + ":" + os.Getenv("PATH"), "PYTHONPATH="})
			run := func(text string) string { return command(t, dir, env, "bash", "-c", text) }
			if strings.Contains(text, "pip install") {
				run(`python3 -m venv "$VIRTUAL_ENV"`)
			}
			if strings.HasPrefix(text, "go mod edit") {
				run("mkdir ../mine && cd ../mine && go mod init example.org/mine")
				dir = filepath.Join(clone, "..", "mine")
				if err := os.WriteFile(filepath.Join(dir, "main.go"), []byte(manual.GoProgram(t)), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			run(text)
			switch {
			case strings.HasPrefix(text, "go install"):
				built, err := buildinfo.ReadFile(filepath.Join(bin, "coordinator"))
				if err != nil {
					t.Fatal(err)
				}
				tryOut(t, filepath.Join(bin, "coordinator"), built.Main.Version)
				run("replica --help")
			case strings.HasPrefix(text, "go mod edit"):
				if row := run("go run ."); !regexp.MustCompile(`^\[[45]\d\d\b`).MatchString(row) {
					t.Errorf("the program of the guide prints %q, want a row near 500", row)
				}
			case strings.Contains(text, "jax[cuda"):
				run("go install ./cmd/coordinator")
				if plugins := run("coordinator backend list -o json"); !strings.Contains(plugins, prefix) {
					t.Errorf("the plugin in %s is not found:\n%s", prefix, plugins)
				}
			case strings.Contains(text, "pip install"):
				tryOut(t, filepath.Join(bin, "kelvin"), described)
				run(`"$VIRTUAL_ENV/bin/coordinator" version --client && "$VIRTUAL_ENV/bin/replica" --help`)
				dir = t.TempDir()
				run(`python3 -c 'import kelvin, numpy
run = kelvin.train(numpy.random.default_rng(0).normal(500, 1, (200, 2)), steps=4)
assert abs(numpy.mean(run.sample(100)) - 500) < 1'`)
			case text == "make example":
				run("test -s runs/particles/report.html")
			case text == "make build":
				run("bin/coordinator version --client && bin/replica --help")
			default:
				t.Error("the test does not know how to check what this has installed")
			}
		})
	}
}
