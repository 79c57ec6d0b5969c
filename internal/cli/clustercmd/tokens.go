package clustercmd

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func newTokenCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "token",
		Short: "Create, list and revoke access tokens",
	}
	list := noun{"ls", []string{"list"}, "List the tokens, without their secrets", "", func(ctx context.Context, c *api.Client, _ string) (shown, error) {
		l, err := c.Tokens(ctx)
		return listed(l, err, tokenSheet(l.Items))
	}, nil}
	cmd.AddCommand(newTokenCreateCommand(), list.command(), newTokenRevokeCommand(), newTokenBootstrapCommand())
	return cmd
}

func newTokenCreateCommand() *cobra.Command {
	var cluster Flags
	var out console.OutputFlag
	var t api.CreateToken
	var ttl time.Duration
	var file string
	var link bool
	scopes := []string{api.ScopeRead, api.ScopeOperate, api.ScopeAdmin, api.ScopeJoin}
	cmd := &cobra.Command{
		Use:   "create NAME",
		Short: "Make a token",
		Long: `Make a token. Its secret is shown only once, alone on the standard output, or written to the file given by --out, which only
its owner can read. The scopes are: read; operate, which can also submit, pause, scale and so on; admin, which can also
manage tokens, members, quotas and backups; and join, for replicas, which can only ask for work. --link shows an address of
the live page instead: everybody who has it can see the page until the token expires or is revoked.`,
		Example: `  coordinator token create ada --scope operate --owner ada --ttl 720h --out ada.token
  coordinator token create wall --link --experiments two-moons --ttl 24h
  coordinator token create gpus --scope join --ttl 8h --uses 16 > replicas.token`,
		Args: ExactlyOneName, ValidArgsFunction: cobra.NoFileCompletions,
	}
	f := cmd.Flags()
	f.StringVar(&t.Scope, "scope", api.ScopeRead, "what it allows: "+console.OneOf(scopes))
	f.StringVar(&t.Owner, "owner", "", "who owns the experiments that are submitted with it, for quotas and serve --owners-only (default: its name)")
	f.StringVar(&t.Experiments, "experiments", "", "the only experiment that it is for, or the beginning of several names: ada-* (default: all)")
	f.Var(experiment.Duration(&ttl, 0), "ttl", "how long it is valid (default: for ever; with the scope join 24h, which is also the most)")
	f.Uint32Var(&t.Uses, "uses", 0, "how many replicas may use it, of the scope join (default: any number)")
	f.BoolVar(&link, "link", false, "show a link to the live page with the token in it, of the scope read")
	f.StringVar(&file, "out", "", "`file` for the secret, instead of the standard output")
	cluster.Add(cmd)
	out.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		switch {
		case !slices.Contains(scopes, t.Scope):
			return console.FlagErrorf("--scope", "%q, want %s", t.Scope, console.OneOf(scopes))
		case ttl < 0:
			return console.FlagErrorf("--ttl", "%v, want more than 0", ttl)
		case link && t.Scope != api.ScopeRead:
			return console.FlagErrorf("--link", "is for looking, use --scope read")
		case link && out.Format != "table" && out.Format != "wide":
			return console.FlagErrorf("--link", "is a line of text, leave out -o %s", out.Format)
		case t.Uses > 0 && t.Scope != api.ScopeJoin:
			return console.FlagErrorf("--uses", "are counted of the scope join alone, not of %s", t.Scope)
		}
		if t.Owner == "" && t.Scope != api.ScopeJoin {
			t.Owner = args[0]
		}
		t.Name, t.TTLSeconds = args[0], ttl.Seconds()
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			return keepSecret(cmd, out, file, func() (api.NewToken, error) {
				made, err := c.CreateToken(ctx, t)
				if err == nil && link {
					made.Secret, err = cluster.pageLink(made)
				}
				return made, err
			})
		})
	}
	return cmd
}

