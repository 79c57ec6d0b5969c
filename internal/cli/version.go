package cli

import (
	"context"
	"runtime"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func newVersionCommand() *cobra.Command {
	var cluster clustercmd.Flags
	var out console.OutputFlag
	var client bool
	cmd := &cobra.Command{
		Use:   "version",
		Short: "Show the version of this program and of the coordinators",
		Long: `Show the version of this program. If a cluster is known, also show the version of the coordinator that answers, the id of
the cluster and the common feature level. If no coordinator answers, the command shows its own version and returns an error.`,
		Example: "  coordinator version\n  coordinator version --client -o json",
		Args:    console.NoArgs,
	}
	cmd.Flags().BoolVar(&client, "client", false, "of this program alone")
	cluster.Add(cmd)
	out.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		both := struct {
			api.Meta
			Version string     `json:"version"`
			Go      string     `json:"go"`
			Server  *api.Build `json:"server,omitempty"`
		}{Meta: api.Kind("Version"), Version: replica.Version(), Go: runtime.Version()}
		var unknown error
		if _, err := cluster.Access(); err == nil && !client {
			unknown = cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
				b, err := c.Build(ctx)
				if err == nil {
					both.Server = &b
				}
				return err
			})
		} else if err != nil && cluster.Named() {
			return err
		}
		err := out.Print(cmd.OutOrStdout(), both, func() *console.Sheet {
			s := &console.Sheet{Header: []string{"program", "version", "Go", "node", "leader", "cluster", "feature"}}
			s.Row("this", both.Version, both.Go, "–", "–", "–", "–")
			if b := both.Server; b != nil {
				s.Row("coordinator", b.Version, b.Go, b.Node, console.OrDash(b.Leader), b.Cluster, b.Feature)
			}
			return s
		})
		if err != nil {
			return err
		}
		return unknown
	}
	return cmd
}
