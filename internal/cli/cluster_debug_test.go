package cli

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// The bundle has what helps to find a fault, without secrets.
func TestDebugBundle(t *testing.T) {
	token := "kelvin_" + strings.Repeat("x", 43)
	answers := clusterAnswers(t)
	whole := moons(api.Running)
	whole.YAML = "name: moons\ndata: {url: https://ada:pa55word@data/x.npz}\n"
	answers["GET /v1/experiments/moons"] = whole
	answers["GET /v1/experiments/moons/events"] = list("EventList", api.Event{Experiment: "moons", Reason: "trouble", Text: "refused " + token})
	answers["GET /metrics"] = []string{"kelvin_leader 1"}
	answers["GET /v1/debug"] = api.Debug{Node: "a", Settings: map[string]string{"nats-url": "nats://me:pa55word@bus"},
		Log: []string{`{"msg":"started","password":"pa55word"}`, `{"msg":"-----BEGIN PRIVATE KEY-----\nMHcC\n-----END PRIVATE KEY-----"}`}}
	delete(answers, "GET /v1/quotas")
	newFakeCluster(t, answers)
	path := filepath.Join(t.TempDir(), "bundle.tar.gz")
	stdout, stderr, status := execute(t.Context(), "debug", "bundle", path)
	if status != 0 || !strings.Contains(stdout, "1 part could not be collected") {
		t.Fatalf("exit code %d: %s%s", status, stdout, stderr)
	}
	files := unpacked(t, path)
	for name, want := range map[string]string{
		"members.json": "https://a:8443", "pool.json": "r1", "experiments.json": "moons", "coordinators/a/version.json": "v9",
		"coordinators/a/metrics.txt": "kelvin_leader 1", "coordinators/a/settings.json": "@bus", "coordinators/a/log.jsonl": "started",
		"experiments/moons/experiment.json": "name: moons", "experiments/moons/events.json": "refused", "experiments/moons/checkpoints.json": "4096",
		"experiments/moons/replicas.json": "r1", "experiments/moons/metrics.jsonl": `"step":20`, "problems.txt": "quotas.json: ",
	} {
		if text, there := files["kelvin-debug/"+name]; !there || !strings.Contains(text, want) {
			t.Errorf("%s: %q, want %q in it", name, text, want)
		}
	}
	for name, text := range files {
		for _, secret := range []string{token, "pa55word", "MHcC", "Bearer secret"} {
			if strings.Contains(text, secret) {
				t.Errorf("%s has the secret %q", name, secret)
			}
		}
	}
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v: want a file for its owner alone", info.Mode(), err)
	}
}

// unpacked returns the files of a compressed tar.
func unpacked(t *testing.T, path string) map[string]string {
	t.Helper()
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	packed, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for in := tar.NewReader(packed); ; {
		h, err := in.Next()
		if errors.Is(err, io.EOF) {
			return files
		}
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(in)
		if err != nil {
			t.Fatal(err)
		}
		files[h.Name] = string(text)
	}
}
