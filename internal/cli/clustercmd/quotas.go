package clustercmd

import (
	"context"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/replica/datafiles"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func newQuotaCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "quota",
		Short: "Limit the resources of an owner's experiments",
	}
	for _, n := range nouns() {
		if n.name == "quotas" {
			n.name, n.aliases = "get", []string{"ls", "list"}
			cmd.AddCommand(n.command())
		}
	}
	cmd.AddCommand(newQuotaSetCommand())
	return cmd
}

func newQuotaSetCommand() *cobra.Command {
	var cluster Flags
	var q api.PutQuota
	var blobs, priority string
	cmd := &cobra.Command{
		Use:   "set OWNER",
		Short: "Set the limits of an owner",
		Long: `Set limits for all experiments of an owner together. Limits for which you give no flag do not change; 0 removes a limit.
Running experiments continue.

Shares decide which experiment starts next within a priority: that of the owner with the fewest replicas in relation to the
share. If at least one owner has a share, owners without one have the share 1.`,
		Example: "  coordinator quota set ada --experiments 10 --replicas 32 --bytes 100GiB\n  coordinator quota set ada --share 2",
		Args:    ExactlyOneName, ValidArgsFunction: cobra.NoFileCompletions,
	}
	f := cmd.Flags()
	f.Uint32Var(&q.Experiments, "experiments", 0, "experiments that have not ended")
	f.Uint32Var(&q.Replicas, "replicas", 0, "replicas that those may have")
	f.StringVar(&priority, "priority", "", "highest `number` that an experiment may have as its priority, or any")
	f.Uint32Var(&q.Share, "share", 0, "of the replicas, in relation to those of other owners")
	f.StringVar(&blobs, "bytes", "", "size of all checkpoints, with a unit, such as 100GiB")
	cluster.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		changed := cmd.Flags().Changed
		if !changed("experiments") && !changed("replicas") && !changed("bytes") && !changed("share") && !changed("priority") {
			return console.UsageErrorf("want a limit: --experiments, --replicas, --bytes or --priority; or --share")
		}
		if changed("priority") && priority != "any" {
			n, err := strconv.ParseInt(priority, 10, 32)
			if err != nil {
				return console.FlagErrorf("--priority", "%q, want a whole number, or any", priority)
			}
			top := int32(n)
			q.Priority = &top
		}
		if changed("bytes") && blobs != "0" {
			n, err := datafiles.ParseBytes(blobs)
			if err != nil {
				return console.FlagErrorf("--bytes", "%w", err)
			}
			q.Bytes = uint64(n)
		}
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			was, err := c.Quota(ctx, args[0])
			if err != nil {
				return err
			}
			if !changed("experiments") {
				q.Experiments = was.Experiments
			}
			if !changed("replicas") {
				q.Replicas = was.Replicas
			}
			if !changed("priority") {
				q.Priority = was.Priority
			}
			if !changed("share") {
				q.Share = was.Share
			}
			if !changed("bytes") {
				q.Bytes = was.Bytes
			}
			now, err := c.PutQuota(ctx, args[0], q)
			if err != nil {
				return err
			}
			return quotaSheet([]api.Quota{now})().Render(cmd.OutOrStdout(), false)
		})
	}
	return cmd
}
