package clustercmd

import (
	"context"
	"os"
	"os/signal"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/runjob"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func newMembersCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "members",
		Aliases: []string{"member"},
		Short:   "List the coordinators, and change which of them vote",
		Long: `List the coordinators, and change which of them vote. A coordinator that joins with ` + "`coordinator serve --join`" + ` does not vote
at first and gets the whole state; the leader makes it a voter when it is up to date. A cluster with 3 voters can lose one.`,
	}
	list := noun{"list", []string{"ls"}, "List the coordinators", "", func(ctx context.Context, c *api.Client, _ string) (shown, error) {
		l, err := c.Members(ctx)
		return listed(l, err, memberSheet(l.Items))
	}, nil}
	cmd.AddCommand(list.command(),
		newMemberCommand("promote", "Make a non-voter a voter now",
			"Make a non-voter a voter now, even if it has not caught up. Otherwise the leader does so when it has.",
			"is a voter", (*api.Client).Promote),
		newMemberCommand("remove", "Remove a coordinator from the cluster permanently",
			"Remove a coordinator that is lost, or will be stopped, from the cluster permanently. It can join again only with an empty folder.",
			"is removed", (*api.Client).RemoveMember),
		newMemberCommand("lead", "Hand the leadership to a coordinator",
			"Hand the leadership to a coordinator, for the maintenance of the current leader. Running experiments are saved first, so that almost nothing is repeated.",
			"is to lead", (*api.Client).Lead))
	return cmd
}

func newMemberCommand(verb, short, long, done string, do func(*api.Client, context.Context, string) error) *cobra.Command {
	var cluster Flags
	cmd := &cobra.Command{Use: verb + " NAME", Short: short, Long: long, Example: "  coordinator members " + verb + " b", Args: ExactlyOneName, ValidArgsFunction: cluster.completeMember}
	cluster.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			if err := do(c, ctx, args[0]); err != nil {
				return err
			}
			return console.Printf(cmd.OutOrStdout(), "%s %s\n", args[0], done)
		})
	}
	return cmd
}

func newReplicasCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "replicas",
		Short: "Remove replicas from an experiment",
	}
	cmd.AddCommand(
		newReplicaActCommand("drain", "Ask a replica to leave at the next checkpoint",
			"Ask a replica to leave an experiment at the next checkpoint, once its shards have moved: no step is repeated.",
			"leaves at the next checkpoint", (*api.Client).Drain),
		newReplicaActCommand("takeover", "End the lease of a replica at once",
			"End the lease of a replica at once, so that another process with the same id takes its place. Its work since the last checkpoint is repeated.",
			"no longer has a lease", (*api.Client).Takeover))
	return cmd
}

func newReplicaActCommand(verb, short, long, done string, do func(*api.Client, context.Context, string, string) error) *cobra.Command {
	var cluster Flags
	cmd := &cobra.Command{
		Use: verb + " NAME ID", Short: short, Long: long, Example: "  coordinator replicas " + verb + " two-moons 3",
		ValidArgsFunction: cluster.completeReplica,
	}
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if len(args) != 2 {
			return console.UsageErrorf("%d arguments, want the experiment and the replica: %s", len(args), cmd.UseLine())
		}
		return nil
	}
	cluster.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			if err := do(c, ctx, args[0], args[1]); err != nil {
				return err
			}
			return console.Printf(cmd.OutOrStdout(), "replica %s of %s %s\n", args[1], args[0], done)
		})
	}
	return cmd
}

// NewReplicaCommand is for `train --spawn process`. Users start the program replica, which has more options.
func NewReplicaCommand() *cobra.Command {
	launch.HasReplicaCommand.Store(true)
	o := replica.Options{BuildOffer: runjob.Replicated, Version: replica.Version()}
	cmd := &cobra.Command{
		Use:    launch.ReplicaCommand,
		Hidden: true,
		Args:   console.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			signal.Ignore(os.Interrupt) // Ctrl-C reaches all processes of a terminal: the coordinator ends its replicas itself
			o.Token = os.Getenv(api.TokenVariable)
			return replica.Main(cmd.Context(), o)
		},
	}
	cmd.Flags().StringVar(&o.URL, "coordinator", "", "URL of the coordinator's message server")
	cmd.Flags().StringVar(&o.ID, "id", "", "name of this replica")
	cmd.Flags().StringVar(&o.Trace, "trace", "", "file to which it appends its timeline")
	return cmd
}
