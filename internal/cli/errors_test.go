package cli

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// A mistyped command must not look like a success because it shows help: scripts only look at the exit code.
func TestMistypedCommandsAreUsageErrors(t *testing.T) {
	var visit func(cmd *cobra.Command)
	visit = func(cmd *cobra.Command) {
		for _, sub := range cmd.Commands() {
			visit(sub)
		}
		typed := append(strings.Fields(cmd.CommandPath())[1:], "no", "such", "thing", "here")
		found, rest, err := newRootCommand().Find(typed)
		if err == nil {
			if err = found.ValidateArgs(rest); err == nil && !found.HasSubCommands() { // it takes any number of names
				return
			}
		}
		if exitCode(err) != exitUsage {
			t.Errorf("%s: %v, exit code %d, want %d", strings.Join(typed, " "), err, exitCode(err), exitUsage)
		}
	}
	visit(newRootCommand())
	for _, typed := range [][]string{{"zzz"}, {"certs", "zzz"}, {"backend", "lst"}, {"wait", ""}, {"k8s", "status", ""}} {
		root := newRootCommand()
		root.SetArgs(typed)
		if err := root.ExecuteContext(t.Context()); exitCode(err) != exitUsage {
			t.Errorf("%q: %v, exit code %d, want %d", typed, err, exitCode(err), exitUsage)
		}
	}
}

// A coordinator that cannot continue says by its exit code whether to start it again.
func TestExitCodeOfACoordinatorThatCannotGoOn(t *testing.T) {
	err := fmt.Errorf("serve: %w", &consensus.FatalError{Code: 75, Err: errors.New("it cannot catch up")})
	if code := exitCode(err); code != 75 {
		t.Errorf("exit code %d, want that of the error, 75", code)
	}
}

// If all fail in the same way, the exit code is that of the failure. An interrupt always has its own exit code.
func TestExitCodesOfSeveral(t *testing.T) {
	missing, late := api.Errorf(api.NotFound, "none"), waitError{"a", "paused", 1}
	for _, tc := range []struct {
		name   string
		errors []error
		want   int
	}{
		{"one", []error{missing}, exitNotFound},
		{"all missing", []error{missing, missing}, exitNotFound},
		{"all too late", []error{late, late}, exitTimeout},
		{"for different reasons", []error{missing, late}, exitFailure},
		{"some", []error{nil, missing}, exitPartial},
		{"some too late", []error{nil, late}, exitPartial},
		{"interrupted", []error{nil, context.Canceled, context.Canceled}, exitInterrupt},
		{"none", []error{nil, nil}, 0},
	} {
		names := make([]string, len(tc.errors))
		for i := range names {
			names[i] = string(rune('a' + i))
		}
		err := each(names, func(name string) error { return tc.errors[slices.Index(names, name)] })
		if code := exitCode(err); err == nil && tc.want != 0 || err != nil && code != tc.want {
			t.Errorf("%s: %v, exit code %d, want %d", tc.name, err, code, tc.want)
		}
		if failures := len(tc.errors); failures > 1 && err != nil && !errors.Is(err, context.Canceled) && !strings.Contains(err.Error(), " experiments: ") {
			t.Errorf("%s: %v, want how many failed", tc.name, err)
		}
	}
}

// Flags that would silently do something unexpected are errors.
func TestFlagsThatAreMistakes(t *testing.T) {
	for _, tc := range []struct {
		args []string
		want string
	}{
		{[]string{"quota", "set", "ada", "--bytes", ""}, "--bytes"}, // this used to remove the limit
		{[]string{"sweep", example("two-moons.yaml"), "--set", "seed=1,2", "--label", "kind=toy"}, "--label: is for the coordinators of a cluster"},
		{[]string{"plot", "curves", "--run", "x", "--file", "curves.svg", "-o", "png"}, "curves.svg"},
		{[]string{"plot", "curves", "--run", "x", "--file", "curves.gif"}, "curves.gif"},
	} {
		t.Run(strings.Join(tc.args[:2], " "), func(t *testing.T) {
			newFakeCluster(t, map[string]any{})
			root := newRootCommand()
			root.SetArgs(tc.args)
			root.SetErr(t.Output())
			if err := root.ExecuteContext(t.Context()); exitCode(err) != exitUsage || !strings.Contains(err.Error(), tc.want) {
				t.Errorf("%q: %v, exit code %d, want %d and %q", tc.args, err, exitCode(err), exitUsage, tc.want)
			}
		})
	}
}

