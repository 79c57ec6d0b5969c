// Package samplejob runs samplings and evaluations on replicas. To coordinators and replicas such a [Job] is a training with one group, so
// it has their leases, generations and checkpoints. The replica with shard 0, the lead, runs the sampler, and the others answer its tasks.
//
// # How a job begins
//
// On a cluster a sampling is an experiment of 0 steps with a [Spec], whose text is JSON with "name" and "sample". The latter names the blobs
// of the plan, in CBOR, and of the model: a file, or under "trained" an experiment's text and its last checkpoint.
//
//	spec.Sample.Plan = files.Add(plan)          // the client, which uploads the files and submits spec.Text()
//	exp, err := spec.Replicated(offer.Files)    // a replica
//	state, result, err := samplejob.Contents(cut)    // the client again
//
// The evaluation on a cluster begins with the command open and its field Job after the last step, if all replicas have answered open with
// Leads. The command restore also gives the lead the training's last checkpoint, as files "input-…", and the job's own checkpoint is the
// part "job" of that one.
//
// In a folder and under a launcher the lead is the command's own process, as the replica "-", see [Local]. Its checkpoint is a file, and
// its cuts are empty.
//
// # Steps
//
// The coordinator asks for one step at a time, in which the replicas exchange blobs of rows whose scan is step·2³² + n. Their first byte
// says what they are; member.go has its values. All replicas have the same version, so this format may change.
//
// With n = 0 every shard of another replica says whether it is ready. From n = 1 on, the lead sends a setup, a task, or a request for the
// answer to a task of an earlier step, and the shard answers with the same n. After a second or 64 MiB the lead ends the step. Only a setup
// or a task cancels a running task.
//
// After each step the command surface returns the progress as JSON, and the coordinator takes a checkpoint if that says "unsaved". The
// replicas of the shards in "released" leave without a new generation.
//
// # Checkpoints
//
// The files evaluation.checkpoint and samples.npz.checkpoint are zip archives with a member for each ladder, or each set of samples in parts,
// in the order in which the command reaches them. A member's comment is the number of its scans. A ladder's state has its shards, its adapted
// rungs, and only the digest of the model's parameters. That of a posterior is a line with its version and a stream of encoding/gob.
//
// On a cluster, a job's checkpoint has sampling.safetensors with two tensors of bytes: state, such an archive, and result, in CBOR, which is
// empty until the end. For a trained model the result has the files that export writes. The manifest and the digest of a training's last
// checkpoint do not include its part "job". A checkpoint contains times, so equal samples do not give equal digests.
//
// # Tasks
//
// A task is a span of scans of a shard, a part of independent samples, points of an energy, the baselines, a statistic or a figure. A span
// lasts about a second, or up to the next scan at which the round may end. A replica gets the states of its shard once in a round; it
// returns them at the end, for a checkpoint, and after 32 scans and 5 seconds. Otherwise it sends only energies, acceptances, and the states
// or statistics of the target rung, from which the lead repeats the swaps. The lead computes each replica's first scan and first points too,
// and stops using a replica that disagrees.
package samplejob
