package clustercmd

import (
	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
)

// NewExperimentCommands returns the commands that submit, follow and end experiments, in the order of the help.
func NewExperimentCommands(readSampling SamplingReader) []*cobra.Command {
	return []*cobra.Command{
		newSubmitCommand(readSampling), newGetCommand(), newDescribeCommand(), newWatchCommand(), newLogsCommand(), newWaitCommand(), newTopCommand(),
		newPauseCommand(), newCancelCommand(), newDeleteCommand(), newScaleCommand(),
	}
}

// NewOperatorCommands returns the commands that run a cluster, in the order of the help.
func NewOperatorCommands(readSampling SamplingReader, compare dashboard.Comparer) []*cobra.Command {
	return []*cobra.Command{
		newServeCommand(compare), newReplicasCommand(), newMembersCommand(), newTokenCommand(), newQuotaCommand(), newCertsCommand(),
		newBackupCommand(), newRestoreCommand(), newDebugCommand(), newContextCommand(), newLoginCommand(), newKubernetesCommand(readSampling),
	}
}
