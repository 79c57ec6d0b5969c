package clustercmd

import (
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/support/certs"
)

func newCertsCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "certs",
		Short: "Make the certificates of a cluster",
		Long: `Make the certificates of a cluster: first an authority, then a certificate for each coordinator. Replicas and clients need
ca.pem, the certificate of the authority; they need their own certificate only if a proxy asks for it.`,
	}
	cmd.AddCommand(newCertsInitCommand(), newCertsIssueCommand(), newCertsRenewCommand())
	return cmd
}

// certsFlags are the flags of both commands.
type certsFlags struct {
	dir  string
	days int
}

func (f *certsFlags) add(cmd *cobra.Command, days int) {
	cmd.Flags().StringVar(&f.dir, "dir", "certs", "`folder` of the authority and its certificates")
	cmd.Flags().IntVar(&f.days, "days", days, "how long the certificate is valid")
}

// valid returns the validity in the flag.
func (f *certsFlags) valid() (time.Duration, error) {
	const maxValidity = 100 * certs.Year
	if err := console.CheckPositive(map[string]int{"days": f.days}); err != nil {
		return 0, err
	}
	if f.days > int(maxValidity/(24*time.Hour)) {
		return 0, console.FlagErrorf("--days", "%d, want at most %d", f.days, int(maxValidity/(24*time.Hour)))
	}
	return time.Duration(f.days) * 24 * time.Hour, nil
}

func newCertsInitCommand() *cobra.Command {
	var f certsFlags
	cmd := &cobra.Command{
		Use:   "init CLUSTER",
		Short: "Make the certificate authority of a cluster",
		Long: `Make the certificate authority of a cluster: ca.pem, which is public, and ca-key.pem. Everybody with this key can create certificates
for the cluster, so do not store it on the coordinators. Existing files are not overwritten.`,
		Example: "  coordinator certs init prod",
		Args:    ExactlyOneName,
		RunE: func(cmd *cobra.Command, args []string) error {
			valid, err := f.valid()
			if err != nil {
				return err
			}
			if err := certs.Init(f.dir, args[0], valid); err != nil {
				return err
			}
			return console.Printf(cmd.OutOrStdout(), "%s/ca.pem, %s/ca-key.pem: cluster %s, valid for %d days\n", f.dir, f.dir, args[0], f.days)
		},
	}
	f.add(cmd, 3650)
	return cmd
}

func newCertsRenewCommand() *cobra.Command {
	var f certsFlags
	cmd := &cobra.Command{
		Use:   "renew NAME…",
		Short: "Replace certificates with new ones",
		Long: `Replace certificates by new ones for the same names and addresses: NAME.pem and NAME-key.pem next to the authority. Copy
both files to the coordinator, which loads them while it runs.`,
		Example: "  coordinator certs renew a b c",
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return console.UsageErrorf("no name, want that of a certificate: %s", cmd.UseLine())
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			valid, err := f.valid()
			if err != nil {
				return err
			}
			ca, err := certs.OpenAuthority(f.dir)
			if err != nil {
				return err
			}
			for i, name := range args {
				request, err := ca.Renew(name, valid)
				if err != nil && i > 0 {
					return console.PartialError{Err: fmt.Errorf("%d of %d are renewed: %w", i, len(args), err)}
				}
				if err != nil {
					return err
				}
				if err := console.Printf(cmd.OutOrStdout(), "%s/%s.pem, %s/%s-key.pem: %s, valid for %d days\n", f.dir, name, f.dir, name, request.Identity, f.days); err != nil {
					return err
				}
			}
			return nil
		},
	}
	f.add(cmd, 365)
	return cmd
}

func newCertsIssueCommand() *cobra.Command {
	var f certsFlags
	var hosts []string
	roles := []string{string(certs.Coordinator), string(certs.Replica), string(certs.Client)}
	cmd := &cobra.Command{
		Use:   "issue ROLE NAME",
		Short: "Make a certificate for a coordinator, a replica or a client",
		Long: `Make a certificate for a coordinator, a replica or a client: NAME.pem and NAME-key.pem next to the authority. Existing files
are not overwritten; ` + "`coordinator certs renew`" + ` replaces a certificate.`,
		Example: "  coordinator certs issue coordinator c0 --host c0.kelvin.svc,10.0.0.7\n  coordinator certs issue client me --days 30",
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) != 2 {
				return console.UsageErrorf("%d arguments, want the role and the name: %s", len(args), cmd.UseLine())
			}
			return nil
		},
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) > 0 {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			return roles, cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if !slices.Contains(roles, args[0]) {
				return console.UsageErrorf("role %q, want %s", args[0], console.OneOf(roles))
			}
			valid, err := f.valid()
			if err != nil {
				return err
			}
			ca, err := certs.OpenAuthority(f.dir)
			if err != nil {
				return err
			}
			request := certs.Request{Identity: certs.Identity{Role: certs.Role(args[0]), Name: args[1]}, Hosts: hosts, Valid: valid}
			cert, key, err := ca.Issue(request)
			if err != nil {
				return err
			}
			request.Cluster = ca.Cluster()
			return console.Printf(cmd.OutOrStdout(), "%s, %s: %s, valid for %d days\n", cert, key, request.Identity, f.days)
		},
	}
	f.add(cmd, 365)
	cmd.Flags().StringSliceVar(&hosts, "host", nil, "DNS `name` or IP address that others reach it by; several, or several times")
	return cmd
}
