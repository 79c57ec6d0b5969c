// Package engine trains and samples with chains on a ladder of temperatures. It combines learning (internal/engine/learn), exploring (internal/engine/explore) and
// the swaps (pkg/tempering), on one device or on many.
//
// A [Trainer] learns from its own chains, a [DataTrainer] only from data; both implement [Learner]. A [Sampler] explores a fixed model, or
// a fixed energy from elsewhere. One step of a Trainer, with E(x; θ) the energy:
//
//	perm  ← swaps of neighbouring rungs, decided from the last energies     tempering.Ensemble
//	x⁺    ← the next rows of the data                                       TrainerConfig.Positives
//	x⁻    ← the states that the model's rung has after the swaps            group.stepInputs
//	g     ← ∇θ of the loss, such as mean E(x⁺) − mean E(x⁻)                   learn.Descent
//	θ     ← optimizer(θ, g)                                                 learn.Descent
//	x     ← states in the order of perm; rung 0 drawn again                 group.exchange
//	x, E  ← chain steps on every rung, each at its own β and step size ε    explore.Chains
//	β, ε  ← now and then, towards equal rejection and the target acceptance   Trainer.adaptPoint
//
// The last column names the code, also where it is not exported: `go doc -u ./internal/engine group.exchange`. In this package trainer.go
// decides a step on the host, step.go runs it on the devices, exchange.go moves states between them, adapt.go changes the ladder and the
// step sizes, past.go has rungs that are earlier models, context.go conditional energies, and cut.go saves and restores everything.
//
// A group is the shards that train one model. Each shard holds some of the chains on one device, and the processes of a group reach each
// other by a [Mesh]. A step depends only on the seed, the step's number and the state, so the bits do not depend on how the chains are
// divided into shards, or on interruptions.
package engine