// A flag overrides the variable and the context, even with the value false.
func TestInsecureCanBeTakenBack(t *testing.T) {
	t.Setenv(configVariable, filepath.Join(t.TempDir(), "config.yaml"))
	t.Setenv(serverVariable, "")
	if _, stderr, code := execute(t.Context(), "ctx", "set", "lab", "--server", "http://lab.example:8443", "--insecure"); code != 0 {
		t.Fatal(stderr)
	}
	for _, variable := range []string{"", "1"} {
		t.Setenv("KELVIN_INSECURE", variable)
		for flag, want := range map[string]bool{"--patience=1s": true, "--insecure": true, "--insecure=false": false} {
			var f clusterFlags
			cmd := &cobra.Command{}
			f.add(cmd)
			if err := cmd.ParseFlags([]string{flag}); err != nil {
				t.Fatal(err)
			}
			if a, err := f.access(); err != nil || a.Insecure != want {
				t.Errorf("%s, variable %q: insecure %v, %v, want %v", flag, variable, a.Insecure, err, want)
			}
		}
	}
}

// The file of contexts may be a link, for example into a folder that several machines share.
func TestContextsAreWrittenThroughALink(t *testing.T) {
	dir := t.TempDir()
	link, file := filepath.Join(dir, "config.yaml"), filepath.Join(dir, "shared.yaml")
	if err := os.Symlink("shared.yaml", link); err != nil {
		t.Skip(err)
	}
	t.Setenv(configVariable, link)
	for _, name := range []string{"a", "b"} { // the first makes the file
		if _, stderr, code := execute(t.Context(), "ctx", "set", name, "--server", "http://localhost:1"); code != 0 {
			t.Fatal(stderr)
		}
		if text, err := os.ReadFile(file); err != nil || !strings.Contains(string(text), "name: "+name) {
			t.Errorf("%s: %v, %s, want the context in the file that the link names", name, err, text)
		}
	}
}

// TestErrorsNameTheWayOut connects to servers that are not what the command line says; the errors say what to do.
func TestErrorsNameTheWayOut(t *testing.T) {
	t.Setenv("KELVIN_TOKEN", "")
	t.Setenv("KELVIN_CONFIG", t.TempDir()+"/none")
	plain := httptest.NewServer(http.NotFoundHandler())
	defer plain.Close()
	secure := httptest.NewUnstartedServer(http.NotFoundHandler())
	secure.Config.ErrorLog = log.New(io.Discard, "", 0)
	secure.StartTLS()
	defer secure.Close()
	broker, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer broker.Close()
	go func() {
		for {
			c, err := broker.Accept()
			if err != nil {
				return
			}
			_, _ = c.Write([]byte("INFO {\"server_id\":\"x\"}\r\n"))
			_ = c.Close()
		}
	}()
	for server, want := range map[string]string{
		"https" + strings.TrimPrefix(plain.URL, "http"):  "use http:// in --server",
		"http" + strings.TrimPrefix(secure.URL, "https"): "use https:// in --server",
		secure.URL:                         "use --ca FILE",
		"http://" + broker.Addr().String(): "the port of the message server",
	} {
		cmd := newRootCommand()
		var out strings.Builder
		cmd.SetOut(&out)
		cmd.SetArgs([]string{"get", "experiments", "--patience", "0", "--server", server})
		ran, err := cmd.ExecuteC()
		if err == nil {
			t.Fatalf("%s: no error", server)
		}
		if printError(&out, ran, err); !strings.Contains(out.String(), want) {
			t.Errorf("%s: %s\nwant %s", server, out.String(), want)
		}
	}
	cmd := newContextCommand()
	none := &api.Error{Code: api.Unauthorized, Message: "no token", Next: "send one as Authorization: Bearer"}
	if got := wayOut(cmd, none); !strings.Contains(got, "--token-file") {
		t.Errorf("no token: %s", got)
	}
	t.Setenv("KELVIN_TOKEN", "old")
	if got := wayOut(cmd, &api.Error{Code: api.Unauthorized, Message: "the token is not known, or has expired", Next: "ask for a new one"}); !strings.Contains(got, "unset it") {
		t.Errorf("an old token of the environment: %s", got)
	}
	if got := wayOut(cmd, &api.Error{Code: api.Unavailable, Message: "https://a: expired; `coordinator certs renew a` makes a new one", Cause: x509.CertificateInvalidError{Reason: x509.Expired}}); got != "" {
		t.Errorf("an expired certificate, whose message has the way out: also %s", got)
	}
	if got := wayOut(cmd, &api.Error{Code: api.Unavailable, Message: "https://a", Cause: x509.UnknownAuthorityError{}}); !strings.Contains(got, "--ca") {
		t.Errorf("an unknown authority: %s", got)
	}
}
