package main

import (
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testports"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// An error in the command line does not go away with a restart: exit code 42.
func TestFaultsOfTheCommandLine(t *testing.T) {
	t.Setenv(indexVariable, "")
	t.Setenv(api.TokenVariable, "")
	empty := filepath.Join(t.TempDir(), "empty")
	if err := os.WriteFile(empty, []byte("\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	full := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(full, []byte("secret\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{
		{},
		{"--token-file", empty, "--coordinator", "nats://127.0.0.1:1", "--id", "1"},
		{"--token-file", full + "-missing", "--coordinator", "nats://127.0.0.1:1", "--id", "1"},
		{"--token-file", full, "--id", "1"},
		{"--token-file", full, "--coordinator", "nats://127.0.0.1:1"},
		{"--token-file", full, "--coordinator", "nats://127.0.0.1:1", "--id", "a b"},
		{"--token-file", full, "--coordinator", "https://127.0.0.1:1", "--id", "a.b"},
		{"--token-file", full, "--coordinator", "ftp://127.0.0.1:1", "--id", "1"},
		{"--token-file", full, "--coordinator", "127.0.0.1:1", "--id", "1"},
		{"--token-file", full, "--coordinator", "http://coordinator.example:1", "--id", "1"}, // others could read the token
		{"--token-file", full, "--coordinator", "https://user:secret@127.0.0.1:1", "--id", "1"},
		{"--token-file", full, "--coordinator", "https://127.0.0.1:1,nats://127.0.0.1:1", "--id", "1"},
		{"--token-file", full, "--coordinator", "nats://127.0.0.1:1", "--id", "1", "--experiment", "a"},
		{"--token-file", full, "--coordinator", "nats://127.0.0.1:1", "--id", "1", "--once"},
		{"--token-file", full, "--coordinator", "https://127.0.0.1:1", "--id", "1", "--patience", "-1s"},
		{"--token-file", full, "--coordinator", "https://127.0.0.1:1", "--id", "1", "--nats-user", "r1"},
		{"--token-file", full, "--coordinator", "https://127.0.0.1:1", "--id", "1", "--nats-user", "r1", "--nats-password-file", full, "--nats-credentials", full},
		{"--token-file", full, "--coordinator", "https://127.0.0.1:1", "--id", "1", "--ca", full},
		{"--token-file", full, "--coordinator", "https://127.0.0.1:1", "--id", "1", "--ca", full + "-missing"},
		{"--token-file", full, "--coordinator", "https://127.0.0.1:1", "--id", "1", "--health", "nowhere"},
		{"--token-file", full, "--coordinator", "https://127.0.0.1:1", "--id", "1", "--grace", "-1s"},
		{"--token-file", full, "--coordinator", "https://127.0.0.1:1", "--id", "1", "--patience", "10ms", "word"},
		{"--no-such-flag"},
	} {
		if code := run(args); code != 42 {
			t.Errorf("%v: exit code %d, want 42", args, code)
		}
	}
}

func TestReplicaUsesTheLastValueOfAFlag(t *testing.T) {
	var stderr strings.Builder
	cmd := newCommand()
	cmd.SetErr(&stderr)
	if err := cmd.ParseFlags([]string{"--id", "a", "--id", "b"}); err != nil {
		t.Fatal(err)
	}
	if id := cmd.Flag("id").Value.String(); id != "b" || !strings.Contains(stderr.String(), "warning: --id is given more than once") {
		t.Errorf("id %q and %q, want b and a warning", id, &stderr)
	}
}

func TestReplicaSaysWhichLogFormatsThereAre(t *testing.T) {
	t.Setenv(api.TokenVariable, "secret")
	cmd := newCommand()
	cmd.SetArgs([]string{"--log", "xml"})
	if err := cmd.ExecuteContext(t.Context()); !errors.Is(err, replica.ErrConfig) || !strings.Contains(err.Error(), `--log: "xml", want text, json or auto`) {
		t.Errorf("%v, want the formats", err)
	}
}

func TestTokenComesFromFileOrEnvironment(t *testing.T) {
	t.Setenv(api.TokenVariable, "from the environment\r\n")
	path := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(path, []byte("  from-the-file\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for file, want := range map[string]string{"": "from the environment", path: "from-the-file"} {
		if got, err := api.ExperimentToken(file); err != nil || got != want {
			t.Errorf("--token-file %q: %q, %v, want %q", file, got, err, want)
		}
	}
}

// A replica for one experiment ends with the exit code for its phase, and until then reports what it waits for.
func TestReplicaAsksCoordinatorsForWork(t *testing.T) {
	t.Setenv(api.TokenVariable, "secret")
	health := testports.MustFind(t)
	for _, want := range []int{0, 42, 143} {
		var asked atomic.Int32
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			var in api.Ask
			if err := json.NewDecoder(r.Body).Decode(&in); err != nil || in.ID != "7" || in.Experiment != "digits" || in.Incarnation == 0 {
				t.Errorf("asked as %+v, %v", in, err)
			}
			if r.URL.Path != "/v1/pool/ask" || r.Header.Get("Authorization") != "Bearer secret" {
				t.Errorf("%s with %q", r.URL, r.Header.Get("Authorization"))
			}
			if asked.Add(1) == 1 {
				w.WriteHeader(http.StatusNoContent)
				return
			}
			if res, err := http.Get("http://" + health + "/livez"); err != nil {
				t.Error(err)
			} else {
				defer res.Body.Close()
				if text, _ := io.ReadAll(res.Body); res.StatusCode != 200 || !strings.Contains(string(text), "waits for work") {
					t.Errorf("/livez: %s, %q", res.Status, text)
				}
			}
			w.Header().Set("Content-Type", "application/json")
			_ = json.NewEncoder(w).Encode(api.Assignment{Meta: api.Kind("Assignment"), Done: true, Exit: want, Reason: "because"})
		}))
		code := run([]string{"--coordinator", "http://127.0.0.1:1," + server.URL, "--id", "7", "--experiment", "digits", "--health", health})
		server.Close()
		if code != want {
			t.Errorf("exit code %d, want %d", code, want)
		}
	}
}

// A replica for one experiment tells the coordinators why it ends, whether it got its work or not. It takes its name from the launcher.
func TestReplicaSaysWhyItCannotStart(t *testing.T) {
	for name, value := range map[string]string{api.TokenVariable: "secret", indexVariable: "", "CUDA_VISIBLE_DEVICES": "4,6",
		"SLURM_JOB_ID": "9", "SLURM_STEP_NUM_TASKS": "4", "SLURM_PROCID": "3", "SLURM_LOCALID": "1"} {
		t.Setenv(name, value)
	}
	said := make(chan api.Preparing, 1)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/pool/ask" {
			w.Header().Set("Content-Type", "application/json")
			_ = json.NewEncoder(w).Encode(api.Assignment{Meta: api.Kind("Assignment"), Experiment: "digits", UID: "1", ForeignNATS: true})
			return
		}
		var in api.Preparing
		if err := json.NewDecoder(r.Body).Decode(&in); err != nil || r.URL.Path != "/v1/pool/preparing" {
			t.Errorf("%s: %v", r.URL, err)
		}
		said <- in
		w.WriteHeader(http.StatusNoContent)
	}))
	defer server.Close()
	for _, tc := range []struct{ device, why, visible string }{
		{"7", `--device: device 7: CUDA_VISIBLE_DEVICES="4,6" has no such card`, "4,6"},
		{"-1", "the message servers do not belong to the coordinators", "6"},
	} {
		if code := run([]string{"--coordinator", server.URL, "--experiment", "digits", "--device", tc.device}); code != 42 || len(said) == 0 {
			t.Fatalf("exit code %d after %d reports, want 42 after one", code, len(said))
		}
		if in := <-said; in.ID != "9-3" || in.Experiment != "digits" || !strings.HasPrefix(in.Failed, tc.why) {
			t.Errorf("%+v, want %s", in, tc.why)
		}
		if got := os.Getenv("CUDA_VISIBLE_DEVICES"); got != tc.visible {
			t.Errorf("GPUs %s are visible, want %s", got, tc.visible)
		}
	}
}
