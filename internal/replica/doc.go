// Package replica is the worker of a distributed training: it holds shards of an experiment, trains them together with the replicas
// that hold the others, and follows the commands of the coordinator. States, energies and parameters are sent directly between
// replicas. The coordinator only gets what must be stored.
//
// [Main] works for one experiment, and [Pool] for several in turn, as a cluster of coordinators assigns them:
//
//	err := replica.Main(ctx, replica.Options{
//		URL: "nats://coordinator:4222", Token: token, ID: "3",
//		BuildOffer: offers.replicatedOffer, Version: version, Log: slog.Default(),
//	})
//	os.Exit(replica.ExitCode(err))
//
// The main type is [Command]: with [Answer] and [Offer] it is all that a coordinator and a replica say to each other. [Mesh] connects the
// shards of a generation. The numbers do not depend on which replica holds which shards, and a replica stores nothing. If one is lost, the
// training returns to the last cut and continues on the remaining or on other replicas.
//
// The packages of this floor are
//
//   - transport: messages and blobs over NATS, and direct: large blobs from process to process;
//   - cutfiles and datafiles: checkpoints and data on their way between replicas and coordinators;
//   - offers: the model that a replica builds from an [Offer];
//   - samplejob: samplings and evaluations on replicas;
//   - launch: the tasks that srun, mpirun or torchrun has started.
//
// They may import internal/training and the floors below it, and the parts of pkg. They never import internal/coordinator, which imports
// them.
package replica
