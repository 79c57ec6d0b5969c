package install_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/mod/module"
	modzip "golang.org/x/mod/zip"

	"github.com/kelvin-ebm/kelvin/test/internal/manual"
)

// inProse matches commands in running text that get Kelvin from GitHub.
var inProse = regexp.MustCompile("`([^`\n]* [^`\n]*" + regexp.QuoteMeta(path) + "[^`\n]*)`")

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

// Each command of the guides that installs something runs as it stands, and what it has installed works. A clone of the last commit takes
// the place of GitHub, so that the commands get only committed files, and no replace directives.
func TestCommandsThatInstall(t *testing.T) {
	long(t, "go install, go get, pip install and make, as the guides have them")
	clone := filepath.Join(t.TempDir(), "kelvin")
	command(t, root(t), os.Environ(), "git", "clone", "--quiet", "--shared", ".", clone)
	described := strings.TrimSpace(command(t, clone, os.Environ(), "git", "describe", "--tags", "--always"))
	// Each commit needs its own version: Go's build cache keeps the list of the files of a version for ever.
	published := "v0.0.0-install.g" + strings.TrimSpace(command(t, clone, os.Environ(), "git", "rev-parse", "--short=12", "HEAD"))
	// With -trimpath, builds in different folders share Go's cache.
	common := append(os.Environ(), "GOPROXY="+publish(t, clone, published), "GOSUMDB=off", "GOFLAGS=-modcacherw -trimpath", "GOWORK=off", "KELVIN_NO_INSTALL=1",
		"GIT_ALLOW_PROTOCOL=file", "GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=url.file://"+filepath.ToSlash(clone)+".insteadOf", "GIT_CONFIG_VALUE_0=https://"+path)
	for _, text := range installingCommands(t) {
		t.Run(strings.ReplaceAll(text, "/", "_"), func(t *testing.T) {
			dir, prefix := t.TempDir(), t.TempDir()
			bin := filepath.Join(prefix, "bin")
			env := slices.Concat(common, []string{"GOBIN=" + bin, "VIRTUAL_ENV=" + prefix, "PATH=" + bin + ":" + os.Getenv("PATH"), "PYTHONPATH="})
			run := func(text string) string { return command(t, dir, env, "bash", "-c", text) }
			if strings.Contains(text, "pip install") {
				run(`python3 -m venv "$VIRTUAL_ENV"`)
			}
			switch {
			case strings.HasPrefix(text, "go get"):
				run("go mod init example.org/mine")
			case strings.HasPrefix(text, "make"), strings.Contains(text, "scripts/"):
				dir = clone
			}
			run(text)
			switch {
			case strings.HasPrefix(text, "go install"):
				tryOut(t, filepath.Join(bin, "coordinator"), published)
				run(strings.Replace(text, "cmd/coordinator", "cmd/replica", 1) + " && replica --help")
			case strings.HasPrefix(text, "go get"):
				if err := os.WriteFile(filepath.Join(dir, "main.go"), []byte(programOfReadme(t)), 0o644); err != nil {
					t.Fatal(err)
				}
				if row := run("go run ."); !regexp.MustCompile(`^\[[45]\d\d\b`).MatchString(row) {
					t.Errorf("the program of the README prints %q, want a row near 500", row)
				}
			case strings.Contains(text, "jax[cuda"):
				run("go install " + path + "/cmd/coordinator@latest")
				if plugins := run("coordinator backend list -o json"); !strings.Contains(plugins, prefix) {
					t.Errorf("the plugin in %s is not found:\n%s", prefix, plugins)
				}
			case strings.Contains(text, "pip install") && strings.Contains(text, "kelvin"):
				tryOut(t, filepath.Join(bin, "kelvin"), described)
				dir = t.TempDir()
				run(`python3 -c 'import kelvin, numpy
run = kelvin.train(numpy.random.default_rng(0).normal(500, 1, (200, 2)), steps=4)
assert abs(numpy.mean(run.sample(100)) - 500) < 1'`)
			case text == "make build":
				run("bin/coordinator version --client && bin/replica --help")
			default:
				t.Error("the test does not know how to check what this has installed")
			}
		})
	}
}

func programOfReadme(t *testing.T) string {
	t.Helper()
	for _, b := range manual.Block.FindAllStringSubmatch(manual.Guides(t)[manual.Readme], -1) {
		if b[1] == "go" {
			return b[2]
		}
	}
	t.Fatal("the README has no Go")
	return ""
}

// publish makes a module proxy with the last commit of a clone as a version, and returns GOPROXY for it. Other modules come from Go's cache.
func publish(t *testing.T, clone, published string) string {
	t.Helper()
	proxy := t.TempDir()
	folder := filepath.Join(proxy, filepath.FromSlash(path), "@v")
	if err := os.MkdirAll(folder, 0o755); err != nil {
		t.Fatal(err)
	}
	info, err := json.Marshal(map[string]any{"Version": published, "Time": time.Unix(0, 0).UTC()})
	if err != nil {
		t.Fatal(err)
	}
	var archive bytes.Buffer
	if err := modzip.CreateFromVCS(&archive, module.Version{Path: path, Version: published}, clone, "HEAD", ""); err != nil {
		t.Fatal(err)
	}
	mod := []byte(manual.Read(t, filepath.Join(clone, "go.mod")))
	for name, content := range map[string][]byte{published + ".mod": mod, published + ".info": info, published + ".zip": archive.Bytes(), "list": []byte(published + "\n")} {
		if err := os.WriteFile(filepath.Join(folder, name), content, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	command(t, clone, os.Environ(), "go", "mod", "download")
	cache := strings.TrimSpace(command(t, proxy, os.Environ(), "go", "env", "GOMODCACHE"))
	downloads := filepath.Join(cache, "cache", "download")
	t.Cleanup(func() { // only this test uses the version
		if err := errors.Join(os.RemoveAll(filepath.Join(cache, filepath.FromSlash(path)+"@"+published)), removeAll(filepath.Join(downloads, filepath.FromSlash(path), "@v", published+".*"))); err != nil {
			t.Error(err)
		}
	})
	return "file://" + filepath.ToSlash(proxy) + ",file://" + filepath.ToSlash(downloads)
}

func removeAll(pattern string) error {
	files, err := filepath.Glob(pattern)
	for _, file := range files {
		err = errors.Join(err, os.Remove(file))
	}
	return err
}
