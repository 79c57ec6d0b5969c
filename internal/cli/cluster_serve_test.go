package cli

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
)

// Flags that would be ignored or could never work are errors, before anything starts.
func TestServeRefusesFlagsThatComeToNothing(t *testing.T) {
	for _, tc := range []struct{ flags, want string }{
		{"--peers a:7000,b:7000,c:7000", "--bootstrap-expect 3"}, // this would start three separate clusters
		{"--lease 5s", "lease 5s"},
		{"--peer-listen :7000", "without TLS"},
		{"--name a/b", `"a/b"`},
		{"--webhook https://hooks.example.org/x", "--webhook-secret-file"},
		{"--webhook-secret-file x", "there is none"},
		{"--hook no-such-program", "--hook"},
		{"--backup-dir backups --backup-every 1s", "--backup-every"},
		{"--keep-ended -1h", "--keep-ended"},
		{"--audit-log /no/such/folder/audit.jsonl", "--audit-log"},
		{"--join a:7000 --bootstrap-expect 3 --peers a:7000,b:7000,c:7000", "set only one of the two"},
	} {
		root := newRootCommand()
		if !strings.Contains(tc.flags, "--peer-listen") {
			tc.flags += " --peer-listen 127.0.0.1:0"
		}
		root.SetArgs(append([]string{"serve", "--data-dir", t.TempDir(), "--listen", "127.0.0.1:0", "--nats-listen", "127.0.0.1:0"}, strings.Fields(tc.flags)...))
		ctx := &expiring{t.Context(), 0} // none of them may start to serve
		if err := root.ExecuteContext(ctx); console.ExitCode(err) != console.ExitUsage || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v, exit code %d, want %d and %q", tc.flags, err, console.ExitCode(err), console.ExitUsage, tc.want)
		}
	}
}

// Everyone who may list the coordinators sees their addresses, so a password in them is refused. A first coordinator without a vote is
// refused too.
func TestServeWarnsOfFlagsThatMeanSomethingElse(t *testing.T) {
	for flags, want := range map[string]string{"--nats-advertise nats://me:secret@a:4222": "--nats-password-file", "--advertise http://me:secret@a:8443": "--nats-password-file", "--nonvoter": "--join"} {
		_, stderr, _ := execute(&expiring{t.Context(), 0}, append([]string{"serve", "--data-dir", t.TempDir(), "--listen", "127.0.0.1:0", "--nats-listen", "127.0.0.1:0", "--peer-listen", ""}, strings.Fields(flags)...)...)
		if !strings.Contains(stderr, "WARN") || !strings.Contains(stderr, want) || strings.Contains(stderr, "secret") {
			t.Errorf("%s: %s, want a warning that names %s, without the password", flags, stderr, want)
		}
	}
}

// A script that waits for the file must not find the one of an earlier start.
func TestServeRemovesAnOldReadyFile(t *testing.T) {
	dir := t.TempDir()
	ready := filepath.Join(dir, "ready.json")
	if err := os.WriteFile(ready, []byte("{}"), 0o600); err != nil {
		t.Fatal(err)
	}
	_, stderr, _ := execute(&expiring{t.Context(), 0}, "serve", "--data-dir", dir, "--listen", "127.0.0.1:0", "--nats-listen", "127.0.0.1:0", "--peer-listen", "", "--ready-file", ready)
	if _, err := os.Stat(ready); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("%v, want it gone before the coordinator can be reached: %s", err, stderr)
	}
}

// A new container has a new host name but the old volume: without --name the coordinator keeps its name.
func TestServeKeepsTheNameOfItsData(t *testing.T) {
	dir := t.TempDir()
	serve := func(more ...string) string {
		_, stderr, _ := execute(&expiring{t.Context(), 0}, append([]string{"serve", "--data-dir", dir, "--listen", "127.0.0.1:0", "--nats-listen", "127.0.0.1:0", "--peer-listen", ""}, more...)...)
		return stderr
	}
	serve("--name", "first-host")
	if got := consensus.NameIn(dir); got != "first-host" {
		t.Fatalf("the data are of %q", got)
	}
	if said := serve(); strings.Contains(said, "belongs to") {
		t.Errorf("without --name: %s", said)
	}
	if said := serve("--name", "other"); !strings.Contains(said, `belongs to "first-host"`) {
		t.Errorf("--name other: %s, want it refused", said)
	}
}
