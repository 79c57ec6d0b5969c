// Package training makes the steps of a training, no matter where they are computed: in this process, on replicas, or in a cluster.
//
// A [Loop] makes the steps of an [engine.Learner], records them, reports problems and ends the training; [Loop.Run] is the algorithm. It
// opens no file itself: its [Hooks] store metrics, cuts (checkpoints) and pictures, and answer requests between two steps.
//
//	loop := training.Loop{Config: cfg, Steps: 9000, Learner: learner, Hooks: training.Hooks{
//		Record: func(rec runlog.Record, _ []progress.Trouble) error { return metrics.Write(rec) },
//		Cut:    func() error { return save(learner) },
//	}}
//	err := loop.Run(ctx)
//
// The other packages of this floor:
//
//	layout   chooses the rungs, the batch, the shards and the groups of a new training for its machines
//	ownloop  the chains of a training whose loop, loss and optimizer are the user's
//
// The floor may import internal/evaluate, internal/model and everything below them. It does not import replicas, coordinators or the
// folder of a run: these call it, with a learner and hooks of their own.
package training