// pageLink returns the address of the live page with a token after the #, which browsers do not send.
func (f *Flags) pageLink(t api.NewToken) (string, error) {
	a, err := f.Access()
	if err != nil {
		return "", err
	}
	fragment := url.Values{"token": {t.Secret}}
	if t.Experiments != "" && !strings.HasSuffix(t.Experiments, "*") {
		fragment.Set("run", t.Experiments)
	}
	return strings.TrimSuffix(a.Endpoints[0], "/") + dashboard.PagePath + "#" + fragment.Encode(), nil
}

// keepSecret makes a token and prints its secret or writes it to a file. It creates the file first, so that no token is made whose secret
// cannot be stored.
func keepSecret(cmd *cobra.Command, out console.OutputFlag, file string, make func() (api.NewToken, error)) (err error) {
	var f *os.File
	if err := console.CheckFreeName("--out", file, "token", "txt"); err != nil {
		return err
	}
	if file != "" {
		if f, err = os.OpenFile(file, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600); err != nil {
			return advice.Flagf("--out", "%w, use a new file", err)
		}
		defer func() {
			err = errors.Join(err, f.Close())
			if err != nil {
				err = errors.Join(err, os.Remove(file))
			}
		}()
	}
	t, err := make()
	if err != nil {
		return err
	}
	if file != "" {
		if _, err := fmt.Fprintln(f, t.Secret); err != nil {
			return err
		}
		if err := f.Sync(); err != nil {
			return err
		}
		t.Secret = ""
	}
	if out.Format != "table" && out.Format != "wide" {
		return out.Print(cmd.OutOrStdout(), t)
	}
	until := ""
	if t.Expires != nil {
		until = ", until " + t.Expires.Local().Format(time.DateTime)
	}
	if err := console.Printf(cmd.ErrOrStderr(), "token %s, scope %s%s\n", t.Name, t.Scope, until); err != nil || file != "" {
		return err
	}
	return console.Printf(cmd.OutOrStdout(), "%s\n", t.Secret)
}

func newTokenRevokeCommand() *cobra.Command {
	var cluster Flags
	var person bool
	cmd := &cobra.Command{
		Use: "revoke NAME", Short: "Revoke a token, or the sessions of a person, at once",
		Long: `Revoke a token. Within 30 seconds no coordinator accepts it, its streams and transfers have ended, and so have the replicas
that joined with it. With --person, this ends all sessions of a person who has signed in (see "coordinator login"). The
person can sign in again as long as the identity provider allows it. Other tokens that the person has stay valid.`,
		Example: "  coordinator token revoke ada\n  coordinator token revoke --person ada@example.org",
		Args:    ExactlyOneName, ValidArgsFunction: cobra.NoFileCompletions,
	}
	cluster.Add(cmd)
	cmd.Flags().BoolVar(&person, "person", false, "NAME is a person, as in the audit log: end the sessions")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			if person {
				if err := c.SignOut(ctx, args[0]); err != nil {
					return err
				}
				return console.Printf(cmd.OutOrStdout(), "all sessions of %s have ended\n", args[0])
			}
			if err := c.RevokeToken(ctx, args[0]); err != nil {
				return err
			}
			return console.Printf(cmd.OutOrStdout(), "token %s is revoked\n", args[0])
		})
	}
	return cmd
}

func newTokenBootstrapCommand() *cobra.Command {
	cluster := Flags{asAuthority: true}
	var out console.OutputFlag
	var file string
	cmd := &cobra.Command{
		Use:   "bootstrap",
		Short: "Get the first token of a new cluster",
		Long: `Get the first token of a new cluster, with the scope admin. Run this on the machine of a coordinator, as the user who started
it, or have the authority's key ca-key.pem beside the file of --ca. Otherwise use --token-file with the file admin-token that
the first leader has written to its data directory. Until the new token is used, you can repeat the command, which gives
another secret; after that, the token in the file is invalid.`,
		Example: "  coordinator token bootstrap --server https://localhost:8443 --ca ca.pem --out admin.token",
		Args:    console.NoArgs,
	}
	cmd.Flags().StringVar(&file, "out", "", "`file` for the secret, instead of the standard output")
	cluster.Add(cmd)
	out.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			return keepSecret(cmd, out, file, func() (api.NewToken, error) { return c.Bootstrap(ctx) })
		})
	}
	return cmd
}
