package clustercmd

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cli/process"
	"github.com/kelvin-ebm/kelvin/internal/cluster/kube"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// reconcileTimeout limits one pass of the controller, so that a connection that has gone silent does not stop it for ever.
const reconcileTimeout = 2 * time.Minute

func newKubernetesControllerCommand() *cobra.Command {
	var cluster Flags
	var k kubeFlags
	var every time.Duration
	cmd := &cobra.Command{
		Use:   "controller",
		Short: "Suspend the Jobs of experiments that are paused or wait for a quota",
		Long: `Suspend the Job of an experiment while it is paused or waits for its owner's quota, so that its GPUs are free, and resume it
afterwards. For a Job in a queue of Kueue, the Workload is deactivated. A suspended Job is deleted if its experiment is
cancelled. A Job gets another index for each pod that has only bad cards. The command runs until it is interrupted, usually in
the pod of k8s/components/controller. It needs a token of the scope read that sees all experiments.`,
		Example: "  coordinator k8s controller --namespace lab",
		Args:    console.NoArgs,
	}
	cmd.Flags().Var(experiment.Duration(&every, 5*time.Second), "every", "time between two comparisons of the Jobs with their experiments")
	k.add(cmd)
	cluster.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if every <= 0 {
			return console.FlagErrorf("--every", "%v, want more than 0", every)
		}
		logs, err := process.LogFlags(cmd.ErrOrStderr(), "auto", "info")
		if err != nil {
			return err
		}
		log := slog.New(process.NewLogHandler(cmd.ErrOrStderr(), logs))
		client, err := kube.Open(k.Access)
		if err != nil {
			return err
		}
		return cluster.withUntilInterrupt(cmd, func(ctx context.Context, c *api.Client) error {
			log.Info("follows the experiments", "namespace", client.Namespace())
			return control(ctx, client, c, every, log)
		})
	}
	return cmd
}

// control reconciles until ctx ends. It outlasts all errors except a refused token, since only a new process reads the token again.
func control(ctx context.Context, k *kube.Client, c *api.Client, every time.Duration, log *slog.Logger) error {
	logged := "" // an error that lasts is logged once
	for {
		pass, cancel := context.WithTimeout(ctx, reconcileTimeout)
		err := k.Reconcile(pass, c, log)
		cancel()
		switch refused, is := errors.AsType[*api.Error](err); {
		case is && refused.Code == api.Unauthorized:
			return err
		case err == nil || ctx.Err() != nil:
			logged = ""
		case err.Error() != logged:
			logged = err.Error()
			log.Warn("the Jobs may not follow their experiments", "error", err)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(every):
		}
	}
}
