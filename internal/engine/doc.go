// Package engine trains and samples with chains on a ladder of temperatures. It combines learning (internal/engine/learn), exploring (internal/engine/explore) and
// the swaps (pkg/tempering), on one device or on many.
//
// [TemperedChains] explore an energy under given weights. A [Sampler] runs them in rounds, for a fixed model or a fixed energy from
// elsewhere, and a [Trainer] learns from them. A [DataTrainer] learns only from data; both trainers implement [Learner]. One step of a
// Trainer, with E(x; θ) the energy:
//
//	perm  ← swaps of neighbouring rungs, decided from the last energies     tempering.Ensemble
//	x⁺    ← the next rows of the data                                       TrainerConfig.Positives
//	x⁻    ← the states that the model's rung has after the swaps            learningGroup.stepInputs
//	g     ← ∇θ of the loss, such as mean E(x⁺) − mean E(x⁻)                   learn.Descent
//	θ     ← optimizer(θ, g)                                                 learn.Descent
//	x     ← states in the order of perm; rung 0 drawn again                 group.exchange
//	x, E  ← chain steps on every rung, each at its own β and step size ε    explore.Chains
//	β, ε  ← now and then, towards equal rejection and the target acceptance   TemperedChains.adaptPoint
//
// The last column names the code, also where it is not exported: `go doc -u ./internal/engine group.exchange`. In this package
// chains.go decides a scan on the host and trainer_step.go a step, step.go runs both on the devices, exchange.go moves states between them,
// adapt.go changes the ladder and the step sizes, past.go has rungs that are earlier models, context.go conditional energies, and cut.go
// saves and restores everything.
//
// A rung is a position on the ladder, and a column is the states of one ladder, one for each rung. A scan moves the chains of all rungs,
// and a sweep then decides their swaps. A cut is a checkpoint.
//
// A group is the shards that train one model. Each shard holds some of the chains on one device, and the processes of a group reach each
// other by a [Mesh]. A step depends only on the seed, the step's number, the state and the [Layout], since each shard has its own random
// numbers. So the bits change with the division into shards, but not with the processes that hold these, or with interruptions.
//
// The packages below this one:
//
//	learn       from a loss to new parameters; it has no chains
//	explore     the steps of chains on one device; it has no loss
//	ladder      what all drivers of parallel tempering share
//	cuts        reads and changes checkpoints without a device
//	averaging   averages the parameters of groups that train in parallel
//	collective  reduces and broadcasts vectors between processes
//	plan        estimates memory, messages and time before a training
//
// They may import internal/energy, internal/fit, the parts in pkg and what these import. They know no experiment and read no file of data:
// internal/model fills a [TrainerConfig], and internal/training calls the steps.
package engine
