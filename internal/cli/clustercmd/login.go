package clustercmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/oauth2"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func newLoginCommand() *cobra.Command {
	var cluster Flags
	var out string
	var wait time.Duration
	cmd := &cobra.Command{
		Use:   "login",
		Short: "Sign in to a cluster in the browser, instead of with a token",
		Long: `Sign in to a cluster in the browser, instead of with a token. The coordinators must know an identity provider (coordinator serve
--oidc-issuer). The session is written to a file, which the context then uses, and ends after some hours.

The browser must run on this machine. Elsewhere, use a token.`,
		Example: "  coordinator login\n  coordinator login --server https://a.lab:8443 --ca lab-ca.pem --out session.token",
		Args:    console.NoArgs,
	}
	cluster.Add(cmd)
	cmd.Flags().StringVar(&out, "out", "", "`file` for the session, used like a token (default: one next to the contexts, which the context uses from now on)")
	cmd.Flags().Var(experiment.Duration(&wait, 5*time.Minute), "wait", "how long to wait for the browser")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := console.CheckFreeName("--out", out, "token", "txt"); err != nil {
			return err
		}
		to, err := cluster.Access()
		if err != nil {
			return err
		}
		if out == "" && to.Name == "" {
			return console.FlagErrorf("--out", "missing, want a file for the session, or a context: `coordinator ctx set NAME --server URL`")
		}
		to.TokenFile = "" // of an earlier session
		c, err := cluster.client(to)
		if err != nil {
			return err
		}
		defer c.Close()
		ctx, cancel := context.WithTimeout(cmd.Context(), wait)
		defer cancel()
		session, err := signIn(ctx, cmd, c, to.Endpoints[0])
		if err != nil {
			return err
		}
		if out != "" {
			err = writeSession(out, session)
		} else {
			out, err = keepSession(to.Name, session)
		}
		if err != nil {
			return err
		}
		return console.Printf(cmd.OutOrStdout(), "signed in as %s, scope %s, until %s: %s\n", session.Name, session.Scope, session.Expires.Local().Format("2 Jan 15:04"), out)
	}
	return cmd
}

// signIn lets the browser sign in at a coordinator, which sends it back to this process with a code.
func signIn(ctx context.Context, cmd *cobra.Command, c *api.Client, server string) (session api.NewSession, err error) {
	build, err := c.Build(ctx)
	if err != nil {
		return session, err
	}
	if !build.SignIn {
		return session, &api.Error{Code: api.NotFound, Message: "people cannot sign in to this cluster", Next: "use a token, or start the coordinators with --oidc-issuer"}
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return session, err
	}
	codes := make(chan string, 1)
	srv := &http.Server{ReadHeaderTimeout: 10 * time.Second, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		code := r.URL.Query().Get("code")
		if r.URL.Path != "/" || code == "" {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Referrer-Policy", "no-referrer")
		_, _ = io.WriteString(w, "You are signed in. The program in your terminal continues, and you can close this page.\n")
		select {
		case codes <- code:
		default:
		}
	})}
	done := make(chan struct{})
	go func() { defer close(done); _ = srv.Serve(l) }()
	defer func() {
		quick, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second) // so that the page arrives
		defer cancel()
		if srv.Shutdown(quick) != nil {
			_ = srv.Close()
		}
		<-done
	}()
	verifier := oauth2.GenerateVerifier()
	query := url.Values{"port": {fmt.Sprint(l.Addr().(*net.TCPAddr).Port)}, "challenge": {oauth2.S256ChallengeFromVerifier(verifier)}}
	page := strings.TrimSuffix(server, "/") + "/ui/sign-in?" + query.Encode()
	if err := console.Printf(cmd.ErrOrStderr(), "sign in at %s\n", page); err != nil {
		return session, err
	}
	console.Browse(page)
	select {
	case code := <-codes:
		return c.BeginSession(ctx, api.SessionCode{Code: code, Verifier: verifier})
	case <-ctx.Done():
		if errors.Is(ctx.Err(), context.DeadlineExceeded) {
			return session, fmt.Errorf("nobody has signed in: %w", ctx.Err())
		}
		return session, ctx.Err()
	}
}

func writeSession(path string, session api.NewSession) error {
	return runs.WriteSecret(path, func(w io.Writer) error {
		_, err := io.WriteString(w, session.Secret+"\n")
		return err
	})
}

// keepSession writes the session next to the file of contexts, and lets the context use it.
func keepSession(name string, session api.NewSession) (path string, err error) {
	f, err := readContexts()
	if err != nil {
		return "", err
	}
	config, err := contextPath()
	if err != nil {
		return "", err
	}
	if path, err = filepath.Abs(filepath.Join(filepath.Dir(config), url.PathEscape(name)+".session")); err != nil {
		return "", err
	}
	if err := writeSession(path, session); err != nil {
		return "", err
	}
	i := f.find(name)
	if i < 0 { // it was deleted in the meantime
		return "", errNoContext(name)
	}
	f.Contexts[i].TokenFile = path
	return path, f.write()
}
