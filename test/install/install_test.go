// Package install_test tests each way to install Kelvin in the README, from an empty folder, with only the files that this way installs.
package install_test

import (
	"bytes"
	"debug/elf"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
)

const path = "github.com/kelvin-ebm/kelvin"

// small has flags that reduce an example to a few steps.
var small = []string{"--backend", "go", "--quiet", "--set", "train={steps: 4, batch: 8, frames: 0}", "--set", "data={dataset: two_moons, samples: 100, test_samples: 0}",
	"--set", "tempering.chains=8", "--set", "evaluate={samples: 16, scans: 2, measure: 2}"}

// long skips a test that builds programs, which takes minutes, except with `make test-long`.
func long(t *testing.T, adds string) {
	t.Helper()
	if os.Getenv("KELVIN_TEST_LONG") == "" {
		t.Skip("for make test-long, which adds: " + adds)
	}
}

// root returns the root of the repository.
func root(t *testing.T) string {
	t.Helper()
	testinputs.Programs(t)
	testinputs.Files(t, "scripts")
	dir, err := filepath.Abs(filepath.Join("..", ".."))
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// command runs a program in a folder with its own environment, and returns its output.
func command(t *testing.T, dir string, env []string, name string, args ...string) string {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Dir, cmd.Env = dir, env
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s %s: %v\n%s%s", filepath.Base(name), strings.Join(args, " "), err, out, stderr.Bytes())
	}
	return string(out)
}

// tryOut does what a user with the program and an empty folder would do.
func tryOut(t *testing.T, program, version string) {
	t.Helper()
	dir := t.TempDir()
	env := []string{"HOME=" + dir, "PATH=" + filepath.Dir(program), "KELVIN_NO_INSTALL=1"}
	var is struct{ Version string }
	if err := json.Unmarshal([]byte(command(t, dir, env, program, "version", "--client", "-o", "json")), &is); err != nil || is.Version != version {
		t.Errorf("version %q, want %q: %v", is.Version, version, err)
	}
	command(t, dir, env, program, "init", "two-moons")
	command(t, dir, env, program, append([]string{"train", "two-moons.yaml"}, small...)...)
	if _, err := os.Stat(filepath.Join(dir, "runs", "two-moons", "report.html")); err != nil {
		t.Error(err)
	}
	command(t, dir, env, program, append([]string{"demo", "--no-ui"}, small...)...)
	if _, err := os.Stat(filepath.Join(dir, "runs", "demo", "report.html")); err != nil {
		t.Error(err)
	}
}

// `make release` creates an archive whose program runs after unpacking, and whose checksum is in the list.
func TestRelease(t *testing.T) {
	long(t, "the archive of a release")
	const version = "v0.0.0-release.test"
	dist, dir := filepath.Join(t.TempDir(), "dist"), t.TempDir()
	platform := runtime.GOOS + "/" + runtime.GOARCH
	command(t, root(t), append(os.Environ(), "DIST="+dist, "VERSION="+version), "scripts/release.sh", platform)
	command(t, dist, os.Environ(), "sha256sum", "--check", "--strict", "kelvin-"+version+"-checksums.txt")

	name := "kelvin-" + version + "-" + strings.ReplaceAll(platform, "/", "-")
	contents, err := os.ReadFile(filepath.Join(dist, "kelvin-"+version+"-contents.txt"))
	if err != nil {
		t.Fatal(err)
	}
	for _, part := range []string{name + "\n", " coordinator\n", " replica\n", " README.md\n", "github.com/gomlx/gomlx v"} {
		if !strings.Contains(string(contents), part) {
			t.Errorf("the list of contents lacks %q", part)
		}
	}
	command(t, dir, os.Environ(), "tar", "-xzf", filepath.Join(dist, name+".tar.gz"))
	tryOut(t, filepath.Join(dir, name, "coordinator"), version)
	if platform == "linux/amd64" {
		for _, program := range []string{"coordinator", "replica"} {
			if needs := glibc(t, filepath.Join(dir, name, program)); needs == 0 || needs > 28 {
				t.Errorf("%s needs glibc 2.%d, want 2.28 or older: RHEL 8 has that", program, needs)
			}
		}
	}
}

