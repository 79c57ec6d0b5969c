// Package coordinator leads the replicas of one training. It knows which replicas are alive, assigns the shards to them, lets all of them
// train up to the next stop, averages the parameters of the groups, and takes cuts. After the loss of a replica it continues from the last
// cut with the remaining ones.
//
// Its main type is [Fleet], an [engine.Learner] whose numbers are those of a training in one process:
//
//	fleet, err := coordinator.New(ctx, coordinator.Config{
//		Server: server, Token: token, Experiment: replica.Offer{Experiment: yaml, Dir: dir}, Layout: layout, Replicas: 4, Steps: 9000, Every: []int{50},
//	})
//	if err != nil {
//		return err
//	}
//	defer fleet.Close()
//	err = fleet.Start()
//	report, err := fleet.TrainStep()
//
// It writes everything that must outlive its process to a [Store]: the replicated ledger, or memory if the caller stores the cuts.
//
// The other packages of this floor make a cluster of coordinators, which runs a Fleet for each experiment:
//
//   - ledger: the state that the coordinators agree on, and consensus: the raft group that keeps it;
//   - blobs: what is too large for the raft log, and backups: both in one file or folder;
//   - people: who somebody is, and what they may do;
//   - server: the HTTP interface, the scheduler, and the start of all parts.
//
// They may import internal/replica and the floors below it, and the parts of pkg. They know nothing of the folders of runs, of Kubernetes
// or of commands. A file earlier.go has what only the stored data of earlier versions need.
package coordinator
