// Package clustercmd has the commands of a cluster: [NewExperimentCommands] submit and follow experiments, and [NewOperatorCommands] serve
// and administer the coordinators, also in Kubernetes. Package cli adds them to the program.
//
// [Flags] find a cluster from flags, variables and the file of contexts, and open its client. A [Submission] takes an experiment from a
// command line to the coordinators. The commands of package cli that also work on a cluster, such as export and sweep, use both.
package clustercmd