// glibc returns the minor version of glibc 2 that a program needs; 0 if it needs none.
func glibc(t *testing.T, program string) (minor int) {
	t.Helper()
	f, err := elf.Open(program)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	symbols, err := f.ImportedSymbols()
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range symbols {
		if version, ok := strings.CutPrefix(s.Version, "GLIBC_2."); ok {
			version, _, _ = strings.Cut(version, ".")
			n, err := strconv.Atoi(version)
			if err != nil {
				t.Fatal(err)
			}
			minor = max(minor, n)
		}
	}
	return minor
}

// If a platform does not build, there is no release: an incomplete one could be mistaken for a release, and would disturb the next.
func TestReleaseThatFailsLeavesNothing(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("scripts/release.sh wants the tools of GNU")
	}
	dir := t.TempDir()
	stub, dist := filepath.Join(dir, "go"), filepath.Join(dir, "dist")
	if err := os.WriteFile(stub, []byte("#!/bin/sh\n[ \"$GOOS\" != windows ]\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), "scripts/release.sh", "linux/amd64", "windows/amd64")
	cmd.Dir, cmd.Env = root(t), append(os.Environ(), "GO="+stub, "DIST="+dist, "VERSION=v0")
	out, err := cmd.CombinedOutput()
	if err == nil || !strings.Contains(string(out), "kelvin-v0-windows-amd64") {
		t.Fatalf("%v, want it to fail at the second platform:\n%s", err, out)
	}
	if left, err := filepath.Glob(filepath.Join(dist, "*")); err != nil || len(left) > 0 {
		t.Errorf("%v is left behind (%v)", left, err)
	}
}

// Known vulnerabilities stop a release. A database that cannot be reached gives a warning.
func TestVulnerabilitiesStopARelease(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("scripts/vulncheck.sh wants bash")
	}
	for _, tc := range []struct {
		exit, says string
		stops      bool
	}{{"0", "", false}, {"3", "known vulnerabilities", true}, {"1", "nothing was checked", false}} {
		stub := filepath.Join(t.TempDir(), "govulncheck")
		if err := os.WriteFile(stub, []byte("#!/bin/sh\nexit "+tc.exit+"\n"), 0o755); err != nil {
			t.Fatal(err)
		}
		cmd := exec.CommandContext(t.Context(), "scripts/vulncheck.sh")
		cmd.Dir, cmd.Env = root(t), append(os.Environ(), "GOVULNCHECK="+stub)
		if out, err := cmd.CombinedOutput(); (err != nil) != tc.stops || !strings.Contains(string(out), tc.says) {
			t.Errorf("govulncheck exits with %s: %v, %s", tc.exit, err, out)
		}
	}
}

// Coordinators always know each other by their first ports: with other ports there would never be a leader.
func TestClusterKeepsItsPorts(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("scripts/cluster.sh wants bash and ps")
	}
	for _, tc := range []struct {
		has, asked string
		ok         bool
	}{{"23000", "23000", true}, {"23000", "", true}, {"23000", "24000", false}, {"usual", "", true}, {"usual", "24000", false}, {"", "24000", true}} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "ports"), []byte(tc.has), 0o600); err != nil {
			t.Fatal(err)
		}
		cmd := exec.CommandContext(t.Context(), "scripts/cluster.sh", "status")
		cmd.Dir, cmd.Env = root(t), append(os.Environ(), "KELVIN_CLUSTER="+dir, "KELVIN_PORTS="+tc.asked)
		out, err := cmd.CombinedOutput()
		if (err == nil) != tc.ok || err != nil && (cmd.ProcessState.ExitCode() != 2 || !strings.Contains(string(out), dir)) {
			t.Errorf("a cluster at %q that is asked for at %q: %v, %s", tc.has, tc.asked, err, out)
		}
	}
}
