// Package cluster is the floor that uses a cluster of coordinators: it brings experiments there, finds replicas for them, and turns what
// they have trained into runs. It has no code of its own. Its packages are
//
//   - remote, which uploads the data of an experiment and fetches its run. Its ClusterCuts reads checkpoints on a cluster like those of a
//     folder;
//   - runjob, the jobs about a trained model that replicas do: its evaluation with the report, and its sampling;
//   - kube, which runs the replicas of an experiment as a Job on Kubernetes. It alone imports client-go.
//
// The floor's main type is the Client of pkg/coordinator/api, through which it talks to the coordinators.
//
// It is the highest floor, so it may import internal/runs, internal/coordinator, all floors below them, and the parts of pkg. Only the
// commands and the doors, such as pkg/cluster, import it.
package cluster
