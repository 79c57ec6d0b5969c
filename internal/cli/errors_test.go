package cli

import (
	"crypto/x509"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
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
		if console.ExitCode(err) != console.ExitUsage {
			t.Errorf("%s: %v, exit code %d, want %d", strings.Join(typed, " "), err, console.ExitCode(err), console.ExitUsage)
		}
	}
	visit(newRootCommand())
	for _, typed := range [][]string{{"zzz"}, {"certs", "zzz"}, {"backend", "lst"}, {"wait", ""}, {"k8s", "status", ""}} {
		root := newRootCommand()
		root.SetArgs(typed)
		if err := root.ExecuteContext(t.Context()); console.ExitCode(err) != console.ExitUsage {
			t.Errorf("%q: %v, exit code %d, want %d", typed, err, console.ExitCode(err), console.ExitUsage)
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
			if err := root.ExecuteContext(t.Context()); console.ExitCode(err) != console.ExitUsage || !strings.Contains(err.Error(), tc.want) {
				t.Errorf("%q: %v, exit code %d, want %d and %q", tc.args, err, console.ExitCode(err), console.ExitUsage, tc.want)
			}
		})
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
	cmd := &cobra.Command{}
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
